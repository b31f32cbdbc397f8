// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/contendedlock.h"
#include "support/pseudoterminal.h"
#include "support/realshell.h"
#include "support/timetoken.h"

#include <QFile>
#include <QJsonDocument>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

const QString program = cliPath();

QStringList words(const char* line) { return QString::fromLatin1(line).split(u' '); }

QJsonObject firstProblem(const CliResult& result) { return result.json()[u"problems"].toArray().at(0).toObject(); }

/// A lock without a TTL that nobody has accessed for two hours.
void abandon(TraceFixture& fixture, const QByteArray& key, const QByteArray& token)
{
    fixture.client.run({ "SET", key, token });
    fixture.client.run(
        { "RESTORE", key, "0", fixture.client.run({ "DUMP", key }).text, "REPLACE", "IDLETIME", "7200" });
}

QByteArray contentsOf(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

} // namespace

class CliDiagnoseTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void everyCommandGivesTheSameVerdict();
    void findsTheSandboxDeadlock();
    void aShortDiagnosisDoesNotClearALockWithWaiters();
    void suggestedReleasesWorkAsPrinted();
    void aHealthyWorkloadIsSeenWorking();
    void continuesWithoutMonitor_data();
    void continuesWithoutMonitor();
    void showsAFindingBeforeTheObservationEnds();
    void guessesNoHolderWithoutKnowingTheOtherLocks();
    void asksOnATerminal();
    void namesAPolledKeyInAnyDatabase();
    void endsEarlyOnlyOnAnUnusedServer();
    void enterFinishesWithAReport();
    void reportsKeepTextAsText();
    void admitsClientsThatWereAlreadyBlocked();
    void evidenceReachesShowInAnotherDatabase();
    void failsWithoutAServer();
    void admitsALostServer();
};

void CliDiagnoseTest::everyCommandGivesTheSameVerdict()
{
    TraceFixture fixture(program);
    const QByteArray token = timeToken(15min);
    const ContendedLock lock(fixture.server->port(), "lock:billing", "billing-worker-1", token);
    const CliResult result = fixture.cli.run(words("diagnose --yes --force --duration 10s --json --fail-on-findings"));
    QVERIFY2(result.status == 5, QByteArray(result.out + result.err).constData());
    const QJsonObject problem = firstProblem(result);
    QVERIFY(result.json()[u"traced"].toBool() && result.json()[u"complete"].toBool());
    QCOMPARE(problem[u"kind"].toString(), u"blocking");
    QCOMPARE(problem[u"holder"][u"addr"].toString(), lock.holder.address());
    QCOMPARE(problem[u"waiters"].toInt(), 1);
    QVERIFY(problem[u"next"][0][u"command"].isNull());
    for (const QJsonObject& verdict : { fixture.cli.run(words("list --stuck --json")).json()[u"locks"][0].toObject(),
             fixture.cli.run(words("show lock:billing --json")).json() }) {
        QCOMPARE(verdict[u"problem"], problem[u"kind"]);
        QCOMPARE(verdict[u"liveness"].toString(), u"alive");
        QCOMPARE(verdict[u"liveness"], problem[u"liveness"]);
        QCOMPARE(verdict[u"waiters"], problem[u"waiters"]);
    }
    for (const char* command :
        { "show lock:billing", "show lock:billing --note", "force-release lock:billing --any-token --dry-run",
            "diagnose --no-trace --duration 1s", "trace lock:billing --yes --force --duration 6s" }) {
        const CliResult text = fixture.cli.run(words(command));
        const QByteArray all = QByteArray(text.out + text.err).simplified();
        // A hold that was observed this briefly is "Possibly blocking", but a piped diagnosis names only the kind.
        for (const char* expected : { "blocking", "billing-worker-1" })
            QVERIFY2(all.toLower().contains(expected), QByteArray(command + QByteArray(": ") + all).constData());
        static const QRegularExpression alive(QStringLiteral("[Aa]live[;:.)]"));
        QVERIFY2(QString::fromUtf8(all).contains(alive), all.constData());
        QVERIFY2(all.contains(lock.waiter.address().toLatin1()), all.constData());
    }
    QVERIFY(!result.out.contains(token));
}

void CliDiagnoseTest::findsTheSandboxDeadlock()
{
    CliFixture cli(program);
    const CliResult result
        = cli.run(words("diagnose --uri sandbox:?workload=demo --yes --force --duration 15s --json"));
    QVERIFY2(firstProblem(result)[u"kind"].toString() == u"deadlock", QByteArray(result.out + result.err).constData());
    QCOMPARE(firstProblem(result)[u"liveness"].toString(), u"alive");
    QCOMPARE(firstProblem(result)[u"next"][0][u"command"].toString().count(u"--expect-token"), 1);
}

