// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"
#include "families/model/lockfamily.h"
#include "families/model/seenhold.h"
#include "locks/keymembers.h"
#include "locks/lockrecord.h"
#include "locks/oldvalue.h"
#include "locks/status/serveridentity.h"

#include <QHash>
#include <QList>
#include <QMap>
#include <QStringList>

#include <memory>
#include <optional>

namespace lockscope {

// The requests and answers of the operations: values that cross threads.

/// Where a lock lives. By default where the connection points: its own database, and with several independent masters
/// all of them together (Redlock).
struct LockLocation {
    int database = -1; ///< -1: that of the URI
    QString node; ///< `host:port` or socket path of one master; empty: all there are

    friend bool operator==(const LockLocation&, const LockLocation&) = default;
};

/// What one master said to an acquire, an extension or a release.
enum class NodeVote : quint8 {
    Yes, ///< taken, prolonged or deleted
    Taken, ///< another token holds it
    Missing, ///< nobody holds it
    Failed, ///< no answer in time, or an error
};
/// `yes`, `taken`, `missing`, `failed`.
[[nodiscard]] QLatin1StringView nodeVoteName(NodeVote vote);

struct NodeAnswer {
    QString node;
    NodeVote vote = NodeVote::Failed;
    std::optional<Error> error; ///< Failed
    SteadyTime validUntil {}; ///< Yes to an acquire or an extension: the lease on this master, drift allowed for
};

/// Whether an acquire without a family looks for the library that uses the key (families/ownlockplan.h).
enum class LibraryCheck : quint8 {
    None, ///< only a hold that the request waits for is examined
    Warn, ///< refuses a lock that is known not to work, and sets AcquireGrant::caution in doubt
    Refuse, ///< also refuses a string on a server that has Redisson's scripts, so that the user chooses the format
};
struct AcquireRequest {
    QByteArray key;
    QByteArray token; ///< empty: a fresh signedToken()
    Milliseconds ttl { 30000 }; ///< 1 ms or more
    Milliseconds wait { 0 }; ///< how long to try while somebody else holds it
    bool fence = false; ///< with a fencing token from the counter beside the lock (locks/fencing.h)
    LockLocation place {};
    std::optional<QString> audit {}; ///< recorded, with this reason, before anything is sent; else not
    QByteArray family {}; ///< one of ownLockFamilies(); empty: chosen as `check` says
    LibraryCheck check = LibraryCheck::None;
    std::optional<SeenHold> formerHold {}; ///< what the user last saw of the key; no value: the audit log is consulted
    bool isQuiet = false; ///< see OwnLockWish::isQuiet
    bool isAttended = false; ///< an operator watches the hold in this process; see locks/ownholds.h
};
/// When a hold expires on its server, as far as the round trip of its last write allows to tell.
struct DeadlineRange {
    SteadyTime earliest {};
    SteadyTime latest {};
};
/// The audit entry for a release or an extension of a hold that Lockscope did not acquire.
struct ForeignHoldEntry {
    qint64 auditId = 0; ///< 0: the log could not be written
    QString noWayBack {}; ///< why `restore` cannot undo the change, translated; empty if it can
};
struct AcquireGrant {
    QByteArray key;
    QByteArray token;
    Milliseconds ttl { 0 };
    Milliseconds validity { 0 }; ///< what was left of the TTL when the answer came, less the drift allowance
    SteadyTime validUntil {};
    std::optional<qint64> fence {}; ///< larger than that of every holder before
    QList<NodeAnswer> nodes {}; ///< Redlock: every master, in the order of the URIs
    LockLocation place {};
    QString caution {}; ///< translated: how this lock may harm a library's clients; usually empty
    std::optional<ForeignHoldEntry> foreign {}; ///< of an extension; no value for a hold of Lockscope's

