// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockevent.h"

#include <optional>

// Which expiries count for the rule `repeated_expiry`. Throttles and deduplication keys expire by design, so an expiry
// counts only with evidence that the holder was not finished. Pure functions.

namespace lockscope {

enum class ExpiryEvidence : quint8 {
    SameToken, ///< the holder acquired the key again with the same token
    Contended, ///< another client was waiting, and acquired the key at once
    UsuallyReleased, ///< other holds of this pattern were seen to end with a release
    MutexLibrary, ///< few or no releases were seen, but holders of this library are meant to release
};

struct ExpiryStreak {
    int expiries = 0; ///< consecutive ones that count, at least half a TTL apart
    Milliseconds ttl { 0 };
    ExpiryEvidence evidence = ExpiryEvidence::SameToken;
};

/// Of one key pattern, since its first recent expiry.
struct ExpiryCounts {
    qint64 releases = 0;
    qint64 expiries = 0;
    qint64 increments = 0;
    qint64 takeovers = 0; ///< expiries after which another client acquired the key at once
};

/// An expiry about which the next acquisition of its key decides.
struct ExpiredHold {
    size_t token = 0; ///< hash
    bool isTokenUnique = false;
    qint64 atMs = 0; ///< wall clock of the event
    Milliseconds ttl { 0 };
};

/// Expiries further apart than this are separate incidents.
[[nodiscard]] Milliseconds expiryStreakWindow(Milliseconds ttl);

namespace rules {

/// Whether the change of holder is only the increase of a number, as in the counter of a rate limiter.
[[nodiscard]] bool isIncrement(const LockEvent& event);
[[nodiscard]] bool isExpiryIntended(const LockEvent& expiry, const HoldSummary& hold);
/// `counts` includes this expiry.
[[nodiscard]] std::optional<ExpiryEvidence> evidenceOfExpiry(
    const LockEvent& expiry, const HoldSummary& hold, const ExpiryCounts& counts);
/// Empty if the next acquisition could show nothing about this expiry.
[[nodiscard]] std::optional<ExpiredHold> awaitedExpiry(const LockEvent& expiry, Milliseconds ttl);
[[nodiscard]] bool isPromptTakeover(const LockEvent& acquisition, const ExpiredHold& expired);
/// `counts` includes this acquisition.
[[nodiscard]] std::optional<ExpiryEvidence> evidenceOfAcquisition(
    const LockEvent& acquisition, const ExpiredHold& expired, const ExpiryCounts& counts);

} // namespace rules

} // namespace lockscope
