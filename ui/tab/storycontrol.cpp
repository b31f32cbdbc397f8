// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/storycontrol.h"

#include "assessment/problemtext.h"
#include "base/text/bytetext.h"
#include "common/session.h"
#include "common/sessiontrace.h"
#include "locktable/filterbar.h"
#include "locktable/locktablemodel.h"
#include "locktable/locktableview.h"
#include "locktable/trendsampler.h"
#include "past/recordingkeeper.h"
#include "past/recordingsign.h"
#include "reports/diagnosis/lockchronicle.h"
#include "story/currenthold.h"
#include "story/searchresults.h"
#include "story/storypage.h"
#include "tab/pagelist.h"
#include "tab/pagesubject.h"
#include "tab/pastcontrol.h"
#include "tab/tablecontrol.h"
#include "trends/activitypane.h"

#include <QAction>
#include <QLineEdit>

namespace lockscope {

namespace {

/// Selects and focuses the row of a key that only the search has found, so that the list's shortcuts act on it.
void focusUnlistedMatch(const TableControl& table, const QByteArray& key, qint32 database)
{
    const LockTableModel* model = table.model();
    for (int row = int(model->rows().sections().rowCount()); row < model->rowCount(); ++row) {
        const ExtraRow* extra = model->rows().extraAt(row);
        if (model->recordAt(row) || extra->match.key != key || extra->match.database != database)
            continue;
        table.view()->selectRow(row);
        return table.view()->setFocus(Qt::OtherFocusReason);
    }
}

} // namespace

StoryControl::StoryControl(const WindowContext& context, TableControl& table, const PageSubject& subject,
    PastControl& past, const ActivityPane& activity, const TrendSampler& sampler)
    : QObject(context.window)
    , m_context(context)
    , m_table(table)
    , m_subject(subject)
    , m_past(past)
    , m_activity(activity)
    , m_sampler(sampler)
    , m_traceTip(context.registry.action(ActionId::Trace)->toolTip())
    , m_results(new SearchResults(context.session, *table.model(), context.window))
{
    const auto on
        = [this](ActionId id, auto slot) { connect(m_context.registry.action(id), &QAction::triggered, this, slot); };
    context.pages.addPage(ActionId::ShowHistory, [this] { return makePage(); });
    disconnect(context.registry.action(ActionId::ShowHistory), &QAction::triggered, &context.pages, nullptr);
    on(ActionId::ShowHistory, &StoryControl::showAllLocks);
    on(ActionId::ShowLockHistory, [this] { show(historySubject()); });
    on(ActionId::Trace, &StoryControl::showTrace);
    connect(&past, &PastControl::fileChanged, this, &StoryControl::followRecording);
    connect(&past.keeper(), &RecordingKeeper::changed, this, &StoryControl::followKeeper);
    connect(&context.session, &Session::deploymentChanged, this, [this] {
        m_recent.reset();
        followKeeper();
        followRecording();
    });
    connect(&past, &PastControl::overlapReached, this, [this](const LockName& lock, qint64 ms) {
        show({ .locks = { { lock.key, lock.database } }, .atMs = ms });
    });
    connect(&context.session.trace(), &SessionTrace::refusalChanged, this, &StoryControl::updateTraceAction);
    context.session.trace().setLockFinder([model = table.model()](LockId id) { return model->record(id); });
    wireSearch();
    updateTraceAction();
}

void StoryControl::wireSearch()
{
    FilterBar* filter = m_table.filterBar();
    connect(filter, &FilterBar::filterChanged, this, [this, filter] { m_results->setText(filter->text()); });
    connect(qobject_cast<QLineEdit*>(filter->searchBox()), &QLineEdit::returnPressed, m_results,
        &SearchResults::chooseFirst);
    connect(
        m_results, &SearchResults::keyChosen, this, [this](const QByteArray& key, qint32 database, bool showsDetails) {
            if (showsDetails)
                focusUnlistedMatch(m_table, key, database);
            sendLockRequest(*m_results, showsDetails ? LockRequest::Action::Show : LockRequest::Action::History,
                { { { key, database } } });
        });
    connect(m_results, &SearchResults::heldMatchesChanged, &m_table, &TableControl::setHeldMatches);
    connect(m_table.view(), &LockTableView::matchActivated, m_results,
        [this](int row) { m_results->choose(m_table.model()->rows().extraAt(row)->match); });
    connect(m_results, &SearchResults::holderChosen, this,
        [this](const QString& holder) { show({})->showHoldsOf(holder); });
}

QWidget* StoryControl::makePage()
{
    m_page
        = new StoryPage(m_context.session, *m_table.model(), m_context.settings, m_context.auditFile, m_context.window);
    m_page->setUnrecordedSource([this] { return unrecorded(); });
    m_page->setRecording(m_past.file(), m_past.isFileOpened());
    m_page->showLocks({}, tr("All locks"), 0);
    connect(m_page, &StoryPage::momentWanted, &m_past, &PastControl::goToLock);
    connect(m_page, &StoryPage::preferencesWanted, m_past.sign(), &RecordingSign::preferencesWanted);
    return m_page;
}

LockSubject StoryControl::historySubject() const
{
    const std::optional<SubjectLock> lock = m_subject.one();
    if (!lock)
        return {};
    if (!m_subject.isList())
        return m_subject.all();

    // An ended hold remains the target. Without one, the page would take whoever holds the lock now.
    const bool keepsHold = lock->hasHold && (!lock->isGone || lock->record.id.isValid()) && !m_context.session.past();
    return { { { lock->record.key, lock->record.database, keepsHold ? SharedLock(lock->record) : SharedLock() } } };
}

/// The Activity view is the history of all locks. From there, the action leads on to the list of their holds.
void StoryControl::showAllLocks()
{
    if (m_activity.isVisible())
        show({});
    else
        Q_EMIT activityWanted();
}

void StoryControl::showTrace()
{
    // On the page itself, the trace is about the locks that the page shows.
    if (m_context.pages.current() == ActionId::ShowHistory)
        return m_page->showTrace();

    const bool hasSeveralRows = m_subject.isList() && m_subject.all().locks.size() > 1;
    show(hasSeveralRows ? LockSubject() : historySubject())->showTrace();
}

StoryPage* StoryControl::show(const LockSubject& subject)
{
    constexpr qsizetype mostStoryKeys = 100; // each is compared with every recorded key
    Problem named;
    for (qsizetype i = 0; i < std::min(subject.locks.size(), mostStoryKeys); ++i)
        named.keys += subject.locks.at(i).key;
    LockSelection locks = selectionOfKeys(named.keys, subject.locks.value(0).database);
    if (!subject.pattern.isEmpty()) {
        locks.key.reset();
        locks.matches = { subject.pattern };
    }
    m_context.pages.open(ActionId::ShowHistory);
    const ActivityPeriod usual = m_activity.period();
    m_page->setUsualPeriod(activityBarMs(usual) * activityBarCount);
    m_page->currentHold()->setSlowdownSource([locks, sampler = &m_sampler, usual](const ChartPeriod& period) {
        return slowdownNoteOf(sampler->trends().log(usual), locks, period);
    });
    m_page->showLocks(locks,
        !subject.pattern.isEmpty() ? displayText(subject.pattern)
            : named.keys.isEmpty() ? tr("All locks")
                                   : problemSubject(named),
        subject.atMs, m_context.session.past() ? 0 : subject.periodMs);
    m_page->currentHold()->setLock(locks.key ? std::optional(subject.locks.constFirst()) : std::nullopt);
    return m_page;
}

void StoryControl::take(const LockDelta& delta, const RecentHolds::Events& events)
{
    m_results->takeEvents(*events);
    if (m_recent)
        m_recent->take(delta, events, QDateTime::currentMSecsSinceEpoch());
}

void StoryControl::followKeeper()
{
    const std::optional<RecorderStatus> status = m_past.keeper().status();
    const bool isRecorded
        = m_past.keeper().isShared() || (status && (!status->error || status->error->kind == ErrorKind::Taken));
    if (isRecorded || !m_context.session.deployment())
        m_recent.reset();
    else if (!m_recent)
        m_recent.emplace();
}

std::optional<UnrecordedHolds> StoryControl::unrecorded() const
{
    if (!m_recent)
        return std::nullopt;
    return UnrecordedHolds { *m_recent, m_context.session.past() ? nullptr : m_table.model()->census().rows };
}

void StoryControl::followRecording()
{
    m_results->setRecording(m_past.file());
    if (m_page)
        m_page->setRecording(m_past.file(), m_past.isFileOpened());
}

void StoryControl::updateTraceAction()
{
    const QString refusal = m_context.session.trace().refusal();
    QAction* action = m_context.registry.action(ActionId::Trace);
    action->setEnabled(refusal.isEmpty());
    action->setToolTip(refusal.isEmpty() ? m_traceTip : refusal);
}

} // namespace lockscope
