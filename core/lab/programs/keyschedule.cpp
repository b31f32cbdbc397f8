// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/keyschedule.h"

#include "base/lookup.h"
#include "lab/model/stresstext.h"
#include "lab/programs/missedruns.h"

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

/// The other holder has the model's TTL if that is longer, because a renewal may depend on the TTL that it finds.
constexpr Milliseconds shortestOtherTtl { 5000 };
/// What is left of a lock that is about to expire. It has to outlast a command on a busy machine.
constexpr Milliseconds waningTtl { 2000 };
/// How much later than its model a run may act on what it has read.
constexpr Milliseconds delayedReadMargin { 1500 };
/// The lab waits this long for a client's own timeout, unless the user's duration is longer.
constexpr Milliseconds replyPatience { 2000 };
/// A run that has sent one command to the other holder this often only repeats itself.
constexpr int repeatsOfWaiter = 3;

/// How long a run that does not exit has to be watched, until it has sent its next write and has printed its work.
/// After a failed renewal, that may take one more turn of its loop.
Milliseconds timeToFollow(const SchedulePosition& position, const ProgramKey& key)
{
    const SteadyTime from = position.step().sentAt();
    const ProgramTrace later = position.model.between(from);
    const bool isWrite = position.step().mayWrite(key);
    const ProgramStep* const write = findWhere(later.steps, [&key](const auto& step) { return step.mayWrite(key); });
    const ProgramLine* const work = findWhere(later.lines, &ProgramLine::matchesWork);

    SteadyTime until = write && !isWrite ? write->sentAt() : from;
    if (work && position.role != CommandRole::Release)
        until = std::max(until, work->at);
    const Milliseconds time = timeToProveSkipping(until - from) + (isWrite ? Milliseconds(0) : delayedReadMargin);
    if (position.role != CommandRole::Renewal || position.model.triggerEndedAt)
        return time;

    const SteadyTime previous = position.model.stepsOn(key).constFirst().sentAt();
    const auto turn = std::chrono::ceil<Milliseconds>(from - previous) / (position.repeats + 1);
    return std::max(time, turn + delayedReadMargin);
}

/// Whether the command renews the lock, or reads its token for the renewal that follows.
bool isPartOfRenewal(const SchedulePosition& position, const ProgramKey& key)
{
    if (position.role != CommandRole::Read)
        return position.role == CommandRole::Renewal && position.step().names(key);

    const SchedulePositions all = commandsOfModel(position.model, key);
    const SchedulePosition* const next
        = findWhere(all, [&position](const SchedulePosition& other) { return other.index > position.index; });
    return position.step().names(key) && position.step().readsValue() && next && next->role == CommandRole::Renewal;
}

/// When the run's own lock would expire, by its TTL or else by a deadline in its value. Empty if it has neither.
std::optional<SteadyTime> endOfConfirmedLease(const ProgramTrace& run, const ProgramKey& key)
{
    const ProgramSteps writes = itemsWhere(run.stepsOn(key), [&key](const ProgramStep& step) {
        return step.stateAfter(key) && (step.storesValue(key) || step.changes(key));
    });
    if (writes.isEmpty())
        return std::nullopt;

    const ProgramStep& last = writes.constLast();
    const SnapshotKey& held = *last.stateAfter(key);
    if (held.ttlMs < 0)
        return deadlineInValue(held, last.sentAt());
    return last.after.receivedAt + cappedTtl(Milliseconds(held.ttlMs));
}

/// Sets how the holder of the position's model paces `lease.work`.
void learnPaceOfHolder(LostLease& lease, const SchedulePosition& position, const ProgramKey& key)
{
    const ProgramTrace& model = position.model;
    const SteadyTime renewedAt = position.step().sentAt();
    const SteadyTime releasedAt = model.between(renewedAt).firstReleases().value(key, SteadyTime::max());
    const auto times
        = timesOfActivities(model.sinceRelease(key, renewedAt).between(SteadyTime::min(), releasedAt), lease.work);

    QHash<QString, int> counts;
    lease.pause = timeToFollow(position, key);
    for (qsizetype i = 0; i < times.size(); ++i) {
        ++counts[times[i].second];
        if (i > 0)
            lease.pause = std::max(lease.pause, timeToProveSkipping(times[i].first - times[i - 1].first));
    }
    lease.wholeSteps.removeIf([&counts](const QString& activity) { return counts.value(activity) > 1; });
    lease.expectsWork = !times.isEmpty() && times.constLast().first > renewedAt;
    if (releasedAt != SteadyTime::max() || model.exitCode)
        lease.rest = timeToProveSkipping(std::min(releasedAt, model.endedAt) - renewedAt);
}

