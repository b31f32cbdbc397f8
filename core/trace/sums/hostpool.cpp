// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/sums/hostpool.h"

#include "trace/sums/retryhabit.h"

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

constexpr size_t mostPoolSpells = 8;
constexpr size_t mostPoolAskers = 64;
/// A pool of two hands the holder the same connection again in every second hold.
constexpr qint64 leastOwnReleases = 5;
constexpr qint64 leastSpellLooks = 3;
constexpr qint64 leastPoolSilences = 3;

quint64 poolAskerId(const TracePeer& peer) { return traceHash(traceView(peer.address)); }

} // namespace

void HostPool::noteLook(const TracePeer& peer, qint64 timeUs)
{
    closeIfAbandoned(timeUs);

    const quint64 id = poolAskerId(peer);
    const bool isOther = std::exchange(m_latestId, id) != id && m_lookedUs != 0;
    m_hasSeveralConnections = m_hasSeveralConnections || isOther;
    if (std::exchange(m_isOpen, true)) {
        m_pauseUs = std::max(m_pauseUs, timeUs - m_lookedUs);
        m_alternations += isOther ? 1 : 0;
    } else {
        const qint64 servedPauseUs = std::exchange(m_servedPauseUs, 0);
        m_silences += servedPauseUs > 0 && timeUs - m_acquiredUs > 4 * servedPauseUs ? 1 : 0;
        if (m_spells.size() == mostPoolSpells)
            m_spells.erase(m_spells.begin());
        m_spells.push_back({ timeUs, timeUs, 0, 0 });
    }

    ++m_spellLooks;
    noteAsker(id, timeUs);
    m_lookedUs = std::max(m_lookedUs, timeUs);
}

void HostPool::noteAsker(quint64 id, qint64 timeUs)
{
    const auto asker = std::ranges::find(m_askers, id, &Asker::id);
    if (asker == m_askers.end()) {
        if (m_askers.size() == mostPoolAskers)
            m_askers.erase(m_askers.begin());
        m_askers.push_back({ id, timeUs, 0 });
        return;
    }

    // A thread with a connection of its own keeps its pace while another thread of the host has the lock.
    const qint64 pauseUs = timeUs - asker->lastUs;
    const bool isStranded = m_acquiredUs > asker->lastUs && asker->pauseUs > 0 && pauseUs > 2 * asker->pauseUs;
    m_strandedAskers += isStranded ? 1 : 0;
    m_hasRetried = m_hasRetried || asker->lastUs >= m_spells.back().sinceUs;
    *asker = { id, timeUs, isStranded ? 0 : std::max(asker->pauseUs, pauseUs) };
}

PeriodSum HostPool::noteAcquisition(const TracePeer& peer, qint64 timeUs)
{
    closeIfAbandoned(timeUs);

    const qint64 pauseUs = std::max(m_pauseUs, timeUs - m_lookedUs);
    const bool wasRetrying = m_isOpen && pauseUs < longestPollingPauseUs / 2;
    const PeriodSum rest = wasRetrying ? add(m_spells.back().sinceUs, timeUs) : PeriodSum();
    if (wasRetrying && m_spellLooks >= leastSpellLooks) {
        ++m_servedSpells;
        m_servedPauseUs = pauseUs;
    }
    closeSpell(std::max(timeUs, m_lookedUs));

    m_acquiredUs = timeUs;
    std::erase_if(m_askers, [id = poolAskerId(peer)](const Asker& asker) { return asker.id == id; });
    return rest;
}

void HostPool::noteRelease(bool isByAcquirer)
{
    m_ownReleases += isByAcquirer ? 1 : 0;
    m_hasMovedHolder = m_hasMovedHolder || !isByAcquirer;

    // A single look before a release may be the holder's check of its token.
    if (m_pauseUs == 0)
        closeSpell(m_lookedUs);
}

void HostPool::closeSpell(qint64 timeUs)
{
    if (std::exchange(m_isOpen, false))
        m_spells.back().untilUs = timeUs;
    m_pauseUs = m_spellLooks = 0;
    m_hasRetried = false;
}

/// Until a connection has retried, a long silence may be the usual pause of several threads that ask in step.
void HostPool::closeIfAbandoned(qint64 nowUs)
{
    // The factor allows for exponential backoff with jitter.
    if (m_hasRetried && nowUs - m_lookedUs > std::max(longestPollingPauseUs, 4 * m_pauseUs))
        closeSpell(m_lookedUs);
}

PeriodSum HostPool::add(qint64 sinceUs, qint64 untilUs)
{
    closeIfAbandoned(untilUs);

    PeriodSum added;
    for (Spell& spell : m_spells) {
        const bool isOpen = m_isOpen && &spell == &m_spells.back();
        const qint64 fromUs = std::max(sinceUs, spell.sinceUs);
        const qint64 toUs = isOpen ? untilUs : std::min(untilUs, spell.untilUs);
        if (toUs <= fromUs)
            continue;

        const bool isFirst = spell.countedUntilUs == 0;
        const qint64 countedUs = spell.countedUntilUs - spell.countedSinceUs;
        spell.countedSinceUs = isFirst ? fromUs : std::min(spell.countedSinceUs, fromUs);
        spell.countedUntilUs = std::max(spell.countedUntilUs, toUs);

        const qint64 lengthUs = spell.countedUntilUs - spell.countedSinceUs;
        added.add({ isFirst ? 1 : 0, lengthUs - countedUs, lengthUs });
    }
    return added;
}

bool HostPool::mayBePool() const
{
    const bool keepsConnections
        = m_ownReleases >= leastOwnReleases && !m_hasMovedHolder && 4 * m_strandedAskers <= m_ownReleases;
    return m_hasSeveralConnections && !keepsConnections;
}

bool HostPool::retriesUntilServed() const
{
    return m_silences >= leastPoolSilences && 3 * m_silences >= m_servedSpells;
}

size_t HostPool::approximateBytes() const
{
    return sizeof(HostPool) + m_spells.capacity() * sizeof(Spell) + m_askers.capacity() * sizeof(Asker);
}

} // namespace lockscope
