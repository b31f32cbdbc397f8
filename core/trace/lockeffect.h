// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/keytype.h"
#include "trace/tracepeer.h"

#include <limits>
#include <span>

namespace lockscope {

/// The expiry time of a key without a TTL, or with an unknown one.
inline constexpr qint64 traceNever = std::numeric_limits<qint64>::max();

/// What one command or one script call did to one key, independent of the library. MONITOR shows no replies, so some
/// kinds leave the outcome open. The views are valid only during the call that receives the effect.
struct LockEffect {
    enum class Kind : quint8 {
        Attempt, ///< a conditional SET; it succeeded if the key was free
        Grant, ///< a script wrote the token: an acquisition, or a renewal if the token already held the key
        Renew, ///< the TTL was set after an ownership check
        Release, ///< the key or member was deleted after an ownership check
        RenewIf, ///< SET IFEQ; it succeeded if the token held the key
        ReleaseIf, ///< DELEX, DELIFEQ or the removal of a member; it succeeded if the token held the key
        Check, ///< a script read the key and wrote nothing: a refused request, or a query
        Delete, ///< without an ownership check
        Expire, ///< without an ownership check
        Overwrite, ///< without an ownership check
        Read, ///< GET outside a script
        Peek, ///< EXISTS or TTL outside a script
        Invalidate, ///< the key's state is no longer known
    };

    Kind kind = Kind::Check;
    qint64 timeUs = 0;
    qint32 database = 0;
    std::string_view key;
    quint64 keyId = 0;
    KeyType type = KeyType::String;
    const PeerRef* client = nullptr;
    std::string_view token; ///< the value or member; for a script that wrote neither, its most token-like argument
    std::span<const quint64> argumentIds; ///< traceTokenId() of each argument of the script
    qint64 expiresUs = traceNever;
    bool isAtomic = false; ///< part of a script or a transaction
    bool wasChecked = false; ///< Grant: the script read the key first
    bool checkedOwner = false; ///< Grant: the script read the value or a member, not only the key's existence
    bool asksToAcquire = false; ///< Check, Grant: the script tested whether the key is free
    bool hasTtlArgument = false; ///< Check: the script received a number, as acquire and renew scripts do
    bool readsTtl = false; ///< Check: the script read the TTL, as clients do that sleep until a notification

    [[nodiscard]] const PeerRef& peer() const { return *client; }
};

/// Whether a value looks like the identifier of one holder, as opposed to a flag, a number or data.
[[nodiscard]] bool looksLikeLockToken(std::string_view value);

} // namespace lockscope
