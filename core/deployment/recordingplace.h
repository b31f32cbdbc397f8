// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/connectionuri.h"

namespace lockscope {

class HoldHistory;

/// The recording that belongs to a deployment: where the window and `record` write, and where questions about the past
/// are looked up. By the servers' addresses, and the database where it is not the first; no user and no password.
[[nodiscard]] QString standardRecording(const QList<ConnectionSpec>& specs);
/// Lets existingRecording() find a recording that is not in the standard place. Errors: Storage.
[[nodiscard]] Status noteRecordingPlace(const QList<ConnectionSpec>& specs, const QString& recording);
/// standardRecording(), unless it does not exist and noteRecordingPlace() has named a file that does. Blocks.
[[nodiscard]] QString existingRecording(const QList<ConnectionSpec>& specs);

/// Where the usual hold times of a deployment are saved, beside its recording.
[[nodiscard]] QString holdsFileOf(const QList<ConnectionSpec>& masters);

/// Adds the saved hold times to `history`. Blocks. Returns false if a later version wrote the file, which must then
/// not be overwritten.
bool loadHoldTimes(const QList<ConnectionSpec>& masters, HoldHistory& history);

} // namespace lockscope