void CliDiagnoseTest::aShortDiagnosisDoesNotClearALockWithWaiters()
{
    TraceFixture fixture(program);
    const ContendedLock lock(fixture.server->port(), "lock:billing", "billing-worker-1", timeToken(0min));
    const CliResult result = fixture.cli.run(words("diagnose --yes --force --duration 8s"));
    QVERIFY2(result.err.count('\n') == 1 && result.err.contains("MONITOR runs for"), result.err.constData());
    QVERIFY2(result.out.contains("too short") && !result.out.contains("No problems found."), result.out.constData());
}

void CliDiagnoseTest::suggestedReleasesWorkAsPrinted()
{
    TraceFixture fixture(program);
    for (int i = 0; i < 12; ++i)
        abandon(fixture, "lock:import:it's " + QByteArray::number(i), ContendedLock::token + QByteArray::number(i));
    const QJsonObject problem = firstProblem(fixture.cli.run(words("diagnose --no-trace --duration 2s --json")));
    QCOMPARE(problem[u"kind"].toString(), u"abandoned");
    QCOMPARE(problem[u"keys"].toArray().size(), 12);
    const QJsonArray steps = problem[u"next"].toArray();
    QCOMPARE(steps.size(), 3);
    QVERIFY(steps[2][u"declaration"].toString().endsWith(u"role = queued_job"));
    // A new holder has taken one lock since the diagnosis.
    const QByteArray retaken = problem[u"keys"].toArray().last().toString().toUtf8();
    fixture.client.run({ "SET", retaken, ContendedLock::waiterToken });
    const auto release = [&](int step, const char* more) {
        return runInShell(
            fixture.cli, program, QStringLiteral("sh"), steps[step][u"command"].toString() + QLatin1StringView(more));
    };
    QVERIFY(release(0, "").status != 0);
    QCOMPARE(fixture.client.run({ "DBSIZE" }).number, 12);
    const CliResult first = release(0, " --yes");
    QVERIFY2(first.status == 0, first.err.constData());
    QCOMPARE(fixture.client.run({ "DBSIZE" }).number, 2);
    QCOMPARE(release(1, " --yes").status, 1);
    QCOMPARE(fixture.client.run({ "GET", retaken }).text, ContendedLock::waiterToken);
}

void CliDiagnoseTest::aHealthyWorkloadIsSeenWorking()
{
    TraceFixture fixture(program);
    TracedApplication one(fixture.server->port());
    TracedApplication other(fixture.server->port());
    int round = 0;
    const auto process = fixture.cli.start(words("diagnose --yes --force --duration 4s --json --fail-on-findings"));
    const CliResult result = finishWhile(*process, [&] {
        const QByteArray token = ContendedLock::token + QByteArray::number(++round);
        (round % 2 ? one : other).tryLock("lock:orders", token);
        QTest::qWait(50);
        // The client that is refused acquires the lock in the next round.
        (round % 2 ? other : one).tryLock("lock:orders", ContendedLock::token + QByteArray::number(round + 1));
        (round % 2 ? one : other)
            .run({ "EVAL", "if redis.call('get', KEYS[1]) == ARGV[1] then redis.call('del', KEYS[1]) end", "1",
                "lock:orders", token });
    });
    QVERIFY2(result.status == 0 && result.json()[u"problems"].toArray().isEmpty(),
        QByteArray(result.out + result.err).constData());
    QVERIFY(result.json()[u"complete"].toBool());
    QCOMPARE(result.json()[u"result"].toString(), u"working");
    QCOMPARE(result.json()[u"groups"][0][u"result"].toString(), u"working");
    QVERIFY(fixture.waitUntilMonitored(false));
}

void CliDiagnoseTest::continuesWithoutMonitor_data()
{
    QTest::addColumn<QString>("option");
    QTest::addColumn<bool>("isDenied");
    QTest::newRow("not wanted") << QStringLiteral("--no-trace") << false;
    QTest::newRow("no consent") << QStringLiteral("--force") << false;
    QTest::newRow("no permission") << QStringLiteral("--yes") << true;
}

void CliDiagnoseTest::continuesWithoutMonitor()
{
    QFETCH(QString, option);
    QFETCH(bool, isDenied);
    TraceFixture fixture(program);
    abandon(fixture, "lock:import", ContendedLock::token);
    if (isDenied)
        fixture.client.run({ "ACL", "SETUSER", "default", "-monitor" });
    const CliResult result = fixture.cli.run(words("diagnose --duration 3s --json") << option);
    QVERIFY2(result.status == 0, result.err.constData());
    QCOMPARE(firstProblem(result)[u"kind"].toString(), u"abandoned");
    QVERIFY(!result.json()[u"traced"].toBool(true) && !result.json()[u"complete"].toBool(true));
    QVERIFY(!tracedEntry(result, "blind_spots", "kind", "trace_not_run").isEmpty());
    QCOMPARE(result.err.contains("continues without"), option != u"--no-trace");
    QCOMPARE(fixture.monitorCalls(), 0);
}

