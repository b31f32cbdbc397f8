// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/sums/keytally.h"

#include <algorithm>
#include <tuple>

namespace lockscope {

namespace {

constexpr size_t mostTalliedClients = 1024;
constexpr size_t mostTalliedSamples = 32;

template <typename Sample> void keepLatestSample(std::vector<Sample>& samples, const Sample& sample)
{
    if (samples.size() == mostTalliedSamples)
        samples.erase(samples.begin());
    samples.push_back(sample);
}

bool isJointWaitOver(const WaitSpan& span, qint64 nowUs)
{
    return span.sinceUs == 0 || nowUs - span.lastUs > std::max(longestPollingPauseUs, 3 * span.pauseUs);
}

/// The acquisitions and releases of other threads on the connection do not count.
bool hasWorkedSince(const TracePeer& peer, qint64 timeUs)
{
    return peer.lastWorkUs > timeUs && peer.lastWorkUs > peer.lastHandoverUs;
}

bool isLockscopePeer(const TracePeer& peer)
{
    return isLockscopeClientName(peer.knownName) || isLockscopeClientName(peer.name);
}

/// Lockscope uses a holder's token when it releases or extends the lock, but it is not the process that the token
/// names.
quint64 talliedIdOf(const TracePeer& peer)
{
    return peer.process != 0 && isLockscopePeer(peer) ? peer.clientId(peer.process + 1) : peer.clientId();
}

} // namespace

void WaitSpan::noteRetry(qint64 timeUs)
{
    pauseUs = std::max(pauseUs, timeUs - lastUs);
    lastUs = timeUs;
    ++retries;
}

bool WaitSpan::hasLapsed(qint64 nowUs) const
{
    // The factor allows for exponential backoff with jitter.
    return retries >= 2 && nowUs - lastUs > std::max(longestPollingPauseUs, 4 * pauseUs);
}

bool TalliedClient::skipsTurns() const
{
    return habit.skipsTurns(sums.holds.totalUs() / std::max<qint64>(sums.holds.count(), 1));
}

std::pair<PeriodSum, WaitBound> TalliedClient::waits(const HostPool* pool) const
{
    const bool isPooled = pool != nullptr;
    PeriodSum all = sums.waits;
    all.add(byReading.counted(isPooled));

    // No single connection of a pool need show the rhythm of a waiting thread.
    if (pool && pool->retriesUntilServed() && !hasLinkedWaits()) {
        for (const PeriodSum& part : { byRhythm.byHost, withNewTokens.byHost, untilServed })
            all.add(part);
        return { all, WaitBound::AtLeast };
    }

    const bool hasAsked = sums.refusals > 0 || habit.acquiredUs() != 0;
    const bool mayMissWaits
        = pool && (byReading.byConnection.count > 0 || (pool->hasAlternated() && hasAsked && !hasLinkedWaits()));
    if (skipsTurns())
        return { all, mayMissWaits || habit.maySkipQuickly() ? WaitBound::AtLeast : sums.bound };

    const bool countsNewTokens = withNewTokens.byConnection.count > 0 && !habit.repeatsTokens();
    all.add(retried);
    all.add(byRhythm.counted(isPooled));
    all.add(countsNewTokens ? withNewTokens.counted(isPooled) : PeriodSum());

    const bool isJoint = jointWaits.totalUs > all.totalUs && (!isPooled || hasLinkedWaits());
    const bool isMinimum = isJoint || hasRhythmWaits || countsNewTokens || mayMissWaits;
    const WaitBound bound = isMinimum ? WaitBound::AtLeast : sums.bound;
    return { isJoint ? jointWaits : all, habit.maySkipQuickly() ? WaitBound::About : bound };
}

void TalliedClient::clearUndecidedWaits()
{
    retried = untilServed = jointWaits = {};
    byReading = byRhythm = withNewTokens = {};
}

quint64 KeyTally::admit(const PeerRef& peer)
{
    if (!peer)
        return 0;

    // The rest of the room is kept for hosts, because an application may name each of its connections.
    const bool isCrowded = m_clients.size() >= mostTalliedClients / 2 && !m_clients.contains(talliedIdOf(*peer));
    const quint64 id = isCrowded ? peer->clientId(0) : talliedIdOf(*peer);
    if (m_clients.size() >= mostTalliedClients && !m_clients.contains(id))
        return 0;

    if (TalliedClient& added = m_clients[id]; !added.peer) {
        added.peer = peer;
        added.standsForHost = isCrowded;
        added.name = isCrowded ? QByteArray() : peer->knownName;
        added.process = peer->process != 0 && !isCrowded ? peer->processName : QString();
    }
    return id;
}

void KeyTally::addHold(quint64 id, qint64 sinceUs, qint64 lengthUs, bool isEarlier, const TracePeer* acquirer)
{
    ClientSums& sums = client(id).sums;
    lengthUs = std::max<qint64>(lengthUs, 0);
    m_heldUs += lengthUs;
    if (id != 0 || !isEarlier)
        m_holdLog.add({ sinceUs, lengthUs, id });
    if (isEarlier)
        return sums.earlierHolds.add({ 1, lengthUs, lengthUs });

    client(id).habit.noteHoldEnd(lengthUs);
    m_holdBytes -= std::min(m_holdBytes, sums.holds.approximateBytes());
    sums.holds.addUs(lengthUs);
    sums.repeats += m_sequence.add(id, acquirer, sinceUs, lengthUs) ? 1 : 0;
    m_holdBytes += sums.holds.approximateBytes();
}

void KeyTally::addRefusals(quint64 id, qint64 count)
{
    client(id).sums.refusals += count;
    m_lastRefused = id;
}

void KeyTally::retractRefusals(qint64 count, std::optional<quint64> id)
{
    const auto retract = [&count](ClientSums& sums) {
        const qint64 part = std::min(count, sums.refusals);
        sums.refusals -= part;
        count -= part;
    };

    if (const auto own = m_clients.find(id.value_or(m_lastRefused)); own != m_clients.end())
        retract(own->second.sums);
    for (auto other = m_clients.begin(); other != m_clients.end() && count > 0; ++other)
        retract(other->second.sums);
}

void KeyTally::extend(PeriodSum& sum, WaitSpan& span, qint64 untilUs)
{
    const qint64 fromUs = std::max(span.sinceUs, span.countedUs);
    sum.add({ span.countedUs == 0 ? 1 : 0, std::max<qint64>(untilUs - fromUs, 0), untilUs - span.sinceUs });
    span.countedUs = std::max(fromUs, untilUs);

    while (!m_freePeriods.empty() && m_freePeriods.back().sinceUs >= span.sinceUs
        && m_freePeriods.back().untilUs <= untilUs) {
        m_freeWhileWaitingUs += m_freePeriods.back().untilUs - m_freePeriods.back().sinceUs;
        m_freePeriods.pop_back();
    }
}

void KeyTally::addWait(quint64 id, WaitProof proof, WaitSpan& span, qint64 untilUs)
{
    TalliedClient& waiter = client(id);
    waiter.hasRhythmWaits = waiter.hasRhythmWaits || proof == WaitProof::Rhythm || proof == WaitProof::Holder;
    if (proof < WaitProof::Reading)
        return extend(proof == WaitProof::Presence ? waiter.sums.waits : waiter.retried, span, untilUs);

    UnlinkedWaits& polled = proof == WaitProof::Rhythm ? waiter.byRhythm : waiter.withNewTokens;
    UnlinkedWaits& waits = proof == WaitProof::Reading ? waiter.byReading : polled;
    waits.byHost.add(addToHost(waiter, std::max(span.sinceUs, span.countedUs), untilUs));
    extend(waits.byConnection, span, untilUs);
}

PeriodSum KeyTally::addToHost(const TalliedClient& waiter, qint64 sinceUs, qint64 untilUs)
{
    const auto pool = waiter.peer ? m_pools.find(waiter.peer->host) : m_pools.end();
    return pool == m_pools.end() ? PeriodSum() : pool->second.add(sinceUs, untilUs);
}

const HostPool* KeyTally::poolOf(const TalliedClient& waiter) const
{
    const auto pool = waiter.peer ? m_pools.find(waiter.peer->host) : m_pools.end();
    return pool != m_pools.end() && pool->second.mayBePool() ? &pool->second : nullptr;
}

void KeyTally::noteLook(const TracePeer& peer, qint64 timeUs)
{
    if (m_pools.size() >= mostTalliedClients && !m_pools.contains(peer.host))
        return;

    const auto [entry, isNew] = m_pools.try_emplace(peer.host);
    m_poolBytes -= isNew ? 0 : std::min(m_poolBytes, entry->second.approximateBytes());
    entry->second.noteLook(peer, timeUs);
    m_poolBytes += entry->second.approximateBytes();
}

void KeyTally::noteAcquisition(quint64 id, const TracePeer& peer, qint64 timeUs)
{
    if (const auto pool = m_pools.find(peer.host); pool != m_pools.end())
        client(id).untilServed.add(pool->second.noteAcquisition(peer, timeUs));
}

void KeyTally::noteRelease(const TracePeer& peer, bool isByAcquirer)
{
    if (const auto pool = m_pools.find(peer.host); pool != m_pools.end())
        pool->second.noteRelease(isByAcquirer);
}

void KeyTally::addAbandonedWait(quint64 id, WaitSpan& span, qint64 latestUs)
{
    if (m_abandonedWaits.size() == mostTalliedSamples)
        estimateAbandonedWaits();

    addWait(id, WaitProof::Presence, span, span.sinceUs);
    m_abandonedWaits.push_back({ id, span.countedUs - span.sinceUs, latestUs - span.sinceUs });
    m_hasAbandonedWaits = true;
}

void KeyTally::noteSleep(qint64 lengthUs) { keepLatestSample(m_sleeps, lengthUs); }

void KeyTally::estimateAbandonedWaits()
{
    if (m_abandonedWaits.empty())
        return;

    // No wait outlasts the clients' timeout, so the long ones approach it. The very longest may be two joined waits.
    std::vector<qint64> sleeps = m_sleeps;
    std::ranges::sort(sleeps);
    const qint64 timeoutUs = sleeps.empty() ? 0 : sleeps[sleeps.size() * 3 / 4];

    for (const AbandonedWait& wait : std::exchange(m_abandonedWaits, {})) {
        const qint64 lengthUs = std::max(wait.leastUs, std::min(timeoutUs, wait.mostUs));
        ClientSums& sums = client(wait.id).sums;
        sums.waits.add({ 0, lengthUs - wait.leastUs, lengthUs });
        sums.bound = std::max(sums.bound, sleeps.empty() ? WaitBound::AtLeast : WaitBound::About);
    }
}

void KeyTally::addJointRefusal(quint64 id, const TracePeer& peer, qint64 timeUs)
{
    TalliedClient& waiter = client(id);
    if (isJointWaitOver(waiter.jointSpan, timeUs)) {
        waiter.jointSpan = WaitSpan::from(timeUs);
        waiter.jointBusyRetries = 0;
        return;
    }

    waiter.jointBusyRetries += hasWorkedSince(peer, waiter.jointSpan.lastUs) ? 1 : 0;
    waiter.jointSpan.noteRetry(timeUs);
}

void KeyTally::endJointWait(quint64 id, const TracePeer& peer, qint64 timeUs)
{
    TalliedClient& waiter = client(id);
    WaitSpan span = std::exchange(waiter.jointSpan, {});

    // Requests that are each refused once do their other work in between.
    const qint64 busyRetries = waiter.jointBusyRetries + (hasWorkedSince(peer, span.lastUs) ? 1 : 0);
    if (isJointWaitOver(span, timeUs) || 2 * busyRetries > span.retries)
        return;

    if (!waiter.hasLinkedWaits())
        waiter.byRhythm.byHost.add(addToHost(waiter, span.sinceUs, timeUs));
    extend(waiter.jointWaits, span, timeUs);
}

void KeyTally::noteFreePeriod(qint64 sinceUs, qint64 untilUs) { keepLatestSample(m_freePeriods, { sinceUs, untilUs }); }

void KeyTally::clearWaits()
{
    for (auto& [id, waiter] : m_clients) {
        waiter.sums.waits = {};
        waiter.clearUndecidedWaits();
        waiter.hasRhythmWaits = false;
    }
    m_pools.clear();
    m_poolBytes = 0;
    m_abandonedWaits.clear();
    m_freeWhileWaitingUs = 0;
}

PeriodSum KeyTally::waits() const
{
    PeriodSum all;
    for (const auto& [id, waiter] : m_clients)
        all.add(waiter.waits(poolOf(waiter)).first);
    return all;
}

/// Lockscope is a client of a lock only if it has acquired that lock. An earlier hold that it ended was another's.
void KeyTally::dropLockscopeAsBystander()
{
    PeriodSum earlierHolds;
    for (auto& [id, own] : m_clients) {
        if (!own.peer || own.standsForHost || own.sums.holds.count() > 0 || !isLockscopePeer(*own.peer))
            continue;
        earlierHolds.add(own.sums.earlierHolds);
        own = {};
    }
    if (earlierHolds.count > 0)
        client(0).sums.earlierHolds.add(earlierHolds);
}

void KeyTally::settle()
{
    estimateAbandonedWaits();
    dropLockscopeAsBystander();

    double pausesUs = 0;
    qint64 polledUs = 0;
    qint64 sleptUs = 0;
    for (auto& [id, waiter] : m_clients) {
        const HostPool* pool = poolOf(waiter);
        const qint64 presentUs = waiter.sums.waits.totalUs + waiter.byReading.counted(pool != nullptr).totalUs;
        std::tie(waiter.sums.waits, waiter.sums.bound) = waiter.waits(pool);
        waiter.clearUndecidedWaits();

        const qint64 ownUs = std::max<qint64>(waiter.sums.waits.totalUs - presentUs, 0);
        pausesUs += double(ownUs) * double(waiter.habit.pauseUs());
        polledUs += ownUs;
        sleptUs += presentUs;
    }
    m_retryPauseUs = polledUs > sleptUs ? qint64(pausesUs / double(polledUs)) : 0;
}

size_t KeyTally::approximateBytes() const
{
    // A client keeps one connection alive that the peer table would otherwise drop.
    return m_clients.size() * (sizeof(TalliedClient) + sizeof(TracePeer) / 2) + m_holdBytes + m_poolBytes
        + m_holdLog.approximateBytes() + connections().approximateBytes() + m_freePeriods.capacity() * sizeof(Period)
        + m_abandonedWaits.capacity() * sizeof(AbandonedWait);
}

} // namespace lockscope
