// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/node/nodetrace.h"

namespace lockscope {

/// The keys of one server for TraceReport::polledKeys, in any database. On the thread of `node`.
[[nodiscard]] QList<PolledKey> polledKeysOf(const NodeTrace& node, const TraceScope& scope);

} // namespace lockscope
