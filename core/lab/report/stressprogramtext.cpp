// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/report/stressprogramtext.h"

#include "base/durationtext.h"
#include "base/measuredtext.h"
#include "base/text/bytetext.h"
#include "base/text/programtext.h"
#include "lab/model/lockcheck.h"
#include "lab/model/stresstext.h"
#include "lab/report/stresscommandline.h"

#include <QHash>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int longestProgramKey = 80;
constexpr qsizetype programKeysNamed = 4;
constexpr qsizetype untestedGroupsNamed = 100;

QString programLockLine(const ProgramLock& lock)
{
    const QString ttl
        = lock.ttl ? StressText::tr("TTL %1").arg(measuredLengthText(lock.ttl->count())) : StressText::tr("no TTL");
    const QString held = lock.held ? StressText::tr("held for %1").arg(measuredLengthText(lock.held->count()))
                                   : StressText::tr("no release seen");
    return StressText::tr("Lock %1 (database %2, %3, %4): %5")
        .arg(displayText(lock.key, longestProgramKey), QString::number(lock.database), ttl, held, lock.reason);
}

QString programKeysText(const QByteArrayList& keys, qsizetype named = programKeysNamed)
{
    QStringList names;
    for (const QByteArray& key : keys)
        names += displayText(key, longestProgramKey);
    names.removeDuplicates();

    const QString shown = names.mid(0, named).join(QStringLiteral(", "));
    return names.size() <= named ? shown
                                 : StressText::tr("%1 and %2 more").arg(shown, QString::number(names.size() - named));
}

/// The checks of proven locks that were not decided, each with its locks unless it concerns all of them.
QStringList undecidedProgramChecks(const ProgramReport& report, const QByteArrayList& locks)
{
    QByteArrayList names;
    QHash<QByteArray, QByteArrayList> keys;
    for (const LockCheck& check : report.checks) {
        // A remark on exclusion says that the work could not be seen.
        const bool isUndecided = check.result == CheckResult::NotTested
            || (check.result == CheckResult::Remark && check.name == "exclusion");
        if (!isUndecided || !locks.contains(check.key))
            continue;
        if (!keys.contains(check.name))
            names += check.name;
        keys[check.name] += check.key;
    }

    QStringList texts;
    for (const QByteArray& name : std::as_const(names)) {
        texts += QString::fromLatin1(name);
        if (keys[name].size() < locks.size())
            texts.last() += QStringLiteral(" (%1)").arg(programKeysText(keys[name]));
    }
    return texts;
}

/// For a lock that the program still held when the lab ended it.
QStringList unseenWriteSentences(const ProgramLock& lock)
{
    // Each check of a daemon takes about one run of the full duration.
    constexpr int runsOfFullDuration = 8;
    const QString key = displayText(lock.key, longestProgramKey);

    QStringList sentences;
    if (lock.neededDuration) {
        sentences += textForProgram(StressText::tr("No renewal of %1 was seen; its TTL needs --duration %2s."),
            StressText::tr("No renewal of %1 was seen; its TTL needs %2 s in “Run for”."))
                         .arg(key, QString::number(lock.neededDuration->count()));
        if (*lock.neededDuration * runsOfFullDuration > programlimits::test)
            sentences += StressText::tr("That is too long for a test, so give the lock a shorter TTL instead.");
    } else if (lock.isRenewalUnseen) {
        sentences += StressText::tr("No renewal of %1 was seen within its TTL.").arg(key);
    }

    if (lock.isReleaseUnseen)
        sentences
            += StressText::tr("The release of %1 was not tested, because the program ended without one.").arg(key);
    return sentences;
}

/// One for each finding, with the keys that it concerns.
QStringList programRemarkSentences(const ProgramReport& report)
{
    QStringList findings;
    QHash<QString, QByteArrayList> keys;
    for (const LockCheck& check : report.checks) {
        if (check.result != CheckResult::Remark)
            continue;
        if (!keys.contains(check.finding))
            findings += check.finding;
        keys[check.finding] += check.key;
    }

    QStringList sentences;
    for (const QString& finding : std::as_const(findings))
        sentences += StressText::tr("Remark on %1: %2.").arg(programKeysText(keys[finding]), finding);
    return sentences;
}

QString programPassText(const ProgramReport& report)
{
    QByteArrayList locks;
    for (const ProgramLock& lock : report.locks)
        locks += lock.key;
    QStringList untested = undecidedProgramChecks(report, locks);
    if (!report.untestedGroups.isEmpty())
        untested += programKeysText(report.untestedGroups, untestedGroupsNamed);

    const QStringList remarks = programRemarkSentences(report);
    QStringList sentences;
    if (!remarks.isEmpty() || !untested.isEmpty() || !programWaiterText(report).isEmpty())
        sentences += StressText::tr("No check failed for %1.").arg(programKeysText(locks));
    else
        sentences += StressText::tr("The checks found no mistake in %1.").arg(programKeysText(locks));

    sentences += remarks;
    if (!untested.isEmpty())
        sentences += StressText::tr("Not tested: %1.").arg(untested.join(QStringLiteral(", ")));

    // The lock that needs a longer run matters most.
    auto held
        = std::ranges::find_if(report.locks, [](const ProgramLock& lock) { return lock.neededDuration.has_value(); });
    if (held == report.locks.end())
        held = std::ranges::find_if(
            report.locks, [](const ProgramLock& lock) { return lock.isReleaseUnseen || lock.isRenewalUnseen; });
    if (held != report.locks.end())
        sentences += unseenWriteSentences(*held);
    return sentences.join(u' ');
}