void CliDiagnoseTest::showsAFindingBeforeTheObservationEnds()
{
    TraceFixture fixture(program);
    abandon(fixture, "lock:import", ContendedLock::token);
    PseudoTerminal terminal(200, 40);
    const auto process = terminal.start(program, words("diagnose --duration 3s --force"), fixture.cli.environment());
    // The diagnosis cannot end before its question is answered.
    QVERIFY(terminal.waitFor("Abandoned  lock:import"));
    QVERIFY(terminal.waitFor("[y/N]"));
    terminal.type("\n");
    QVERIFY(terminal.waitFor("1 problem found."));
    QVERIFY(process->state() == QProcess::NotRunning || process->waitForFinished());
    QVERIFY(!fixture.cli.run(words("diagnose --no-trace --duration 1s")).err.contains("Abandoned  lock:import"));
}

void CliDiagnoseTest::guessesNoHolderWithoutKnowingTheOtherLocks()
{
    TraceFixture fixture(program);
    TracedApplication bystander(fixture.server->port());
    TracedApplication(fixture.server->port()).tryLock("lock:billing", timeToken(15min)); // and is killed
    bystander.tryLock("lock:other", ContendedLock::token);
    TracedApplication waiter(fixture.server->port());
    const auto process = fixture.cli.start(words("diagnose lock:billing --yes --force --duration 8s --json"));
    const CliResult result = finishWhile(*process, [&] { waiter.tryLock("lock:billing", ContendedLock::waiterToken); });
    QVERIFY2(firstProblem(result)[u"kind"].toString() == u"blocking", result.out.constData());
    QVERIFY2(!result.out.contains(bystander.address().toUtf8()), result.out.constData());
}

void CliDiagnoseTest::asksOnATerminal()
{
    TraceFixture fixture(program);
    for (const bool agrees : { false, true }) {
        PseudoTerminal terminal(200, 40);
        const auto process
            = terminal.start(program, words("diagnose --duration 3s --force"), fixture.cli.environment());
        QVERIFY(terminal.waitFor("[y/N]"));
        terminal.type(agrees ? "y\n" : "\n");
        QVERIFY(terminal.waitFor("No lock activity was seen"));
        QVERIFY(agrees || terminal.waitFor("MONITOR"));
        QVERIFY(process->state() == QProcess::NotRunning || process->waitForFinished());
        QCOMPARE(process->exitCode(), 0);
        QCOMPARE(fixture.monitorCalls(), agrees ? 1 : 0);
    }
}

void CliDiagnoseTest::namesAPolledKeyInAnyDatabase()
{
    TraceFixture fixture(program);
    TracedApplication worker(fixture.server->port());
    worker.run({ "SELECT", "3" });
    worker.run({ "RPUSH", "mq:events:active", "job-of-a-dead-worker" });
    const auto process = fixture.cli.start(words("diagnose events --yes --force --duration 5s --json"));
    const CliResult result = finishWhile(*process, [&] { worker.run({ "LLEN", "mq:events:active" }); });

    const QJsonObject row = result.json().value(u"polled_keys").toArray().at(0).toObject();
    QVERIFY2(row[u"key"].toString() == u"mq:events:active" && row[u"db"].toInt() == 3
            && row[u"command"].toString() == u"LLEN" && !result.out.contains("dead-worker"),
        result.out.constData());
    QCOMPARE(result.status, 0);
}

