// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/commands/holdcourse.h"

#include <algorithm>
#include <span>
#include <tuple>

namespace lockscope {

namespace {

/// More are kept than shown, because only the end shows which steps are the commonest.
constexpr size_t mostCourseSteps = 2 * mostHoldSteps;
/// The acquisition, the end, and the successor's acquisition. The turns of later holds merge like other commands.
constexpr quint8 mostCourseTurns = 3;

bool isRoutineStep(const CourseStep& step)
{
    return !step.isMistake && (step.outcome == StepOutcome::Refused || step.outcome == StepOutcome::Read);
}

/// Whether the command is one that a client sends who believes that it still holds the lock.
bool mayBeLateStep(const CourseStep& step)
{
    using enum StepOutcome;
    return step.isMistake || step.outcome == NoEffect || step.outcome == Deleted || step.outcome == SetTtl;
}

/// A TTL that comes from a deadline differs a little each time.
bool isSimilarTtl(qint64 oneUs, qint64 otherUs) { return std::abs(oneUs - otherUs) <= oneUs / 10; }

/// The first step has certainly acquired the lock, so that the later attempts were certainly refused.
void confirmAttempts(std::span<CourseStep> steps)
{
    steps.front().isCertain = true;
    for (CourseStep& step : steps)
        step.isCertain = step.isCertain || step.outcome == StepOutcome::Refused;
}

} // namespace

void HoldCourse::restart()
{
    std::vector<CourseStep> steps = std::move(m_steps);
    steps.clear();
    *this = {};
    m_steps = std::move(steps);
}

void HoldCourse::begin(Beginning beginning, quint64 holderId, qint64 sinceUs)
{
    m_beginning = beginning;
    m_holderId = holderId;
    m_sinceUs = sinceUs;
}

bool HoldCourse::merge(const CourseStep& step, CourseStep::Token token, bool isOfAcquirer)
{
    const auto like = std::ranges::find_if(m_steps, [&](const CourseStep& known) {
        return known.phase == m_phase && !known.isTurn && known.shape == step.shape && known.outcome == step.outcome
            && known.token == token && known.isOfAcquirer == isOfAcquirer && known.isMistake == step.isMistake
            && isSimilarTtl(known.ttlUs, step.ttlUs);
    });
    if (like == m_steps.end())
        return false;

    ++like->count;
    like->untilUs = step.atUs;
    // A hold that refuses a client now has also refused the attempts before it was known.
    like->isCertain = step.isCertain && (like->isCertain || step.outcome == StepOutcome::Refused);
    like->hasOtherClients = like->hasOtherClients || like->address != step.address;
    like->hasSeveralTokens = like->hasSeveralTokens || like->tokenId != step.tokenId;
    return true;
}

void HoldCourse::add(const CourseStep& step, quint64 heldId)
{
    using Token = CourseStep::Token;
    const Token foreign = step.tokenId == heldId ? Token::Successor : Token::Other;
    const Token token = step.tokenId == 0 ? Token::None : (step.tokenId == m_holderId ? Token::Holder : foreign);
    const bool isOfAcquirer
        = m_beginning == Beginning::Acquired && (m_steps.empty() || m_steps.front().address == step.address);

    // A plain DEL has no token, and a pool can send it on any connection.
    const bool isOfHolder = token == Token::Holder || (token == Token::None && (isOfAcquirer || step.isMistake));
    const bool isReturn = awaitsHolder() && isOfHolder && mayBeLateStep(step);
    m_hasMistake = m_hasMistake || (step.isMistake && (isReturn || m_phase < mostCourseTurns));
    m_hasHolderReturned = m_hasHolderReturned || isReturn;
    if (!hasEnded() && step.outcome >= StepOutcome::Released) {
        m_beginning = std::max(m_beginning, Beginning::Found);
        m_ending = step.outcome;
        m_endedUs = step.atUs;
        m_phase = 1;
    }

    const bool isTurn = isReturn || (step.outcome >= StepOutcome::Acquired && m_phase < mostCourseTurns);
    if (isTurn && m_phase < mostCourseTurns && step.outcome >= StepOutcome::Acquired)
        ++m_phase;
    if (!isTurn && merge(step, token, isOfAcquirer))
        return;

    CourseStep& added = m_steps.emplace_back(step);
    added.token = token;
    added.phase = m_phase;
    added.isTurn = isTurn;
    added.isOfAcquirer = isOfAcquirer;
    if (!isRoutineStep(step))
        m_pattern = (m_pattern * 31 + step.shape) * 31 + quint32(step.outcome) * 4 + quint32(token);
    if (m_steps.size() > mostCourseSteps)
        dropOne();
}

void HoldCourse::settleAssumption(bool hasSucceeded)
{
    if (m_beginning != Beginning::Acquired || m_steps.empty())
        return;

    if (hasSucceeded)
        return confirmAttempts(m_steps);

    // The commands have no relation to the hold that is found instead.
    m_beginning = Beginning::Found;
    m_holderId = 0;
    CourseStep& attempt = m_steps.front();
    attempt.outcome = StepOutcome::Refused;
    attempt.ttlUs = 0;
    attempt.isTurn = false;
    for (CourseStep& step : m_steps) {
        step.isOfAcquirer = false;
        step.token = step.tokenId == 0 ? CourseStep::Token::None : CourseStep::Token::Other;
    }
}

void HoldCourse::settleSuccessor(qint64 atUs, bool hasSucceeded)
{
    const auto attempt = std::ranges::find_if(m_steps, [atUs](const CourseStep& step) {
        return step.atUs == atUs && step.outcome == StepOutcome::Acquired && step.count == 1 && !step.isCertain;
    });
    if (attempt == m_steps.end())
        return;
    if (hasSucceeded)
        return confirmAttempts({ attempt, m_steps.end() });

    // The next acquisition becomes the successor's.
    attempt->outcome = StepOutcome::Refused;
    attempt->ttlUs = 0;
    if (std::exchange(attempt->isTurn, false)) {
        --m_phase;
        for (CourseStep& step : std::span(attempt, m_steps.end()))
            step.phase = m_phase;
    }
}

void HoldCourse::dropOne()
{
    const auto dropped = std::ranges::min_element(m_steps, {}, [](const CourseStep& step) {
        const bool isOfLaterHold = step.phase == mostCourseTurns;
        return std::tuple(step.isTurn, step.isMistake, !isOfLaterHold, -step.count, !isRoutineStep(step), -step.atUs);
    });
    m_omitted += dropped->count;
    m_steps.erase(dropped);
}

void HoldCourse::shorten(size_t most)
{
    if (awaitsHolder())
        std::erase_if(m_steps, [](const CourseStep& step) { return step.phase == mostCourseTurns && !step.isTurn; });
    while (m_steps.size() > most)
        dropOne();
}

int HoldCourse::oddity() const { return (m_hasMistake ? 4 : 0) + (m_hasHolderReturned ? 2 : 0) + (isLost() ? 1 : 0); }

} // namespace lockscope
