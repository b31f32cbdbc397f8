// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/model/holderstorage.h"
#include "locks/keysample.h"

namespace lockscope {

// Which part of a value belongs to a hold. No I/O; thread-safe.

/// What identifies the hold of a string whose holder renews by rewriting a time in it: the value, split at its future
/// times and labeled heartbeats. Empty if the value has no such time, or if the rest has no random part, because the
/// whole value identifies the hold then. `nowMs` is in milliseconds since the epoch.
[[nodiscard]] QByteArrayList holdPartsOf(const QByteArray& value, qint64 nowMs);
/// Whether `later`, which was read at `nowMs`, differs from `earlier` only as by a renewal. The caller must not have
/// seen the key free in between.
[[nodiscard]] bool isRenewedValue(const QByteArray& earlier, const QByteArray& later, qint64 nowMs);
/// Whether `value` consists of these parts with a number between each two. False if there are no parts.
[[nodiscard]] bool hasFixedParts(QByteArrayView value, const QByteArrayList& parts);
/// The Lua pattern that matches the same values as hasFixedParts().
[[nodiscard]] QByteArray fixedPartsLuaPattern(const QByteArrayList& parts);
/// Whether the value contains a UUID or another generated identifier. A host name, a process ID or a time is none.
[[nodiscard]] bool hasRandomWord(QByteArrayView value);
/// The same, except for an identifier that a process or thread number follows, as in `HOST:PID` and `UUID:THREAD`. It
/// names a host or a client, which writes it for every hold.
[[nodiscard]] bool hasRandomWordOfHold(QByteArrayView value);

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
