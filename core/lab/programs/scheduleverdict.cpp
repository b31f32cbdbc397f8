// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/scheduleverdict.h"

#include "base/lookup.h"
#include "base/text/programtext.h"
#include "lab/model/stresstext.h"
#include "lab/programs/missedruns.h"
#include "lab/programs/otherlocks.h"
#include "lab/programs/programrejection.h"

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

/// Whether the refused run did all that the model does during the hold that follows the position.
bool repeatsHoldOfModel(const ScheduleOutcome& outcome, const ProgramKey& key)
{
    const SteadyTime start = outcome.position.step().sentAt();
    const ProgramTrace& model = outcome.position.model;
    const SteadyTime release = model.between(start).firstReleases().value(key, SteadyTime::max());
    const QSet<QString> activity = model.between(start, release).activityBeside(key);
    const ProgramTrace refused = outcome.trace.between(outcome.metStep().sentAt());
    const auto takesLock = [&key](const ProgramStep& step) {
        return step.acquires(key) || (step.harms(key) && step.harmToHolder(key) != LockHarm::TtlChanged);
    };
    const bool hasHold = std::ranges::any_of(model.steps.mid(outcome.position.index), takesLock);
    return hasHold && !activity.isEmpty() && refused.acquisitionsOf(key).isEmpty()
        && refused.activityBeside(key).contains(activity);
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
    return findWhere(outcomes, [&verb](const ScheduleOutcome& other) {
        return other.position.verb == verb && other.position.role != CommandRole::Attempt;
    });
}

/// The run's last command on the key before it met the other holder.
std::optional<ProgramStep> stepBeforeMeeting(const ScheduleOutcome& outcome, const ProgramKey& key)
{
    const ProgramSteps earlier = ProgramTrace { outcome.trace.steps.first(outcome.met) }.stepsOn(key);
    return earlier.isEmpty() ? std::nullopt : std::optional(earlier.last());
}

/// Whether the run read the token, and then omitted the renewal that follows in its model.
bool omitsRenewal(const ScheduleOutcome& outcome, const QList<ScheduleOutcome>& outcomes, const ProgramKey& key)
{
    const ProgramSteps usual = outcome.position.model.between(outcome.position.step().sentAt()).stepsOn(key);
    const auto isRenewal = [&](const ScheduleOutcome& other) {
        return other.position.role == CommandRole::Renewal && other.position.verb == usual.first().verbOn(key);
    };
    return outcome.metStep().readsValue() && !usual.isEmpty() && std::ranges::any_of(outcomes, isRenewal)
        && !std::ranges::contains(outcome.trace.steps.mid(outcome.met), usual.first().shape, &ProgramStep::shape);
}

/// A hash usually names a thread, which serves one request at a time.
bool reusesTokenInRequests(const ProgramTrace& run, const ProgramKey& key)
{
    const ProgramSteps holds = run.between(run.triggeredAt.value_or(SteadyTime::max())).acquisitionsOf(key);
    return holds.size() > 1 && holds[0].stateAfter(key)->type == "string"
        && holds[0].stateAfter(key)->dump == holds[1].stateAfter(key)->dump;
}

QString cleanupText() { return StressText::tr("The command may only clean up a key that has expired."); }

} // namespace

