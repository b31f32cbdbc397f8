// SPDX-License-Identifier: GPL-3.0-or-later

// Real redis-py workers log their own holds while `lockscope-cli record` runs. The invariant: `history` reports every
// true hold correctly, or admits that it does not know. How often it knows depends on the machine's load, and is
// measured by bench_history.
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/groupfixture.h"
#include "support/historyreferee.h"
#include "support/tcpproxy.h"
#include "support/testprograms.h"
#include "support/testseed.h"
#include "support/testsupport.h"

#include <QFile>
#include <QJsonDocument>

using namespace lockscope;
using namespace ::lockscope::historytruth;
using namespace std::chrono_literals;

namespace {

constexpr int historyPatience = 60000;

} // namespace

class HistoryTruthTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase_data();
    void init();
    void cleanup();
    void onLoopbackNothingIsMisreported();
    void everyRecordedHoldHasTheRightEnding();
    void throughFaultsNothingIsMisreported();

private:
    void start(const QString& uri);
    void useServer(int index);
    void runHolds(int count);
    void awaitRecorded(const QByteArray& key, int server);
    void evictWithWorkersRunning();
    [[nodiscard]] QList<QJsonObject> history(const QByteArray& key = {});
    [[nodiscard]] QString endingOf(const QByteArray& key);
    [[nodiscard]] HistoryScore finish(int server);
    void verifyInvariant(const HistoryScore& score);

    std::unique_ptr<CliFixture> m_cli;
    std::unique_ptr<GroupFixture> m_servers;
    std::unique_ptr<QProcess> m_recorder;
    std::unique_ptr<QProcess> m_workers;
    QByteArray m_log;
    bool m_hasNotifications = false;
    QList<qint64> m_faultTimes;
};

void HistoryTruthTest::initTestCase_data()
{
    QTest::addColumn<bool>("notifications");
    QTest::newRow("default settings") << false;
    QTest::newRow("notifications") << true;
}

void HistoryTruthTest::init()
{
    if (QProcess::execute(testPython(), { QStringLiteral("-c"), QStringLiteral("import redis") }) != 0)
        QSKIP("the package python3-redis is not installed");
    QFETCH_GLOBAL(bool, notifications);
    SandboxServer::Options options;
    options.tcp = true;
    options.arguments = QStringList { QStringLiteral("--repl-diskless-sync-delay"), QStringLiteral("0") };
    if (!notifications)
        options.notifyFlags.clear();
    m_servers = std::make_unique<GroupFixture>(2, options);
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_log.clear();
    m_hasNotifications = notifications;
    m_faultTimes.clear();
}

void HistoryTruthTest::cleanup()
{
    for (QProcess* process : { m_workers.get(), m_recorder.get() }) {
        if (process) {
            process->kill();
            process->waitForFinished();
        }
    }
    m_workers.reset();
    m_recorder.reset();
}

/// The workers connect through a symbolic link.
void HistoryTruthTest::useServer(int index)
{
    const QString link = m_cli->path(QStringLiteral("master.sock"));
    QFile::remove(link);
    QVERIFY(QFile::link(m_servers->server(index).socketPath(), link));
}

QList<QJsonObject> HistoryTruthTest::history(const QByteArray& key)
{
    QStringList arguments { QStringLiteral("history"), QStringLiteral("--json"), QStringLiteral("--in"),
        m_cli->path(QStringLiteral("a.lockrec")) };
    if (!key.isEmpty())
        arguments += QString::fromLatin1(key);
    const std::unique_ptr<QProcess> process = m_cli->start(arguments);
    // The proxy needs the event loop meanwhile.
    (void)QTest::qWaitFor([&process] { return process->state() == QProcess::NotRunning; }, historyPatience);
    return CliResult { 0, process->readAllStandardOutput(), {} }.lines();
}

QString HistoryTruthTest::endingOf(const QByteArray& key)
{
    const QList<QJsonObject> lines = history(key);
    return lines.isEmpty() ? QString() : lines.last().value(QLatin1StringView("ended")).toString();
}

/// Takes a lock, and waits until it is in the recording, as everything before it then is.
void HistoryTruthTest::awaitRecorded(const QByteArray& key, int server)
{
    BlockingClient(m_servers->server(server).socketPath())
        .run({ "SET", key, "7f9c2ba4e88f827d616045507605853e", "EX", "600" });
    QTRY_COMPARE_WITH_TIMEOUT(endingOf(key), QStringLiteral("still_held"), historyPatience);
}

void HistoryTruthTest::start(const QString& uri)
{
    useServer(0);
    m_recorder = m_cli->start({ QStringLiteral("record"), QStringLiteral("--uri"), uri, QStringLiteral("--out"),
        m_cli->path(QStringLiteral("a.lockrec")) });
    awaitRecorded("lock:first", 0);
    awaitRecorded("lock:second", 0);
    m_workers = std::make_unique<QProcess>();
    m_workers->start(testPython(),
        { sourceDir("/tests/integration/loggingworkers.py"), m_cli->path(QStringLiteral("master.sock")),
            QString::number(testSeed()) });
}

