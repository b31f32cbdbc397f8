// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "support/steppedclock.h"

#include <mutex>

namespace lockscope {

/// A SteppedClock for classes that read it in other threads, such as LockMemory and ProblemKeeper. Thread-safe.
class SharedSteppedClock final : public Clock {
public:
    [[nodiscard]] SteadyTime now() const override
    {
        const std::lock_guard guard(m_mutex);
        return m_clock.now();
    }
    [[nodiscard]] QDateTime wallNow() const override
    {
        const std::lock_guard guard(m_mutex);
        return m_clock.wallNow();
    }
    void advance(SteadyTime::duration step)
    {
        const std::lock_guard guard(m_mutex);
        m_clock.advance(step);
    }

private:
    mutable std::mutex m_mutex;
    SteppedClock m_clock;
};

} // namespace lockscope
