// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/hookrunner.h"
#include "alerts/noticejson.h"
#include "support/buildpaths.h"
#include "support/httpreceiver.h"

#include <QFile>
#include <QJsonArray>
#include <QJsonDocument>
#include <QSignalSpy>
#include <QTcpServer>
#include <QTcpSocket>
#include <QTemporaryDir>
#include <QTest>

#include <csignal>

using namespace lockscope;
using namespace std::chrono_literals;

namespace {

Notice storm()
{
    Notice notice;
    notice.id = QStringLiteral("1f2e3d4c5b6a");
    notice.rule = QStringLiteral("holder-gone");
    notice.rules = { notice.rule };
    notice.severity = AlertSeverity::Critical;
    notice.state = NoticeState::Firing;
    notice.sinceMs = notice.changedMs = 1'700'000'000'000;
    notice.keyCount = 5000;
    notice.locks = { { "orders:4711", 0, QStringLiteral("10.0.0.5:6379"), QStringLiteral("worker-7"), 60'000,
        HeldBound::AtLeast, 12, true, {}, QStringLiteral("It has no TTL.") } };
    notice.holder = QStringLiteral("worker-7");
    notice.cause = QStringLiteral("worker-7 is gone: 5000 locks have no TTL");
    notice.evidence = QStringLiteral("It has no TTL.");
    notice.server = QStringLiteral("10.0.0.5:6379");
    notice.replaces = NoticeLabels { QStringLiteral("renewals-missed"), AlertSeverity::Warning };
    return notice;
}

HookTask taskFor(const QStringList& command, Milliseconds limit = 20s)
{
    HookTask task;
    task.hook.name = command.join(QLatin1Char(' '));
    task.hook.command = command;
    task.hook.limit = limit;
    task.notice = storm();
    return task;
}

HookTask shellTask(const char* script, Milliseconds limit = 20s)
{
    return taskFor({ QStringLiteral("/bin/sh"), QStringLiteral("-c"), QString::fromLatin1(script) }, limit);
}

HookRun runOf(const QSignalSpy& spy, qsizetype index = 0) { return spy.value(index).value(0).value<HookRun>(); }

/// A mail server that refuses every recipient called "gone".
class MailReceiver : public QTcpServer {
public:
    MailReceiver()
    {
        if (!listen(QHostAddress::LocalHost))
            return;
        connect(this, &QTcpServer::newConnection, this, [this] {
            QTcpSocket* socket = nextPendingConnection();
            socket->write("220 mock\r\n");
            connect(socket, &QTcpSocket::readyRead, this, [this, socket] { answer(*socket); });
        });
    }
    [[nodiscard]] QString address() const { return QStringLiteral("127.0.0.1:%1").arg(serverPort()); }

    QByteArray received;

private:
    void answer(QTcpSocket& socket)
    {
        const QByteArray bytes = socket.readAll();
        received += bytes;
        if (m_isData && !received.endsWith("\r\n.\r\n"))
            return;
        m_isData = bytes.toLower().startsWith("data");
        if (m_isData)
            socket.write("354 go on\r\n");
        else if (bytes.toLower().startsWith("rcpt to:<gone@"))
            socket.write("550 no such user\r\n");
        else
            socket.write(bytes.toLower().startsWith("quit") ? "221 bye\r\n" : "250 fine\r\n");
    }

    bool m_isData = false;
};

/// Runs one task without retries.
HookRun deliver(const HookTask& task)
{
    HookRunner runner;
    runner.setRetryDelay(0ms);
    QSignalSpy spy(&runner, &HookRunner::finished);
    runner.add(task);
    return spy.wait(30000) ? runOf(spy) : HookRun();
}

QDateTime endOf(const QJsonValue& alert)
{
    return QDateTime::fromString(alert[QStringLiteral("endsAt")].toString(), Qt::ISODateWithMs);
}

QString example(const char* name) { return sourceDir("/resources/hooks/") + QString::fromLatin1(name); }

} // namespace

