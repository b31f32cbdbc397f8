// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/keys/tracedevent.h"

namespace lockscope {

/// Counts the events of one key. The times and the sums by client are in its KeyTally. A value.
struct KeyCounts {
    qint64 acquisitions = 0;
    qint64 renewals = 0;
    qint64 releases = 0;
    qint64 expiries = 0;
    qint64 overwritten = 0; ///< holds that ended because a write replaced their token
    qint64 removed = 0; ///< holds that a flush or another holder's release removed
    qint64 plainWrites = 0; ///< writes that neither acquired nor renewed the lock
    qint64 checkedExpiries = 0; ///< see TracedLock
    qint64 contendedExpiries = 0;
    qint64 ignoredHolds = 0; ///< expired holds during which the holder asked for the key again
    qint64 longestReleasedUs = 0; ///< of the holds that an application has released
    /// Found and acquired holds, less the ended and retracted ones. It always equals the number of open holds.
    qint64 openHolds = 0;

    void take(const TracedEvent& event);

private:
    void takeEnding(const TracedEvent& event);
};

} // namespace lockscope
