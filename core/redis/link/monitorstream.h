// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/link/serverlink.h"

#include <functional>

namespace lockscope {

/// A connection in MONITOR mode. It never reconnects. It bypasses the deployment's CommandGate, because MONITOR changes
/// no data but must not be on the list of harmless reads: the owner must have the operator's consent. One thread.
class MonitorStream final : public QObject, private LinkUser {
    Q_OBJECT
public:
    static constexpr const char* clientName = "lockscope-monitor";

    /// `onBytes` receives the raw output in chunks of any size. It may call close(), but must not delete the stream.
    MonitorStream(const ConnectionSpec& spec, Milliseconds timeout, std::function<void(QByteArrayView)> onBytes);

    void open() { m_link.open(); }
    /// Connects, emits identified(), and sends MONITOR only at resume().
    void openPaused();
    void resume(); ///< does nothing unless the stream is paused
    /// Resets the connection at once, so that the server frees its output buffer. Emits nothing.
    void close() { m_link.close(); }
    /// From CLIENT ID; -1 if the server refused that command.
    [[nodiscard]] qint64 clientId() const { return m_clientId; }

Q_SIGNALS:
    void identified();
    void started();
    /// The server rejected MONITOR, or closed the connection in reply to it. The stream is closed.
    void refused(const lockscope::Error& error);
    void lost(const lockscope::Error& error);

private:
    enum class Phase : quint8 { AwaitingId, Paused, AwaitingOk, Streaming };

    void linkStateChanged(Connection::State /*state*/) override { }
    void linkReady() override;
    void linkReplied(ReplyView reply) override;
    [[nodiscard]] bool linkConsumed(QByteArrayView bytes) override;
    void linkLost(const Error& error) override;
    [[nodiscard]] QByteArray awaitedCommand() const override;

    ServerLink m_link;
    std::function<void(QByteArrayView)> m_onBytes;
    Phase m_phase = Phase::AwaitingId;
    QByteArray m_firstLine;
    qint64 m_clientId = -1;
    bool m_pauses = false;
};

} // namespace lockscope
