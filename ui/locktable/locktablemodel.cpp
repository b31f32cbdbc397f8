// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/locktablemodel.h"

#include "base/async/singleshot.h"
#include "base/async/workerpool.h"
#include "families/familyregistry.h"
#include "locktable/grouprows.h"
#include "locktable/lockcells.h"
#include "table/lockview.h"
#include "trends/grouppasts.h"

#include <QElapsedTimer>
#include <QTimer>

#include <algorithm>

namespace lockscope {

namespace {

// More rows than these are sorted and filtered in a worker.
constexpr qsizetype workerLimit = 50'000;
constexpr qsizetype groupedWorkerLimit = 5000; // finding a lock's group takes longer than sorting it
// More changes than these are not placed one by one, but by sorting all anew: a worker does most of that, yet taking
// its work over costs more than placing some thousands.
constexpr qsizetype pendingLimit = 20'000;
constexpr auto structureInterval = 100ms;
// What has to be placed in a large table must fit between two frames: less at once, more often.
constexpr qsizetype largeTable = 200'000;
constexpr auto largeStructureInterval = 50ms;
// Groups sum up locks that come and go many times a second, and each change repaints all their rows.
constexpr auto groupedStructureInterval = 500ms;
constexpr qsizetype mostGroupedChanges = 1000; // that wait for so long
constexpr auto ghostInterval = 250ms;
constexpr auto briefInterval = 1s;
constexpr auto recountInterval = 250ms;
// Time-dependent filters: once a second all rows, in slices that fit between two frames.
constexpr auto reviewInterval = 1s;
constexpr auto reviewPause = 16ms;
constexpr quint32 reviewSlice = 20'000;

} // namespace

class LockTableModel::Private final : public RowObserver {
public:
    Private(LockTableModel* model, const Clock& clock);

    void structureSoon();
    void changeStructure(bool evenIfHeld = false);
    void announce(LockViewPlan plan);
    void carryOut(LockViewPlan plan);
    void refreshPinned();
    void showPinnedChange();
    void relayOut(qsizetype mostNewRows, const std::function<void()>& change);
    void setRowCount(qsizetype count);
    void appendRows(qsizetype count, const std::function<void()>& append);
    [[nodiscard]] qsizetype mostNewRowsOf(const LockViewPlan& plan, qsizetype keptLocks) const;
    void changeSections(qsizetype mostNewRows, const std::function<void()>& change);
    [[nodiscard]] bool isCalm() const { return view.grouper() && view.pendingCount() < mostGroupedChanges; }
    [[nodiscard]] bool hasStaleNumbers() const;
    [[nodiscard]] ListGrouping arrangedGrouping() const
    {
        return grouping == ListGrouping::LockGroup && !filter.isEmpty() ? ListGrouping::None : grouping;
    }
    // The runs of a plan are rows of the LockView, which begin below the pinned rows.
    void beforeRemoval(const RowRun& run) override { q->beginRemoveRows({}, listRow(run.first), listRow(run.last())); }
    void afterRemoval() override { q->endRemoveRows(); }
    void beforeInsertion(const RowRun& run) override
    {
        q->beginInsertRows({}, listRow(run.first), listRow(run.last()));
    }
    void afterInsertion() override { q->endInsertRows(); }
    [[nodiscard]] int listRow(qsizetype viewRow) const { return int(rows.sections().firstRow() + viewRow); }
    void beforePermutation(const LockViewPlan& plan) override;
    void afterPermutation() override;
    void announceValues(int first, int last);
    void announceChangedValues(int first, int last);

    void rearrange();
    void arrangementFinished(quint64 generation, LockArrangement&& arrangement);
    void setArranging(bool arranging);
    void reviewNext();
    void expireGhosts();
    void sampleBrief();
    void removeBrief();
    void detachBriefHandovers();
    void showExtras(ExtraRow::Kind kind, const QList<ExtraRow>& extras);
    [[nodiscard]] bool changesLockOfRow(const QList<ExtraRow>& extras) const;
    void showMatches() { showExtras(ExtraRow::Kind::Match, rows.withoutListedKeys(matches)); }
    void removeExtras(ExtraRow::Kind kind);
    void recount();
    void scheduleRecounts();
    void applyBriefFolding();

