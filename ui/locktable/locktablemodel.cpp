// SPDX-License-Identifier: GPL-3.0-or-later
#include "locktable/locktablemodel.h"

#include "base/async/workerpool.h"
#include "families/familyregistry.h"
#include "locktable/lockcells.h"
#include "table/lockview.h"

#include <QElapsedTimer>
#include <QTimer>

#include <algorithm>

namespace lockscope {

using namespace std::chrono_literals;

namespace {

// More rows than these are sorted and filtered in a worker.
constexpr qsizetype workerLimit = 50'000;
// More changes than these are not placed one by one, but by sorting all anew: a worker does most of that, yet taking
// its work over costs more than placing some thousands.
constexpr qsizetype pendingLimit = 20'000;
constexpr auto structureInterval = 100ms;
// What has to be placed in a large table must fit between two frames: less at once, more often.
constexpr qsizetype largeTable = 200'000;
constexpr auto largeStructureInterval = 50ms;
constexpr auto ghostInterval = 250ms;
constexpr auto briefInterval = 1s;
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
    void beforeRemoval(const RowRun& rows) override { q->beginRemoveRows({}, int(rows.first), int(rows.last())); }
    void afterRemoval() override { q->endRemoveRows(); }
    void beforeInsertion(const RowRun& rows) override { q->beginInsertRows({}, int(rows.first), int(rows.last())); }
    void afterInsertion() override { q->endInsertRows(); }
    void beforePermutation(const LockViewPlan& plan) override;
    void afterPermutation() override;
    void announceValues(int first, int last);

    void rearrange();
    void arrangementFinished(quint64 generation, LockArrangement&& arrangement);
    void setArranging(bool arranging);
    void reviewNext();
    void expireGhosts();
    void reviewBrief();
    void showBrief(std::vector<BriefLocks::Group> groups);

