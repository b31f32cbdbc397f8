// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/files/savefile.h"
#include "support/alertfixture.h"
#include "support/buildpaths.h"
#include "support/groupfixture.h"
#include "support/httpreceiver.h"
#include "support/testsupport.h"

#include <QDir>
#include <QJsonArray>
#include <QScopeGuard>
#include <QStandardPaths>
#include <QTcpSocket>

#include <sys/resource.h>

using namespace lockscope;

namespace {

QByteArray shippedHookSection(const QByteArray& name, const QString& url)
{
    return "[hook " + name + "]\ncommand = \"" + sourceDir("/resources/hooks/").toUtf8() + name + "\" " + url.toUtf8()
        + '\n';
}

/// The body of a page on loopback; empty if nothing answers.
QByteArray loopbackPage(quint16 port, const QByteArray& path)
{
    QTcpSocket socket;
    socket.connectToHost(QHostAddress::LocalHost, port);
    if (!socket.waitForConnected(10'000))
        return {};
    socket.write("GET " + path + " HTTP/1.0\r\n\r\n");
    QByteArray reply;
    while (socket.waitForReadyRead(10'000))
        reply += socket.readAll();
    return reply.mid(reply.indexOf("\r\n\r\n") + 4);
}

} // namespace

/// How alerts leave the recorder, and what happens when they cannot.
class CliDeliveryTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup() { m_alerts.reset(); }
    void testHookSendsAndResolves();
    void checkFindsAMissingProgram();
    void failuresAreCountedAndKeepTheUrlSecret();
    void firingAlertIsResent();
    void restartedAlertmanagerGetsTheAlertAgain();
    void failedSaveIsNoAllClear();
    void startsWithoutARejectedRule();
    void startsOnAFullDisk_data();
    void startsOnAFullDisk();
    void alertsWorkUnderAMemoryLimit();
    void durationOfWeeksDoesNotEndEarly();
    void busyMetricsPortDoesNotStopAlerting();

private:
    CliResult run(const char* words) { return m_alerts->cli().run(QString::fromLatin1(words).split(QLatin1Char(' '))); }
    void holdLock() { m_alerts->cli().ask({ "SET", "lock:job", "7f9c2ba4e88f827d616045507605853e", "EX", "600" }); }
    /// The messages with this `id` prefix that the hook has received.
    [[nodiscard]] QList<QJsonObject> messagesOf(QStringView prefix) const
    {
        QList<QJsonObject> messages = m_alerts->messages();
        messages.removeIf([prefix](const QJsonObject& one) { return !one[u"id"].toString().startsWith(prefix); });
        return messages;
    }

    std::unique_ptr<AlertFixture> m_alerts;
    const QByteArray m_rule = "[rule any]\nfilter = lock:*\n";
};

void CliDeliveryTest::init() { m_alerts = std::make_unique<AlertFixture>(cliPath()); }

void CliDeliveryTest::testHookSendsAndResolves()
{
    m_alerts->writeRules("[hook broken]\ncommand = sh -c 'echo no route; exit 1'\n");
    const CliResult sent = run("alerts --test-hook log --json");
    QCOMPARE(sent.status, 0);
    QCOMPARE(sent.lines().size(), 2);
    QCOMPARE(sent.lines().value(0).value(u"state").toString(), QStringLiteral("firing"));
    QCOMPARE(sent.lines().value(1).value(u"state").toString(), QStringLiteral("resolved"));
    const CliResult failed = run("alerts --test-hook broken");
    QCOMPARE(failed.status, 3);
    QVERIFY2(failed.err.contains("no route"), failed.err.constData());
    QCOMPARE(run("alerts --test-hook unknown").status, 2);
}

void CliDeliveryTest::checkFindsAMissingProgram()
{
    QCOMPARE(run("alerts --check").status, 0);
    for (const char* program : { "/nowhere/pager", "no-such-program", "/", "https://chat.invalid/s3cret" }) {
        m_alerts->writeRules("\n[hook pager]\ncommand = " + QByteArray(program) + '\n');
        const CliResult checked = run("alerts --check");
        QCOMPARE(checked.status, 2);
        QVERIFY2(checked.err.contains("alerts.conf:2") && !checked.err.contains("s3cret"), checked.err.constData());
        QCOMPARE(checked.err.contains("full path"), !QByteArray(program).contains('/'));
    }
    QCOMPARE(run("record --alerts --duration 0.2").status, 0); // the other hooks still work
}

void CliDeliveryTest::failuresAreCountedAndKeepTheUrlSecret()
{
    HttpReceiver receiver;
    receiver.status = "500 Internal Server Error";
    m_alerts->writeRules(m_rule + shippedHookSection("webhook", receiver.url("/T0/made-up-secret")));
    const quint16 port = freeLoopbackPort();
    m_alerts->startRecorder({ QStringLiteral("--metrics"), QString::number(port) });
    const QByteArray noFailures = "lockscope_hook_failures_total{hook=\"webhook\"} 0\n";
    QTRY_VERIFY_WITH_TIMEOUT(loopbackPage(port, "/metrics").contains(noFailures), 30000);
    holdLock();
    QTRY_VERIFY_WITH_TIMEOUT(run("alerts").err.contains("HTTP status 500"), 30000);
    const QByteArray metrics = loopbackPage(port, "/metrics");
    QVERIFY2(!metrics.contains(noFailures) && metrics.contains("lockscope_hook_queued{hook=\"webhook\"} 1\n"),
        metrics.constData());
    const QByteArray said = run("alerts").err + m_alerts->stopRecorder().err;
    QVERIFY2(!said.contains("made-up-secret"), said.constData());

    // The message is still owed after a restart.
    receiver.status = "200 OK";
    receiver.requests.clear();
    m_alerts->startRecorder();
    QTRY_COMPARE_WITH_TIMEOUT(receiver.requests.size(), 1, 30000);
}

void CliDeliveryTest::firingAlertIsResent()
{
    const HttpReceiver receiver;
    holdLock();
    m_alerts->writeRules(m_rule + shippedHookSection("alertmanager", receiver.url()) + "repeat = 1s\n");
    m_alerts->startRecorder();
    QTRY_VERIFY_WITH_TIMEOUT(receiver.requests.size() >= 2, 30000);
    QCOMPARE(receiver.requests.at(1).json()[0][u"labels"], receiver.requests.at(0).json()[0][u"labels"]);
}

void CliDeliveryTest::restartedAlertmanagerGetsTheAlertAgain()
{
    const QString program = QStandardPaths::findExecutable(QStringLiteral("prometheus-alertmanager"));
    if (program.isEmpty())
        QSKIP("the package prometheus-alertmanager is not installed");
    QFile config(m_alerts->cli().path(QStringLiteral("alertmanager.yml")));
    QVERIFY(
        config.open(QIODevice::WriteOnly) && config.write("route: {receiver: none}\nreceivers: [{name: none}]\n") > 0);
    config.close();
    const quint16 port = freeLoopbackPort();
    QProcess server;
    const auto stop = [&server] {
        server.kill();
        server.waitForFinished();
    };
    const auto stopAtEnd = qScopeGuard(stop);
    const auto start = [&] {
        server.start(program,
            { QStringLiteral("--config.file=") + config.fileName(),
                QStringLiteral("--storage.path=") + m_alerts->cli().path(QStringLiteral("alertmanager")),
                QStringLiteral("--web.listen-address=127.0.0.1:%1").arg(port),
                QStringLiteral("--cluster.listen-address=") });
    };
    const auto active = [port] { return QJsonDocument::fromJson(loopbackPage(port, "/api/v2/alerts")); };
    start();
    holdLock();
    m_alerts->writeRules(
        m_rule + shippedHookSection("alertmanager", QStringLiteral("http://127.0.0.1:%1").arg(port)) + "repeat = 1s\n");
    m_alerts->startRecorder();
    QTRY_COMPARE_WITH_TIMEOUT(active().array().size(), 1, 30000);
    const QJsonValue fingerprint = active()[0][u"fingerprint"];
    stop();
    QTRY_VERIFY_WITH_TIMEOUT(run("alerts").err.contains("Not delivered"), 30000);
    start();
    QTRY_COMPARE_WITH_TIMEOUT(active().array().size(), 1, 30000);
    QCOMPARE(active()[0][u"fingerprint"], fingerprint);
    m_alerts->cli().ask({ "DEL", "lock:job" });
    QTRY_COMPARE_WITH_TIMEOUT(active().toJson(QJsonDocument::Compact), QByteArray("[]"), 30000);
}

void CliDeliveryTest::failedSaveIsNoAllClear()
{
#ifndef __linux__
    QSKIP("only Linux can limit the file size of a running process");
#else
    m_alerts->writeRules(m_rule);
    const QProcess& recorder = m_alerts->startRecorder();
    QTRY_VERIFY_WITH_TIMEOUT(m_alerts->isQuiet(), 30000);
    // As on a full disk, the recorder's writes fail from now on.
    rlimit limit { 0, RLIM_INFINITY };
    QCOMPARE(::prlimit(pid_t(recorder.processId()), RLIMIT_FSIZE, &limit, nullptr), 0);
    holdLock();
    const auto state = [this] { return m_alerts->alerts().value(0).value(u"state").toString(); };
    QTRY_COMPARE_WITH_TIMEOUT(state(), QStringLiteral("cannot_tell"), 30000);
    QCOMPARE(recorder.state(), QProcess::Running);
    limit.rlim_cur = RLIM_INFINITY;
    QCOMPARE(::prlimit(pid_t(recorder.processId()), RLIMIT_FSIZE, &limit, nullptr), 0);
    QTRY_COMPARE_WITH_TIMEOUT(state(), QStringLiteral("firing"), 30000);
#endif
}

void CliDeliveryTest::startsWithoutARejectedRule()
{
    holdLock();
    m_alerts->writeRules("[rule typo]\nfilter = lock:* held=>1s\n[rule late]\nfilter = lock:*\nfor = soon\n" + m_rule);
    QCOMPARE(run("alerts --check").status, 2);
    m_alerts->startRecorder();
    QTRY_COMPARE_WITH_TIMEOUT(m_alerts->firingKeys("any"), QStringList(QStringLiteral("lock:job")), 30000);
    QVERIFY(m_alerts->firingKeys("late").isEmpty());
    QTRY_COMPARE_WITH_TIMEOUT(messagesOf(u"rules-").size(), 1, 30000);
    const QJsonObject alert = messagesOf(u"rules-").constFirst();
    QCOMPARE(alert[u"state"].toString(), u"cannot_tell");
    QVERIFY(alert[u"cause"].toString().endsWith(u"typo, late"));
    QVERIFY(run("alerts").out.contains("typo, late"));

    // The next process continues the same alert.
    m_alerts->stopRecorder();
    m_alerts->writeRules(m_rule);
    m_alerts->startRecorder();
    QTRY_COMPARE_WITH_TIMEOUT(messagesOf(u"rules-").constLast().value(u"state").toString(), u"resolved", 30000);
    QCOMPARE(messagesOf(u"rules-").constLast().value(u"id"), alert.value(u"id"));
}

void CliDeliveryTest::startsOnAFullDisk_data()
{
    QTest::addColumn<bool>("wasKilled");
    QTest::newRow("first start") << false;
    QTest::newRow("after a crash") << true;
}

void CliDeliveryTest::startsOnAFullDisk()
{
#ifndef __linux__
    QSKIP("only Linux can lift the file size limit of a running process");
#else
    QFETCH(bool, wasKilled);
    // The hook inherits the limit, so it cannot write to a file.
    const HttpReceiver receiver;
    const QString rules = m_alerts->cli().path(QStringLiteral("alerts.conf"));
    QVERIFY(saveFile(rules, m_rule + shippedHookSection("webhook", receiver.url())));
    if (wasKilled) {
        QProcess& killed = m_alerts->startRecorder();
        QTRY_VERIFY_WITH_TIMEOUT(m_alerts->isQuiet(), 30000);
        killed.kill();
        QVERIFY(killed.waitForFinished());
    }

    holdLock();
    QProcess recorder;
    recorder.setProcessEnvironment(m_alerts->cli().environment());
    recorder.start(QStringLiteral("sh"),
        { QStringLiteral("-c"), QStringLiteral(R"(ulimit -S -f 0 && exec "$0" record --alerts)"), cliPath() });
    const auto hasReceived = [&receiver](QStringView field, QStringView start) {
        return std::ranges::any_of(
            receiver.requests, [&](const auto& request) { return request.json()[field].toString().startsWith(start); });
    };
    QTRY_VERIFY_WITH_TIMEOUT(hasReceived(u"state", u"firing") && hasReceived(u"id", u"storage-"), 30000);

    const rlimit none { RLIM_INFINITY, RLIM_INFINITY };
    QCOMPARE(::prlimit(pid_t(recorder.processId()), RLIMIT_FSIZE, &none, nullptr), 0);
    QTRY_VERIFY_WITH_TIMEOUT(run("alerts").out.contains("lock:job"), 30000);
    QTRY_VERIFY_WITH_TIMEOUT(run("history").out.contains("lock:job"), 30000);
    recorder.terminate();
    QCOMPARE(CliFixture::finish(recorder).status, 130);
#endif
}

void CliDeliveryTest::alertsWorkUnderAMemoryLimit()
{
#if defined(__SANITIZE_ADDRESS__) || defined(__SANITIZE_THREAD__)
    QSKIP("sanitizers reserve terabytes of address space");
#endif
    QProcess shell;
    shell.setProcessEnvironment(m_alerts->cli().environment());
    shell.start(QStringLiteral("sh"),
        { QStringLiteral("-c"),
            QStringLiteral(R"(ulimit -v 921600 && "$0" record --alerts --duration 0.5 && "$0" alerts)"), cliPath() });
    const CliResult result = CliFixture::finish(shell);
    QVERIFY2(result.status == 0, result.err.constData());
}

void CliDeliveryTest::durationOfWeeksDoesNotEndEarly()
{
    // 2^32 ms and one more: a 32-bit timer would fire at once.
    m_alerts->startRecorder({ QStringLiteral("--duration"), QStringLiteral("4294967297ms") });
    QTRY_VERIFY_WITH_TIMEOUT(m_alerts->isQuiet(), 30000);
    QCOMPARE(m_alerts->stopRecorder().status, 130);
}

void CliDeliveryTest::busyMetricsPortDoesNotStopAlerting()
{
    HttpReceiver occupant;
    const quint16 port = occupant.serverPort();
    m_alerts->startRecorder({ QStringLiteral("--metrics"), QString::number(port), QStringLiteral("--wait-for-port") });
    QTRY_VERIFY_WITH_TIMEOUT(m_alerts->isQuiet(), 30000);
    occupant.close();
    QTRY_VERIFY_WITH_TIMEOUT(loopbackPage(port, "/metrics").contains("lockscope_up 1"), 30000);
}

QTEST_GUILESS_MAIN(CliDeliveryTest)
#include "tst_clidelivery.moc"
