// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/possiblelist.h"

#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "families/selectedkey.h"

#include <QCoreApplication>
#include <QSet>

namespace lockscope {

namespace {

struct PossibleWords {
    Q_DECLARE_TR_FUNCTIONS(lockscope::PossibleLocks)
};

constexpr qsizetype mostNamedPossibleLocks = 5;

bool passesFilter(const PossibleLock& key, const LockFilter& filter, SteadyTime now)
{
    return filter.isEmpty() || (key.hold && filter.accepts(*key.hold, now));
}

} // namespace

bool listsOnlySelectedKeys(const QList<PossibleLock>& sample)
{
    return std::ranges::any_of(sample, [](const PossibleLock& key) { return key.hold && isOnlySelected(*key.hold); });
}

QList<PossibleLock> filteredPossibleLocks(const QList<PossibleLock>& sample, const LockFilter& filter, SteadyTime now)
{
    QList<PossibleLock> keys = sample;
    keys.removeIf([&](const PossibleLock& key) { return !passesFilter(key, filter, now); });
    return keys;
}

QList<PossibleLock> likeliestPossibleLocks(const QList<PossibleLock>& sample, const LockFilter& filter, SteadyTime now)
{
    QList<PossibleLock> keys;
    QSet<quint64> crowds;
    for (const PossibleLock& key : sample) {
        if (keys.size() == mostNamedPossibleLocks)
            break;
        if ((key.crowd != 0 && crowds.contains(key.crowd)) || !passesFilter(key, filter, now))
            continue;
        crowds.insert(key.crowd);
        keys += key;
    }
    return keys;
}

QString possibleTtlText(const PossibleLock& key, SteadyTime now)
{
    return key.deadline == noDeadline ? PossibleWords::tr("none", "a TTL")
                                      : wholeSecondsText(std::chrono::floor<Milliseconds>(key.deadline - now));
}

QString possibleIdleText(const PossibleLock& key, SteadyTime now)
{
    const auto idle = std::chrono::floor<Milliseconds>(now - key.unchangedSince);
    return !key.isIdleKnown && idle < std::chrono::minutes(1) ? PossibleWords::tr("unknown", "an idle time")
                                                              : QStringLiteral("\u2265 ") + wholeSecondsText(idle);
}

QString possibleLockLine(const PossibleLock& key, SteadyTime now)
{
    const QString ttl = key.deadline == noDeadline ? PossibleWords::tr("no TTL")
                                                   : PossibleWords::tr("TTL %1").arg(possibleTtlText(key, now));
    const QString line = key.crowd == 0 ? PossibleWords::tr("%1 (%2, idle %3)")
                                        : PossibleWords::tr("%1 (%2, idle %3), one of many similar keys");
    return line.arg(displayText(key.key), ttl, possibleIdleText(key, now));
}

} // namespace lockscope
