// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/scheduleverdict.h"

#include "lab/model/stresstext.h"
#include "lab/programs/keyschedule.h"
#include "lab/programs/otherlocks.h"
#include "lab/programs/programrejection.h"

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

using JudgedRole = SchedulePosition::Role;

/// The part of a run that follows its last release before `time`.
ProgramTrace traceSinceRelease(ProgramTrace trace, const ProgramKey& key, SteadyTime time)
{
    SteadyTime start = SteadyTime::min();
    for (const ProgramStep& step : std::as_const(trace.steps)) {
        if (step.sentAt() < time && step.releases(key))
            start = step.sentAt();
    }
    trace.steps.removeIf([start](const ProgramStep& step) { return step.sentAt() <= start; });
    trace.lines.removeIf([start](const ProgramLine& line) { return line.at <= start; });
    return trace;
}

/// The work of a later hold. Empty unless both undisturbed runs print it during that hold.
std::optional<ProgramWork> workOfLaterHold(const ProgramContext& context, const ProgramKey& key, int earlierHolds)
{
    QList<ProgramTrace> parts;
    for (const ProgramTrace* trace : { &context.first, &context.second }) {
        ProgramSteps acquisitions = trace->steps;
        acquisitions.removeIf([&key](const ProgramStep& step) { return !step.acquires(key); });
        if (acquisitions.size() <= earlierHolds)
            return std::nullopt;
        parts += traceSinceRelease(*trace, key, acquisitions.at(earlierHolds).sentAt());
    }
    const ProgramWork work(parts.constFirst(), parts.constLast(), key);
    return work.isKnown() && !work.followsRelease() ? std::optional(work) : std::nullopt;
}

/// Whether the write leaves the holder's name in the key, unlike one that stores a result.
bool keepsOwnerName(const ProgramStep& step, const ProgramHold& hold)
{
    const SnapshotKey* const written = step.stateAfter(hold.key);
    return !written || hasSameOwnerName(*written, hold.token());
}

/// The run that met the other holder just before the command that did the harm in `outcome`; null if there is none.
const ScheduleOutcome* directMeetingOf(
    const ScheduleOutcome& outcome, const QList<ScheduleOutcome>& outcomes, const ProgramKey& key)
{
    if (outcome.harm == outcome.met)
        return &outcome;
    const QByteArray verb = outcome.harmfulStep().verbOn(key);
    const auto found = std::ranges::find_if(outcomes, [&verb](const ScheduleOutcome& other) {
        return other.position.verb == verb && other.position.role != JudgedRole::Attempt;
    });
    return found == outcomes.end() ? nullptr : &*found;
}

/// The run's last command before it met the other holder, among those that left the key on the server.
const ProgramStep* lastStepOnOwnLock(const ScheduleOutcome& outcome, const ProgramKey& key)
{
    const ProgramStep* last = nullptr;
    for (qsizetype i = 0; i < outcome.met; ++i)
        last = outcome.trace.steps[i].stateAfter(key) ? &outcome.trace.steps[i] : last;
    return last;
}

} // namespace

void ScheduleVerdict::judgeFirstAttempt()
{
    const ProgramRefusal& refusal = *m_exclusion.refusal();
    if (!refusal.harm)
        return m_checks.pass(ProgramCheck::RefusedAttempt);

    const ProgramSteps& steps = m_exclusion.rival().steps;
    const auto indexOf = [&steps](const ProgramStep& step) {
        return std::ranges::find(steps, step.commands, &ProgramStep::commands) - steps.begin();
    };
    const ScheduleOutcome outcome { {}, m_exclusion.rival(), indexOf(refusal.attempt), indexOf(*refusal.harm) };
    const bool swapsDeadline = refusal.harm->stateBefore(m_key)->ttlMs < 0;
    if (isOnlyCleanedUp() || (!isLease() && refusal.harm->stateAfter(m_key)))
        m_checks.skip(ProgramCheck::RefusedAttempt,
            StressText::tr(
                "This key is a marker, such as a cooldown or an idempotency key, which any run may change."));
    else if (!swapsDeadline || !isLostSwap(outcome))
        judgeHarmOfRefusedRun(outcome);
}

