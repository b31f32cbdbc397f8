// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/platform/processsockets.h"

#include "base/platform/linuxcalls.h"

#include <QDir>
#include <QFile>

#include <algorithm>
#include <array>
#include <cstring>

#if LOCKSCOPE_LINUX_CALLS
#include <arpa/inet.h>
#include <linux/netlink.h>
#include <linux/sock_diag.h>
#include <linux/unix_diag.h>
#include <sys/socket.h>
#include <unistd.h>
#endif

namespace lockscope {

#if LOCKSCOPE_LINUX_CALLS

namespace {

constexpr int establishedSocketState = 1;
constexpr int listeningSocketState = 10;

QByteArray kernelFileText(const QString& path)
{
    QFile file(path);
    return file.open(QIODevice::ReadOnly) ? file.readAll() : QByteArray();
}

/// The kernel prints an address as 32-bit words in the machine's byte order.
QString socketTableAddress(const QByteArray& hex)
{
    constexpr qsizetype wordDigits = 8;
    std::array<quint32, 4> words {};
    for (size_t i = 0; i < words.size(); ++i)
        words.at(i) = hex.mid(qsizetype(i) * wordDigits, wordDigits).toUInt(nullptr, 16);

    std::array<char, INET6_ADDRSTRLEN> text {};
    ::inet_ntop(hex.size() == wordDigits ? AF_INET : AF_INET6, words.data(), text.data(), text.size());
    const QString address = QString::fromLatin1(text.data());
    return address.contains(u'.') ? address.section(u':', -1) : address;
}

QList<OpenSocket> tcpSocketsIn(const QString& table)
{
    constexpr qsizetype inodeColumn = 9;
    QList<OpenSocket> sockets;
    const QList<QByteArray> rows = kernelFileText(table).split('\n');
    for (const QByteArray& row : rows) {
        const QList<QByteArray> columns = row.simplified().split(' ');
        const int state = columns.value(3).toInt(nullptr, 16);
        if (state != establishedSocketState && state != listeningSocketState)
            continue;

        const QList<QByteArray> own = columns[1].split(':');
        const QList<QByteArray> peer = columns[2].split(':');
        const QString address = socketTableAddress(peer.first());
        sockets.append({ .id = columns.value(inodeColumn).toULongLong(),
            .isListening = state == listeningSocketState,
            .port = own.last().toUShort(nullptr, 16),
            .peerAddress = address,
            .peerPort = peer.last().toUShort(nullptr, 16),
            .isPeerLocal = own.first() == peer.first() || address.startsWith(u"127.") });
    }
    return sockets;
}

/// Zero if `bytes` is too short.
template <typename Struct> Struct netlinkStructAt(const QByteArray& bytes, qsizetype offset)
{
    Struct value {};
    if (offset + qsizetype(sizeof value) <= bytes.size())
        std::memcpy(&value, bytes.constData() + offset, sizeof value);
    return value;
}

qsizetype netlinkAligned(qsizetype length) { return (length + 3) / 4 * 4; }

OpenSocket unixSocketFrom(const QByteArray& message)
{
    constexpr qsizetype headerSize = sizeof(nlattr);
    OpenSocket socket { .id = netlinkStructAt<unix_diag_msg>(message, 0).udiag_ino, .isPeerLocal = true };
    for (qsizetype offset = sizeof(unix_diag_msg);;) {
        const auto attribute = netlinkStructAt<nlattr>(message, offset);
        if (attribute.nla_len < headerSize)
            return socket;

        const QByteArray value = message.mid(offset + headerSize, attribute.nla_len - headerSize);
        if (attribute.nla_type == UNIX_DIAG_PEER)
            socket.peerId = netlinkStructAt<quint32>(value, 0);
        else if (attribute.nla_type == UNIX_DIAG_NAME)
            socket.peerAddress = QFile::decodeName(value.constData());
        offset += netlinkAligned(attribute.nla_len);
    }
}

/// Returns whether further replies follow.
bool readUnixSockets(int kernel, QList<OpenSocket>& sockets)
{
    constexpr qsizetype headerSize = sizeof(nlmsghdr);
    QByteArray reply(qsizetype(32) * 1024, '\0');
    reply.resize(std::max<qsizetype>(::recv(kernel, reply.data(), size_t(reply.size()), MSG_DONTWAIT), 0));

    for (qsizetype offset = 0; offset < reply.size();) {
        const auto header = netlinkStructAt<nlmsghdr>(reply, offset);
        if (header.nlmsg_type != SOCK_DIAG_BY_FAMILY || header.nlmsg_len < headerSize)
            return false;
        sockets.append(unixSocketFrom(reply.mid(offset + headerSize, header.nlmsg_len - headerSize)));
        offset += netlinkAligned(header.nlmsg_len);
    }
    return !reply.isEmpty();
}

// /proc does not list the peer of a Unix socket. See sock_diag(7).
QList<OpenSocket> connectedUnixSockets()
{
    const int kernel = ::socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);
    if (kernel < 0)
        return {};

