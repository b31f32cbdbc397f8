// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/pooledkeys.h"
#include "assessment/rules/periodrules.h"

#include "assessment/thresholds.h"

namespace lockscope::rules {

namespace {

/// Whether the trace has seen how the holders of this group behave when their locks expire. A finished trace says
/// nothing about expiries that began later.
bool hasTraceJudgedGroup(const TraceReport* trace, const LockPlace& place, const ShortLease& lease)
{
    if (!trace || trace->stop == TraceStop::MonitorRefused)
        return false;
    const qint64 endMs = trace->startedMs + trace->durationMs;
    if (!trace->isFinal || Milliseconds(lease.lastMs - endMs) <= threshold::currentEvidence)
        return true;
    return std::ranges::any_of(trace->groups, [&place](const TracedGroup& group) {
        return LockPlace(group.database, group.pattern) == place && group.expiries >= threshold::conclusiveExpiries;
    });
}

bool isRecentStreak(const LockPlace& group, const ShortLease& lease, qint64 nowMs)
{
    return lease.streak.expiries > 0 && !group.second.isEmpty()
        && Milliseconds(nowMs - lease.lastMs) <= expiryStreakWindow(lease.streak.ttl);
}

bool isStreakExcusedByTrace(const LockPlace& group, const ShortLease& lease, const TraceReport* trace)
{
    if (!hasTraceJudgedGroup(trace, group, lease))
        return false;
    // Without a trace, a mutex that is used as a throttle cannot be told from one whose holders return too late.
    if (lease.streak.evidence == ExpiryEvidence::MutexLibrary)
        return true;

    // The key of a busy throttle is also set again as soon as it has expired.
    const auto isThrottle = [&](const QByteArray& key) {
        const TracedLock* traced = trace->find(group.first, key);
        return traced && traced->isUsedAsThrottle;
    };
    return lease.streak.evidence == ExpiryEvidence::Contended && std::ranges::all_of(lease.keys, isThrottle);
}

/// A recent streak of a group or a pool.
struct PlacedStreak {
    LockPlace place;
    ShortLease lease;
    FamilyId family = FamilyId::None;
    qint64 releases = 0;
    bool isPool = false;
};

/// The streaks of groups come first. A pool replaces those of its groups, unless one of them is longer.
std::vector<PlacedStreak> recentStreaks(const LockAccount& account, qint64 nowMs)
{
    const ExpiryPools& pools = account.pools();
    std::vector<PlacedStreak> pooled;
    for (auto pool = pools.all().begin(); pool != pools.all().end(); ++pool) {
        if (!pool->isFormed() || !isRecentStreak(pool.key(), pool->lease, nowMs)
            || pools.poolOf(pool.key().first, pool->expired.constLast().first) != pool.key())
            continue;
        pooled.push_back({ pool.key(), pool->lease, pool->family, pool->releases, true });
        pooled.back().lease.keys = pool->keys();
        pooled.back().lease.hasMoreKeys = true;
    }

    std::vector<PlacedStreak> streaks;
    for (auto group = account.totals().begin(); group != account.totals().end(); ++group) {
        const auto replacesGroup = [&group](const PlacedStreak& pool) {
            const bool isMember = pool.place == group.key()
                || (!group->hasOtherKeys && pool.place.first == group.key().first
                    && isInPool(group->firstKey, pool.place.second));
            return isMember && pool.lease.streak.expiries >= group->shortLease.streak.expiries;
        };
        if (isRecentStreak(group.key(), group->shortLease, nowMs) && std::ranges::none_of(pooled, replacesGroup))
            streaks.push_back({ group.key(), group->shortLease, group->family, group->releases });
    }
    streaks.insert(streaks.end(), pooled.begin(), pooled.end());
    return streaks;
}

Problem problemOfStreak(const PlacedStreak& streak)
{
    const ShortLease& lease = streak.lease;
    Problem problem = Problem::of(Rule::RepeatedExpiry, TraceSeverity::Warning, TraceCertainty::Probable);
    problem.database = streak.place.first;
    problem.keys = lease.keys;
    problem.isKeyCountExact = !lease.hasMoreKeys;
    problem.values = { .streak = lease.streak, .family = streak.family };
    problem.startedAtMs = lease.firstMs;
    return problem;
}

/// The group's totals if the trace saw its holds expire repeatedly, and saw no holder come back. Otherwise null.
const TracedGroup* groupWithoutReturningHolders(const TraceReport& trace, const LockPlace& place)
{
    const auto group = std::ranges::find(
        trace.groups, place, [](const TracedGroup& one) { return LockPlace(one.database, one.pattern); });
    if (group == trace.groups.end() || group->releases > 0 || group->expiries <= 1)
        return nullptr;

    const auto isOfGroup = [&place](qint32 database, const QByteArray& key) {
        return LockPlace(database, groupPatternOf(key)) == place;
    };
    const auto wasUsedLate = [&](const TracedLock& lock) {
        return lock.lateReads + lock.refusedRenewals > 0 && isOfGroup(lock.database, lock.key);
    };
    const auto isLateUse = [&](const TraceFinding& finding) {
        return finding.kind == TraceFinding::Kind::WorkOutlastsTtl
            && std::ranges::any_of(
                finding.keys, [&](const QByteArray& key) { return isOfGroup(finding.database, key); });
    };
    return std::ranges::any_of(trace.locks, wasUsedLate) || std::ranges::any_of(trace.findings, isLateUse) ? nullptr
                                                                                                           : &*group;
}

/// A watch cannot tell a missing release from a late one, but a trace can.
Problem explainedStreak(const PlacedStreak& streak, const TraceReport* trace, qint64 nowMs)
{
    Problem problem = problemOfStreak(streak);
    if (!trace)
        return problem;

    // The application may have been fixed since the trace.
    const bool isOutdated
        = streak.releases > 0 && Milliseconds(nowMs - trace->startedMs - trace->durationMs) > threshold::slowestRetry;
    if (const TracedGroup* traced = isOutdated ? nullptr : groupWithoutReturningHolders(*trace, streak.place)) {
        problem.rule = Rule::NeverReleased;
        problem.kind = problemKindOf(problem.rule);
        problem.values.count = traced->expiries;
        problem.values.longestWaitMs = traced->waitMaxMs;
    }
    return problem;
}

} // namespace

/// Holds of one group or pool keep expiring, and something shows that their holders were not finished.
std::vector<Problem> repeatedExpiry(const LockAccount& account, const TraceReport* trace, qint64 nowMs)
{
    std::vector<Problem> problems;
    for (const PlacedStreak& streak : recentStreaks(account, nowMs)) {
        if (streak.lease.streak.expiries >= threshold::conclusiveExpiries
            && !isStreakExcusedByTrace(streak.place, streak.lease, trace))
            problems.push_back(explainedStreak(streak, trace, nowMs));
    }
    return problems;
}

std::vector<Problem> expiryStreaks(
    const LockAccount& account, const TraceReport* trace, const std::vector<Problem>& known, qint64 nowMs)
{
    std::vector<Problem> streaks;
    for (const PlacedStreak& streak : recentStreaks(account, nowMs)) {
        const auto isWarningOfGroup = [&streak](const Problem& problem) {
            const QByteArray key = problem.keys.value(0);
            return problem.severity != TraceSeverity::Info && problem.database == streak.place.first
                && (streak.isPool ? isInPool(key, streak.place.second) : groupPatternOf(key) == streak.place.second);
        };
        if (!isStreakExcusedByTrace(streak.place, streak.lease, trace) || std::ranges::any_of(known, isWarningOfGroup))
            streaks.emplace_back(problemOfStreak(streak)).values.lastSeenMs = streak.lease.lastMs;
    }
    return streaks;
}

} // namespace lockscope::rules
