// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/clusterfixture.h"
#include "support/messagetexts.h"
#include "support/sentinelfixture.h"
#include "support/testsupport.h"

#include <QJsonArray>

using namespace lockscope;

/// What the program says of a server that is ill, or is another one than was meant: an operator acts on it.
class CliIllServerTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void init();
    void fullMemoryIsSeriousAndTold();
    void aFailingSaveNamesTheWayOut();
    void aRefusedReleaseSaysWhatNext();
    void pausedWritesAreFoundByTheDoctor();
    void acquireWaitsWhileTheServerLoads();
    void aReplicaWithoutDataKnowsNothingOfALock();
    void aReplicaOfAReplicaNamesWhoTakesWrites();
    void aReplicaWithoutItsMasterIsOld();
    void whoMayNotAskInfoIsToldOfAReplicaAllTheSame();
    void aDemotedMasterReleasesNothing();
    void aRestartWithoutDataReleasesNothing();
    void aKeySpaceThatCannotBeWalkedIsNoEmptyOne();
    void withoutScriptsTheCommandIsNamed();
    void oneNodeLeadsToTheWholeCluster();
    void oneNodeThatIsMeantAloneIsNoWholeCluster();
    void aNodeWhoseNeighboursAreOutOfReachIsShownAlone();
    void aClusterOfOneNodeIsWhole();
    void aToldAddressOutOfReachIsExplained();
    void aSentinelLeadsToItsMaster();
    void aSentinelOfSeveralMastersNamesThem();
    void aQuietWatchEndsWithItsReader();

private:
    using Server = std::unique_ptr<SandboxServer>;
    [[nodiscard]] static Server started(const QStringList& arguments = {});
    [[nodiscard]] static QString uriOf(const SandboxServer& server)
    {
        return QStringLiteral("redis://127.0.0.1:%1").arg(server.port());
    }
    [[nodiscard]] static QByteArray placeOf(const SandboxServer& server)
    {
        return "127.0.0.1:" + QByteArray::number(server.port());
    }
    static BlockingClient::Answer ask(const SandboxServer& server, const QList<QByteArray>& words)
    {
        return BlockingClient(server.socketPath()).run(words);
    }
    [[nodiscard]] CliResult run(const QString& uri, const QString& words);
    /// Names of the troubles that `list --json` tells.
    [[nodiscard]] QStringList troublesAt(const QString& uri, bool* isComplete);

    std::unique_ptr<CliFixture> m_cli;
};

void CliIllServerTest::init() { m_cli = std::make_unique<CliFixture>(cliPath()); }

CliIllServerTest::Server CliIllServerTest::started(const QStringList& arguments)
{
    SandboxServer::Options options;
    options.tcp = true;
    options.arguments = arguments;
    Result<Server> server = SandboxServer::start(options);
    return server ? std::move(*server) : nullptr;
}

CliResult CliIllServerTest::run(const QString& uri, const QString& words)
{
    return m_cli->run(QStringList { QStringLiteral("--uri"), uri } + words.split(QLatin1Char(' ')));
}

QStringList CliIllServerTest::troublesAt(const QString& uri, bool* isComplete)
{
    const QJsonObject server
        = run(uri, QStringLiteral("list --json")).json().value(QLatin1StringView("server")).toObject();
    *isComplete = server.value(QLatin1StringView("complete")).toBool(true);
    QStringList names;
    for (const QJsonValue trouble : server.value(QLatin1StringView("troubles")).toArray())
        names += trouble[QLatin1StringView("trouble")].toString();
    return names;
}

void CliIllServerTest::fullMemoryIsSeriousAndTold()
{
    m_cli->ask({ "CONFIG", "SET", "maxmemory", "500000" });
    QVERIFY(m_cli->ask({ "SET", "lock:a", "t", "NX" }).startsWith("OOM"));
    const CliResult doctor = run(m_cli->uri(), QStringLiteral("doctor --json"));
    QCOMPARE(doctor.status, 5);
    QJsonObject finding;
    for (const QJsonValue found : doctor.json().value(QLatin1StringView("findings")).toArray()) {
        if (found[QLatin1StringView("check")] == QLatin1StringView("eviction"))
            finding = found.toObject();
    }
    QCOMPARE(finding.value(QLatin1StringView("severity")).toString(), QStringLiteral("serious"));
    const QString command = finding.value(QLatin1StringView("commands")).toArray().first().toString();
    QVERIFY2(command.startsWith(QStringLiteral("CONFIG SET maxmemory ")), qPrintable(command));
    QVERIFY(command.section(QLatin1Char(' '), -1).toLongLong() > 1'000'000);
    // Also who only looks is warned, before he tries to take one.
    QVERIFY(run(m_cli->uri(), QStringLiteral("list")).err.contains(textOfTrouble(Trouble::OutOfMemory)));
}