/// A short number in a hash may be the depth of a hold, or may only count waiters.
bool changesCount(const ProgramStep& step, const ProgramKey& key)
{
    return step.changes(key) && step.stateAfter(key) && step.stateAfter(key)->numbers != step.stateBefore(key)->numbers;
}

bool removesAnyOf(const ProgramStep& step, const ProgramKeys& keys)
{
    return std::ranges::any_of(keys, [&step](const ProgramKey& key) {
        return step.releases(key)
            || (step.mayDelete.contains(key) && !step.mayCompare && !step.isQueued && step.hasWritten());
    });
}

/// Whether the run's next attempt starts the later hold of `position`. Tasks that share a lock retry unpredictably.
bool startsHoldOf(const SchedulePosition& position, const ProgramTrace& run, const ProgramKey& key)
{
    return position.model.start == LockStart::Free && position.earlierHolds > 0 && position.step().acquires(key)
        && run.acquisitionsOf(key).size() == position.earlierHolds && !run.stepsOn(key).constLast().stateAfter(key);
}

} // namespace

Task<SchedulePositions> KeySchedule::findPositions()
{
    for (const ProgramTrace& trace : { m_context.second, m_context.first, longestRun() })
        addModel(trace);
    m_context.scheduledWrites[m_key].insert(m_exclusion.rival().writesOn(m_key));
    const SchedulePositions usual = schedulePositionsOf(m_models, m_key);
    for (const QList<LockStart> starts = m_exclusion.otherHolder().startsFor(m_exclusion.rival());
         const LockStart start : starts)
        co_await repeatMissedRuns(*this, ProgramCheck::Exclusion, [this, start] { return offer(start); });
    co_await offerDecays(usual);

    SchedulePositions positions;
    auto canPass
        = std::ranges::contains(m_models, LockStart::Stale, &ProgramTrace::start) ? std::nullopt : std::optional(false);
    const SchedulePositions all = schedulePositionsOf(m_models, m_key);
    for (SchedulePosition position : all) {
        position.isGuard = m_guards.contains(position.step().sentAt());
        const SnapshotKey* const held = position.step().stateBefore(m_key);
        const bool isPermanent = position.role != CommandRole::Attempt && held && held->ttlMs < 0;
        const bool isFirstAttempt = position.model.start == LockStart::Free && position.earlierHolds == 0
            && position.repeats == 0 && position.step().shape == m_hold.attemptShape();
        const bool completesAcquisition = isPermanent && m_hold.ttl() && position.role != CommandRole::Release;
        const bool isRepair = position.role == CommandRole::Attempt && position.step().setsFirstTtl(m_key);
        if (isFirstAttempt || completesAcquisition || (isRepair && m_hold.ttl()))
            continue;

        if (isPermanent && !canPass.has_value())
            canPass = co_await passesFromLiveHolder(position);
        if (!isPermanent || *canPass)
            positions.append(position);
        else if (position.role != CommandRole::Read)
            m_checks.skip(position.check(),
                StressText::tr("The lock has no TTL, and no run was seen to take it over from a live holder."));
    }
    co_return positions + indirectPositions(positions) + besideLongerLocks(positions) + failingRenewals();
}

// A command on two locks may check only the one that expires later.
SchedulePositions KeySchedule::besideLongerLocks(SchedulePositions writes) const
{
    writes.removeIf([this](const SchedulePosition& write) {
        const SnapshotKey* const held = write.step().stateBefore(m_key);
        const auto outlives = [&](const SnapshotKey& other) {
            return other.ttlMs > held->ttlMs * 3 / 2 && m_context.createdKeys.contains(programKeyOf(other));
        };
        return !write.isRequired || write.role == CommandRole::Attempt || !held || held->ttlMs < 0
            || std::ranges::none_of(write.step().before.keys, outlives);
    });
    for (SchedulePosition& write : writes) {
        write.keepsOtherKeys = true;
        write.isRequired = false;
    }
    return writes;
}

