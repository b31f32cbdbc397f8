// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/lockaccount.h"
#include "assessment/search/querymatcher.h"
#include "locks/evidence/lockstory.h"
#include "recording/liveholds.h"
#include "reports/incidentnote.h"

namespace lockscope {

/// Joins the latest holds of the locks that a query matches with a trace and with the past to one story. Memory use is
/// bounded, and other matches never displace the holds of the query's own key. No I/O and no clock; one thread.
class ObservedStory {
public:
    /// Every delta of one watch, in order, after `matcher` has taken it.
    void take(const LockDelta& delta, const QueryMatcher& matcher, const EvidenceMoment& now);

    /// The story of the locks that `matcher` concerns. `earlier` is what memory tells, and `trace` may be null.
    [[nodiscard]] LockStory story(const QueryMatcher& matcher, LockStory earlier, const TraceReport* trace) const;
    /// The holds of exactly this key, oldest first. A current hold lasts until `nowMs` (wall clock).
    [[nodiscard]] QList<std::pair<QByteArray, NotedHold>> timeline(
        const QByteArray& key, const TraceReport* trace, qint64 nowMs) const;

private:
    struct Hold : NotedHold {
        quint32 number = 0; ///< as in HoldChange
        quint64 tokenId = 0;
        // `atMs` is 0 until it has happened.
        StoryEvent start {};
        StoryEvent renewals {};
        StoryEvent end {};
    };

    void begin(const HoldChange& change, bool isOfKey);
    void end(const HoldChange& change);
    void renew(const LockEvent& event);
    /// Null if there is none.
    template <typename Predicate> [[nodiscard]] Hold* latest(const Predicate& isWanted);

    LiveHolds m_live;
    QList<Hold> m_ofKey; // oldest first
    QList<Hold> m_ofOthers;
    LockStory m_gaps;
};

} // namespace lockscope
