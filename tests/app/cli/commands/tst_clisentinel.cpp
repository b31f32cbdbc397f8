// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/sentinelfixture.h"
#include "support/testsupport.h"

#include <QJsonArray>

#include <csignal>
#include <sys/wait.h>

using namespace lockscope;

/// The operations on the master that real Sentinels name, through a failover.
class CliSentinelTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void everyOperationGoesToTheMaster();
    void aFailoverIsFollowed();
    void whatWasEndedComesBackAfterAFailover();
    void aCommandHoldsItsLockThroughAFailover();
    void aReleaseWithinAFailoverReachesTheNewMaster();
    void aFailoverDuringABatchLosesNoRelease();
    void aReleaseDuringAFailoverIsReported();
    void anAcquireWaitsThroughAFailover();
    void scansOnTheReplica();
    void aMasterSavedAsProductionStaysSo();
    void aSavedSentinelProtectsItsServers();
    void aSentinelSavedByAPlainAddressProtectsItsMaster();

private:
    CliResult run(const QString& arguments);
    void setDownAfter(int timeMs);
    void killServer(int index);
    void failOver();
    void awaitNewMaster();
    std::unique_ptr<QProcess> holdLock();
    void killMasterBetweenCommandsOf(const QProcess& process);
    /// Of the first master (0) or its replica.
    QByteArray ask(int server, const QList<QByteArray>& command);
    [[nodiscard]] bool isOnReplica(const QByteArray& key);

    static constexpr int quickDownAfterMs = 600;
    static constexpr int patience = leastPatienceMs;
    std::unique_ptr<CliFixture> m_cli;
    std::unique_ptr<SentinelFixture> m_sentinels;
};

void CliSentinelTest::init()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_sentinels = std::make_unique<SentinelFixture>();
    QVERIFY(m_sentinels->waitUntilSettled());
    // Until the test kills a server, the Sentinels must not take a starved one for dead.
    setDownAfter(600'000);
    // The one that was asked first is not there; the others know the rest.
    m_cli->setEnvironment(QStringLiteral("LOCKSCOPE_URI"),
        QStringLiteral("redis-sentinel://127.0.0.1:%1,127.0.0.1:%2,127.0.0.1:%3/0?master=mymaster")
            .arg(freeLoopbackPort())
            .arg(m_sentinels->sentinelPort(1))
            .arg(m_sentinels->sentinelPort(2)));
}

CliResult CliSentinelTest::run(const QString& arguments) { return m_cli->run(arguments.split(QLatin1Char(' '))); }

QByteArray CliSentinelTest::ask(int server, const QList<QByteArray>& command)
{
    const BlockingClient::Answer answer = m_sentinels->servers().run(server, command);
    if (answer.type == ':')
        return QByteArray::number(answer.number);
    return answer.type == 0 ? QByteArray("nil") : answer.text;
}

bool CliSentinelTest::isOnReplica(const QByteArray& key) { return ask(1, { "EXISTS", key }) == "1"; }

void CliSentinelTest::setDownAfter(int timeMs)
{
    for (const int sentinel : { 0, 1, 2 })
        m_sentinels->ask(sentinel, "SENTINEL SET mymaster down-after-milliseconds " + QByteArray::number(timeMs));
}

void CliSentinelTest::killServer(int index)
{
    m_sentinels->servers().server(index).kill();
    setDownAfter(quickDownAfterMs);
}

void CliSentinelTest::failOver()
{
    killServer(0);
    awaitNewMaster();
}

void CliSentinelTest::awaitNewMaster()
{
    const QByteArray port = QByteArray::number(m_sentinels->servers().server(1).port());
    for (const int sentinel : { 1, 2 })
        QTRY_VERIFY_WITH_TIMEOUT(
            m_sentinels->ask(sentinel, "SENTINEL GET-MASTER-ADDR-BY-NAME mymaster").contains(port), patience);
    // Sentinel has killed the connections of the replica: the client reads that once.
    QTRY_VERIFY_WITH_TIMEOUT(ask(1, { "INFO", "replication" }).contains("role:master"), patience);
}

