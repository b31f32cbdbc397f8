// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/problemlist.h"

#include "common/presentation.h"
#include "locktable/locktablemodel.h"
#include "locktable/tablefreeze.h"

#include <QMouseEvent>
#include <QPainter>
#include <QScopedValueRollback>
#include <QStyledItemDelegate>

namespace lockscope {

namespace {

class ProblemLineDelegate final : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        painter->save();
        painter->setFont(option.font);
        static_cast<const ProblemList*>(parent())->line(index.row())->paint(*painter, option.rect);
        painter->restore();
    }

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        return { 0, static_cast<const ProblemList*>(parent())->line(index.row())->height(option.fontMetrics) };
    }
};

} // namespace

ProblemList::ProblemList(
    const ProblemReport& report, const LockTableModel& table, const LockTrends& trends, QWidget* parent)
    : QListWidget(parent)
    , m_report(report)
    , m_table(table)
    , m_trends(trends)
    , m_freeze(new TableFreeze(this))
{
    setObjectName(QStringLiteral("problemList"));
    setAccessibleName(tr("Problems and leads"));
    setItemDelegate(new ProblemLineDelegate(this));
    setFrameShape(NoFrame);
    setVerticalScrollMode(ScrollPerPixel);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    setMouseTracking(true);
    hide();

    connect(this, &QListWidget::itemSelectionChanged, this, [this] {
        if (!m_isArranging && selectedLine())
            Q_EMIT lineChosen();
    });
}

/// With the fold line, whose row is empty.
QList<OutlineRow> ProblemList::wantedRows() const
{
    QList<OutlineRow> rows = m_outline.rows();
    const qsizetype problems = std::ranges::count_if(m_outline.rows(), &OutlineRow::isProblem);
    if (rows.size() > problems + 1)
        rows.insert(problems, OutlineRow { .id = "leads" });
    return rows;
}

void ProblemList::refresh()
{
    m_outline.update({ m_report, m_trends.groups(), *m_table.census().rows });
    {
        const QScopedValueRollback arranging(m_isArranging, true);
        if (m_freeze->isStill() || m_table.isStill())
            updateLinesInPlace(wantedRows());
        else
            placeLines(wantedRows());
        foldLeads();
    }
    Q_EMIT refreshed();
}

void ProblemList::placeLines(const QList<OutlineRow>& rows)
{
    const bool wasSelected = currentItem() && currentItem()->isSelected();
    const QByteArray currentId = currentItem() ? line(currentRow())->row.id : QByteArray();
    const auto current = std::ranges::find(rows, currentId, &OutlineRow::id);
    const int row = current == rows.end() ? -1 : int(current - rows.begin());
    // Qt would select a neighbor, which is about other locks.
    if (row != currentRow())
        selectionModel()->clear();

    while (count() > rows.size())
        delete takeItem(count() - 1);
    while (count() < rows.size())
        addItem(new ProblemLine(m_report, m_trends));
    for (int i = 0; i < count(); ++i) {
        line(i)->row = rows.at(i);
        line(i)->isOutdated = false;
    }
    if (row != currentRow())
        setCurrentRow(row, wasSelected ? QItemSelectionModel::ClearAndSelect : QItemSelectionModel::NoUpdate);
}

void ProblemList::updateLinesInPlace(QList<OutlineRow> rows)
{
    for (int i = 0; i < count(); ++i) {
        const auto same = std::ranges::find(std::as_const(rows), line(i)->row.id, &OutlineRow::id);
        line(i)->isOutdated = same == rows.cend();
        if (same != rows.cend())
            line(i)->row = rows.takeAt(same - rows.cbegin());
    }

    // A new problem takes the line of one that has ended, unless the user aims at that line.
    for (int i = 0; i < count() && !rows.isEmpty() && rows.constFirst().isProblem(); ++i) {
        if (line(i)->isOutdated && !isRowHidden(i) && i != currentRow() && line(i) != itemAt(m_pointer)) {
            line(i)->row = rows.takeFirst();
            line(i)->isOutdated = false;
        }
    }

    // A further line moves only the locks below, so it can come unless the user aims at those.
    const int room = mostLines() * ProblemLine::heightFor(fontMetrics());
    while (!m_table.isStill() && !rows.isEmpty() && rows.constFirst().isProblem() && shownHeight() < room) {
        auto* added = new ProblemLine(m_report, m_trends);
        added->row = rows.takeFirst();
        addItem(added);
    }
}

