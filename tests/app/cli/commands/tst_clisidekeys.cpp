// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/topology/topologymap.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/clusterfixture.h"
#include "support/commandproxy.h"
#include "support/testsupport.h"

#include <QFile>
#include <QJsonArray>
#include <QScopeGuard>

using namespace lockscope;

namespace {

constexpr int sideKeyPatienceMs = 60000;
constexpr const char* sideKeyDeclarations = R"(
[family record]
key = import:<n>
type = hash
holder = field owner
wake-list = signal:<n>
auxiliary = progress:<n>
)";
constexpr const char* sideKeyHolder = "b983c153-7421-469a-addb-44fb92259a1b:31";
constexpr const char* sideKeyReader = "c983c153-7421-469a-addb-44fb92259a1b:32";

// Kvrocks raises an error for a write, even under redis.pcall. Dragonfly also rejects reads, but as an ordinary error.
constexpr const char* strictKeyChecks = R"(local actual, is_listed = redis, {}
for _, key in ipairs(KEYS) do is_listed[key] = true end
local writes = {DEL = 1, LPUSH = 1, PEXPIRE = 1, SET = 1}
local reads = {TYPE = 1, EXISTS = 1, GET = 1, PTTL = 1, LRANGE = 1}
local function strict(call) return function(name, ...)
    local is_checked = writes[name] or (checks_reads and reads[name])
    if not is_checked or is_listed[(...)] then return call(name, ...) end
    if checks_reads and call == actual.pcall then return {err = 'ERR script tried accessing undeclared key'} end
    error('Script attempted to access a key which is not in the allowed keys list')
end end
local redis = setmetatable({call = strict(actual.call), pcall = strict(actual.pcall)}, {__index = actual})
)";

} // namespace

/// Releases on servers and proxies that keep a script from some of its keys, or that lack commands.
class CliSideKeysTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void init();
    void aLockInAMigratingSlotIsReleased_data();
    void aLockInAMigratingSlotIsReleased();
    void aLockThatAMigrationHasSplitNamesItsSlot();
    void strictKeyChecksChangeNoResult_data();
    void strictKeyChecksChangeNoResult();
    void aDeniedKeyIsNotDeclared_data() { strictKeyChecksChangeNoResult_data(); }
    void aDeniedKeyIsNotDeclared();
    void anOrdinaryReleaseIsOneScript();
    void stringsAreReleasedWhereLuaIsDisabled();
    void aReleaseThroughTwemproxyCanBeUndone();

private:
    /// Keeps the event loop running for the proxy.
    CliResult run(const QString& uri, const QByteArray& line);
    CliResult forceRelease(const QString& uri, const QByteArray& key, const QByteArray& token)
    {
        return run(uri, "force-release " + key + " --reason stuck --yes --expect-token " + token);
    }
    QByteArray ask(const QByteArray& line) { return m_cli->ask(line.split(' ')); }
    /// Follows the redirect from node 0 to node 1.
    QByteArray askCluster(const QByteArray& line);
    [[nodiscard]] QString clusterUri() const { return QStringLiteral("redis-cluster://") + m_cluster->nameOf(0); }
    void checkKeysStrictly();

    std::unique_ptr<CliFixture> m_cli;
    std::unique_ptr<CommandProxy> m_proxy;
    std::unique_ptr<ClusterFixture> m_cluster;
};

void CliSideKeysTest::initTestCase()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    QFile file(m_cli->path(QStringLiteral("families.conf")));
    QVERIFY(file.open(QIODevice::WriteOnly));
    file.write(sideKeyDeclarations);
    m_cli->setEnvironment(QStringLiteral("LOCKSCOPE_FAMILIES_FILE"), file.fileName());

    m_cluster = std::make_unique<ClusterFixture>(2, false);
    QVERIFY(m_cluster->waitUntilOk());
}

void CliSideKeysTest::init()
{
    ask("FLUSHALL");
    ask("SCRIPT FLUSH");
    m_proxy = std::make_unique<CommandProxy>(QStringList { m_cli->server().socketPath() });
}

CliResult CliSideKeysTest::run(const QString& uri, const QByteArray& line)
{
    const auto process
        = m_cli->start(QStringList { QStringLiteral("--uri"), uri } + QString::fromUtf8(line).split(u' '));
    if (!QTest::qWaitFor([&process] { return process->state() == QProcess::NotRunning; }, sideKeyPatienceMs))
        return {};
    return CliFixture::finish(*process);
}