void CliSentinelTest::everyOperationGoesToTheMaster()
{
    const CliResult taken = run(QStringLiteral("acquire lock:s --ttl 60s --json"));
    QVERIFY2(taken.status == 0, taken.err.constData());
    const QString token = taken.json().value(QLatin1StringView("token")).toString();
    QCOMPARE(ask(0, { "GET", "lock:s" }), token.toLatin1());
    QCOMPARE(run(QStringLiteral("acquire lock:s")).status, 1);
    QCOMPARE(run(QStringLiteral("extend lock:s --ttl 120s --token ") + token).status, 0);
    QVERIFY(ask(0, { "PTTL", "lock:s" }).toInt() > 60000);
    const CliResult shown = run(QStringLiteral("show lock:s --json"));
    QCOMPARE(shown.json().value(QLatin1StringView("state")).toString(), QStringLiteral("held"));
    QCOMPARE(shown.json().value(QLatin1StringView("node")).toString(),
        QStringLiteral("127.0.0.1:%1").arg(m_sentinels->servers().server(0).port()));
    QCOMPARE(run(QStringLiteral("release lock:s --token ") + token).status, 0);
    QCOMPARE(ask(0, { "EXISTS", "lock:s" }), QByteArray("0"));

    ask(0, { "SET", "lock:theirs", "their-token", "PX", "60000" });
    QCOMPARE(run(QStringLiteral("force-release lock:theirs --expect-token other --reason r --yes")).status, 1);
    const CliResult ended
        = run(QStringLiteral("force-release lock:theirs --expect-token their-token --reason r --yes --json"));
    QVERIFY2(ended.status == 0, ended.err.constData());
    QCOMPARE(ask(0, { "EXISTS", "lock:theirs" }), QByteArray("0"));
    const int id = ended.json()[QStringLiteral("results")][0][QStringLiteral("audit_id")].toInt();
    QVERIFY(id > 0);
    const CliResult back = run(QStringLiteral("restore %1 --yes").arg(id));
    QVERIFY2(back.status == 0, back.err.constData());
    QCOMPARE(ask(0, { "GET", "lock:theirs" }), QByteArray("their-token"));
}

void CliSentinelTest::aFailoverIsFollowed()
{
    const CliResult taken = run(QStringLiteral("acquire lock:stays --ttl 120s --token mine"));
    QVERIFY2(taken.status == 0, taken.err.constData());
    QTRY_VERIFY_WITH_TIMEOUT(isOnReplica("lock:stays"), patience);
    failOver();
    if (QTest::currentTestFailed())
        return;
    // The new master has what was replicated: it is still taken, and its holder's to extend and give back.
    QCOMPARE(run(QStringLiteral("acquire lock:stays --timeout 20000")).status, 1);
    QCOMPARE(run(QStringLiteral("extend lock:stays --ttl 60s --token mine")).status, 0);
    const CliResult fresh = run(QStringLiteral("acquire lock:new --ttl 60s --json"));
    QVERIFY2(fresh.status == 0, fresh.err.constData());
    QTRY_COMPARE_WITH_TIMEOUT(
        ask(1, { "GET", "lock:new" }), fresh.json().value(QLatin1StringView("token")).toString().toLatin1(), patience);
    QCOMPARE(run(QStringLiteral("force-release lock:new --any-token --reason r --yes")).status, 0);
    QCOMPARE(ask(1, { "EXISTS", "lock:new" }), QByteArray("0"));
    QCOMPARE(run(QStringLiteral("release lock:stays --token mine")).status, 0);
    QCOMPARE(ask(1, { "EXISTS", "lock:stays" }), QByteArray("0"));
}

void CliSentinelTest::whatWasEndedComesBackAfterAFailover()
{
    ask(0, { "SET", "lock:theirs", "their-token", "PX", "600000" });
    QTRY_VERIFY(isOnReplica("lock:theirs"));
    const CliResult ended = run(QStringLiteral("force-release lock:theirs --any-token --reason r --yes --json"));
    QVERIFY2(ended.status == 0, ended.err.constData());
    const int id = ended.json()[QStringLiteral("results")][0][QStringLiteral("audit_id")].toInt();
    QTRY_VERIFY(!isOnReplica("lock:theirs")); // or the failover would bring the lock back by itself
    failOver();
    if (QTest::currentTestFailed())
        return;
    const CliResult back = run(QStringLiteral("restore %1 --yes").arg(id));
    QVERIFY2(back.status == 0, back.err.constData());
    QCOMPARE(ask(1, { "GET", "lock:theirs" }), QByteArray("their-token"));
    // Not so where somebody is connected to another server.
    const QString other = QStringLiteral("restore %1 --yes --uri ").arg(id) + m_cli->uri();
    QCOMPARE(run(other).status, 2);
}

