// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"

namespace lockscope {

/// Gives a watch without an end the results of a diagnosis that starts now. Such a watch has seen a part of what memory
/// tells, and its account never forgets that a group was once active. Times are ms of the wall clock. A value; no I/O
/// and no clock.
class WatchMemory {
public:
    /// The watch has begun, or has missed events until now.
    void restartAt(qint64 nowMs);
    /// `memory` covers the time until now. Returns it without the endings that `account` has counted too.
    [[nodiscard]] std::shared_ptr<const Recollection> take(
        const Recollection& memory, const LockAccount& account, qint64 nowMs);
    /// Makes a lead of each group that was regular and has stopped, even if the watch saw it working. `report` has its
    /// group results, made from `account`.
    void markStoppedGroups(ProblemReport& report, const LockAccount& account) const;

private:
    struct Quiet {
        RememberedGroup group {};
        qint64 events = 0; ///< that the account has had since `sinceMs` or earlier
        qint64 sinceMs = 0;
    };

    qint64 m_startedMs = 0;
    QHash<LockPlace, Quiet> m_regular;
};

} // namespace lockscope
