// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/locktableview.h"

#include "base/async/singleshot.h"
#include "base/logging.h"
#include "common/clipboard.h"
#include "common/style/motion.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/shortening.h"
#include "locks/verdict.h"
#include "locktable/countdowndelegate.h"
#include "locktable/evenrowheader.h"
#include "locktable/familydelegate.h"
#include "locktable/frameclock.h"
#include "locktable/locktablelayout.h"
#include "locktable/locktablemodel.h"
#include "locktable/pointerguard.h"
#include "locktable/ratestrip.h"
#include "locktable/recentchangepaint.h"
#include "locktable/scrollanchor.h"
#include "locktable/selectedholds.h"
#include "locktable/statedelegate.h"
#include "locktable/tablefreeze.h"
#include "locktable/tablescrollbar.h"
#include "locktable/widerowpaint.h"

#include <QContextMenuEvent>
#include <QHeaderView>
#include <QPainter>
#include <QPointer>
#include <QScopedValueRollback>
#include <QScrollBar>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int selectionLimit = SelectedHolds::mostLocks;
constexpr auto visibleLocksInterval = 250ms;
constexpr auto cueInterval = 50ms;
constexpr auto stillCueFrame = 250ms; // where motion is reduced: only their ends matter
/// With more, smooth fading directs no attention, and repaints most of the table for each frame.
constexpr int mostSmoothCues = 4;

} // namespace

class LockTableView::Private {
public:
    Private(LockTableView* view, LockTableModel* model);

    void setUpView();
    void connectModel();
    bool activate(int row); ///< whether there is something
    bool toggleGroup(int row); ///< whether the row is a group
    bool moveInGroups(int key); ///< whether the key is one for groups
    void takeUserChoice();
    void listRest(int row, bool movesOn);
    void followGrouping();
    void paintWideRows(const QRegion& exposed);
    void setRowHeight();
    void tick();
    void structureAboutToChange();
    void splitWholeSelection();
    void structureChanged();
    void keepScrolled();
    void keepRoomOfBriefRows();
    void deselectAcquiredMatches();
    void keepCurrentInSelection();
    void currentMayHaveChanged();
    void selectionMayHaveChanged();
    void paintEmptyText();
    [[nodiscard]] std::pair<int, int> visibleRows() const; // empty: second < first
    [[nodiscard]] int firstColumn() const;
    [[nodiscard]] int pinnedCount() const { return int(model->rows().pinned().count()); }
    [[nodiscard]] bool hasOtherRows() const { return model->rowCount() > pinnedCount(); } // than pinned ones
    /// A range of selected rows lies between the pinned rows and the brief ones.
    [[nodiscard]] int lastRangeRow() const { return int(model->rows().firstBriefRow()) - 1; }
    [[nodiscard]] bool hasRangeRows() const { return lastRangeRow() >= pinnedCount(); }
    [[nodiscard]] bool isBrief(int row) const { return model->rows().briefAt(row) != nullptr; }
    [[nodiscard]] bool isSkippedByRanges(int row) const { return model->rows().pinned().contains(row) || isBrief(row); }
    [[nodiscard]] QModelIndex nextCursor(CursorAction action, Qt::KeyboardModifiers modifiers) const;
    [[nodiscard]] Milliseconds cueFrameTime() const
    {
        return isMotionReduced() || movingCues > mostSmoothCues ? stillCueFrame : cueInterval;
    }

    LockTableView* q;
    LockTableModel* model;
    FrameClock* clock;
    PointerGuard* guard = nullptr;
    std::unique_ptr<SelectedHolds> holds;
    std::unique_ptr<RateStrip> rates;
    LockTableLayout* layout = nullptr;
    QTimer visibleTimer;
    QString emptyTitle;
    bool rowsPainted = false;
    QString emptyDetail;
    ScrollAnchor anchor;
    LockId current;
    int lastCurrentRow = -1; // where the keyboard goes on when the current lock is gone
    int selectionCount = 0;
    int movingCues = 0; // in the visible rows, at the last frame
    bool isChanging = false;
    bool isPaused = false;
    bool isLinkPressed = false; // that press began no range
};

LockTableView::Private::Private(LockTableView* view, LockTableModel* model_)
    : q(view)
    , model(model_)
    , clock(new FrameClock(view))

{
}

