// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/undooffer.h"

#include "base/bytetext.h"
#include "common/messagestrip.h"
#include "common/presentation.h"
#include "common/sentacts.h"
#include "common/session.h"

#include <QPushButton>

namespace lockscope {

namespace {

constexpr int maximumUndoKey = 80;

} // namespace

UndoOffer::UndoOffer(MessageStrip& strip, const Session& session, QWidget* window, QObject* parent)
    : QObject(parent)
    , m_strip(strip)
    , m_session(session)
    , m_window(window)
{
    m_strip.setObjectName(QStringLiteral("undoOffer"));
    m_strip.setClosable(true);
    connect(m_strip.addButton(tr("&Restore…")), &QPushButton::clicked, this, &UndoOffer::take);
    connect(&m_strip, &MessageStrip::closed, this, &UndoOffer::withdraw);
    connect(&session, &Session::deploymentChanged, this, &UndoOffer::withdraw);
    connect(&Presentation::instance(), &Presentation::changed, this, &UndoOffer::withdraw);
    connect(&session.sentActs(), &SentActs::restored, this, [this](qint64 auditId) {
        if (m_locks.removeIf([auditId](const RestorableLock& lock) { return lock.auditId == auditId; }) > 0)
            show();
    });
}

void UndoOffer::offer(const QList<ForceReleaseResult>& results, quint64 selection)
{
    QList<RestorableLock> locks;
    for (const ForceReleaseResult& result : results) {
        if (result.canRestore)
            locks.append({ result.auditId, result.target.key });
    }
    if (locks.isEmpty())
        return;
    if (std::exchange(m_selection, selection) != selection || selection == 0)
        m_locks.clear();
    m_locks += locks;
    show();
}

void UndoOffer::take()
{
    if (m_locks.isEmpty() || !m_session.deployment())
        return;
    if (m_locks.size() == 1)
        return Q_EMIT taken(m_locks.constFirst().auditId);
    auto* dialog = new BatchRestoreDialog(m_session, m_locks, m_window);
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->open();
}

void UndoOffer::withdraw()
{
    m_locks.clear();
    show();
}

void UndoOffer::show()
{
    if (m_locks.isEmpty())
        return m_strip.clear();
    const QString what = m_locks.size() == 1 ? displayText(m_locks.constFirst().key, maximumUndoKey)
                                             : tr("%Ln locks", nullptr, int(m_locks.size()));
    m_strip.showMessage(Tone::Info, tr("Force-released: %1.").arg(what),
        tr("A lock can be restored until it is acquired again or its TTL elapses."));
}

} // namespace lockscope