void ProblemList::foldLeads()
{
    QList<OutlineRow> leads = m_outline.rows();
    leads.removeIf([](const OutlineRow& row) { return row.isProblem(); });

    const bool isStill = m_freeze->isStill() || m_table.isStill();
    bool isBelowFold = false;
    for (int i = 0; i < count(); ++i) {
        if (!isStill || !m_isArranging)
            setRowHidden(i, isBelowFold && !m_areLeadsExpanded && !line(i)->row.isProblem());
        isBelowFold = isBelowFold || line(i)->isFold();
        line(i)->folded = line(i)->isFold() ? leads : QList<OutlineRow>();
        line(i)->isExpanded = m_areLeadsExpanded;
    }
    if (!isStill || !m_isArranging)
        wrapLeads();
    executeDelayedItemsLayout(); // until then, Qt paints no line at all after one was added or removed
    setVisible(count() > 0 && !m_showsPast);
    updateGeometry();
    viewport()->update();
}

void ProblemList::wrapLeads()
{
    // The width allows for a scroll bar, because wrapping can make one appear.
    const QRect rect(0, 0, width() - style()->pixelMetric(QStyle::PM_ScrollBarExtent), 0);
    bool hasChanged = false;
    for (int i = 0; i < count(); ++i) {
        const bool isLead = !isRowHidden(i) && !line(i)->isFold() && !line(i)->row.isProblem();
        const int lines = isLead && isVisible() ? line(i)->wantedTextLines(rect) : 1;
        hasChanged = std::exchange(line(i)->textLines, lines) != lines || hasChanged;
    }
    if (hasChanged) {
        scheduleDelayedItemsLayout();
        updateGeometry();
    }
}

void ProblemList::resizeEvent(QResizeEvent* event)
{
    QListWidget::resizeEvent(event);
    if (!m_freeze->isStill() && !m_table.isStill())
        wrapLeads();
}

void ProblemList::setLeadsExpanded(bool isExpanded)
{
    m_areLeadsExpanded = isExpanded;
    foldLeads();
}

void ProblemList::setShowsPast(bool showsPast)
{
    m_showsPast = showsPast;
    if (showsPast)
        clearSelection();
    setVisible(count() > 0 && !showsPast);
    if (showsPast)
        Q_EMIT refreshed();
}

void ProblemList::forget()
{
    clear();
    m_outline = {};
    setLeadsExpanded(false);
}

ProblemLine* ProblemList::selectedLine() const
{
    auto* selected = static_cast<ProblemLine*>(selectedItems().value(0));
    return selected && !selected->isFold() && !selected->isOutdated ? selected : nullptr;
}

QByteArrayList ProblemList::withheldProblems() const
{
    if (m_showsPast)
        return {};

    QSet<QByteArray> shown;
    for (int i = 0; i < count(); ++i)
        shown.insert(isRowHidden(i) ? QByteArray() : line(i)->row.id);
    QByteArrayList withheld;
    for (const OutlineRow& row : m_outline.rows()) {
        if (row.isProblem() && !shown.contains(row.id))
            withheld += row.id;
    }
    return withheld;
}

std::optional<FindingRowText> ProblemList::problemText(const QByteArray& id) const
{
    const QList<OutlineRow>& rows = m_outline.rows();
    const auto row = std::ranges::find(rows, id, &OutlineRow::id);
    if (m_showsPast || row == rows.end() || !row->isProblem())
        return {};
    return findingRowText(*row, m_report, !Presentation::isOn());
}

int ProblemList::shownHeight() const
{
    int height = 0;
    for (int i = 0; i < count(); ++i)
        height += isRowHidden(i) ? 0 : line(i)->height(fontMetrics());
    return height;
}

QSize ProblemList::sizeHint() const
{
    return { 0, std::min(shownHeight(), mostLines() * ProblemLine::heightFor(fontMetrics())) };
}

QSize ProblemList::minimumSizeHint() const { return { 0, ProblemLine::heightFor(fontMetrics()) }; }

