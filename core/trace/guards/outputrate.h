// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"

#include <algorithm>
#include <deque>

namespace lockscope {

/// The rate of a MONITOR stream during the latest second. A value without a clock.
class OutputRate {
public:
    /// `expected`: bytes per second, which count until the stream has been measured for a second.
    explicit OutputRate(qint64 expected = 0)
        : m_expected(expected)
    {
    }

    /// The server had produced `totalBytes` at the time `at`. Times must not decrease.
    void take(SteadyTime at, qint64 totalBytes)
    {
        m_samples.push_back({ at, totalBytes });
        while (m_samples.size() > 2 && at - m_samples[1].at >= window)
            m_samples.pop_front();
    }

    [[nodiscard]] qint64 bytesPerSecond() const
    {
        if (m_samples.empty())
            return m_expected;
        const auto span = std::chrono::duration_cast<Milliseconds>(m_samples.back().at - m_samples.front().at);
        const qint64 bytes = std::max<qint64>(m_samples.back().bytes - m_samples.front().bytes, 0);
        return span < window ? std::max(bytes, m_expected) : bytes * 1000 / span.count();
    }

private:
    struct Sample {
        SteadyTime at {};
        qint64 bytes = 0;
    };
    static constexpr Milliseconds window { 1000 };

    qint64 m_expected;
    std::deque<Sample> m_samples;
};

} // namespace lockscope