void LockTableView::Private::setUpView()
{
    auto* bar = new TableScrollBar(q);
    q->setVerticalScrollBar(bar);
    q->setVerticalScrollBarPolicy(Qt::ScrollBarAlwaysOn); // blank while idle; appearing would shift the columns
    // QAbstractItemView connects this slot only to its original scroll bar.
    connect(bar, &QScrollBar::valueChanged, q, &LockTableView::verticalScrollbarValueChanged);
    connect(bar, &QScrollBar::rangeChanged, q, [this] { keepRoomOfBriefRows(); });
    q->setVerticalHeader(new EvenRowHeader(q));
    {
        const QScopedValueRollback changing(isChanging, true); // there is no selection to remember yet
        q->setModel(model);
    }
    holds = std::make_unique<SelectedHolds>(*model, *q->selectionModel());
    guard = new PointerGuard(*q, *model); // last, so that it sees the events that the picker consumes
    q->setAccessibleName(tr("Locks"));
    q->setItemDelegate(new LockCellDelegate(q));
    q->setItemDelegateForColumn(int(LockColumn::State), new StateDelegate(q));
    q->setItemDelegateForColumn(int(LockColumn::Family), new FamilyDelegate(q));
    q->setItemDelegateForColumn(int(LockColumn::Remaining), new CountdownDelegate(q));
    markShortenedColumns(
        q, { int(LockColumn::Key), int(LockColumn::Owner), int(LockColumn::Token), int(LockColumn::Node) });
    q->setSelectionBehavior(QAbstractItemView::SelectRows);
    q->setSelectionMode(QAbstractItemView::ExtendedSelection);
    q->setEditTriggers(QAbstractItemView::NoEditTriggers);
    q->setVerticalScrollMode(QAbstractItemView::ScrollPerPixel);
    q->setHorizontalScrollMode(QAbstractItemView::ScrollPerPixel);
    q->setShowGrid(false);
    q->setMouseTracking(true);
    q->setWordWrap(false);
    q->setTabKeyNavigation(false);
    q->setCornerButtonEnabled(false);
    setRowHeight();
    layout = new LockTableLayout(q);
    q->setSortingEnabled(true);
    rates = std::make_unique<RateStrip>(*q, *model);
    connect(q->horizontalHeader(), &QHeaderView::sectionResized, q, [this] { rates->placeTitle(); });
    if (model->grouping() != ListGrouping::None)
        followGrouping();
}

void LockTableView::Private::followGrouping()
{
    layout->setGrouping(model->grouping(), rates->wantedWidth());
    rates->placeTitle();
}

void LockTableView::Private::connectModel()
{
    connect(model, &LockTableModel::structureAboutToChange, q, [this] { structureAboutToChange(); });
    connect(model, &LockTableModel::structureChanged, q, [this] { structureChanged(); });
    connect(model, &QAbstractItemModel::modelAboutToBeReset, q, [this] { isChanging = true; });
    connect(model, &QAbstractItemModel::modelReset, q, [this] { structureChanged(); });
    connect(clock, &FrameClock::ticked, q, [this] { tick(); });
    // What has changed may have to be marked: the next frame comes soon, and then finds out what is needed.
    const auto frameSoon = [this] { clock->setPeriod(cueFrameTime()); };
    connect(model, &QAbstractItemModel::dataChanged, q, frameSoon);
    connect(model, &LockTableModel::structureChanged, q, frameSoon);
    model->setKeptVisible([view = QPointer(q)] { return view ? view->selectedHolds().lockRows() : QList<LockId>(); });
    model->setSelectedGroups(
        [view = QPointer(q)] { return view ? view->selectedHolds().groupRows() : QSet<ListGroup>(); });
    connect(model, &LockTableModel::groupingChanged, q, [this] { followGrouping(); });
    connect(model, &QAbstractItemModel::dataChanged, q, [this] { q->viewport()->update(rates->rect()); });
    connect(q, &QAbstractItemView::doubleClicked, q, [this](const QModelIndex& index) {
        if (!toggleGroup(index.row()))
            activate(index.row());
    });
    setUpSingleShot(visibleTimer, visibleLocksInterval, q, &LockTableView::visibleLocksChanged);
}

bool LockTableView::Private::activate(int row)
{
    if (const LockRecord* lock = model->recordAt(row))
        Q_EMIT q->lockActivated(lock->id);
    else if (model->rows().extraAt(row))
        Q_EMIT q->matchActivated(row);
    else if (model->rows().groupAt(row))
        Q_EMIT q->groupActivated();
    else if (model->rows().restAt(row))
        listRest(row, true);
    else
        return false;
    return true;
}

bool LockTableView::Private::toggleGroup(int row)
{
    const ListSection* section = model->rows().groupAt(row);
    if (!section || section->isPlain)
        return false;
    model->setExpanded(section->group, !section->isExpanded);
    takeUserChoice(); // selected locks may have lost their rows
    return true;
}

/// With `movesOn`, the keyboard goes on with the lock that takes the place of the row.
void LockTableView::Private::listRest(int row, bool movesOn)
{
    const ListGroup group = model->rows().restAt(row)->group;
    const qsizetype offset = row - model->rows().restAt(row)->row;
    model->listAll(group);
    if (const ListSection* section = model->rows().sections().sectionOf(group); section && movesOn)
        q->setCurrentIndex(model->index(int(std::min(section->row + offset, section->endRow() - 1)), firstColumn()));
}

