// SPDX-License-Identifier: GPL-3.0-or-later
#include "lockdetails/lockdetailspanel.h"

#include "base/async/singleshot.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "card/cardview.h"
#include "card/factrows.h"
#include "card/livecard.h"
#include "card/stepbox.h"
#include "common/locktext.h"
#include "common/presentation.h"
#include "common/style/icons.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/shortening.h"
#include "common/widgets/viewsetup.h"
#include "common/widgets/wraplayout.h"
#include "families/lockrole.h"
#include "lockdetails/lockfacts.h"
#include "lockdetails/rhythmstrip.h"
#include "locks/renewedtoken.h"
#include "problems/problemsubject.h"
#include "table/secretpossible.h"

#include <QAction>
#include <QHeaderView>
#include <QPushButton>
#include <QStackedWidget>
#include <QTableView>
#include <QToolButton>

namespace lockscope {

namespace {

// Walking through the table with the arrow keys must not ask the server at every row.
constexpr std::chrono::milliseconds lookDelay { 180 };
constexpr int historyLines = 9;

QToolButton* makeButton(QAction* action, Qt::ToolButtonStyle style, QWidget* parent)
{
    auto* button = new QToolButton(parent);
    button->setDefaultAction(action);
    button->setToolButtonStyle(style);
    return button;
}

/// The present says nothing about the usual hold of that time, and no step can change the past.
LockCard recordedLocksCard(std::span<const SharedLock> locks, CardContext context)
{
    context.report = nullptr;
    LockCard card = selectionCard(locks, context);
    card.next = {};
    card.furtherSteps.clear();
    card.releaseCount = 0;
    return card;
}

/// Whether `event` ends a hold that began after `hold`, which is a record of the live watch.
bool endsLaterHold(const LockEvent& event, const LockRecord& hold, const Clock& clock)
{
    constexpr qint64 toleranceMs = 10;
    const auto age = std::chrono::duration_cast<Milliseconds>(clock.now() - hold.firstSeen);
    const qint64 seenMs = clock.wallNow().toMSecsSinceEpoch() - age.count();
    return event.id != hold.id && event.hold.isStartKnown
        && event.holdEndMs() - event.hold.heldMs > seenMs + toleranceMs;
}

} // namespace

LockDetailsPanel::LockDetailsPanel(const Session& session, Settings& settings, const Actions& actions, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_history(new ActivityModel(ActivityModel::defaultCapacity, this))
    , m_pages(new QStackedWidget(this))
    , m_card(new CardView(settings, this))
    , m_live(new LiveCard(session, m_card))
    , m_rhythm(new RhythmStrip(session.clock(), this))
    , m_lookDelay(new QTimer(this))
{
    buildCard(actions);
    m_pages->addWidget(buildFindingPage());
    m_pages->addWidget(m_card);
    flushLayout<QVBoxLayout>(this)->addWidget(m_pages);

    connect(&session, &Session::deploymentChanged, this, [this] {
        m_history->clear();
        m_selection = {};
        m_group.reset();
        showNothing();
    });
    connect(&session, &Session::momentChanged, this, &LockDetailsPanel::refresh);
    connect(&Presentation::instance(), &Presentation::changed, this, &LockDetailsPanel::refresh);
    connect(actions.look, &QAction::triggered, m_live, &LiveCard::readKey);
    setUpSingleShot(*m_lookDelay, this, &LockDetailsPanel::look);
}

QWidget* LockDetailsPanel::takeHeading()
{
    auto* heading = new QWidget;
    QWidget* badge = m_card->verdictBadge();
    flushLayout<QHBoxLayout>(heading)->addWidget(badge, 0, Qt::AlignLeading);

    const auto followPage = [this, badge] { badge->setVisible(m_pages->currentWidget() == m_card); };
    connect(m_pages, &QStackedWidget::currentChanged, badge, followPage);
    followPage();
    return heading;
}

void LockDetailsPanel::buildCard(const Actions& actions)
{
    QToolButton* copy = makeButton(actions.copyToken, Qt::ToolButtonIconOnly, m_card);
    copy->setAutoRaise(true);
    m_card->addTokenButton(copy);

    m_historyButton = m_card->stepBox()->addButton(tr("History"));
    m_historyButton->setObjectName(QStringLiteral("cardHistory"));
    connect(m_historyButton, &QPushButton::clicked, this,
        [this] { sendLockRequest(*this, LockRequest::Action::History, m_card->target()); });

    m_events = buildHistory();
    m_valueButtons = buildValueButtons(actions);
    m_card->addToFold(CardView::Fold::Evidence, m_rhythm);
    m_card->addToFold(CardView::Fold::Evidence, m_events);
    m_card->addToFold(CardView::Fold::Value, m_valueButtons);
    connect(m_card, &CardView::cardShown, this, [this] {
        if (m_record && !m_rhythm->isHidden())
            m_rhythm->show(*m_record, m_gone, m_session.clock().now());
    });
}

QWidget* LockDetailsPanel::buildValueButtons(const Actions& actions)
{
    auto* buttons = new QWidget;
    auto* row = new WrapLayout(buttons, { 6, 6 });
    for (QAction* action : { actions.showValue, actions.showHolder, actions.look })
        row->addWidget(makeButton(action, Qt::ToolButtonTextBesideIcon, buttons));

    auto* copy = new QToolButton(buttons);
    copy->setText(tr("Copy as"));
    copy->setIcon(themedIcon(QStringLiteral("copy")));
    copy->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    copy->setPopupMode(QToolButton::InstantPopup);
    copy->setMenu(actions.copyMenu);
    row->addWidget(copy);
    return buttons;
}

QWidget* LockDetailsPanel::buildFindingPage()
{
    auto* area = new QScrollArea;
    setUpScrolling(area, tr("Details of the selected row"));
    area->setWidget(new QWidget);
    m_finding = keyWrappingLabel(area->widget());
    addParts(paddedLayout<QVBoxLayout>(area->widget(), { paneMargin, controlSpacing, paneMargin, controlSpacing }),
        { m_finding, boxStretch(1) });
    return area;
}

QWidget* LockDetailsPanel::buildHistory()
{
    auto* view = new QTableView;
    view->setModel(m_history);
    view->setAccessibleName(tr("Recent events for this lock"));
    view->setSelectionMode(QAbstractItemView::NoSelection);
    view->setFocusPolicy(Qt::TabFocus);
    view->setTabKeyNavigation(false);
    view->setShowGrid(false);
    view->setWordWrap(false);
    view->horizontalHeader()->hide();
    view->verticalHeader()->hide();
    const int line = view->fontMetrics().height() + 6;
    view->verticalHeader()->setDefaultSectionSize(line);
    view->horizontalHeader()->resizeSection(
        int(ActivityColumn::Time), view->fontMetrics().horizontalAdvance(QStringLiteral("00:00:00.000000")));
    view->horizontalHeader()->setSectionResizeMode(int(ActivityColumn::Event), QHeaderView::Stretch);
    markShortenedColumns(view, { int(ActivityColumn::Event) });
    view->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);

    QLabel* none = textLabel(tr("No events since Lockscope started watching."));
    makeNote(none);
    auto* box = new QWidget;
    addParts(flushLayout<QVBoxLayout>(box), { mutedLabel(tr("Recent events for this lock")), none, view });
    const auto update = [this, view, none, line] {
        const bool empty = m_history->rowCount() == 0;
        view->setFixedHeight(line * std::min<int>(m_history->rowCount(), historyLines));
        view->setHidden(empty);
        none->setVisible(empty);
    };
    connect(m_history, &QAbstractItemModel::rowsInserted, view, update);
    connect(m_history, &QAbstractItemModel::rowsRemoved, view, update);
    connect(m_history, &QAbstractItemModel::modelReset, view, update);
    update();
    return box;
}

void LockDetailsPanel::appendEvents(const EventBatch& events) { m_history->append(events); }

void LockDetailsPanel::showEventsUntil(qint64 ms) { m_history->setUntil(ms); }

void LockDetailsPanel::showLock(const LockRecord& record)
{
    m_record = record;
    m_chosen = record;
    m_look.reset();
    m_isRecorded = m_session.past().has_value();
    m_gone = false;
    m_history->setFilter(ActivityFilter { record.key, record.database });
    refresh();
    m_lookDelay->start(lookDelay);
    Q_EMIT lockChanged();
}

void LockDetailsPanel::updateLock(const LockRecord* record)
{
    if (!m_record)
        return;

    if (record && (!continuesToken(*m_record, *record) || m_gone)) {
        m_look.reset(); // it was of the previous holder
        m_lookDelay->start(lookDelay);
    }
    m_gone = !record;
    if (record) {
        m_record = *record;
        m_isRecorded = m_session.past().has_value();
    }

    // This is called for every frame, and the card of a selection has a pace of its own.
    if (!showsSelection())
        refresh();
    Q_EMIT lockChanged();
}

void LockDetailsPanel::showNothing()
{
    m_record.reset();
    m_lookDelay->stop();
    refresh();
    Q_EMIT lockChanged();
}

void LockDetailsPanel::setSelection(const LockSubject& selection)
{
    const bool hadFinding = hasFinding();
    m_selection = selection;
    refresh();
    if (hadFinding != hasFinding())
        Q_EMIT lockChanged();
}

void LockDetailsPanel::setOwnControls(QWidget* controls) { m_card->setOwnControls(controls); }

void LockDetailsPanel::showOwnControls(bool isShown)
{
    if (std::exchange(m_isOwn, isShown) != isShown)
        refresh();
}

void LockDetailsPanel::setProblem(std::shared_ptr<const Problem> problem, std::shared_ptr<const GroupSummary> lead)
{
    if (problem == m_problem && lead == m_lead)
        return;

    const bool hadFinding = hasFinding();
    m_problem = std::move(problem);
    m_lead = std::move(lead);
    if (!showsSelection())
        refresh();
    if (hadFinding != hasFinding())
        Q_EMIT lockChanged();
}

void LockDetailsPanel::setGroup(std::optional<GroupDescription> group, const LockSubject& keys)
{
    if (!group && !m_group)
        return;

    const bool hadFinding = hasFinding();
    m_group = std::move(group);
    m_groupKeys = keys;
    if (m_group && !keys.locks.isEmpty())
        m_group->endings = endingsOf(keys);
    refresh();
    if (hadFinding != hasFinding())
        Q_EMIT lockChanged();
}

QStringList LockDetailsPanel::endingsOf(const LockSubject& keys) const
{
    constexpr qsizetype mostEndings = 3;
    constexpr int longestKey = 60;
    const LockSubject::Lock& first = keys.locks.constFirst();
    const auto isOfGroup = [&](const LockEvent& event) {
        return event.database == first.database
            && (keys.pattern.isEmpty() ? event.key == first.key : groupPatternOf(event.key) == keys.pattern);
    };

    QStringList lines;
    for (const QList<LockEvent> events = m_history->latestEndings(isOfGroup, mostEndings);
         const LockEvent& one : events) {
        const QString key = keys.pattern.isEmpty() ? QString() : QString(u' ' + displayText(one.key, longestKey));
        lines += QString(wallSecondText(one.atMs) + u' ' + lockEventTitle(one).toLower() + key);
    }
    return lines;
}

void LockDetailsPanel::setFinding(const QString& text)
{
    const bool hadFinding = hasFinding();
    const bool showedSelection = showsSelection();
    m_finding->setText(text);
    if (showedSelection != showsSelection())
        refresh();
    if (hadFinding != hasFinding())
        Q_EMIT lockChanged();
}

bool LockDetailsPanel::hasFinding() const
{
    return m_problem || m_lead || m_group || showsSelection() || !m_finding->text().isEmpty();
}

std::optional<LockRecord> LockDetailsPanel::unlisted() const
{
    return m_record && !m_record->id.isValid() && !m_gone ? m_record : std::nullopt;
}

void LockDetailsPanel::look()
{
    if (!m_session.deployment() || !m_record || m_session.past())
        return;

    onFinished(m_session.deployment()->inspect({ m_record->key, { m_record->database, {} } }), this,
        [this, key = m_record->key, database = m_record->database](const Result<LockInspection>& inspection) {
            if (!m_record || m_record->key != key || m_record->database != database || m_session.past())
                return;
            m_look = inspection;
            refresh();
        });
}

// The row of a group has a card of its own, which includes its rates.
bool LockDetailsPanel::showsSelection() const
{
    return m_selection.locks.size() > 1 && m_selection.locks.constFirst().hold && !m_group
        && m_finding->text().isEmpty();
}

// A recorded lock has no meaningful times in the live view, nor has a live one in the past.
bool LockDetailsPanel::isOfShownTime() const { return m_isRecorded == m_session.past().has_value(); }

void LockDetailsPanel::refresh()
{
    CardSource source = showsSelection() ? selectionSource()
        : m_record                       ? lockSource()
        : m_group                        ? groupSource()
                                         : problemSource();
    source.followsShownTime = showsSelection() || m_record || m_group;
    refreshExtras();
    m_historyButton->setVisible(!source.target.locks.isEmpty());
    m_live->follow(source);
    m_pages->setCurrentIndex(source.make ? 1 : 0);
}

/// The parts that only the card of one lock has.
void LockDetailsPanel::refreshExtras()
{
    const bool isOneLock = m_record && !showsSelection();
    const bool hasRhythm = isOneLock && (m_record->hasDeadline() || m_record->extras->rhythm);
    m_rhythm->setVisible(hasRhythm && isOfShownTime());
    m_events->setVisible(isOneLock && isOfShownTime());
    m_valueButtons->setVisible(isOneLock);
    m_card->showOwnControls(isOneLock && m_isOwn);

    const WatchStatus& status = m_session.shownStatus();
    const bool namesDatabase = isOneLock
        && (status.databases.size() > 1 || m_record->database != status.databases.value(0, status.database));
    m_card->setPlace(namesDatabase ? tr("Database %1").arg(m_record->database) : QString());
}

CardSource LockDetailsPanel::selectionSource() const
{
    const auto make = [locks = m_selection.locks, isPast = m_session.past().has_value()](const CardContext& context) {
        std::vector<SharedLock> holds;
        for (const LockSubject::Lock& lock : locks) {
            if (lock.hold)
                holds.push_back(lock.hold);
        }
        return isPast ? recordedLocksCard(holds, context) : selectionCard(holds, context);
    };
    return { make, m_selection };
}

CardSource LockDetailsPanel::groupSource() const
{
    const bool isPast = m_session.past().has_value();
    std::vector<SharedLock> holds;
    for (const LockSubject::Lock& lock : m_selection.locks) {
        if (lock.hold && !isPast) // no step can change the past
            holds.push_back(lock.hold);
    }

    // Without selected holds, the target only leads to the history.
    LockSubject target = m_selection;
    if (holds.empty() && !m_groupKeys.locks.isEmpty()) {
        const LockSubject::Lock& first = m_groupKeys.locks.constFirst();
        target = { .locks = { { first.key, first.database } }, .mostReleased = 0 };
    }
    target.pattern = m_groupKeys.pattern;

    const auto make = [group = *m_group, holds = std::move(holds), isPast](CardContext context) {
        context.report = isPast ? nullptr : context.report;
        // The sample can have possible locks that are not selected.
        if (std::ranges::any_of(group.sample, [](const SharedLock& lock) { return mayStoreSecret(*lock); }))
            context.disclosure = Disclosure::Nothing;
        return groupCard(group, holds, context);
    };
    return { make, target };
}

CardSource LockDetailsPanel::problemSource() const
{
    CardSource source;
    if (m_problem) {
        source.make = [problem = m_problem](const CardContext& context) { return problemCard(*problem, context); };
        source.target = subjectOfProblem(*m_problem);
    } else if (m_lead) {
        source.make = [lead = m_lead](const CardContext& context) { return leadCard(*lead, {}, context); };
        source.target = { .locks = { { m_lead->keys.value(0), m_lead->database } },
            .pattern = m_lead->keys.size() == 1 ? QByteArray() : m_lead->glob };
    }
    if (!m_session.past())
        source.key = factSubjectOfFinding(m_problem.get(), m_lead.get());
    return source;
}

LockSubject LockDetailsPanel::lockTarget() const
{
    const LockRecord& lock = *m_record;
    if (m_gone || m_session.past()) {
        // Without the ended hold, the History button would open a page that acts on the next holder.
        const bool keepsHold = !m_isRecorded && isOfShownTime() && lock.id.isValid();
        const SharedLock hold = keepsHold ? SharedLock(lock) : SharedLock();
        return { .locks = { { lock.key, lock.database, hold } }, .mostReleased = 0 };
    }

    // The list's selection also has the filter, which can narrow the holders of a shared lock.
    const LockSubject::Lock selected = m_selection.locks.value(0);
    if (selected.hold && selected.key == lock.key && selected.database == lock.database)
        return m_selection;
    return withSelectedHolds(selectionOf(*this, { SharedLock(lock) }), selectionOf(*this, { m_chosen }));
}

CardSource LockDetailsPanel::lockSource() const
{
    const SharedLock hold(*m_record);
    if (m_gone) {
        const LockCard card {
            .verdict = tr("Gone"), .tone = CardTone::Muted, .subject = displayText(hold->key), .reason = goneText()
        };
        return { [card](const CardContext&) { return card; }, lockTarget() };
    }

    // The card of one lock is made in the GUI thread, so it may use the panel.
    const auto make = [this, hold](CardContext context) {
        context.isOwn = m_isOwn;
        const bool isOfLead = m_lead && !m_isOwn && m_lead->keys.value(0) == hold->key;
        LockCard card = m_session.past() ? recordedLocksCard({ &hold, 1 }, context)
            : isOfLead                   ? leadCard(*m_lead, hold, context)
                                         : lockCard(hold, context);
        if (isOfShownTime())
            card.evidence += watchEvidence(presentable(*hold), m_session.shownStatus(), context.now);
        if (m_look && !m_session.past() && context.disclosure != Disclosure::Nothing)
            card.evidence += inspectionEvidence(*hold, *m_look, context.now);
        return card;
    };
    const bool isHeldNow = !m_isRecorded && isOfShownTime();
    return { make, lockTarget(),
        isHeldNow ? std::optional(FactSubject { hold->database, hold->key, hold, true }) : std::nullopt };
}

/// From the newest event back to the end of this hold: what came after that end is the next holder's.
QString LockDetailsPanel::goneText() const
{
    // No event has the id of an own hold, and its controls say how it ended.
    if (m_isOwn)
        return tr("You no longer hold this lock.");

    const LockEvent* next = nullptr;
    for (int row = 0; row < m_history->rowCount(); ++row) {
        const LockEvent* event = m_history->eventAt(row);
        if (event->kind == LockEventKind::Gap || event->isOfField)
            continue;
        if (!next && !event->forcedBy.isEmpty())
            return tr("The lock was force-released by %1 at %2.")
                .arg(tokenText(event->forcedBy.toUtf8()), wallTimeText(event->atMs));
        // The latest event of a busy lock changes with every frame, and is not about this hold.
        if (!m_isRecorded && endsLaterHold(*event, *m_record, m_session.clock()))
            return tr("This hold has ended, and the lock has been acquired again since.");
        if (event->kind == LockEventKind::Released || event->kind == LockEventKind::Expired
            || event->kind == LockEventKind::Evicted || event->kind == LockEventKind::Forgotten)
            return next ? tr("This hold has ended, and the lock was acquired again at %1. Select the new row "
                             "to see the current holder.")
                              .arg(wallTimeText(next->atMs))
                        : tr("The lock is gone. Last event: %1 at %2.")
                              .arg(lockEventTitle(*event).toLower(), wallTimeText(event->atMs));
        if (event->id == m_record->id)
            break; // how it ended is not told
        next = event;
    }
    return tr("The lock is gone.");
}

} // namespace lockscope
