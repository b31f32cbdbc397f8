// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/familyregistry.h"
#include "locks/evidence/tracerequest.h"
#include "trace/keys/datacollision.h"
#include "trace/keys/keytrace.h"
#include "trace/keys/tracegroups.h"
#include "trace/keys/tracelimits.h"
#include "trace/keys/unexplainedreads.h"

#include <bitset>

namespace lockscope {

/// A key, or one member of a key, that is or may turn out to be a lock.
struct TracedKey {
    KeyTrace trace;
    QByteArray key;
    qint32 database = 0;
    KeyType type = KeyType::String;
    quint64 id = 0;
    QByteArray member {}; ///< set if the lock is one field or member of the key, as with HSETNX
    FamilyId family = FamilyId::None;
    bool isRecognised = false; ///< a scan would list it
    bool isNamedLock = false; ///< by its name, or because the operator named it
    bool isPinned = false; ///< never evicted
    bool isSought = false; ///< the operator has asked for its story
    bool isCounter = false; ///< a field that clients increment, and that locks its whole hash
    bool countsFreePermits = false; ///< a number above 0 means that the lock is available
    bool wasWritten = false; ///< a client tried to acquire it, or a reading found it
    bool refusesWithData = false; ///< a client keeps offering one value with a TTL, but the key stores data
    bool isOnlyDeleted = false; ///< it is followed only for the story of its deletions
    bool isMissing = false; ///< at the latest reading
    bool wasReadHeld = false; ///< a reading has shown its content
    bool storesDeadline = false; ///< the latest holder wrote the time at which its hold expires
    bool isUnreadable = false; ///< the server refused a reading
    bool isQueuedForReading = false;
    bool wasAskedAsCollection = false; ///< by a lock script, while the key's type was unknown
    mutable bool wasExamined = false; ///< `guess` is up to date
    quint64 epoch = 0;
    qint64 touchedUs = 0;
    qint64 readUs = 0;
    qint64 idleSeconds = -1; ///< at the first reading
    qint64 idleSinceUs = 0; ///< the last access before that reading; 0 if unknown
    qint64 queued = -1;
    qint64 queueCountedUs = 0;
    qint64 forceReleases = 0; ///< that Lockscope has announced during the trace
    QByteArray token {}; ///< the latest holder's if one is known, else the first that a client used
    KeyElement companion {}; ///< see LockEffect
    qint64 leaseMs = -1; ///< of that token
    DataCollision collision {};
    UnexplainedReads unexplainedReads {};
    mutable FamilyMatch guess {}; ///< from the commands, for a key that was not read

    [[nodiscard]] bool isLock() const
    {
        return isRecognised || refusesWithData || (isNamedLock && wasWritten) || trace.isUsedAsLock();
    }
    /// Whether the key is known to exist, and clients have been refused it or keep reading it under a lock's name.
    [[nodiscard]] bool mayBeStalled() const
    {
        return member.isEmpty() && !trace.holds().empty() && !trace.needsReading()
            && (trace.waits().refusalsOnHold() > (collision.isEvident() ? 0 : 1)
                || (isNamedLock && !trace.waits().polls().all().empty()));
    }
    [[nodiscard]] bool showsRefusals() const { return trace.waits().failedAttempts() > 0 && isLock(); }
    [[nodiscard]] qint64 approximateBytes() const;
};

/// Decides which keys of a server a trace follows. Memory use is bounded: when there are too many keys, the least
/// relevant ones are dropped. No I/O. Not thread-safe.
class TracedKeys {
public:
    /// Both references outlive this object.
    TracedKeys(const TraceScope& scope, const FamilyRegistry& registry);

    /// Null if the key is not followed. Pointers are valid until the next call of admitMember() or limitMemory().
    [[nodiscard]] TracedKey* find(quint64 id);
    [[nodiscard]] TracedKey* findMember(quint64 keyId, std::string_view member);
    /// The ids of the key's members that are followed.
    [[nodiscard]] std::span<const quint64> membersOf(quint64 keyId) const;
    [[nodiscard]] const std::unordered_map<quint64, TracedKey>& all() const { return m_keys; }

