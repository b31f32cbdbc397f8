// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/effects/tracepeer.h"
#include "trace/sums/clientsums.h"

#include <vector>

namespace lockscope {

/// The connections on which one host asks for one key. Without a token that links its attempts, one thread on a pool
/// looks like one waiter for each connection. This class decides whether the connections may be a pool, and measures
/// the time for which at least one of their threads waited. Times are microseconds of the server's clock. A value of
/// bounded size; not thread-safe.
class HostPool {
public:
    /// A refusal, or a read of the held key.
    void noteLook(const TracePeer& peer, qint64 timeUs);
    /// Call this after the waits that the acquisition ends were added. Returns the rest of the time for which the
    /// host had kept asking, which is a wait only if retriesUntilServed().
    [[nodiscard]] PeriodSum noteAcquisition(const TracePeer& peer, qint64 timeUs);
    /// `isByAcquirer`: the connection that acquired the lock has also released it.
    void noteRelease(bool isByAcquirer);
    /// Returns the part of one connection's wait that no other connection of the host has already accounted for.
    [[nodiscard]] PeriodSum add(qint64 sinceUs, qint64 untilUs);

    /// Whether several connections have asked, and nothing shows that each of them belongs to one thread.
    [[nodiscard]] bool mayBePool() const;
    /// Whether the host has repeatedly asked again on another connection, as a waiting thread on a pool does.
    [[nodiscard]] bool hasAlternated() const { return m_alternations > 2; }
    /// Whether the host asks in quick succession, and often falls silent once it has acquired the lock. Requests that
    /// are each refused once would keep coming.
    [[nodiscard]] bool retriesUntilServed() const;
    [[nodiscard]] size_t approximateBytes() const;

private:
    /// A period in which the host kept asking, and acquired nothing.
    struct Spell {
        qint64 sinceUs = 0;
        qint64 untilUs = 0; ///< meaningless while the spell is open
        qint64 countedSinceUs = 0;
        qint64 countedUntilUs = 0; ///< 0 if no wait lies in the spell
    };
    /// A connection that has asked, and has not acquired the lock since.
    struct Asker {
        quint64 id = 0;
        qint64 lastUs = 0;
        qint64 pauseUs = 0; ///< the longest between two of its looks
    };

    void noteAsker(quint64 id, qint64 timeUs);
    void closeSpell(qint64 timeUs);
    void closeIfAbandoned(qint64 nowUs);

    std::vector<Spell> m_spells; // the latest, oldest first
    std::vector<Asker> m_askers; // the latest, oldest first
    quint64 m_latestId = 0; // of the connection that looked last
    qint64 m_lookedUs = 0;
    qint64 m_pauseUs = 0; // the longest between two looks of the open spell
    qint64 m_acquiredUs = 0;
    qint64 m_spellLooks = 0; // of the open spell
    qint64 m_servedPauseUs = 0; // m_pauseUs of the previous spell, if it was one of quick retries and was served
    qint64 m_servedSpells = 0; // the number of such spells
    qint64 m_silences = 0; // that have followed them
    qint64 m_alternations = 0;
    qint64 m_ownReleases = 0;
    qint64 m_strandedAskers = 0; // connections that fell silent when another one acquired the lock
    bool m_isOpen = false; // the last spell
    bool m_hasRetried = false; // a connection has looked twice in the open spell
    bool m_hasSeveralConnections = false;
    bool m_hasMovedHolder = false; // to another connection between an acquisition and its release
};

} // namespace lockscope
