// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/errortrend.h"
#include "assessment/problemreport.h"
#include "assessment/results/leasehistory.h"
#include "assessment/results/nestedholds.h"
#include "assessment/results/rememberedproblems.h"
#include "assessment/tracedevidence.h"
#include "locks/changes/lockdelta.h"

namespace lockscope {

/// Keeps the few locks of a watch that may have a problem, and groups and ranks their verdicts. Its cost does not
/// depend on the number of healthy locks. No I/O; one thread.
class ProblemFinder {
public:
    /// Locks without waiters or trace evidence beyond this number are a blind spot.
    static constexpr qsizetype mostCandidates = 2000;

    /// What memory knows, in place of what it knew before. `memory` may be null.
    void remember(std::shared_ptr<const Recollection> memory, std::vector<Problem> problems);
    /// Every delta of one watch, in order.
    void take(const LockDelta& delta);
    /// As LockAccount::dropOverwrittenHolds().
    void dropOverwrittenHolds(const TraceReport& trace) { m_account.dropOverwrittenHolds(trace); }
    /// `trace` is the running or latest trace, or null. It adds findings about locks that are free now, and locks that
    /// the watch does not list. `ProblemReport::duration` is that of the trace. `ended` has the problems that the
    /// caller has ended.
    [[nodiscard]] ProblemReport diagnose(
        const TraceReport* trace, const EvidenceMoment& now, std::vector<Problem> ended = {}) const;
    /// The time that diagnose() takes is proportional to this number. If it is 0, diagnose() cannot find a problem in
    /// the watch's locks until the next delta.
    [[nodiscard]] qsizetype candidateCount() const { return m_candidates.size(); }
    [[nodiscard]] const LockAccount& account() const { return m_account; }
    [[nodiscard]] const ErrorTrend& errors() const { return m_errors; }
    [[nodiscard]] const QList<PossibleLock>& possibleLocks() const { return m_status.possibleSample; }
    [[nodiscard]] const QList<StalledJob>& stalledJobs() const { return m_status.stalledJobs; }
    [[nodiscard]] const NestedHolds& nestedHolds() const { return m_nested; }
    /// Whether expiries or errors have been seen that may yet turn out to be a problem.
    [[nodiscard]] bool isUndecided(bool isTraced) const;
    /// A copy that shares only immutable records with this object, so another thread may use it.
    [[nodiscard]] ProblemFinder snapshot() const;

    struct Candidate {
        SharedLock lock;
        // Computed on first use, because decoding a token is slow.
        mutable std::optional<QByteArray> process;
        mutable std::optional<QByteArray> pattern;
    };

private:
    void addOwnLimits(Coverage& coverage) const;

    QHash<quint32, Candidate> m_candidates; // by slot
    LockAccount m_account;
    LeaseHistory m_leases;
    NestedHolds m_nested;
    ErrorTrend m_errors;
    std::shared_ptr<const Recollection> m_memory;
    RememberedProblems m_remembered;
    bool m_hasOmitted = false;
    WatchStatus m_status;
};

} // namespace lockscope
