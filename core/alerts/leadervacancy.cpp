// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/leadervacancy.h"

#include "alerts/alertcondition.h"
#include "alerts/alerttext.h"
#include "assessment/thresholds.h"
#include "families/lockrole.h"
#include "locks/names/leadername.h"

namespace lockscope {

void awaitSuccessor(AlertSubject& subject, const LockEvent& event, const QList<AlertRule>& rules, SteadyTime now)
{
    if (event.kind != LockEventKind::Expired || event.hold.wasShortened)
        return;
    const KnownRole known = knownRoleOf(event.key, event.family);
    if (known.source == RoleSource::Observed ? !isLeaderName(event.key) : known.role != LockRole::Leader)
        return;
    for (AlertFinding& finding : subject.findings) {
        if (!finding.isReady || finding.isOver() || !reportsStuckHolds(rules[finding.rule]))
            continue;
        finding.awaitsSuccessor = true;
        finding.endsAt = now + threshold::mistakeLifetime;
        finding.evidence = AlertText::tr("The leader's lock has expired, and no successor has acquired it.");
        finding.group->isChanged = true;
    }
}

void concludeVacancy(const AlertSubject& subject, const AlertFinding& finding, bool hasSuccessor)
{
    const QString text = hasSuccessor
        ? AlertText::tr("A successor has acquired the lock.")
        : AlertText::tr("The leader's lock expired 15 minutes ago; no successor seen. Check that a leader is running.");
    Notice& notice = finding.group->last;
    for (NoticedLock& lock : notice.locks) {
        if (lock.database == subject.database && lock.key == subject.key)
            lock.evidence = text;
    }
    if (notice.keyCount <= 1 || !hasSuccessor)
        notice.evidence = text;
}

} // namespace lockscope