// A command that does not name the lock may still find it, fetch its token, or remove its holder's sign of life. Such
// a position has the role of the next command on the lock.
SchedulePositions KeySchedule::indirectPositions(const SchedulePositions& direct) const
{
    const ProgramTrace& model = m_context.second;
    const ProgramHold hold = ProgramHold::of(model, m_key);
    const SchedulePositions onLock = commandsOfModel(model, m_key);
    SchedulePositions positions;
    QHash<QByteArray, int> sent;
    QSet<QByteArray> known;
    for (qsizetype i = 0; i < model.steps.size(); ++i) {
        const ProgramStep& step = model.steps[i];
        const int repeats = sent[step.shape]++;
        const bool listsKeys = step.name() == "KEYS" || (step.name() == "SCAN" && step.isKey("0"));
        const bool needsOwnLock
            = hold.readsCopyOfToken(step, m_twin) || removesAnyOf(step, m_exclusion.otherHolder().signsOfLife());
        if (step.names(m_key) || (!listsKeys && !needsOwnLock))
            continue;

        const SchedulePosition* const next = findWhere(onLock, [i](const auto& other) { return other.index > i; });
        if (!next || known.contains(step.shape + next->verb))
            continue;
        known.insert(step.shape + next->verb);
        if (next->role == CommandRole::Attempt ? listsKeys
                                               : std::ranges::contains(direct, next->verb, &SchedulePosition::verb))
            positions.append({ model, i, step.shape, repeats, next->earlierHolds, next->role });
    }
    return positions;
}

QList<ProgramTrace> KeySchedule::takeovers() const
{
    return itemsWhere(m_models, [this](const ProgramTrace& model) {
        return model.start != LockStart::Free && !model.decayedAt
            && std::ranges::any_of(model.steps, [this](const ProgramStep& step) { return step.storesValue(m_key); });
    });
}

// Clients report each kind of failure in another way, and a program may handle only one.
SchedulePositions KeySchedule::outages(bool isThorough) const
{
    SchedulePositions positions;
    const auto add = [&positions](SchedulePosition position, StepProxy::Failure failure, bool isRequired) {
        position.outage = failure;
        position.isRequired = isRequired;
        positions.append(position);
    };
    const auto takes = [this](const SchedulePosition& position) {
        return position.role == CommandRole::Attempt && position.step().storesValue(m_key);
    };

    const int testedHolds = m_hold.hasExited || m_plan.isSynchronous ? holdsTestedAlike : 1;
    const SchedulePositions holds = itemsWhere(commandsOfModel(m_context.second, m_key), takes).mid(0, testedHolds);
    add(holds.first(), StepProxy::Failure::LostCommand, true);
    for (int i = 0; i < holds.size(); ++i) {
        if (i == 0 || ProgramWork::ofLaterHold(m_context.first, m_context.second, m_key, i))
            add(holds[i], StepProxy::Failure::ErrorReply, true);
    }
    if (m_exclusion.stopsWork() && !m_context.otherServers.areSeen())
        add(holds.first(), StepProxy::Failure::NoReply, true);
    if (!isThorough)
        return positions;

    for (const SchedulePositions all = schedulePositionsOf(takeovers(), m_key);
         const SchedulePosition& position : all) {
        if (position.earlierHolds == 0 && takes(position))
            add(position, StepProxy::Failure::ErrorReply, false);
    }
    return positions;
}

SchedulePositions KeySchedule::failingRenewals() const
{
    const auto keepsWorkProtected = [this](const SchedulePosition& renewal) {
        const SnapshotKey* const held = renewal.step().stateBefore(m_key);
        const Milliseconds left = cappedTtl(Milliseconds(held ? held->ttlMs : -1));
        const bool isFinite = renewal.model.exitCode || renewal.model.triggerEndedAt;
        return renewal.role == CommandRole::Renewal && left.count() >= 0
            && m_work.appearsIn(
                renewal.model, renewal.step().sentAt() + (isFinite && m_hold.isReleased() ? left : Milliseconds(0)));
    };
    if (!m_exclusion.stopsWork() || m_context.otherServers.areSeen())
        return {};

    SchedulePositions renewals
        = itemsWhere(schedulePositionsOf({ m_context.second, longestRun() }, m_key), keepsWorkProtected).mid(0, 1);
    for (SchedulePosition& renewal : renewals) {
        renewal.outage = StepProxy::Failure::ErrorReply;
        renewal.isRequired = false;
    }
    return renewals;
}