SchedulePositions ScheduleVerdict::judge(const QList<ScheduleOutcome>& outcomes)
{
    SchedulePositions failed;
    for (const ScheduleOutcome& outcome : outcomes) {
        if (const std::optional<ProgramRejection> rejection = ProgramRejection::ofRival(outcome.trace, m_key)) {
            m_checks.block(checkOfRole(outcome.position.role),
                rejection->text(outcome.trace, m_context.sandbox.version(), m_context.secrets));
            continue;
        }

        // A command that does harm whenever it meets the other holder is blamed in its own run.
        const ScheduleOutcome* const direct = outcome.harm ? directMeetingOf(outcome, outcomes, m_key) : nullptr;
        const std::optional<ProgramStep>& usualHarm = m_exclusion.refusal()->harm;
        const bool isUsualHarm = outcome.harm && usualHarm && usualHarm->shape == outcome.harmfulStep().shape;
        const bool isBlamedElsewhere = direct != &outcome && (isUsualHarm || (direct && direct->harm == direct->met));
        bool hasFailed = false;
        if (!outcome.harm || isBlamedElsewhere)
            hasFailed = judgeWork(outcome);
        else if (outcome.position.role == JudgedRole::Attempt)
            hasFailed = judgeHarmOfAttempt(outcome);
        else
            hasFailed = judgeLateHarm(outcome, outcomes);
        if (hasFailed)
            failed.append(outcome.position);
    }
    return failed;
}

bool ScheduleVerdict::worksBetween(const ProgramTrace& trace, SteadyTime from, SteadyTime to) const
{
    if (m_exclusion.stopsWork())
        return m_work.appearsIn(trace, from, to);
    return std::ranges::any_of(trace.steps, [&](const ProgramStep& step) {
        const bool isWork = std::ranges::count(m_exclusion.refusal()->work, step.shape, &ProgramStep::shape) > 0;
        return isWork && step.hasWritten() && step.sentAt() > from && step.sentAt() < to;
    });
}

bool ScheduleVerdict::judgeWork(const ScheduleOutcome& outcome)
{
    const SchedulePosition& position = outcome.position;
    const ProgramCheck check = checkOfRole(position.role);
    if (position.role == JudgedRole::Attempt) {
        const std::optional<ProgramWork> work = position.earlierHolds > 0
            ? workOfLaterHold(m_context, m_key, position.earlierHolds)
            : (m_exclusion.stopsWork() ? std::optional(m_work) : std::nullopt);
        const ProgramTrace part = traceSinceRelease(outcome.trace, m_key, outcome.metStep().sentAt());
        const WorkSighting sighting = work ? work->afterRefusal(part, outcome.metStep()) : WorkSighting();
        if (sighting.kind == WorkSighting::Kind::Done)
            m_exclusion.convictOfWork(outcome.metStep(), sighting);
        else if (sighting.lacksExcuse())
            m_exclusion.skipUnprovenWork(check, sighting);
        return sighting.kind == WorkSighting::Kind::Done;
    }
    if (position.role == JudgedRole::Read)
        return false;

    const bool sharesName = m_exclusion.otherHolder().isNamedAfterHost() && !mayHoldTime(m_hold.token());
    if (position.role == JudgedRole::Renewal
        && worksBetween(outcome.trace, outcome.metStep().sentAt(), SteadyTime::max()))
        m_checks.remark(check, StressText::tr("The work continues after a failed renewal"),
            StressText::tr("A run whose renewal found another holder's lock went on with its work."),
            StressText::tr("Check the result of each renewal, and stop the work if the lock is lost."));
    else if (sharesName && !std::exchange(m_hasNotedHost, true))
        m_checks.remark(check, StressText::tr("Holders on one host share a token"),
            StressText::tr("Only the host name tells holders apart, so two instances on one host can change each "
                           "other's lock."),
            StressText::tr("Add a random part to the token for each acquisition."));
    else
        m_checks.pass(check);
    return false;
}

