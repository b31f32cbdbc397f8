// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "recording/liveholds.h"
#include "trends/activitylog.h"

#include <map>
#include <vector>

namespace lockscope {

/// Sums the holds of a watch by lock group, as recordedActivityLog() does for a recording. Its memory depends on the
/// number of held locks, and not on the traffic. No I/O and no clock; one thread.
class LiveActivity {
public:
    /// Takes every delta of one watch, in order. `now` is when the delta was made.
    void take(const LockDelta& delta, const EvidenceMoment& now);
    /// Adds to `activities` what has happened since the previous call, including the time of the current holds.
    void flushInto(GroupActivities& activities, SteadyTime now);

private:
    /// Each start subtracts its time from `heldMs`, and each ending adds its time.
    struct Group {
        GroupActivity activity {};
        qint64 holders = 0;
    };
    /// A hold ends in the group in which it began, even if a declaration has regrouped its key since.
    struct Start {
        Group* group = nullptr;
        qint64 atMs = 0;
    };

    [[nodiscard]] Group& groupOf(const LockEvent& event);
    void add(const HoldChange& change);

    LiveHolds m_holds;
    std::map<LockPlace, Group> m_groups; // a map keeps the addresses of its values
    std::vector<Start> m_starts; // by HoldChange::number
};

} // namespace lockscope
