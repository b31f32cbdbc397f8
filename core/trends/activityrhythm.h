// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QtGlobal>

namespace lockscope {

/// The pauses between the acquisitions of a lock group. Only observed seconds count.
class ActivityRhythm {
public:
    /// Adds an observed second, which ended at `wallMs`.
    void add(bool hasAcquisitions, qint64 wallMs);

    /// Whether there has been no acquisition, or none within the longest usual pause.
    [[nodiscard]] bool isIdle() const { return m_activeSeconds == 0 || m_pause >= longestUsualPause(); }
    [[nodiscard]] qint64 longestUsualPause() const; ///< in seconds
    /// The wall time of the last acquisition, if regular acquisitions have stopped; else 0.
    [[nodiscard]] qint64 quietSinceMs() const;

private:
    qint64 m_activeSeconds = 0;
    qint64 m_lastActiveMs = 0;
    qint64 m_pause = 0; // seconds since the last acquisition
    qint64 m_longestPause = 0;
    qint64 m_secondLongestPause = 0;
};

} // namespace lockscope
