// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/results/owneractivity.h"

#include "assessment/holdidentity.h"
#include "assessment/thresholds.h"
#include "families/familyregistry.h"
#include "families/model/bytetests.h"
#include "families/model/tokenshape.h"

#include <algorithm>

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype mostActiveOwners = 20'000;

/// The first random part of a token, which may be all of it; empty if there is none. A host name and a process ID do
/// not qualify, because a restarted container has the same ones. Neither do times and counters.
QByteArrayView randomPartOfToken(QByteArrayView token)
{
    constexpr qsizetype uuidSize = 36;
    constexpr qsizetype shortestId = 16;
    for (qsizetype start = 0; start + uuidSize <= token.size(); ++start) {
        if (isDashedUuid(token.sliced(start, uuidSize)))
            return token.sliced(start, uuidSize);
    }

    // Hyphens and underscores can separate the parts, or belong to an ID in base64.
    for (const QByteArrayView separators : { QByteArrayView(":|@#,;. \"-_"), QByteArrayView(":|@#,;. \"") }) {
        for (QByteArrayView rest = token; rest.size() >= shortestId;) {
            const QByteArrayView part = rest.first(std::ranges::find_first_of(rest, separators) - rest.begin());
            if (part.size() >= shortestId && !isDecimal(part) && identifiesHold(tokenScopeOf(part)))
                return part;
            rest = rest.sliced(std::min(part.size() + 1, rest.size()));
        }
    }
    return {};
}

/// 0 if the token has no random part. Only a second lock with the same ID shows that the ID names a process.
size_t uniqueOwnerIdOf(QByteArrayView token)
{
    const QByteArrayView id = token.size() <= maximumShapeBytes ? randomPartOfToken(token) : QByteArrayView();
    return id.isEmpty() ? 0 : qHash(id) | 1U;
}

/// A waiter reaches the head of a queue without doing anything.
bool isEventOfWaiterQueue(const LockEvent& event)
{
    return event.family != FamilyId::None
        && FamilyRegistry::instance().family(event.family).nextHolderKey(event.key) != event.key;
}

} // namespace

void OwnerActivity::take(const LockEvent& event, const EvidenceMoment& now)
{
    // A scan cannot tell when a lock was acquired.
    const bool isTimely = event.source == LockEventSource::Notification || event.source == LockEventSource::Tracking;
    const bool acquires = event.kind == LockEventKind::Acquired || event.kind == LockEventKind::HolderChanged;
    const size_t owner = isTimely && acquires && event.hasToken && !event.inGap ? uniqueOwnerIdOf(event.token) : 0;
    if (owner == 0 || isEventOfWaiterQueue(event))
        return;

    if (m_latest.size() >= mostActiveOwners)
        makeRoom();

    Acquisition& latest = m_latest[owner];
    latest = { now.steadyOf(event.atMs), qHash(event.key, size_t(event.database)), ++m_count, latest.number != 0 };
}

/// Most IDs are used once, and must not displace those that processes reuse.
void OwnerActivity::makeRoom()
{
    const auto isOld = [this](const auto& entry) { return m_count - entry.value().number > mostActiveOwners / 2; };
    m_latest.removeIf([&isOld](const auto& entry) { return isOld(entry) && !entry.value().isOwnerReused; });

    // The processes that still run return with their next lock.
    if (m_latest.size() > mostActiveOwners * 3 / 4)
        m_latest.removeIf(isOld);
}

SteadyTime OwnerActivity::seenAt(const LockRecord& lock) const
{
    const bool hasOneHolder = lock.hasToken && (!lock.extras->holders || lock.extras->holders->size() <= 1);
    if (m_latest.isEmpty() || !hasOneHolder)
        return unknownTime;

    // The hold's own acquisition, and the other parts of a multi-lock, tell nothing new.
    const Acquisition latest = m_latest.value(uniqueOwnerIdOf(lock.token));
    const bool isOfAnotherLock = latest.key != qHash(lock.key, size_t(lock.database));
    return isOfAnotherLock && latest.at > lock.firstSeen + threshold::slack ? latest.at : unknownTime;
}

} // namespace lockscope
