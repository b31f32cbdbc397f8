// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/result.h"
#include "reports/timeline/timeline.h"

// Reads the parts of a timeline that files have. These functions block; any thread. Times are wall clock.
namespace lockscope {

/// The events of the servers in the whole recording before `untilMs`, and its latest slowdowns. The time between the
/// recording's end and `untilMs` was not watched. With 0, it reads to the end. Empty if the file cannot be read.
[[nodiscard]] RecordedPast readRecordedPast(const QString& recording, qint64 untilMs);

/// The latest actions on these servers, which must have their addresses. An empty `auditFile` is the default location.
/// Errors: Storage.
[[nodiscard]] Result<QList<AuditEntry>> readActionsOn(const QList<ServerIdentity>& servers, const QString& auditFile);

} // namespace lockscope
