// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "problems/incidentstate.h"
#include "problems/openincident.h"

#include <functional>

// The rules that give an open incident its end: the time, the ending and the resolution. Each function takes one kind
// of evidence. Pure functions, for any thread. Times are wall clock, in milliseconds.

namespace lockscope {

using KeyIsHeld = std::function<bool(const QByteArray& key)>;

/// Ends the incident with its holds: the last one decides how, unless an operator ended one of them.
void endIncidentWithItsHolds(RecordedIncident& incident);

/// The entry of a watch as it would be stored if it ended now. `seesLocks`: the watch's list is complete.
[[nodiscard]] RecordedIncident closedIncident(const OpenIncident& open, bool seesLocks);

/// Ends an incident that another process has left open, unless the present locks show that it is current. Returns
/// whether it has ended.
bool endStoredIncident(RecordedIncident& incident, HoldProof holds, const KeyIsHeld& isHeld, qint64 nowMs);

/// Ends an open incident if its actions have released its holds. The audit log may be the only witness of that.
void endByAuditedReleases(RecordedIncident& incident);

/// Ends the incident of an alert that no longer fires. An alert can outlast its holds by `toleranceMs`.
void endAlertIncident(RecordedIncident& incident, qint64 toleranceMs);

} // namespace lockscope
