// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/nodetrace.h"

namespace lockscope {

/// One client that is waiting now. It may have used several connections.
struct CurrentWait {
    const TracedWait* wait = nullptr; ///< that of its latest connection
    qint64 attempts = 0;
    qint64 sinceUs = 0;
};

/// The clients that wait for the key at the node's current time, longest wait first. The pointers are valid until the
/// node receives more input.
[[nodiscard]] std::vector<CurrentWait> currentWaits(const NodeTrace& node, const KeyTrace& trace, qint64 queued);

} // namespace lockscope
