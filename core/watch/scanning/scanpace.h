// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "watch/load/pace.h"

#include <array>

namespace lockscope {

/// Up to this size a walk takes the server some milliseconds in all: no pauses are needed.
inline constexpr quint64 smallKeySpace = 10000;
/// From this round-trip time on, the number of calls decides how long a scan takes.
inline constexpr Milliseconds slowLinkRoundTrip { 5 };

/// The next call of SCAN: for how many keys it asks, and how long after the last answer it leaves.
struct ScanStep {
    int count = 0;
    Milliseconds pause { 0 };
};

/// What the calls so far say. All others wait while the server works on one.
struct ScanTimes {
    SteadyTime::duration last {}; ///< from the call to its answer; zero before the first one
    SteadyTime::duration calmest {}; ///< of this walk: the way to the server, mostly
    int lastCount = 0;
};

/// Full asks for 10 000 keys a call, back to back. Auto leaves the server four fifths of its time, Gentle more than
/// nine tenths; whatever an answer took longer than the calmest one counts as the server's work, so that a slow one is
/// left in peace, while a long way to it costs nothing.
[[nodiscard]] ScanStep nextScan(Pace pace, quint64 keysExpected, const ScanTimes& times);

/// The pace of a scan at Pace::Auto that a user is waiting for. It follows measurements: each call is sized to occupy
/// the server for about a millisecond. If other clients use the server, a quarter of its time stays free, and the scan
/// backs off further while they delay its replies by a millisecond or more.
class MeasuredPace {
public:
    using Duration = SteadyTime::duration;

    /// Whether the server's time for the next call should be measured.
    [[nodiscard]] bool wantsMeasurement() const;
    /// The server took `work` for a call with this COUNT.
    void noteWork(Duration work, int count);
    /// A call with this COUNT was answered after `roundTrip`. `waited` leaves out the time in which this process was
    /// busy, and `cycle` is the time since the previous reply.
    [[nodiscard]] ScanStep next(int count, Duration roundTrip, Duration waited, Duration cycle);
    /// The step of a split scan that replaces `step`. Its pause is the time between two calls, which are staggered so
    /// that other clients wait for at most one of them.
    [[nodiscard]] ScanStep staggered(ScanStep step) const;
    /// Whether the replies so far show a slow link. One slow reply does not.
    [[nodiscard]] bool isLinkSlow() const { return m_calls > 1 && m_network >= slowLinkRoundTrip; }

private:
    [[nodiscard]] Duration timePerKey() const;

    std::array<Duration, 5> m_perKey {}; ///< the latest measurements
    std::array<Duration, 4> m_delays {}; ///< of the latest replies, beyond network and own work
    Duration m_network = Duration::max();
    Duration m_owed {}; ///< pause that is too short for a timer so far
    size_t m_measurements = 0;
    size_t m_calls = 0;
};

} // namespace lockscope
