// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trends/activitylog.h"

namespace lockscope {

/// The live holds are those that ended within this time.
inline constexpr qint64 liveHoldsMs = 45'000;

/// The latest time in which the busiest key of a group was mostly held, and mostly by a few far longer holds. Unlike a
/// Slowdown, it needs no earlier holds for comparison. It is a note, and never a problem. A value; times are wall
/// clock.
struct SlowSpell {
    qint64 fromMs = 0; ///< the end of its first slow hold; 0 if there was no spell
    qint64 endedMs = 0; ///< 0 while it lasts
    // Medians. They change only by large steps, so that a text with them holds still.
    qint64 slowMs = 0;
    qint64 usualMs = 0;

    [[nodiscard]] bool isOngoing() const { return fromMs != 0 && endedMs == 0; }
    /// Call it after each addition to `log`, which must have the shortest period.
    void follow(const ActivityLog& log, const LockPlace& place);
};

} // namespace lockscope
