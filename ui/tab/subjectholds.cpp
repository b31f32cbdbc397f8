// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/subjectholds.h"

#include "assessment/holdidentity.h"
#include "families/model/lockholders.h"
#include "locks/evidence/tracereport.h"
#include "locktable/locktablemodel.h"
#include "recording/recordedlock.h"
#include "table/lockrows.h"

#include <algorithm>

namespace lockscope {

namespace {

/// Whether a trace has shown the present holder of `lock`.
bool hasTracedHolder(const LockRecord& lock, const QList<quint64>& tracedTokens)
{
    const auto isTraced
        = [&tracedTokens](const LockHolder& holder) { return tracedTokens.contains(traceTokenId(holder.token)); };
    return tracedTokens.contains(traceTokenId(lock.token))
        || (lock.extras->holders && std::ranges::any_of(*lock.extras->holders, isTraced));
}

/// A recording has only a hash of the token, which proves nothing if every holder writes that token.
bool isRecordedHold(const LockRecord& lock, TokenPrint recorded)
{
    return lock.hasToken && holderCountOf(lock) <= 1 && tokenPrintOf(lock.token) == recorded
        && tokenScopeOf(lock.token, lock.type, lock.family) != TokenScope::Shared;
}

constexpr qsizetype mostRequestedLocks = 10'000; // that Show selects for a filter

} // namespace

QList<LockRecord> locksOfSubject(const LockTableModel& model, const LockSubject& subject)
{
    QHash<std::pair<qint32, QByteArray>, SharedLock> named;
    for (const LockSubject::Lock& lock : subject.locks) {
        if (!lock.hold)
            named.insert({ lock.database, lock.key }, {});
    }
    const LockFilter filter = LockFilter::parse(subject.filter);
    const LockCensus all = model.census();
    QList<LockRecord> locks;
    for (quint32 slot = 0; (!named.isEmpty() || !filter.isEmpty()) && slot < all.rows->slotEnd(); ++slot) {
        const LockRecord* lock = all.rows->at(slot);
        if (!lock)
            continue;
        if (const auto found = named.find({ lock->database, lock->key }); found != named.end())
            *found = all.rows->shared(slot);
        else if (!filter.isEmpty() && locks.size() < mostRequestedLocks && filter.accepts(*lock, all.now))
            locks += *lock;
    }
    for (const LockSubject::Lock& lock : subject.locks) {
        if (const SharedLock hold = lock.hold ? lock.hold : named.take({ lock.database, lock.key }))
            locks += *hold;
    }
    return locks;
}

bool findTracedHolds(const LockTableModel& model, LockSubject& subject)
{
    const auto isTraced = [](const LockSubject::Lock& lock) { return !lock.hold && !lock.tracedTokens.isEmpty(); };
    if (std::ranges::none_of(subject.locks, isTraced))
        return true;

    const QList<LockRecord> listed = locksOfSubject(model, subject);
    for (LockSubject::Lock& lock : subject.locks) {
        const auto found = std::ranges::find_if(
            listed, [&lock](const LockRecord& one) { return one.key == lock.key && one.database == lock.database; });
        if (!isTraced(lock) || found == listed.end())
            continue;
        if (!hasTracedHolder(*found, lock.tracedTokens))
            return false;
        lock.hold = *found;
    }
    subject.locks.removeIf(isTraced);
    return true;
}

void findRecordedHolds(const LockTableModel& model, LockSubject& subject)
{
    for (LockSubject::Lock& lock : subject.locks) {
        // Any other holder remains unselected, so the dialog asks for a new choice.
        const bool isRecorded = !lock.hold && lock.recordedToken != 0;
        const QList<LockRecord> listed
            = isRecorded ? locksOfSubject(model, { .locks = { lock } }) : QList<LockRecord>();
        if (!listed.isEmpty() && isRecordedHold(listed.constFirst(), lock.recordedToken))
            lock.hold = listed.constFirst();
    }
}

} // namespace lockscope
