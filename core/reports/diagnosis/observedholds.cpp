// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosis/observedholds.h"

#include "base/text/bytetext.h"
#include "families/familyregistry.h"

namespace lockscope {

void ObservedHolds::take(const LockEvent& event)
{
    const bool isHeld = !m_holds.isEmpty() && m_holds.last().ended == HoldEnd::StillHeld;
    if (const std::optional<HoldEnd> ending = holdEndOf(event); ending && isHeld) {
        m_holds.last().ended = *ending;
        m_holds.last().untilMs = event.atMs;
    }
    const bool isFound = event.kind == LockEventKind::Found;
    if (event.kind != LockEventKind::Acquired && event.kind != LockEventKind::HolderChanged && !(isFound && !isHeld))
        return;
    NotedHold& hold = m_holds.emplace_back();
    if (event.hasToken) {
        hold.fingerprint = tokenFingerprint(event.token);
        hold.owner = FamilyRegistry::instance().ownerHints(event.family, event.token);
    }
    hold.fromMs = event.unread ? event.sinceMs : event.atMs;
    hold.isFromKnown = !isFound;
    if (m_holds.size() > mostHolds)
        m_holds.removeFirst();
}

QList<NotedHold> ObservedHolds::holds(qint64 nowMs) const
{
    QList<NotedHold> holds = m_holds;
    for (NotedHold& hold : holds)
        hold.untilMs = hold.ended == HoldEnd::StillHeld ? nowMs : hold.untilMs;
    return holds;
}

} // namespace lockscope
