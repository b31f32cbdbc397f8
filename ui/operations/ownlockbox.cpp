// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/ownlockbox.h"

#include "base/durationtext.h"
#include "common/style/icons.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/plaintip.h"
#include "errors/errortext.h"
#include "operations/durationedit.h"

#include <QCheckBox>
#include <QGridLayout>
#include <QLabel>
#include <QPushButton>

namespace lockscope {

namespace {

constexpr Milliseconds shortestExtension { 1000 };
constexpr Milliseconds masterTimeInterval { 100 };
constexpr int masterIconSize = 14;

QString masterVoteText(const NodeAnswer& node)
{
    switch (node.vote) {
    case NodeVote::Yes:
        return OwnLockBox::tr("held");
    case NodeVote::Taken:
        return OwnLockBox::tr("held by another client");
    case NodeVote::Missing:
        return OwnLockBox::tr("lost the lock");
    case NodeVote::Failed:
        break;
    }
    return node.error ? errorTitle(node.error->kind) : OwnLockBox::tr("no reply");
}

QString masterStateText(const NodeAnswer& node, SteadyTime now)
{
    if (node.validUntil <= now)
        return masterVoteText(node);
    const auto left = std::chrono::duration_cast<Milliseconds>(node.validUntil - now);
    return OwnLockBox::tr("%1, %2 left").arg(masterVoteText(node), durationText(left));
}

} // namespace

OwnLockBox::OwnLockBox(HeldLocks& locks, QWidget* parent)
    : QWidget(parent)
    , m_locks(locks)
    , m_fence(textLabel({}, this))
    , m_masters(new QWidget(this))
    , m_masterGrid(new QGridLayout(m_masters))
    , m_controls(new QWidget(this))
    , m_renew(new QCheckBox(m_controls))
    , m_ttl(new DurationEdit(tr("New TTL"), shortestExtension, shortestExtension, m_controls))
    , m_extend(new QPushButton(themedIcon(QStringLiteral("extend")), tr("&Extend"), m_controls))
    , m_release(new QPushButton(themedIcon(QStringLiteral("release")), tr("&Release"), m_controls))
    , m_releaseAll(new QPushButton(tr("Release &all"), m_controls))
    , m_message(new MessageStrip(this))
{
    build();
    wire();
    showLock();
}

void OwnLockBox::build()
{
    m_masters->setAccessibleName(tr("Masters"));
    m_masterGrid->setContentsMargins(0, 0, 0, 0);
    m_masterGrid->setVerticalSpacing(2);
    m_masterGrid->setColumnStretch(2, 1);

    m_renew->setAccessibleName(tr("Renew automatically"));
    m_extend->setObjectName(QStringLiteral("extendOwnLock"));
    m_extend->setToolTip(tr("Set the lock's TTL to this duration, starting now"));
    m_release->setObjectName(QStringLiteral("releaseOwnLock"));
    m_releaseAll->setObjectName(QStringLiteral("releaseOwnLocks"));
    m_releaseAll->setAccessibleName(tr("Release all of your locks"));

    auto* duration = addParts(new QHBoxLayout, { mutedLabel(tr("New TTL"), m_controls), { m_ttl, 1 } });
    auto* buttons = addParts(new QHBoxLayout, { m_extend, m_release, m_releaseAll, boxStretch() });
    addParts(flushLayout<QVBoxLayout>(m_controls, 6), { m_renew, duration, buttons });
    addParts(flushLayout<QVBoxLayout>(this, 6), { m_fence, m_masters, m_controls, m_message });
}

void OwnLockBox::wire()
{
    // The other locks decide whether "Release all" is offered.
    connect(&m_locks, &HeldLocks::heldChanged, this, &OwnLockBox::showLock);
    connect(&m_locks, &HeldLocks::changed, this, [this](quint64 id) {
        if (id == m_id)
            showLock();
    });
    connect(&m_tick, &QTimer::timeout, this, &OwnLockBox::showMasterTimes);

    connect(m_renew, &QCheckBox::clicked, this, [this](bool renews) { m_locks.setRenews(m_id, renews); });
    connect(m_ttl, &DurationEdit::returnPressed, this, &OwnLockBox::extend);
    connect(m_extend, &QPushButton::clicked, this, &OwnLockBox::extend);
    connect(m_release, &QPushButton::clicked, this, [this] {
        setFocus();
        m_locks.release(m_id);
    });
    connect(m_releaseAll, &QPushButton::clicked, this, [this] {
        setFocus();
        m_locks.releaseAll();
    });
}

void OwnLockBox::extend() { m_locks.extend(m_id, m_ttl->duration()); }

void OwnLockBox::focusTtl() { m_ttl->setFocus(Qt::ShortcutFocusReason); }

void OwnLockBox::setLock(quint64 id)
{
    if (std::exchange(m_id, id) == id)
        return;
    if (const HeldLock* lock = m_locks.find(id))
        m_ttl->setDuration(std::max(lock->grant.ttl, shortestExtension));
    showLock();
}

void OwnLockBox::showLock()
{
    const HeldLock* lock = m_locks.find(m_id);
    const bool isHeld = lock && lock->state == HoldState::Held;
    // Qt moves the focus from a hidden button to the next one, which a repeated key press would then click.
    if (!isHeld && m_controls->isAncestorOf(window()->focusWidget()))
        setFocus();
    m_controls->setVisible(isHeld);
    m_tick.stop();
    if (!lock) {
        m_fence->hide();
        m_masters->hide();
        m_message->clear();
        return;
    }

    m_fence->setVisible(lock->grant.fence.has_value());
    m_fence->setText(tr("Fencing token: %1").arg(lock->grant.fence.value_or(0)));
    m_renew->setText(tr("Renew automaticall&y every %1").arg(durationText(lock->grant.ttl / 3)));
    m_renew->setChecked(lock->renews);
    m_releaseAll->setVisible(m_locks.heldCount() > 1);
    showMasters(*lock);

    if (lock->error)
        m_message->showError(*lock->error);
    else if (lock->state == HoldState::Released)
        m_message->showMessage(Tone::Positive, tr("Released. Other clients can now acquire the lock."));
    else
        m_message->clear();
}

void OwnLockBox::showMasters(const HeldLock& lock)
{
    const QList<NodeAnswer> nodes = lock.state == HoldState::Held ? lock.grant.nodes : QList<NodeAnswer>();
    qDeleteAll(m_masters->findChildren<QLabel*>(QString(), Qt::FindDirectChildrenOnly));
    m_masterStates.clear();
    m_masters->setVisible(!nodes.isEmpty());

    for (int row = 0; row < nodes.size(); ++row) {
        const NodeAnswer& node = nodes.at(row);
        const bool isHeld = node.vote == NodeVote::Yes;
        auto* icon = new QLabel(m_masters);
        icon->setPixmap(tintedPixmap(isHeld ? QStringLiteral("check") : QStringLiteral("warning"),
            currentColors().tone(isHeld ? Tone::Positive : Tone::Warning), masterIconSize, devicePixelRatioF()));

        auto* name = new QLabel(node.node, m_masters);
        auto* state = new QLabel(m_masters);
        name->setTextFormat(Qt::PlainText);
        makeParagraph(state);
        if (node.error)
            state->setToolTip(plainTip(errorMessage(*node.error)));

        m_masterGrid->addWidget(icon, row, 0);
        m_masterGrid->addWidget(name, row, 1);
        m_masterGrid->addWidget(state, row, 2);
        m_masterStates += state;
    }

    if (!nodes.isEmpty()) {
        showMasterTimes();
        m_tick.start(masterTimeInterval);
    }
}

void OwnLockBox::showMasterTimes()
{
    const HeldLock* lock = m_locks.find(m_id);
    for (qsizetype row = 0; lock && row < m_masterStates.size(); ++row)
        m_masterStates.at(row)->setText(masterStateText(lock->grant.nodes.at(row), SystemClock::instance().now()));
}

} // namespace lockscope
