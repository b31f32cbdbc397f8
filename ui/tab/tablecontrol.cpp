// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/tablecontrol.h"

#include "assessment/holderidentity.h"
#include "base/text/bytetext.h"
#include "common/presentation.h"
#include "common/session.h"
#include "common/sessiontrace.h"
#include "common/settings.h"
#include "common/style/motion.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "deployment/search/filtersearch.h"
#include "locks/status/health.h"
#include "locks/verdict.h"
#include "locktable/emptytext.h"
#include "locktable/filterbar.h"
#include "locktable/holdersampler.h"
#include "locktable/locktablemodel.h"
#include "locktable/locktableview.h"
#include "locktable/possiblesection.h"
#include "locktable/recentchangepaint.h"
#include "locktable/selectedholds.h"
#include "locktable/unknownagecounter.h"
#include "locktable/viewsmenu.h"
#include "tab/pagelist.h"
#include "table/filtersyntax.h"
#include "table/filterterms.h"
#include "table/holdermatch.h"
#include "table/possiblelist.h"

#include <QBoxLayout>
#include <QHash>
#include <QLineEdit>
#include <QMenu>
#include <QScrollBar>
#include <QToolButton>

#include <QLabel>
#include <algorithm>
#include <array>

namespace lockscope {

namespace {

/// What leads on from an empty table.
constexpr std::array offeredActions { ActionId::FindLocks, ActionId::Connect, ActionId::Connections,
    ActionId::TrySandbox };

} // namespace

TableControl::TableControl(const WindowContext& context)
    : QObject(context.window)
    , m_context(context)
    , m_session(context.session)
    , m_savedViews(context.settings)
    , m_model(new LockTableModel(m_session.clock(), this))
    , m_view(new LockTableView(m_model, context.window))
    , m_filterBar(new FilterBar(m_view, context.window))
    , m_viewsMenu(new ViewsMenu(m_savedViews, context.registry.action(ActionId::SaveView), context.window))
    , m_markMenu(new QMenu(tr("&Mark as"), context.window))
    , m_holderHint(mutedLabel(tr("No holder is known. Diagnose may find them."), context.window))
    , m_possible(new PossibleSection(m_session.clock(), context.window))
{
    m_view->setAccessibleName(tr("Locks"));
    new HolderSampler(m_session, *m_model, *m_view);
    buildOffers();
    wireHolderHint();
    wireFilter();
    wirePossibleLocks();
    wireViews();
    wireLooks();
    wireSelection();
    fillMarkMenu();
    connect(&m_session, &Session::deploymentChanged, this, [this] {
        m_view->setPaused(false);
        LockDelta nothing;
        nothing.reset = true;
        m_model->apply(std::move(nothing));
        m_view->setColumnsSettled(false);
        m_view->selectedHolds().forgetAll();
        m_wantedHolds.clear();
        if (m_session.deployment()) {
            m_session.deployment()->sampleAllPossible(m_possible->isUnfolded());
            m_session.deployment()->lookFor(LockFilter::parse(m_filterBar->text()).soughtKeys());
        }
    });
    connect(&m_session, &Session::statusChanged, this, [this] {
        refresh();
        if (m_session.status().completeness.complete)
            m_view->setColumnsSettled(true);
    });
    refresh();
}

// In the lower part of the table, below what the table itself says while it is empty.
void TableControl::buildOffers()
{
    auto* row = new QHBoxLayout;
    row->addStretch();
    for (const ActionId id : offeredActions) {
        auto* button = new QToolButton(m_view->viewport());
        button->setDefaultAction(m_context.registry.action(id));
        button->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
        button->setFocusPolicy(Qt::TabFocus);
        button->hide();
        row->addWidget(button);
        m_offers += button;
    }
    row->addStretch();
    auto* layout = new QVBoxLayout(m_view->viewport());
    constexpr int linesOfEmptyText = 8; // which the view centers by the same proportions
    // Unlike a spacer, a margin does not shrink, so a low table hides the buttons instead of its text.
    const QMargins aboveButtons(0, linesOfEmptyText * m_view->fontMetrics().height(), 0, 0);
    layout->setContentsMargins(layout->contentsMargins() + aboveButtons);
    layout->addStretch(2);
    addParts(layout, { row, boxStretch(3) });
}

void TableControl::wireHolderHint()
{
    m_holderHint->setObjectName(QStringLiteral("holderHint"));
    m_holderHint->setContentsMargins(paneMargin, tightMargin, paneMargin, tightMargin);
    connect(&m_session.trace(), &SessionTrace::refusalChanged, this, &TableControl::showHolderHint);
    connect(&m_session.trace().flow(), &TraceFlow::changed, this, &TableControl::showHolderHint);
}

void TableControl::showHolderHint()
{
    const SessionTrace& trace = m_session.trace();
    const bool wasDiagnosed = trace.flow().step() == TraceFlow::Step::Running || trace.flow().report();
    const bool mayDiagnose = trace.refusal().isEmpty() && !wasDiagnosed && !m_session.past();
    m_holderHint->setVisible(mayDiagnose && m_model->lacksHolders() && m_model->totalCount() > 0);
}

void TableControl::wireFilter()
{
    auto* unknownAges = new UnknownAgeCounter(*m_model, m_model);
    connect(m_filterBar, &FilterBar::filterChanged, unknownAges, &UnknownAgeCounter::setFilter);
    connect(unknownAges, &UnknownAgeCounter::counted, m_filterBar, &FilterBar::setUnknownAges);
    connect(m_filterBar, &FilterBar::filterChanged, m_view, &LockTableView::releasePointer);
    connect(m_filterBar, &FilterBar::filterChanged, m_model, &LockTableModel::setFilter);
    connect(m_filterBar, &FilterBar::filterChanged, this, [this](const LockFilter& filter) {
        if (m_session.deployment())
            m_session.deployment()->lookFor(filter.soughtKeys());
        m_model->setSearching(queryOfFilter(m_filterBar->text()).has_value());
        deselectOwnLocksOutside(filter);
        m_isNewFilter = !filter.isEmpty();
        deselectEarlierMatch();
        selectExactMatch(); // unless a worker has to arrange the rows first
        refresh();
    });
    connect(m_model, &LockTableModel::structureChanged, this, &TableControl::selectExactMatch);
    connect(m_view, &LockTableView::rowChosen, this, [this] { m_searchedKey.reset(); });
    connect(m_filterBar, &FilterBar::downPressed, this, &TableControl::selectFirstResult);
    connect(m_model, &LockTableModel::countsChanged, this, &TableControl::refresh);
    connect(m_model, &LockTableModel::structureChanged, this, &TableControl::refresh);
    connect(m_model, &LockTableModel::arrangingChanged, this, [this](bool arranging) {
        m_filterBar->setArranging(arranging);
        showEmptyText();
    });
    connect(m_context.registry.action(ActionId::Filter), &QAction::triggered, m_filterBar, &FilterBar::focusSearch);
    connect(m_context.registry.action(ActionId::FocusTable), &QAction::triggered, m_view,
        [this] { m_view->setFocus(Qt::ShortcutFocusReason); });
}

void TableControl::wirePossibleLocks()
{
    connect(m_filterBar, &FilterBar::filterChanged, m_possible, &PossibleSection::setFilter);
    connect(m_possible, &PossibleSection::unfoldedChanged, this, [this](bool isUnfolded) {
        if (m_session.deployment())
            m_session.deployment()->sampleAllPossible(isUnfolded);
    });
    connect(m_possible, &PossibleSection::keyOpened, this, [this](qint32 database, const QByteArray& key) {
        sendLockRequest(*m_possible, LockRequest::Action::Show, { { { key, database } } });
    });
    connect(
        m_possible, &PossibleSection::keyMarked, this, [this](qint32 database, const QByteArray& key, KeyMark mark) {
            markKeys({ { database, key } }, mark);
        });
}

/// A filter deselects the rows that it hides. Pinned rows stay visible, but must not pass for its result either.
void TableControl::deselectOwnLocksOutside(const LockFilter& filter)
{
    const PinnedRows& pinned = m_model->rows().pinned();
    for (int row = 0; row < pinned.count() && filter.errors().isEmpty(); ++row) {
        if (!filter.accepts(pinned.recordAt(row), m_model->now()))
            m_view->deselectRow(row);
    }
}

/// Null unless exactly one row has the typed key. Several databases can have it.
const LockRecord* TableControl::exactMatch() const
{
    constexpr int mostComparedRows = 10'000; // a frame must not wait for more; Enter searches all rows
    const QByteArrayList keys = keysTypedIn(m_filterBar->text());
    const int end = std::min(m_model->rowCount(), mostComparedRows);

    const LockRecord* match = nullptr;
    for (int row = 0; row < end; ++row) {
        const LockRecord* lock = m_model->recordAt(row);
        if (lock && keys.contains(lock->key) && !m_model->isGhost(row) && std::exchange(match, lock))
            return nullptr;
    }
    return match;
}

/// The row of `lock:job:123` stays visible when the text changes to `lock:job:12`, but the user never chose it.
void TableControl::deselectEarlierMatch()
{
    const bool isTyped = m_isNewFilter && m_filterBar->searchBox()->hasFocus();
    if (!isTyped || !m_searchedKey || keysTypedIn(m_filterBar->text()).contains(*m_searchedKey))
        return;

    m_searchedKey.reset();
    m_view->selectionModel()->clear();
    Q_EMIT searchResultDeselected();
}

void TableControl::selectExactMatch()
{
    if (m_model->isArranging() || !std::exchange(m_isNewFilter, false))
        return;
    m_view->forgetLastRow();
    if (!m_filterBar->searchBox()->hasFocus())
        return;

    // Selecting a row again would replace the selected hold with that of the next holder.
    const LockRecord* match = exactMatch();
    if (!match || m_view->selectedHolds().lockRows() == QList { match->id })
        return;

    QByteArray key = match->key;
    m_view->selectLock(match->id);
    m_searchedKey = std::move(key);
}

void TableControl::selectFirstResult()
{
    if (!m_view->selectionModel()->hasSelection() && !m_model->isArranging())
        m_view->selectRow(int(m_model->rows().firstResultRow()));
}

void TableControl::wireViews()
{
    m_filterBar->setViewsMenu(m_viewsMenu);
    connect(m_viewsMenu, &ViewsMenu::viewChosen, this, &TableControl::applyView);
    connect(m_context.registry.action(ActionId::SaveView), &QAction::triggered, this, [this] {
        m_viewsMenu->askToSave({ {}, m_filterBar->text(), m_view->saveLayout(), false });
    });
    connect(
        m_context.registry.action(ActionId::OpenViews), &QAction::triggered, m_filterBar, &FilterBar::openViewsMenu);
    connect(m_context.registry.action(ActionId::ChooseColumns), &QAction::triggered, this,
        [this] { m_view->columnMenu()->popup(m_view->mapToGlobal(QPoint(0, m_view->height() / 8))); });
    connect(&m_savedViews, &SavedViews::notKept, this, [this](const Error& error) {
        m_context.notice.showMessage(Tone::Danger, tr("The change to your views was not saved."), error.detail);
    });
}

// What the operator wants to see, remembered.
void TableControl::wireLooks()
{
    const auto bind = [this](ActionId id, Setting setting, bool whenSet, const std::function<void(bool)>& use) {
        QAction* action = m_context.registry.action(id);
        action->setChecked(m_context.settings.value(setting).toBool() == whenSet);
        use(action->isChecked());
        connect(action, &QAction::toggled, this, [this, setting, whenSet, use](bool on) {
            m_context.settings.setValue(setting, on == whenSet);
            use(on);
        });
    };
    bind(ActionId::ShowEnded, Setting::HideEnded, false,
        [this](bool shown) { m_model->setGhostTime(shown ? endedRowTime : Milliseconds(0)); });
    m_model->foldBrief(true);
    bind(ActionId::ShowBrief, Setting::ShowBrief, true, [this](bool shown) { m_model->showBrief(shown); });
    bind(ActionId::ReduceMotion, Setting::ReducedMotion, true, setMotionReduced);
    connect(m_view, &LockTableView::selectionRefused, this, [this](int limit) {
        m_context.notice.showMessage(Tone::Warning,
            tr("The locks were not selected: you can select at most %L1 at a time.").arg(limit),
            tr("The list has %L1 locks. Use the filter to narrow it first.").arg(m_model->liveRowCount()));
    });
    connect(&Presentation::instance(), &Presentation::changed, this, [this, hidden = QString()]() mutable {
        if (const QString text = std::exchange(hidden, {}); !text.isEmpty() && m_filterBar->text().isEmpty())
            m_filterBar->setText(text);
        // A filter can name a holder, too.
        if (Presentation::isOn()
            && std::ranges::contains(
                parseFilterClauses(m_filterBar->text()), FilterField::Holder, &FilterClause::field)) {
            hidden = m_filterBar->text();
            m_filterBar->setText({});
        }
    });
    QAction* pause = m_context.registry.action(ActionId::PauseTable);
    connect(pause, &QAction::toggled, m_view, &LockTableView::setPaused);
    connect(m_view, &LockTableView::pausedChanged, pause, &QAction::setChecked);
}

void TableControl::applyView(const SavedView& view)
{
    m_context.pages.open(ActionId::FocusTable); // the filter must not change out of sight
    if (!view.layout.isEmpty())
        m_view->restoreLayout(view.layout);
    if (view.rankBy)
        m_view->rankBy(*view.rankBy);
    m_filterBar->setText(upgradedFilter(view.filter));
}

// The rest of the filter would hide some of the holder's locks, so the term replaces it.
void TableControl::showAllOf(const LockRecord& holder)
{
    m_searchedKey.reset();
    m_filterBar->setText(sameHolderTerm(holder));
}

bool TableControl::showHolderOfGroup()
{
    constexpr qsizetype mostDecodedTokens = 200;
    const int row = m_view->currentIndex().row();
    const ListSection* section = m_model->rows().sections().sectionAt(row);
    if (!section || m_model->recordAt(row))
        return false;

    const QList<SharedLock> locks = m_model->rows().sections().firstLocksOf(*section, mostDecodedTokens);
    QHash<QByteArray, const LockRecord*> byHolder;
    for (const SharedLock& lock : locks) {
        if (const QByteArray holder = holderIdentityOf(*lock).key; !holder.isEmpty() && !byHolder.contains(holder))
            byHolder.insert(holder, &*lock);
    }
    if (byHolder.size() == 1) {
        showAllOf(**byHolder.cbegin());
        return true;
    }

    m_model->listAll(section->group);
    if (byHolder.size() > 1)
        m_context.notice.showMessage(
            Tone::Info, tr("This group has several holders. Select one of its locks to choose a holder."));
    return true;
}

void TableControl::wireSelection()
{
    connect(m_view, &LockTableView::selectedLocksChanged, this, [this] { m_mostReleased = -1; });
    connect(m_view, &LockTableView::selectedLocksChanged, this, &TableControl::selectionChanged);
    connect(m_view, &LockTableView::selectionCountChanged, this, &TableControl::selectionChanged);
    connect(m_model, &LockTableModel::countsChanged, this, [this, wasLive = false]() mutable {
        if (std::exchange(wasLive, hasLiveSelection()) != wasLive)
            Q_EMIT selectionChanged();
    });
    connect(m_model, &LockTableModel::arrangingChanged, this, [this](bool isArranging) {
        if (!isArranging && !m_wantedHolds.isEmpty())
            showHolds(std::exchange(m_wantedHolds, {}), m_mostReleased);
    });
    connect(m_view, &LockTableView::typed, this, [this](const QString& text) {
        m_filterBar->focusSearch();
        static_cast<QLineEdit*>(m_filterBar->searchBox())->insert(text);
    });
}

void TableControl::showHolds(const QList<SharedLock>& holds, qsizetype mostReleased)
{
    const LockFilter filter = LockFilter::parse(m_filterBar->text());
    const auto isHidden = [&](const SharedLock& hold) {
        const LockRecord* lock = m_model->record(hold->id);
        return lock && m_model->rowOf(lock->id) < 0 && !filter.accepts(*lock, m_model->now());
    };
    if (std::ranges::any_of(holds, isHidden))
        m_filterBar->setText({});

    m_wantedHolds = m_model->isArranging() ? holds : QList<SharedLock>();
    m_view->selectHolds(m_model->isArranging() ? QList<SharedLock>() : holds);
    m_mostReleased = mostReleased;
}

LockSubject TableControl::selection() const
{
    const SelectedHolds& selected = m_view->selectedHolds();
    QList<SharedLock> holds = selected.holds();
    if (holds.isEmpty() && selected.rowless())
        holds += selected.rowless();
    LockSubject subject = selectionOf(*this, holds);
    subject.mostReleased = m_mostReleased;

    // The filter narrows the holders of a shared lock, but it says nothing about a pinned row or a match that it
    // excludes. Beside a pinned row, it must still guard the other rows.
    const QList<int> rows = selected.rows();
    const auto isPinned = [this](int row) { return m_model->rows().pinned().contains(row); };
    const bool areAllPinned = !rows.isEmpty() && std::ranges::all_of(rows, isPinned);
    bool isFiltered = !selected.rowless() && !areAllPinned;
    for (const int row : rows) {
        const ExtraRow* extra = m_model->rows().extraAt(row);
        if (!extra || extra->kind != ExtraRow::Kind::Match)
            continue;
        isFiltered = false;
        if (holds.isEmpty())
            subject.locks.append({ extra->match.key, extra->match.database });
    }
    if (isFiltered && !subject.locks.isEmpty())
        subject.filter = m_filterBar->text();
    return subject;
}

QList<LockRecord> TableControl::selectedLocks() const { return m_view->selectedLocks(); }

bool TableControl::hasLiveSelection() const { return m_view->hasLiveSelection(); }

void TableControl::setHeldMatches(qsizetype held)
{
    m_otherHeldMatches = held;
    refresh();
}

void TableControl::apply(LockDelta&& delta)
{
    const bool isReset = delta.reset;
    QScrollBar* bar = m_view->verticalScrollBar();
    const int scrolled = bar->value();
    m_model->apply(std::move(delta));
    if (isReset)
        bar->setValue(scrolled);
}

void TableControl::fillMarkMenu()
{
    const auto add = [this](const QString& text, std::optional<KeyMark> mark) {
        connect(m_markMenu->addAction(text), &QAction::triggered, this, [this, mark] {
            QList<KeyMarks::Place> keys;
            for (const QList<LockRecord> selected = selectedLocks(); const LockRecord& lock : selected)
                keys.emplace_back(lock.database, lock.key);
            markKeys(keys, mark);
        });
    };
    add(tr("A &lock"), KeyMark::Lock);
    add(tr("&Not a lock"), KeyMark::None);
    add(tr("&Remove mark"), std::nullopt);
    connect(&m_session, &Session::momentChanged, m_markMenu, [this] { m_markMenu->setEnabled(!m_session.past()); });
}

void TableControl::markKeys(const QList<KeyMarks::Place>& keys, std::optional<KeyMark> mark) const
{
    for (const auto& [database, key] : keys) {
        if (!m_session.deployment())
            break;
        if (const Status kept = m_session.deployment()->markKey(database, key, mark); !kept)
            return m_context.notice.showError(kept.error());
    }
    if (mark == KeyMark::None)
        m_context.notice.showMessage(Tone::Neutral,
            tr("%Ln keys are no longer treated as locks. To undo this, choose Mark as › Remove mark.", nullptr,
                int(keys.size())));
}

void TableControl::refresh()
{
    m_view->setColumnWanted(LockColumn::Database, m_session.shownStatus().databases.size() > 1);
    m_view->setFamilyRedundant(!m_model->hasSeveralFamilies());
    showCounts();
    showEmptyText();
    showHolderHint();
}

void TableControl::showCounts()
{
    const WatchStatus& status = m_session.shownStatus();
    const Health health = healthOf(status);
    FilterBar::Picture picture = health == Health::Live ? FilterBar::Picture::Whole : FilterBar::Picture::Partial;
    if (health == Health::Scanning || health == Health::Rescanning)
        picture = FilterBar::Picture::Scanning;
    m_possible->setPossibleLocks(status.possibleSample, status.possible, status.databases.size() > 1);

    // The total changes with every brief hold, and would contradict their snapshot.
    const qsizetype listed = m_model->liveRowCount() + m_model->rows().brief().heldCount() + m_otherHeldMatches;
    if (!listsOnlySelectedKeys(status.possibleSample)) {
        m_filterBar->setCounts(listed, m_model->listsAllBriefHolds() ? listed : m_model->shownTotalCount(), picture);
        return;
    }

    // The rows that only a pattern selects are counted in the section of possible locks.
    qsizetype locks = listed;
    const bool isFiltered = !m_filterBar->text().trimmed().isEmpty();
    for (int row = 0; isFiltered && row < m_model->rowCount(); ++row) {
        if (const LockRecord* lock = m_model->recordAt(row); lock && isPossible(*lock))
            --locks;
    }
    m_filterBar->setCounts(std::max<qsizetype>(locks, 0), qsizetype(status.locks), picture);
}

void TableControl::showEmptyText()
{
    const WatchStatus& status = m_session.shownStatus();
    EmptyReason reason = EmptyReason::NoLocks;
    if (m_model->totalCount() > 0 && m_model->isArranging())
        reason = EmptyReason::Arranging;
    else if (m_model->totalCount() > 0 && !m_filterBar->text().trimmed().isEmpty())
        reason = EmptyReason::Filtered;
    const bool isSandbox = m_session.deployment() && m_session.deployment()->isSandbox();
    const bool isPast = m_session.past() && reason == EmptyReason::NoLocks;
    EmptyText text = isPast ? emptyPastText(*m_session.past()) : emptyText(status, reason, isSandbox, m_user);
    // A snapshot of brief holds is often empty, and a text would flash.
    const bool isBusy = m_model->hasBriefLocks() && status.link == LinkState::Ready;
    if (isBusy && m_model->showsBrief())
        text = {};
    else if (isBusy)
        text = { tr("Short-lived locks are hidden"), tr("Press Ctrl+B to show them.") };
    // Below pinned rows, the only thing to say is that a filter matches nothing.
    const PinnedRows& pinned = m_model->rows().pinned();
    if (pinned.count() > 0 && (reason != EmptyReason::Filtered || pinned.contains(m_model->rows().firstResultRow())))
        text = {};

    m_view->setEmptyText(text.title, text.detail);
    const bool isEmpty = m_model->totalCount() == 0 && m_model->rowCount() == 0 && !m_session.past() && !isBusy;
    const bool isReached = status.link == LinkState::Ready;
    const bool isNowhere = status.link == LinkState::Closed || (status.link == LinkState::Lost && !status.wasReached());
    m_offers[0]->setVisible(isEmpty && isReached && status.completeness.complete);
    m_offers[1]->setVisible(isEmpty && isNowhere);
    m_offers[2]->setVisible(isEmpty && isNowhere && m_context.registry.action(ActionId::Connections)->isEnabled());
    m_offers[3]->setVisible(isEmpty && isNowhere);
}

} // namespace lockscope
