// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/tracereport.h"

namespace lockscope {

// The parts of a traced client, as translated plain text with control characters escaped.

/// `10.0.3.7:51234`, or `billing-7d9f (10.0.3.7:51234)` if the host is known.
[[nodiscard]] QString tracedAddressCell(const TracedClient& client);
/// The client name and the thread; may be empty.
[[nodiscard]] QString tracedNameCell(const TracedClient& client);

} // namespace lockscope
