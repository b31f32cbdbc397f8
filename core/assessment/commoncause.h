// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"

#include <set>

namespace lockscope {

/// Differs for two locks only if their tokens show different processes. A version 1 UUID shows only its host for
/// certain, because some platforms choose a new clock sequence each time. Any thread.
[[nodiscard]] QByteArray tokenOriginOf(const LockRecord& lock);

/// Whether the holders of two locks probably stopped for one reason, such as the crash of a process whose tokens are
/// random and whose threads use a connection pool. Each verdict is that of the record before it. Any thread.
[[nodiscard]] bool haveStoppedTogether(
    const LockRecord& one, const Assessment& oneVerdict, const LockRecord& other, const Assessment& otherVerdict);

/// A holder whose lease has expired deletes its successor's lock. Moves such findings into the problem of the lease.
void joinLateReleases(std::vector<Problem>& problems);

/// When the holder of an abandoned lock stopped; `unknownTime` if that is not known. Also unknown if clients wait for
/// the lock, because such a lock keeps a problem of its own.
[[nodiscard]] SteadyTime stopTimeOf(const LockRecord& lock, const Assessment& verdict);

/// The time in `known` that is the same common stop as `stop`, or else `stop`, which is then added. Each lock's time is
/// rounded by itself whenever it is stored, so the times of one stop drift apart. `unknownTime` stays.
[[nodiscard]] SteadyTime unifiedStopTime(std::set<SteadyTime>& known, SteadyTime stop);

} // namespace lockscope
