// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/files/jsonmigration.h"

#include "base/files/versionedjson.h"

#include <QJsonDocument>
#include <QTest>

using namespace lockscope;

class JsonMigrationTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void earlierFormsGetTodaysFields_data();
    void earlierFormsGetTodaysFields();
};

void JsonMigrationTest::earlierFormsGetTodaysFields_data()
{
    QTest::addColumn<int>("store");
    QTest::addColumn<QByteArray>("stored");
    QTest::addColumn<QByteArray>("expected");
    const auto row = [](const char* name, JsonStore store, const char* stored, const char* expected) {
        QTest::newRow(name) << int(store) << QByteArray(stored).replace('`', '"')
                            << QByteArray(expected).replace('`', '"');
    };
    row("partial coverage", JsonStore::AlertState, "{`partial`:true}",
        "{`partial`:true,`blind_spots`:[[`not_assessed`,`the result may be incomplete`,true]]}");
    row("password commands", JsonStore::AlertState,
        "{`notices`:[{`look`:`a --password-command 'b c' d`}],`open`:[{`notice`:{`mend`:`a --password-command=b`}}]}",
        "{`notices`:[{`look`:`a d`}],`open`:[{`notice`:{`mend`:`a`}}]}");
    row("one group for a lock", JsonStore::AlertState,
        "{`memory`:{`groups`:[{`told`:true,`notice`:{`rule`:`r`,`severity`:`info`}}],"
        "`subjects`:[{`group`:0,`findings`:[{},{`announced`:false},{`group`:7}]}]}}",
        "{`memory`:{`groups`:[{`told`:true,`told_rule`:`r`,`told_severity`:`info`,"
        "`notice`:{`rule`:`r`,`severity`:`info`}}],`subjects`:[{`group`:0,"
        "`findings`:[{`group`:0,`announced`:true},{`group`:0,`announced`:false},{`group`:7}]}]}}");
    row("incidents of alerts", JsonStore::Incidents,
        "{`incidents`:[{`rule`:`no_handover`,`alerts`:[`a`]},{`rule`:`no_handover`,`alerts`:[`a`],`contended`:true}]}",
        "{`incidents`:[{`rule`:`no_handover`,`alerts`:[`a`],`alert_only`:true},"
        "{`rule`:`no_handover`,`alerts`:[`a`],`contended`:true}]}");
    row("former groups", JsonStore::HoldTimes, "{`patterns`:[{`pattern`:`*`}]}",
        "{`patterns`:[{`pattern`:`*`,`former_group`:true},{`pattern`:`**`,`former_group`:true}]}");
    const char* today = "{`lock_keys`:[],`patterns`:[{`pattern`:`*`,`identifiers_only`:true}]}";
    row("today's hold times", JsonStore::HoldTimes, today, today);
}

void JsonMigrationTest::earlierFormsGetTodaysFields()
{
    QFETCH(const int, store);
    QFETCH(const QByteArray, stored);
    QFETCH(const QByteArray, expected);
    const Result<QJsonObject> read = parseVersionedJson(stored, { .oldest = 0, .store = JsonStore(store) });
    QVERIFY(read);
    QCOMPARE(QJsonDocument(*read).toJson(), QJsonDocument::fromJson(expected).toJson());
}

QTEST_GUILESS_MAIN(JsonMigrationTest)
#include "tst_jsonmigration.moc"
