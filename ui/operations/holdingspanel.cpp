// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/holdingspanel.h"

#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "common/clipboard.h"
#include "common/style/icons.h"
#include "common/style/theme.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/listkeys.h"
#include "common/widgets/plaintip.h"
#include "common/widgets/viewsetup.h"
#include "operations/grantpanel.h"

#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QTreeWidget>

#include <algorithm>

namespace lockscope {

namespace {

enum Column { KeyColumn, LeftColumn, FenceColumn, columnCount };
constexpr int holdingIdRole = Qt::UserRole;
constexpr int holdingsKeyLimit = 200;
constexpr std::chrono::milliseconds holdingsTick { 250 };

QString leftText(const HeldLock& lock)
{
    switch (lock.state) {
    case HoldState::Released:
        return HoldingsPanel::tr("released");
    case HoldState::Lost:
        return HoldingsPanel::tr("lost");
    case HoldState::Held:
        break;
    }
    const auto left = std::chrono::duration_cast<Milliseconds>(lock.grant.validUntil - SystemClock::instance().now());
    const QString text = durationText(std::max(left, Milliseconds(0)));
    return lock.renews ? HoldingsPanel::tr("%1, renewed").arg(text) : text;
}

QIcon stateIcon(const HeldLock& lock)
{
    const ThemeColors& colors = currentColors();
    switch (lock.state) {
    case HoldState::Released:
        return tintedListIcon(QStringLiteral("state-gone"), colors.muted);
    case HoldState::Lost:
        return tintedListIcon(QStringLiteral("danger"), colors.danger);
    case HoldState::Held:
        break;
    }
    return lock.error ? tintedListIcon(QStringLiteral("warning"), colors.warning)
                      : tintedListIcon(QStringLiteral("state-held"), colors.positive);
}

} // namespace

HoldingsPanel::HoldingsPanel(HeldLocks* locks, QWidget* parent)
    : QWidget(parent)
    , m_locks(locks)
    , m_list(new QTreeWidget(this))
    , m_empty(new QLabel(tr("You hold no locks. Use Acquire to take one."), this))
    , m_grant(new GrantPanel(locks, this))
    , m_releaseAll(new QPushButton(themedIcon(QStringLiteral("release")), tr("Release &all"), this))
    , m_forget(new QPushButton(tr("Clear inac&tive"), this))
    , m_timer(new QTimer(this))
{
    build();
    connect(m_locks, &HeldLocks::changed, this, &HoldingsPanel::updateLock);
    connect(m_list, &QTreeWidget::currentItemChanged, this, [this](QTreeWidgetItem* item) {
        m_grant->setLock(item ? item->data(KeyColumn, holdingIdRole).toULongLong() : 0);
        updateState();
    });
    connect(m_releaseAll, &QPushButton::clicked, m_locks, &HeldLocks::releaseAll);
    connect(m_forget, &QPushButton::clicked, this, [this] {
        setFocus(); // otherwise the focus moves on to "Release all" when this button is disabled
        m_locks->forgetEnded();
    });
    connect(m_timer, &QTimer::timeout, this, &HoldingsPanel::tick);
    new ListKeys(this, m_list, [this] {
        if (const HeldLock* lock = chosenLock())
            copyBytes(lock->grant.key);
    });
    updateState();
}

void HoldingsPanel::build()
{
    m_list->setColumnCount(columnCount);
    setUpList(m_list, tr("Locks held by you"), { tr("Key"), tr("Valid for"), tr("Fence") });
    m_list->setTextElideMode(Qt::ElideMiddle);
    m_list->header()->setStretchLastSection(false);
    m_list->header()->setSectionResizeMode(KeyColumn, QHeaderView::Stretch);
    m_list->header()->setResizeContentsPrecision(0); // only the visible rows are measured
    m_list->header()->setSectionResizeMode(LeftColumn, QHeaderView::ResizeToContents);
    m_list->header()->setSectionResizeMode(FenceColumn, QHeaderView::ResizeToContents);
    makePlaceholder(m_empty);
    auto* buttons = addParts(new QHBoxLayout, { boxStretch(), m_forget, m_releaseAll });
    auto* locks = addParts(new QVBoxLayout, { { m_empty, 1 }, { m_list, 1 }, buttons });

    // Side by side, because the panel takes its height from the lock list.
    auto* columns = new QHBoxLayout(this);
    columns->addLayout(locks, 1);
    columns->addWidget(m_grant, 1, Qt::AlignTop);
}

void HoldingsPanel::setShowsDetails(bool showsDetails)
{
    m_showsDetails = showsDetails;
    updateState();
}

const HeldLock* HoldingsPanel::chosenLock() const
{
    const QTreeWidgetItem* item = m_list->currentItem();
    return item ? m_locks->find(item->data(KeyColumn, holdingIdRole).toULongLong()) : nullptr;
}

void HoldingsPanel::select(quint64 id)
{
    if (QTreeWidgetItem* item = m_items.value(id))
        m_list->setCurrentItem(item);
}

void HoldingsPanel::updateLock(quint64 id)
{
    QTreeWidgetItem* item = m_items.value(id);
    const HeldLock* lock = m_locks->find(id);
    if (!lock) {
        delete m_items.take(id);
    } else if (item) {
        fill(*item, *lock);
    } else {
        item = new QTreeWidgetItem;
        m_items.insert(id, item);
        item->setData(KeyColumn, holdingIdRole, id);
        fill(*item, *lock);
        m_list->insertTopLevelItem(0, item);
        m_list->setCurrentItem(item);
    }
    updateState();
}

void HoldingsPanel::fill(QTreeWidgetItem& item, const HeldLock& lock) const
{
    const QString key = displayText(lock.grant.key, holdingsKeyLimit);
    item.setText(KeyColumn, key);
    item.setToolTip(KeyColumn, plainTip(key));
    item.setIcon(KeyColumn, stateIcon(lock));
    item.setText(LeftColumn, leftText(lock));
    item.setText(FenceColumn, lock.grant.fence ? QString::number(*lock.grant.fence) : QStringLiteral("–"));
    item.setTextAlignment(FenceColumn, Qt::AlignTrailing | Qt::AlignVCenter);
}

void HoldingsPanel::tick()
{
    const int bottom = m_list->viewport()->height();
    for (QTreeWidgetItem* item = m_list->itemAt(0, 0); item && m_list->visualItemRect(item).top() < bottom;
         item = m_list->itemBelow(item)) {
        if (const HeldLock* lock = m_locks->find(item->data(KeyColumn, holdingIdRole).toULongLong()))
            item->setText(LeftColumn, leftText(*lock));
    }
}

void HoldingsPanel::updateState()
{
    const auto count = qsizetype(m_locks->locks().size());
    const qsizetype held = m_locks->heldCount();
    m_empty->setVisible(count == 0);
    m_list->setVisible(count > 0);
    m_grant->setVisible(m_showsDetails && m_list->currentItem());
    m_releaseAll->setVisible(count > 0);
    m_forget->setVisible(count > 0);
    m_releaseAll->setEnabled(held > 0);
    m_forget->setEnabled(held < count);
    if (held == 0)
        m_timer->stop();
    else if (!m_timer->isActive())
        m_timer->start(holdingsTick);
}

} // namespace lockscope
