// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/keytype.h"
#include "trace/effects/commandtable.h"
#include "trace/effects/tracepeer.h"

#include <limits>
#include <span>

namespace lockscope {

/// The expiry time of a key without a TTL, or with an unknown one.
inline constexpr qint64 traceNever = std::numeric_limits<qint64>::max();
/// Stands for the expiry time of a write that the server rejects, because its TTL is not a positive integer.
inline constexpr qint64 traceInvalidTtl = -1;

/// What one command or one script call did to one key, independent of the library. MONITOR shows no replies, so some
/// kinds leave the outcome open. The views are valid only during the call that receives the effect.
struct LockEffect {
    enum class Kind : quint8 {
        Attempt, ///< a conditional write; it succeeded if the key or member was free
        Grant, ///< a script or a watched transaction wrote the token: an acquisition, or a renewal by the holder
        Renew, ///< the TTL was set after an ownership check
        Release, ///< the key or member was deleted after an ownership check
        RenewIf, ///< SET IFEQ with an unchanged value; it succeeded if the token held the key
        ReleaseIf, ///< DELEX, DELIFEQ or the removal of a member; it succeeded if the token held the key
        Check, ///< a script read the key and wrote nothing: a refused request, or a query
        Delete, ///< without an ownership check
        Expire, ///< without an ownership check
        Overwrite, ///< without an ownership check
        Replace, ///< an Overwrite that succeeded if the key existed, and had the `expected` value if there is one
        Read, ///< GET outside a script
        Poll, ///< any other test of whether the key or member exists
        Inspect, ///< a read of the TTL, type or size, as monitoring tools send it
        Doubt, ///< a holder may have been added or removed
        Invalidate, ///< the key's state is no longer known
    };
    /// When `expiresUs` replaces the current expiry time.
    enum class TtlRule : quint8 { Always, Never, IfNone, IfAny, IfLater, IfEarlier };

    Kind kind = Kind::Check;
    MonitorVerb verb = MonitorVerb::Script; ///< of the command that the client sent
    qint64 timeUs = 0;
    qint32 database = 0;
    std::string_view key;
    quint64 keyId = 0;
    KeyType type = KeyType::String;
    KeyType collection = KeyType::Other; ///< the type that a script's first member command requires; Other: none
    const PeerRef* client = nullptr;
    std::string_view token; ///< the value or member; for a script that wrote neither, its most token-like argument
    std::string_view expected; ///< Replace only
    std::string_view member; ///< the field or member that the command named first
    /// Another field that was written at the same time, with its value. It helps to recognize the library.
    std::string_view companionField;
    std::string_view companionValue;
    std::span<const quint64> argumentIds; ///< traceTokenId() of each argument of the script
    qint64 expiresUs = traceNever;
    TtlRule ttlRule = TtlRule::Always;
    qint64 ttlArgument = 0; ///< the script's only numeric argument, which may be a TTL; else 0
    quint64 scriptId = 0; ///< equal for the calls of one script; 0 outside a script
    bool isOnMember = false; ///< the effect applies to `member` alone, and `token` is the member's value
    bool isCounter = false; ///< Attempt: HINCRBY, which succeeded if it returned 1
    bool isByDigest = false; ///< RenewIf: the command compared a digest, which may be that of another value
    bool hasNoToken = false; ///< `token` only stands in for a value that identifies no holder
    bool isTokenGuessed = false; ///< several arguments of the script could be the token, and no step shows which
    bool hasRejectedTtl = false; ///< the script wrote the key, and the server then rejected its TTL
    bool isAtomic = false; ///< part of a script or a transaction
    bool isSoleKey = false; ///< the script accessed no other key
    bool deletesKey = false; ///< Release: the script deleted the whole key, with any other holders
    bool testsWholeKey = false; ///< Attempt on a member: it also failed if any other member existed
    bool setsTtlAnyway = false; ///< Attempt: the script went on to set the TTL, which works even after a refusal
    bool wasChecked = false; ///< Grant: the client read the key first
    bool checkedOwner = false; ///< Grant: the script read the value or a member, not only the key's existence
    bool asksToAcquire = false; ///< Check, Grant: the script tested whether the key is free
    bool servesOtherWork = false; ///< Check: the script did its work on other keys, so this key did not refuse it
    bool hasTtlArgument = false; ///< Check: the script received a number, as acquire and renew scripts do
    bool isRenewal = false; ///< Check: the script's text or hash shows that it can only renew the lock
    bool hasWrongType = false; ///< the key is known to have another type, so the script returned an error
    bool readsTtl = false; ///< Check: the script read the TTL, as clients do that sleep until a notification
    bool isAcquiringScript = false; ///< other calls of the script have acquired a lock, and none has done anything else
    bool isOnKnownLock = false; ///< for a read: the key has shown that it is a lock

    [[nodiscard]] const PeerRef& peer() const { return *client; }
    [[nodiscard]] bool isRead() const { return kind == Kind::Read || kind == Kind::Poll || kind == Kind::Inspect; }
    /// The TTL that the effect sets; 0 if it sets none.
    [[nodiscard]] qint64 leaseUs() const { return expiresUs == traceNever ? 0 : expiresUs - timeUs; }
};

} // namespace lockscope
