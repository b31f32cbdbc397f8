// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/scheduleposition.h"

#include "base/lookup.h"

#include <QRegularExpression>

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

    const bool onlyDeletes = step.mayDelete.contains(key.name) && !step.changes(key);
    if (step.releases(key) || onlyDeletes)
        return CommandRole::Release;
    return step.changes(key) || step.mayRenew.contains(key.name) ? CommandRole::Renewal : CommandRole::Read;
}

/// Every command on the key, however often it recurs. The command that finds a placed lock is part of the start.
SchedulePositions commandsOfModel(const ProgramTrace& model, const ProgramKey& key)
{
    const std::optional<ProgramHold> hold
        = model.start == LockStart::Free ? std::optional(ProgramHold::of(model, key)) : std::nullopt;
    SchedulePositions positions;
    QHash<std::pair<QByteArray, bool>, int> sent;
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
        if (hasStarted)
            positions.append(position);

        const bool takesOver = !hold && holds == 0 && step.changes(key) && step.stateAfter(key)
            && step.stateAfter(key)->dump != step.stateBefore(key)->dump;
        holds += step.acquires(key) || takesOver ? 1 : 0;
        hasStarted = hasStarted || step.stateBefore(key);
    }
    return positions;
}

/// The arguments that look like options. Longer words and other numbers are mostly tokens, counts or times.
QByteArray optionsOfStep(const ProgramStep& step)
{
    static const QRegularExpression option(QStringLiteral("^(?:[01]?|[[:alpha:]_]{1,8})$"));
    const auto isOption = [](const QByteArray& word) { return QString::fromLatin1(word).contains(option); };
    return itemsWhere(step.words(), isOption).join(' ');
}

/// The same for all holds that need no test of their own. A daemon's holds are mostly the turns of a loop.
QByteArray holdOfPosition(const SchedulePosition& position, int holds)
{
    const ProgramTrace& model = position.model;
    const bool isFinite = (model.exitCode || model.triggerEndedAt) && !model.signaledAt;
    const int hold = position.earlierHolds + (position.role == CommandRole::Attempt ? 1 : 0);
    return '@' + QByteArray::number(isFinite && hold == holds ? hold : std::min(hold, isFinite ? holdsTestedAlike : 2));
}

} // namespace

SchedulePositions schedulePositionsOf(const QList<ProgramTrace>& models, const ProgramKey& key)
{
    SchedulePositions distinct;
    QSet<QByteArray> known;
    for (const ProgramTrace& model : models) {
        const int holds = int(model.acquisitionsOf(key).size());
        QByteArray previous;
        for (const SchedulePositions all = commandsOfModel(model, key); SchedulePosition position : all) {
            const SnapshotKey* const held = position.step().stateBefore(key);
            const QByteArray write
                = position.verb + QByteArray::number(int(position.role)) + (held && held->ttlMs < 0 ? "!" : "");
            const QByteArray command = write + optionsOfStep(position.step()) + holdOfPosition(position, holds)
                + QByteArray::number(int(model.start));
            const QByteArray inContext = previous + '>' + command;
            const QByteArray byCount = command + '#' + QByteArray::number(position.repeats);
            const bool isRepetition
                = std::exchange(previous, position.verb) == position.verb && known.contains(command);

            // Once a run has taken a lock over, it is a holder like any other.
            const bool isUsual = model.start != LockStart::Free && position.earlierHolds > 0
                && containsBy(distinct, position.verb, &SchedulePosition::verb);
            if (isUsual || isRepetition || known.contains(inContext) || known.contains(byCount))
                continue;

            position.isRequired
                = position.role != CommandRole::Read && position.step().mayWrite(key) && !known.contains(write);
            known += { write, command, inContext, byCount };
            distinct.append(position);
        }
    }
    return distinct;
}

} // namespace lockscope