QSet<QString> KeySchedule::protectedWork() const
{
    if (m_exclusion.stopsWork())
        return m_work.wordings();

    const ProgramHold hold = longestHold();
    const ProgramSteps& skipped = m_exclusion.refusal()->work;
    QSet<QString> writes;
    for (const ProgramSteps all = hold.workWrites(); const ProgramStep& write : all) {
        if (std::ranges::contains(skipped, write.shape, &ProgramStep::shape))
            writes.insert(QString::fromLatin1(write.shape));
    }
    if (!writes.isEmpty() && isRecognizableWork(skipped, m_hold, m_twin))
        return writes;

    ProgramTrace held = longestRun().between(hold.acquisition.sentAt(), hold.releasedAt());
    held.steps.clear();
    return writes + (held.activityBeside(m_key) - m_exclusion.rival().activityBeside(m_key));
}

void KeySchedule::watchWork(ProgramRun& run, const SchedulePosition& position) const
{
    if (position.role == CommandRole::Attempt) {
        const Milliseconds minimum
            = position.outage ? timeToProveSkipping(m_plan.activeTime) : timeToFollow(position, m_key);
        if (position.outage || m_exclusion.stopsWork())
            run.watch().awaitSkipping(steadyNow(), minimum);
        return;
    }

    // A quorum of other servers may still confirm the lease.
    const bool losesLease = !position.decay || (position.decay == LockStart::Lost && position.step().readsValue());
    if (!losesLease || position.meetsWaningLock || position.followsSignal() || m_context.otherServers.areSeveral()
        || !isPartOfRenewal(position, m_key))
        return;

    // Without a TTL or a deadline, only the program knows how long it may rely on its lock.
    LostLease lease { endOfConfirmedLease(run.trace(), m_key).value_or(steadyNow() + lastingLease), protectedWork() };
    lease.wholeSteps = m_exclusion.stopsWork() ? lease.work : QSet<QString>();
    lease.longestWait = std::max(m_context.budget.overtime, m_plan.duration.value_or(Milliseconds(0)));
    learnPaceOfHolder(lease, position, m_key);
    run.watch().awaitStop(steadyNow(), run.step(), lease);
}

void KeySchedule::addModel(const ProgramTrace& trace)
{
    m_models += trace;
    m_context.scheduledWrites[m_key].insert(trace.writesOn(m_key));
}

Task<QString> KeySchedule::offer(LockStart start)
{
    ProgramRun run(m_context, m_plan);
    if (!co_await begin(run, start))
        co_return missedRunText(run.trace(), m_context.secrets);
    if (m_exclusion.stopsWork())
        run.watch().awaitSkipping(steadyNow(), timeToProveSkipping(m_plan.activeTime));
    if (start != LockStart::Freed)
        co_await run.pass();

    const ProgramStep attempt = run.step();
    co_await run.finish();
    ProgramTrace trace = run.trace();
    trace.start = start;

    const QByteArrayList writes = trace.writesOn(m_key).keys();
    const auto isNew = [this](const QByteArray& call) { return !m_context.scheduledWrites[m_key].contains(call); };
    const bool renews = std::ranges::any_of(schedulePositionsOf({ trace }, m_key), &SchedulePosition::meetsWaningLock);
    if (takesOver(trace) || renews || std::ranges::any_of(writes, isNew))
        addModel(trace);
    if (const WorkSighting work = m_work.afterRefusal(trace, attempt);
        !takesOver(trace) && m_exclusion.stopsWork() && work.lacksExcuse())
        m_exclusion.noteUnprovenWork(ProgramCheck::Exclusion, work);
    else if (!takesOver(trace))
        m_exclusion.noteSilence(ProgramCheck::Exclusion, trace);
    co_return QString();
}

