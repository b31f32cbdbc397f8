// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/link/connection.h"
#include "redis/link/respreader.h"
#include "redis/link/transport.h"

#include <QTimer>

#include <array>
#include <memory>
#include <optional>
#include <vector>

namespace lockscope {

class LinkCredentials;

/// Who uses a ServerLink. Called directly, on the link's thread; may close the link, never delete it.
class LinkUser {
public:
    virtual void linkStateChanged(Connection::State state) = 0;
    /// The handshake is through: replies come from now on.
    virtual void linkReady() = 0;
    /// An answer of the server, errors included; the view dies with the call.
    virtual void linkReplied(ReplyView reply) = 0;
    /// Offers the bytes that arrive after the handshake. True consumes them without RESP parsing.
    [[nodiscard]] virtual bool linkConsumed(QByteArrayView /*bytes*/) { return false; }
    /// No more replies are passed on in this turn of the event loop.
    virtual void linkReadEnded() { }
    /// The link is down (state BackingOff, or Closed without reconnecting), or could not come up.
    virtual void linkLost(const Error& error) = 0;
    /// The command whose answer has been awaited longest, when the link ends; empty: none.
    [[nodiscard]] virtual QByteArray awaitedCommand() const = 0;
    /// The password has changed: send `auth` on the ready link and pass its result to ServerLink::reauthenticated().
    /// Returns false if that is not possible now; the link then asks again later.
    [[nodiscard]] virtual bool linkReauthenticate(const Command& /*auth*/) { return false; }

protected:
    ~LinkUser() = default;
};

/// What Connection and Subscriber have in common: the socket, the handshake, the reader, one write a turn, and coming
/// back after a loss. Knows nothing about requests. When it ends it tells by which command, and in the server's last
/// words where it had some.
class ServerLink final : public QObject {
    Q_OBJECT
public:
    using State = Connection::State;

    ServerLink(LinkUser& user, ConnectionSpec spec, std::shared_ptr<const CommandGate> gate, ConnectionOptions options,
        qsizetype stringLimit);
    ~ServerLink() override;

    void open();
    /// Ends the link without a word to the user but the change of state.
    void close();
    /// Ends the link as lost: linkLost() follows, and the next attempt where wanted.
    void drop(const Error& reason);
    /// After a loss that was not in vain: the next attempt is made at once, as if it were the first.
    void hurry();
    /// Puts a command into the write of this turn, if the gate lets it pass.
    Status append(const Command& command);
    /// See Transport::setPaused(). Only a ready link pauses, and the next link starts without a pause.
    void setPaused(bool isPaused);
    /// The result of the command given to LinkUser::linkReauthenticate().
    void reauthenticated(const Status& result);

    [[nodiscard]] State state() const { return m_state; }
    [[nodiscard]] const ConnectionSpec& spec() const { return m_spec; }
    [[nodiscard]] const std::shared_ptr<const CommandGate>& gate() const { return m_gate; }
    [[nodiscard]] const ConnectionOptions& options() const { return m_options; }
    [[nodiscard]] const QString& endpoint() const { return m_endpoint; }
    [[nodiscard]] const Error& lastError() const { return m_lastError; }
    [[nodiscard]] const TrafficCounters& traffic() const { return m_traffic; }
    [[nodiscard]] qint64 unsentBytes() const;
    /// Bytes handed to the socket over the whole life: what is beyond was never sent.
    [[nodiscard]] quint64 writtenPosition() const { return m_traffic.bytesSent; }
    [[nodiscard]] quint64 appendedPosition() const { return m_traffic.bytesSent + quint64(m_outgoing.size()); }
    [[nodiscard]] SteadyTime lastReceived() const { return m_lastReceived; }
    [[nodiscard]] qint64 lastReceivedMs() const; ///< the same by the wall clock; 0: never

private:
    void connectNow();
    void setState(State state);
    void advance();
    void handshakeReply(ReplyView reply);
    [[nodiscard]] bool sendAuth(const Command& auth);
    [[nodiscard]] bool retriesLogin(const Status& judged);
    void readyReply(ReplyView reply);
    void readAvailable(bool everything);
    void readOnce(bool everything);
    [[nodiscard]] bool standsBack() const;
    void readLater(Milliseconds delay);
    [[nodiscard]] bool fetch(quint64 generation);
    void transportClosed(const Error& error);
    [[nodiscard]] Error judgedEnd(const Error& error) const;
    [[nodiscard]] bool tryWithoutName(const Error& end);
    void flush();
    void takeDown();
    void backOff();
    [[nodiscard]] Milliseconds backoffDelay();

    LinkUser& m_user;
    const ConnectionSpec m_spec;
    const std::shared_ptr<const CommandGate> m_gate;
    ConnectionOptions m_options;
    const qsizetype m_stringLimit;
    const QString m_endpoint;

    LinkCredentials* m_credentials = nullptr; ///< a child; null without a password provider
    State m_state = State::Idle;
    std::unique_ptr<Transport> m_transport;
    std::unique_ptr<RespReader> m_reader;
    std::vector<std::unique_ptr<RespReader>> m_retiredReaders; ///< their replies may still be in a handler's hands
    quint64 m_generation = 0; ///< counts links, so that code that called a handler sees that its link is gone
    bool m_reading = false;
    bool m_continuationQueued = false;
    bool m_flushQueued = false;
    QByteArray m_outgoing;
    std::unique_ptr<Error> m_closedWhileReading;
    QByteArray m_lastWords; ///< an error of the server that the handshake went on after
    QByteArray m_doubtedName; ///< ours, left out to see whether that lets us in
    bool m_isNameJudged = false; ///< it was left out once
    char m_firstByte = 0; ///< that came on this link
    SteadyTime m_lastReceived;
    SteadyTime m_readySince;
    TrafficCounters m_traffic;
    Error m_lastError;
    int m_failedAttempts = 0;
    bool m_wasReady = false;
    bool m_isTunnelRefused = false; ///< in the last attempt
    std::optional<Status> m_refusedAsPassword; ///< a lone word of the address, which is then tried as a user
    std::optional<Error> m_unknownDatabases; ///< the peer knows no SELECT, and is asked who it is
    QTimer m_connectTimer;
    QTimer m_backoffTimer;
    std::array<char, 16 * 1024> m_chunk;
};

} // namespace lockscope
