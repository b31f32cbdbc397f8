// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/results/sameproblem.h"
#include "problems/recordedincident.h"

namespace lockscope {

/// How IncidentSet combines a known incident with an added one of the same problem. A value.
struct MergeOptions {
    enum class Survivor : quint8 {
        Known,
        Added, ///< it continues all known incidents of its problem, and gains their keys, holds and worst measurements
        MoreRecent, ///< but a known incident whose log followed the problem to its end remains
    };
    Survivor survivor = Survivor::Known;

    bool comparesServers = true; ///< false: the caller has already chosen the incidents that apply
    /// A deadlock never disappears into another kind of incident, because only a trace shows a deadlock.
    /// Survivor::MoreRecent ignores this option: different kinds merge only into an incident with an observed end.
    bool preservesDeadlocks = true;
    /// Incidents of one large event match without a common key, and losses with different causes do not match.
    bool matchesEvents = false;
    bool matchesAdded = true; ///< false: the added incidents are distinct, so they are not compared with each other

    // With Survivor::Known, what the known incident takes from the added one.
    bool takesDetails = false; ///< a greater number of keys, and a traced story
    bool endsOpen = false; ///< any end, if the known incident is open
    bool endsUnseen = false; ///< an observed end, if the known incident was not seen again
    bool updatesUnseen = false; ///< any end, in the same case
};

namespace merging {

/// The entries of another log of the same servers.
inline constexpr MergeOptions otherLog { .survivor = MergeOptions::Survivor::MoreRecent, .matchesEvents = true };
/// A later observation of stored problems.
inline constexpr MergeOptions continued { .survivor = MergeOptions::Survivor::Added };
/// Diagnoses beside the incidents of a recorder, which has no trace.
inline constexpr MergeOptions diagnosed { .takesDetails = true };
/// All sources of memory, the best one first.
inline constexpr MergeOptions remembered { .comparesServers = false, .endsUnseen = true };
/// The ended problems of a watch beside stored incidents. A file learns of an end later than the watch, or never.
inline constexpr MergeOptions listed {
    .comparesServers = false, .preservesDeadlocks = false, .matchesAdded = false, .endsOpen = true, .endsUnseen = true
};
/// The ended entries of a log beside the problems of its report.
inline constexpr MergeOptions reported {
    .comparesServers = false, .preservesDeadlocks = false, .matchesAdded = false, .updatesUnseen = true
};

} // namespace merging

/// Keeps one incident for each problem, and owns the rules for servers, deadlocks and ends by which incidents merge.
/// Nothing can fail. No I/O; one thread.
class IncidentSet {
public:
    enum class Outcome : quint8 {
        Appended, ///< no known incident has this problem
        Absorbed, ///< the known incident remains, with its own end
        Ended, ///< the known incident remains, with the end of the added one
        Replaced,
    };
    struct Merged {
        Outcome outcome = Outcome::Appended;
        qsizetype index = 0; ///< of the resulting incident in incidents()
    };

    /// The incidents of `known` are not merged with each other. All servers of `lineage` count as one.
    explicit IncidentSet(MergeOptions options, QList<RecordedIncident> known = {}, ServerLineage lineage = {});

    /// Appends a placeholder for a problem of a report. Only a remembered problem can take an end. Call it before
    /// merge().
    void addReported(const Problem& problem);
    Merged merge(RecordedIncident added);
    /// Removes the incident that merge() has just appended.
    void removeLast();

    [[nodiscard]] const QList<RecordedIncident>& incidents() const { return m_incidents; }
    [[nodiscard]] QList<RecordedIncident> sortedByStart() const;

private:
    void identifyAll();
    [[nodiscard]] bool areKindsCompatible(const RecordedIncident& known, const RecordedIncident& added) const;
    [[nodiscard]] QList<qsizetype> matchesOf(const RecordedIncident& added) const;
    [[nodiscard]] Merged keepKnown(qsizetype index, const RecordedIncident& added);
    [[nodiscard]] Merged keepAdded(const QList<qsizetype>& matches, RecordedIncident added);
    [[nodiscard]] Merged keepMoreRecent(qsizetype index, RecordedIncident added);

    MergeOptions m_options;
    ServerLineage m_lineage;
    QList<RecordedIncident> m_incidents;
    QList<ProblemIdentity> m_identities; // of the first incidents; computed only when something is merged
    qsizetype m_knownCount = 0; // the incidents that did not come from merge()
};

} // namespace lockscope