QByteArray CliSideKeysTest::askCluster(const QByteArray& line)
{
    GroupFixture& servers = m_cluster->servers();
    BlockingClient::Answer answer = servers.run(0, line.split(' '));
    if (answer.text.startsWith("ASK ")) {
        servers.run(1, { "ASKING" });
        answer = servers.run(1, line.split(' '));
    }
    return answer.type == ':' ? QByteArray::number(answer.number) : answer.text;
}

void CliSideKeysTest::aLockInAMigratingSlotIsReleased_data()
{
    QTest::addColumn<bool>("hasMoved");
    QTest::addColumn<QByteArray>("token");
    QTest::addColumn<QByteArrayList>("setup"); // the first command writes the lock; @ is the hash tag
    QTest::addColumn<QByteArrayList>("checks"); // commands that must reply 1
    const auto row = [](const char* name, const QByteArray& token, const QByteArrayList& setup,
                         const QByteArrayList& checks = {}) {
        QTest::addRow("%s on the source", name) << false << token << setup << checks;
        QTest::addRow("%s on the target", name) << true << token << setup << checks;
    };

    const QByteArray holder = sideKeyHolder;
    row("Redisson", holder, { "HSET order:@ " + holder + " 1" });
    row("fair lock", holder, { "HSET order:@ " + holder + " 1", "RPUSH redisson_lock_queue:order:@ " + holder + '0' });
    row("reader", holder,
        { "HSET order:@ mode read " + holder + " 2", "SET order:@:" + holder + ":rwlock_timeout:2 1" });
    const QByteArray permit(32, 'a');
    row("permit", permit, { "ZADD @:timeout 4102444800000 " + permit, "SET @ 0" }, { "GET @" });
    const QByteArray python = QByteArray(18, 'x').toBase64();
    row("python-redis-lock", python, { "SET lock:@ " + python }, { "LLEN lock-signal:@" });
    row("Ruby semaphore", "0", { "HSET SEMAPHORE:@:GRABBED 0 1800000000.5" }, { "LLEN SEMAPHORE:@:AVAILABLE" });
    row("mlanett", "web-1:4711", { "SET lock:owner:@ web-1:4711" });
    row("declared", "web-1", { "HSET import:@ owner web-1", "SET progress:@ 7" }, { "LLEN signal:@" });
    row("number", "4711", { "SET lock:@ 4711" });
}

void CliSideKeysTest::aLockInAMigratingSlotIsReleased()
{
    QFETCH(const bool, hasMoved);
    QFETCH(const QByteArray, token);
    QFETCH(QByteArrayList, setup);
    QFETCH(QByteArrayList, checks);
    const QByteArray tag = m_cluster->keyOn(0, {});
    for (QByteArray& command : setup)
        askCluster(command.replace('@', tag));
    const QByteArray key = setup.first().split(' ').at(1);
    askCluster("EXPIRE " + key + " 600");

    const int slot = clusterSlotOf(key);
    m_cluster->beginMove(slot, 0, 1);
    const auto cleanUp = qScopeGuard([this, slot] {
        m_cluster->servers().runAll({ "FLUSHALL" });
        m_cluster->servers().runAll({ "CLUSTER", "SETSLOT", QByteArray::number(slot), "STABLE" });
    });
    if (hasMoved)
        m_cluster->moveKeys(slot, 0, 1);

    QCOMPARE(forceRelease(clusterUri(), key, token + '1').status, 1);
    const CliResult result = forceRelease(clusterUri(), key, token);
    QVERIFY2(result.status == 0, QByteArray(result.out + result.err).constData());
    QCOMPARE(askCluster("TYPE " + key), QByteArray("none"));
    QCOMPARE(askCluster("TYPE progress:" + tag), QByteArray("none"));

    // A signal list expires after a second, so the server's counter is the lasting proof.
    for (QByteArray& check : checks) {
        const bool hasPushed = m_cluster->servers().run(1, { "INFO", "commandstats" }).text.contains("cmdstat_lpush");
        QVERIFY(check.contains("lock-signal") ? hasPushed : askCluster(check.replace('@', tag)) == "1");
    }
    m_cluster->servers().runAll({ "CONFIG", "RESETSTAT" });
}

