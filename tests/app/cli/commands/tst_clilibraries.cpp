// SPDX-License-Identifier: GPL-3.0-or-later

// What lock libraries leave on a server, and what a person gets to see and to do with it: the real program, with a
// waiter that must wake where the library has one.
#include "operations/release/acttext.h"
#include "support/blockingclient.h"
#include "support/buildpaths.h"
#include "support/clifixture.h"
#include "support/messagetexts.h"

#include <QJsonArray>
#include <QTest>

using namespace lockscope;
using Commands = QList<QByteArrayList>;

class CliLibrariesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase() { m_cli = std::make_unique<CliFixture>(cliPath()); }
    void init() { m_cli->ask({ "FLUSHALL" }); }
    void numbersThatCountStay_data();
    void numbersThatCountStay();
    void aNumberThatIsALockGoes();
    void sleepersAreWoken_data();
    void sleepersAreWoken();
    void theQueueOfALockThatIsGone();
    void manyHoldersAreOneLock_data();
    void manyHoldersAreOneLock();
    void oneLockOverSeveralKeys();
    void heldSinceTheTokenTells();
    void dangersAreTold();
    void dangersAreToldBeforeTheAct();

private:
    void leave(const Commands& commands)
    {
        for (const QByteArrayList& command : commands)
            m_cli->ask(command);
    }
    CliResult release(const QStringList& options)
    {
        return m_cli->run(QStringList { QStringLiteral("force-release"), QStringLiteral("--json"),
                              QStringLiteral("--yes"), QStringLiteral("--reason"), QStringLiteral("looked stuck") }
            + options);
    }
    [[nodiscard]] QJsonArray locks(const QStringList& options = {})
    {
        return m_cli->run(QStringList { QStringLiteral("list"), QStringLiteral("--json") } + options)
            .json()
            .value(QLatin1StringView("locks"))
            .toArray();
    }
    [[nodiscard]] static QByteArray inMs(qint64 ms)
    {
        return QByteArray::number(QDateTime::currentMSecsSinceEpoch() + ms);
    }

    std::unique_ptr<CliFixture> m_cli;
};

void CliLibrariesTest::numbersThatCountStay_data()
{
    QTest::addColumn<Commands>("left");
    QTest::addColumn<QByteArray>("key");
    QTest::addColumn<int>("givenBack");
    const QByteArray permit = QByteArray::fromHex("02003031323334353637383961626364");
    QTest::newRow("Redisson's expirable permits") << Commands { { "SET", "import-semaphore", "3" },
        { "ZADD", "{import-semaphore}:timeout", inMs(60000), permit } }
                                                  << QByteArray("import-semaphore") << 1;
    QTest::newRow("the same under a name that says nothing")
        << Commands { { "SET", "{app}:printers", "3" }, { "ZADD", "{app}:printers:timeout", inMs(60000), permit } }
        << QByteArray("{app}:printers") << 1;
    QTest::newRow("a semaphore with a TTL")
        << Commands { { "SET", "ttl-semaphore", "2", "PX", "600000" } } << QByteArray("ttl-semaphore") << 0;
    QTest::newRow("the mark of a Ruby semaphore")
        << Commands { { "SET", "SEMAPHORE:import:EXISTS", "1" }, { "RPUSH", "SEMAPHORE:import:AVAILABLE", "0" } }
        << QByteArray("SEMAPHORE:import:EXISTS") << 0;
    QTest::newRow("running jobs of gocraft/work")
        << Commands { { "SET", "work:jobs:export:lock", "1" }, { "HSET", "work:jobs:export:lock_info", "pool-1", "1" } }
        << QByteArray("work:jobs:export:lock") << 0;
    QTest::newRow("a capacity") << Commands { { "SET", "orders:lock:capacity", "5" } }
                                << QByteArray("orders:lock:capacity") << 0;
    QTest::newRow("a fencing counter") << Commands { { "SET", "redisson_lock_token:{order}", "17" } }
                                       << QByteArray("redisson_lock_token:{order}") << 0;
}

