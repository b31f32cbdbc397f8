// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/model/lockoperation.h"

namespace lockscope {

/// Why `restore` could not bring back a lock of this family that was released with such an old value, for people;
/// empty: it could. An unknown family counts as the plain one.
[[nodiscard]] QString restoreObstacle(FamilyId family, OldValueState value);
/// Why a restored lock with a TTL may not protect its holder until the work ends. Translated; empty if nothing is
/// known.
[[nodiscard]] QString restoreCaution(FamilyId family);

} // namespace lockscope
