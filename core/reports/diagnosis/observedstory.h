// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/lockaccount.h"
#include "assessment/search/querymatcher.h"
#include "reports/diagnosis/observedholds.h"

namespace lockscope {

/// Follows the holds of the locks that a query matches, and joins them with a trace and with the past to one story.
/// Memory use is bounded: the keys that changed last are kept. No I/O and no clock; one thread.
class ObservedStory {
public:
    /// Every delta of one watch, in order, after `matcher` has taken it. `nowMs`: wall clock.
    void take(const LockDelta& delta, const QueryMatcher& matcher, qint64 nowMs);

    /// The story of the locks that `matcher` concerns. `earlier` is what memory tells, and `trace` may be null.
    [[nodiscard]] LockStory story(const QueryMatcher& matcher, LockStory earlier, const TraceReport* trace) const;
    /// The holds of exactly this key, oldest first.
    [[nodiscard]] QList<std::pair<QByteArray, NotedHold>> timeline(
        const QByteArray& key, const TraceReport* trace, qint64 nowMs) const;

private:
    /// Null if there is no room. `mayDisplace`: make room, because the key has just changed.
    [[nodiscard]] ObservedHolds* holdsOf(const LockPlace& place, const QueryMatcher& matcher, bool mayDisplace);

    QMap<LockPlace, ObservedHolds> m_holds;
    LockStory m_gaps;
};

} // namespace lockscope
