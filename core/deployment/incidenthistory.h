// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "reports/diagnosisreport.h"

namespace lockscope {

/// Adds the last day's actions on this server, and the recorded holds of their keys and of the worst problems' keys.
/// An empty `auditFile` is the default location. Blocks while it reads the recording and the audit log; any thread.
/// Errors: those of reading the audit log.
[[nodiscard]] Status addIncidentHistory(
    Incident& incident, const QList<ConnectionSpec>& specs, const QString& auditFile);

} // namespace lockscope
