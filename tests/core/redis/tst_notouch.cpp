// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/notouch.h"
#include "support/connectionsupport.h"
#include "support/scriptedserver.h"

#include <QTest>

using namespace lockscope;

class NoTouchTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void isSafeOnlyWhereItCannotCrashTheServer_data();
    void isSafeOnlyWhereItCannotCrashTheServer();
    void anUnknownPolicyIsAffectedByReads();
    void eachLinkIsIdentifiedBeforeTheModeIsUsed();
    void theModeIsLeftAfterABusyServerRefusedThat();

private:
    static ConnectionOptions keepingIdleTimes() { return { .keepsIdleTimes = true }; }
};

void NoTouchTest::isSafeOnlyWhereItCannotCrashTheServer_data()
{
    QTest::addColumn<bool>("isSafe");
    QTest::newRow("redis 7.0.15 standalone") << false;
    QTest::newRow("redis 7.2.0 standalone") << true;
    QTest::newRow("redis 8.0.2 standalone") << true;
    QTest::newRow("redis 8.0.2 cluster") << false;
    QTest::newRow("redis 8.2.1 cluster") << false;
    QTest::newRow("redis 8.4.0 cluster") << true;
    QTest::newRow("valkey 8.1.1 cluster") << false;
    QTest::newRow("valkey 9.0.0 cluster") << true;
    QTest::newRow("redis unknown standalone") << false;
    QTest::newRow("redis 8.0.2 unknown") << false;
}

void NoTouchTest::isSafeOnlyWhereItCannotCrashTheServer()
{
    QFETCH(bool, isSafe);
    const QByteArrayList words = QByteArray(QTest::currentDataTag()).split(' ');
    ServerFacts facts;
    facts.flavour = words.at(0);
    facts.version = words.at(1);
    facts.mode = words.at(2);
    QCOMPARE(facts.traits().isNoTouchSafe(), isSafe);
}

void NoTouchTest::anUnknownPolicyIsAffectedByReads()
{
    ServerFacts facts;
    for (const char* policy : { "", "eviction", "allkeys-lfu" }) {
        facts.memoryPolicy = policy;
        QCOMPARE(readEffectOf(facts), ReadEffect::AllKeys);
    }
    for (const char* policy : { "noeviction", "volatile-ttl", "allkeys-random", "allkeys-lrm" }) {
        facts.memoryPolicy = policy;
        QCOMPARE(readEffectOf(facts), ReadEffect::None);
    }
}

void NoTouchTest::eachLinkIsIdentifiedBeforeTheModeIsUsed()
{
    ScriptedServer server;
    for (const char* mode : { "standalone", "cluster" }) {
        server.addConnection(ScriptedServer::handshake()
                                 .expect("HELLO")
                                 .send(ScriptedServer::greeting("8.0.2", mode))
                                 .answerAllWith("+OK\r\n"));
    }
    Connection connection(server.spec(), openGate(), keepingIdleTimes());
    int replies = 0;
    const auto readAndWrite = [&] {
        for (const Command& command :
            { Command { "GET", "k" }, Command { "PTTL", "k" }, Command { "HLEN", "k" }, Command { "DEL", "k" } })
            connection.send(command, [&replies](const Result<ReplyView>& reply) { replies += reply ? 1 : 0; });
    };
    connection.open();
    QTRY_VERIFY(connection.isReady());
    readAndWrite();
    QTRY_COMPARE(replies, 4);
    QVERIFY(server.commandsSeen().join(',').endsWith("HELLO,CLIENT NO-TOUCH,GET,PTTL,HLEN,CLIENT NO-TOUCH,DEL"));

    server.closeAll();
    QTRY_VERIFY(server.connectionsSeen() == 2 && connection.isReady());
    readAndWrite();
    readAndWrite();
    QTRY_COMPARE(replies, 12);
    QCOMPARE(server.commandsSeen().count("CLIENT NO-TOUCH"), 2);
    QCOMPARE(server.commandsSeen().count("HELLO"), 2);
    QCOMPARE(server.surprises(), QByteArrayList());
}

void NoTouchTest::theModeIsLeftAfterABusyServerRefusedThat()
{
    ScriptedServer server;
    server.addConnection(ScriptedServer::handshake()
                             .expect("HELLO")
                             .send(ScriptedServer::greeting("8.0.2", "standalone"))
                             .expect("CLIENT NO-TOUCH")
                             .send("+OK\r\n")
                             .expect("GET")
                             .send("+OK\r\n")
                             .expect("CLIENT NO-TOUCH")
                             .send("-BUSY Redis is busy running a script\r\n")
                             .answerAllWith("+OK\r\n"));
    Connection connection(server.spec(), openGate(), keepingIdleTimes());
    connection.open();
    QTRY_VERIFY(connection.isReady());
    int replies = 0;
    for (const char* command : { "GET", "DEL", "DEL" }) {
        const int expected = replies + 1;
        connection.send({ command, "k" }, [&replies](const Result<ReplyView>& /*reply*/) { ++replies; });
        QTRY_COMPARE(replies, expected);
    }
    QTRY_COMPARE(server.commandsSeen().count("CLIENT NO-TOUCH"), 3);
    QCOMPARE(server.connectionsSeen(), 1);
}

QTEST_GUILESS_MAIN(NoTouchTest)
#include "tst_notouch.moc"