class TestHookRunner : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { qputenv("no_proxy", "*"); }
    void noticeComesOnStandardInput();
    void failuresAreKeptAndTriedAgain();
    void whoHangsIsKilledWithItsChildren();
    void onlySoManyRunAtOnce();
    void oneHookIsToldInOrder();
    void missingProgramIsSaid();
    void webhookPostsTheNotice();
    void alertmanagerGetsItsOwnForm();
    void mailIsSent();
    void refusedRecipientFailsWithoutARetry();
    void retriesEndWhenTheAlertIsResolved();
    void failingAlertDoesNotBlockOthers();
    void failureNeverShowsTheUrl_data();
    void failureNeverShowsTheUrl();
    void ownHookOutputIsMasked();
    void slackGetsPlainText();
    void finalHttpErrorsAreNotRetried();
    void retryAfterPausesTheHook();
    void pagerDutyTriggersAndResolves();
    void actionsPageNobody();
    void actionsNeverDisplaceAlerts();
};

void TestHookRunner::noticeComesOnStandardInput()
{
    HookRunner runner;
    QSignalSpy spy(&runner, &HookRunner::finished);
    runner.add(shellTask("cat"));
    QTRY_COMPARE_WITH_TIMEOUT(spy.size(), 1, 20000);
    QVERIFY2(runOf(spy).hasSucceeded, qPrintable(runOf(spy).result));
    const QJsonObject json = QJsonDocument::fromJson(runOf(spy).output.toUtf8()).object();
    for (const char* field :
        { "rule", "state", "since", "key_count", "keys", "holder", "cause", "evidence", "server", "silenced" })
        QVERIFY2(json.contains(QLatin1StringView(field)), field);
    QCOMPARE(json.value(QStringLiteral("keys")).toArray().at(0).toString(), QStringLiteral("orders:4711"));
    QCOMPARE(noticeToJson(noticeFromJson(json)), runOf(spy).output.toUtf8());
    QCOMPARE(runOf(spy).output.toUtf8(), QJsonDocument(json).toJson(QJsonDocument::Compact));
    QVERIFY(runner.open().isEmpty());
}

void TestHookRunner::failuresAreKeptAndTriedAgain()
{
    HookRunner runner;
    runner.setRetryDelay(10ms);
    QSignalSpy spy(&runner, &HookRunner::finished);
    const QTemporaryDir folder;
    HookTask task = shellTask("echo >> \"$0\"; [ $(wc -l < \"$0\") -gt 5 ] || { echo no route to the pager; exit 3; }");
    task.hook.command += folder.filePath(QStringLiteral("tries"));
    runner.setHooks({ task.hook });
    runner.add(task);
    QTRY_COMPARE_WITH_TIMEOUT(spy.size(), 6, 20000);
    QVERIFY(!runOf(spy).hasSucceeded);
    QCOMPARE(runOf(spy).output, QStringLiteral("no route to the pager"));
    QVERIFY(runOf(spy).result.contains(QStringLiteral("status 3")));
    QVERIFY(runOf(spy, 5).hasSucceeded);
    QVERIFY(runOf(spy, 5).atMs - runOf(spy, 4).atMs >= 150); // the delay has doubled four times
    QVERIFY(runner.open().isEmpty());
    QCOMPARE(runner.counts().value(0).runs, quint64(6));
    QCOMPARE(runner.counts().value(0).failures, quint64(5));
}

void TestHookRunner::retriesEndWhenTheAlertIsResolved()
{
    HookRunner runner;
    runner.setRetryDelay(1h);
    QSignalSpy spy(&runner, &HookRunner::finished);
    HookTask task = shellTask("exit 1");
    runner.setHooks({ task.hook });
    runner.add(task);
    QTRY_COMPARE_WITH_TIMEOUT(spy.size(), 1, 20000);
    QCOMPARE(runner.counts().value(0).queued, quint64(1));
    runner.cancelRetries(task.notice.id);
    QVERIFY(runner.open().isEmpty());
    QCOMPARE(runner.counts().value(0).dropped, quint64(1));

    // A resolution replaces the undelivered alert, which must not arrive after it.
    runner.add(task);
    task.notice.state = NoticeState::Resolved;
    task.notice.changedMs = QDateTime::currentMSecsSinceEpoch();
    runner.add(task);
    QTRY_COMPARE_WITH_TIMEOUT(spy.size(), 3, 20000);
    QCOMPARE(runner.open().size(), 1);
    QCOMPARE(runner.open().constFirst().notice.state, NoticeState::Resolved);
}

