// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/keyexamination.h"

#include "lab/model/stresstext.h"
#include "lab/programs/missedruns.h"
#include "lab/programs/otherlocks.h"

#include <algorithm>
#include <ranges>

namespace lockscope {

ProgramPlan KeyExamination::planRuns(
    const ProgramContext& context, const ProgramHold& hold, const ProgramHold& twin, const ProgramWork& work)
{
    // The pace counts from the arrival of the attempt, and the evidence from the moment that it is passed on.
    constexpr Milliseconds placementTime { 500 };
    const auto precedesAnswer = [&](const ProgramTrace& trace) {
        const ProgramHold own = ProgramHold::of(trace, hold.key);
        return own.acquisition.sentAt() + own.activeTime(twin) < trace.triggerEndedAt;
    };
    const auto active = std::max({ hold.activeTime(twin), twin.activeTime(hold), work.delay() });

    ProgramPlan plan = context.plan;
    plan.hasWork = work.isKnown();
    plan.attempt = hold.attemptShape();
    plan.usualShapes = hold.shapesOfRun;
    plan.needed = timeToProveSkipping(active) + placementTime;
    plan.activeTime = active;
    plan.routine = HolderRoutine::of(context.first, context.second, hold.key, work);
    plan.routine.attempt = plan.attempt;
    plan.exitsUnaided = hold.hasExited;
    plan.isSynchronous = !plan.routine.takesQueuedJob && work.precedesAnswer() && precedesAnswer(context.first)
        && precedesAnswer(context.second);
    return plan;
}

Task<SchedulePositions> KeyExamination::run(QByteArrayList suspects, SchedulePositions positions)
{
    const auto isWanted = [&suspects](ProgramCheck check) {
        return suspects.isEmpty() || suspects.contains(ProgramChecks::nameOf(check).toLatin1());
    };
    co_await m_exclusion.checkExclusion();

    // Killed runs leave their locks on other servers, so a confirmation may no longer see what the key protects.
    const bool isKnownLock = !suspects.isEmpty() && m_context.otherServers.areSeen() && m_exclusion.refusal();
    if (!m_exclusion.isLock() && !isKnownLock)
        co_return SchedulePositions();

    co_await m_daemonRun.observe();
    ScheduleVerdict(*this, m_exclusion).judgeFirstAttempt();
    checkLease(longestRun(), false);
    if (m_hold.token().ttlMs < 0 && m_hold.getsTtl() && isWanted(ProgramCheck::InterruptedAcquire))
        co_await repeatMissedRuns(*this, ProgramCheck::InterruptedAcquire, [this] { return crashBeforeTtl(); });
    positions = co_await runSchedule(positions, !suspects.isEmpty());

    if (suspects.isEmpty() && m_hold.hasExited && m_exclusion.refusal()->hasWaited && !m_exclusion.refusal()->harm)
        co_await signalWaiter();

    if (suspects.isEmpty() && m_context.otherServers.areSeen()) {
        if (!co_await m_exclusion.isDecidedByPrivateServer()) {
            m_checks.skip(ProgramCheck::AcquireError, m_context.otherServers.obstacle());
            co_return positions;
        }
        m_context.otherServers.setMayHaveQuorum(m_key.name, false);
    }
    if (isWanted(ProgramCheck::AcquireError))
        co_await checkOutages(!suspects.isEmpty());

    // These two passes rest on a missing line.
    if (m_exclusion.stopsWork() && suspects.isEmpty())
        co_await m_exclusion.stillWorks();
    if (m_exclusion.hasRunOutOfWork()) {
        m_checks.skip(ProgramCheck::Exclusion, KeyExclusion::exhaustedWorkText());
        m_checks.skip(ProgramCheck::AcquireError, KeyExclusion::exhaustedWorkText());
    }
    co_return positions;
}

Task<SchedulePositions> KeyExamination::runSchedule(SchedulePositions positions, bool isConfirmation)
{
    if (!isConfirmation)
        positions = co_await m_schedule.findPositions();
    const QList<ScheduleOutcome> outcomes = co_await m_schedule.run(positions);
    positions = ScheduleVerdict(*this, m_exclusion).judge(outcomes + m_schedule.lapses());
    noteUnseenWrites();
    for (const QList<ProgramTrace> takeovers = m_schedule.takeovers(); const ProgramTrace& takeover : takeovers) {
        checkLease(takeover, takeover.start == LockStart::Stale);
        if (takeover.start == LockStart::Stale)
            checkLease(longestRun(), true);
    }
    noteEarlyDeadline();

    const ProgramRefusal& refusal = *m_exclusion.refusal();
    if (!refusal.hasTakenOver && (refusal.hasWaited || m_hold.hasExited || m_plan.isSynchronous))
        noteWaiter(m_exclusion.rival(), refusal.attempt);
    for (const ScheduleOutcome& outcome : outcomes) {
        const bool isAttempt = outcome.position.role == CommandRole::Attempt;
        if (isAttempt && !outcome.harm && (m_hold.hasExited || outcome.isWaiting))
            noteWaiter(outcome.trace, outcome.metStep());
    }
    co_return positions;
}

// The waiter's own limit is unknown, but it is rarely longer than the lease that it waits for.
void KeyExamination::noteWaiter(const ProgramTrace& run, const ProgramStep& attempt)
{
    const Milliseconds waited = std::chrono::ceil<Milliseconds>(run.endedAt - attempt.sentAt());
    const Milliseconds lease = std::min<Milliseconds>(m_hold.ttl().value_or(waited), lastingLease);
    if (!run.hasFinished() && !m_waiterDuration)
        m_waiterDuration = std::chrono::ceil<std::chrono::minutes>(waited + std::max(waited, lease));
}

// A waiter that sends the same deadline in each attempt gets a shorter lease the longer it waits.
void KeyExamination::noteEarlyDeadline()
{
    constexpr Milliseconds shortestWait { 1000 };
    const ProgramStep& first = m_exclusion.refusal()->attempt;
    const std::optional<SteadyTime> deadline = deadlineInValue({ 0, {}, {}, -1, -1, first.words() }, first.sentAt());
    const auto repeatsIt = [&first](const ProgramStep& step) { return step.words() == first.words(); };
    if (deadline && *deadline < first.sentAt() + std::chrono::days(1)
        && std::ranges::any_of(m_exclusion.rival().between(first.sentAt() + shortestWait).steps, repeatsIt))
        m_checks.remark(ProgramCheck::Ttl, StressText::tr("The wait shortens the lease"),
            StressText::tr("Each attempt of a waiter has the same deadline, which may pass during the work."),
            StressText::tr("Compute the deadline for each attempt, or set a relative TTL."));
}

void KeyExamination::noteUnseenWrites()
{
    if (lock().isRenewalUnseen)
        m_checks.skip(ProgramCheck::LateRenewal, StressText::tr("The program was not seen to renew the lock."));
    if (!longestHold().isReleased())
        m_checks.skip(ProgramCheck::LateRelease, StressText::tr("The program was not seen to release the lock."));
    else if (m_work.isUnprotected())
        m_checks.remark(ProgramCheck::Ttl, StressText::tr("The work is printed outside the hold"),
            StressText::tr("The lock may not cover the work, because the program acquires it after that line, or "
                           "releases it before that line."),
            StressText::tr(
                "Do all of the work during the hold, or match a line that is printed only during the hold."));
    else if (m_isOwn && writesBackAfterRelease())
        m_checks.remark(ProgramCheck::Ttl, StressText::tr("A write follows the release"),
            StressText::tr("The program reads a key during the hold, but writes that key only after the release."),
            StressText::tr("If the lock protects that key, send the write before the release."));
}

bool KeyExamination::writesBackAfterRelease() const
{
    QSet<ProgramKey> read;
    for (const ProgramStep& step : m_hold.steps) {
        if (step.hasWritten())
            read.remove(step.keys.value(0));
        else if (!step.keys.isEmpty() && !step.hasWriteCommand && !step.mayCompare && !step.names(m_key))
            read.insert(step.keys.first());
    }

    for (const ProgramSteps later = m_context.second.between(m_hold.releasedAt()).steps;
         const ProgramStep& step : later) {
        const auto isRead = [&read](const ProgramKey& key) { return read.contains(key); };
        if (step.isConditional && step.hasWritten())
            break; // it may take another lock
        if (step.hasWritten() && std::ranges::any_of(step.keys, isRead) && !m_exclusion.rival().find(step.shape))
            return true;
    }
    return false;
}

bool KeyExamination::showsProtectedWork() const
{
    return m_exclusion.isLock() && !m_exclusion.rival().isSilent()
        && (m_exclusion.refusal()->hasSkippedWork()
            || omitsHolderLine(m_context.first, m_context.second, m_key, m_exclusion.rival().lines));
}

bool KeyExamination::isData() const
{
    return m_exclusion.refusal()
        && (m_exclusion.refusal()->isData
            || (!m_exclusion.isLock() && !m_exclusion.stopsWork() && m_hold.isReadAsData()));
}

ProgramLock KeyExamination::lock() const
{
    ProgramLock found { m_key.name, m_key.database, {}, m_hold.ttl() };
    if (m_exclusion.refusal()->hasWaited)
        found.reason = StressText::tr("A run that is refused this key waits for it.");
    else if (m_exclusion.stopsWork())
        found.reason = StressText::tr("A run that is refused this key does not print the work.");
    else if (m_exclusion.refusal()->hasSkippedWork())
        found.reason = StressText::tr("A run that is refused this key skips the holder's writes.");
    else if (m_exclusion.refusal()->hasSkippedOwnWrite)
        found.reason = StressText::tr("Only a run that has created this key releases or renews it.");
    else if (m_exclusion.refusal()->isReleasedByToken)
        found.reason = StressText::tr("Each run releases this key with a unique token.");
    else
        found.reason = StressText::tr("Each run creates this key before its work, and releases it.");

    m_daemonRun.describe(found);
    found.waiterDuration = m_waiterDuration;
    return found;
}

// What became of the lock between the commands on it, in every hold.
void KeyExamination::checkLease(const ProgramTrace& run, bool hasDeadline)
{
    const ProgramSteps steps = run.stepsOn(m_key);
    bool lacksTtl = !m_hold.getsTtl();
    bool hasExpired = false;
    bool isOverdue = false;
    bool keepsOldTime = false;
    bool isOwn = run.start == LockStart::Free;
    std::optional<SteadyTime> deadline;
    for (qsizetype i = 0; i < steps.size(); ++i) {
        isOwn = isOwn || steps[i].storesValue(m_key);
        const SnapshotKey* const held = isOwn ? steps[i].stateAfter(m_key) : nullptr;
        lacksTtl = lacksTtl || (held && held->ttlMs < 0 && m_hold.token().ttlMs >= 0);
        if (!held || held->ttlMs < 0)
            continue;

        const ProgramStep* const next = i + 1 < steps.size() ? &steps[i + 1] : nullptr;
        const SteadyTime until = next ? next->sentAt() : run.endedAt;
        if (hasDeadline && steps[i].storesValue(m_key))
            deadline = deadlineInValue(*held, steps[i].sentAt());
        const bool renewsOnlyTtl = steps[i].changes(m_key) && !steps[i].storesValue(m_key)
            && !steps[i].setsFirstTtl(m_key) && !steps[i].shortens(m_key);
        keepsOldTime = keepsOldTime || (hasDeadline && renewsOnlyTtl && mayHoldTime(*held));
        isOverdue = isOverdue || (deadline && m_work.appearsIn(run, std::max(*deadline, steps[i].sentAt()), until));

        const bool mayHaveExpired = until >= steps[i].after.requestedAt + cappedTtl(Milliseconds(held->ttlMs - 1));
        const bool isUsedLater = next && !next->stateBefore(m_key) && next->shape != m_hold.attemptShape();
        const SteadyTime expiry = steps[i].after.receivedAt + cappedTtl(Milliseconds(held->ttlMs));
        hasExpired = hasExpired || (mayHaveExpired && (isUsedLater || m_work.appearsIn(run, expiry, until)));
    }

    if (lacksTtl)
        m_checks.remark(ProgramCheck::Ttl, StressText::tr("The lock has no TTL"),
            StressText::tr(
                "Redis never expires this key. After a crash, it blocks other runs unless the program replaces it."),
            explainMistake(Mistake::TtlSetSeparately, QString()).fix);
    else if (hasExpired)
        m_checks.remark(ProgramCheck::Ttl, StressText::tr("The work takes longer than the TTL"),
            StressText::tr("The lock expired before the program released or renewed it."),
            StressText::tr("Raise the TTL, or renew the lock."));
    else if (isOverdue)
        m_checks.remark(ProgramCheck::Ttl, StressText::tr("The work outlasts the deadline in the lock"),
            StressText::tr(
                "The program works after the time in the value has passed, when another run may take the lock over."),
            StressText::tr("Set a later deadline, or move it with each renewal."));
    else if (keepsOldTime && m_exclusion.otherHolder().signsOfLife().isEmpty())
        m_checks.remark(ProgramCheck::Ttl, StressText::tr("A renewed lock can look stale"),
            StressText::tr("Other runs judge the lock by the time in its value, but a renewal changes only the TTL."),
            StressText::tr("Update that time with each renewal, or rely on the TTL alone."));
    else if (m_hold.token().ttlMs >= 0)
        m_checks.pass(ProgramCheck::Ttl);
}

// The successor finds any time in the value in the past, and a waiter gets the time to outlast a whole TTL.
Task<QString> KeyExamination::crashBeforeTtl()
{
    ProgramRun crashed(m_context, m_plan);
    if (!co_await crashed.finish([this](const ProgramStep& step) { return step.acquires(m_key); }))
        co_return missedRunText(crashed.trace(), m_context.secrets);

    const SnapshotKey left = *crashed.step().stateAfter(m_key);
    const ProgramSandbox::ValueChange age = [](const QByteArray& value) { return withMovedTimes(value, longAgo); };
    const bool isAged = left.type == "string" && age(left.parts.value(0)) != left.parts.value(0);
    ProgramRun successor(m_context, m_plan);
    co_await successor.start();
    co_await m_context.sandbox.restore(left);
    if (isAged)
        co_await m_context.sandbox.changeValues(m_key, age);

    if (!co_await successor.runUpTo([this](const ProgramStep& step) { return step.names(m_key); }))
        co_return missedRunText(successor.trace(), m_context.secrets);
    if (m_hold.ttl() && (!m_plan.isSynchronous || m_exclusion.refusal()->hasWaited))
        successor.continueUntil(
            steadyNow() + std::min(timeToProveSkipping(cappedTtl(*m_hold.ttl())), m_context.budget.takeover));
    co_await successor.finish([this](const ProgramStep& step) { return step.changes(m_key); });
    judgeCrash(crashed.step(), successor.trace(), isAged);
    co_return QString();
}

// Many tokens contain a time only to be unique, and most waiters only repeat their attempt.
void KeyExamination::judgeCrash(const ProgramStep& acquisition, const ProgramTrace& successor, bool isAged)
{
    constexpr ProgramCheck check = ProgramCheck::InterruptedAcquire;
    const ProgramSteps steps = successor.stepsOn(m_key);
    const bool isChanged = steps.last().changes(m_key);
    const bool isRepaired = !isAged || steps.last().harmToHolder(m_key) == LockHarm::TtlChanged;
    if (isChanged && isRepaired && steps.last().sentAt() < steps.first().sentAt() + m_plan.needed)
        return m_checks.pass(check);

    // A waiter that does not rely on a stored time may judge by its own wait, which the lab cannot shorten.
    const auto names = steps | std::views::transform(&ProgramStep::name) | std::ranges::to<QSet<QByteArray>>();
    const bool readsOnlyValue = names.intersects({ "GET", "MGET" }) && !names.intersects({ "TTL", "PTTL" });
    const bool isWaiting = !successor.hasFinished();
    const bool hasUnmovedTime = mayHoldTime(*acquisition.stateAfter(m_key)) && !isAged;
    if (isChanged || hasUnmovedTime || (isWaiting && !(m_hold.ttl() && isAged && readsOnlyValue)))
        return m_checks.remark(check, StressText::tr("A crash during the acquisition leaves the lock without a TTL"),
            StressText::tr("The TTL is set by a second command. A crash before it leaves a lock that only the program "
                           "can replace."),
            explainMistake(Mistake::TtlSetSeparately, QString()).fix);
    if (isWaiting && successor.endedAt <= steps.first().sentAt() + cappedTtl(*m_hold.ttl()))
        return m_checks.block(check,
            StressText::tr("A crash left %1 without a TTL, and the next run was still waiting for it when the lab "
                           "ended that run. Set the key and its TTL in one command. If the program replaces such a "
                           "lock later, test it with a shorter TTL.")
                .arg(m_checks.keyText()));

    m_checks.noteAcquisition(programA, acquisition);
    m_checks.noteFault(programA, StressText::tr("%1 is killed, and several TTLs have passed."));
    m_checks.noteRefusal(programB, steps.first());
    m_checks.convict(check, Mistake::TtlSetSeparately);
}

// A handler of SIGTERM may release the lock although the run only waits for it.
Task<> KeyExamination::signalWaiter()
{
    constexpr Milliseconds handlerTime { 2000 };
    ProgramRun run(m_context, m_plan);
    run.endWithSignal(handlerTime);
    if (!co_await run.runUpTo([this](const ProgramStep& step) { return step.shape == m_hold.attemptShape(); }))
        co_return;

    co_await m_exclusion.otherHolder().place(OtherHolder::Meeting::Schedule, lastingLease);
    co_await run.pass();
    run.endBy(steadyNow());
    const bool hasHarmed = co_await run.finish([this](const ProgramStep& step) { return step.harms(m_key); });
    m_context.scheduledWrites[m_key].insert(run.trace().writesOn(m_key));
    if (hasHarmed)
        m_checks.block(ProgramCheck::RefusedAttempt,
            StressText::tr("A run that got SIGTERM while it waited for %1 changed the holder's lock. In the signal "
                           "handler, release the lock only if it has the run's token.")
                .arg(m_checks.keyText()));
}

Task<> KeyExamination::checkOutages(bool isConfirmation)
{
    if (!m_exclusion.stopsWork() && !isRecognizableWork(m_exclusion.refusal()->work, m_hold, m_twin)) {
        m_checks.skip(ProgramCheck::AcquireError,
            m_work.isKnown()
                ? StressText::tr("A refusal was not seen to stop the work, so an error would prove nothing.")
                : StressText::tr("The protected work leaves no recognizable trace in Redis."));
        co_return;
    }

    const bool isThorough = !isConfirmation && m_exclusion.stopsWork() && !m_context.otherServers.areSeen();
    for (const SchedulePositions outages = m_schedule.outages(isThorough); const SchedulePosition& outage : outages) {
        if (m_context.otherServers.areSeen() && !co_await m_exclusion.stillWorks()) {
            m_context.otherServers.setMayHaveQuorum(m_key.name, true);
            m_checks.skip(ProgramCheck::AcquireError, m_context.otherServers.obstacle());
            co_return;
        }

        const QList<ScheduleOutcome> outcomes = co_await m_schedule.run(SchedulePositions(1, outage));
        if (outcomes.isEmpty())
            continue;
        if (!outage.isRequired)
            judgeOutageOfTakeover(outcomes.first());
        else if (judgeOutage(outcomes.first()))
            break;
    }
}

void KeyExamination::judgeOutageOfTakeover(const ScheduleOutcome& outcome)
{
    if (const WorkSighting work = m_work.after(outcome.trace, outcome.failed.sentAt()); work.lacksExcuse())
        m_exclusion.noteUnprovenWork(ProgramCheck::AcquireError, work);
    else
        m_exclusion.noteSilence(ProgramCheck::AcquireError, outcome.trace);
}

bool KeyExamination::judgeOutage(const ScheduleOutcome& outcome)
{
    constexpr ProgramCheck check = ProgramCheck::AcquireError;
    const ProgramTrace& run = outcome.trace;
    const ProgramStep& attempt = outcome.failed;
    const int earlierHolds = outcome.position.earlierHolds;
    ProgramTrace outage = run.sinceRelease(m_key, attempt.sentAt());
    outage.steps = run.between(attempt.sentAt()).steps;
    const ProgramSteps work = earlierHolds == 0 && isRecognizableWork(m_exclusion.refusal()->work, m_hold, m_twin)
        ? repetitionOf(m_exclusion.refusal()->work, m_twin, outage.steps)
        : ProgramSteps();
    const ProgramWork lines = earlierHolds == 0
        ? m_work
        : ProgramWork::ofLaterHold(m_context.first, m_context.second, m_key, earlierHolds).value_or(m_work);
    const WorkSighting printed
        = m_exclusion.stopsWork() ? lines.unlessOwed(lines.after(outage, attempt.sentAt()), run) : WorkSighting();
    const bool isPrinted = printed.kind == WorkSighting::Kind::Done;
    if (work.isEmpty() && !isPrinted) {
        // A client without a timeout still awaits its reply, which shows nothing.
        const bool mayAwaitReply = outcome.position.outage == StepProxy::Failure::NoReply && !run.hasFinished();
        if (printed.kind != WorkSighting::Kind::Absent)
            m_exclusion.noteUnprovenWork(check, printed);
        if (!m_exclusion.noteSilence(check, run) && printed.kind == WorkSighting::Kind::Absent && !mayAwaitReply)
            m_checks.pass(check);
        return false;
    }

    // The printed work has already been compared with the locks that precede it.
    if (!isPrinted && acquiresNewLock(outage, m_context.createdKeys)) {
        m_checks.skip(check, StressText::tr("After an error, the program may have acquired another lock instead."));
        return true;
    }

    if (outcome.position.outage == StepProxy::Failure::ErrorReply)
        m_checks.noteFault(programA, StressText::tr("The server starts replying to %1 with errors."));
    else if (outcome.position.outage == StepProxy::Failure::NoReply)
        m_checks.noteFault(programA, StressText::tr("The server stops replying to %1."));
    else
        m_checks.noteFault(programA, StressText::tr("The server becomes unreachable for %1, so PING fails too."));
    m_checks.noteCommands(
        programA, StressText::tr("%1 tries to acquire the lock, and the command fails."), { attempt });
    if (isPrinted)
        m_checks.notePrintedWork(programA, m_context.secrets.shown(printed.line));
    else
        m_checks.noteCommands(programA, StressText::tr("%1 makes the writes that otherwise only a holder makes."), work,
            CheckStep::Hold::Begins);

    // A key that refused runs change too is a debounce or a rate limit, which often opens on errors by design.
    const MistakeText text = explainMistake(Mistake::ErrorTakenForLock, {});
    if (longestHold().isReleased() || !m_exclusion.refusal()->harm)
        m_checks.convict(check, Mistake::ErrorTakenForLock);
    else
        m_checks.remark(check, StressText::tr("The program continues after an error"), text.cause, text.fix);
    return true;
}

} // namespace lockscope
