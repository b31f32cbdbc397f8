// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/tracereport.h"

#include <QHash>

#include <functional>
#include <memory>

// Who held and who waited during a trace. All types are values and may cross threads.

namespace lockscope {

/// The holds that began during the trace, and the waits. Both are cut off at the ends of the trace.
struct ContentionFigures {
    qint64 holds = 0;
    qint64 heldMs = 0;
    qint64 holdP50Ms = 0; ///< within 5%
    qint64 holdMaxMs = 0;
    qint64 earlierHeldMs = 0; ///< the time within the trace of holds that began before it; not part of `heldMs`
    qint64 earlierMaxMs = 0; ///< the longest of these
    qint64 waits = 0;
    qint64 waitedMs = 0;
    qint64 waitMaxMs = 0;
    WaitBound bound = WaitBound::Exact;
    qint64 refusals = 0;
    qint64 abandonedWaits = 0; ///< that were seen to end without the lock; a minimum

    [[nodiscard]] qint64 allHeldMs() const { return heldMs + earlierHeldMs; }
    /// Clients that cannot be told apart give up unseen.
    [[nodiscard]] bool areAbandonedWaitsKnown() const { return abandonedWaits > 0 || bound != WaitBound::AtLeast; }
};

/// A host, or one process on it; never a single connection.
struct ContentionClient {
    TracedClient who; ///< with the address of one of its connections
    ContentionFigures figures;
    qint64 fastRetries = 0; ///< attempts that followed a refusal without a pause; 0 unless the client spins
    qint64 retriesPerSecond = 0; ///< while it spins
    qint64 causedWaitMs = 0; ///< the time waited for each key, times its share of that key's time held

    [[nodiscard]] bool isProcess() const { return !who.name.isEmpty() || !who.process.isEmpty(); }
    [[nodiscard]] QString name() const { return clientNameText(who, ClientDetail::Process); }
};

/// The client that acquired one key most often. The figures are those of that key.
struct FrequentHolder {
    qsizetype client = -1; ///< index into ContentionGroup::clients; -1 if unknown
    qint64 holds = 0;
    qint64 repeats = 0; ///< holds that began right after its previous one
    qint64 heldMs = 0;
    qint64 waitedMs = 0;
    qint64 waits = 0;
};

/// The key of a group with the most time waited, or else held.
struct ContendedKey {
    QByteArray key;
    qint64 waitedMs = 0;
    qint64 heldMs = 0; ///< including a hold that began before the trace
    qint64 freeWhileWaitingMs = 0; ///< for how long the lock was free although clients waited
    qint64 retryMs = 0; ///< the mean pause between attempts; 0 if most waiters sleep until a notification
    bool isExclusive = true; ///< false: it can have several holders at once
    bool isKept = false; ///< it was renewed or left to expire, but never released, as by a leader or a throttle
    qint64 holds = 0;
    qint64 waits = 0;
    qint64 abandonedWaits = 0;
    FrequentHolder frequentHolder {};
};

/// One hold whose client the trace saw.
struct ClientHold {
    qint64 fromMs = 0; ///< as TraceReport::startedMs
    qint64 lengthMs = 0;
    qint32 key = 0; ///< index into ClientHolds::keys
    qint32 client = 0; ///< index into ClientHolds::clients
};

/// Who held which key of one group, and when.
struct ClientHolds {
    QList<QByteArray> keys;
    QList<TracedClient> clients;
    QList<ClientHold> holds; ///< in no order
    bool isComplete = true; ///< false: some holds that began during the trace are omitted to limit memory use
};

/// The holds of a group that are far longer than its others, and for which clients waited.
struct SlowHolds {
    enum class Owner : quint8 { Unknown, Client, Key, Connection };

    qint64 count = 0; ///< 0: there are none
    qint64 slowMs = 0; ///< their median; with an owner, that of the owner's
    qint64 usualMs = 0; ///< the median of the other holds

    // Who has them beyond chance. Of several, the one for which clients waited most.
    Owner owner = Owner::Unknown;
    qsizetype client = -1; ///< index into ContentionGroup::clients, for a client or a connection
    QByteArray label {}; ///< the key, or the connection's address
    qint64 ownCount = 0; ///< its slow holds
    qint64 furtherOwners = 0;
};

/// In the order in which they are tried.
enum class ContentionCause : quint8 {
    None,
    NoPause,
    SlowClient,
    SlowKey,
    Starved,
    HotKey,
    SlowHolds,
    AlwaysHeld,
    RareRetries,
    OftenHeld,
};

/// One lock group in one database.
struct ContentionGroup {
    QByteArray pattern; ///< groupPatternOf()
    qint32 database = 0;
    qint64 keyCount = 0; ///< of the keys that had a hold or a refusal
    bool isThrottle = false; ///< its top key is meant to refuse clients until it expires
    ContendedKey topKey;
    ContentionFigures figures; ///< including the hosts that are omitted
    QList<ContentionClient> hosts; ///< one for each address, the most time waited first
    QList<ContentionClient> clients; ///< the same by process where that is known, the most time held or waited first
    bool hasMoreHosts = false; ///< `hosts` and `clients` omit some
    ClientHolds timeline {};
    SlowHolds slowHolds {};

    // Set by explainedContention().
    bool hasProblem = false;
    ContentionCause cause = ContentionCause::None;
    qsizetype culprit = -1; ///< index into `clients` of the one that the explanation names; else -1
    qint64 othersHoldMs = -1; ///< if the cause is a single long hold of the culprit, the usual hold of the others
    QString explanation; ///< one translated sentence with the figures; empty without a cause
    QString nextStep; ///< likewise
};

/// The longest sleep on one key of a client that read the TTL at its refusal, and returned only when that TTL ended.
struct TtlSleep {
    qint64 ttlMs = 0; ///< what the client read
    qint64 freeMs = 0; ///< for how much of the sleep the lock was free
};

struct Contention {
    qint64 durationMs = 0;
    qint64 commands = 0; ///< that the trace saw on all keys
    QList<ContentionGroup> groups; ///< the most time waited first
    qint64 omittedGroups = 0; ///< a lower bound if the trace has also dropped locks
    /// The processes that acquired a lock or were refused. One that was seen through a proxy has no address.
    QList<TracedClient> processes;
    QHash<quint64, TtlSleep> sleeps {}; ///< by TracedLock::id
};

/// A copy without some groups; null for null.
[[nodiscard]] std::shared_ptr<const Contention> withoutContentionGroups(
    const std::shared_ptr<const Contention>& contention, const std::function<bool(const ContentionGroup&)>& isRemoved);

/// The stable name for JSON; empty for None.
[[nodiscard]] QLatin1StringView contentionCauseName(ContentionCause cause);

} // namespace lockscope
