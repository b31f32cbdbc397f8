// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/auditentry.h"
#include "base/largevector.h"
#include "locks/holdend.h"
#include "locks/status/coverage.h"
#include "locks/status/serverlineage.h"
#include "recording/recording.h"
#include "recording/tokenmap.h"

#include <QSet>

#include <functional>
#include <limits>
#include <memory>

namespace lockscope {

/// So long after a change its outcome surely stands in the table of the moment: older versions have recorded it some
/// time after the event.
inline constexpr qint64 settlingMs = 50;

/// One holder of one lock, from its beginning to its end. Times are ms of the recording's clock. Small: a million are
/// kept and drawn.
struct HeldInterval {
    quint32 lock = 0; ///< index into LockHistory::locks
    TokenPrint holder = 0; ///< 0: it named nobody, or `isUnread`
    qint64 fromMs = 0;
    qint64 untilMs = 0; ///< StillHeld: the last moment that is known
    quint32 renewals = 0;
    qint32 waitersMax = -1; ///< -1: nobody looked
    quint32 act = 0; ///< Forced, or Expired after `shorten`: index into LockHistory::acts; 0: no entry is known
    LockMode mode = LockMode::Exclusive;
    HoldEnd ended = HoldEnd::StillHeld;
    LossCause loss = LossCause::None; ///< as LockEvent::loss
    bool isUnread : 1 = false; ///< it was over before its holder could be read
    bool isFromKnown : 1 = false; ///< false: it was there when somebody first looked
    bool isUncertain : 1 = false; ///< it lay across a time of which nothing is known, or its end was concluded
    bool isOnlyEndingUncertain : 1 = false; ///< the hold was observed throughout, but how it ended was inferred
    bool wasShortened : 1 = false; ///< for an expiry, as HoldSummary::wasShortened
    bool isLengthEstimated : 1 = false; ///< as HoldSummary::isAmbiguous
    bool outlivesRecording : 1 = false; ///< it was held when last seen; `ended` is Unknown, because nothing follows
    quint32 ttlMs = 0; ///< as read just after the acquisition; 0: none, or not read then
    qint32 measuredMs = -1; ///< the length without the network delay; -1 if it was not recorded

    /// `fromMs` and `untilMs` are the times of two reads, so their difference is only the fallback.
    [[nodiscard]] qint64 lengthMs() const { return measuredMs >= 0 ? measuredMs : untilMs - fromMs; }
    [[nodiscard]] bool hasEnded() const { return ended != HoldEnd::StillHeld && !outlivesRecording; }
    /// Whether the lock may have been free for a part of this time.
    [[nodiscard]] bool isPartlyUnobserved() const { return isUncertain && !isOnlyEndingUncertain; }

    friend bool operator==(const HeldInterval&, const HeldInterval&) = default;
};

/// How many waited for a lock, from one look to the next.
struct WaitingInterval {
    quint32 lock = 0;
    qint32 waiters = 0; ///< 1 or more
    qint64 fromMs = 0;
    qint64 untilMs = 0;

    friend bool operator==(const WaitingInterval&, const WaitingInterval&) = default;
};

/// Several at once in a lock that is for one.
struct HoldOverlap {
    quint32 lock = 0;
    TokenPrint first = 0; ///< who was inside
    TokenPrint second = 0; ///< who came
    qint64 fromMs = 0;
    qint64 untilMs = 0; ///< until one was left; the same where it took no millisecond

    friend bool operator==(const HoldOverlap&, const HoldOverlap&) = default;
};

/// Another server was the master from then on.
struct RecordedTakeover {
    qint64 atMs = 0; ///< when the watch had found it
    QString from;
    QString to;

    friend bool operator==(const RecordedTakeover&, const RecordedTakeover&) = default;
};

/// The servers that were recorded from one moment until the next period.
struct ServerPeriod {
    qint64 sinceMs = 0;
    QList<ServerIdentity> servers {}; ///< empty if they hid their identity, or an older version recorded them
    ServerOrigin origin = ServerOrigin::ThisServer; ///< set by markOrigins()
};

struct HistoryHolder {
    TokenPrint token = 0; ///< 0: nobody was named
    QList<OwnerHint> owner;
    QByteArray tokenPrefix {};
};

/// A hold that began with the undo of a force-release.
struct RestoredHold {
    qint32 database = 0;
    TokenPrint holder = 0;
    qint64 fromMs = 0; ///< as HeldInterval::fromMs
    QString by {}; ///< `user@host`
};

/// What a recording tells of a time.
struct LockHistory {
    std::vector<RecordedName> locks;
    TokenMap<QList<OwnerHint>> owners; ///< of those holders whose tokens tell something
    QHash<TokenPrint, QByteArray> tokenPrefixes; ///< where the recorder kept them
    LargeVector<HeldInterval> intervals; ///< by their beginning, as it was recorded
    std::vector<WaitingInterval> waits;
    std::vector<HoldOverlap> overlaps; ///< by their beginning
    std::vector<RecordedGap> gaps;
    std::vector<RecordedTakeover> takeovers;
    std::vector<ServerPeriod> periods; ///< in order; the first one also covers the time before it
    QStringList nodes; ///< by RecordedName::node
    QList<AuditEntry> acts { {} }; ///< the first: none
    QMultiHash<QByteArray, RestoredHold> restores {}; ///< by key; see noteRestores()
    qint64 firstMs = 0; ///< what is told begins here; 0: nothing is known
    qint64 lastMs = 0;
    QList<RecordedFilter> filters; ///< of the recording; each may have left out locks that were asked for
    QList<qint32> databases; ///< that were recorded at some time, in ascending order
    bool wasPolled = false; ///< changes were not announced at some time, so short holds may be missing
    quint64 unreadHolds = 0; ///< holds without a known holder, counted before HistoryQuery::holder applies
    quint64 unreadableKeys = 0; ///< the most keys at a time that the recorder was not permitted to read
    quint64 sampledKeys = 0; ///< the most keys at a time that sampling skipped
    bool wasScanned = false; ///< the recorder had a complete scan at some time
    QList<BlindSpot> serverSpots; ///< what else the servers hid from the recorder at some time; one of each kind
    RecorderTroubles troubles; ///< at the time of reading

