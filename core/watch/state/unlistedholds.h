// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "locks/lockrecord.h"
#include "watch/listening/keyevent.h"
#include "watch/scanning/keyreading.h"

#include <QByteArrayView>
#include <QHash>

#include <optional>

namespace lockscope {

/// Keeps the age of strings that were read but are not listed, so that a key does not seem new when it turns out to be
/// a lock. The server cannot tell that age later, because every read resets the idle time. Bounded; no I/O; one thread.
class UnlistedHolds {
public:
    struct Hold {
        SteadyTime firstSeen {};
        qint64 idleSeconds = -1; ///< at `firstSeen`; -1: unknown
        SteadyTime writtenAt = unknownTime; ///< the latest write of the same token since then
    };

    /// Whether notifications or client tracking announce every change.
    void setHearsChanges(bool hears) { m_hearsChanges = hears; }
    /// Call for a reading of a key that may become a lock.
    void keep(const KeyReading& reading);
    /// Call for every notification or invalidation.
    void noteChange(QByteArrayView key, KeyVerb verb, SteadyTime now);
    void forget(QByteArrayView key);
    /// Changes may have been missed, so only a generated token still identifies its hold.
    void noteGap();
    /// The earlier part of the hold that `reading` shows; empty if none is known. Forgets the key.
    [[nodiscard]] std::optional<Hold> take(const KeyReading& reading);

private:
    struct Entry {
        Hold hold {};
        size_t value = 0; ///< hash
        SteadyTime deadline = noDeadline;
        bool isGenerated = false;
    };
    /// Adds `reading` to `entry`. Returns false if the reading may be of another hold.
    [[nodiscard]] bool continueHold(Entry& entry, const KeyReading& reading) const;

    QHash<size_t, Entry> m_entries; ///< by the hash of the key
    bool m_hearsChanges = false;
};

} // namespace lockscope
