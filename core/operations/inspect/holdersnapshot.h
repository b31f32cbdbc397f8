// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/familyregistry.h"
#include "operations/inspect/oldvaluereader.h"
#include "operations/model/lockoperation.h"

namespace lockscope {

/// Reads what `restore` needs to undo an action on this target: the target's holder alone (savedholder.h) if the key
/// contains other holders or data, and otherwise the whole key, as readOldValue() does. `connection`, `clock` and
/// `registry` must outlive the read. The handler is called exactly once.
void readTargetValue(Connection& connection, const Clock& clock, const FamilyRegistry& registry,
    const ForceReleaseTarget& target, UniqueFunction<void(Result<OldValue>)> handler);

} // namespace lockscope