void CliSentinelTest::scansOnTheReplica()
{
    ask(0, { "SET", "lock:s", "t1", "PX", "600000" });
    QTRY_VERIFY_WITH_TIMEOUT(isOnReplica("lock:s"), patience);
    const QString uri = m_cli->environment().value(QStringLiteral("LOCKSCOPE_URI")) + QStringLiteral("&scan=replica");
    m_cli->setEnvironment(QStringLiteral("LOCKSCOPE_URI"), uri);
    const QString replica = QStringLiteral("127.0.0.1:%1").arg(m_sentinels->servers().server(1).port());
    const CliResult listed = run(QStringLiteral("list --json"));
    QVERIFY2(listed.status == 0, listed.err.constData());
    const QJsonObject document = listed.json();
    QCOMPARE(document[QStringLiteral("locks")].toArray().size(), 1);
    const QJsonObject server = document[QStringLiteral("server")].toObject();
    QCOMPARE(server[QStringLiteral("role")].toString(), QStringLiteral("master"));
    for (const QJsonObject& scan : { server[QStringLiteral("scan")].toObject(),
             server[QStringLiteral("node_states")][0][QStringLiteral("scan")].toObject() }) {
        QCOMPARE(scan[QStringLiteral("wanted")].toString(), QStringLiteral("replica"));
        QCOMPARE(scan[QStringLiteral("replica")].toString(), replica);
        QVERIFY(scan[QStringLiteral("lag_bytes")].isDouble());
        QVERIFY(scan[QStringLiteral("lag_s")].isDouble());
        QVERIFY(scan[QStringLiteral("why_master")].isNull());
    }
    const QByteArray onReplica = "replica " + replica.toLatin1();
    const CliResult shown = run(QStringLiteral("list"));
    QVERIFY2(shown.err.contains(onReplica), shown.err.constData());
    const auto watch = m_cli->startWithProgress({ QStringLiteral("watch") });
    QVERIFY(CliFixture::waitUntilWatching(*watch));
    watch->terminate();
    const CliResult watched = CliFixture::finish(*watch);
    QVERIFY2(watched.err.contains(onReplica), watched.err.constData());
    QVERIFY(!ask(0, { "INFO", "commandstats" }).contains("cmdstat_scan"));
    // Without it the master bears the list, and says why.
    killServer(1);
    QTRY_VERIFY_WITH_TIMEOUT(!ask(0, { "INFO", "replication" }).contains("state=online"), patience);
    const CliResult alone = run(QStringLiteral("list"));
    QVERIFY2(alone.status == 0 && alone.err.contains("MASTER: "), alone.err.constData());
    QVERIFY(alone.out.contains("lock:s"));
}

/// While a command runs that ends when it has read a line.
std::unique_ptr<QProcess> CliSentinelTest::holdLock()
{
    auto process = m_cli->start({ QStringLiteral("acquire"), QStringLiteral("lock:held"), QStringLiteral("--ttl"),
        QStringLiteral("60s"), QStringLiteral("--"), QStringLiteral("sh"), QStringLiteral("-c"),
        QStringLiteral("echo ready; read line; exit 7") });
    const bool holds
        = QTest::qWaitFor([&] { return process->bytesAvailable() >= 6 && isOnReplica("lock:held"); }, patience);
    return holds ? std::move(process) : nullptr;
}

void CliSentinelTest::aReleaseWithinAFailoverReachesTheNewMaster()
{
    const auto process = holdLock();
    QVERIFY(process);
    killServer(0);
    process->write("\n");
    const CliResult result = CliFixture::finish(*process);
    QVERIFY2(result.status == 7 && result.err.isEmpty(), result.err.constData());
    awaitNewMaster();
    QCOMPARE(ask(1, { "EXISTS", "lock:held" }), QByteArray("0"));
}

