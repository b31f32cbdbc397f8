// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"
#include "locks/changes/lockdelta.h"
#include "problems/openincident.h"

#include <deque>
#include <list>

namespace lockscope {

/// Begins the story of a new incident with the holds of its problem, because a hold that began before the recent events
/// would be missing from the story. Pure function.
void addStartOfHolds(LockStory& story, const Problem& problem, const ProblemReport& report);

/// Tells the stories of open incidents from the recent events of a watch. The caller owns the incidents, and this
/// object keeps no pointers to them. Nothing can fail. No I/O; one thread.
class IncidentStories {
public:
    /// Every delta of one watch, in order.
    void take(const LockDelta& delta);
    /// The story of a reopened incident continues only with later events.
    void skipEarlierEvents(OpenIncident& open) const { open.toldEvents = m_total; }
    /// Adds the events that each story lacks. A story keeps its beginning when it is full, and a traced one is left as
    /// it is, because a trace tells it better than the watch.
    void continueStories(std::list<OpenIncident>& incidents) const;

private:
    std::deque<LockEvent> m_recent; // acquisitions and endings, because an incident is recognized after it began
    quint64 m_total = 0; // including those that were dropped since
};

} // namespace lockscope
