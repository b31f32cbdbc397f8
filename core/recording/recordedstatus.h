// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/watchstatus.h"

#include <optional>

// The stored form of a WatchStatus, a CBOR map. Pure functions, for any thread.

namespace lockscope {

/// Keeps only what a history needs, because a recording gets a new entry whenever these bytes change.
[[nodiscard]] QByteArray encodeRecordedStatus(const WatchStatus& status);
/// Returns nothing if the bytes are not a complete CBOR map. Unknown fields are ignored.
[[nodiscard]] std::optional<WatchStatus> decodeRecordedStatus(const QByteArray& bytes);

} // namespace lockscope
