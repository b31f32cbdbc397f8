// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/testsupport.h"

#include <QJsonArray>

using namespace lockscope;
using namespace Qt::StringLiterals;

namespace {

QJsonObject databasesSpotOf(const CliResult& result)
{
    for (const QJsonArray spots = result.json()[u"blind_spots"].toArray(); const QJsonValue& spot : spots) {
        if (spot[u"kind"].toString() == u"databases_left_out")
            return spot.toObject();
    }
    return {};
}

} // namespace

/// A result names the databases and the matching keys that it has left out.
class CliLeftOutTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void otherDatabasesAreNamedOnce();
    void otherDatabasesChangeNoAnswer();
    void aRecordingIgnoresOtherDatabases();
    void matchingKeysThatAreNoLocksAreCounted();
    void suchKeysAreNeverReleased();

private:
    CliResult run(const QString& words) { return m_cli->run(words.split(u' ')); }
    void fillDatabaseThree();
    void addRows();

    std::unique_ptr<CliFixture> m_cli;
};

void CliLeftOutTest::init()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_cli->ask({ "SET", "row:lock", "web-1:4711", "EX", "600" });
}

void CliLeftOutTest::fillDatabaseThree()
{
    m_cli->ask({ "SELECT", "3" });
    m_cli->ask({ "SET", "page", "text" });
    m_cli->ask({ "SELECT", "0" });
}

void CliLeftOutTest::addRows()
{
    m_cli->ask({ "HSET", "row:1", "status", "1" });
    m_cli->ask({ "RPUSH", "row:2", "a", "b" });
    m_cli->ask({ "XADD", "row:3", "*", "a", "b" });
    m_cli->ask({ "HSET", "other", "status", "1" });
}

void CliLeftOutTest::otherDatabasesAreNamedOnce()
{
    const auto outputOf = [this](const QString& command) {
        const CliResult result = run(command);
        return QByteArray(result.out + result.err).simplified();
    };
    const QString diagnose = u"diagnose --no-trace --duration 1s"_s;
    QVERIFY(!outputOf(u"list"_s).contains("other databases") && !outputOf(diagnose).contains("other databases"));

    fillDatabaseThree();
    for (const QString& command :
        QStringList { u"list"_s, u"list none:*"_s, diagnose, diagnose + u" --verbose"_s, diagnose + u" page"_s }) {
        const QByteArray output = outputOf(command);
        QVERIFY2(output.count("3 (1 key)") == 1 && output.count("--db all") == 1, output.constData());
        QVERIFY(!outputOf(command + u" --db all"_s).contains("other databases"));
    }
}

void CliLeftOutTest::otherDatabasesChangeNoAnswer()
{
    const QStringList commands { u"list"_s, u"diagnose --no-trace --fail-on-findings --duration 1s"_s };
    QList<CliResult> before;
    for (const QString& command : commands)
        before += run(command + u" --json"_s);

    fillDatabaseThree();
    for (qsizetype i = 0; i < commands.size(); ++i) {
        const CliResult after = run(commands[i] + u" --json"_s);
        QVERIFY(databasesSpotOf(before[i]).isEmpty());
        QCOMPARE(databasesSpotOf(after)[u"could_change_answer"], QJsonValue(false));
        QCOMPARE(after.json()[u"complete"], before[i].json()[u"complete"]);
        QCOMPARE(after.json()[u"result"], before[i].json()[u"result"]);
        QCOMPARE(after.status, before[i].status);
        QCOMPARE(after.err, before[i].err);
        QCOMPARE(run(commands[i] + u" --quiet"_s).err, "");
    }
}

void CliLeftOutTest::aRecordingIgnoresOtherDatabases()
{
    fillDatabaseThree();
    const auto recorder = m_cli->startWithProgress({ u"record"_s, u"--alerts"_s });
    QVERIFY(CliFixture::waitUntilRecorded(*recorder));
    QVERIFY(!run(u"alerts --json"_s).out.contains("other databases"));
    QVERIFY(!databasesSpotOf(run(u"diagnose --no-trace --duration 1s --json"_s)).isEmpty());
    recorder->terminate();
    QVERIFY(!CliFixture::finish(*recorder).err.contains("other databases"));

    const CliResult history = run(u"history --json"_s);
    QVERIFY2(history.out.contains("row:lock") && !history.out.contains("other databases"), history.out.constData());
}

void CliLeftOutTest::matchingKeysThatAreNoLocksAreCounted()
{
    addRows();
    const QByteArray remark = "3 matching keys are not locks";
    QCOMPARE(run(u"list --match row:*"_s).err.count(remark), 1);
    QCOMPARE(run(u"diagnose row:* --no-trace --duration 1s"_s).out.count(remark), 1);
    QCOMPARE(run(u"diagnose row:* --no-trace --duration 1s --json"_s).json()[u"non_locks"].toInt(), 3);

    const CliResult json = run(u"list --match row:* --json"_s);
    QCOMPARE(json.json()[u"non_locks"].toInt(), 3);
    QCOMPARE(json.json()[u"locks"].toArray().size(), 1);
    QVERIFY(json.json()[u"complete"].toBool() && json.status == 0 && json.err.isEmpty());
    QCOMPARE(run(u"list --match row:* --quiet"_s).err, "");

    // Without a pattern, most keys are not locks, and nobody has asked about them.
    QVERIFY(!run(u"list"_s).err.contains("not locks"));
    QCOMPARE(run(u"list --json"_s).json()[u"non_locks"], QJsonValue(0));
}

void CliLeftOutTest::suchKeysAreNeverReleased()
{
    addRows();
    QVERIFY(!run(u"force-release --match row:* --dry-run --json"_s).err.contains("not locks"));

    const CliResult released = run(u"force-release --match row:* --possible --yes --reason test"_s);
    QVERIFY2(released.status == 0 && released.err.contains("3 matching keys are not locks"), released.err.constData());
    QCOMPARE(m_cli->ask({ "EXISTS", "row:lock" }), "0");
    QCOMPARE(m_cli->ask({ "DBSIZE" }), "4");
}

QTEST_GUILESS_MAIN(CliLeftOutTest)
#include "tst_clileftout.moc"
