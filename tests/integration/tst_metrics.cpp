// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/groupfixture.h"
#include "support/httpvisit.h"
#include "support/testprograms.h"
#include "support/testsupport.h"

#include <QDir>
#include <QJsonArray>
#include <QJsonDocument>
#include <QRegularExpression>
#include <QSet>
#include <QStandardPaths>
#include <QUrl>

using namespace lockscope;

namespace {

// The distribution's own: another one in the path does not know the distribution's packages.
const QString systemPython = lockscope::testPython();
constexpr int patienceMs = 60000;

QByteArray sourceText(const QString& path)
{
    QFile file(sourceDir("/") + path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

const QString rulesFile = QStringLiteral("resources/monitoring/prometheus-rules.yml");
const QString dashboardFile = QStringLiteral("resources/monitoring/grafana-dashboard.json");

QSet<QString> metricNames(const QByteArray& text)
{
    static const QRegularExpression name(QStringLiteral("\\blockscope_[a-z_]+"));
    QSet<QString> names;
    for (auto matches = name.globalMatch(QString::fromUtf8(text)); matches.hasNext();)
        names.insert(matches.next().captured());
    return names;
}

/// What the dashboard asks Prometheus, with Grafana's variables filled in.
QByteArrayList dashboardQueries()
{
    QByteArrayList queries;
    const QJsonDocument dashboard = QJsonDocument::fromJson(sourceText(dashboardFile));
    for (const QJsonValue& panel : dashboard[QLatin1StringView("panels")].toArray()) {
        for (const QJsonValue& target : panel[QLatin1StringView("targets")].toArray())
            queries += target[QLatin1StringView("expr")]
                           .toString()
                           .toUtf8()
                           .replace("$instance", ".*")
                           .replace("$deployment", ".*")
                           .replace("$__rate_interval", "1m");
    }
    return queries;
}

/// A program that reads `input`; its status and all that it says.
struct Checked {
    int status = -1;
    QByteArray output;
};
Checked check(const QString& program, const QStringList& arguments, const QByteArray& input = {})
{
    QProcess process;
    process.setProcessChannelMode(QProcess::MergedChannels);
    process.start(program, arguments);
    process.write(input);
    process.closeWriteChannel();
    if (!QTest::qWaitFor([&process] { return process.state() == QProcess::NotRunning; }, patienceMs))
        return {};
    return { process.exitCode(), process.readAll() };
}

/// The ports of 127.0.0.1, and of any other address, at which a process listens.
QStringList listeningAt(qint64 processId)
{
    QSet<QString> sockets;
    const QDir files(QStringLiteral("/proc/%1/fd").arg(processId));
    for (const QFileInfo& file : files.entryInfoList(QDir::Files | QDir::System))
        sockets.insert(QFile::symLinkTarget(file.filePath()).section(QLatin1Char('/'), -1));
    QStringList addresses;
    for (const char* table : { "/proc/net/tcp", "/proc/net/tcp6" }) {
        QFile file(QString::fromLatin1(table));
        if (!file.open(QIODevice::ReadOnly))
            continue;
        for (const QByteArray& line : file.readAll().split('\n')) {
            const QByteArrayList fields = line.simplified().split(' ');
            constexpr const char* listening = "0A";
            if (fields.value(3) == listening
                && sockets.contains(QStringLiteral("socket:[%1]").arg(QString::fromLatin1(fields.value(9)))))
                addresses += QString::fromLatin1(fields.value(1));
        }
    }
    return addresses;
}

} // namespace

/// `record --metrics`: figures that monitoring systems read.
class MetricsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { m_cli = std::make_unique<CliFixture>(cliPath()); }
    void init() { m_cli->ask({ "FLUSHALL" }); }
    void cleanup();
    void figuresFollowTheLocks();
    void aScrapeAsksTheServerNothing();
    void noPortIsOpenedUnlessAskedFor();
    void badAddressesAreRefused_data();
    void badAddressesAreRefused();
    void rulesAndDashboardNameWhatThereIs();
    void itsOwnParserReadsIt();
    void promtoolFindsNoFault();
    void prometheusScrapesTenRecorders();

private:
    struct Recorder {
        QProcess* process = nullptr; ///< ended after the test
        quint16 port = 0;
    };
    Recorder start(const QStringList& options = {});
    [[nodiscard]] static QByteArray textOf(const Recorder& recorder) { return pageAt(recorder.port, "/metrics"); }
    [[nodiscard]] static bool comes(const Recorder& recorder, const QByteArray& line)
    {
        return QTest::qWaitFor([&] { return textOf(recorder).contains(QByteArray('\n' + line + '\n')); }, patienceMs);
    }

    std::unique_ptr<CliFixture> m_cli;
    std::vector<std::unique_ptr<QProcess>> m_running;
    int m_recorders = 0;
};

void MetricsTest::cleanup()
{
    for (const auto& process : m_running)
        process->terminate();
    for (const auto& process : m_running)
        (void)CliFixture::finish(*process);
    m_running.clear();
}

MetricsTest::Recorder MetricsTest::start(const QStringList& options)
{
    Recorder recorder;
    m_running.push_back(
        m_cli->start(QStringList { QStringLiteral("record"), QStringLiteral("--metrics"), QStringLiteral("0"),
                         QStringLiteral("--out"), m_cli->path(QStringLiteral("%1.lockrec").arg(++m_recorders)) }
            + options));
    recorder.process = m_running.back().get();
    QByteArray said;
    static const QRegularExpression url(QStringLiteral("http://127\\.0\\.0\\.1:(\\d+)/metrics"));
    const bool isThere = QTest::qWaitFor(
        [&] {
            said += recorder.process->readAllStandardError();
            recorder.port = url.match(QString::fromUtf8(said)).captured(1).toUShort();
            return recorder.port != 0;
        },
        patienceMs);
    if (!isThere)
        qWarning("%s", said.constData());
    return recorder;
}

void MetricsTest::figuresFollowTheLocks()
{
    m_cli->ask({ "SET", "lock:old", "worker-1:1", "PX", "600000" });
    const Recorder recorder = start();
    QVERIFY(comes(recorder, "lockscope_locks{family=\"plain\",state=\"held\"} 1"));
    QVERIFY(comes(recorder, "lockscope_complete 1"));
    m_cli->ask({ "SET", "lock:short", "worker-2:1", "PX", "50" });
    QVERIFY(comes(recorder, "lockscope_expiries_total{family=\"plain\"} 1"));
    const CliResult forced = m_cli->run({ QStringLiteral("force-release"), QStringLiteral("lock:old"),
        QStringLiteral("--any-token"), QStringLiteral("--yes"), QStringLiteral("--reason"), QStringLiteral("a test") });
    QVERIFY2(forced.status == 0, forced.err.constData());
    QVERIFY(comes(recorder, "lockscope_forced_ends_total 1"));
    QVERIFY(comes(recorder, "lockscope_locks{family=\"plain\",state=\"held\"} 0"));
    recorder.process->terminate();
    QCOMPARE(CliFixture::finish(*recorder.process).status, 130);
}

void MetricsTest::aScrapeAsksTheServerNothing()
{
    m_cli->ask({ "SET", "lock:a", "worker-1:1", "PX", "600000" });
    const Recorder recorder = start();
    QVERIFY(comes(recorder, "lockscope_locks{family=\"plain\",state=\"held\"} 1"));
    m_cli->server().suspend();
    const QByteArray text = textOf(recorder); // from whom no answer comes now
    m_cli->server().resume();
    QVERIFY2(text.contains("lockscope_locks{family=\"plain\""), text.constData());
}

void MetricsTest::noPortIsOpenedUnlessAskedFor()
{
    m_running.push_back(m_cli->start(
        { QStringLiteral("record"), QStringLiteral("--out"), m_cli->path(QStringLiteral("plain.lockrec")) }));
    QProcess* plain = m_running.back().get();
    QVERIFY(QTest::qWaitFor([&] { return plain->bytesAvailable() > 0 || !plain->readAllStandardError().isEmpty(); },
        patienceMs)); // it says where it records
    QCOMPARE(listeningAt(plain->processId()), QStringList());
    const Recorder recorder = start();
    QCOMPARE(listeningAt(recorder.process->processId()),
        QStringList(QStringLiteral("0100007F:%1").arg(recorder.port, 4, 16, QLatin1Char('0')).toUpper()));
}

void MetricsTest::badAddressesAreRefused_data()
{
    QTest::addColumn<QString>("address");
    for (const char* address : { "", "metrics", "127.0.0.1", "127.0.0.1:", ":9717", "70000", "::1:9717", "-1" })
        QTest::newRow(*address ? address : "nothing") << QString::fromLatin1(address);
}

void MetricsTest::badAddressesAreRefused()
{
    QFETCH(QString, address);
    const CliResult refused = m_cli->run({ QStringLiteral("record"), QStringLiteral("--metrics=") + address });
    QVERIFY2(refused.status == 2 && refused.err.contains("--metrics"), refused.err.constData());
}

/// What they ask for is served, or they would be silent for ever.
void MetricsTest::rulesAndDashboardNameWhatThereIs()
{
    m_cli->ask({ "HSET", "my-redisson-lock", "0d2e7e4c-0e4e-4a64-a1fb-2b5f2e4f7a5b:1", "1" });
    m_cli->ask({ "PEXPIRE", "my-redisson-lock", "600000" });
    QFile rules(m_cli->path(QStringLiteral("hooks.conf")));
    QVERIFY(rules.open(QIODevice::WriteOnly) && rules.write("[hook log]\ncommand = cat\n") > 0 && rules.flush());
    const Recorder recorder = start({ QStringLiteral("--alerts"), QStringLiteral("--rules"), rules.fileName() });
    QVERIFY(QTest::qWaitFor([&] { return textOf(recorder).contains("lockscope_waiters{"); }, patienceMs));
    QVERIFY(comes(recorder, "lockscope_critical_problems{rule=\"failing\"} 0"));
    const QSet<QString> served = metricNames(textOf(recorder));
    QVERIFY(!QJsonDocument::fromJson(sourceText(dashboardFile)).object().value(QLatin1StringView("panels")).isNull());
    for (const QString& file : { rulesFile, dashboardFile }) {
        const QSet<QString> wanted = metricNames(sourceText(file));
        QVERIFY2(wanted.size() > 5, qPrintable(file));
        const QStringList missing = (wanted - served).values();
        QVERIFY2(missing.isEmpty(), qPrintable(file + QStringLiteral(": ") + missing.join(QLatin1Char(' '))));
    }
}

void MetricsTest::itsOwnParserReadsIt()
{
    if (check(systemPython, { QStringLiteral("-c"), QStringLiteral("import prometheus_client") }).status != 0)
        QSKIP("the package python3-prometheus-client is not installed");
    m_cli->ask({ "SET", "lock:a", "worker-1:1", "PX", "600000" });
    const Recorder recorder = start();
    QVERIFY(comes(recorder, "lockscope_locks{family=\"plain\",state=\"held\"} 1"));
    const QByteArray text = pageAt(recorder.port, "/metrics", "application/openmetrics-text; version=1.0.0");
    const Checked read = check(systemPython,
        { QStringLiteral("-c"),
            QStringLiteral("import sys\n"
                           "from prometheus_client.openmetrics.parser import text_fd_to_metric_families\n"
                           "print(len(list(text_fd_to_metric_families(sys.stdin))))") },
        text);
    QVERIFY2(read.status == 0 && read.output.toInt() > 20, read.output.constData());
}

void MetricsTest::promtoolFindsNoFault()
{
    const QString promtool = QStandardPaths::findExecutable(QStringLiteral("promtool"));
    if (promtool.isEmpty())
        QSKIP("the package prometheus is not installed");
    m_cli->ask({ "SET", "lock:a", "worker-1:1", "PX", "600000" });
    const Recorder recorder = start();
    QVERIFY(comes(recorder, "lockscope_locks{family=\"plain\",state=\"held\"} 1"));
    const Checked metrics = check(promtool, { QStringLiteral("check"), QStringLiteral("metrics") }, textOf(recorder));
    QVERIFY2(metrics.status == 0 && metrics.output.isEmpty(), metrics.output.constData());
    const Checked rules
        = check(promtool, { QStringLiteral("check"), QStringLiteral("rules"), sourceDir("/") + rulesFile });
    QVERIFY2(rules.status == 0, rules.output.constData());
    const Checked fired = check(promtool,
        { QStringLiteral("test"), QStringLiteral("rules"), sourceDir("/tests/integration/prometheus-rules-test.yml") });
    QVERIFY2(fired.status == 0, fired.output.constData());
}

void MetricsTest::prometheusScrapesTenRecorders()
{
    const QString prometheus = QStandardPaths::findExecutable(QStringLiteral("prometheus"));
    if (prometheus.isEmpty())
        QSKIP("the package prometheus is not installed");
    m_cli->ask({ "SET", "lock:a", "worker-1:1", "PX", "600000" });
    constexpr int count = 10;
    std::vector<Recorder> recorders;
    QStringList targets;
    for (int i = 0; i < count; ++i) {
        recorders.push_back(start());
        targets += QStringLiteral("'127.0.0.1:%1'").arg(recorders.back().port);
    }
    const QString config = m_cli->path(QStringLiteral("prometheus.yml"));
    QFile file(config);
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(QStringLiteral("global: {scrape_interval: 1s, evaluation_interval: 1s}\n"
                              "rule_files: ['%1']\n"
                              "scrape_configs: [{job_name: lockscope, static_configs: [{targets: [%2]}]}]\n")
                   .arg(sourceDir("/") + rulesFile, targets.join(QLatin1Char(',')))
                   .toUtf8());
    file.close();
    const quint16 port = freeLoopbackPort();
    QProcess server;
    server.setProcessChannelMode(QProcess::MergedChannels);
    server.start(prometheus,
        { QStringLiteral("--config.file=") + config,
            QStringLiteral("--storage.tsdb.path=") + m_cli->path(QStringLiteral("tsdb")),
            QStringLiteral("--web.listen-address=127.0.0.1:%1").arg(port) });
    const auto answerTo = [port](const QByteArray& query) -> QString {
        const QByteArray text = pageAt(port, QByteArray("/api/v1/query?query=" + query.toPercentEncoding()));
        const QJsonObject data = QJsonDocument::fromJson(text).object().value(QLatin1StringView("data")).toObject();
        return data.value(QLatin1StringView("result"))
            .toArray()
            .at(0)
            .toObject()
            .value(QLatin1StringView("value"))
            .toArray()
            .at(1)
            .toString();
    };
    const bool isScraped = QTest::qWaitFor(
        [&] { return answerTo("sum(lockscope_locks{family=\"plain\"})") == QString::number(count); }, patienceMs);
    const QString up = answerTo("count(up{job=\"lockscope\"} == 1)");
    QStringList refused;
    for (const QByteArray& expression : dashboardQueries()) {
        if (pageAt(port, QByteArray("/api/v1/query?query=" + expression.toPercentEncoding())).isEmpty())
            refused += QString::fromUtf8(expression);
    }
    // A recorder that is gone has no figures, and must not look healthy because of that.
    const QByteArray allAnswer = dashboardQueries().value(0);
    const QString whileAll = answerTo(allAnswer);
    recorders.back().process->terminate();
    const bool isMissed = QTest::qWaitFor([&] { return answerTo(allAnswer) == QStringLiteral("0"); }, patienceMs);
    server.terminate();
    QVERIFY(QTest::qWaitFor([&server] { return server.state() == QProcess::NotRunning; }, patienceMs));
    QVERIFY2(isScraped, server.readAll().constData());
    QCOMPARE(up, QString::number(count));
    QCOMPARE(refused, QStringList());
    QCOMPARE(whileAll, QStringLiteral("1"));
    QVERIFY(isMissed);
}

QTEST_GUILESS_MAIN(MetricsTest)
#include "tst_metrics.moc"
