// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/tcpproxy.h"
#include "support/tracefixture.h"
#include "support/writtenrecording.h"

#include <QDateTime>

using namespace lockscope;

namespace {

CliResult runNameCommand(TraceFixture& fixture, const QString& line) { return fixture.cli.run(line.split(u' ')); }

void putAbandonedLock(TraceFixture& fixture, const QByteArray& key)
{
    fixture.client.run({ "SET", key, "3f6c1b0e9a7d4e2f8c5b6a1d0e9f7c3b" });
    fixture.client.run(
        { "RESTORE", key, "0", fixture.client.run({ "DUMP", key }).text, "REPLACE", "IDLETIME", "7200" });
}

} // namespace

/// An operator who knows only the name of a job.
class CliNamesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void historyTakesAKeyAPatternOrAName();
    void listAndShowNameSimilarKeys();
    void aReleasedKeyIsNotSimilarToItself();
    void diagnoseReportsTheMatchesAndTheRest();
    void diagnoseTellsTheStoryOfAKeyThatAppears();
    void aMatchOnALostServerShowsWhenItWasHeld();
    void aLockInAnotherDatabaseIsNoAllClear();
    void aLargeDatabaseDoesNotDelayASmallOne();
    void aProvenOverlapIsRemembered();
};

void CliNamesTest::historyTakesAKeyAPatternOrAName()
{
    TraceFixture fixture(cliPath());
    const QString file = fixture.cli.path(QStringLiteral("a.lockrec"));
    {
        WrittenRecording written(file, QDateTime::currentMSecsSinceEpoch() - 60'000);
        written.hold("lock:sendInvoice:8842", 1500, LockEventKind::Expired);
        written.hold("lock:sendInvoice:8842", 1000);
        written.hold("lock:other", 1000);
    }
    const auto history = [&](const char* words, const QString& in = {}) {
        return runNameCommand(
            fixture, QStringLiteral("history %1 --in %2").arg(QLatin1StringView(words), in.isEmpty() ? file : in));
    };
    QCOMPARE(history("*Invoice* --json").lines().size(), 2);
    QCOMPARE(history("--name send-invoice --json").lines().size(), 2);
    QCOMPARE(history("--key *Invoice* --json").lines().size(), 0);
    const CliResult script = history("send-invoice --json");
    QVERIFY2(script.out.isEmpty() && script.err.contains("lock:sendInvoice:8842"), script.err.constData());
    const QByteArray text = history("send-invoice").out;
    QVERIFY2(text.contains("What happened:") && text.contains("may have run twice") && !text.contains("lock:other"),
        text.constData());
    QVERIFY(!history("other").out.contains("twice"));
    QVERIFY(history("payroll").err.contains("no recorded key"));
    QCOMPARE(history("lock:other --name other").status, 2);
    QCOMPARE(history("--name ::").status, 2);

    const QString part = fixture.cli.path(QStringLiteral("part.lockrec"));
    QCOMPARE(
        runNameCommand(fixture, QStringLiteral("history --name invoice --in %1 --out %2").arg(file, part)).status, 0);
    const QByteArray exported = history("--json", part).out;
    QCOMPARE(exported.count(R"("ended":)"), 2);
    QVERIFY(!exported.contains("lock:other"));
}

void CliNamesTest::listAndShowNameSimilarKeys()
{
    TraceFixture fixture(cliPath());
    fixture.client.run({ "SET", "job-lock:weeklyInvoice", "3f6c1b0e9a7d4e2f8c5b6a1d0e9f7c3b" });
    fixture.client.run({ "SELECT", "4" });
    fixture.client.run({ "SET", "WEEKLY_INVOICE", "1" });
    QCOMPARE(runNameCommand(fixture, QStringLiteral("show weekly-invoice --json")).status, 1);
    QCOMPARE(fixture.callsOf("scan"), 0);
    for (const QString& line : { QStringLiteral("show weekly-invoice"), QStringLiteral("list weekly-invoice") }) {
        const QByteArray hint = runNameCommand(fixture, line).err;
        QVERIFY2(hint.contains("job-lock:weeklyInvoice") && hint.contains("WEEKLY_INVOICE  (exists, database 4)"),
            hint.constData());
    }
}

void CliNamesTest::diagnoseReportsTheMatchesAndTheRest()
{
    TraceFixture fixture(cliPath());
    fixture.client.run({ "SELECT", "2" });
    fixture.client.run({ "SET", "nightly_report:state", "done" });
    fixture.client.run({ "SELECT", "0" });
    const auto diagnose = [&fixture](const char* words) {
        // A diagnosis resets the idle times on a server without CLIENT NO-TOUCH.
        putAbandonedLock(fixture, "lock:cron:nightlyReport");
        putAbandonedLock(fixture, "lock:import");
        return runNameCommand(
            fixture, u"diagnose --no-trace --duration 2s --fail-on-findings " + QString::fromLatin1(words));
    };
    const CliResult script = diagnose("nightly-report --json");
    const QJsonObject report = script.json();
    QCOMPARE(script.status, 5);
    QCOMPARE(report[u"query"][u"matched_as"].toString(), u"name");
    QCOMPARE(report[u"result"].toString(), u"problem");
    QCOMPARE(report[u"problems"], report[u"matched_problems"]);
    QCOMPARE(
        report[u"matched_problems"][0][u"keys"].toArray(), QJsonArray { QStringLiteral("lock:cron:nightlyReport") });
    QVERIFY(report[u"matches"][0][u"held"].toBool());
    QCOMPARE(report[u"matches"][1][u"db"].toInt(), 2);
    QCOMPARE(tracedEntry(script, "groups", "pattern", "lock:import").value(u"related"), QJsonValue(false));

    const CliResult named = diagnose("--name nightly-report");
    QCOMPARE(named.status, 5);
    const qsizetype rest = named.out.indexOf("Not related to");
    QVERIFY2(rest > named.out.indexOf("Abandoned") && named.out.indexOf("lock:import") > rest, named.out.constData());

    const CliResult unknown = diagnose("payroll --json");
    QCOMPARE(unknown.json().value(u"result").toString(), u"nothing_seen");
    QCOMPARE(unknown.json().value(u"groups").toArray().size(), 2);
    QVERIFY(tracedEntry(unknown, "groups", "pattern", "payroll").isEmpty());
    QCOMPARE(diagnose("lock:import").status, 5);
}

void CliNamesTest::diagnoseTellsTheStoryOfAKeyThatAppears()
{
    TraceFixture fixture(cliPath());
    TracedApplication holder(fixture.server->port());
    TracedApplication waiter(fixture.server->port());
    const auto process
        = fixture.cli.start(QStringLiteral("diagnose payroll --yes --force --duration 5s --json").split(u' '));
    QVERIFY(fixture.waitUntilMonitored());
    holder.tryLock("payroll", "3f6c1b0e9a7d4e2f8c5b6a1d0e9f7c3b");
    const CliResult result
        = finishWhile(*process, [&] { waiter.tryLock("payroll", "a81e5c7d2b9f4e6a0c3d8b7f1e5a9c2d"); });
    QCOMPARE(result.json().value(u"query")[u"matched_as"].toString(), u"key");
    QCOMPARE(tracedEntry(result, "events", "event", "acquired").value(u"client").toString(), holder.address());
    const QJsonObject refusals = tracedEntry(result, "events", "event", "refused");
    QVERIFY2(
        refusals[u"client"].toString() == waiter.address() && refusals[u"count"].toInt() > 1, result.out.constData());
    QVERIFY(!result.out.contains("3f6c1b0e9a7d"));
}

void CliNamesTest::aMatchOnALostServerShowsWhenItWasHeld()
{
    TraceFixture fixture(cliPath());
    fixture.client.run({ "SET", "job-lock:weeklyInvoice", "3f6c1b0e9a7d4e2f8c5b6a1d0e9f7c3b", "EX", "600" });
    const auto process
        = fixture.cli.start(QStringLiteral("diagnose weekly-invoice --yes --force --duration 9s").split(u' '));
    QVERIFY(fixture.waitUntilMonitored());
    fixture.server->kill();
    const CliResult result = CliFixture::finish(*process);
    QVERIFY2(result.out.contains("job-lock:weeklyInvoice  (last seen held at "), result.out.constData());
    QCOMPARE(result.status, 3);
}

void CliNamesTest::aLockInAnotherDatabaseIsNoAllClear()
{
    TraceFixture fixture(cliPath());
    fixture.client.run({ "DEBUG", "POPULATE", "20000", "cache:page", "16" });
    fixture.client.run({ "SET", "state:weeklyInvoice", "done" });
    TracedApplication job(fixture.server->port());
    job.run({ "SELECT", "3" });
    job.run({ "SET", "lock:weeklyInvoice", "3f6c1b0e9a7d4e2f8c5b6a1d0e9f7c3b" });
    const auto process
        = fixture.cli.start(QStringLiteral("diagnose weekly-invoice --yes --force --duration 9s").split(u' '));
    const QByteArray text
        = finishWhile(*process, [&] { job.tryLock("lock:weeklyInvoice", "a81e5c7d2b9f4e6a0c3d8b7f1e5a9c2d"); }).out;
    QVERIFY2(
        text.contains("lock:weeklyInvoice  (held, database 3)") && text.contains("Locks held: 1"), text.constData());
    QVERIFY2(
        text.contains("A matching lock is in database 3") && !text.contains("No problems found."), text.constData());
    QVERIFY2(text.contains("state:weeklyInvoice"), text.constData());
    QVERIFY2(text.simplified().contains("(db 3) mutex 1 "), text.constData());
}

void CliNamesTest::aLargeDatabaseDoesNotDelayASmallOne()
{
    TraceFixture fixture(cliPath());
    fixture.client.run({ "DEBUG", "POPULATE", "1000000", "cache:page", "16" });
    fixture.client.run({ "SELECT", "3" });
    fixture.client.run({ "SET", "lock:weeklyInvoice", "3f6c1b0e9a7d4e2f8c5b6a1d0e9f7c3b" });
    // On this link, the scan of database 0 outlasts the search.
    TcpProxy link(fixture.server->socketPath());
    link.setDelay(std::chrono::milliseconds(50));
    fixture.cli.setEnvironment(QStringLiteral("LOCKSCOPE_URI"), link.spec().redactedUri());
    const auto process
        = fixture.cli.start(QStringLiteral("diagnose weekly-invoice --no-trace --duration 15s --json").split(u' '));
    const CliResult result = finishWhile(*process, [] {});
    QVERIFY2(result.out.contains("not all key names were searched"), result.out.constData());
    QCOMPARE(result.json().value(u"matches")[0][u"db"].toInt(), 3);
}

void CliNamesTest::aProvenOverlapIsRemembered()
{
    TraceFixture fixture(cliPath());
    TracedApplication first(fixture.server->port());
    TracedApplication second(fixture.server->port());
    const auto process = fixture.cli.start(QStringLiteral("diagnose --yes --force --duration 8s").split(u' '));
    QVERIFY(fixture.waitUntilMonitored());
    first.run({ "DEL", "lock:export" });
    first.run({ "SET", "lock:export", "3f6c1b0e9a7d4e2f8c5b6a1d0e9f7c3b", "NX", "PX", "700" });
    QTRY_COMPARE(fixture.client.run({ "TYPE", "lock:export" }).text, "none");
    second.tryLock("lock:export", "a81e5c7d2b9f4e6a0c3d8b7f1e5a9c2d");
    QTRY_VERIFY(fixture.client.run({ "PTTL", "lock:export" }).text.toInt() < 299'500);
    first.renew("lock:export", "3f6c1b0e9a7d4e2f8c5b6a1d0e9f7c3b");
    QVERIFY(CliFixture::finish(*process).out.contains("Lease too short"));
    second.run({ "DEL", "lock:export" });

    const QByteArray later = runNameCommand(fixture, QStringLiteral("diagnose export --no-trace --duration 2s")).out;
    QVERIFY2(later.contains("seen by an earlier diagnosis") && later.contains("The work may have run twice"),
        later.constData());
    // This recorder has missed the incident.
    const auto recorder = fixture.cli.start({ QStringLiteral("record") });
    const auto history = [&fixture] { return runNameCommand(fixture, QStringLiteral("history --incidents")); };
    QTRY_COMPARE_WITH_TIMEOUT(history().status, 0, 30'000);
    const QByteArray incidents = history().out;
    recorder->terminate();
    std::ignore = CliFixture::finish(*recorder);
    QVERIFY2(incidents.contains("Lease too short") && incidents.contains("<- overlap of"), incidents.constData());
}

void CliNamesTest::aReleasedKeyIsNotSimilarToItself()
{
    TraceFixture fixture(cliPath());
    fixture.client.run({ "SET", "lock:order:100", "web-3:4242", "EX", "600" });
    fixture.client.run({ "SET", "old:lock:order:100", "web-3:4242", "EX", "600" });
    QCOMPARE(runNameCommand(fixture, QStringLiteral("record --duration 2s")).status, 0);
    fixture.client.run({ "DEL", "lock:order:100" });

    const QByteArray hint = runNameCommand(fixture, QStringLiteral("show lock:order:100")).err;
    QVERIFY2(hint.contains("   old:lock:order:100") && !hint.contains("   lock:order:100"), hint.constData());
}

QTEST_GUILESS_MAIN(CliNamesTest)
#include "tst_clinames.moc"
