// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/lockaccount.h"

#include "assessment/holdage.h"
#include "assessment/holdidentity.h"
#include "assessment/thresholds.h"
#include "base/lookup.h"
#include "families/model/lockholders.h"
#include "locks/expirykind.h"
#include "locks/names/leadername.h"

#include <algorithm>

namespace lockscope {

namespace {

using Totals = LockAccount::Totals;

constexpr qsizetype mostNotableAges = 3;
constexpr qsizetype mostScanWrites = 100'000;

void noteReleasedHold(Totals& totals, const HoldSummary& hold, qint64 watchedMs)
{
    ++totals.releases;
    totals.longestReleasedMs = std::max(totals.longestReleasedMs, hold.heldMs);
    totals.longestWatchedMs = std::max(totals.longestWatchedMs, std::min(hold.heldMs, watchedMs));
    if (!hold.isStartKnown || hold.heldMs < 0)
        return;
    totals.releasedLengths.add(hold.heldMs);
    totals.longestMeasuredMs = std::max(totals.longestMeasuredMs, hold.heldMs);
}

/// The clients of one lock write one kind of value, so a value that names no hold is not the next holder's token.
bool isOverwrittenHold(const LockEvent& event)
{
    return event.overwritten
        || (event.kind == LockEventKind::HolderChanged && event.hasToken && event.hasPreviousToken
            && identifiesHold(tokenScopeOf(event.previousToken)) && tokenScopeOf(event.token) == TokenScope::Shared);
}

void noteHoldEnding(Totals& totals, HoldEnd ending, const LockEvent& event, qint64 watchedMs)
{
    if (!event.inGap)
        totals.longestEndedMs = std::max(totals.longestEndedMs, event.hold.heldMs);
    if (!event.inGap && !event.hold.isAgeProven)
        totals.longestUnprovenMs = std::max(totals.longestUnprovenMs, event.hold.heldMs);

    if (isExpiryUnderHolder(event)) {
        ++totals.expiries;
        if (event.hold.isStartKnown)
            totals.longestMeasuredMs = std::max(totals.longestMeasuredMs, event.hold.heldMs);
        totals.longestExpiredLeaseMs = std::max(totals.longestExpiredLeaseMs, event.hold.lease.count());
    } else if (ending == HoldEnd::Expired) {
        ++totals.unknownEndings;
    } else if (ending != HoldEnd::Released && ending != HoldEnd::HandedOver) {
        ++totals.removed;
    } else if (isOverwrittenHold(event) || event.replacedInPlace) {
        ++totals.overwritten;
    } else {
        noteReleasedHold(totals, event.inGap ? HoldSummary() : event.hold, watchedMs);
        if (ending == HoldEnd::Released && !event.inGap) {
            totals.longestDeletedMs = std::max(totals.longestDeletedMs, event.hold.heldMs);
            totals.lastReleasedMs = event.atMs;
        }
    }
}

void noteLapse(LockAccount::Lapses& lapses, const LockEvent& event)
{
    constexpr qsizetype mostLapsedKeys = 10;
    ++lapses.count;
    lapses.lastMs = event.atMs;
    lapses.leaseMs = event.hold.isStartKnown ? event.hold.lease.count() : lapses.leaseMs;
    lapses.wasRenewed = lapses.wasRenewed || event.hold.wasRenewed;
    lapses.keys.removeOne(event.key);
    lapses.keys.prepend(event.key);
    lapses.keys.resize(std::min(lapses.keys.size(), mostLapsedKeys));
}

GroupSummary groupOfTotals(const LockPlace& place, const Totals& totals)
{
    const KnownRole known = place.second.isEmpty() ? KnownRole() : knownRoleOf(totals.firstKey, totals.family);
    GroupSummary group { place.second, place.first, known.role, known.source, place.second };
    if (!totals.hasOtherKeys && !totals.firstKey.isEmpty() && !place.second.isEmpty() && known.pattern.isEmpty())
        group.pattern = totals.firstKey;
    if (known.source == RoleSource::Observed && totals.isThrottle())
        group.role = LockRole::Throttle;
    group.acquisitions = totals.acquisitions;
    group.releases = totals.releases;
    group.expiries = totals.expiries;
    group.overwritten = totals.overwritten;
    group.removed = totals.removed;
    group.unknownEndings = totals.unknownEndings;
    group.holdP50Ms = totals.releasedLengths.medianMs();
    group.holdP99Ms = totals.releasedLengths.percentileMs(99);
    group.holdMaxMs = totals.longestMeasuredMs;
    group.longestEndedMs = totals.longestEndedMs;
    group.longestUnprovenMs = totals.longestUnprovenMs;
    return group;
}

void addCurrentAge(GroupSummary& group, const LockRecord& lock, SteadyTime now)
{
    const qint64 ageMs = oldestHolderAge(lock, now).count();
    group.oldestHoldMs = std::max(group.oldestHoldMs, ageMs);
    if (lock.isAgeProven())
        return;

    group.longestUnprovenMs = std::max(group.longestUnprovenMs, ageMs);
    if (holdAgeOf(lock, now).isLastUse)
        group.longestIdleMs = std::max(group.longestIdleMs, ageMs);
}

/// A trace also sees the holds that end before the watch can read them, but it may cover only a part of the period.
/// Each count is therefore the larger one, after removing from the watch's count whatever the trace can explain
/// otherwise: the watch takes a plain write for an acquisition, and any ending of unknown cause for a release.
void addTracedGroup(GroupSummary& group, const TracedGroup& traced)
{
    const auto beyond = [](qint64 count, qint64 known) { return std::max<qint64>(count - known, 0); };
    // MONITOR does not show that a key has vanished, so a trace lets an evicted hold run until its deadline.
    const qint64 vanished = std::min(beyond(group.removed, traced.removed), beyond(traced.expiries, group.expiries));
    const qint64 tracedExpiries = traced.expiries - vanished;
    const qint64 otherEndings = beyond(tracedExpiries, group.expiries) + beyond(traced.overwritten, group.overwritten)
        + beyond(traced.removed, group.removed);
    // To a trace, a force-release is a release.
    const qint64 tracedReleases = traced.releases - std::min(group.removed, beyond(traced.releases, group.releases));
    group.acquisitions = std::max(group.acquisitions - traced.plainWrites, traced.acquisitions);
    group.releases = std::max(group.releases - otherEndings - traced.plainWrites, tracedReleases);
    group.expiries = std::max(group.expiries - traced.plainWrites, tracedExpiries);
    group.overwritten = std::max(group.overwritten, traced.overwritten);
    group.removed = std::max(group.removed, traced.removed);
    group.failedCommands = traced.failedCommands;
    group.refusals = traced.refusals;
    group.waitTotalMs = traced.waitTotalMs;
    group.waitMaxMs = traced.waitMaxMs;
    group.waitBound = traced.waitBound;
}

/// Every hold has a beginning, and has either ended or not. The side of which less was seen gets the difference.
void balanceGroup(GroupSummary& group, const TracedGroup& traced)
{
    group.ongoing = std::min(group.held + traced.unlistedHolds, std::max(group.held, traced.ongoing));
    const qint64 difference = group.endings() + group.ongoing - group.acquisitions;
    group.found = std::max<qint64>(difference, 0);
    group.unknownEndings += std::max<qint64>(-difference, 0);
}

/// Time spent waiting comes first, then long holds, then traffic.
bool isMoreNotable(const GroupSummary& one, const GroupSummary& other, bool countsAge)
{
    const auto rank = [countsAge](const GroupSummary& group) {
        const bool isLong
            = countsAge && group.role != LockRole::Throttle && group.oldestHoldMs >= threshold::blockingHold.count();
        return std::tuple(!group.pattern.isEmpty(), group.waitTotalMs / 1000, isLong ? group.oldestHoldMs / 1000 : 0,
            group.acquisitions, group.held);
    };
    return rank(one) != rank(other) ? rank(one) > rank(other) : one.pattern < other.pattern;
}

QList<GroupSummary> mostNotableFirst(QHash<LockPlace, GroupSummary> groups)
{
    // A summary is large, and a watch sorts all of them every second.
    std::vector<GroupSummary*> order;
    order.reserve(size_t(groups.size()));
    for (GroupSummary& group : groups)
        order.push_back(&group);
    std::ranges::sort(order, [](const auto* one, const auto* other) { return isMoreNotable(*one, *other, true); });

    // Many idle locks must not hide the busy groups.
    auto rest = std::ranges::find_if(order, [](const GroupSummary* group) { return group->waitTotalMs < 1000; });
    rest += std::min<qsizetype>(order.end() - rest, mostNotableAges);
    std::stable_sort(
        rest, order.end(), [](const auto* one, const auto* other) { return isMoreNotable(*one, *other, false); });

    QList<GroupSummary> sorted;
    sorted.reserve(groups.size());
    for (GroupSummary* group : order)
        sorted.append(std::move(*group));
    return sorted;
}

LockPlace groupPlaceOf(qint32 database, const QByteArray& key) { return { database, groupPatternOf(key) }; }

} // namespace

bool LockAccount::Totals::isThrottle() const
{
    return expiries >= threshold::conclusiveExpiries && expiries > releases * threshold::throttleExpiriesPerRelease
        && shortLease.streak.expiries < threshold::conclusiveExpiries;
}

/// Any ending but a release can belong to a problem, for as long as the rules report one.
bool LockAccount::isDispensable(const LockPlace& place) const
{
    const auto totals = m_groups.constFind(place);
    if (totals == m_groups.cend() || place.second.isEmpty() || totals->openHolds > 0)
        return false;

    const qint64 otherEndings = totals->expiries + totals->overwritten + totals->removed + totals->unknownEndings;
    const bool mayBeProblem
        = otherEndings > 0 && Milliseconds(m_latestMs - totals->changedMs) <= threshold::mistakeLifetime;
    return totals->acquisitions <= 1 && totals->releases + otherEndings <= 1 && !mayBeProblem;
}

bool LockAccount::makeRoom()
{
    // A search visits every group, so it must not run for each event.
    if (--m_untilSearch < 0 && m_dispensable.isEmpty()) {
        m_untilSearch = mostGroups / 10;
        m_dispensable = m_groups.keys();
        m_dispensable.removeIf([this](const LockPlace& place) { return !isDispensable(place); });
        std::ranges::sort(m_dispensable, std::greater(),
            [this](const LockPlace& place) { return std::tie(m_groups.constFind(place)->changedMs, place); });
    }

    while (!m_dispensable.isEmpty() && !isDispensable(m_dispensable.constLast()))
        m_dispensable.removeLast();
    if (m_dispensable.isEmpty())
        return false;

    const Totals evicted = m_groups.take(m_dispensable.takeLast());
    Totals& others = m_groups[LockPlace()];
    for (qint64 Totals::*count : { &Totals::acquisitions, &Totals::releases, &Totals::expiries, &Totals::overwritten,
             &Totals::removed, &Totals::unknownEndings })
        others.*count += evicted.*count;
    for (qint64 Totals::*longest : { &Totals::longestMeasuredMs, &Totals::longestEndedMs, &Totals::longestUnprovenMs })
        others.*longest = std::max(others.*longest, evicted.*longest);
    others.releasedLengths.add(evicted.releasedLengths);
    return true;
}

Totals& LockAccount::add(LockPlace place, const QByteArray& key, FamilyId family, bool mayDisplace)
{
    if (m_groups.size() >= mostGroups && !m_groups.contains(place) && !(mayDisplace && makeRoom()))
        place = {};
    Totals& totals = m_groups[place];
    if (totals.firstKey.isEmpty())
        totals.firstKey = key;
    if (family != FamilyId::None)
        totals.family = family;
    totals.hasOtherKeys = totals.hasOtherKeys || key != totals.firstKey;
    return totals;
}

/// Until its first scan is complete, the watch reports a written lock as found, because the write may have been a
/// renewal. If the hold then ends without any renewal, the write is taken for its acquisition.
bool LockAccount::wasAcquiredDuringScan(const LockEvent& event)
{
    if (event.kind == LockEventKind::Renewed || keyHoldEndOf(event)) {
        return m_writtenDuringScan.remove(event.id.slot) && event.kind != LockEventKind::Renewed
            && !event.hold.wasRenewed;
    }
    const bool isByWrite = event.source == LockEventSource::Notification || event.source == LockEventSource::Tracking;
    if (event.kind == LockEventKind::Found && isByWrite && m_writtenDuringScan.size() < mostScanWrites)
        m_writtenDuringScan.insert(event.id.slot);
    else if (event.kind == LockEventKind::Found || event.kind == LockEventKind::Acquired)
        m_writtenDuringScan.remove(event.id.slot);
    return false;
}

void LockAccount::take(const LockEvent& event)
{
    if (m_watchedSinceMs == 0 || event.kind == LockEventKind::Gap)
        m_watchedSinceMs = event.atMs;

    const bool wasAcquired = wasAcquiredDuringScan(event);
    const std::optional<HoldEnd> ending = holdEndOf(event);
    const bool begins = event.kind == LockEventKind::Acquired || event.kind == LockEventKind::HolderChanged;
    if ((!ending && !begins) || rules::isIncrement(event)) {
        if (begins) {
            std::ignore = m_streaks.take(event, event.hold, SteadyTime() + Milliseconds(event.atMs));
            const Totals* known = totalsOf(event.database, event.key);
            m_pools.take(event, groupPlaceOf(event.database, event.key), !known || !known->hasOtherKeys);
        }
        return;
    }
    m_latestMs = event.atMs;
    const LockPlace group = groupPlaceOf(event.database, event.key);
    Totals& totals = add(group, event.key, event.family);
    totals.changedMs = event.atMs;
    totals.openHolds = std::max<qint64>(totals.openHolds - (keyHoldEndOf(event) ? 1 : 0), 0) + (begins ? 1 : 0);
    totals.acquisitions += (begins && !isOverwrittenHold(event) ? 1 : 0) + (wasAcquired ? 1 : 0);
    if (begins)
        totals.lastAcquiredMs = event.atMs;
    if (ending)
        noteHoldEnding(totals, *ending, event, event.atMs - m_watchedSinceMs);
    if (event.kind == LockEventKind::Acquired || isExpiryUnderHolder(event))
        noteLeader(event);
    if (expiryKindOf(event) == ExpiryKind::Lapsed)
        noteLapse(totals.lapses, event);
    if (const auto streak = m_streaks.take(event, event.hold, SteadyTime() + Milliseconds(event.atMs)))
        totals.shortLease.add(*streak, event);
    m_pools.take(event, group, !totals.hasOtherKeys || !m_groups.contains(group));
}

void LockAccount::dropOverwrittenHolds(const TraceReport& trace)
{
    for (const TracedGroup& traced : trace.groups) {
        if (traced.overwritten == 0 || traced.releases > 0)
            continue;
        if (const auto totals = m_groups.find({ traced.database, traced.pattern }); totals != m_groups.end())
            totals->longestReleasedMs = totals->longestDeletedMs;
    }
}

void LockAccount::noteLeader(const LockEvent& event)
{
    const LockPlace place(event.database, event.key);
    if (event.kind == LockEventKind::Acquired) {
        if (const auto found = m_expiredLeaders.find(place); found != m_expiredLeaders.end() && found->succeededMs == 0)
            found->succeededMs = event.atMs;
        return;
    }
    const KnownRole known = knownRoleOf(event.key, event.family);
    const Totals* totals = totalsOf(event.database, event.key);
    const bool actsAsLeader = known.source == RoleSource::Observed && event.hold.wasRenewed && isLeaderName(event.key)
        && (!totals || totals->releases < threshold::mostLeaderTerms);
    if (event.hold.wasShortened || (known.role != LockRole::Leader && !actsAsLeader))
        return;
    if (m_expiredLeaders.size() >= mostGroups) {
        m_expiredLeaders.removeIf([&event](const auto& entry) {
            return Milliseconds(event.atMs - entry.value().expiredMs) > threshold::mistakeLifetime;
        });
    }
    if (m_expiredLeaders.size() < mostGroups)
        m_expiredLeaders.insert(place, { event.atMs });
}

const Totals* LockAccount::totalsOf(qint32 database, const QByteArray& key) const
{
    return findValue(m_groups, groupPlaceOf(database, key));
}

QList<GroupSummary> LockAccount::groups(
    const std::vector<SharedLock>& held, const TraceReport* trace, SteadyTime now) const
{
    LockAccount all;
    all.m_groups = m_groups;
    for (const TracedLock& lock : trace ? trace->locks : QList<TracedLock>())
        std::ignore = all.add(groupPlaceOf(lock.database, lock.key), lock.key, FamilyId::None, false);
    for (const SharedLock& lock : held)
        ++all.add(groupPlaceOf(lock->database, lock->key), lock->key, lock->family).openHolds;
    QHash<LockPlace, TracedGroup> traced;
    for (const TracedGroup& group : trace ? trace->groups : QList<TracedGroup>()) {
        const LockPlace place(group.database, group.pattern);
        traced[all.m_groups.contains(place) || all.m_groups.size() < mostGroups ? place : LockPlace()].add(group);
    }
    QHash<LockPlace, GroupSummary> groups;
    groups.reserve(all.m_groups.size());
    for (auto it = traced.cbegin(); it != traced.cend(); ++it)
        std::ignore = all.m_groups[it.key()];
    for (auto it = all.m_groups.cbegin(); it != all.m_groups.cend(); ++it) {
        GroupSummary& group = groups[it.key()] = groupOfTotals(it.key(), *it);
        group.areCountsMinimums = m_hasMissedEvents && !trace;
        if (trace)
            addTracedGroup(group, traced.value(it.key()));
    }
    for (const TracedLock& lock : trace ? trace->locks : QList<TracedLock>()) {
        const auto found = lock.hasUnexplainedReads ? groups.find(groupPlaceOf(lock.database, lock.key)) : groups.end();
        if (found != groups.end() && found->waitMaxMs == 0)
            found->waitTotalMs = found->waitMaxMs = -1;
    }
    for (const SharedLock& lock : held) {
        const auto found = groups.find(groupPlaceOf(lock->database, lock->key));
        GroupSummary& group = found == groups.end() ? groups[{}] : *found;
        ++group.held;
        // The key of a semaphore is older than its permits.
        if (lock->mode != LockMode::Semaphore || lock->renewals == 0)
            addCurrentAge(group, *lock, now);
        if (group.roleSource == RoleSource::Observed && lock->renewals > 0
            && group.releases < threshold::mostLeaderTerms && isLeaderName(lock->key))
            group.role = LockRole::Leader;
    }
    // A trace that was interrupted does not know which holds still exist.
    const bool isTraceCurrent = trace && (trace->stop == TraceStop::None || trace->stop == TraceStop::Cancelled);
    for (auto it = groups.begin(); it != groups.end(); ++it)
        balanceGroup(*it, isTraceCurrent ? traced.value(it.key()) : TracedGroup());
    return mostNotableFirst(std::move(groups));
}

} // namespace lockscope
