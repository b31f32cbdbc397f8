// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tui/restorequeue.h"

#include "cli/output/releaseplan.h"
#include "cli/output/restoreitemtext.h"

namespace lockscope::cli {

void RestoreQueue::offer(const QList<ForceReleaseResult>& results) { m_restorable += restorableLocks(results); }

void RestoreQueue::finish(const QList<RestoreItem>& items)
{
    for (const RestoreItem& item : items) {
        m_text += restoreItemText(item, RestoreBatch::Step::Done);
        if (item.has(RestoreOutcome::Restored) || item.has(RestoreOutcome::Expired))
            m_settled.append(item.lock.auditId);
        if (item.canSend())
            m_restorable.append(item.lock);
    }
}

QByteArray RestoreQueue::outcomesText(QList<ForceReleaseResult> outcomes, const CommandTarget& target) const
{
    for (ForceReleaseResult& outcome : outcomes)
        outcome.canRestore = outcome.canRestore && !m_settled.contains(outcome.auditId);
    return outcomes.isEmpty() ? QByteArray() : resultsText(outcomes, target);
}

} // namespace lockscope::cli