    struct {
        nlmsghdr header;
        unix_diag_req body;
    } request {};
    request.header.nlmsg_len = sizeof request;
    request.header.nlmsg_type = SOCK_DIAG_BY_FAMILY;
    request.header.nlmsg_flags = NLM_F_REQUEST | NLM_F_DUMP;
    request.body.sdiag_family = AF_UNIX;
    request.body.udiag_states = 1U << establishedSocketState;
    request.body.udiag_show = UDIAG_SHOW_PEER | UDIAG_SHOW_NAME;

    QList<OpenSocket> sockets;
    bool hasMore = ::send(kernel, &request, sizeof request, 0) > 0;
    while (hasMore)
        hasMore = readUnixSockets(kernel, sockets);
    ::close(kernel);
    return sockets;
}

} // namespace

QList<OpenSocket> openSockets()
{
    return tcpSocketsIn(QStringLiteral("/proc/net/tcp")) + tcpSocketsIn(QStringLiteral("/proc/net/tcp6"))
        + connectedUnixSockets();
}

QSet<quint64> socketsOfProcess(qint64 process)
{
    const QByteArray prefix = "socket:[";
    const QDir folder(QStringLiteral("/proc/%1/fd").arg(process));
    const QStringList descriptors = folder.entryList(QDir::AllEntries | QDir::System, QDir::Unsorted);

    QSet<quint64> sockets;
    for (const QString& descriptor : descriptors) {
        std::array<char, 64> buffer {};
        const QByteArray path = QFile::encodeName(folder.filePath(descriptor));
        const QByteArray target(
            buffer.data(), std::max<qsizetype>(::readlink(path.constData(), buffer.data(), buffer.size()), 0));
        if (target.startsWith(prefix))
            sockets.insert(target.mid(prefix.size()).chopped(1).toULongLong());
    }
    return sockets;
}

QList<TitledProcess> processesNamed(const QList<QByteArray>& prefixes)
{
    QList<TitledProcess> found;
    const QStringList entries = QDir(QStringLiteral("/proc")).entryList(QDir::Dirs, QDir::Unsorted);
    for (const QString& entry : entries) {
        const qint64 number = entry.toLongLong();
        const QByteArray name = number > 0 ? kernelFileText(QStringLiteral("/proc/%1/comm").arg(number)) : QByteArray();
        if (std::ranges::none_of(prefixes, [&name](const QByteArray& prefix) { return name.startsWith(prefix); }))
            continue;

        const QByteArray words = kernelFileText(QStringLiteral("/proc/%1/cmdline").arg(number));
        found.append({ number, words.split('\0').constFirst() });
    }
    return found;
}

#else

QList<OpenSocket> openSockets() { return {}; }

QSet<quint64> socketsOfProcess(qint64 /*process*/) { return {}; }

QList<TitledProcess> processesNamed(const QList<QByteArray>& /*prefixes*/) { return {}; }

#endif

} // namespace lockscope
