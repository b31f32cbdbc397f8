// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/pageserver.h"

#include <QCoreApplication>
#include <QHostInfo>
#include <QTcpSocket>
#include <QTimer>
#include <QUrl>

namespace lockscope {

namespace {

struct PageText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::PageServer)
};

QByteArray headerOf(const QByteArray& head, const QByteArray& name)
{
    QByteArrayList values;
    for (const QByteArray& line : head.split('\n')) {
        const qsizetype colon = line.indexOf(':');
        if (colon > 0 && line.left(colon).compare(name, Qt::CaseInsensitive) == 0)
            values += line.mid(colon + 1).trimmed();
    }
    return values.join(',');
}

} // namespace

PageServer::PageServer(QByteArray path, Writer writer, QObject* parent, Milliseconds patience)
    : QObject(parent)
    , m_path(std::move(path))
    , m_writer(std::move(writer))
    , m_patience(patience)
{
    connect(&m_server, &QTcpServer::newConnection, this, &PageServer::welcome);
}

PageServer::~PageServer()
{
    for (QTcpSocket* visitor : std::as_const(m_visitors))
        visitor->disconnect(this);
}

Status PageServer::listen(const QString& host, quint16 port)
{
    QHostAddress address(host);
    if (address.isNull())
        address = QHostInfo::fromName(host).addresses().value(0);
    if (address.isNull())
        return fail(ErrorKind::Usage, PageText::tr("%1 is not an address of this machine").arg(host));
    if (address == QHostAddress::AnyIPv6)
        address = QHostAddress::Any; // Qt would otherwise refuse IPv4 clients
    if (!m_server.listen(address, port))
        return fail(ErrorKind::Usage,
            PageText::tr("port %1 on %2 is not available: %3").arg(port).arg(host, m_server.errorString()));
    return {};
}

QString PageServer::url() const
{
    QUrl url;
    url.setScheme(QStringLiteral("http"));
    url.setHost(m_server.serverAddress().toString());
    url.setPort(m_server.serverPort());
    url.setPath(QString::fromLatin1(m_path));
    return url.toString();
}

void PageServer::welcome()
{
    while (QTcpSocket* visitor = m_server.nextPendingConnection()) {
        m_visitors.append(visitor);
        connect(visitor, &QTcpSocket::disconnected, this, [this, visitor] {
            m_visitors.removeOne(visitor);
            visitor->deleteLater();
        });
        connect(visitor, &QTcpSocket::readyRead, this, [this, visitor] { read(visitor); });
        visitor->setReadBufferSize(mostRequestBytes + 1);
        QTimer::singleShot(m_patience, visitor, &QTcpSocket::abort);
        if (m_visitors.size() > mostVisitors)
            m_visitors.first()->abort();
    }
}

void PageServer::read(QTcpSocket* visitor)
{
    const QByteArray head = visitor->peek(mostRequestBytes + 1);
    const qsizetype end = head.indexOf("\r\n\r\n");
    if (end < 0 && head.size() <= mostRequestBytes)
        return;
    // One answer a connection: nothing that still comes is read.
    disconnect(visitor, &QTcpSocket::readyRead, this, nullptr);
    if (end < 0)
        return send(visitor, "431 Request Header Fields Too Large", {});
    answer(visitor, head.left(end));
}

void PageServer::answer(QTcpSocket* visitor, const QByteArray& head)
{
    const QByteArrayList words = head.split('\r').first().split(' ');
    if (words.size() != 3 || !words[2].startsWith("HTTP/1."))
        return send(visitor, "400 Bad Request", {});
    if (words[1].split('?').first() != m_path)
        return send(visitor, "404 Not Found", { "text/plain; charset=utf-8", "Look at " + m_path + '\n' });
    const bool isHead = words[0] == "HEAD";
    if (!isHead && words[0] != "GET")
        return send(visitor, "405 Method Not Allowed\r\nAllow: GET, HEAD", {});
    send(visitor, "200 OK", m_writer(headerOf(head, "Accept")), !isHead);
}

void PageServer::send(QTcpSocket* visitor, const char* status, const Page& page, bool withText)
{
    // With bytes unread a closed connection is reset, and the answer may be lost.
    visitor->readAll();
    QByteArray answer = "HTTP/1.1 " + QByteArray(status) + "\r\nConnection: close\r\nCache-Control: no-store\r\n";
    if (!page.type.isEmpty())
        answer += "Content-Type: " + page.type + "\r\n";
    answer += "Content-Length: " + QByteArray::number(page.text.size()) + "\r\n\r\n";
    visitor->write(withText ? QByteArray(answer + page.text) : answer);
    visitor->disconnectFromHost();
}

} // namespace lockscope
