// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockevent.h"

#include <QHash>

#include <optional>

namespace lockscope {

/// Finds key patterns whose leases repeatedly expire under their holders.
///
/// Throttles and deduplication keys expire by design, so an expiry counts only with evidence that the holder was not
/// finished. Memory is bounded. No clock of its own; one thread.
class ExpiryStreaks {
public:
    enum class Evidence : quint8 {
        SameToken, ///< the holder acquired the key again with the same token
        Contended, ///< another client was waiting, and acquired the key at once
        UsuallyReleased, ///< other holds of this pattern were seen to end with a release
        MutexLibrary, ///< few or no releases were seen, but holders of this library are meant to release
    };
    struct Streak {
        int expiries = 0; ///< consecutive ones that count, at least half a TTL apart
        Milliseconds ttl { 0 };
        Evidence evidence = Evidence::SameToken;
    };

    /// Every event, in order. `hold`: the hold that the event ends, if any. Returns the streak of the event's key
    /// pattern if this event shows that an expiry counts.
    [[nodiscard]] std::optional<Streak> take(const LockEvent& event, const HoldSummary& hold, SteadyTime now);

private:
    struct Expiry {
        size_t token = 0; ///< hash
        bool isTokenUnique = false;
        qint64 atMs = 0; ///< wall clock of the event
        Milliseconds ttl { 0 };
    };
    struct Pattern {
        qint64 releases = 0; ///< since the first expiry
        qint64 expiries = 0;
        qint64 takeovers = 0; ///< expiries after which another client acquired the key at once
        int streak = 0;
        SteadyTime expiredAt {};
        SteadyTime countedAt {};
    };

    [[nodiscard]] std::optional<Streak> noteExpiry(const LockEvent& event, const HoldSummary& hold, SteadyTime now);
    [[nodiscard]] std::optional<Streak> noteAcquisition(const LockEvent& event, SteadyTime now);
    [[nodiscard]] Streak count(const LockEvent& event, Milliseconds ttl, Evidence evidence, SteadyTime now);

    QHash<size_t, Expiry> m_expired; // by hash of database and key, until the key is acquired again
    QHash<size_t, Expiry> m_expiredEarlier; // the previous m_expired, once that was full
    QHash<QByteArray, Pattern> m_patterns;
};

/// Expiries further apart than this are separate incidents.
[[nodiscard]] Milliseconds expiryStreakWindow(Milliseconds ttl);

} // namespace lockscope