bool LockTableView::Private::moveInGroups(int key)
{
    const bool opens = key == Qt::Key_Right || key == Qt::Key_Plus;
    const int row = q->currentIndex().row();
    const ListSection* section = model->rows().sections().sectionAt(row);
    if (!section || (!opens && key != Qt::Key_Left && key != Qt::Key_Minus))
        return false;

    if (opens && model->rows().restAt(row))
        listRest(row, true);
    else if (section->row == row && section->isExpanded != opens)
        toggleGroup(row);
    else if (!opens)
        q->setCurrentIndex(model->index(int(section->row), firstColumn()));
    return true;
}

void LockTableView::Private::takeUserChoice()
{
    // One large group can be selected to read its details.
    if (!holds->takeUserChoice() && holds->rows().size() > 1)
        Q_EMIT q->selectionRefused(selectionLimit);
    Q_EMIT q->selectedLocksChanged();
}

void LockTableView::Private::paintWideRows(const QRegion& exposed)
{
    const ListSections& sections = model->rows().sections();
    const bool paintsRates = exposed.intersects(rates->rect());
    if (!paintsRates && !sections.isGrouped() && model->rowCount() <= sections.rowCount())
        return;

    QPainter painter(q->viewport());
    const auto [first, last] = visibleRows();
    for (int row = first; row <= last; ++row) {
        const QRect rect(0, q->rowViewportPosition(row), q->viewport()->width(), q->rowHeight(row));
        const bool hasWideParts = sections.isGrouped() || paintsRates || !model->recordAt(row);
        if (!hasWideParts || !exposed.intersects(rect))
            continue;

        const bool isSelected = q->selectionModel()->isSelected(model->index(row, firstColumn()));
        const auto cellOf = [this, row](LockColumn column) { return q->visualRect(model->index(row, int(column))); };
        paintWideRow(painter, { rect, cellOf, exposed, isSelected }, *model, row);
        if (paintsRates)
            rates->paintRow(painter, row, isSelected);
    }
}

void LockTableView::Private::setRowHeight()
{
    const int height = rowHeightFor(q->fontMetrics());
    q->verticalHeader()->setMinimumSectionSize(height);
    q->verticalHeader()->setDefaultSectionSize(height);
}

std::pair<int, int> LockTableView::Private::visibleRows() const
{
    const int first = q->rowAt(0);
    const int last = q->rowAt(q->viewport()->height() - 1);
    return { std::max(0, first), last < 0 ? model->rowCount() - 1 : last };
}

int LockTableView::Private::firstColumn() const
{
    const QHeaderView* header = q->horizontalHeader();
    for (int visual = 0; visual < header->count(); ++visual) {
        if (!header->isSectionHidden(header->logicalIndex(visual)))
            return header->logicalIndex(visual);
    }
    return 0;
}

// Only the columns that time moves are painted, and only as often as something visible in them steps.
void LockTableView::Private::tick()
{
    const auto [first, last] = visibleRows();
    if (last < first)
        return;
    const int track = q->columnWidth(int(LockColumn::Remaining)) - 2 * LockCellDelegate::margin
        - CountdownDelegate::labelWidth(q->fontMetrics());
    Milliseconds period = 1s;
    const SteadyTime now = model->now();
    movingCues = 0;
    for (int row = first; row <= last && !isBrief(row); ++row) {
        if (const LockRecord* lock = model->recordAt(row))
            period = std::min(period, nextCountdownStep(*lock, track, now));
        const LockEnding* ending = model->ending(row);
        if (row < pinnedCount() || (!ending && !isCueMoving(model->cue(row))))
            continue;
        ++movingCues;
        q->viewport()->update(0, q->rowViewportPosition(row), q->viewport()->width(), q->rowHeight(row));
    }
    if (movingCues > 0)
        period = movingCues > mostSmoothCues ? cueFrameTime() : std::min(period, cueFrameTime());
    clock->setPeriod(period);

    // Brief rows are a snapshot, so time does not change them.
    const int lastMoving = std::min(last, lastRangeRow());
    if (lastMoving < first)
        return;
    const int bottom = q->rowViewportPosition(lastMoving) + q->rowHeight(lastMoving);
    for (const LockColumn column : { LockColumn::Remaining, LockColumn::Held }) {
        if (!q->isColumnHidden(int(column)))
            q->viewport()->update(q->columnViewportPosition(int(column)), 0, q->columnWidth(int(column)), bottom);
    }
}

void LockTableView::Private::structureAboutToChange()
{
    isChanging = true;
    anchor = {};
    splitWholeSelection();
    lastCurrentRow = q->currentIndex().isValid() ? q->currentIndex().row() : lastCurrentRow;
    if (q->verticalScrollBar()->value() == 0)
        return;
    const auto [first, last] = visibleRows();
    anchor.remember(*model, first, last);
}

