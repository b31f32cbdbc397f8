// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/sums/clientsums.h"
#include "trace/sums/holdlog.h"
#include "trace/sums/holdsequence.h"
#include "trace/sums/hostpool.h"
#include "trace/sums/retryhabit.h"

#include <algorithm>
#include <map>
#include <optional>
#include <utility>

namespace lockscope {

/// One wait, and how much of it a KeyTally contains. Times are microseconds of the server's clock.
struct WaitSpan {
    qint64 sinceUs = 0;
    qint64 lastUs = 0; ///< the latest attempt
    qint64 countedUs = 0; ///< the tally includes the wait up to then; 0 if it does not include the wait
    qint64 pauseUs = 0; ///< the longest time between two attempts
    qint64 retries = 0;

    [[nodiscard]] static WaitSpan from(qint64 timeUs) { return { timeUs, timeUs, 0, 0, 0 }; }
    void noteRetry(qint64 timeUs);
    /// Whether a poller has stayed away for so much longer than it used to that it must have given up.
    [[nodiscard]] bool hasLapsed(qint64 nowUs) const;
};

/// What shows that a client waits.
enum class WaitProof : quint8 {
    Presence, ///< it blocks or is subscribed
    Token, ///< it returns with a token that identifies its request or its thread
    Holder, ///< it returns with a token that names a host or a process; threads that share the token count as one
    // The following link the attempts only by their connection, which may be one of a pool.
    Reading, ///< it does nothing but read the key
    Rhythm, ///< its connection returns; threads that share the connection count as one
    NewTokens, ///< the same, with a unique token that it has not offered before
};

/// Waits that only a connection links, counted in both ways until it is known whether the connections are a pool.
struct UnlinkedWaits {
    PeriodSum byConnection;
    PeriodSum byHost; ///< see HostPool::add()

    [[nodiscard]] const PeriodSum& counted(bool mayBePool) const { return mayBePool ? byHost : byConnection; }
};

/// The sums of one client on one key, with the evidence that decides at the end which of its waits count.
struct TalliedClient {
    ClientSums sums; ///< until the tally is settled, `waits` has only those with WaitProof::Presence
    RetryHabit habit;
    PeerRef peer; ///< the first; null if the clients are unknown or too many
    QByteArray name; ///< of that peer at that time, like `process`
    QString process;
    bool standsForHost = false; ///< the host has more names than the tally has room for
    PeriodSum retried; ///< no waits if the client turns out to skip its turn
    UnlinkedWaits byReading;
    UnlinkedWaits byRhythm; ///< like `retried`
    UnlinkedWaits withNewTokens; ///< the same; nor if it turns out to repeat its tokens, as for several requests
    PeriodSum untilServed; ///< see HostPool::noteAcquisition()
    bool hasRhythmWaits = false;

    // Threads without tokens move between the connections of a pool. Taken together, they are at least one waiter.
    WaitSpan jointSpan;
    qint64 jointBusyRetries = 0; ///< those that followed other work on their connection
    PeriodSum jointWaits;

    [[nodiscard]] bool skipsTurns() const;
    [[nodiscard]] bool hasLinkedWaits() const { return sums.waits.count + retried.count > 0; }
    /// The waits that count, and their bound. `pool` is null unless the connections of its host may be a pool.
    [[nodiscard]] std::pair<PeriodSum, WaitBound> waits(const HostPool* pool) const;
    /// Drops all waits but those in `sums`.
    void clearUndecidedWaits();
};

/// Adds up the holds, waits and refusals of one key by client. Memory use is bounded. A value; not thread-safe.
class KeyTally {
public:
    /// The id of the peer's client, which is added if it is new. Unknown clients, and those beyond the limit, share 0.
    quint64 admit(const PeerRef& peer);
    /// The reference stays valid as long as this object.
    [[nodiscard]] TalliedClient& client(quint64 id) { return m_clients[id]; }

