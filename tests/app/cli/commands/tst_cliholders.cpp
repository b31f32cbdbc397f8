// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/bytetext.h"
#include "operations/inspect/savedholder.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/clusterfixture.h"
#include "support/testsupport.h"

#include <QDateTime>
#include <QJsonArray>
#include <QRegularExpression>

namespace lockscope {

/// `force-release` and `restore` affect the selected holders only, and a dry run predicts the real run.
class CliHoldersTest final : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void filterReleasesTheHolderItNames_data();
    void filterReleasesTheHolderItNames();
    void wholeLockHasOneResultPerHolder();
    void ambiguousSelectionIsRefused();
    void holderBeyondTheSampleIsFound();
    void killConnectionUsesTheSelectedHolder();
    void restoreAddsOnlyTheReleasedHolder();
    void restoreDoesNotExceedASemaphore();
    void storedHolderFormatStillOpens();
    void lockFieldLeavesItsHash();
    void dryRunOfAHashIsRefused();
    void bulkReleaseRequiresAProvenAge();
    void dryRunReportsItsUseOfIdleTime();
    void misspelledFieldIsRefused();
    void undoCommandKeepsItsTarget();
    void restoreWithoutScriptsIsPredicted();
    void hashWithAttemptsIsALock();
    void dryRunOnAReplicaIsRefused();
    void stringsAreReleasedWithoutScripts_data();
    void stringsAreReleasedWithoutScripts();
    void quorumWithoutScriptsWakesWaiters();
    void clusterRefusalIsPredicted();
    void quorumReleasesOneHolder();
    void previewStatesLibraryFacts();
    void fieldTtlIsTheLockTtl();
    void historyHasEachFieldsOwnStartAndEnd();

private:
    CliResult run(const QByteArray& words)
    {
        return m_cli->run(QString::fromUtf8(words).split(QLatin1Char(' ')) + m_options);
    }
    /// Runs a dry run and then the real one. Returns the outcomes and the exit status, or a description of how the two
    /// runs differ.
    QByteArray release(const QByteArray& selection);
    QByteArray restore(qint64 auditId);
    void declare(const QByteArray& families);
    QByteArray membersOf(const QByteArray& key) { return m_cli->ask({ "SORT", key, "ALPHA" }); }

    std::unique_ptr<CliFixture> m_cli;
    QStringList m_options;
    QJsonArray m_plan;
    QJsonArray m_results;
};

namespace {

constexpr const char* firstReader = "1b9f0c52-7d3e-4a61-9c08-5e2f7a4d6b13:41";
constexpr const char* secondReader = "e47a2d90-3c15-4f8b-a6d2-90b1c8e5f374:58";
constexpr const char* poolDeclaration = "[family pool]\nkey = pool:*\ntype = set\nmode = semaphore\n";

QJsonValue holderField(const QJsonValue& object, const char* name)
{
    return object.toObject().value(QLatin1StringView(name));
}

QByteArray holderColumn(const QJsonArray& rows, const char* name)
{
    QByteArrayList values;
    for (const auto& row : rows)
        values.append(holderField(row, name).toString().toUtf8());
    return values.join(' ');
}

} // namespace

void CliHoldersTest::init()
{
    m_cli = std::make_unique<CliFixture>(cliPath());
    m_options.clear();
    declare(poolDeclaration);
}

void CliHoldersTest::declare(const QByteArray& families)
{
    QFile file(m_cli->path(QStringLiteral("families.conf")));
    QVERIFY(file.open(QIODevice::WriteOnly) && file.write(families) > 0);
    m_cli->setEnvironment(QStringLiteral("LOCKSCOPE_FAMILIES_FILE"), file.fileName());
}

QByteArray CliHoldersTest::release(const QByteArray& selection)
{
    const CliResult dry = run("force-release --json --dry-run " + selection);
    const CliResult real = run("force-release --json --yes --reason test --watch-after 0 " + selection);
    m_plan = holderField(dry.json(), "targets").toArray();
    m_results = holderField(real.json(), "results").toArray();
    const QByteArray outcomes = holderColumn(m_results, "outcome");
    if (holderColumn(m_plan, "outcome").replace("would_release", "released") != outcomes || dry.status != real.status
        || outcomes.isEmpty())
        return dry.out + dry.err + real.out + real.err;
    return outcomes + ", exit " + QByteArray::number(real.status);
}

