// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "table/lockfilter.h"
#include "table/lockrows.h"

#include <QString>

#include <atomic>
#include <memory>
#include <vector>

namespace lockscope {

/// Looks for what somebody types a part of, to be run in any thread while the owner of the rows goes on writing them.
struct LockSearch {
    std::shared_ptr<const LockRows> rows;
    QString typed; ///< as in the table's filter
    SteadyTime now {};
    size_t limit = 12; ///< of locks
    std::shared_ptr<std::atomic_bool> cancelled = std::make_shared<std::atomic_bool>(false);

    // The result; unspecified once cancelled.
    std::vector<SharedLock> locks; ///< the nearest first: that very key, keys that begin so, shorter ones
    quint64 lockCount = 0; ///< of all that fit
};

/// Fills the result. Takes the rows' mutex for slices well under a millisecond.
void searchLocks(LockSearch& search);

/// Counts over all locks, without the possible ones.
struct LockFigures {
    quint64 locks = 0;
    quint64 unknownAge = 0; ///< excluded by the census's filter only because their age is unknown
};
struct LockCensus {
    std::shared_ptr<const LockRows> rows;
    SteadyTime now {};
    LockFigures result;
    LockFilter filter {}; ///< for LockFigures::unknownAge only
};
/// The same way as searchLocks(). What may be no lock does not count.
void countFigures(LockCensus& census);

} // namespace lockscope
