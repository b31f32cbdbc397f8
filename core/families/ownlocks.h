// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/familyregistry.h"
#include "redis/luascript.h"

// The scripts that acquire, renew and release an operator's own lock in the format of its family. The key and the token
// determine that family, so another process needs nothing else. Replies are as in lockscripts.h. No I/O; any thread.

namespace lockscope {

struct OwnLockFormat;

/// The parameters of runOwnLockScript(), which also handles the replies of sidekeys.h.
struct OwnLockCall {
    LuaScript script;
    QByteArrayList keys;
    QByteArrayList arguments;
};

/// The family with the best LockFamily::ownLockFit(); None for a plain string.
[[nodiscard]] FamilyId ownLockFamily(const FamilyRegistry& registry, const QByteArray& key, const QByteArray& token);

/// Replies as fencedAcquireScript() does. Only a string can have a `fence`.
[[nodiscard]] OwnLockCall ownAcquireCall(const OwnLockFormat& format, const QByteArray& key, const QByteArray& token,
    Milliseconds ttl, std::optional<qint64> fence);
[[nodiscard]] OwnLockCall ownExtendCall(
    const FamilyRegistry& registry, const QByteArray& key, const QByteArray& token, Milliseconds ttl);
/// Also wakes the waiters, as far as the user has permission to.
[[nodiscard]] OwnLockCall ownReleaseCall(
    const FamilyRegistry& registry, const QByteArray& key, const QByteArray& token);

/// The PUBLISH commands that `library` needs after ownReleaseCall(), which omits them for a token that is not typical
/// of that library.
[[nodiscard]] QList<QByteArrayList> chosenWakeUps(
    const LockFamily& library, const QByteArray& key, const QByteArray& token);

/// The commands that renew and release one lock, which the gate allows for as long as the lease lasts. The new TTL is
/// the only argument that can vary.
[[nodiscard]] KeptLease ownLease(const QByteArray& key, const QByteArray& token, SteadyTime until);

} // namespace lockscope
