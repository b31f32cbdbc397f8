// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "base/lookup.h"
#include "errors/diagnosis.h"
#include "locks/lockrecord.h"
#include "locks/status/listenmode.h"
#include "locks/status/possiblelock.h"
#include "locks/status/serveridentity.h"
#include "locks/status/stalledjob.h"

#include <QList>
#include <QMap>

#include <algorithm>
#include <memory>
#include <optional>

namespace lockscope {

struct ConnectionHistory;

enum class LinkState : quint8 { Connecting, Ready, Lost, Closed };

/// Why notifications are not used, and whether asking helps.
enum class NotificationSetting : quint8 {
    Unknown,
    Sufficient, ///< the server publishes all the classes we need
    CanBeEnabled, ///< some class is missing, CONFIG is allowed: a question to the operator
    Forbidden, ///< CONFIG is refused or renamed, or the channel is not permitted
    Declined, ///< the operator said no, or this connection is read-only
};

/// Whether the server's list of clients can be looked at for the connections of holders.
enum class ClientEvidence : quint8 {
    Unknown, ///< not asked yet
    Available,
    Refused, ///< CLIENT LIST is not permitted
    TooMany, ///< so many clients that listing them would hold up the others
};

/// Why the idle times of a server cannot show clients that poll a lock. Later values last longer.
enum class PollingObstacle : quint8 {
    None,
    OtherReader, ///< another Lockscope reads locks without a pause
    Save, ///< the server does not update idle times while a child process runs
    Replica,
    IdleTimeRefused,
    EvictionPolicy, ///< LFU keeps no idle times, and LRM updates them only on writes
};

/// How complete and how old the picture is. Travels with every delta, list, count and export: a partial list must not
/// be shown as a whole one.
struct Completeness {
    bool complete = false; ///< a pass has ended and no gap is open
    quint32 pass = 0; ///< number of the running or last pass, from 1
    bool passRunning = false;
    quint64 keysScanned = 0; ///< by the running or last pass
    quint64 keysExpected = 0; ///< DBSIZE at its start
    std::optional<SteadyTime> completedAt; ///< when the last complete pass ended
    Milliseconds passTime { 0 }; ///< how long it took
    bool haveSlotsMoved = false; ///< a single listing is incomplete, because some cluster slots were never at rest
};

/// Where the passes over a server's key space run.
struct ScanSource {
    bool wanted = false; ///< on a replica, says the URI (`scan=replica`)
    QString replica; ///< `host:port` of the one where they run; empty: on the master
    std::optional<qint64> lagBytes; ///< that the replica is behind, when last compared; none without one
    std::optional<qint64> lagSeconds; ///< since the master had a sign of life of the replica, as the master says
    std::optional<qint64> silentSeconds; ///< since the replica had one of the master, as the replica says
    QString whyMaster; ///< why they run on the master although a replica is wanted; to be shown

    friend bool operator==(const ScanSource&, const ScanSource&) = default;
};

/// A script of a lock library that the server remembers: that library has been here.
struct FoundFingerprint {
    FamilyId family = FamilyId::None;
    QByteArray script; ///< `acquire`, `release`…
    QByteArray version; ///< library and version that it was taken from
};

/// Keys a second that may be read only to verify: at first as much as the server bears, what is usual while nobody
/// waits for the result, and the most that a user may ask for.
inline constexpr int defaultVerifyRate = 0;
inline constexpr int usualVerifyRate = 2000;
inline constexpr int largestVerifyRate = 1'000'000;

/// A database that has keys.
struct DatabaseKeys {
    qint32 database = 0;
    quint64 keys = 0;

