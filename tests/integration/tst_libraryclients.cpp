// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/familyregistry.h"
#include "operations/release/acttext.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/clusterfixture.h"
#include "support/groupfixture.h"

#include <QDateTime>
#include <QJsonArray>
#include <QTest>

using namespace lockscope;

namespace {

QByteArray deadThread() { return "3f0c7a52-91be-4d06-8a47-c25e60b1d9f3:61"; }
QByteArray deadWaiter() { return "3f0c7a52-91be-4d06-8a47-c25e60b1d9f3:62"; }
QByteArray liveWaiter() { return "8f2a4c10-6b1d-4e0f-9a37-2c5d8e7b6a01:74"; }
QByteArray fairQueue() { return "redisson_lock_queue:{invoices}"; }

QByteArray epochMsIn(qint64 ms) { return QByteArray::number(QDateTime::currentMSecsSinceEpoch() + ms); }

QStringList cliWords(const QByteArray& line) { return QString::fromUtf8(line).split(u' '); }

/// The payload of the first message, or `pong` if there is none.
QByteArray firstMessage(BlockingClient& subscriber)
{
    const QList<BlockingClient::Answer> items = subscriber.run({ "PING" }).items;
    return items.size() > 2 ? items.last().text : items.value(0).text;
}

} // namespace

/// Actions keep a library's clients working, or say that they cannot. Reads use what the library stores.
class LibraryClientsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { m_cli = std::make_unique<CliFixture>(cliPath()); }
    void init();
    void acquireWritesNoStringAfterAHash();
    void anOwnHashLastsAsLongAsItsCommand();
    void anOwnHashIsGuardedByItsToken();
    void aFairReleasePassesDeadWaiters();
    void aQueueReleaseSeesTheNextHolder();
    void theEndOfACommandWakesSpring();
    void previewsNameWhatAnActionCannotDo();
    void aReturnedPermitOffersNoUndo();
    void shardedWaitersNeedTheirPermission();
    void aTraceFindsShardedWaiters();
    void subscribersAreALowerBound();
    void aBullJobTellsItsAge();
    void mediaWikiLocksEndAtTheirField();
    void copiesOfALockAreOneRow();

private:
    CliResult run(const QByteArray& line) { return m_cli->run(cliWords(line)); }
    CliResult release(const QByteArray& options) { return run("force-release --yes --reason dead --json " + options); }
    QJsonArray locks() { return run("list --json").json().value(u"locks").toArray(); }
    void holdAsRedisson(const QByteArray& ttlMs);
    void enqueue(const QByteArrayList& waiters);

    std::unique_ptr<CliFixture> m_cli;
};

void LibraryClientsTest::init()
{
    m_cli->ask({ "ACL", "SETUSER", "default", "+@all" });
    m_cli->ask({ "FLUSHALL" });
}

void LibraryClientsTest::holdAsRedisson(const QByteArray& ttlMs)
{
    m_cli->ask({ "HSET", "invoices", deadThread(), "1" });
    m_cli->ask({ "PEXPIRE", "invoices", ttlMs });
}

