// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"

#include <array>

// Every threshold of a verdict, with its reason.

namespace lockscope::threshold {

/// Deadlines and renewal times come from different reads, so they agree only to about this much.
inline constexpr Milliseconds slack { 1000 };

/// A holder is first read about this long after it has joined a lock.
inline constexpr Milliseconds sameRead { 200 };

// Scores of signs. They order the table, and are released values of the JSON field `suspicions[].score`.

inline constexpr int weakScore = 30;
inline constexpr int closedConnectionScore = 60;
/// A watchdog that has outlived its holder keeps the lock forever.
inline constexpr int orphanedRenewalScore = 75;
/// For each doubling of a hold beyond four times the usual.
inline constexpr int scorePerDoubling = 10;
inline constexpr int highestLongHoldScore = 80;
/// For one, two, and more missed renewals.
inline constexpr std::array missedRenewalScores { 20, 50, 70 };

// Liveness

/// A holder whose lease is longer or unknown is called silent after this time without a sign.
inline constexpr Milliseconds longestExpectedRenewal { 30'000 };
/// A shorter pause can be a garbage collection or a slow request.
inline constexpr Milliseconds shortestSilence { 5000 };
/// How long a single renewal shows that the holder is alive, if the lease is longer or unknown.
inline constexpr Milliseconds longestSignValidity { 60'000 };

// Blocking

/// A contended hold of this length is blocking. Requests usually time out before then.
inline constexpr Milliseconds blockingHold { 15'000 };
/// A shorter observation is enough if the hold may be much older.
inline constexpr Milliseconds blockingHoldOfUnknownAge { 5000 };
/// A token's time includes the wait for the lock, so the token must be this much older than a blocking hold.
inline constexpr Milliseconds oldToken { 60'000 };
inline constexpr Milliseconds criticalBlockingHold { 300'000 };
/// A hold is unusual from this multiple of the longest hold that is known to be normal.
inline constexpr int unusualHoldFactor = 2;
/// The lock of a queued job also covers its time in the queue, which varies much more than work does.
inline constexpr int unusualJobFactor = 20;
/// A longer hold may have been a stuck lock that an operator deleted.
inline constexpr Milliseconds quickestOperator { 60'000 };
/// One refusal is ordinary contention. A second one without a handover shows that work is being skipped.
inline constexpr qint64 blockingRefusals = 2;

// Waiters

/// The slowest common retry interval. An observation must last for two of these to see a client wait.
inline constexpr Milliseconds slowestRetry { 10'000 };
/// Waiters that nothing has confirmed for this long are only probable.
inline constexpr Milliseconds freshWaiters { 60'000 };
/// After this, they are unknown.
inline constexpr Milliseconds oldestWaiters { 3'600'000 };

/// Reads in which a trace found no waiter are ignored for this long. A waiter that arrives later hides among them.
inline constexpr Milliseconds explainedReads { 900'000 };
/// Clients commonly give up or break a lock after 5 s, and a trace sees a little less of a wait than there was.
inline constexpr Milliseconds longWait { 4000 };
/// Above this utilization of a lock, waits grow steeply with any further load.
inline constexpr qint64 saturatedPercent = 80;
/// A saturated lock is worth checking if it refuses this many attempts for each acquisition.
inline constexpr qint64 saturatedRefusals = 3;
/// Fewer holds do not measure a utilization.
inline constexpr qint64 saturatedReleases = 3;
/// A subscriber that has not acquired a free lock after this time has missed its notification.
inline constexpr Milliseconds missedNotification { 12'000 };

/// A notification takes milliseconds, and a blocking command is assumed to last up to 2 s beyond its timeout.
inline constexpr Milliseconds lateWakeup { 3000 };
/// One or two late wake-ups can be pauses of the clients.
inline constexpr qint64 conclusiveLateWakeups = 3;
/// A trace mentions a silent holder after this time, or after `slack` if the hold began before the trace.
inline constexpr Milliseconds mentionedSilence { 5000 };
/// A trace mentions contention from this number of failed attempts.
inline constexpr qint64 mentionedFailures = 3;

// Locks without a TTL

/// Clients that set the TTL with a second command, and most critical sections, finish well within this time.
inline constexpr Milliseconds oldWithoutTtl { 60'000 };
/// A holder that is known to be connected can still release the lock.
inline constexpr Milliseconds oldWithoutTtlIfConnected { 3'600'000 };

// Groups

/// One or two expiries can be crashes.
inline constexpr int conclusiveExpiries = 3;
/// A cache entry is deleted now and then too.
inline constexpr qint64 conclusiveReleases = 3;
/// If this many keys of a group are acquired for each release, the keys may be meant to stay.
inline constexpr qint64 conclusiveAcquisitions = 10;
/// Fewer unreleased keys suffice if clients move on from each key to the next, as with one key for each period.
inline constexpr qint64 conclusivePeriods = 3;
/// A group is a throttle if it has more than this many expiries for each release.
inline constexpr qint64 throttleExpiriesPerRelease = 20;
/// Expiries are neither rare crashes in a large fleet nor the design if there are between these numbers of releases
/// for 100 expiries.
inline constexpr qint64 fewestReleasesPer100Expiries = 25;
inline constexpr qint64 mostReleasesPer100Expiries = 10'000;
/// Waiting clients usually retry every 100 to 250 ms, so a later acquisition does not show that a client waited.
inline constexpr Milliseconds promptTakeover { 500 };
/// Expiries further apart than this, and than five leases, are separate incidents.
inline constexpr Milliseconds expiryStreakGap { 300'000 };
/// The locks of one process expire within the time that it took to acquire or renew them all.
inline constexpr Milliseconds commonDeadline { 3000 };
/// Holders that stop at one moment gave their last signs within this time, because common watchdogs renew every 10 s.
inline constexpr Milliseconds commonStop { 12'000 };
/// A group with this many short holds has no leader, whatever its name.
inline constexpr int mostLeaderTerms = 20;
/// Errors must occur between this many successive samples of INFO. One NOSCRIPT followed by EVAL is normal.
inline constexpr int failingSamples = 2;

// Leads

/// Without a usual hold to compare with, a silent hold is old after this time. Most critical sections are far shorter.
inline constexpr Milliseconds oldHold { 60'000 };
/// A job can wait in its queue for minutes, but rarely for longer than this.
inline constexpr Milliseconds oldQueuedJob { 3'600'000 };
/// A group with more old holds probably keeps its keys on purpose.
inline constexpr qint64 fewOpenHolds = 3;
/// A library keeps the record of a stalled job indefinitely. After this time, it no longer explains a current symptom.
inline constexpr Milliseconds stalledJobLifetime { 3'600'000 };
/// A holder that acquires a lock again within this time continues its work, and has not begun another job.
inline constexpr Milliseconds sameWork { 1000 };

// Memory

/// A trace reports twice a second, so older evidence is from an observation that has ended.
inline constexpr Milliseconds currentEvidence { 3000 };
/// A long hold whose token recurs is presumed to continue across a gap of this length, and the display says so.
inline constexpr Milliseconds longestPresumedGap { 60'000 };
/// An operator acts on a diagnosis within this time, so its step is repeated even if the evidence is only presumed.
inline constexpr Milliseconds recentProof { 60'000 };
/// Presumed waiters and deadlocks are dropped after this time, because only a trace could confirm them.
inline constexpr Milliseconds longestPresumption { 300'000 };
/// A short lease or a misuse concerns every hold of the key for this long after it was seen.
inline constexpr Milliseconds mistakeLifetime { 900'000 };

} // namespace lockscope::threshold
