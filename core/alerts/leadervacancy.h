// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/alertsubject.h"
#include "locks/lockevent.h"

// The expiry of a dead leader's lock solves nothing, so the alerts about that lock continue until a successor comes.

namespace lockscope {

/// If the event is the expiry of a leader's lock, keeps the alerts about its hold firing for 15 minutes.
void awaitSuccessor(AlertSubject& subject, const LockEvent& event, const QList<AlertRule>& rules, SteadyTime now);
/// Writes the text of the resolved message. Call it before a finding that awaits a successor ends.
void concludeVacancy(const AlertSubject& subject, const AlertFinding& finding, bool hasSuccessor);

} // namespace lockscope