// QItemSelectionModel takes one range over all of a large table for "everything", and selects whatever has come into
// the table by the end of a layout change. Two ranges it follows row by row.
void LockTableView::Private::splitWholeSelection()
{
    const QItemSelection selection = q->selectionModel()->selection();
    if (selection.size() != 1 || selection.front().height() < 2)
        return;
    const QItemSelectionRange& all = selection.front();
    QItemSelection halves(all.topLeft(), all.model()->index(all.top(), all.right()));
    halves.append(QItemSelectionRange(all.model()->index(all.top() + 1, all.left()), all.bottomRight()));
    q->selectionModel()->select(halves, QItemSelectionModel::ClearAndSelect);
}

void LockTableView::Private::structureChanged()
{
    isChanging = false;
    keepScrolled();
    holds->followRows();
    deselectAcquiredMatches();
    keepCurrentInSelection();
    selectionMayHaveChanged();
    currentMayHaveChanged();
    if (!visibleTimer.isActive())
        visibleTimer.start();
    // Qt lays the rows out later. Until then, a tick would paint two columns of the new order into the old rows.
    q->viewport()->update();
}

void LockTableView::Private::keepScrolled()
{
    const int move = anchor.takeShift(*model);
    if (move == 0)
        return;
    q->executeDelayedItemsLayout();
    QScrollBar* bar = q->verticalScrollBar();
    // Every row is repainted anyway, so moving the pixels would be wasted.
    q->viewport()->setUpdatesEnabled(false);
    bar->setValue(bar->value() + move * q->verticalHeader()->defaultSectionSize());
    q->viewport()->setUpdatesEnabled(true);
}

/// If the list is scrolled to its end, a snapshot with fewer brief rows would shift all rows down.
void LockTableView::Private::keepRoomOfBriefRows()
{
    QScrollBar* bar = q->verticalScrollBar();
    const ListRows& rows = model->rows();
    if (bar->value() <= bar->maximum() || rows.brief().peakCount() == 0)
        return;

    const qsizetype rowHeight = q->verticalHeader()->defaultSectionSize();
    const qsizetype atPeak = (rows.firstBriefRow() + rows.brief().peakCount()) * rowHeight - q->viewport()->height();
    const qsizetype atLastRow = (rows.count() - 1) * rowHeight;
    bar->setMaximum(std::max(bar->maximum(), int(std::min({ qsizetype(bar->value()), atPeak, atLastRow }))));
}

/// A search result keeps its row when its key is acquired. The user has not chosen that hold, so the row must not look
/// as if an action would take it.
void LockTableView::Private::deselectAcquiredMatches()
{
    const QScopedValueRollback changing(isChanging, true);
    for (auto row = int(model->rows().sections().rowCount()); row <= lastRangeRow(); ++row) {
        const LockRecord* lock = model->recordAt(row);
        const QModelIndex index = model->index(row, 0);
        if (!lock || holds->hasLockRow(lock->id) || !q->selectionModel()->selection().contains(index))
            continue;
        q->selectionModel()->select(index, QItemSelectionModel::Deselect | QItemSelectionModel::Rows);
        // Commits the change, which the next Shift+click would otherwise undo.
        q->selectionModel()->select(QItemSelection(), QItemSelectionModel::Select);
    }
}

/// The details follow the current row. If that row is gone, they must show a lock that is still selected.
void LockTableView::Private::keepCurrentInSelection()
{
    if (q->currentIndex().isValid() || !q->selectionModel()->hasSelection())
        return;

    const QList<int> rows = holds->rows();
    const auto first = std::ranges::find_if(rows, [this](int row) { return model->recordAt(row) != nullptr; });
    if (first == rows.cend())
        return;

    const QScopedValueRollback changing(isChanging, true);
    q->setAutoScroll(false);
    q->selectionModel()->setCurrentIndex(model->index(*first, firstColumn()), QItemSelectionModel::NoUpdate);
    q->setAutoScroll(true);
}

void LockTableView::Private::currentMayHaveChanged()
{
    const LockId now = q->currentLock();
    if (isChanging || now == current)
        return;
    current = now;
    Q_EMIT q->currentLockChanged(now);
}

void LockTableView::Private::selectionMayHaveChanged()
{
    if (isChanging)
        return;
    int count = 0;
    const QItemSelection selection = q->selectionModel()->selection();
    for (const QItemSelectionRange& range : selection)
        count += range.height();
    if (count == selectionCount)
        return;
    selectionCount = count;
    Q_EMIT q->selectionCountChanged(count);
}

