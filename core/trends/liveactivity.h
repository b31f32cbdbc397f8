// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "recording/liveholds.h"
#include "trends/activitylog.h"
#include "trends/restingturns.h"

#include <limits>
#include <map>
#include <vector>

namespace lockscope {

/// Sums the holds of a watch by lock group, as recordedActivityLog() does for a recording. Its memory depends on the
/// number of held locks, and not on the traffic. No I/O and no clock; one thread.
class LiveActivity {
public:
    /// Takes every delta of one watch, in order. `now` is when the delta was made.
    void take(const LockDelta& delta, const EvidenceMoment& now);
    /// Adds to `activities` what has happened since the previous call, including the time of the current holds. Groups
    /// in which nothing has happened for two minutes take turns if there are many, and then report more time at once.
    void flushInto(GroupActivities& activities, SteadyTime now);

private:
    static constexpr quint32 noKey = std::numeric_limits<quint32>::max();

    /// Each start subtracts its time from `heldMs`, and each ending adds its time.
    struct Group {
        GroupActivity activity {};
        qint64 holders = 0;
        qint64 deferred = 0; ///< of `holders`; see LiveHolds::Deferrer
        qint64 deferredUntilMs = 0; ///< GroupSums::keys includes them up to then
        qint64 skippedAtMs = 0; ///< the latest flush that could not count all of its held keys
        qint64 activeUntilMs = 0; ///< until then, every flush reports it
        quint32 oldest = noKey; ///< the ends of the list of its held keys
        quint32 newest = noKey;
    };
    /// A held key stays in its group, even if a declaration has regrouped it since.
    struct HeldKey {
        Group* group = nullptr;
        qint64 countedUntilMs = 0; ///< in GroupSums::keys
        quint32 print = 0;
        quint32 holders = 0;
        quint32 older = noKey;
        quint32 newer = noKey;
    };

    [[nodiscard]] Group& groupOf(qint32 database, const QByteArray& key, FamilyId family);
    void addDeferred(quint32 slot, const LockEvent& found, qint64 atMs);
    [[nodiscard]] Group& groupOfStart(const HoldChange& change);
    static void countDeferredKeys(Group& group, qint64 nowMs);
    void addStart(const HoldChange& change);
    void addEnding(const HoldChange& change);
    void unlink(const HeldKey& key);
    void countHeldKeys(Group& group, qint64 nowMs);
    void flushGroup(const LockPlace& place, Group& group, GroupActivities& activities, qint64 nowMs);

    LiveHolds m_holds;
    std::map<LockPlace, Group> m_groups; // a map keeps the addresses of its values
    std::vector<qint64> m_startsMs; // by HoldChange::number
    std::vector<HeldKey> m_keys; // by HeldInterval::lock
    std::vector<Group*> m_deferredIn; // by slot; null unless its lock is deferred
    RestingTurns m_turns;
    qint64 m_activeUntilMs = 0; // of any group
    qint64 m_flushedAtMs = 0;
    bool m_hasChanges = false; // since then
};

} // namespace lockscope
