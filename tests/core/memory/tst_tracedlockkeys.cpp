// SPDX-License-Identifier: GPL-3.0-or-later
#include "memory/tracedlockkeys.h"

#include "support/buildpaths.h"
#include "support/testfiles.h"
#include "support/testsupport.h"
#include "watch/holds/usedlockkeys.h"

#include <QTemporaryDir>

using namespace lockscope;
using namespace Qt::StringLiterals;

class TracedLockKeysTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void version1IsReadByDatabase();
    void savingKeepsEarlierKeys();

private:
    static QString sample() { return sourceDir("/tests/core/recording/samples/version1.lockkeys.json"); }
};

void TracedLockKeysTest::version1IsReadByDatabase()
{
    const auto isThird = [](qint32 database) { return database == 3; };
    UsedLockKeys keys;
    loadTracedLockKeys(sample(), isThird, keys);

    QVERIFY(keys.contains("billing"));
    QVERIFY(!keys.contains("account:7"));
}

void TracedLockKeysTest::savingKeepsEarlierKeys()
{
    const QTemporaryDir folder;
    const QString file = folder.filePath(u"server.lockkeys.json"_s);
    QVERIFY(saveTracedLockKeys(file, { { 0, "account:7" } }).has_value());
    QVERIFY(saveTracedLockKeys(file, { { 3, "billing" }, { 0, "account:7" } }).has_value());

    QCOMPARE(fileContents(file), fileContents(sample()));
}

QTEST_GUILESS_MAIN(TracedLockKeysTest)
#include "tst_tracedlockkeys.moc"