/// So that no answer is lost on the way: that would be another story.
void CliSentinelTest::killMasterBetweenCommandsOf(const QProcess& process)
{
    ::kill(pid_t(process.processId()), SIGSTOP);
    siginfo_t stopped;
    QCOMPARE(::waitid(P_PID, id_t(process.processId()), &stopped, WSTOPPED | WNOWAIT), 0);
    // What had come by then is done before the second answer.
    ask(0, { "PING" });
    ask(0, { "PING" });
    m_sentinels->servers().server(0).kill();
    ::kill(pid_t(process.processId()), SIGCONT);
    setDownAfter(quickDownAfterMs);
}

void CliSentinelTest::aFailoverDuringABatchLosesNoRelease()
{
    for (int i = 0; i < 10; ++i)
        ask(0, { "SET", "lock:" + QByteArray::number(i), "web-1:4711" });
    QTRY_VERIFY_WITH_TIMEOUT(isOnReplica("lock:9"), patience);
    const auto process = m_cli->start(
        QStringLiteral("force-release --match lock:* --rate 1 --yes --json --reason test --watch-after 0").split(u' '));
    QTRY_COMPARE_WITH_TIMEOUT(ask(1, { "EXISTS", "lock:1" }), QByteArray("0"), patience);
    // On a busy machine, a failover can be aborted or outlast the batch, so the batch is suspended meanwhile.
    ::kill(pid_t(process->processId()), SIGSTOP);
    m_sentinels->ask(1, "SENTINEL SET mymaster failover-timeout 30000");
    const QByteArray port = QByteArray::number(m_sentinels->servers().server(1).port());
    const auto failOverOnce = [&] {
        if (m_sentinels->ask(1, "SENTINEL GET-MASTER-ADDR-BY-NAME mymaster").contains(port))
            return true;
        m_sentinels->ask(1, "SENTINEL FAILOVER mymaster"); // refused while a failover is in progress
        return false;
    };
    const bool isPromoted = QTest::qWaitFor(failOverOnce, 2 * patience);
    ::kill(pid_t(process->processId()), SIGCONT);
    QVERIFY(isPromoted);
    const CliResult result = CliFixture::finish(*process);
    // A batch that learns of the new master before its next release has nothing to report. Sentinel also closes the
    // connections of the old master, which can lose the reply to a release.
    const bool isDoubtReported = result.out.contains("failover") || result.out.contains(R"("outcome_unknown")");
    QVERIFY2((result.status != 0) == isDoubtReported, result.out.constData());
    awaitNewMaster();
    const QJsonArray locks = result.json()[u"results"].toArray();
    QVERIFY(locks.size() >= 2);
    for (const QJsonValue& lock : locks) {
        if (lock[u"outcome"].toString() == u"released")
            QCOMPARE(ask(1, { "EXISTS", lock[u"key"].toString().toUtf8() }), QByteArray("0"));
    }
}

void CliSentinelTest::aReleaseDuringAFailoverIsReported()
{
    ask(0, { "SET", "lock:0", "web-1:4711" });
    // The replica refuses its promotion, so the failover is still in progress when the master confirms the release.
    ask(1, { "ACL", "SETUSER", "default", "-slaveof", "-replicaof" });
    m_sentinels->ask(1, "SENTINEL SET mymaster failover-timeout 600000");
    const auto isFailingOver = [this] {
        m_sentinels->ask(1, "SENTINEL FAILOVER mymaster"); // refused while a failover is in progress
        return m_sentinels->ask(1, "SENTINEL MASTER mymaster").contains("failover_in_progress");
    };
    QVERIFY(QTest::qWaitFor(isFailingOver, patience));
    const CliResult result
        = run(QStringLiteral("force-release lock:0 --expect-token web-1:4711 --yes --json --reason test"));
    QVERIFY2(result.status != 0 && result.out.contains("failover"), QByteArray(result.out + result.err).constData());
}

