// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/results/reportgroupcache.h"
#include "problems/incidentwriter.h"
#include "problems/watchmemory.h"

namespace lockscope {

/// The one problem log of a watch without an end: in the window, the terminal UI and the recorder. Alerts and metrics
/// select from report(), views show view(), and the incidents of a recording are its stored entries. It reads only the
/// injected clock, and blocks only while it has a store. One thread.
class WatchedProblems {
public:
    /// `clock` outlives this object.
    explicit WatchedProblems(const Clock& clock = SystemClock::instance());

    /// Stores the entries from now on, whenever this process owns the recording. The problems continue.
    void startStoring(std::unique_ptr<IncidentWriter> store);
    /// As IncidentWriter::setOwnsRecording(). Call it before the deltas that follow a change. No effect without a
    /// store.
    void setOwnsRecording(bool owns);
    /// Saves the entries as of the latest update(), and stores no more. The problems continue. Returns whether the file
    /// is up to date.
    bool stopStoring();

    /// Call it with the time of a delta before take(), so that a change of the wall clock is noticed before its events.
    void followClock(const EvidenceMoment& now);
    /// Every delta of the watch, in order.
    void take(const LockDelta& delta);
    /// The latest report of a trace of all locks, which replaces the previous one.
    void take(TraceReport trace) { m_log.dropOverwrittenHolds(m_trace.emplace(std::move(trace))); }
    /// All alerts that fire now. With a store, each gets an incident.
    void take(QList<FiringAlert> alerts);
    /// What memory knows now, in place of what it knew before.
    void remember(const Recollection& memory, std::vector<Problem> problems);

    /// Whether a hold of a current warning has ended since update(), so that a view should not wait for the next one.
    [[nodiscard]] bool isOutdated() const { return m_isOutdated; }
    /// Call it about once a second. Only a view needs the results of the lock groups, which `withGroups` adds.
    void update(const EvidenceMoment& now, bool withGroups);
    /// Call it after update(). Saves the entries if that is due, or with `isForced`. No effect without a store.
    void save(bool isForced = false);

    /// As of the latest update().
    [[nodiscard]] const ProblemReport& report() const { return m_report; }
    /// report() for a view. It lists the current problems and recent losses; the other problems that are over are in
    /// ProblemReport::settled.
    [[nodiscard]] ProblemReport view() const;
    [[nodiscard]] const LockAccount& account() const { return m_log.finder().account(); }
    [[nodiscard]] TraceReport* trace() { return m_trace ? &*m_trace : nullptr; } ///< may be null
    /// The time of an update grows with this number.
    [[nodiscard]] qsizetype candidateCount() const { return m_log.candidateCount(); }
    /// As IncidentWriter::isBehind(); false without a store.
    [[nodiscard]] bool isStoreBehind() const { return m_store && m_store->isBehind(); }

    /// From now on, keeps what update() needs for the lock groups. It knows only the locks of later deltas.
    void followGroups() { m_groups.emplace(); }
    /// The next update() computes the results of the groups, even if ReportGroupCache would keep them.
    void expireGroups();

private:
    ProblemLog m_log;
    std::optional<ReportGroupCache> m_groups;
    WatchMemory m_recalled;
    std::optional<TraceReport> m_trace;
    std::unique_ptr<IncidentWriter> m_store; // may be null
    ProblemReport m_report;
    QSet<LockPlace> m_stuckKeys; // of the current warnings in `m_report`
    EvidenceMoment m_clockSeen; // the latest
    qint64 m_startedMs = 0; // wall clock
    bool m_wasScanned = false;
    bool m_isOutdated = false;
    bool m_hasStoredEntries = false; // the log may have entries of other processes
    bool m_isChanged = false; // since the latest save()
};

} // namespace lockscope
