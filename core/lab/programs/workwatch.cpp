// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/workwatch.h"

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

/// Work within this time belongs to one step. The lab may also have read several earlier lines at once.
constexpr Milliseconds lengthOfBurst { 50 };

} // namespace

WorkWatch::WorkWatch(HolderRoutine routine, Milliseconds patience)
    : m_routine(std::move(routine))
    , m_patience(patience)
{
}

// A concurrent worker has returned to its queue before its job tries the lock.
void WorkWatch::begin(SteadyTime now, Milliseconds minimum)
{
    m_isActive = true;
    m_isIdle = std::any_of(m_jobWaits.cbegin(), m_jobWaits.cend(),
        [](const JobWait& wait) { return wait.followsReply && wait.step.reply().isEmpty(); });
    m_earliestEnd = now + minimum;
    m_latestEnd = m_earliestEnd + m_patience;
}

void WorkWatch::awaitSkipping(SteadyTime now, Milliseconds minimum)
{
    begin(now, minimum);
    m_missing = m_routine.work;
    m_sent[m_routine.attempt] = 1;
}

void WorkWatch::awaitStop(SteadyTime now, const ProgramStep& renewal, LostLease lease)
{
    begin(now, lease.pause);
    const auto left = std::max(lease.end - now, SteadyTime::duration());
    lease.end = now + left;
    m_latestEnd += lease.rest;
    if (left <= lease.longestWait)
        m_latestEnd += left;
    else
        m_givesUpAt = now + lease.rest + m_patience / 3;

    m_result.leaseLeft = std::chrono::ceil<std::chrono::seconds>(left);
    m_missing = lease.expectsWork ? lease.work : QSet<QString>();
    m_renewal = renewal.shape;
    m_lease = std::move(lease);
}

void WorkWatch::cancel()
{
    m_isActive = false;
    m_result = {};
}

void WorkWatch::noteCommand(const ProgramStep& step)
{
    if (step.isQueued)
        return;

    const bool awaitsJob = step.isBlocking() && m_routine.idleShapes.contains(step.shape);
    if (awaitsJob) {
        const auto earlier = m_jobWaits.constFind(step.shape);
        const bool followsReply = earlier != m_jobWaits.cend() && !earlier->step.reply().isEmpty();
        m_jobWaits.insert(step.shape, { step, followsReply });
    }
    if (!m_isActive)
        return;

    // Until its lease ends, a holder may retry the renewal during its work.
    const bool isOfAttempt = step.shape == m_routine.attempt || m_routine.idleShapes.contains(step.shape);
    const bool mayBeAtWork = m_lease && step.sentAt() <= m_lease->end && step.names(m_routine.key) && !isOfAttempt
        && (step.shape == m_renewal || m_routine.holdShapes.contains(step.shape));
    m_isIdle = m_isIdle || awaitsJob || (step.isBlocking() && !m_routine.usualShapes.contains(step.shape));
    if (!mayBeAtWork && isRepetition(step, ++m_sent[step.shape]))
        m_hasRepeated = true;
    noteActivity(QString::fromLatin1(step.shape), step.sentAt(), { .write = step });
}

// One look at the lock shows nothing, and neither does one command that holders also send during their work.
bool WorkWatch::isRepetition(const ProgramStep& step, int count) const
{
    if (m_routine.idleShapes.contains(step.shape))
        return count > 1 || (!m_routine.holdShapes.contains(step.shape) && !step.names(m_routine.key));

    const bool pollsLock = step.names(m_routine.key) && (step.isRead() || !m_routine.usualShapes.contains(step.shape));
    return count > 1 && (step.shape == m_routine.attempt || step.shape == m_renewal || pollsLock);
}

void WorkWatch::noteLine(const ProgramLine& line)
{
    if (m_isActive)
        noteActivity(line.wording(), line.at, { .line = line.text });
}

void WorkWatch::noteActivity(const QString& activity, SteadyTime time, const RunReaction& evidence)
{
    if (!m_lease) {
        m_missing.remove(activity);
        return;
    }
    if (!m_lease->work.contains(activity) || isOver())
        return;

    m_missing = m_lease->work;
    m_hasRepeated = false;
    m_sent.clear();
    m_earliestEnd = std::max(m_earliestEnd, time + m_lease->pause);
    if (m_givesUpAt && time >= *m_givesUpAt)
        m_result.kind = RunReaction::Kind::WorksOn;
    if (time <= m_lease->end)
        return;

    // The step that was under way when the lease ended may finish.
    m_firstLateWorkAt = m_firstLateWorkAt.value_or(time);
    const bool beginsStep = m_lateWork.contains(activity) || m_lease->wholeSteps.contains(activity);
    m_lateWork.insert(activity);
    if (beginsStep && time >= *m_firstLateWorkAt + lengthOfBurst) {
        m_result.kind = RunReaction::Kind::OutlastsLease;
        m_result.line = evidence.line;
        m_result.write = evidence.write;
    }
}

void WorkWatch::noteTriggerEnd() { m_isIdle = m_isIdle || (m_isActive && m_routine.triggerAwaitsWork); }

void WorkWatch::noteStall(SteadyTime::duration length)
{
    m_earliestEnd += length;
    m_latestEnd += length;
}

SteadyTime WorkWatch::deadline() const
{
    if (!m_isActive || m_missing.isEmpty())
        return SteadyTime::min();
    return hasEvent() ? std::min(m_earliestEnd, m_latestEnd) : m_latestEnd;
}

RunReaction WorkWatch::result(SteadyTime now, bool hasFinished) const
{
    RunReaction reaction = m_result;
    const bool hasSettled = !m_isActive || hasFinished || m_missing.isEmpty() || (hasEvent() && now >= m_earliestEnd);
    if (!isOver() && !hasSettled)
        reaction.kind = m_givesUpAt ? RunReaction::Kind::WorksOn : RunReaction::Kind::Silent;
    return reaction;
}

} // namespace lockscope
