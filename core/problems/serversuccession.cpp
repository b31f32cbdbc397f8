// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/serversuccession.h"

#include "assessment/holdidentity.h"
#include "audit/auditplace.h"

#include <algorithm>

namespace lockscope {

void ServerSuccession::remember(const QList<ServerIdentity>& servers)
{
    if (!hasSeenServers())
        m_lineage = { identifiedServers(servers) };
}

bool ServerSuccession::hasSurvived(const LockRecord& lock) const
{
    const bool spansChange = hasSeenServers() && lock.firstSeen <= m_seenAt && lock.verifiedAt > m_seenAt;
    return spansChange && lock.state != LockState::Stale && lock.hasToken
        && identifiesHold(tokenScopeOf(lock.token, lock.type, lock.family));
}

bool ServerSuccession::take(const LockDelta& delta, SteadyTime now)
{
    const WatchStatus& status = delta.status;
    ServerLineage next { identifiedServers(addressedServers(status)) };
    if (next.present.isEmpty())
        return false;

    bool isReplaced = false;
    if (next.originOf(m_lineage.present) == ServerOrigin::OtherServer) {
        m_undecidedSince = m_undecidedSince.value_or(now);
        const bool isScanned = status.link == LinkState::Ready && !status.gapOpen && status.completeness.complete;
        const auto isSurvivor = [this](const SharedLock& lock) { return hasSurvived(*lock); };
        if (!next.isBackupOf(m_lineage.present) && std::ranges::any_of(delta.changed, isSurvivor))
            next.predecessors = m_lineage.present;
        else if (isScanned)
            isReplaced = true;
        else
            return false;
    }

    next.inherit(m_lineage.present, m_lineage.predecessors);
    m_lineage = std::move(next);
    m_seenAt = now;
    m_replacedAt = isReplaced ? m_undecidedSince.value_or(now) : m_replacedAt;
    m_undecidedSince.reset();
    return isReplaced;
}

} // namespace lockscope