void TestHookRunner::failingAlertDoesNotBlockOthers()
{
    HookRunner runner;
    runner.setRetryDelay(1h);
    QSignalSpy spy(&runner, &HookRunner::finished);
    HookTask task = shellTask("grep -q accepted");
    runner.add(task);
    task.notice.id = QStringLiteral("accepted");
    runner.add(task);
    QTRY_COMPARE_WITH_TIMEOUT(spy.size(), 2, 20000);
    QVERIFY(!runOf(spy, 0).hasSucceeded);
    QVERIFY(runOf(spy, 1).hasSucceeded);
}

void TestHookRunner::whoHangsIsKilledWithItsChildren()
{
    const QTemporaryDir folder;
    HookRunner runner;
    runner.setRetryDelay(1h);
    QSignalSpy spy(&runner, &HookRunner::finished);
    const QString file = folder.filePath(QStringLiteral("child"));
    HookTask task = shellTask("sleep 600 & echo $! > \"$0\"; wait", 3s);
    task.hook.command += file;
    runner.add(task);
    QTRY_COMPARE_WITH_TIMEOUT(spy.size(), 1, 20000);
    QVERIFY2(runOf(spy).result.contains(QStringLiteral("did not finish within 3.0 s")), qPrintable(runOf(spy).result));
    QFile child(file);
    QVERIFY(child.open(QIODevice::ReadOnly));
    const int process = child.readAll().trimmed().toInt();
    QVERIFY(process > 0);
    QTRY_VERIFY(::kill(process, 0) != 0);
}

void TestHookRunner::onlySoManyRunAtOnce()
{
    const QTemporaryDir folder;
    HookRunner runner;
    QSignalSpy spy(&runner, &HookRunner::finished);
    // Each says how many others there are while it runs.
    for (int i = 0; i < 12; ++i) {
        HookTask task = shellTask("mkdir \"$0/$$\"; ls \"$0\" | wc -l; sleep 0.1; rmdir \"$0/$$\"");
        task.hook.name = QString::number(i);
        task.hook.command += folder.path();
        runner.add(task);
    }
    QTRY_COMPARE_WITH_TIMEOUT(spy.size(), 12, 30000);
    for (qsizetype i = 0; i < 12; ++i) {
        const int together = runOf(spy, i).output.toInt();
        QVERIFY2(together >= 1 && together <= int(HookRunner::mostAtOnce), qPrintable(runOf(spy, i).output));
    }
}

void TestHookRunner::oneHookIsToldInOrder()
{
    HookRunner runner;
    QSignalSpy spy(&runner, &HookRunner::finished);
    for (const NoticeState state : { NoticeState::Firing, NoticeState::Resolved }) {
        HookTask task = shellTask("cat >/dev/null");
        task.notice.state = state;
        runner.add(task);
    }
    QTRY_COMPARE_WITH_TIMEOUT(spy.size(), 2, 20000);
    QCOMPARE(runOf(spy, 0).state, NoticeState::Firing);
    QCOMPARE(runOf(spy, 1).state, NoticeState::Resolved);
}

void TestHookRunner::missingProgramIsSaid()
{
    HookRunner runner;
    runner.setRetryDelay(1h);
    QSignalSpy spy(&runner, &HookRunner::finished);
    runner.add(taskFor({ QStringLiteral("/nowhere/pager") }));
    QTRY_COMPARE_WITH_TIMEOUT(spy.size(), 1, 20000);
    QVERIFY2(
        runOf(spy).result.contains(QStringLiteral("/nowhere/pager cannot be started")), qPrintable(runOf(spy).result));
}

