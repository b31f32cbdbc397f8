// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/missedruns.h"

#include "families/lockrole.h"
#include "lab/model/stresstext.h"

#include <algorithm>

namespace lockscope {

namespace {

QSet<QByteArray> groupsOfProgramKeys(const QList<ProgramKey>& keys)
{
    QSet<QByteArray> groups;
    for (const ProgramKey& key : keys)
        groups.insert(groupPatternOf(key.name));
    return groups;
}

} // namespace

QString missedRunText(const ProgramTrace& trace, const ProgramSecrets& secrets)
{
    QString text = StressText::tr("The last run reached its time limit.");
    if (trace.exitCode)
        text = StressText::tr("The last run exited with code %1.").arg(*trace.exitCode);
    else if (trace.triggerFailure)
        text = StressText::tr("The last run's trigger failed with exit code %1.").arg(*trace.triggerFailure);

    if (!trace.lines.isEmpty())
        text += u' ' + StressText::tr("Its last line was \"%1\".").arg(secrets.shown(trace.lines.last().comparable()));
    return text;
}

QString missedCheckText(const ProgramChecks& checks, ProgramCheck check, const QString& cause)
{
    return StressText::tr("The check %1 could not run, because the program missed its commands on %2 in %3 tries. %4")
        .arg(ProgramChecks::nameOf(check), checks.keyText(), QString::number(triesOfMissedRun), cause);
}

Task<bool> repeatMissedRuns(ProgramChecks& checks, ProgramCheck check, bool isRequired, MissableSchedule schedule)
{
    QString cause;
    for (int tries = 0; tries < (isRequired ? triesOfMissedRun : 1); ++tries) {
        cause = co_await schedule();
        if (cause.isEmpty())
            co_return true;
    }

    if (isRequired)
        checks.block(check, missedCheckText(checks, check, cause));
    else
        checks.skip(check, StressText::tr("The program did not repeat the commands that this check needs."));
    co_return false;
}

bool isLockedOut(const ProgramTrace& run, const ProgramTrace& undisturbed, const ProgramKey& key)
{
    const QHash<ProgramKey, SteadyTime> releases = undisturbed.firstReleases();
    const QList<ProgramKey> others
        = (undisturbed.createdKeys() + undisturbed.readThenSetKeys()).mid(0, mostComparedKeys);
    return std::ranges::any_of(others, [&](const ProgramKey& other) {
        const auto first = std::ranges::find_if(run.steps, [&](const ProgramStep& step) { return step.names(other); });
        const bool isRefused = first != run.steps.end() && first->stateBefore(other) && !first->changes(other);
        return other != key && isRefused && releases.contains(other) && !belongsToBroker(other);
    });
}

QList<ProgramKey> missedKeysOf(const ProgramTrace& second, const ProgramTrace& first, QList<ProgramKey> keys)
{
    const QSet<QByteArray> repeated = groupsOfProgramKeys(second.createdKeys() + second.readThenSetKeys());
    keys.removeIf([&repeated](const ProgramKey& key) { return repeated.contains(groupPatternOf(key.name)); });

    // An ID of letters does not form a group, so a new key from the same command counts as this run's own.
    const QSet<QByteArray> usual = groupsOfProgramKeys(first.createdKeys() + first.readThenSetKeys());
    QSet<QByteArray> commandsOfNewKeys;
    for (const ProgramStep& step : second.steps) {
        const auto isNew = [&](const QByteArray& name) {
            return step.acquires({ step.database, name }) && !usual.contains(groupPatternOf(name));
        };
        if (std::ranges::any_of(step.keys, isNew))
            commandsOfNewKeys.insert(isScriptCall(step.name()) ? QByteArray() : step.name());
    }

    keys = keys.mid(0, mostComparedKeys);
    keys.removeIf([&](const ProgramKey& key) {
        const ProgramHold hold = ProgramHold::of(first, key);
        const QByteArray& command = hold.acquisition.name();
        return !hold.mayBeLock() || commandsOfNewKeys.contains(isScriptCall(command) ? QByteArray() : command);
    });
    return keys;
}

} // namespace lockscope