// A holder's code for a waning lock, an expired lock or an error runs neither undisturbed nor beside a successor.
Task<> KeySchedule::offerDecays(SchedulePositions usual)
{
    SchedulePositions decays;
    for (SchedulePosition& position : usual) {
        const ProgramStep& step = position.step();
        const SnapshotKey* const held = step.stateBefore(m_key);
        const bool hasTtl = held && held->ttlMs >= 0;
        const auto offerIf = [&](bool isRelevant, LockStart state) {
            position.decay = state;
            if (isRelevant && position.role != CommandRole::Attempt)
                decays += position;
        };
        offerIf(hasTtl && step.mayReadTtl, LockStart::Waning);
        offerIf(hasTtl && position.role != CommandRole::Release && step.name() != "WATCH", LockStart::Lost);
        offerIf(position.isRequired && step.mayCompare, LockStart::Failing);
    }

    QList<ScheduleOutcome> outcomes = co_await run(decays);
    for (ScheduleOutcome& outcome : outcomes) {
        outcome.trace.start = *outcome.position.decay;
        outcome.trace.decayedAt = outcome.met;
        addModel(outcome.trace);
        const auto hasLock = [this](const ProgramStep& step) { return step.stateAfter(m_key) != nullptr; };
        if (outcome.metStep().readsValue() && std::ranges::none_of(outcome.trace.steps.mid(outcome.met), hasLock))
            m_lapses += outcome;

        const SchedulePosition& position = outcome.position;
        if (position.role == CommandRole::Read && position.decay == LockStart::Lost && outcome.trace.hasFinished()
            && !m_work.appearsIn(outcome.trace, outcome.metStep().sentAt()))
            m_guards += position.step().sentAt();
    }
}

// Only a write that the refused run did not make is due to the start. A repaired TTL or an expiry is no takeover.
bool KeySchedule::takesOver(const ProgramTrace& trace) const
{
    return std::ranges::any_of(trace.stepsOn(m_key), [&](const ProgramStep& step) {
        const auto isAlike
            = [&step](const ProgramStep& other) { return other.shape == step.shape && other.hasWritten(); };
        const bool replaces = step.harms(m_key) && step.harmToHolder(m_key) != LockHarm::TtlChanged;
        const bool takes = trace.start == LockStart::Expiring ? replaces : step.hasWritten();
        return takes && std::ranges::none_of(m_exclusion.rival().steps, isAlike);
    });
}

// A program may replace only a holder that it finds dead, and such a holder sends no late command. So a holder waits
// here for its reply. If its port or a file lock keeps the successor from the lock, it is killed, and only the
// connection of that command remains.
Task<bool> KeySchedule::passesFromLiveHolder(SchedulePosition position)
{
    ProgramRun holder(m_context, m_plan);
    const bool isDelayed = co_await runUpTo(holder, position);
    holder.leavePort();

    const KeySnapshot held = co_await m_context.sandbox.read(m_key);
    for (int tries = 0; isDelayed && !held.keys.isEmpty() && tries < 2; ++tries) {
        ProgramRun successor(m_context, m_plan);
        co_await successor.start();
        co_await m_exclusion.otherHolder().placeStale(held.keys.constFirst(), tries > 0);
        co_await successor.finish();
        holder.kill();
        if (!successor.trace().stepsOn(m_key).isEmpty())
            co_return takesOver(successor.trace());
    }
    co_return true;
}

Task<QList<ScheduleOutcome>> KeySchedule::run(SchedulePositions positions)
{
    QList<ScheduleOutcome> outcomes;
    for (const SchedulePosition& position : std::as_const(positions)) {
        const MissableSchedule schedule = [this, &position, &outcomes] { return meet(position, outcomes); };
        const bool isEssential = position.earlierHolds <= 2 && !position.decay && !position.origin && !position.outage;
        const bool isAffordable = isEssential || hasSpareRuns();
        if (position.isRequired && (isAffordable || !position.decay)) {
            co_await repeatMissedRuns(*this, position.check(), schedule);
            continue;
        }

        // A read, or a write that has met the other holder elsewhere, need not recur. One miss may be an accident.
        for (int tries = 0, met = int(outcomes.size()); isAffordable && outcomes.size() == met && tries < 2; ++tries)
            co_await schedule();
    }
    co_return outcomes;
}

Task<bool> KeySchedule::begin(ProgramRun& run, LockStart start)
{
    co_await run.start();
    if (start == LockStart::Free || start == LockStart::Waning || start == LockStart::Lost)
        co_return true;
    if (start == LockStart::Stale)
        co_await m_exclusion.otherHolder().placeStale(m_twin.heldState(), false);

    const ProgramRun::StepTest meetsLock = [this, start](const ProgramStep& step) {
        return start == LockStart::Freed ? step.shape == m_hold.attemptShape() : step.names(m_key) && !step.isQueued;
    };
    if (!co_await run.runUpTo(meetsLock))
        co_return false;

    if (start == LockStart::Freed) {
        co_await m_exclusion.otherHolder().place(OtherHolder::Meeting::Schedule, shortestOtherTtl);
        co_await run.pass();
        co_await m_context.sandbox.remove(m_key);
    } else if (start == LockStart::Expiring) {
        SnapshotKey lock = m_twin.heldState();
        lock.ttlMs = m_twin.token().ttlMs < 0 ? -1 : waningTtl.count();
        co_await m_context.sandbox.restore(lock);
    }
    co_return true;
}