void TestHookRunner::webhookPostsTheNotice()
{
    HttpReceiver receiver;
    const QString url = receiver.url("/locks").replace(QStringLiteral("//"), QStringLiteral("//ann:p%40ss@"));
    const HookRun run = deliver(taskFor({ example("webhook"), url, QStringLiteral("X-Team: payments") }));
    QVERIFY2(run.hasSucceeded, qPrintable(run.output));
    const HttpReceiver::Request request = receiver.requests.value(0);
    QVERIFY(request.head.startsWith("POST /locks HTTP/1.1"));
    QVERIFY(request.head.toLower().contains("x-team: payments"));
    QVERIFY(request.head.contains(QByteArray("ann:p@ss").toBase64().prepend("Basic ")));
    QCOMPARE(request.body, noticeToJson(storm()) + '\n');
}

void TestHookRunner::failureNeverShowsTheUrl_data()
{
    QTest::addColumn<QString>("hook");
    QTest::addColumn<QByteArray>("status");
    QTest::addColumn<QString>("suffix");
    for (const char* hook : { "webhook", "slack", "alertmanager" })
        QTest::newRow(hook) << example(hook) << QByteArray("404 Not Found") << QString();
    QTest::newRow("redirect") << example("webhook") << QByteArray("302 Found\r\nLocation: /login") << QString();
    QTest::newRow("invalid URL") << example("webhook") << QByteArray("200 OK") << QStringLiteral(" x");
    QTest::newRow("invalid reply") << example("webhook") << QByteArray("/T0/s3cret") << QString();
}

/// Runs the scripts directly, because the runner would mask what they print.
void TestHookRunner::failureNeverShowsTheUrl()
{
    QFETCH(const QString, hook);
    QFETCH(const QByteArray, status);
    QFETCH(const QString, suffix);
    HttpReceiver receiver;
    receiver.status = status;
    receiver.reply = "Cannot POST /T0/s3cret";
    QProcess process;
    process.setProcessChannelMode(QProcess::MergedChannels);
    process.start(hook, { receiver.url("/T0/s3cret") + suffix });
    process.write(noticeToJson(storm()));
    process.closeWriteChannel();
    QTRY_COMPARE_WITH_TIMEOUT(process.state(), QProcess::NotRunning, 30000);
    const QByteArray output = process.readAll();
    QCOMPARE(process.exitCode(), status.startsWith("404") ? HookRunner::permanentFailure : 1);
    QVERIFY2(output.startsWith("Not delivered") && !output.contains("s3cret") && !output.contains("127.0"),
        output.constData());
    QVERIFY(receiver.requests.size() <= 1);
}

void TestHookRunner::ownHookOutputIsMasked()
{
    HookTask task = shellTask("echo \"curl: $0 failed\"; echo Cannot POST /T0/made-up-secret; exit 1");
    task.hook.command += QStringLiteral("https://chat.invalid/T0/made-up-secret");
    QCOMPARE(deliver(task).output, QStringLiteral("curl: [URL] failed\nCannot POST /[URL]"));
}

void TestHookRunner::slackGetsPlainText()
{
    HttpReceiver receiver;
    const QTemporaryDir folder;
    QFile urlFile(folder.filePath(QStringLiteral("url")));
    QVERIFY(urlFile.open(QIODevice::WriteOnly) && urlFile.write(receiver.url("/services/T0\n").toUtf8()) > 0);
    urlFile.close();
    HookTask task = taskFor({ example("slack"), QStringLiteral("file:") + urlFile.fileName() });
    task.notice.cause = QStringLiteral("<!channel> & *x*");
    task.notice.evidence = QString(5000, u'x');
    task.notice.mend = QStringLiteral("lockscope-cli force-release ") + QString(2000, u'k');
    const HookRun run = deliver(task);
    QVERIFY2(run.hasSucceeded, qPrintable(run.output));
    const QJsonDocument message = receiver.requests.value(0).json();
    QVERIFY(message[u"text"].toString().contains(QStringLiteral("&lt;!channel&gt; &amp; *x*")));
    const QJsonArray blocks = message[u"blocks"].toArray();
    QCOMPARE(blocks.size(), 3);
    QVERIFY(blocks.last()[u"text"][u"text"].toString().endsWith(task.notice.mend));
    for (const QJsonValue& block : blocks) {
        QCOMPARE(block[u"text"][u"type"].toString(), QStringLiteral("plain_text"));
        QVERIFY(block[u"text"][u"text"].toString().size() <= 3000);
    }
}