void CliLibrariesTest::numbersThatCountStay()
{
    QFETCH(Commands, left);
    QFETCH(QByteArray, key);
    leave(left);
    const QByteArray before = m_cli->ask({ "GET", key });
    const CliResult result = release({ QString::fromUtf8(key), QStringLiteral("--any-token") });
    QCOMPARE(result.status, 1);
    const QJsonObject outcome = result.json().value(QLatin1StringView("results")).toArray().at(0).toObject();
    QCOMPARE(outcome.value(QLatin1StringView("outcome")).toString(), QStringLiteral("refused"));
    QVERIFY2(!outcome.value(QLatin1StringView("error")).isNull(), result.out.constData());
    QCOMPARE(m_cli->ask({ "GET", key }), before);
    // No other act may touch it either, and nobody is shown a stuck lock.
    m_cli->run({ QStringLiteral("force-release"), QString::fromUtf8(key), QStringLiteral("--act"),
        QStringLiteral("add-ttl"), QStringLiteral("--ttl"), QStringLiteral("5s"), QStringLiteral("--expect-token"),
        QString::fromUtf8(before), QStringLiteral("--reason"), QStringLiteral("x"), QStringLiteral("--yes") });
    for (const QJsonValue& lock : locks({ QStringLiteral("--match"), QStringLiteral("*") }))
        QVERIFY(lock.toObject().value(QLatin1StringView("key")).toString().toUtf8() != key);
    release({ QStringLiteral("--match"), QString::fromUtf8(key), QStringLiteral("--possible"),
        QStringLiteral("--any-token") });
    QCOMPARE(m_cli->ask({ "GET", key }), before);
    // The locks beside it end as their library ends them: that gives their permits back.
    QFETCH(int, givenBack);
    release({ QStringLiteral("--match"), QStringLiteral("*"), QStringLiteral("--possible"),
        QStringLiteral("--any-token") });
    QCOMPARE(m_cli->ask({ "GET", key }).toInt(), before.toInt() + givenBack);
}

void CliLibrariesTest::aNumberThatIsALockGoes()
{
    m_cli->ask({ "SET", "lock:shop:1", "1", "NX", "PX", "60000" });
    QCOMPARE(release({ QStringLiteral("lock:shop:1"), QStringLiteral("--any-token") }).status, 0);
    QCOMPARE(m_cli->ask({ "EXISTS", "lock:shop:1" }), QByteArray("0"));
}

void CliLibrariesTest::sleepersAreWoken_data()
{
    QTest::addColumn<Commands>("left");
    QTest::addColumn<QByteArray>("key");
    QTest::addColumn<QByteArrayList>("waits");
    const QByteArray uuid = "3f0e6d52-8c1b-4a7e-9d43-5b2a1c0e9f87";
    QTest::newRow("python-redis-lock with an id of the program's own")
        << Commands { { "SET", "lock:import", "worker-7", "PX", "60000" } } << QByteArray("lock:import")
        << QByteArrayList { "BLPOP", "lock-signal:import", "20" };
    QTest::newRow("a Spring registry whose name has a colon")
        << Commands { { "SET", "app:locks:order-7", uuid, "PX", "60000" } } << QByteArray("app:locks:order-7")
        << QByteArrayList { "PSUBSCRIBE", "app:locks-channel:*" };
    QTest::newRow("a latch with a hash tag")
        << Commands { { "SET", "{app}:job-latch", "2" } } << QByteArray("{app}:job-latch")
        << QByteArrayList { "SUBSCRIBE", "redisson_countdownlatch__channel__{{app}:job-latch}" };
    QTest::newRow("a Ruby semaphore") << Commands { { "SET", "SEMAPHORE:pdf:EXISTS", "1" },
        { "HSET", "SEMAPHORE:pdf:GRABBED", "0", "1766110321.5" } }
                                      << QByteArray("SEMAPHORE:pdf:GRABBED")
                                      << QByteArrayList { "BLPOP", "SEMAPHORE:pdf:AVAILABLE", "20" };
}

