// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/savedconnections.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/httpvisit.h"
#include "support/testsupport.h"

#include <QRegularExpression>
#include <QSet>

using namespace lockscope;
using namespace Qt::StringLiterals;

/// `record --deployment`, and what `record` reports about its servers.
class CliDeploymentsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();
    void eachDeploymentIsRecordedSeparately();
    void anUnreachableDeploymentIsRetried();
    void aFailingPasswordCommandIsRetried();
    void aRecorderCanStartDuringAnOutage();
    void aLostServerIsReported();
    void aRejectedRuleDoesNotEndTheRecorder();
    void conflictsAreRefused_data();
    void conflictsAreRefused();

private:
    static constexpr int patienceMs = leastPatienceMs;

    void save(const QString& name, const ConnectionSpec& spec, const QStringList& passwordCommand = {});
    void write(const QString& name, const QByteArray& text);
    void start(const QStringList& options);
    [[nodiscard]] QByteArray errors() { return m_errors += m_recorder->readAllStandardError(); }
    [[nodiscard]] QByteArray metrics();
    [[nodiscard]] bool serves(const QByteArray& line)
    {
        return QTest::qWaitFor([&] { return metrics().contains(QByteArray('\n' + line + '\n')); }, patienceMs);
    }

    std::unique_ptr<CliFixture> m_cli; ///< its server is "orders"
    std::unique_ptr<CliFixture> m_billing;
    std::unique_ptr<QProcess> m_recorder;
    QByteArray m_errors;
};

void CliDeploymentsTest::init()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_billing = std::make_unique<CliFixture>(cliPath());
    m_cli->setEnvironment(u"XDG_CONFIG_HOME"_s, m_cli->path(u"config"_s));
    m_errors.clear();
    save(u"orders"_s, m_cli->server().spec());
}

void CliDeploymentsTest::cleanup()
{
    if (m_recorder && m_recorder->state() != QProcess::NotRunning) {
        m_recorder->terminate();
        m_errors += CliFixture::finish(*m_recorder).err;
    }
    if (QTest::currentTestFailed())
        qWarning("%s", m_errors.constData());
    m_recorder.reset();
}

void CliDeploymentsTest::save(const QString& name, const ConnectionSpec& spec, const QStringList& passwordCommand)
{
    SavedConnection saved;
    saved.id = newConnectionId();
    saved.name = name;
    saved.specs = { spec };
    saved.passwordSource = passwordCommand.isEmpty() ? PasswordSource::None : PasswordSource::Command;
    saved.passwordCommand = passwordCommand;
    const SavedConnectionsFile file(m_cli->path(u"config/lockscope/connections.json"_s));
    VERIFY_RESULT(file.update([&saved](SavedConnections& book) { book.put(saved); }));
}

void CliDeploymentsTest::write(const QString& name, const QByteArray& text)
{
    QFile file(m_cli->path(name));
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write(text) == text.size());
}

void CliDeploymentsTest::start(const QStringList& options)
{
    m_recorder = m_cli->start(QStringList { u"record"_s, u"--metrics"_s, u"0"_s } + options);
}

QByteArray CliDeploymentsTest::metrics()
{
    static const QRegularExpression url(u"http://127\\.0\\.0\\.1:(\\d+)/metrics"_s);
    const quint16 port = url.match(QString::fromUtf8(errors())).captured(1).toUShort();
    return port == 0 ? QByteArray() : pageAt(port, "/metrics");
}

