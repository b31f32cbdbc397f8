// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/rules/periodrules.h"

#include "assessment/thresholds.h"

namespace lockscope::rules {

namespace {

/// Whether the trace has seen how the holders of this group behave when their locks expire. A finished trace says
/// nothing about expiries that began later.
bool hasTraceJudgedGroup(const TraceReport* trace, const LockPlace& place, const LockAccount::ShortLease& lease)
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

bool isRecentStreak(const LockPlace& group, const LockAccount::ShortLease& lease, qint64 nowMs)
{
    return lease.streak.expiries > 0 && !group.second.isEmpty()
        && Milliseconds(nowMs - lease.lastMs) <= expiryStreakWindow(lease.streak.ttl);
}

bool isStreakExcusedByTrace(const LockPlace& group, const LockAccount::ShortLease& lease, const TraceReport* trace)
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

Problem problemOfStreak(const LockPlace& group, const LockAccount::Totals& totals)
{
    const LockAccount::ShortLease& lease = totals.shortLease;
    Problem problem = Problem::of(Rule::RepeatedExpiry, TraceSeverity::Warning, TraceCertainty::Probable);
    problem.database = group.first;
    problem.keys = lease.keys;
    problem.isKeyCountExact = !lease.hasMoreKeys;
    problem.values = { .streak = lease.streak, .family = totals.family };
    problem.startedAtMs = lease.firstMs;
    return problem;
}

} // namespace

/// Holds of one group keep expiring, and something shows that their holders were not finished.
std::vector<Problem> repeatedExpiry(const LockAccount& account, const TraceReport* trace, qint64 nowMs)
{
    std::vector<Problem> problems;
    for (auto group = account.totals().begin(); group != account.totals().end(); ++group) {
        const LockAccount::ShortLease& lease = group->shortLease;
        if (lease.streak.expiries >= threshold::conclusiveExpiries && isRecentStreak(group.key(), lease, nowMs)
            && !isStreakExcusedByTrace(group.key(), lease, trace))
            problems.push_back(problemOfStreak(group.key(), *group));
    }
    return problems;
}

std::vector<Problem> expiryStreaks(
    const LockAccount& account, const TraceReport* trace, const std::vector<Problem>& known, qint64 nowMs)
{
    std::vector<Problem> streaks;
    for (auto group = account.totals().begin(); group != account.totals().end(); ++group) {
        const LockAccount::ShortLease& lease = group->shortLease;
        const auto isWarningOfGroup = [&group](const Problem& problem) {
            return problem.severity != TraceSeverity::Info
                && LockPlace(problem.database, groupPatternOf(problem.keys.value(0))) == group.key();
        };
        if (!isRecentStreak(group.key(), lease, nowMs)
            || (isStreakExcusedByTrace(group.key(), lease, trace) && std::ranges::none_of(known, isWarningOfGroup)))
            continue;
        streaks.emplace_back(problemOfStreak(group.key(), *group)).values.lastSeenMs = lease.lastMs;
    }
    return streaks;
}

} // namespace lockscope::rules
