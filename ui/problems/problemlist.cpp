// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/problemlist.h"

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

    [[nodiscard]] QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex&) const override
    {
        return { 0, ProblemLine::heightFor(option.fontMetrics) };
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
    setUniformItemSizes(true);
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
    setVisible(count() > 0 && !m_showsPast);
    updateGeometry();
    viewport()->update();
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

const Problem* ProblemList::withheldProblem() const
{
    QSet<QByteArray> shown;
    for (int i = 0; i < count(); ++i)
        shown.insert(isRowHidden(i) ? QByteArray() : line(i)->row.id);
    for (const OutlineRow& row : m_outline.rows()) {
        if (row.isProblem() && !shown.contains(row.id))
            return row.problem.get();
    }
    return nullptr;
}

QSize ProblemList::sizeHint() const
{
    const int mostLines = m_areLeadsExpanded ? 10 : 5; // further lines scroll
    int lines = 0;
    for (int i = 0; i < count() && lines < mostLines; ++i)
        lines += isRowHidden(i) ? 0 : 1;
    return { 0, lines * ProblemLine::heightFor(fontMetrics()) };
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

void ProblemList::chooseFirst()
{
    window()->setAttribute(Qt::WA_KeyboardFocusChange); // or the focus would not be marked
    setFocus(Qt::ShortcutFocusReason);
    clearSelection();
    setCurrentRow(0, QItemSelectionModel::ClearAndSelect);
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
