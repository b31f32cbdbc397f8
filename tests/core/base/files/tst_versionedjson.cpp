// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/files/versionedjson.h"

#include "support/testfiles.h"

#include <QTemporaryDir>
#include <QTest>

using namespace lockscope;

class VersionedJsonTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void versionsAreChecked();
    void errorsNameTheFile();
};

void VersionedJsonTest::versionsAreChecked()
{
    for (const char* text : { R"({"version":1})", R"({"version":2})", R"({"version":"2"})" })
        QVERIFY2(parseVersionedJson(text, { 2 }), text);
    for (const char* text : { R"({"version":3})", R"({"version":"3"})" })
        QCOMPARE(parseVersionedJson(text, { 2 }).error().kind, ErrorKind::NotSupported);
    for (const char* text : { "", "{", "[]", "{}", R"({"version":-1})", R"({"version":"one"})" })
        QCOMPARE(parseVersionedJson(text, { 2 }).error().kind, ErrorKind::Unreadable);
    QVERIFY(parseVersionedJson("{}", { .newest = 1, .oldest = 0 }));
}

void VersionedJsonTest::errorsNameTheFile()
{
    const QTemporaryDir folder;
    const QString path = folder.filePath(QStringLiteral("store.json"));
    QVERIFY(readVersionedJson(path, 100, {}) == QJsonObject());
    QVERIFY(writeFile(path, R"({"version":2})"));
    QVERIFY(readVersionedJson(path, 100, {}).error().detail.startsWith(path));
}

QTEST_GUILESS_MAIN(VersionedJsonTest)
#include "tst_versionedjson.moc"
