// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"

namespace lockscope {

/// The clock behind OBJECT IDLETIME, which ticks at each full second of the server's time. An idle time of 0 that is
/// read shortly after a tick places the access within a fraction of a second. That is enough to tell the access from a
/// renewal or a read by Lockscope in the rest of that second. A value.
class IdleClock {
public:
    /// `serverMs` is the server's time at `now`, give or take `error`.
    IdleClock(SteadyTime now, qint64 serverMs, Milliseconds error)
        : m_tick(now - Milliseconds(serverMs % 1000))
        , m_error(error)
    {
    }

    /// How long before `sentAt` the latest tick occurred that the server has certainly seen.
    [[nodiscard]] Milliseconds precisionAt(SteadyTime sentAt) const
    {
        return phaseOf(sentAt - lag - m_error) + lag + 2 * m_error;
    }
    /// The time from `now` until a command must be sent whose reply is to arrive `lead` before the next tick.
    [[nodiscard]] Milliseconds untilBeforeTick(SteadyTime now, Milliseconds lead) const
    {
        return second - phaseOf(now + lead + 3 * m_error);
    }
    /// The time from untilBeforeTick() until the server has certainly seen the tick.
    [[nodiscard]] Milliseconds untilAfterTick(Milliseconds lead) const { return lead + lag + 4 * m_error; }

private:
    static constexpr Milliseconds second { 1000 };
    /// The server caches its clock for 100 ms at the default `hz`, and for longer under load.
    static constexpr Milliseconds lag { 200 };

    [[nodiscard]] Milliseconds phaseOf(SteadyTime time) const
    {
        return (std::chrono::floor<Milliseconds>(time - m_tick) % second + second) % second;
    }

    SteadyTime m_tick;
    Milliseconds m_error;
};

} // namespace lockscope
