// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/tracereport.h"

namespace lockscope {

/// One JSON document without a line end; docs/trace.md describes its fields.
[[nodiscard]] QByteArray traceToJson(const TraceReport& report);

} // namespace lockscope
