// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/results/leasehistory.h"

#include "assessment/thresholds.h"
#include "locks/expirykind.h"

namespace lockscope {

namespace {

LockPlace leasePlaceOf(const Problem& problem) { return { problem.database, groupPatternOf(problem.keys.value(0)) }; }

} // namespace

void LeaseHistory::take(const LockEvent& event, const LockAccount& account)
{
    if (expiryKindOf(event) != ExpiryKind::Lapsed)
        return;
    const LockPlace place(event.database, groupPatternOf(event.key));
    const auto totals = account.totals().constFind(place);
    if (totals == account.totals().cend())
        return;

    Group& group = m_groups[place];
    ExpiryRecord& expiries = group.expiries;
    const bool continues = group.isWatched
        && Milliseconds(event.atMs - expiries.lastMs) <= expiryStreakWindow(Milliseconds(expiries.leaseMs));
    if (continues)
        expiries.mostReleasesBetween = std::max(expiries.mostReleasesBetween, totals->releases - group.releases);
    else
        group = { .isWatched = true };

    ++expiries.count;
    expiries.lastMs = event.atMs;
    expiries.leaseMs = event.hold.isStartKnown ? qint64(event.hold.lease.count()) : expiries.leaseMs;
    group.releases = totals->releases;
    group.longestReleasedMs = totals->longestReleasedMs;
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
bool LeaseHistory::isFixed(const Group& group, const LockAccount::Totals& totals, qint64 nowMs)
{
    const ExpiryRecord& expiries = group.expiries;
    const bool hasManyReleases
        = totals.releases - group.releases >= threshold::conclusiveReleases * (expiries.mostReleasesBetween + 1);
    // One or two expiries do not tell how often holds expire, so only a longer lease shows a change.
    const bool isLeaseLonger = expiries.leaseMs > 0 && group.longestReleasedMs <= expiries.leaseMs
        && totals.longestReleasedMs > expiries.leaseMs;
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
        const auto totals = account.totals().constFind(place);
        if (!wasFixed && (totals == account.totals().cend() || !isFixed(*group, *totals, nowMs)))
            continue;
        problem.resolve(Resolution::ReleasedInTime, group->expiries.lastMs);
        problem.startedAtMs = std::min(problem.startedAtMs, problem.endedAtMs);
    }
}

} // namespace lockscope
