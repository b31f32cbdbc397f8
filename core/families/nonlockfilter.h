// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/tracereport.h"
#include "locks/names/keymarks.h"

namespace lockscope {

class FamilyRegistry;

/// Removes the keys that a mark or a declaration calls "not a lock" from a report, with their findings and groups. A
/// trace knows only how keys are used, and would otherwise bring them back. A mark wins over a declaration. No I/O.
void removeNonLocks(TraceReport& report, const KeyMarks& marks, const FamilyRegistry& registry);

} // namespace lockscope