void ScheduleVerdict::judgeFirstAttempt()
{
    const ProgramRefusal& refusal = *m_exclusion.refusal();
    const ProgramTrace& rival = m_exclusion.rival();
    const auto indexIn = [](const ProgramTrace& trace, const ProgramStep& step) {
        return std::ranges::find(trace.steps, step.commands, &ProgramStep::commands) - trace.steps.begin();
    };
    const ProgramStep acquisition = ProgramHold::of(m_context.second, m_key).acquisition;
    ScheduleOutcome outcome { { m_context.second, indexIn(m_context.second, acquisition) }, rival,
        indexIn(rival, refusal.attempt) };
    if (!m_exclusion.stopsWork() && repeatsHoldOfModel(outcome, m_key))
        m_exclusion.noteRepeatedWork();
    if (!refusal.harm) {
        noteRejection(ProgramCheck::RefusedAttempt, outcome);
        if (!m_exclusion.noteSilence(ProgramCheck::RefusedAttempt, rival))
            m_checks.pass(ProgramCheck::RefusedAttempt);
        return;
    }

    // The other holder's TTL is longer than usual.
    const auto cutsLease = [this](const ProgramStep& step) {
        const Milliseconds usual = m_hold.ttl().value_or(Milliseconds(0));
        return step.releases(m_key) || (step.shortens(m_key) && step.stateAfter(m_key)->ttlMs < usual.count() / 2);
    };
    outcome.harm = indexIn(rival, *refusal.harm);
    if (!isLease() && std::ranges::none_of(rival.steps, cutsLease))
        noteMarker(ProgramCheck::RefusedAttempt, !hasSameOwnerName(m_hold.token(), m_twin.token()));
    else if (refusal.harm->stateBefore(m_key)->ttlMs >= 0 || !isLostSwap(outcome))
        judgeHarmOfRefusedRun(outcome);
}

SchedulePositions ScheduleVerdict::judge(const QList<ScheduleOutcome>& outcomes)
{
    SchedulePositions failed;
    for (const ScheduleOutcome& outcome : outcomes) {
        if (outcome.position.outage)
            continue;
        noteRejection(outcome.position.check(), outcome);
        if (outcome.sideEffect)
            excuse(outcome.position.check(), *outcome.sideEffect,
                StressText::tr(
                    "The command changed only a count in the lock, or a key that shows that its holder is alive."));

        // A command that does harm whenever it meets the other holder is blamed in its own run.
        const ScheduleOutcome* const direct = outcome.harm ? directMeetingOf(outcome, outcomes, m_key) : nullptr;
        const std::optional<ProgramStep>& usualHarm = m_exclusion.refusal()->harm;
        const bool isUsualHarm = outcome.harm && usualHarm && usualHarm->shape == outcome.harmfulStep().shape;
        const bool isBlamedElsewhere = direct != &outcome && (isUsualHarm || (direct && direct->harm == direct->met));
        const bool isBlamed = outcome.harm && !isBlamedElsewhere;
        const int convictions = m_checks.convictions();
        if (outcome.position.role == CommandRole::Attempt)
            isBlamed ? judgeHarmOfAttempt(outcome) : judgeWorkOfAttempt(outcome);
        else if (isBlamed)
            judgeLateHarm(outcome, outcomes);
        else if (outcome.position.role != CommandRole::Read || omitsRenewal(outcome, outcomes, m_key))
            judgeHarmlessWrite(outcome);
        else if (outcome.position.isGuard && m_exclusion.stopsWork()
            && m_work.appearsIn(outcome.trace, outcome.metStep().sentAt()))
            m_checks.remark(ProgramCheck::LateRenewal, StressText::tr("Another holder's lock passes for the run's own"),
                StressText::tr("A run stops its work if the lock is gone, but not if another holder has it."),
                StressText::tr("Compare the lock's value with the run's token."));
        if (m_checks.convictions() > convictions)
            failed.append(outcome.position);
    }

    // A renewal that harms the other holder is the more basic mistake, and one counterexample is enough.
    const auto isFailedRenewal = [](const LockCheck& check) {
        return check.result == CheckResult::Failed
            && QLatin1StringView(check.name) == ProgramChecks::nameOf(ProgramCheck::LateRenewal);
    };
    for (const ScheduleOutcome& outcome : outcomes) {
        const bool isOfHolder = outcome.position.role != CommandRole::Attempt;
        if (isOfHolder && std::ranges::none_of(m_checks.results(), isFailedRenewal) && judgeLostLease(outcome))
            failed.append(outcome.position);
    }
    return failed;
}

