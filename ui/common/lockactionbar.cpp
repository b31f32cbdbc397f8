// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/lockactionbar.h"

#include "base/text/bytetext.h"
#include "common/clipboard.h"
#include "common/presentation.h"
#include "common/style/buttonroles.h"
#include "common/style/icons.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/wraplayout.h"

#include <QCoreApplication>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QMenu>
#include <QToolButton>

namespace lockscope {

LockActionBar::LockActionBar(QWidget* parent)
    : QWidget(parent)
    , m_copyMenu(new QMenu(this))
{
    flushLayout<QHBoxLayout>(this, 8);
    setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    m_show = addButton("showLocks", tr("Show"), QStringLiteral("details"));
    m_show->setToolTip(tr("Show in the lock table"));
    m_history = addButton("historyOfLocks", tr("History"), QStringLiteral("history"));
    m_history->setToolTip(tr("Show what happened, with the holders and waiters (F6)"));
    m_release = addButton("releaseLocks", tr("Force-release…"), QStringLiteral("force-release"));
    m_release->setToolTip(tr("Review and force-release (Del)"));
    markDestructive(m_release);
    m_copy = addButton("copyLocks", tr("Copy as"), QStringLiteral("copy"));
    m_copy->setToolTip(tr("Copy as"));
    m_copy->setPopupMode(QToolButton::InstantPopup);
    m_copy->setMenu(m_copyMenu);
    connect(m_show, &QToolButton::clicked, this, [this] {
        request(LockRequest::Action::Show);
        Q_EMIT showRequested();
    });
    connect(m_history, &QToolButton::clicked, this, [this] { request(LockRequest::Action::History); });
    connect(m_release, &QToolButton::clicked, this, [this] { request(LockRequest::Action::Release); });
    connect(m_copyMenu, &QMenu::aboutToShow, this, &LockActionBar::fillCopyMenu);
    takeKeysOf(this);
    setSubject({});
}

QToolButton* LockActionBar::addButton(const char* name, const QString& text, const QString& icon)
{
    auto* button = new QToolButton(this);
    button->setObjectName(QString::fromLatin1(name));
    button->setText(text);
    button->setIcon(themedIcon(icon));
    button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    layout()->addWidget(button);
    return button;
}

void LockActionBar::setSubject(const LockSubject& subject)
{
    m_subject = subject;
    if (m_subject.deployment == 0)
        m_subject.deployment = deploymentTagOf(*this);
    sendLockRequest(*this, LockRequest::Action::NoteSelection, {});

    const qsizetype released
        = subject.mostReleased < 0 ? subject.locks.size() : std::min(subject.locks.size(), subject.mostReleased);
    m_release->setText(released > 1 ? tr("Force-release %1…").arg(released) : tr("Force-release…"));
    m_release->setEnabled(!subject.isEmpty() && subject.mostReleased != 0);
    // Several rows have these buttons, so a screen reader needs the key to tell them apart.
    const QString key = subject.locks.isEmpty() ? QString() : displayText(subject.locks.constFirst().key, 80);
    for (QToolButton* button : { m_show, m_history, m_release, m_copy })
        button->setAccessibleName(key.isEmpty() ? button->text() : QString(button->text() + u' ' + key));
    m_show->setEnabled(!subject.isEmpty());
    m_history->setEnabled(!subject.isEmpty());
    m_copy->setEnabled(!subject.locks.isEmpty() || m_commands);
}

const LockActionBar* LockActionBar::selectedIn(const QWidget& page)
{
    QList<const QObject*> queue { &page };
    for (qsizetype next = 0; next < queue.size(); ++next) {
        const auto* bar = qobject_cast<const LockActionBar*>(queue.at(next));
        if (bar && bar->m_takesShortcuts && !bar->m_subject.locks.isEmpty())
            return bar;
        for (const QObject* child : queue.at(next)->children()) {
            if (const auto* widget = qobject_cast<const QWidget*>(child); widget && !widget->isHidden())
                queue.append(widget);
        }
    }
    return nullptr;
}

bool LockActionBar::event(QEvent* event)
{
    if (event->type() == QEvent::Show || event->type() == QEvent::Hide)
        sendLockRequest(*this, LockRequest::Action::NoteSelection, {});
    return QWidget::event(event);
}

void LockActionBar::setOffersRelease(bool offersRelease) { m_release->setVisible(offersRelease); }

void LockActionBar::reserveRoomForRelease()
{
    QSizePolicy policy = m_release->sizePolicy();
    policy.setRetainSizeWhenHidden(true);
    m_release->setSizePolicy(policy);
}

void LockActionBar::wrapForCard()
{
    delete layout();
    auto* row = new WrapLayout(this, { 6, 6 });
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Preferred);
    for (QToolButton* button : { m_show, m_history, m_release, m_copy }) {
        button->setToolButtonStyle(Qt::ToolButtonTextOnly);
        row->addWidget(button);
    }
}

void LockActionBar::omitCopy() { m_copy->hide(); }

void LockActionBar::offerOnlyRelease()
{
    for (QToolButton* button : { m_show, m_history, m_copy })
        button->hide();
}

void LockActionBar::takeKeysOf(QWidget* widget) { widget->installEventFilter(this); }

void LockActionBar::request(LockRequest::Action action)
{
    if (!m_subject.isEmpty())
        sendLockRequest(*this, action, m_subject);
}

bool LockActionBar::eventFilter(QObject* watched, QEvent* event)
{
    if (event->type() != QEvent::ShortcutOverride && event->type() != QEvent::KeyPress)
        return QWidget::eventFilter(watched, event);
    const auto* key = static_cast<QKeyEvent*>(event);
    const bool isRelease = key->matches(QKeySequence::Delete);
    if (!isRelease && (key->key() != Qt::Key_F6 || m_subject.isEmpty()))
        return false;
    // Del is taken even without a subject: the window's shortcut would aim at the table's selection.
    if (event->type() == QEvent::KeyPress && (!isRelease || m_release->isEnabled()))
        request(isRelease ? LockRequest::Action::Release : LockRequest::Action::History);
    event->accept();
    return true;
}

void LockActionBar::fillCopyMenu()
{
    m_copyMenu->clear();
    QStringList keys;
    for (const LockSubject::Lock& lock : std::as_const(m_subject.locks))
        keys += displayText(lock.key);
    QList<Command> entries { { tr("Keys"), keys.join(u'\n') } };
    if (m_commands && !Presentation::isOn()) // commands name the server
        entries += m_commands();
    for (const Command& entry : std::as_const(entries)) {
        if (!entry.second.isEmpty())
            m_copyMenu->addAction(entry.first, this, [text = entry.second] { copyText(text); });
    }
}

} // namespace lockscope
