// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/uniquefunction.h"
#include "sharing/recorderaddress.h"
#include "sharing/shareprotocol.h"

#include <QLocalSocket>
#include <QTimer>

#include <deque>
#include <memory>

namespace lockscope {

class Tunnel;

/// One connection to a recorder. Nothing is sent until the recorder has greeted, so a wrong path cannot write to Redis
/// or to any other program. One thread; it never reconnects.
class RecorderLink final : public QObject {
public:
    /// Called once, from the event loop, unless the link is destroyed first. It must not destroy the link. Errors:
    /// Server if the recorder refused the request, OutcomeUnknown for a silence without a reply, and otherwise the
    /// reason why the link ended. The detail is a complete explanation.
    using Handler = UniqueFunction<void(Result<QByteArray>)>;

    /// Starts connecting. `timeout`: while a reply is due, how long the recorder may take to complete it or to send
    /// another 16 KiB of it.
    RecorderLink(const RecorderAddress& address, Milliseconds timeout);
    ~RecorderLink() override;
    Q_DISABLE_COPY_MOVE(RecorderLink)

    /// Requests are pipelined, and their handlers are called in order.
    void ask(const ShareRequest& request, Handler handler);

private:
    struct Pending {
        Handler handler;
        bool isWrite = false;
    };

    void receive();
    void noteSocketError();
    void end(const Error& error);
    void failPending();

    QLocalSocket m_socket;
    std::unique_ptr<Tunnel> m_tunnel; // null for a local socket
    ShareReplyReader m_reader;
    QTimer m_timeout;
    qsizetype m_receivedBytes = 0; // since m_timeout was started
    QByteArray m_unsent; // until the greeting
    std::deque<Pending> m_pending;
    std::optional<Error> m_error;
};

} // namespace lockscope
