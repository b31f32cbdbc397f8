// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/holdlengths.h"
#include "recording/lockhistory.h"

#include <limits>

// Every view sums holds with HoldSums. Times are ms. Values and pure functions, for any thread.
namespace lockscope {

/// Includes both of its ends.
struct ChartPeriod {
    qint64 fromMs = 0;
    qint64 untilMs = 0;

    [[nodiscard]] bool contains(const HeldInterval& held) const
    {
        return overlaps(held.fromMs, held.fromMs + held.lengthMs());
    }
    [[nodiscard]] bool overlaps(qint64 startMs, qint64 endMs) const { return startMs <= untilMs && endMs >= fromMs; }
    friend bool operator==(const ChartPeriod&, const ChartPeriod&) = default;
};

/// The unobserved times of a history, ordered and disjoint. The first is all time before `knownFromMs`.
[[nodiscard]] QList<ChartPeriod> gapsOf(const LockHistory& history, qint64 knownFromMs);

/// The time for which holds are summed. By default it is all time.
struct SummedPeriod {
    qint64 fromMs = std::numeric_limits<qint64>::min();
    qint64 endMs = std::numeric_limits<qint64>::max(); ///< excluded
    QList<ChartPeriod> gaps {}; ///< from gapsOf()
    bool keepsLengths = true; ///< false saves an allocation for each sum, but leaves HoldSums::lengths empty

    [[nodiscard]] bool contains(qint64 ms) const { return ms >= fromMs && ms < endMs; }
    /// How much of this time lies in the period and in no gap.
    [[nodiscard]] qint64 observedMs(qint64 startMs, qint64 untilMs) const;
};

/// What some locks did during some time. A hold's ending and length count at the time when the hold ends.
struct HoldSums {
    qint64 acquisitions = 0;
    qint64 endings = 0;
    qint64 expiries = 0; ///< those of ExpiryKind::Lapsed
    qint64 shortened = 0; ///< those of ExpiryKind::Shortened
    qint64 allExpiries = 0; ///< of every kind
    qint64 heldMs = 0; ///< summed over the holders; a later part of a watch can correct an earlier one, and be negative
    qint64 estimates = 0; ///< how many of `lengths` could not be timed exactly
    quint32 forced = 0;
    quint32 lost = 0; ///< evicted, or lost in a restart, failover or flush
    HoldLengths lengths {}; ///< of the holds that were observed from start to end

    // These describe whole holds that touch the period, so they are not valid in the sum of several periods.
    qint64 holds = 0;
    qint64 longestMs = 0;
    qint32 waitersMax = -1; ///< -1: unknown
    bool isLowerBound = false; ///< a hold began at an unknown time, so `heldMs` and `longestMs` may be too low
    bool isUncertain = false; ///< a hold overlaps a gap, during which the lock may have been free

    bool isShared = false; ///< a key had permits or readers, so `heldMs` is no share of the time

    /// Adds the part of `hold` that lies in `period`. The hold must touch the period.
    void add(const HeldInterval& hold, const SummedPeriod& period);
    /// The two steps of add() that a watch takes at different times. The watch adds `heldMs` as time passes.
    void addStart(const HeldInterval& hold);
    void addEnding(const HeldInterval& hold, bool keepsLength = true);

    void add(const HoldSums& other);
    [[nodiscard]] bool hasEvents() const { return acquisitions > 0 || endings > 0; }
    /// A median is hardly affected while at most one length in ten is an estimate.
    [[nodiscard]] bool isEstimated() const { return estimates * 10 > lengths.count(); }
};

} // namespace lockscope
