// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/platform/processsockets.h"

#include "base/platform/linuxcalls.h"

#include <QDir>
#include <QFile>
#include <QtEndian>

#include <algorithm>
#include <array>
#include <cstring>

#if LOCKSCOPE_LINUX_CALLS
#include <arpa/inet.h>
#include <linux/inet_diag.h>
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

OpenSocket tcpSocketFrom(const QByteArray& message)
{
    const auto socket = netlinkStructAt<inet_diag_msg>(message, 0);
    std::array<char, INET6_ADDRSTRLEN> text {};
    ::inet_ntop(socket.idiag_family, socket.id.idiag_dst, text.data(), text.size());
    const QString written = QString::fromLatin1(text.data());
    const QString address = written.contains(u'.') ? written.section(u':', -1) : written; // may be mapped to IPv6

    return { .id = socket.idiag_inode,
        .isListening = socket.idiag_state == listeningSocketState,
        .port = qFromBigEndian(socket.id.idiag_sport),
        .peerAddress = address,
        .peerPort = qFromBigEndian(socket.id.idiag_dport),
        .isPeerLocal = std::ranges::equal(socket.id.idiag_src, socket.id.idiag_dst) || address.startsWith(u"127.") };
}

using SocketParser = OpenSocket (*)(const QByteArray& message);

/// Returns whether further replies follow.
bool readSockets(int kernel, SocketParser parse, QList<OpenSocket>& sockets)
{
    constexpr qsizetype headerSize = sizeof(nlmsghdr);
    QByteArray reply(qsizetype(32) * 1024, '\0');
    reply.resize(std::max<qsizetype>(::recv(kernel, reply.data(), size_t(reply.size()), MSG_DONTWAIT), 0));

    for (qsizetype offset = 0; offset < reply.size();) {
        const auto header = netlinkStructAt<nlmsghdr>(reply, offset);
        if (header.nlmsg_type != SOCK_DIAG_BY_FAMILY || header.nlmsg_len < headerSize)
            return false;
        sockets.append(parse(reply.mid(offset + headerSize, header.nlmsg_len - headerSize)));
        offset += netlinkAligned(header.nlmsg_len);
    }
    return !reply.isEmpty();
}

// See sock_diag(7). /proc/net takes ten times as long, and does not list the peer of a Unix socket.
template <typename Query> QList<OpenSocket> socketsMatching(const Query& query, SocketParser parse)
{
    const int kernel = ::socket(AF_NETLINK, SOCK_RAW | SOCK_CLOEXEC, NETLINK_SOCK_DIAG);
    if (kernel < 0)
        return {};

    struct {
        nlmsghdr header;
        Query body;
    } request { {}, query };
    request.header.nlmsg_len = sizeof request;
    request.header.nlmsg_type = SOCK_DIAG_BY_FAMILY;
    request.header.nlmsg_flags = NLM_F_REQUEST | NLM_F_DUMP;

    QList<OpenSocket> sockets;
    bool hasMore = ::send(kernel, &request, sizeof request, 0) > 0;
    while (hasMore)
        hasMore = readSockets(kernel, parse, sockets);
    ::close(kernel);
    return sockets;
}

QList<OpenSocket> tcpSockets(quint8 family)
{
    inet_diag_req_v2 query {};
    query.sdiag_family = family;
    query.sdiag_protocol = IPPROTO_TCP;
    query.idiag_states = 1U << establishedSocketState | 1U << listeningSocketState;
    return socketsMatching(query, tcpSocketFrom);
}

QList<OpenSocket> connectedUnixSockets()
{
    unix_diag_req query {};
    query.sdiag_family = AF_UNIX;
    query.udiag_states = 1U << establishedSocketState;
    query.udiag_show = UDIAG_SHOW_PEER | UDIAG_SHOW_NAME;
    return socketsMatching(query, unixSocketFrom);
}

} // namespace

QList<OpenSocket> openSockets() { return tcpSockets(AF_INET) + tcpSockets(AF_INET6) + connectedUnixSockets(); }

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
