// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "reports/diagnosisreport.h"

namespace lockscope {

/// Adds the recorded holds of the last day for the worst problems' keys, and the last day's actions on this server.
/// An empty `auditFile` is the default location. Blocks while it reads the recording and the audit log; any thread.
/// Errors: those of reading the audit log.
[[nodiscard]] Status addIncidentHistory(
    Incident& incident, const QList<ConnectionSpec>& specs, const QString& auditFile);

} // namespace lockscope