bool ScheduleVerdict::judgeLostLease(const ScheduleOutcome& outcome)
{
    constexpr ProgramCheck check = ProgramCheck::LateRenewal;
    const RunReaction& reaction = outcome.trace.reaction;
    if (reaction.kind == RunReaction::Kind::WorksOn)
        m_checks.block(check,
            StressText::tr("A run was not seen to stop its work after its renewal of %1 had failed, and the lease is "
                           "too long to wait for, so late_renewal is undecided.")
                    .arg(m_checks.keyText())
                + u' ' + durationAdviceText(std::chrono::ceil<std::chrono::minutes>(reaction.leaseLeft)));
    m_exclusion.noteSilence(check, outcome.trace);
    if (reaction.kind != RunReaction::Kind::OutlastsLease)
        return false;

    const bool isWork
        = reaction.write ? isRecognizableWork(m_exclusion.refusal()->work, m_hold, m_twin) : m_exclusion.stopsWork();
    const ProgramStep& renewal = outcome.position.outage ? outcome.failed : outcome.metStep();
    const ProgramKeys innerLocks = ProgramTrace { m_longest.steps }.createdKeys();
    if (isWork && !acquiresNewLock(outcome.trace.between(renewal.sentAt()), innerLocks)) {
        convictOfLateWork(outcome);
        return true;
    }

    QString reason = StressText::tr("A run went on after its lease on %1 had ended, but the lab cannot tell whether "
                                    "that work needs this lock, so late_renewal is undecided.")
                         .arg(m_checks.keyText());
    if (!isWork && !reaction.write)
        reason += u' '
            + StressText::tr("If \"%1\" shows the work, pass it to %2.")
                  .arg(m_context.secrets.shown(reaction.line),
                      textForProgram(QStringLiteral("--work"), StressText::tr("“Work”")));
    m_checks.block(check, reason);
    return false;
}

void ScheduleVerdict::convictOfLateWork(const ScheduleOutcome& outcome)
{
    const RunReaction& reaction = outcome.trace.reaction;
    m_checks.noteAcquisition(programA, m_hold.acquisition);
    if (outcome.position.outage)
        m_checks.noteFault(programA, StressText::tr("The server starts replying to %1 with errors."));
    else
        m_checks.noteWait(StressText::tr("The lab ends the lease on the server, as if the TTL had elapsed."));
    if (!outcome.position.outage && !outcome.position.decay)
        m_checks.noteAcquisition(programB, m_hold.acquisition);

    m_checks.noteCommands(programA, StressText::tr("%1 fails to renew the lock."),
        { outcome.position.outage ? outcome.failed : outcome.metStep() });
    m_checks.noteWait(StressText::tr("A's last confirmed lease ends, and A finishes the step that was under way."));
    if (reaction.write)
        m_checks.noteCommands(
            programA, StressText::tr("%1 makes the writes that otherwise only a holder makes."), { *reaction.write });
    else
        m_checks.notePrintedWork(programA, m_context.secrets.shown(reaction.line));
    m_checks.convict(ProgramCheck::LateRenewal, Mistake::RenewsLostLock,
        { StressText::tr("The work continues after a failed renewal, even when the last confirmed lease has ended."),
            StressText::tr("Note the time of each successful renewal, and stop the work before that lease ends.") });
}

// A script may report the other holder with an error of its own, and a client may fall back to another command.
void ScheduleVerdict::noteRejection(ProgramCheck check, const ScheduleOutcome& outcome)
{
    QList<ProgramRejection> rejections = itemsWhere(ProgramRejection::allOf(outcome.position.model),
        [&outcome](const ProgramRejection& usual) { return usual.step.shape == outcome.metStep().shape; });
    if (const ProgramStep last = outcome.trace.stepsOn(m_key).constLast(); isUnsupportedStep(last))
        rejections.append({ m_key, last });
    for (const ProgramRejection& rejection : std::as_const(rejections))
        m_checks.block(check, rejection.text(outcome.trace, m_context.sandbox.version(), m_context.secrets));
}

