// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/assessment.h"
#include "locks/status/coverage.h"
#include "locks/status/serveridentity.h"

#include <vector>

namespace lockscope {

/// One cause, with all the locks that it affects. A value.
struct Problem {
    ProblemKind kind = ProblemKind::Blocking;
    TraceSeverity severity = TraceSeverity::Warning;
    TraceCertainty certainty = TraceCertainty::Probable;
    qint32 database = 0;
    QList<QByteArray> keys; ///< never empty
    /// The current holds, the worst first. Empty if a finding concerns locks that are free now. A lock that only the
    /// trace knows has an invalid id and no token.
    std::vector<SharedLock> locks;
    Assessment verdict; ///< of the first lock; the default if there is none
    std::optional<TraceFinding> finding; ///< for a deadlock, a short lease and misuse
    qint32 waiters = -1; ///< distinct clients over all locks; -1: unknown
    bool isContended = false;
    bool isOneProcess = false; ///< there are several locks, and one process holds them all

    /// The lock whose holder stands for the problem; null if there is none, or the holders are unrelated.
    [[nodiscard]] const LockRecord* representative() const
    {
        const bool isRepresentative
            = locks.size() == 1 || isOneProcess || (kind == ProblemKind::Deadlock && !locks.empty());
        return isRepresentative ? &*locks.front() : nullptr;
    }
};

/// The problems of a deployment at one moment. A value.
struct ProblemReport {
    std::vector<Problem> problems; ///< those that block the most clients first
    Coverage coverage;
    QStringList nodes; ///< `host:port` or socket paths
    QList<ServerIdentity> servers; ///< the same nodes
    QList<qint32> databases; ///< that were examined; empty if unknown
    quint64 lockCount = 0;
    quint64 otherSuspects = 0; ///< locks that are possibly stuck, but part of no problem
    bool wasTraced = false; ///< MONITOR ran
    Milliseconds duration { 0 }; ///< of the observation
    SteadyTime takenAt {};
    qint64 takenAtMs = 0; ///< wall clock

    /// Whether a problem has severity warning or critical.
    [[nodiscard]] bool hasWarnings() const
    {
        return std::ranges::any_of(
            problems, [](const Problem& problem) { return problem.severity != TraceSeverity::Info; });
    }
};

} // namespace lockscope