void CliSentinelTest::anAcquireWaitsThroughAFailover()
{
    ask(0, { "SET", "lock:busy", "theirs", "PX", "600000" });
    QTRY_VERIFY_WITH_TIMEOUT(isOnReplica("lock:busy"), patience);
    ask(0, { "CONFIG", "RESETSTAT" });
    const auto process = m_cli->start({ QStringLiteral("acquire"), QStringLiteral("lock:busy"),
        QStringLiteral("--token"), QStringLiteral("mine"), QStringLiteral("--wait"), QStringLiteral("60000") });
    QTRY_VERIFY_WITH_TIMEOUT(ask(0, { "INFO", "commandstats" }).contains("cmdstat_set:"), patience);
    killMasterBetweenCommandsOf(*process);
    awaitNewMaster();
    if (QTest::currentTestFailed())
        return;
    QCOMPARE(process->state(), QProcess::Running);
    ask(1, { "DEL", "lock:busy" });
    const CliResult result = CliFixture::finish(*process);
    QVERIFY2(result.status == 0, result.err.constData());
    QCOMPARE(ask(1, { "GET", "lock:busy" }), QByteArray("mine"));
}

void CliSentinelTest::aCommandHoldsItsLockThroughAFailover()
{
    const auto process = holdLock();
    QVERIFY(process);
    failOver();
    if (QTest::currentTestFailed())
        return;
    QCOMPARE(process->state(), QProcess::Running);
    process->write("\n");
    const CliResult result = CliFixture::finish(*process);
    QVERIFY2(result.status == 7, result.err.constData());
    // Released on the master of now.
    QCOMPARE(ask(1, { "EXISTS", "lock:held" }), QByteArray("0"));
}

void CliSentinelTest::aMasterSavedAsProductionStaysSo()
{
    m_cli->setEnvironment(QStringLiteral("XDG_CONFIG_HOME"), m_cli->path(QStringLiteral("config")));
    const QString master = m_sentinels->servers().server(0).tcpSpec().endpoint().text();
    QCOMPARE(run(QStringLiteral("connections add orders --environment production --uri redis://") + master).status, 0);
    ask(0, { "SET", "lock:a", "web-1:11" });

    const QString force = QStringLiteral("force-release lock:a --any-token --reason r --yes --watch-after 0");
    for (const QString& command : { force, QStringLiteral("release lock:a --token web-1:11") }) {
        const CliResult refused = run(command);
        QVERIFY2(refused.status == 3 && refused.err.contains("'orders'"), refused.err.constData());
    }
    const QString sentinel = m_cli->environment().value(QStringLiteral("LOCKSCOPE_URI"));
    for (const char* command : { "stress --duration 100ms --no-checks", "acquire lock:b", "ask lock:a",
             "watch --duration 1s --enable-notifications" })
        QVERIFY2(
            run(QString::fromLatin1(command) + QStringLiteral(" --uri ") + sentinel).err.contains("'orders'"), command);
    QCOMPARE(run(force + QStringLiteral(" --arm")).status, 0);
}

void CliSentinelTest::aSavedSentinelProtectsItsServers()
{
    m_cli->setEnvironment(QStringLiteral("XDG_CONFIG_HOME"), m_cli->path(QStringLiteral("config")));
    const QString sentinel = m_cli->environment().value(QStringLiteral("LOCKSCOPE_URI"));
    QCOMPARE(run(QStringLiteral("connections add orders --environment production --uri ") + sentinel).status, 0);

    for (const int server : { 0, 1 }) {
        const QString address = m_sentinels->servers().server(server).tcpSpec().endpoint().text();
        const CliResult refused = run(QStringLiteral("acquire lock:b --uri redis://") + address);
        QVERIFY2(refused.status == 3 && refused.err.contains("'orders'"), refused.err.constData());
    }
}

void CliSentinelTest::aSentinelSavedByAPlainAddressProtectsItsMaster()
{
    m_cli->setEnvironment(QStringLiteral("XDG_CONFIG_HOME"), m_cli->path(QStringLiteral("config")));
    const QString save = QStringLiteral("connections add orders --environment production --uri redis://127.0.0.1:%1");
    QCOMPARE(run(save.arg(m_sentinels->sentinelPort(1))).status, 0);

    const QString master = m_sentinels->servers().server(0).tcpSpec().endpoint().text();
    const CliResult refused = run(QStringLiteral("acquire lock:b --uri redis://") + master);
    QVERIFY2(refused.status == 3 && refused.err.contains("'orders'"), refused.err.constData());
}

QTEST_GUILESS_MAIN(CliSentinelTest)
#include "tst_clisentinel.moc"
