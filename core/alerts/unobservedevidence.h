// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

#include <optional>

namespace lockscope {

/// `record` as it would be if the evidence that cannot be observed now were still as in `before`, an earlier record of
/// the same hold. Empty if everything that `before` showed can be observed. A condition that holds only for the result
/// has not ended; it cannot be evaluated. `mayMissPolling`: the watch may have overlooked polling on any lock.
[[nodiscard]] std::optional<LockRecord> withUnobservedEvidence(
    const LockRecord& record, const LockRecord& before, bool mayMissPolling);

} // namespace lockscope
