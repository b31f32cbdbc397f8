// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "locks/lockrecord.h"
#include "watch/listening/keyevent.h"

#include <QByteArrayView>
#include <QHash>

#include <array>

namespace lockscope {

/// Finds the possible locks that behave as locks do: one key is created and deleted again and again, each time with a
/// new token. A one-time link has a new key each time, a cache entry is overwritten, expires or gets its old value
/// back, and sessions exist in large numbers. A code that a person requests and redeems is created and deleted like a
/// lock, but it always expires, belongs to one user, and is requested only a few times. Memory use is bounded. No I/O;
/// one thread.
class ReleaseCycles {
public:
    /// Consecutive holds that were read and then deleted, after which a key counts as a lock.
    static constexpr int leastCycles = 3;
    /// The same for a key that has a TTL and no word for work in its name. These holds must fit into the TTL of the
    /// first: nobody redeems so many codes within the lifetime of one.
    static constexpr int leastRapidCycles = 8;

    /// Records a read of a possible lock with a generated token. `deadline` is noDeadline without a TTL.
    void noteToken(QByteArrayView key, QByteArrayView token, SteadyTime deadline);
    /// Records a notification or an invalidation. Returns true if it completes the evidence for the key.
    [[nodiscard]] bool noteChange(QByteArrayView key, KeyVerb verb, SteadyTime now);
    /// Records a read that found no key. Returns true if it completes the evidence for the key.
    [[nodiscard]] bool noteMissing(QByteArrayView key, SteadyTime now);
    /// The key is not a possible lock with a generated token.
    void forget(QByteArrayView key);

    /// Whether further holds of the key could complete the evidence.
    [[nodiscard]] bool isFollowed(QByteArrayView key) const;
    /// Whether so many keys with a name of this form have existed at once that they are data.
    [[nodiscard]] bool isCrowded(QByteArrayView key) const;

private:
    struct Key {
        size_t form = 0;
        std::array<size_t, leastCycles> tokens {}; ///< hashes, the latest first
        SteadyTime deadline {};
        SteadyTime cyclesDueAt = noDeadline; ///< noDeadline if leastCycles suffice, however long they take
        int cycles = 0;
        int writes = 0; ///< announced since the latest read
        bool exists = false;
    };
    struct Form {
        qsizetype existing = 0;
        bool isCrowded = false;
    };

    [[nodiscard]] bool noteEnd(QByteArrayView key, bool mayBeRelease, SteadyTime now);
    void setExists(Key& key, bool exists);
    void makeRoom();

    QHash<size_t, Key> m_keys; ///< by the hash of the key
    QHash<size_t, Form> m_forms; ///< by SimilarKeys::formOf(); only those that are crowded or have existing keys
};

} // namespace lockscope