void HistoryTruthTest::runHolds(int count)
{
    const qsizetype wanted = (m_log += m_workers->readAllStandardOutput()).count('\n') + count;
    QVERIFY(QTest::qWaitFor(
        [&] { return (m_log += m_workers->readAllStandardOutput()).count('\n') >= wanted; }, historyPatience));
}

HistoryScore HistoryTruthTest::finish(int server)
{
    m_workers->closeWriteChannel();
    BlockingClient client(m_servers->server(server).socketPath());
    const auto isOver = [&] {
        return m_workers->state() == QProcess::NotRunning && client.run({ "KEYS", "lock:stock:*" }).items.isEmpty();
    };
    (void)QTest::qWaitFor(isOver, historyPatience);
    awaitRecorded("lock:last", server);
    awaitRecorded("lock:very-last", server);
    m_log += m_workers->readAllStandardOutput();
    const QList<LoggedHold> truth = holdsInLog(CliResult { 0, m_log, {} }.lines());
    const HistoryScore score = HistoryReferee(history(), m_faultTimes, m_hasNotifications).score(truth);
    qInfo("%d holds: %d with the right ending (%d of them handed_over), %d with their holder", int(truth.size()),
        score.right, score.handedOver, score.named);
    return score;
}

void HistoryTruthTest::verifyInvariant(const HistoryScore& score)
{
    qInfo("%d holds are absent outside admitted uncertainty", int(score.unreported.size()));
    QVERIFY2(score.misreported.isEmpty(), qPrintable(score.misreported.join(u'\n')));
    // Client tracking merges simultaneous changes to a key, which can hide a hold without a trace.
    if (m_hasNotifications)
        QVERIFY2(score.unreported.isEmpty(), qPrintable(score.unreported.join(u'\n')));
}

void HistoryTruthTest::onLoopbackNothingIsMisreported()
{
    start(QStringLiteral("redis://127.0.0.1:%1").arg(m_servers->server(0).port()));
    runHolds(300);
    const HistoryScore score = finish(0);
    verifyInvariant(score);
    QVERIFY(score.right > 0 && score.named > 0);
}

void HistoryTruthTest::everyRecordedHoldHasTheRightEnding()
{
    start(QStringLiteral("redis://127.0.0.1:%1").arg(m_servers->server(0).port()));

    for (int round = 0; round < 3; ++round) {
        const QByteArray released = "lock:order:" + QByteArray::number(round);
        awaitRecorded(released, 0);
        m_servers->run(0, { "DEL", released });
        QTRY_COMPARE_WITH_TIMEOUT(endingOf(released), QStringLiteral("released"), historyPatience);
    }
}

void HistoryTruthTest::evictWithWorkersRunning()
{
    m_faultTimes += QDateTime::currentMSecsSinceEpoch();
    m_servers->run(0, { "CONFIG", "SET", "maxmemory-policy", "volatile-lru" });
    m_servers->run(0, { "CONFIG", "SET", "maxmemory", "1" });
    m_servers->run(0, { "PING" });
    m_servers->run(0, { "CONFIG", "SET", "maxmemory", "0" });
    m_faultTimes += QDateTime::currentMSecsSinceEpoch();
}

void HistoryTruthTest::throughFaultsNothingIsMisreported()
{
    TcpProxy link(m_servers->server(0).socketPath());
    start(QStringLiteral("redis://") + link.spec().endpoint().text());
    link.setDelay(20ms);
    runHolds(60);
    link.setDelay(0ms);
    evictWithWorkersRunning();
    runHolds(30);

    awaitRecorded("lock:before-restart", 0);
    m_faultTimes += QDateTime::currentMSecsSinceEpoch();
    m_servers->server(0).kill();
    VERIFY_RESULT(m_servers->server(0).restart());
    QTRY_COMPARE_WITH_TIMEOUT(endingOf("lock:before-restart"), QStringLiteral("lost"), historyPatience);

    awaitRecorded("lock:replicated", 0);
    m_servers->run(1, { "REPLICAOF", "127.0.0.1", QByteArray::number(m_servers->server(0).port()) });
    QTRY_COMPARE_WITH_TIMEOUT(m_servers->run(1, { "EXISTS", "lock:replicated" }).number, 1, historyPatience);
    runHolds(30);
    m_servers->run(1, { "REPLICAOF", "NO", "ONE" });
    awaitRecorded("lock:not-replicated", 0);
    runHolds(100); // more than a second, in which the recorder samples the replication offset
    m_faultTimes += QDateTime::currentMSecsSinceEpoch();
    m_servers->server(0).kill();
    useServer(1);
    link.setServer(m_servers->server(1).socketPath());
    QTRY_COMPARE_WITH_TIMEOUT(endingOf("lock:not-replicated"), QStringLiteral("lost"), historyPatience);
    runHolds(30);

    verifyInvariant(finish(1));
    QCOMPARE(endingOf("lock:replicated"), QStringLiteral("still_held"));
}

QTEST_GUILESS_MAIN(HistoryTruthTest)
#include "tst_historytruth.moc"
