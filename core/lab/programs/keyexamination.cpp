// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/keyexamination.h"

#include "lab/model/stresstext.h"

#include <algorithm>

namespace lockscope {

namespace {

QString unrepeatedStepText()
{
    return StressText::tr("The program did not repeat the commands that this check needs.");
}

} // namespace

KeyExamination::KeyExamination(ProgramContext& context, const ProgramHold& hold, const ProgramHold& twin)
    : m_context(context)
    , m_hold(hold)
    , m_twin(twin)
    , m_key(hold.key)
    , m_hasOwner(hasOwner(hold, twin))
    , m_work(context.first, context.second, hold.key)
    , m_plan(planRuns())
    , m_checks(hold.key.name, hold.ttl())
    , m_exclusion(context, hold, twin, m_work, m_plan, m_checks)
{
}

ProgramPlan KeyExamination::planRuns() const
{
    // The pace counts from the arrival of the attempt, and the evidence from the moment that it is passed on.
    constexpr Milliseconds placementTime { 500 };
    const auto precedesAnswer = [this](const ProgramTrace& trace) {
        const ProgramHold hold = ProgramHold::of(trace, m_key);
        return hold.acquisition.sentAt() + hold.activeTime(m_twin) < trace.triggerEndedAt;
    };
    const auto active = std::max({ m_hold.activeTime(m_twin), m_twin.activeTime(m_hold), m_work.delay() });

    ProgramPlan plan = m_context.plan;
    plan.hasWork = m_work.isKnown();
    plan.attempt = m_hold.attemptShape();
    plan.usualShapes = m_hold.shapesOfRun;
    plan.needed = timeToProveSkipping(active) + placementTime;
    plan.exitsUnaided = m_hold.hasExited;
    plan.isSynchronous = m_work.precedesAnswer() && precedesAnswer(m_context.first) && precedesAnswer(m_context.second);
    return plan;
}

Task<> KeyExamination::run(QByteArrayList suspects)
{
    const auto wants = [&suspects](const char* name) { return suspects.isEmpty() || suspects.contains(name); };
    co_await m_exclusion.checkExclusion();
    if (!m_exclusion.isLock())
        co_return;

    judgeRefusedAttempt();
    if (wants("interrupted_acquire"))
        co_await checkCrash();

    const QList<qsizetype> writes = m_hold.ownWrites();
    for (const qsizetype write : writes) {
        const bool isWanted = wants(m_hold.isRelease(write) ? "late_release" : "late_renewal");
        if (m_hasOwner && isWanted)
            co_await checkLateWrite(write);
    }
    if (!m_hold.isReleased())
        m_checks.skip(ProgramCheck::LateRelease, StressText::tr("The program was not seen to release the lock."));
    else if (writes.isEmpty())
        m_checks.skip(
            ProgramCheck::LateRelease, StressText::tr("The lock has no TTL, so the lab cannot make it expire."));

    if (wants("acquire_error"))
        co_await checkOutages();

    // These two passes rest on a missing line.
    if (m_exclusion.stopsWork() && suspects.isEmpty()) {
        const bool isEarned = co_await m_exclusion.stillWorks();
        if (!isEarned) {
            m_checks.skip(ProgramCheck::Exclusion, KeyExclusion::exhaustedWorkText());
            m_checks.skip(ProgramCheck::AcquireError, KeyExclusion::exhaustedWorkText());
        }
    }
}

bool KeyExamination::isData() const
{
    return m_exclusion.refusal()
        && (m_exclusion.refusal()->isData
            || (!m_exclusion.isLock() && !m_exclusion.stopsWork() && m_hold.isReadAsData()));
}

std::optional<ProgramLock> KeyExamination::lock() const
{
    if (!m_exclusion.isLock())
        return std::nullopt;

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

    if (m_hold.isReleased())
        found.held = std::chrono::ceil<Milliseconds>(m_hold.steps.last().sentAt() - m_hold.acquisition.sentAt());
    found.isReleaseUnseen = !m_hold.isReleased() && !m_hold.hasExited;
    return found;
}

void KeyExamination::judgeRefusedAttempt()
{
    constexpr ProgramCheck check = ProgramCheck::RefusedAttempt;
    if (!m_exclusion.refusal()->harm)
        return m_checks.pass(check);
    if (!m_hasOwner || !m_exclusion.refusal()->isHarmProven)
        return m_checks.skip(check,
            StressText::tr(
                "A refused run changes the key, but it may be extending a cooldown or replacing a stale lock."));

    const ProgramStep& harm = *m_exclusion.refusal()->harm;
    m_checks.noteAcquisition(programA, m_hold.acquisition);
    m_checks.noteRefusal(programB, m_exclusion.refusal()->attempt);
    if (harm.shape != m_exclusion.refusal()->attempt.shape)
        m_checks.noteCommands(programB, StressText::tr("%1 sends further commands."), { harm });
    m_checks.noteWait(harmText(harm.harmTo(m_key)).arg(checkClientName(programA)));
    m_checks.convict(check, harm.releases(m_key) ? Mistake::ReleasesAfterRefusal : Mistake::AttemptHarmsHolder);
}

Task<> KeyExamination::checkCrash()
{
    const QString fix = explainMistake(Mistake::TtlSetSeparately, QString()).fix;
    if (!m_hold.ttl()) {
        m_checks.remark(ProgramCheck::Ttl,
            StressText::tr(
                "Redis never expires this key. After a crash, it blocks other runs unless the program replaces it."),
            fix);
        co_return;
    }
    if (m_hold.hasOutlivedTtl && m_twin.hasOutlivedTtl)
        m_checks.remark(ProgramCheck::Ttl,
            StressText::tr("The lock expired before the program released or renewed it."),
            StressText::tr("Raise the TTL, or renew the lock."));
    if (m_hold.token().ttlMs >= 0) {
        m_checks.pass(ProgramCheck::Ttl);
        co_return;
    }

    constexpr ProgramCheck check = ProgramCheck::InterruptedAcquire;
    co_await resetProgramServer(m_context);
    ProgramRun crashed(m_context, m_plan);
    const bool isHeld = co_await crashed.killWhenHolding(m_key, false);
    co_await m_context.sandbox.skipTime();
    ProgramRun successor(m_context, m_plan);
    co_await successor.finish();

    const ProgramSteps& steps = successor.trace().steps;
    const auto attempt = std::ranges::find_if(steps, [this](const ProgramStep& step) { return step.names(m_key); });
    const QByteArrayList names(1, m_key.name);
    const KeySnapshot left = co_await m_context.sandbox.read(m_key.database, names);
    if (!isHeld || attempt == steps.end()) {
        m_checks.skip(check, unrepeatedStepText());
    } else if (!left.hasKeyWithoutTtl() || !left.hasSameTokenAs(crashed.step().after)) {
        m_checks.pass(check);
    } else if (!successor.trace().hasFinished() || mayHoldTime(left.keys.first())) {
        m_checks.remark(check,
            StressText::tr("The TTL is set by a second command. A crash before it leaves a lock that only the program "
                           "can replace."),
            fix);
    } else {
        m_checks.noteAcquisition(programA, crashed.step());
        m_checks.noteFault(programA, StressText::tr("%1 is killed, and several TTLs have passed."));
        m_checks.noteRefusal(programB, *attempt);
        m_checks.convict(check, Mistake::TtlSetSeparately);
    }
}

// A reentrant lock is released by the last of several equal commands, so the commands are counted.
Task<bool> KeyExamination::runUpTo(ProgramRun& run, qsizetype write)
{
    const QByteArray shape = m_hold.steps[write].shape;
    auto predecessors
        = std::ranges::count(m_hold.steps.begin(), m_hold.steps.begin() + write, shape, &ProgramStep::shape);
    bool hasTtl = false;
    bool hasAcquired = false;
    for (;;) {
        const bool hasStep = co_await run.next();
        if (!hasStep)
            co_return false;
        const bool isAlike = hasAcquired && !run.step().isQueued && run.step().shape == shape;
        if (isAlike && predecessors <= 0 && hasTtl)
            co_return true;
        predecessors -= isAlike ? 1 : 0;

        co_await run.pass();
        hasAcquired = hasAcquired || run.step().acquires(m_key);
        if (const SnapshotKey* const state = run.step().stateAfter(m_key))
            hasTtl = state->ttlMs >= 0;
    }
}

// The former holder is killed, so that its ports and file locks do not stop the rival. Its command stays in the proxy.
Task<> KeyExamination::checkLateWrite(qsizetype write)
{
    const ProgramCheck check = m_hold.isRelease(write) ? ProgramCheck::LateRelease : ProgramCheck::LateRenewal;
    co_await resetProgramServer(m_context);
    ProgramRun former(m_context, m_plan);
    const bool isDelayed = co_await runUpTo(former, write);
    former.kill();
    if (!isDelayed) {
        m_checks.skip(check, unrepeatedStepText());
        co_return;
    }

    co_await m_context.sandbox.skipTime();
    ProgramRun rival(m_context, m_plan);
    const bool isHeld = co_await rival.killWhenHolding(m_key, true);
    if (!isHeld) {
        m_checks.skip(check, StressText::tr("No second run acquired the lock after it had expired."));
        co_return;
    }

    co_await m_context.trial.sleep(lateWriteDelay);
    const bool hasReadClock = co_await former.passAndWatchClock();
    judgeLateWrite(check, former, rival, hasReadClock);
}

void KeyExamination::judgeLateWrite(
    ProgramCheck check, const ProgramRun& former, const ProgramRun& rival, bool hasReadClock)
{
    const ProgramStep& late = former.step();
    const LockHarm harm = late.harmTo(m_key);
    if (harm == LockHarm::Unknown || late.reply().isEmpty() || late.reply().startsWith("-NOSCRIPT"))
        return m_checks.skip(
            check, StressText::tr("The delayed command did not run while the second run held the lock."));
    if (harm == LockHarm::None)
        return m_checks.pass(check);

    const ProgramHold first = ProgramHold::of(former.trace(), m_key);
    const ProgramHold second = ProgramHold::of(rival.trace(), m_key);
    const bool sharesToken = !late.blindlyWritten.contains(m_key.name) && first.token().dump == second.token().dump;
    const bool isConstant = first.token().dump == m_hold.token().dump && first.token().dump == m_twin.token().dump
        && !second.hasDerivedToken();
    const bool isObsoleteKey
        = isNamedAfterPeriod(m_key.name, m_hold.ttl().value_or(Milliseconds(0)), QDateTime::currentDateTime());
    if (hasReadClock || isObsoleteKey || (sharesToken && !isConstant))
        return m_checks.skip(check, StressText::tr("The result may depend on the time that the lab skipped."));

    const bool isRelease = check == ProgramCheck::LateRelease;
    const ProgramSteps& sent = former.trace().steps;
    const auto previous
        = std::find_if(sent.rbegin() + 1, sent.rend(), [this](const ProgramStep& step) { return step.names(m_key); });
    const bool hasCompared = previous->name().endsWith("GET");

    m_checks.noteAcquisition(programA, first.acquisition);
    if (hasCompared)
        m_checks.noteCommands(programA, StressText::tr("%1 reads the token."), { *previous });
    m_checks.noteFault(programA, StressText::tr("%1's next command on the lock is delayed."));
    m_checks.noteWait(StressText::tr("The TTL elapses."));
    m_checks.noteAcquisition(programB, second.acquisition);
    m_checks.noteCommands(programA, StressText::tr("%1's command arrives."), { late },
        isRelease ? CheckStep::Hold::Ends : CheckStep::Hold::Unchanged);
    m_checks.noteWait(harmText(harm).arg(checkClientName(programB)));

    const Mistake separate = isRelease ? Mistake::ReleaseNotAtomic : Mistake::RenewalNotAtomic;
    const Mistake unchecked = isRelease ? Mistake::UncheckedRelease : Mistake::UncheckedRenewal;
    m_checks.convict(check,
        sharesToken       ? Mistake::SharedToken
            : hasCompared ? separate
                          : unchecked,
        isConstant && !sharesToken);
}

// Clients report the two kinds of failure in different ways, and a program may handle only one.
Task<> KeyExamination::checkOutages()
{
    if (!m_exclusion.stopsWork() && !isRecognizableWork(m_exclusion.refusal()->work, m_hold, m_twin)) {
        m_checks.skip(ProgramCheck::AcquireError,
            m_work.isKnown()
                ? StressText::tr("A refusal was not seen to stop the work, so an error would prove nothing.")
                : StressText::tr("The protected work leaves no recognizable trace in Redis."));
        co_return;
    }

    const bool hasWorked = co_await checkOutage(StepProxy::Failure::LostCommand);
    if (!hasWorked)
        co_await checkOutage(StepProxy::Failure::ErrorReply);
}

// Other commands still pass, because the work may need them.
Task<bool> KeyExamination::checkOutage(StepProxy::Failure failure)
{
    co_await resetProgramServer(m_context);
    ProgramRun run(m_context, m_plan);
    std::optional<ProgramStep> attempt;
    qsizetype stepsBefore = 0;
    for (;;) {
        const bool hasStep = co_await run.next();
        if (!hasStep)
            break;
        const ProgramStep& step = run.step();
        if (!attempt && !step.isQueued && step.shape == m_hold.acquisition.shape) {
            attempt = step;
            stepsBefore = run.trace().steps.size();
        }

        const bool fails = attempt && !step.isQueued && (step.names(m_key) || step.name() == "PING");
        if (fails)
            run.fail(failure);
        else
            co_await run.pass();
    }

    if (!attempt) {
        m_checks.skip(ProgramCheck::AcquireError, unrepeatedStepText());
        co_return false;
    }
    ProgramTrace outage = run.trace();
    outage.steps.remove(0, stepsBefore);
    co_return judgeOutage(failure, *attempt, outage);
}

bool KeyExamination::judgeOutage(StepProxy::Failure failure, const ProgramStep& attempt, const ProgramTrace& outage)
{
    constexpr ProgramCheck check = ProgramCheck::AcquireError;
    const ProgramSteps work = isRecognizableWork(m_exclusion.refusal()->work, m_hold, m_twin)
        ? repetitionOf(m_exclusion.refusal()->work, m_twin, outage.steps)
        : ProgramSteps();
    const WorkSighting printed = m_exclusion.stopsWork() ? m_work.after(outage, attempt.sentAt()) : WorkSighting();
    const bool hasWorked = !work.isEmpty() || printed.kind == WorkSighting::Kind::Done;

    const auto isUsual = [this](const ProgramKey& key) { return m_context.createdKeys.contains(key); };
    if (!hasWorked && printed.kind == WorkSighting::Kind::Absent)
        m_checks.pass(check);
    else if (!hasWorked)
        m_exclusion.skipUnprovenWork(check, printed);
    else if (!std::ranges::all_of(outage.createdKeys(), isUsual))
        m_checks.skip(check, StressText::tr("After an error, the program may have acquired another lock instead."));
    else
        convictOfOutage(failure, attempt, work, printed);
    return hasWorked;
}

void KeyExamination::convictOfOutage(
    StepProxy::Failure failure, const ProgramStep& attempt, const ProgramSteps& work, const WorkSighting& printed)
{
    m_checks.noteFault(programA,
        failure == StepProxy::Failure::ErrorReply
            ? StressText::tr("The server starts replying to %1 with errors.")
            : StressText::tr("The server becomes unreachable for %1, so PING fails too."));
    m_checks.noteCommands(
        programA, StressText::tr("%1 tries to acquire the lock, and the command fails."), { attempt });
    if (printed.kind == WorkSighting::Kind::Done)
        m_exclusion.notePrintedWork(programA, printed);
    else
        m_checks.noteCommands(programA, StressText::tr("%1 makes the writes that otherwise only a holder makes."), work,
            CheckStep::Hold::Begins);

    // A key that refused runs change too is a debounce or a rate limit, which often opens on errors by design.
    const MistakeText text = explainMistake(Mistake::ErrorTakenForLock, {});
    if (m_hasOwner || !m_exclusion.refusal()->harm)
        m_checks.convict(ProgramCheck::AcquireError, Mistake::ErrorTakenForLock);
    else
        m_checks.remark(ProgramCheck::AcquireError, text.cause, text.fix);
}

} // namespace lockscope