    friend bool operator==(const DatabaseKeys&, const DatabaseKeys&) = default;
};

/// The error replies that a server has sent to all its clients, from one INFO reply.
struct ErrorCounts {
    qint64 uptimeSeconds = -1; ///< identifies the sample; -1: there is none
    QMap<QByteArray, qint64> byCode {}; ///< since the server started, for the codes that make lock commands fail
    qint64 scripts = -1; ///< that the server has cached or evicted; -1: unknown
    qint64 evictedKeys = -1; ///< since the server started; -1: unknown
    qint64 evictedWhileWatched = 0; ///< keys, since the watch of this server began
    bool canEvict = false; ///< ServerFacts::canEvict()
};

/// Why a server has no room for a subscriber, in bytes, as of the time when that was found.
struct MemoryShortage {
    qint64 needBytes = 0; ///< that a stalled subscription could accumulate
    qint64 roomBytes = 0; ///< that the server could spare without refusing writes or evicting locks
    qint64 fittingLimitBytes = 0; ///< a hard buffer limit that would end the shortage; 0: no useful limit is so low

    friend bool operator==(const MemoryShortage&, const MemoryShortage&) = default;
};

/// What is told of one server, and of several as their sum.
struct ServerStatus {
    LinkState link = LinkState::Connecting;
    bool wasReady = false; ///< the link has been Ready, if too briefly for any status to show it
    ServerIdentity identity; ///< of one server, as of its latest INFO reply; `node` is not set
    std::optional<Error> error; ///< why the link is down, why it cannot tell at present, or what is forbidden there
    /// What the server says of itself that an operator must know although it answers: that it is no whole server, or
    /// takes no writes at present. The worst first; diagnose() has the texts.
    QList<Error> troubles;
    ErrorCounts errors; ///< of one server
    std::shared_ptr<const ConnectionHistory> connections; ///< of one server; may be null
    ListenMode listening = ListenMode::None;
    /// Set while the watch polls because the server has no memory for a subscriber's buffer.
    std::optional<MemoryShortage> memoryShortage;
    NotificationSetting notifications = NotificationSetting::Unknown;
    Completeness completeness;
    ScanSource scan; ///< of several servers the one that is worst off
    quint64 unreadable = 0; ///< keys whose value or lease this user may not read
    quint64 sampledOut = 0; ///< keys that were not read because a sample of their group held no lock
    bool gapOpen = false;
    qint64 gapSinceMs = 0; ///< wall clock
    std::optional<Milliseconds> clockOffset; ///< of one server: its wall clock less ours, as TIME tells
    std::optional<SteadyTime::duration> roundTrip; ///< of the latest once-a-second DBSIZE; of the first server
    /// The link stands, and an answer is owed: so old is the picture. Nothing while the server answers.
    std::optional<SteadyTime> silentSince;

    /// A link that stands tells nothing while no answer comes.
    [[nodiscard]] bool isAnswering() const { return link == LinkState::Ready && !silentSince; }
};

/// One server of the deployment, over all its watched databases.
struct NodeStatus : ServerStatus {
    QString name; ///< `host:port` or socket path: `node` in JSON; after a failover that of the new master
    QByteArray flavour;
    QByteArray version;
    QByteArray role; ///< as the server says of itself
    bool isMember = true; ///< false: it has left the deployment (a cluster without it)

