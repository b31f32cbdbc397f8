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

} // namespace

/// Holds of one group keep expiring, and something shows that their holders were not finished.
std::vector<Problem> repeatedExpiry(const LockAccount& account, const TraceReport* trace, qint64 nowMs)
{
    std::vector<Problem> problems;
    for (auto group = account.totals().begin(); group != account.totals().end(); ++group) {
        const LockAccount::ShortLease& lease = group->shortLease;
        if (lease.streak.expiries < threshold::conclusiveExpiries || group.key().second.isEmpty()
            || Milliseconds(nowMs - lease.lastMs) > expiryStreakWindow(lease.streak.ttl))
            continue;
        const bool isTraced = hasTraceJudgedGroup(trace, group.key(), lease);
        // Without a trace, a mutex that is used as a throttle cannot be told from one whose holders return too late.
        if (isTraced && lease.streak.evidence == ExpiryEvidence::MutexLibrary)
            continue;
        // The key of a busy throttle is also set again as soon as it has expired.
        const auto isThrottle = [&](const QByteArray& key) {
            const TracedLock* traced = trace->find(group.key().first, key);
            return traced && traced->isUsedAsThrottle;
        };
        if (isTraced && lease.streak.evidence == ExpiryEvidence::Contended
            && std::ranges::all_of(lease.keys, isThrottle))
            continue;
        Problem& problem = problems.emplace_back(
            Problem::of(Rule::RepeatedExpiry, TraceSeverity::Warning, TraceCertainty::Probable));
        problem.database = group.key().first;
        problem.keys = lease.keys;
        problem.isKeyCountExact = !lease.hasMoreKeys;
        problem.values = { .streak = lease.streak, .family = group->family };
        problem.startedAtMs = lease.firstMs;
    }
    return problems;
}

} // namespace lockscope::rules
