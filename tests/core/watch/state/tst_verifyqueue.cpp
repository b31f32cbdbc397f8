// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/verifyqueue.h"

#include "redis/sandboxserver.h"
#include "support/blockingclient.h"
#include "support/connectionsupport.h"
#include "support/scriptedserver.h"
#include "support/testsupport.h"

#include <QScopeGuard>

using namespace lockscope;

/// Which keys are read, how often, and what is told of them.
class VerifyQueueTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();
    void changesAreReadBesideAFullPass();
    void everyTypeIsToldAsWhatItIs();
    void changesBeforeTheReadAreOne();
    void aChangeDuringTheReadIsReadAgain();
    void onlyAnnouncedChangesAreUnread();
    void whatIsCancelledIsNotTold();
    void nothingIsSentWithoutALink();
    void theBudgetLetsAllThroughInTime();

private:
    void makeQueue(const LoadBudget::Limits& limits = LoadBudget::limitsAt(Pace::Full, 0));
    [[nodiscard]] int readingsOf(const QByteArray& key) const;
    [[nodiscard]] KeyReading last(const QByteArray& key) const;

    std::unique_ptr<SandboxServer> m_server;
    std::unique_ptr<BlockingClient> m_client;
    std::unique_ptr<Connection> m_connection;
    std::unique_ptr<LoadBudget> m_budget;
    std::unique_ptr<VerifyQueue> m_queue;
    std::vector<KeyReading> m_readings;
};

using Priority = VerifyQueue::Priority;

static ChangeHints heard()
{
    ChangeHints hints;
    hints.byEvent = true;
    return hints;
}

void VerifyQueueTest::init()
{
    auto server = SandboxServer::start();
    VERIFY_RESULT(server);
    m_server = std::move(*server);
    m_client = std::make_unique<BlockingClient>(m_server->socketPath());
    m_connection = std::make_unique<Connection>(m_server->spec(), openGate(true));
    m_readings.clear();
    makeQueue();
}

void VerifyQueueTest::cleanup()
{
    m_connection.reset(); // before the queue, which gets the answers
    m_queue.reset();
}

void VerifyQueueTest::makeQueue(const LoadBudget::Limits& limits)
{
    m_queue.reset();
    m_budget = std::make_unique<LoadBudget>(SystemClock::instance(), limits);
    m_queue = std::make_unique<VerifyQueue>(*m_connection, SystemClock::instance(), *m_budget,
        [this](const KeyReading& reading, const ChangeHints& /*hints*/) { m_readings.push_back(reading); });
}

int VerifyQueueTest::readingsOf(const QByteArray& key) const
{
    return int(std::count_if(
        m_readings.begin(), m_readings.end(), [&key](const KeyReading& reading) { return reading.sample.key == key; }));
}

KeyReading VerifyQueueTest::last(const QByteArray& key) const
{
    const auto found = std::find_if(m_readings.rbegin(), m_readings.rend(),
        [&key](const KeyReading& reading) { return reading.sample.key == key; });
    return found == m_readings.rend() ? KeyReading() : *found;
}

void VerifyQueueTest::changesAreReadBesideAFullPass()
{
    ScriptedServer server;
    server.addConnection(ScriptedServer::handshake());
    Connection connection(server.spec(), openGate(true));
    connection.open();
    QTRY_VERIFY(connection.isReady());
    LoadBudget budget(SystemClock::instance(), LoadBudget::limitsAt(Pace::Full, 0));
    VerifyQueue queue(connection, SystemClock::instance(), budget,
        [](const KeyReading& /*reading*/, const ChangeHints& /*hints*/) {});
    const auto end = qScopeGuard([&connection] { connection.close(); }); // before the queue, which gets the answers
    for (int i = 0; i < 2 * budget.window(); ++i)
        queue.request(QByteArray::number(i), Priority::Unknown, {});
    const auto reads = [&server] { return int(server.commandsSeen().count("GETRANGE")); };
    QTRY_COMPARE(reads(), budget.window());
    queue.request("lock:due", Priority::Urgent, {});
    queue.request("lock:changed", Priority::Normal, {});
    QTRY_COMPARE(reads(), budget.window() + 2);
}

