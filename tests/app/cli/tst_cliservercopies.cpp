// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/clusterfixture.h"
#include "support/sentinelfixture.h"
#include "support/tcpproxy.h"
#include "support/testfiles.h"

#include <QJsonArray>
#include <QTest>

using namespace lockscope;
using namespace Qt::StringLiterals;

namespace {

constexpr int copyPatienceMs = 60'000;
constexpr const char* stuckKey = "lock:cron:report";
constexpr const char* releasedKey = "lock:orders";
constexpr const char* copiedToken = "8c1c2d1e9a7b4c38b1d6e4f2a9c07722";

[[nodiscard]] bool waitForInfo(GroupFixture& servers, int index, const QByteArray& text)
{
    return QTest::qWaitFor([&] { return servers.run(index, { "INFO" }).text.contains(text); }, copyPatienceMs);
}

[[nodiscard]] bool waitUntilReplicated(GroupFixture& servers, int replica)
{
    const QByteArray mark = QByteArray::number(servers.run(0, { "INCR", "stock" }).number);
    const auto hasMark = [&] {
        servers.run(replica, { "READONLY" }); // for a node of a cluster
        return servers.run(replica, { "GET", "stock" }).text == mark;
    };
    return QTest::qWaitFor(hasMark, copyPatienceMs);
}

/// Server 0 is the original. It sends no pings, so its offset moves only when a test writes.
class CopiedServers : public GroupFixture {
public:
    CopiedServers()
        : GroupFixture(1,
            { .tcp = true, .arguments = u"--repl-diskless-sync-delay 0 --repl-ping-replica-period 3600"_s.split(u' ') })
    {
    }

    [[nodiscard]] int last() const { return serverCount() - 1; }
    [[nodiscard]] QString uri(int index) { return u"unix://" + server(index).socketPath(); }

    [[nodiscard]] bool addReplica()
    {
        addServer();
        run(last(), { "REPLICAOF", "127.0.0.1", QByteArray::number(server(0).port()) });
        return waitForInfo(*this, last(), "link_status:up");
    }

    [[nodiscard]] bool promoteLast()
    {
        if (!waitUntilReplicated(*this, last()))
            return false;
        run(last(), { "REPLICAOF", "NO", "ONE" });
        return waitForInfo(*this, 0, "connected_slaves:" + QByteArray::number(last() - 1));
    }

    [[nodiscard]] bool addCopy(bool isBackup)
    {
        if (!isBackup)
            return addReplica() && promoteLast();

        const auto setting = [this](const QByteArray& name) {
            return QString::fromUtf8(run(0, { "CONFIG", "GET", name }).items.value(1).text);
        };
        if (!QTest::qWaitFor([this] { return run(0, { "SAVE" }).text == "OK"; }, copyPatienceMs))
            return false;
        addServer({ .arguments = { u"--dir"_s, setting("dir"), u"--dbfilename"_s, setting("dbfilename") } });
        return waitForInfo(*this, last(), "\nloading:0");
    }
};

void holdSinceYesterday(GroupFixture& servers)
{
    servers.run(0, { "SET", stuckKey, copiedToken });
    const QByteArray value = servers.run(0, { "DUMP", stuckKey }).text;
    servers.run(0, { "RESTORE", stuckKey, "0", value, "REPLACE", "IDLETIME", "108100" });
}

void addCopyRows()
{
    QTest::addColumn<bool>("isBackup");
    QTest::addColumn<bool>("hasReplica");
    QTest::newRow("backup") << true << true;
    QTest::newRow("only replica detached") << false << false;
    QTest::newRow("second replica detached") << false << true;
}

} // namespace

/// A copy of a server shares no alerts, memory or undo with its original, but the new master after a failover does.
class CliServerCopiesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void undoRefusesAnEarlierCopy_data() { addCopyRows(); }
    void undoRefusesAnEarlierCopy() { verifyUndoIsRefused(true); }
    void undoRefusesALaterCopy_data() { addCopyRows(); }
    void undoRefusesALaterCopy() { verifyUndoIsRefused(false); }
    void aCopyHasItsOwnProblems_data() { addCopyRows(); }
    void aCopyHasItsOwnProblems();
    void aHoldInABackupProvesNoRestart();
    void aCopyPages_data() { addCopyRows(); }
    void aCopyPages();
    void aProvenFailoverKeepsHistoryAndUndo();
    void aSentinelFailoverKeepsHistoryAndUndo();
    void aClusterFailoverKeepsHistoryAndUndo();

