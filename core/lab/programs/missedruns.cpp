// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/missedruns.h"

#include "base/text/programtext.h"
#include "families/lockrole.h"
#include "lab/model/stresstext.h"

#include <algorithm>
#include <ranges>

namespace lockscope {

QSet<QByteArray> groupsOfProgramKeys(const ProgramKeys& keys)
{
    return keys | std::views::transform([](const ProgramKey& key) { return groupPatternOf(key.name); })
        | std::ranges::to<QSet<QByteArray>>();
}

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

QString durationAdviceText(std::chrono::seconds duration)
{
    return textForProgram(StressText::tr("Use --duration %1s."), StressText::tr("Enter %1 s in “Run for”."))
        .arg(duration.count());
}

QString untestedWriteText(const ProgramChecks& checks, const ProgramStep& write)
{
    return StressText::tr("The command [%1] was not tested.").arg(checks.commandsText({ write }));
}

Task<> repeatMissedRuns(const KeyUnderTest& key, ProgramCheck check, MissableSchedule schedule, bool isRequired)
{
    QString cause = co_await schedule();
    for (int tries = 1; !cause.isEmpty() && isRequired && key.m_isOwn && tries < triesOfMissedRun; ++tries)
        cause = co_await schedule();

    if (!cause.isEmpty() && isRequired && key.m_isOwn)
        key.m_checks.block(check,
            StressText::tr("The check %1 could not run, because the program missed its commands on %2 in %3 tries. %4")
                .arg(ProgramChecks::nameOf(check), key.m_checks.keyText(), QString::number(triesOfMissedRun), cause));
    else if (!cause.isEmpty())
        key.m_checks.skip(check, StressText::tr("The program did not repeat the commands that this check needs."));
}

ProgramKeys missedKeysOf(const ProgramTrace& second, const ProgramTrace& first, ProgramKeys keys)
{
    const QSet<QByteArray> repeated = groupsOfProgramKeys(second.acquiredKeys());
    keys.removeIf([&repeated](const ProgramKey& key) { return repeated.contains(groupPatternOf(key.name)); });

    // An ID of letters does not form a group, so a new key from the same command counts as this run's own.
    const QSet<QByteArray> usual = groupsOfProgramKeys(first.acquiredKeys());
    const auto isNew = [&usual](const ProgramKey& key) { return !usual.contains(groupPatternOf(key.name)); };
    const auto commandOf
        = [](const ProgramStep& step) { return isScriptCall(step.name()) ? QByteArray() : step.name(); };
    const auto takesNewKey = [&](const ProgramStep& step) { return std::ranges::any_of(step.acquiredKeys(), isNew); };
    const auto commandsOfNewKeys = itemsWhere(second.steps, takesNewKey) | std::views::transform(commandOf)
        | std::ranges::to<QSet<QByteArray>>();

    keys = keys.mid(0, mostComparedKeys);
    keys.removeIf([&](const ProgramKey& key) {
        const ProgramHold hold = ProgramHold::of(first, key);
        return !hold.mayBeLock() || commandsOfNewKeys.contains(commandOf(hold.acquisition));
    });
    return keys;
}

} // namespace lockscope
