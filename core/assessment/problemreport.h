// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/assessment.h"
#include "assessment/lockaccount.h"
#include "assessment/recollection.h"
#include "assessment/results/problemstate.h"
#include "locks/holdend.h"
#include "locks/status/coverage.h"
#include "locks/status/serveridentity.h"

#include <vector>

namespace lockscope {

struct ConnectionHistory;
struct RecordedIncident;

/// The measured values of a problem that is not about a current hold. Each rule sets only its own.
struct PeriodValues {
    ExpiryStreak streak {}; ///< RepeatedExpiry
    FamilyId family = FamilyId::None; ///< of the first key, for every rule; None if unknown
    LossCause loss = LossCause::None; ///< DroppedByServer
    std::optional<Error> trouble {}; ///< WritesRefused
    QByteArray errorCode {}; ///< CommandErrors
    /// CommandErrors, InvalidTtl: error replies. LongWaits, Saturated: acquisitions. RepeatedRun: hosts. NeverReleased:
    /// expiries. LeaderExpired: 1 if the lock has a new holder. RefusingKey: 1 if the key has a TTL.
    qint64 count = 0;
    /// LongWaits, NeverReleased, WaitersOnFreeLock, LeaderExpired, RefusingKey, NoFreePermit; a lower bound
    qint64 longestWaitMs = 0;
    qint64 longestHoldMs = 0; ///< WaitersOnFreeLock: set if the evidence is a wait that the holds do not explain
    qint64 refusals = 0; ///< Saturated
    qint64 heldPercent = 0; ///< Saturated; a lower bound
    bool isSemaphoreMissing = false; ///< WaitersOnFreeLock
    bool mayBeData = false; ///< RefusingKey: a diagnosis of that key would treat it as a lock
    qint64 burstMs = 0; ///< RepeatedRun
    QStringList alerts {}; ///< the names of the alert rules that a recorder saw firing for it
    ExpiryRecord expiries {}; ///< of the group of a short lease, if a watch has seen it expire
    qint64 lastSeenMs = 0; ///< of a remembered problem, or the latest expiry after a trace; wall clock
    // findFaultyHolds() sets these three for expiries and losses.
    QByteArray shownKey {}; ///< a key with a traced hold that ended that way; empty if there is none
    HoldFault holdFault = HoldFault::None; ///< of that hold
    bool awaitsHold = false; ///< the problem recurs, and the running trace has not seen a whole hold of it
};

/// One cause, with all the locks that it affects. A value.
struct Problem {
    ProblemKind kind = ProblemKind::Blocking;
    Rule rule = Rule::NoHandover; ///< that decided `kind`
    TraceSeverity severity = TraceSeverity::Warning;
    TraceCertainty certainty = TraceCertainty::Probable;
    qint32 database = 0;
    QList<QByteArray> keys; ///< empty only if commands fail
    qint64 keyCount = 0; ///< if there are more than `keys`; else 0
    bool isKeyCountExact = true; ///< false: there may be more
    /// The current holds, the worst first. Empty if a finding concerns locks that are free now. A lock that only the
    /// trace knows has an invalid id and no token.
    std::vector<SharedLock> locks;
    Assessment verdict; ///< of the first lock; the default if there is none
    std::optional<TraceFinding> finding; ///< for a deadlock, a short lease and misuse
    qint32 waiters = -1; ///< distinct clients over all locks; -1: unknown
    bool isWaiterCountExact = true; ///< false: there may be more
    qint32 waiting = -1; ///< of `waiters`, those that are known to wait; -1: unknown
    bool isContended = false;
    bool isOneProcess = false; ///< there are several locks, and one process holds them all
    bool isOnlyOfStandbys = false; ///< see mayOnlyHaveStandbys(); set only by a watch that has a view
    QList<DeadlockStep> possibleCycle; ///< a wait cycle through one of the locks that the trace could not confirm
    PeriodValues values;

    qint64 startedAtMs = 0; ///< wall clock; the problem began no later than this. 0: unknown
    quint64 entry = 0; ///< the problem's entry in the log of its watch; 0 if it has none
    qint64 endedAtMs = 0; ///< 0 while the problem is current. Without an observed end, when it was last seen
    Resolution resolution = Resolution::HoldEnded; ///< only with `endedAtMs`
    HoldEnd ending = HoldEnd::StillHeld; ///< of the hold, if the problem ended with it
    /// Only for a problem that memory knows, and that this observation has not found by itself. `locks` then has the
    /// holds that continue.
    std::shared_ptr<const RecordedIncident> remembered;