bool ScheduleVerdict::worksBetween(const ProgramTrace& trace, SteadyTime from, SteadyTime to) const
{
    if (m_exclusion.stopsWork())
        return m_work.appearsIn(trace, from, to);
    return std::ranges::any_of(trace.between(from, to).steps, [&](const ProgramStep& step) {
        return step.hasWritten() && std::ranges::contains(m_exclusion.refusal()->work, step.shape, &ProgramStep::shape);
    });
}

bool ScheduleVerdict::mayWorkAfter(const ProgramTrace& trace, SteadyTime time) const
{
    ProgramTrace held = longestRun().between(m_longest.acquisition.sentAt(), m_longest.releasedAt());
    if (m_exclusion.stopsWork())
        held.lines.clear();
    const QSet<QString> omitted = held.activityBeside(m_key) - m_exclusion.rival().activityBeside(m_key);
    return worksBetween(trace, time, SteadyTime::max())
        || trace.between(time).activityBeside(m_key).intersects(omitted);
}

void ScheduleVerdict::judgeWorkOfAttempt(const ScheduleOutcome& outcome)
{
    const int earlierHolds = outcome.position.earlierHolds;
    const std::optional<ProgramWork> work = earlierHolds > 0
        ? ProgramWork::ofLaterHold(m_context.first, m_context.second, m_key, earlierHolds)
        : (m_exclusion.stopsWork() ? std::optional(m_work) : std::nullopt);
    const ProgramTrace part = outcome.trace.sinceRelease(m_key, outcome.metStep().sentAt());
    const WorkSighting sighting
        = work ? work->unlessOwed(work->afterRefusal(part, outcome.metStep()), outcome.trace) : WorkSighting();
    if (sighting.kind == WorkSighting::Kind::Done)
        m_exclusion.convictOfWork(outcome.metStep(), sighting);
    else if (sighting.lacksExcuse())
        m_exclusion.noteUnprovenWork(ProgramCheck::Exclusion, sighting);
    else if (sighting.kind != WorkSighting::Kind::Absent || repeatsHoldOfModel(outcome, m_key))
        m_exclusion.noteRepeatedWork();
    if (work && !sighting.lacksExcuse())
        m_exclusion.noteSilence(ProgramCheck::Exclusion, outcome.trace);
}

// The other holder's token has a later time and another host name, which a real successor's may not have.
void ScheduleVerdict::judgeHarmlessWrite(const ScheduleOutcome& outcome)
{
    const ProgramCheck check = outcome.position.check();
    const bool hasTime = mayHoldTime(m_hold.token());

    // A successor's deadline is always later, but a refused run's may be the same.
    const bool mayMeetSameTime = m_hold.ttl() || !m_exclusion.refusal()->hasSkippedOwnWrite;
    const bool sharesToken = hasTime ? mayMeetSameTime && hasSameOwnerName(m_hold.token(), m_twin.token())
                                     : m_exclusion.otherHolder().isNamedAfterHost();
    if (sharesToken && !std::exchange(m_hasNotedToken, true))
        m_checks.remark(check, StressText::tr("Holders can share a token"),
            hasTime ? StressText::tr("Only a time tells holders apart, so two runs can write the same token.")
                    : StressText::tr("Only the host name tells holders apart, so two instances on one host can change "
                                     "each other's lock."),
            StressText::tr("Add a random part to the token for each acquisition."));
    else if (reusesTokenInRequests(m_context.second, m_key) && !std::exchange(m_hasNotedToken, true))
        m_checks.remark(check, StressText::tr("Holders can share a token"),
            StressText::tr(
                "The service writes the same token in each hold, so one request can change the lock of another."),
            StressText::tr("Add a random part to the token for each acquisition."));
    else
        m_checks.pass(check);
}