void TestHookRunner::finalHttpErrorsAreNotRetried()
{
    HttpReceiver receiver;
    for (const int status : { 400, 410, 408, 429, 503 }) {
        receiver.status = QByteArray::number(status) + " No";
        HookRunner runner;
        QSignalSpy spy(&runner, &HookRunner::finished);
        runner.add(taskFor({ example("webhook"), receiver.url() }));
        QTRY_COMPARE_WITH_TIMEOUT(spy.size(), 1, 30000);
        QCOMPARE(runner.open().size(), status == 400 || status == 410 ? 0 : 1);
    }
}

void TestHookRunner::retryAfterPausesTheHook()
{
    HttpReceiver receiver;
    receiver.status = "429 Too Many Requests\r\nRetry-After: 2";
    HookRunner runner;
    runner.setRetryDelay(10ms);
    QSignalSpy spy(&runner, &HookRunner::finished);
    HookTask task = taskFor({ example("webhook"), receiver.url() });
    runner.add(task);
    task.notice.id = QStringLiteral("another");
    runner.add(task);
    QTRY_VERIFY_WITH_TIMEOUT(spy.size() >= 2, 30000);
    QVERIFY(runOf(spy, 1).atMs - (runOf(spy).atMs + runOf(spy).tookMs) >= 1900);
}

void TestHookRunner::pagerDutyTriggersAndResolves()
{
    HttpReceiver receiver;
    receiver.status = "202 Accepted";
    HookTask task = taskFor(
        { example("pagerduty"), QStringLiteral("--url"), receiver.url("/v2/enqueue"), QStringLiteral("R0UT1NG") });
    task.notice.cause = QString(2000, u'x');
    QVERIFY(deliver(task).hasSucceeded);
    task.notice.state = NoticeState::Resolved;
    QVERIFY(deliver(task).hasSucceeded);
    const QJsonDocument trigger = receiver.requests.value(0).json();
    const QJsonDocument resolve = receiver.requests.value(1).json();
    QCOMPARE(trigger[u"routing_key"].toString(), QStringLiteral("R0UT1NG"));
    QCOMPARE(trigger[u"event_action"].toString(), QStringLiteral("trigger"));
    QCOMPARE(trigger[u"payload"][u"severity"].toString(), QStringLiteral("critical"));
    QCOMPARE(trigger[u"payload"][u"source"].toString(), task.notice.server);
    QCOMPARE(trigger[u"payload"][u"summary"].toString().size(), 1024);
    QCOMPARE(resolve[u"event_action"].toString(), QStringLiteral("resolve"));
    QVERIFY(trigger[u"dedup_key"].toString().contains(task.notice.id));
    QCOMPARE(resolve[u"dedup_key"], trigger[u"dedup_key"]);
}

void TestHookRunner::actionsPageNobody()
{
    HttpReceiver receiver;
    for (const QStringList& command : { QStringList { example("alertmanager"), receiver.url() },
             QStringList { example("pagerduty"), QStringLiteral("--url"), receiver.url(), QStringLiteral("KEY") },
             QStringList { example("slack"), receiver.url() } }) {
        QVERIFY(receiver.requests.isEmpty());
        HookTask task = taskFor(command);
        task.notice.state = NoticeState::Action;
        QVERIFY(deliver(task).hasSucceeded);
    }
    QCOMPARE(receiver.requests.size(), 1);
}

