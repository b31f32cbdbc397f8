// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/commands/holdrecorder.h"

#include <algorithm>
#include <optional>
#include <tuple>

namespace lockscope {

namespace {

constexpr size_t mostAwaitingCourses = 2;
constexpr size_t mostHoldHabits = 3;
/// KeyTrace ends a hold slightly before its modelled expiry.
constexpr qint64 stepExpirySlackUs = 5 * traceMillisecond;

} // namespace

bool HoldRecorder::isSameHold(const HeldState& held) const
{
    if (!m_held.isHeld || !held.isHeld || (m_held.tokenId != 0 && m_held.tokenId != held.tokenId))
        return false;
    return held.isExact ? held.sinceUs == m_held.sinceUs : m_held.isCertain;
}

void HoldRecorder::settleAssumption(bool hasSucceeded)
{
    m_current.settleAssumption(hasSucceeded);
    m_odd.settleSuccessor(m_held.sinceUs, hasSucceeded);
    for (HoldCourse& lost : m_lost)
        lost.settleSuccessor(m_held.sinceUs, hasSucceeded);
}

/// The hold is gone, but no command has ended it.
void HoldRecorder::endSilently(qint64 nowUs, bool isRetracted)
{
    const bool hasExpired = m_held.expiresUs - stepExpirySlackUs <= nowUs;
    if (isRetracted || (!m_held.isCertain && !hasExpired)) {
        settleAssumption(false);
    } else {
        const qint64 atUs = std::min(m_held.expiresUs, nowUs);
        const StepOutcome outcome = hasExpired ? StepOutcome::Expired : StepOutcome::Disappeared;
        addToAll({ .atUs = atUs, .untilUs = atUs, .outcome = outcome, .isCertain = hasExpired && m_held.isCertain }, 0);
    }
    m_held = {};
}

void HoldRecorder::addToAll(const CourseStep& step, quint64 heldId)
{
    const bool hadEnded = m_current.hasEnded();
    m_current.add(step, heldId);
    if (!hadEnded && m_current.hasEnded())
        countHabit();

    for (HoldCourse& lost : m_lost) {
        if (!lost.awaitsHolder())
            continue;
        lost.add(step, heldId);
        if (!lost.awaitsHolder())
            offer(lost);
    }
}

void HoldRecorder::beginCourse(const CourseStep& step, const HeldState& held)
{
    using enum HoldCourse::Beginning;
    if (!held.isExact) {
        if (m_current.hasEnded() || m_current.beginning() == Acquired)
            closeCourse();
        return m_current.begin(Found, held.tokenId, held.sinceUs);
    }

    // An attempt that seemed to be refused has turned out to be the acquisition.
    std::optional<CourseStep> attempt;
    if (held.sinceUs < step.atUs) {
        const auto refused = std::ranges::find(m_current.steps(), held.tokenId, &CourseStep::tokenId);
        attempt = refused == m_current.steps().end() ? CourseStep() : *refused;
        attempt = CourseStep { .atUs = held.sinceUs,
            .untilUs = held.sinceUs,
            .tokenId = held.tokenId,
            .address = attempt->hasOtherClients ? QByteArray() : attempt->address,
            .command = attempt->command,
            .shape = attempt->shape,
            .outcome = StepOutcome::Acquired,
            .isCertain = held.isCertain };
    }

    closeCourse();
    m_current.begin(Acquired, held.tokenId, held.sinceUs);
    if (attempt)
        addToAll(*attempt, held.tokenId);
}

void HoldRecorder::take(CourseStep step, const StepVerdict& verdict)
{
    if (verdict.isShared && m_isExclusive) {
        *this = {};
        m_isExclusive = false;
    }
    if (!m_isExclusive || !verdict.isStep)
        return;

    step.ttlUs = verdict.ttlUs;
    step.tokenId = verdict.tokenId;
    step.outcome = verdict.outcome;
    step.isCertain = verdict.isCertain;
    step.isMistake = verdict.isMistake;

    // The trace does not count the end of a value that a plain write has stored.
    const bool endsPlainWrite = (step.outcome == StepOutcome::Released || step.outcome == StepOutcome::Written)
        && m_held.expiresUs > step.atUs;
    const bool continues = isSameHold(verdict.held);
    const bool isProven = continues ? verdict.held.isCertain : verdict.endsHold && step.isCertain;
    if (m_held.isHeld && !continues && (verdict.retractsHold || (!verdict.endsHold && !endsPlainWrite)))
        endSilently(step.atUs, verdict.retractsHold);
    else if (m_held.isHeld && !m_held.isCertain && isProven)
        settleAssumption(true);

    // One write ends a hold and begins the next.
    const bool replaces = !continues && verdict.held.isHeld
        && (step.outcome == StepOutcome::Overwrote || (step.outcome == StepOutcome::Written && m_held.isHeld));
    if (replaces) {
        step.outcome = StepOutcome::Overwrote;
        addToAll(step, verdict.held.tokenId);
        step.outcome = StepOutcome::Written;
    }
    if (!continues && verdict.held.isHeld)
        beginCourse(step, verdict.held);
    m_held = verdict.held;

    if (replaces)
        m_current.add(step, m_held.tokenId);
    else
        addToAll(step, m_held.tokenId);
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

/// Keeps the odder of the two courses. The other one is left in `course`, without its steps.
void HoldRecorder::offer(HoldCourse& course)
{
    const auto rank = [this](const HoldCourse& one) {
        const auto habit = std::ranges::find(m_habits, one.pattern(), &HoldHabit::pattern);
        const qint64 alike = habit == m_habits.end() ? 0 : habit->count;
        return std::tuple(one.oddity(), one.beginning(), -alike, one.isLost() ? 0 : one.lengthUs());
    };
    if (course.beginning() != HoldCourse::Beginning::None && (m_odd.steps().empty() || rank(course) > rank(m_odd)))
        std::swap(course, m_odd);
    course.restart();
}

void HoldRecorder::closeCourse()
{
    if (!m_current.awaitsHolder())
        return offer(m_current);

    // Work can outlast several leases, so the oldest course keeps waiting.
    auto place = std::ranges::find_if(m_lost, [](const HoldCourse& lost) { return !lost.awaitsHolder(); });
    if (place == m_lost.end())
        place = m_lost.size() < mostAwaitingCourses ? m_lost.emplace(place) : std::prev(place);
    offer(*place);
    std::swap(*place, m_current);
}

void HoldRecorder::finish(const TracedLock* lock, qint64 nowUs)
{
    const bool isHeld = lock ? lock->state == TracedLock::State::Held : m_held.isHeld && m_held.expiresUs > nowUs;
    const bool isAssumed = m_held.isHeld && !m_held.isCertain;
    if (m_held.isHeld && (!isHeld || (isAssumed && lock && !lock->isHeldExact)))
        endSilently(nowUs, isHeld);
    else if (isAssumed && lock && lock->holders.value(0).lastActiveMs != 0)
        settleAssumption(true);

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
    size_t bytes = m_current.approximateBytes() + m_odd.approximateBytes() + m_habits.capacity() * sizeof(HoldHabit);
    for (const HoldCourse& lost : m_lost)
        bytes += sizeof(HoldCourse) + lost.approximateBytes();
    return bytes;
}

} // namespace lockscope
