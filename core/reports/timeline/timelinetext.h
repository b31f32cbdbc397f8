// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/card/lockcard.h"
#include "reports/diagnosis/pagereport.h"
#include "reports/timeline/timeline.h"

// The timeline in translated plain text. `context.report` must be the report from which it was built, and `nowMs` is
// by the wall clock. With Disclosure::Nothing, no text names a client or a server. Pure functions, for any thread.
namespace lockscope {

/// A value.
struct TimelineRow {
    QString event {}; ///< `Abandoned`, `No reply`, `Failover`
    QString sentence {};
    QString duration {}; ///< `6 s`, `3 m 00 s so far`; empty for what took no time
    CardTone tone = CardTone::Muted; ///< Warning or Critical only for a current entry
};

[[nodiscard]] TimelineRow timelineRow(const TimelineEntry& entry, const CardContext& context, qint64 nowMs);
[[nodiscard]] LockCard timelineCard(const TimelineEntry& entry, const CardContext& context, qint64 nowMs);
/// `Now`, `Today` or a date. Successive entries with one heading form a section.
[[nodiscard]] QString timelineHeading(const TimelineEntry& entry, qint64 nowMs);
/// The time of day, with the date if the heading does not give it.
[[nodiscard]] QString timelineTimeText(const TimelineEntry& entry);
/// The headers of the time, the event, the sentence and the duration.
[[nodiscard]] QStringList timelineHeaders();

/// The page for other people: the selected entry with its card, and then the first `most` entries. Neither `card` nor
/// `context` may disclose tokens.
[[nodiscard]] PageReport timelineReport(const QList<TimelineEntry>& entries, const TimelineEntry& selected,
    const LockCard& card, const CardContext& context, qsizetype most, qint64 nowMs);

} // namespace lockscope
