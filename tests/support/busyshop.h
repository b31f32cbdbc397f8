// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trends/activitytable.h"
#include "trends/liveactivity.h"
#include "trends/locktrends.h"

namespace lockscope {

/// Lock traffic on a virtual clock, with the trends that a watch makes of it.
struct BusyShop {
    static constexpr qint64 startMs = 1'800'000'000'000; ///< the start of a bar in every period

    [[nodiscard]] EvidenceMoment now() const { return { SteadyTime(Milliseconds(wallMs - startMs)), wallMs }; }

    void take(const LockEvent& event)
    {
        LockDelta delta;
        delta.events = { event };
        const LockPlace place(event.database, event.key);
        delta.events.back().id = { *slotsByKey.insert(place, slotsByKey.value(place, quint32(slotsByKey.size()))), 1 };
        account.take(event);
        live.take(delta, now());
    }

    /// Completes `count` holds in the current second.
    void use(const QByteArray& key, int count, qint64 heldMs, LockEventKind ending = LockEventKind::Released)
    {
        for (int i = 0; i < count; ++i) {
            LockEvent event;
            event.atMs = wallMs;
            event.key = key;
            event.kind = LockEventKind::Acquired;
            take(event);
            event.kind = ending;
            event.hold = { .heldMs = heldMs, .isStartKnown = true, .isAmbiguous = isAmbiguous };
            take(event);
        }
    }

    void tick(int seconds = 1)
    {
        for (int i = 0; i < seconds; ++i) {
            wallMs += 1000;
            GroupActivities activities;
            live.flushInto(activities, now().steady);
            trends.sample(
                { account, holds, report, {}, health, now().steady, wallMs, polls || dropsEvents, activities, polls });
        }
    }

    /// Carts are steady, and lock:inventory is 16 times slower from second 44 to 60.
    void work(int seconds)
    {
        for (int i = 0; i < seconds; ++i) {
            const bool isSlow = wallMs >= startMs + 44'000 && wallMs < startMs + 60'000;
            use("lock:cart:" + QByteArray::number(i), 30, 10);
            use("lock:inventory", isSlow ? 3 : 20, isSlow ? 320 : 20);
            tick();
        }
    }

    [[nodiscard]] ActivityTable table(ActivityPeriod period = ActivityPeriod::TwoMinutes) const
    {
        return activityTableOf(trends.log(period));
    }

    LockAccount account;
    LiveActivity live;
    QHash<LockPlace, quint32> slotsByKey;
    QHash<LockPlace, GroupHolds> holds;
    ProblemReport report;
    LockTrends trends;
    qint64 wallMs = startMs;
    Health health = Health::Live;
    bool polls = false;
    bool dropsEvents = false;
    bool isAmbiguous = false;
};

} // namespace lockscope
