// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "base/error.h"
#include "locks/evidence/lockstory.h"
#include "locks/evidence/waitfigure.h"
#include "locks/status/coverage.h"
#include "locks/status/serveridentity.h"

#include <QList>
#include <QStringList>

#include <memory>
#include <optional>

namespace lockscope {

// The result of a MONITOR trace. All types are values and may cross threads. They contain lock keys and client
// identities, but no tokens and no application values. Timestamps are milliseconds since the epoch: by the local
// clock for a live trace, and by the server's clock for a saved capture.

class TraceActivity;
struct Contention;

enum class TraceCertainty : quint8 { Observed, Probable };
enum class TraceSeverity : quint8 { Info, Warning, Critical };

/// One client connection.
struct TracedClient {
    QByteArray address; ///< `IP:PORT`, or `unix:PATH` for every client of a Unix socket
    QByteArray name; ///< from CLIENT SETNAME; may be empty
    QByteArray library; ///< from CLIENT SETINFO; may be empty
    QString host; ///< from the names file; may be empty
    QByteArray thread; ///< thread id, if the library puts one in its tokens (Redisson)
    QString pod {}; ///< HostNames::Pod::id of the pod that had the address when the client was seen; may be empty
    /// `3f2a9c1b` or `web-1 · pid 4711`, if its tokens identify its process. It is a label, and no evidence.
    QString process {};

    /// `address` without its port and brackets; all of it for a Unix socket.
    [[nodiscard]] QByteArray ip() const;

    friend bool operator==(const TracedClient&, const TracedClient&) = default;
};

struct TracedHolder {
    TracedClient client;
    TraceCertainty certainty = TraceCertainty::Observed;
    quint64 tokenId = 0; ///< traceTokenId() of the token; 0 if unknown.
    /// The last command that proves that the holder runs: an acquisition, a renewal or a passed ownership check. 0 if
    /// none was observed, which includes every holder that was guessed from CLIENT LIST.
    qint64 lastActiveMs = 0;
    qint64 lastRenewedMs = 0; ///< 0 if no renewal was observed
    std::optional<bool> isConnected; ///< by CLIENT LIST. A closed pooled connection does not prove a dead holder.
    qint64 renewalIntervalMs = 0; ///< the usual time between its renewals; 0 if unknown
    qint64 closedMs = 0; ///< when CLIENT LIST first lacked the connection; 0 if unknown
    qint64 closedWithinMs = 0; ///< how much earlier than that the connection may have closed
    SteadyTime closedAt = SteadyTime::min(); ///< `closedMs` on the local clock; set only in a hold's evidence
    bool mayHaveTimedOut = false; ///< the server's idle timeout can have closed the connection
    bool hasOutlivedConnection = false; ///< the holder has renewed this hold after one of its connections had closed
};

struct TracedWaiter {
    enum class Style : quint8 { Polling, Blocked, Subscribed };

    TracedClient client;
    Style style = Style::Polling;
    qint64 attempts = 0;
    qint64 waitingMs = 0; ///< a lower bound: the wait may have begun before the trace
    QList<quint64> heldLocks; ///< TracedLock::id of the locks that this client holds while it waits
    /// It repeats a unique token, subscribes, blocks, or retries promptly. False: it was refused, and may have moved
    /// on.
    bool isWaiting = true;
};

struct TracedLock {
    enum class State : quint8 { Held, Free, Unknown };

