// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QHostAddress>
#include <QTcpSocket>
#include <QTest>

namespace lockscope {

/// All that an HTTP server on this machine says to these bytes, until it ends the connection; empty where it doesn't.
inline QByteArray visit(quint16 port, const QByteArray& request)
{
    QTcpSocket socket;
    socket.connectToHost(QHostAddress(QHostAddress::LocalHost), port);
    socket.write(request);
    const bool ended
        = QTest::qWaitFor([&socket] { return socket.state() == QAbstractSocket::UnconnectedState; }, leastPatienceMs);
    return ended ? socket.readAll() : QByteArray();
}

/// The text behind the headers of GET.
inline QByteArray pageAt(quint16 port, const QByteArray& path, const QByteArray& accept = "*/*")
{
    const QByteArray answer = visit(
        port, "GET " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\nAccept: " + accept + "\r\n\r\n");
    return answer.startsWith("HTTP/1.1 200 ") ? answer.mid(answer.indexOf("\r\n\r\n") + 4) : QByteArray();
}

} // namespace lockscope
