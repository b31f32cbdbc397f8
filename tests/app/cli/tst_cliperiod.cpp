// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/tracefixture.h"

#include <QJsonArray>
#include <QTimer>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

CliResult runPeriodCommand(TraceFixture& fixture, const char* line)
{
    return fixture.cli.run(QString::fromLatin1(line).split(u' '));
}

/// `rule:key,key` for each problem.
QString periodRulesOf(const CliResult& result)
{
    QStringList lines;
    for (const QJsonArray problems = result.json()[u"problems"].toArray(); const QJsonValue& problem : problems)
        lines += problem[u"rule"].toString() + u':' + problem[u"keys"].toVariant().toStringList().join(u',');
    return lines.join(u' ');
}

} // namespace

/// What a diagnosis keeps from its whole period, and what it passes to the next command.
class CliPeriodTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void evidenceDoesNotSurviveARestart();
    void aPatternKeepsItsAbandonedLocks();
    void reportsAFlushErrorsAndGroups();
    void aKeyListsItsHolds();
    void aTraceNamesTheClientOfEachHold();
    void anOldPossibleLockIsALead();
};

void CliPeriodTest::evidenceDoesNotSurviveARestart()
{
    TraceFixture fixture(cliPath());
    fixture.client.run({ "SET", "lock:nightly", "1", "PX", "200000" });
    {
        TracedApplication waiter(fixture.server->port());
        QTimer retry;
        connect(&retry, &QTimer::timeout, &retry, [&waiter] { waiter.tryLock("lock:nightly", "1"); });
        retry.start(100ms);
        QCOMPARE(periodRulesOf(runPeriodCommand(fixture, "diagnose --yes --force --duration 6s --json")),
            u"no_handover:lock:nightly");
    }
    QCOMPARE(runPeriodCommand(fixture, "list --stuck --json").json()[u"locks"].toArray().size(), 1);
    // Even the deadline is the same, so only the server's identity tells the holds apart.
    const QByteArray ttlMs
        = QByteArray::number(runPeriodCommand(fixture, "show lock:nightly --json").json()[u"ttl_ms"].toInteger() - 200);
    fixture.server->kill();
    QVERIFY(fixture.server->restart());
    TracedApplication(fixture.server->port()).run({ "SET", "lock:nightly", "1", "PX", ttlMs });
    QVERIFY(runPeriodCommand(fixture, "show lock:nightly --json").json()[u"problem"].isNull());
    runPeriodCommand(fixture, "force-release --filter stuck: --reason cleanup --yes");
    QCOMPARE(runPeriodCommand(fixture, "list --json").json()[u"locks"].toArray().size(), 1);
}

void CliPeriodTest::aPatternKeepsItsAbandonedLocks()
{
    TraceFixture fixture(cliPath());
    for (const QByteArray& key : QByteArrayList { "lock:import:1", "lock:import:2", "lock:other" }) {
        fixture.client.run({ "SET", key, "3f6c1b0e9a7d4e2f8c5b6a1d0e9f7c3b" });
        fixture.client.run(
            { "RESTORE", key, "0", fixture.client.run({ "DUMP", key }).text, "REPLACE", "IDLETIME", "7200" });
    }
    // The first diagnosis resets the idle times on a server without CLIENT NO-TOUCH.
    for (int run = 0; run < 2; ++run) {
        QCOMPARE(periodRulesOf(runPeriodCommand(fixture, "diagnose lock:import:* --no-trace --duration 2s --json")),
            u"no_ttl:lock:import:1,lock:import:2");
    }
    QCOMPARE(periodRulesOf(runPeriodCommand(fixture, "diagnose --key lock:import:* --no-trace --duration 1s --json")),
        QString());
}