    quint64 id = 0; ///< stable across the reports of one trace
    QByteArray key;
    qint32 database = 0;
    QString node; ///< empty for a saved capture
    QString family;
    /// False if only its use shows that the key is a lock, so that a scan would not list it.
    bool isRecognised = true;
    State state = State::Unknown; ///< at the end of the trace
    std::optional<qint64> heldMs;
    bool isHeldExact = false; ///< false: `heldMs` is a lower bound
    std::optional<qint64> ttlMs; ///< remaining; empty if the lock has no TTL or the TTL is unknown
    qint64 ttlErrorMs = 0; ///< ± of `ttlMs` at the report's local end time, because the trace lags behind the server
    qint64 idleSeconds = -1; ///< OBJECT IDLETIME before Lockscope read the key; -1 if unknown
    qint64 acquisitions = 0;
    qint64 renewals = 0;
    qint64 failedAttempts = 0;
    QList<quint64> tokenIds; ///< of all current holders, identified or not; the results apply while one of them holds
    QList<TracedHolder> holders; ///< the identified ones; several for read locks and semaphores
    QList<TracedWaiter> waiters; ///< at the end of the trace, longest wait first
    /// A few of the clients that sleep in a command such as BLPOP and may hold this lock, the likeliest first.
    QList<TracedClient> blockedClients {};
    qint64 queued = -1; ///< subscribers or queue entries that the server reports for the lock; -1 if unknown
    qint64 leaseMs = -1; ///< the TTL that holders or waiters ask for; -1 if unknown or none
    bool isLeaseFromHolder = false; ///< the current holder itself requested `leaseMs`
    /// Threads that wait or were refused during the current hold, including those beyond `waiters`; -1: waiters.size()
    qint64 waiterCount = -1;
    bool isWaiterCountExact = true; ///< false: there may be more
    qint64 waitingCount = -1; ///< of `waiterCount`, those that are known to wait; -1 if unknown
    qint64 refusalsOnHold = 0; ///< since the current hold was first seen, without those in the race for it
    qint64 refusalSpanMs = 0; ///< from the first refused attempt of the trace to the last, across handovers
    qint64 lastRefusalMs = 0; ///< 0 if there was none
    qint64 overwritten = 0; ///< holds that ended because a write replaced their token
    QList<TracedClient> earlierHolders {}; ///< a few of the clients whose holds have ended, if the key is used again
    qint64 waitTotalMs = 0; ///< finished and running waits during the whole trace
    qint64 waitMaxMs = 0;
    qint64 rejectedAttempts = 0; ///< those whose TTL is not a positive integer
    qint64 wrongTypeCalls = 0; ///< scripts that failed because the key has another type than they expect
    /// Holds that expired after their holder's script had read the key and changed nothing, as a denied release does.
    qint64 checkedExpiries = 0;
    qint64 lateReads = 0; ///< GET commands of a client whose hold had expired, as a release without a script sends
    qint64 refusedRenewals = 0; ///< attempts to renew the lock by clients that did not hold it
    qint64 releases = 0;
    qint64 expiries = 0; ///< holds that ended by expiry during the trace
    qint64 contendedExpiries = 0; ///< of `expiries`, those that ended while other clients waited
    qint64 longestReleasedHoldMs = 0;
    qint64 heldTotalMs = 0; ///< for how much of the trace the lock was held exclusively; a lower bound
    qint64 queuedWhileFreeMs = -1; ///< how long the lock had been free when its waiters were last counted; -1: none
    qint64 observedMs = 0; ///< how long the trace has seen the current hold continuously, without a handover
    bool onlyChecked = false; ///< all waiters only read the key; none tried to acquire it
    /// Connections that make no progress keep reading the held key, so `waiterCount` may omit clients that wait.
    bool hasUnexplainedReads = false;
    bool hasHolderValue = false; ///< its value is a token or a deadline, whereas a throttle stores a flag or a time
    /// The value is application data: another type than the clients write to acquire the key, or a counter or document
    /// where they offer tokens.
    bool holdsData = false;
    bool hasDataValue = false; ///< the value is a counter, a document or no string, whatever the clients offer
    std::optional<bool> areTimesOffered {}; ///< whether attempts write current or future times; empty if none was seen
    bool isExhaustedCounter = false; ///< the key counts permits, and none is free
    bool isUsedAsThrottle = false; ///< its holds expire, and no client waits for it or acts as its holder
    /// The most hosts that acquired and released the key in one burst between quiet periods, without waiting.
    qint64 burstHosts = 0;
    qint64 burstMs = 0; ///< the length of that burst
    // No rule reports the following, but each makes the lock's group a lead.
    qint64 departures = 0; ///< clients that kept trying, and then left without the lock
    qint64 longestDepartureMs = 0; ///< the longest of their waits
    qint64 sleptWhileFreeMs = 0; ///< the longest time for which the lock had been free when a subscriber gave up
    qint64 refusalsWhileFree = 0; ///< attempts that a script refused although the lock had long been free
    qint64 strayReleases = 0; ///< releases that found the lock free, by clients that had not been refused