    [[nodiscard]] DeadlineRange deadline() const;
};

struct ExtendRequest {
    QByteArray key;
    QByteArray token;
    Milliseconds ttl { 30000 };
    LockLocation place {};
    std::optional<QString> audit {}; ///< as in AcquireRequest
    /// An automatic renewal, which does not wait for the check for a failover. OwnLease repeats it on a new master.
    bool isRenewal = false;
    bool mayBeForeign = false; ///< the token may be an application's: such a hold is audited, even without `audit`
    bool refusesForeignHold = false; ///< with `mayBeForeign`: such a hold causes the error NotArmed instead
    /// Engine thread only. No such hold was found, so one that has begun since is left alone.
    bool sparesForeignHold = false;
};
struct ReleaseRequest {
    QByteArray key;
    QByteArray token;
    LockLocation place {};
    std::optional<QString> audit {}; ///< as in AcquireRequest
    /// The token may be an application's: read the lock, and release it as its library does, except on a quorum. A
    /// hold that Lockscope did not acquire is audited with its value, even without `audit`.
    bool asItsLibrary = false;
    bool refusesForeignHold = false; ///< with `asItsLibrary`: such a hold causes the error NotArmed instead
    bool isTakenToken = false; ///< engine thread only: Lockscope has acquired the key with this token of the user's
    /// With `asItsLibrary`: the caller audits the release of such a hold. Otherwise, that hold is left alone.
    bool mayEndForeignHold = false;
    /// Set to clean up a lock that this process has acquired: the release is retried until then. If the lock may
    /// remain, the error has a note with its token (leftovernote.h).
    std::optional<SteadyTime> leaseEnd {};
    /// With `leaseEnd`: AcquireGrant::deadline(), which tells this hold from a later one with a reused token.
    DeadlineRange deadline {};
    /// Engine thread only; may be null. Receives each master's vote if the release of a Redlock succeeds.
    std::shared_ptr<QList<NodeAnswer>> votes {};
};
struct ReleaseReceipt {
    std::optional<ForeignHoldEntry> foreign {}; ///< no value for a hold of Lockscope's
    qint64 auditId = 0; ///< 0: no entry was needed, or the log could not be written
    QList<NodeAnswer> nodes {}; ///< Redlock: every master, in the order of the URIs; empty if not known
};
/// Identifies the detection of writes to one key, which lasts as long as a copy of the ticket exists.
using WatchTicket = std::shared_ptr<const char>;

/// The keys whose writes each master reports over one connection (client tracking).
struct TrackingScope {
    QByteArrayList prefixes; ///< of the keys; none is the beginning of another. Empty: all keys
    bool precedesScan = false; ///< tracking starts before the scan that selects the locks, and every write counts
};
/// The tracking lasts as long as a copy of the ticket exists.
using TrackingTicket = std::shared_ptr<const TrackingScope>;

/// When a key gets a connection of its own for WATCH, from the least to the most demanding.
enum class WatchUse : quint8 {
    Never,
    UntrackedFew, ///< if client tracking is unavailable, and only a few keys have such a connection
    Untracked, ///< if client tracking is unavailable
    Always, ///< so that the server checks for writes atomically with the action
};

/// The writes to a key since it was first read with a WatchTicket.
struct KeyWrites {
    enum class State : quint8 {
        Unasked,
        Unavailable, ///< the server permits no detection
        Lost, ///< the detection was interrupted
        Known,
    };
    State state = State::Unasked;
    quint32 count = 0; ///< writes in quick succession may count as one
    SteadyTime lastAt = unknownTime; ///< when the last one was reported; WATCH reports no time
    bool coversScan = false; ///< `count` begins before the scan that selected the lock
    quint32 furtherCount = 0; ///< to the other keys of a multi-key lock, since they were found

