// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/files/savefile.h"
#include "support/buildpaths.h"
#include "support/monitorcapture.h"
#include "support/pseudoterminal.h"
#include "support/tracefixture.h"

#include <QFile>

using namespace lockscope;

namespace {

const QString program = cliPath();
constexpr char heldToken[] = "3f6c1b0e9a7d4e2f8c5b6a1d0e9f7c3b";
constexpr char wantedToken[] = "a81e5c7d2b9f4e6a0c3d8b7f1e5a9c2d";

QByteArray buggyCapture()
{
    MonitorCapture capture;
    capture.command("10.0.3.7:4000", { "SETNX", "lock:a", heldToken });
    capture.command("10.0.3.7:4000", { "EXPIRE", "lock:a", "30" });
    return capture.text();
}

QStringList words(const char* line) { return QString::fromLatin1(line).split(u' '); }

} // namespace

class CliTraceTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void namesHolderAndWaiterAndAudits();
    void followsTheCommandsOfOneKey();
    void needsConsent();
    void asksOnATerminal();
    void countsAStalledQueueAsAProblem();
    void countsFailingScriptsAsAProblem();
    void advisesNoMarkForARememberedKey();
    void foldsTheFreeLocksOfAGroup();
    void fallsBackWithoutPermission();
    void fallsBackWhereMonitorIsDisabled();
    void findsTheSandboxDeadlock();
    void analysesACapture();
    void reportsADamagedCapture();
    void rejectsAForeignFile_data();
    void rejectsAForeignFile();
};