void ProblemList::open(const ProblemLine& line)
{
    if (line.isFold())
        setLeadsExpanded(!m_areLeadsExpanded);
    else
        sendLockRequest(*this, LockRequest::Action::History, line.subject());
}

std::optional<LockRequest::Action> ProblemList::buttonAt(const QPoint& point) const
{
    const auto* at = static_cast<const ProblemLine*>(itemAt(point));
    const QList<ProblemLine::Button> buttons = at ? at->buttons(visualItemRect(at)) : QList<ProblemLine::Button>();
    for (const ProblemLine::Button& button : buttons) {
        if (button.rect.contains(point) || at->isFold())
            return button.action;
    }
    return {};
}

void ProblemList::choose(const QByteArray& id)
{
    if (m_showsPast)
        return;

    const QList<OutlineRow> rows = wantedRows();
    clearSelection();
    placeLines(rows);
    foldLeads();
    if (!rows.isEmpty()) {
        const auto chosen = std::ranges::find(rows, id, &OutlineRow::id);
        window()->setAttribute(Qt::WA_KeyboardFocusChange); // or the focus would not be marked
        setFocus(Qt::ShortcutFocusReason);
        clearSelection();
        setCurrentRow(chosen == rows.end() ? 0 : int(chosen - rows.begin()), QItemSelectionModel::ClearAndSelect);
    }
    Q_EMIT refreshed();
}

void ProblemList::leaveEvent(QEvent*)
{
    m_pointer = { -1, -1 };
    m_freeze->pointerLeft();
}

void ProblemList::mousePressEvent(QMouseEvent* event)
{
    const QPoint point = event->position().toPoint();
    m_freeze->hold();
    if (const std::optional<LockRequest::Action> action = buttonAt(point);
        action && event->button() == Qt::LeftButton) {
        m_pressedButton = { static_cast<const ProblemLine*>(itemAt(point))->row.id, *action };
        return;
    }
    clearSelection(); // so that a click on the selected line shows its locks again
    QListWidget::mousePressEvent(event);
}

void ProblemList::mouseMoveEvent(QMouseEvent* event)
{
    m_pointer = event->position().toPoint();
    m_freeze->pointerMoved();
    viewport()->setCursor(buttonAt(m_pointer) ? Qt::PointingHandCursor : Qt::ArrowCursor);
}

void ProblemList::mouseReleaseEvent(QMouseEvent* event)
{
    const QPoint point = event->position().toPoint();
    const auto pressed = std::exchange(m_pressedButton, {});
    const auto* at = static_cast<const ProblemLine*>(itemAt(point));
    if (!pressed)
        return QListWidget::mouseReleaseEvent(event);
    if (!at || at->row.id != pressed->first || buttonAt(point) != pressed->second)
        return;

    if (at->isFold())
        open(*at);
    else
        sendLockRequest(*this, pressed->second, at->subject());
}

void ProblemList::mouseDoubleClickEvent(QMouseEvent* event)
{
    const QPoint point = event->position().toPoint();
    if (const auto* at = static_cast<const ProblemLine*>(itemAt(point));
        at && event->button() == Qt::LeftButton && !buttonAt(point))
        open(*at);
}

void ProblemList::keyPressEvent(QKeyEvent* event)
{
    const ProblemLine* current = line(currentRow());
    const int key = event->key();
    m_freeze->keyPressed(key);
    if (key == Qt::Key_F10 && event->modifiers() == Qt::ShiftModifier) {
        QContextMenuEvent menu(QContextMenuEvent::Keyboard, {}, {});
        contextMenuEvent(&menu);
    } else if (current && (key == Qt::Key_Return || key == Qt::Key_Enter)) {
        open(*current);
    } else if (current && current->isFold() && (key == Qt::Key_Right || key == Qt::Key_Left)) {
        setLeadsExpanded(key == Qt::Key_Right);
    } else {
        QListWidget::keyPressEvent(event);
    }
}

void ProblemList::contextMenuEvent(QContextMenuEvent* event)
{
    if (!selectedLine())
        return;
    m_freeze->hold();
    const QPoint below = viewport()->mapToGlobal(visualItemRect(selectedLine()).bottomLeft());
    Q_EMIT menuRequested(event->reason() == QContextMenuEvent::Mouse ? event->globalPos() : below);
}

} // namespace lockscope