void CliLibrariesTest::sleepersAreWoken()
{
    QFETCH(Commands, left);
    QFETCH(QByteArray, key);
    QFETCH(QByteArrayList, waits);
    leave(left);
    BlockingClient waiter(m_cli->server().socketPath());
    const bool subscribes = waits.constFirst().endsWith("SUBSCRIBE");
    waiter.queue(waits);
    waiter.flush();
    if (subscribes)
        waiter.read();
    else
        QTRY_VERIFY(m_cli->ask({ "INFO", "clients" }).contains("blocked_clients:1"));
    const CliResult result = release({ QString::fromUtf8(key), QStringLiteral("--any-token") });
    QCOMPARE(result.status, 0);
    if (subscribes)
        m_cli->ask({ "CLIENT", "KILL", "TYPE", "pubsub" }); // what was published comes first, then the end
    const BlockingClient::Answer woken = waiter.read();
    QVERIFY2(woken.type == '*' && woken.items.size() >= 2, result.out.constData());
}

void CliLibrariesTest::theQueueOfALockThatIsGone()
{
    const QByteArray first = "8f2a4c10-6b1d-4e0f-9a37-2c5d8e7b6a01:61";
    const QByteArray second = "1d7e9b32-0c4f-4a6e-8b15-7f3a2d9c4e02:74";
    leave({ { "RPUSH", "redisson_lock_queue:{report}", first, second },
        { "ZADD", "redisson_lock_timeout:{report}", inMs(290000), first, inMs(590000), second } });
    const QJsonArray listed = locks();
    QCOMPARE(listed.size(), 1);
    QCOMPARE(listed.at(0).toObject().value(QLatin1StringView("token")).toString().toUtf8(), first);
    // Whoever asks for the lock by its own name is told of the queue, too.
    const QJsonObject shown
        = m_cli->run({ QStringLiteral("show"), QStringLiteral("report"), QStringLiteral("--json") }).json();
    QCOMPARE(shown.value(QLatin1StringView("waiters")).toInt(), 2);
    QCOMPARE(release({ QStringLiteral("report"), QStringLiteral("--any-token") }).status, 0);
    QCOMPARE(m_cli->ask({ "DBSIZE" }), QByteArray("0"));
}

void CliLibrariesTest::manyHoldersAreOneLock_data()
{
    QTest::addColumn<QByteArray>("key");
    QTest::addColumn<int>("holders");
    QTest::newRow("readers") << QByteArray("lock:catalogue") << 600;
    QTest::newRow("permits") << QByteArray("{printers}:timeout") << 20000;
}

void CliLibrariesTest::manyHoldersAreOneLock()
{
    QFETCH(QByteArray, key);
    QFETCH(int, holders);
    const bool reads = !key.endsWith(":timeout");
    const QByteArray end = inMs(600000);
    BlockingClient client(m_cli->server().socketPath());
    if (reads)
        client.run({ "HSET", key, "mode", "read" });
    for (int i = 0; i < holders; ++i) {
        const QByteArray number = QByteArray::number(i).rightJustified(12, '0');
        const QByteArray id = "8f2a4c10-6b1d-4e0f-9a37-" + number;
        client.queue(reads ? QByteArrayList { "HSET", key, id + ':' + number, "1" }
                           : QByteArrayList { "ZADD", key, end, "id--" + number });
    }
    client.flush();
    for (int i = 0; i < holders; ++i)
        client.read();
    client.run({ "PEXPIRE", key, "600000" });
    const QJsonArray listed = locks();
    QCOMPARE(listed.size(), 1);
    QCOMPARE(listed.at(0).toObject().value(QLatin1StringView("holder_count")).toInt(), holders);
    const QJsonObject shown
        = m_cli->run({ QStringLiteral("show"), QString::fromUtf8(key), QStringLiteral("--json") }).json();
    QCOMPARE(shown.value(QLatin1StringView("holder_count")).toInt(), holders);
}

