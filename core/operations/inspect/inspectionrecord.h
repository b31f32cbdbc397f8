// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"
#include "locks/status/watchstatus.h"
#include "operations/model/lockoperation.h"

namespace lockscope {

/// What a look found, as the row of a table would show it.
[[nodiscard]] LockRecord recordOf(const LockInspection& seen);
/// Negative if the read could not count them.
[[nodiscard]] qint32 waiterCountOfRead(const LockInspection& seen);
/// A watch does not ask for the queue or the subscribers of every lock, but a read of one lock does. The verdict must
/// follow from the waiters that the card shows.
[[nodiscard]] LockRecord withWaitersOfRead(LockRecord hold, const LockInspection& seen);
/// The record that the assessment of this lock rests on: ReleaseImpact::known, or else the inspection alone.
[[nodiscard]] LockRecord assessedRecordOf(const ReleaseImpact& impact);
/// What a table shows, as a look would have found it.
[[nodiscard]] LockInspection inspectionOf(const LockRecord& lock, const WatchStatus& status, SteadyTime now);

} // namespace lockscope