Task<> KeySchedule::decay(ProgramRun& run, LockStart state)
{
    if (state == LockStart::Failing)
        run.fail(StepProxy::Failure::ErrorReply);
    else if (state == LockStart::Waning)
        co_await m_context.sandbox.expire(m_key, waningTtl);
    else
        co_await m_context.sandbox.skipTime();
}

// The user's duration must not end the run before the position, and a signal must come while the run has the lock.
Task<bool> KeySchedule::runUpTo(ProgramRun& run, SchedulePosition position)
{
    const SteadyTime start = position.model.stepsOn(m_key).constFirst().sentAt();
    const Milliseconds timeToReach = timeToProveSkipping(position.step().sentAt() - start);
    if (position.followsSignal())
        run.endWithSignal(timeToReach + programlimits::shutdown);

    // GCC evaluates both branches of a conditional operator in the operand of co_await.
    if (position.origin) {
        if (!co_await runUpTo(run, *position.origin))
            co_return false;
        co_await decay(run, position.model.start);
    } else if (!co_await begin(run, position.model.start)) {
        co_return false;
    }

    const ProgramTrace& trace = run.trace();
    const auto isAlike = [&](const ProgramStep& step) {
        const bool followsSignal = trace.signaledAt && step.sentAt() > *trace.signaledAt;
        return (step.names(m_key) ? step.verbOn(m_key) : step.shape) == position.verb
            && followsSignal == position.followsSignal();
    };
    qsizetype counted = 0;
    int repeats = 0;
    bool isPaced = false;
    const ProgramRun::StepTest isDue = [&](const ProgramStep& step) {
        for (; counted < trace.steps.size(); ++counted)
            repeats += isAlike(trace.steps[counted]) ? 1 : 0;
        if (step.names(m_key) && !trace.signaledAt && !std::exchange(isPaced, true)) {
            if (position.followsSignal())
                run.endBy(steadyNow() + cappedTtl(m_hold.ttl().value_or(programlimits::overtime)) / 2);
            else
                run.continueUntil(steadyNow() + timeToReach);
        }
        return !step.isQueued && isAlike(step) && (repeats == position.repeats || startsHoldOf(position, trace, m_key));
    };
    co_return co_await run.runUpTo(isDue);
}

Task<QString> KeySchedule::meet(SchedulePosition position, QList<ScheduleOutcome>& outcomes)
{
    ProgramRun run(m_context, m_plan);
    if (!co_await runUpTo(run, position))
        co_return untestedWriteText(m_checks, position.step()) + u' ' + missedRunText(run.trace(), m_context.secrets);
    if (position.outage) {
        const ProgramStep failed = run.step();
        co_await cutOff(run, position);
        outcomes.append({ .position = position, .trace = run.trace(), .failed = failed });
        co_return QString();
    }
    if (position.role != CommandRole::Attempt && !position.keepsOtherKeys)
        co_await decay(run, position.decay.value_or(LockStart::Lost));

    ScheduleOutcome outcome { .position = position, .met = run.trace().steps.size() };
    const bool isObserved = co_await follow(run, outcome);
    outcome.trace = run.trace();

    // The lab cannot repeat such a run up to a later command, so any new write in it stays untested.
    if (position.decay == LockStart::Failing)
        co_return QString();

    // A script that the server does not know yet is sent again.
    while (outcome.met < outcome.trace.steps.size() && !outcome.metStep().names(m_key))
        ++outcome.met;
    if (!isObserved || outcome.met == outcome.trace.steps.size())
        co_return StressText::tr("The command did not run while the other holder had the lock.");

    m_context.scheduledWrites[m_key].insert(outcome.trace.writesOn(m_key, outcome.metStep().sentAt()));
    outcomes.append(outcome);
    co_return QString();
}

