// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/scheduleposition.h"

#include <algorithm>

namespace lockscope {

namespace {

using PositionRole = SchedulePosition::Role;

PositionRole roleAfterAcquisition(const ProgramStep& step, const ProgramKey& key, const ProgramHold* firstHold)
{
    // A result that is stored after the expiry creates the key too.
    if (step.acquires(key) && (step.isConditional || !firstHold || step.shape == firstHold->acquisition.shape))
        return PositionRole::Attempt;
    for (qsizetype i = 0; firstHold && i < firstHold->steps.size(); ++i) {
        if (firstHold->steps[i].sentAt() == step.sentAt() && firstHold->isRelease(i))
            return PositionRole::Release;
    }

    const bool onlyDeletes = step.mayDelete.contains(key.name) && !step.changes(key);
    if (step.releases(key) || onlyDeletes)
        return PositionRole::Release;
    return step.changes(key) || step.mayRenew.contains(key.name) ? PositionRole::Renewal : PositionRole::Read;
}

/// Every command on the key, however often it recurs.
SchedulePositions commandsOfModel(const ProgramTrace& model, const ProgramKey& key, bool startsStale)
{
    const std::optional<ProgramHold> hold = startsStale ? std::nullopt : std::optional(ProgramHold::of(model, key));
    SchedulePositions positions;
    QHash<std::pair<QByteArray, bool>, int> sent;
    int holds = 0;
    for (qsizetype i = 0; i < model.steps.size(); ++i) {
        const ProgramStep& step = model.steps[i];
        if (!step.names(key) || step.isBlocking())
            continue;

        SchedulePosition position { model, i, step.verbOn(key), 0, holds, PositionRole::Attempt, startsStale };
        position.repeats = sent[{ position.verb, position.followsSignal() }]++;
        if (holds > 0)
            position.role = roleAfterAcquisition(step, key, hold ? &*hold : nullptr);
        positions.append(position);

        const bool takesOver = startsStale && holds == 0 && step.changes(key) && step.stateAfter(key)
            && step.stateAfter(key)->dump != step.stateBefore(key)->dump;
        holds += step.acquires(key) || takesOver ? 1 : 0;
    }
    return positions;
}

} // namespace

SchedulePositions schedulePositionsOf(
    const QList<ProgramTrace>& undisturbed, const ProgramTrace& stale, const ProgramKey& key)
{
    SchedulePositions all;
    for (const ProgramTrace& model : undisturbed)
        all += commandsOfModel(model, key, false);
    all += commandsOfModel(stale, key, true);

    SchedulePositions distinct;
    QSet<QByteArray> verbs;
    QSet<QByteArray> known;
    for (qsizetype i = 0; i < all.size(); ++i) {
        SchedulePosition position = all.at(i);
        const SnapshotKey* const held = position.step().stateBefore(key);
        const bool isAttempt = position.role == PositionRole::Attempt;
        const bool isPermanent = held && held->ttlMs < 0;
        const QByteArray command = position.verb + QByteArray::number(int(position.role)) + (isPermanent ? "!" : "");
        const bool beginsModel = i == 0 || all.at(i - 1).model.startedAt != position.model.startedAt;
        const QByteArray previous = beginsModel ? QByteArray() : all.at(i - 1).verb;
        const QByteArray inContext = previous + '>' + command;
        const QByteArray byCount
            = command + '#' + QByteArray::number(position.repeats) + (position.startsStale ? "s" : "");

        // Once a run has taken a stale lock over, it is a holder like any other.
        const bool isUsual = position.startsStale && (beginsModel || (!isAttempt && verbs.contains(position.verb)));
        const bool isRepetition = known.contains(command) && previous == position.verb;
        if (isUsual || isRepetition || known.contains(inContext) || known.contains(byCount))
            continue;

        position.isRequired
            = position.role != PositionRole::Read && position.step().mayWrite(key) && !known.contains(command);
        known += { command, inContext, byCount };
        verbs.insert(position.verb);
        distinct.append(position);
    }
    return distinct;
}

} // namespace lockscope
