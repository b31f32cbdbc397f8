// SPDX-License-Identifier: GPL-3.0-or-later
#include "memory/recordedgroups.h"

#include "assessment/lockaccount.h"
#include "assessment/thresholds.h"
#include "families/familyregistry.h"
#include "locks/expirykind.h"

#include <deque>

namespace lockscope {

namespace {

struct GroupRecord {
    RememberedGroup group;
    qint64 firstAcquiredMs = 0;
    qint64 longestPauseMs = 0; ///< between two acquisitions
    qint64 nextLongestPauseMs = 0;
};

void putKeyFirst(QList<QByteArray>& keys, const QByteArray& key)
{
    if (!keys.isEmpty() && keys.first() == key)
        return;
    keys.removeOne(key);
    keys.prepend(key);
    keys.resize(std::min(keys.size(), RememberedGroup::mostKeys));
}

/// The start of the first gap that lasts beyond `ms`; `otherwiseMs` if that is earlier or there is none.
qint64 watchedUntil(const LockHistory& history, qint64 ms, qint64 otherwiseMs)
{
    for (const RecordedGap& gap : history.gaps) {
        if (gap.untilMs == 0 || gap.untilMs > ms)
            otherwiseMs = std::min(otherwiseMs, std::max(gap.sinceMs, ms));
    }
    // While the recorder watched another server, it could not see this one.
    for (const ServerPeriod& period : history.periods) {
        if (period.sinceMs > ms && !isInherited(period.origin))
            otherwiseMs = std::min(otherwiseMs, period.sinceMs);
    }
    return otherwiseMs;
}

/// The first recorded moment at or after `ms`.
qint64 firstRecordedMoment(const LockHistory& history, qint64 ms)
{
    ms = std::max(ms, history.firstMs);
    for (const RecordedGap& gap : history.gaps) {
        if (gap.sinceMs <= ms)
            ms = std::max(ms, gap.untilMs);
    }
    return ms;
}

void addRecordedAcquisition(GroupRecord& record, const LockHistory& history, qint64 atMs)
{
    const qint64 beforeMs = std::exchange(record.group.lastAcquiredMs, std::max(record.group.lastAcquiredMs, atMs));
    if (record.group.acquisitions++ == 0)
        record.firstAcquiredMs = atMs;
    qint64 pauseMs = atMs - beforeMs;
    if (beforeMs == 0 || pauseMs <= record.nextLongestPauseMs || watchedUntil(history, beforeMs, atMs) < atMs)
        return;
    if (pauseMs > record.longestPauseMs)
        std::swap(pauseMs, record.longestPauseMs);
    record.nextLongestPauseMs = pauseMs;
}

void addRecordedEnding(
    RememberedGroup& group, const LockHistory& history, const HeldInterval& held, const QByteArray& key)
{
    // A handover is certain only if a write replaced the token.
    const bool isOverwritten = held.mode == LockMode::Exclusive && !held.isUncertain;
    if (held.ended == HoldEnd::Released || (held.ended == HoldEnd::HandedOver && !isOverwritten)) {
        ++group.releases;
        group.lastReleasedMs = std::max(group.lastReleasedMs, held.untilMs);
        group.longestReleasedMs = std::max(group.longestReleasedMs, held.untilMs - held.fromMs);
        if (held.untilMs - held.fromMs > group.longestWatchedMs)
            group.longestWatchedMs
                = std::max(group.longestWatchedMs, held.untilMs - firstRecordedMoment(history, held.fromMs));
    } else if (expiryKindOf(held.ended, !held.isPartlyUnobserved(), held.wasShortened) == ExpiryKind::Lapsed) {
        ++group.expiries;
        group.lastExpiredMs = std::max(group.lastExpiredMs, held.untilMs);
        putKeyFirst(group.expiredKeys, key);
    }
}

RememberedGroup finishedGroup(GroupRecord record, const LockHistory& history, qint64 untilMs, qint64 shiftMs)
{
    RememberedGroup& group = record.group;
    // A group is regular if its longest pause recurs. That covers timers, bursts and steady traffic alike.
    const bool doesPauseRecur
        = record.nextLongestPauseMs > 0 && 3 * record.nextLongestPauseMs >= 2 * record.longestPauseMs;
    // Activity that is shorter than the shortest pause which counts as a stop is a single burst.
    const bool hasLasted = Milliseconds(group.lastAcquiredMs - record.firstAcquiredMs) >= threshold::blockingHold;
    if (doesPauseRecur && hasLasted)
        group.periodMs = record.longestPauseMs;
    if (group.lastAcquiredMs != 0)
        group.watchedUntilMs = watchedUntil(history, group.lastAcquiredMs, std::min(history.lastMs, untilMs));
    for (qint64* ms : { &group.lastAcquiredMs, &group.lastReleasedMs, &group.lastExpiredMs, &group.watchedUntilMs })
        *ms += *ms == 0 ? 0 : shiftMs;
    return group;
}

} // namespace

QList<RememberedGroup> recordedGroups(const LockHistory& history, qint64 sinceMs, qint64 untilMs, qint64 shiftMs)
{
    std::deque<GroupRecord> records;
    QHash<LockPlace, GroupRecord*> byPattern;
    std::vector<GroupRecord*> byLock(history.locks.size());
    for (const HeldInterval& held : history.intervals) {
        if (held.fromMs > untilMs || held.untilMs < sinceMs || !isInherited(history.originOf(held)))
            continue;
        const RecordedName& name = history.locks[held.lock];
        GroupRecord*& record = byLock[held.lock];
        if (!record) {
            const LockPlace place(name.database, groupPatternOf(name.key));
            if (!byPattern.contains(place) && byPattern.size() < LockAccount::mostGroups) {
                records.push_back({ { place.first, place.second, FamilyRegistry::instance().byName(name.family) } });
                byPattern.insert(place, &records.back());
            }
            record = byPattern.value(place);
        }
        if (!record)
            continue;
        putKeyFirst(record->group.keys, name.key);
        if (held.isFromKnown && held.fromMs >= sinceMs)
            addRecordedAcquisition(*record, history, held.fromMs);
        if (held.untilMs < untilMs && !held.isPartlyUnobserved())
            addRecordedEnding(record->group, history, held, name.key);
    }
    QList<RememberedGroup> groups;
    for (GroupRecord& record : records)
        groups.append(finishedGroup(std::move(record), history, untilMs, shiftMs));
    return groups;
}

} // namespace lockscope
