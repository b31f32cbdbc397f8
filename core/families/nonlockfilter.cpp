// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/nonlockfilter.h"

#include "families/familyregistry.h"
#include "locks/evidence/contention.h"

#include <QCoreApplication>
#include <QSet>

namespace lockscope {

void removeNonLocks(TraceReport& report, const KeyMarks& marks, const FamilyRegistry& registry)
{
    const auto isData = [&](qint32 database, const QByteArray& key) {
        const std::optional<KeyMark> mark = marks.entryOf(database, key).mark;
        return mark ? mark == KeyMark::None : registry.isDeclaredAsData(key);
    };
    report.stalledKeys.removeIf([&](const TracedLock& key) { return isData(key.database, key.key); });
    report.polledKeys.removeIf([&](const PolledKey& key) { return isData(key.database, key.key); });
    report.unmatchedDeletes.removeIf([&](const UnmatchedDeletes& one) { return isData(one.database, one.key); });
    QSet<quint64> removed;
    report.locks.removeIf([&](const TracedLock& lock) {
        const bool isRemoved = isData(lock.database, lock.key);
        if (isRemoved)
            removed.insert(lock.id);
        return isRemoved;
    });
    report.groups.removeIf(
        [&](const TracedGroup& group) { return !group.pattern.isEmpty() && isData(group.database, group.pattern); });
    report.contention = withoutContentionGroups(report.contention, [&](const ContentionGroup& group) {
        return isData(group.database, group.pattern) || isData(group.database, group.topKey.key);
    });
    QList<TraceFinding> findings = std::exchange(report.findings, {});
    for (TraceFinding& finding : findings) {
        const qsizetype count
            = finding.keys.removeIf([&](const QByteArray& key) { return isData(finding.database, key); });
        finding.keyCount = std::max<qint64>(finding.keyCount - count, 0);
        if (count == 0 || (!finding.keys.isEmpty() && finding.kind != TraceFinding::Kind::Deadlock))
            report.findings += finding;
    }
    if (removed.isEmpty())
        return;
    for (TracedLock& lock : report.locks) {
        for (TracedWaiter& waiter : lock.waiters)
            waiter.heldLocks.removeIf([&removed](quint64 id) { return removed.contains(id); });
    }
    report.notes += QCoreApplication::translate(
        "lockscope::Trace", "Keys omitted because they are marked or declared as not being locks: %1.")
                        .arg(removed.size());
}

} // namespace lockscope
