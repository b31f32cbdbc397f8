// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/keydaemonrun.h"

#include "lab/programs/missedruns.h"
#include "lab/programs/scheduleposition.h"

#include <algorithm>

namespace lockscope {

namespace {

bool hasRenewal(const ProgramTrace& trace, const ProgramKey& key)
{
    return std::ranges::any_of(schedulePositionsOf({ trace }, {}, key), [&key](const SchedulePosition& position) {
        const SnapshotKey* const held = position.step().stateBefore(key);
        return position.role == SchedulePosition::Role::Renewal && (!held || held->ttlMs >= 0);
    });
}

bool isSignaledBeforeRenewal(const ProgramTrace& trace, const ProgramKey& key)
{
    return trace.signaledAt && ProgramHold::of(trace, key).releasedAt() > *trace.signaledAt && !hasRenewal(trace, key);
}

} // namespace

Task<> KeyDaemonRun::observe()
{
    const bool isCutShort = !m_hold.isReleased() && !m_hold.hasExited && m_hold.ttl();
    if (!isCutShort || !isProgramsOwnKey(m_context.config, m_key))
        co_return;

    if (!m_context.daemonRuns.contains(m_key)) {
        co_await record(*m_hold.ttl());

        // A program may skip its release once the key is gone, so a lock that has expired needs an earlier signal.
        const ProgramTrace run = m_context.daemonRuns.value(m_key);
        m_hasWatchedWholeTtl
            = isSignaledBeforeRenewal(run, m_key) && *run.signaledAt >= hold().acquisition.sentAt() + *m_hold.ttl();
        if (m_hasWatchedWholeTtl)
            co_await record(*m_hold.ttl() / 2);
    }
    adoptRecordedRun();
}

Task<> KeyDaemonRun::record(Milliseconds renewalTime)
{
    const MissableSchedule schedule = [this, renewalTime] { return tryRun(renewalTime); };
    co_await repeatMissedRuns(m_checks, ProgramCheck::LateRelease, true, schedule);
    adoptRecordedRun();
}

void KeyDaemonRun::adoptRecordedRun()
{
    const auto trace = m_context.daemonRuns.constFind(m_key);
    if (trace != m_context.daemonRuns.cend())
        m_longerHold = ProgramHold::of(*trace, m_key);
}

Task<QString> KeyDaemonRun::tryRun(Milliseconds renewalTime)
{
    co_await resetProgramServer(m_context);
    ProgramRun run(m_context, m_context.plan);
    run.endWithSignal(programlimits::shutdown);

    // One write may only restart a cooldown whose value is a time or a constant.
    int awaitedRenewals = hasSameOwnerName(m_hold.token(), m_twin.token()) ? 2 : 1;
    bool hasAcquired = false;
    bool isReleased = false;
    while (!isReleased) {
        const bool hasStep = co_await run.next();
        if (!hasStep)
            break;
        co_await run.pass();

        const ProgramStep& step = run.step();
        const bool isFirstAcquisition = !hasAcquired && step.acquires(m_key);
        hasAcquired = hasAcquired || isFirstAcquisition;
        isReleased = hasAcquired && step.releases(m_key);
        const bool setsLease = isFirstAcquisition || (hasAcquired && step.changes(m_key));
        if (!setsLease || isReleased || run.trace().signaledAt)
            continue;

        if (!isFirstAcquisition && step.stateBefore(m_key)->ttlMs >= 0)
            --awaitedRenewals;
        if (awaitedRenewals > 0) {
            awaitRenewal(run, renewalTime);
        } else {
            run.continueUntil(SteadyTime::min());
            run.endBy(SteadyTime::max());
        }
    }

    if (isReleased)
        run.kill();
    if (!hasAcquired)
        co_return missedRunText(run.trace(), m_context.secrets);
    m_context.daemonRuns.insert(m_key, run.trace());
    co_return QString();
}

void KeyDaemonRun::awaitRenewal(ProgramRun& run, Milliseconds renewalTime) const
{
    run.endBy(run.step().sentAt() + renewalTime);
    if (m_hasWatchedWholeTtl)
        return;

    // With a trigger, the duration begins no earlier than the hold.
    if (const std::optional<Milliseconds> duration = m_context.config.duration) {
        const SteadyTime start = m_context.plan.hasTrigger ? run.step().sentAt() : *run.trace().connectedAt;
        run.continueUntil(start + *duration + m_context.budget.overtime);
    }
}

bool KeyDaemonRun::isReleaseUnseen() const
{
    return !hold().isReleased() && (m_context.daemonRuns.value(m_key).signaledAt || !hold().hasExited);
}

bool KeyDaemonRun::isRenewalUnseen() const
{
    return isSignaledBeforeRenewal(m_context.daemonRuns.value(m_key), m_key) && !hasRenewal(m_context.second, m_key);
}

std::optional<std::chrono::seconds> KeyDaemonRun::neededDuration() const
{
    if (!isRenewalUnseen() || m_hasWatchedWholeTtl)
        return std::nullopt;

    const SteadyTime acquiredAt = hold().acquisition.sentAt();
    const SteadyTime start = m_context.plan.hasTrigger ? acquiredAt : *m_context.daemonRuns.value(m_key).connectedAt;
    return std::chrono::ceil<std::chrono::seconds>(*m_hold.ttl())
        + std::chrono::floor<std::chrono::seconds>(acquiredAt - start);
}

} // namespace lockscope
