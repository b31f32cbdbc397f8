// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"
#include "locks/status/serveridentity.h"

#include <QList>

#include <optional>

// The one definition of "the same hold", and of what a token identifies. Pure functions, for any thread.

namespace lockscope {

/// What a token tells apart, from the least to the most specific.
enum class TokenScope : quint8 {
    Shared, ///< a flag, a small number or a plain word: every client may write the same one
    Holder, ///< a host, a process or a thread, which writes the same token for each of its holds
    Random, ///< generated, usually for each hold; some clients keep one for their lifetime
    Timed, ///< generated, and it contains its creation time
};
/// `type` is that of the key, and `family` the library if it is known.
[[nodiscard]] TokenScope tokenScopeOf(
    QByteArrayView token, KeyType type = KeyType::String, FamilyId family = FamilyId::None);
/// Whether the next hold of the key probably has another token. Only TokenScope::Timed guarantees that.
[[nodiscard]] inline bool identifiesHold(TokenScope scope) { return scope >= TokenScope::Random; }

/// Whether the token has a random part and a time that renewals rewrite, as holdPartsOf() defines it.
[[nodiscard]] bool rewritesTokenToRenew(const LockRecord& record);

/// Two readings of one deadline differ by the latency of the connection.
inline constexpr Milliseconds holdTolerance { 1000 };

/// One observation of a hold. A value without the token itself. What is left at its default was not observed.
struct HoldIdentity {
    QList<ServerIdentity> servers {}; ///< the masters of the deployment
    qint32 database = 0;
    QByteArray key {};
    QList<quint64> tokenIds {}; ///< traceTokenId() of each holder's token
    TokenScope scope = TokenScope::Shared;

    SteadyTime observedAt = unknownTime;
    std::optional<SteadyTime> deadline {}; ///< noDeadline for a lock without a TTL
    SteadyTime acquiredAt = unknownTime; ///< only if the acquisition was observed
    SteadyTime heldSince = unknownTime; ///< the hold began no later than this
    SteadyTime touchedAt = unknownTime; ///< the last access before the observation began, by the key's idle time
    bool wasContended = false; ///< other clients kept accessing the key
    bool wasRewritten = false; ///< the key has no TTL, and was written again with the same token
    bool isRenewed = false; ///< the holder is known to renew the lock
    /// For a hold whose renewals rewrite its token (holdPartsOf()): since when a watch has followed it.
    SteadyTime rewritesSince = unknownTime;
    qint64 storedMs = 0; ///< LockHolder::storedMs
    LockId watched {}; ///< the record of a watch that would have noticed the end of this hold
};
/// The hold that `record` shows, as of its last confirmation.
[[nodiscard]] HoldIdentity holdIdentityOf(const LockRecord& record, const QList<ServerIdentity>& servers = {});

/// False if both lists are known, and no server in `now` is one of `then` or has taken over its data.
[[nodiscard]] bool isSameDeployment(const QList<ServerIdentity>& then, const QList<ServerIdentity>& now);

enum class Sameness : quint8 { Different, CannotTell, Same };
/// The order of the arguments matters only if the times of the observations are equal or unknown.
/// A display may continue a hold across CannotTell if it says so. A selection for release may not.
[[nodiscard]] Sameness compareHolds(const HoldIdentity& earlier, const HoldIdentity& later);

/// Whether a lock without a TTL seems not to have been accessed between the observations. The idle time is too coarse
/// to prove that by itself.
[[nodiscard]] bool isUntouchedSince(const HoldIdentity& earlier, const HoldIdentity& later);
/// For holds that compareHolds() cannot tell apart: whether the earlier one may well have continued. If its holder did
/// not renew, a new deadline under a token that everybody writes is most probably a new hold.
[[nodiscard]] bool mayContinue(const HoldIdentity& earlier, const HoldIdentity& later);

/// `record` without the evidence that is only presumed to be about its hold, and without estimates. A filter selects
/// a lock for release only if it also accepts this record.
[[nodiscard]] LockRecord provenRecord(const LockRecord& record);

} // namespace lockscope
