// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/unknownage.h"

#include <QCoreApplication>

namespace lockscope {

bool isExcludedByUnknownAge(const LockFilter& filter, const LockRecord& lock, SteadyTime now)
{
    if (!lock.mayBeHeldLonger(now) || !filter.dependsOnTime() || filter.accepts(lock, now))
        return false;
    return filter.accepts(withExactAge(lock, Milliseconds(maximumTtlMs), now), now);
}

LockRecord withExactAge(LockRecord lock, Milliseconds age, SteadyTime now)
{
    lock.acquiredAt = now - age;
    lock.isAcquiredAtEarliest = false;
    if (lock.isAgeFrozen())
        lock.verifiedAt = now; // where the age of an unconfirmed lock ends
    return lock;
}

QString unknownAgeText(quint64 locks)
{
    if (locks == 0)
        return {};
    return QCoreApplication::translate(
        "lockscope::UnknownAge", "%n more locks have an unknown age and may also match.", nullptr, int(locks));
}

Coverage filterCoverage(const LockFilter& filter, const LockSnapshot& snapshot)
{
    Coverage coverage = Coverage::complete();
    const auto unknown = std::ranges::count_if(
        snapshot.locks, [&](const LockRecord& lock) { return isExcludedByUnknownAge(filter, lock, snapshot.takenAt); });
    if (unknown > 0)
        coverage.add({ BlindSpot::Kind::UnknownAges,
            QCoreApplication::translate("lockscope::UnknownAge", "%n more locks have an unknown age and may also match",
                nullptr, int(unknown)) });
    return coverage;
}

} // namespace lockscope
