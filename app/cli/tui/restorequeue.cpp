// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tui/restorequeue.h"

#include "base/errortext.h"
#include "cli/output/releaseplan.h"

namespace lockscope::cli {

void RestoreQueue::offer(const QList<ForceReleaseResult>& results)
{
    for (const ForceReleaseResult& result : results) {
        if (result.canRestore && result.auditId > 0)
            m_restorable.append(result.auditId);
    }
}

std::optional<qint64> RestoreQueue::current() const
{
    return m_queued.isEmpty() ? std::nullopt : std::optional(m_queued.constFirst());
}

void RestoreQueue::finishCurrent(const Result<RestoreResult>& result)
{
    const qint64 entry = m_queued.takeFirst();
    m_text += result ? restoreText(*result) : QByteArray(errorNote(result.error()).toUtf8() + '\n');
    if (result && (result->outcome == RestoreOutcome::Restored || result->outcome == RestoreOutcome::Expired))
        m_settled.append(entry);
    if (result ? result->outcome == RestoreOutcome::Refused : result.error().kind != ErrorKind::OutcomeUnknown)
        m_restorable.append(entry);
}

QByteArray RestoreQueue::outcomesText(QList<ForceReleaseResult> outcomes, const CommandTarget& target) const
{
    for (ForceReleaseResult& outcome : outcomes)
        outcome.canRestore = outcome.canRestore && !m_settled.contains(outcome.auditId);
    return outcomes.isEmpty() ? QByteArray() : resultsText(outcomes, target);
}

} // namespace lockscope::cli
