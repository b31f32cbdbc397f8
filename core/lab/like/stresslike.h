// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/like/stresstimings.h"
#include "lab/model/stressreport.h"

// "Test this lock": turns the timings of a live lock into a load for a sandbox, and proposes a TTL. Pure functions.

namespace lockscope {

/// With fewer ended holds, no TTL is proposed, unless some expired and others were released.
inline constexpr qint64 fewestHoldsForTtl = 5;
/// A TTL exists for the rare slow hold, so a shorter one needs more evidence than a longer one.
inline constexpr qint64 fewestHoldsForShorterTtl = 30;

enum class TtlAdvice : quint8 {
    TooFewHolds,
    LeftToExpire,
    Renewed, ///< the hold times do not determine the TTL
    Unexplained, ///< see LockTimings::hasUnexplainedHolds
    Keep,
    Raise, ///< also if the lock has no TTL, or an unknown one
    Shorten,
};

/// A value. Only the times in `load` and `comparedTtl` are scaled.
struct LikePlan {
    LockTimings timings {};
    TtlAdvice advice = TtlAdvice::TooFewHolds;
    std::optional<Milliseconds> proposedTtl {};
    qint64 divisor = 1; ///< of all times
    /// On a sandbox and without the checks, which would describe only the built-in strategy. It has the present TTL,
    /// or the proposed one if the lock has none.
    StressConfig load {};
    bool isRunnable = false; ///< false: too little was observed, and `load` has only what is known
    std::optional<Milliseconds> comparedTtl {}; ///< for a second run, if the proposed TTL differs from that of `load`

    /// Whether `config` still has this plan's timings, after a user may have edited it.
    [[nodiscard]] bool describes(const StressConfig& config) const;
    /// Whether the longest hold is only a lower bound on the work, because holds expired.
    [[nodiscard]] bool isLowerBound() const { return timings.expiredHolds > 0 && !timings.isLeftToExpire; }
};
[[nodiscard]] LikePlan planLike(const LockTimings& timings);

/// StressReport::like. A value.
struct LikeResult {
    LikePlan plan;
    std::shared_ptr<const StressReport> compared {}; ///< the run with LikePlan::comparedTtl; null without one
};
/// The report for a plan that is not runnable. Its verdict is NotTested.
[[nodiscard]] StressReport untestedLikeReport(const LikePlan& plan);

} // namespace lockscope
