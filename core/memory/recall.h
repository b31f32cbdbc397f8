// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/notice.h"
#include "assessment/problemreport.h"
#include "audit/auditentry.h"
#include "locks/status/serverlineage.h"

// The values of Deployment::recall(). Times are ms of the local wall clock.

namespace lockscope {

/// How far back a diagnosis consults memory by default.
inline constexpr Milliseconds defaultRecallPeriod = std::chrono::minutes(15);

struct RecallQuery {
    enum class Extent : quint8 {
        Holds, ///< only the state of the sources, as of their latest read
        OpenProblems, ///< also the problems that still last
        Everything, ///< also the problems that have ended, and the activity of the lock groups
    };

    Extent extent = Extent::Holds;
    std::optional<qint64> sinceMs {}; ///< by default, `defaultRecallPeriod` before `observedSinceMs`
    qint64 observedSinceMs = 0; ///< the caller has seen the groups' activity from then on; 0: now
    bool updatesProblemLog = false; ///< the deployment's problem log uses the result from now on
    /// False omits the activity of the groups, and the gaps in it. Only they require every recorded hold of the period.
    bool needsGroups = true;
    bool needsSlowdowns = false; ///< with the groups, from the same reading of the recording
};

/// The local copy of a shared recorder's files.
struct RecorderCopy {
    QString recording; ///< empty if the recorder is unavailable; the incidents and announcements are beside it
    Milliseconds clockOffset { 0 }; ///< the recorder's wall clock minus ours
    QStringList troubles {}; ///< translated sentences that say why its knowledge is missing or incomplete
    QList<Notice> alerts {}; ///< as the recorder last reported them
};

/// A period in which the holds of a mutex took longer than usual.
struct RecalledSlowdown {
    LockPlace group;
    QString sentence; ///< translated
};

/// What memory knows. An immutable value, for any thread.
struct Recall {
    std::shared_ptr<const Recollection> memory; ///< not null
    std::vector<Problem> problems {}; ///< with Problem::remembered; the current ones first
    QList<Notice> alerts {}; ///< that fire for the watched locks
    QList<AuditEntry> takeOvers {}; ///< of the watched locks that are still taken over
    QString recording {}; ///< the most complete recording, for timelines and notes; it need not exist
    ServerLineage lineage {}; ///< of the servers that answer; everything above applies to them
    QList<RecalledSlowdown> slowdowns {}; ///< the latest first; see RecallQuery::needsSlowdowns

    [[nodiscard]] bool has(MemorySource source) const { return memory->sources.contains(source); }
};

} // namespace lockscope