    [[nodiscard]] qint64 waiterTotal() const { return waiterCount < 0 ? waiters.size() : waiterCount; }
    [[nodiscard]] bool hasOddities() const
    {
        return departures + sleptWhileFreeMs + refusalsWhileFree + strayReleases > 0;
    }
    /// Whether the trace saw any client use the lock.
    [[nodiscard]] bool hasActivity() const
    {
        return acquisitions + renewals + failedAttempts > 0 || !holders.isEmpty() || !waiters.isEmpty() || queued > 0;
    }
};

/// How clients ask for a key, the most telling first.
enum class PollKind : quint8 {
    RefusedWrite,
    NoEffect, ///< a script that changed nothing, or an increment that was undone at once
    Test, ///< a read that only tests the key, such as EXISTS or LLEN
    Read,
};

/// A key that clients keep asking for, and whose value or oldest member does not change. It need not be a lock.
struct PolledKey {
    QByteArray key {};
    qint32 database = 0;
    PollKind kind = PollKind::Read;
    QByteArray command {}; ///< `LLEN`, `SET NX`
    double perSecond = 0;
    QList<TracedClient> clients {};
    bool hasMoreClients = false;
    qint64 ttlMs = -1; ///< -1: none
    qint64 idleSeconds = -1; ///< when the trace first read the key; -1 if unknown
    qint64 oldestMemberMs = -1; ///< the age of the oldest time in a sample of its members; -1 if there is none
    qint64 unchangedMs = 0; ///< a lower bound
    bool wasRead = false; ///< false: the key may not exist, and only counts towards the size of its group
    bool isCacheRead = false; ///< many similar keys are read about as often, so it also only counts towards that size
};

/// More keys of one group that do not change are a cache, or settings.
inline constexpr size_t mostPolledKeysOfGroup = 15;

/// Totals over all traced keys of one lock group, including those that TraceReport::locks omits.
struct TracedGroup {
    QByteArray pattern; ///< keyPatternOf(); empty for all groups beyond the limit
    qint32 database = 0;
    qint64 acquisitions = 0;
    qint64 releases = 0;
    qint64 expiries = 0;
    qint64 refusals = 0;
    qint64 waitTotalMs = 0;
    qint64 waitMaxMs = 0;
    qint64 overwritten = 0; ///< holds that ended because a write replaced their token
    qint64 removed = 0; ///< holds that a flush or another holder's release removed
    qint64 ongoing = 0; ///< holds that have not ended
    qint64 unlistedHolds = 0; ///< of `ongoing`, those without a row of their own in a scan
    qint64 plainWrites = 0; ///< writes that neither acquired nor renewed a lock
    qint64 failedCommands = 0; ///< commands that are known to have returned an error
    WaitBound waitBound = WaitBound::Exact;

    /// `isSameTraffic`: both describe the same locks, as the masters of a Redlock do.
    void add(const TracedGroup& more, bool isSameTraffic = false);
};

/// DEL commands for the keys of one group that are named like locks, and that the trace had not seen before.
struct UnmatchedDeletes {
    qint32 database = 0;
    QByteArray key; ///< the latest
    qint64 count = 0;
};

/// One client of a deadlock. The next step's client holds `waitsFor`; the last step closes the cycle.
struct DeadlockStep {
    TracedClient client;
    QByteArray holds;
    QByteArray waitsFor;
    // A cycle that spans databases has one finding in each. -1: the database of the finding.
    qint32 holdsDatabase = -1;
    qint32 waitsForDatabase = -1;
};

struct TraceFinding {
    enum class Kind : quint8 {
        Deadlock,
        ForeignRelease,
        WorkOutlastsTtl,
        NonAtomicRelease,
        NonAtomicAcquire,
        BusyRetry,
        LostLock, ///< a hold ended while its holder still relied on it
        FailedRelease, ///< the holder's release did not remove its lock
        SeveralHolders, ///< several hosts renew one exclusive hold
        MissedWakeup, ///< clients sleep although the lock is free
        // The remaining kinds describe the current hold; core/assessment decides about their severity.
        SilentHolder,
        Blocking, ///< like SilentHolder, but the holder is alive
        Abandoned, ///< nobody waits, and there is evidence that nobody will release the lock
        Contention,
    };

