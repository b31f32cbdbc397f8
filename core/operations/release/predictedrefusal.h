// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/model/lockoperation.h"

namespace lockscope {

/// The error with which the server or the family's script would refuse this target, or no value. A plan includes it,
/// so that a dry run reports the refusal and the real run sends nothing. `impact` is null if it was not read.
[[nodiscard]] std::optional<Error> predictedRefusal(
    const ForceReleaseTarget& target, const LockInspection& lock, const ReleaseImpact* impact);

/// The refusal of an action on a server that does not allow scripts; no value if the action needs no script.
[[nodiscard]] std::optional<Error> refusalWithoutScripts(
    FamilyId family, const QByteArray& key, LockAct act, const ReleaseImpact& impact);

} // namespace lockscope