void CliSideKeysTest::aLockThatAMigrationHasSplitNamesItsSlot()
{
    const QByteArray key = m_cluster->keyOn(0, "split:");
    const QByteArray queue = "redisson_lock_queue:" + key;
    askCluster("HSET " + key + ' ' + sideKeyHolder + " 1");
    m_cluster->beginMove(clusterSlotOf(key), 0, 1);
    askCluster("RPUSH " + queue + ' ' + sideKeyReader);

    const CliResult refused = forceRelease(clusterUri(), key, sideKeyHolder);
    const QByteArray said = refused.out + refused.err;
    const QByteArray slot = "slot " + QByteArray::number(clusterSlotOf(key));
    QVERIFY2(refused.status == 3 && said.contains(slot), said.constData());
    QVERIFY2(said.contains("being migrated") && said.contains(queue), said.constData());
    QCOMPARE(askCluster("TYPE " + key), QByteArray("hash"));

    const CliResult alone = forceRelease(QStringLiteral("redis://") + m_cluster->nameOf(0), key, sideKeyHolder);
    QVERIFY2(alone.out.contains("being migrated") && alone.out.contains("redis-cluster://"), alone.out.constData());

    const CliResult partly = forceRelease(clusterUri(), key, QByteArray(sideKeyHolder) + " --partly");
    QVERIFY2(partly.status == 0 && partly.out.contains(QByteArray("left alone: " + queue)), partly.out.constData());
    QCOMPARE(askCluster("TYPE " + key), QByteArray("none"));
}

void CliSideKeysTest::checkKeysStrictly()
{
    QFETCH(const bool, checksReads);
    m_proxy->prefixScripts(
        QByteArray("local checks_reads = ") + (checksReads ? "true\n" : "false\n") + strictKeyChecks);
}

void CliSideKeysTest::strictKeyChecksChangeNoResult_data()
{
    QTest::addColumn<bool>("checksReads");
    QTest::newRow("as Kvrocks") << false;
    QTest::newRow("as Dragonfly") << true;
}

void CliSideKeysTest::strictKeyChecksChangeNoResult()
{
    checkKeysStrictly();
    const QString uri = m_proxy->uri();
    for (const QByteArray& line : std::initializer_list<QByteArray> {
             "force-release lock:a --any-token --reason stuck --yes", "release lock:a --token web-1:4711" }) {
        ask("SET lock:a web-1:4711 EX 600");
        BlockingClient waiter(m_cli->server().socketPath());
        waiter.queue({ "BLPOP", "lock-signal:a", "0" });
        waiter.flush();
        QTRY_VERIFY_WITH_TIMEOUT(ask("INFO clients").contains("blocked_clients:1"), sideKeyPatienceMs);
        QCOMPARE(run(uri, line).status, 0);
        QCOMPARE(ask("EXISTS lock:a"), QByteArray("0"));
        QVERIFY(!waiter.read().items.isEmpty());
    }

    const QByteArray hold = QByteArray("{report}:") + sideKeyReader + ":rwlock_timeout:1";
    ask(QByteArray("HSET report mode read ") + sideKeyHolder + " 1 " + sideKeyReader + " 1");
    ask("SET " + hold + " 1");
    QCOMPARE(forceRelease(uri, "report", sideKeyReader).status, 0);
    QCOMPARE(ask("HLEN report") + ask("EXISTS " + hold), QByteArray("20"));

    ask("SADD report.readers reader");
    QCOMPARE(run(uri, "acquire report.writer --conflict-exit 75").status, 75);
    QCOMPARE(run(uri, "acquire lock:owner:a --family mlanett-redis-lock").status, 0);
    QCOMPARE(ask("EXISTS lock:expire:a"), QByteArray("1"));
    QCOMPARE(run(uri, "acquire import:7 -- true").status, 0);
    QCOMPARE(ask("EXISTS import:7") + ask("LLEN signal:7"), QByteArray("01"));
}

