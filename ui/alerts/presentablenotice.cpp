// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/presentablenotice.h"

#include "base/text/bytetext.h"
#include "common/presentation.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

struct PresentedAlert {
    Q_DECLARE_TR_FUNCTIONS(lockscope::PresentedAlert)
};

QString presentedCause(const Notice& notice)
{
    constexpr int longestKey = 80;
    if (notice.rule == QLatin1StringView("blind"))
        return notice.state == NoticeState::Resolved ? PresentedAlert::tr("Locks are visible again")
                                                     : PresentedAlert::tr("Lock state is unknown");
    if (notice.keyCount == 1 && !notice.locks.isEmpty())
        return PresentedAlert::tr("%1 matches the rule %2")
            .arg(displayText(notice.locks.first().key, longestKey), notice.rule);
    return PresentedAlert::tr("Rule %1").arg(notice.rule);
}

} // namespace

Notice presentableNotice(const Notice& notice)
{
    if (!Presentation::isOn())
        return notice;
    // Built from the harmless fields, so that a field that is added later is hidden by default.
    Notice shown;
    shown.id = notice.id;
    shown.rule = notice.rule;
    shown.rules = notice.rules;
    shown.severity = notice.severity;
    shown.state = notice.state;
    shown.sinceMs = notice.sinceMs;
    shown.changedMs = notice.changedMs;
    shown.keyCount = notice.keyCount;
    shown.cause = presentedCause(notice);
    shown.evidence = PresentedAlert::tr("Holders, servers and commands are hidden in presentation mode.");
    for (const NoticedLock& lock : notice.locks) {
        NoticedLock& kept = shown.locks.emplace_back();
        kept.key = lock.key;
        kept.database = lock.database;
        kept.heldMs = lock.heldMs;
        kept.heldBound = lock.heldBound;
        kept.waiters = lock.waiters;
        kept.isWaiterCountExact = lock.isWaiterCountExact;
        kept.id = lock.id;
    }
    if (notice.silenced)
        shown.silenced = Silence { {}, notice.silenced->madeMs, notice.silenced->untilMs, Presentation::word(), {} };
    return shown;
}

} // namespace lockscope