void CliTraceTest::namesHolderAndWaiterAndAudits()
{
    TraceFixture fixture(program);
    TracedApplication holder(fixture.server->port());
    TracedApplication waiter(fixture.server->port());
    holder.run({ "CLIENT", "SETNAME", "billing" });
    holder.tryLock("invoices", heldToken);
    fixture.client.run({ "SET", "lock:abandoned", wantedToken });
    const QByteArray page = "PRIVATE" + QByteArray(100'000, 'x');
    const CliResult result
        = finishWhile(*fixture.startTrace(QStringLiteral("--duration 2s --read-only --verbose --reason INC-7")), [&] {
              holder.renew("invoices", heldToken);
              waiter.tryLock("invoices", wantedToken);
              holder.run({ "SET", "cache:PRIVATE", page });
          });
    QVERIFY2(
        result.status == 0 && result.json()[u"complete"].toBool(), QByteArray(result.out + result.err).constData());
    QCOMPARE(tracedParties(result, "invoices"), holder.address() + u'<' + waiter.address());
    const QJsonObject lock = tracedEntry(result, "locks", "key", "invoices");
    QCOMPARE(lock[u"holder"][u"name"].toString(), u"billing");
    QCOMPARE(lock[u"holder"][u"certainty"].toString(), u"observed");
    QCOMPARE(lock[u"held_bound"].toString(), u"at_least");
    QCOMPARE(tracedEntry(result, "locks", "key", "lock:abandoned")[u"state"].toString(), u"held");

    const CliResult audit = fixture.cli.run(words("audit --json"));
    QVERIFY2(audit.out.contains(R"("action":"trace")") && audit.out.contains("INC-7")
            && audit.out.contains(R"("outcome":"done")"),
        audit.out.constData());
    for (const QByteArray& output : { result.out, result.err, audit.out })
        QVERIFY(!output.contains("PRIVATE") && !output.contains(heldToken));
    QCOMPARE(fixture.monitorCalls(), 1);
    QVERIFY(fixture.waitUntilMonitored(false));
}

void CliTraceTest::followsTheCommandsOfOneKey()
{
    TraceFixture fixture(program);
    QVERIFY(fixture.trace(QStringLiteral("--commands")).err.contains("--commands requires a KEY"));
    QVERIFY(fixture.cli.run(words("trace invoices --commands")).err.contains("add --yes"));
    QCOMPARE(fixture.monitorCalls(), 0);

    TracedApplication application(fixture.server->port());
    const auto process = fixture.startTrace(QStringLiteral("invoices --commands --duration 5m --force"));
    QVERIFY(fixture.waitUntilMonitored());
    application.tryLock("invoices", heldToken);
    application.run({ "APPEND", "invoices", "PRIVATE" });
    QByteArray live;
    QVERIFY(QTest::qWaitFor(
        [&] { return (live += process->readAllStandardOutput()).contains("APPEND"); }, leastPatienceMs));
    process->terminate();
    CliResult result = CliFixture::finish(*process);
    result.out.prepend(live);

    // Lockscope has read the key too.
    const QList<QJsonObject> lines = result.lines();
    QVERIFY2(lines.size() == 2, result.out.constData());
    QCOMPARE(
        lines[0][u"text"].toString(), QStringLiteral("SET invoices #%1 NX PX 300000").arg(tokenFingerprint(heldToken)));
    QCOMPARE(lines[1][u"text"].toString(), u"APPEND invoices <7 bytes>");
    QCOMPARE(lines[1][u"client"].toString(), application.address());
    QVERIFY(fixture.cli.run(words("audit --json")).out.contains(R"("action":"trace")"));

    const CliResult saved = fixture.cli.run(words("trace lock:a --commands --in -"), buggyCapture());
    QVERIFY2(saved.out.contains("  10.0.3.7:4000  EXPIRE lock:a 30") && !saved.out.contains(heldToken),
        saved.out.constData());
}

void CliTraceTest::needsConsent()
{
    TraceFixture fixture(program);
    QCOMPARE(fixture.cli.run(words("trace --force")).status, 2);
    fixture.cli.setEnvironment(QStringLiteral("LOCKSCOPE_AUDIT_FILE"), QStringLiteral("/dev/null/audit.sqlite"));
    QCOMPARE(fixture.trace(QStringLiteral("--duration 1s")).error()[u"code"].toString(), u"storage");
    QCOMPARE(fixture.monitorCalls(), 0);
}

void CliTraceTest::asksOnATerminal()
{
    TraceFixture fixture(program);
    for (const bool agrees : { false, true }) {
        PseudoTerminal terminal(200, 40);
        const auto process = terminal.start(program, words("trace --duration 1s"), fixture.cli.environment());
        QVERIFY(terminal.waitFor("[y/N]"));
        QVERIFY(terminal.output().contains("commands/s") && terminal.output().contains("memory free"));
        QCOMPARE(fixture.monitorCalls(), 0);
        terminal.type(agrees ? "y\n" : "\n");
        QVERIFY(process->waitForFinished());
        QCOMPARE(process->exitCode(), agrees ? 0 : 2);
        QCOMPARE(fixture.monitorCalls(), agrees ? 1 : 0);
    }
}

void CliTraceTest::countsAStalledQueueAsAProblem()
{
    TraceFixture fixture(program);
    const QByteArray queue = "redisson_lock_queue:{payouts}";
    fixture.client.run({ "RPUSH", queue, "3f0c7a52-91be-4d06-8a47-c25e60b1d9f3:41" });
    const QByteArray dump = fixture.client.run({ "DUMP", queue }).text;

    for (const QString& key : { QString(), QStringLiteral("payouts") }) {
        fixture.client.run({ "RESTORE", queue, "0", dump, "REPLACE", "IDLETIME", "7200" });
        const CliResult result = fixture.trace(key + u" --force --duration 1s --fail-on-findings");
        QVERIFY2(
            result.json()[u"further_problems"][0][u"keys"][0].toString().toUtf8() == queue, result.out.constData());
        QCOMPARE(result.status, 5);
    }
}

void CliTraceTest::countsFailingScriptsAsAProblem()
{
    TraceFixture fixture(program);
    fixture.client.run({ "RPUSH", "price-feed", "eur", "usd" });
    const QByteArray script = "if redis.call('EXISTS', KEYS[1]) == 0 or redis.call('HEXISTS', KEYS[1], ARGV[2]) == 1 "
                              "then redis.call('HINCRBY', KEYS[1], ARGV[2], 1) end return redis.call('PTTL', KEYS[1])";
    TracedApplication worker(fixture.server->port());
    const auto process = fixture.cli.start(words("trace --yes --force --duration 4s"));
    const CliResult result = finishWhile(*process, [&] {
        worker.run({ "EVAL", script, "1", "price-feed", "30000", "3f0c7a52-91be-4d06-8a47-c25e60b1d9f3:2" });
    });

    QVERIFY2(result.out.contains("Problems: 1.") && result.out.contains("\nFailing (warning"), result.out.constData());
    for (const char* claim : { "holder", "waiter", "held for", "Contention" })
        QVERIFY2(!result.out.contains(claim), result.out.constData());
    QVERIFY2(!result.err.contains("--mark"), result.err.constData());
}

void CliTraceTest::advisesNoMarkForARememberedKey()
{
    TraceFixture fixture(program);
    const QByteArray release = "return redis.call('GET', KEYS[1]) == ARGV[1] and redis.call('DEL', KEYS[1]) or 0";
    const QByteArray token = "7f9c2ba4e88f827d616045507605853e";
    TracedApplication worker(fixture.server->port());
    const auto process = fixture.cli.start(words("trace --yes --force --verbose --duration 3s"));
    const CliResult result = finishWhile(*process, [&] {
        worker.run({ "SET", "wallet:7", token, "NX", "EX", "7200" });
        worker.run({ "EVAL", release, "1", "wallet:7", token });
    });
    QVERIFY2(result.out.contains("wallet:7") && !result.err.contains("--mark"),
        QByteArray(result.out + result.err).constData());

    fixture.client.run({ "SET", "wallet:7", token, "EX", "7200" });
    QVERIFY(fixture.cli.run(words("list")).out.contains("wallet:7"));
}

void CliTraceTest::foldsTheFreeLocksOfAGroup()
{
    TraceFixture fixture(program);
    for (const char* key : { "lock:import:1", "lock:import:2" })
        fixture.client.run({ "SET", key, "3f6c1b0e9a7d4e2f8c5b6a1d0e9f7c3b", "EX", "600" });
    TracedApplication worker(fixture.server->port());
    const auto process = fixture.cli.start(words("trace --yes --force --verbose --duration 2s"));
    int order = 0;
    const CliResult result = finishWhile(*process, [&] {
        const QByteArray key = "lock:order:" + QByteArray::number(++order);
        worker.tryLock(key, "a81e5c7d2b9f4e6a0c3d8b7f1e5a9c2d");
        worker.run({ "DEL", key });
    });

    QVERIFY2(result.out.contains("lock:import:*  2 held lock"), result.out.constData());
    // The trace can end during a hold.
    QVERIFY2(result.out.contains(" free locks") && result.out.count("lock:order:") <= 2, result.out.constData());
}

void CliTraceTest::fallsBackWithoutPermission()
{
    TraceFixture fixture(program);
    TracedApplication holder(fixture.server->port());
    holder.tryLock("lock:report", heldToken);
    fixture.client.run({ "ACL", "SETUSER", "default", "-monitor" });
    QTRY_VERIFY_WITH_TIMEOUT(fixture.client.run({ "OBJECT", "IDLETIME", "lock:report" }).number >= 3, 20'000);
    const CliResult result = fixture.trace(QStringLiteral("lock:report"));
    QCOMPARE(result.status, 3);
    QCOMPARE(result.json()[u"stopped_because"].toString(), u"monitor_refused");
    QVERIFY2(result.error()[u"message"].toString().contains(u"+monitor"), result.err.constData());
    QCOMPARE(tracedParties(result, "lock:report"), holder.address() + u'<');
    const QJsonObject lock = tracedEntry(result, "locks", "key", "lock:report");
    QCOMPARE(lock[u"holder"][u"certainty"].toString(), u"probable");
    QVERIFY(lock[u"idle_s"].toInt() >= 3);
    QCOMPARE(lock[u"waiters_bound"].toString(), u"at_least");

    fixture.client.run({ "ACL", "SETUSER", "default", "+monitor", "-info" });
    const CliResult blind = fixture.trace(QStringLiteral("lock:report"));
    QVERIFY2(blind.status == 3 && blind.err.contains("+info"), blind.err.constData());
    QCOMPARE(fixture.trace(QStringLiteral("lock:report --duration 300ms --force")).status, 0);
}

void CliTraceTest::fallsBackWhereMonitorIsDisabled()
{
    TraceFixture fixture(
        program, { QStringLiteral("--rename-command"), QStringLiteral("MONITOR"), QStringLiteral("X") });
    fixture.client.run({ "SET", "lock:report", heldToken });
    const CliResult result = fixture.trace({});
    QCOMPARE(result.status, 3);
    QCOMPARE(result.error()[u"code"].toString(), u"not_supported");
    QCOMPARE(tracedEntry(result, "locks", "key", "lock:report")[u"state"].toString(), u"held");
}

void CliTraceTest::findsTheSandboxDeadlock()
{
    CliFixture cli(program);
    const CliResult result = cli.run(words("--uri sandbox:?workload=demo trace lock:account:alice --duration 3s --yes "
                                           "--json --fail-on-findings"));
    QVERIFY2(result.status == 5, QByteArray(result.out + result.err).constData());
    QCOMPARE(tracedEntry(result, "findings", "kind", "deadlock")[u"keys"].toArray().size(), 2);
    QCOMPARE(tracedParties(result, "lock:account:alice", u"thread"), u"41<57");
}

void CliTraceTest::analysesACapture()
{
    CliFixture cli(program);
    cli.server().kill();
    const QString names = cli.path(QStringLiteral("names"));
    const QString page = cli.path(QStringLiteral("trace.html"));
    QVERIFY(saveFile(names, "10.0.3.7 billing-7d9f\n"));
    const QStringList arguments = words("trace --in - --json --names") << names << QStringLiteral("--out") << page;
    const CliResult result = cli.run(arguments, buggyCapture());
    QVERIFY2(result.status == 0 && result.json()[u"complete"].toBool(), result.err.constData());
    QCOMPARE(tracedParties(result, "lock:a", u"name"), u"billing-7d9f<");
    QCOMPARE(tracedEntry(result, "findings", "kind", "non_atomic_acquire")[u"clients"].toArray(),
        QJsonArray { QStringLiteral("10.0.3.7:4000") });
    QFile file(page);
    QVERIFY(file.open(QIODevice::ReadOnly) && file.readAll().startsWith("<!DOCTYPE html>"));
    QCOMPARE(cli.run(words("trace --in - --fail-on-findings"), buggyCapture()).status, 5);
    QCOMPARE(cli.run(words("trace lock:b --in - --fail-on-findings"), buggyCapture()).status, 0);
    QVERIFY(!QFile::exists(cli.auditFile()));

    QVERIFY(saveFile(names, "billing-7d9f 10.0.3.7\n"));
    const CliResult swapped = cli.run(arguments, buggyCapture());
    QVERIFY2(swapped.status == 2 && swapped.err.contains("line 1"), swapped.err.constData());
}

void CliTraceTest::reportsADamagedCapture()
{
    CliFixture cli(program);
    const CliResult cut = cli.run(words("trace --in - --json"), buggyCapture().chopped(3));
    QCOMPARE(cut.status, 0);
    QCOMPARE(cut.json()[u"complete"].toBool(true), false);
    QCOMPARE(cut.json()[u"stopped_because"].toString(), u"truncated_input");
    const CliResult mixed = cli.run(
        words("trace --in - --json"), buggyCapture() + "PRIVATE noise\n1790000001.000000 [0 10.0.3.7:4000] \"PING\"\n");
    QCOMPARE(mixed.json()[u"stopped_because"].toString(), u"malformed_input");
    QCOMPARE(mixed.json()[u"skipped_lines"].toInt(), 1);
    QCOMPARE(mixed.json()[u"findings"].toArray().size(), 1);
}

void CliTraceTest::rejectsAForeignFile_data()
{
    QTest::addColumn<QByteArray>("content");
    QTest::addColumn<QByteArray>("hint");
    QTest::newRow("empty") << QByteArray("OK\n") << QByteArray("no commands");
    QTest::newRow("log") << QByteArray("1:M 25 Dec 2026 \"PRIVATE\"\n") << QByteArray("redis-cli MONITOR");
    QTest::newRow("gzip") << QByteArray("\x1f\x8b\x08PRIVATE") << QByteArray("compressed");
    QTest::newRow("UTF-16") << QByteArray("\xff\xfeO\0K\0", 6) << QByteArray("UTF-16");
    QTest::newRow("refusal") << QByteArray("NOPERM PRIVATE\n") << QByteArray("refused");
}

void CliTraceTest::rejectsAForeignFile()
{
    QFETCH(QByteArray, content);
    QFETCH(QByteArray, hint);
    const CliResult result = CliFixture(program).run(words("trace --in - --json"), content);
    QCOMPARE(result.error()[u"code"].toString(), u"unreadable");
    QVERIFY2(
        result.out.isEmpty() && result.err.contains(hint) && !result.err.contains("PRIVATE"), result.err.constData());
}

QTEST_GUILESS_MAIN(CliTraceTest)
#include "tst_clitrace.moc"
