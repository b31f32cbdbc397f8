// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/jsonwriter.h"
#include "lab/report/stresscommandline.h"
#include "lab/report/stressjson.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/pseudoterminal.h"
#include "support/testfiles.h"
#include "support/testsupport.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>

#include <csignal>

using namespace lockscope;
using namespace Qt::StringLiterals;

/// `stress`: exit statuses, reports, refusals.
class CliStressTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { m_cli = std::make_unique<CliFixture>(cliPath()); }
    void aCleanRunIsStatusZero();
    void onlyANamedServerGetsLoad();
    void aViolationIsStatusFour();
    void aCleanupWithoutReplyIsInTheHistory();
    void aHoldLongerThanTheRunIsNoPass();
    void aCopiedCommandRunsTheSameConfiguration_data();
    void aCopiedCommandRunsTheSameConfiguration();
    void aCopiedCommandKeepsItsMeaningAndHasNoPassword();
    void junitIsWrittenForARunAndForAnError();
    void strategiesAreCompared();
    void aFaultThatWasNotInjectedIsNamed_data();
    void aFaultThatWasNotInjectedIsNamed();
    void injectedFaultsPassTheExpectation();
    void onlyARunWithoutALimitIsExtended();
    void aViolatedRunNamesItsFault();
    void ctrlCStopsAndStillReports();
    void ctrlCOnATerminalLeavesNothingBehind();
    void whatCannotRunIsRefused_data();
    void whatCannotRunIsRefused();
    void helpNamesStrategiesAndFaults();

private:
    /// Runs only the load; tst_clistresschecks covers the checks.
    CliResult run(const QString& arguments)
    {
        const QString server = arguments.contains(u"--uri") ? QString() : QString(u" --uri "_s + m_cli->uri());
        return m_cli->run(QString(arguments + server + u" --no-checks"_s).split(u' '));
    }
    std::unique_ptr<CliFixture> m_cli;
};

void CliStressTest::aCleanRunIsStatusZero()
{
    const CliResult result = run(QStringLiteral("stress --strategy set-nx --clients 8 --keys 4 --ttl 10000 --hold 0..1 "
                                                "--retry 1..5 --sections 200 --seed 7 --json"));
    QVERIFY2(result.status == 0, result.err.constData());
    const QJsonObject report = result.json();
    QCOMPARE(report.value(QLatin1StringView("sections")).toInt(), 200);
    QCOMPARE(report.value(QLatin1StringView("violations")).toArray().size(), 0);
    QCOMPARE(report.value(QLatin1StringView("seed")).toString(), QStringLiteral("7"));
    QCOMPARE(report.value(QLatin1StringView("keys_left")).toInt(-1), 0);
    QCOMPARE(m_cli->ask({ "DBSIZE" }), QByteArray("0"));
}

void CliStressTest::onlyANamedServerGetsLoad()
{
    const auto hasLoad = [this] { return m_cli->ask({ "INFO", "commandstats" }).contains("cmdstat_set:"); };
    const QString stress = u"stress --no-checks --clients 1 --sections 3 --timeout 60s"_s;
    m_cli->ask({ "CONFIG", "RESETSTAT" });
    for (const QString& options : { u""_s, u" -n 1"_s, u" --compare set-nx,lua --repeats 1"_s }) {
        const CliResult result = m_cli->run(QString(stress + options).split(u' '));
        QVERIFY2(result.status == 0 && result.err.contains("sandbox") && result.err.contains("--uri"),
            result.err.constData());
        QVERIFY(!hasLoad());
    }

    QCOMPARE(m_cli->run(stress.split(u' ') << u"-s"_s << m_cli->server().socketPath()).status, 0);
    QVERIFY(hasLoad());
}

