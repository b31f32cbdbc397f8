// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "problems/recordedincident.h"

// The incidents of a recording are stored beside it, as JSON. These functions block; any thread.

namespace lockscope {

/// `NAME.incidents.json` for `NAME.lockrec`.
[[nodiscard]] QString incidentFileOf(const QString& recording);
/// None if the file does not exist. Errors: Unreadable, or NotSupported for a file from a later version.
[[nodiscard]] Result<QList<RecordedIncident>> readIncidents(const QString& file);
/// Replaces the file. Incidents that do not fit into `mostBytes` are left out, the first ones first. Errors: Storage.
[[nodiscard]] Status saveIncidents(const QString& file, const QList<RecordedIncident>& incidents, qint64 mostBytes);

inline constexpr qint64 mostIncidentFileBytes = 8LL * 1024 * 1024;

} // namespace lockscope