void CliIllServerTest::aFailingSaveNamesTheWayOut()
{
    // Not by CONFIG SET: newer servers protect `dir`.
    QTemporaryDir folder;
    const Server server
        = started({ QStringLiteral("--dir"), folder.path(), QStringLiteral("--save"), QStringLiteral("3600 1") });
    QVERIFY(server);
    const QString uri = uriOf(*server);
    (void)ask(*server, { "SET", "lock:a", "t", "PX", "600000" });
    QVERIFY(folder.remove());
    (void)ask(*server, { "BGSAVE" });
    QTRY_VERIFY(ask(*server, { "SET", "probe", "1" }).text.startsWith("MISCONF"));
    const QString release = QStringLiteral("force-release lock:a --any-token --reason x --yes");
    const CliResult refused = run(uri, release);
    QVERIFY2(QByteArray(refused.out + refused.err).contains("CONFIG SET stop-writes-on-bgsave-error no"),
        refused.out.constData());
    QVERIFY(run(uri, QStringLiteral("doctor")).out.contains("CONFIG SET stop-writes-on-bgsave-error no"));
    QVERIFY(run(uri, QStringLiteral("list")).err.contains(textOfTrouble(Trouble::SavingFails)));
    (void)ask(*server, { "CONFIG", "SET", "save", "" }); // else it would not end
}

void CliIllServerTest::aRefusedReleaseSaysWhatNext()
{
    m_cli->ask({ "SET", "lock:a", "t", "PX", "600000" });
    m_cli->ask({ "CONFIG", "SET", "min-replicas-to-write", "1" });
    const QString release = QStringLiteral("force-release lock:a --any-token --reason x --yes");
    const CliResult json = run(m_cli->uri(), release + QStringLiteral(" --json"));
    const QJsonValue error = json.json().value(QLatin1StringView("results"))[0][QLatin1StringView("error")];
    const QString hint = error[QLatin1StringView("hint")].toString();
    QVERIFY2(hint.contains(QStringLiteral("CONFIG SET min-replicas-to-write 0")), qPrintable(hint));
    QCOMPARE(error[QLatin1StringView("trouble")].toString(), QStringLiteral("too_few_replicas"));
    const CliResult text = run(m_cli->uri(), release);
    QVERIFY2(QByteArray(text.out + text.err).contains(hint.toUtf8()), text.out.constData());
}

void CliIllServerTest::pausedWritesAreFoundByTheDoctor()
{
    m_cli->ask({ "CLIENT", "PAUSE", "60000", "WRITE" });
    const CliResult doctor = run(m_cli->uri(), QStringLiteral("doctor --quiet --timeout 1500"));
    m_cli->ask({ "CLIENT", "UNPAUSE" });
    QCOMPARE(doctor.status, 5);
    QVERIFY2(doctor.out.toLower().contains(textOfTrouble(Trouble::WritesPaused).toLower()), doctor.out.constData());
    QVERIFY(!doctor.out.contains("may have run") && !doctor.err.contains("may have run"));
}