    Kind kind = Kind::Contention;
    TraceSeverity severity = TraceSeverity::Info;
    TraceCertainty certainty = TraceCertainty::Observed;
    QList<QByteArray> keys; ///< a sample if one client repeats a mistake on many keys
    qint32 database = 0; ///< of all keys
    qint64 keyCount = 0; ///< distinct keys, including those beyond the sample; 0: keys.size()
    bool isKeyCountExact = true; ///< false: there may be more keys, and more occurrences than `count`
    QList<TracedClient> clients; ///< the culprits
    QList<TracedClient> victims;
    bool hasMoreClients = false; ///< `clients` is a sample
    bool hasMoreVictims = false;
    qint64 count = 1; ///< occurrences
    QString evidence; ///< translated plain text
    QString fix; ///< translated plain text
    QList<DeadlockStep> cycle; ///< of a deadlock, or of a Contention finding about an unconfirmed wait cycle
    LockStory story {}; ///< of the first key; only the worst findings have one
    SteadyTime seenAt = SteadyTime::min(); ///< the end of the report that had it; set only in a hold's evidence
    bool isDataCollision = false; ///< the cause is that the application stores data under the lock's key
    /// FailedRelease: holds expired, and the trace saw neither a release nor a late use in their group.
    bool isReleaseUnseen = false;
    /// WorkOutlastsTtl: the end of `evidence`, if it describes a hold whose TTL was set before the trace. Not stored.
    QString unseenLeaseEvidence {};
    bool mayBeNormalHold = false; ///< Blocking: see isBlockingUnconfirmed(). Not stored.
    bool isTtlRejected = false; ///< NonAtomicAcquire: the lock was left without a TTL. Not stored.

    /// Whether the finding is only about what could happen. The harm of a late DEL is a finding of another kind.
    [[nodiscard]] bool isHazard() const
    {
        return kind == Kind::NonAtomicRelease
            || (kind == Kind::NonAtomicAcquire && severity != TraceSeverity::Critical && !isTtlRejected);
    }
    [[nodiscard]] qint64 keyTotal() const { return keyCount > 0 ? keyCount : keys.size(); }
    /// Whether the finding lists this lock.
    [[nodiscard]] bool names(qint32 lockDatabase, const QByteArray& key) const
    {
        return lockDatabase == database && keys.contains(key);
    }
};

/// Why a trace ended before its duration, or why its input is incomplete.
enum class TraceStop : quint8 {
    None,
    Cancelled,
    Suspended, ///< Ctrl+Z, system sleep or a frozen process
    ByteLimit,
    OutputBuffer, ///< the server buffered too much for the MONITOR connection
    Memory, ///< the server is close to its memory limit
    Latency,
    ConnectionLost,
    MonitorRefused, ///< MONITOR did not run; the report uses idle time and CLIENT LIST only
    TruncatedInput,
    MalformedInput,
    CheckRefused, ///< the server rejected the PING that monitors its health
};

struct TraceReport {
    bool isFinal = false; ///< false for the live results of a running trace
    TraceStop stop = TraceStop::None;
    QString stopDetail; ///< translated; says what happened and what to do
    std::optional<Error> refusal; ///< set with TraceStop::MonitorRefused
    QStringList nodes;
    QList<ServerIdentity> servers; ///< of `nodes`, as far as known
    qint64 startedMs = 0;
    qint64 durationMs = 0; ///< observed so far
    qint64 commands = 0;
    qint64 bytes = 0;
    qint64 skippedLines = 0; ///< lines that are not MONITOR output
    qint64 omittedLocks = 0; ///< dropped to stay within the memory and report limits
    qint64 undecidedKeys = 0; ///< keys that are not in `locks`, but that a longer trace may show to be locks
    qint64 omittedFindings = 0; ///< beyond the limit for each kind
    qint64 omittedWarnings = 0; ///< of `omittedFindings`, those with severity warning or critical
    qint64 auditId = 0; ///< 0 for a saved capture
    QList<TracedLock> locks; ///< root blockers first
    /// Keys that keep clients out as a stuck lock does, although nothing shows that they are locks; a sample.
    QList<TracedLock> stalledKeys;
    /// `locks` has one entry for each key. These are further fields of those keys that refuse clients; a sample.
    QList<TracedLock> otherFields;
    QList<PolledKey> polledKeys {}; ///< in no order; empty for a saved capture
    QList<TraceFinding> findings; ///< most severe first
    QList<TracedGroup> groups; ///< at most 1,000, and one for the rest
    std::shared_ptr<const Contention> contention {}; ///< who holds and who waits; null if MONITOR did not run
    QList<UnmatchedDeletes> unmatchedDeletes; ///< of at most 100 groups on each server
    LockStory story; ///< of TraceScope::key or TraceScope::query; only in the final report
    std::shared_ptr<const TraceActivity> activity {}; ///< see keyActivityOf(); may be null
    QStringList notes; ///< translated limitations of this result
    QStringList warnings {}; ///< translated; the servers on which this trace could cause locks to be evicted
    Coverage coverage; ///< includes the reason for `stop`

