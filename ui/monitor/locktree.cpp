// SPDX-License-Identifier: GPL-3.0-or-later
#include "monitor/locktree.h"

#include "base/logging.h"
#include "locktable/locktablemodel.h"
#include "locktable/tablefreeze.h"
#include "monitor/locktreepaint.h"
#include "monitor/rowfacts.h"

#include <QApplication>
#include <QHeaderView>
#include <QMouseEvent>

namespace lockscope {

LockTree::LockTree(const LockTreeSources& sources, QWidget* parent)
    : QTreeWidget(parent)
    , m_sources(sources)
    , m_freeze(new TableFreeze(this))
{
    setObjectName(QStringLiteral("lockTree"));
    setAccessibleName(tr("Problems, groups and locks"));
    setHeader(makeTreeHeader(*this, sources.trends));
    setHeaderLabels({ tr("Group or lock"), tr("Status"), tr("Holder"), tr("Token"), tr("TTL"), tr("Timeline") });
    headerItem()->setToolTip(LockTreeItem::Timeline,
        tr("Blue: in use. Gray: worth checking. Amber: a problem. Red: clients were blocked. Hatched: not "
           "observed. Drag across a timeline to select a period."));
    header()->setSectionResizeMode(QHeaderView::Fixed);
    header()->setFixedHeight(fontMetrics().height() + 10);
    setFrameShape(NoFrame);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setAllColumnsShowFocus(true);
    setMouseTracking(true);
    connect(this, &QTreeWidget::itemExpanded, this, &LockTree::noteExpansion);
    connect(this, &QTreeWidget::itemCollapsed, this, &LockTree::noteExpansion);
    // A row that is painted alone would be newer than the status of its group.
    connect(this, &QTreeWidget::itemSelectionChanged, viewport(), qOverload<>(&QWidget::update));
    connect(m_freeze, &TableFreeze::changed, this, [this](bool isStill) { m_isStill = isStill; });
}

void LockTree::refresh()
{
    const LockTreeItem* selected = selectedRow();
    const SharedLock followed = selected ? selected->row.mainLock() : SharedLock();
    const LockCensus all = m_sources.table.census();
    m_outline.update({ m_sources.report, m_sources.trends.groups(), *all.rows, all.now,
        selected ? selected->row.id : QByteArray() });
    const bool isStill = m_isStill && topLevelItemCount() > 0;
    m_isArranging = true;
    showRows(*invisibleRootItem(), m_outline.rows(), isStill);
    int spare = viewport()->height();
    for (const OutlineRow& row : m_outline.rows())
        spare -= LockTreeItem::heightOf(row.kind, fontMetrics());
    const QSet<QByteArray> fitting
        = m_outline.fit(spare / LockTreeItem::heightOf(OutlineRow::Kind::Lock, fontMetrics()));
    for (int i = 0; LockTreeItem* item = topRow(i); ++i) {
        const bool isEmpty = item->row.children.isEmpty();
        item->setChildIndicatorPolicy(
            isEmpty ? QTreeWidgetItem::DontShowIndicatorWhenChildless : QTreeWidgetItem::ShowIndicator);
        const bool hasSelection = currentItem() && currentItem()->parent() == item && item->isExpanded();
        if (!isStill)
            item->setExpanded(m_chosenExpansions.value(item->row.id, hasSelection || fitting.contains(item->row.id)));
        if (item->isExpanded() || item->childCount() > 0)
            showRows(*item, item->row.children, isStill);
    }
    m_isArranging = false;
    // The selected lock may have moved between its group and a problem.
    if (followed && !selectedRow())
        selectLock(*followed);
    viewport()->update();
    header()->viewport()->update();
    Q_EMIT refreshed();
}

void LockTree::showRows(QTreeWidgetItem& parent, const QList<OutlineRow>& rows, bool isStill)
{
    QHash<QByteArray, int> missing; // the ranks, from 1
    for (int i = 0; i < rows.size(); ++i)
        missing.insert(rows.at(i).id, i + 1);
    for (int i = parent.childCount() - 1; i >= 0; --i) {
        auto* item = static_cast<LockTreeItem*>(parent.child(i));
        item->rank = missing.take(item->row.id);
        item->isOutdated = item->rank == 0;
        if (!item->isOutdated) {
            item->row = rows.at(item->rank - 1);
        } else if (!isStill) {
            // Qt would select a neighbor, and the next action would be aimed at another lock.
            if (currentItem() && (currentItem() == item || currentItem()->parent() == item))
                selectionModel()->clear();
            delete item;
        }
    }
    bool isSorted = true;
    for (int i = 0; !isStill && i < rows.size(); ++i) {
        if (missing.contains(rows.at(i).id)) {
            auto* item = new LockTreeItem(m_sources, rows.at(i));
            item->rank = i + 1;
            parent.insertChild(i, item);
        }
        isSorted = isSorted && static_cast<LockTreeItem*>(parent.child(i))->rank == i + 1;
    }
    if (!isSorted)
        parent.sortChildren(0, Qt::AscendingOrder);
}

void LockTree::noteExpansion(QTreeWidgetItem* item)
{
    if (m_isArranging)
        return;
    const OutlineRow& row = static_cast<LockTreeItem*>(item)->row;
    m_chosenExpansions.insert(row.id, item->isExpanded());
    showRows(*item, row.children, false);
}

void LockTree::forget()
{
    clear();
    m_outline = {};
    m_chosenExpansions.clear();
}

void LockTree::setPeriod(const SelectedPeriod& period)
{
    m_sources.period = period;
    viewport()->update();
}

void LockTree::selectLock(const LockRecord& lock)
{
    const auto shows = [&lock](const OutlineRow& row) {
        return row.lock && row.lock->key == lock.key && row.lock->database == lock.database;
    };
    for (int i = 0; LockTreeItem* item = topRow(i); ++i) {
        const QList<OutlineRow>& children = item->row.children;
        const auto child = std::ranges::find_if(children, shows);
        if (child != children.end()) {
            showRows(*item, children, false);
            item->setExpanded(true);
            return setCurrentItem(item->child(int(child - children.begin())), 0,
                QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
        }
        if (shows(item->row))
            return setCurrentItem(item, 0, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    }
    selectionModel()->clear();
}

std::vector<LockId> LockTree::visibleLocks() const
{
    std::vector<LockId> ids;
    for (const QTreeWidgetItem* item = itemAt(0, 0); item && visualItemRect(item).top() < viewport()->height();
         item = itemBelow(item)) {
        if (const LockRecord* lock = static_cast<const LockTreeItem*>(item)->heldLock())
            ids.push_back(lock->id);
    }
    return ids;
}

const Problem* LockTree::withheldProblem() const
{
    QSet<QByteArray> shown;
    for (int i = 0; !isHidden() && topRow(i) && topRow(i)->row.problem; ++i)
        shown.insert(topRow(i)->row.id);
    for (const OutlineRow& row : m_outline.rows()) {
        if (row.problem && urgencyOf(*row.problem) > Urgency::WorthChecking && !shown.contains(row.id))
            return row.problem.get();
    }
    return nullptr;
}

void LockTree::open(const LockTreeItem& item)
{
    if (item.row.kind != OutlineRow::Kind::More)
        sendLockRequest(*this, LockRequest::Action::History, item.subject());
    else if (item.row.problem)
        sendLockRequest(*this, LockRequest::Action::Show, item.subject());
    else
        Q_EMIT groupChosen(QByteArray(item.row.place.second));
}

void LockTree::drawRow(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const
{
    paintTreeRow(*painter, option.rect, *static_cast<const LockTreeItem*>(itemFromIndex(index)));
    if (!std::exchange(m_wasPainted, true))
        qCInfo(logUi) << "first rows painted"; // what the start-up benchmark waits for
}

// Widths depend on the window alone, so that changing values never move a column.
void LockTree::resizeEvent(QResizeEvent* event)
{
    QTreeWidget::resizeEvent(event);
    const int unit = fontMetrics().horizontalAdvance(u'0');
    const int lanes = width() < 95 * unit ? 0 : width() * (width() < 170 * unit ? 21 : 30) / 100;
    const int rest = viewport()->width() - lanes - 13 * unit;
    const auto part = [rest](int from, int until) { return rest * until / 100 - rest * from / 100; };
    const std::array widths { part(0, 33), part(33, 64), part(64, 85), part(85, 100), 13 * unit, lanes };
    setColumnHidden(LockTreeItem::Timeline, lanes == 0);
    for (int column = 0; column < LockTreeItem::ColumnCount; ++column)
        setColumnWidth(column, widths.at(size_t(column)));
}

void LockTree::focusInEvent(QFocusEvent* event)
{
    QTreeWidget::focusInEvent(event);
    if (currentItem() && (event->reason() == Qt::TabFocusReason || event->reason() == Qt::ShortcutFocusReason))
        currentItem()->setSelected(true);
}

void LockTree::leaveEvent(QEvent*) { m_freeze->pointerLeft(); }

const LockTreeItem* LockTree::buttonAt(const QPoint& point) const
{
    const auto* item = static_cast<const LockTreeItem*>(itemAt(point));
    const bool isAction = item && item->isFinding() && !item->isOutdated && columnAt(point.x()) == LockTreeItem::Ttl;
    return isAction || (item && item->row.kind == OutlineRow::Kind::More) ? item : nullptr;
}

SelectedPeriod LockTree::draggedPeriod(int x) const
{
    if (std::abs(x - m_dragFromX.value_or(x)) < QApplication::startDragDistance())
        return {};
    const qint64 ms = treeTimeAt(*this, m_sources.trends, x);
    return { std::min(m_dragFromMs, ms), std::max(m_dragFromMs, ms) };
}

// A button does not select its row: the details would open, and move the button away from under the pointer.
void LockTree::mousePressEvent(QMouseEvent* event)
{
    const QPoint point = event->position().toPoint();
    m_freeze->hold();
    if (event->button() == Qt::LeftButton && columnAt(point.x()) == LockTreeItem::Timeline) {
        m_dragFromX = point.x();
        m_dragFromMs = treeTimeAt(*this, m_sources.trends, point.x());
    } else if (event->button() == Qt::LeftButton && buttonAt(point)) {
        m_pressedButton = indexAt(point);
    } else {
        QTreeWidget::mousePressEvent(event);
    }
}

void LockTree::mouseMoveEvent(QMouseEvent* event)
{
    const QPoint point = event->position().toPoint();
    if (itemAt(point))
        m_freeze->pointerMoved();
    viewport()->setCursor(buttonAt(point) ? Qt::PointingHandCursor : Qt::ArrowCursor);
    if (m_dragFromX)
        setPeriod(draggedPeriod(point.x()));
}

void LockTree::mouseReleaseEvent(QMouseEvent* event)
{
    const QPoint point = event->position().toPoint();
    const SelectedPeriod period = draggedPeriod(point.x());
    const LockTreeItem* button = std::exchange(m_pressedButton, {}) == indexAt(point) ? buttonAt(point) : nullptr;
    if (std::exchange(m_dragFromX, std::nullopt))
        Q_EMIT periodSelected(period);
    else if (!button)
        QTreeWidget::mouseReleaseEvent(event);
    else if (button->isFinding() && button->row.problem && isReleaseMainAction(*button->row.problem))
        sendLockRequest(*this, LockRequest::Action::Release, button->subject());
    else
        open(*button);
}

void LockTree::mouseDoubleClickEvent(QMouseEvent* event)
{
    const QPoint point = event->position().toPoint();
    const auto* item = static_cast<const LockTreeItem*>(itemAt(point));
    if (item && event->button() == Qt::LeftButton && point.x() > indentation()
        && (item->isSelected() || !buttonAt(point)))
        open(*item);
    else if (!buttonAt(point))
        mousePressEvent(event);
}

void LockTree::keyPressEvent(QKeyEvent* event)
{
    m_freeze->keyPressed(event->key());
    if (event->key() == Qt::Key_F10 && event->modifiers() == Qt::ShiftModifier) {
        QContextMenuEvent menu(QContextMenuEvent::Keyboard, {}, {});
        contextMenuEvent(&menu);
    } else if (currentItem() && (event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter)) {
        open(*static_cast<const LockTreeItem*>(currentItem()));
    } else {
        QTreeWidget::keyPressEvent(event);
    }
}

void LockTree::contextMenuEvent(QContextMenuEvent* event)
{
    if (!selectedRow())
        return;
    m_freeze->hold();
    const QPoint below = viewport()->mapToGlobal(visualItemRect(selectedRow()).bottomLeft());
    Q_EMIT menuRequested(event->reason() == QContextMenuEvent::Mouse ? event->globalPos() : below);
}

} // namespace lockscope