void ScheduleVerdict::excuse(ProgramCheck check, const ScheduleOutcome& outcome, const QString& explanation)
{
    const QString command = m_checks.commandsText({ outcome.harmfulStep() });
    const QString text = StressText::tr("The command [%1] changed %2 while another holder had it, so %3 is undecided.")
                             .arg(command, m_checks.keyText(), ProgramChecks::nameOf(check))
        + u' ' + explanation;
    if (isProgramsOwnKey(m_context.config, m_key))
        m_checks.block(check, text);
    else
        m_checks.skip(check, text);
}

bool ScheduleVerdict::isLostSwap(const ScheduleOutcome& outcome)
{
    const ProgramStep& swap = outcome.harmfulStep();
    ProgramSteps later = outcome.trace.steps.mid(*outcome.harm + 1);
    const auto retry = std::ranges::find(later, m_hold.attemptShape(), &ProgramStep::shape);
    const SteadyTime end = retry == later.end() ? SteadyTime::max() : retry->sentAt();
    const bool releases
        = std::any_of(later.begin(), retry, [this](const ProgramStep& step) { return step.releases(m_key); });
    if (!swap.isSwap || releases || worksBetween(outcome.trace, swap.sentAt(), end))
        return false;

    m_checks.remark(ProgramCheck::RefusedAttempt, StressText::tr("A run that loses a takeover overwrites the lock"),
        StressText::tr("The run stands down after its GETSET, but the holder's value is gone."),
        explainMistake(Mistake::TakeoverNotAtomic, {}).fix);
    return true;
}

bool ScheduleVerdict::judgeHarmOfAttempt(const ScheduleOutcome& outcome)
{
    constexpr ProgramCheck check = ProgramCheck::Exclusion;
    const ProgramStep& harm = outcome.harmfulStep();
    const std::optional<ProgramStep>& usualHarm = m_exclusion.refusal()->harm;
    const bool isStale = outcome.position.startsStale;
    if (usualHarm && usualHarm->shape == harm.shape && !isStale)
        return false;
    if (isStale && isLostSwap(outcome))
        return false;
    if (isStale ? harm.harmToHolder(m_key) == LockHarm::TtlChanged : !harm.followsRead)
        return judgeHarmOfRefusedRun(outcome);

    const WorkSighting sighting = m_work.after(outcome.trace, harm.sentAt());
    const bool mayBeCache = !isStale && outcome.position.earlierHolds == 0 && sighting.kind != WorkSighting::Kind::Done;
    if (mayBeCache || acquiresNewLock(outcome.trace, m_context.createdKeys)) {
        excuse(check, outcome, StressText::tr("Another lock may protect this command, or the key may be a cache."));
        return false;
    }

    const ProgramSteps earlier = outcome.trace.steps.mid(0, outcome.met);
    const auto read
        = std::find_if(earlier.rbegin(), earlier.rend(), [this](const auto& step) { return step.names(m_key); });
    if (read != earlier.rend())
        m_checks.noteCommands(programA,
            isStale ? StressText::tr("%1 finds the lock stale.") : StressText::tr("%1 finds the lock free."),
            { *read });
    m_checks.noteAcquisition(programB, m_hold.acquisition);
    m_checks.noteCommands(programA, StressText::tr("%1's command arrives."), { harm });
    if (sighting.kind == WorkSighting::Kind::Done)
        m_exclusion.notePrintedWork(programA, sighting);
    else
        m_checks.noteWait(harmText(harm.harmToHolder(m_key)).arg(checkClientName(programB)));
    m_checks.convict(check, isStale ? Mistake::TakeoverNotAtomic : Mistake::AcquisitionNotAtomic);
    return true;
}