    [[nodiscard]] HistoryHolder holderOf(TokenPrint token) const
    {
        return { token, owners.value(token), tokenPrefixes.value(token) };
    }
    [[nodiscard]] HistoryHolder holderOf(const HeldInterval& held) const { return holderOf(held.holder); }
    /// That of the period in which the hold was last seen.
    [[nodiscard]] ServerOrigin originOf(const HeldInterval& held) const;
};

/// How much of a LockHistory is needed. The less it is, the more of a recording is skipped.
enum class HistoryDetail : quint8 {
    Outline, ///< the coverage and the periods, without any lock or hold
    Holders, ///< also who held each lock, for how long, and how that ended; renewals and waits are incomplete
    Everything,
};

/// What is wanted; all that is set must hold.
struct HistoryQuery : LockSelection {
    QString holder; ///< its token or a recorded prefix, its fingerprint (`#` is optional), or a part of its owner hints
    qint64 sinceMs = 0; ///< held at that time or later
    qint64 untilMs = std::numeric_limits<qint64>::max(); ///< held at that time or earlier
    qint64 lastMs = 0; ///< held within so long before the end of the recording; 0: whenever
    /// A further condition on a lock's key and family name; may be empty. Two threads can call it at once.
    std::function<bool(const QByteArray& key, const QByteArray& family)> filter {};
    HistoryDetail detail = HistoryDetail::Everything;

    [[nodiscard]] bool selects(const QByteArray& lockKey, qint32 lockDatabase, const QByteArray& family) const
    {
        return accepts(lockKey, lockDatabase, family) && (!filter || filter(lockKey, family));
    }
    /// With `lastMs` as a time since when.
    [[nodiscard]] HistoryQuery in(Recording& recording) const;
};

inline constexpr qint64 usualBytesForTwo = mebibyte;

/// Reads it out of a recording; a million events take some tenths of a second: not for the thread of a window. From so
/// many bytes on, two threads share it; the result is the same.
[[nodiscard]] LockHistory historyOf(
    Recording& recording, const HistoryQuery& query, qint64 bytesForTwo = usualBytesForTwo);

/// historyOf() with HistoryDetail::Outline. The memory does not grow with the number of holds. Blocks.
[[nodiscard]] LockHistory outlineOf(Recording& recording, HistoryQuery query);

/// historyOf() for ever longer ends of the query's period, until `suffices` returns true or the period is whole.
/// `suffices` gets each history, and may change it. Blocks.
[[nodiscard]] LockHistory latestHistoryOf(
    Recording& recording, const HistoryQuery& query, const std::function<bool(LockHistory&)>& suffices);

/// Gets a hold that has ended, possibly several times, and returns whether the history can do without it.
using HoldTaker = std::function<bool(const RecordedName& name, const HeldInterval& held)>;
/// historyOf() without the holds that `take` accepts while the recording is read, and without complete waits. Owners
/// are known only for the remaining holds and for `keptTokens`, so HistoryQuery::holder must be empty. Blocks.
[[nodiscard]] LockHistory remainingHistoryOf(
    Recording& recording, const HistoryQuery& query, const HoldTaker& take, const QSet<TokenPrint>& keptTokens = {});

/// Passes the changes after `knownUntilMs` to the visitor as one segment, and returns the time at which they end.
using HistorySequel = std::function<qint64(Recording::Visitor& visitor, qint64 knownUntilMs)>;
/// The history of a recording that has ended, followed by its sequel. `recording` may be null. Blocks.
[[nodiscard]] LockHistory continuedHistory(
    Recording* recording, const HistoryQuery& query, const HistorySequel& sequel);

using SharedHistory = std::shared_ptr<const LockHistory>;
/// Frees a large history in a worker, because that would block the thread that drops the last reference. Any thread.
[[nodiscard]] SharedHistory shareHistory(LockHistory history);

/// All that a recording tells, again and again while it grows: reads each time only what is new. One thread at a time.
class HistoryFollower {
public:
    explicit HistoryFollower(const QString& file);
    ~HistoryFollower();
    Q_DISABLE_COPY_MOVE(HistoryFollower)

    /// `amend` may add to it, and gets it back the next time as it has left it. Errors: as Recording::open.
    [[nodiscard]] Result<SharedHistory> read(const std::function<void(LockHistory&)>& amend);

private:
    struct Progress;
    const QString m_file;
    std::unique_ptr<Progress> m_progress; // null: nothing was read yet
};

/// Compares the periods with `lineage`, and returns it with the predecessors that the recording shows. If the lineage
/// has no present servers, those of the last period take their place.
ServerLineage markOrigins(LockHistory& history, ServerLineage lineage);

/// Notes which holders were ended by force or by a shortened TTL, and by whom, as the audit log tells.
void noteForcedEnds(LockHistory& history, const QList<AuditEntry>& entries);

} // namespace lockscope
