// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/holds/lossevidence.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr size_t mostCounterSamples = 64;
/// A lock acquired this soon before the last release on a server probably belongs to a workload of short holds.
constexpr auto shortHoldSpan = 2s;

} // namespace

void LossEvidence::noteCounters(const ServerCounters& counters, SteadyTime at)
{
    const ServerCounters* last = latest();
    if (last && last->runId != counters.runId)
        m_predecessor = std::exchange(m_samples, {});
    else if (last && (counters.evictedKeys < last->evictedKeys || counters.keyDeletions < last->keyDeletions))
        m_samples.clear(); // CONFIG RESETSTAT
    if (m_samples.size() == mostCounterSamples)
        m_samples.pop_front();
    m_samples.push_back({ counters, at, m_disappearances });
}

void LossEvidence::setServerChange(LossCause cause)
{
    if (m_serverChange == LossCause::None)
        m_predecessorReleaseAt = m_releaseAt;
    m_serverChange = cause;
    m_snapshotAfter = SteadyTime::min();
    if (cause == LossCause::None)
        m_predecessor.clear();
}

LossVerdict LossEvidence::verdictOn(const Disappearance& gone) const
{
    // A lock that the new server has confirmed is no longer stale. A demoted master keeps its connection.
    const bool isDemoted = m_serverChange == LossCause::Failover && gone.isUnannounced;
    if (m_serverChange != LossCause::None && (gone.isStale || isDemoted))
        return afterServerChange(gone);
    // A flush names no keys.
    if (m_flushAt && *m_flushAt >= gone.aliveAt && gone.isUnannounced && !gone.isReplaced)
        return { LossCause::Flush, true };
    return m_samples.empty() ? LossVerdict() : byCounters(gone);
}

bool LossEvidence::isSuspicious(const Disappearance& gone) const
{
    if (m_samples.empty())
        return false;
    Disappearance sampled = gone;
    sampled.noticedAt = m_samples.back().at;
    return byCounters(sampled).isLikely;
}

LossVerdict LossEvidence::afterServerChange(const Disappearance& gone) const
{
    const ServerCounters* now = latest();
    const std::optional<bool> isReplicated = wasReplicated(gone);
    // An address can move to a promoted replica without Sentinel or Cluster saying so.
    const bool isPromoted = now && !m_predecessor.empty() && now->inheritedOffset > 0
        && now->uptimeSeconds
            > std::chrono::ceil<std::chrono::seconds>(m_samples.back().at - m_predecessor.back().at).count();
    const LossCause cause = isPromoted ? LossCause::Failover : m_serverChange;
    if (isReplicated)
        return *isReplicated ? LossVerdict() : LossVerdict { cause, true };
    // A crash leaves an outdated snapshot, and INFO does not say when it was saved. Only a later hold dates it.
    if (mayHaveReleasedLoadedLocks() && m_snapshotAfter > gone.firstSeen)
        return {};
    if (mayHaveReleasedLoadedLocks() && seemsSnapshotComplete(gone))
        return { cause, false };
    // The new server may have had the lock, and a short hold is usually over before the new server is first read.
    const bool mayHaveSurvived = cause == LossCause::Failover || (now && now->hasAppendOnlyFile);
    const bool isShortHold
        = m_predecessorReleaseAt && std::chrono::abs(*m_predecessorReleaseAt - gone.firstSeen) < shortHoldSpan;
    const bool hasDeleted = !now || !now->hasCommandStats || now->keyDeletions + now->elementRemovals > 0;
    return { cause, !(mayHaveSurvived && isShortHold && hasDeleted) };
}

bool LossEvidence::mayHaveReleasedLoadedLocks() const
{
    const ServerCounters* now = latest();
    return m_serverChange == LossCause::Restart && now && now->snapshotKeys > 0 && now->flushes == 0
        && now->evictedKeys == 0 && now->keyDeletions + now->elementRemovals > 0;
}

/// Whether the snapshot has as many keys as the server last had during this hold. The numbers can match by chance.
bool LossEvidence::seemsSnapshotComplete(const Disappearance& gone) const
{
    return !m_predecessor.empty() && m_predecessor.back().at >= gone.firstSeen
        && m_predecessor.back().counters.keys == latest()->snapshotKeys;
}

/// Compares the predecessor's replication offsets around the acquisition with what the new server received from it.
std::optional<bool> LossEvidence::wasReplicated(const Disappearance& gone) const
{
    const ServerCounters* now = latest();
    if (!now || m_predecessor.empty() || now->inheritedOffset < 0)
        return {};
    const ServerCounters& last = m_predecessor.back().counters;
    if (now->previousReplicationId != last.replicationId || last.offset <= 0)
        return {};
    const auto after = std::find_if(m_predecessor.begin(), m_predecessor.end(),
        [&gone](const Sample& sample) { return sample.at >= gone.firstSeen; });
    const qint64 offset = after == m_predecessor.end() ? last.offset : after->counters.offset;
    if (offset > now->inheritedOffset || (after == m_predecessor.end() && last.replicas == 0))
        return false;
    return after == m_predecessor.end() ? std::nullopt : std::optional(true);
}

const LossEvidence::Sample& LossEvidence::sampleBefore(SteadyTime time) const
{
    const auto found
        = std::find_if(m_samples.rbegin(), m_samples.rend(), [time](const Sample& one) { return one.at <= time; });
    return found == m_samples.rend() ? m_samples.front() : *found;
}

/// Every release is a delete command. If more locks disappeared than such commands ran, the server dropped them.
LossVerdict LossEvidence::byCounters(const Disappearance& gone) const
{
    const Sample& start = sampleBefore(gone.aliveAt);
    const ServerCounters& before = start.counters;
    const ServerCounters& now = m_samples.back().counters;
    const qint64 deletions
        = now.keyDeletions - before.keyDeletions + (gone.isString ? 0 : now.elementRemovals - before.elementRemovals);
    const qint64 disappearances = m_samples.back().disappearances - start.disappearances;
    const bool isCurrent = gone.isStale || m_samples.back().at >= gone.noticedAt;
    // The margin allows for one DEL with several keys, and for releases that were noticed after the first sample.
    const bool exceedsDeletions
        = isCurrent && now.hasCommandStats && (deletions == 0 || disappearances >= 2 * deletions + 3);
    const bool mayBeFlushed = now.flushes > before.flushes && (gone.isReplaced || !gone.isTouched);
    if (mayBeFlushed && isFlushed(gone, exceedsDeletions))
        return { LossCause::Flush, true };
    const qint64 evictions = now.evictedKeys - before.evictedKeys;
    if (evictions > 0 && (gone.isStale || !gone.evictionsAreAnnounced))
        return { LossCause::Eviction, exceedsDeletions && (deletions == 0 || evictions > deletions) };
    return { mayBeFlushed ? LossCause::Flush : LossCause::None, false };
}

bool LossEvidence::isFlushed(const Disappearance& gone, bool exceedsDeletions) const
{
    if (!gone.isReplaced && (gone.isUnannounced || exceedsDeletions))
        return true;
    // Otherwise the flush must be known to have come during this hold.
    const auto during = std::find_if(
        m_samples.begin(), m_samples.end(), [&gone](const Sample& sample) { return sample.at >= gone.firstSeen; });
    if (during == m_samples.end())
        return false;
    const ServerCounters& now = m_samples.back().counters;
    return now.fullFlushes > during->counters.fullFlushes
        || (now.flushes > during->counters.flushes && exceedsDeletions);
}

} // namespace lockscope
