// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"

#include <array>
#include <memory>
#include <vector>

namespace lockscope {

/// One renewal that was seen.
struct SeenRenewal {
    SteadyTime at {};
    qint32 leftMs = -1; ///< what was left of the lease just before; -1: not known, nobody was watching
    qint32 leaseMs = 0; ///< what it was set to

    friend bool operator==(const SeenRenewal&, const SeenRenewal&) = default;
};

/// How regularly one holder renews its lease. A value that is replaced, never changed, so that it may cross threads.
struct RenewalRhythm {
    static constexpr size_t window = 7; ///< intervals that the estimate looks back on
    static constexpr size_t maximumBeats = 32;

    SteadyTime lastBeat {};
    SteadyTime silentAfter = SteadyTime::min(); ///< the latest beat that a reading found to be followed by silenceOf()
    quint32 longestIntervalMs = 0; ///< of the whole hold
    quint32 periodMs = 0; ///< median of the intervals; 0: fewer than three renewals were seen
    quint16 missed = 0; ///< beats that did not come while we watched, the overdue ones included
    quint16 overdue = 0; ///< of these: those since the last beat, as of the last reading
    quint8 intervalCount = 0;
    quint8 nextInterval = 0;
    std::array<quint32, window> intervalsMs {}; ///< a ring of the newest
    /// The newest, oldest first; empty where so many locks renew that only those on screen have a history.
    std::vector<SeenRenewal> beats;

    /// Whether the holder has missed enough renewals to count as silent, whatever its TTL.
    [[nodiscard]] bool isSilent() const { return overdue > 0 && silentAfter == lastBeat; }
    /// Whether the recent intervals are alike, as those of a timer are. A job that renews after each item is not
    /// steady.
    [[nodiscard]] bool isSteady() const;
};

/// How long a holder with this period must go without a renewal to count as silent: three missed renewals, and at least
/// 15 s, which outlasts a garbage collection or a reconnection.
[[nodiscard]] Milliseconds silenceOf(Milliseconds period);

/// A beat is missed half a period after it was due.
[[nodiscard]] quint16 beatsMissedBetween(SteadyTime lastBeat, SteadyTime until, quint32 periodMs);
/// When to look for a missing beat again, after `now`: at each of the first three, then ever more rarely.
/// SteadyTime::max() without a period.
[[nodiscard]] SteadyTime nextBeatCheck(const RenewalRhythm& rhythm, SteadyTime now);

/// The rhythm with one more beat. `before` may be null; `keepHistory`: whether `beats` is kept. A beat that came after
/// a gap (`leftMs` -1) counts for the future only: what was missed in the gap nobody knows. `wasInterrupted`: the
/// server may have delayed this beat, so its interval says nothing about the holder.
[[nodiscard]] std::shared_ptr<const RenewalRhythm> rhythmWithBeat(
    const RenewalRhythm* before, const SeenRenewal& beat, bool keepHistory, bool wasInterrupted = false);
/// The rhythm as a reading at `until` without a renewal shows it; null where that changes nothing.
[[nodiscard]] std::shared_ptr<const RenewalRhythm> rhythmSeenUntil(const RenewalRhythm& rhythm, SteadyTime until);

} // namespace lockscope
