// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/keyschedule.h"

#include "lab/model/stresstext.h"
#include "lab/programs/missedruns.h"

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

using ScheduledRole = SchedulePosition::Role;

/// The other holder keeps its usual TTL if that is longer, because a renewal may depend on the TTL that it finds.
constexpr Milliseconds shortestOtherTtl { 5000 };
/// How much later than its model a run may act on what it has read.
constexpr Milliseconds delayedReadMargin { 1500 };
/// A run that has sent one command to the other holder this often only repeats itself.
constexpr int repeatsOfWaiter = 3;

/// How long a run that does not exit has to be watched, until it has sent its next write and has printed its work.
Milliseconds timeToFollow(const SchedulePosition& position, const ProgramKey& key)
{
    const ProgramTrace& model = position.model;
    const SteadyTime from = position.step().sentAt();
    const bool isWrite = position.step().mayWrite(key);
    const auto write = std::ranges::find_if(
        model.steps, [&](const ProgramStep& step) { return step.sentAt() >= from && step.mayWrite(key); });
    const auto work = std::ranges::find_if(
        model.lines, [from](const ProgramLine& line) { return line.at > from && line.matchesWork; });

    SteadyTime until = write == model.steps.end() ? from : write->sentAt();
    if (work != model.lines.end() && position.role != ScheduledRole::Release)
        until = std::max(until, work->at);
    return timeToProveSkipping(until - from) + (isWrite ? Milliseconds(0) : delayedReadMargin);
}

} // namespace

ProgramCheck checkOfRole(ScheduledRole role)
{
    if (role == ScheduledRole::Attempt)
        return ProgramCheck::Exclusion;
    return role == ScheduledRole::Release ? ProgramCheck::LateRelease : ProgramCheck::LateRenewal;
}

Task<SchedulePositions> KeySchedule::findPositions()
{
    ProgramTrace stale;
    Takeover takeover = Takeover::Missed;
    const bool mayLookStale = m_exclusion.otherHolder().mayLookStale(m_exclusion.rival());
    for (int tries = 0; mayLookStale && takeover == Takeover::Missed && tries < triesOfMissedRun; ++tries)
        takeover = co_await offerStale(m_twin.heldState(), false, stale);
    if (mayLookStale && takeover == Takeover::Missed && isProgramsOwnKey(m_context.config, m_key))
        m_checks.block(ProgramCheck::Exclusion,
            missedCheckText(m_checks, ProgramCheck::Exclusion, missedRunText(stale, m_context.secrets)));

    QList<ProgramTrace> models(1, m_context.second);
    models += m_context.first;
    if (m_context.daemonRuns.contains(m_key))
        models += m_context.daemonRuns.value(m_key);
    const SchedulePositions all
        = schedulePositionsOf(models, takeover == Takeover::Made ? stale : ProgramTrace(), m_key);

    SchedulePositions positions;
    std::optional<bool> canPass = takeover == Takeover::Made ? std::nullopt : std::optional(false);
    for (const SchedulePosition& position : all) {
        const SnapshotKey* const held = position.step().stateBefore(m_key);
        const bool isPermanent = position.role != ScheduledRole::Attempt && held && held->ttlMs < 0;
        const bool isFirstAttempt = !position.startsStale && position.earlierHolds == 0 && position.repeats == 0
            && position.step().shape == m_hold.attemptShape();
        const bool completesAcquisition = isPermanent && m_hold.ttl() && position.role != ScheduledRole::Release;
        if (isFirstAttempt || completesAcquisition)
            continue;

        if (isPermanent && !canPass.has_value())
            canPass = co_await passesFromLiveHolder(position);
        if (!isPermanent || *canPass)
            positions.append(position);
        else if (position.role != ScheduledRole::Read)
            m_checks.skip(checkOfRole(position.role),
                StressText::tr("The lock has no TTL, and no run was seen to take it over from a live holder."));
    }
    co_return positions;
}

