// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/keyexamination.h"

#include "lab/model/stresstext.h"
#include "lab/programs/keyschedule.h"
#include "lab/programs/missedruns.h"
#include "lab/programs/otherlocks.h"
#include "lab/programs/programadvice.h"
#include "lab/programs/programrejection.h"

#include <algorithm>

namespace lockscope {

namespace {

bool isWantedProgramCheck(const QByteArrayList& suspects, ProgramCheck check)
{
    return suspects.isEmpty() || suspects.contains(ProgramChecks::nameOf(check).toLatin1());
}

/// Whether the run reads the lock's value, but never the TTL that it would need to notice a crash in another way.
bool readsOnlyValue(const ProgramTrace& run, const ProgramKey& key)
{
    const auto sends = [&](const char* one, const char* other) {
        return std::ranges::any_of(run.steps,
            [&](const ProgramStep& step) { return step.names(key) && (step.name() == one || step.name() == other); });
    };
    return sends("GET", "MGET") && !sends("TTL", "PTTL");
}

} // namespace

KeyExamination::KeyExamination(ProgramContext& context, const ProgramHold& hold, const ProgramHold& twin)
    : m_context(context)
    , m_hold(hold)
    , m_twin(twin)
    , m_key(hold.key)
    , m_work(context.first, context.second, hold.key)
    , m_plan(planRuns())
    , m_checks(hold.key.name, hold.ttl())
    , m_shared { context, hold, twin, m_work, m_plan, m_checks }
    , m_exclusion(m_shared)
    , m_daemonRun(m_shared)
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

Task<> KeyExamination::run(QByteArrayList suspects, SchedulePositions positions)
{
    co_await m_exclusion.checkExclusion();
    noteSharedOwner();

    // Killed runs leave their locks on other servers, so a confirmation may no longer see what the key protects.
    const bool isKnownLock = !suspects.isEmpty() && m_context.otherServers.areSeen() && m_exclusion.refusal();
    if (!m_exclusion.isLock() && !isKnownLock)
        co_return;

    co_await m_daemonRun.observe();
    noteRejections();
    ScheduleVerdict verdict(m_shared, m_exclusion, m_daemonRun.hold());
    verdict.judgeFirstAttempt();
    if (isWantedProgramCheck(suspects, ProgramCheck::InterruptedAcquire))
        co_await checkCrash();
    co_await runSchedule(verdict, positions, !suspects.isEmpty());

    if (suspects.isEmpty() && m_context.otherServers.areSeen()) {
        const bool isPrivate = co_await m_exclusion.isDecidedByPrivateServer();
        if (!isPrivate) {
            m_checks.skip(ProgramCheck::AcquireError, m_context.otherServers.obstacle());
            co_return;
        }
        m_context.otherServers.setMayHaveQuorum(m_key.name, false);
    }
    if (isWantedProgramCheck(suspects, ProgramCheck::AcquireError))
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

Task<> KeyExamination::runSchedule(ScheduleVerdict& verdict, SchedulePositions positions, bool isConfirmation)
{
    KeySchedule schedule(m_shared, m_exclusion);
    if (!isConfirmation)
        positions = co_await schedule.findPositions();
    const QList<ScheduleOutcome> outcomes = co_await schedule.run(positions);
    m_failedPositions = verdict.judge(outcomes);
    noteUnseenWrites();

    const ProgramRefusal& refusal = *m_exclusion.refusal();
    if (!refusal.hasTakenOver && (refusal.hasWaited || m_hold.hasExited))
        noteWaiter(m_exclusion.rival(), refusal.attempt);
    for (const ScheduleOutcome& outcome : outcomes) {
        if (outcome.position.role == SchedulePosition::Role::Attempt && m_hold.hasExited && !outcome.harm)
            noteWaiter(outcome.trace, outcome.metStep());
    }
}

// The waiter's own limit is unknown, but it is rarely longer than the lease that it waits for.
void KeyExamination::noteWaiter(const ProgramTrace& run, const ProgramStep& attempt)
{
    const Milliseconds waited = std::chrono::ceil<Milliseconds>(run.endedAt - attempt.sentAt());
    const Milliseconds lease = std::min<Milliseconds>(m_hold.ttl().value_or(waited), lastingLease);
    if (!run.hasFinished() && !m_waiterDuration)
        m_waiterDuration = std::chrono::ceil<std::chrono::minutes>(waited + std::max(waited, lease));
}

void KeyExamination::noteUnseenWrites()
{
    if (m_daemonRun.isRenewalUnseen())
        m_checks.skip(ProgramCheck::LateRenewal, StressText::tr("The program was not seen to renew the lock."));
    if (!m_daemonRun.hold().isReleased())
        m_checks.skip(ProgramCheck::LateRelease, StressText::tr("The program was not seen to release the lock."));
    else if (m_work.isUnprotected())
        m_checks.remark(ProgramCheck::Ttl, StressText::tr("The work is printed after the release"),
            StressText::tr("The lock may not cover the work, because the program releases it before that line."),
            StressText::tr("Wait for the work before the release, or match a line that is printed during the hold."));
}

bool KeyExamination::showsProtectedWork() const
{
    return m_exclusion.isLock()
        && (m_exclusion.refusal()->hasSkippedWork()
            || omitsHolderLine(m_context.first, m_context.second, m_key, m_exclusion.rival().lines));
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

    const ProgramHold& hold = m_daemonRun.hold();
    if (hold.isReleased())
        found.held = std::chrono::ceil<Milliseconds>(hold.releasedAt() - hold.acquisition.sentAt());
    found.isReleaseUnseen = m_daemonRun.isReleaseUnseen();
    found.isRenewalUnseen = m_daemonRun.isRenewalUnseen();
    found.neededDuration = m_daemonRun.neededDuration();
    found.waiterDuration = m_waiterDuration;
    return found;
}

void KeyExamination::noteSharedOwner()
{
    if (!m_exclusion.mayShareOwner() || !isProgramsOwnKey(m_context.config, m_key))
        return;

    const QString advice = sharedOwnerText(m_key, m_context.config);
    if (m_checks.adviseIfUndecided(ProgramCheck::Exclusion, advice))
        m_ownerAdvice = advice;
}

void KeyExamination::noteRejections()
{
    const QString& server = m_context.sandbox.version();
    if (const std::optional<ProgramRejection> rejection = ProgramRejection::ofRival(m_exclusion.rival(), m_key))
        m_checks.block(ProgramCheck::RefusedAttempt, rejection->text(m_exclusion.rival(), server, m_context.secrets));

    const ProgramTrace longest = m_context.daemonRuns.value(m_key, m_context.first);
    const QList<ProgramRejection> rejections = ProgramRejection::allOf(longest);
    for (const ProgramRejection& rejection : rejections) {
        if (rejection.key != m_key || rejection.purpose == ProgramRejection::Purpose::Acquisition)
            continue;
        const bool isRenewal = rejection.purpose == ProgramRejection::Purpose::Renewal;
        m_checks.block(isRenewal ? ProgramCheck::LateRenewal : ProgramCheck::LateRelease,
            rejection.text(longest, server, m_context.secrets));
    }
}

Task<> KeyExamination::checkCrash()
{
    const QString fix = explainMistake(Mistake::TtlSetSeparately, QString()).fix;
    const bool getsTtlAtRelease = m_hold.isReleasedByNewExpiry && m_hold.steps.last().stateAfter(m_key)->ttlMs >= 0;
    if (!m_hold.ttl() && !getsTtlAtRelease) {
        m_checks.remark(ProgramCheck::Ttl, StressText::tr("The lock has no TTL"),
            StressText::tr(
                "Redis never expires this key. After a crash, it blocks other runs unless the program replaces it."),
            fix);
        co_return;
    }
    if (m_hold.hasOutlivedTtl && m_twin.hasOutlivedTtl)
        m_checks.remark(ProgramCheck::Ttl, StressText::tr("The work takes longer than the TTL"),
            StressText::tr("The lock expired before the program released or renewed it."),
            StressText::tr("Raise the TTL, or renew the lock."));
    if (m_hold.token().ttlMs >= 0) {
        m_checks.pass(ProgramCheck::Ttl);
        co_return;
    }

    const MissableSchedule schedule = [this] { return crashBeforeTtl(); };
    co_await repeatMissedRuns(
        m_checks, ProgramCheck::InterruptedAcquire, isProgramsOwnKey(m_context.config, m_key), schedule);
}

Task<QString> KeyExamination::crashBeforeTtl()
{
    constexpr ProgramCheck check = ProgramCheck::InterruptedAcquire;
    co_await resetProgramServer(m_context);
    ProgramRun crashed(m_context, m_plan);
    const bool isHeld = co_await crashed.killWhenHolding(m_key);
    if (!isHeld)
        co_return missedRunText(crashed.trace(), m_context.secrets);

    co_await m_context.sandbox.skipTime();
    ProgramRun successor(m_context, m_plan);
    co_await successor.finish();

    const ProgramSteps& steps = successor.trace().steps;
    const auto attempt = std::ranges::find_if(steps, [this](const ProgramStep& step) { return step.names(m_key); });
    const QByteArrayList names(1, m_key.name);
    const KeySnapshot left = co_await m_context.sandbox.read(m_key.database, names);
    if (attempt == steps.end()) {
        if (!isLockedOut(successor.trace(), m_context.first, m_key))
            co_return missedRunText(successor.trace(), m_context.secrets);
        m_checks.skip(check, StressText::tr("The program did not repeat the commands that this check needs."));
        co_return QString();
    }
    if (!left.hasKeyWithoutTtl() || !left.hasSameTokenAs(crashed.step().after)) {
        m_checks.pass(check);
        co_return QString();
    }

    // A lock that gets its first TTL at the release has no lease that a waiter could outlast.
    const bool isWaiting = !successor.trace().hasFinished();
    Takeover takeover = Takeover::Never;
    if (isWaiting && !m_hold.ttl())
        takeover = Takeover::Possible;
    else if (isWaiting || mayHoldTime(left.keys.first()))
        takeover = co_await provokeTakeover(left.keys.first(), isWaiting);

    if (takeover == Takeover::Missed)
        co_return StressText::tr("The last run did not reach the lock.");
    judgeTakeover(takeover, crashed.step(), *attempt);
    co_return QString();
}

// Many tokens contain a time only to be unique, and most waiters only repeat their attempt.
Task<KeyExamination::Takeover> KeyExamination::provokeTakeover(SnapshotKey left, bool isPatient)
{
    const QByteArray aged = withMovedTimes(left.parts.value(0), longAgo);
    const bool canBeAged = left.type == "string" && aged != left.parts.value(0);
    if (mayHoldTime(left) && !canBeAged)
        co_return Takeover::Possible;

    co_await m_context.sandbox.skipTime();
    const ProgramSandbox::ValueChange age = [&aged](const QByteArray&) { return aged; };
    if (canBeAged)
        co_await m_context.sandbox.changeValues(m_key, age);

    const Milliseconds ttl = m_hold.ttl().value_or(Milliseconds(0));
    ProgramRun successor(m_context, m_plan);
    std::optional<SteadyTime> triedAt;
    for (;;) {
        const bool hasStep = co_await successor.next();
        if (!hasStep)
            break;
        co_await successor.pass();
        if (successor.step().changes(m_key)) {
            successor.kill();
            co_return Takeover::Possible;
        }

        if (triedAt || !successor.step().names(m_key))
            continue;
        triedAt = successor.step().sentAt();
        if (isPatient)
            successor.continueUntil(*triedAt + std::min(timeToProveSkipping(ttl), m_context.budget.takeover));
    }

    if (!triedAt)
        co_return Takeover::Missed;
    if (successor.trace().hasFinished())
        co_return Takeover::Never;

    // A waiter that does not rely on a stored time may judge by its own wait, which the lab cannot shorten.
    if (!canBeAged || !readsOnlyValue(successor.trace(), m_key))
        co_return Takeover::Possible;

    const bool hasHadTime = successor.trace().endedAt > *triedAt + ttl;
    co_return hasHadTime ? Takeover::Never : Takeover::StillWaiting;
}

void KeyExamination::judgeTakeover(Takeover takeover, const ProgramStep& acquisition, const ProgramStep& refusal)
{
    constexpr ProgramCheck check = ProgramCheck::InterruptedAcquire;
    if (takeover == Takeover::Possible)
        return m_checks.remark(check, StressText::tr("A crash during the acquisition leaves the lock without a TTL"),
            StressText::tr("The TTL is set by a second command. A crash before it leaves a lock that only the program "
                           "can replace."),
            explainMistake(Mistake::TtlSetSeparately, QString()).fix);
    if (takeover == Takeover::StillWaiting)
        return m_checks.block(check,
            StressText::tr("A crash left %1 without a TTL, and the next run was still waiting for it when the lab "
                           "ended that run. Set the key and its TTL in one command. If the program replaces such a "
                           "lock later, test it with a shorter TTL.")
                .arg(m_checks.keyText()));

    m_checks.noteAcquisition(programA, acquisition);
    m_checks.noteFault(programA, StressText::tr("%1 is killed, and several TTLs have passed."));
    m_checks.noteRefusal(programB, refusal);
    m_checks.convict(check, Mistake::TtlSetSeparately);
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

    bool hasWorked = false;
    StepProxy::Failure failure = StepProxy::Failure::LostCommand;
    const bool isRequired = isProgramsOwnKey(m_context.config, m_key);
    const MissableSchedule schedule = [this, &failure, &hasWorked] { return checkOutage(failure, hasWorked); };
    for (int outage = 0; outage < 2 && !hasWorked; ++outage) {
        failure = outage == 0 ? StepProxy::Failure::LostCommand : StepProxy::Failure::ErrorReply;

        bool areOthersFree = true;
        if (m_context.otherServers.areSeen())
            areOthersFree = co_await m_exclusion.areOtherServersFree();
        if (!areOthersFree) {
            m_context.otherServers.setMayHaveQuorum(m_key.name, true);
            m_checks.skip(ProgramCheck::AcquireError, m_context.otherServers.obstacle());
            co_return;
        }

        co_await repeatMissedRuns(m_checks, ProgramCheck::AcquireError, isRequired, schedule);
    }
}

// Other commands still pass, because the work may need them.
Task<QString> KeyExamination::checkOutage(StepProxy::Failure failure, bool& hasWorked)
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

    if (!attempt)
        co_return missedRunText(run.trace(), m_context.secrets);
    ProgramTrace outage = run.trace();
    outage.steps.remove(0, stepsBefore);
    hasWorked = judgeOutage(failure, *attempt, outage);
    co_return QString();
}

bool KeyExamination::judgeOutage(StepProxy::Failure failure, const ProgramStep& attempt, const ProgramTrace& outage)
{
    constexpr ProgramCheck check = ProgramCheck::AcquireError;
    const ProgramSteps work = isRecognizableWork(m_exclusion.refusal()->work, m_hold, m_twin)
        ? repetitionOf(m_exclusion.refusal()->work, m_twin, outage.steps)
        : ProgramSteps();
    const WorkSighting printed = m_exclusion.stopsWork() ? m_work.after(outage, attempt.sentAt()) : WorkSighting();
    const bool hasWorked = !work.isEmpty() || printed.kind == WorkSighting::Kind::Done;

    // The printed work has already been compared with the locks that precede it.
    const bool hasSpareLock
        = printed.kind != WorkSighting::Kind::Done && acquiresNewLock(outage, m_context.createdKeys);
    if (!hasWorked && printed.kind == WorkSighting::Kind::Absent)
        m_checks.pass(check);
    else if (!hasWorked)
        m_exclusion.skipUnprovenWork(check, printed);
    else if (hasSpareLock)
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
    if (m_daemonRun.hold().isReleased() || !m_exclusion.refusal()->harm)
        m_checks.convict(ProgramCheck::AcquireError, Mistake::ErrorTakenForLock);
    else
        m_checks.remark(
            ProgramCheck::AcquireError, StressText::tr("The program continues after an error"), text.cause, text.fix);
}

} // namespace lockscope
