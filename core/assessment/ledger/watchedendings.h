// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/lockaccount.h"

#include <QMultiHash>

namespace lockscope {

/// The holds that a watch has recently seen end. A trace report shows each lock as of the report's end, and a watch
/// knows what happened afterwards, or while the report was on its way. No I/O and no clock; one thread.
class WatchedEndings {
public:
    /// Every event of one watch, in order.
    void take(const std::vector<LockEvent>& events);
    /// Removes from `trace` the holds that have ended since, with their waiters and deadlocks. Their locks get the
    /// state Unknown. Counts and other findings stay. Call it at least every few seconds for as long as the report is
    /// used.
    void endHoldsOf(TraceReport& trace) const;

private:
    struct Ending {
        qint64 atMs = 0; ///< wall clock
        std::optional<quint64> tokenId {}; ///< empty if the holder is unknown
        bool isHandover = false; ///< the key remains, and may have other holders
    };

    [[nodiscard]] bool hasEnded(const TracedLock& lock, qint64 traceEndMs) const;

    QMultiHash<LockPlace, Ending> m_endings;
    qint64 m_prunedMs = 0; // wall clock
};

} // namespace lockscope
