// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "problems/recordedincident.h"
#include "recording/lockhistory.h"
#include "trends/activitytrend.h"

namespace lockscope {

/// What a recording shows of one lock group.
struct RecordedGroup {
    QByteArray firstKey {};
    bool hasOtherKeys = false;
    RecordedActivity activity {};
};

/// The last hours of a recording, by lock group. A value.
struct RecordedTrends {
    static constexpr qint64 mostSeconds = 7200;

    qint64 fromMs = 0; ///< the wall time at which the first step begins; 0 if nothing is recorded
    /// The group with an empty pattern has those beyond LockAccount::mostGroups.
    QHash<LockPlace, RecordedGroup> groups {};
    RecordedActivity idle {}; ///< of a group that the recording does not contain
};

/// How urgent the incident was at its worst.
[[nodiscard]] Urgency urgencyOf(const RecordedIncident& incident);
/// Summarizes the `mostSeconds` before `nowMs`. Takes time for every hold; any thread.
[[nodiscard]] RecordedTrends recordedTrendsOf(
    const LockHistory& history, const QList<RecordedIncident>& incidents, qint64 nowMs);

} // namespace lockscope
