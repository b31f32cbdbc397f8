// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/results/owneractivity.h"

#include "assessment/thresholds.h"
#include "families/familyregistry.h"
#include "families/model/tokenshape.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype mostActiveOwners = 20'000;

/// A library that keeps `UUID:THREAD` in a hash creates a random UUID for each client. A host name and a process ID do
/// not qualify, because a restarted container has the same ones. Returns 0 for all other tokens.
size_t uniqueOwnerIdOf(FamilyId family, QByteArrayView token)
{
    constexpr qsizetype uuidSize = 36;
    const bool hasForm = token.size() > uuidSize + 1 && token[uuidSize] == ':' && isDashedUuid(token.first(uuidSize));
    if (!hasForm || family == FamilyId::None || FamilyRegistry::instance().family(family).keyType() != KeyType::Hash)
        return 0;
    return qHash(token.first(uuidSize)) | 1U;
}

} // namespace

void OwnerActivity::take(const LockEvent& event, const EvidenceMoment& now)
{
    // A scan cannot tell when a lock was acquired.
    const bool isTimely = event.source == LockEventSource::Notification || event.source == LockEventSource::Tracking;
    const bool acquires = event.kind == LockEventKind::Acquired || event.kind == LockEventKind::HolderChanged;
    const size_t owner
        = isTimely && acquires && event.hasToken && !event.inGap ? uniqueOwnerIdOf(event.family, event.token) : 0;
    if (owner == 0)
        return;

    // The processes that still run return with their next lock.
    if (m_acquiredAt.size() >= mostActiveOwners)
        m_acquiredAt.clear();
    m_acquiredAt.insert(owner, now.steadyOf(event.atMs));
}

SteadyTime OwnerActivity::seenAt(const LockRecord& lock) const
{
    const bool hasOneHolder = lock.hasToken && (!lock.extras->holders || lock.extras->holders->size() <= 1);
    if (m_acquiredAt.isEmpty() || !hasOneHolder)
        return unknownTime;

    // The hold's own acquisition, and the other parts of a multi-lock, tell nothing new.
    const SteadyTime latest = m_acquiredAt.value(uniqueOwnerIdOf(lock.family, lock.token), unknownTime);
    return latest > lock.firstSeen + threshold::slack ? latest : unknownTime;
}

} // namespace lockscope
