// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/alertsubject.h"
#include "connections/suggestedcommand.h"
#include "locks/changes/lockmirror.h"

namespace lockscope {

/// What the absence of an alert does not prove, for a judge that sees all nodes. Walks all locks.
[[nodiscard]] AlertRemarks alertRemarksOf(const LockMirror& locks, const AlertSubjects& subjects,
    const CommandTarget& server, bool hasDroppedEvents, const AlertMoment& moment);

} // namespace lockscope
