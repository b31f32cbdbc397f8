// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/model/lockfamily.h"
#include "locks/lockage.h"

namespace lockscope {

/// What any token can tell of its holder by its shape alone, whatever the family. Random tokens tell nothing.
[[nodiscard]] QList<OwnerHint> ownerHintsByShape(const QByteArray& token);

/// The value of the first hint with this name, or an empty text.
[[nodiscard]] QString hintValue(const QList<OwnerHint>& hints, QByteArrayView name);

/// Adds those of `more` whose names are not among `hints` yet.
void appendNewHints(QList<OwnerHint>& hints, const QList<OwnerHint>& more);

/// The hints in a few words for a table cell: `build-7 · pid 4711 · thread main`. Empty without hints.
[[nodiscard]] QString ownerText(const QList<OwnerHint>& hints);

/// Every result of processKeyOf() that is not empty begins with this.
inline constexpr QByteArrayView processKeyPrefix = "process/";
/// A key that is equal for all tokens of one process, such as `process/web-1:4711`; empty if the token does not
/// identify its process. `hints` are those of FamilyRegistry::ownerHints(). The filter `holder==KEY` selects the
/// process's locks. Equal keys are strong evidence, but no proof: processes of one host can share the clock sequence of
/// their version 1 UUIDs. Different keys prove nothing, because a process can have several clients.
[[nodiscard]] QByteArray processKeyOf(const QByteArray& token, const QList<OwnerHint>& hints);
/// The same for one token of a lock of this family, with FamilyRegistry::instance().
[[nodiscard]] QByteArray processKeyOf(FamilyId family, const QByteArray& token);

/// The ages implied by the time that the key stores (`sinceMs`, LockReading::sinceMs) and by the hints of its first
/// holder. A time ahead of the server's clock (`serverMs`) is ignored. `idleSeconds` is passed through.
[[nodiscard]] AgeEvidence ageEvidenceOf(
    qint64 sinceMs, const QList<OwnerHint>& hints, qint64 serverMs, qint64 idleSeconds);
/// Whether the upper bound of the lock's age rests on a number that only looks like a time. No release may rely on it.
[[nodiscard]] bool hasGuessedAge(const LockRecord& record);
/// Removes an age that only a field of a JSON token suggests. That time may be the creation of the job or the resource.
/// A date in the field `created_at` stays.
[[nodiscard]] LockRecord withoutAgeOfJsonField(LockRecord record);

} // namespace lockscope
