// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/commoncause.h"

#include "assessment/thresholds.h"
#include "families/model/ownerhints.h"
#include "families/model/tokenshape.h"
#include "locks/evidence/holdevidence.h"

namespace lockscope {

namespace {

QByteArray hostOfTracedClient(const TracedClient& client)
{
    return client.address.left(client.address.lastIndexOf(':'));
}

/// The host of the holder if its connection has closed; empty otherwise, or if a proxy may have closed it.
QByteArray disconnectedHostOf(const LockRecord& lock, const Assessment& verdict)
{
    const HoldEvidence& evidence = evidenceIn(lock);
    if (evidence.holders.size() != 1 || evidence.holders.first().isConnected.value_or(true)
        || verdict.liveness == Liveness::Alive)
        return {};
    const QByteArray host = hostOfTracedClient(evidence.holders.first().client);
    return std::ranges::count(evidence.waiters, host, &hostOfTracedClient) == 0 ? host : QByteArray();
}

/// A holder stopped between its last renewal and the next one that was due.
bool mayHaveRunAt(const Assessment& verdict, SteadyTime time)
{
    return verdict.haveRenewalsStopped && verdict.lastSign != unknownTime
        && time <= verdict.lastSign + verdict.renewalInterval + threshold::slack;
}

/// Locks that are usually released at once were acquired just before their holder stopped.
bool wereLeftTogether(const LockRecord& one, const LockRecord& other)
{
    return one.acquiredAt != unknownTime && other.acquiredAt != unknownTime
        && std::chrono::abs(one.acquiredAt - other.acquiredAt) <= threshold::commonDeadline;
}

} // namespace

QByteArray tokenOriginOf(const LockRecord& lock)
{
    constexpr qsizetype nodeDigits = 12;
    if (!lock.hasToken)
        return {};
    return decodeTimeUuid(lock.token) ? lock.token.right(nodeDigits) : processKeyOf(lock.family, lock.token);
}

bool haveStoppedTogether(
    const LockRecord& one, const Assessment& oneVerdict, const LockRecord& other, const Assessment& otherVerdict)
{
    if (one.database != other.database || oneVerdict.rule != otherVerdict.rule
        || oneVerdict.liveness != otherVerdict.liveness || !oneVerdict.isWarning() || !otherVerdict.isWarning()
        || oneVerdict.isPresumed || otherVerdict.isPresumed)
        return false;
    const bool isSameTime = oneVerdict.rule == Rule::LongerThanPeers
        ? wereLeftTogether(one, other)
        : mayHaveRunAt(oneVerdict, otherVerdict.lastSign) && mayHaveRunAt(otherVerdict, oneVerdict.lastSign);
    if (!isSameTime) {
        const QByteArray host = disconnectedHostOf(one, oneVerdict);
        if (host.isEmpty() || host != disconnectedHostOf(other, otherVerdict))
            return false;
    }
    const auto hostOf
        = [](const LockRecord& lock) { return hostOfTracedClient(evidenceIn(lock).holders.value(0).client); };

    return hostOf(one) == hostOf(other) && tokenOriginOf(one) == tokenOriginOf(other);
}

SteadyTime stopTimeOf(const LockRecord& lock, const Assessment& verdict)
{
    const bool hasStopped = verdict.rule == Rule::HolderGone || verdict.rule == Rule::RenewalsStopped;
    if (!hasStopped || !verdict.isWarning() || verdict.isPresumed || verdict.isContended)
        return unknownTime;

    const LockDoubts* doubts = lock.extras->doubts.get();
    if (doubts && doubts->link == HolderLink::Gone)
        return doubts->goneSince;
    return verdict.haveRenewalsStopped ? verdict.lastSign : unknownTime;
}

void joinLateReleases(std::vector<Problem>& problems)
{
    for (auto release = problems.begin(); release != problems.end();) {
        const auto isCause = [&release](const Problem& lease) {
            return lease.rule == Rule::WorkOutlastsTtl && lease.database == release->database
                && lease.severity >= release->severity
                && std::ranges::all_of(
                    release->keys, [&lease](const QByteArray& key) { return lease.keys.contains(key); });
        };
        const bool isForeign = release->finding && release->finding->kind == TraceFinding::Kind::ForeignRelease;
        const auto lease = isForeign ? std::ranges::find_if(problems, isCause) : problems.end();
        if (lease == problems.end() || !lease->finding) {
            ++release;
            continue;
        }
        lease->finding->evidence += u' ' + release->finding->evidence;
        lease->finding->fix += u' ' + release->finding->fix;
        release = problems.erase(release);
    }
}

SteadyTime unifiedStopTime(std::set<SteadyTime>& known, SteadyTime stop)
{
    constexpr Milliseconds drift { 50 };
    if (stop == unknownTime)
        return stop;
    const auto closest = known.lower_bound(stop - drift);
    return closest != known.end() && *closest <= stop + drift ? *closest : *known.insert(stop).first;
}

} // namespace lockscope
