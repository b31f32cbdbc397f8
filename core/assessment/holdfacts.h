// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/lockrole.h"
#include "locks/evidence/holdevidence.h"

// What is measured about one hold, before any rule judges it. Pure functions, for any thread.

namespace lockscope {

enum class Liveness : quint8 {
    Unknown, ///< not watched long enough
    Alive, ///< the holder renewed the lock or passed an ownership check within its usual interval
    Silent, ///< a renewal was expected and did not come; the holder may still be working
    Gone, ///< there is positive evidence that the holder no longer runs
};
/// `unknown`, `alive`, `silent`, `gone`
[[nodiscard]] QLatin1StringView livenessName(Liveness liveness);

/// A value without text. An estimate has a field or a flag of its own, so that no text can state it as a fact.
struct HoldFacts {
    Liveness liveness = Liveness::Unknown;
    SteadyTime lastSign = unknownTime; ///< the latest renewal or passed ownership check
    bool isLastSignEstimated = false; ///< the sign was not observed, and may be later than `lastSign`
    bool wasRenewed = false; ///< `lastSign` is a renewal
    /// The holder is silent, and has used half of its lease, has disconnected, or has stopped together with others.
    bool haveRenewalsStopped = false;
    /// The holder has missed several regular renewals, and nothing else shows that it has stopped.
    bool haveRenewalsPaused = false;
    bool isStopEarly = false; ///< the renewals have stopped, but more than half of the lease is left
    /// When this lock stopped together with others, as equal for all of them; else `unknownTime`.
    SteadyTime commonStopAt = unknownTime;
    /// The last renewal according to the TTL and the habit of the lock's group, if the next ones are missing and no
    /// observed rhythm says so; else `unknownTime`. This is only a lead, because the holder may use another TTL.
    SteadyTime inferredStopAt = unknownTime;
    Milliseconds usualRenewalPeriod { 0 }; ///< of the group; set with `inferredStopAt`
    bool expectsNoRenewal = false; ///< the lock has no TTL to renew, or its library does not renew locks by itself
    Milliseconds renewalInterval { 0 }; ///< 0: unknown
    /// Without a sign of the holder. A lower bound, unless `isLastSignEstimated` makes it an upper bound.
    Milliseconds quietFor { 0 };

    qint32 waiters = -1; ///< those that wait or are refused; -1: unknown
    bool isWaiterCountExact = true; ///< false: there may be more
    qint32 waiting = -1; ///< of `waiters`, those that are known to wait; -1: unknown
    qint64 refusals = 0; ///< refused attempts that traces saw during this hold; a lower bound
    bool isContended = false; ///< clients wait or are refused, also if their number is unknown

    Milliseconds heldFor { 0 }; ///< without a handover; a lower bound
    bool isAgeProven = true; ///< false: `heldFor` and `quietFor` rest on an idle time that may be too high
    /// The age if the holder requested the same TTL as the other clients; 0 unless that is greater than `heldFor`.
    Milliseconds estimatedAge { 0 };

    Milliseconds evidenceAge { 0 }; ///< of the waiters, if an earlier observation counted them; else 0
    bool isPresumed = false; ///< the evidence may be about an earlier hold with the same token
    /// Of presumed evidence that is recent, and that nothing contradicts: the time since it was proven.
    std::optional<Milliseconds> recentProofAge {};
    bool holdsData = false; ///< the value is evidently application data, so the key has no holder
    bool isQueue = false; ///< see isQueueOfFreeLock()

    /// Whether the holder is alive, or renews regularly and is not known to have stopped. A renewal can also be late
    /// because the observer lags. This spares a lock from advice to release it, and is not a state to display.
    [[nodiscard]] bool mayStillRenew() const
    {
        return liveness == Liveness::Alive || haveRenewalsPaused
            || (liveness == Liveness::Unknown && lastSign != unknownTime && renewalInterval.count() > 0);
    }
    [[nodiscard]] bool hasStoppedWithOthers() const { return commonStopAt != unknownTime; }
    [[nodiscard]] bool hasInferredStop() const { return inferredStopAt != unknownTime; }
    /// Whether regular renewals are missing, however certain that is. No usual hold time excuses such a hold.
    [[nodiscard]] bool hasMissedRenewals() const
    {
        return haveRenewalsStopped || haveRenewalsPaused || hasInferredStop();
    }
    /// Whether every client that a trace saw tried once and gave up.
    [[nodiscard]] bool isOnlyRefused() const { return isContended && waiting == 0; }
};
[[nodiscard]] HoldFacts holdFactsOf(const LockRecord& record, SteadyTime now);

/// The record's evidence, or empty evidence.
[[nodiscard]] const HoldEvidence& evidenceIn(const LockRecord& record);
/// Whether the lock's library always renews its locks, and this lock can have that library's default lease.
[[nodiscard]] bool mustBeRenewed(const LockRecord& record);
/// Whether the renewals have stopped, but the holder is still connected, renews by itself, and keeps nobody waiting.
/// Such a holder is more likely in a slow step of its work than dead.
[[nodiscard]] bool isInSlowStep(const LockRecord& record, const HoldFacts& facts);
/// Whether the key only shows that a client is present, as the heartbeat of a waiter does. It ends when its renewals
/// stop, by design.
[[nodiscard]] bool isHeartbeat(const LockRecord& record);
/// Whether the key is only the waiter queue of a lock that nobody holds. Its token is that of the first waiter.
[[nodiscard]] bool isQueueOfFreeLock(const LockRecord& record);
/// Whether the holder's process has acquired another lock so recently that it is probably still running. An
/// acquisition from before the renewals stopped does not count.
[[nodiscard]] bool isOwnerActive(const LockRecord& record, const HoldFacts& facts, SteadyTime now);
/// Whether the process that the token names has recently renewed another lock, while this one went without a renewal.
[[nodiscard]] bool isProcessRenewingOthers(const LockRecord& record, const HoldFacts& facts, SteadyTime now);

/// The role of the lock's group: declared, known from the library, or else observed.
[[nodiscard]] KnownRole roleOf(const LockRecord& record);

} // namespace lockscope