void VerifyQueueTest::everyTypeIsToldAsWhatItIs()
{
    m_client->run({ "SET", "string", "token", "PX", "60000" });
    m_client->run({ "HSET", "hash", "holder:1", "1" });
    m_client->run({ "XADD", "stream", "*", "a", "b" });
    m_connection->open();
    QTRY_VERIFY(m_connection->isReady());
    for (const char* key : { "string", "hash", "stream", "missing" })
        m_queue->request(QByteArrayView(key), Priority::Normal, {});
    QTRY_COMPARE(m_readings.size(), size_t(4));
    QCOMPARE(last("string").outcome, KeyReading::Outcome::Present);
    QCOMPARE(last("string").sample.value, QByteArray("token"));
    QVERIFY(last("string").sample.ttlMs > 50000);
    QCOMPARE(last("hash").outcome, KeyReading::Outcome::Present);
    QCOMPARE(last("hash").sample.type, KeyType::Hash);
    QCOMPARE(last("hash").sample.elements.size(), size_t(1));
    QCOMPARE(last("stream").outcome, KeyReading::Outcome::OtherType);
    QCOMPARE(last("missing").outcome, KeyReading::Outcome::Missing);
    QCOMPARE(m_queue->backlog(), size_t(0));
}

void VerifyQueueTest::changesBeforeTheReadAreOne()
{
    m_connection->open();
    QTRY_VERIFY(m_connection->isReady());
    m_queue->request("a", Priority::Normal, heard());
    m_queue->request("b", Priority::Normal, heard());
    QCOMPARE(m_queue->merged(), quint64(0));
    m_queue->request("a", Priority::Normal, heard());
    m_queue->request("b", Priority::Visible, {}); // somebody only looks
    QCOMPARE(m_queue->merged(), quint64(1));
    QTRY_COMPARE(m_queue->backlog(), size_t(0));
    QCOMPARE(m_readings.size(), size_t(2));
}

void VerifyQueueTest::aChangeDuringTheReadIsReadAgain()
{
    m_connection->open();
    QTRY_VERIFY(m_connection->isReady());
    m_server->suspend();
    m_queue->request("changed", Priority::Normal, heard());
    m_queue->request("looked-at", Priority::Normal, heard());
    QTRY_COMPARE(m_queue->waiting(Priority::Normal), size_t(0)); // both are on their way
    m_queue->request("changed", Priority::Normal, heard());
    m_queue->request("looked-at", Priority::Visible, {});
    m_server->resume();
    QTRY_COMPARE(m_queue->backlog(), size_t(0));
    QCOMPARE(readingsOf("changed"), 2);
    QCOMPARE(readingsOf("looked-at"), 1);
}

void VerifyQueueTest::onlyAnnouncedChangesAreUnread()
{
    m_queue->request("changed", Priority::Normal, heard());
    m_queue->request("routine", Priority::Background, {});

    const auto hasChanged = m_queue->unreadChanges();
    m_queue->request("later", Priority::Normal, heard());
    m_queue->cancel("changed");
    QVERIFY(hasChanged("changed"));
    QVERIFY(!hasChanged("routine"));
    QVERIFY(!hasChanged("later"));
}

void VerifyQueueTest::whatIsCancelledIsNotTold()
{
    m_connection->open();
    QTRY_VERIFY(m_connection->isReady());
    m_server->suspend();
    m_queue->request("sent", Priority::Normal, heard());
    QTRY_COMPARE(m_queue->waiting(Priority::Normal), size_t(0));
    m_queue->request("waiting", Priority::Normal, heard());
    m_queue->cancel("sent");
    m_queue->cancel("waiting");
    m_queue->request("other", Priority::Normal, heard());
    m_server->resume();
    QTRY_COMPARE(m_queue->backlog(), size_t(0));
    QCOMPARE(m_readings.size(), size_t(1));
    QCOMPARE(readingsOf("other"), 1);
}

void VerifyQueueTest::nothingIsSentWithoutALink()
{
    m_queue->request("early", Priority::Urgent, heard());
    QTest::qWait(0);
    m_connection->open();
    QTRY_VERIFY(m_connection->isReady());
    m_queue->request("later", Priority::Normal, heard());
    QTRY_COMPARE(m_queue->backlog(), size_t(0));
    QCOMPARE(readingsOf("early"), 1);
    QCOMPARE(last("early").outcome, KeyReading::Outcome::Missing);
}

void VerifyQueueTest::theBudgetLetsAllThroughInTime()
{
    LoadBudget::Limits limits;
    limits.keysPerSecond = 500;
    makeQueue(limits);
    m_connection->open();
    QTRY_VERIFY(m_connection->isReady());
    for (int i = 0; i < 700; ++i)
        m_queue->request(QByteArray::number(i), Priority::Background, {});
    QTRY_COMPARE_WITH_TIMEOUT(m_readings.size(), size_t(700), 30000);
}

QTEST_GUILESS_MAIN(VerifyQueueTest)
#include "tst_verifyqueue.moc"