private:
    void useUri(const QString& uri) { m_cli->setEnvironment(u"LOCKSCOPE_URI"_s, uri); }
    CliResult run(const QString& line) { return m_cli->run(line.split(u' ')); }
    [[nodiscard]] QByteArray diagnosis() { return run(u"diagnose --no-trace --duration 1s --verbose"_s).out; }
    [[nodiscard]] bool diagnoseStuckLock();
    [[nodiscard]] bool release();
    void verifyUndoIsRefused(bool isCopiedFirst);
    void verifyHistoryAndUndo(GroupFixture& servers);

    std::unique_ptr<CliFixture> m_cli;
    QString m_undo; // the command that undoes release()
};

void CliServerCopiesTest::init()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_cli->setEnvironment(u"XDG_CONFIG_HOME"_s, m_cli->path(u"config"_s));
}

bool CliServerCopiesTest::diagnoseStuckLock()
{
    return run(u"diagnose --no-trace --duration 5s"_s).out.contains("Abandoned");
}

bool CliServerCopiesTest::release()
{
    const CliResult result = run(u"force-release lock:orders --any-token --reason test --yes --json"_s);
    const QJsonObject json = result.json();
    m_undo = u"restore %1 --yes"_s.arg(json[u"results"][0][u"audit_id"].toInt());
    return result.status == 0;
}

void CliServerCopiesTest::verifyUndoIsRefused(bool isCopiedFirst)
{
    QFETCH(bool, isBackup);
    QFETCH(bool, hasReplica);
    CopiedServers servers;
    TcpProxy port(servers.server(0).socketPath());
    useUri(port.spec().redactedUri());
    QVERIFY(!hasReplica || servers.addReplica());

    servers.run(0, { "SET", releasedKey, copiedToken, "EX", "3600" });
    QVERIFY(isCopiedFirst ? servers.addCopy(isBackup) && release() : release() && servers.addCopy(isBackup));
    servers.run(servers.last(), { "DEL", releasedKey });

    port.setServer(servers.server(servers.last()).socketPath());
    QVERIFY(run(m_undo).err.contains("--on-other-server"));
    QCOMPARE(servers.run(servers.last(), { "EXISTS", releasedKey }).number, 0);
    QCOMPARE(run(m_undo + u" --on-other-server").status, 0);
}

void CliServerCopiesTest::aCopyHasItsOwnProblems()
{
    QFETCH(bool, isBackup);
    QFETCH(bool, hasReplica);
    CopiedServers servers;
    QVERIFY(!hasReplica || servers.addReplica());
    QVERIFY(servers.addCopy(isBackup));

    useUri(servers.uri(0));
    holdSinceYesterday(servers);
    const auto recorder = m_cli->start({ u"record"_s });
    QTRY_VERIFY_WITH_TIMEOUT(run(u"history --incidents"_s).out.contains(stuckKey), copyPatienceMs);
    QVERIFY(diagnosis().contains(stuckKey));

    useUri(servers.uri(servers.last()));
    const QByteArray ofCopy = diagnosis() + run(u"history"_s).out + run(u"history --incidents"_s).out;
    recorder->terminate();
    std::ignore = CliFixture::finish(*recorder);
    QVERIFY2(!ofCopy.contains(stuckKey), ofCopy.constData());
}

void CliServerCopiesTest::aHoldInABackupProvesNoRestart()
{
    CopiedServers servers;
    QVERIFY(servers.addReplica());
    useUri(servers.uri(0));
    holdSinceYesterday(servers);
    QVERIFY(diagnoseStuckLock());

    QVERIFY(servers.addCopy(true));
    useUri(servers.uri(servers.last()));
    QVERIFY(run(u"list"_s).out.contains(stuckKey));
    QVERIFY(!run(u"history --incidents"_s).out.contains(stuckKey));
}