    [[nodiscard]] bool isKnown() const { return state == State::Known; }
};

struct InspectRequest {
    QByteArray key;
    LockLocation place {};
    WatchTicket watch {}; ///< if set, the key is watched from before this read, for LockInspection::writes
    bool findsOtherKeys = true; ///< Deployment::assess(): search the keyspace for LockInspection::together
    QByteArrayList holders {}; ///< tokens whose owner fields are read even if the lock is too large to read in full
    TrackingTicket tracking {}; ///< with `watch`: covers the key; null: client tracking is not used
    WatchUse watchUse = WatchUse::Always; ///< with `watch`
};

class HoldCondition;

/// What tells the selected hold from a later hold with the same token. guardAfterRead() updates it with each read of
/// the lock, and once more right before the action.
struct HoldGuard {
    /// What follows if the hold is written. Redis does not reveal whether that was a renewal or a new acquisition.
    enum class OnWrite : quint8 {
        Refuse,
        Ask, ///< the action needs a further confirmation
        Accept, ///< the operator has given that confirmation
        Ignore, ///< the holder is known to renew, and the guard is only needed for `condition`
    };
    OnWrite onWrite = OnWrite::Refuse;
    std::optional<SteadyTime> deadline {}; ///< the hold's deadline, or noDeadline; not compared if empty
    std::optional<SteadyTime> ownDeadline {}; ///< of a reader or permit, which other holders cannot move
    qint64 storedMs = 0; ///< LockHolder::storedMs; not compared if 0
    SteadyTime readAt = unknownTime; ///< of the last read; unknownTime: the guard still describes the selection
    std::vector<LockHolder> holders {}; ///< all holders of the lock at that time
    quint32 writes = 0; ///< KeyWrites::count at that time
    quint32 furtherWrites = 0; ///< KeyWrites::furtherCount at that time
    WatchTicket watch {};
    bool needsWatch = false; ///< refuse the action if the key could not be watched
    bool isWritten = false; ///< the hold was renewed or acquired again, or may have been
    bool isWatchLost = false; ///< writes can no longer be detected; the read that found this set `isWritten`
    SteadyTime writtenAt = unknownTime; ///< of the last such write, if the server has reported it
    bool isBroken = false; ///< the hold was seen to end, or was written under OnWrite::Refuse
    std::shared_ptr<const HoldCondition> condition {}; ///< the filter that the hold must still match; may be null

    [[nodiscard]] bool needsConfirmation() const { return isWritten && !isBroken && onWrite == OnWrite::Ask; }
    [[nodiscard]] bool permitsAction() const { return !isBroken && !needsConfirmation(); }
};

/// One lock to be acted on, with the token that the operator saw.
struct ForceReleaseTarget {
    QByteArray key;
    FamilyId family = FamilyId::None;
    QByteArray expectedToken;
    bool anyToken = false; ///< explicit: whoever holds it now; Release only
    LockAct act = LockAct::Release;
    qint64 ttlMs = -1; ///< Shorten, AddTtl, TakeOver: the new lease, 1 ms or more; HandBack: -1 gives none
    QByteArray newToken {}; ///< TakeOver: the operator's (empty: made for it); HandBack: the one that comes back
    qint64 clientId = 0; ///< KillConnection: CLIENT ID
    QByteArray clientAddress {}; ///< KillConnection: `ip:port`; both must fit
    std::optional<HoldGuard> guard {};
    /// In a cluster: go on where keys of the family lie in other slots, and leave those alone.
    bool partly = false;
    LockLocation place {};
    bool isOneOfSeveral = false; ///< the lock has other holders, so every output names this one
    bool withoutScript = false; ///< Release: the server is known not to allow scripts; WATCH and MULTI are used
    QList<OwnerField> ownerFields {}; ///< compared on the server together with `expectedToken`
    QByteArrayList tokenParts {}; ///< holdPartsOf() the token: a value with these parts is the same hold
    bool mayBeData = false; ///< Release, TakeOver: refused unless the value is saved, even with `evenIfLost`
    /// Release: if set, it is compared instead of the token. `expectedToken` then names a marked set's only selected
    /// member, and is otherwise empty.
    MemberRelease members {};

