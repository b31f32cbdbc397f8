// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertdetails.h"

#include "base/config/typedbytes.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "common/lockactionbar.h"
#include "common/locktext.h"
#include "common/presentation.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/plaintip.h"

#include <QLabel>
#include <QListWidget>
#include <QPushButton>

namespace lockscope {

namespace {

constexpr int longestNoticedKey = 80;

QString silenceText(const Notice& notice)
{
    return notice.silenced ? AlertDetails::tr("Silenced until %1 (reason: %2)")
                                 .arg(wallTimeText(notice.silenced->untilMs), notice.silenced->reason)
                           : QString();
}

QString lockLine(const NoticedLock& lock)
{
    QStringList facts { displayText(lock.key, longestNoticedKey) };
    if (!lock.holder.isEmpty() && !isFingerprint(lock.holder.toUtf8())) // the table has the token itself
        facts += lock.holder;
    if (lock.heldMs > 0)
        facts += AlertDetails::tr("held %1").arg(heldText(Milliseconds(lock.heldMs), lock.heldBound));
    if (lock.waiters > 0)
        facts += boundsInWords(
            (lock.isWaiterCountExact ? u"" : u"≥ ") + AlertDetails::tr("%Ln waiting", nullptr, lock.waiters));
    return facts.join(QStringLiteral(" · "));
}

} // namespace

NoticeLook noticeLook(const Notice& notice)
{
    if (notice.state == NoticeState::CannotTell)
        return { AlertDetails::tr("unknown"), QStringLiteral("help"), Tone::Warning };
    if (notice.state == NoticeState::Resolved)
        return { AlertDetails::tr("resolved"), QStringLiteral("check"), Tone::Neutral };
    if (notice.silenced)
        return { AlertDetails::tr("silenced"), QStringLiteral("pause"), Tone::Neutral };
    if (notice.state == NoticeState::Pending)
        return { AlertDetails::tr("pending"), QStringLiteral("state-due"), Tone::Neutral };
    if (notice.severity == AlertSeverity::Critical)
        return { AlertDetails::tr("critical"), QStringLiteral("danger"), Tone::Danger };
    return notice.severity == AlertSeverity::Warning
        ? NoticeLook { AlertDetails::tr("warning"), QStringLiteral("warning"), Tone::Warning }
        : NoticeLook { AlertDetails::tr("info"), QStringLiteral("info"), Tone::Info };
}

AlertDetails::AlertDetails(QWidget* parent)
    : QWidget(parent)
    , m_cause(textLabel({}, this))
    , m_evidence(textLabel({}, this))
    , m_locks(new QListWidget(this))
    , m_actions(new LockActionBar(this))
    , m_silence(new QPushButton(tr("&Silence this…"), this))
{
    makeBold(m_cause);
    m_locks->setObjectName(QStringLiteral("noticedLocks"));
    m_locks->setAccessibleName(tr("Locks"));
    m_locks->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_locks->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    m_silence->setObjectName(QStringLiteral("silenceNotice"));
    auto* top = addParts(new QHBoxLayout, { { m_cause, 1 }, { m_silence, 0, Qt::AlignTop } });
    addParts(paddedLayout<QVBoxLayout>(this, { 0, 8, 0, 0 }), { top, m_evidence, m_locks });
    m_actions->setCommands([this] {
        return QList<LockActionBar::Command> { { tr("Command to inspect"), m_notice.look },
            { tr("Command to diagnose"), m_notice.diagnose }, { tr("Command to trace"), m_notice.trace },
            { tr("Command to fix"), m_notice.mend } };
    });
    m_actions->takeKeysOf(m_locks);
    connect(m_silence, &QPushButton::clicked, this, [this] { Q_EMIT silenceWanted(m_notice.id); });
    connect(m_locks, &QListWidget::itemSelectionChanged, this, &AlertDetails::selectRow);
    connect(m_locks, &QListWidget::itemActivated, this, [this] { m_actions->request(LockRequest::Action::Show); });
}

LockSubject AlertDetails::latestSubject() const
{
    LockSubject named;
    if (m_selected) {
        named.locks = { *m_selected };
    } else if (m_scope) {
        if (m_scope->mostReleased != 0)
            return *m_scope;
        named = *m_scope;
    } else {
        for (const NoticedLock& lock : m_notice.locks)
            named.locks.append({ lock.key, lock.database });
    }
    named.mostReleased = 0; // unless the alert has a hold that continues
    if (m_notice.state == NoticeState::Resolved)
        return named;

    QSet<std::pair<qint32, QByteArray>> keys;
    for (const LockSubject::Lock& lock : std::as_const(named.locks))
        keys.insert({ lock.database, lock.key });
    QList<SharedLock> holds = m_notice.held;
    if (m_selected || m_scope)
        holds.removeIf([&keys](const SharedLock& hold) { return !keys.contains({ hold->database, hold->key }); });
    if (holds.isEmpty())
        return named;

    LockSubject subject = selectionOf(*this, holds);
    subject.mostReleased = m_notice.isDeadlock ? 1 : -1;
    return subject;
}

void AlertDetails::selectRow()
{
    const int row = m_locks->selectedItems().isEmpty() ? -1 : m_locks->row(m_locks->selectedItems().constFirst());
    m_selected.reset();
    if (row >= 0 && row < m_notice.locks.size())
        m_selected = { m_notice.locks.at(row).key, m_notice.locks.at(row).database };
    m_actions->setSubject(latestSubject());
}

void AlertDetails::clearSelection()
{
    m_locks->clearSelection();
    m_selected.reset();
    m_actions->setSubject({});
}

void AlertDetails::showNotice(const Notice& notice, const std::optional<LockSubject>& scope)
{
    if (m_notice.id != notice.id)
        clearSelection();
    m_notice = notice;
    m_scope = scope;
    m_actions->setSubject(withSelectedHolds(latestSubject(), m_actions->subject()));

    const QSignalBlocker quiet(m_locks);
    m_cause->setText(notice.cause);
    // The window has a button instead of the command that this advice is about.
    QStringList evidence { QString(notice.evidence).remove(notice.commandAdvice), silenceText(notice) };
    evidence.removeAll(QString());
    m_evidence->setText(evidence.join(QLatin1Char('\n')));
    while (m_locks->count() > notice.locks.size())
        delete m_locks->takeItem(m_locks->count() - 1);
    while (m_locks->count() < notice.locks.size())
        m_locks->addItem(QString());
    for (int row = 0; row < notice.locks.size(); ++row) {
        m_locks->item(row)->setText(lockLine(notice.locks[row]));
        m_locks->item(row)->setToolTip(plainTip(notice.locks[row].evidence));
        // An alert reorders its locks, and the selection stays with its key.
        m_locks->item(row)->setSelected(m_selected && m_selected->key == notice.locks[row].key
            && m_selected->database == notice.locks[row].database);
    }
    m_locks->setVisible(!notice.locks.isEmpty());
    if (m_locks->count() > 0)
        m_locks->setFixedHeight(m_locks->count() * m_locks->sizeHintForRow(0) + 2 * m_locks->frameWidth());
    m_silence->setVisible(
        !Presentation::isOn() && notice.state != NoticeState::Resolved && notice.rule != QLatin1StringView("blind"));
}

} // namespace lockscope
