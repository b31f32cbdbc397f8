// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/watchstatus.h"

namespace lockscope {

/// Whether a live list of locks is complete and current, in a few words. A value.
struct ListStatus {
    /// Why the list may be incomplete or stale. If there are several reasons, the first of these applies.
    enum class Gap : quint8 {
        None,
        NoData, ///< no server has been scanned
        Outdated, ///< the connection is down, and the list shows the last known state
        Silent, ///< a reply is overdue
        Scanning, ///< the first scan is running
        Rescanning, ///< changes were missed
        Partial, ///< a scan will not remove the gap
        Polling, ///< the list lags by one scan, and misses shorter holds
    };

    Gap gap = Gap::NoData;
    QString text {}; ///< translated; names no server

    [[nodiscard]] bool hasGap() const { return gap != Gap::None; }
};

/// Sums up the scan and the change detection. Pure function, for any thread.
[[nodiscard]] ListStatus listStatusOf(const WatchStatus& status, SteadyTime now);

} // namespace lockscope
