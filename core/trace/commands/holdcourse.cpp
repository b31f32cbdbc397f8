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

void HoldCourse::begin(Beginning beginning, quint64 holderId, qint64 sinceUs, const HolderWait& wait)
{
    m_beginning = beginning;
    m_holderId = holderId;
    m_sinceUs = sinceUs;
    m_wait = wait;
}

bool HoldCourse::merge(const CourseStep& step)
{
    const auto traits = [](const CourseStep& one) {
        return std::tie(one.shape, one.outcome, one.detail, one.token, one.isOfAcquirer, one.isOfSuccessor,
            one.isMistake, one.isWrongRelease, one.isFailedRenewal);
    };
    // A refusal proves nothing about the attempts before a command that may have replaced the key.
    const auto isBeforeDoubt = [&](const CourseStep& known) {
        return step.outcome == StepOutcome::Refused && step.isCertain && !known.isCertain
            && std::ranges::any_of(m_steps, [&known](const CourseStep& other) {
                   return other.outcome == StepOutcome::Unknown && other.untilUs > known.atUs;
               });
    };
    const auto like = std::ranges::find_if(m_steps, [&](const CourseStep& known) {
        return known.phase == m_phase && !known.isTurn && traits(known) == traits(step)
            && isSimilarTtl(known.ttlUs, step.ttlUs) && !isBeforeDoubt(known);
    });
    if (like == m_steps.end())
        return false;

    ++like->count;
    like->atUs = std::min(like->atUs, step.atUs);
    like->untilUs = std::max(like->untilUs, step.atUs);
    // A hold that refuses a client now has also refused the attempts before it was known.
    like->isCertain = step.isCertain && (like->isCertain || step.outcome == StepOutcome::Refused);
    like->hasOtherClients = like->hasOtherClients || like->address != step.address;
    like->hasSeveralTokens = like->hasSeveralTokens || like->tokenId != step.tokenId;
    return true;
}

/// Sets how the step's token and connection relate to the holder and its successor.
void HoldCourse::relate(CourseStep& step)
{
    using enum StepOutcome;
    using Token = CourseStep::Token;
    const bool takesKey = step.outcome == Acquired || step.outcome == Written || step.outcome == Overwrote;
    if (takesKey && (hasEnded() || step.outcome == Overwrote)) {
        m_successorId = step.tokenId;
        m_successorAddress = step.address;
    }

    const Token foreign = step.tokenId == m_successorId ? Token::Successor : Token::Other;
    step.token = step.tokenId == 0 ? Token::None : (step.tokenId == m_holderId ? Token::Holder : foreign);
    step.isOfAcquirer
        = m_beginning == Beginning::Acquired && (m_steps.empty() || m_steps.front().address == step.address);

    // Without a token of its own, only the connection shows the successor.
    const bool hasOwnToken = step.token == Token::Successor && !step.hasConstantToken;
    const bool usesConnection = !m_successorAddress.isEmpty() && step.address == m_successorAddress && !step.isMistake
        && (step.tokenId == 0 || step.tokenId == m_successorId);
    step.isOfSuccessor = step.outcome != Refused && (hasOwnToken || usesConnection);
}

void HoldCourse::noteTtl(const CourseStep& step)
{
    if (step.outcome == StepOutcome::Renewed) {
        const qint64 firstUs = m_beginning == Beginning::Acquired ? m_sinceUs : step.atUs;
        m_renewalGapUs = std::max(m_renewalGapUs, step.atUs - (m_renewedUs != 0 ? m_renewedUs : firstUs));
        m_renewedUs = step.atUs;
        m_wasShortened = step.ttlUs < m_ttlUs && !isSimilarTtl(m_ttlUs, step.ttlUs);
        m_hasFailedRenewal = m_isWrongReleaseOwn = false;
    }
    m_hasFailedRenewal = m_hasFailedRenewal || step.isFailedRenewal;
    if (step.ttlUs > 0 && step.outcome != StepOutcome::Refused)
        m_ttlUs = step.ttlUs;
}

/// The threads of one connection can pass the tokens of holds from before the trace. A holder that renews has sent the
/// release only if that takes the place of its next renewal.
void HoldCourse::noteWrongRelease(const CourseStep& step)
{
    const bool hasRhythm = m_renewalGapUs >= shortestRenewalIntervalUs;
    const bool hasMissedRenewal = step.atUs - m_renewedUs > m_renewalGapUs + sameExpiryUs;
    const bool mayBeOfOtherThread
        = step.detail == StepDetail::UnseenToken && std::ranges::any_of(m_steps, [&step](const CourseStep& known) {
              return known.address == step.address
                  && (known.outcome == StepOutcome::Refused || known.detail == StepDetail::FormerToken);
          });

    m_hasWrongRelease = true;
    m_isWrongReleaseOwn = m_isWrongReleaseOwn || !hasRhythm || (!hasMissedRenewal && !mayBeOfOtherThread);
}

/// Makes the release a deletion if the step shows that the holder has lost the lock. Returns false for any other step
/// of a later hold, because a pool sends healthy releases on other connections too.
bool HoldCourse::settleDeletion(const CourseStep& step)
{
    const bool isOfHolder = step.token == CourseStep::Token::Holder || (step.isPlainDelete && step.isOfAcquirer);
    const auto release = std::ranges::find(m_steps, StepOutcome::Released, &CourseStep::outcome);
    if (!step.isMistake || !isOfHolder || release == m_steps.end())
        return m_phase < mostCourseTurns;

    m_ending = release->outcome = StepOutcome::Deleted;
    m_mayBeDeleted = false;
    return true;
}