void ScheduleVerdict::excuse(ProgramCheck check, const ProgramStep& harm, const QString& explanation)
{
    const QString command = m_checks.commandsText({ harm });
    m_checks.block(check,
        StressText::tr("The command [%1] changed %2 while another holder had it, so %3 is undecided.")
                .arg(command, m_checks.keyText(), ProgramChecks::nameOf(check))
            + u' ' + explanation);
}

bool ScheduleVerdict::isLostSwap(const ScheduleOutcome& outcome)
{
    const ProgramStep& swap = outcome.harmfulStep();
    const ProgramTrace later = outcome.trace.between(swap.sentAt());
    const ProgramStep* const retry = later.find(m_hold.attemptShape());
    const SteadyTime end = retry ? retry->sentAt() : SteadyTime::max();
    const auto releases = [&](const ProgramStep& step) { return step.sentAt() < end && step.releases(m_key); };
    if (!swap.isSwap || std::ranges::any_of(later.steps, releases) || worksBetween(later, swap.sentAt(), end))
        return false;

    m_checks.remark(ProgramCheck::RefusedAttempt, StressText::tr("A run that loses a takeover overwrites the lock"),
        StressText::tr("The run stands down after its GETSET, but the holder's value is gone."),
        explainMistake(Mistake::TakeoverNotAtomic, {}).fix);
    return true;
}

void ScheduleVerdict::judgeHarmOfAttempt(const ScheduleOutcome& outcome)
{
    constexpr ProgramCheck check = ProgramCheck::Exclusion;
    const ProgramStep& harm = outcome.harmfulStep();
    const std::optional<ProgramStep>& usualHarm = m_exclusion.refusal()->harm;
    const LockStart start = outcome.position.model.start;
    const bool isStale = start == LockStart::Stale || start == LockStart::Expiring;
    if (start != LockStart::Free ? isLostSwap(outcome) : usualHarm && usualHarm->shape == harm.shape)
        return;
    if (!harm.followsRead && (start == LockStart::Free || harm.harmToHolder(m_key) == LockHarm::TtlChanged))
        return judgeHarmOfRefusedRun(outcome);

    const WorkSighting sighting = m_work.after(outcome.trace, harm.sentAt());
    const bool mayBeCache
        = start == LockStart::Free && outcome.position.earlierHolds == 0 && sighting.kind != WorkSighting::Kind::Done;
    if (mayBeCache || acquiresNewLock(outcome.trace, m_context.createdKeys))
        return excuse(check, harm, StressText::tr("Another lock may protect this command, or the key may be a cache."));

    if (const std::optional<ProgramStep> read = stepBeforeMeeting(outcome, m_key))
        m_checks.noteCommands(programA,
            isStale ? StressText::tr("%1 finds the lock stale.") : StressText::tr("%1 finds the lock free."),
            { *read });
    m_checks.noteAcquisition(programB, m_hold.acquisition);
    m_checks.noteCommands(programA, StressText::tr("%1's command arrives."), { harm });
    if (sighting.kind == WorkSighting::Kind::Done)
        m_checks.notePrintedWork(programA, m_context.secrets.shown(sighting.line));
    else
        m_checks.noteWait(harmText(harm.harmToHolder(m_key)).arg(checkClientName(programB)));
    m_checks.convict(check, isStale ? Mistake::TakeoverNotAtomic : Mistake::AcquisitionNotAtomic);
}

