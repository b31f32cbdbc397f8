// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"

#include <algorithm>
#include <memory>
#include <mutex>

namespace lockscope {

/// Work whose end somebody waits for. What has time stands back meanwhile, or that work would wait behind all of it.
/// Any thread.
class AwaitedWork {
public:
    /// So long the others stand back in one go at most, and never for more than half of the time.
    static constexpr Milliseconds longestPause { 40 };

    /// `clock` outlives it.
    explicit AwaitedWork(const Clock& clock = SystemClock::instance())
        : m_clock(clock)
        , m_countedAt(clock.now())
    {
    }
    /// It is under way until what is returned is gone.
    [[nodiscard]] static std::shared_ptr<void> begin(const std::shared_ptr<AwaitedWork>& work)
    {
        work->change(1);
        return { work.get(), [work](void*) { work->change(-1); } };
    }
    /// Whether what has time is to stand back now.
    [[nodiscard]] bool comesFirst() const
    {
        const std::lock_guard guard(m_mutex);
        return m_clock.now() < m_pauseEnd;
    }

private:
    void change(int step)
    {
        const std::lock_guard guard(m_mutex);
        const SteadyTime now = m_clock.now();
        const auto paused = std::clamp(m_pauseEnd - m_countedAt, SteadyTime::duration::zero(), now - m_countedAt);
        const auto free = now - m_countedAt - paused;
        m_credit = std::min<SteadyTime::duration>(m_credit - paused + free, longestPause);
        m_countedAt = now;
        m_underWay += step;
        if (step > 0)
            m_pauseEnd = now + m_credit;
        else if (m_underWay == 0)
            m_pauseEnd = now;
    }

    const Clock& m_clock;
    mutable std::mutex m_mutex;
    int m_underWay = 0;
    SteadyTime m_pauseEnd {};
    SteadyTime m_countedAt; ///< until when the credit is settled
    SteadyTime::duration m_credit { longestPause }; ///< grows while nobody stands back, and is spent meanwhile
};

} // namespace lockscope
