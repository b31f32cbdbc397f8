// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/model/lockfamily.h"
#include "locks/names/lockquery.h"

// Compares a query with a lock's key and with the names that its library stores. Pure functions.

namespace lockscope {

/// Only `database`, `key`, `fit` and `storedName` are set.
[[nodiscard]] LockMatch matchOf(
    const LockQuery& query, qint32 database, const QByteArray& key, const QList<OwnerHint>& hints);
[[nodiscard]] LockMatch matchOf(const LockQuery& query, const LockRecord& lock);
/// The hints of a token that can name a job or a lock; usually none. Cheaper than decoding every token.
[[nodiscard]] QList<OwnerHint> storedNamesOf(FamilyId family, const QByteArray& token);
/// Whether a lock with this key and family name can have such hints.
[[nodiscard]] bool mayStoreNames(QByteArrayView key, const QByteArray& family);

} // namespace lockscope
