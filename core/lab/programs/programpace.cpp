// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/programpace.h"

#include <QRegularExpression>

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

using namespace std::chrono_literals;

/// Together about a minute.
constexpr std::array<Milliseconds, programlimits::triggers - 1> triggerPauses { 250ms, 450ms, 800ms, 1400ms, 2500ms,
    4500ms, 8s, 14s, 24s };
/// A program that has printed within this time may still be starting.
constexpr Milliseconds startupSilence = 15s;
constexpr Milliseconds longestStartup = 2min;
/// From the end of the trigger until a worker has begun its job.
constexpr Milliseconds jobPickupLimit = 35s;
/// A waiter may give up, and work without its lock.
constexpr Milliseconds programWaiterLimit = 15s;
constexpr Milliseconds triggeredWorkLimit = 2min;
/// Some keys are never released.
constexpr Milliseconds triggeredReleaseLimit = 30s;
constexpr Milliseconds triggeredRunTail = 1s;
/// From the work and its release until the program exits or takes another lock.
constexpr Milliseconds finishedRunLimit = 30s;

} // namespace

TriggerEnd triggerEndOf(const QString& command, int exitCode, const QStringList& output)
{
    constexpr int curlCannotConnect = 7;
    constexpr int wgetNetworkFailure = 4;
    constexpr int notExecutable = 126;
    constexpr int notFound = 127;
    static const QRegularExpression endsWithCurl(QStringLiteral(R"(\bcurl\s(?:'[^']*'|"[^"]*"|[^;|&\n'"])*+$)"));
    static const QRegularExpression refusal(
        QStringLiteral("connection refused|ECONNREFUSED|failed to connect"), QRegularExpression::CaseInsensitiveOption);

    if (exitCode == 0)
        return TriggerEnd::Succeeded;
    if (exitCode == notExecutable || exitCode == notFound)
        return TriggerEnd::Unusable;

    const bool isOneRequest = command.contains(endsWithCurl) && command.count(u"curl") == 1
        && command.count(u"://") <= 1 && !command.contains(u"-cli");
    if (exitCode == curlCannotConnect && isOneRequest)
        return TriggerEnd::Undelivered;

    const bool isRefused = exitCode == curlCannotConnect
        || (exitCode == wgetNetworkFailure && command.contains(u"wget")) || output.join(u' ').contains(refusal);
    return isRefused ? TriggerEnd::Unreachable : TriggerEnd::Failed;
}

ProgramPace::ProgramPace(ProgramPlan plan, SteadyTime start)
    : m_plan(std::move(plan))
    , m_start(start)
    , m_nextTriggerDelay(m_plan.triggerDelay * 9 / 10)
{
}

void ProgramPace::noteCommand(const ProgramStep& step, bool mayTryLock)
{
    m_connectedAt = m_connectedAt.value_or(step.sentAt());
    noteQueue(step);
    if (mayTryLock)
        noteEffect();

    const bool isAttempt = !step.isQueued && step.shape == m_plan.attempt;
    const bool blocks = step.isBlocking() && !m_plan.usualShapes.contains(step.shape);
    if (m_attemptedAt && (isAttempt || blocks))
        m_retriedAt = step.sentAt();
    else if (isAttempt)
        m_attemptedAt = step.sentAt();
}

void ProgramPace::noteQueue(const ProgramStep& step)
{
    if (step.name().contains("POP") || (m_queue && m_triggerEnd && step.names(*m_queue)))
        m_hasFetched = true;
    else if (step.name().endsWith("PUSH") && isTriggerRunning() && !m_hasEffect)
        m_queue = step.keys.value(0);
}

void ProgramPace::noteEffect() { m_hasEffect = m_hasEffect || m_triggerEnd != TriggerEnd::Unreachable; }

void ProgramPace::noteAcquisition(const ProgramKey& key, SteadyTime now)
{
    if (!m_holds.contains(key))
        m_holds.insert(key, { now });

    // The work may be printed before the lab has read the key.
    if (m_lastMatchAt > now)
        m_workedAt = m_workedAt.value_or(m_lastMatchAt);

    // A worker may take a lock of its own before it fetches its first job.
    const bool isJobQueued = m_queue && !m_hasFetched && m_triggerEnd;
    if (!isJobQueued)
        m_acquiredAt = m_acquiredAt.value_or(now);
}

void ProgramPace::noteRelease(const ProgramKey& key, SteadyTime now)
{
    if (m_holds.contains(key) && !std::exchange(m_holds[key].isReleased, true))
        m_releasedAt = now;
}

// Some libraries acquire with a default TTL, and replace it at once.
void ProgramPace::noteShortenedTtl(const ProgramKey& key, SteadyTime now)
{
    constexpr Milliseconds acquisitionTime = 100ms;
    if (isTriggerRunning() || m_workedAt || now - m_holds.value(key).since > acquisitionTime)
        noteRelease(key, now);
}

void ProgramPace::noteWork(SteadyTime now)
{
    noteEffect();
    m_lastMatchAt = now;
    if (!m_holds.isEmpty())
        m_workedAt = m_workedAt.value_or(now);
}

void ProgramPace::noteTriggerStart(SteadyTime now)
{
    if (m_tries++ > 0)
        m_nextTriggerDelay = std::chrono::floor<Milliseconds>(m_triggeredAt - m_start);
    m_triggeredAt = now;
    m_triggerEnd.reset();
    m_hasEffect = false;
    m_acquiredAt.reset();
    m_releasedAt.reset();
    m_workedAt.reset();
}

void ProgramPace::noteTriggerEnd(TriggerEnd end, SteadyTime now)
{
    m_triggerEnd = end;
    m_triggerEndedAt = now;
}

bool ProgramPace::hasTriggerFailed() const
{
    return m_triggerEnd == TriggerEnd::Undelivered
        || (m_triggerEnd && m_triggerEnd != TriggerEnd::Succeeded && !m_hasEffect);
}

bool ProgramPace::isAnswered() const
{
    // A trigger may time out while the program still waits for the lock.
    return m_plan.isSynchronous && m_triggerEnd && !hasTriggerFailed() && m_attemptedAt
        && m_retriedAt.value_or(*m_attemptedAt) <= m_triggerEndedAt;
}

std::optional<SteadyTime> ProgramPace::nextTrigger() const
{
    if (m_plan.hasTrigger && m_tries == 0)
        return m_start + m_plan.triggerDelay;
    if (!hasTriggerFailed() || m_tries >= programlimits::triggers || m_triggerEnd == TriggerEnd::Unusable)
        return std::nullopt;

    const SteadyTime due = m_triggerEndedAt + triggerPauses.at(size_t(m_tries) - 1);
    return m_tries + 1 == programlimits::triggers ? afterStartup(due) : due;
}

SteadyTime ProgramPace::afterStartup(SteadyTime earliest) const
{
    const SteadyTime quietAt = std::min(m_printedAt + startupSilence, m_start + longestStartup);
    return std::max({ earliest, quietAt, m_start + 2 * m_plan.startup });
}

SteadyTime ProgramPace::deadline() const
{
    if (!m_plan.hasTrigger)
        return endWithoutTrigger();
    if (isTriggerRunning())
        return endWithRunningTrigger();

    // A service that is refused a lock during its startup may never listen.
    if (nextTrigger())
        return m_attemptedAt ? *m_attemptedAt + programWaiterLimit + 2 * m_plan.startup : SteadyTime::max();
    return hasTriggerFailed() ? m_triggerEndedAt + triggeredRunTail : std::max(endAfterTrigger(), endOfAttempt());
}

SteadyTime ProgramPace::endWithoutTrigger() const
{
    if (!m_connectedAt)
        return m_start + m_plan.connection;
    const SteadyTime limit = std::max(*m_connectedAt + m_plan.runLimit + m_delay, endOfAttempt());

    // A daemon, or a script that leaves its connection open, has shown all that the first run needs.
    const bool isOpenEnded = !m_plan.duration && !m_plan.releasedKeys;
    const bool isComplete = m_workedAt && m_releasedAt && !awaitsRelease();
    return isOpenEnded && isComplete ? std::min(limit, std::max(*m_workedAt, *m_releasedAt) + finishedRunLimit) : limit;
}

SteadyTime ProgramPace::endOfAttempt() const
{
    if (!m_attemptedAt || isAnswered())
        return m_start;
    const bool mayGiveUp = m_plan.hasWork && (m_retriedAt || m_plan.exitsUnaided);
    return *m_attemptedAt + m_plan.needed + (mayGiveUp ? programWaiterLimit : 0ms);
}

SteadyTime ProgramPace::endWithRunningTrigger() const
{
    if (m_attemptedAt)
        return std::max(*m_attemptedAt, m_triggeredAt) + std::max(programWaiterLimit, m_plan.duration.value_or(0ms))
            + m_plan.needed;
    if (!m_acquiredAt || !m_plan.attempt.isEmpty())
        return afterStartup(m_triggeredAt + m_plan.connection);

    const SteadyTime latest = *m_acquiredAt + std::max(triggeredWorkLimit, m_plan.duration.value_or(0ms));
    const bool isBusy = awaitsRelease() || (m_plan.hasWork && !m_workedAt);
    return isBusy ? latest : std::min(latest, m_releasedAt.value_or(*m_acquiredAt) + programWaiterLimit);
}

SteadyTime ProgramPace::endAfterTrigger() const
{
    const std::optional<SteadyTime> reachedAt
        = !m_plan.attempt.isEmpty() ? m_attemptedAt : (m_plan.hasWork ? m_workedAt : m_acquiredAt);
    if (!reachedAt) {
        const SteadyTime end = afterStartup(m_triggerEndedAt + jobPickupLimit);
        return m_acquiredAt && awaitsRelease() ? std::max(end, *m_acquiredAt + triggeredWorkLimit) : end;
    }

    const SteadyTime from = std::max(*reachedAt, m_triggerEndedAt);
    if (m_plan.duration)
        return from + *m_plan.duration;
    const SteadyTime latest = from + triggeredReleaseLimit;
    return awaitsRelease() ? latest : std::clamp(m_releasedAt.value_or(from), from, latest) + triggeredRunTail;
}

// In the first run, a key that a request leaves behind beside a released lock is taken for a cache.
bool ProgramPace::awaitsRelease() const
{
    for (auto hold = m_holds.cbegin(); hold != m_holds.cend(); ++hold) {
        const bool isExpected = m_plan.releasedKeys
            ? m_plan.releasedKeys->contains(hold.key())
            : !m_releasedAt || hold->since > (m_triggerEnd ? m_triggerEndedAt : m_triggeredAt);
        if (isExpected && !hold->isReleased)
            return true;
    }
    return false;
}

} // namespace lockscope