QByteArray CliHoldersTest::restore(qint64 auditId)
{
    const CliResult dry = run("restore --json --dry-run " + QByteArray::number(auditId));
    const CliResult real = run("restore --json --yes " + QByteArray::number(auditId));
    if (dry.status != real.status)
        return dry.out + real.out;
    return holderField(real.json(), "outcome").toString().toUtf8() + real.err;
}

void CliHoldersTest::filterReleasesTheHolderItNames_data()
{
    QTest::addColumn<QByteArray>("dead");
    QTest::addColumn<QByteArray>("alive");
    QTest::addColumn<QByteArray>("selection");
    const QByteArray first = firstReader;
    const QByteArray second = secondReader;
    QTest::newRow("first") << first << second << QByteArray("--filter holder:=" + first);
    QTest::newRow("second") << second << first << QByteArray("--filter holder:=" + second);
    QTest::newRow("any token") << second << first << QByteArray("--any-token --filter holder:e47a2d90");
    QTest::newRow("expected token") << second << first << QByteArray("catalog --expect-token " + second);
}

void CliHoldersTest::filterReleasesTheHolderItNames()
{
    QFETCH(QByteArray, dead);
    QFETCH(QByteArray, alive);
    QFETCH(QByteArray, selection);
    m_cli->ask({ "HSET", "catalog", "mode", "read", firstReader, "1", secondReader, "1" });
    m_cli->ask({ "PEXPIRE", "catalog", "600000" });
    for (const QByteArray& reader : { dead, alive })
        m_cli->ask({ "SET", "{catalog}:" + reader + ":rwlock_timeout:1", "1", "PX", "600000" });
    const QByteArray preview = run("force-release --dry-run --verbose " + selection).out;
    QVERIFY2(preview.contains(dead) && !preview.contains(alive.first(8)), preview.constData());
    QCOMPARE(release(selection), QByteArray("released, exit 0"));
    QCOMPARE(holderColumn(m_plan, "token"), dead);
    QCOMPARE(holderColumn(m_results, "token"), dead);
    QCOMPARE(m_cli->ask({ "HKEYS", "catalog" }), QByteArray("mode " + alive));
    QCOMPARE(m_cli->ask({ "KEYS", "{catalog}:*" }), QByteArray("{catalog}:" + alive + ":rwlock_timeout:1"));
    const QByteArray audit = run("audit --json").out;
    QVERIFY(audit.contains(tokenFingerprint(dead).toUtf8()) && !audit.contains(tokenFingerprint(alive).toUtf8()));
}

void CliHoldersTest::wholeLockHasOneResultPerHolder()
{
    for (const char* selection : { "pool:a --any-token", "--match pool:*", "--filter key:pool" }) {
        m_cli->ask({ "SADD", "pool:a", "a", "b", "c" });
        const QByteArray report = m_cli->path(QStringLiteral("report.csv")).toUtf8();
        QCOMPARE(
            release(QByteArray(selection) + " --report " + report), QByteArray("released released released, exit 0"));
        QCOMPARE(holderColumn(m_results, "token"), QByteArray("a b c"));
        QCOMPARE(m_cli->ask({ "DBSIZE" }), QByteArray("0"));
        QFile file(QString::fromUtf8(report));
        QVERIFY(file.open(QIODevice::ReadOnly));
        QCOMPARE(file.readAll().count("\"released\""), 3);
    }
}

