// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "connections/evictablememory.h"
#include "connections/observedserver.h"
#include "redis/link/monitorstream.h"
#include "redis/serverfacts.h"
#include "redis/topology/topologymap.h"
#include "trace/guards/outputrate.h"
#include "trace/guards/serverdeadline.h"
#include "trace/guards/traceplan.h"
#include "trace/node/nodetrace.h"

#include <QTimer>

#include <bitset>

namespace lockscope {

/// What the load check of one server needs from its deployment.
struct LoadCheckSetting {
    bool leadsOn = false; ///< see checkAddress()
    /// What Lockscope's watch has sent to a server so far, which is not part of its load; empty without a watch.
    std::function<TrafficCounters(const Endpoint&)> ownTraffic {};
    /// Why servers have recently refused to keep a deadline, by name. They are not asked again, because repeated
    /// refusals would look like errors of the application. May be null.
    std::shared_ptr<QHash<QString, QString>> deadlineRefusals {};
};

/// Traces one server. A control connection measures the load, reads keys and guards the server while a second
/// connection streams MONITOR into the analysis. Neither reconnects. Where permitted, the server also keeps a
/// ServerDeadline. Engine thread; must not be deleted from within its own callbacks or signals.
class NodeTracer final : public QObject {
    Q_OBJECT
public:
    NodeTracer(const ConnectionSpec& spec, const std::shared_ptr<const CommandGate>& gate, Milliseconds timeout);
    ~NodeTracer() override;

    /// Connects and measures the load. Calls `done` once; load() is then valid, possibly with an error.
    void measure(LoadCheckSetting setting, std::function<void()> done);
    /// Set if the address is that of a Sentinel, or of a cluster that should be traced as a whole.
    [[nodiscard]] const std::optional<Error>& redirection() const { return m_redirection; }
    /// What the server's role hides from the trace.
    [[nodiscard]] Coverage coverage() const;
    [[nodiscard]] const TraceNodeLoad& load() const { return m_load; }
    [[nodiscard]] ServerIdentity identity() const { return observedServer(m_facts); }
    [[nodiscard]] bool isConnected() const { return m_control.isReady(); }

    /// Starts MONITOR. `trace` outlives this object. `seeds` is called at most once, when MONITOR is already running.
    void monitor(NodeTrace& trace, std::function<std::vector<TraceSeed>()> seeds, const TracePlan& plan);
    /// Reads the seeds once, without MONITOR, and calls `done`.
    void inspect(NodeTrace& trace, const std::vector<TraceSeed>& seeds, std::function<void()> done);
    /// Disconnects MONITOR.
    void disconnectMonitor();
    /// Reads the client list and the waiter queues, and calls `done` if it is set.
    void survey(const std::function<void()>& done);
    /// By how much a deadline of the trace can be wrong if the last line so far is taken to be from the time `end`.
    [[nodiscard]] Milliseconds deadlineError(SteadyTime end) const;
    /// The ACL rules that the server showed to be missing, such as `+client|list`.
    [[nodiscard]] const QStringList& missingPermissions() const { return m_missingPermissions; }
    /// Translated; set if the trace had to continue without the deadline that the preflight had found possible.
    [[nodiscard]] const QString& deadlineNote() const { return m_deadlineNote; }

Q_SIGNALS:
    void started();
    void refused(const lockscope::Error& error);
    /// A guard has disconnected MONITOR, or a connection was lost. `detail` is translated.
    void stopped(lockscope::TraceStop reason, const QString& detail);
    void received();

private:
    /// A pipeline on the control connection. A PING at each end shows its position in the stream.
    struct Round {
        QByteArray marker;
        SteadyTime sentAt;
        std::optional<SteadyTime> answeredAt;
        qint64 beginUs = 0;
        qint64 endUs = 0;
        bool isInStream = false;
        std::shared_ptr<std::vector<TraceReading>> readings = std::make_shared<std::vector<TraceReading>>();
    };

    void beginSampling();
    void readIdleTimeout();
    void probeDeadline();
    void sampleLoad(const QByteArray& firstInfo, SteadyTime firstAt, const TrafficCounters& firstTraffic);
    void measureEvictableMemory(QByteArrayView info);
    [[nodiscard]] TrafficCounters watchTraffic() const;
    void finishAfterProbe(const std::optional<Error>& error);
    void finishMeasuring(const std::optional<Error>& error);
    void startDeadline();
    void renewDeadline(SteadyTime readUntil);
    void onDeadlineFailed(const Error& error);
    void onStreamLost(const Error& error);
    void stopAtDeadline();
    void tick();
    void beginRound();
    void watchMemory();
    void onPing(std::string_view message, qint64 timeUs);
    void completeRound();
    void inspectNext(std::function<void()> done);
    void checkRole();
    void readErrorCounts();
    void compareSlots(QByteArrayView clusterNodes);
    void noteRefusal(const Result<ReplyView>& reply, const char* permission);
    void stop(TraceStop reason, const QString& detail);

    Connection m_control;
    const Milliseconds m_timeout;
    std::unique_ptr<MonitorStream> m_stream;
    std::unique_ptr<EvictableSampler> m_sampler;
    ServerDeadline m_deadline;
    TracePlan m_plan;
    OutputRate m_outputRate; // without Lockscope's own commands, which stop when it freezes
    Milliseconds m_deadlineSpan { 0 }; // 0: the server keeps no deadline
    Milliseconds m_longestPause { 0 }; // of this process
    QString m_deadlineNote;
    std::function<void()> m_afterProbe;
    bool m_isProbing = false;
    NodeTrace* m_trace = nullptr;
    std::function<std::vector<TraceSeed>()> m_seeds;
    TraceNodeLoad m_load;
    qint64 m_idleTimeoutSeconds = -1; // see NodeTrace::setIdleTimeout()
    LoadCheckSetting m_setting;
    ServerFacts m_facts; // before the trace
    std::optional<Error> m_redirection;
    std::optional<std::bitset<clusterSlotCount>> m_slots; // that the node served at the latest survey
    bool m_haveSlotsMoved = false;
    bool m_hasRoleChanged = false;
    std::function<void()> m_onMeasured;
    QStringList m_missingPermissions;
    QTimer m_tick;
    SteadyTime m_tickedAt;
    std::optional<SteadyTime> m_streamReachedAt; // the trace has everything that the server did before this time
    Milliseconds m_longestReading { 0 }; // of the rounds that read keys, on the server
    SteadyTime::duration m_baseLatency {};
    std::optional<Round> m_round;
    const QByteArray m_nonce;
    qint64 m_rounds = 0;
    qint64 m_surveys = 0;
    SteadyTime m_nextSurveyAt;
    std::bitset<16> m_slowRounds; // the latest rounds
    bool m_canListById = true;
    bool m_canListClients = true;
    bool m_canReadInfo = true;
    bool m_canReadErrors = true;
    bool m_isMonitoring = false;
};

[[nodiscard]] BlindSpot traceFailoverSpot();
[[nodiscard]] BlindSpot traceSlotMoveSpot();

} // namespace lockscope
