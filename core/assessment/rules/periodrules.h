// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/errortrend.h"
#include "assessment/problemreport.h"

// The rules about a period or about the server. Each is a pure function that returns the problems it finds.

namespace lockscope::rules {

/// A problem of one traced lock, with its waiters.
[[nodiscard]] inline Problem tracedProblem(Rule rule, TraceSeverity severity, const TracedLock& lock)
{
    Problem problem = Problem::of(rule, severity,
        problemKindOf(rule) == ProblemKind::Contended ? TraceCertainty::Observed : TraceCertainty::Probable);
    problem.database = lock.database;
    problem.keys = { lock.key };
    problem.isContended = true;
    if (lock.waiterCount > 0 || lock.waitingCount > 0) {
        problem.waiters = qint32(std::max(lock.waiterCount, lock.waitingCount));
        problem.waiting = qint32(lock.waitingCount);
        problem.isWaiterCountExact = lock.isWaiterCountExact;
    }
    return problem;
}

/// Whether expiredPredecessor() has made this problem. Every other lost lock is remembered, or a finding of a trace.
[[nodiscard]] inline bool isExpiredPredecessor(const Problem& problem)
{
    return problem.rule == Rule::LostLock && !problem.finding && !problem.remembered && problem.values.count > 0;
}

/// `trace` may be null. `nowMs`: wall clock.
[[nodiscard]] std::vector<Problem> repeatedExpiry(const LockAccount& account, const TraceReport* trace, qint64 nowMs);
/// As repeatedExpiry(), but from the first expiry on, and with the time of the latest one in `values.lastSeenMs`. The
/// trace does not excuse a group that has a warning in `known`.
[[nodiscard]] std::vector<Problem> expiryStreaks(
    const LockAccount& account, const TraceReport* trace, const std::vector<Problem>& known, qint64 nowMs);
[[nodiscard]] std::vector<Problem> leaderExpired(const LockAccount& account, qint64 nowMs);
[[nodiscard]] std::vector<Problem> expiredPredecessor(const std::vector<Problem>& known, const Recollection& memory);
[[nodiscard]] std::vector<Problem> failingCommands(const WatchStatus& status, const ErrorTrend& errors);
[[nodiscard]] std::vector<Problem> failingScripts(const TraceReport& trace, const ErrorTrend& errors);
[[nodiscard]] std::vector<Problem> deniedReleases(const LockAccount& account, const ErrorTrend& errors);
[[nodiscard]] std::vector<Problem> repeatedRun(const TraceReport& trace);
[[nodiscard]] std::vector<Problem> neverReleased(const TraceReport& trace);
[[nodiscard]] std::vector<Problem> waitersOnFreeLock(const TraceReport& trace);
[[nodiscard]] std::vector<Problem> refusingKey(const TraceReport& trace);
[[nodiscard]] std::vector<Problem> invalidTtl(const TraceReport& trace);
[[nodiscard]] std::vector<Problem> noFreePermit(const TraceReport& trace);
[[nodiscard]] std::vector<Problem> saturated(const TraceReport& trace);
[[nodiscard]] std::vector<Problem> longWaits(const TraceReport& trace);

} // namespace lockscope::rules
