// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/tracereport.h"

namespace lockscope {

/// A self-contained UTF-8 page without scripts or external resources.
[[nodiscard]] QByteArray traceToHtml(const TraceReport& report);

} // namespace lockscope
