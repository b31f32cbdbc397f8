// SPDX-License-Identifier: GPL-3.0-or-later
#include "problemlines/releaseoutcome.h"

#include <algorithm>

namespace lockscope {

bool isReleaseInDoubt(const ForceReleaseResult& result)
{
    const bool isOldHolderBack = result.next && result.next->kind == NextHolder::Kind::SameAgain;
    return isOldHolderBack || result.outcome == ReleaseOutcome::OutcomeUnknown;
}

bool isPlainRelease(const ForceReleaseResult& result, bool isLossAccepted)
{
    const auto isFree = [](const NodeRelease& node) {
        return node.outcome == ReleaseOutcome::Released || node.outcome == ReleaseOutcome::AlreadyGone;
    };
    const bool isWhole = result.left.isEmpty() && std::ranges::all_of(result.nodes, isFree);
    const bool hasWarning
        = result.error || isReleaseInDoubt(result) || (!result.noWayBack.isEmpty() && !isLossAccepted);
    return result.outcome == ReleaseOutcome::Released && isWhole && !hasWarning;
}

} // namespace lockscope
