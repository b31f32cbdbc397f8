// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/commands/holdcourse.h"

namespace lockscope {

/// Released holds with one HoldCourse::pattern().
struct HoldHabit {
    quint32 pattern = 0;
    bool isRenewed = false;
    qint64 count = 0;
    qint64 totalUs = 0;
    QByteArray acquisition {};
    QByteArray release {};
};

/// Divides the commands on one key into holds, and keeps the current hold, the oddest one, and counts of the usual
/// ones. It has no effect on findings. It reuses the memory of earlier holds. A value of bounded size.
class HoldRecorder {
public:
    /// `step` has the time, the client and the command.
    void take(CourseStep step, const StepVerdict& verdict);
    /// Applies what the trace knows at its end, but no command has shown. `lock` may be null. Call it on a copy.
    void finish(const TracedLock* lock, qint64 nowUs);

    /// False if the key has had several holders at once, so that its commands form no single holds.
    [[nodiscard]] bool isExclusive() const { return m_isExclusive; }
    [[nodiscard]] const HoldCourse& current() const { return m_current; }
    [[nodiscard]] const HoldCourse& odd() const { return m_odd; }
    [[nodiscard]] const std::vector<HoldHabit>& habits() const { return m_habits; }
    [[nodiscard]] qint64 endedHolds() const { return m_endedHolds; }
    [[nodiscard]] size_t approximateBytes() const;

private:
    [[nodiscard]] bool isSameHold(const HeldState& held) const;
    void settleAssumption(bool hasSucceeded);
    void endSilently(qint64 nowUs, bool isRetracted);
    void beginCourse(const CourseStep& step, const HeldState& held);
    void addToAll(const CourseStep& step, quint64 heldId);
    void closeCourse();
    void countHabit();
    void offer(HoldCourse& course);

    HoldCourse m_current;
    HoldCourse m_odd;
    std::vector<HoldCourse> m_lost; // that await their holders: the oldest and the latest
    std::vector<HoldHabit> m_habits;
    HeldState m_held;
    qint64 m_endedHolds = 0;
    bool m_isExclusive = true;
};

} // namespace lockscope
