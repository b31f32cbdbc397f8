// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/connectionuri.h"
#include "redis/link/connection.h"
#include "redis/sandboxserver.h"
#include "support/blockingclient.h"
#include "support/connectionsupport.h"
#include "support/steppedclock.h"
#include "support/testsupport.h"

#include <QSignalSpy>
#include <QTemporaryDir>

#include <cerrno>

using namespace lockscope;

class ConnectionTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void initTestCase();
    void talksToARealServer_data();
    void talksToARealServer();
    void ipv6Loopback();
    void aclUserWithOddPassword();
    void comesBackAfterAServerWasKilled();
    void aSocketErrorNamesItsCause();
    void aSuspendedServerComesBack();
    void manyCommandsAreAnsweredInOrder();
    void standsBackForWhatSomebodyWaitsFor();
    void othersStandBackForHalfOfTheTimeAtMost();
    void commandsWithoutALinkFailAtOnce();
    void handlersMayCloseAndOpen();
    void destructionEndsWhatIsPending();

private:
    std::unique_ptr<SandboxServer> m_server;
};

void ConnectionTest::initTestCase()
{
    SandboxServer::Options options;
    options.tcp = true;
    Result<std::unique_ptr<SandboxServer>> server = SandboxServer::start(options);
    VERIFY_RESULT(server);
    m_server = std::move(*server);
}

void ConnectionTest::talksToARealServer_data()
{
    QTest::addColumn<bool>("tcp");
    QTest::newRow("unix") << false;
    QTest::newRow("tcp") << true;
}

void ConnectionTest::talksToARealServer()
{
    QFETCH(bool, tcp);
    ConnectionSpec spec = tcp ? m_server->tcpSpec() : m_server->spec();
    spec.database = 3;
    Connection connection(spec, openGate());
    connection.open();
    QTRY_COMPARE(connection.state(), Connection::State::Ready);

    QByteArray value;
    connection.send(Command { "SET", "k", QByteArrayView("a\0b\r\n", 5) }, [](Result<ReplyView>) {});
    connection.send(Command { "GET", "k" }, [&value](Result<ReplyView> reply) { value = reply->toByteArray(); });
    QTRY_COMPARE(value, QByteArray("a\0b\r\n", 5));

    std::optional<Error> error;
    connection.send(Command { "LLEN", "k" }, [&error](Result<ReplyView> reply) { error = reply.error(); });
    QTRY_VERIFY(error.has_value());
    QCOMPARE(error->kind, ErrorKind::Server);
    QCOMPARE(error->serverCode, QByteArray("WRONGTYPE"));
    QCOMPARE(error->endpoint, spec.endpoint().text());
}

void ConnectionTest::ipv6Loopback()
{
    SandboxServer::Options options;
    options.tcp = true;
    options.arguments = { QStringLiteral("--bind"), QStringLiteral("::1") };
    Result<std::unique_ptr<SandboxServer>> server = SandboxServer::start(options);
    VERIFY_RESULT(server);
    const Result<ConnectionSpec> spec = parseConnectionUri(QStringLiteral("redis://[::1]:%1/1").arg((*server)->port()));
    VERIFY_RESULT(spec);
    Connection connection(*spec, openGate());
    connection.open();
    QTRY_VERIFY(connection.isReady());
    Outcome outcome;
    connection.send({ "ECHO", "v6" }, outcome.handler());
    QTRY_COMPARE(outcome.bytes, QByteArray("v6"));
}

