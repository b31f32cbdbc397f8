// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/link/hostdialer.h"
#include "redis/link/transport.h"
#include "redis/link/tunnel.h"

#include <QTcpSocket>

#include <functional>
#include <memory>

namespace lockscope {

/// Plain TCP, or (an endpoint with `via`) the same bytes through a tunnel.
class TcpTransport final : public Transport {
    Q_OBJECT
public:
    explicit TcpTransport(Endpoint endpoint);

    void open() override;
    void abort() override;
    void flush() override { m_socket.flush(); }
    [[nodiscard]] qint64 unsentBytes() const override { return m_socket.bytesToWrite(); }

    /// Puts the socket on top of a link that stands.
    static void adopt(QTcpSocket& socket, qintptr descriptor);
    /// Puts the socket on top of a tunnel. `begin` is called when it is established, on `context`'s thread and not
    /// before this returns.
    static void openThrough(Tunnel& tunnel, QTcpSocket& socket, Transport& context, std::function<void()> begin);
    /// The kind of a socket's error: not resolved, not reached, or lost.
    [[nodiscard]] static Error errorOf(const QTcpSocket& socket, const Endpoint& endpoint);

protected:
    [[nodiscard]] QIODevice& device() override { return m_socket; }

private:
    Endpoint m_endpoint;
    HostDialer m_dialer;
    QTcpSocket m_socket;
    std::unique_ptr<Tunnel> m_tunnel;
};

} // namespace lockscope
