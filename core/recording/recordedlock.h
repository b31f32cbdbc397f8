// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/model/lockfamily.h"
#include "locks/lockdoubts.h"
#include "locks/lockevent.h"

#include <memory>
#include <optional>
#include <vector>

namespace lockscope {

// What a recording tells, as values. Its times are ms of the recording's clock: the wall clock, but that it never goes
// back while one program records. No token is in it: each is told by the first four bytes of its SHA-256, as
// tokenFingerprint() shows them.

using TokenPrint = quint32;
[[nodiscard]] TokenPrint tokenPrintOf(QByteArrayView token);
/// What a recording has instead, if it may keep only the host of a token.
[[nodiscard]] TokenPrint hostPrintOf(const QString& host);
/// `#1f2e3d4c`: what stands in a record of the past where the token was.
[[nodiscard]] QByteArray shownPrint(TokenPrint print);
/// Nothing where the text is none.
[[nodiscard]] std::optional<TokenPrint> printShownAs(QByteArrayView text);

/// The lengths of a recorded token prefix, in bytes.
inline constexpr int usualTokenPrefix = 8;
inline constexpr int longestTokenPrefix = 16;
/// For people: the holder's owner hints and `7f9c2ba4…`, as far as they are known.
[[nodiscard]] QString recordedHolderText(const QList<OwnerHint>& owner, const QByteArray& tokenPrefix);

/// Why nothing is known of a time.
enum class GapReason : quint8 {
    NotRecorded, ///< nobody was recording
    LinkLost, ///< changes could not be heard
    Storage, ///< the recording could not be written
    TooMany, ///< more changed than could be kept: short holds may be missing
    Damaged, ///< the file's bytes are not what was written
};
/// `not_recorded`, `link_lost`, `storage`, `too_many`, `damaged`.
[[nodiscard]] QLatin1StringView gapReasonName(GapReason reason);

struct RecordedGap {
    qint64 sinceMs = 0; ///< 0: nobody knows
    qint64 untilMs = 0; ///< 0: it is still open
    GapReason reason = GapReason::NotRecorded;

    friend bool operator==(const RecordedGap&, const RecordedGap&) = default;
};

/// What a token told of its holder.
struct RecordedHolder {
    QList<OwnerHint> owner;
    std::optional<qint64> fence;
    QByteArray tokenPrefix {}; ///< empty unless the recorder was asked to keep it
};

/// What is in a slot, until the slot has another tenant.
struct RecordedName {
    qint32 database = 0;
    quint16 node = 0; ///< where it lived when it was named
    KeyType type = KeyType::String;
    QByteArray key;
    QByteArray family;

    friend bool operator==(const RecordedName&, const RecordedName&) = default;
};

struct RecordedEvent {
    quint32 slot = 0;
    LockEventKind kind = LockEventKind::Found;
    LockEventSource source = LockEventSource::Notification;
    bool certain = true;
    std::optional<TokenPrint> token;
    std::optional<TokenPrint> previous;
    qint64 ttlMs = -1;
    // As in LockEvent.
    LossCause loss = LossCause::None;
    bool forced = false;
    bool unread = false;
    bool inGap = false;
    qint64 leadMs = 0; ///< Acquired and `unread`: how long before the event the hold began
    qint32 heldMs = -1; ///< of the hold that the event ends, as in HoldSummary; -1 if its start or end was not seen
    bool isAmbiguous = false; ///< `heldMs` is an estimate
    bool isOfField = false; ///< as in LockEvent
};

/// The event as a watch reported it at `atMs`, without the lock's name and id. Tokens are shownPrint().
[[nodiscard]] LockEvent eventOf(const RecordedEvent& event, qint64 atMs);

/// One of several holders.
struct RecordedShare {
    TokenPrint token = 0;
    qint64 ttlMs = -1;
    qint64 count = 1;
    LockMode mode = LockMode::Exclusive;
};

struct RecordedVote {
    bool exists = false;
    bool isStale = false;
    std::optional<TokenPrint> token;
    qint64 deadlineMs = -1; ///< -1: none
};

/// What only some locks have.
struct RecordedExtras {
    std::vector<RecordedShare> holders;
    quint64 holderCount = 0;
    std::shared_ptr<const RenewalRhythm>
        rhythm; ///< without its history; times as SteadyTime(ms of the recording's clock)
    std::shared_ptr<const LockDoubts> doubts; ///< times as above
    QByteArray doubt;
    std::vector<RecordedVote> votes;
    int quorum = 0;
    int winning = 0;
    bool isSplit = false;
};

/// One lock at one moment. Small: a million may be live.
struct RecordedLock {
    quint16 node = 0;
    LockMode mode = LockMode::Exclusive;
    LockState state = LockState::Held;
    Verdict ownVerdict = Verdict::Lock;
    bool hasToken = false;
    bool isAcquiredAtEarliest = false; ///< as in LockRecord
    TokenPrint token = 0;
    float confidence = 0;
    qint32 waiters = -1; ///< -1: not known
    quint32 renewals = 0;
    qint32 idleSeconds = -1; ///< LockRecord::idleSeconds()
    qint64 deadlineMs = -1; ///< -1: none
    qint64 firstSeenMs = 0;
    qint64 acquiredMs = -1; ///< -1: not known
    qint64 verifiedMs = 0;
    qint64 leaseMs = 0;
    std::shared_ptr<const RecordedExtras> extras; ///< null: none
};

/// The instant of a record of the past.
[[nodiscard]] inline SteadyTime pastTime(qint64 ms) { return SteadyTime(Milliseconds(ms)); }
[[nodiscard]] inline qint64 pastMs(SteadyTime time)
{
    return std::chrono::duration_cast<Milliseconds>(time.time_since_epoch()).count();
}

/// The same as the table and the exports read it: tokens are shownPrint(), times are pastTime(). `family` is that of
/// the name, `holder` may be null.
[[nodiscard]] LockRecord recordOf(
    quint32 slot, const RecordedName& name, FamilyId family, const RecordedLock& lock, const RecordedHolder* holder);

} // namespace lockscope
