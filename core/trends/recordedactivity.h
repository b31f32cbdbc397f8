// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trends/activitytable.h"
#include "trends/slowspell.h"

namespace lockscope {

class Recording;
struct HistoryQuery;
struct LockHistory;

/// The period of a recording that ends at `endMs`, by the recording's clock, without its slowdowns. Takes time for
/// every hold; any thread.
[[nodiscard]] ActivityLog recordedActivityLog(const LockHistory& history, ActivityPeriod period, qint64 endMs);

/// A value.
struct RecordedActivity {
    ActivityLog log = ActivityLog();
    QHash<LockPlace, HoldPast> pasts {}; ///< for LockTrends::continueSlowdowns()
};
/// Adds the slowdowns to `log`. `history` should begin before the period, to show the usual holds. Any thread.
[[nodiscard]] RecordedActivity withRecordedSlowdowns(ActivityLog log, const LockHistory& history);
/// Both steps for a file. The time of a recording that cannot be read is unobserved. Blocks; for a worker.
[[nodiscard]] RecordedActivity readRecordedActivity(const QString& file, ActivityPeriod period, qint64 endMs);

/// One row for each slowdown of a mutex from `sinceMs` to `endMs`, and before that as far as the traffic allows.
/// Empty if the recording cannot be read. Blocks.
[[nodiscard]] QList<ActivityRow> recordedSlowdowns(const QString& file, qint64 sinceMs, qint64 endMs);
/// The same for the period of `query`, whose result is `history`. Reads only what precedes that period. Blocks.
[[nodiscard]] QList<ActivityRow> recordedSlowdowns(
    Recording& recording, const HistoryQuery& query, const LockHistory& history);

} // namespace lockscope
