// SPDX-License-Identifier: GPL-3.0-or-later
#include "errors/diagnosis.h"
#include "redis/link/subscriber.h"
#include "redis/luascript.h"
#include "redis/sandboxserver.h"
#include "redis/topology/balancercheck.h"
#include "support/commandproxy.h"
#include "support/connectionsupport.h"
#include "support/scriptedserver.h"
#include "support/testsupport.h"

#include <QSignalSpy>

using namespace lockscope;

/// What links learn of a server that closes them, and of a proxy that knows not every command.
class BetweenTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void theLastWordsSayWhyItEnded();
    void aNameThatClosesTheLinkIsLeftOut();
    void aPortThatClosesAtOnceMayWantTls();
    void aTlsAlertIsRecognised();
    void aToldAddressOutOfReachNamesWhoToldIt();
    void aClosedCommandIsSentTwiceAndNoMore();
    void aClosedCommandIsTriedAgainAside();
    void aScriptThatMayHaveRunIsNotSentAgain();
    void amongManyTheClosedOneIsFound();
    void aChanceCutBlamesNobody();
    void aSubscriberGivesUpAtAProxy();
    void severalServersBehindOneAddressAreNoticed_data();
    void severalServersBehindOneAddressAreNoticed();

private:
    std::unique_ptr<SandboxServer> m_server;
    std::unique_ptr<SandboxServer> m_other;
};

/// Reconnects quickly, but does not take a slow reply for a lost one.
static ConnectionOptions awaitingReplies()
{
    ConnectionOptions options = impatient();
    options.commandTimeout = Milliseconds(5000);
    return options;
}

static ConnectionOptions learning()
{
    ConnectionOptions options = awaitingReplies();
    options.findsClosedCommands = true;
    return options;
}

void BetweenTest::initTestCase()
{
    for (std::unique_ptr<SandboxServer>* server : { &m_server, &m_other }) {
        Result<std::unique_ptr<SandboxServer>> started = SandboxServer::start();
        VERIFY_RESULT(started);
        *server = std::move(*started);
    }
}

void BetweenTest::theLastWordsSayWhyItEnded()
{
    ScriptedServer server(ScriptedServer::Link::Tcp);
    server.addConnection(ScriptedServer::Script().send("-ERR max number of clients reached\r\n").close());
    Connection connection(server.spec(), openGate(), once());
    connection.open();
    QTRY_COMPARE(connection.state(), Connection::State::Closed);
    QCOMPARE(troubleOf(connection.lastError()), Trouble::TooManyClients);
    QCOMPARE(connection.lastError().detail, QStringLiteral("ERR max number of clients reached"));
}

void BetweenTest::aNameThatClosesTheLinkIsLeftOut()
{
    CommandProxy proxy({ m_server->socketPath() });
    proxy.closeAt("CLIENT");
    Connection connection(proxy.spec(), openGate(), once());
    QSignalSpy lost(&connection, &Connection::lost);
    connection.open();
    QTRY_VERIFY(connection.isReady());
    QCOMPARE(lost.size(), 0);
    QCOMPARE(proxy.connectionsSeen(), 2);
}

void BetweenTest::aPortThatClosesAtOnceMayWantTls()
{
    ScriptedServer server(ScriptedServer::Link::Tcp);
    server.addConnection(ScriptedServer::Script().expect("CLIENT SETNAME").close());
    server.addConnection(ScriptedServer::Script().expect("PING").close());
    Connection connection(server.spec(), openGate(), once());
    connection.open();
    QTRY_COMPARE(connection.state(), Connection::State::Closed);
    QCOMPARE(troubleOf(connection.lastError()), Trouble::ClosedAtOnce);
    QVERIFY(errorHint(connection.lastError()).contains(QStringLiteral("rediss://")));
}

