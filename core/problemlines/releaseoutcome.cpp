// SPDX-License-Identifier: GPL-3.0-or-later
#include "problemlines/releaseoutcome.h"

#include <algorithm>

#include "families/familyregistry.h"
#include "locks/lockevent.h"
#include "operations/model/actanswer.h"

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

std::optional<NextHolder> lateNextHolder(const ForceReleaseResult& result, qint64 releasedAtMs, const LockEvent& event)
{
    const qint32 database = result.target.place.database;
    const bool isOfLock = event.key == result.target.key && (database < 0 || event.database == database);
    const bool isAcquisition = event.kind == LockEventKind::Acquired || event.kind == LockEventKind::Found;
    const bool isUnanswered = result.next && !result.next->isAcquired() && !result.target.isOneOfSeveral;
    if (!isOfLock || !isAcquisition || !isUnanswered)
        return {};

    NextHolder next;
    next.key = event.key;
    next.token = event.token;
    next.afterMs = next.watchedMs = std::max<qint64>(event.atMs - releasedAtMs, 0);

    const LockFamily& family = actingFamily(FamilyRegistry::instance(), event.family);
    if (!event.hasToken || family.isSharedToken(event.token))
        next.kind = NextHolder::Kind::Unidentified;
    else
        next.kind = event.token == result.token ? NextHolder::Kind::SameAgain : NextHolder::Kind::Other;
    return next;
}

} // namespace lockscope
