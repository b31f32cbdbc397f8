// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trends/activitylog.h"

#include <array>
#include <optional>

namespace lockscope {

/// One bar of a group's charts. -1 means that no hold was timed.
struct ActivityBar {
    double rate = 0; ///< acquisitions per observed second
    qint64 medianMs = -1;
    qint64 longestMs = -1;
    qint64 expiries = 0;
    qint64 chartedMs = -1; ///< the median; while only some holds are slow, that of the slow ones
};

/// Something unusual about a group. It is never a problem, and fires no alert.
struct ActivityNote {
    enum class Kind : quint8 { Quiet, Slowdown, Expiries, Waiters, TracedWaits };
    Kind kind = Kind::Quiet;
    bool isCurrent = true;
};

/// One lock group during a period. -1 means unknown.
struct ActivityRow {
    ActivityGroup group {};
    GroupSums total {};
    double rate = -1; ///< acquisitions per observed second
    double use = -1; ///< the average number of held locks
    double busy = -1; ///< the share of the observed time for which the busiest key was held; a lower bound
    double busyAtMost = -1; ///< above `busy` if the group has too many keys to count each
    qint64 waiting = 0; ///< clients at the end of the period; a lower bound, and 0 means unknown
    bool hadWaiters = false; ///< during the period
    bool isEstimated = false; ///< many hold times are inexact
    QList<ActivityBar> bars {}; ///< activityBarCount, the oldest first
    std::optional<Slowdown> slowdown {}; ///< the ongoing one, or else the one that cost the most time
    // During the latest trace.
    qint64 refusals = -1;
    qint64 waitTotalMs = -1;
    qint64 waitMaxMs = -1;
    WaitBound waitBound = WaitBound::Exact;

    [[nodiscard]] QList<ActivityNote> notes() const; ///< the most important first
    [[nodiscard]] int newsRank() const; ///< 2 with a current note, 1 with only notes about the past, else 0
    [[nodiscard]] bool isActive() const
    {
        return total.hasEvents() || waitTotalMs > 0 || hadWaiters || group.quietSinceMs != 0;
    }
    /// Other roles, such as a throttle, leave their keys to expire.
    [[nodiscard]] bool shouldRelease() const { return group.role == LockRole::Mutex || group.role == LockRole::Leader; }
    [[nodiscard]] double rateScale() const; ///< the rate of a bar of full height; above 0
    [[nodiscard]] qint64 holdScaleMs() const; ///< the same for the hold times
};

/// What the window and the terminal UI show of the activity. A value; times are wall clock.
struct ActivityTable {
    qint64 fromMs = 0; ///< the start of the first bar
    qint64 endMs = 0; ///< within the last bar
    qint64 barMs = 1;
    qint64 observedMs = 0;
    std::array<bool, activityBarCount> hasGap {}; ///< by bar: some or all of its time was not observed
    bool isIncomplete = false; ///< holds may have been missed, so counts are lower bounds
    bool hasWaits = false; ///< a trace of all locks ran during the period
    QList<ActivityRow> rows {}; ///< as orderActivityRows() leaves them, and including idle groups

    [[nodiscard]] qint64 startOf(int bar) const { return fromMs + bar * barMs; }
};

/// Takes time for each bar of each group; any thread.
[[nodiscard]] ActivityTable activityTableOf(const ActivityLog& log);
/// Adds the waits from a trace of all locks, unless it ended before the period. `account` is that of the watch.
void addTracedWaits(ActivityTable& table, const LockAccount& account, const TraceReport& trace);

} // namespace lockscope