void LockTableView::Private::paintEmptyText()
{
    QPainter painter(q->viewport());
    const QRect area = q->viewport()->rect().adjusted(24, 24 + q->verticalHeader()->length(), -24, -24);
    QFont titleFont = q->font();
    titleFont.setPointSizeF(titleFont.pointSizeF() * 1.35);
    titleFont.setWeight(QFont::DemiBold);
    const int flags = Qt::AlignHCenter | Qt::AlignTop | Qt::TextWordWrap;
    const QRect title = QFontMetrics(titleFont).boundingRect(area, flags, emptyTitle);
    const QRect detail = q->fontMetrics().boundingRect(area, flags, emptyDetail);
    const int spare = area.height() - title.height() - detail.height() - 8;
    const int top
        = area.top() + (spare >= 0 ? spare * 2 / 5 : std::max(spare / 2, -24)); // a low table uses its margins
    painter.setPen(q->palette().color(QPalette::Text));
    painter.setFont(titleFont);
    painter.drawText(QRect(area.left(), top, area.width(), title.height()), flags, emptyTitle);
    QColor faint = q->palette().color(QPalette::Text);
    faint.setAlphaF(0.75F);
    painter.setPen(faint);
    painter.setFont(q->font());
    painter.drawText(QRect(area.left(), top + title.height() + 8, area.width(), detail.height()), flags, emptyDetail);
}

LockTableView::LockTableView(LockTableModel* model, QWidget* parent)
    : QTableView(parent)
    , d(std::make_unique<Private>(this, model))
{
    d->setUpView();
    d->connectModel();
}

LockTableView::~LockTableView() = default;

QList<LockRecord> LockTableView::selectedLocks() const
{
    const QList<SharedLock> holds = d->holds->holds();
    return { holds.cbegin(), holds.cend() };
}

SelectedHolds& LockTableView::selectedHolds() const { return *d->holds; }

bool LockTableView::hasLiveSelection() const { return d->holds->hasHeldLock(); }

LockId LockTableView::currentLock() const
{
    const LockRecord* lock = currentIndex().isValid() ? d->model->recordAt(currentIndex().row()) : nullptr;
    return lock ? lock->id : LockId();
}

void LockTableView::selectLock(LockId id)
{
    if (d->model->rows().sections().isGrouped())
        d->model->reveal({ id });
    if (const LockRecord* lock = d->model->recordAt(d->model->rowOf(id)))
        selectHolds({ *lock });
}

void LockTableView::selectGroup(const ListGroup& group)
{
    selectionModel()->clear();
    d->model->settle();
    const ListSections& sections = d->model->rows().sections();
    if (sections.isGrouped()) {
        if (const ListSection* section = sections.sectionOf(group))
            setCurrentIndex(d->model->index(int(section->row), d->firstColumn()));
        return;
    }

    QList<SharedLock> matches;
    for (int row = d->pinnedCount(); row < sections.rowCount() && matches.size() <= selectionLimit; ++row) {
        const LockRecord* lock = d->model->isGhost(row) ? nullptr : d->model->recordAt(row);
        if (lock && !isPossible(*lock) && listGroupOf(*lock, ListGrouping::LockGroup) == group)
            matches += SharedLock(*lock);
    }
    if (matches.size() > selectionLimit)
        Q_EMIT selectionRefused(selectionLimit);
    else if (!matches.isEmpty())
        selectHolds(matches);
}

QModelIndex LockTableView::indexAt(const QPoint& point) const
{
    const bool isOnChart = d && d->rates && point.x() >= horizontalHeader()->length() && !d->rates->rect().isEmpty();
    return QTableView::indexAt(isOnChart ? QPoint(horizontalHeader()->length() - 1, point.y()) : point);
}

void LockTableView::selectHolds(const QList<SharedLock>& holds)
{
    QList<LockId> ids;
    for (const SharedLock& hold : holds.mid(0, selectionLimit))
        ids += hold->id;
    d->model->reveal(ids);

    QList<int> rows;
    for (const LockId& id : std::as_const(ids)) {
        if (const int row = d->model->rowOf(id); row >= 0)
            rows += row;
    }
    const QModelIndex first = d->model->index(rows.value(0, -1), d->firstColumn());
    std::ranges::sort(rows);
    QItemSelection selection;
    for (qsizetype start = 0, end = 1; start < rows.size(); start = end++) {
        while (end < rows.size() && rows.at(end) <= rows.at(end - 1) + 1)
            ++end;
        selection.select(d->model->index(rows.at(start), 0), d->model->index(rows.at(end - 1), lockColumnCount - 1));
    }

    {
        const QScopedValueRollback changing(d->isChanging, true);
        selectionModel()->setCurrentIndex(first, QItemSelectionModel::NoUpdate);
        selectionModel()->select(selection, QItemSelectionModel::ClearAndSelect);
    }
    d->holds->forgetAll();
    (void)d->holds->takeUserChoice();
    for (const SharedLock& hold : holds)
        d->holds->replace(hold->id, hold);
    scrollTo(first);
    d->selectionMayHaveChanged();
    d->currentMayHaveChanged();
    Q_EMIT selectedLocksChanged();
    Q_EMIT rowChosen();
}

void LockTableView::forgetLastRow() { d->lastCurrentRow = -1; }

