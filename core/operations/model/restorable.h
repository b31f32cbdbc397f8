// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/auditentry.h"
#include "operations/model/lockoperation.h"

namespace lockscope {

/// Why `restore` could not bring back a lock of this family that was released with such an old value, for people;
/// empty: it could. An unknown family counts as the plain one.
[[nodiscard]] QString restoreObstacle(FamilyId family, OldValueState value);
/// The same if this user lacks a permission for the undo. `facts` may be null.
[[nodiscard]] QString deniedUndoObstacle(const ReleaseImpact* facts);
/// The refusal to release a key that may be data and whose value was not saved, without a typed confirmation.
[[nodiscard]] Error unsavableDataError(OldValueState value);
/// The same refusal if the value can be read, but no undo would bring it back. `facts` may be null.
[[nodiscard]] std::optional<Error> missingUndoError(LockAct act, const LockInspection& key, const ReleaseImpact* facts);
/// Whether the key has a value, but the audit log cannot keep it.
[[nodiscard]] bool isUnsavable(OldValueState value);
/// Whether the action deletes or overwrites the key's value.
[[nodiscard]] bool removesValue(LockAct act);
/// Why a restored lock with a TTL may not protect its holder until the work ends. Translated; empty if nothing is
/// known.
[[nodiscard]] QString restoreCaution(FamilyId family);

/// The `error` of an audit outcome, or of one master in it, if the lock changed hands between the saving of its value
/// and its release. This text is part of the stored format.
inline constexpr QLatin1StringView unsavedValueNote("the removed value differs from the saved value");
/// Why such a release cannot be undone. Translated.
[[nodiscard]] QString unsavedValueObstacle();

/// Whether the entry's outcome proves that its action left the lock as it was.
[[nodiscard]] bool changedNothing(const AuditEntry& entry);
/// Whether the entry's action removes a holder. After any other action, only the holder can have released the lock.
[[nodiscard]] bool takesLockAway(const AuditEntry& entry);
/// Whether the action was to remove a holder, and the audit log does not say whether it did.
[[nodiscard]] bool isUnconfirmedRelease(const AuditEntry& entry);
/// The translated warning for a restore of such an entry.
[[nodiscard]] QString unconfirmedReleaseCaution();

} // namespace lockscope
