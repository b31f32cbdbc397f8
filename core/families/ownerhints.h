// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/lockfamily.h"
#include "locks/lockage.h"

namespace lockscope {

/// What any token can tell of its holder by its shape alone, whatever the family. Random tokens tell nothing.
[[nodiscard]] QList<OwnerHint> ownerHintsByShape(const QByteArray& token);

/// Adds those of `more` whose names are not among `hints` yet.
void appendNewHints(QList<OwnerHint>& hints, const QList<OwnerHint>& more);

/// The hints in a few words for a table cell: `build-7 · pid 4711 · thread main`. Empty without hints.
[[nodiscard]] QString ownerText(const QList<OwnerHint>& hints);

/// The ages implied by the time that the key stores (`sinceMs`, LockReading::sinceMs) and by the hints of its first
/// holder. A time ahead of the server's clock (`serverMs`) is ignored. `idleSeconds` is passed through.
[[nodiscard]] AgeEvidence ageEvidenceOf(
    qint64 sinceMs, const QList<OwnerHint>& hints, qint64 serverMs, qint64 idleSeconds);

} // namespace lockscope
