// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/async/completion.h"
#include "deployment/livedeployment.h"

namespace lockscope {

class EvidenceKeeper;
class TraceRun;
struct TraceSetting;

/// Runs the preflights and traces of one deployment, one of each at a time. Destroying it disconnects MONITOR and
/// finishes the futures with Cancelled. Engine thread.
class TraceService final : public QObject {
    Q_OBJECT
public:
    /// All arguments outlive the service. `watch` may be null.
    TraceService(ServerTopology& topology, WatchEngine* watch, EvidenceKeeper& evidence,
        std::shared_ptr<const CommandGate> gate, const DeploymentOptions& options);
    ~TraceService() override;

    void preflight(const TraceRequest& request, Completion<TracePreflight> completion);
    void trace(
        const TraceRequest& request, std::function<void(TraceReport)> progress, Completion<TraceReport> completion);
    void stop(TraceStop reason);
    /// `addAges` is called with each report before anything else receives it.
    void setAgeSource(std::function<void(TraceReport&)> addAges) { m_addAges = std::move(addAges); }

Q_SIGNALS:
    /// Each live and final report of a trace that is not limited to one key.
    void allLocksTraced(const lockscope::TraceReport& report);

private:
    void startWaiting();
    void collectSeeds();
    void forgetOldRefusals();
    void addEvidence(TraceReport& report);
    [[nodiscard]] TraceSetting setting(const TraceRequest& request) const;

    ServerTopology& m_topology;
    WatchEngine* const m_watch;
    EvidenceKeeper& m_evidence;
    const std::shared_ptr<const CommandGate> m_gate;
    const DeploymentOptions& m_options;
    std::function<void(TraceReport&)> m_addAges;
    std::optional<LockSnapshot> m_knownLocks;
    const std::shared_ptr<QHash<QString, QString>> m_deadlineRefusals = std::make_shared<QHash<QString, QString>>();
    SteadyTime m_checkedAt; // the start of the latest preflight or trace
    // These wait for the topology.
    UniqueFunction<void()> m_waitingPreflight;
    UniqueFunction<void()> m_waitingTrace;
    std::unique_ptr<TraceRun> m_preflight;
    std::unique_ptr<TraceRun> m_trace;
};

/// A progress handler for the engine thread that emits Deployment::traceProgressed in the deployment's thread. It keeps
/// only the latest report while that thread is busy. `answers` is not run after `deployment` is destroyed.
[[nodiscard]] std::function<void(TraceReport)> latestTraceProgress(
    std::shared_ptr<AnswerBox> answers, Deployment& deployment);

} // namespace lockscope
