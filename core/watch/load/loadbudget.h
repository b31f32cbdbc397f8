// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "locks/status/watchstatus.h"
#include "watch/load/pace.h"

#include <optional>

namespace lockscope {

/// How much our own curiosity may cost a server: keys read again in turn or by a pass, and the bytes that brings. Two
/// buckets that fill with time. What events and deadlines make necessary is never held back, but it is charged, so that
/// the rest gives way to it. The rate follows the round trips under our own load: it falls at once when they grow, and
/// rises while they are calm; beyond what is usual only while somebody waits for the result.
class LoadBudget {
public:
    struct Limits {
        double keysPerSecond = usualVerifyRate; ///< 0: no limit at all
        double bytesPerSecond = 4.0 * 1024 * 1024; ///< both ways
        double hurriedKeysPerSecond = 0; ///< while somebody waits; 0: the same
        int databases = 1; ///< of the server, that share what it may be asked
    };

    /// `keysPerSecond` is the operator's ceiling, or 0. A quarter of everything at Pace::Gentle, no limit at
    /// Pace::Full. So many databases of one server share it.
    [[nodiscard]] static Limits limitsAt(Pace pace, double keysPerSecond, int databases = 1);

    LoadBudget(const Clock& clock, Limits limits);

    /// From now on these.
    void setLimits(const Limits& limits);
    /// Lifts the limits for a while (a pass that has to be quick), or puts them back.
    void setLifted(bool lifted);
    /// Somebody waits for what is read now: the rate may rise as far as the server bears it.
    void setHurried(bool hurried);
    [[nodiscard]] bool isLimited() const { return !m_lifted && m_limits.keysPerSecond > 0; }

    /// How many keys may be read now.
    [[nodiscard]] int available();
    /// When so many keys will be available, at the earliest; zero if they are. `keys`: at most fullBatch().
    [[nodiscard]] Milliseconds waitTime(int keys = 1);
    /// How many keys a long queue should wait for. Each write wakes the server, which costs more than its commands.
    [[nodiscard]] int fullBatch() const;
    /// Most keys that may leave in one write: a server runs them in one go, and all others wait for that.
    [[nodiscard]] int keysAtOnce() const;
    /// Most keys that may be under way: what the present rate has on a calm way to the server and back, and what leaves
    /// at once. A server that takes its time is sent no more.
    [[nodiscard]] int window() const;
    /// Reads were sent, allowed or not.
    void charge(int keys);
    /// What the connection has carried since it was made.
    void noteBytes(quint64 total);
    /// One answer took so long.
    void noteRoundTrip(SteadyTime::duration time);

    /// What is allowed at present, after latency has had its say; 0: no limit.
    [[nodiscard]] double keysPerSecond() const { return isLimited() ? m_rate : 0; }
    /// 0: no limit.
    [[nodiscard]] double bytesPerSecond() const { return isLimited() ? byteRate() : 0; }

private:
    [[nodiscard]] double ceiling() const;
    [[nodiscard]] double byteRate() const;
    void refill();
    void adapt(SteadyTime now);

    const Clock& m_clock;
    Limits m_limits;
    double m_rate; ///< keys a second, between a part of the limit and the ceiling
    double m_keys; ///< negative: in debt
    double m_bytes;
    SteadyTime m_filledAt;
    SteadyTime m_adaptedAt;
    std::optional<quint64> m_bytesTotal;
    double m_bestMs = 0; ///< the calmest round trip lately; 0: none yet
    double m_calmestMs = 0; ///< since the last adaption
    int m_trips = 0; ///< since then
    bool m_lifted = false;
    bool m_hurried = false;
};

} // namespace lockscope