    [[nodiscard]] bool isUp() const { return link == LinkState::Ready; }
};

/// The state of the whole deployment. Of several places (nodes, databases) it is the sum: complete only if all are.
struct WatchStatus : ServerStatus {
    std::optional<Error> notificationsRefusal; ///< why notifications cannot be listened to although they are published
    ListenChoice listenChoice = ListenChoice::Auto;
    bool trackingRefused = false; ///< CLIENT TRACKING was tried; `error` may say why not
    QByteArray notifyFlags; ///< what the server has set, where readable
    QByteArray missingNotifyFlags; ///< the smallest set of classes to add, for the question
    QList<NodeStatus> nodes; ///< indexed by LockRecord::node
    int quorum = 0; ///< how many of `nodes` must agree on a lock's holder; 0: they are no quorum group
    QByteArray serverFlavour;
    QByteArray serverVersion;
    QByteArray serverRole;
    qint32 database = 0; ///< of the URI
    QString followedFrom; ///< the address that was given, where it led further; else empty
    QList<qint32> databases; ///< that are watched, in order; empty: `database` alone
    bool readOnly = false;
    quint64 locks = 0;
    quint64 possible = 0; ///< keys that may be locks, whether they are shown or not
    quint64 nonLocks = 0; ///< keys that match an explicit pattern, and are neither locks nor possible locks
    QList<PossibleLock> possibleSample; ///< the likeliest first; of a crowd, by default only a few
    QList<StalledJob> stalledJobs; ///< a few of each job queue, as of its latest reading
    JobQueueCount unreadQueues; ///< that a scan has found, and that await their first reading or could not be read
    JobQueueCount partlyReadQueues; ///< in which a limit kept some recent records from being read
    QList<QByteArray> unreadableKeys; ///< the first few that this user may not read
    std::optional<Error> refusal; ///< what the server said of the first
    QList<DatabaseKeys> elsewhere; ///< databases that have keys and are not watched
    QList<qint32> databasesLeftOut; ///< of these, those that were wanted: more than can be watched at a time
    quint64 eventsTotal = 0; ///< notifications, or keys named by tracking, that concerned watched keys
    quint64 eventsMerged = 0; ///< of these, how many fell on a key that was waiting to be read already
    quint64 eventsDeferred = 0; ///< of these, how many were left to the next pass: too many keys at a time
    bool hasDroppedChanges = false; ///< the keys of some deferred events have not been read yet
    double eventsPerSecond = 0;
    double commandsPerSecond = 0; ///< that we cause the server
    double bytesPerSecond = 0; ///< both ways
    double budgetKeysPerSecond = 0; ///< keys that we allow ourselves to read again, at its present latency; 0: no limit
    double budgetBytesPerSecond = 0; ///< and the bytes; 0: no limit
    QList<FoundFingerprint> fingerprints; ///< as of the last connect
    bool isEvidenceCapped = false; ///< the evidence ledger had no room for some holds
    bool fingerprintsRefused = false; ///< SCRIPT EXISTS is not permitted
    ClientEvidence clientEvidence = ClientEvidence::Unknown;
    PollingObstacle pollingObstacle = PollingObstacle::None; ///< of several servers, the one that lasts longest
    quint64 verifyBacklog = 0; ///< keys known to have changed and not yet read
    Milliseconds pollInterval { 0 }; ///< Polling: the time between passes, hence the shortest hold that is surely seen

    /// `host:port` or socket path of a node; empty if there is none of that index.
    [[nodiscard]] QString nodeName(quint16 node) const { return node < nodes.size() ? nodes.at(node).name : QString(); }
    [[nodiscard]] qsizetype memberCount() const { return std::ranges::count_if(nodes, &NodeStatus::isMember); }
    [[nodiscard]] qsizetype membersUp() const
    {
        return std::count_if(
            nodes.begin(), nodes.end(), [](const NodeStatus& node) { return node.isMember && node.isUp(); });
    }
    /// `master`, `replica`: for people, whatever the protocol says.
    [[nodiscard]] QByteArray roleName() const { return serverRole == "slave" ? QByteArray("replica") : serverRole; }
    /// What hides locks, if anything does: a replica without its data, one node of a cluster…
    [[nodiscard]] const Error* hidingTrouble() const
    {
        return findWhere(troubles, [](const Error& trouble) { return hidesLocks(troubleOf(trouble)); });
    }
    /// False until the first connection stood: then nothing was lost, it was never there.
    [[nodiscard]] bool wasReached() const { return gapSinceMs > 0 || !serverVersion.isEmpty(); }
    /// Whether asking the operator for notifications makes sense; a "no" can be taken back.
    [[nodiscard]] bool canAskForNotifications() const
    {
        const bool wanted = listenChoice == ListenChoice::Auto || listenChoice == ListenChoice::Notifications;
        return link == LinkState::Ready && !readOnly && wanted && !memoryShortage
            && (notifications == NotificationSetting::CanBeEnabled || notifications == NotificationSetting::Declined);
    }
};

} // namespace lockscope
