// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/results/leasehistory.h"

#include "assessment/pooledkeys.h"
#include "assessment/thresholds.h"
#include "base/lookup.h"
#include "locks/expirykind.h"

namespace lockscope {

namespace {

LockPlace leasePlaceOf(const Problem& problem) { return { problem.database, groupOrPoolOf(problem.keys) }; }

} // namespace

std::optional<LeaseHistory::Releases> LeaseHistory::releasesOf(const LockAccount& account, const LockPlace& place)
{
    if (const ExpiryPools::Pool* pool = findValue(account.pools().all(), place); pool && pool->isFormed())
        return Releases { pool->releases, pool->longestReleasedMs };
    if (const LockAccount::Totals* totals = findValue(account.totals(), place))
        return Releases { totals->releases, totals->longestReleasedMs };
    return {};
}

void LeaseHistory::take(const LockEvent& event, const LockAccount& account)
{
    if (expiryKindOf(event) != ExpiryKind::Lapsed)
        return;

    const LockPlace group(event.database, groupPatternOf(event.key));
    noteExpiry(event, account, group);
    if (const std::optional<LockPlace> pool = account.pools().poolOf(event.database, event.key); pool && *pool != group)
        noteExpiry(event, account, *pool);
}

void LeaseHistory::noteExpiry(const LockEvent& event, const LockAccount& account, const LockPlace& place)
{
    const std::optional<Releases> releases = releasesOf(account, place);
    if (!releases)
        return;

    Group& group = m_groups[place];
    ExpiryRecord& expiries = group.expiries;
    const bool continues = group.isWatched
        && Milliseconds(event.atMs - expiries.lastMs) <= expiryStreakWindow(Milliseconds(expiries.leaseMs));
    if (continues)
        expiries.mostReleasesBetween = std::max(expiries.mostReleasesBetween, releases->count - group.releases);
    else
        group = { .isWatched = true };

    ++expiries.count;
    expiries.lastMs = event.atMs;
    expiries.leaseMs = event.hold.isStartKnown ? qint64(event.hold.lease.count()) : expiries.leaseMs;
    group.releases = releases->count;
    group.longestReleasedMs = releases->longestMs;
}

void LeaseHistory::remember(const std::vector<Problem>& problems)
{
    m_groups.removeIf([](const auto& entry) { return !entry.value().isWatched; });
    for (const Problem& problem : problems) {
        if (problem.kind != ProblemKind::LeaseTooShort || problem.values.expiries.count <= 0)
            continue;
        Group& group = m_groups[leasePlaceOf(problem)];
        if (group.isWatched || problem.values.expiries.lastMs < group.expiries.lastMs)
            continue;
        group.expiries = problem.values.expiries;
        group.wasFixed = problem.hasEnded() && problem.resolution == Resolution::ReleasedInTime;
    }
}

/// Some holds of a group may always have been released in time, so the releases must clearly outnumber those.
bool LeaseHistory::isFixed(const Group& group, const Releases& releases, qint64 nowMs)
{
    const ExpiryRecord& expiries = group.expiries;
    const bool hasManyReleases
        = releases.count - group.releases >= threshold::conclusiveReleases * (expiries.mostReleasesBetween + 1);
    // One or two expiries do not tell how often holds expire, so only a longer lease shows a change.
    const bool isLeaseLonger
        = expiries.leaseMs > 0 && group.longestReleasedMs <= expiries.leaseMs && releases.longestMs > expiries.leaseMs;
    return hasManyReleases && (expiries.count >= threshold::conclusiveExpiries || isLeaseLonger)
        && Milliseconds(nowMs - expiries.lastMs) >= threshold::slowestRetry;
}

void LeaseHistory::judge(std::vector<Problem>& problems, const LockAccount& account, qint64 nowMs) const
{
    for (Problem& problem : problems) {
        if (problem.kind != ProblemKind::LeaseTooShort || problem.state() == ProblemState::Ended)
            continue;
        const LockPlace place = leasePlaceOf(problem);
        const auto group = m_groups.constFind(place);
        if (group == m_groups.cend())
            continue;
        if (!problem.remembered)
            problem.values.expiries = group->expiries;

        // A running trace sees more than the watch, which may not even list the keys.
        if (problem.finding && problem.verdict.findingAge <= threshold::currentEvidence)
            continue;
        const bool wasFixed = group->wasFixed && (problem.remembered || !problem.locks.empty());
        const std::optional<Releases> releases = releasesOf(account, place);
        if (!wasFixed && (!releases || !isFixed(*group, *releases, nowMs)))
            continue;
        problem.resolve(Resolution::ReleasedInTime, group->expiries.lastMs);
        problem.startedAtMs = std::min(problem.startedAtMs, problem.endedAtMs);
    }
}

} // namespace lockscope
