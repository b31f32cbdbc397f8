// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertjudge.h"

#include "alerts/alerttext.h"
#include "base/errortext.h"
#include "locks/omissiontext.h"
#include "locks/suspicion.h"

// What the absence of an alert does not prove.

namespace lockscope {

AlertRemarks AlertJudge::remarks(const AlertMoment& moment) const
{
    AlertRemarks found;
    const WatchStatus& status = m_locks.status();
    if (!m_hasStatus || m_blindness)
        return found;
    const Error* hiding = status.hidingTrouble();
    found.isPartial = hiding || status.unreadable > 0 || !status.databasesLeftOut.isEmpty();
    if (found.isPartial)
        found.lines += omissionTexts(status, {});
    if (hiding)
        found.lines += errorMessage(*hiding);
    qint64 stuck = 0;
    qint64 longHeld = 0;
    const LockRecord* oldest = nullptr;
    m_locks.each([&](const SharedLock& lock) {
        const bool isSuspect = suspicionScore(lock) > 0;
        if ((!isSuspect && lock->heldFor(moment.now) < std::chrono::minutes(1)) || isPossible(*lock)
            || m_subjects.contains({ lock->database, lock->key }))
            return;
        ++(isSuspect ? stuck : longHeld);
        if (!isSuspect && (!oldest || lock->heldSince() < oldest->heldSince()))
            oldest = &*lock;
    });
    const CommandTarget target = m_setting.target.orNode(status.nodeName(0));
    if (stuck > 0)
        found.lines
            += AlertText::tr("Possibly stuck locks that do not match any alert rule yet: %1. To list them, run: %2")
                   .arg(QString::number(stuck), SuggestedCommand("list").flag("stuck").inScope().text(target));
    if (oldest)
        found.lines += AlertText::tr("Locks held for more than a minute: %1. Without a trace, Lockscope cannot tell a "
                                     "stuck holder from a busy one. To trace the oldest lock, run: %2")
                           .arg(QString::number(longHeld),
                               SuggestedCommand("trace").key(oldest->key).database(oldest->database).text(target));
    return found;
}

} // namespace lockscope