void BetweenTest::aTlsAlertIsRecognised()
{
    ScriptedServer server(ScriptedServer::Link::Tcp);
    server.addConnection(
        ScriptedServer::Script().expect("CLIENT SETNAME").send(QByteArray("\x15\x03\x03\x00\x02\x02\x46", 7)).close());
    Connection connection(server.spec(), openGate(), once());
    connection.open();
    QTRY_COMPARE(connection.state(), Connection::State::Closed);
    QCOMPARE(troubleOf(connection.lastError()), Trouble::TlsWanted);
}

void BetweenTest::aToldAddressOutOfReachNamesWhoToldIt()
{
    QTcpServer gone;
    QVERIFY(gone.listen(QHostAddress::LocalHost));
    ConnectionSpec spec;
    spec.endpoints = { { QStringLiteral("127.0.0.1"), gone.serverPort(), {} } };
    gone.close();
    spec.memberOf = Topology::Cluster;
    spec.toldBy = QStringLiteral("cluster.example:7000");
    Connection connection(spec, openGate(), once());
    connection.open();
    QTRY_COMPARE(connection.state(), Connection::State::Closed);
    QCOMPARE(troubleOf(connection.lastError()), Trouble::ToldOutOfReach);
    QVERIFY(errorHint(connection.lastError()).contains(spec.toldBy));
}

void BetweenTest::aClosedCommandIsSentTwiceAndNoMore()
{
    CommandProxy proxy({ m_server->socketPath() });
    proxy.closeAt("EVALSHA");
    Connection connection(proxy.spec(), openGate(), learning());
    connection.open();
    QList<ErrorKind> ends;
    for (int i = 0; i < 4; ++i) {
        QTRY_VERIFY(connection.isReady());
        connection.send(
            { "EVALSHA", "0", "0" }, [&ends](const Result<ReplyView>& reply) { ends += reply.error().kind; });
        QTRY_COMPARE(ends.size(), i + 1);
    }
    // A script may have run before the connection was closed; one that was never sent has not.
    QCOMPARE(ends,
        (QList {
            ErrorKind::OutcomeUnknown, ErrorKind::OutcomeUnknown, ErrorKind::NotSupported, ErrorKind::NotSupported }));
    QCOMPARE(proxy.seen("EVALSHA"), 2);
    QVERIFY(connection.isReady());
}

void BetweenTest::aClosedCommandIsTriedAgainAside()
{
    CommandProxy proxy({ m_server->socketPath() });
    proxy.closeAt("TIME");
    ConnectionOptions options = learning();
    options.closedFor = Milliseconds(1);
    int answered = 0;
    int refused = 0; // outlives the connection, whose end refuses what is pending
    Connection connection(proxy.spec(), openGate(), options);
    connection.open();
    const auto ask = [&] {
        connection.send({ "TIME" }, [&](const Result<ReplyView>& reply) { ++(reply ? answered : refused); });
        return answered > 0;
    };
    for (int i = 1; i <= 2; ++i) {
        QTRY_VERIFY(connection.isReady());
        ask();
        QTRY_COMPARE(refused, i);
    }
    QTRY_VERIFY(connection.isReady());
    QSignalSpy lost(&connection, &Connection::lost);
    const int before = proxy.seen("TIME");
    QTRY_VERIFY(!ask() && proxy.seen("TIME") > before);
    QVERIFY(refused > 2);
    proxy.allow("TIME");
    QTRY_VERIFY(ask());
    QCOMPARE(lost.size(), 0);
}

void BetweenTest::aScriptThatMayHaveRunIsNotSentAgain()
{
    CommandProxy proxy({ m_server->socketPath() });
    proxy.closeAt("EVALSHA");
    Connection connection(proxy.spec(), openGate(), learning());
    connection.open();
    QTRY_VERIFY(connection.isReady());
    const LuaScript script("return 1");
    int answers = 0;
    const auto countAnswer = [&answers](const Result<ReplyView>&) { ++answers; };
    runScript(connection, script, {}, {}, countAnswer);
    QTRY_COMPARE(answers, 1);
    QCOMPARE(proxy.seen("EVAL"), 0);
    // Of the next one it is known that EVALSHA does not get through: it was never sent.
    QTRY_VERIFY(connection.isReady());
    runScript(connection, script, {}, {}, countAnswer);
    QTRY_COMPARE(answers, 2);
    QCOMPARE(proxy.seen("EVAL"), 1);
}