void LockTableView::deselectRow(int row)
{
    if (currentIndex().row() == row)
        selectionModel()->clearCurrentIndex();
    if (!d->holds->rows().contains(row))
        return;

    selectionModel()->select(d->model->index(row, 0), QItemSelectionModel::Deselect | QItemSelectionModel::Rows);
    // Commits the change, which the next Shift+click would otherwise undo.
    selectionModel()->select(QItemSelection(), QItemSelectionModel::Select);
    d->keepCurrentInSelection();
    d->currentMayHaveChanged();
}

void LockTableView::followLock(LockId id)
{
    const QModelIndex index = d->model->index(d->model->rowOf(id), d->firstColumn());
    const LockRecord* lock = d->model->record(id);
    const SharedLock selected = lock && index.isValid() ? d->holds->holdOfKey(*lock) : SharedLock();
    if (!selected || d->isBrief(index.row()) || d->isBrief(currentIndex().row()))
        return;
    const bool involvesOwnHold = ownHoldOf(selected->id) != 0 || index.row() < d->pinnedCount();
    if (involvesOwnHold && selected->id != id)
        return;

    // Scrolling would move the rows under the pointer.
    setAutoScroll(!d->model->isStill());
    {
        const QScopedValueRollback changing(d->isChanging, true);
        selectionModel()->setCurrentIndex(index, QItemSelectionModel::ClearAndSelect | QItemSelectionModel::Rows);
    }
    setAutoScroll(true);
    (void)d->holds->takeUserChoice();
    d->holds->replace(id, selected);
    d->selectionMayHaveChanged();
    d->currentMayHaveChanged();
}

void LockTableView::releasePointer() { d->guard->release(); }

std::vector<LockId> LockTableView::visibleLocks() const
{
    std::vector<LockId> ids;
    const auto [first, last] = d->visibleRows();
    for (int row = first; row <= last; ++row) {
        const LockRecord* lock = d->model->recordAt(row);
        // The watch reads visible locks again, which would be wasted on brief holds.
        if (!lock || d->model->isGhost(row) || d->isBrief(row))
            continue;
        const LockId id = row < d->pinnedCount() ? d->model->rows().pinned().watchedId(row) : lock->id;
        if (id.isValid())
            ids.push_back(id);
    }
    return ids;
}

void LockTableView::setPaused(bool paused)
{
    if (paused == d->isPaused)
        return;
    d->isPaused = paused;
    d->model->setFrozen(paused);
    viewport()->update();
    Q_EMIT pausedChanged(paused);
}

bool LockTableView::isPaused() const { return d->isPaused; }

void LockTableView::setEmptyText(const QString& title, const QString& detail)
{
    d->emptyTitle = title;
    d->emptyDetail = detail;
    setAccessibleDescription(d->hasOtherRows() ? QString() : title);
    if (!d->hasOtherRows())
        viewport()->update();
}

QByteArray LockTableView::saveLayout() const { return d->layout->save(); }

void LockTableView::setFamilyRedundant(bool isRedundant) { d->layout->setFamilyRedundant(isRedundant); }

void LockTableView::setColumnsSettled(bool areSettled) { d->layout->setSettled(areSettled); }

void LockTableView::setColumnWanted(LockColumn column, bool wanted) { d->layout->setWanted(column, wanted); }

void LockTableView::restoreLayout(const QByteArray& layout) { d->layout->restore(layout); }

void LockTableView::rankBy(LockColumn column) { d->layout->rankBy(int(column)); }

QMenu* LockTableView::columnMenu() const { return d->layout->menu(); }

QMenu* LockTableView::sortMenu() const { return d->layout->sortMenu(); }

void LockTableView::copyKeys() const
{
    QStringList keys;
    const QList<LockRecord> locks = selectedLocks();
    for (const LockRecord& lock : locks)
        keys.append(pasteableText(lock.key));
    if (!keys.isEmpty())
        copyText(keys.join(QLatin1Char('\n')));
}

void LockTableView::selectAll()
{
    releasePointer();
    d->model->settle();
    if (d->model->liveRowCount() > selectionLimit) {
        clearSelection(); // otherwise Del would act on an earlier selection
        Q_EMIT selectionRefused(selectionLimit);
        return;
    }
    if (!d->hasRangeRows()) {
        selectionModel()->clear(); // otherwise Del would act on a pinned lock, which Ctrl+A never selects
        return;
    }

    d->holds->forgetAll(); // a new choice, of the current holders
    const QModelIndex first = d->model->index(d->pinnedCount(), 0);
    const QModelIndex last = d->model->index(d->lastRangeRow(), lockColumnCount - 1);
    selectionModel()->select(QItemSelection(first, last), QItemSelectionModel::ClearAndSelect);
    if (d->isSkippedByRanges(currentIndex().row()))
        selectionModel()->setCurrentIndex(first.siblingAtColumn(d->firstColumn()), QItemSelectionModel::NoUpdate);
    d->takeUserChoice();
    Q_EMIT rowChosen();
}

