// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/model/lockfamily.h"

namespace lockscope {

/// The documented pattern: a string key that holds a token and, as a rule, a TTL. What SET NX PX, redsync, redis-py,
/// redlock for Node and most others leave.
class PlainFamily final : public LockFamily {
public:
    [[nodiscard]] QLatin1StringView name() const override;
    [[nodiscard]] std::optional<KeyType> keyType() const override { return KeyType::String; }
    [[nodiscard]] Recognition recognise(const KeySample& sample) const override;
    [[nodiscard]] FamilyFacts facts() const override;
    [[nodiscard]] bool isAuxiliary(QByteArrayView key, KeyType type) const override;
    [[nodiscard]] QByteArray fencingCounter(const QByteArray& key) const override;
    [[nodiscard]] QList<OwnerHint> ownerHints(const QByteArray& token) const override;
    [[nodiscard]] bool spansKeys(QByteArrayView token) const override;
    [[nodiscard]] ReleaseRecipe releaseRecipe() const override;
    [[nodiscard]] ActRecipe actRecipe(LockAct act) const override;
    [[nodiscard]] QList<QByteArray> releaseArguments(const QByteArray& key) const override;
};

/// A random value under a neutral name counts as a lock token, rather than an identifier, only up to this TTL.
inline constexpr qint64 longestNamelessMs = 300'000;

/// Whether regular renewal would indicate that this string is a lock: its value can name a holder, and its name does
/// not indicate a session, a heartbeat or a service registration, which are renewed as well.
[[nodiscard]] bool mayBeRenewedLock(const KeySample& sample);
/// Whether this string would be a lock if a known lock had the same token.
[[nodiscard]] bool mayShareLockToken(const KeySample& sample);
/// Whether the name leaves room for a lock. It does not if it indicates a cache entry, a session, a login code or a
/// one-time link, which are created and deleted too.
[[nodiscard]] bool mayNameUsedLock(QByteArrayView key);
/// Whether this string is a lock if its key has been seen used as one: neither its name nor its value indicates data.
[[nodiscard]] bool mayBeUsedLock(const KeySample& sample);
/// Whether repeated creation and deletion with values like this one would indicate that the string is a lock.
[[nodiscard]] bool mayBeCycledLock(const KeySample& sample);

/// Whether a key's name says that it is a lock (locks/names/namewords.h).
[[nodiscard]] bool hasLockLikeName(QByteArrayView key);

/// Whether a key's name is known to belong to something else that lock libraries leave beside their locks: throttles,
/// counters, latches, signals.
[[nodiscard]] bool isKnownAuxiliary(QByteArrayView key);

} // namespace lockscope