    /// Follows a key whatever its commands.
    TracedKey& add(qint32 database, QByteArrayView key, KeyType type);
    /// These start to follow a key or member if the effect is one that a lock library could cause; else null.
    [[nodiscard]] TracedKey* admit(const LockEffect& effect);
    [[nodiscard]] TracedKey* admitMember(const LockEffect& effect);
    /// Whether admit() would follow the effect's key.
    [[nodiscard]] bool isCandidate(const LockEffect& effect) const;
    /// Counts the effect if it is a plain DEL of a key with a lock's name, and returns whether it is.
    bool noteUnmatchedDelete(const LockEffect& effect);

    /// Makes the state of every key unknown. `flushed`: a database whose keys a client has removed, if any.
    void forget(qint64 nowUs, std::optional<qint32> flushed = {});
    /// Brings all keys up to that time.
    void settle(qint64 nowUs);
    void noteGrowth(qint64 bytes) { m_bytes += bytes; }
    void limitMemory(qint64 nowUs);

    [[nodiscard]] qint64 forgottenUs() const { return m_epochUs; }
    [[nodiscard]] qint64 evictedLocks() const { return m_evictedLocks; }
    /// The totals of the evicted locks that are within the scope.
    [[nodiscard]] const TraceGroups& evictedGroups() const { return m_evictedGroups; }
    /// Those within the scope.
    [[nodiscard]] QList<UnmatchedDeletes> unmatchedDeletes() const { return m_unmatchedDeletes.values(); }
    [[nodiscard]] bool hasReached(TraceLimit limit) const { return m_limits[size_t(limit)]; }
    void setReached(TraceLimit limit, bool isReached = true) { m_limits[size_t(limit)] = isReached; }

private:
    [[nodiscard]] bool isLockName(QByteArrayView key) const;
    TracedKey& insert(quint64 id, qint32 database, QByteArrayView key, KeyType type);
    void noteIfSought(TracedKey& key, QByteArrayView name);
    void catchUp(TracedKey& key) const;
    [[nodiscard]] bool isCountingLock(const LockEffect& effect) const;
    [[nodiscard]] bool makeRoomForMember(std::vector<quint64>& members, qint64 nowUs);
    void evict(quint64 id, qint64 nowUs);

    const TraceScope& m_scope;
    const FamilyRegistry& m_registry;
    const std::optional<QByteArray> m_namedKey;
    int m_longStories = 0;
    std::unordered_map<quint64, TracedKey> m_keys;
    std::unordered_map<quint64, std::vector<quint64>> m_members; // by the id of their key, oldest first
    quint64 m_epoch = 0; // advances whenever the state of every key becomes unknown
    qint64 m_epochUs = 0;
    std::optional<qint32> m_flushedDatabase; // the cause of the latest epochs
    quint64 m_flushedEpoch = 0; // the epoch before those
    qint64 m_bytes = 0; // an estimate, recomputed at each eviction
    qint64 m_reservedBytes = 0; // beyond the budget, for held locks that refuse clients
    TraceGroups m_evictedGroups;
    QHash<std::pair<qint32, QByteArray>, UnmatchedDeletes> m_unmatchedDeletes; // by database and group
    std::bitset<traceLimitCount> m_limits;
    qint64 m_evictedLocks = 0;
    qint64 m_evictedUs = 0; // when keys were last dropped
};

/// Whether the operator has named this key, possibly by its short form.
[[nodiscard]] bool isNamedTraceKey(const std::optional<QByteArray>& named, QByteArrayView key);
/// Whether a report with this scope includes the lock for its own sake.
[[nodiscard]] bool isInTraceScope(
    const TraceScope& scope, qint32 database, const QByteArray& key, const QString& family);
/// The name that a report shows for the family.
[[nodiscard]] QString tracedFamilyName(const FamilyRegistry& registry, FamilyId family, KeyType type);

/// Identifies a member of a key within one server.
[[nodiscard]] inline quint64 traceMemberId(quint64 keyId, std::string_view member)
{
    return member.empty() ? keyId : keyId * 31 + traceHash(member);
}

} // namespace lockscope