void CliStressTest::aViolationIsStatusFour()
{
    const QString file = m_cli->path(QStringLiteral("report.html"));
    const CliResult result = run(
        QStringLiteral("stress --strategy unsafe-ignore-reply --clients 8 --keys 1 --hold 1..3 --sections 200 --out ")
        + file);
    QVERIFY2(result.status == 4, result.err.constData());
    QVERIFY2(result.out.contains("overlap (refusal_ignored)"), result.out.constData());
    QVERIFY2(result.out.contains("Check the reply to the acquire command."), result.out.constData());
    static const QRegularExpression bothEnds(QStringLiteral("\\([0-9a-f]{8}…[0-9a-f]{12}\\)"));
    QVERIFY2(QString::fromUtf8(result.out).contains(bothEnds), result.out.constData());
    QFile html(file);
    QVERIFY(html.open(QIODevice::ReadOnly));
    QVERIFY(html.readAll().contains("<svg"));
}

// After an acquire without a reply, the client releases its token. That release may explain the next grant.
void CliStressTest::aCleanupWithoutReplyIsInTheHistory()
{
    QFile file(m_cli->path(QStringLiteral("history.jsonl")));
    const CliResult result
        = run(QStringLiteral("stress --strategy set-nx --clients 16 --keys 1 --ttl 30000 --hold 1..2 --duration 7 "
                             "--timeout 2000 --fault drop-answers:at=500ms,for=6s --history ")
            + file.fileName());
    QVERIFY2(result.status == 0, QByteArray(result.out + result.err).constData());
    QVERIFY(file.open(QIODevice::ReadOnly));
    QSet<std::pair<int, int>> acquires;
    QSet<std::pair<int, int>> releases;
    while (!file.atEnd()) {
        const QJsonDocument operation = QJsonDocument::fromJson(file.readLine());
        if (operation[u"outcome"].toString() == u"unknown")
            (operation[u"op"].toString() == u"acquire" ? acquires : releases)
                .insert({ operation[u"client"].toInt(), operation[u"section"].toInt() });
    }
    QVERIFY(acquires.intersects(releases));
}

void CliStressTest::aHoldLongerThanTheRunIsNoPass()
{
    const CliResult result = run(u"stress --clients 4 --keys 1 --ttl 30s --hold 45s --duration 2 --expect held"_s);
    QCOMPARE(result.status, 1);
    QVERIFY2(result.out.startsWith("NOT TESTED") && result.out.contains("45 s"), result.out.constData());
}

void CliStressTest::aCopiedCommandRunsTheSameConfiguration_data()
{
    QTest::addColumn<bool>("isChanged");
    QTest::newRow("defaults") << false;
    QTest::newRow("every option") << true;
}

