// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/tracedevidence.h"
#include "audit/auditentry.h"

// Whether another trace of a hold would only repeat an earlier one. The evidence of a hold cannot tell: it is stored
// only if the trace has found something, and is dropped when a token may have been reused. The audit log has every
// trace. No I/O; any thread.

namespace lockscope {

/// Selects the traces of these nodes whose results still count at `nowMs`, by the wall clock.
[[nodiscard]] AuditQuery recentTracesQuery(const QStringList& nodes, qint64 nowMs);

/// False if a trace may have seen this hold, or the server has refused one. `traces` answers recentTracesQuery().
[[nodiscard]] bool isWorthTracing(const LockRecord& hold, const QList<AuditEntry>& traces, const EvidenceMoment& now);

} // namespace lockscope
