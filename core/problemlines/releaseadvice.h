// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/problemreport.h"

// What the release dialog recommends. Translated plain text; any thread.
namespace lockscope {

struct AdvisedHold {
    const LockRecord* hold = nullptr; ///< owned by the caller
    Assessment verdict;
};

/// One sentence: the most cautious recommendation among those of the holds, of which there is at least one. `isBatch`:
/// the sentence is about several locks, of which `holds` may be a sample. `isWarned`: a warning about the release is
/// shown beside it, so it is never a plain "proceed".
[[nodiscard]] QString releaseAdvice(const std::vector<AdvisedHold>& holds, bool isBatch = false, bool isWarned = false);
/// The same for an action that adds or shortens the TTL.
[[nodiscard]] QString newTtlAdvice(const std::vector<AdvisedHold>& holds, bool isBatch);

/// One way to break a deadlock.
struct DeadlockExit {
    SharedLock lock;
    QString effect; ///< `lock:a: transfer-a loses it, and transfer-b continues`
};
/// A choice for each listed lock of the deadlock that this hold is part of. Empty unless there are at least two.
[[nodiscard]] QList<DeadlockExit> deadlockExits(const ProblemReport& report, const LockRecord& hold);

} // namespace lockscope
