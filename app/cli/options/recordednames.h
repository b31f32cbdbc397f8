// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "recording/lockhistory.h"

namespace lockscope::cli {

/// Replaces the key and the holder of a query with the recorded ones that they stand for, if they were typed in a form
/// in which Lockscope prints them (base/config/typedbytes.h). Exact bytes take precedence. Reads the recording only for
/// names that are ambiguous. Errors: Usage, if a shortened key matches several locks.
[[nodiscard]] Status resolveRecordedNames(Recording& recording, HistoryQuery& query, bool isKeyExact);

} // namespace lockscope::cli
