// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/undooffer.h"

#include "base/async/singleshot.h"
#include "common/sentacts.h"
#include "common/session.h"
#include "common/widgets/plaindialog.h"

#include <QSet>

namespace lockscope {

namespace {

constexpr std::chrono::seconds undoCheckInterval { 2 };

} // namespace

UndoOffer::UndoOffer(const Session& session, QWidget* window, QObject* parent)
    : QObject(parent)
    , m_session(session)
    , m_window(window)
{
    connect(&session, &Session::deploymentChanged, this, &UndoOffer::withdraw);
    connect(&session.sentActs(), &SentActs::restored, this, &UndoOffer::dropRestored);
    connect(&session.sentActs(), &SentActs::acquiredAgain, this, &UndoOffer::drop);
    setUpSingleShot(m_check, this, &UndoOffer::checkNext);
}

void UndoOffer::drop(qint64 auditId)
{
    if (m_locks.removeIf([auditId](const RestorableLock& lock) { return lock.auditId == auditId; }) > 0)
        Q_EMIT changed();
}

void UndoOffer::dropRestored(const QList<qint64>& auditIds)
{
    const QSet<qint64> ids(auditIds.begin(), auditIds.end());
    m_restoredCount += m_locks.removeIf([&ids](const RestorableLock& lock) { return ids.contains(lock.auditId); });
    Q_EMIT changed();
}

void UndoOffer::checkNext()
{
    if (m_locks.isEmpty() || !m_session.deployment())
        return;
    const qint64 auditId = m_locks.at(m_checked++ % m_locks.size()).auditId;
    onFinished(m_session.deployment()->restore({ auditId, {}, false, true }), this,
        [this, auditId](const Result<RestoreResult>& plan) {
            // During an undo, the key may exist because it has just been restored.
            const bool isLost
                = plan && (plan->outcome == RestoreOutcome::KeyExists || plan->outcome == RestoreOutcome::Expired);
            if (isLost && !m_session.sentActs().keys().contains(plan->key))
                drop(auditId);
            m_check.start(undoCheckInterval);
        });
}

void UndoOffer::offer(const QList<ForceReleaseResult>& results, quint64 selection)
{
    const QList<RestorableLock> locks = restorableLocks(results);
    if (locks.isEmpty())
        return;
    if (std::exchange(m_selection, selection) != selection || selection == 0)
        m_locks.clear();
    m_locks += locks;
    m_restoredCount = 0;
    m_isBatch = results.size() > 1 || m_locks.size() > 1;
    m_check.start(undoCheckInterval);
    Q_EMIT changed();
}

void UndoOffer::take()
{
    if (m_locks.isEmpty() || !m_session.deployment())
        return;
    if (m_locks.size() == 1 && !m_isBatch)
        return Q_EMIT taken(m_locks.constFirst().auditId);
    deletedOnClose(new BatchRestoreDialog(m_session, m_locks, m_window))->open();
}

void UndoOffer::withdraw()
{
    m_locks.clear();
    Q_EMIT changed();
}

} // namespace lockscope