    /// Whether `token` is the expected one, or a renewal of it.
    [[nodiscard]] bool expects(const QByteArray& token) const;
};
struct ForceReleaseRequest {
    QList<ForceReleaseTarget> targets;
    QString reason; ///< never empty
    QString ticket {}; ///< of the incident; may be empty
    /// Also what `restore` could not bring back, because its value cannot be kept: the operator knows. Else that is
    /// Refused.
    bool evenIfLost = false;
    qint64 batch = 0; ///< AuditIntent::batch
};
enum class ReleaseOutcome : quint8 {
    Released,
    Done, ///< any other act than Release did what it should
    Unneeded, ///< nothing had to be done: the lease is shorter already, or there is a TTL
    AlreadyGone,
    HolderChanged,
    Refused,
    NotSent, ///< stopped before its turn
    OutcomeUnknown
};
inline constexpr int releaseOutcomeCount = int(ReleaseOutcome::OutcomeUnknown) + 1;
/// Whether the operator has what he wanted, or need not want it any more.
[[nodiscard]] constexpr bool isAchieved(ReleaseOutcome outcome)
{
    return outcome == ReleaseOutcome::Released || outcome == ReleaseOutcome::Done || outcome == ReleaseOutcome::Unneeded
        || outcome == ReleaseOutcome::AlreadyGone;
}
/// `released`, `done`, `unneeded`, `already_gone`, `holder_changed`, `refused`, `not_sent`, `outcome_unknown`.
[[nodiscard]] QLatin1StringView releaseOutcomeName(ReleaseOutcome outcome);

/// A key beside the lock, that is there.
struct AuxiliaryFound {
    QByteArray key;
    QString role;
    QByteArray type; ///< Redis type
    qint64 ttlMs = -1; ///< -1 none
};

/// What one of several independent masters has under the key.
struct NodeLook {
    QString node;
    bool exists = false;
    bool hasToken = false;
    QByteArray token;
    qint64 ttlMs = -1; ///< -1: none
    std::optional<Error> error; ///< it could not be asked: nothing else counts
    QByteArrayList holders {}; ///< the tokens of all holders, if the lock can have several
};

/// What a look at the key found: the current truth of one lock, for dialogs, `show`, and to settle an unknown outcome.
struct LockInspection {
    bool exists = false;
    QByteArray key;
    QByteArray type; ///< Redis type; `none` where it is gone
    LockMode mode = LockMode::Exclusive;
    bool held = true; ///< false: the key is there, but nobody has the lock
    QByteArray token; ///< the first holder's
    bool hasToken = false;
    std::vector<LockHolder> holders; ///< all of them where there can be several
    /// Other keys with the same token and expiry time, which may be parts of one lock. Only an assessment finds them.
    QByteArrayList together;
    qint32 ttlErrorMs = 0; ///< the TTL was read up to this long before `at`
    quint64 holderCount = 0; ///< also where not all of them were read
    qint64 heldMs = -1; ///< the age by the key, the token or the idle time; -1: not known
    HeldBound heldBound = HeldBound::Exact; ///< qualifies `heldMs`
    quint64 elements = 0; ///< of a hash, list, set or sorted set
    std::optional<qint64> freePermits; ///< of a semaphore that stores them
    qint64 waiters = -1; ///< -1: not known, `waitersReason` says why
    QString waitersReason;
    QList<QByteArray> firstWaiters; ///< the head of an exact queue
    QList<qint64> waiterDeadlinesMs {}; ///< of `firstWaiters`, if the library stores them; wall clock; 0: unknown
    std::optional<qint64> fence; ///< the fencing counter, where the family keeps one
    QList<AuxiliaryFound> auxiliary;
    qint64 valueBytes = 0; ///< STRLEN: larger than maximumTokenBytes means that no token was read
    qint64 ttlMs = -1; ///< until nobody holds it any more; -1 none
    std::optional<SteadyTime> keyDeadline {}; ///< by the key's own TTL, or noDeadline; empty if it was not read
    qint64 idleSeconds = -1; ///< OBJECT IDLETIME; -1 unknown
    FamilyId family = FamilyId::None;
    float confidence = 0;
    QString rule; ///< why that family
    /// Why it must not be ended or changed like a lock: it counts something, or is a part of one. Empty: nothing says
    /// so.
    QString noLock;
    QString doubt; ///< what speaks against a lock; empty where nothing does
    QList<OwnerHint> owner;
    int database = 0;
    QString node;
    SteadyTime at {};
    qint64 atMs = 0; ///< wall clock
    QList<NodeLook> nodes {}; ///< Redlock: every master, in the order of the URIs
    OwnerFieldsByToken ownerFields {}; ///< LockFamily::ownerFields()
    bool isMarked = false; ///< the operator has marked the key as a lock
    bool isMarkedCollection = false; ///< a marked set or sorted set: only named or selected members are released
    bool keepsIdleTime = false; ///< Lockscope's reads do not reset `idleSeconds` on this server
    QHash<QByteArray, qint64> holderLeasesMs {}; ///< by token: the TTL of LockFamily::holderLeaseKey(); 0: expired
    KeyWrites writes {}; ///< up to the end of this read, if the request had a WatchTicket
    SharedMembers members {}; ///< of a list, set, sorted set or hash; otherwise null
    bool hasMixedAges = false; ///< LockExtras::hasMixedAges
};

/// How the masters of a quorum stand to the holder that a look found.
struct LookedVotes {
    int winning = 0; ///< masters that have its token
    int quorum = 0; ///< how many it needs; 0: no quorum group
    bool isSplit = false; ///< two holders or more, none of them with a quorum
};
[[nodiscard]] LookedVotes lookedVotes(const LockInspection& seen);
/// The state as a list tells it: Held, NoTtl, Quorum, Minority or Stale; of what exists.
[[nodiscard]] LockState lookedState(const LockInspection& seen);
/// What a force-release would come to on each master, if nothing changes; none outside a quorum group. A master that
/// cannot be asked is Refused, with the error.
struct NodeForecast {
    NodeLook look;
    ReleaseOutcome outcome = ReleaseOutcome::Released;
};
[[nodiscard]] QList<NodeForecast> forecastNodes(const QList<NodeLook>& nodes, const ForceReleaseTarget& target);

/// How a force-release ended on one of several independent masters.
struct NodeRelease {
    QString node;
    ReleaseOutcome outcome = ReleaseOutcome::OutcomeUnknown;
    QByteArray token; ///< as in ForceReleaseResult
    std::optional<Error> error;
};

/// Who came after a lock was released.
struct NextHolder {
    enum class Kind : quint8 {
        Nobody, ///< none was seen within watchedMs; see `isProven`
        Other, ///< another token holds it
        SameAgain, ///< the token that was released holds it again: the old holder came back
        Unknown, ///< it could not be watched: `error`
        Unidentified, ///< a client acquired the lock, but its token is shared or was gone before it could be read
        Restored, ///< the release was undone
    };
    Kind kind = Kind::Unknown;
    QByteArray key;
    QByteArray token; ///< empty if none was read
    QList<OwnerHint> owner {};
    qint64 afterMs = -1; ///< from the answer of the release to the look that found it
    qint64 watchedMs = 0;
    std::optional<Error> error {};
    bool isProven = false; ///< Nobody: even the briefest hold would have been noticed
    bool metFailover = false; ///< Unknown: a failover has reverted the release, or may have