// The other holder is no real process, so a run that examines the lock may rightly find it abandoned.
void ScheduleVerdict::judgeHarmOfRefusedRun(const ScheduleOutcome& outcome)
{
    constexpr ProgramCheck check = ProgramCheck::RefusedAttempt;
    const ProgramStep& harm = outcome.harmfulStep();
    const ProgramSteps earlier = outcome.trace.steps.mid(outcome.met, *outcome.harm - outcome.met);
    const bool hasRead = std::ranges::any_of(earlier, [](const ProgramStep& step) {
        return (step.reply().startsWith('$') && !step.hasNilReply()) || (!step.keys.isEmpty() && !step.hasWriteCommand);
    });
    const bool takesOver = !outcome.trace.between(harm.sentAt()).acquisitionsOf(m_key).isEmpty();

    const bool isUnconditional = harm.blindlyWritten.contains(m_key) && !hasRead;
    const bool isHoldersCode = m_hold.shapesOfRun.contains(harm.shape);
    const bool hasOutwaitedTtl = m_hold.ttl() && harm.sentAt() - outcome.metStep().sentAt() >= cappedTtl(*m_hold.ttl());
    const bool mayBeRepair = harm.stateBefore(m_key)->ttlMs < 0 && hasRead;
    if (isOnlyCleanedUp())
        return excuse(check, harm, cleanupText());
    if (hasOutwaitedTtl || mayBeRepair || !(isUnconditional || (isHoldersCode && !takesOver)))
        return excuse(check, harm, StressText::tr("The refused run may have found that holder dead."));

    m_checks.noteAcquisition(programA, m_hold.acquisition);
    const bool isRefused = ProgramTrace { outcome.trace.steps.first(*outcome.harm + 1) }.find(m_hold.attemptShape());
    if (isRefused)
        m_checks.noteRefusal(programB, outcome.metStep());
    if (!isRefused || outcome.harm != outcome.met)
        m_checks.noteCommands(programB,
            isRefused ? StressText::tr("%1 sends further commands.") : StressText::tr("%1's command arrives."),
            { harm });
    m_checks.noteWait(harmText(harm.harmToHolder(m_key)).arg(checkClientName(programA)));
    const MistakeText early { StressText::tr(
                                  "The program changes another holder's lock before it tries to acquire it."),
        StressText::tr("Do not clean up locks, and let their TTL remove those of crashed holders.") };
    m_checks.convict(check, harm.releases(m_key) ? Mistake::ReleasesAfterRefusal : Mistake::AttemptHarmsHolder,
        isRefused ? MistakeText() : early);
}

