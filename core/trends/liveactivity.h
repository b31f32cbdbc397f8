// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trends/activitylog.h"
#include "trends/permitevents.h"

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
    struct Hold {
        Group* group = nullptr; ///< null: the slot has no lock
        qint64 sinceMs = 0; ///< by the steady clock
        quint32 generation = 0;
        bool isStartKnown = false;
    };

    [[nodiscard]] Group& groupOf(qint32 database, const QByteArray& key, FamilyId family);
    [[nodiscard]] Hold& holdIn(quint32 slot);
    void takeEvent(const LockEvent& event, qint64 offsetMs);
    void takePermit(const LockEvent& event, qint64 offsetMs);
    static void begin(Hold& hold, const Hold& next);
    static void end(Hold& hold, qint64 untilMs);

    std::map<LockPlace, Group> m_groups; // a map keeps the addresses of its values
    std::vector<Hold> m_holds; // by slot
    PermitEvents m_permits;
    QHash<LockId, std::pair<Group*, qint64>> m_furtherHolders; // of shared locks, beyond the one in m_holds
};

} // namespace lockscope
