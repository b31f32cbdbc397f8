// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/commands/holdcourse.h"

#include <span>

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

/// What the steps now say about earlier commands. Times are microseconds of the server's clock.
struct StepFinding {
    qint64 sinceUs = 0;
    qint64 untilUs = 0;
    StepOutcome outcome = StepOutcome::Unknown; ///< Unknown if no step is kept for them
    bool isCertain = false;
    bool isOpen = false; ///< their hold still receives steps
};

/// Divides the commands on one key into the holds that the key's ledger reports. It keeps the current hold, the oddest
/// one of each ending, and counts of the usual ones. It has no effect on findings. It reuses the memory of earlier
/// holds. A value of bounded size.
class HoldRecorder {
public:
    /// `events`: those since the previous call, up to and including the command's own. `step` has the time, the client
    /// and the command. Returns it with its outcome, which is Unknown if the command is no step. A write that has
    /// ended one hold and begun the next has overwritten the token.
    CourseStep take(std::span<const HoldEvent> events, CourseStep step, const StepVerdict& verdict);
    /// For an event that no step shows.
    void take(const HoldEvent& event);
    /// Considers the holds that are still being recorded. `lock` may be null. Call it on a copy.
    void finish(const TracedLock* lock, qint64 nowUs);

    /// False if the key has had several holders at once, so that its commands form no single holds.
    [[nodiscard]] bool isExclusive() const { return m_isExclusive; }
    [[nodiscard]] bool hasMemberLocks() const { return m_hasMemberLocks; }
    [[nodiscard]] const HoldCourse& current() const { return m_current; }
    /// The oddest of the ended holds that fit, once finish() has run; it has no steps if there is none. `shown` is Odd
    /// or a later value.
    [[nodiscard]] const HoldCourse& oddest(ShownHold shown) const;
    [[nodiscard]] const std::vector<HoldHabit>& habits() const { return m_habits; }
    [[nodiscard]] qint64 endedHolds() const { return m_endedHolds; }
    /// The step of the acquisition or release that this connection sent at that time.
    [[nodiscard]] StepFinding findTurn(qint64 atUs, const QByteArray& address) const;
    /// The refusals of this shape that overlap the period, taken together.
    [[nodiscard]] StepFinding findRefusals(quint32 shape, qint64 sinceUs, qint64 untilUs) const;
    [[nodiscard]] size_t approximateBytes() const;

private:
    /// What the ledger has last reported about the hold of `m_current`.
    enum class Standing : quint8 { Unreported, Open, Unseen, Ended };
    /// The index into `m_oddest`.
    enum Ending : quint8 { NotLost, Expired, Disappeared, Taken, EndingCount };

    /// Calls `visit` for each course that still receives steps.
    template <typename Visitor> void visitOpenCourses(Visitor visit);
    template <typename Test> [[nodiscard]] StepFinding findSteps(Test matches) const;
    void takeOwn(const HoldEvent& event, CourseStep& step);
    void takeFound(const HoldEvent& event);
    void takeEarlierAcquisition(const HoldEvent& event);
    void takeEnding(const HoldEvent& event);
    void settleAssumption(bool hasSucceeded);
    void endUnseenHold(qint64 nowUs);
    void beginCourse(HoldCourse::Beginning beginning, const HoldEvent& event);
    void addToAll(const CourseStep& step);
    void closeCourse();
    void countHabit();
    void withdrawHabit(quint32 pattern, qint64 lengthUs);
    [[nodiscard]] bool isOdder(const HoldCourse& one, const HoldCourse& other) const;
    void offer(HoldCourse& course);

    HoldCourse m_current;
    std::vector<HoldCourse> m_oddest; // by Ending; it grows when needed, because most keys lose no hold
    std::vector<HoldCourse> m_lost; // that await their holders: the oldest and the latest
    std::vector<HoldHabit> m_habits;
    QByteArray m_attemptCommand; // of the latest refusal
    quint32 m_attemptShape = 0;
    quint64 m_tokenId = 0; // of the hold of m_current
    qint64 m_endedHolds = 0;
    Standing m_standing = Standing::Unreported;
    bool m_isExclusive = true;
    bool m_hasMemberLocks = false;
};

} // namespace lockscope
