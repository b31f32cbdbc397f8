// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/problemlist.h"

#include "common/presentation.h"
#include "locktable/locktablemodel.h"
#include "locktable/tablefreeze.h"

#include <QMouseEvent>
#include <QPainter>
#include <QScopedValueRollback>
#include <QScrollBar>
#include <QStyledItemDelegate>

namespace lockscope {

namespace {

class ProblemLineDelegate final : public QStyledItemDelegate {
public:
    using QStyledItemDelegate::QStyledItemDelegate;

    void paint(QPainter* painter, const QStyleOptionViewItem& option, const QModelIndex& index) const override
    {
        const auto* list = static_cast<const ProblemList*>(parent());
        const ProblemLine& line = *list->line(index.row());
        const ThemeColors& colors = currentColors();
        const QRect rect = option.rect;
        painter->save();
        painter->fillRect(rect, line.isSelected() && !line.isFold() ? colors.infoGround : colors.base);
        painter->fillRect(rect.left(), rect.bottom(), rect.width(), 1, colors.window);
        list->columns().paint(
            *painter, list->labelsOf(line, rect), line.tone(), line.cells().button == ProblemButton::ForceRelease);

        const bool hasFocus = list->hasFocus() && list->currentItem() == &line;
        if (hasFocus && list->window()->testAttribute(Qt::WA_KeyboardFocusChange)) {
            painter->setPen(colors.accent);
            painter->setBrush(Qt::NoBrush);
            painter->drawRect(rect.adjusted(0, 0, -1, -1));
        }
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
    , m_setting { report, trends }
    , m_table(table)
    , m_freeze(new TableFreeze(this))
{
    setObjectName(QStringLiteral("problemList"));
    setAccessibleName(tr("Problems"));
    setItemDelegate(new ProblemLineDelegate(this));
    setFrameShape(NoFrame);
    setVerticalScrollMode(ScrollPerPixel);
    setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
    setMouseTracking(true);
    hide();

    // Scrolling brings other lines into view, and with them other column widths.
    connect(verticalScrollBar(), &QScrollBar::valueChanged, viewport(), qOverload<>(&QWidget::update));
    connect(&Presentation::instance(), &Presentation::changed, this, &ProblemList::forgetCells);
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
    if (rows.size() > problems)
        rows.insert(problems, OutlineRow { .id = "leads" });
    return rows;
}

void ProblemList::refresh()
{
    m_outline.update({ m_setting.report, m_setting.trends.groups(), *m_table.census().rows });
    {
        const QScopedValueRollback arranging(m_isArranging, true);
        if (m_freeze->isStill() || isLockListStill())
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
        addItem(new ProblemLine(m_setting));
    for (int i = 0; i < count(); ++i)
        line(i)->setRow(rows.at(i));
    if (row != currentRow())
        setCurrentRow(row, wasSelected ? QItemSelectionModel::ClearAndSelect : QItemSelectionModel::NoUpdate);
}

void ProblemList::updateLinesInPlace(QList<OutlineRow> rows)
{
    for (int i = 0; i < count(); ++i) {
        const auto same = std::ranges::find(std::as_const(rows), line(i)->row.id, &OutlineRow::id);
        if (same == rows.cend())
            line(i)->markOutdated();
        else
            line(i)->setRow(rows.takeAt(same - rows.cbegin()));
    }

    // A new problem takes the line of one that has ended, unless the user aims at that line.
    for (int i = 0; i < count() && !rows.isEmpty() && rows.constFirst().isProblem(); ++i) {
        if (line(i)->isOutdated && !isRowHidden(i) && i != currentRow() && line(i) != itemAt(m_pointer))
            line(i)->setRow(rows.takeFirst());
    }

    // A further line moves only the locks below, so it can come unless the user aims at those.
    const int room = mostLines() * ProblemLine::heightFor(fontMetrics());
    while (!isLockListStill() && !rows.isEmpty() && rows.constFirst().isProblem() && shownHeight() < room) {
        auto* added = new ProblemLine(m_setting);
        added->setRow(rows.takeFirst());
        addItem(added);
    }
}

void ProblemList::foldLeads()
{
    QList<OutlineRow> leads = m_outline.rows();
    leads.removeIf([](const OutlineRow& row) { return row.isProblem(); });

    const bool isStill = m_freeze->isStill() || isLockListStill();
    bool isBelowFold = false;
    for (int i = 0; i < count(); ++i) {
        if (!isStill || !m_isArranging)
            setRowHidden(i, isBelowFold && !m_areLeadsExpanded && !line(i)->row.isProblem());
        isBelowFold = isBelowFold || line(i)->isFold();
        if (line(i)->isFold())
            line(i)->setFolded(leads);
    }
    keepRoomOfFold(isBelowFold);

    m_columns.reset();
    executeDelayedItemsLayout(); // until then, Qt paints no line at all after one was added or removed
    setVisible(shownHeight() > 0 && !m_showsPast);
    updateGeometry();
    viewport()->update();
}

/// A fold line that has returned will probably do so again, and would move the locks each time.
void ProblemList::keepRoomOfFold(bool hasFold)
{
    constexpr std::chrono::minutes calmTime(2);
    if (hasFold && !m_hasFold)
        m_isFoldBlinking = !m_foldIsRecent.hasExpired();
    else if (m_foldIsRecent.hasExpired() && !isLockListStill())
        m_isFoldBlinking = false;

    m_hasFold = hasFold;
    if (hasFold)
        m_foldIsRecent.setRemainingTime(calmTime);
}

bool ProblemList::isLockListStill() const { return m_isPaused || m_table.isStill(); }

void ProblemList::setCircumstances(const CommandTarget& target, bool canTrace, bool isConfirmed)
{
    const bool hasChanged = target.isTraceRefused != m_setting.target.isTraceRefused || canTrace != m_setting.canTrace
        || isConfirmed != m_setting.isConfirmed;
    m_setting.target = target;
    m_setting.canTrace = canTrace;
    m_setting.isConfirmed = isConfirmed;
    if (hasChanged)
        forgetCells();
}

void ProblemList::forgetCells()
{
    for (int i = 0; i < count(); ++i)
        line(i)->forgetCells();
    m_columns.reset();
    viewport()->update();
}

// Only the lines on screen count, so that the others need no card.
const ProblemColumns& ProblemList::columns() const
{
    if (m_columns)
        return *m_columns;

    QList<const ProblemCells*> shown;
    const int first = std::max(indexAt(QPoint(0, 0)).row(), 0);
    for (int i = first; i < count() && shown.size() <= mostLines(); ++i) {
        if (!isRowHidden(i))
            shown += &line(i)->cells();
    }
    return m_columns.emplace(shown, font(), viewport()->width());
}

QList<ProblemColumns::Label> ProblemList::labelsOf(const ProblemLine& line, const QRect& rect) const
{
    const QString link = m_areLeadsExpanded ? tr("Hide") : tr("Show");
    return columns().labels(line.cells(), rect, line.isFold() ? link : QString());
}

void ProblemList::paintEvent(QPaintEvent* event)
{
    m_columns.reset();
    QListWidget::paintEvent(event);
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
    setVisible(shownHeight() > 0 && !showsPast);
    if (showsPast)
        Q_EMIT refreshed();
}

void ProblemList::forget()
{
    clear();
    m_outline = {};
    m_foldIsRecent = QDeadlineTimer();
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

const Problem* ProblemList::currentProblem(const QByteArray& id) const
{
    const QList<OutlineRow>& rows = m_outline.rows();
    const auto row = std::ranges::find(rows, id, &OutlineRow::id);
    return m_showsPast || row == rows.end() || !row->isProblem() ? nullptr : row->problem.get();
}

int ProblemList::shownHeight() const
{
    int height = m_isFoldBlinking && !m_hasFold ? ProblemLine::heightFor(fontMetrics()) : 0;
    for (int i = 0; i < count(); ++i)
        height += isRowHidden(i) ? 0 : ProblemLine::heightFor(fontMetrics());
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

// The list and the details must not show another lock behind the dialog.
void ProblemList::release(const ProblemLine& line)
{
    const LockSubject subject = line.subject();
    const int chosen = row(&line);

    clearSelection();
    setCurrentRow(chosen, QItemSelectionModel::ClearAndSelect);
    sendLockRequest(*this, LockRequest::Action::Release, subject);
}

void ProblemList::press(const ProblemLine& line, ProblemButton button)
{
    if (button == ProblemButton::ForceRelease)
        release(line);
    else if (button == ProblemButton::TestLock)
        sendLockRequest(*this, LockRequest::Action::Test, line.subject());
    else if (button == ProblemButton::Diagnose)
        Q_EMIT diagnoseRequested();
    else
        open(line);
}

std::optional<ProblemButton> ProblemList::buttonAt(const QPoint& point) const
{
    const auto* at = static_cast<const ProblemLine*>(itemAt(point));
    if (!at || (!at->isFold() && at->cells().button == ProblemButton::None))
        return {};

    const bool isOnButton = at->isFold() || columns().buttonRect(visualItemRect(at)).contains(point);
    return isOnButton ? std::optional(at->cells().button) : std::nullopt;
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
    if (const std::optional<ProblemButton> action = buttonAt(point); action && event->button() == Qt::LeftButton) {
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

    press(*at, pressed->second);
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