void CliServerCopiesTest::aCopyPages()
{
    QFETCH(bool, isBackup);
    QFETCH(bool, hasReplica);
    CopiedServers servers;
    QVERIFY(!hasReplica || servers.addReplica());
    QVERIFY(servers.addCopy(isBackup));

    const QString rules = m_cli->path(u"alerts.conf"_s);
    const QString told = m_cli->path(u"told"_s);
    QVERIFY(writeFile(rules, "[rule cron]\nfilter = lock:cron:*\n[hook file]\ncommand = tee -a " + told.toUtf8()));

    std::vector<std::unique_ptr<QProcess>> recorders;
    for (const int server : { 0, servers.last() }) {
        const QByteArray key = "lock:cron:" + QByteArray::number(server);
        useUri(servers.uri(server));
        servers.run(server, { "SET", key, copiedToken, "EX", "3600" });
        recorders.push_back(m_cli->start({ u"record"_s, u"--alerts"_s, u"--rules"_s, rules }));
        QTRY_VERIFY_WITH_TIMEOUT(fileContents(told).contains(key), copyPatienceMs);
    }

    for (const auto& recorder : recorders) {
        recorder->terminate();
        QVERIFY(!CliFixture::finish(*recorder).err.contains("runs the hooks"));
    }
}

/// Server 1 is the new master. The stuck lock is deleted first, so that no surviving hold links the two servers.
void CliServerCopiesTest::verifyHistoryAndUndo(GroupFixture& servers)
{
    QVERIFY(waitForInfo(servers, 1, "role:master"));
    QTRY_COMPARE_WITH_TIMEOUT(servers.run(1, { "DEL", stuckKey }).type, ':', copyPatienceMs);

    const QByteArray history = run(u"history --incidents"_s).out.simplified();
    QVERIFY2(history.contains(stuckKey) && history.contains("before a restart or failover"), history.constData());
    QVERIFY(diagnosis().contains(stuckKey));

    const CliResult undone = run(m_undo);
    QVERIFY2(undone.status == 0, undone.err.constData());
    QCOMPARE(servers.run(1, { "GET", releasedKey }).text, copiedToken);
}

void CliServerCopiesTest::aProvenFailoverKeepsHistoryAndUndo()
{
    CopiedServers servers;
    TcpProxy port(servers.server(0).socketPath());
    useUri(port.spec().redactedUri());
    QVERIFY(servers.addReplica());
    holdSinceYesterday(servers);
    QVERIFY(diagnoseStuckLock());
    servers.run(0, { "SET", releasedKey, copiedToken, "EX", "3600" });
    QVERIFY(release());

    QVERIFY(servers.promoteLast());
    servers.server(0).kill();
    port.setServer(servers.server(1).socketPath());
    verifyHistoryAndUndo(servers);
}

void CliServerCopiesTest::aSentinelFailoverKeepsHistoryAndUndo()
{
    SentinelFixture sentinels;
    QVERIFY(sentinels.waitUntilSettled());
    GroupFixture& servers = sentinels.servers();
    useUri(sentinels.spec().redactedUri());
    holdSinceYesterday(servers);
    QVERIFY(diagnoseStuckLock());
    servers.run(0, { "SET", releasedKey, copiedToken, "EX", "3600" });
    QVERIFY(release());
    QVERIFY(waitUntilReplicated(servers, 1));

    servers.server(0).kill();
    const QByteArray port = QByteArray::number(servers.server(1).port());
    for (const int sentinel : { 0, 1, 2 }) {
        QTRY_VERIFY_WITH_TIMEOUT(
            sentinels.ask(sentinel, "SENTINEL GET-MASTER-ADDR-BY-NAME mymaster").contains(port), copyPatienceMs);
    }
    verifyHistoryAndUndo(servers);
}

/// The cluster has one master, and its replica misses the last writes. Only the cluster can confirm this failover.
void CliServerCopiesTest::aClusterFailoverKeepsHistoryAndUndo()
{
    ClusterFixture cluster(1, true);
    QVERIFY(cluster.waitUntilOk());
    GroupFixture& servers = cluster.servers();
    useUri(cluster.spec().redactedUri());
    QVERIFY(waitUntilReplicated(servers, 1));
    servers.run(0, { "ACL", "SETUSER", "default", "-psync", "-sync" });
    servers.run(0, { "CLIENT", "KILL", "TYPE", "replica" });

    holdSinceYesterday(servers);
    QVERIFY(diagnoseStuckLock());
    servers.run(0, { "SET", releasedKey, copiedToken, "EX", "3600" });
    QVERIFY(release());

    servers.server(0).kill();
    servers.run(1, { "CLUSTER", "FAILOVER", "TAKEOVER" });
    verifyHistoryAndUndo(servers);
}

QTEST_GUILESS_MAIN(CliServerCopiesTest)
#include "tst_cliservercopies.moc"
