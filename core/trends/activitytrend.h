// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "problems/problemtally.h"

#include <deque>
#include <vector>

namespace lockscope {

/// One second of a lock group, or of all locks.
struct ActivitySecond {
    float acquisitions = 0;
    Urgency urgency = Urgency::None;
    bool isObserved = false; ///< false: nothing is known about this second
    bool isHeld = false;
    bool isCounted = false; ///< false: `acquisitions` is unknown or far too low
};

/// The pauses between the acquisitions of a lock group. Only observed seconds count.
class ActivityRhythm {
public:
    void addIdle(qint64 seconds) { m_pause += m_activeSeconds > 0 ? seconds : 0; }
    /// Adds a second with acquisitions, which ended at `wallMs`.
    void addActive(qint64 wallMs);

    [[nodiscard]] qint64 activeSeconds() const { return m_activeSeconds; }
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

/// The activity of a lock group according to a recording.
struct RecordedActivity {
    static constexpr qint64 stepSeconds = 10;

    qint64 untilMs = 0; ///< the wall time at which the last step ends
    std::vector<ActivitySecond> steps {}; ///< the oldest first; each is the average second of its step
    ActivityRhythm rhythm {};
};

/// The recent acquisitions of a lock group, and whether they have stopped. A value without a clock.
class ActivityTrend {
public:
    static constexpr qsizetype mostSeconds = 900;

    /// Adds the next second, which ended at `wallMs`.
    void append(const ActivitySecond& second, qint64 wallMs);
    /// The recording stands in for the seconds that this trend has not counted or no longer keeps.
    void setRecorded(RecordedActivity recorded);
    /// Removes the problems from seconds().
    void forgetVerdicts();

    [[nodiscard]] const std::deque<ActivitySecond>& seconds() const { return m_seconds; } ///< the oldest first
    /// The second that ended `ago` seconds before the latest one; null before anything is known.
    [[nodiscard]] const ActivitySecond* secondAgo(qsizetype ago) const;
    /// Acquisitions per counted second, over the `count` seconds that ended `ago` seconds ago. Empty if none of them
    /// was counted.
    [[nodiscard]] std::optional<double> rate(qsizetype count, qsizetype ago = 0) const;
    /// The current rate. It is averaged over a longer time for rare acquisitions, and is 0 while the group is quiet.
    [[nodiscard]] std::optional<double> currentRate() const;
    /// The wall time of the last acquisition, if regular acquisitions have stopped; else 0.
    [[nodiscard]] qint64 quietSinceMs() const;

private:
    [[nodiscard]] bool isCounting() const { return !m_seconds.empty() && m_seconds.back().isCounted; }

    std::deque<ActivitySecond> m_seconds;
    qint64 m_endMs = 0;
    ActivityRhythm m_rhythm;
    RecordedActivity m_recorded;
};

} // namespace lockscope