// Only a write that the refused run did not make is due to the staleness.
Task<KeySchedule::Takeover> KeySchedule::offerStale(SnapshotKey lock, bool isAlive, ProgramTrace& trace)
{
    co_await resetProgramServer(m_context);
    co_await m_exclusion.otherHolder().placeStale(lock, isAlive);
    ProgramRun successor(m_context, m_plan);
    co_await successor.finish();
    trace = successor.trace();

    const auto takesOver = [this](const ProgramStep& step) {
        const auto isAlike
            = [&step](const ProgramStep& other) { return other.shape == step.shape && other.hasWritten(); };
        return step.names(m_key) && step.hasWritten() && std::ranges::none_of(m_exclusion.rival().steps, isAlike);
    };
    if (std::ranges::any_of(trace.steps, takesOver))
        co_return Takeover::Made;
    const auto meetsLock = [this](const ProgramStep& step) { return step.names(m_key); };
    co_return std::ranges::any_of(trace.steps, meetsLock) ? Takeover::Refused : Takeover::Missed;
}

// A program may replace only a holder that it finds dead, and such a holder sends no late command. So a holder waits
// here for its reply. If its port or a file lock keeps the successor from the lock, it is killed, and only the
// connection of that command remains.
Task<bool> KeySchedule::passesFromLiveHolder(SchedulePosition position)
{
    ProgramRun holder(m_context, m_plan);
    const bool isDelayed = co_await runUpTo(holder, position);
    holder.leavePort();

    const QByteArrayList names(1, m_key.name);
    const KeySnapshot held = co_await m_context.sandbox.read(m_key.database, names);
    if (!isDelayed || held.keys.isEmpty())
        co_return true;

    ProgramTrace successor;
    Takeover takeover = co_await offerStale(held.keys.constFirst(), false, successor);
    holder.kill();
    if (takeover == Takeover::Missed)
        takeover = co_await offerStale(held.keys.constFirst(), true, successor);
    co_return takeover != Takeover::Refused;
}

Task<QList<ScheduleOutcome>> KeySchedule::run(SchedulePositions positions)
{
    QList<ScheduleOutcome> outcomes;
    for (const SchedulePosition& position : std::as_const(positions)) {
        const MissableSchedule schedule = [this, &position, &outcomes] { return meet(position, outcomes); };
        const bool isOwn = isProgramsOwnKey(m_context.config, m_key);
        if (position.isRequired) {
            co_await repeatMissedRuns(m_checks, checkOfRole(position.role), isOwn, schedule);
            continue;
        }

        // A read, or a write that has met the other holder elsewhere, need not recur. One miss may be an accident.
        const QString miss = co_await schedule();
        if (!miss.isEmpty())
            co_await schedule();
    }
    co_return outcomes;
}

// The user's duration must not end the run before the position, and a signal must come while the run has the lock.
Task<bool> KeySchedule::runUpTo(ProgramRun& run, SchedulePosition position)
{
    co_await resetProgramServer(m_context);
    if (position.startsStale)
        co_await m_exclusion.otherHolder().placeStale(m_twin.heldState(), false);

    const auto isOnKey = [this](const ProgramStep& step) { return !step.isQueued && step.names(m_key); };
    const SteadyTime start = std::ranges::find_if(position.model.steps, isOnKey)->sentAt();
    const Milliseconds timeToReach = timeToProveSkipping(position.step().sentAt() - start);
    if (position.followsSignal())
        run.endWithSignal(timeToReach + programlimits::shutdown);

    int repeats = 0;
    bool hasBegun = false;
    for (;;) {
        const bool hasStep = co_await run.next();
        if (!hasStep)
            co_return false;
        const bool isSignaled = run.trace().signaledAt.has_value();
        const bool isAlike = isOnKey(run.step()) && run.step().verbOn(m_key) == position.verb
            && isSignaled == position.followsSignal();
        if (isAlike && repeats == position.repeats)
            co_return true;

        co_await run.pass();
        repeats += isAlike && !run.step().reply().startsWith("-NOSCRIPT") ? 1 : 0;
        if (!isOnKey(run.step()) || isSignaled || std::exchange(hasBegun, true))
            continue;
        if (position.followsSignal())
            run.endBy(steadyNow() + m_hold.ttl().value_or(programlimits::overtime) / 2);
        else
            run.continueUntil(steadyNow() + timeToReach);
    }
}