void LockTableView::setSelection(const QRect& rect, QItemSelectionModel::SelectionFlags command)
{
    const int first = rowAt(std::min(rect.top(), rect.bottom()));
    const int last = rowAt(std::max(rect.top(), rect.bottom()));
    if ((last < 0 ? d->model->rowCount() : last) - std::max(first, 0) > selectionLimit) {
        Q_EMIT selectionRefused(selectionLimit);
        return;
    }

    const bool hasSkippedRows = first != last && (d->isSkippedByRanges(first) || d->isSkippedByRanges(last));
    if (!hasSkippedRows)
        return QTableView::setSelection(rect, command);

    const int top = std::max(first, d->pinnedCount());
    const int bottom = std::min(last, d->lastRangeRow());
    if (top <= bottom) {
        const QItemSelection range(d->model->index(top, 0), d->model->index(bottom, lockColumnCount - 1));
        selectionModel()->select(range, command);
    }
}

void LockTableView::keyboardSearch(const QString& search)
{
    if (!search.trimmed().isEmpty() && search.front().isPrint())
        Q_EMIT typed(search);
}

// Unless the mouse gave the focus, Qt makes the first row current, which selects it. A return from another window or
// from a menu must not choose a lock.
void LockTableView::focusInEvent(QFocusEvent* event)
{
    const Qt::FocusReason reason = event->reason();
    const bool isReturn
        = reason == Qt::ActiveWindowFocusReason || reason == Qt::PopupFocusReason || reason == Qt::MenuBarFocusReason;
    QFocusEvent asClick(QEvent::FocusIn, Qt::MouseFocusReason);
    QTableView::focusInEvent(isReturn ? &asClick : event);
}

void LockTableView::keyPressEvent(QKeyEvent* event)
{
    const bool isReturn = event->key() == Qt::Key_Return || event->key() == Qt::Key_Enter;
    if (event->key() == Qt::Key_Space && event->modifiers() == Qt::NoModifier) {
        setPaused(!d->isPaused);
    } else if ((isReturn && d->activate(currentIndex().row())) || d->moveInGroups(event->key())) {
        event->accept();
    } else if (event->key() == Qt::Key_F10 && event->modifiers() == Qt::ShiftModifier) {
        const QPoint at = visualRect(currentIndex()).center();
        QContextMenuEvent menu(QContextMenuEvent::Keyboard, at, viewport()->mapToGlobal(at));
        contextMenuEvent(&menu);
    } else if (event->matches(QKeySequence::Copy)) {
        copyKeys();
    } else {
        d->guard->freeze().keyPressed(event->key());
        QTableView::keyPressEvent(event);
    }
}

void LockTableView::mousePressEvent(QMouseEvent* event)
{
    const QPoint point = event->position().toPoint();
    const int row = rowAt(point.y());
    const bool extendsToBriefRow = d->isBrief(row) && event->modifiers().testFlag(Qt::ShiftModifier)
        && currentIndex().isValid() && !d->isSkippedByRanges(currentIndex().row());
    if (extendsToBriefRow) {
        const QPoint end(point.x(), rowViewportPosition(d->lastRangeRow()));
        QMouseEvent atEnd(
            event->type(), end, viewport()->mapToGlobal(end), event->button(), event->buttons(), event->modifiers());
        d->guard->freeze().hold();
        return QTableView::mousePressEvent(&atEnd);
    }

    // No range ends at such a row, so the click selects that row alone.
    if (d->isSkippedByRanges(row))
        event->setModifiers(event->modifiers() & ~Qt::ShiftModifier);
    const bool isPlainClick = event->button() == Qt::LeftButton && event->modifiers() == Qt::NoModifier;
    d->guard->freeze().hold();
    d->isLinkPressed = isPlainClick && d->model->rows().restAt(row);
    if (d->isLinkPressed)
        return d->listRest(row, false);

    // The card that opens with the selection moves the columns.
    const bool isOnArrow = groupArrowRect(visualRect(d->model->index(row, int(LockColumn::Key)))).contains(point);
    QTableView::mousePressEvent(event);
    if (!isPlainClick)
        return;

    // A click on a selected row chooses its current holder.
    d->holds->forget(row);
    if (!isOnArrow || !d->toggleGroup(row))
        d->takeUserChoice();
    Q_EMIT rowChosen();
}

// A drag must not make a row current that its range skips, or the details would show a lock that is not selected.
void LockTableView::mouseMoveEvent(QMouseEvent* event)
{
    const bool isOverSkippedRow = d->isSkippedByRanges(rowAt(event->position().toPoint().y()));
    if (event->buttons() == Qt::NoButton || !(isOverSkippedRow || d->isLinkPressed))
        QTableView::mouseMoveEvent(event);
}

void LockTableView::mouseReleaseEvent(QMouseEvent* event)
{
    if (!std::exchange(d->isLinkPressed, false))
        QTableView::mouseReleaseEvent(event);
    d->guard->freeze().review();
}