    LockTableModel* q;
    const Clock& clock;
    LockView view;
    ListRows rows { view };
    GroupRows groupRows { rows.sections() };
    LockFilter filter; // as asked for; the view's may lag behind
    LockSort sort;
    QList<ExtraRow> matches; // of the search, including those whose keys have a lock row now
    ListGrouping grouping = ListGrouping::None;
    std::function<QList<LockId>()> keptVisible;
    std::function<QSet<ListGroup>()> selectedGroups;
    std::shared_ptr<const HolderRows> holderRows;
    QTimer structureTimer;
    QTimer reviewTimer;
    QTimer ghostTimer;
    QTimer briefTimer;
    QTimer recountTimer;
    std::optional<qsizetype> paddedCount; // the row count during relayOut()
    QElapsedTimer sinceStructure;
    quint64 generation = 0; // of the arrangement that is awaited
    quint32 reviewSlot = 0;
    LockCells cells;
    const FamilyRegistry* families = &FamilyRegistry::instance(); // by which the rows were arranged
    QModelIndexList movedFrom; // the persistent indexes during a permutation
    QModelIndexList movedTo;
    bool foldsBrief = false;
    bool showsBrief = true;
    bool isBriefExempt = false; // from isStill
    bool hasNewGroups = false; // which get their rows with the next change of structure
    bool hasNewValues = false; // in any row; announced with the next change of structure
    bool isStill = false;
    bool isFrozen = false;
    bool isArranging = false;
};

LockTableModel::Private::Private(LockTableModel* model, const Clock& clock_)
    : q(model)
    , clock(clock_)
{
    setUpSingleShot(structureTimer, q, [this] { changeStructure(); });
    setUpSingleShot(reviewTimer, q, [this] { reviewNext(); });
    ghostTimer.setInterval(ghostInterval);
    QObject::connect(&ghostTimer, &QTimer::timeout, q, [this] { expireGhosts(); });
    briefTimer.setInterval(briefInterval);
    QObject::connect(&briefTimer, &QTimer::timeout, q, &LockTableModel::refreshBrief);
    recountTimer.setInterval(recountInterval);
    QObject::connect(&recountTimer, &QTimer::timeout, q, [this] { recount(); });
}

void LockTableModel::Private::structureSoon()
{
    if (isStill || isFrozen
        || !(view.hasPendingStructure() || hasNewGroups || hasNewValues || rows.pinned().hasPendingRows()))
        return;
    const bool isLarge = view.totalCount() > largeTable;
    const auto interval = isCalm() ? groupedStructureInterval : isLarge ? largeStructureInterval : structureInterval;
    const auto elapsed = sinceStructure.isValid() ? Milliseconds(sinceStructure.elapsed()) : interval;
    const auto wait = std::max<Milliseconds>(interval - elapsed, 0ms);
    const bool isTimerTooLate = view.grouper() && structureTimer.remainingTimeAsDuration() > wait + structureInterval;
    if (elapsed >= interval && !isLarge)
        changeStructure();
    else if (!structureTimer.isActive() || isTimerTooLate) // input comes in between
        structureTimer.start(wait);
}

/// The groups that filled the table of numbers may be gone, like the workers of earlier deployments.
bool LockTableModel::Private::hasStaleNumbers() const
{
    return view.grouper() && view.grouper()->isFull()
        && rows.sections().sections().size() < LockGrouper::mostGroups / 2;
}

void LockTableModel::Private::changeStructure(bool evenIfHeld)
{
    structureTimer.stop();
    if (std::exchange(hasNewValues, false)) {
        if (view.grouper())
            sinceStructure.start();
        rows.sections().forgetFigures();
        announceValues(0, q->rowCount() - 1);
    }

    const bool hasUnplacedRows = hasNewGroups || rows.hasNewcomers() || rows.pinned().hasPendingRows();
    if (((isStill || isFrozen) && !evenIfHeld) || !(view.hasPendingStructure() || hasUnplacedRows))
        return;
    const bool needsNewNumbers = hasStaleNumbers() && !isArranging && !evenIfHeld;
    if (view.pendingCount() > pendingLimit || needsNewNumbers) {
        if (!isArranging)
            rearrange();
        return;
    }
    sinceStructure.start();
    LockViewPlan plan = view.plan(clock.now());
    const bool hasNewCounts = view.grouper() && view.ghostCount() > 0; // an ended lock keeps its row for a while
    if (!plan.isEmpty() || hasUnplacedRows || hasNewCounts)
        announce(std::move(plan));
}

void LockTableModel::Private::announce(LockViewPlan plan)
{
    carryOut(std::move(plan));
    if (rows.brief().hasPromoted())
        relayOut(0, [this] { rows.brief().removePromoted(); });
    if (!matches.isEmpty())
        showMatches();
}

void LockTableModel::Private::carryOut(LockViewPlan plan)
{
    hasNewGroups = false;
    const bool isFlat
        = !view.grouper() && !rows.sections().isGrouped() && !rows.hasNewcomers() && !rows.pinned().hasPendingRows();
    if (isFlat) {
        Q_EMIT q->structureAboutToChange();
        view.carryOut(std::move(plan), this);
        rows.update();
        refreshPinned();
        Q_EMIT q->structureChanged();
        Q_EMIT q->countsChanged();
        return;
    }

    const QList<LockId> kept = view.grouper() && keptVisible ? keptVisible() : QList<LockId>();
    rows.sections().setSelectedGroups(selectedGroups ? selectedGroups() : QSet<ListGroup>());
    relayOut(mostNewRowsOf(plan, kept.size()), [&] {
        view.carryOut(std::move(plan));
        rows.placePinned();
        rows.update();
        if (rows.sections().reveal(kept))
            rows.update();
        refreshPinned();
    });
}

qsizetype LockTableModel::Private::mostNewRowsOf(const LockViewPlan& plan, qsizetype keptLocks) const
{
    const auto locks = qsizetype(plan.isRearrangement ? plan.next.size() : plan.entering.size());
    const qsizetype unpinnedRows = rows.sections().rowCount() - rows.sections().firstRow();
    const qsizetype lockRows
        = (plan.isRearrangement ? std::max<qsizetype>(locks - unpinnedRows, 0) : locks) + rows.pinned().waitingCount();
    if (!view.grouper())
        return lockRows;

    // The room is needed only to follow the selection, and making it for a million locks would delay a frame.
    if (q->persistentIndexList().isEmpty())
        return 0;

    constexpr qsizetype rowsOfShortenedGroup = ListSection::notableLocks + 2;
    const qsizetype groups = locks + rows.sections().sections().size() + rows.sections().recentCount();
    return lockRows + keptLocks + rowsOfShortenedGroup * std::min(groups, LockGrouper::mostGroups + 1);
}

void LockTableModel::Private::changeSections(qsizetype mostNewRows, const std::function<void()>& change)
{
    rows.sections().setSelectedGroups(selectedGroups ? selectedGroups() : QSet<ListGroup>());
    relayOut(mostNewRows + mostNewRowsOf({}, 0), [&] {
        change();
        rows.update();
    });
}

void LockTableModel::Private::refreshPinned()
{
    for (const QList<quint64> missing = rows.pinned().refresh(clock.now()); const quint64 id : missing)
        QMetaObject::invokeMethod(
            q, [this, id] { Q_EMIT q->ownHoldMissing(id); }, Qt::QueuedConnection);
}

void LockTableModel::Private::showPinnedChange()
{
    refreshPinned();
    announceValues(0, listRow(0) - 1);
    structureSoon();
    Q_EMIT q->countsChanged();
}

// The new rows are known only after the change, but Qt must hear of them before it. So blank rows are appended first,
// and those that were not needed are removed afterwards.
void LockTableModel::Private::relayOut(qsizetype mostNewRows, const std::function<void()>& change)
{
    Q_EMIT q->structureAboutToChange();
    paddedCount = rows.count();
    setRowCount(rows.count() + mostNewRows);

    Q_EMIT q->layoutAboutToBeChanged({}, QAbstractItemModel::VerticalSortHint);
    movedFrom = q->persistentIndexList();
    QHash<int, ListRows::Identity> identities;
    for (const QModelIndex& index : std::as_const(movedFrom))
        identities.insert(index.row(), rows.identityAt(index.row()));
    change();
    for (const QModelIndex& index : std::as_const(movedFrom)) {
        const qsizetype row = rows.rowOf(identities.value(index.row()));
        movedTo.append(row < 0 || row >= *paddedCount ? QModelIndex() : q->createIndex(int(row), index.column()));
    }
    afterPermutation();

    setRowCount(rows.count());
    paddedCount.reset();
    Q_EMIT q->structureChanged();
    Q_EMIT q->countsChanged();
}

void LockTableModel::Private::setRowCount(qsizetype count)
{
    const qsizetype before = paddedCount.value_or(count);
    if (count > before) {
        q->beginInsertRows({}, int(before), int(count) - 1);
        paddedCount = count;
        afterInsertion();
    } else if (count < before) {
        q->beginRemoveRows({}, int(count), int(before) - 1);
        paddedCount = count;
        afterRemoval();
    }
}

void LockTableModel::Private::appendRows(qsizetype count, const std::function<void()>& append)
{
    if (count == 0)
        return;
    q->beginInsertRows({}, int(rows.firstBriefRow()), int(rows.firstBriefRow() + count) - 1);
    append();
    afterInsertion();
}

void LockTableModel::Private::scheduleRecounts()
{
    if (!isStill)
        recountTimer.stop();
    else if (!recountTimer.isActive())
        recountTimer.start();
}

// Groups fold their short-lived locks anyway.
void LockTableModel::Private::applyBriefFolding()
{
    const bool folds = foldsBrief && grouping == ListGrouping::None;
    view.foldBrief(folds);
    if (folds)
        briefTimer.start();
    else
        briefTimer.stop();
    rearrange();
}

void LockTableModel::Private::recount()
{
    if (isFrozen || isArranging)
        return;

    const QList<ListSection> missing = rows.countWaiting(clock.now());
    const bool isLastPart = rows.count() == rows.sections().rowCount();
    appendRows(isStill && isLastPart ? missing.size() : 0, [&] {
        for (const ListSection& section : missing)
            rows.sections().append(section);
    });
    announceValues(0, q->rowCount() - 1);
    Q_EMIT q->countsChanged();
}

void LockTableModel::Private::beforePermutation(const LockViewPlan& plan)
{
    Q_EMIT q->layoutAboutToBeChanged({}, QAbstractItemModel::VerticalSortHint);
    movedFrom = q->persistentIndexList();
    movedTo.reserve(movedFrom.size());
    for (const QModelIndex& index : std::as_const(movedFrom)) {
        const qsizetype viewRow = rows.sections().lockAt(index.row());
        if (viewRow < 0) { // above or below the locks
            movedTo.append(index);
            continue;
        }
        const LockRecord* record = view.recordAt(viewRow);
        const qsizetype row = record ? view.rowOf(record->id, plan) : -1;
        movedTo.append(row < 0 ? QModelIndex() : q->createIndex(listRow(row), index.column()));
    }
}

void LockTableModel::Private::afterPermutation()
{
    q->changePersistentIndexList(std::exchange(movedFrom, {}), std::exchange(movedTo, {}));
    Q_EMIT q->layoutChanged({}, QAbstractItemModel::VerticalSortHint);
}

void LockTableModel::Private::announceValues(int first, int last)
{
    if (first <= last)
        Q_EMIT q->dataChanged(q->index(first, 0), q->index(last, lockColumnCount - 1));
}

// In a large table, nearly all changes are off screen. They share one repaint with the next change of structure.
void LockTableModel::Private::announceChangedValues(int first, int last)
{
    const bool isAnyRow = first <= listRow(0) && last >= rows.sections().rowCount() - 1;
    if (isAnyRow && view.totalCount() > largeTable && !isStill && !isFrozen)
        hasNewValues = true;
    else
        announceValues(first, last);
}

void LockTableModel::Private::rearrange()
{
    LockArrangement job = view.beginArrangement(filter, sort, clock.now(), arrangedGrouping());
    const quint64 mine = ++generation;
    if (view.totalCount() <= (job.grouper ? groupedWorkerLimit : workerLimit)) {
        arrange(job);
        arrangementFinished(mine, std::move(job));
        return;
    }
    setArranging(true);
    runInPool<LockArrangement>(
        q, std::move(job), arrange, [this, mine](LockArrangement done) { arrangementFinished(mine, std::move(done)); });
}

void LockTableModel::Private::arrangementFinished(quint64 finished, LockArrangement&& arrangement)
{
    if (finished != generation || *arrangement.cancelled)
        return;
    if (view.totalCount() > 0)
        sinceStructure.start();
    announce(view.adopt(std::move(arrangement), clock.now()));
    view.setHolderRows(holderRows); // they may be newer than the arrangement
    sampleBrief();
    setArranging(false);
    structureSoon();
    reviewSlot = 0;
    if (view.filter().dependsOnTime())
        reviewTimer.start(reviewInterval);
    else
        reviewTimer.stop();
}

void LockTableModel::Private::setArranging(bool arranging)
{
    if (isArranging == arranging)
        return;
    isArranging = arranging;
    Q_EMIT q->arrangingChanged(arranging);
}

void LockTableModel::Private::reviewNext()
{
    if (!isFrozen && !isArranging)
        reviewSlot = view.review(reviewSlot, reviewSlice, clock.now());
    if (reviewSlot == 0)
        structureSoon();
    if (reviewSlot == 0 && rows.pinned().count() > 0) {
        refreshPinned();
        Q_EMIT q->countsChanged();
    }
    reviewTimer.start(reviewSlot == 0 ? Milliseconds(reviewInterval) : Milliseconds(reviewPause));
}

void LockTableModel::Private::expireGhosts()
{
    if (!view.expireGhosts(clock.now()))
        ghostTimer.stop();
    structureSoon();
}

void LockTableModel::Private::sampleBrief()
{
    if (!showsBrief || !view.omitsBrief())
        return removeBrief();

    std::vector<SharedLock> holds = view.briefHolds(clock.now());
    if (holds.empty() && rows.brief().count() == 0)
        return;

    QSet<LockId> selected;
    for (const QList<LockId> ids = keptVisible ? keptVisible() : QList<LockId>(); const LockId& id : ids) {
        if (rows.briefAt(rows.rowOf(id)))
            selected.insert(id);
    }
    relayOut(qsizetype(holds.size()), [&] { rows.brief().refresh(std::move(holds), selected, clock.now()); });
}

void LockTableModel::Private::removeBrief()
{
    if (rows.brief().peakCount() > 0)
        relayOut(0, [this] { rows.brief().clear(); });
}

// No row moves, but the selection must learn the new ids.
void LockTableModel::Private::detachBriefHandovers()
{
    if (!rows.brief().hasHandovers())
        return;

    Q_EMIT q->structureAboutToChange();
    rows.brief().detachHandovers();
    Q_EMIT q->structureChanged();
    Q_EMIT q->countsChanged();
}

void LockTableModel::Private::showExtras(ExtraRow::Kind kind, const QList<ExtraRow>& extras)
{
    if (!isStill && !rows.hasSameExtras(kind, extras))
        return relayOut(extras.size(), [&] { rows.setExtras(kind, extras); });

    // The selection must learn that a row shows another lock, although no row moves.
    const bool changesLocks = changesLockOfRow(extras);
    if (changesLocks)
        Q_EMIT q->structureAboutToChange();

    const QList<ExtraRow> added = rows.refreshExtras(kind, extras);
    appendRows(added.size(), [&] { rows.append(added); });
    if (!extras.isEmpty() || isStill)
        announceValues(int(rows.sections().rowCount()), q->rowCount() - 1);

    if (changesLocks) {
        Q_EMIT q->structureChanged();
        Q_EMIT q->countsChanged();
    }
}

bool LockTableModel::Private::changesLockOfRow(const QList<ExtraRow>& extras) const
{
    for (qsizetype row = rows.sections().rowCount(); row < rows.firstBriefRow(); ++row) {
        const auto hasOtherLock = [shown = rows.extraAt(row)](const ExtraRow& next) {
            return next.isAboutSame(*shown) && next.lock.last.id != shown->lock.last.id;
        };
        if (std::ranges::any_of(extras, hasOtherLock))
            return true;
    }
    return false;
}

void LockTableModel::Private::removeExtras(ExtraRow::Kind kind)
{
    if (!rows.hasSameExtras(kind, {}))
        relayOut(0, [&] { rows.setExtras(kind, {}); });
}

LockTableModel::LockTableModel(const Clock& clock, QObject* parent)
    : QAbstractTableModel(parent)
    , d(std::make_unique<Private>(this, clock))
{
}

LockTableModel::~LockTableModel() { d->view.clear(); }

void LockTableModel::apply(LockDelta&& delta)
{
    d->cells.update(delta);
    const qsizetype total = totalCount();
    const bool isReset = delta.reset;
    // A declaration changes the verdicts, and with them the order, of records that stay the same.
    const FamilyRegistry* families = &FamilyRegistry::instance();
    const bool isRedeclared = !d->isFrozen && std::exchange(d->families, families) != families;
    const bool mustArrange = isRedeclared || (isReset && d->isArranging);
    if (isReset) {
        beginResetModel();
        d->structureTimer.stop();
        d->view.clear();
        d->rows.clear();
        d->matches.clear();
        d->holderRows.reset();
        ++d->generation;
        d->setArranging(false);
        endResetModel();
        d->reviewSlot = 0;
    }
    const LockView::ChangedRows changed = d->view.absorb(std::move(delta), d->clock.now());
    d->detachBriefHandovers();
    const ListSections& sections = d->rows.sections();
    if (changed && !sections.isGrouped())
        d->announceChangedValues(d->listRow(changed->first), d->listRow(changed->second));
    else if (changed && (d->isStill || d->isFrozen)) // the user must see the hold that a click would select
        d->announceValues(0, rowCount() - 1);
    else if (changed)
        d->hasNewValues = true;
    const qsizetype countedOwnLocks = d->rows.pinned().countedLocks();
    d->refreshPinned();
    d->announceValues(0, d->listRow(0) - 1);
    if (d->view.ghostCount() > 0 && !d->ghostTimer.isActive())
        d->ghostTimer.start();
    if (mustArrange)
        d->rearrange();
    else if (isReset)
        d->changeStructure(true);
    else
        d->structureSoon();
    if (total != totalCount() || countedOwnLocks != d->rows.pinned().countedLocks())
        Q_EMIT countsChanged();
}

void LockTableModel::setStill(bool still)
{
    const bool wasStill = std::exchange(d->isStill, still);
    d->isBriefExempt = false;
    d->scheduleRecounts();
    if (still && d->hasNewValues)
        d->changeStructure(); // only announces them
    if (wasStill && !still) {
        d->changeStructure();
        (void)d->rows.countWaiting(now());
        Q_EMIT countsChanged();
    }
}

void LockTableModel::admitWaiting(const ListRows::Vacancies& vacancies, bool mayAppend)
{
    const qsizetype waiting = d->isStill && !d->isFrozen ? d->rows.waitingCount() : 0;
    if (waiting == 0)
        return;

    Q_EMIT structureAboutToChange();
    const bool wouldMoveBrief = isBriefStill() && d->rows.brief().count() > 0;
    const QList<ExtraRow> appended = d->rows.admitWaiting(vacancies, mayAppend && !wouldMoveBrief, now());
    d->appendRows(appended.size(), [&] { d->rows.append(appended); });
    d->announceValues(0, rowCount() - 1);
    Q_EMIT structureChanged();
    Q_EMIT countsChanged();
}

void LockTableModel::settle()
{
    if (!d->isFrozen)
        d->changeStructure(true);
}

void LockTableModel::setRoom(int rows)
{
    if (!d->rows.sections().setRoom(rows) || d->arrangedGrouping() != ListGrouping::LockGroup)
        return;

    // Later, because the view calls this while it is laid out.
    d->hasNewGroups = true;
    d->structureTimer.start(structureInterval);
}

bool LockTableModel::isStill() const { return d->isStill; }

void LockTableModel::setFrozen(bool frozen)
{
    if (frozen == d->isFrozen)
        return;
    d->isFrozen = frozen;
    d->view.setFrozen(frozen);
    if (frozen)
        return;
    d->announceValues(0, rowCount() - 1);
    d->changeStructure(true);
}

qsizetype LockTableModel::heldBackCount() const { return d->view.pendingCount(); }

void LockTableModel::setFilter(const LockFilter& filter)
{
    if (std::exchange(d->filter, filter).isEmpty() != filter.isEmpty())
        d->rows.sections().forgetExpansions();
    d->matches.clear();
    d->removeExtras(ExtraRow::Kind::Match);
    d->rearrange();
}

void LockTableModel::foldBrief(bool fold)
{
    d->foldsBrief = fold;
    d->applyBriefFolding();
}

void LockTableModel::showBrief(bool show)
{
    d->showsBrief = show;
    d->sampleBrief();
    Q_EMIT countsChanged();
}

bool LockTableModel::showsBrief() const { return d->showsBrief; }

bool LockTableModel::hasBriefLocks() const { return d->view.omitsBrief(); }

bool LockTableModel::listsAllBriefHolds() const
{
    return hasBriefLocks() && d->showsBrief && !d->view.hasBriefSurplus();
}

void LockTableModel::refreshBrief()
{
    if (d->isFrozen)
        return;

    const bool hadBriefLocks = hasBriefLocks();
    d->view.reviewBrief(now());
    d->structureSoon();
    if (!isBriefStill())
        d->sampleBrief();
    if (hadBriefLocks)
        Q_EMIT countsChanged();
}

void LockTableModel::setBriefExempt(bool isExempt) { d->isBriefExempt = isExempt; }

bool LockTableModel::isBriefStill() const { return d->isStill && !d->isBriefExempt; }

void LockTableModel::setGrouping(ListGrouping grouping)
{
    if (std::exchange(d->grouping, grouping) == grouping)
        return;
    d->rows.sections().forgetExpansions();
    Q_EMIT headerDataChanged(Qt::Horizontal, 0, lockColumnCount - 1);
    Q_EMIT groupingChanged();
    d->applyBriefFolding();
}

ListGrouping LockTableModel::grouping() const { return d->grouping; }

void LockTableModel::setExpanded(const ListGroup& group, bool isExpanded)
{
    const ListGroup wanted = group; // the reference may be into a row
    if (isExpanded)
        settle(); // or the group would open without the locks that it counts
    const ListSection* section = d->rows.sections().sectionOf(wanted);
    if (!section || section->isPlain || section->isExpanded == isExpanded)
        return;
    d->changeSections(isExpanded ? section->lockRows : 0, [&] { d->rows.sections().setExpanded(wanted, isExpanded); });
}

void LockTableModel::listAll(const ListGroup& group)
{
    const ListGroup wanted = group;
    settle();
    if (const ListSection* section = d->rows.sections().sectionOf(wanted); section && !section->isPlain)
        d->changeSections(section->lockRows, [&] { d->rows.sections().listAll(wanted); });
}

void LockTableModel::reveal(const QList<LockId>& ids)
{
    if (std::ranges::all_of(ids, [this](LockId id) { return rowOf(id) >= 0; }))
        return;
    settle();
    if (d->rows.sections().isGrouped())
        d->changeSections(d->view.rowCount(), [&] { d->rows.sections().reveal(ids); });
}

void LockTableModel::setKeptVisible(std::function<QList<LockId>()> ids) { d->keptVisible = std::move(ids); }

void LockTableModel::setSelectedGroups(std::function<QSet<ListGroup>()> groups)
{
    d->selectedGroups = std::move(groups);
}

void LockTableModel::setActivity(const ActivityTable& table)
{
    const bool hadActivity = d->groupRows.hasActivity();
    d->groupRows.setActivity(table);
    const bool hasOtherRows = d->rows.sections().setPasts(groupPastsOf(table));
    if (d->grouping != ListGrouping::LockGroup)
        return;

    if (hadActivity || d->groupRows.hasActivity())
        d->announceValues(0, rowCount() - 1);
    d->hasNewGroups = d->hasNewGroups || hasOtherRows;
    d->structureSoon();
}

void LockTableModel::setHolderRows(std::shared_ptr<const HolderRows> rows)
{
    d->holderRows = std::move(rows);
    d->view.setHolderRows(d->holderRows);
    if (d->grouping != ListGrouping::Holder)
        return;

    d->announceValues(0, rowCount() - 1);
    d->structureSoon();
}

bool LockTableModel::isEvidenceCell(const QModelIndex& index) const
{
    return d->grouping == ListGrouping::Holder && index.column() == int(LockColumn::Owner);
}

void LockTableModel::setTrends(const LockTrends* trends, const QHash<LockPlace, qint64>& standbys)
{
    d->groupRows.setTrends(trends, standbys);
    if (!d->rows.sections().setProblemRanks(d->groupRows.problemRanks()) || d->grouping != ListGrouping::LockGroup)
        return;
    d->hasNewGroups = true;
    d->structureSoon();
}

void LockTableModel::setMatches(const QList<ExtraRow>& matches)
{
    d->matches = matches;
    d->showMatches();
}

void LockTableModel::setSearching(bool isSearching) { d->view.setSearching(isSearching); }

const ListRows& LockTableModel::rows() const { return d->rows; }

GroupRows& LockTableModel::groupRows() const { return d->groupRows; }

bool LockTableModel::isArranging() const { return d->isArranging; }

LockSort LockTableModel::sortSpec() const { return d->sort; }

void LockTableModel::sort(int column, Qt::SortOrder order)
{
    if (column < 0 || column >= lockColumnCount)
        return;
    const LockSort sort { LockColumn(column), order };
    if (sort == d->sort)
        return;
    d->sort = sort;
    d->rearrange();
}

const LockRecord* LockTableModel::recordAt(int row) const { return d->rows.recordAt(row); }

const LockRecord* LockTableModel::record(LockId id) const
{
    return ownHoldOf(id) != 0 ? d->rows.pinned().record(id) : d->view.record(id);
}

int LockTableModel::rowOf(LockId id) const
{
    const qsizetype row = d->rows.rowOf(id);
    return int(row >= 0 ? row : d->rows.pinned().rowOfWatched(id));
}

qsizetype LockTableModel::totalCount() const { return d->view.totalCount(); }

qsizetype LockTableModel::shownTotalCount() const
{
    const bool areGroupsCurrent = d->isCalm() && d->filter.isEmpty() && !d->isFrozen && !d->isArranging;
    return areGroupsCurrent ? d->rows.sections().heldCount() + d->rows.pinned().countedLocks() : totalCount();
}

qsizetype LockTableModel::stuckCount() const { return d->view.stuckCount(); }

bool LockTableModel::isGhost(int row) const { return d->rows.isGhost(row); }

const LockEnding* LockTableModel::ending(int row) const { return d->rows.ending(row); }

RecentChange LockTableModel::cue(int row) const { return d->rows.cue(row, now()); }

qsizetype LockTableModel::liveRowCount() const { return d->rows.heldCount(); }

void LockTableModel::setGhostTime(Milliseconds time)
{
    d->view.setGhostTime(time);
    d->expireGhosts();
}

void LockTableModel::noteForced(qint32 database, const QByteArray& key) { d->view.noteForced(database, key, now()); }

LockSearch LockTableModel::search(const QString& typed) const
{
    LockSearch job;
    job.rows = d->view.rows();
    job.typed = typed;
    job.now = now();
    return job;
}

LockCensus LockTableModel::census() const { return { d->view.rows(), now(), {} }; }

void LockTableModel::setOwnHold(const OwnHold& hold)
{
    d->rows.pinned().set(hold, now());
    d->showPinnedChange();
}

void LockTableModel::removeOwnHold(quint64 id)
{
    d->rows.pinned().remove(id, now());
    d->showPinnedChange();
}

QString LockTableModel::nodeName(const LockRecord& lock) const { return d->cells.nodeName(lock); }

bool LockTableModel::hasSeveralFamilies() const { return d->cells.hasSeveralFamilies(); }

bool LockTableModel::lacksHolders() const { return d->cells.lacksHolders(); }

SteadyTime LockTableModel::now() const { return d->clock.now(); }

int LockTableModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : int(d->paddedCount.value_or(d->rows.count()));
}

