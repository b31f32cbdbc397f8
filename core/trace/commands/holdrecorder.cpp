// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/commands/holdrecorder.h"

#include <algorithm>
#include <tuple>

namespace lockscope {

namespace {

constexpr size_t mostAwaitingCourses = 2;
constexpr size_t mostHoldHabits = 3;

} // namespace

template <typename Visitor> void HoldRecorder::visitOpenCourses(Visitor visit)
{
    visit(m_current);
    for (HoldCourse& lost : m_lost) {
        if (!lost.awaitsHolder())
            continue;
        visit(lost);
        if (!lost.awaitsHolder())
            offer(lost);
    }
}

void HoldRecorder::addToAll(const CourseStep& step)
{
    const bool hadEnded = m_current.hasEnded();
    visitOpenCourses([&](HoldCourse& course) {
        const bool wasReleased = course.ending() == StepOutcome::Released;
        const quint32 pattern = course.pattern();
        course.add(step);
        if (wasReleased && course.isLost())
            withdrawHabit(pattern, course.lengthUs());
    });
    if (!hadEnded && m_current.hasEnded())
        countHabit();
}

void HoldRecorder::settleAssumption(bool hasSucceeded)
{
    m_current.settleAssumption(hasSucceeded);
    for (const std::span<HoldCourse> courses : { std::span<HoldCourse>(m_oddest), std::span<HoldCourse>(m_lost) }) {
        for (HoldCourse& course : courses)
            course.settleSuccessor(m_current.sinceUs(), hasSucceeded);
    }
}

/// The trace had lost sight of the hold, and the key has turned out to be free or to have another holder.
void HoldRecorder::endUnseenHold(qint64 nowUs)
{
    if (m_standing == Standing::Unseen && m_tokenId != 0 && !m_current.hasEnded())
        addToAll({ .atUs = nowUs, .untilUs = nowUs, .outcome = StepOutcome::Disappeared, .isCertain = false });
}

void HoldRecorder::beginCourse(HoldCourse::Beginning beginning, const HoldEvent& event)
{
    using enum HoldCourse::Beginning;
    // The commands before a hold is found belong to that hold.
    if (beginning == Acquired || m_current.hasEnded() || m_current.beginning() == Acquired)
        closeCourse();
    m_current.begin(beginning, event.tokenId, event.atUs, beginning == Acquired ? event.wait : HolderWait());
    m_tokenId = event.tokenId;
    m_standing = Standing::Open;
}

void HoldRecorder::takeFound(const HoldEvent& event)
{
    if (m_standing == Standing::Unseen && event.tokenId == m_tokenId && !m_current.hasEnded()) {
        m_standing = Standing::Open;
        return;
    }

    // A found hold dates from before the commands that have revealed it.
    endUnseenHold(std::max(event.atUs, m_current.steps().empty() ? 0 : m_current.steps().back().untilUs));
    beginCourse(HoldCourse::Beginning::Found, event);
}

/// The acquisition is an attempt that seemed to be refused, or a command of Lockscope.
void HoldRecorder::takeEarlierAcquisition(const HoldEvent& event)
{
    if (!event.hasCommand)
        visitOpenCourses([&event](HoldCourse& course) { course.withdraw(event.atUs, StepOutcome::Refused); });
    endUnseenHold(event.atUs);
    beginCourse(HoldCourse::Beginning::Acquired, event);

    addToAll({ .atUs = event.atUs,
        .untilUs = event.atUs,
        .ttlUs = event.leaseUs,
        .tokenId = event.tokenId,
        .address = event.peer ? event.peer->address : QByteArray(),
        .command = event.hasCommand ? QByteArray() : m_attemptCommand,
        .shape = m_attemptShape,
        .outcome = StepOutcome::Acquired,
        .isCertain = event.isCertain });
}

void HoldRecorder::takeEnding(const HoldEvent& event)
{
    m_standing = event.ending == TracedEnding::Unseen ? Standing::Unseen : Standing::Ended;
    if (event.ending == TracedEnding::Unseen)
        return;

    const bool isFlushed = event.ending == TracedEnding::Removed && !event.hasCommand;
    addToAll({ .atUs = event.atUs,
        .untilUs = event.atUs,
        .outcome = event.ending == TracedEnding::Expired ? StepOutcome::Expired : StepOutcome::Disappeared,
        .detail = isFlushed ? StepDetail::Flush : StepDetail::None,
        .isCertain = event.isCertain });
}

void HoldRecorder::take(const HoldEvent& event)
{
    using Kind = TracedEvent::Kind;
    // The first events are missing if the key's commands were dropped to limit memory use.
    const bool isOfCurrent
        = m_standing == Standing::Unreported || (m_standing == Standing::Open && event.tokenId == m_tokenId);
    if (!m_isExclusive || (!event.beginsHold() && !isOfCurrent))
        return;

    if (event.kind == Kind::Found)
        takeFound(event);
    else if (event.kind == Kind::Acquired)
        takeEarlierAcquisition(event);
    else if (event.kind == Kind::Ended)
        takeEnding(event);
    else
        settleAssumption(event.kind == Kind::Confirmed);
}

/// The command of `step` has caused the event, which therefore decides its outcome.
void HoldRecorder::takeOwn(const HoldEvent& event, CourseStep& step)
{
    if (event.kind == TracedEvent::Kind::Acquired) {
        endUnseenHold(event.atUs);
        beginCourse(HoldCourse::Beginning::Acquired, event);
        step.outcome = event.isPlainWrite ? StepOutcome::Written : StepOutcome::Acquired;
        step.isCertain = event.isCertain;
        return;
    }
    if (event.kind != TracedEvent::Kind::Ended || event.ending > TracedEnding::Overwritten)
        return take(event);

    if (!event.isCertain && step.isCertain)
        settleAssumption(true);
    m_standing = Standing::Ended;
    if (event.ending == TracedEnding::Overwritten) {
        step.outcome = StepOutcome::Overwrote;
        addToAll(step);
    } else {
        step.outcome = event.ending == TracedEnding::Deleted ? StepOutcome::Deleted : StepOutcome::Released;
    }
}

CourseStep HoldRecorder::take(std::span<const HoldEvent> events, CourseStep step, const StepVerdict& verdict)
{
    if (verdict.isShared && m_isExclusive) {
        *this = {};
        m_isExclusive = false;
    }
    m_hasMemberLocks = m_hasMemberLocks || verdict.isOnMember;
    if (!m_isExclusive)
        return {};

    step.ttlUs = verdict.ttlUs;
    step.tokenId = verdict.token.id;
    step.outcome = verdict.outcome;
    step.detail = verdict.detail;
    step.isCertain = verdict.isCertain;
    step.isMistake = verdict.isMistake;
    step.isWrongRelease = verdict.token.isWrongRelease && verdict.outcome == StepOutcome::NoEffect;
    step.isFailedRenewal = verdict.isFailedRenewal;
    step.isPlainDelete = verdict.isPlainDelete;
    step.hasConstantToken = verdict.token.isConstant;

    bool hasOverwritten = false;
    for (const HoldEvent& event : events) {
        const bool isOwn = verdict.isStep && event.hasCommand && event.atUs == step.atUs;
        hasOverwritten = hasOverwritten || (isOwn && event.ending == TracedEnding::Overwritten);
        if (isOwn)
            takeOwn(event, step);
        else
            take(event);
    }
    if (!verdict.isStep)
        return {};

    if (step.outcome == StepOutcome::Refused && std::exchange(m_attemptShape, step.shape) != step.shape)
        m_attemptCommand = step.command;
    if (verdict.provenRefusalUs != 0) {
        CourseStep first = step;
        first.atUs = first.untilUs = verdict.provenRefusalUs;
        visitOpenCourses([&first](HoldCourse& course) {
            if (course.withdraw(first.atUs, StepOutcome::NoEffect))
                course.add(first);
        });
    }

    // One write has ended a hold and begun the next, and the earlier courses already have it.
    if (hasOverwritten) {
        step.hasOverwritten = step.outcome == StepOutcome::Acquired;
        m_current.add(step);
        step.outcome = StepOutcome::Overwrote;
    } else {
        addToAll(step);
    }
    return step;
}

/// Several courses can have a step for one command. The current course decides, and then a lost one.
template <typename Test> StepFinding HoldRecorder::findSteps(Test matches) const
{
    using Courses = std::span<const HoldCourse>;
    for (const Courses courses : { Courses(&m_current, 1), Courses(m_lost), Courses(m_oddest) }) {
        for (const HoldCourse& course : courses) {
            const bool isOpen = &course == &m_current || (courses.data() == m_lost.data() && course.awaitsHolder());
            StepFinding finding { .sinceUs = traceNever, .isCertain = true, .isOpen = isOpen };
            for (const CourseStep& step : course.steps()) {
                if (!matches(step))
                    continue;
                finding.sinceUs = std::min(finding.sinceUs, step.atUs);
                finding.untilUs = std::max(finding.untilUs, step.untilUs);
                finding.outcome = std::max(finding.outcome, step.outcome);
                finding.isCertain = finding.isCertain && step.isCertain;
            }
            if (finding.outcome != StepOutcome::Unknown)
                return finding;
        }
    }
    return {};
}

StepFinding HoldRecorder::findTurn(qint64 atUs, const QByteArray& address) const
{
    return findSteps([&](const CourseStep& step) {
        // An assumed acquisition can have become a refusal.
        const bool wasTurn = step.outcome >= StepOutcome::Acquired || step.outcome == StepOutcome::Refused;
        return wasTurn && step.atUs == atUs && step.address == address;
    });
}

StepFinding HoldRecorder::findRefusals(quint32 shape, qint64 sinceUs, qint64 untilUs) const
{
    return findSteps([&](const CourseStep& step) {
        return step.outcome == StepOutcome::Refused && step.shape == shape && step.atUs <= untilUs
            && step.untilUs >= sinceUs;
    });
}

void HoldRecorder::countHabit()
{
    ++m_endedHolds;
    const std::vector<CourseStep>& steps = m_current.steps();
    if (m_current.isLost() || m_current.beginning() != HoldCourse::Beginning::Acquired)
        return;

    auto habit = std::ranges::find(m_habits, m_current.pattern(), &HoldHabit::pattern);
    if (habit == m_habits.end()) {
        if (m_habits.size() == mostHoldHabits)
            m_habits.erase(std::ranges::min_element(m_habits, {}, &HoldHabit::count));
        habit = m_habits.insert(m_habits.end(),
            { .pattern = m_current.pattern(),
                .isRenewed = std::ranges::count(steps, StepOutcome::Renewed, &CourseStep::outcome) > 0,
                .acquisition = steps.front().command,
                .release = steps.back().command });
    }
    ++habit->count;
    habit->totalUs += m_current.lengthUs();
}

/// A hold that was counted as released has turned out to be lost.
void HoldRecorder::withdrawHabit(quint32 pattern, qint64 lengthUs)
{
    const auto habit = std::ranges::find(m_habits, pattern, &HoldHabit::pattern);
    if (habit == m_habits.end())
        return;

    habit->totalUs -= lengthUs;
    if (--habit->count == 0)
        m_habits.erase(habit);
}

bool HoldRecorder::isOdder(const HoldCourse& one, const HoldCourse& other) const
{
    const auto rank = [this](const HoldCourse& course) {
        const auto habit = std::ranges::find(m_habits, course.pattern(), &HoldHabit::pattern);
        const qint64 alike = habit == m_habits.end() ? 0 : habit->count;
        return std::tuple(course.oddity(), course.beginning(), course.fault() != HoldFault::None, -alike,
            course.isLost() ? 0 : course.lengthUs());
    };
    return one.beginning() != HoldCourse::Beginning::None && (other.steps().empty() || rank(one) > rank(other));
}

/// Keeps the odder of this course and the one with the same ending. The other is left in `course`, without its steps.
void HoldRecorder::offer(HoldCourse& course)
{
    Ending ending = course.isLost() ? Taken : NotLost;
    if (course.ending() >= StepOutcome::Expired)
        ending = course.ending() == StepOutcome::Expired ? Expired : Disappeared;

    const bool isHold = course.beginning() != HoldCourse::Beginning::None;
    if (isHold && m_oddest.size() <= ending)
        m_oddest.resize(size_t(ending) + 1);
    if (isHold && isOdder(course, m_oddest[ending]))
        std::swap(course, m_oddest[ending]);
    course.restart();
}

const HoldCourse& HoldRecorder::oddest(ShownHold shown) const
{
    if (shown == ShownHold::Expired || shown == ShownHold::Disappeared)
        return m_oddest[shown == ShownHold::Expired ? Expired : Disappeared];

    const auto isLessOdd = [this](const HoldCourse& one, const HoldCourse& other) { return isOdder(other, one); };
    return *std::max_element(
        m_oddest.begin() + (shown == ShownHold::Lost ? Expired : NotLost), m_oddest.end(), isLessOdd);
}

void HoldRecorder::closeCourse()
{
    if (!m_current.awaitsHolder())
        return offer(m_current);

    // Work can outlast several leases, so the oldest course keeps waiting.
    auto place = std::ranges::find_if(m_lost, [](const HoldCourse& lost) { return !lost.awaitsHolder(); });
    // A hold that may have been released displaces none that is known to be lost.
    if (place == m_lost.end() && m_lost.size() == mostAwaitingCourses) {
        place = std::ranges::find_if_not(m_lost, &HoldCourse::isLost);
        if (place == m_lost.end() && !m_current.isLost())
            return offer(m_current);
    }
    if (place == m_lost.end())
        place = m_lost.size() < mostAwaitingCourses ? m_lost.emplace(place) : std::prev(place);
    offer(*place);
    std::swap(*place, m_current);
}

void HoldRecorder::finish(const TracedLock* lock, qint64 nowUs)
{
    const bool isHeld = lock ? lock->state == TracedLock::State::Held : m_standing == Standing::Open;
    if (lock && lock->state == TracedLock::State::Free)
        endUnseenHold(nowUs);

    m_oddest.resize(EndingCount);
    for (HoldCourse& lost : m_lost)
        offer(lost);
    if (m_current.hasEnded() || !isHeld) {
        offer(m_current);
    } else if (m_current.oddity() > 0) {
        HoldCourse copy = m_current;
        offer(copy);
    }
    if (isHeld && m_current.beginning() == HoldCourse::Beginning::None)
        m_current.begin(
            HoldCourse::Beginning::Found, 0, nowUs - (lock ? lock->heldMs.value_or(0) : 0) * traceMillisecond);
}

size_t HoldRecorder::approximateBytes() const
{
    size_t bytes = m_current.approximateBytes() + m_habits.capacity() * sizeof(HoldHabit);
    for (const HoldCourse& oddest : m_oddest)
        bytes += sizeof(HoldCourse) + oddest.approximateBytes();
    for (const HoldCourse& lost : m_lost)
        bytes += sizeof(HoldCourse) + lost.approximateBytes();
    return bytes;
}

} // namespace lockscope
