// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/ledger/watchedendings.h"
#include "assessment/problemfinder.h"
#include "problems/endedproblems.h"
#include "problems/incidenttracker.h"
#include "problems/serversuccession.h"

namespace lockscope {

/// The problems of one watch, each with its identity, start, end and measurements. A diagnosis, the window and a
/// recorder all get their report from such a log, and a recorder's incidents are its stored entries. The work for one
/// report is bounded by ProblemFinder::mostCandidates. No I/O; one thread.
class ProblemLog {
public:
    /// `clock` outlives this object.
    explicit ProblemLog(const Clock& clock = SystemClock::instance());

    /// What other logs know; as ProblemFinder::remember().
    void remember(std::shared_ptr<const Recollection> memory, std::vector<Problem> problems);
    /// Every delta of one watch, in order.
    void take(const LockDelta& delta);
    /// The latest state of all locks, which can be more recent than the deltas.
    void take(const LockSnapshot& snapshot);

    /// As WatchedEndings::endHoldsOf(). The owner of a trace report calls it before the report is used.
    void endHoldsOf(TraceReport& trace) const { m_endings.endHoldsOf(trace); }
    /// As LockAccount::dropOverwrittenHolds(). The owner of a trace report calls it once for each report.
    void dropOverwrittenHolds(const TraceReport& trace) { m_finder.dropOverwrittenHolds(trace); }

    /// find() and enter(). Call it about once a second. `trace` is the running or latest trace, or null.
    [[nodiscard]] ProblemReport update(const TraceReport* trace) { return update(trace, now()); }
    [[nodiscard]] ProblemReport update(const TraceReport* trace, const EvidenceMoment& moment);
    /// What the rules and memory say at this moment, without the groups. It is not in the log until enter() has it.
    [[nodiscard]] ProblemReport find(const TraceReport* trace, const EvidenceMoment& moment) const;
    /// Opens, continues and closes entries. Gives each warning its entry and start, and moves the problems of a
    /// replaced server and the other recent entries to ProblemReport::settled. Returns whether the entries have changed
    /// enough to be saved at once.
    bool enter(ProblemReport& report);

    /// Whether prune() of the entries is left to the caller. By default, only recent ones are kept.
    void setKeepsAllEntries(bool keepsAll) { m_keepsAll = keepsAll; }
    [[nodiscard]] IncidentTracker& entries() { return m_entries; }
    [[nodiscard]] const ProblemFinder& finder() const { return m_finder; }
    [[nodiscard]] qsizetype candidateCount() const { return m_finder.candidateCount(); }
    [[nodiscard]] EvidenceMoment now() const { return EvidenceMoment::of(*m_clock); }

private:
    [[nodiscard]] bool isOfReplacedServer(const Problem& problem, const EvidenceMoment& now) const;
    void addSettled(ProblemReport& report) const;

    const Clock* m_clock;
    ProblemFinder m_finder;
    EndedProblems m_endedHolds;
    WatchedEndings m_endings;
    IncidentTracker m_entries;
    ServerSuccession m_succession;
    bool m_keepsAll = false;
};

} // namespace lockscope