    [[nodiscard]] bool isAcquired() const { return kind != Kind::Nobody && kind != Kind::Unknown; }
};
struct ForceReleaseResult {
    ForceReleaseTarget target;
    ReleaseOutcome outcome = ReleaseOutcome::OutcomeUnknown;
    QByteArray token; ///< Released: the one that was deleted; HolderChanged: the one that holds it now
    std::optional<Error> error; ///< Refused and OutcomeUnknown
    /// OutcomeUnknown: what a later look found, where one was possible.
    std::optional<LockInspection> afterwards;
    QList<NodeRelease> nodes {}; ///< Redlock: every master, in the order of the URIs; `outcome` sums them up
    qint64 oldTtlMs = -1; ///< Done, Unneeded: the lease before; -1 none
    QList<QByteArray> left; ///< keys of other slots that were left alone
    qint64 auditId = 0; ///< the entry that `restore` takes; 0: nothing was recorded
    bool canRestore = false; ///< the entry has the old value
    QString noWayBack {}; ///< Released: why `restore` cannot bring it back; empty: it can
    std::optional<NextHolder> next {}; ///< Released: who came next, where somebody watched for it
    bool metFailover = false; ///< OutcomeUnknown: the master that replied is being replaced

    /// Turns a success into an unknown outcome, because the new master may not have the change.
    void noteFailover(const Error& cause);
    /// Whether this is a take-over whose token may be on a master, so that the operator needs that token.
    [[nodiscard]] bool mayBeTakenOver() const;
};

/// `nobody`, `other`, `same_again`, `unknown`, `unidentified`, `restored`.
[[nodiscard]] QLatin1StringView nextHolderName(NextHolder::Kind kind);

/// Which released locks are to be watched for their next holder.
struct FollowRequest {
    struct Lock {
        QByteArray key;
        QByteArray released; ///< the token that was released
        QList<QByteArray> others; ///< tokens that held it besides and still may
        qint64 auditId = 0; ///< the entry that keeps the answer; 0: none
        LockLocation place {};
        FamilyId family = FamilyId::None; ///< of the released lock
    };
    QList<Lock> locks;
    Milliseconds window { 1000 }; ///< how long at most
    SteadyTime since {}; ///< when the release was answered
};

/// A lock in the preview of a release.
struct PreviewedLock {
    QByteArray key;
    int database = -1; ///< -1: that of the URI
};

/// Announces releases that will be followed. What the engine sets up for them lasts as long as a copy of `ticket`.
struct FollowPreparation {
    QList<PreviewedLock> locks;
    WatchTicket ticket;
};

/// The counters that are named after the same resources as some locks, such as a count of readers.
struct ResourceCounters {
    using Values = QMap<QByteArray, qint64>; ///< by the counter's key