void LibraryClientsTest::enqueue(const QByteArrayList& waiters)
{
    for (const QByteArray& waiter : waiters) {
        m_cli->ask({ "RPUSH", fairQueue(), waiter });
        m_cli->ask({ "ZADD", "redisson_lock_timeout:{invoices}", epochMsIn(900'000), waiter });
    }
}

void LibraryClientsTest::acquireWritesNoStringAfterAHash()
{
    holdAsRedisson("300000");
    const CliResult refused = run("acquire invoices --wait 20s --token mine");
    QVERIFY2(refused.status == 2 && refused.err.contains("WRONGTYPE"), refused.err.constData());

    m_cli->ask({ "SET", "lock:plain", "worker-7", "PX", "700" });
    QCOMPARE(run("acquire lock:plain --wait 20s").status, 0);
}

void LibraryClientsTest::anOwnHashLastsAsLongAsItsCommand()
{
    enqueue({ liveWaiter() });
    BlockingClient waiter(m_cli->server().socketPath());
    waiter.run({ "SUBSCRIBE", "redisson_lock__channel:{invoices}:" + liveWaiter() });
    const CliResult result = run("acquire invoices --family redisson --environment production --arm --reason test "
                                 "-- redis-cli -s "
        + m_cli->server().socketPath().toUtf8() + " TYPE invoices");
    QVERIFY2(result.status == 0 && result.out == "hash\n", QByteArray(result.out + result.err).constData());
    QCOMPARE(m_cli->ask({ "EXISTS", "invoices" }), QByteArray("0"));
    QCOMPARE(firstMessage(waiter), QByteArray("0"));
    QCOMPARE(run("audit --json --action acquire").lines().value(0).value(u"family").toString(), u"redisson");
}

void LibraryClientsTest::anOwnHashIsGuardedByItsToken()
{
    for (const char* option : { "--fence", "--token mine" })
        QCOMPARE(run("acquire invoices --family redisson " + QByteArray(option)).status, 2);
    const QByteArray token
        = run("acquire invoices --family redisson --json").json().value(u"token").toString().toUtf8();
    QCOMPARE(run("acquire invoices --family redisson").status, 1);
    QCOMPARE(run("extend invoices --ttl 1h --token " + token).status, 0);

    m_cli->ask({ "DEL", "invoices" });
    holdAsRedisson("300000");
    QCOMPARE(run("extend invoices --ttl 1h --token " + token).status, 1);
    m_cli->ask({ "HSET", "invoices", "mode", "read", token, "1" }); // one of two readers
    QCOMPARE(run("extend invoices --ttl 1h --token " + token).status, 1);
    QVERIFY(m_cli->ask({ "PTTL", "invoices" }).toLongLong() <= 300'000);
}

void LibraryClientsTest::aFairReleasePassesDeadWaiters()
{
    holdAsRedisson("600000");
    enqueue({ deadWaiter(), liveWaiter(), deadWaiter() + '0' });
    BlockingClient waiter(m_cli->server().socketPath());
    waiter.run({ "SUBSCRIBE", "redisson_lock__channel:{invoices}:" + liveWaiter() });
    QCOMPARE(release("invoices --any-token --watch-after 0").status, 0);
    QCOMPARE(firstMessage(waiter), QByteArray("0"));
    QCOMPARE(m_cli->ask({ "LRANGE", fairQueue(), "0", "-1" }), QByteArray(liveWaiter() + ' ' + deadWaiter() + '0'));
    QCOMPARE(m_cli->ask({ "ZCARD", "redisson_lock_timeout:{invoices}" }), QByteArray("2"));
}

void LibraryClientsTest::aQueueReleaseSeesTheNextHolder()
{
    enqueue({ deadWaiter(), liveWaiter() });
    const auto process = m_cli->start(cliWords("force-release --yes --reason dead --json --watch-after 20s "
        + fairQueue() + " --expect-token " + deadWaiter()));
    QTRY_COMPARE_WITH_TIMEOUT(m_cli->ask({ "LINDEX", fairQueue(), "0" }), liveWaiter(), 20'000);
    m_cli->ask({ "HSET", "invoices", liveWaiter(), "1" });
    const QJsonObject result = CliFixture::finish(*process).json().value(u"results").toArray().at(0).toObject();
    const QJsonObject next = result.value(u"next_holder").toObject();
    QCOMPARE(next.value(u"kind").toString(), u"other");
    QCOMPARE(next.value(u"token").toString().toUtf8(), liveWaiter());
}

void LibraryClientsTest::theEndOfACommandWakesSpring()
{
    BlockingClient waiter(m_cli->server().socketPath());
    waiter.run({ "PSUBSCRIBE", "app:shop-channel:*" });
    QCOMPARE(run("acquire app:shop:run -- true").status, 0);
    QCOMPARE(firstMessage(waiter), QByteArray("app:shop:run"));
}

void LibraryClientsTest::previewsNameWhatAnActionCannotDo()
{
    const QByteArray uuid = "3f0c7a52-91be-4d06-8a47-c25e60b1d9f3";
    m_cli->ask({ "SET", "redlock:run", uuid, "PX", "600000" });
    QVERIFY(run("force-release redlock:run --any-token --dry-run").out.contains("with RedLock.net, the holder"));

    const FamilyId spring = FamilyRegistry::instance().byName("spring-integration");
    QVERIFY(actExplanation(spring, LockAct::Release).contains(u"restart that process"));
    QVERIFY(actExplanation(spring, LockAct::Shorten).contains(u"does not wake"));
}

void LibraryClientsTest::aReturnedPermitOffersNoUndo()
{
    const QByteArray key = "{exports}:q0Zb7m3XhT1uVw9aKc4dLg:semaphore";
    m_cli->ask({ "SET", key, "0" });
    const CliResult result = run("force-release --yes --reason dead --watch-after 0 --any-token " + key);
    QCOMPARE(m_cli->ask({ "GET", key }), QByteArray("1"));
    QVERIFY2(result.err.contains("cannot be taken back"), result.err.constData());
    QVERIFY2(!result.out.contains("lockscope-cli restore"), result.out.constData());
}

void LibraryClientsTest::shardedWaitersNeedTheirPermission()
{
    m_cli->ask({ "ACL", "SETUSER", "default", "-spublish" });
    holdAsRedisson("600000");
    QCOMPARE(release("invoices --any-token --watch-after 0").status, 0);

    holdAsRedisson("600000");
    BlockingClient waiter(m_cli->server().socketPath());
    waiter.run({ "SSUBSCRIBE", "redisson_lock__channel:{invoices}" });
    const CliResult refused = release("invoices --any-token --watch-after 0");
    QVERIFY2(refused.status == 3 && refused.out.contains("spublish"), refused.out.constData());
    QCOMPARE(m_cli->ask({ "EXISTS", "invoices" }), QByteArray("1"));
}

void LibraryClientsTest::aTraceFindsShardedWaiters()
{
    ClusterFixture cluster(1, false);
    QVERIFY(cluster.waitUntilOk());
    cluster.servers().run(0, { "SET", "export:slots", "0" });
    BlockingClient waiter(cluster.servers().server(0).socketPath());
    waiter.run({ "SSUBSCRIBE", "redisson_sc:{export:slots}" });
    const CliResult traced
        = run("trace --json --yes --force --duration 2s --uri redis-cluster://" + cluster.nameOf(0).toUtf8());
    const QJsonObject lock = traced.json().value(u"locks").toArray().at(0).toObject();
    QVERIFY2(lock.value(u"key").toString() == u"export:slots", QByteArray(traced.out + traced.err).constData());
}

void LibraryClientsTest::subscribersAreALowerBound()
{
    holdAsRedisson("300000");
    const QJsonObject shown = run("show invoices --json").json();
    QCOMPARE(shown.value(u"waiters").toInt(-1), 0);
    QCOMPARE(shown.value(u"waiters_bound").toString(), u"at_least");

    m_cli->ask({ "DEL", "invoices" });
    enqueue({ deadWaiter() });
    QCOMPARE(run("show invoices --json").json().value(u"waiters_bound").toString(), u"exact");
}

void LibraryClientsTest::aBullJobTellsItsAge()
{
    constexpr qint64 ageMs = 10'800'000;
    m_cli->ask({ "HSET", "bull:reports:7", "name", "sales", "data", "{}", "processedOn", epochMsIn(-ageMs) });
    m_cli->ask({ "SET", "bull:reports:7:lock", "75b26635-c191-428a-b121-3616b2a9a34f:5", "PX", "300000" });
    for (const QJsonObject& lock : { locks().at(0).toObject(), run("show bull:reports:7:lock --json").json() }) {
        QCOMPARE(lock.value(u"owner").toObject().value(u"job_name").toString(), u"sales");
        QCOMPARE(lock.value(u"held_bound").toString(), u"exact");
        QVERIFY(std::abs(lock.value(u"held_ms").toInteger() - ageMs) < 60'000);
    }
}

void LibraryClientsTest::mediaWikiLocksEndAtTheirField()
{
    const QByteArray session = "EX:7b997dd54c9d5147f905272eca3d6c7e";
    for (const auto& [key, leftMs] : { std::pair("running", 240'000), std::pair("ended", -600'000) }) {
        m_cli->ask({ "HSET", key, session, epochMsIn(leftMs).chopped(3) });
        m_cli->ask({ "EXPIRE", key, "7200" });
    }
    const QJsonArray listed = locks();
    QCOMPARE(listed.size(), 1);
    QCOMPARE(listed.at(0).toObject().value(u"key").toString(), u"running");
    QVERIFY(std::abs(listed.at(0).toObject().value(u"ttl_ms").toInteger() - 240'000) < 60'000);
}

void LibraryClientsTest::copiesOfALockAreOneRow()
{
    const auto hold = [this](const QByteArray& key, char token) {
        m_cli->ask({ "SET", "rueidislock:" + key, QByteArray(24, token), "PX", "300000" });
    };
    for (const char* key : { "0:run", "1:run", "2:run" })
        hold(key, '\x81');
    const QJsonArray listed = locks();
    QCOMPARE(listed.size(), 1);
    QCOMPARE(listed.at(0).toObject().value(u"parts").toArray().size(), 3);

    // A majority without the first key is still a lock, and a rival's key is not one of its copies.
    m_cli->ask({ "DEL", "rueidislock:0:run" });
    QCOMPARE(locks().size(), 1);
    hold("0:run", '\x82');
    QCOMPARE(locks().size(), 2);
}

QTEST_GUILESS_MAIN(LibraryClientsTest)
#include "tst_libraryclients.moc"
