// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/keydaemonrun.h"

#include "lab/programs/missedruns.h"
#include "lab/programs/scheduleposition.h"

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

bool hasRenewal(const ProgramTrace& trace, const ProgramKey& key)
{
    return std::ranges::any_of(schedulePositionsOf({ trace }, key), [&key](const SchedulePosition& position) {
        const SnapshotKey* const held = position.step().stateBefore(key);
        return position.role == CommandRole::Renewal && (!held || held->ttlMs >= 0);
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
    if (!isCutShort || !m_isOwn || m_context.daemonRuns.contains(m_key))
        co_return;

    const MissableSchedule schedule = [this] { return record(*m_hold.ttl() / (m_hasWatchedWholeTtl ? 2 : 1)); };
    co_await repeatMissedRuns(*this, ProgramCheck::LateRelease, schedule);

    // A program may skip its release once the key is gone, so a lock that has expired needs an earlier signal.
    m_hasWatchedWholeTtl = isSignaledBeforeRenewal(longestRun(), m_key)
        && *longestRun().signaledAt >= longestHold().acquisition.sentAt() + cappedTtl(*m_hold.ttl());
    if (m_hasWatchedWholeTtl)
        co_await repeatMissedRuns(*this, ProgramCheck::LateRelease, schedule);
}

Task<QString> KeyDaemonRun::record(Milliseconds renewalTime)
{
    ProgramRun run(m_context, m_context.plan);
    run.endWithSignal(programlimits::shutdown);

    // One write may only restart a cooldown whose value is a time or a constant.
    int awaitedRenewals = hasSameOwnerName(m_hold.token(), m_twin.token()) ? 2 : 1;
    bool hasAcquired = false;
    const ProgramRun::StepTest releases = [&](const ProgramStep& step) {
        const bool setsLease = hasAcquired ? step.changes(m_key) : step.acquires(m_key);
        if (!setsLease || step.releases(m_key) || run.trace().signaledAt)
            return setsLease && step.releases(m_key);

        if (std::exchange(hasAcquired, true) && step.stateBefore(m_key)->ttlMs >= 0)
            --awaitedRenewals;

        // With a trigger, the duration begins no earlier than the hold.
        const SteadyTime start = m_context.plan.hasTrigger ? step.sentAt() : *run.trace().connectedAt;
        const std::optional<Milliseconds> duration = m_context.config.duration;
        const bool hasOvertime = awaitedRenewals > 0 && duration && !m_hasWatchedWholeTtl;
        run.continueUntil(hasOvertime ? start + *duration + m_context.budget.overtime : SteadyTime::min());
        run.endBy(awaitedRenewals > 0 ? step.sentAt() + cappedTtl(renewalTime) : SteadyTime::max());
        return false;
    };
    co_await run.finish(releases);

    if (!hasAcquired)
        co_return missedRunText(run.trace(), m_context.secrets);
    m_context.daemonRuns.insert(m_key, run.trace());
    co_return QString();
}

void KeyDaemonRun::describe(ProgramLock& lock) const
{
    const ProgramTrace run = longestRun();
    const ProgramHold hold = longestHold();
    const SteadyTime acquiredAt = hold.acquisition.sentAt();
    if (hold.isReleased())
        lock.held = std::chrono::ceil<Milliseconds>(hold.releasedAt() - acquiredAt);
    lock.isReleaseUnseen = !hold.isReleased() && (run.signaledAt || !hold.hasExited);
    lock.isRenewalUnseen = isSignaledBeforeRenewal(run, m_key) && !hasRenewal(m_context.second, m_key);

    const SteadyTime start = m_context.plan.hasTrigger ? acquiredAt : *run.connectedAt;
    if (lock.isRenewalUnseen && !m_hasWatchedWholeTtl)
        lock.neededDuration = std::chrono::ceil<std::chrono::seconds>(*m_hold.ttl())
            + std::chrono::floor<std::chrono::seconds>(acquiredAt - start);
}

} // namespace lockscope
