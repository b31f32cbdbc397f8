// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QList>
#include <QSet>
#include <QString>

namespace lockscope {

// What the kernel knows about the sockets of this machine. Nothing here sends traffic. All results are empty without
// Linux, and leave out what this user may not see. Any thread.

/// A TCP socket that listens or is connected, or a connected Unix socket. A value.
struct OpenSocket {
    quint64 id = 0;
    bool isListening = false;
    quint16 port = 0; ///< 0 for a Unix socket
    QString peerAddress {}; ///< numeric; for a Unix socket, its own path if it has one
    quint16 peerPort = 0;
    bool isPeerLocal = false; ///< the peer is on this machine
    quint64 peerId = 0; ///< only for a Unix socket
};
[[nodiscard]] QList<OpenSocket> openSockets();

/// The OpenSocket::id of each socket that the process has open.
[[nodiscard]] QSet<quint64> socketsOfProcess(qint64 process);

/// A value.
struct TitledProcess {
    qint64 number = 0;
    QByteArray title {}; ///< the first word of its command line, which a server may replace with its address
};
/// The processes whose short name, of at most 15 characters, begins with one of `prefixes`.
[[nodiscard]] QList<TitledProcess> processesNamed(const QList<QByteArray>& prefixes);

} // namespace lockscope
