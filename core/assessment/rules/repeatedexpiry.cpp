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
Problem explainedStreak(
    const LockPlace& group, const LockAccount::Totals& totals, const TraceReport* trace, qint64 nowMs)
{
    Problem problem = problemOfStreak(group, totals);
    if (!trace)
        return problem;

    // The application may have been fixed since the trace.
    const bool isOutdated
        = totals.releases > 0 && Milliseconds(nowMs - trace->startedMs - trace->durationMs) > threshold::slowestRetry;
    if (const TracedGroup* traced = isOutdated ? nullptr : groupWithoutReturningHolders(*trace, group)) {
        problem.rule = Rule::NeverReleased;
        problem.kind = problemKindOf(problem.rule);
        problem.values.count = traced->expiries;
        problem.values.longestWaitMs = traced->waitMaxMs;
    }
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
            problems.push_back(explainedStreak(group.key(), *group, trace, nowMs));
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