int LockTableModel::columnCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : lockColumnCount; }

QVariant LockTableModel::data(const QModelIndex& index, int role) const
{
    if (!index.isValid())
        return {};
    const auto column = LockColumn(index.column());
    if (const BriefRows::Row* brief = d->rows.briefAt(index.row()))
        return d->cells.ofBrief(*brief, column, role, now());
    if (const ListSection* section = d->rows.groupAt(index.row()))
        return d->groupRows.data(*section, column, role, now());
    if (const ListSection* section = d->rows.restAt(index.row()))
        return d->groupRows.restData(*section, column, role);
    const LockRecord* lock = recordAt(index.row());
    if (const ExtraRow* extra = d->rows.extraAt(index.row()); extra && !lock)
        return LockCells::ofMatch(*extra, column, role);
    if (!lock || isEvidenceCell(index))
        return {};
    const LockEnding* end = ending(index.row());
    return end ? d->cells.ofEnded(*end, column, role, now()) : d->cells.ofLock(*lock, column, role, now());
}

Qt::ItemFlags LockTableModel::flags(const QModelIndex& index) const
{
    const Qt::ItemFlags flags = QAbstractTableModel::flags(index);
    const int row = index.row();
    // The row of a lost own lock stays highlighted, so that the details can say what has happened. A brief hold has
    // usually ended by the time it is clicked.
    if (d->rows.pinned().contains(row) || d->rows.briefAt(row))
        return flags;

    const bool isSelectable
        = (recordAt(row) || d->rows.groupAt(row) || d->rows.restAt(row) || d->rows.extraAt(row)) && !isGhost(row);
    return isSelectable ? flags : flags & ~Qt::ItemIsSelectable;
}

QVariant LockTableModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    const bool isColumn = orientation == Qt::Horizontal && section >= 0 && section < lockColumnCount;
    if (!isColumn)
        return {};

    const auto column = LockColumn(section);
    const bool isOfHolders = d->grouping == ListGrouping::Holder && role != Qt::TextAlignmentRole;
    if (isOfHolders && column == LockColumn::Key)
        return LockCells::ofHeader(LockColumn::Owner, role);
    if (isOfHolders && column == LockColumn::Owner)
        return role == Qt::DisplayRole || role == Qt::AccessibleTextRole ? tr("Evidence") : QVariant();
    return LockCells::ofHeader(column, role);
}

} // namespace lockscope