void ConnectionTest::aclUserWithOddPassword()
{
    QCOMPARE(BlockingClient(m_server->socketPath())
                 .run({ "ACL", "SETUSER", "al@ice", "on", ">p@ss%w/o rd", "~*", "&*", "+@all" })
                 .text,
        QByteArray("OK"));
    const Result<ConnectionSpec> spec = parseConnectionUri(
        QStringLiteral("unix://al%40ice:p@ss%25w%2Fo rd@") + m_server->socketPath() + QStringLiteral("?db=2"));
    VERIFY_RESULT(spec);
    Connection connection(*spec, openGate());
    connection.open();
    QTRY_VERIFY(connection.isReady());
    Outcome whoami;
    Outcome info;
    connection.send({ "ACL", "WHOAMI" }, whoami.handler());
    connection.send({ "CLIENT", "INFO" }, info.handler());
    QTRY_COMPARE(info.calls, 1);
    QCOMPARE(whoami.bytes, QByteArray("al@ice"));
    QVERIFY(info.bytes.contains(" db=2 "));
    QVERIFY(info.bytes.contains(" name=lockscope "));
}

void ConnectionTest::comesBackAfterAServerWasKilled()
{
    Connection connection(m_server->spec(), openGate());
    QSignalSpy lost(&connection, &Connection::lost);
    connection.open();
    QTRY_VERIFY(connection.isReady());
    m_server->kill();
    QTRY_VERIFY(!lost.isEmpty());
    VERIFY_RESULT(m_server->restart());
    QTRY_VERIFY(connection.isReady());
    QCOMPARE(connection.traffic().reconnects, quint64(1));
}

void ConnectionTest::aSocketErrorNamesItsCause()
{
    const QTemporaryDir folder;
    QFile notASocket(folder.filePath(QStringLiteral("file")));
    QVERIFY(notASocket.open(QIODevice::WriteOnly));
    for (const QString& path : { folder.filePath(QStringLiteral("missing")), notASocket.fileName() }) {
        Connection connection(*parseConnectionUri(QStringLiteral("unix://") + path), openGate());
        std::optional<Error> error;
        connect(&connection, &Connection::lost, this, [&error](const Error& lost) { error = lost; });
        connection.open();
        QTRY_VERIFY(error);
        QCOMPARE(error->kind, ErrorKind::Connect);
        QCOMPARE(error->detail, qt_error_string(QFile::exists(path) ? ECONNREFUSED : ENOENT));
    }
}

void ConnectionTest::aSuspendedServerComesBack()
{
    Connection connection(m_server->spec(), openGate(), impatient());
    connection.open();
    QTRY_VERIFY(connection.isReady());
    m_server->suspend();
    Outcome outcome;
    connection.send({ "SET", "k", "v" }, outcome.handler());
    QTRY_COMPARE(outcome.error, ErrorKind::OutcomeUnknown);
    QTRY_VERIFY(!connection.isReady());
    m_server->resume();
    QTRY_VERIFY(connection.isReady());
}

void ConnectionTest::manyCommandsAreAnsweredInOrder()
{
    Connection connection(m_server->spec(), openGate());
    connection.open();
    QTRY_VERIFY(connection.isReady());
    constexpr int count = 20'000;
    int answered = 0;
    bool inOrder = true;
    for (int i = 0; i < count; ++i) {
        connection.send(Command { "ECHO", QByteArray::number(i) }, [i, &answered, &inOrder](Result<ReplyView> reply) {
            inOrder = inOrder && reply && reply->toInteger(-1) == i && answered == i;
            ++answered;
        });
    }
    QTRY_COMPARE(answered, count);
    QVERIFY(inOrder);
}

void ConnectionTest::standsBackForWhatSomebodyWaitsFor()
{
    SteppedClock clock;
    const auto awaited = std::make_shared<AwaitedWork>(clock);
    ConnectionOptions options;
    options.standsBackFor = awaited;
    Connection patient(m_server->spec(), openGate(), options);
    Connection hurried(m_server->spec(), openGate());
    patient.open();
    hurried.open();
    QTRY_VERIFY(patient.isReady() && hurried.isReady());
    // The server answers in the order in which it was asked.
    const auto isPassed = [&](Outcome& outcome) {
        patient.send({ "ECHO", "patient" }, outcome.handler());
        Outcome other;
        for (const QByteArray& word : { QByteArray("first"), QByteArray("second") }) {
            hurried.send({ "ECHO", word }, other.handler());
            if (!QTest::qWaitFor([&] { return other.bytes == word; }, leastPatienceMs))
                return false;
        }
        return outcome.bytes.isEmpty();
    };
    std::shared_ptr<void> operation = AwaitedWork::begin(awaited);
    Outcome first;
    QVERIFY(isPassed(first));
    operation.reset();
    QTRY_COMPARE(first.bytes, QByteArray("patient"));

    // However long somebody waits, the rest is not held up for good.
    operation = AwaitedWork::begin(awaited);
    Outcome second;
    QVERIFY(isPassed(second));
    clock.advance(AwaitedWork::longestPause);
    QTRY_COMPARE(second.bytes, QByteArray("patient"));
}

