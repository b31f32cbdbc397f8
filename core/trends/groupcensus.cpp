// SPDX-License-Identifier: GPL-3.0-or-later
#include "trends/groupcensus.h"

#include "assessment/assessment.h"
#include "assessment/holdage.h"
#include "locks/names/leadername.h"

namespace lockscope {

namespace {

void noteOldGroupHold(QList<SharedLock>& oldest, const SharedLock& lock)
{
    const auto isOlder = [](const SharedLock& one, const SharedLock& other) {
        const SteadyTime start = holdStartOf(*one);
        const SteadyTime otherStart = holdStartOf(*other);
        return start != otherStart ? start < otherStart : one->key < other->key;
    };
    if (oldest.size() == GroupHolds::mostOldest) {
        if (!isOlder(lock, oldest.constLast()))
            return;
        oldest.removeLast();
    }
    oldest.insert(std::upper_bound(oldest.cbegin(), oldest.cend(), lock, isOlder) - oldest.cbegin(), lock);
}

void addGroupHold(GroupCensus& census, const SharedLock& shared)
{
    const LockRecord& lock = *shared;
    LockPlace place(lock.database, groupPatternOf(lock.key));
    if (census.groups.size() >= LockAccount::mostGroups && !census.groups.contains(place))
        place = {};
    GroupHolds& group = census.groups[place];
    if (group.held++ == 0) {
        group.firstKey = lock.key;
        group.family = lock.family;
        group.isSemaphore = lock.mode == LockMode::Semaphore;
    }
    noteOldGroupHold(group.oldest, shared);
    group.hasLeader = group.hasLeader || (lock.renewals > 0 && isLeaderName(lock.key));
    const RenewalRhythm* rhythm = lock.extras->rhythm.get();
    group.isRenewed = group.isRenewed || (lock.renewals > 0 && !(rhythm && rhythm->isSilent()));
    if (!mayHaveProblem(lock))
        return;
    const HoldFacts facts = holdFactsOf(lock, census.now);
    group.waiters += std::max(facts.waiters, 0);
    group.waiting += facts.evidenceAge.count() == 0 ? std::max(facts.waiting, 0) : 0;
    if (facts.isContended && (facts.waiters < 0 || !facts.isWaiterCountExact))
        group.isWaiterCountExact = false;
}

} // namespace

bool GroupCensus::isQuick() const
{
    constexpr qsizetype mostLocks = 500;
    constexpr quint32 mostSlots = 10'000; // slots stay after their locks have ended
    return rows->count() <= mostLocks && rows->slotEnd() <= mostSlots;
}

void countGroupHolds(GroupCensus& census)
{
    constexpr quint32 sliceSize = 512;
    std::vector<SharedLock> slice;
    for (quint32 begin = 0, end = 1; begin < end; begin += sliceSize) {
        // Grouping a key is slow, so it must not keep the table's thread waiting for the rows.
        slice.clear();
        {
            const auto reading = census.rows->lockForReading();
            end = census.rows->slotEnd();
            for (quint32 slot = begin; slot < std::min(end, begin + sliceSize); ++slot) {
                if (const SharedLock& lock = census.rows->shared(slot))
                    slice.push_back(lock);
            }
        }
        for (const SharedLock& lock : slice) {
            if (!isPossible(*lock))
                addGroupHold(census, lock);
        }
    }
}

} // namespace lockscope
