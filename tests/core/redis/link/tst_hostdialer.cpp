// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/link/hostdialer.h"
#include "support/groupfixture.h"
#include "support/testsupport.h"

#include <QTcpServer>

#include <arpa/inet.h>
#include <fcntl.h>
#include <sys/socket.h>
#include <unistd.h>

using namespace lockscope;

namespace {

const QHostAddress firstAddress(QStringLiteral("127.0.0.2"));
const QHostAddress secondAddress(QStringLiteral("127.0.0.1"));

// What the name `redis.example` leads to. Set before a dialer looks.
QList<QHostAddress> known;

QHostInfo resolve(const QString& name)
{
    QHostInfo host;
    host.setHostName(name);
    host.setAddresses(known);
    host.setErrorString(known.isEmpty() ? QStringLiteral("no such host here") : QString());
    return host;
}

/// Listens, but its queue is full: whoever tries to connect hears nothing.
class SilentListener {
public:
    explicit SilentListener(quint16 port)
    {
        sockaddr_in address {};
        address.sin_family = AF_INET;
        address.sin_port = htons(port);
        address.sin_addr.s_addr = htonl(firstAddress.toIPv4Address());
        const auto* place = reinterpret_cast<const sockaddr*>(&address);
        m_sockets.append(::socket(AF_INET, SOCK_STREAM, 0));
        m_listens = ::bind(m_sockets.first(), place, sizeof(address)) == 0 && ::listen(m_sockets.first(), 0) == 0;
        for (int i = 0; i < 8; ++i) {
            m_sockets.append(::socket(AF_INET, SOCK_STREAM, 0));
            ::fcntl(m_sockets.last(), F_SETFL, O_NONBLOCK);
            ::connect(m_sockets.last(), place, sizeof(address));
        }
    }
    ~SilentListener()
    {
        for (const int socket : std::as_const(m_sockets))
            ::close(socket);
    }
    [[nodiscard]] bool listens() const { return m_listens; }

private:
    QList<int> m_sockets;
    bool m_listens = false;
};

/// One attempt to reach `redis.example`, and what came of it.
struct Dial {
    explicit Dial(quint16 port, const QString& host = QStringLiteral("redis.example"))
        : dialer(Endpoint { host, port, {} }, &resolve)
    {
        QObject::connect(&dialer, &HostDialer::connected, [this](qintptr descriptor) {
            link.setSocketDescriptor(descriptor);
            ++ends;
        });
        QObject::connect(&dialer, &HostDialer::failed, [this](const Error& why) {
            error = why;
            ++ends;
        });
        dialer.start();
    }
    HostDialer dialer;
    QTcpSocket link;
    Error error;
    int ends = 0;
};

} // namespace

/// Names with several addresses, and names that move.
class HostDialerTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aSilentAddressIsPassedBy();
    void aRefusedAddressIsPassedBy();
    void whenAllRefuseTheLastOneSaysWhy();
    void anUnknownNameIsSaid();
    void aNameIsAskedForAnew();
    void anAddressNeedsNoLookup();
    void stoppedItIsQuiet();
};

void HostDialerTest::aSilentAddressIsPassedBy()
{
    QTcpServer server;
    QVERIFY(server.listen(secondAddress));
    const SilentListener silent(server.serverPort());
    QVERIFY(silent.listens());
    known = { firstAddress, secondAddress };
    Dial dial(server.serverPort());
    QTRY_COMPARE(dial.ends, 1);
    QCOMPARE(dial.link.peerAddress(), secondAddress);
    // The link works, and nobody else has a hand on it.
    QTRY_VERIFY(server.hasPendingConnections());
    QTcpSocket* other = server.nextPendingConnection();
    dial.link.write("PING");
    QTRY_COMPARE(other->bytesAvailable(), 4);
    QCOMPARE(other->readAll(), QByteArray("PING"));
    dial.link.abort();
    QTRY_COMPARE(other->state(), QAbstractSocket::UnconnectedState);
}

void HostDialerTest::aRefusedAddressIsPassedBy()
{
    QTcpServer server;
    QVERIFY(server.listen(secondAddress));
    known = { firstAddress, secondAddress };
    Dial dial(server.serverPort());
    QTRY_COMPARE(dial.ends, 1);
    QCOMPARE(dial.link.peerAddress(), secondAddress);
}

void HostDialerTest::whenAllRefuseTheLastOneSaysWhy()
{
    known = { firstAddress, secondAddress };
    const Dial dial(freeLoopbackPort());
    QTRY_COMPARE(dial.ends, 1);
    QCOMPARE(dial.error.kind, ErrorKind::Connect);
    QVERIFY(dial.error.endpoint.startsWith(QStringLiteral("redis.example:")));
}

void HostDialerTest::anUnknownNameIsSaid()
{
    known = {};
    const Dial dial(1);
    QTRY_COMPARE(dial.ends, 1);
    QCOMPARE(dial.error.kind, ErrorKind::Resolve);
    QCOMPARE(dial.error.detail, QStringLiteral("no such host here"));
}

void HostDialerTest::aNameIsAskedForAnew()
{
    QTcpServer server;
    QVERIFY(server.listen(QHostAddress::AnyIPv4));
    for (const QHostAddress& address : { firstAddress, secondAddress }) {
        known = { address };
        Dial dial(server.serverPort());
        QTRY_COMPARE(dial.ends, 1);
        QCOMPARE(dial.link.peerAddress(), address);
    }
}

void HostDialerTest::anAddressNeedsNoLookup()
{
    QTcpServer server;
    QVERIFY(server.listen(secondAddress));
    known = {};
    Dial dial(server.serverPort(), secondAddress.toString());
    QCOMPARE(dial.ends, 0); // never from within start()
    QTRY_COMPARE(dial.ends, 1);
    QCOMPARE(dial.link.peerAddress(), secondAddress);
}

void HostDialerTest::stoppedItIsQuiet()
{
    QTcpServer server;
    QVERIFY(server.listen(secondAddress));
    known = { secondAddress };
    Dial stopped(server.serverPort());
    stopped.dialer.stop();
    // A later one is through: the first would have been, too.
    const Dial later(server.serverPort());
    QTRY_COMPARE(later.ends, 1);
    QCOMPARE(stopped.ends, 0);
}

QTEST_GUILESS_MAIN(HostDialerTest)
#include "tst_hostdialer.moc"