void CliIllServerTest::acquireWaitsWhileTheServerLoads()
{
    m_cli->ask({ "DEBUG", "POPULATE", "60000", "k", "10" }); // a minute and a half, unless the delay is lifted
    m_cli->ask({ "CONFIG", "SET", "key-load-delay", "1500" });
    m_cli->ask({ "CONFIG", "SET", "loading-process-events-interval-bytes", "1024" });
    BlockingClient loader(m_cli->server().socketPath());
    loader.queue({ "DEBUG", "RELOAD" });
    loader.flush();
    QTRY_VERIFY(m_cli->ask({ "PING" }).startsWith("LOADING"));
    const CliResult atOnce = run(m_cli->uri(), QStringLiteral("acquire lock:job"));
    QCOMPARE(atOnce.status, 3);
    QVERIFY2(atOnce.err.contains("--wait"), atOnce.err.constData());
    const auto refusals = [this] { return m_cli->ask({ "INFO", "errorstats" }); };
    const QByteArray before = refusals();
    const auto waits = m_cli->start(
        { QStringLiteral("acquire"), QStringLiteral("lock:job"), QStringLiteral("--wait"), QStringLiteral("60000") });
    QTRY_VERIFY_WITH_TIMEOUT(refusals() != before, 20'000);
    m_cli->ask({ "CONFIG", "SET", "key-load-delay", "0" });
    const CliResult waited = CliFixture::finish(*waits);
    QVERIFY2(waited.status == 0, waited.err.constData());
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:job" }), QByteArray("1"));
}

void CliIllServerTest::aReplicaWithoutDataKnowsNothingOfALock()
{
    const Server master = started({ QStringLiteral("--repl-diskless-sync"), QStringLiteral("yes"),
        QStringLiteral("--repl-diskless-sync-delay"), QStringLiteral("600") });
    QVERIFY(master);
    const Server replica
        = started({ QStringLiteral("--replicaof"), QStringLiteral("127.0.0.1"), QString::number(master->port()) });
    QVERIFY(replica);
    QCOMPARE(ask(*master, { "SET", "lock:a", "t", "PX", "600000" }).text, QByteArray("OK"));
    const CliResult show = run(uriOf(*replica), QStringLiteral("show lock:a"));
    QCOMPARE(show.status, 3);
    QVERIFY2(!show.err.contains("not held"), show.err.constData());
    QVERIFY2(show.err.contains(placeOf(*master)), show.err.constData());
    const CliResult taken = run(uriOf(*replica), QStringLiteral("acquire lock:a"));
    QCOMPARE(taken.status, 3);
    QVERIFY2(taken.err.contains(textOfTrouble(Trouble::ReplicaWithoutData)), taken.err.constData());
    QVERIFY2(taken.err.contains(placeOf(*master)), taken.err.constData());
    const CliResult ended
        = run(uriOf(*replica), QStringLiteral("force-release --match lock:* --reason stuck --yes --dry-run"));
    QCOMPARE(ended.status, 3);
    QVERIFY2(ended.err.contains(textOfTrouble(Trouble::ReplicaWithoutData)), ended.err.constData());
    bool isComplete = true;
    QCOMPARE(troublesAt(uriOf(*replica), &isComplete), QStringList { QStringLiteral("replica_without_data") });
    QVERIFY(!isComplete);
    QVERIFY(run(uriOf(*replica), QStringLiteral("list")).err.contains(textOfTrouble(Trouble::ReplicaWithoutData)));
}

void CliIllServerTest::aReplicaOfAReplicaNamesWhoTakesWrites()
{
    const auto replicaOf = [](const Server& above) {
        return started({ QStringLiteral("--repl-diskless-sync-delay"), QStringLiteral("0"),
            QStringLiteral("--replicaof"), QStringLiteral("127.0.0.1"), QString::number(above->port()) });
    };
    const Server master = started({ QStringLiteral("--repl-diskless-sync-delay"), QStringLiteral("0") });
    QVERIFY(master);
    const Server middle = replicaOf(master);
    QVERIFY(middle);
    const Server last = replicaOf(middle);
    QVERIFY(last);
    QTRY_VERIFY_WITH_TIMEOUT(ask(*last, { "INFO", "replication" }).text.contains("master_link_status:up"), 30'000);
    const CliResult taken = run(uriOf(*last), QStringLiteral("acquire lock:a"));
    QCOMPARE(taken.status, 3);
    QVERIFY2(statesFacts(taken.err, { "master", placeOf(*master).constData() }), taken.err.constData());
}

void CliIllServerTest::aReplicaWithoutItsMasterIsOld()
{
    const Server master = started({ QStringLiteral("--repl-diskless-sync-delay"), QStringLiteral("0") });
    QVERIFY(master);
    const Server replica
        = started({ QStringLiteral("--replicaof"), QStringLiteral("127.0.0.1"), QString::number(master->port()) });
    QVERIFY(replica);
    (void)ask(*master, { "SET", "lock:a", "t", "PX", "600000" });
    QTRY_COMPARE_WITH_TIMEOUT(ask(*replica, { "EXISTS", "lock:a" }).number, 1, 20'000);
    bool isComplete = false;
    QCOMPARE(troublesAt(uriOf(*replica), &isComplete), QStringList { QStringLiteral("read_only_replica") });
    QVERIFY(isComplete);
    const CliResult taken = run(uriOf(*replica), QStringLiteral("acquire lock:b"));
    QCOMPARE(taken.status, 3);
    QVERIFY2(taken.err.contains(placeOf(*master)), taken.err.constData());
    master->kill();
    QTRY_VERIFY(ask(*replica, { "INFO", "replication" }).text.contains("master_link_status:down"));
    QCOMPARE(troublesAt(uriOf(*replica), &isComplete), QStringList { QStringLiteral("replica_cut_off") });
    QVERIFY(!isComplete);
}

void CliIllServerTest::whoMayNotAskInfoIsToldOfAReplicaAllTheSame()
{
    const Server master = started({ QStringLiteral("--repl-diskless-sync"), QStringLiteral("yes"),
        QStringLiteral("--repl-diskless-sync-delay"), QStringLiteral("600") });
    QVERIFY(master);
    const Server replica
        = started({ QStringLiteral("--replicaof"), QStringLiteral("127.0.0.1"), QString::number(master->port()) });
    QVERIFY(replica);
    (void)ask(*replica, { "ACL", "SETUSER", "ops", "on", ">pw", "~*", "&*", "+@all", "-@dangerous" });
    const QString uri = QStringLiteral("redis://ops:pw@127.0.0.1:%1").arg(replica->port());
    bool isComplete = true;
    QCOMPARE(troublesAt(uri, &isComplete), QStringList { QStringLiteral("replica_without_data") });
    QVERIFY(!isComplete);
    const CliResult show = run(uri, QStringLiteral("show lock:a"));
    QCOMPARE(show.status, 3);
    QVERIFY2(!show.err.contains("not held"), show.err.constData());
}

void CliIllServerTest::aDemotedMasterReleasesNothing()
{
    const Server master = started({ QStringLiteral("--repl-diskless-sync-delay"), QStringLiteral("0") });
    QVERIFY(master);
    m_cli->ask({ "SET", "lock:a", "t", "PX", "600000" });
    const auto watch = m_cli->start({ QStringLiteral("watch"), QStringLiteral("--json") });
    QByteArray out;
    const auto hasSeen = [&](const char* event) {
        out += watch->readAllStandardOutput();
        return out.contains(QByteArray(QByteArray("\"event\":\"") + event + '"'));
    };
    QTRY_VERIFY_WITH_TIMEOUT(hasSeen("found"), 10'000);
    m_cli->ask({ "REPLICAOF", "127.0.0.1", QByteArray::number(master->port()) });
    QTRY_VERIFY_WITH_TIMEOUT(hasSeen("forgotten") || hasSeen("released"), 20'000);
    QVERIFY2(!hasSeen("released"), out.constData());
    watch->terminate();
    (void)CliFixture::finish(*watch);
}

void CliIllServerTest::aRestartWithoutDataReleasesNothing()
{
    for (const char* key : { "lock:1", "lock:2", "lock:3" })
        m_cli->ask({ "SET", key, "t", "PX", "600000" });
    const auto watch = m_cli->start({ QStringLiteral("watch"), QStringLiteral("--json") });
    QByteArray out;
    const auto seen = [&](const char* event) {
        out += watch->readAllStandardOutput();
        const QByteArray text = QByteArray("\"event\":\"") + event + '"';
        return out.count(text);
    };
    QTRY_COMPARE_WITH_TIMEOUT(seen("found"), 3, 10'000);
    m_cli->server().kill();
    VERIFY_RESULT(m_cli->server().restart());
    QTRY_COMPARE_WITH_TIMEOUT(seen("forgotten"), 3, 20'000);
    QCOMPARE(seen("released"), 0);
    QByteArray err;
    const auto isTold
        = [&] { return (err += watch->readAllStandardError()).contains("the server restarted and lost "); };
    QTRY_VERIFY2_WITH_TIMEOUT(isTold(), err.constData(), 10'000);
    watch->terminate();
    (void)CliFixture::finish(*watch);
}

void CliIllServerTest::aKeySpaceThatCannotBeWalkedIsNoEmptyOne()
{
    const Server server = started({ QStringLiteral("--rename-command"), QStringLiteral("SCAN"), QString() });
    QVERIFY(server);
    (void)ask(*server, { "SET", "lock:a", "t", "PX", "600000" });
    const CliResult watch = run(uriOf(*server), QStringLiteral("watch --json --duration 2"));
    QVERIFY2(watch.status != 0, watch.err.constData());
    QVERIFY2(watch.err.contains("SCAN"), watch.err.constData());
    QCOMPARE(run(uriOf(*server), QStringLiteral("show lock:a")).status, 0); // works all the same
}

void CliIllServerTest::withoutScriptsTheCommandIsNamed()
{
    const Server server = started({ QStringLiteral("--rename-command"), QStringLiteral("EVALSHA"), QString(),
        QStringLiteral("--rename-command"), QStringLiteral("EVAL"), QString() });
    QVERIFY(server);
    const CliResult refused = run(uriOf(*server), QStringLiteral("acquire lock:a -- true"));
    QCOMPARE(refused.status, 3);
    QVERIFY2(refused.err.contains(textOfTrouble(Trouble::CommandMissing, "EVAL")), refused.err.constData());
    QVERIFY2(!refused.err.contains("ACL"), refused.err.constData());
}

void CliIllServerTest::oneNodeLeadsToTheWholeCluster()
{
    ClusterFixture cluster(3, false);
    QVERIFY(cluster.waitUntilOk());
    const SandboxServer& node = cluster.servers().server(0);
    const QByteArray whole = "redis-cluster://" + placeOf(node);
    const QByteArray key = cluster.keyOn(1, "lock:");
    const QString name = QString::fromUtf8(key);
    const CliResult taken = run(uriOf(node), QStringLiteral("acquire %1 --token t --ttl 600s").arg(name));
    QVERIFY2(taken.status == 0, taken.err.constData());
    QVERIFY2(taken.err.contains(whole), taken.err.constData());
    QCOMPARE(ask(cluster.servers().server(1), { "GET", key }).text, QByteArray("t"));
    const CliResult listed = run(uriOf(node), QStringLiteral("list --json"));
    const QJsonObject server = listed.json().value(QLatin1StringView("server")).toObject();
    QVERIFY(server.value(QLatin1StringView("complete")).toBool());
    QCOMPARE(server.value(QLatin1StringView("followed_from")).toString(), QString::fromUtf8(placeOf(node)));
    QVERIFY(listed.out.contains(key));
    QVERIFY2(listed.err.contains(whole), listed.err.constData());
    const CliResult watched = run(uriOf(node), QStringLiteral("watch --json --duration 3"));
    QCOMPARE(watched.out.count("\"event\":\"found\""), 1);
    const CliResult ended
        = run(uriOf(node), QStringLiteral("force-release %1 --expect-token t --reason x --yes").arg(name));
    QVERIFY2(ended.status == 0, ended.err.constData());
    QCOMPARE(ask(cluster.servers().server(1), { "EXISTS", key }).number, 0);
}

void CliIllServerTest::oneNodeThatIsMeantAloneIsNoWholeCluster()
{
    ClusterFixture cluster(3, false);
    QVERIFY(cluster.waitUntilOk());
    const SandboxServer& node = cluster.servers().server(0);
    const QString uri = uriOf(node) + QStringLiteral("?follow=no");
    bool isComplete = true;
    QCOMPARE(troublesAt(uri, &isComplete), QStringList { QStringLiteral("cluster_node") });
    QVERIFY(!isComplete);
    const QByteArray whole = "redis-cluster://" + placeOf(node);
    QVERIFY(run(uri, QStringLiteral("list")).err.contains(whole));
    QVERIFY(run(uri, QStringLiteral("doctor")).out.contains(whole));
    const QByteArray key = cluster.keyOn(1, "lock:");
    const CliResult refused = run(uri, QStringLiteral("acquire ") + QString::fromUtf8(key));
    QCOMPARE(refused.status, 3);
    QVERIFY2(refused.err.contains(whole), refused.err.constData());
    QCOMPARE(ask(cluster.servers().server(1), { "EXISTS", key }).number, 0);
}

/// As behind one forwarded port.
void CliIllServerTest::aNodeWhoseNeighboursAreOutOfReachIsShownAlone()
{
    ClusterFixture cluster(3, false);
    QVERIFY(cluster.waitUntilOk());
    for (int i = 0; i < 3; ++i)
        (void)ask(cluster.servers().server(i), { "CONFIG", "SET", "cluster-announce-port", "1" });
    const SandboxServer& node = cluster.servers().server(0);
    const QByteArray key = cluster.keyOn(0, "lock:");
    (void)ask(node, { "SET", key, "t", "PX", "600000" });
    QTRY_VERIFY_WITH_TIMEOUT(ask(node, { "CLUSTER", "NODES" }).text.count("127.0.0.1:1@") == 3, 20'000);
    const CliResult listed = run(uriOf(node), QStringLiteral("list"));
    QCOMPARE(listed.status, 0);
    QVERIFY2(listed.out.contains(key), listed.err.constData());
    QVERIFY2(listed.err.contains(textOfTrouble(Trouble::ClusterNode)), listed.err.constData());
}

void CliIllServerTest::aClusterOfOneNodeIsWhole()
{
    const Server server = started({ QStringLiteral("--cluster-enabled"), QStringLiteral("yes") });
    QVERIFY(server);
    (void)ask(*server, { "CLUSTER", "ADDSLOTSRANGE", "0", "16383" });
    QTRY_VERIFY_WITH_TIMEOUT(ask(*server, { "CLUSTER", "INFO" }).text.contains("cluster_state:ok"), 10'000);
    bool isComplete = false;
    QCOMPARE(troublesAt(uriOf(*server), &isComplete), QStringList());
    QVERIFY(isComplete);
}

void CliIllServerTest::aToldAddressOutOfReachIsExplained()
{
    const Server server = started({ QStringLiteral("--cluster-enabled"), QStringLiteral("yes"),
        QStringLiteral("--cluster-announce-ip"), QStringLiteral("127.0.0.9") });
    QVERIFY(server);
    (void)ask(*server, { "CLUSTER", "ADDSLOTSRANGE", "0", "16383" });
    QTRY_VERIFY_WITH_TIMEOUT(ask(*server, { "CLUSTER", "INFO" }).text.contains("cluster_state:ok"), 10'000);
    const QString place = QStringLiteral("127.0.0.1:%1").arg(server->port());
    const CliResult list = run(QStringLiteral("redis-cluster://") + place, QStringLiteral("list"));
    QCOMPARE(list.status, 3);
    QVERIFY2(list.err.contains("127.0.0.9") && list.err.contains(place.toUtf8())
            && list.err.contains(textOfTrouble(Trouble::ToldOutOfReach)),
        list.err.constData());
}

void CliIllServerTest::aSentinelLeadsToItsMaster()
{
    SentinelFixture sentinels;
    QVERIFY(sentinels.waitUntilSettled());
    const QString place = QStringLiteral("127.0.0.1:%1").arg(sentinels.sentinelPort(0));
    const QByteArray uri = "redis-sentinel://" + place.toUtf8() + "?master=mymaster";
    for (const char* act : { "acquire lock:a --token t --ttl 600s", "list", "watch --duration 2", "show lock:a",
             "acquire lock:b -- true", "release lock:a --token t" }) {
        const CliResult result = run(QStringLiteral("redis://") + place, QString::fromLatin1(act));
        const QByteArray told = act + (": " + result.err);
        QVERIFY2(result.status == 0, told.constData());
        QVERIFY2(result.err.contains(uri), told.constData());
    }
    const CliResult numbered = run(QStringLiteral("redis://%1/2").arg(place), QStringLiteral("list"));
    QVERIFY2(numbered.status == 0 && numbered.err.contains("/2?master=mymaster"), numbered.err.constData());
    const CliResult alone = run(QStringLiteral("redis://%1?follow=no").arg(place), QStringLiteral("list"));
    QVERIFY2(alone.status != 0 && alone.err.contains(textOfTrouble(Trouble::Sentinel)), alone.err.constData());
}

void CliIllServerTest::aSentinelOfSeveralMastersNamesThem()
{
    SentinelFixture sentinels;
    QVERIFY(sentinels.waitUntilSettled());
    const QByteArray port = QByteArray::number(sentinels.servers().server(0).port());
    QVERIFY(sentinels.ask(0, "SENTINEL MONITOR other 127.0.0.1 " + port + " 1").startsWith("+OK"));
    const QByteArray place = "127.0.0.1:" + QByteArray::number(sentinels.sentinelPort(0));
    const CliResult result = run(QStringLiteral("redis://") + QString::fromUtf8(place), QStringLiteral("list"));
    QCOMPARE(result.status, 3);
    for (const char* name : { "mymaster", "other" })
        QVERIFY2(
            result.err.contains(QByteArray("redis-sentinel://" + place + "/?master=" + name)), result.err.constData());
}

void CliIllServerTest::aQuietWatchEndsWithItsReader()
{
    m_cli->ask({ "SET", "lock:a", "t", "PX", "600000" });
    QProcess shell;
    shell.setProcessEnvironment(m_cli->environment());
    shell.start(
        QStringLiteral("sh"), { QStringLiteral("-c"), QStringLiteral("\"$0\" watch --json | head -n 1"), cliPath() });
    const CliResult result = CliFixture::finish(shell);
    QCOMPARE(result.status, 0);
    QCOMPARE(result.out.count('\n'), 1);
}

QTEST_GUILESS_MAIN(CliIllServerTest)
#include "tst_cliillserver.moc"