void HoldCourse::add(CourseStep step)
{
    using Token = CourseStep::Token;
    relate(step);
    if (m_mayBeDeleted && !settleDeletion(step))
        return;

    step.isFailedRenewal = step.isFailedRenewal && !hasEnded();
    if (!hasEnded())
        noteTtl(step);
    if (!hasEnded() && step.isWrongRelease)
        noteWrongRelease(step);
    const bool isInPattern = !isRoutineStep(step) && !m_mayBeDeleted;

    // A plain DEL has no token, and a pool can send it on any connection.
    const bool isOfHolder
        = step.token == Token::Holder || (step.token == Token::None && (step.isOfAcquirer || step.isMistake));
    const bool isReturn = isLost() && awaitsHolder() && isOfHolder && mayBeLateStep(step);
    if (isReturn && step.outcome == StepOutcome::NoEffect && !step.isOfSuccessor)
        step.detail = StepDetail::FormerToken;
    m_hasMistake = m_hasMistake || (step.isMistake && (isReturn || m_phase < mostCourseTurns));
    m_hasHolderReturned = m_hasHolderReturned || isReturn;
    if (!hasEnded() && step.outcome >= StepOutcome::Released) {
        m_beginning = std::max(m_beginning, Beginning::Found);
        m_ending = step.outcome;
        m_endedUs = step.atUs;
        m_phase = 1;
        m_mayBeDeleted = !isLost() && step.isPlainDelete && !step.isOfAcquirer;
    }

    step.isTurn = isReturn || (step.outcome >= StepOutcome::Acquired && m_phase < mostCourseTurns);
    if (step.isTurn && m_phase < mostCourseTurns && step.outcome >= StepOutcome::Acquired)
        ++m_phase;
    if (!step.isTurn && merge(step))
        return;

    step.phase = m_phase;
    if (isInPattern)
        m_pattern = (m_pattern * 31 + step.shape) * 31 + quint32(step.outcome) * 4 + quint32(step.token);
    if (m_steps.size() == mostCourseSteps)
        m_steps.reserve(mostCourseSteps + 1);
    m_steps.push_back(std::move(step));
    if (m_steps.size() > mostCourseSteps)
        dropOne();
}

bool HoldCourse::withdraw(qint64 atUs, StepOutcome outcome)
{
    const auto step = std::ranges::find_if(m_steps.rbegin(), m_steps.rend(), [&](const CourseStep& known) {
        return known.outcome == outcome && known.phase == m_phase && !known.isTurn && known.atUs <= atUs
            && known.untilUs >= atUs;
    });
    if (step == m_steps.rend())
        return false;

    if (--step->count == 0)
        m_steps.erase(std::prev(step.base()));
    return true;
}

HoldRenewal HoldCourse::renewal(qint64 nowUs) const
{
    if ((hasEnded() && m_ending != StepOutcome::Expired) || m_wasShortened)
        return HoldRenewal::Unremarkable;
    if (m_hasFailedRenewal)
        return HoldRenewal::Failed;
    if (m_renewedUs == 0)
        return m_beginning == Beginning::Acquired && m_ttlUs > 0 ? HoldRenewal::Never : HoldRenewal::Unremarkable;

    // A TTL that is shorter than the interval of the renewals elapses although they continue.
    const bool hasRhythm = m_renewalGapUs >= shortestRenewalIntervalUs;
    const bool hasStopped = hasEnded()
        ? (hasRhythm || m_beginning == Beginning::Found) && m_endedUs - m_renewedUs > m_renewalGapUs
        : hasRhythm && nowUs - m_renewedUs > 2 * m_renewalGapUs + traceSecond;
    return hasStopped ? HoldRenewal::Stopped : HoldRenewal::Unremarkable;
}

HoldFault HoldCourse::fault() const
{
    if (m_ending != StepOutcome::Expired)
        return HoldFault::None;
    // A holder that returns with its own token was still working, so the earlier release was that of another thread.
    if (m_isWrongReleaseOwn && !m_hasHolderReturned)
        return HoldFault::WrongToken;
    if (m_wasShortened && m_hasHolderReturned)
        return HoldFault::ShortRenewal;
    if (renewal(m_endedUs) == HoldRenewal::Failed)
        return HoldFault::FailedRenewal;
    return renewal(m_endedUs) == HoldRenewal::Stopped ? HoldFault::StoppedRenewing : HoldFault::None;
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
    m_wait = {};
    m_ttlUs = 0;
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
    m_successorId = 0;
    m_successorAddress.clear();
    for (CourseStep& step : std::span(attempt, m_steps.end()))
        step.isOfSuccessor = false;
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
        const bool isFaulty = step.isMistake || step.isWrongRelease || step.detail == StepDetail::InvalidTtl;
        return std::tuple(
            step.isTurn, step.isFailedRenewal, isFaulty, !isOfLaterHold, -step.count, !isRoutineStep(step), -step.atUs);
    });
    m_omitted += dropped->count;
    m_steps.erase(dropped);
}

void HoldCourse::shorten(size_t most)
{
    if (awaitsHolder())
        std::erase_if(m_steps,
            [this](const CourseStep& step) { return step.phase == mostCourseTurns && (!step.isTurn || !isLost()); });
    while (m_steps.size() > most)
        dropOne();
    // A later command can reveal an earlier acquisition.
    std::ranges::stable_sort(m_steps, {}, &CourseStep::atUs);
}

int HoldCourse::oddity() const
{
    // A failed release becomes a finding only later, if the hold continues, so its step is not marked as a mistake.
    const bool hasFailedRelease = m_hasWrongRelease && m_ending != StepOutcome::Released;
    return (m_hasMistake ? 4 : 0) + (m_hasHolderReturned || hasFailedRelease ? 2 : 0) + (isLost() ? 1 : 0);
}

} // namespace lockscope