void CliHoldersTest::ambiguousSelectionIsRefused()
{
    m_cli->ask({ "SADD", "pool:a", "web-1", "web-2" });
    m_options = { QStringLiteral("--filter"), QStringLiteral("holder:web-1 holder:web-2") };
    QCOMPARE(release("--any-token"), QByteArray("refused, exit 1"));
    m_options.clear();
    const QByteArray end = QByteArray::number(QDateTime::currentMSecsSinceEpoch() + 600'000);
    m_cli->ask({ "ZADD", "{printers}:timeout", end, "0123456789abcdef0123456789abcdef", end,
        "fedcba9876543210fedcba9876543210" });
    m_cli->ask({ "SET", "printers", "0" });
    const QByteArray before = m_cli->ask({ "DEBUG", "DIGEST" });
    QCOMPARE(release("{printers}:timeout --any-token --act take-over --ttl 1m"), QByteArray("refused, exit 1"));
    QCOMPARE(m_cli->ask({ "DEBUG", "DIGEST" }), before);
}

void CliHoldersTest::holderBeyondTheSampleIsFound()
{
    declare("[family pool]\nkey = pool:*\ntype = zset\nmode = semaphore\n");
    // A sample has the members with the highest scores.
    const auto fill = [this](const char* count) {
        m_cli->ask({ "EVAL", "for i = 1, ARGV[1] do redis.call('ZADD', 'pool:a', i, 'worker-' .. i) end", "0", count });
    };
    fill("400");
    QCOMPARE(release("--filter holder:=worker-7"), QByteArray("released, exit 0"));
    QCOMPARE(m_cli->ask({ "ZSCORE", "pool:a", "worker-7" }), QByteArray("nil"));
    QCOMPARE(m_cli->ask({ "ZCARD", "pool:a" }), QByteArray("399"));
    fill("3000");
    QCOMPARE(release("pool:a --expect-token worker-8"), QByteArray("released, exit 0"));
    QCOMPARE(m_cli->ask({ "ZSCORE", "pool:a", "worker-8" }), QByteArray("nil"));
    QCOMPARE(m_cli->ask({ "ZCARD", "pool:a" }), QByteArray("2999"));
}

void CliHoldersTest::killConnectionUsesTheSelectedHolder()
{
    m_cli->ask({ "HSET", "catalog", "mode", "read", firstReader, "1", secondReader, "1" });
    BlockingClient first(m_cli->server().socketPath());
    BlockingClient second(m_cli->server().socketPath());
    first.run({ "CLIENT", "SETNAME", firstReader });
    second.run({ "CLIENT", "SETNAME", secondReader });
    const CliResult result = run(
        "force-release catalog --act kill-connection --yes --reason test --expect-token " + QByteArray(secondReader));
    QVERIFY2(result.status == 0, QByteArray(result.out + result.err).constData());
    const QByteArray clients = m_cli->ask({ "CLIENT", "LIST" });
    QVERIFY(clients.contains(firstReader) && !clients.contains(secondReader));
}

void CliHoldersTest::restoreAddsOnlyTheReleasedHolder()
{
    m_cli->ask({ "SADD", "pool:a", "a", "b", "c" });
    m_cli->ask({ "PEXPIRE", "pool:a", "600000" });
    QCOMPARE(release("pool:a --expect-token b"), QByteArray("released, exit 0"));
    const qint64 entry = holderField(m_results.first(), "audit_id").toInteger();
    m_cli->ask({ "SREM", "pool:a", "c" });
    QCOMPARE(restore(entry), QByteArray("restored"));
    QCOMPARE(membersOf("pool:a"), QByteArray("a b"));
    QVERIFY(restore(entry).contains("has already been restored"));

    // The other holder leaves after the release, and must not come back with the restored one.
    QCOMPARE(release("pool:a --expect-token b"), QByteArray("released, exit 0"));
    m_cli->ask({ "SREM", "pool:a", "a" });
    QCOMPARE(restore(holderField(m_results.first(), "audit_id").toInteger()), QByteArray("restored"));
    QCOMPARE(membersOf("pool:a"), QByteArray("b"));
    QVERIFY(m_cli->ask({ "PTTL", "pool:a" }).toLongLong() > 0);
    QCOMPARE(run("audit --verify").status, 0);
}

void CliHoldersTest::restoreDoesNotExceedASemaphore()
{
    m_cli->ask({ "SADD", "pool:a", "a", "b" });
    QCOMPARE(release("pool:a --expect-token b"), QByteArray("released, exit 0"));
    m_cli->ask({ "SADD", "pool:a", "next" });
    QCOMPARE(restore(holderField(m_results.first(), "audit_id").toInteger()), QByteArray("key_exists"));
    QCOMPARE(membersOf("pool:a"), QByteArray("a next"));
}

void CliHoldersTest::storedHolderFormatStillOpens()
{
    const QByteArray stored = "lockscope-holder 1\n"
                              R"({"blocker":"dw==","elements":[["Yg==","MTc="]],"field_expires":false,)"
                              R"("key_expires":true,"others":"86f7e437faa5a7fc","shared_fields":[],)"
                              R"("sharing":"independent","type":"zset"})";
    const SavedHolder holder { KeyType::SortedSet, HolderStorage::Sharing::Independent, "w", { { "b", "17" } }, {},
        { elementDigest("a") }, true, false };
    QVERIFY(decodeSavedHolder(stored) == holder);
    QCOMPARE(encodeSavedHolder(holder), stored);
    for (qsizetype length = 0; length < stored.size(); ++length)
        QVERIFY(!decodeSavedHolder(stored.first(length)));
}

void CliHoldersTest::lockFieldLeavesItsHash()
{
    declare("[family account]\nkey = account:*\ntype = hash\nholder = field locked_by\n");
    m_cli->ask({ "HSET", "account:7", "balance", "100", "locked_by", "worker-1" });
    QCOMPARE(release("account:7 --any-token"), QByteArray("released, exit 0"));
    QCOMPARE(m_cli->ask({ "HGETALL", "account:7" }), QByteArray("balance 100"));
    m_cli->ask({ "HSET", "account:7", "balance", "250" });
    QCOMPARE(restore(holderField(m_results.first(), "audit_id").toInteger()), QByteArray("restored"));
    QCOMPARE(m_cli->ask({ "HGETALL", "account:7" }), QByteArray("balance 250 locked_by worker-1"));
    QCOMPARE(m_cli->ask({ "PTTL", "account:7" }), QByteArray("-1"));
}

void CliHoldersTest::dryRunOfAHashIsRefused()
{
    m_cli->ask({ "HSET", "zmq:server:test", "state", "up", "since", "1633430000" });
    // Without --yes, a dry run predicts a release that is confirmed in a terminal.
    QCOMPARE(run("force-release --dry-run zmq:server:test --any-token").status, 0);
    QCOMPARE(release("zmq:server:test --any-token --yes"), QByteArray("refused, exit 3"));
    QCOMPARE(release("zmq:server:test --expect-token up --yes"), QByteArray("refused, exit 3"));
    QVERIFY(holderField(m_plan.first(), "reason").toString().contains(QLatin1StringView("families file")));
    QCOMPARE(m_cli->ask({ "HLEN", "zmq:server:test" }), QByteArray("2"));
}

void CliHoldersTest::bulkReleaseRequiresAProvenAge()
{
    // A redis-py token (a version 1 UUID) that was created an hour before the lock was acquired.
    constexpr qint64 uuidEpochMs = 12'219'292'800'000;
    const QByteArray time
        = QByteArray::number((QDateTime::currentMSecsSinceEpoch() - 3'600'000 + uuidEpochMs) * 10'000, 16);
    const QByteArray token = time.right(8) + time.mid(3, 4) + '1' + time.left(3) + "9c080242ac110002";
    m_cli->ask({ "SET", "lock:waited", token, "PX", "600000" });
    QVERIFY(run("list --filter held>10m").out.contains("lock:waited"));
    for (const QByteArray& filter : QByteArrayList { "held>10m", "held<10m", "!held<10m", "held>10m\theld<20m" }) {
        const CliResult result = run("force-release --yes --reason test --filter " + filter);
        const bool isListed = filter == "held>10m" || filter == "!held<10m";
        QCOMPARE(result.status, isListed ? 1 : 0);
        QVERIFY2(result.err.contains(isListed ? "unproven" : "unknown age") && result.err.contains("lock:waited"),
            result.err.constData());
        QCOMPARE(m_cli->ask({ "EXISTS", "lock:waited" }), QByteArray("1"));
    }
    QVERIFY(!run("force-release --dry-run --filter held>2h").err.contains("unknown age"));
    QCOMPARE(release("--filter held<2h"), QByteArray("released, exit 0"));
}

void CliHoldersTest::dryRunReportsItsUseOfIdleTime()
{
    m_cli->ask({ "SCRIPT", "FLUSH" });
    m_cli->ask({ "SET", "lock:old", "web-3:2231:1", "PX", "600000" });
    const QByteArray payload = BlockingClient(m_cli->server().socketPath()).run({ "DUMP", "lock:old" }).text;
    QCOMPARE(m_cli->ask({ "RESTORE", "lock:old", "600000", payload, "REPLACE", "IDLETIME", "3600" }), QByteArray("OK"));
    const CliResult dry = run("force-release --dry-run --filter held>10m");
    QVERIFY2(dry.out.contains("lock:old") && dry.err.contains("idle time"), dry.err.constData());
    m_cli->ask({ "GET", "lock:old" });
    QVERIFY(run("force-release --yes --reason test --filter held>10m").err.contains("unknown age"));
}

void CliHoldersTest::misspelledFieldIsRefused()
{
    m_cli->ask({ "SET", "lock:orders", "web-3:2231:1", "PX", "600000" });
    const CliResult refused = run("force-release --yes --reason test --filter !hodler:web-3");
    QCOMPARE(refused.status, 2);
    QVERIFY(refused.err.contains("holder:"));
    QCOMPARE(run("force-release --dry-run --filter \"hodler:web-3\"").status, 0);
    QVERIFY(run("list --filter held>5").err.contains("held>5m"));
    QVERIFY(run("force-release --dry-run --filter stuck").err.contains("stuck:"));
    QCOMPARE(release("--filter lock:orders"), QByteArray("released, exit 0"));
}

void CliHoldersTest::undoCommandKeepsItsTarget()
{
    m_cli->ask({ "SELECT", "3" });
    m_cli->ask({ "SET", "lock:a", "web-3:2231:1", "PX", "600000" });
    const CliResult result
        = run("force-release lock:a --any-token --yes --reason test --db 3 --environment staging --watch-after 0");
    static const QRegularExpression undoCommand(QStringLiteral("lockscope-cli (restore .*)"));
    const QString undo = undoCommand.match(QString::fromUtf8(result.out)).captured(1).remove(u'\'');
    QVERIFY2(undo.contains(QLatin1StringView("--environment staging")), result.out.constData());
    m_cli->clearEnvironment(QStringLiteral("LOCKSCOPE_URI"));
    QVERIFY(undo.contains(QLatin1StringView("--uri ")));
    QCOMPARE(run(undo.toUtf8() + " --yes").status, 0);
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:a" }), QByteArray("1"));
}

void CliHoldersTest::restoreWithoutScriptsIsPredicted()
{
    m_cli->ask({ "SADD", "pool:a", "a", "b" });
    QCOMPARE(release("pool:a --expect-token b"), QByteArray("released, exit 0"));
    const QByteArray entry = QByteArray::number(holderField(m_results.first(), "audit_id").toInteger());
    QCOMPARE(run("restore --dry-run --read-only " + entry).status, 0);
    m_cli->ask({ "ACL", "SETUSER", "default", "-@scripting" });
    QCOMPARE(run("restore --dry-run " + entry).status, 3);
    QCOMPARE(run("restore --yes " + entry).status, 3);
}

void CliHoldersTest::hashWithAttemptsIsALock()
{
    m_cli->ask({ "HSET", "lock:v:2", "owner", "web-3:4711", "attempts", "3" });
    m_cli->ask({ "HSET", "lock:login:7", "token", "1b9f0c52-7d3e-4a61-9c08-5e2f7a4d6b13", "attempts", "3" });
    QCOMPARE(release("lock:v:2 --expect-token web-3:4711"), QByteArray("released, exit 0"));
    QCOMPARE(m_cli->ask({ "HKEYS", "lock:v:2" }), QByteArray("attempts"));
    QCOMPARE(release("lock:login:7 --any-token --yes"), QByteArray("refused, exit 3"));
}

void CliHoldersTest::dryRunOnAReplicaIsRefused()
{
    GroupFixture master(
        1, { .tcp = true, .arguments = { QStringLiteral("--repl-diskless-sync-delay"), QStringLiteral("0") } });
    master.run(0, { "SET", "lock:a", "worker-1", "PX", "600000" });
    m_cli->ask({ "REPLICAOF", "127.0.0.1", QByteArray::number(master.server(0).port()) });
    QTRY_COMPARE_WITH_TIMEOUT(m_cli->ask({ "GET", "lock:a" }), QByteArray("worker-1"), 60'000);
    QCOMPARE(release("lock:a --any-token"), QByteArray("refused, exit 3"));
}

void CliHoldersTest::stringsAreReleasedWithoutScripts_data()
{
    QTest::addColumn<QString>("arguments");
    QTest::newRow("renamed") << QStringLiteral("--rename-command EVAL  --rename-command EVALSHA ");
    QTest::newRow("ACL") << QStringLiteral("--user default on nopass ~* &* +@all -@scripting");
    QTest::newRow("ACL without DRYRUN") << QStringLiteral("--user default on nopass ~* &* +@all -@scripting -@admin");
}

void CliHoldersTest::stringsAreReleasedWithoutScripts()
{
    QFETCH(QString, arguments);
    GroupFixture server(1, { .arguments = arguments.split(QLatin1Char(' ')) });
    m_options = { QStringLiteral("--uri"), QStringLiteral("unix://") + server.server(0).socketPath() };
    for (const char* key : { "lock:a", "lock:b", "lock:c", "lock:own" })
        server.run(0, { "SET", key, "web-3:2231:1", "PX", "600000" });
    server.run(0, { "SADD", "pool:a", "a", "b" });
    QCOMPARE(release("lock:a --expect-token other"), QByteArray("holder_changed, exit 1"));
    QCOMPARE(release("lock:a --any-token --act shorten --ttl 1s"), QByteArray("refused, exit 3"));
    QCOMPARE(release("pool:a --expect-token a"), QByteArray("refused, exit 3"));
    const QString reason = holderField(m_plan.first(), "reason").toString();
    QVERIFY2(reason.contains(QLatin1StringView("EVAL")) && !reason.contains(QLatin1StringView("redis.call")),
        qPrintable(reason));
    QCOMPARE(run("release lock:own --token other").status, 1);
    QCOMPARE(server.run(0, { "DBSIZE" }).number, 5);
    QCOMPARE(run("release lock:own --token web-3:2231:1").status, 0);
    QCOMPARE(release("--match lock:*"), QByteArray("released released released, exit 0"));
    QVERIFY(holderField(holderField(m_plan.first(), "impact"), "command")
                .toString()
                .startsWith(QLatin1StringView("WATCH ")));
    QCOMPARE(server.run(0, { "DBSIZE" }).number, 1);
}

/// Only one master is asked for the plan, so here the transaction follows a refused script.
void CliHoldersTest::quorumWithoutScriptsWakesWaiters()
{
    GroupFixture masters(3);
    for (int i = 0; i < masters.serverCount(); ++i)
        m_options << QStringLiteral("--uri") << QStringLiteral("unix://") + masters.server(i).socketPath();
    masters.runAll({ "ACL", "SETUSER", "default", "-eval", "-evalsha" });
    const QByteArray token = "a1b2c3d4-e5f6-4890-abcd-ef1234567890";
    masters.runAll({ "SET", "locks:order-7", token, "PX", "600000" });
    masters.run(2, { "SET", "locks:order-7", "another", "PX", "600000" });
    BlockingClient waiter(masters.server(0).socketPath());
    waiter.run({ "SUBSCRIBE", "locks-channel" });
    QCOMPARE(release("locks:order-7 --expect-token " + token), QByteArray("released, exit 0"));
    QCOMPARE(masters.run(1, { "DBSIZE" }).number, 0);
    QCOMPARE(masters.run(2, { "GET", "locks:order-7" }).text, QByteArray("another"));
    masters.run(0, { "PUBLISH", "locks-channel", "no wake-up was sent" });
    QCOMPARE(waiter.read().items.value(2).text, QByteArray("locks:order-7"));
}

void CliHoldersTest::clusterRefusalIsPredicted()
{
    declare(poolDeclaration + QByteArray("auxiliary = elsewhere\n"));
    ClusterFixture cluster(3, false);
    QVERIFY(cluster.waitUntilOk());
    m_options = { QStringLiteral("--uri"), cluster.spec().redactedUri() };
    const QByteArray key = cluster.keyOn(1, "pool:");
    cluster.servers().run(1, { "SADD", key, "a", "b" });
    QCOMPARE(release("--filter holder:=b").left(8), QByteArray("refused,"));
    QCOMPARE(release("--filter holder:=b --partly"), QByteArray("released, exit 0"));
    QCOMPARE(cluster.servers().run(1, { "SRANDMEMBER", key }).text, QByteArray("a"));
    QCOMPARE(restore(holderField(m_results.first(), "audit_id").toInteger()), QByteArray("restored"));
    QCOMPARE(cluster.servers().run(1, { "SCARD", key }).number, 2);
}

void CliHoldersTest::quorumReleasesOneHolder()
{
    GroupFixture masters(3);
    for (int i = 0; i < masters.serverCount(); ++i)
        m_options << QStringLiteral("--uri") << QStringLiteral("unix://") + masters.server(i).socketPath();
    masters.runAll({ "SADD", "pool:a", "a", "b" });
    QCOMPARE(release("--filter holder:=b"), QByteArray("released, exit 0"));
    QCOMPARE(holderColumn(holderField(m_plan.first(), "nodes").toArray(), "outcome"),
        QByteArray("would_release would_release would_release"));
    for (int i = 0; i < masters.serverCount(); ++i) {
        QCOMPARE(masters.run(i, { "SISMEMBER", "pool:a", "a" }).number, 1);
        QCOMPARE(masters.run(i, { "SISMEMBER", "pool:a", "b" }).number, 0);
    }
}

void CliHoldersTest::previewStatesLibraryFacts()
{
    const qint64 now = QDateTime::currentMSecsSinceEpoch();
    const QByteArray end = QByteArray::number(now + 600'000);
    m_cli->ask({ "ZADD", "invoice", end, QByteArray(32, 'x').toBase64(), end, "__write__" });
    QCOMPARE(release("invoice --any-token"), QByteArray("released, exit 0"));
    QCOMPARE(holderColumn(m_plan, "family"), QByteArray("symfony"));
    QVERIFY(holderField(holderField(m_plan.first(), "impact"), "gentler").isNull());

    m_cli->ask({ "SET", "bull:mail:7:lock", "a1b2c3d4e5f64890abcdef1234567890:3", "PX", "600000" });
    QCOMPARE(release("bull:mail:7:lock --any-token"), QByteArray("released, exit 0"));
    QCOMPARE(holderColumn(m_plan, "family"), QByteArray("bullmq"));
    QVERIFY(holderField(holderField(m_plan.first(), "impact"), "danger").isString());

    const QByteArray job = "uniquejobs:0123456789abcdef0123456789abcdef:LOCKED";
    m_cli->ask(
        { "HSET", job, "b4a577edbccf1d805744efa9", "{\"time\":" + QByteArray::number(now / 1000 - 7200) + ".5}" });
    const QJsonValue listed = holderField(run("list --json").json(), "locks").toArray().first();
    QVERIFY(holderField(listed, "held_ms").toInteger() > 7'100'000);
}

void CliHoldersTest::fieldTtlIsTheLockTtl()
{
    declare("[family account]\nkey = account:*\ntype = hash\nholder = field locked_by\n");
    m_cli->ask({ "HSET", "account:7", "balance", "100", "locked_by", "worker-1" });
    if (m_cli->ask({ "HPEXPIRE", "account:7", "600000", "FIELDS", "1", "locked_by" }).startsWith("ERR"))
        QSKIP("the server has no hash-field TTLs");
    const QJsonValue listed = holderField(run("list --json").json(), "locks").toArray().first();
    QVERIFY(holderField(listed, "ttl_ms").toInteger() > 500'000);
    QCOMPARE(holderField(listed, "state").toString(), QStringLiteral("held"));
    QCOMPARE(release("account:7 --any-token"), QByteArray("released, exit 0"));
    QCOMPARE(restore(holderField(m_results.first(), "audit_id").toInteger()), QByteArray("restored"));
    QVERIFY(holderField(run("show account:7 --json").json(), "ttl_ms").toInteger() > 500'000);
    QCOMPARE(m_cli->ask({ "PTTL", "account:7" }), QByteArray("-1"));

    // A field that reaches its deadline has expired; nobody released it.
    m_cli->ask({ "CONFIG", "SET", "notify-keyspace-events", "KA" });
    const auto watch = m_cli->start({ QStringLiteral("watch"), QStringLiteral("--json") });
    QByteArray events;
    const auto hasEvent = [&](const char* name) { return (events += watch->readAllStandardOutput()).contains(name); };
    QTRY_VERIFY_WITH_TIMEOUT(hasEvent("\"found\""), 30'000);
    m_cli->ask({ "HPEXPIRE", "account:7", "3000", "FIELDS", "1", "locked_by" });
    QTRY_VERIFY_WITH_TIMEOUT(hasEvent("\"expired\"") || hasEvent("\"released\""), 30'000);
    watch->terminate();
    (void)CliFixture::finish(*watch);
    QVERIFY2(events.contains("\"expired\""), events.constData());
}

void CliHoldersTest::historyHasEachFieldsOwnStartAndEnd()
{
    const auto recorder = m_cli->startWithProgress({ QStringLiteral("record") });
    QVERIFY(CliFixture::waitUntilWatching(*recorder));
    const auto record = [&](const QByteArray& command) {
        m_cli->ask(command.split(' '));
        return CliFixture::waitUntilRecorded(*recorder);
    };
    QVERIFY(record("HSET locks order-1 7f9c2ba4e88f827d616045507605853e"));
    const QDateTime beforeSecond = QDateTime::currentDateTime();
    QVERIFY(record("HSET locks order-2 4e4b6916fb79b98d65062312ee52f2e6"));
    QVERIFY(record("HDEL locks order-1"));

    const bool hasFieldTtls = !m_cli->ask({ "HPTTL", "locks", "FIELDS", "1", "order-2" }).startsWith("ERR");
    if (hasFieldTtls) {
        QVERIFY(record("HSETEX locks PX 5000 FIELDS 1 order-3 0b9a1c5e7d3f4e0a9c115a2b6d7e8f90"));
        QTRY_COMPARE_WITH_TIMEOUT(m_cli->ask({ "HLEN", "locks" }), QByteArray("1"), 30'000);
    }
    QVERIFY(record("PING") && record("HDEL locks order-2"));
    recorder->terminate();
    (void)CliFixture::finish(*recorder);

    const QList<QJsonObject> holds = run("history locks --json").lines();
    QCOMPARE(holds.size(), hasFieldTtls ? 3 : 2);
    QVERIFY(
        QDateTime::fromString(holds.at(1).value(u"from").toString(), Qt::ISODateWithMs) >= beforeSecond.addMSecs(-50));
    QCOMPARE(holds.first().value(u"ended").toString(), u"released");
    QCOMPARE(holds.last().value(u"ended").toString(), hasFieldTtls ? u"expired" : u"released");
}

} // namespace lockscope

QTEST_GUILESS_MAIN(lockscope::CliHoldersTest)
#include "tst_cliholders.moc"
