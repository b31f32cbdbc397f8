// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/link/subscriber.h"
#include "redis/topology/servertopology.h"

#include <QTimer>

namespace lockscope {

/// One Sentinel: asked once a second, and at once when it publishes that something about a master has changed. A
/// Sentinel may require no credentials even if the master does, so it is tried both with and without them.
class SentinelLink final : public QObject {
    Q_OBJECT
public:
    SentinelLink(const ConnectionSpec& spec, const Endpoint& endpoint, std::shared_ptr<const CommandGate> gate,
        const TopologyOptions& options);
    ~SentinelLink() override;

    void open();
    void ask();
    [[nodiscard]] const Endpoint& endpoint() const { return m_endpoint; }
    [[nodiscard]] const std::optional<Endpoint>& master() const { return m_master; } ///< as it said last
    [[nodiscard]] qint64 epoch() const { return m_epoch; } ///< of the configuration that says so
    [[nodiscard]] bool isMasterDown() const { return m_isMasterDown; } ///< as this Sentinel sees it
    /// Whether this Sentinel has reported a running or finished failover of `master`. The report stands until the
    /// Sentinel withdraws it, or has not repeated it for its failover-timeout.
    [[nodiscard]] bool reportsFailoverOf(const Endpoint& master) const;
    /// Whether the last reply is younger than the Sentinel's failover-timeout.
    [[nodiscard]] bool hasRecentReply() const;
    /// ServerTopology::confirmSince() for this Sentinel.
    [[nodiscard]] bool confirmSince(SteadyTime since);
    [[nodiscard]] bool hasAnswered() const { return m_answered; }
    /// Why it cannot tell; nothing while it can, and before the first answer.
    [[nodiscard]] const std::optional<Error>& error() const { return m_error; }
    [[nodiscard]] const QList<Endpoint>& others() const { return m_others; } ///< further Sentinels that it knows

Q_SIGNALS:
    void told(); ///< something of the above is new or confirmed

private:
    struct FailoverReport {
        Endpoint replaced;
        SteadyTime at;
    };

    void connectTo(const ConnectionSpec& spec);
    [[nodiscard]] bool tryOtherCredentials(const Error& error);
    void handleLost(const Error& error);
    void readEvent(const PubSubMessage& message);
    void readFailover(ReplyView master);
    void readMaster(const Result<ReplyView>& reply);
    void readEpoch(const Result<ReplyView>& reply);
    void readOthers(const Result<ReplyView>& reply);

    ConnectionSpec m_spec;
    std::optional<ConnectionSpec> m_alternative; ///< tried once if the Sentinel refuses `m_spec`
    std::optional<Error> m_rejection; ///< of the credentials; explains more than the NOAUTH that follows without them
    const QByteArray m_name;
    const Endpoint m_endpoint;
    const std::shared_ptr<const CommandGate> m_gate;
    const TopologyOptions m_options;
    std::unique_ptr<Connection> m_connection;
    std::unique_ptr<Subscriber> m_subscriber;
    QTimer m_askTimer;
    std::optional<Endpoint> m_master;
    std::optional<Endpoint> m_answer; ///< of the round under way
    qint64 m_epoch = -1;
    std::optional<Error> m_error;
    QList<Endpoint> m_others;
    SteadyTime m_askedAt {};
    SteadyTime m_confirmedAt {}; ///< when the request was sent whose reply the values are from
    std::optional<SteadyTime> m_awaitedSince; ///< by confirmSince(); empty once the Sentinel has replied
    std::optional<FailoverReport> m_failover;
    Milliseconds m_failoverTimeout { 180'000 }; ///< Sentinel's default, where SENTINEL MASTER is denied
    bool m_asking = false;
    bool m_isSwitching = false; ///< to the alternative, in the next turn of the event loop
    bool m_answered = false;
    bool m_isMasterDown = false;
};

} // namespace lockscope