bool ScheduleVerdict::isLease() const
{
    const auto renews = [this](const ProgramStep& step) {
        const SnapshotKey* const held = step.stateBefore(m_key);
        const bool setsFirstTtl = held && held->ttlMs < 0 && m_hold.ttl();
        return step.mayRenew.contains(m_key) && !setsFirstTtl && keepsOwnerName(step, m_longest)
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
    // A response is printed after the last write of its request, wherever the work was done.
    ProgramTrace model = write.model;
    model.lines.removeIf([](const ProgramLine& line) { return line.isFromTrigger; });
    const bool hasOwner = keepsOwnerName(write.step(), m_hold)
        && (!hasSameOwnerName(m_hold.token(), m_twin.token()) || m_exclusion.otherHolder().isNamedAfterHost());
    const bool mayWorkLater = hasOwner && !m_hold.hasExited && !model.triggerEndedAt;
    const SteadyTime writtenAt = write.step().sentAt();
    if (isLease() || write.role == CommandRole::Release || mayWorkLater
        || worksBetween(model, writtenAt, SteadyTime::max()))
        return false;

    noteMarker(write.check(), hasOwner || mayWorkAfter(model, writtenAt));
    return true;
}

void ScheduleVerdict::noteMarker(ProgramCheck check, bool mayBeLock)
{
    const QString text
        = StressText::tr("This key is a marker, such as a cooldown or an idempotency key, which any run may change.");
    if (mayBeLock || hasLockName(m_key))
        m_checks.remark(check, StressText::tr("Any run can change the key"), text,
            explainMistake(Mistake::UncheckedRenewal, {}).fix);
    else
        m_checks.skip(check, text);
}

void ScheduleVerdict::judgeLateHarm(const ScheduleOutcome& outcome, const QList<ScheduleOutcome>& outcomes)
{
    const ProgramStep& harm = outcome.harmfulStep();
    const ScheduleOutcome* const direct = directMeetingOf(outcome, outcomes, m_key);
    const bool isRelease = direct ? direct->position.role == CommandRole::Release : harm.releases(m_key);
    const ProgramCheck check = isRelease ? ProgramCheck::LateRelease : ProgramCheck::LateRenewal;
    if (direct && isMarkerWrite(direct->position))
        return;

    // A key that was released, or that had a shorter TTL at first, can pass to another holder within its period.
    const Milliseconds ttl = m_hold.ttl().value_or(Milliseconds(0));
    const bool lastsWholeTtl = outcome.position.step().stateBefore(m_key) && m_hold.heldState().ttlMs > ttl.count() / 2;
    if (lastsWholeTtl && isNamedAfterPeriod(m_key.name, ttl, QDateTime::currentDateTime()))
        m_checks.skip(check, StressText::tr("The key is named after a period that ends before its TTL."));
    else if (isOnlyCleanedUp())
        excuse(check, harm, cleanupText());
    else if (direct && !isRelease && !isLease() && !keepsOwnerName(direct->position.step(), m_hold))
        excuse(check, harm, StressText::tr("The command may store a result, but work follows it."));
    else if (outcome.position.keepsOtherKeys)
        excuse(check, harm,
            StressText::tr("The run still had a lock with a longer TTL, which protects the command only if every "
                           "holder takes it."));
    else if (harm.mayReadClock)
        excuse(check, harm, StressText::tr("The result may depend on the time that the lab skipped."));
    else
        convictOfLateHarm(check, outcome, outcomes);
}

void ScheduleVerdict::convictOfLateHarm(
    ProgramCheck check, const ScheduleOutcome& outcome, const QList<ScheduleOutcome>& outcomes)
{
    const ProgramStep& harm = outcome.harmfulStep();
    const bool isRelease = check == ProgramCheck::LateRelease;
    const bool isDirect = outcome.harm == outcome.met;
    const bool isRead = outcome.position.role == CommandRole::Read;
    const std::optional<ProgramStep> previous = stepBeforeMeeting(outcome, m_key);
    const bool sharesToken = std::ranges::any_of(outcome.trace.steps.first(outcome.met), [&](const ProgramStep& step) {
        return step.stateAfter(m_key) && step.stateAfter(m_key)->dump == harm.stateBefore(m_key)->dump;
    });

    // A read is a comparison only if a run that reads the other holder's token omits the write.
    const auto omitsWrite = [&](const ScheduleOutcome& other) {
        return other.position.verb == previous->verbOn(m_key) && other.position.role == CommandRole::Read && !other.harm
            && !other.position.decay;
    };
    const bool hasCompared
        = (isDirect || isRead) && previous && !previous->mayWrite(m_key) && std::ranges::any_of(outcomes, omitsWrite);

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

    const bool isBlind = harm.blindlyWritten.contains(m_key);
    const Mistake separate = isRelease ? Mistake::ReleaseNotAtomic : Mistake::RenewalNotAtomic;
    const Mistake unchecked = isRelease ? Mistake::UncheckedRelease : Mistake::UncheckedRenewal;
    const Mistake mistake = sharesToken && !isBlind ? Mistake::SharedToken : (hasCompared ? separate : unchecked);
    MistakeText text = explainMistake(mistake, {});
    if (!isDirect && !isBlind && !sharesToken && isRead && !hasCompared)
        text = { StressText::tr(
                     "The program accepts whatever token it finds in Redis, so it changes the next holder's lock."),
            StressText::tr("Keep the token that the acquisition wrote, and compare the lock with that token.") };
    else if (sharesToken && isBlind)
        text.fix += u' '
            + StressText::tr(
                "Every holder writes the same value, so also generate a unique, random token for each acquisition.");
    m_checks.convict(check, mistake, text);
}

} // namespace lockscope
