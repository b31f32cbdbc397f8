// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/serverlineage.h"
#include "redis/connectionuri.h"

namespace lockscope {

/// The recording that belongs to a deployment: where the window and `record` write, and where questions about the past
/// are looked up. By the servers' addresses, and the database where it is not the first; no user and no password.
[[nodiscard]] QString standardRecording(const QList<ConnectionSpec>& specs);
/// Lets existingRecording() find a recording that is not in the standard place. Errors: Storage.
[[nodiscard]] Status noteRecordingPlace(const QList<ConnectionSpec>& specs, const QString& recording);
/// The one search for recordings. It finds those under this address, that of database 0 if it also covers the database
/// of `specs`, and those of the servers of `lineage` under other names. The most recent one comes first, unless it is
/// of another server. Blocks.
[[nodiscard]] QStringList existingRecordings(const QList<ConnectionSpec>& specs, const ServerLineage& lineage = {});
/// The first of existingRecordings(), or else standardRecording(), which then does not exist. Blocks.
[[nodiscard]] QString existingRecording(const QList<ConnectionSpec>& specs, const ServerLineage& lineage = {});

/// Where the usual hold times of a deployment are saved, beside its recording.
[[nodiscard]] QString holdsFileOf(const QList<ConnectionSpec>& masters);

} // namespace lockscope