// The other holder is no real process, so a run that examines the lock may rightly find it abandoned.
bool ScheduleVerdict::judgeHarmOfRefusedRun(const ScheduleOutcome& outcome)
{
    constexpr ProgramCheck check = ProgramCheck::RefusedAttempt;
    const ProgramStep& harm = outcome.harmfulStep();
    const ProgramSteps earlier = outcome.trace.steps.mid(outcome.met, *outcome.harm - outcome.met);
    const bool hasRead = std::ranges::any_of(earlier, [](const ProgramStep& step) {
        return (step.reply().startsWith('$') && !step.hasNilReply()) || (!step.keys.isEmpty() && !step.hasWriteCommand);
    });
    const bool takesOver = std::ranges::any_of(
        outcome.trace.steps.mid(outcome.met), [this](const ProgramStep& step) { return step.acquires(m_key); });

    const bool isUnconditional = harm.blindlyWritten.contains(m_key.name) && !hasRead;
    const bool isHoldersCode = m_hold.shapesOfRun.contains(harm.shape);
    const bool hasOutwaitedTtl = m_hold.ttl() && harm.sentAt() - outcome.metStep().sentAt() >= *m_hold.ttl();
    const bool mayBeRepair = harm.stateBefore(m_key)->ttlMs < 0 && hasRead;
    if (hasOutwaitedTtl || mayBeRepair || !(isUnconditional || (isHoldersCode && !takesOver))) {
        excuse(check, outcome, StressText::tr("The refused run may have found that holder dead."));
        return false;
    }

    m_checks.noteAcquisition(programA, m_hold.acquisition);
    m_checks.noteRefusal(programB, outcome.metStep());
    if (outcome.harm != outcome.met)
        m_checks.noteCommands(programB, StressText::tr("%1 sends further commands."), { harm });
    m_checks.noteWait(harmText(harm.harmToHolder(m_key)).arg(checkClientName(programA)));
    m_checks.convict(check, harm.releases(m_key) ? Mistake::ReleasesAfterRefusal : Mistake::AttemptHarmsHolder);
    return true;
}

bool ScheduleVerdict::isLease() const
{
    const auto renews = [this](const ProgramStep& step) {
        const SnapshotKey* const held = step.stateBefore(m_key);
        const bool setsFirstTtl = held && held->ttlMs < 0 && m_hold.ttl();
        return step.mayRenew.contains(m_key.name) && !setsFirstTtl && keepsOwnerName(step, m_longest)
            && (step.changes(m_key) || step.shape != m_hold.acquisition.shape);
    };
    return m_longest.isReleased() || std::ranges::count_if(m_longest.steps, renews) > 1;
}

// A quorum of other servers lets a refused run work, even if the key is a lock.
bool ScheduleVerdict::isOnlyCleanedUp() const
{
    const ProgramHold hold = ProgramHold::of(m_context.second, m_key);
    const auto encloses = [&hold](const ProgramHold& outer) {
        const bool isLock = (outer.hasCheckedRelease() || hasLockName(outer.key)) && !belongsToBroker(outer.key);
        return isLock && outer.acquisition.sentAt() < hold.acquisition.sentAt()
            && outer.releasedAt() > hold.releasedAt();
    };
    const bool mayGuardWork
        = m_context.config.work.isEmpty() || m_exclusion.stopsWork() || m_context.otherServers.areSeveral();
    return hold.hasOutlivedTtl && hold.isReleased()
        && (!mayGuardWork || std::ranges::any_of(releasedHoldsBeside(m_context.second, m_key), encloses));
}

bool ScheduleVerdict::isMarkerWrite(const SchedulePosition& write)
{
    const ProgramCheck check = checkOfRole(write.role);
    const bool isCleanup = isOnlyCleanedUp();
    if (!isCleanup && (isLease() || write.role == JudgedRole::Release))
        return false;

    // A response is printed after the last write of its request, wherever the work was done.
    ProgramTrace model = write.model;
    model.lines.removeIf([](const ProgramLine& line) { return line.isFromTrigger; });
    const bool hasOwner = keepsOwnerName(write.step(), m_hold)
        && (!hasSameOwnerName(m_hold.token(), m_twin.token()) || m_exclusion.otherHolder().isNamedAfterHost());
    const bool mayWorkLater = hasOwner && !m_hold.hasExited && !model.triggerEndedAt;
    if (!isCleanup && (mayWorkLater || worksBetween(model, write.step().sentAt(), SteadyTime::max())))
        return false;

    const QString text
        = StressText::tr("This key is a marker, such as a cooldown or an idempotency key, which any run may change.");
    if (hasOwner && !isCleanup)
        m_checks.remark(check, StressText::tr("A former holder can extend the key"), text,
            explainMistake(Mistake::UncheckedRenewal, {}).fix);
    else
        m_checks.skip(check, text);
    return true;
}

