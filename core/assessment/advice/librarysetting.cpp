// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/advice/librarysetting.h"

#include "families/libraryhabits.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

struct SettingText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Assessment)
};

QString settingForStuckHold(const LockRecord& lock, const LibraryHabits& habits)
{
    if (!lock.hasDeadline() && habits.alwaysSetsTtl)
        return SettingText::tr("This library always sets a TTL in its current versions. Look for an older version, or "
                               "for a client that has removed the TTL.");
    if (habits.ttlSetting.isEmpty())
        return {};
    if (!lock.hasDeadline())
        return SettingText::tr("To prevent this, give the lock a TTL with %1.").arg(habits.ttlSetting);
    return habits.renewal == Renewal::Manual
        ? SettingText::tr("A holder that dies keeps this lock for its whole TTL, which is set with %1.")
              .arg(habits.ttlSetting)
        : QString();
}

} // namespace

QString librarySettingAdvice(const Problem& problem)
{
    if (problem.keys.isEmpty() || problem.verdict.holdsData)
        return {};
    const LibraryHabits& habits = problem.locks.empty() ? habitsOf(problem.values.family, problem.keys.first())
                                                        : certainHabitsOf(*problem.locks.front());
    if (problem.rule == Rule::RepeatedRun && !habits.minimumHoldSetting.isEmpty())
        return SettingText::tr("The minimum time is set with %1.").arg(habits.minimumHoldSetting);
    if (problem.kind == ProblemKind::LeaseTooShort && !habits.ttlSetting.isEmpty())
        return ttlSettingAdvice(habits.ttlSetting);
    // A holder that has renewed its lock may need a longer TTL, and not a shorter one.
    if (problem.rule == Rule::RenewalsStopped && habits.renewal == Renewal::Manual && !habits.ttlSetting.isEmpty())
        return ttlSettingAdvice(habits.ttlSetting);
    const bool isStuck = problem.isAboutCurrentHolds() && problem.kind != ProblemKind::Deadlock
        && problem.severity != TraceSeverity::Info && !problem.verdict.mayStillRenew();
    return isStuck && !problem.locks.empty() ? settingForStuckHold(*problem.locks.front(), habits) : QString();
}

bool isLibrarySettingTheCause(const Problem& problem)
{
    const LockRecord* lock = problem.locks.empty() ? nullptr : &*problem.locks.front();
    const bool wasTtlRemoved = lock && !lock->hasDeadline() && certainHabitsOf(*lock).alwaysSetsTtl;
    return wasTtlRemoved || problem.kind == ProblemKind::LeaseTooShort || problem.rule == Rule::RepeatedRun;
}

QString ttlSettingAdvice(const QString& setting) { return SettingText::tr("The TTL is set with %1.").arg(setting); }

} // namespace lockscope
