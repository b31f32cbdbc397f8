// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/like/stresstimings.h"

#include "base/text/globpattern.h"
#include "locks/evidence/holdevidence.h"

#include <algorithm>

namespace lockscope {

namespace {

struct TimedGroup {
    LockPlace place;
    QByteArray key; ///< one of its keys
    qint64 endedHolds = 0;
};

QList<TimedGroup> timedGroupsOf(const TimingSources& sources)
{
    QList<TimedGroup> groups;
    const QHash<LockPlace, LockAccount::Totals>& watched = sources.account.totals();
    for (auto it = watched.cbegin(); it != watched.cend(); ++it)
        groups.append({ it.key(), it->firstKey, it->releases + it->expiries });

    const QList<RememberedGroup> remembered = sources.memory ? sources.memory->groups : QList<RememberedGroup>();
    for (const RememberedGroup& group : remembered)
        groups.append({ { group.database, group.pattern }, group.keys.value(0), group.releases + group.expiries });

    for (const std::vector<SharedLock>* holds : { &sources.current, &sources.earlier }) {
        for (const SharedLock& hold : *holds)
            groups.append({ { hold->database, groupPatternOf(hold->key) }, hold->key });
    }
    return groups;
}

std::optional<TimedGroup> timedGroupNamed(
    const QByteArray& name, std::optional<qint32> database, const TimingSources& sources)
{
    const QByteArray ownPattern = groupPatternOf(name);
    const auto isOwn
        = [&](const TimedGroup& group) { return group.place.second == ownPattern || group.place.second == name; };

    QList<TimedGroup> groups = timedGroupsOf(sources);
    groups.removeIf([&](const TimedGroup& group) {
        const bool isOverflow = group.place.second.isEmpty();
        const bool isElsewhere = database && group.place.first != *database;
        return isOverflow || isElsewhere || !(isOwn(group) || globMatches(name, group.key));
    });
    const auto best = std::ranges::max_element(
        std::as_const(groups), {}, [&](const TimedGroup& group) { return std::pair(isOwn(group), group.endedHolds); });
    return best == groups.cend() ? std::nullopt : std::optional(*best);
}

void addWatchedTimings(LockTimings& timings, const LockPlace& place, const TimingSources& sources)
{
    const auto totals = sources.account.totals().constFind(place);
    if (totals == sources.account.totals().cend())
        return;

    timings.family = totals->family;
    timings.ttl = Milliseconds(totals->lapses.leaseMs > 0 ? totals->lapses.leaseMs : totals->longestExpiredLeaseMs);
    timings.releasedHolds = totals->releases;
    timings.expiredHolds = totals->lapses.count;
    timings.longestHold
        = heldWithoutWait(Milliseconds(totals->longestReleasedMs), Milliseconds(totals->longestWatchedMs));

    const QList<GroupSummary> summaries = sources.account.groups({}, nullptr, sources.now);
    for (const GroupSummary& summary : summaries) {
        if (LockPlace(summary.database, summary.glob) != place)
            continue;
        timings.name = summary.pattern;
        timings.usualHold = std::clamp(Milliseconds(summary.holdP50Ms), Milliseconds(0), timings.longestHold);
    }
}

void addRememberedTimings(LockTimings& timings, const LockPlace& place, const Recollection& memory)
{
    for (const RememberedGroup& group : memory.groups) {
        if (LockPlace(group.database, group.pattern) != place)
            continue;
        timings.releasedHolds += group.releases;
        timings.expiredHolds += group.expiries;
        timings.longestHold = std::max(timings.longestHold,
            heldWithoutWait(Milliseconds(group.longestReleasedMs), Milliseconds(group.longestWatchedMs)));
        if (timings.family == FamilyId::None)
            timings.family = group.family;
    }
}

/// `age` is 0 for a hold that has ended.
void addHoldTimings(LockTimings& timings, const LockRecord& hold, Milliseconds age)
{
    const HoldEvidence* const evidence = hold.extras->evidence.get();
    const Milliseconds lease = std::max<Milliseconds>(hold.lease, evidence ? evidence->lease : Milliseconds(0));

    timings.family = hold.family;
    timings.mode = hold.mode;
    timings.ttl = std::max(timings.ttl, lease);
    timings.hasNoTtl = !hold.hasDeadline();
    if (hold.hasDeadline()) // otherwise the hold may have been abandoned long ago
        timings.currentHold = std::max(timings.currentHold, age);

    if (hold.extras->holders)
        timings.holders = std::max(timings.holders, int(hold.extras->holders->size()));
    const int waiters = std::max(hold.extras->waiters, evidence ? evidence->waiterCount : -1);
    if (waiters >= 0)
        timings.waiters = std::max(timings.waiters.value_or(0), waiters);
}

/// Some libraries set the TTL twice while they acquire, so a renewal counts only if it has kept holds alive.
bool isRenewedGroup(const LockTimings& timings, const std::vector<SharedLock>& holds, SteadyTime now)
{
    const Milliseconds proof = timings.expiredHolds == 0 ? timings.ttl / 4 : timings.ttl * 5 / 4;
    return std::ranges::any_of(holds, [&](const SharedLock& hold) {
        return hold->renewals > 0 && hold->surelyHeldFor(std::min(now, hold->verifiedAt)) > proof;
    });
}

/// Without a renewal, no hold outlasts its TTL. A longer time includes a wait, several holds, or an unseen renewal.
void discardImpossibleHolds(LockTimings& timings, const std::vector<SharedLock>& holds)
{
    const bool hasFullTtl = timings.expiredHolds > 0
        || std::ranges::any_of(holds, [](const SharedLock& hold) { return hold->acquiredAt != unknownTime; });
    if (timings.isRenewed || !hasFullTtl || timings.ttl.count() == 0)
        return;

    if (timings.expiredHolds == 0) {
        timings.hasUnexplainedHolds = timings.longestHold > timings.ttl || timings.currentHold > timings.ttl * 5 / 4;
        return;
    }
    for (Milliseconds* time : { &timings.usualHold, &timings.longestHold, &timings.currentHold }) {
        if (*time > timings.ttl)
            *time = Milliseconds(0);
    }
}

/// A watch reads a TTL shortly after it was set, so 30 s appears as 29,990 ms.
Milliseconds requestedTtlOf(Milliseconds observed)
{
    qint64 step = 1;
    while (observed.count() / step >= 100)
        step *= 10;
    const Milliseconds round((observed.count() + step - 1) / step * step);
    return round - observed <= Milliseconds(20) + observed / 100 ? round : observed;
}

} // namespace

Milliseconds heldWithoutWait(Milliseconds age, Milliseconds watched)
{
    // A token's time counts as exact within two seconds of the key's idle time, whose own resolution is one second.
    constexpr Milliseconds longestHiddenWait { 3000 };
    return std::min(age, std::max(watched, age - longestHiddenWait));
}

LockTimings lockTimingsOf(const QByteArray& name, std::optional<qint32> database, const TimingSources& sources)
{
    LockTimings timings {
        .name = name, .database = database.value_or(0), .masters = sources.masters, .wasPolled = sources.isPolling
    };
    const std::optional<TimedGroup> group = timedGroupNamed(name, database, sources);
    if (!group)
        return timings;

    timings.database = group->place.first;
    addWatchedTimings(timings, group->place, sources);
    if (sources.memory)
        addRememberedTimings(timings, group->place, *sources.memory);

    const auto isInGroup = [&group](const SharedLock& hold) {
        return LockPlace(hold->database, groupPatternOf(hold->key)) == group->place;
    };
    std::vector<SharedLock> holds;
    for (const std::vector<SharedLock>* some : { &sources.earlier, &sources.current }) {
        for (const SharedLock& hold : *some) {
            if (!isInGroup(hold))
                continue;

            // A watch learns of an expiry late, and the hold did not last until then.
            const SteadyTime end = std::min(sources.now, hold->deadline);
            const Milliseconds age
                = heldWithoutWait(hold->surelyHeldFor(end), std::chrono::floor<Milliseconds>(end - hold->firstSeen));
            addHoldTimings(timings, hold, some == &sources.current ? age : Milliseconds(0));
            holds.push_back(hold);
        }
    }
    timings.isRenewed = isRenewedGroup(timings, holds, sources.now);

    const KnownRole known = knownRoleOf(group->key, timings.family);
    timings.isLeftToExpire = known.isLeftToExpire || known.role == LockRole::Throttle;
    timings.ttl = requestedTtlOf(timings.ttl);
    discardImpossibleHolds(timings, holds);
    timings.hasNoTtl = timings.hasNoTtl && timings.ttl.count() == 0;
    return timings;
}

} // namespace lockscope
