// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/holdidentity.h"
#include "assessment/tracedevidence.h"
#include "problems/recordedincident.h"

namespace lockscope {

/// compareHolds() for a hold of an incident and the live record of its key. `now.wallMs` is by the clock that dated the
/// incident, and `servers` are those of `lock`, if known. A hold that most probably is a new one is Different.
[[nodiscard]] Sameness compareIncidentHold(const RecordedIncident& incident, const IncidentHold& hold,
    const LockRecord& lock, const EvidenceMoment& now, const QList<ServerIdentity>& servers = {});

} // namespace lockscope
