// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

namespace lockscope {

/// A transition of one lock (or of the stream itself: Gap), as the events of `watch` name them.
enum class LockEventKind : quint8 {
    Found,
    Acquired,
    Renewed,
    HolderChanged,
    Released,
    Expired,
    Evicted,
    LostTtl,
    Gap,
    Forgotten, ///< lost in a restart, failover or flush (LockEvent::loss): nobody released it
};
[[nodiscard]] QLatin1StringView lockEventName(LockEventKind kind);

/// Whether nobody holds the lock after this LockEvent or RecordedEvent.
template <typename Event> [[nodiscard]] constexpr bool endsLock(const Event& event)
{
    const LockEventKind kind = event.kind;
    return !event.isOfField
        && (kind == LockEventKind::Released || kind == LockEventKind::Expired || kind == LockEventKind::Evicted
            || kind == LockEventKind::Forgotten);
}

/// How we came to know: the server named the change, or (tracking) the key alone; a read of that key, or a pass over
/// the key space.
enum class LockEventSource : quint8 { Notification, Verify, Pass, Tracking };
/// `notification`, `verify`, `pass`, `tracking`.
[[nodiscard]] QLatin1StringView lockEventSourceName(LockEventSource source);

/// Why a server dropped a lock that was neither released nor expired. Recordings store these numbers.
enum class LossCause : quint8 { None, Eviction, Restart, Failover, Flush };

/// What is known about a hold at its end.
struct HoldSummary {
    /// From the message that announced the hold to the one that announced its end, so that the network delay cancels
    /// out. A lower bound unless `isStartKnown`; -1: unknown.
    qint64 heldMs = -1;
    LeaseLength lease {};
    bool isStartKnown = false; ///< the acquisition was observed, or the lock stores its time
    bool wasRenewed = false;
    bool wasShortened = false; ///< the holder reduced the TTL, which is how some libraries release a lock
    /// `heldMs` is an estimate: the start or the end had no message, or the messages may belong to another hold.
    bool isAmbiguous = false;
    qint32 endLagMs = 0; ///< how long before LockEvent::atMs the hold ended
    bool isAgeProven = true; ///< false: `heldMs` may be too high; see LockRecord::isAgeProven()

    [[nodiscard]] bool isExact() const { return heldMs >= 0 && isStartKnown && !isAmbiguous; }
    [[nodiscard]] static HoldSummary of(const LockRecord& record, SteadyTime now)
    {
        const Milliseconds longest = record.lease;
        return { .heldMs = record.surelyHeldFor(std::min(now, record.deadline)).count(),
            .lease = record.lease,
            .isStartKnown = record.acquiredAt != unknownTime && record.state != LockState::Stale,
            .wasRenewed = record.renewals > 0,
            .wasShortened = record.hasDeadline() && record.deadline - record.firstSeen < longest * 9 / 10,
            .isAgeProven = record.isAgeProven() };
    }
};

struct LockEvent {
    qint64 atMs = 0; ///< wall clock, ms since the epoch
    qint64 sinceMs = 0; ///< Gap: when the stream broke. Acquired and `unread`: when the server announced the hold
    LockEventKind kind = LockEventKind::Found;
    LockEventSource source = LockEventSource::Notification;
    FamilyId family = FamilyId::None;
    qint32 database = 0;
    quint16 node = 0;
    LockId id;
    QByteArray key;
    QByteArray token; ///< of the holder after the transition (before it for Released, Expired, Evicted)
    QByteArray previousToken; ///< HolderChanged
    bool hasToken = false; ///< an empty token is one, too
    bool hasPreviousToken = false;
    qint64 ttlMs = -1; ///< -1: none
    /// False where the kind is a conclusion: a read found a lock gone, or in other hands, and nobody said how that
    /// came.
    bool certain = true;
    /// Evicted, Forgotten: the cause. Released, HolderChanged: a loss of this kind cannot be ruled out.
    LossCause loss = LossCause::None;
    bool isOfPossibleLock = false; ///< not recorded
    bool forced = false; ///< Released, HolderChanged: the audit log has a force-release of this hold
    bool overwritten = false; ///< Released: application data has replaced the token; not recorded
    bool replacedInPlace = false; ///< HolderChanged: a write replaced a string that was never deleted; not recorded
    bool unread = false; ///< the hold was announced but ended before it could be read, so the holder is unknown
    bool inGap = false; ///< the hold ended at an unknown time while changes could not be received
    /// Released, Expired: only the hash field `token` has ended, and the key is still held by its other fields.
    bool isOfField = false;
    HoldSummary hold; ///< if the event ends a hold of a live watch; not recorded
    bool restored = false; ///< Acquired, Found: this process has undone a force-release; not recorded
    QString forcedBy; ///< `user@host` if `forced`; empty in a replay

    /// When the hold that this event ends was over; wall clock. It began `hold.heldMs` earlier.
    [[nodiscard]] qint64 holdEndMs() const { return atMs - hold.endLagMs; }
};

} // namespace lockscope