    QMap<qsizetype, Values> byLock {}; ///< by the lock's index in the request; only locks that have counters
    bool isComplete = true; ///< false: the time limit or an error cut the search short
};

/// A connection that may be the holder's.
struct ClientSeen {
    qint64 id = 0;
    QByteArray address;
    QByteArray name;
    QByteArray command; ///< its last one
    qint64 ageSeconds = -1;
    qint64 idleSeconds = -1;
    QString why; ///< what ties it to the holder, for people
    bool isHoldersProcess = false; ///< its name has the holder's ID or process ID, not only its host

    friend bool operator==(const ClientSeen&, const ClientSeen&) = default;
};
/// What the server's list of clients tells of a holder.
struct HolderEvidence {
    enum class Verdict : quint8 {
        Unasked,
        Connected, ///< `clients` may be the holder's
        NotSeen, ///< no connection bears what the token tells: no proof that it is dead
        Undecidable, ///< the token tells nothing that a connection could bear
        NotPermitted, ///< this user may not see the list
    };
    Verdict verdict = Verdict::Unasked;
    qint64 connections = 0; ///< in the whole list
    QList<ClientSeen> clients {}; ///< the likeliest first
    bool isListUnavailable = false; ///< NotPermitted: the server or a proxy lacks the command, so no permission helps
};

/// Everything that an operator should know before acting on a lock, read at one moment.
struct ReleaseImpact {
    LockInspection seen;
    HolderEvidence evidence;
    bool rightsKnown = false; ///< the server told what this user may do
    /// What this user lacks, as ACL SETUSER would grant it (`+publish`, `~key`, `&channel`); none: nothing.
    QHash<LockAct, QStringList> missingRights {};
    bool isCluster = false;
    QList<QByteArray> otherSlots {}; ///< in a cluster: keys of the family that one script cannot reach
    std::optional<OldValueState> oldValue {}; ///< whether the audit log could keep the value; nothing: not known
    QByteArray user {}; ///< as the server calls this one; empty where it does not tell
    QByteArray clientList {}; ///< the reply to CLIENT LIST if the lock has several holders, for evidence about each
    bool scriptsDisabled = false; ///< EVAL is known to be renamed or denied
    bool transactionsDisabled = false; ///< WATCH, MULTI or EXEC is known to be renamed
    /// The hold with all the evidence that a watch or a trace has collected; null if there is no more than `seen`.
    SharedLock known {};
    bool isReadOnlyReplica = false; ///< a standalone server that rejects writes
    QString masterOfReplica; ///< `host:port` of that server's master; empty if unknown
    bool releasesTogether = false; ///< the keys in `seen.together` are part of the selection
    bool mayHaveMoreKeys = false; ///< the search for `seen.together` was cut short
    ServerIdentity server {}; ///< the one that was read; its address is `seen.node`
    AgeDoubt idleDoubt = AgeDoubt::Unchecked; ///< why `seen.idleSeconds` may exceed the age of the hold
    bool isUsedAsLock = false; ///< a watch or a trace has seen clients use the key as a lock
    QByteArray deniedUndoCommand {}; ///< one that an undo needs, and that this user is known to lack
};

} // namespace lockscope
