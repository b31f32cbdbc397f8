// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/holdlengths.h"
#include "locks/evidence/contention.h"

#include <map>

// Divides the holds of a group into slow and usual ones, and then asks whose the slow ones are. Pure functions, for any
// thread.

namespace lockscope {

/// Hold times of one kind of work often differ by a factor of two or three.
inline constexpr qint64 slowHoldFactor = 4;
/// The median of fewer holds says little.
inline constexpr qint64 leastComparedHolds = 3;

/// A client, a key or a connection, with its part of a group's holds.
struct HoldOwner {
    HoldLengths lengths { HoldLengths::Resolution::Fine };
    qint64 waitedUs = 0; ///< the time waited for each key, times the owner's share of that key's time held
    qsizetype client = -1; ///< as in SlowHolds, like `label`
    QByteArray label {};
    /// Of a connection, the holds that began a key's use, or took twice as long as another connection's just before.
    qint64 contrasts = 0;
};

struct HoldOwners {
    QList<HoldOwner> listed {};
    qint64 omitted = 0; ///< others, which could have stood out by chance just as well
};

/// All holds of one group.
struct HoldsByOwner {
    HoldLengths lengths { HoldLengths::Resolution::Fine };
    qint64 waitedUs = 0;
    /// `waitedUs`, shared out as in HoldOwner, by the index of the bucket in `lengths`.
    std::map<qint32, qint64> waitedUsByBucket {};
    HoldOwners clients {};
    HoldOwners keys {};
    HoldOwners connections {};
};

/// Without an owner, it returns slow holds only if they clearly are a kind of their own.
[[nodiscard]] SlowHolds slowHoldsOf(const HoldsByOwner& group);

} // namespace lockscope
