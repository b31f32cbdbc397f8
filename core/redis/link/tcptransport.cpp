// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/link/tcptransport.h"

namespace lockscope {

TcpTransport::TcpTransport(Endpoint endpoint)
    : m_endpoint(std::move(endpoint))
    , m_dialer(m_endpoint)
    , m_tunnel(Tunnel::make(m_endpoint))
{
    connect(&m_dialer, &HostDialer::connected, this, [this](qintptr descriptor) {
        adopt(m_socket, descriptor);
        Q_EMIT opened();
    });
    connect(&m_dialer, &HostDialer::failed, this, &Transport::closed);
    connect(&m_socket, &QTcpSocket::readyRead, this, &Transport::readable);
    connect(&m_socket, &QTcpSocket::errorOccurred, this, [this] {
        const Error error = errorOf(m_socket, m_endpoint);
        if (m_tunnel)
            m_tunnel->noteEnd(error);
        else
            Q_EMIT closed(error);
    });
}

void TcpTransport::open()
{
    if (m_tunnel)
        openThrough(*m_tunnel, m_socket, *this, [this] { Q_EMIT opened(); });
    else
        m_dialer.start();
}

void TcpTransport::abort()
{
    m_dialer.stop();
    m_socket.disconnect(this);
    m_socket.abort();
    if (m_tunnel)
        m_tunnel->stop();
}

void TcpTransport::openThrough(Tunnel& tunnel, QTcpSocket& socket, Transport& context, std::function<void()> begin)
{
    connect(&tunnel, &Tunnel::established, &context, [&socket, begin = std::move(begin)](qintptr descriptor) {
        adopt(socket, descriptor);
        begin();
    });
    connect(&tunnel, &Tunnel::ended, &context, &Transport::closed);
    connect(&socket, &QTcpSocket::readyRead, &tunnel, &Tunnel::noteArrival);
    tunnel.start();
}

void TcpTransport::adopt(QTcpSocket& socket, qintptr descriptor)
{
    socket.setSocketDescriptor(descriptor);
    socket.setReadBufferSize(readBufferSize);
}

Error TcpTransport::errorOf(const QTcpSocket& socket, const Endpoint& endpoint)
{
    ErrorKind kind = ErrorKind::ConnectionLost;
    switch (socket.error()) {
    case QAbstractSocket::HostNotFoundError:
        kind = ErrorKind::Resolve;
        break;
    case QAbstractSocket::ConnectionRefusedError:
    case QAbstractSocket::SocketAccessError:
    case QAbstractSocket::SocketResourceError:
    case QAbstractSocket::SocketTimeoutError:
    case QAbstractSocket::UnsupportedSocketOperationError:
        kind = ErrorKind::Connect;
        break;
    case QAbstractSocket::NetworkError:
        if (socket.state() != QAbstractSocket::ConnectedState && socket.state() != QAbstractSocket::ClosingState)
            kind = ErrorKind::Connect;
        break;
    case QAbstractSocket::SslHandshakeFailedError:
    case QAbstractSocket::SslInternalError:
    case QAbstractSocket::SslInvalidUserDataError:
        kind = ErrorKind::Tls;
        break;
    default:
        break;
    }
    return makeError(kind, socket.errorString(), endpoint.text());
}

} // namespace lockscope

#include "moc_tcptransport.cpp"