void BetweenTest::amongManyTheClosedOneIsFound()
{
    CommandProxy proxy({ m_server->socketPath() });
    proxy.closeAt("DBSIZE");
    Connection connection(proxy.spec(), openGate(), learning());
    int answered = 0;
    int closed = 0;
    const auto askAll = [&](int& answers) {
        for (const char* name : { "TIME", "DBSIZE", "RANDOMKEY" })
            connection.send({ name }, [&](const Result<ReplyView>& reply) {
                answers += reply ? 1 : 0;
                closed += !reply && troubleOf(reply.error()) == Trouble::ClosedAtCommand ? 1 : 0;
            });
    };
    connect(&connection, &Connection::ready, this, [&] { askAll(answered); });
    connection.open();
    QTRY_COMPARE(closed, 1);
    QTRY_VERIFY(answered >= 2);
    QVERIFY(connection.isReady());
    QVERIFY(proxy.connectionsSeen() <= 4);
    // What is not to blame goes on as before, also many at a time.
    int later = 0;
    askAll(later);
    QTRY_COMPARE(later, 2);
}

void BetweenTest::aChanceCutBlamesNobody()
{
    ScriptedServer server;
    server.addConnection(ScriptedServer::handshake().expect("DBSIZE").close());
    // Answered in between: the first cut is forgotten.
    server.addConnection(ScriptedServer::handshake().expect("DBSIZE").send(":1\r\n").expect("DBSIZE").close());
    server.addConnection(ScriptedServer::handshake().answerAllWith(":1\r\n"));
    Connection connection(server.spec(), openGate(), learning());
    connection.open();
    QList<bool> answered;
    for (int i = 0; i < 4; ++i) {
        QTRY_VERIFY(connection.isReady());
        connection.send({ "DBSIZE" }, [&answered](const Result<ReplyView>& reply) { answered += reply.has_value(); });
        QTRY_COMPARE(answered.size(), i + 1);
    }
    QCOMPARE(answered, (QList { false, true, false, true }));
}

void BetweenTest::aSubscriberGivesUpAtAProxy()
{
    CommandProxy proxy({ m_server->socketPath() });
    proxy.closeAt("PSUBSCRIBE");
    Subscriber subscriber(proxy.spec(), openGate(), awaitingReplies());
    std::optional<Error> last;
    connect(&subscriber, &Subscriber::lost, this, [&last](const Error& error) { last = error; });
    subscriber.open({ "__keyspace@0__:*" });
    QTRY_VERIFY(last && last->kind == ErrorKind::NotSupported);
    QCOMPARE(troubleOf(*last), Trouble::ClosedAtCommand);
    QCOMPARE(last->command, QByteArray("PSUBSCRIBE"));
    QCOMPARE(proxy.seen("PSUBSCRIBE"), 3);
}

void BetweenTest::severalServersBehindOneAddressAreNoticed_data()
{
    QTest::addColumn<int>("servers");
    QTest::newRow("one") << 1;
    QTest::newRow("two") << 2;
}

void BetweenTest::severalServersBehindOneAddressAreNoticed()
{
    QFETCH(int, servers);
    CommandProxy proxy(QStringList { m_server->socketPath(), m_other->socketPath() }.mid(0, servers));
    Connection connection(proxy.spec(), openGate(), awaitingReplies());
    connection.open();
    QTRY_VERIFY(connection.isReady());
    std::optional<bool> areSeveral;
    new BalancerCheck(connection, Milliseconds(5000), [&areSeveral](bool several) { areSeveral = several; });
    QTRY_VERIFY(areSeveral);
    QCOMPARE(*areSeveral, servers > 1);
}

QTEST_GUILESS_MAIN(BetweenTest)
#include "tst_between.moc"
