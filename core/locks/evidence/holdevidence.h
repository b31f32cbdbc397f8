// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/closedconnections.h"
#include "locks/evidence/tracereport.h"
#include "locks/lockrecord.h"

namespace lockscope {

/// What traces and earlier watches have found out about one hold. A lock record carries it, so that every consumer of
/// the record sees the same evidence. It contains no tokens or values. It is replaced rather than changed, so it can
/// cross threads. A time that is not known is `unknownTime`, and a duration that is not known is 0.
struct HoldEvidence {
    static constexpr qsizetype mostNamedClients = 20;

    QList<TracedHolder> holders; ///< at most mostNamedClients
    QList<TracedClient> blockedClients {}; ///< see TracedLock; as of the latest trace
    bool isHolderGone = false; ///< the holder's pod no longer exists
    bool holdsData = false; ///< see TracedLock; once set, it stays for as long as the value is of that kind

    QList<TracedClient> waiters; ///< at most mostNamedClients, longest wait first
    qint32 waiterCount = -1; ///< -1: no trace could count them
    bool isWaiterCountExact = true; ///< false: there may be more
    qint32 waitingCount = -1; ///< of `waiterCount`, those that are known to wait; -1: unknown
    qint64 refusals = 0; ///< refused attempts that traces saw during this hold
    bool doWaitersOnlyRead = false; ///< no waiter tried to acquire the lock
    bool isExhaustedCounter = false; ///< see TracedLock
    std::optional<bool> areTimesOffered {}; ///< see TracedLock
    bool doWaitersPoll = false; ///< the waiters retry so often that a watch can tell when they stop
    bool hasOnlyReaders = false; ///< a trace found no waiter while a watch saw polling; not stored
    bool wasPolled = false; ///< a watch saw polling, which says nothing about the number of waiters
    SteadyTime waitingSince = unknownTime;
    SteadyTime waitersSeenAt = unknownTime;

    SteadyTime heldSince = unknownTime; ///< the hold began no later than this
    bool isStartKnown = false; ///< the acquisition was observed at `heldSince`
    bool isAgeDoubted = false; ///< `heldSince` repeats an unproven age, such as an unreliable idle time
    SteadyTime quietSince = unknownTime; ///< the holder has been observed since then; see `lastSign`
    SteadyTime lastSign = unknownTime; ///< the latest renewal or passed ownership check
    bool isLastSignEstimated = false; ///< the sign was not observed, and may be later than `lastSign`
    bool wasRenewed = false; ///< false if the holder only checked its ownership
    // Each of these two applies only while the holder has given no later sign.
    SteadyTime silentAfter = unknownTime; ///< the renewal after which the holder missed too many; see silenceOf()
    SteadyTime commonStopAt = unknownTime; ///< the last renewal of the locks that stopped together; see CommonStops
    /// When the holder's observed host lost its last connection; see ConnectionHistory::departureOf().
    SteadyTime hostLeftAt = unknownTime;
    ClosedConnections closed {}; ///< read it with closedConnectionsOf(), which checks that it still applies
    SteadyTime closedAfter = unknownTime; ///< the last renewal that `closed` is about
    /// When the process that the token names last acquired another lock. The thread of this hold may still have ended.
    SteadyTime ownerSeenAt = unknownTime;
    /// When that process last renewed another lock, if it did so after this one had missed a renewal. Not stored.
    SteadyTime processRenewedAt = unknownTime;
    /// The TTL grew while a trace saw waiters but no renewal. Some clients set the TTL after every failed attempt.
    bool isExtendedByOthers = false;
    Milliseconds renewalInterval { 0 };
    Milliseconds lease { 0 }; ///< the TTL that the lock's clients request
    bool isLeaseFromHolder = false; ///< this holder itself requested `lease`
    Milliseconds longestHold { 0 }; ///< among the earlier holds that were released

    /// What the watch has seen of the lock's group.
    Milliseconds longestHoldOfGroup { 0 }; ///< among the holds that were released
    Milliseconds longestExpiredLeaseOfGroup { 0 };
    bool isGroupNeverReleased = false; ///< many of its keys were acquired, and few or none were released
    bool isGroupGrowing = false; ///< several of its keys were acquired, and none was released
    bool isOfThrottle = false; ///< the group's keys are left to expire
    /// The usual hold of the group, if a watch has found this hold far longer. A short command cannot measure it.
    Milliseconds exceededUsualHold { 0 };
    qint32 comparedHolds = 0; ///< from which `exceededUsualHold` was measured

    SteadyTime observedUntil = unknownTime;
    SteadyTime deadline = noDeadline; ///< as of `observedUntil`
    Milliseconds deadlineError { 0 }; ///< see DeadlineReading
    SteadyTime tracedUntil = unknownTime; ///< unknown if MONITOR has not seen this hold
    /// When the evidence was last attached to the current record. It can be later than `observedUntil`.
    SteadyTime reviewedAt = unknownTime;

    /// The evidence up to this time may be about an earlier hold with the same token. Unknown if all of it is about
    /// this hold.
    SteadyTime presumedFrom = unknownTime;
    /// For presumed evidence: the end of the last observation that presumed nothing.
    SteadyTime provenUntil = unknownTime;
    // What the record said before the evidence was attached.
    qint32 queuedWaiters = -1;
    QString ownerByToken;

    /// Warnings and critical findings that name the key: a deadlock of this hold, and recent errors of earlier holds.
    QList<TraceFinding> findings;
    /// When the end of another hold broke this hold's deadlock. Its holder could not work before then.
    SteadyTime deadlockBrokenAt = unknownTime;

    [[nodiscard]] bool isPresumed() const { return presumedFrom != unknownTime; }
    [[nodiscard]] bool isTraced() const { return tracedUntil != unknownTime; }
};

} // namespace lockscope
