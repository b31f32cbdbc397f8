// SPDX-License-Identifier: GPL-3.0-or-later
#include "sharing/recorderlink.h"

#include "base/async/singleshot.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "sharing/relaytunnel.h"
#include "sharing/sharingtext.h"

#include <QFileInfo>

#include <cerrno>

namespace lockscope {

namespace {

/// Less than this does not restart the timeout, or a trickle could block a command forever.
constexpr qsizetype leastShareProgressBytes = 16 * 1024;

} // namespace

RecorderLink::RecorderLink(const RecorderAddress& address, Milliseconds timeout)
{
    setUpSingleShot(m_timeout, timeout, this, [this, timeout] {
        const QString text = m_reader.isGreeted() && m_receivedBytes > 0
            ? SharingText::tr("the reply is too slow: less than 16 KiB arrived within %1")
            : SharingText::tr("no reply within %1");
        end(makeError(ErrorKind::Timeout, text.arg(durationText(timeout))));
    });
    connect(&m_socket, &QLocalSocket::readyRead, this, &RecorderLink::receive);
    connect(&m_socket, &QLocalSocket::errorOccurred, this, &RecorderLink::noteSocketError);
    if (!address.ssh && !address.kube) {
        m_socket.connectToServer(QFileInfo(address.path).absoluteFilePath());
        return;
    }
    m_tunnel = std::make_unique<RelayTunnel>(address);
    connect(m_tunnel.get(), &Tunnel::established, this,
        [this](qintptr descriptor) { m_socket.setSocketDescriptor(descriptor); });
    connect(m_tunnel.get(), &Tunnel::ended, this, &RecorderLink::end);
    m_tunnel->start();
}

RecorderLink::~RecorderLink() { m_socket.disconnect(this); }

void RecorderLink::ask(const ShareRequest& request, Handler handler)
{
    m_pending.push_back({ std::move(handler), !m_error && request.kind == ShareRequest::Kind::Silence });
    if (m_error)
        return QTimer::singleShot(0, this, &RecorderLink::failPending);
    if (m_reader.isGreeted())
        m_socket.write(encodeShareRequest(request));
    else
        m_unsent += encodeShareRequest(request);
    if (!m_timeout.isActive())
        m_timeout.start();
}

void RecorderLink::receive()
{
    constexpr int longestRefusal = 500;
    const QByteArray bytes = m_socket.readAll();
    m_receivedBytes += bytes.size();
    bool hasProgressed = !m_reader.isGreeted() || m_receivedBytes >= leastShareProgressBytes;
    m_reader.add(bytes);
    while (!m_error) {
        Result<std::optional<ShareReplyReader::Reply>> next = m_reader.next();
        if (!next)
            return end(next.error());
        std::optional<ShareReplyReader::Reply>& reply = *next;
        if (!reply)
            break;
        Result<QByteArray> result = std::move(reply->bytes);
        if (!reply->isOk)
            result = fail(ErrorKind::Server, displayText(*result, longestRefusal));
        if (m_pending.empty())
            return end(result ? malformedShareReply().error() : result.error());
        Handler handler = std::move(m_pending.front().handler);
        m_pending.pop_front();
        hasProgressed = true;
        handler(std::move(result));
    }
    if (m_error || !m_reader.isGreeted())
        return;
    if (m_tunnel)
        m_tunnel->noteArrival();
    if (!m_unsent.isEmpty())
        m_socket.write(std::exchange(m_unsent, {}));
    if (!hasProgressed)
        return;
    m_receivedBytes = 0;
    if (m_pending.empty())
        m_timeout.stop();
    else
        m_timeout.start();
}

void RecorderLink::noteSocketError()
{
    Error error = makeError(ErrorKind::ConnectionLost, SharingText::tr("the connection was closed"));
    if (m_socket.error() == QLocalSocket::ServerNotFoundError)
        error = makeError(ErrorKind::Connect, qt_error_string(ENOENT));
    else if (m_socket.error() == QLocalSocket::ConnectionRefusedError)
        error = makeError(ErrorKind::Connect, qt_error_string(ECONNREFUSED));
    else if (m_socket.error() == QLocalSocket::SocketAccessError)
        error = makeError(ErrorKind::Permission,
            SharingText::tr("permission denied. Your account must belong to the group that owns the socket"));
    if (m_tunnel)
        m_tunnel->noteEnd(error); // the program usually explains more
    else
        end(error);
}

void RecorderLink::end(const Error& error)
{
    if (m_error)
        return;
    m_error = error;
    m_timeout.stop();
    m_socket.disconnect(this);
    QTimer::singleShot(0, this, &RecorderLink::failPending);
}

void RecorderLink::failPending()
{
    m_socket.abort();
    for (Pending& pending : std::exchange(m_pending, {})) {
        Error error = m_error.value_or(Error());
        if (pending.isWrite && m_reader.isGreeted())
            error.kind = ErrorKind::OutcomeUnknown;
        pending.handler(fail(error));
    }
}

} // namespace lockscope
