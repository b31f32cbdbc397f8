// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/release/releasereview.h"

namespace lockscope {

/// The age at which the latest read of a lock stops confirming it, in a review of up to ten locks.
inline constexpr Milliseconds usualReadValidity { 2000 };

/// The same for `count` locks, which are read in turn. It is zero while there is no connection.
[[nodiscard]] Milliseconds readValidity(qsizetype count, bool isConnected);
/// Whether the server no longer confirms that the selected holder has the lock. `validity` is from readValidity().
[[nodiscard]] bool isUnconfirmed(const ReleaseCandidate& candidate, SteadyTime now, Milliseconds validity);
/// The selected hold with the holder and age that the lock list has for it, and with the deadline and the confirmation
/// of the latest read. It is stale if isUnconfirmed().
[[nodiscard]] LockRecord currentRecord(const ReleaseCandidate& candidate, SteadyTime now, Milliseconds validity);

} // namespace lockscope
