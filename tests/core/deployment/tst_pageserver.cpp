// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/pageserver.h"
#include "support/httpvisit.h"
#include "support/testsupport.h"

#include <QSignalSpy>
#include <QUrl>

#include <memory>
#include <vector>

using namespace lockscope;
using namespace std::chrono_literals;

/// One page for a few visitors, whatever others send.
class PageServerTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void init();
    void cleanup() { m_server.reset(); }
    void thePageIsServed();
    void headHasNoText();
    void wrongRequestsAreRefused_data();
    void wrongRequestsAreRefused();
    void whoDawdlesIsSentAway_data();
    void whoDawdlesIsSentAway();
    void aCrowdKeepsNobodyOut();
    void aPortIsTakenOnce();
    void theIpv6WildcardAcceptsIpv4();

private:
    void start(Milliseconds patience);
    [[nodiscard]] quint16 port() const { return quint16(QUrl(m_server->url()).port()); }

    std::unique_ptr<PageServer> m_server;
    int m_written = 0;
};

void PageServerTest::start(Milliseconds patience)
{
    m_written = 0;
    m_server = std::make_unique<PageServer>(
        "/page",
        [this](const QByteArray& accept) -> PageServer::Page {
            ++m_written;
            return { "text/x-test", "for " + accept };
        },
        nullptr, patience);
    VERIFY_RESULT(m_server->listen(QStringLiteral("127.0.0.1"), 0));
}

void PageServerTest::init() { start(60s); }

void PageServerTest::thePageIsServed()
{
    const QByteArray answer = visit(port(), "GET /page?x=1 HTTP/1.1\r\nHost: a\r\naccept: one\r\n\r\n");
    QVERIFY2(answer.startsWith("HTTP/1.1 200 OK\r\n"), answer.constData());
    QVERIFY2(answer.contains("\r\nContent-Type: text/x-test\r\nContent-Length: 7\r\n"), answer.constData());
    QVERIFY2(answer.endsWith("\r\n\r\nfor one"), answer.constData());
}

void PageServerTest::theIpv6WildcardAcceptsIpv4()
{
    m_server = std::make_unique<PageServer>("/page", [](const QByteArray&) { return PageServer::Page(); });
    VERIFY_RESULT(m_server->listen(QStringLiteral("::"), 0));
    QVERIFY(visit(port(), "GET /page HTTP/1.1\r\n\r\n").startsWith("HTTP/1.1 200 OK"));
}

void PageServerTest::headHasNoText()
{
    const QByteArray answer = visit(port(), "HEAD /page HTTP/1.1\r\nAccept: one\r\n\r\n");
    QVERIFY2(answer.contains("\r\nContent-Length: 7\r\n") && answer.endsWith("\r\n\r\n"), answer.constData());
}

void PageServerTest::wrongRequestsAreRefused_data()
{
    QTest::addColumn<QByteArray>("request");
    QTest::addColumn<QByteArray>("status");
    QTest::newRow("another path") << QByteArray("GET / HTTP/1.1\r\n\r\n") << QByteArray("404");
    QTest::newRow("a write") << QByteArray("POST /page HTTP/1.1\r\nContent-Length: 3\r\n\r\nabc") << QByteArray("405");
    QTest::newRow("no HTTP") << QByteArray("*1\r\n$4\r\nPING\r\n\r\n") << QByteArray("400");
    QTest::newRow("nothing") << QByteArray("\r\n\r\n") << QByteArray("400");
    QTest::newRow("without an end") << QByteArray("GET /page HTTP/1.1\r\nX: ") + QByteArray(20000, 'x')
                                    << QByteArray("431");
}

void PageServerTest::wrongRequestsAreRefused()
{
    QFETCH(QByteArray, request);
    QFETCH(QByteArray, status);
    const QByteArray answer = visit(port(), request);
    // What is still on its way when a connection ends takes the answer with it.
    QVERIFY2(answer.startsWith(QByteArray("HTTP/1.1 " + status)) || (answer.isEmpty() && status == "431"),
        answer.constData());
    QCOMPARE(m_written, 0);
    QVERIFY(!pageAt(port(), "/page").isEmpty());
}

void PageServerTest::whoDawdlesIsSentAway_data()
{
    QTest::addColumn<QByteArray>("request");
    QTest::newRow("silent") << QByteArray();
    QTest::newRow("half a request") << QByteArray("GET /page HTTP/1.1\r\nHost:");
}

void PageServerTest::whoDawdlesIsSentAway()
{
    QFETCH(QByteArray, request);
    start(50ms);
    QTcpSocket visitor;
    // The connection may be closed again before its state is polled.
    const QSignalSpy connections(&visitor, &QTcpSocket::connected);
    visitor.connectToHost(QHostAddress(QHostAddress::LocalHost), port());
    visitor.write(request);
    QTRY_COMPARE_WITH_TIMEOUT(connections.size(), 1, 20000);
    QTRY_COMPARE_WITH_TIMEOUT(visitor.state(), QAbstractSocket::UnconnectedState, 20000);
    QCOMPARE(m_written, 0);
}

void PageServerTest::aCrowdKeepsNobodyOut()
{
    std::vector<std::unique_ptr<QTcpSocket>> crowd(size_t(PageServer::mostVisitors) * 3);
    for (auto& visitor : crowd) {
        visitor = std::make_unique<QTcpSocket>();
        visitor->connectToHost(QHostAddress(QHostAddress::LocalHost), port());
    }
    const auto staying = [&crowd] {
        return std::count_if(crowd.begin(), crowd.end(),
            [](const auto& visitor) { return visitor->state() != QAbstractSocket::UnconnectedState; });
    };
    QTRY_COMPARE_WITH_TIMEOUT(staying(), PageServer::mostVisitors, 20000);
    QCOMPARE(pageAt(port(), "/page", "all"), QByteArray("for all"));
}

void PageServerTest::aPortIsTakenOnce()
{
    PageServer second("/page", {});
    const Status taken = second.listen(QStringLiteral("127.0.0.1"), port());
    QVERIFY(!taken && taken.error().kind == ErrorKind::Usage);
    const Status foreign = second.listen(QStringLiteral("192.0.2.1"), 0);
    QVERIFY(!foreign && foreign.error().detail.contains(QStringLiteral("192.0.2.1")));
}

QTEST_GUILESS_MAIN(PageServerTest)
#include "tst_pageserver.moc"
