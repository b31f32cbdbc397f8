// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/execute/turnwatch.h"
#include "support/connectionsupport.h"
#include "support/scriptedserver.h"
#include "support/steppedclock.h"

#include <QSignalSpy>
#include <QTest>

#include <optional>

using namespace lockscope;

namespace {

/// Opens the connection if necessary, and waits until it has the replies to all earlier commands.
[[nodiscard]] bool hasAllReplies(Connection& connection)
{
    if (!connection.isReady())
        connection.open();
    if (!QTest::qWaitFor([&connection] { return connection.isReady(); }, leastPatienceMs))
        return false;

    // The scripted server would reply to a PING ahead of earlier commands.
    const auto last = std::make_shared<Outcome>();
    connection.send({ "DBSIZE" }, [last](Result<ReplyView> reply) { last->handler()(std::move(reply)); });
    return QTest::qWaitFor([&last] { return last->calls > 0; }, leastPatienceMs) && !last->error;
}

} // namespace

/// A poll of two masters, of which one has reported a hold, and the other has not replied yet.
class TurnWatchTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup();
    void theHolderIsReadWhenThePollEnds();
    void nothingIsSentToADeletedMaster();

private:
    struct Rig {
        ScriptedServer holdingServer;
        ScriptedServer silentServer;
        SteppedClock clock;
        std::optional<Connection> holding;
        std::optional<Connection> silent;
        std::optional<TurnWatch> watch;
    };

    void connectToHoldingServer() { m_rig->holding.emplace(m_rig->holdingServer.spec(), openGate(true), patient()); }
    [[nodiscard]] static ConnectionOptions patient();

    std::unique_ptr<Rig> m_rig;
};

/// Only the test ends the poll, however long it takes.
ConnectionOptions TurnWatchTest::patient()
{
    ConnectionOptions options;
    options.connectTimeout = options.commandTimeout = 1h;
    return options;
}

void TurnWatchTest::init()
{
    m_rig = std::make_unique<Rig>();
    m_rig->holdingServer.addConnection(ScriptedServer::handshake().answerAllWith(":60000\r\n"));
    m_rig->silentServer.addConnection(ScriptedServer::handshake().expect("DBSIZE").send(":0\r\n"));
    connectToHoldingServer();
    m_rig->silent.emplace(m_rig->silentServer.spec(), openGate(true), patient());
    QVERIFY(hasAllReplies(*m_rig->holding) && hasAllReplies(*m_rig->silent));

    m_rig->watch.emplace(QList { &*m_rig->holding, &*m_rig->silent }, m_rig->clock, "lock:a", nullptr);
    m_rig->watch->poll(KeyType::String, 1h);
    QVERIFY(hasAllReplies(*m_rig->holding));
    QVERIFY(m_rig->holdingServer.commandsSeen().contains("PTTL"));
}

void TurnWatchTest::cleanup() { m_rig.reset(); }

void TurnWatchTest::theHolderIsReadWhenThePollEnds()
{
    const QSignalSpy polled(&*m_rig->watch, &TurnWatch::polled);
    m_rig->silent->close();
    QCOMPARE(polled.size(), 1);
    QVERIFY(hasAllReplies(*m_rig->holding));
    QVERIFY(m_rig->holdingServer.commandsSeen().contains("GETRANGE"));
}

/// At shutdown, the masters are deleted one after the other, and the last one ends the poll.
void TurnWatchTest::nothingIsSentToADeletedMaster()
{
    // A new connection at the address of the deleted one shows a use of the dangling pointer without a sanitizer.
    connectToHoldingServer();
    QVERIFY(hasAllReplies(*m_rig->holding));

    const QSignalSpy polled(&*m_rig->watch, &TurnWatch::polled);
    m_rig->silent.reset();
    QCOMPARE(polled.size(), 1);
    QCOMPARE(polled.first().first().toBool(), false);
    QVERIFY(hasAllReplies(*m_rig->holding));
    QVERIFY(!m_rig->holdingServer.commandsSeen().contains("GETRANGE"));
}

QTEST_GUILESS_MAIN(TurnWatchTest)
#include "tst_turnwatch.moc"