    [[nodiscard]] bool isComplete() const { return isFinal && stop == TraceStop::None && coverage.isComplete(); }
    /// Sets `stop` and `stopDetail`, and adds the corresponding blind spot.
    void setStop(TraceStop reason, const QString& detail);
    /// Whether a finding has severity warning or critical.
    [[nodiscard]] bool hasWarnings() const;
    /// The lock with this key, or null. The pointer is valid as long as the report is unchanged.
    [[nodiscard]] const TracedLock* find(qint32 database, const QByteArray& key) const;
};

/// One row of the blocking tree, in display order.
struct BlockingRow {
    int depth = 0;
    qsizetype lock = 0; ///< index into TraceReport::locks
    qsizetype waiter = -1; ///< index into the lock's waiters; -1 for the row of the lock and its holders
    bool closesCycle = false; ///< a lock row that repeats an ancestor
};
/// Lists each lock with its waiters beneath it, and beneath each waiter the locks that the waiter holds.
[[nodiscard]] QList<BlockingRow> blockingTree(const TraceReport& report);

/// Identifies a token without retaining it. Never 0. Stored evidence depends on this value.
[[nodiscard]] quint64 traceTokenId(QByteArrayView token);

// Stable names for JSON.
[[nodiscard]] QLatin1StringView traceKindName(TraceFinding::Kind kind);
[[nodiscard]] QLatin1StringView traceSeverityName(TraceSeverity severity);
[[nodiscard]] QLatin1StringView traceCertaintyName(TraceCertainty certainty);
[[nodiscard]] QLatin1StringView traceStopName(TraceStop stop); ///< empty for None

// Translated plain text.
[[nodiscard]] QString traceKindTitle(TraceFinding::Kind kind);
[[nodiscard]] QString traceKindFix(TraceFinding::Kind kind);
/// The fix for the finding's cause if that is known, and else for its kind.
[[nodiscard]] QString traceFindingFix(const TraceFinding& finding);
/// The fix for a key that serves as a lock and stores data too.
[[nodiscard]] QString dataCollisionFix();
/// `12`, or `at least 12`.
[[nodiscard]] QString tracedCountText(qint64 count, bool isExact);
/// `lock:a`, or `lock:a (db 3)` outside database 0. Long keys are shortened.
[[nodiscard]] QString tracedKeyText(qint32 database, const QByteArray& key);

/// How much a view says about a client.
enum class ClientDetail : quint8 {
    Short, ///< `worker-3`; as Connection if the client has no name
    Process, ///< `billing-7d9f/worker-3 (10.0.3.7) · 3f2a9c1b`, for rows and lanes
    Connection, ///< `billing-7d9f/worker-3 (10.0.3.7:51234)`, where the port tells clients apart
    Library, ///< `billing-7d9f/worker-3 (10.0.3.7:51234, Redisson, thread 45)`
};
/// The name of a client in every view. Control characters are escaped.
[[nodiscard]] QString clientNameText(const TracedClient& client, ClientDetail detail = ClientDetail::Connection);

} // namespace lockscope