    /// `isEarlier`: the hold began before the trace.
    void addHold(quint64 id, qint64 sinceUs, qint64 lengthUs, bool isEarlier, const TracePeer* acquirer = nullptr);
    /// Time for which the key was held, but that is no hold of a client.
    void addHeldTime(qint64 lengthUs) { m_heldUs += std::max<qint64>(lengthUs, 0); }
    void addRefusals(quint64 id, qint64 count);
    /// Withdraws refusals of this client, or of others if it has too few. Without an id, of the latest to be refused.
    void retractRefusals(qint64 count, std::optional<quint64> id = {});
    /// Extends the wait up to that time.
    void addWait(quint64 id, WaitProof proof, WaitSpan& span, qint64 untilUs);
    /// A sleeping client has given up in silence, no later than `latestUs`. The end of its wait is estimated.
    void addAbandonedWait(quint64 id, WaitSpan& span, qint64 latestUs);
    /// A sleeping client has waited this long, and has then acquired the lock or was seen to give up.
    void noteSleep(qint64 lengthUs);
    /// A refusal, and an acquisition, of a client whose token does not tell its threads apart.
    void addJointRefusal(quint64 id, const TracePeer& peer, qint64 timeUs);
    void endJointWait(quint64 id, const TracePeer& peer, qint64 timeUs);
    /// See HostPool.
    void noteLook(const TracePeer& peer, qint64 timeUs);
    void noteAcquisition(quint64 id, const TracePeer& peer, qint64 timeUs);
    void noteRelease(const TracePeer& peer, bool isByAcquirer);
    /// The lock was free in this period. Call this before the waits that end with it.
    void noteFreePeriod(qint64 sinceUs, qint64 untilUs);
    void clearWaits();
    /// Decides which waits count, and estimates the abandoned ones. Nothing may be added afterwards.
    void settle();

    [[nodiscard]] bool hasAbandonedWaits() const { return m_hasAbandonedWaits; }
    [[nodiscard]] const std::map<quint64, TalliedClient>& clients() const { return m_clients; }
    [[nodiscard]] const HoldLog::OfKey& holdLog() const { return m_holdLog; }
    [[nodiscard]] const HeaviestHolders& connections() const { return m_sequence.connections(); }
    [[nodiscard]] PeriodSum waits() const;
    [[nodiscard]] qint64 heldUs() const { return m_heldUs; }
    [[nodiscard]] qint64 freeWhileWaitingUs() const { return m_freeWhileWaitingUs; }
    /// The mean pause of the waiters, once settled; 0 if most of them sleep until a notification.
    [[nodiscard]] qint64 retryPauseUs() const { return m_retryPauseUs; }

    [[nodiscard]] size_t approximateBytes() const;

private:
    struct Period {
        qint64 sinceUs = 0;
        qint64 untilUs = 0;
    };
    struct AbandonedWait {
        quint64 id = 0;
        qint64 leastUs = 0; ///< already counted
        qint64 mostUs = 0;
    };

    [[nodiscard]] const HostPool* poolOf(const TalliedClient& waiter) const;
    [[nodiscard]] PeriodSum addToHost(const TalliedClient& waiter, qint64 sinceUs, qint64 untilUs);
    void dropLockscopeAsBystander();
    void estimateAbandonedWaits();
    void extend(PeriodSum& sum, WaitSpan& span, qint64 untilUs);

    std::map<quint64, TalliedClient> m_clients;
    std::map<quint64, HostPool> m_pools; // by TracePeer::host
    HoldLog::OfKey m_holdLog;
    HoldSequence m_sequence;
    std::vector<Period> m_freePeriods; // the latest, as far as no wait has covered them
    std::vector<AbandonedWait> m_abandonedWaits;
    std::vector<qint64> m_sleeps; // the latest
    quint64 m_lastRefused = 0;
    qint64 m_heldUs = 0;
    qint64 m_freeWhileWaitingUs = 0;
    qint64 m_retryPauseUs = 0;
    size_t m_holdBytes = 0;
    size_t m_poolBytes = 0;
    bool m_hasAbandonedWaits = false;
};

} // namespace lockscope