bool ScheduleVerdict::judgeLateHarm(const ScheduleOutcome& outcome, const QList<ScheduleOutcome>& outcomes)
{
    const ProgramStep& harm = outcome.harmfulStep();
    const ScheduleOutcome* const direct = directMeetingOf(outcome, outcomes, m_key);
    const bool isRelease = direct ? direct->position.role == JudgedRole::Release : harm.releases(m_key);
    const ProgramCheck check = isRelease ? ProgramCheck::LateRelease : ProgramCheck::LateRenewal;
    if (direct && isMarkerWrite(direct->position))
        return false;
    if (isNamedAfterPeriod(m_key.name, m_hold.ttl().value_or(Milliseconds(0)), QDateTime::currentDateTime())) {
        m_checks.skip(check, StressText::tr("The key is named after a period that ends before its TTL."));
        return false;
    }

    const bool mayStoreResult = direct && !isRelease && !isLease() && !keepsOwnerName(direct->position.step(), m_hold);
    if (outcome.hasReadClock || mayStoreResult) {
        excuse(check, outcome,
            mayStoreResult ? StressText::tr("The command may store a result, but work follows it.")
                           : StressText::tr("The result may depend on the time that the lab skipped."));
        return false;
    }

    convictOfLateHarm(check, outcome, outcomes);
    return true;
}

void ScheduleVerdict::convictOfLateHarm(
    ProgramCheck check, const ScheduleOutcome& outcome, const QList<ScheduleOutcome>& outcomes)
{
    const ProgramStep& harm = outcome.harmfulStep();
    const bool isRelease = check == ProgramCheck::LateRelease;
    const bool isDirect = outcome.harm == outcome.met;
    const ProgramStep* const previous = lastStepOnOwnLock(outcome, m_key);
    const bool sharesToken = previous && previous->stateAfter(m_key)->dump == harm.stateBefore(m_key)->dump;

    // A read is a comparison only if a run that reads the other holder's token omits the write.
    const auto omitsWrite = [&](const ScheduleOutcome& other) {
        return other.position.verb == previous->verbOn(m_key) && other.position.role == JudgedRole::Read && !other.harm;
    };
    const bool hasCompared
        = isDirect && previous && !previous->mayWrite(m_key) && std::ranges::any_of(outcomes, omitsWrite);

    m_checks.noteAcquisition(programA, m_hold.acquisition);
    if (hasCompared)
        m_checks.noteCommands(programA, StressText::tr("%1 reads the token."), { *previous });
    m_checks.noteFault(programA, StressText::tr("%1's next command on the lock is delayed."));
    m_checks.noteWait(
        m_hold.ttl() ? StressText::tr("The TTL elapses.") : StressText::tr("The lock's deadline passes."));
    m_checks.noteAcquisition(programB, m_hold.acquisition);
    if (!isDirect)
        m_checks.noteCommands(programA, StressText::tr("%1's command arrives."), { outcome.metStep() });
    m_checks.noteCommands(programA,
        isDirect ? StressText::tr("%1's command arrives.") : StressText::tr("%1 sends further commands."), { harm },
        isRelease ? CheckStep::Hold::Ends : CheckStep::Hold::Unchanged);
    m_checks.noteWait(harmText(harm.harmToHolder(m_key)).arg(checkClientName(programB)));

    const bool isBlind = harm.blindlyWritten.contains(m_key.name);
    if (!isDirect && !isBlind && !sharesToken && outcome.position.role == JudgedRole::Read)
        return m_checks.convict(check,
            { StressText::tr(
                  "The program accepts whatever token it finds in Redis, so it changes the next holder's lock."),
                StressText::tr("Keep the token that the acquisition wrote, and compare the lock with that token.") });

    const Mistake separate = isRelease ? Mistake::ReleaseNotAtomic : Mistake::RenewalNotAtomic;
    const Mistake unchecked = isRelease ? Mistake::UncheckedRelease : Mistake::UncheckedRenewal;
    if (sharesToken && !isBlind)
        m_checks.convict(check, Mistake::SharedToken);
    else
        m_checks.convict(check, hasCompared ? separate : unchecked, sharesToken);
}

} // namespace lockscope