void CliSideKeysTest::aDeniedKeyIsNotDeclared()
{
    checkKeysStrictly();
    ask("ACL SETUSER limited reset on >pw +@all ~lock:*");
    const QString uri = m_proxy->uri().replace(QStringLiteral("://"), QStringLiteral("://limited:pw@"));
    BlockingClient worker(m_cli->server().socketPath());
    worker.queue({ "BLPOP", "jobs", "0" });
    worker.flush();
    QTRY_VERIFY_WITH_TIMEOUT(ask("INFO clients").contains("blocked_clients:1"), sideKeyPatienceMs);

    for (const QByteArray& token : std::initializer_list<QByteArray> { "web-1:4711", "4711" }) {
        ask("SET lock:a " + token + " EX 600");
        const CliResult result = forceRelease(uri, "lock:a", token);
        QVERIFY2(result.status == 0, QByteArray(result.out + result.err).constData());
        QCOMPARE(ask("DBSIZE"), QByteArray("0"));
    }
}

void CliSideKeysTest::anOrdinaryReleaseIsOneScript()
{
    BlockingClient worker(m_cli->server().socketPath());
    worker.queue({ "BLPOP", "lock-signal:a", "0" });
    worker.flush();
    QTRY_VERIFY_WITH_TIMEOUT(ask("INFO clients").contains("blocked_clients:1"), sideKeyPatienceMs);

    ask("SET lock:a web-1:4711 EX 600");
    QCOMPARE(forceRelease(m_proxy->uri(), "lock:a", "web-1:4711").status, 0);
    QVERIFY(!worker.read().items.isEmpty());
    QCOMPARE(m_proxy->seen("EVALSHA"), 1);
    QCOMPARE(m_proxy->seen("LPUSH"), 0);
}

void CliSideKeysTest::stringsAreReleasedWhereLuaIsDisabled()
{
    for (const char* command : { "EVAL", "EVALSHA", "SCRIPT" })
        m_proxy->refuse(command, "ERR This instance has Lua scripting support disabled");
    const QString uri = m_proxy->uri();

    ask("MSET lock:a web-1:4711 lock:b web-2:4712");
    QCOMPARE(forceRelease(uri, "lock:a", "web-9:1717").status, 1);
    QCOMPARE(forceRelease(uri, "lock:a", "web-1:4711").status, 0);
    QCOMPARE(run(uri, "release lock:b --token web-2:4712").status, 0);
    QCOMPARE(ask("DBSIZE"), QByteArray("0"));

    const QByteArray file = "cloud/lockfiles/" + QByteArray(32, 'a');
    ask("SET " + file + " 2 EX 600");
    QCOMPARE(forceRelease(uri, file, "2").status, 0);
    QCOMPARE(ask("GET " + file), QByteArray("1"));

    ask(QByteArray("HSET orders ") + sideKeyHolder + " 1");
    const CliResult refused = forceRelease(uri, "orders", sideKeyHolder);
    QVERIFY(refused.status == 3 && QByteArray(refused.out + refused.err).contains("requires a Lua script"));
}

void CliSideKeysTest::aReleaseThroughTwemproxyCanBeUndone()
{
    for (const char* command :
        { "MEMORY", "CLIENT", "INFO", "HELLO", "ACL", "CONFIG", "SCRIPT", "OBJECT", "WATCH", "MULTI", "SCAN", "COMMAND",
            "TIME", "PUBLISH", "PUBSUB", "SUBSCRIBE", "PSUBSCRIBE", "DBSIZE", "ROLE", "HPTTL" })
        m_proxy->closeAt(command);
    const QString uri = m_proxy->uri();

    ask("SET lock:a web-1:4711 EX 600");
    const CliResult shown = run(uri, "show lock:a");
    QVERIFY2(shown.status == 0 && !shown.out.contains("+client|list"), shown.out.constData());

    const CliResult released = forceRelease(uri, "lock:a", "web-1:4711 --json");
    QVERIFY2(released.status == 0, QByteArray(released.out + released.err).constData());
    const qint64 entry = released.json().value(u"results")[0][u"audit_id"].toInteger();
    const CliResult restored = run(uri, "restore --yes " + QByteArray::number(entry));
    QVERIFY2(restored.status == 0, QByteArray(released.out + restored.err).constData());
    QCOMPARE(ask("GET lock:a"), QByteArray("web-1:4711"));

    ask(QByteArray("HSET orders ") + sideKeyHolder + " 1");
    const CliResult hash = forceRelease(uri, "orders", sideKeyHolder);
    QVERIFY2(hash.status == 0 && hash.out.contains("to undo"), QByteArray(hash.out + hash.err).constData());
}

QTEST_GUILESS_MAIN(CliSideKeysTest)
#include "tst_clisidekeys.moc"
