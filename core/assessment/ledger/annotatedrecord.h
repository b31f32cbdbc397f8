// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/holdevidence.h"

#include <utility>

// Attaches evidence to a lock record for the consumers of a watch.
// The functions keep no state and no references, do no I/O, and cannot fail. Any thread.

namespace lockscope {

/// Removes the holders that have left the lock. Both lists contain traceTokenId() values: `known` those of the holders
/// that `evidence` is about, and `current` those of the present holders.
void dropDepartedHolders(HoldEvidence& evidence, const QList<quint64>& known, const QList<quint64>& current);

/// A copy of `lock` that owns `evidence`, with the holder and the number of waiters that follow from it at `now`.
[[nodiscard]] LockRecord annotatedRecord(const LockRecord& lock, HoldEvidence evidence, SteadyTime now);

/// A code for the record's problem, or -1 if it has none, and the number of its waiters. The code serves only for
/// comparison: consumers need the record again when the pair changes.
[[nodiscard]] std::pair<int, qint32> publishedVerdict(const LockRecord& record);

} // namespace lockscope