void CliLibrariesTest::oneLockOverSeveralKeys()
{
    const QByteArray token = "rQ7uY3Jt8m0fQ2xJ_v1bLg";
    leave({ { "SET", "lock:account:1", token, "PX", "60000" }, { "SET", "lock:account:2", token, "PX", "60000" },
        { "SET", "lock:account:3", "rQ7uY3Jt8m0fQ2xJ_v1bLQ", "PX", "60000" } });
    QVERIFY(m_cli->run({ QStringLiteral("show"), QStringLiteral("lock:account:1") }).out.contains("lock:account:2"));
    QCOMPARE(release({ QStringLiteral("lock:account:1"), QStringLiteral("--expect-token"), QString::fromUtf8(token) })
                 .status,
        0);
    QCOMPARE(m_cli->ask({ "KEYS", "*" }), QByteArray("lock:account:3"));
}

void CliLibrariesTest::heldSinceTheTokenTells()
{
    const QByteArray taken = QDateTime::currentDateTimeUtc().addSecs(-7200).toString(Qt::ISODateWithMs).toUtf8();
    const QByteArray token = "ADDED:" + taken + "@worker-7";
    m_cli->ask({ "SET", "job-lock:default:report", token, "PX", "9000000" });
    const qint64 held = locks().at(0).toObject().value(QLatin1StringView("held_ms")).toInteger();
    QVERIFY2(held > 7'150'000 && held < 7'400'000, QByteArray::number(held).constData());
}

void CliLibrariesTest::dangersAreTold()
{
    const QJsonArray families = m_cli->run({ QStringLiteral("families"), QStringLiteral("--json") })
                                    .json()
                                    .value(QLatin1StringView("families"))
                                    .toArray();
    int told = 0;
    for (const QJsonValue& family : families) {
        const QString danger = family.toObject().value(QLatin1StringView("danger")).toString();
        const QString gentler = family.toObject().value(QLatin1StringView("gentler")).toString();
        QCOMPARE(danger.isEmpty(), gentler.isEmpty());
        told += danger.isEmpty() ? 0 : 1;
    }
    QVERIFY(told >= 3); // Bull, BullMQ and Hangfire
}

void CliLibrariesTest::dangersAreToldBeforeTheAct()
{
    const auto planFor = [](const char* key) {
        return QStringList { QStringLiteral("force-release"), QString::fromLatin1(key), QStringLiteral("--any-token"),
            QStringLiteral("--dry-run") };
    };
    m_cli->ask({ "SET", "{hangfire}:locks:schedulepoller", "7f0c2c1e-5b1a-4d0e-9c36-0b6a5f1d2e3c", "PX", "60000" });
    const CliResult poller = m_cli->run(planFor("{hangfire}:locks:schedulepoller"));
    QVERIFY2(statesFacts(poller.out, { "1.9.4", "per second" }), poller.out.constData());
    m_cli->ask({ "SET", "bull:mail:17:lock", "3f0e6d52-8c1b-4a7e-9d43-5b2a1c0e9f87", "PX", "30000" });
    const QStringList plan = planFor("bull:mail:17:lock");
    const CliResult text = m_cli->run(plan);
    QVERIFY2(text.out.contains("maxStalledCount") && text.out.contains(actTitle(LockAct::Shorten).toUtf8()),
        text.out.constData());
    const QJsonObject impact = m_cli->run(plan + QStringList { QStringLiteral("--json") })
                                   .json()
                                   .value(QLatin1StringView("targets"))
                                   .toArray()
                                   .at(0)
                                   .toObject()
                                   .value(QLatin1StringView("impact"))
                                   .toObject();
    QVERIFY(impact.value(QLatin1StringView("danger")).toString().contains(QStringLiteral("maxStalledCount")));
    QCOMPARE(impact.value(QLatin1StringView("gentler")).toString(), QStringLiteral("shorten"));
}

QTEST_GUILESS_MAIN(CliLibrariesTest)
#include "tst_clilibraries.moc"