Task<QString> KeySchedule::meet(SchedulePosition position, QList<ScheduleOutcome>& outcomes)
{
    ProgramRun run(m_context, m_plan);
    const bool isReached = co_await runUpTo(run, position);
    if (!isReached) {
        const ProgramSteps missed(1, position.step());
        co_return StressText::tr("The command [%1] was not tested.").arg(m_checks.commandsText(missed)) + u' '
            + missedRunText(run.trace(), m_context.secrets);
    }

    if (position.role != ScheduledRole::Attempt)
        co_await m_context.sandbox.skipTime();
    co_await m_exclusion.otherHolder().place(OtherHolder::Meeting::Schedule, shortestOtherTtl);

    const SteadyTime end = steadyNow() + timeToFollow(position, m_key);
    run.continueUntil(end);
    if (!position.model.exitCode)
        run.endBy(end);

    ScheduleOutcome outcome;
    outcome.position = position;
    outcome.met = run.trace().steps.size();
    const bool isObserved = co_await follow(run, outcome);
    outcome.trace = run.trace();

    const ProgramSteps later = outcome.trace.steps.mid(outcome.met);
    const auto met = std::ranges::find_if(later, [this](const ProgramStep& step) { return step.names(m_key); });
    if (!isObserved || met == later.end())
        co_return StressText::tr("The command did not run while the other holder had the lock.");
    outcome.met += met - later.begin();
    outcomes.append(outcome);
    co_return QString();
}

Task<bool> KeySchedule::follow(ProgramRun& run, ScheduleOutcome& outcome)
{
    // A later hold may wait, give up, and work anyway. If the first hold outwaits the lab too, the report says so.
    const SchedulePosition& position = outcome.position;
    const bool isAttempt = position.role == ScheduledRole::Attempt;
    const bool isWorthWaiting = m_plan.hasWork && (m_exclusion.rival().hasFinished() || m_plan.duration);
    const bool mayGiveUp = isAttempt && position.earlierHolds > 0 && isWorthWaiting;

    QHash<QByteArray, int> sent;
    for (bool hasStep = true; hasStep;) {
        const ProgramStep& step = run.step();
        const bool isOnKey = step.names(m_key) && !step.isQueued && !step.isBlocking();
        if (!isOnKey || outcome.harm) {
            co_await run.pass();
        } else {
            co_await renewOtherHolder();
            outcome.hasReadClock = co_await run.passAndWatchClock();
            const LockHarm harm = step.reply().isEmpty() ? LockHarm::Unknown : step.harmToHolder(m_key);
            if (harm == LockHarm::Unknown)
                co_return false;
            if (harm != LockHarm::None)
                outcome.harm = run.trace().steps.size() - 1;
        }

        // What follows the harm matters only if it shows whether an attempt took the lock for its own.
        const bool isWaiting = isOnKey && ++sent[step.verbOn(m_key)] > repeatsOfWaiter && !mayGiveUp;
        if (isWaiting || (outcome.harm && !isAttempt)) {
            run.kill();
            break;
        }
        hasStep = co_await run.next();
    }
    co_return true;
}

Task<> KeySchedule::renewOtherHolder()
{
    const QByteArrayList names(1, m_key.name);
    const KeySnapshot held = co_await m_context.sandbox.read(m_key.database, names);
    if (held.keys.isEmpty() || held.longestTtl().value_or(Milliseconds::max()) < shortestOtherTtl / 2)
        co_await m_exclusion.otherHolder().place(OtherHolder::Meeting::Schedule, shortestOtherTtl);
}

} // namespace lockscope
