// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/results/heldgroups.h"
#include "monitor/watchmemory.h"
#include "recording/problems/problemlog.h"

namespace lockscope {

/// The view of a problem log for a watch without an end, as in the window and the terminal UI. Its reports list the
/// current problems and recent losses; the other problems that are over are in ProblemReport::settled. It has no I/O
/// and reads only the injected clock. One thread.
class WatchedProblems {
public:
    /// The slow part of an update. It shares only immutable values with the log, so another thread may run it.
    struct Job {
        ProblemFinder finder {};
        WatchMemory memory {};
        HeldGroups::Sample held {};
        std::optional<TraceReport> trace {};
        EvidenceMoment now {};
        ProblemReport result {};

        static void run(Job& job);
    };

    /// `clock` outlives this object.
    explicit WatchedProblems(const Clock& clock = SystemClock::instance());

    /// Every delta of the watch, in order. Cheap.
    void take(const LockDelta& delta);
    /// What memory knows now, in place of what it knew before.
    void remember(const Recollection& memory, std::vector<Problem> problems);

    /// `trace` is the running or latest trace of all locks, or null.
    [[nodiscard]] ProblemReport update(const TraceReport* trace);
    /// The same in two steps. Drop the job's result if update() is called in between.
    [[nodiscard]] Job beginUpdate(const TraceReport* trace);
    [[nodiscard]] ProblemReport finishUpdate(ProblemReport result);

    [[nodiscard]] const LockAccount& account() const { return m_log.finder().account(); }
    /// The time of an update grows with these two numbers.
    [[nodiscard]] qsizetype candidateCount() const { return m_log.candidateCount(); }
    [[nodiscard]] qsizetype groupCount() const { return std::max(m_held.groupCount(), account().totals().size()); }
    /// Whether a scan has been complete.
    [[nodiscard]] bool wasScanned() const { return m_wasScanned; }

private:
    ProblemLog m_log;
    HeldGroups m_held;
    WatchMemory m_recalled;
    bool m_wasScanned = false;
};

} // namespace lockscope
