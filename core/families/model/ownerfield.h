// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/model/holderstorage.h"
#include "locks/keysample.h"

namespace lockscope {

// Which part of a hash field's value belongs to a hold. No I/O; thread-safe.

/// A field whose whole value stays the same during a hold.
[[nodiscard]] OwnerField exactOwnerField(const KeyElement& field);
/// For a hash whose field names are the tokens: each field whose value names an owner, and is not just a count, a time
/// or a flag. Counts and deadlines within a longer value may change.
[[nodiscard]] OwnerFieldsByToken ownersInValues(const KeySample& sample);

/// Whether `value` still names the owner that `field` named.
[[nodiscard]] bool namesSameOwner(const OwnerField& field, QByteArrayView value);
/// The Lua pattern that matches the same values as namesSameOwner().
[[nodiscard]] QByteArray ownerLuaPattern(const OwnerField& field);
/// Whether each of the `confirmed` fields is among the `current` ones, and names the same owner.
[[nodiscard]] bool haveSameOwner(const QList<OwnerField>& confirmed, const QList<OwnerField>& current);

} // namespace lockscope
