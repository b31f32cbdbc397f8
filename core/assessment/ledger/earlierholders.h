// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/tracereport.h"

// The hosts that have held one key. They are the candidates for a holder that no trace has seen.
// Pure functions, for any thread.

namespace lockscope {

/// Adds the clients of hosts that `known` lacks, and keeps the latest four. Returns whether there were any.
bool addEarlierHolders(QList<TracedClient>& known, const QList<TracedClient>& clients);
/// `sync-2, 10.0.4.31`: names and addresses without ports, ready for display.
[[nodiscard]] QString earlierHostsText(const QList<TracedClient>& clients);

} // namespace lockscope