    /// A problem of this rule, with the kind that belongs to it.
    [[nodiscard]] static Problem of(Rule rule, TraceSeverity severity, TraceCertainty certainty)
    {
        Problem problem;
        problem.kind = problemKindOf(rule);
        problem.rule = rule;
        problem.severity = severity;
        problem.certainty = certainty;
        return problem;
    }
    /// Whether the problem has ended or was not seen again.
    [[nodiscard]] bool hasEnded() const { return endedAtMs != 0; }
    [[nodiscard]] bool isCurrent() const { return endedAtMs == 0; }
    /// Whether it is only about what could happen. It then keeps its severity, but follows all that has happened.
    [[nodiscard]] bool isHazard() const { return finding && finding->isHazard(); }
    [[nodiscard]] ProblemState state() const
    {
        if (isCurrent())
            return ProblemState::Current;
        return resolution == Resolution::NotSeen ? ProblemState::NotSeenAgain : ProblemState::Ended;
    }
    /// Ends the problem although its holds may continue. It keeps none of them, so that nothing offers their release.
    void resolve(Resolution how, qint64 atMs)
    {
        endedAtMs = std::max<qint64>(atMs, 1);
        resolution = how;
        ending = HoldEnd::Unknown;
        locks.clear();
    }
    /// Whether the problem is that the current holds do not end, so that a release could solve it.
    [[nodiscard]] bool isAboutCurrentHolds() const
    {
        return !hasEnded() && rule != Rule::NoFreePermit && (!remembered || !locks.empty())
            && (kind == ProblemKind::Deadlock || kind == ProblemKind::Blocking || kind == ProblemKind::Abandoned);
    }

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
    std::vector<Problem> problems; ///< the worst first
    /// Recent problems that are over and do not count for the answer, such as those that a declaration has ended.
    std::vector<Problem> settled;
    /// For each group whose holds expire under their holders, the streak from its first expiry on.
    std::vector<Problem> expiryStreaks;
    QList<GroupSummary> groups; ///< problems first, then leads; empty until addGroupResults() has run
    std::shared_ptr<const Contention> contention {}; ///< that of the trace; null without one
    std::shared_ptr<const Recollection> memory; ///< what was known before the observation; null if nothing was
    Coverage coverage;
    QStringList nodes; ///< `host:port` or socket paths
    QList<ServerIdentity> servers; ///< the same nodes
    QList<std::shared_ptr<const ConnectionHistory>> connections {}; ///< of the same nodes; each may be null
    QList<qint32> databases; ///< that were examined; empty if unknown
    quint64 lockCount = 0;
    quint64 possibleLocks = 0; ///< keys with mixed evidence, which no rule judges
    quint64 otherSuspects = 0; ///< locks that are possibly stuck, but part of no problem
    /// By group, the locks without a TTL that are too young for a problem or a lead. A watch lists some after a trace.
    std::vector<std::vector<SharedLock>> youngWithoutTtl {};
    QList<PolledKey> polledKeys {}; ///< facts, which decide nothing; see choosePolledKeys()
    bool wasTraced = false; ///< MONITOR ran
    Milliseconds duration { 0 }; ///< of the observation
    Milliseconds tracedFor { 0 }; ///< the part of `duration` in which MONITOR ran
    SteadyTime takenAt {};
    qint64 takenAtMs = 0; ///< wall clock

    /// Whether a problem has severity warning or critical.
    [[nodiscard]] bool hasWarnings() const
    {
        return std::ranges::any_of(
            problems, [](const Problem& problem) { return problem.severity != TraceSeverity::Info; });
    }
    /// Whether a current problem has severity warning or critical, and is no hazard.
    [[nodiscard]] bool hasCurrentHarm() const
    {
        return std::ranges::any_of(problems, [](const Problem& problem) {
            return problem.severity != TraceSeverity::Info && problem.isCurrent() && !problem.isHazard();
        });
    }
    /// Of `problems` and `settled`.
    [[nodiscard]] ProblemCounts counts() const
    {
        ProblemCounts all;
        for (const std::vector<Problem>* list : { &problems, &settled }) {
            for (const Problem& problem : *list) {
                if (problem.severity == TraceSeverity::Info)
                    continue;
                all.current += problem.state() == ProblemState::Current ? 1 : 0;
                all.ended += problem.state() == ProblemState::Ended ? 1 : 0;
                all.notSeenAgain += problem.state() == ProblemState::NotSeenAgain ? 1 : 0;
            }
        }
        return all;
    }
};

} // namespace lockscope
