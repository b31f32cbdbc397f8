// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/notice.h"
#include "assessment/problemreport.h"
#include "problems/recordedincident.h"

// One list of everything that is or was wrong. Pure function, for any thread.
namespace lockscope {

/// A value. It has at least one of its four parts.
struct ProblemListEntry {
    std::optional<Problem> problem {}; ///< that the watch reports now
    std::optional<RecordedIncident> incident {};
    std::optional<GroupSummary> lead {};
    QList<Notice> alerts {}; ///< that named its locks while it lasted; the active ones first
    qint64 startedMs = 0; ///< wall clock; 0 for a lead
    qint64 endedMs = 0; ///< 0 while it lasts
};

/// First one entry for each warning of `report`, in its order. Then the other incidents and alerts that have not ended,
/// the leads, and what has ended, the latest start first. Every incident and alert is part of an entry. An ended
/// warning has no entry if the incidents group its locks differently.
[[nodiscard]] QList<ProblemListEntry> problemList(
    const ProblemReport& report, const QList<RecordedIncident>& incidents, const QList<Notice>& alerts);

} // namespace lockscope