void CliStressTest::aCopiedCommandRunsTheSameConfiguration()
{
    QFETCH(const bool, isChanged);
    StressConfig config;
    config.servers = { parseConnectionUri(isChanged ? u"sandbox:?masters=3"_s : u"sandbox:"_s).value() };
    config.runsChecks = false;
    config.sections = 5;
    config.duration = isChanged ? Milliseconds(61'500) : defaultStressDuration(config.sections);
    config.seed = 18'446'744'073'709'551'615U;
    config.connections = config.threads = 1; // the report has the numbers that the run chose
    if (isChanged) {
        config.strategy = "redlock";
        config.clients = config.keys = config.readers = config.permits = 7;
        config.ttl = config.timeout = Milliseconds(60'000);
        config.hold = { Milliseconds(0), Milliseconds(2) };
        config.retry = { Milliseconds(3), Milliseconds(3) };
        config.wait = Milliseconds(0);
        config.rate = 100.5;
        config.renew = config.stopAtViolation = true;
        config.faults = { parseFault("latency:at=0,add=1ms").value(), parseFault("cut:at=5m,every=2s").value() };
    }

    QProcess shell;
    shell.setProcessEnvironment(m_cli->environment());
    const QString command = stressCommandLine(config, {}).replace(u"lockscope-cli"_s, u"\"$0\""_s);
    shell.start(u"/bin/sh"_s, { u"-c"_s, command + u" --json", cliPath() });
    const CliResult result = CliFixture::finish(shell);

    JsonWriter writer;
    writer.beginObject();
    writeStressConfig(writer, config);
    writer.endObject();
    const QJsonDocument wanted = QJsonDocument::fromJson(writer.take());
    QVERIFY2(result.json().value(u"config") == wanted[u"config"], QByteArray(result.err + result.out).constData());
    QCOMPARE(result.json().value(u"seed"), wanted[u"seed"]);
}

void CliStressTest::aCopiedCommandKeepsItsMeaningAndHasNoPassword()
{
    StressConfig config;
    config.servers = { parseConnectionUri(u"sandbox:"_s).value() };
    QCOMPARE(stressCommandLine(config, {}), u"lockscope-cli stress --uri sandbox:");

    config.servers = { parseConnectionUri(u"redis://:hunter2@127.0.0.1:1/2"_s).value() };
    config.hold.most = Milliseconds(20);
    config.strategy = adapterStrategyName;
    config.adapter = { u"node"_s, u"my $lock.js"_s, u"redis://u:hunter2@h"_s };
    const QString command = stressCommandLine(config, CommandTarget::of(config.servers));
    QVERIFY2(!command.contains(u"hunter2") && command.contains(u"127.0.0.1:1/2"), qPrintable(command));
    QVERIFY2(command.contains(u" --hold 1ms..20ms ") && !command.contains(u"--fail-on-findings"), qPrintable(command));
    QVERIFY2(command.contains(u" --adapter -- node 'my $lock.js' "), qPrintable(command));
}

void CliStressTest::junitIsWrittenForARunAndForAnError()
{
    const QString file = m_cli->path(u"junit.xml"_s);
    QCOMPARE(run(u"stress --sections 5 --junit "_s + file).status, 0);
    QVERIFY(fileContents(file).contains(R"(tests="1" failures="0" errors="0")"));

    QCOMPARE(run(u"stress --sections 5 --compare set-nx,lua --repeats 1 --junit "_s + file).status, 0);
    QCOMPARE(fileContents(file).count("<testsuite "), 2);

    QCOMPARE(run(u"stress --uri unix:///nonexistent.sock --junit "_s + file).status, 3);
    QVERIFY(fileContents(file).contains(R"(errors="1")"));
}

void CliStressTest::strategiesAreCompared()
{
    const QString common
        = QStringLiteral("stress --clients 4 --keys 2 --hold 0..1 --retry 1..5 --sections 60 --seed 3 --repeats 2 ");
    const CliResult held = run(common + QStringLiteral("--compare set-nx,lua"));
    QVERIFY2(held.status == 0, held.err.constData());
    QVERIFY2(
        held.out.contains("sections/s") && held.out.contains("±") && held.out.contains("held"), held.out.constData());
    const QString file = m_cli->path(QStringLiteral("comparison.json"));
    const CliResult violated
        = run(common + QStringLiteral("--compare set-nx,unsafe-ignore-reply --json --out ") + file);
    QVERIFY2(violated.status == 4, violated.err.constData());
    const QJsonArray rows = violated.json().value(QLatin1StringView("comparison")).toArray();
    QCOMPARE(rows.size(), 2);
    QCOMPARE(rows[1].toObject().value(QLatin1StringView("violated_runs")).toInt(), 2);
    QCOMPARE(
        rows[0].toObject().value(QLatin1StringView("sections_per_s")).toObject().value(QLatin1StringView("n")).toInt(),
        2);
    QVERIFY(QFile::exists(file));
    QCOMPARE(m_cli->ask({ "DBSIZE" }), QByteArray("0"));
}

void CliStressTest::aFaultThatWasNotInjectedIsNamed_data()
{
    QTest::addColumn<QString>("options");
    QTest::addColumn<QByteArray>("fault");
    QTest::newRow("too late") << QStringLiteral("--fault pause-client:at=50m") << QByteArray("pause-client");
    QTest::newRow("unfinished") << QStringLiteral("--uri sandbox: --fault failover:at=0,for=50m")
                                << QByteArray("failover");
    QTest::newRow("comparison") << QStringLiteral("--compare set-nx,lua --repeats 1 --fault cut:at=50m")
                                << QByteArray("cut");
}

void CliStressTest::aFaultThatWasNotInjectedIsNamed()
{
    QFETCH(const QString, options);
    QFETCH(const QByteArray, fault);
    const QString command = QStringLiteral("stress --clients 1 --sections 5 --hold 5 --timeout 60000 ") + options;
    const CliResult plain = run(command);
    QVERIFY2(plain.status == 0, plain.err.constData());
    QVERIFY2(plain.out.contains(fault), plain.out.constData());
    const CliResult expected = run(command + QStringLiteral(" --expect held --json"));
    QCOMPARE(expected.status, 1);
    const QJsonObject report = expected.json();
    const bool isComparison = report.contains(u"comparison");
    const QJsonValue result = isComparison ? report[u"comparison"][0] : QJsonValue(report);
    QVERIFY(result[u"faults_not_injected"][0].toString().toUtf8().startsWith(fault));
    QVERIFY(isComparison || report[u"notes"][0].toString().toUtf8().contains(fault));
}

// The run ends with a count of sections, so its only client acquires many locks after the faults have begun.
void CliStressTest::injectedFaultsPassTheExpectation()
{
    const CliResult result
        = run(QStringLiteral("stress --clients 1 --keys 1 --sections 300 --hold 5 --ttl 60s "
                             "--fault pause-client:at=0,for=10ms --fault latency:at=0,add=1ms --expect held --json"));
    QVERIFY2(result.status == 0, QByteArray(result.err + result.out).constData());
    QCOMPARE(result.json().value(u"faults_not_injected"), QJsonValue(QJsonArray()));
}

void CliStressTest::onlyARunWithoutALimitIsExtended()
{
    const QString command = u"stress --no-checks --clients 1 --timeout 60000 --expect held --fault "_s;
    const CliResult extended = run(command + u"pause-client:at=10500ms,for=10ms");
    QVERIFY2(extended.status == 0 && extended.err.contains("was extended"), extended.err.constData());

    const CliResult limited = run(command + u"pause-client:at=1m --duration 100ms");
    QVERIFY2(limited.status == 1 && !limited.err.contains("was extended"), limited.err.constData());
    QVERIFY2(limited.out.startsWith("NOT TESTED: Some of the requested faults were not tested: pause-client"),
        limited.out.constData());
}

void CliStressTest::aViolatedRunNamesItsFault()
{
    const CliResult result = run(u"stress --no-checks --strategy unsafe-ignore-reply --clients 4 --keys 1 --hold 20 "
                                 "--sections 20 --timeout 60000 --fault latency:at=0,add=1ms"_s);
    const QByteArray headline = result.out.split('\n').constFirst();
    QVERIFY2(headline.startsWith("VIOLATED: ") && headline.contains(" overlap") && headline.contains(" under latency"),
        result.out.constData());
    QVERIFY2(!headline.contains(" 0 ") && !headline.contains("other violations"), headline.constData());
}

void CliStressTest::ctrlCStopsAndStillReports()
{
    m_cli->ask({ "CONFIG", "RESETSTAT" }); // what earlier runs sent
    const std::unique_ptr<QProcess> process = m_cli->start({ QStringLiteral("stress"), QStringLiteral("--duration"),
        QStringLiteral("600"), QStringLiteral("--json"), QStringLiteral("--no-checks"), u"--uri"_s, m_cli->uri() });
    QTRY_VERIFY_WITH_TIMEOUT(m_cli->ask({ "INFO", "commandstats" }).contains("cmdstat_evalsha"), 30'000);
    ::kill(pid_t(process->processId()), SIGINT);
    const CliResult result = CliFixture::finish(*process);
    QCOMPARE(result.status, 130);
    QVERIFY(result.json().value(QLatin1StringView("interrupted")).toBool());
    QCOMPARE(m_cli->ask({ "DBSIZE" }), QByteArray("0"));
}

void CliStressTest::ctrlCOnATerminalLeavesNothingBehind()
{
    m_cli->ask({ "CONFIG", "RESETSTAT" }); // what earlier runs sent
    m_cli->ask({ "SET", "somebody:else", "1" });
    PseudoTerminal terminal(100, 30);
    const termios before = terminal.settings();
    const auto process = terminal.start(cliPath(),
        { QStringLiteral("stress"), QStringLiteral("--strategy"), QStringLiteral("fenced"), QStringLiteral("--hold"),
            QStringLiteral("1..5"), QStringLiteral("--duration"), QStringLiteral("600"), QStringLiteral("--no-checks"),
            u"--uri"_s, m_cli->uri() },
        m_cli->environment());
    QTRY_VERIFY_WITH_TIMEOUT(m_cli->ask({ "INFO", "commandstats" }).contains("cmdstat_evalsha"), 30'000);
    terminal.type("\x03");
    QCOMPARE(CliFixture::finish(*process).status, 130);
    QCOMPARE(terminal.settings().c_lflag, before.c_lflag);
    QCOMPARE(m_cli->ask({ "KEYS", "*" }), QByteArray("somebody:else"));
    m_cli->ask({ "DEL", "somebody:else" });
}

void CliStressTest::whatCannotRunIsRefused_data()
{
    QTest::addColumn<QString>("options");
    QTest::addColumn<int>("status");
    QTest::newRow("a fault on a server of somebody's") << QStringLiteral("--fault kill-master") << 2;
    QTest::newRow("an unknown fault") << QStringLiteral("--fault flood") << 2;
    QTest::newRow("an unknown strategy") << QStringLiteral("--strategy hope") << 2;
    QTest::newRow("a bad range") << QStringLiteral("--hold 9..3") << 2;
    QTest::newRow("no clients") << QStringLiteral("--clients 0") << 2;
    QTest::newRow("a name that says no format") << QStringLiteral("--out report.pdf") << 2;
    QTest::newRow("a seed of none") << QStringLiteral("--seed 0") << 2;
    QTest::newRow("a comparison of one") << QStringLiteral("--compare set-nx") << 2;
    QTest::newRow("a comparison with a strategy") << QStringLiteral("--compare set-nx,lua --strategy lua") << 2;
    QTest::newRow("a comparison with an unknown one") << QStringLiteral("--compare set-nx,hope") << 2;
    QTest::newRow("a comparison as a page") << QStringLiteral("--compare set-nx,lua --out r.html") << 2;
    QTest::newRow("repeats of nothing") << QStringLiteral("--repeats 3") << 2;
    QTest::newRow("no repeats") << QStringLiteral("--compare set-nx,lua --repeats 0") << 2;
    QTest::newRow("read-only") << QStringLiteral("--read-only") << 3;
    QTest::newRow("production") << QStringLiteral("--environment production") << 2;
    QTest::newRow("nobody there") << QStringLiteral("--uri unix:///nonexistent.sock") << 3;
}

void CliStressTest::whatCannotRunIsRefused()
{
    QFETCH(QString, options);
    QFETCH(int, status);
    const CliResult result = run(QStringLiteral("stress --sections 10 ") + options);
    QVERIFY2(result.status == status, result.err.constData());
    QVERIFY(!result.err.isEmpty());
}

void CliStressTest::helpNamesStrategiesAndFaults()
{
    const CliResult result = run(QStringLiteral("stress --help"));
    QCOMPARE(result.status, 0);
    for (const char* name :
        { "set-nx", "lua", "redlock", "fenced", "redisson", "fair", "read-write", "semaphore", "unsafe-ignore-reply",
            "unsafe-get-del", "unsafe-no-ttl", "pause-client", "kill-connection", "server-pause", "kill-master",
            "restart-empty", "failover", "clock-jump", "--compare", "latency", "--fault", "--rate" })
        QVERIFY2(result.out.contains(name), name);
}

QTEST_GUILESS_MAIN(CliStressTest)
#include "tst_clistress.moc"
