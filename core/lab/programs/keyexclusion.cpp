// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/keyexclusion.h"

#include "base/lookup.h"
#include "base/text/programtext.h"
#include "lab/model/stresstext.h"
#include "lab/programs/missedruns.h"
#include "lab/programs/otherlocks.h"

#include <algorithm>
#include <utility>

namespace lockscope {

Task<ProgramTrace> KeyExclusion::runAgainst(Placements placements)
{
    // An attempt that begins with a key of its own run never recurs.
    const bool isRequired = m_isLock || (m_hold.mayBeLock() && m_hold.attemptShape() == m_twin.attemptShape());
    ProgramTrace trace;
    const MissableSchedule schedule = [this, &placements, &trace] { return tryAgainst(placements, trace); };
    co_await repeatMissedRuns(*this, ProgramCheck::Exclusion, schedule, isRequired);
    co_return trace;
}

Task<QString> KeyExclusion::tryAgainst(Placements placements, ProgramTrace& trace)
{
    ProgramRun rival(m_context, m_plan);
    bool isPlaced = false;
    bool hasMetLock = false;
    while (co_await rival.next()) {
        const QList<SnapshotKey> due = placements.take(rival.step().shape);
        for (const SnapshotKey& held : due) {
            hasMetLock = hasMetLock || !isBrokerMutex(programKeyOf(held));
            co_await m_context.sandbox.restore(held);
        }

        // With a lasting lease, a waiter shows what it does when it gives up.
        if (!isPlaced && rival.step().shape == m_hold.attemptShape()) {
            const Milliseconds lease = m_work.isKnown() ? lastingLease : std::chrono::seconds(0);
            co_await m_otherHolder.place(OtherHolder::Meeting::FirstAttempt, lease);
            rival.watch().awaitSkipping(steadyNow(), timeToProveSkipping(m_plan.activeTime));
            isPlaced = true;
        }

        co_await rival.pass();
        if (isPlaced && rival.step().acquires(m_key)) {
            rival.kill();
            break;
        }
    }
    trace = rival.trace();
    co_return isPlaced || hasMetLock ? QString() : missedRunText(trace, m_context.secrets);
}

// A program that replaces a value may also do something special if there was none.
bool KeyExclusion::mayBeSwappedData() const
{
    return m_hold.acquisition.isSwap && !m_refusal->hasSkippedOwnWrite && !hasLockName(m_key)
        && !m_hold.hasMarkerValue();
}

// The rival meets only this key, and only at its attempt. An outer lock would stop it too early, and a cache that it
// read beforehand would make it skip work like a lock.
Task<> KeyExclusion::checkExclusion()
{
    m_rival = co_await runAgainst(Placements());

    // A run that missed the holder's deadline or heartbeat in another key may have found the lock stale.
    if (m_otherHolder.learnCompanions(m_rival))
        m_rival = co_await runAgainst(Placements());
    m_refusal = ProgramRefusal::of(m_rival, m_hold, m_twin);
    const bool isAtomic = m_hold.acquisition.isConditional;
    m_isLock = isAtomic && m_refusal && m_refusal->provesLock() && !mayBeSwappedData();

    // A quorum of the other servers has let the work start, so a refusal here shows nothing about the key.
    if (hasEarlyQuorum() && isAtomic && m_refusal && !m_refusal->isData && mayIgnoreRefusal())
        m_isLock = true;

    if (!m_refusal || m_refusal->isData || !m_work.isKnown()) {
        judgeExclusionByWrites();
        if (m_isLock)
            noteSilence(ProgramCheck::Exclusion, m_rival);
        co_return;
    }

    const WorkSighting sighting = m_work.afterRefusal(m_rival, m_refusal->attempt);
    const bool isAbsent = sighting.kind == WorkSighting::Kind::Absent;
    m_stopsWork = isAbsent && !m_refusal->hasTakenOver;
    if (m_stopsWork) {
        // If the work has merely run out, any key would seem to stop it, and a cache would then be judged as a lock.
        if (!m_isLock)
            m_isLock = co_await stillWorks();
        m_stopsWork = m_isLock;
        if (m_stopsWork)
            m_checks.pass(ProgramCheck::Exclusion);
        else
            m_checks.skip(ProgramCheck::Exclusion, exhaustedWorkText());
    } else if (!isAtomic) {
        m_checks.skip(ProgramCheck::Exclusion,
            StressText::tr("The program reads this key and then sets it, but the key may be a cache."));
    } else if (!isAbsent && mayIgnoreRefusal()) {
        co_await checkIgnoredRefusal();
    } else if (sighting.lacksExcuse() && !m_hold.isReleased() && !m_refusal->hasSkippedWork()) {
        // Without a release, a lock whose refusal is ignored sends the same commands as a cache.
        const QString reason = StressText::tr(
            "A run that is refused %1 still prints \"%2\". The program was not seen to release this key, so "
            "the lab cannot tell it from a cache. If it is a lock, check the result of the acquisition.");
        m_checks.skip(ProgramCheck::Exclusion, reason.arg(m_checks.keyText(), m_context.secrets.shown(sighting.line)),
            m_isLock || hasLockName(m_key));
    } else {
        judgeExclusionByWrites();
    }

    // A marker, or the lock of another job, rightly lets the work go on.
    if ((!isAbsent || repeatsWritesOfHolder()) && m_isLock && m_work.belongsToKey()
        && (m_hold.isReleased() || hasLockName(m_key)))
        noteRepeatedWork();
    if (m_isLock && !sighting.lacksExcuse())
        noteSilence(ProgramCheck::Exclusion, m_rival);
    if (m_stopsWork)
        co_await checkWakeUp();
}

bool KeyExclusion::repeatsWritesOfHolder() const
{
    const bool printsLikeWork = std::ranges::any_of(m_rival.lines, &ProgramLine::matchesWork);
    return m_refusal->repeatsWrites && !m_refusal->hasTakenOver
        && (printsLikeWork || !m_refusal->hasSkippedWork() || resetsDataOfHolder());
}

// Whether the refused run deleted or overwrote a key on which a holder then goes on to work.
bool KeyExclusion::resetsDataOfHolder() const
{
    const ProgramTrace refused = m_rival.between(m_refusal->attempt.sentAt());
    return std::ranges::any_of(m_hold.steps, [&](const ProgramStep& reset) {
        const auto continues = [&reset](const ProgramStep& write) {
            return write.sentAt() > reset.sentAt() && write.names(reset.keys.value(0));
        };
        const bool resets = reset.isPlainSet() || (!reset.mayDelete.isEmpty() && !reset.mayCompare);
        return resets && std::ranges::any_of(m_refusal->work, continues) && refused.find(reset.shape);
    });
}

// A third run may take the lock between a release and the waiter that it wakes.
Task<> KeyExclusion::checkWakeUp()
{
    const ProgramSteps release = itemsWhere(
        m_context.second.steps, [this](const ProgramStep& step) { return step.sentAt() >= m_hold.releasedAt(); });
    Placements wakeUps;
    for (const ProgramStep& wait : std::as_const(m_rival.steps)) {
        const ProgramKey key = wait.keys.value(0);
        if (!wait.isBlocking() || m_hold.shapesOfRun.contains(wait.shape) || key == m_key)
            continue;

        const auto fills = [&key](const ProgramStep& step) { return step.stateAfter(key) && step.hasWritten(); };
        if (const ProgramStep* const write = findWhere(release, fills))
            wakeUps[wait.shape] = QList<SnapshotKey> { *write->stateAfter(key) };
    }
    if (wakeUps.isEmpty())
        co_return;

    const ProgramTrace woken = co_await runAgainst(wakeUps);
    const ProgramStep* const attempt = woken.find(m_hold.attemptShape());
    if (const WorkSighting work = attempt ? m_work.afterRefusal(woken, *attempt) : WorkSighting(); work.lacksExcuse())
        noteUnprovenWork(ProgramCheck::Exclusion, work);
    else
        noteSilence(ProgramCheck::Exclusion, woken);
}

bool KeyExclusion::mayShareOwner() const
{
    const auto readsValue = [this](const ProgramStep& step) { return step.readsValue() && step.stateBefore(m_key); };
    const bool isData = m_refusal && m_refusal->isData;
    const bool namesOwner = !m_hold.hasMarkerValue() && (m_hold.isReleased() || m_hold.ttl() || hasLockName(m_key));
    return !isData && namesOwner && hasSameOwnerName(m_hold.token(), m_twin.token())
        && std::ranges::any_of(m_rival.steps, readsValue);
}

Task<bool> KeyExclusion::stillWorks()
{
    for (int tries = 0; tries < triesOfMissedRun; ++tries) {
        ProgramRun control(m_context, m_plan);
        co_await control.finish();
        const auto isOmitted = [&control](const ProgramStep& write) { return !control.trace().find(write.shape); };
        m_hasRunOutOfWork
            = m_stopsWork ? !m_work.appearsIn(control.trace()) : std::ranges::any_of(m_refusal->work, isOmitted);
        noteSlowControl(control.trace());
        if (control.trace().find(m_hold.attemptShape()) || !m_hasRunOutOfWork)
            break;
    }
    co_return !m_hasRunOutOfWork;
}

// A concurrent worker returns to its queue at once, so only the time that it was given speaks for it.
void KeyExclusion::noteSlowControl(const ProgramTrace& control)
{
    const ProgramStep* const attempt = control.find(m_hold.attemptShape());
    if (!attempt || !m_stopsWork || m_rival.hasFinished() || !m_work.appearsIn(control, attempt->sentAt()))
        return;

    const SteadyTime::duration watched = m_rival.endedAt - m_refusal->attempt.sentAt();
    if (!m_work.appearsIn(control, attempt->sentAt(), attempt->sentAt() + watched))
        noteUnfinishedRun(ProgramCheck::Exclusion, control.endedAt - attempt->sentAt());
}

bool KeyExclusion::noteSilence(ProgramCheck check, const ProgramTrace& run)
{
    if (run.isSilent())
        noteUnfinishedRun(check, run.endedAt - run.connectedAt.value_or(run.startedAt));
    return run.isSilent();
}

// A marker that only skips an initialization does not keep the program's locks from passing.
void KeyExclusion::noteUnfinishedRun(ProgramCheck check, SteadyTime::duration watched)
{
    const auto needed = std::chrono::ceil<std::chrono::minutes>(2 * watched);
    const QString reason = StressText::tr(
        "A run without the lock %1 may still have been at work when the lab ended it, so %2 is undecided. Let such "
        "a run exit or try again, or watch it for longer.");
    m_checks.skip(check,
        reason.arg(m_checks.keyText(), ProgramChecks::nameOf(check)) + u' ' + durationAdviceText(needed),
        m_stopsWork || longestHold().isReleased() || hasLockName(m_key) || check == ProgramCheck::LateRenewal);
}

Task<bool> KeyExclusion::isDecidedByPrivateServer()
{
    const auto isFailure
        = [](const LockCheck& check) { return check.name == "exclusion" && check.result == CheckResult::Failed; };
    if (!m_context.otherServers.areSeveral() && std::ranges::any_of(m_checks.results(), isFailure))
        co_return true;

    if (hasEarlyQuorum())
        co_return false;

    // If a refusal stops nothing, there is no pass that other servers could have caused.
    if (!m_stopsWork && !m_refusal->hasSkippedWork())
        co_return !m_refusal->repeatsWrites;

    if (!co_await stillWorks())
        co_return false;

    const ProgramTrace trace = co_await runAgainst(Placements());
    const std::optional<ProgramRefusal> refusal = ProgramRefusal::of(trace, m_hold, m_twin);
    if (!refusal || trace.isSilent())
        co_return false;

    const bool isWorkAbsent = m_work.afterRefusal(trace, refusal->attempt).kind == WorkSighting::Kind::Absent;
    co_return m_stopsWork ? isWorkAbsent : refusal->hasSkippedWork();
}

QString KeyExclusion::exhaustedWorkText()
{
    return StressText::tr("An undisturbed run no longer prints the work, so its absence proves nothing. Make sure that "
                          "every run has work to do.");
}

// A cache or a scratch value is also created with NX and deleted, and rightly stops nothing.
bool KeyExclusion::mayIgnoreRefusal() const
{
    if (!m_hold.isReleased() || (m_work.followsRelease() && m_refusal->hasSkippedWork()))
        return false;
    if (m_isLock)
        return true;

    // A cache may get its TTL after the work, too.
    if (m_hold.release == ProgramHold::Release::NewExpiry && !hasLockName(m_key))
        return false;

    const QList<ProgramHold> others = releasedHoldsBeside(m_context.first, m_key);
    return !m_hold.isReadAsData() && std::ranges::none_of(others, &ProgramHold::hasCheckedRelease);
}

// Another lock may protect the work, so the run has to find every possible lock taken.
Task<> KeyExclusion::checkIgnoredRefusal()
{
    constexpr ProgramCheck check = ProgramCheck::Exclusion;
    ProgramTrace trace = m_rival;
    if (m_context.createdKeys.size() > 1) {
        Placements placements;
        const ProgramKeys keys = m_context.createdKeys.mid(0, mostComparedKeys);
        for (const ProgramKey& key : keys) {
            const ProgramHold other = ProgramHold::of(m_context.first, key);
            if (key != m_key && !isProgramCounter(m_context.first, key))
                placements[other.attemptShape()].append(withTtlOfAtLeast(other.token(), lastingLease));
        }
        trace = co_await runAgainst(placements);
    }

    const std::optional<ProgramRefusal> refusal = ProgramRefusal::of(trace, m_hold, m_twin);
    const WorkSighting sighting = refusal ? m_work.afterRefusal(trace, refusal->attempt) : WorkSighting();
    if (sighting.kind == WorkSighting::Kind::Done) {
        m_isLock = true;
        convictOfWork(refusal->attempt, sighting);
    } else if (m_refusal->hasSkippedWork()) {
        m_checks.pass(check);
    } else {
        noteUnprovenWork(check, sighting);
    }
    if (m_isLock && !sighting.lacksExcuse())
        noteSilence(check, trace);
}

void KeyExclusion::convictOfWork(const ProgramStep& attempt, const WorkSighting& sighting)
{
    m_checks.noteAcquisition(programA, m_hold.acquisition);
    m_checks.noteRefusal(programB, attempt);
    m_checks.notePrintedWork(programB, m_context.secrets.shown(sighting.line));
    m_checks.convict(ProgramCheck::Exclusion, Mistake::IgnoresRefusal,
        { StressText::tr("The program does its work although it was refused the lock."),
            StressText::tr("Check the result of the acquisition. If the lock is taken, wait or give up.") });
}

void KeyExclusion::noteUnprovenWork(ProgramCheck check, const WorkSighting& sighting)
{
    const bool isUnclear = sighting.kind == WorkSighting::Kind::Unclear;
    const QString line = m_context.secrets.shown(sighting.line);
    m_needsWork = m_needsWork || sighting.lacksExcuse() || (isUnclear && check == ProgramCheck::Exclusion);
    if (sighting.lacksExcuse())
        m_checks.block(check,
            StressText::tr(
                "A run without the lock %1 prints \"%2\", so %3 is undecided. If that line shows the work, the "
                "program works without its lock. Otherwise, match a line that only the work prints.")
                .arg(m_checks.keyText(), line, ProgramChecks::nameOf(check)));
    else if (isUnclear)
        m_checks.skip(check,
            StressText::tr(
                "A run without the lock prints \"%1\", but its output differs from a holder's, so it may not "
                "have done the work.")
                .arg(line));
    else
        m_checks.skip(check,
            StressText::tr("The printed work may depend on another lock, or the run may count as the same holder."));
}

void KeyExclusion::noteRepeatedWork()
{
    m_checks.remark(ProgramCheck::Exclusion, StressText::tr("A refusal does not stop the program"),
        StressText::tr(
            "A refused run repeats a holder's writes or lines. The program ignores the refusal, or something "
            "else protects that work, such as another lock."),
        StressText::tr("Make sure that the program checks the result of the acquisition."));
}

// Retries prove nothing, because the program may give up and work anyway.
void KeyExclusion::judgeExclusionByWrites()
{
    constexpr ProgramCheck check = ProgramCheck::Exclusion;
    if (!m_refusal)
        return m_checks.skip(
            check, StressText::tr("A second run was not refused, so this key is not known to be a lock."));
    if (m_refusal->isData)
        return m_checks.skip(
            check, StressText::tr("The program uses this key as data or for a queued job, so it is not a lock."));
    if (m_refusal->hasSkippedWork() && !mayBeSwappedData())
        return m_checks.pass(check);

    m_needsWork = m_context.config.work.isEmpty() && !isBrokerMutex(m_key);
    const bool isReleasedLikeLock = m_isLock || (m_hold.isReleased() && m_hold.steps.last().mayCompare);
    if (isReleasedLikeLock && m_refusal->repeatsWrites)
        noteRepeatedWork();
    else if (m_isLock)
        m_checks.skip(check, StressText::tr("The protected work leaves no recognizable trace in Redis."));
    else if (!m_hold.isReleased() && !m_hold.hasExited)
        m_checks.skip(check,
            StressText::tr("The run was ended before it released this key. If the key is a lock, raise %1.")
                .arg(textForProgram(QStringLiteral("--duration"), StressText::tr("“Run for”"))));
    else
        m_checks.skip(check,
            StressText::tr("A refusal changes nothing that the program does in Redis, so this key may be a cache."));
}

} // namespace lockscope
