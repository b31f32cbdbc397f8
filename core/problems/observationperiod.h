// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/observation.h"
#include "assessment/search/queryanswer.h"
#include "locks/changes/lockmirror.h"
#include "problems/problemlog.h"

namespace lockscope {

/// Fills ProblemReport::youngWithoutTtl from these current holds. The report must have its groups. Any thread.
void addYoungLocksWithoutTtl(ProblemReport& report, const std::vector<SharedLock>& locks);

/// The view of a problem log for one diagnosis, from its start to its report. It has no I/O and reads only the injected
/// clock, so a recorded incident can be replayed through it. One thread.
class ObservationPeriod {
public:
    /// The period starts now, and lasts at most `limit`. `clock` outlives this object.
    explicit ObservationPeriod(Milliseconds limit, const Clock& clock = SystemClock::instance());

    /// Limits the reports to the locks that the query matches. Call it before the first delta.
    void ask(const LockQuery& query) { m_matcher.emplace(query); }
    /// Null without a query.
    [[nodiscard]] QueryMatcher* matcher() { return m_matcher ? &*m_matcher : nullptr; }
    [[nodiscard]] const QueryMatcher* matcher() const { return m_matcher ? &*m_matcher : nullptr; }
    /// Does not count this time towards the limit, because the operator was reading a question.
    void extend(Milliseconds time) { m_start += time; }
    /// Ends the period now, because the operator has seen enough.
    void finish();

    /// As ProblemLog::remember().
    void remember(std::shared_ptr<const Recollection> memory, std::vector<Problem> problems)
    {
        m_log.remember(std::move(memory), std::move(problems));
    }
    /// Every delta of one watch, in order.
    void take(const LockDelta& delta);
    /// Each live report of the trace, and then the final one.
    void take(const TraceReport& report);
    /// The latest state of all locks, which can be more recent than the deltas.
    void take(const LockSnapshot& snapshot);

    [[nodiscard]] Milliseconds elapsed() const;
    [[nodiscard]] Milliseconds remaining() const;
    /// Whether the period may end before its limit: it has observed a warning, and more observation would not change a
    /// verdict; or finish() was called. `isTraced`: whether the trace is still running.
    [[nodiscard]] bool isSettled(bool isTraced) const;
    [[nodiscard]] const LockMirror& locks() const { return m_locks; }
    /// The latest report of the trace, or null.
    [[nodiscard]] const TraceReport* trace() const { return m_trace ? &*m_trace : nullptr; }
    /// The problems so far, without the groups, which take longer to compute.
    [[nodiscard]] ProblemReport problems() const;
    /// With a query, `answer` gets the matches and what the report leaves out. It may be null.
    [[nodiscard]] ProblemReport report(std::optional<QueryAnswer>* answer = nullptr) const;

private:
    [[nodiscard]] ProblemReport allProblems() const;
    [[nodiscard]] bool areVerdictsStable(bool isTraced) const;
    void addUnjudgedWaiters(ProblemReport& report) const;

    const Clock& m_clock;
    Milliseconds m_limit;
    SteadyTime m_start;
    std::optional<QueryMatcher> m_matcher;
    LockMirror m_locks;
    mutable ProblemLog m_log; // each report updates it
    std::optional<TraceReport> m_trace;
    bool m_isFinished = false;
    mutable bool m_hadWarning = false; // at the latest check
};

} // namespace lockscope
