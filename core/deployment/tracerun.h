// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/auditwriter.h"
#include "base/platform/sleepwatcher.h"
#include "redis/topology/topologymap.h"
#include "trace/analysis/traceanalysis.h"
#include "trace/node/nodetracer.h"

namespace lockscope {

/// What a trace needs from its deployment.
struct TraceSetting {
    TopologyMap map; ///< known
    std::shared_ptr<const CommandGate> gate;
    Milliseconds timeout { 5000 };
    QString auditFile;
    const FamilyRegistry* registry = nullptr; ///< outlives the trace
    std::vector<TraceSeed> seeds {};
    QStringList notes {}; ///< for the report
    Coverage coverage = Coverage::complete(); ///< of the scan that found the seeds
    bool hasScannedOneKey = false; ///< the watch is limited to the traced key, so `seeds` omits all other locks
    LoadCheckSetting loadCheck {};
    /// The locks that are known now, including those acquired since `seeds` was collected. May be empty.
    std::function<std::vector<TraceSeed>()> currentSeeds {};
};

/// One seed for each key: those of `current`, followed by the earlier ones for other keys. A lock that has been
/// released since keeps its seed, which tells the trace that the key is a lock. Any thread.
[[nodiscard]] std::vector<TraceSeed> updatedTraceSeeds(
    const std::vector<TraceSeed>& earlier, std::vector<TraceSeed> current);

/// One preflight or one trace of a deployment. The handler is called once, from the event loop, unless the object is
/// destroyed first. Engine thread.
class TraceRun final : public QObject {
    Q_OBJECT
public:
    TraceRun(TraceRequest request, TraceSetting setting);
    ~TraceRun() override;

    void preflight(UniqueFunction<void(Result<TracePreflight>)> handler);
    /// Runs the preflight, writes the audit entry and starts MONITOR.
    void start(std::function<void(TraceReport)> progress, UniqueFunction<void(Result<TraceReport>)> handler);
    /// Disconnects MONITOR before it returns.
    void stop(TraceStop reason, const QString& detail = {});
    /// Notes a failover or a slot move as a blind spot. The trace stays on the servers that it began with.
    void noteTopology(const TopologyMap& map);

private:
    enum class Phase : quint8 { Preparing, Monitoring, Concluding, Finished };
    struct Node {
        int master = 0; ///< index into the topology map
        std::unique_ptr<NodeTracer> tracer;
        NodeTrace* trace = nullptr;
    };

    [[nodiscard]] Result<TracePreflight> evaluateLoads() const;
    void onPreflight(const Result<TracePreflight>& preflight);
    void writeIntent();
    void writeOutcome(const QByteArray& outcome, const QString& error);
    void monitor();
    void onStarted();
    void onTimeOver();
    void onRefused(const Error& error);
    void fallBack(const Error& refusal, const QString& detail);
    void conclude();
    void addCurrentSeeds();
    [[nodiscard]] std::vector<TraceSeed> seedsOf(const Node& node) const;
    [[nodiscard]] std::function<void()> afterAllNodes(std::function<void()> next);
    [[nodiscard]] TraceReport report(bool isFinal);
    void publishProgress();
    void finish(const std::optional<Error>& error = {});

    const TraceRequest m_request;
    TraceSetting m_setting;
    TraceAnalysis m_analysis;
    std::vector<Node> m_nodes; // after the analysis, which the tracers refer to
    std::unique_ptr<AuditWriter> m_audit;
    std::unique_ptr<SleepWatcher> m_sleep;
    UniqueFunction<void(Result<TracePreflight>)> m_onPreflight;
    UniqueFunction<void(Result<TraceReport>)> m_onFinished;
    std::function<void(TraceReport)> m_onProgress;
    Phase m_phase = Phase::Preparing;
    QTimer m_deadline; // of the current phase
    QTimer m_progress;
    TraceStop m_stop = TraceStop::None;
    QString m_stopDetail;
    std::optional<Error> m_refusal;
    QStringList m_notes;
    QStringList m_warnings;
    Milliseconds m_duration { 0 }; // the shortest that a server allows
    QString m_shortenedBy; // that server
    Coverage m_coverage;
    std::optional<qint64> m_endedMs;
    size_t m_startedNodes = 0;
    qint64 m_auditId = 0;
};

} // namespace lockscope