void CliPeriodTest::reportsAFlushErrorsAndGroups()
{
    TraceFixture fixture(cliPath());
    TracedApplication application(fixture.server->port());
    application.tryLock("lock:report", "3f6c1b0e9a7d4e2f8c5b6a1d0e9f7c3b");
    QTimer work;
    int step = 0;
    connect(&work, &QTimer::timeout, &work, [&] {
        application.run({ "EVALSHA", QByteArray(40, 'a'), "1", "lock:missing" });
        application.run({ "DEL", "lock:order:" + QByteArray::number(step) });
        if (++step == 50)
            application.run({ "FLUSHALL" });
        application.tryLock("lock:order:" + QByteArray::number(step), "a81e5c7d2b9f4e6a0c3d8b7f1e5a9c2d");
    });
    work.start(100ms);
    const CliResult result = runPeriodCommand(fixture, "diagnose --no-trace --duration 16s --json");
    const QString rules = periodRulesOf(result);
    QVERIFY2(
        rules.contains(u"command_errors:") && rules.contains(u"dropped_by_server:") && rules.contains(u"lock:report"),
        result.out.constData());
    const QJsonValue orders = result.json()[u"groups"][1]; // the group of the critical problem comes first
    QCOMPARE(orders[u"pattern"].toString(), u"lock:order:*");
    QVERIFY(orders[u"acquisitions"].toInt() > 10 && orders[u"hold_p50_ms"].toInt() > 0 && orders[u"refusals"].isNull());
}

void CliPeriodTest::aKeyListsItsHolds()
{
    TraceFixture fixture(cliPath());
    TracedApplication application(fixture.server->port());
    QTimer job;
    int step = 0;
    connect(&job, &QTimer::timeout, &job, [&] {
        if (++step % 2 == 0)
            application.run({ "DEL", "lock:cron" });
        else
            application.tryLock("lock:cron", step % 4 == 1 ? "web-1:4711" : "web-2:4712");
    });
    job.start(300ms);
    const QByteArray text = runPeriodCommand(fixture, "diagnose lock:cron --no-trace --duration 5s").out;
    const QByteArray holds = text.mid(text.indexOf("Latest holds:"));
    QVERIFY2(holds.contains("web-1") && holds.contains("web-2") && holds.contains("released"), text.constData());
}

void CliPeriodTest::aTraceNamesTheClientOfEachHold()
{
    TraceFixture fixture(cliPath());
    TracedApplication first(fixture.server->port());
    TracedApplication second(fixture.server->port());
    const auto process
        = fixture.cli.start(QStringLiteral("diagnose lock:cron --yes --force --duration 5s --json").split(u' '));
    QVERIFY(fixture.waitUntilMonitored());
    int step = 0;
    const CliResult result = finishWhile(*process, [&] {
        constexpr int stepsPerHold = 10;
        const int hold = step / stepsPerHold;
        TracedApplication& client = hold % 2 == 0 ? first : second;
        if (step % stepsPerHold == 0)
            client.tryLock("lock:cron", "3f6c1b0e9a7d4e2f8c5b6a1d0e" + QByteArray::number(100'000 + hold));
        if (++step % stepsPerHold == 0)
            client.run({ "DEL", "lock:cron" });
    });
    QVERIFY2(!tracedEntry(result, "timeline", "client", first.address().toLatin1()).isEmpty(), result.out.constData());
    QVERIFY2(!tracedEntry(result, "timeline", "client", second.address().toLatin1()).isEmpty(), result.out.constData());
}

void CliPeriodTest::anOldPossibleLockIsALead()
{
    TraceFixture fixture(cliPath());
    fixture.client.run({ "SET", "job:lock", "false" });
    QVERIFY(!runPeriodCommand(fixture, "list").out.contains("job:lock"));
    QVERIFY(runPeriodCommand(fixture, "list --possible").out.contains("job:lock"));
    fixture.client.run(
        { "RESTORE", "job:lock", "0", fixture.client.run({ "DUMP", "job:lock" }).text, "REPLACE", "IDLETIME", "7200" });
    const QByteArray text = runPeriodCommand(fixture, "diagnose --no-trace --duration 1s").out;
    QVERIFY2(text.contains("1. Unverified  job:lock") && text.contains("may be a lock"), text.constData());
    QCOMPARE(
        runPeriodCommand(fixture, "diagnose --no-trace --duration 1s --json").json()[u"possible_locks"].toInt(), 1);
}

QTEST_GUILESS_MAIN(CliPeriodTest)
#include "tst_cliperiod.moc"