void CliDiagnoseTest::endsEarlyOnlyOnAnUnusedServer()
{
    CliFixture cli(program);
    const auto start = [&cli](const SandboxServer& server, const char* options) {
        return cli.start(words(options) + QStringList { QStringLiteral("--uri"), server.tcpSpec().redactedUri() });
    };
    const auto unused = std::move(*SandboxServer::start({ true, {}, {} }));
    const auto used = std::move(*SandboxServer::start({ true, {}, {} }));
    const TracedApplication client(used->port());

    const auto waiting = start(*used, "diagnose --no-trace --json");
    const auto timed = start(*unused, "diagnose --no-trace --json --duration 45s");
    const auto traced = start(*unused, "diagnose --yes --force --json");
    const auto passive = start(*unused, "diagnose --no-trace --json");
    for (QProcess* process : { traced.get(), passive.get() }) {
        const int durationMs = CliFixture::finish(*process).json().value(u"duration_ms").toInt();
        QVERIFY2(durationMs >= 9900 && durationMs < 30'000, qPrintable(QString::number(durationMs)));
    }
    for (QProcess* process : { waiting.get(), timed.get() }) {
        QVERIFY(!process->waitForFinished(0));
        process->kill();
        process->waitForFinished();
    }
}

void CliDiagnoseTest::enterFinishesWithAReport()
{
    for (const char* command : { "diagnose --yes --force", "diagnose --no-trace" }) {
        TraceFixture fixture(program);
        fixture.client.run({ "SET", "lock:export", ContendedLock::token });
        const QByteArray dump = fixture.client.run({ "DUMP", "lock:export" }).text;
        fixture.client.run({ "RESTORE", "lock:export", "64800000", dump, "REPLACE", "IDLETIME", "7200" });
        PseudoTerminal terminal(100, 60);
        const auto process = terminal.start(program, words(command), fixture.cli.environment());
        QVERIFY(terminal.waitFor("Unverified  lock:export"));
        QVERIFY(terminal.waitFor(" / 1 m ")); // the time that remains of 70 s
        QVERIFY(terminal.waitFor("Press Enter to finish."));
        terminal.type("\n");
        QVERIFY(terminal.waitFor("No problem was proven"));
        QVERIFY(terminal.waitFor("1. Unverified  lock:export"));
        QVERIFY(terminal.waitUntilGone(QStringLiteral("Press Enter")));
        QVERIFY(process->state() == QProcess::NotRunning || process->waitForFinished());
        QCOMPARE(process->exitCode(), 0);
    }
}

void CliDiagnoseTest::reportsKeepTextAsText()
{
    TraceFixture fixture(program);
    const auto save = [&fixture](const char* name) {
        // Without NO-TOUCH, the previous run has reset the idle time.
        abandon(fixture, "lock:<script>[x](y)\x1b[2J", ContendedLock::token);
        const QString path = fixture.cli.path(QString::fromLatin1(name));
        const CliResult result = fixture.cli.run(words("diagnose --no-trace --duration 1s --out") << path);
        return result.out.contains('\x1b') ? QByteArray() : contentsOf(path);
    };
    const QByteArray html = save("incident.html");
    QVERIFY2(html.contains("lock:&lt;script&gt;") && !html.contains("<script>"), html.constData());
    const QByteArray markdown = save("incident.md");
    QVERIFY2(markdown.contains("## `1. Abandoned  lock:<script>[x](y)\\x1b"), markdown.constData());
    const QByteArray json = save("incident.json");
    QCOMPARE(QJsonDocument::fromJson(json)[u"problems"][0][u"kind"].toString(), u"abandoned");
    QVERIFY(!QByteArray(html + markdown + json).contains(ContendedLock::token));
    QVERIFY(fixture.cli.run(words("diagnose --no-trace --out /dev/null/incident.md")).status != 0);
}

void CliDiagnoseTest::admitsClientsThatWereAlreadyBlocked()
{
    TraceFixture fixture(program);
    fixture.client.run({ "SET", "lock:billing", ContendedLock::token, "EX", "600" });
    BlockingClient waiter(fixture.server->socketPath());
    waiter.queue({ "BLPOP", "lock-signal:billing", "600" });
    waiter.flush();
    QTRY_VERIFY(fixture.client.run({ "INFO", "clients" }).text.contains("blocked_clients:1"));
    const CliResult result = fixture.cli.run(words("diagnose --yes --force --duration 3s --json"));
    QVERIFY2(!result.json()[u"complete"].toBool(true) && result.out.contains("BLPOP"), result.out.constData());
}

void CliDiagnoseTest::evidenceReachesShowInAnotherDatabase()
{
    TraceFixture fixture(program);
    TracedApplication holder(fixture.server->port());
    holder.run({ "SELECT", "3" });
    holder.tryLock("lock:billing", ContendedLock::token);
    const auto process = fixture.cli.start(words("diagnose --db 3 --yes --force --duration 4s"));
    finishWhile(*process, [&holder] { holder.renew("lock:billing", ContendedLock::token); });
    const CliResult shown = fixture.cli.run(words("show lock:billing --db 3"));
    QVERIFY2(shown.out.contains(holder.address().toLatin1()), shown.out.constData());
}

void CliDiagnoseTest::failsWithoutAServer()
{
    CliFixture cli(program);
    const CliResult result
        = cli.run(words("diagnose --yes --json --uri") << u"unix://" + cli.path(QStringLiteral("none.sock")));
    QCOMPARE(result.status, 3);
    QVERIFY(result.out.isEmpty());
}

void CliDiagnoseTest::admitsALostServer()
{
    TraceFixture fixture(program);
    const auto process = fixture.cli.start(words("diagnose --yes --force --duration 6s --json"));
    QVERIFY(fixture.waitUntilMonitored());
    fixture.server.reset();
    const CliResult result = CliFixture::finish(*process);
    QVERIFY2(result.status == 3 && !result.json()[u"complete"].toBool(true),
        QByteArray(result.out + result.err).constData());
}

QTEST_GUILESS_MAIN(CliDiagnoseTest)
#include "tst_clidiagnose.moc"
