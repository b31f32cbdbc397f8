// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/scheduleposition.h"

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

CommandRole roleAfterAcquisition(const ProgramStep& step, const ProgramKey& key, const ProgramHold* firstHold)
{
    // A result that is stored after the expiry creates the key too.
    if (step.acquires(key) && (step.isConditional || !firstHold || step.shape == firstHold->acquisition.shape))
        return CommandRole::Attempt;
    for (qsizetype i = 0; firstHold && i < firstHold->steps.size(); ++i) {
        if (firstHold->steps[i].sentAt() == step.sentAt() && firstHold->isRelease(i))
            return CommandRole::Release;
    }

    const bool onlyDeletes = step.mayDelete.contains(key) && !step.changes(key);
    if (step.releases(key) || onlyDeletes)
        return CommandRole::Release;
    return step.changes(key) || step.mayRenew.contains(key) ? CommandRole::Renewal : CommandRole::Read;
}

/// Whether a holder's command needs another test after an unusual start. A takeover may change the arguments of a
/// script, and a run that has lost its lock may ignore the refusal of its next attempt.
bool mayDifferAfterStart(const SchedulePosition& position)
{
    const bool isAttempt = position.role == CommandRole::Attempt;
    if (position.index == position.model.decayedAt)
        return position.meetsWaningLock;
    return position.origin ? isAttempt && position.step().isConditional : !isAttempt && position.step().mayCompare;
}

/// The same for all holds that need no test of their own. A daemon's holds are mostly the turns of a loop.
QByteArray holdOfPosition(const SchedulePosition& position, int holds)
{
    const ProgramTrace& model = position.model;
    const bool isFinite = (model.exitCode || model.triggerEndedAt) && !model.signaledAt;
    const int hold = position.earlierHolds + (position.role == CommandRole::Attempt ? 1 : 0);
    return '@' + QByteArray::number(isFinite && hold == holds ? hold : std::min(hold, isFinite ? holdsTestedAlike : 2));
}

/// Whether the command ends a series of equal renewals in a finite run, and the run then does something else.
bool isLastRenewalBeforeWork(const SchedulePosition& position, const SchedulePosition* next, const ProgramKey& key)
{
    const ProgramTrace& model = position.model;
    const SteadyTime until = next ? next->step().sentAt() : SteadyTime::max();
    return position.role == CommandRole::Renewal && model.start == LockStart::Free && model.hasFinished()
        && !model.signaledAt && (!next || next->verb != position.verb)
        && !model.between(position.step().sentAt(), until).activityBeside(key).isEmpty();
}

} // namespace

SchedulePositions commandsOfModel(const ProgramTrace& model, const ProgramKey& key)
{
    const std::optional<ProgramHold> hold
        = model.start == LockStart::Free ? std::optional(ProgramHold::of(model, key)) : std::nullopt;
    SchedulePositions positions;
    QHash<std::pair<QByteArray, bool>, int> sent;
    std::shared_ptr<const SchedulePosition> origin;
    int holds = 0;
    bool hasStarted = hold.has_value();
    for (qsizetype i = 0; i < model.steps.size(); ++i) {
        const ProgramStep& step = model.steps[i];
        if (!step.names(key) || step.isBlocking())
            continue;

        SchedulePosition position { model, i, step.verbOn(key), 0, holds };
        position.repeats = sent[{ position.verb, position.followsSignal() }]++;
        if (holds > 0)
            position.role = roleAfterAcquisition(step, key, hold ? &*hold : nullptr);
        if (i == model.decayedAt)
            origin = std::make_shared<const SchedulePosition>(position);
        position.origin = origin;

        // A run that finds little TTL left may replace the lock, but must not renew it for its holder.
        const bool renews = step.harmToHolder(key) == LockHarm::TtlChanged && !step.setsFirstTtl(key);
        position.meetsWaningLock = position.role == CommandRole::Attempt ? model.start == LockStart::Expiring && renews
                                                                         : model.start == LockStart::Waning;
        if (model.decayedAt ? origin != nullptr : hasStarted || position.meetsWaningLock)
            positions.append(position);

        const bool takesOver = !hold && holds == 0 && step.changes(key) && step.storesValue(key);
        holds += step.acquires(key) || takesOver ? 1 : 0;
        hasStarted = hasStarted || step.stateBefore(key);
    }
    return positions;
}

SchedulePositions schedulePositionsOf(const QList<ProgramTrace>& models, const ProgramKey& key)
{
    SchedulePositions distinct;
    QSet<QByteArray> known;
    QHash<QByteArray, CommandRole> roles; // of the holders' commands
    for (const ProgramTrace& model : models) {
        const int holds = int(model.acquisitionsOf(key).size());
        QByteArray previous;
        const SchedulePositions all = commandsOfModel(model, key);
        for (qsizetype i = 0; i < all.size(); ++i) {
            SchedulePosition position = all[i];
            const SchedulePosition* const next = i + 1 < all.size() ? &all[i + 1] : nullptr;

            // Only an undisturbed hold shows whether a new TTL is a release.
            const QByteArray call = position.verb + position.step().options().join(' ');
            const bool isHolder = model.start != LockStart::Free && position.earlierHolds > 0;
            if (isHolder && position.role != CommandRole::Attempt)
                position.role = roles.value(call, position.role);
            else if (position.role != CommandRole::Attempt)
                roles.insert(call, position.role);

            const SnapshotKey* const held = position.step().stateBefore(key);
            const QByteArray write
                = position.verb + QByteArray::number(int(position.role)) + (held && held->ttlMs < 0 ? "!" : "");
            const QByteArray command
                = write + call + holdOfPosition(position, holds) + QByteArray::number(int(model.start));
            const QByteArray inContext = previous + '>' + command;
            const QByteArray byCount = command + '#' + QByteArray::number(position.repeats);
            const bool isRepetition = std::exchange(previous, position.verb) == position.verb && known.contains(command)
                && (known.contains(inContext) || !isLastRenewalBeforeWork(position, next, key));
            const bool isUsual = isHolder && known.contains(call) && !mayDifferAfterStart(position);
            if (isUsual || isRepetition || known.contains(inContext) || known.contains(byCount))
                continue;

            position.isRequired
                = position.role != CommandRole::Read && position.step().mayWrite(key) && !known.contains(write);
            known += { call, write, command, inContext, byCount };
            distinct.append(position);
        }
    }
    return distinct;
}

} // namespace lockscope
