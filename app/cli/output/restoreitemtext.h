// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "deployment/restorebatch.h"

namespace lockscope::cli {

/// The plan or the result for one lock of a batch that is at `step`, with a line end.
[[nodiscard]] QByteArray restoreItemText(const RestoreItem& item, RestoreBatch::Step step);

} // namespace lockscope::cli
