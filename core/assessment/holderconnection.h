// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/holdfacts.h"

// What a closed connection says about a holder. `facts` has the holder's last sign and its renewal interval.
// Pure functions, for any thread.

namespace lockscope {

/// Whether the holder's pod, or the connection that its token names, has not existed since its last sign.
[[nodiscard]] bool hasHolderVanished(const LockRecord& record, const HoldFacts& facts);

/// Whether the holder's connection closed after its last sign, and the holder was never seen to outlive a connection.
/// A proxy or an idle timeout may have closed it.
[[nodiscard]] bool hasDisconnected(const LockRecord& record, const HoldFacts& facts);
/// The same for a traced connection, if neither a proxy nor an idle timeout explains it.
[[nodiscard]] bool hasDisconnectedByItself(const LockRecord& record, const HoldFacts& facts);
/// The same, if the connection closed before the next renewal was due, as that of a process that dies does.
[[nodiscard]] bool hasDisconnectedWithinPeriod(const LockRecord& record, const HoldFacts& facts);

/// Whether the holder renewed regularly, and its host has lost all its connections since then, unless a proxy or an
/// idle timeout explains it.
[[nodiscard]] bool hasHostLeft(const LockRecord& record, const HoldFacts& facts);

/// Whether the connection that the token names is open, or a recent trace saw the holder's connection open.
[[nodiscard]] bool isHolderConnected(const LockRecord& record);

} // namespace lockscope
