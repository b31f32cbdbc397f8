// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trends/activitylog.h"

namespace lockscope {

/// The live holds are those that ended within this time.
inline constexpr qint64 liveHoldsMs = 45'000;

/// The latest long holds of a lock, if each took seconds, and far longer than the earlier ones. Such holds leave little
/// room for usual ones between them, and a Slowdown would need minutes to see enough of them. A value.
struct LongHoldRun {
    HoldLengths usual {};
    HoldLengths holds {}; ///< empty once usual holds have followed for as long as one of these took
    qint64 untimedMs = 0; ///< the observed part of a hold that began before the watch; cleared like `holds`
    qint64 latestMs = 0; ///< when the last of these ended; wall clock

    /// Adds the holds that have just ended. A run that `isNoted` by a SlowSpell is not learned as usual when it ends.
    /// `unchangedMs` is the time for which the lock had been held until then.
    void add(const HoldSums& ended, qint64 unchangedMs, qint64 wallMs, bool isNoted);
    /// Whether the run has a hold, and a current hold of this age belongs to it too.
    [[nodiscard]] bool isContinuedBy(qint64 heldMs) const;
};

/// What the earlier holds of a group have shown. A watch continues that of a recording. A value.
struct HoldPast {
    SlowdownFinder finder {};
    LongHoldRun longHolds {}; ///< only of a mutex with a single key
};

/// The latest time in which the busiest key of a group was mostly held, and mostly by a few far longer holds. Unlike a
/// Slowdown, it needs no earlier holds for comparison if both kinds alternate. It is a note, and never a problem. A
/// value; times are wall clock.
struct SlowSpell {
    qint64 fromMs = 0; ///< the end of its first slow hold; 0 if there was no spell
    qint64 endedMs = 0; ///< 0 while it lasts
    // Medians. They change only by large steps, so that a text with them holds still.
    qint64 slowMs = 0;
    qint64 usualMs = 0;
    bool isLowerBound = false; ///< no slow hold has been timed yet, so they may be longer than `slowMs`

    [[nodiscard]] bool isOngoing() const { return fromMs != 0 && endedMs == 0; }
    /// Whether the spell lasts, and a current hold of this age is just another of its slow holds.
    [[nodiscard]] bool explains(qint64 heldMs) const;
    /// Whether `log` shows the lock in use before the spell, with a far smaller share of slow holds.
    [[nodiscard]] bool isChangeIn(const ActivityLog& log, const LockPlace& place) const;
    /// Call it after each addition to `log`, which must have the shortest period. `isRunContinued` is as
    /// LongHoldRun::isContinuedBy(), for the current hold.
    void follow(const ActivityLog& log, const LockPlace& place, const LongHoldRun& run, bool isRunContinued);
};

} // namespace lockscope
