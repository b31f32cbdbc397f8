// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemfinder.h"
#include "deployment/deployment.h"
#include "locks/changes/lockmirror.h"
#include "reports/diagnosis/observedholds.h"

namespace lockscope {

struct WatchOptions;

/// One diagnosis of a deployment that nothing else consumes: it takes all deltas, and ends a trace as soon as more
/// observation would not change a verdict. Use it from the deployment's thread.
class DiagnosisRun final : public QObject {
public:
    /// Sets what a diagnosis needs from the watch. Call it before the deployment is created. A `key` limits
    /// the watch to that key; the trace still sees the other locks of its wait chain.
    static void configure(WatchOptions& options, const std::optional<QByteArray>& key);
    /// The globs that select the keys of this pattern, and the key with exactly this name.
    [[nodiscard]] static QByteArrayList matchesFor(const QByteArray& pattern);
    /// `deployment` outlives this object. With a `key`, only the problems that involve that key are reported.
    DiagnosisRun(Deployment& deployment, Milliseconds limit, std::optional<QByteArray> key);

    /// Reports only the problems that involve this key.
    void limitTo(const QByteArray& key) { m_key = key; }
    /// Whether the watch has found a lock with exactly this key.
    [[nodiscard]] bool hasLock(const QByteArray& key) const;
    /// Does not count this time towards the limit, because the operator was reading a question.
    void extend(Milliseconds time) { m_start += time; }
    [[nodiscard]] Milliseconds remaining() const;
    /// Why the server has never been reached, or has refused the watch; empty otherwise.
    [[nodiscard]] std::optional<Error> failure() const { return m_failure; }
    [[nodiscard]] bool wasConnected() const { return m_wasConnected; }
    /// Whether the watch alone, without a trace, has nothing more to wait for.
    [[nodiscard]] bool isSettled() const;
    /// Takes the final report of the trace.
    void setTrace(const TraceReport& report) { m_trace = report; }
    /// Takes the latest state of all locks, which can be more recent than the deltas.
    void setSnapshot(const LockSnapshot& snapshot);
    [[nodiscard]] ProblemReport diagnosis() const;
    /// The holds of the key that the watch saw, oldest first; empty without a key.
    [[nodiscard]] QList<std::pair<QByteArray, NotedHold>> timeline(qint64 nowMs) const;
    /// Whether any server replies at present.
    [[nodiscard]] bool isReachable() const;

private:
    void pull();
    [[nodiscard]] bool hasUnjudgedWaiters() const;
    void onProgress(const TraceReport& report);
    [[nodiscard]] Milliseconds elapsed() const;

    Deployment& m_deployment;
    const Milliseconds m_limit;
    std::optional<QByteArray> m_key;
    SteadyTime m_start = steadyNow();
    LockMirror m_locks;
    ProblemFinder m_finder;
    QMap<qint32, ObservedHolds> m_holds; // of the key, by database
    std::optional<TraceReport> m_trace;
    std::optional<Error> m_failure;
    bool m_wasConnected = false;
};

} // namespace lockscope
