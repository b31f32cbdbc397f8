// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/httpreceiver.h"

#include <QTcpSocket>

namespace lockscope {

HttpReceiver::HttpReceiver()
{
    if (!listen(QHostAddress::LocalHost))
        qFatal("HttpReceiver cannot listen");
    connect(this, &QTcpServer::newConnection, this, [this] {
        QTcpSocket* socket = nextPendingConnection();
        connect(socket, &QTcpSocket::readyRead, this, [this, socket] {
            const QByteArray bytes = socket->peek(socket->bytesAvailable());
            const qsizetype end = bytes.indexOf("\r\n\r\n");
            const QByteArray head = bytes.left(end);
            const qsizetype label = head.toLower().indexOf("content-length:");
            const qsizetype length = label < 0 ? 0 : head.mid(label + 15).split('\r').first().trimmed().toInt();
            if (end < 0 || bytes.size() < end + 4 + length)
                return;
            requests.append({ head, socket->readAll().mid(end + 4) });
            socket->write("HTTP/1.1 " + status
                + "\r\nConnection: close\r\nContent-Length: " + QByteArray::number(reply.size()) + "\r\n\r\n" + reply);
            socket->disconnectFromHost();
        });
    });
}

QString HttpReceiver::url(const char* path) const
{
    return QStringLiteral("http://127.0.0.1:%1").arg(serverPort()) + QLatin1StringView(path);
}

} // namespace lockscope