void ConnectionTest::othersStandBackForHalfOfTheTimeAtMost()
{
    SteppedClock clock;
    const auto awaited = std::make_shared<AwaitedWork>(clock);
    QVERIFY(!awaited->comesFirst());
    // Somebody waits all the time: for one long operation, and for a short one after the other beside it.
    const std::shared_ptr<void> longOne = AwaitedWork::begin(awaited);
    int paused = 0;
    for (int round = 0; round < 1000; ++round) {
        const std::shared_ptr<void> shortOne = AwaitedWork::begin(awaited);
        for (int i = 0; i < 1 + round % 7; ++i) {
            paused += awaited->comesFirst() ? 1 : -1;
            clock.advance(Milliseconds(1));
        }
    }
    QVERIFY2(paused <= int(AwaitedWork::longestPause.count()), qPrintable(QString::number(paused)));
    // Two that follow each other share what one may have.
    clock.advance(2 * AwaitedWork::longestPause);
    (void)AwaitedWork::begin(awaited);
    QVERIFY(awaited->comesFirst());
    clock.advance(AwaitedWork::longestPause / 2);
    const std::shared_ptr<void> second = AwaitedWork::begin(awaited);
    QVERIFY(awaited->comesFirst());
    clock.advance(AwaitedWork::longestPause / 2);
    QVERIFY(!awaited->comesFirst());
}

void ConnectionTest::commandsWithoutALinkFailAtOnce()
{
    Connection connection(m_server->spec(), openGate());
    Outcome outcome;
    connection.send({ "SET", "k", "v" }, outcome.handler());
    QCOMPARE(outcome.calls, 1);
    QCOMPARE(outcome.error, ErrorKind::ConnectionLost);
    connection.open();
    connection.send({ "SET", "k", "v" }, outcome.handler());
    QCOMPARE(outcome.calls, 2);
    QCOMPARE(connection.pendingCommands(), 0);
}

void ConnectionTest::handlersMayCloseAndOpen()
{
    Connection connection(m_server->spec(), openGate());
    connection.open();
    QTRY_VERIFY(connection.isReady());
    QByteArray seenAfterwards;
    Outcome behind;
    connection.send({ "ECHO", "stays readable" }, [&](Result<ReplyView> reply) {
        connection.close();
        connection.open();
        connection.close();
        connection.open();
        seenAfterwards = reply->toByteArray();
    });
    connection.send({ "GET", "k" }, behind.handler());
    QTRY_COMPARE(seenAfterwards, QByteArray("stays readable"));
    QCOMPARE(behind.error, ErrorKind::Cancelled);
    QTRY_VERIFY(connection.isReady());
}

void ConnectionTest::destructionEndsWhatIsPending()
{
    Outcome read;
    Outcome write;
    {
        Connection connection(m_server->spec(), openGate());
        connection.open();
        QTRY_VERIFY(connection.isReady());
        connection.send({ "GET", "k" }, read.handler());
        connection.send({ "SET", "k", "v" }, write.handler());
    }
    QCOMPARE(read.error, ErrorKind::Cancelled);
    QCOMPARE(write.error, ErrorKind::Cancelled); // its bytes never left
}

QTEST_GUILESS_MAIN(ConnectionTest)
#include "tst_connection.moc"