    LockTableModel* q;
    const Clock& clock;
    LockView view;
    LockFilter filter; // as asked for; the view's may lag behind
    LockSort sort;
    QTimer structureTimer;
    QTimer reviewTimer;
    QTimer ghostTimer;
    QTimer briefTimer;
    std::vector<BriefLocks::Group> brief; // their rows, behind those of the view
    QElapsedTimer sinceStructure;
    quint64 generation = 0; // of the arrangement that is awaited
    quint32 reviewSlot = 0;
    LockCells cells;
    const FamilyRegistry* families = &FamilyRegistry::instance(); // by which the rows were arranged
    QModelIndexList movedFrom; // the persistent indexes during a permutation
    QModelIndexList movedTo;
    bool isStill = false;
    bool isFrozen = false;
    bool isArranging = false;
};

LockTableModel::Private::Private(LockTableModel* model, const Clock& clock_)
    : q(model)
    , clock(clock_)
{
    structureTimer.setSingleShot(true);
    QObject::connect(&structureTimer, &QTimer::timeout, q, [this] { changeStructure(); });
    reviewTimer.setSingleShot(true);
    QObject::connect(&reviewTimer, &QTimer::timeout, q, [this] { reviewNext(); });
    ghostTimer.setInterval(ghostInterval);
    QObject::connect(&ghostTimer, &QTimer::timeout, q, [this] { expireGhosts(); });
    briefTimer.setInterval(briefInterval);
    QObject::connect(&briefTimer, &QTimer::timeout, q, [this] { reviewBrief(); });
}

void LockTableModel::Private::structureSoon()
{
    if (isStill || isFrozen || !view.hasPendingStructure())
        return;
    const bool isLarge = view.totalCount() > largeTable;
    const auto interval = isLarge ? largeStructureInterval : structureInterval;
    const auto elapsed = sinceStructure.isValid() ? Milliseconds(sinceStructure.elapsed()) : interval;
    if (elapsed >= interval && !isLarge)
        changeStructure();
    else if (!structureTimer.isActive()) // input comes in between
        structureTimer.start(std::max<Milliseconds>(interval - elapsed, 0ms));
}

void LockTableModel::Private::changeStructure(bool evenIfHeld)
{
    structureTimer.stop();
    if (((isStill || isFrozen) && !evenIfHeld) || !view.hasPendingStructure())
        return;
    if (view.pendingCount() > pendingLimit) {
        if (!isArranging)
            rearrange();
        return;
    }
    sinceStructure.start();
    LockViewPlan plan = view.plan(clock.now());
    if (!plan.isEmpty())
        announce(std::move(plan));
}

void LockTableModel::Private::announce(LockViewPlan plan)
{
    Q_EMIT q->structureAboutToChange();
    view.carryOut(std::move(plan), this);
    Q_EMIT q->structureChanged();
    Q_EMIT q->countsChanged();
}

void LockTableModel::Private::beforePermutation(const LockViewPlan& plan)
{
    Q_EMIT q->layoutAboutToBeChanged({}, QAbstractItemModel::VerticalSortHint);
    movedFrom = q->persistentIndexList();
    movedTo.reserve(movedFrom.size());
    for (const QModelIndex& index : std::as_const(movedFrom)) {
        if (index.row() >= view.rowCount()) { // behind the locks
            movedTo.append(index);
            continue;
        }
        const LockRecord* record = view.recordAt(index.row());
        const qsizetype row = record ? view.rowOf(record->id, plan) : -1;
        movedTo.append(row < 0 ? QModelIndex() : q->createIndex(int(row), index.column()));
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

void LockTableModel::Private::rearrange()
{
    LockArrangement job = view.beginArrangement(filter, sort, clock.now());
    const quint64 mine = ++generation;
    if (view.totalCount() <= workerLimit) {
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
    reviewTimer.start(reviewSlot == 0 ? Milliseconds(reviewInterval) : Milliseconds(reviewPause));
}

void LockTableModel::Private::expireGhosts()
{
    if (!view.expireGhosts(clock.now()))
        ghostTimer.stop();
    structureSoon();
}

void LockTableModel::Private::reviewBrief()
{
    if (isFrozen)
        return;
    view.reviewBrief(clock.now());
    showBrief(filter.isEmpty() ? view.brief().groups() : std::vector<BriefLocks::Group>());
    structureSoon();
}

// They come and go at the end, and seldom: what changes is mostly their figures.
void LockTableModel::Private::showBrief(std::vector<BriefLocks::Group> groups)
{
    if (groups == brief)
        return;
    const auto first = int(view.rowCount());
    const auto before = int(brief.size());
    const auto after = int(groups.size());
    if (after < before) {
        q->beginRemoveRows({}, first + after, first + before - 1);
        brief.resize(size_t(after));
        q->endRemoveRows();
    } else if (after > before) {
        q->beginInsertRows({}, first + before, first + after - 1);
        brief.resize(size_t(after));
        q->endInsertRows();
    }
    brief = std::move(groups);
    announceValues(first, first + after - 1);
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
        d->brief.clear();
        ++d->generation;
        d->setArranging(false);
        endResetModel();
        d->reviewSlot = 0;
    }
    const auto rows = d->view.absorb(std::move(delta), d->clock.now());
    if (rows)
        d->announceValues(rows->first, rows->second);
    if (d->view.ghostCount() > 0 && !d->ghostTimer.isActive())
        d->ghostTimer.start();
    if (mustArrange)
        d->rearrange();
    else if (isReset)
        d->changeStructure(true);
    else
        d->structureSoon();
    if (total != totalCount())
        Q_EMIT countsChanged();
}

void LockTableModel::setStill(bool still)
{
    const bool wasStill = d->isStill;
    d->isStill = still;
    if (wasStill && !still)
        d->changeStructure();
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
    d->filter = filter;
    if (!filter.isEmpty())
        d->showBrief({});
    d->rearrange();
}

void LockTableModel::foldBrief(bool fold)
{
    d->view.foldBrief(fold);
    if (fold)
        d->briefTimer.start();
    else
        d->briefTimer.stop();
    d->showBrief({});
    d->rearrange();
}

const BriefLocks::Group* LockTableModel::briefAt(int row) const
{
    const qsizetype index = row - d->view.rowCount();
    return index >= 0 && index < qsizetype(d->brief.size()) ? &d->brief[size_t(index)] : nullptr;
}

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

const LockRecord* LockTableModel::recordAt(int row) const { return d->view.recordAt(row); }

const LockRecord* LockTableModel::record(LockId id) const { return d->view.record(id); }

int LockTableModel::rowOf(LockId id) const { return int(d->view.rowOf(id)); }

qsizetype LockTableModel::totalCount() const { return d->view.totalCount(); }

qsizetype LockTableModel::stuckCount() const { return d->view.stuckCount(); }

bool LockTableModel::isGhost(int row) const { return d->view.isGhost(row); }

const LockEnding* LockTableModel::ending(int row) const { return d->view.ending(row); }

RecentChange LockTableModel::cue(int row) const { return d->view.cue(row, now()); }

qsizetype LockTableModel::liveRowCount() const { return d->view.rowCount() - d->view.ghostCount(); }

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

void LockTableModel::setOwnTokens(const QSet<std::pair<QByteArray, QByteArray>>& tokens)
{
    if (d->cells.setOwnTokens(tokens) && rowCount() > 0)
        Q_EMIT dataChanged(index(0, int(LockColumn::State)), index(rowCount() - 1, int(LockColumn::State)));
}

bool LockTableModel::isOwn(const LockRecord& lock) const { return d->cells.isOwn(lock); }

QString LockTableModel::nodeName(const LockRecord& lock) const { return d->cells.nodeName(lock); }

bool LockTableModel::hasSeveralFamilies() const { return d->cells.hasSeveralFamilies(); }

LinkState LockTableModel::link() const { return d->cells.link(); }

SteadyTime LockTableModel::now() const { return d->clock.now(); }

int LockTableModel::rowCount(const QModelIndex& parent) const
{
    return parent.isValid() ? 0 : int(d->view.rowCount()) + int(d->brief.size());
}

int LockTableModel::columnCount(const QModelIndex& parent) const { return parent.isValid() ? 0 : lockColumnCount; }

QVariant LockTableModel::data(const QModelIndex& index, int role) const
{
    if (!index.isValid())
        return {};
    const auto column = LockColumn(index.column());
    if (const BriefLocks::Group* group = briefAt(index.row()))
        return LockCells::ofBrief(*group, column, role);
    const LockRecord* lock = recordAt(index.row());
    if (!lock)
        return {};
    const LockEnding* end = ending(index.row());
    return end ? d->cells.ofEnded(*end, column, role, now()) : d->cells.ofLock(*lock, column, role, now());
}

Qt::ItemFlags LockTableModel::flags(const QModelIndex& index) const
{
    const Qt::ItemFlags flags = QAbstractTableModel::flags(index);
    const bool isLock = index.isValid() && recordAt(index.row()) && !isGhost(index.row());
    return isLock ? flags : flags & ~Qt::ItemIsSelectable;
}

QVariant LockTableModel::headerData(int section, Qt::Orientation orientation, int role) const
{
    const bool isColumn = orientation == Qt::Horizontal && section >= 0 && section < lockColumnCount;
    return isColumn ? LockCells::ofHeader(LockColumn(section), role) : QVariant();
}

} // namespace lockscope