void CliDeploymentsTest::eachDeploymentIsRecordedSeparately()
{
    const QString odd = u"b\"ill\\ing"_s;
    save(odd, m_billing->server().spec());
    m_cli->ask({ "SET", "lock:order", "worker-1:1", "PX", "600000" });
    m_billing->ask({ "SET", "lock:invoice:1", "worker-2:1", "PX", "600000" });
    m_billing->ask({ "SET", "lock:invoice:2", "worker-2:1", "PX", "600000" });
    write(u"rules.conf"_s, "[rule invoices]\nfilter = lock:invoice:*\n");
    start({ u"--deployment"_s, u"orders"_s, u"--deployment"_s, odd, u"--json"_s, u"--alerts"_s, u"--rules"_s,
        m_cli->path(u"rules.conf"_s) });
    QVERIFY(serves(R"(lockscope_locks{deployment="orders",family="plain",state="held"} 1)"));
    QVERIFY(serves("lockscope_locks{deployment=\"b\\\"ill\\\\ing\",family=\"plain\",state=\"held\"} 2"));
    QSet<QByteArray> families;
    QByteArray family;
    QByteArrayList suffixes;
    const QByteArrayList lines = metrics().trimmed().split('\n');
    for (const QByteArray& line : lines) {
        if (line.startsWith("# TYPE ")) {
            family = line.split(' ').at(2);
            QVERIFY2(!families.contains(family), line.constData());
            families.insert(family);
            suffixes
                = line.endsWith(" histogram") ? QByteArrayList { "_bucket", "_sum", "_count" } : QByteArrayList { "" };
        } else if (!line.startsWith('#')) {
            const QByteArray name = line.left(line.indexOf("{deployment=\""));
            QVERIFY2(name.startsWith(family) && suffixes.contains(name.mid(family.size())), line.constData());
        }
    }
    QTRY_VERIFY_WITH_TIMEOUT(m_recorder->canReadLine(), patienceMs);
    const auto firing = [this](const QString& name) {
        return m_cli->run({ u"alerts"_s, u"--json"_s, u"--connection"_s, name }).out.contains("\"firing\"");
    };
    QVERIFY(firing(odd));
    QVERIFY(!firing(u"orders"_s));
    m_recorder->terminate();
    const QList<QJsonObject> printed = CliFixture::finish(*m_recorder).lines();
    QCOMPARE(printed.size(), 3); // the alert and two totals
    QCOMPARE(printed[0].value(u"deployment").toString(), odd);
    QCOMPARE(printed[1].value(u"deployment").toString(), u"orders"_s);
    const QByteArray history = m_cli->run({ u"history"_s, u"--connection"_s, odd }).out;
    QVERIFY2(history.contains("lock:invoice:1") && !history.contains("lock:order"), history.constData());
}

void CliDeploymentsTest::anUnreachableDeploymentIsRetried()
{
    save(u"billing"_s, m_billing->server().spec());
    m_billing->server().kill();
    start({ u"--deployment"_s, u"billing"_s, u"--deployment"_s, u"orders"_s });
    QVERIFY(serves(R"(lockscope_up{deployment="orders"} 1)"));
    QVERIFY(serves(R"(lockscope_up{deployment="billing"} 0)"));
    QTRY_VERIFY_WITH_TIMEOUT(errors().count("lockscope-cli: billing: ") == 2, patienceMs); // its file, and the outage
    VERIFY_RESULT(m_billing->server().restart());
    QVERIFY(serves(R"(lockscope_complete{deployment="billing"} 1)"));
    QTRY_COMPARE_WITH_TIMEOUT(errors().count("lockscope-cli: billing: "), 3, patienceMs);
    QCOMPARE(errors().count("lockscope-cli: orders: "), 1);
}

void CliDeploymentsTest::aFailingPasswordCommandIsRetried()
{
    m_billing->ask({ "CONFIG", "SET", "requirepass", "s3cret-word" });
    save(u"billing"_s, m_billing->server().spec(), { u"cat"_s, m_cli->path(u"password"_s) });
    m_cli->setEnvironment(u"REDISCLI_AUTH"_s, u"s3cret-word"_s); // must reach neither server
    start({ u"--deployment"_s, u"billing"_s, u"--deployment"_s, u"orders"_s });
    QVERIFY(serves(R"(lockscope_up{deployment="orders"} 1)"));
    QTRY_VERIFY_WITH_TIMEOUT(errors().contains("NOAUTH"), patienceMs);
    QVERIFY(serves(R"(lockscope_up{deployment="billing"} 0)"));
    write(u"password"_s, "s3cret-word\n");
    QVERIFY(serves(R"(lockscope_complete{deployment="billing"} 1)"));
    QVERIFY(!errors().contains("s3cret-word"));
}