void TestHookRunner::actionsNeverDisplaceAlerts()
{
    HookRunner runner;
    HookTask task = taskFor({ QStringLiteral("true") });
    const auto add = [&](NoticeState state, size_t number) {
        task.notice.state = state;
        task.notice.id = QString::number(number);
        runner.add(task);
    };
    add(NoticeState::Action, 0); // runs at once
    add(NoticeState::Action, 1);
    add(NoticeState::Firing, 2);
    for (size_t i = 3; i < 2 * HookRunner::mostWaiting; ++i)
        add(NoticeState::Action, i);
    QCOMPARE(runner.open().size(), HookRunner::mostWaitingActions + 2);
    add(NoticeState::Resolved, 2);
    const QSignalSpy spy(&runner, &HookRunner::finished);
    QTRY_VERIFY_WITH_TIMEOUT(spy.size() >= 3, 30000);
    QCOMPARE(runOf(spy, 1).state, NoticeState::Firing);
    QCOMPARE(runOf(spy, 2).state, NoticeState::Resolved);
}

void TestHookRunner::alertmanagerGetsItsOwnForm()
{
    HttpReceiver receiver;
    HookTask task = taskFor({ example("alertmanager"), receiver.url(), QStringLiteral("team=payments") });
    task.hook.repeat = 30s;
    const HookRun run = deliver(task);
    QVERIFY2(run.hasSucceeded, qPrintable(run.output));
    QVERIFY(receiver.requests.value(0).head.startsWith("POST /api/v2/alerts HTTP/1.1"));
    const QJsonArray alerts = receiver.requests.value(0).json().array();
    const QDateTime now = QDateTime::currentDateTimeUtc();
    QCOMPARE(alerts.size(), 2); // the alert with the previous labels ends
    QCOMPARE(alerts.at(1)[u"labels"][u"alertname"].toString(), QStringLiteral("renewals-missed"));
    QVERIFY(endOf(alerts.at(1)) <= now);
    const QJsonObject labels = alerts.at(0)[u"labels"].toObject();
    QCOMPARE(labels.value(u"alertname").toString(), QStringLiteral("holder-gone"));
    QCOMPARE(labels.value(u"team").toString(), QStringLiteral("payments"));
    QVERIFY(!QJsonDocument(labels).toJson().contains("orders:"));
    QCOMPARE(alerts.at(0)[u"startsAt"].toString(), QStringLiteral("2023-11-14T22:13:20.000Z"));
    QVERIFY(endOf(alerts.at(0)) > now.addSecs(120) && endOf(alerts.at(0)) < now.addSecs(600));

    // An alert that is never resent must not expire while it fires.
    task.hook.repeat = 0s;
    QVERIFY(deliver(task).hasSucceeded);
    QVERIFY(endOf(receiver.requests.value(1).json()[0]) > now.addDays(1));
}

void TestHookRunner::mailIsSent()
{
    MailReceiver receiver;
    const HookRun run = deliver(taskFor({ example("mail"), QStringLiteral("--smtp"), receiver.address(),
        QStringLiteral("--from"), QStringLiteral("lockscope@example.org"), QStringLiteral("oncall@example.org") }));
    QVERIFY2(run.hasSucceeded, qPrintable(run.output));
    for (const char* part : { "Subject: [firing] worker-7 is gone: 5000 locks have no TTL", "To: oncall@example.org",
             "orders:4711", "\nDate: ", "\nMessage-ID: <" })
        QVERIFY2(receiver.received.contains(part), part);
}

void TestHookRunner::refusedRecipientFailsWithoutARetry()
{
    MailReceiver receiver;
    HookRunner runner;
    QSignalSpy spy(&runner, &HookRunner::finished);
    runner.add(taskFor({ example("mail"), QStringLiteral("--smtp"), receiver.address(), QStringLiteral("--from"),
        QStringLiteral("lockscope@example.org"), QStringLiteral("gone@example.org"),
        QStringLiteral("archive@example.org") }));
    QTRY_COMPARE_WITH_TIMEOUT(spy.size(), 1, 30000);
    QVERIFY(!runOf(spy).hasSucceeded);
    QVERIFY2(runOf(spy).output.contains(QStringLiteral("gone@example.org: 550")), qPrintable(runOf(spy).output));
    QVERIFY(runner.open().isEmpty()); // the archive would get the mail again and again
}

QTEST_GUILESS_MAIN(TestHookRunner)
#include "tst_hookrunner.moc"
