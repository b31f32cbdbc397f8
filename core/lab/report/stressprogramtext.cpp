// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/report/stressprogramtext.h"

#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "lab/model/stresstext.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr int longestProgramKey = 80;

QString programTimeText(Milliseconds time)
{
    return time < std::chrono::seconds(1) ? StressText::tr("%1 ms").arg(time.count()) : durationText(time);
}

QString programLockLine(const ProgramLock& lock)
{
    const QString ttl = lock.ttl ? StressText::tr("TTL %1").arg(programTimeText(*lock.ttl)) : StressText::tr("no TTL");
    const QString held = lock.held ? StressText::tr("held for %1").arg(programTimeText(*lock.held))
                                   : StressText::tr("no release seen");
    return StressText::tr("Lock %1 (database %2, %3, %4): %5")
        .arg(displayText(lock.key, longestProgramKey), QString::number(lock.database), ttl, held, lock.reason);
}

} // namespace

QString programWarningText()
{
    return StressText::tr("Only the Redis server is private. The program's databases, queues and mail stay real. "
                          "Lockscope runs the program up to %1 times within %2 minutes, lets its runs compete for "
                          "their locks, and kills some of them midway.")
        .arg(programlimits::runs)
        .arg(programlimits::test.count());
}

QString programProgressText(const ProgramReport& report)
{
    return StressText::tr("Testing the program: run %1…").arg(std::max(report.runs, 1));
}

QString programHeadline(const ProgramReport& report)
{
    const auto failed = std::ranges::find(report.checks, CheckResult::Failed, &LockCheck::result);
    if (failed != report.checks.end())
        return StressText::tr("The lock %1 is unsafe. %2")
            .arg(displayText(failed->key, longestProgramKey), failed->cause);
    if (!report.obstacle.isEmpty())
        return report.obstacle;
    if (report.result() != CheckResult::Passed)
        return StressText::tr("None of the program's keys could be judged as a lock.");

    const auto unreleased = std::ranges::find(report.locks, true, &ProgramLock::isReleaseUnseen);
    if (unreleased != report.locks.end())
        return StressText::tr(
            "No check failed, but the release of %1 was not tested, because the program was ended first.")
            .arg(displayText(unreleased->key, longestProgramKey));
    return StressText::tr("The checks found no mistake in the program's locks.");
}

QStringList programDetailLines(const ProgramReport& report)
{
    QStringList lines;
    if (report.result() == CheckResult::Failed && !report.obstacle.isEmpty())
        lines += report.obstacle;
    for (const ProgramLock& lock : report.locks)
        lines += programLockLine(lock);

    if (report.exitCode && (report.locks.isEmpty() || *report.exitCode != 0))
        lines += StressText::tr("The first run exited with code %1.").arg(*report.exitCode);
    if (!report.output.isEmpty())
        lines += StressText::tr("Last output of the program:");
    for (const QString& line : report.output)
        lines += QStringLiteral("  ") + line;
    return lines
        << StressText::tr("Runs: %1 in %2.").arg(report.runs).arg(durationText(Milliseconds(report.elapsedMs)));
}

} // namespace lockscope