void CliDeploymentsTest::aRecorderCanStartDuringAnOutage()
{
    m_cli->server().kill();
    QCOMPARE(m_cli->run({ u"record"_s, u"--connection"_s, u"orders"_s }).status, 3);
    start({ u"--connection"_s, u"orders"_s, u"--wait-for-server"_s });
    QTRY_VERIFY_WITH_TIMEOUT(errors().contains("Reconnecting") || errors().contains("Retrying"), patienceMs);
    QVERIFY(serves("lockscope_up 0"));
    VERIFY_RESULT(m_cli->server().restart());
    QVERIFY(serves("lockscope_complete 1"));
}

void CliDeploymentsTest::aLostServerIsReported()
{
    start({ u"--connection"_s, u"orders"_s });
    QVERIFY(serves("lockscope_complete 1"));
    QVERIFY(!metrics().contains("deployment="));
    const qsizetype before = errors().count('\n');
    m_cli->server().kill();
    QTRY_COMPARE_WITH_TIMEOUT(errors().count('\n'), before + 1, patienceMs);
    VERIFY_RESULT(m_cli->server().restart());
    QVERIFY(serves("lockscope_complete 1"));
    QTRY_COMPARE_WITH_TIMEOUT(errors().count('\n'), before + 2, patienceMs);
    const QByteArrayList reports = errors().trimmed().split('\n').mid(before);
    for (const QByteArray& line : reports)
        QVERIFY2(line.contains(m_cli->server().socketPath().toUtf8()), line.constData());
}

void CliDeploymentsTest::aRejectedRuleDoesNotEndTheRecorder()
{
    write(u"rules.conf"_s, "[rule broken]\nnonsense = 1\n");
    const auto recorder = m_cli->start(
        { u"record"_s, u"--deployment"_s, u"orders"_s, u"--alerts"_s, u"--rules"_s, m_cli->path(u"rules.conf"_s) });
    QByteArray said;
    QTRY_VERIFY_WITH_TIMEOUT((said += recorder->readAllStandardError()).contains("recording to"), patienceMs);
    QVERIFY2(said.count("rules.conf:2") == 1, said.constData());
    QCOMPARE(recorder->state(), QProcess::Running);
    recorder->terminate();
    QVERIFY(recorder->waitForFinished());
}

void CliDeploymentsTest::conflictsAreRefused_data()
{
    QTest::addColumn<QString>("options");
    QTest::addColumn<QByteArray>("named");
    QTest::newRow("unknown") << "--deployment nowhere" << QByteArray("nowhere");
    QTest::newRow("repeated") << "--deployment orders" << QByteArray("--deployment orders");
    QTest::newRow("same server") << "--deployment twin" << QByteArray("twin");
    QTest::newRow("connection") << "--connection billing" << QByteArray("--connection");
    QTest::newRow("uri") << "--uri sandbox:" << QByteArray("--uri");
    QTest::newRow("out") << "--deployment billing --out both.lockrec" << QByteArray("--out");
    QTest::newRow("password") << "--deployment billing --password-command true" << QByteArray("password");
}

void CliDeploymentsTest::conflictsAreRefused()
{
    QFETCH(QString, options);
    QFETCH(QByteArray, named);
    save(u"billing"_s, m_billing->server().spec());
    save(u"twin"_s, m_cli->server().spec());
    const CliResult refused = m_cli->run(u"record --duration 1 --deployment orders %1"_s.arg(options).split(u' '));
    QVERIFY2(refused.status == 2 && refused.err.contains(named), refused.err.constData());
}

QTEST_GUILESS_MAIN(CliDeploymentsTest)
#include "tst_clideployments.moc"