void LockTableView::contextMenuEvent(QContextMenuEvent* event)
{
    QPoint at = event->globalPos();
    if (event->reason() == QContextMenuEvent::Keyboard && currentIndex().isValid()) {
        scrollTo(currentIndex());
        at = viewport()->mapToGlobal(visualRect(currentIndex()).bottomLeft());
    }
    d->guard->freeze().hold();
    event->accept();
    Q_EMIT lockMenuRequested(at);
}

void LockTableView::paintEvent(QPaintEvent* event)
{
    static_cast<LockCellDelegate*>(itemDelegate())->forgetVisibleTexts();
    QTableView::paintEvent(event);
    d->paintWideRows(event->region());
    if (!d->hasOtherRows()) {
        if (!d->emptyTitle.isEmpty())
            d->paintEmptyText();
    } else if (!std::exchange(d->rowsPainted, true)) {
        qCInfo(logUi) << "first rows painted"; // what the start-up benchmark waits for
    }
}

void LockTableView::resizeEvent(QResizeEvent* event)
{
    QTableView::resizeEvent(event);
    if (event->size().width() != event->oldSize().width()) // a message can change the height by itself
        d->layout->fit();
    d->model->setRoom(viewport()->height() / verticalHeader()->defaultSectionSize());
    d->visibleTimer.start();
}

void LockTableView::updateGeometries()
{
    QTableView::updateGeometries();
    if (d && d->rates)
        d->rates->placeTitle();
}

void LockTableView::changeEvent(QEvent* event)
{
    QTableView::changeEvent(event);
    if (event->type() == QEvent::FontChange || event->type() == QEvent::StyleChange)
        d->setRowHeight();
    if (event->type() == QEvent::FontChange && d->rates && d->model->grouping() != ListGrouping::None)
        d->followGrouping();
}

void LockTableView::scrollContentsBy(int dx, int dy)
{
    QTableView::scrollContentsBy(dx, dy);
    if (!d->visibleTimer.isActive())
        d->visibleTimer.start();
}

// The base classes would make a neighbour current, and the next action would be aimed at another lock.
void LockTableView::rowsAboutToBeRemoved(const QModelIndex& parent, int start, int end)
{
    if (currentIndex().isValid() && currentIndex().row() >= start && currentIndex().row() <= end)
        selectionModel()->clearCurrentIndex();
    QTableView::rowsAboutToBeRemoved(parent, start, end);
}

void LockTableView::selectionChanged(const QItemSelection& selected, const QItemSelection& deselected)
{
    QTableView::selectionChanged(selected, deselected);
    if (d->rates)
        viewport()->update(d->rates->rect());
    // Commits the deselection of such a row. The next Shift+key would otherwise undo it, although its range skips the
    // row.
    if (!d->isChanging && selected.isEmpty() && !deselected.isEmpty()
        && d->isSkippedByRanges(deselected.constFirst().top()))
        selectionModel()->select(QItemSelection(), QItemSelectionModel::Select);
    if (!d->isChanging)
        d->takeUserChoice();
    d->selectionMayHaveChanged();
}

void LockTableView::currentChanged(const QModelIndex& current, const QModelIndex& previous)
{
    QTableView::currentChanged(current, previous);
    // With the focus comes a current row that is not selected: its details would be shown, and no key would act on it.
    if (current.isValid() && !d->isChanging && !selectionModel()->hasSelection())
        selectionModel()->select(current, QItemSelectionModel::Select | QItemSelectionModel::Rows);
    viewport()->update();
    d->currentMayHaveChanged();
    if (!d->isChanging && current.row() != previous.row())
        Q_EMIT rowChosen();
}

QModelIndex LockTableView::Private::nextCursor(CursorAction action, Qt::KeyboardModifiers modifiers) const
{
    const int rows = model->rowCount();
    if (!q->currentIndex().isValid() && lastCurrentRow >= 0 && rows > 0 && action != MoveHome && action != MoveEnd)
        return model->index(std::min(lastCurrentRow, rows - 1), firstColumn());
    // Home and End: of the table, not of the row, whose cells cannot be chosen one by one.
    if (action == MoveHome && rows > 0)
        return model->index(0, firstColumn());
    if (action == MoveEnd && rows > 0)
        return model->index(rows - 1, firstColumn());
    return q->QTableView::moveCursor(action, modifiers);
}

QModelIndex LockTableView::moveCursor(CursorAction action, Qt::KeyboardModifiers modifiers)
{
    const QModelIndex next = d->nextCursor(action, modifiers);
    if (!modifiers.testFlag(Qt::ShiftModifier) || !d->isSkippedByRanges(next.row()))
        return next;

    const bool isAmongBriefRows = d->isBrief(next.row()) && d->isBrief(currentIndex().row());
    if (isAmongBriefRows || !d->hasRangeRows())
        return currentIndex();
    return next.siblingAtRow(std::clamp(next.row(), d->pinnedCount(), d->lastRangeRow()));
}

} // namespace lockscope
