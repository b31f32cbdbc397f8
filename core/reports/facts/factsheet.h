// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/holdfacts.h"
#include "locks/evidence/keyactivity.h"
#include "locks/holdend.h"

#include <QMap>

#include <optional>

// What was observed about one key, apart from any verdict. All types are values and may cross threads. Only
// FactSheet::hold contains a token or an application's value. What was not observed is empty. Times are ms of the wall
// clock.

namespace lockscope {

/// What kind of text a string contains.
enum class ValueShape : quint8 { Empty, Flag, Number, Time, RandomId, ClientName, Text, Document };

/// A key that the lock's library keeps beside it, such as its queue.
struct RelatedKeyFacts {
    QByteArray key {};
    QString role {}; ///< translated; may be empty
    QByteArray type {};
    std::optional<qint64> ttlMs {}; ///< empty: it has no TTL
};

struct StoredFacts {
    QByteArray type {}; ///< as TYPE replies; `none` if the key does not exist
    std::optional<qint64> size {}; ///< bytes of a string, or the number of elements
    std::optional<ValueShape> shape {};
    QString fingerprint {}; ///< only of a lock's token, because a short value can be guessed from its fingerprint
    std::optional<bool> isLock {};
    bool isConfirmed = true; ///< false: this is the last known state, and the TTL is unknown
    std::optional<qint64> ttlMs {}; ///< what is left; empty: the key has no TTL, unless it is unconfirmed
    QList<RelatedKeyFacts> relatedKeys {};

    [[nodiscard]] bool exists() const { return type != "none"; }
};

/// The TTL that was last granted.
struct LeaseFacts {
    qint64 lengthMs = 0;
    bool isExact = true; ///< false: no command was seen, and this is the longest TTL that was read
    QString command {}; ///< that set it, with its options; may be empty
};

struct HolderFacts {
    quint64 tokenId = 0; ///< traceTokenId(); 0 without a token
    qint64 count = 1; ///< of a shared lock; the other members describe the first holder
    QString name {}; ///< from a trace, the client list or the token; ready for display
    std::optional<bool> isConnected {};
    bool isConnectionProbable = false; ///< only its name or host ties the connection to the holder
    Liveness liveness = Liveness::Unknown;
    qint64 heldMs = 0; ///< a lower bound
    std::optional<qint64> lastSignAtMs {}; ///< the latest renewal or passed ownership check
    std::optional<qint64> processSeenAtMs {}; ///< when the holder's process last acquired another lock
};

struct WaiterFacts {
    std::optional<qint64> count {};
};

struct HoldEndFacts {
    HoldEnd ending = HoldEnd::Unknown;
    qint64 atMs = 0;
    std::optional<qint64> heldMs {};
    bool isLengthExact = false; ///< false: `heldMs` is a lower bound
    bool isCertain = true; ///< false: the ending was inferred
};
inline constexpr qsizetype mostEndedHolds = 5;

/// What the counters of all masters gained. They concern all keys.
struct ServerEvents {
    qint64 periodMs = 0;
    std::optional<qint64> evictions {};
    QMap<QByteArray, qint64> errors {}; ///< replies by code, for the codes that make lock commands fail
};

struct FactSheet {
    QByteArray key {};
    qint32 database = 0;
    qint64 takenAtMs = 0;
    std::optional<StoredFacts> stored {};
    std::optional<LeaseFacts> lease {};
    std::optional<HolderFacts> holder {}; ///< also empty if the key is free or no lock
    std::optional<WaiterFacts> waiters {};
    std::optional<KeyActivity> activity {};
    QList<HoldEndFacts> lastHolds {}; ///< at most mostEndedHolds, oldest first
    std::optional<ServerEvents> server {};
    SharedLock hold {}; ///< that the key's card describes; null if the key is free, or only its size was read
    SteadyTime takenAt {}; ///< the same instant as `takenAtMs`
    /// In the queue of a free lock: the waiters of the first waiter's process, each with its deadline (0: unknown).
    QList<std::pair<QByteArray, qint64>> waitersOfFirstProcess {};
};

/// The sheet of this key, or null. It belongs to `sheets`.
[[nodiscard]] const FactSheet* findFactSheet(const QList<FactSheet>& sheets, qint32 database, const QByteArray& key);
/// The sheet without anything that identifies a client or a token.
[[nodiscard]] FactSheet anonymousFacts(FactSheet sheet);

} // namespace lockscope