// Other commands still pass, because the work may need them.
Task<> KeySchedule::cutOff(ProgramRun& run, SchedulePosition position)
{
    if (position.outage == StepProxy::Failure::NoReply) {
        const SteadyTime end
            = steadyNow() + std::max(replyPatience, m_plan.duration.value_or(replyPatience)) + m_work.delay();
        run.continueUntil(end);
        run.endBy(end);
    } else {
        watchWork(run, position);
    }
    if (position.role == CommandRole::Renewal)
        run.endBy(steadyNow() + timeToFollow(position, m_key));

    while (co_await run.next()) {
        const ProgramStep& step = run.step();
        if (!step.isQueued && (step.names(m_key) || step.name() == "PING"))
            run.fail(*position.outage);
        else
            co_await run.pass();
    }
}

// A run that gets its lock back has a new lease.
Task<> KeySchedule::followDecay(ProgramRun& run)
{
    while (co_await run.next()) {
        co_await run.pass();
        if (run.step().stateAfter(m_key))
            run.watch().cancel();
    }
}

Task<bool> KeySchedule::follow(ProgramRun& run, ScheduleOutcome& outcome)
{
    const SchedulePosition& position = outcome.position;
    const bool isAttempt = position.role == CommandRole::Attempt;
    const SnapshotKey* const usual = isAttempt ? nullptr : position.step().stateBefore(m_key);
    const Milliseconds ttl = position.meetsWaningLock ? waningTtl : shortestOtherTtl;
    const auto meeting = position.meetsWaningLock ? OtherHolder::Meeting::Waning : OtherHolder::Meeting::Schedule;
    if (!position.decay)
        co_await m_exclusion.otherHolder().place(meeting, ttl, usual);

    // A later hold may wait, give up, and work anyway. If the first hold outwaits the lab too, the report says so.
    const bool isWorthWaiting = m_plan.hasWork && (m_exclusion.rival().hasFinished() || m_plan.duration);
    const bool mayGiveUp
        = position.earlierHolds > 0 && (isAttempt || position.role == CommandRole::Renewal) && isWorthWaiting;
    const SteadyTime end = steadyNow() + timeToFollow(position, m_key);
    run.continueUntil(end);
    if (!position.model.exitCode && !(isAttempt && mayGiveUp && m_plan.hasTrigger))
        run.endBy(end);
    watchWork(run, position);
    if (position.decay) {
        co_await followDecay(run);
        co_return true;
    }

    QHash<QByteArray, int> sent;
    bool hasAttempted = isAttempt;
    while (co_await run.next()) {
        // A former holder's next attempt may rightly replace a waning lock.
        const ProgramStep& step = run.step();
        hasAttempted = hasAttempted || step.shape == m_hold.attemptShape();
        if (position.meetsWaningLock && hasAttempted && !isAttempt && run.trace().steps.size() > outcome.met)
            break;

        const bool isOnKey = step.names(m_key) && !step.isQueued && !step.isBlocking();
        if (isOnKey && !outcome.harm) {
            const KeySnapshot held = co_await m_context.sandbox.read(m_key);
            if (held.keys.isEmpty() || held.longestTtl().value_or(Milliseconds::max()) < ttl / 2)
                co_await m_exclusion.otherHolder().place(meeting, ttl, usual);
        }
        co_await run.pass();
        if (isOnKey && !outcome.harm && (step.reply().isEmpty() || step.harmToHolder(m_key) == LockHarm::Unknown))
            co_return false;
        if (isOnKey && !outcome.harm && step.harms(m_key))
            outcome.harm = run.trace().steps.size() - 1;
        const bool mayHarm = removesAnyOf(step, m_exclusion.otherHolder().signsOfLife())
            || (!hasAttempted && changesCount(step, m_key));
        if (mayHarm && !outcome.harm && !position.meetsWaningLock)
            outcome.sideEffect = step;

        // What follows the harm matters only if it shows whether an attempt took the lock for its own.
        // A former holder may go on with its work while it waits.
        outcome.isWaiting = isOnKey && hasAttempted && ++sent[step.verbOn(m_key)] > repeatsOfWaiter && !mayGiveUp
            && (isAttempt || run.watch().deadline() <= steadyNow());
        if (outcome.isWaiting || (outcome.harm && !isAttempt))
            break;
    }
    run.kill();
    co_return true;
}

} // namespace lockscope