QStringList programQuotation(const QString& title, const QStringList& quoted)
{
    QStringList lines;
    for (const QString& line : quoted)
        lines += QStringLiteral("  ") + line;
    if (!lines.isEmpty())
        lines.prepend(title);
    return lines;
}

} // namespace

QString programWarningText(const ProgramConfig& config)
{
    QString text
        = StressText::tr("Only the Redis server is private. The program's databases, queues and mail stay real. "
                         "Lockscope runs the program up to %1 times within %2 minutes, lets its runs compete for "
                         "their locks, and kills some of them midway.")
              .arg(programlimits::runs)
              .arg(programlimits::test.count());
    if (config.trigger.isEmpty() && !config.duration)
        return text + u' '
            + StressText::tr("If the program does not exit, set a duration or a trigger; otherwise its first run can "
                             "take %1 minutes.")
                  .arg(programlimits::firstRun.count());
    if (config.trigger.isEmpty())
        return text;

    return text + u' '
        + StressText::tr("Each run also starts the trigger. A trigger that fails is tried up to %1 times, with growing "
                         "pauses, but never again once the run has tried a lock for it or printed the work. Stop all "
                         "other instances of the program first, because the trigger could reach them.")
              .arg(programlimits::triggers);
}

QString programProgressText(const ProgramReport& report)
{
    return StressText::tr("Testing the program: run %1…").arg(std::max(report.runs, 1));
}

QString programHeadline(const ProgramReport& report)
{
    if (report.result() == CheckResult::Passed)
        return programPassText(report);

    QString text = report.obstacle;
    const auto failed = std::ranges::find(report.checks, CheckResult::Failed, &LockCheck::result);
    if (failed != report.checks.end())
        text = StressText::tr("The lock %1 is unsafe. %2")
                   .arg(displayText(failed->key, longestProgramKey), failed->cause);
    else if (text.isEmpty())
        text = StressText::tr("None of the program's keys could be judged as a lock.");

    if (!report.untestedGroups.isEmpty())
        text += u' '
            + StressText::tr("Not tested: %1.").arg(programKeysText(report.untestedGroups, untestedGroupsNamed));
    return text;
}

QString programWaiterText(const ProgramReport& report)
{
    const auto waited
        = std::ranges::find_if(report.locks, [](const ProgramLock& lock) { return lock.waiterDuration.has_value(); });
    if (waited == report.locks.end() || report.result() != CheckResult::Passed)
        return {};
    return textForProgram(StressText::tr("A refused run was still waiting for %1 when the lab ended it; to see "
                                         "whether it gives up and works, use --duration %2s."),
        StressText::tr("A refused run was still waiting for %1 when the lab ended it; to see whether it gives up "
                       "and works, enter %2 s in “Run for”."))
        .arg(displayText(waited->key, longestProgramKey), QString::number(waited->waiterDuration->count()));
}

QString programAdviceText(const ProgramReport& report)
{
    if (report.advice == ProgramAdvice::None)
        return {};
    if (report.advice == ProgramAdvice::Trigger)
        return textForProgram(
            StressText::tr("If the program takes a lock for each request or job, send one with --trigger."),
            StressText::tr(
                "If the program takes a lock for each request or job, enter a command that sends one in “Request”."));
    return report.holderLines.isEmpty()
        ? textForProgram(
            StressText::tr(
                "To test exclusion, make the program print a line during its work, and match it with --work."),
            StressText::tr(
                "To test exclusion, make the program print a line during its work, and enter that line in “Work”."))
        : textForProgram(
            StressText::tr("To test exclusion, use --work to match a line that appears only if the work was done."),
            StressText::tr("To test exclusion, fill in “Work” with a line that appears only if the work was done."));
}

QStringList programFactLines(const ProgramReport& report)
{
    QStringList lines;
    if (report.result() == CheckResult::Failed && !report.obstacle.isEmpty())
        lines += report.obstacle;
    for (const ProgramLock& lock : report.locks)
        lines += programLockLine(lock);
    if (const QString waiter = programWaiterText(report); !waiter.isEmpty())
        lines += waiter;

    if (report.exitCode && (report.locks.isEmpty() || *report.exitCode != 0))
        lines += StressText::tr("The first run exited with code %1.").arg(*report.exitCode);
    lines += programQuotation(StressText::tr("Last commands and their replies:"), report.commands);
    return lines
        << StressText::tr("Runs: %1 in %2.").arg(report.runs).arg(durationText(Milliseconds(report.elapsedMs)));
}

QStringList programDetailLines(const ProgramReport& report)
{
    QStringList lines = programFactLines(report);
    if (!report.obstacle.isEmpty()) {
        lines += programQuotation(StressText::tr("Last output of the program:"), report.output);
        lines += programQuotation(StressText::tr("Last output of the trigger:"), report.triggerOutput);
    }
    if (report.advice == ProgramAdvice::None)
        return lines;

    lines += programAdviceText(report);
    if (report.advice == ProgramAdvice::Work) {
        QStringList printed;
        for (const ProgramHolderLine& line : report.holderLines)
            printed += line.text;
        lines += programQuotation(StressText::tr("Lines that holders printed:"), printed);
    }
    if (report.nextRun)
        lines += programQuotation(StressText::tr("Example of the next run:"), { programCommandLine(*report.nextRun) });
    return lines;
}

} // namespace lockscope
