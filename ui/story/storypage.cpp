// SPDX-License-Identifier: GPL-3.0-or-later
#include "story/storypage.h"

#include "base/durationtext.h"
#include "base/files/savefile.h"
#include "base/text/shortkey.h"
#include "card/cardview.h"
#include "common/clipboard.h"
#include "common/presentation.h"
#include "common/session.h"
#include "common/sessiontrace.h"
#include "common/style/icons.h"
#include "common/style/stylemetrics.h"
#include "common/urgencytone.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/elidedlabel.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/savedialog.h"
#include "common/widgets/separatorline.h"
#include "common/widgets/shortening.h"
#include "common/widgets/taborder.h"
#include "past/holdspanel.h"
#include "past/pasttext.h"
#include "problems/incidentfile.h"
#include "reports/diagnosis/pagereport.h"
#include "story/currenthold.h"
#include "story/holdtext.h"
#include "story/storyview.h"
#include "trace/commandlist.h"
#include "trace/tracepanel.h"
#include "trends/activitylog.h"

#include <QAbstractItemView>
#include <QBuffer>
#include <QComboBox>
#include <QKeyEvent>
#include <QLabel>
#include <QMenu>
#include <QPushButton>
#include <QTabWidget>
#include <QToolButton>

namespace lockscope {

namespace {

constexpr qint64 storyMinuteMs = 60'000;
constexpr qint64 quietStoryMs = storyMinuteMs * 60 * 24;
constexpr Milliseconds shortestStoryPause { 1000 };
constexpr int restAfterStoryRead = 10; // times as long as the read took

/// A layout takes the preferred height of wrapped text for a minimum, and would push the tabs over the chart.
class ShrinkingStoryTabs final : public QTabWidget {
public:
    using QTabWidget::QTabWidget;
    [[nodiscard]] bool hasHeightForWidth() const override { return false; }
};

} // namespace

StoryPage::StoryPage(
    const Session& session, const LockTableModel& model, Settings& settings, const QString& auditFile, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_reader(new HistoryReader(auditFile, this))
    , m_charting(this, &StoryPage::makeChart, [this](const ChartJob& job) { takeChart(job); })
    , m_writing(this, &StoryPage::writeChronicle, [this](const ChronicleJob& job) { showChronicle(job); })
    , m_title(new ElidedLabel(this))
    , m_since(new QComboBox(this))
    , m_current(new CurrentHold(session, model, settings, this))
    , m_message(new MessageStrip(this))
    , m_sentence(new MessageStrip(this))
    , m_lanes(new StoryView(this))
    , m_tabs(new ShrinkingStoryTabs(this))
    , m_holds(new HoldsPanel(auditFile, this))
    , m_trace(new TracePanel(session, this))
    , m_commands(new CommandList(session.trace(), this))
    , m_count(new QLabel(this))
    , m_clear(new QToolButton(this))
{
    setObjectName(QStringLiteral("storyPage"));
    m_message->setClosable(true);
    m_sentence->setObjectName(QStringLiteral("storySentence"));
    buildTabs();
    auto* layout = flushLayout<QVBoxLayout>(this, 0);
    auto* history = addParts(new QVBoxLayout, { m_message, m_sentence, m_lanes, { m_tabs, 1 } });
    history->setContentsMargins(paneMargin, controlSpacing, paneMargin, 0);
    history->setSpacing(controlSpacing);
    m_body = addParts(new QBoxLayout(QBoxLayout::BottomToTop), { { history, 1 }, m_current });
    addParts(layout, { buildHeader(), separatorLine(this), { m_body, 1 } });
    orderTabs(layout);
    wireSources();
    wireChart();
}

void StoryPage::buildTabs()
{
    m_tabs->setAccessibleName(tr("Details of the history"));
    m_tabs->setDocumentMode(true);
    m_tabs->addTab(m_trace, tr("Clients"));
    m_tabs->addTab(m_holds, tr("Holds"));
    m_tabs->addTab(m_commands, tr("Commands"));

    m_count->setObjectName(QStringLiteral("holdCount"));
    m_clear->setObjectName(QStringLiteral("clearPeriod"));
    m_clear->setText(tr("Clear"));
    m_clear->setToolTip(tr("Clear the selected period (Esc)"));
    m_clear->hide();
    m_count->setMinimumHeight(m_clear->sizeHint().height());
    auto* corner = new QWidget(this);
    addParts(paddedLayout<QHBoxLayout>(corner, { 0, 0, 0, fineMargin }), { m_count, m_clear });
    m_tabs->setCornerWidget(corner);
}

QLayout* StoryPage::buildHeader()
{
    auto* back = new QPushButton(themedIcon(QStringLiteral("back")), tr("Locks"), this);
    m_back = back;
    back->setFlat(true);
    back->setAccessibleName(tr("Back to the locks"));
    back->setShortcut(Qt::ALT | Qt::Key_B);
    back->setObjectName(QStringLiteral("leaveStory"));
    connect(back, &QPushButton::clicked, this, &QWidget::hide);
    makeBold(m_title);
    m_title->setElideMode(Qt::ElideMiddle);
    markShortened(m_title);
    m_since->setAccessibleName(tr("Time"));
    m_since->setObjectName(QStringLiteral("storyPeriod"));
    // The periods of the Activity pane, in the order of ActivityPeriod.
    for (const QString& text : { tr("Last 2 minutes"), tr("Last 15 minutes"), tr("Last 2 hours"), tr("Last 24 hours") })
        m_since->addItem(text, activityBarMs(ActivityPeriod(m_since->count())) * activityBarCount);
    connect(m_since, &QComboBox::activated, this, [this](int index) {
        m_preset = index;
        m_focusMs = 0;
        m_isPresetChosen = true;
        m_isOpening = false;
        readAgain();
    });

    auto* header
        = addParts(new QHBoxLayout, { back, { m_title, 1 }, m_trace->buttons(), m_since, buildCopy(), buildExport() });
    header->setContentsMargins(controlSpacing, controlSpacing, paneMargin, controlSpacing);
    header->setSpacing(controlSpacing);
    return header;
}

QWidget* StoryPage::buildCopy()
{
    auto* button = new QPushButton(tr("Copy"), this);
    button->setObjectName(QStringLiteral("copyPage"));
    button->setToolTip(tr("Copy what this page says, without tokens"));
    connect(button, &QPushButton::clicked, this, [this] {
        copyText(pageReportText(report()));
        m_message->showMessage(Tone::Positive, tr("The page was copied as text."));
    });
    return button;
}

QWidget* StoryPage::buildExport()
{
    auto* button = new QPushButton(tr("E&xport"), this);
    auto* menu = new QMenu(button);
    menu->setObjectName(QStringLiteral("storyExport"));
    button->setMenu(menu);

    menu->addAction(tr("T&his page as HTML or text…"), this, [this] {
        const SaveRequest request { tr("Export the page"), tr("HTML or text (*.html *.txt)"), QStringLiteral("html"),
            QStringLiteral("lock-history.html"), { m_reader->file() } };
        openSaveDialog(this, request, [this](const QString& file) { exportTo(file); });
    });

    // The tab shows what is exported, and then the outcome.
    const auto addExport = [this, menu](const QString& text, auto* tab, auto ask, bool variant) {
        return menu->addAction(text, this, [this, tab, ask, variant] {
            m_tabs->setCurrentWidget(tab);
            (tab->*ask)(variant);
        });
    };
    const QList<QAction*> trace { addExport(tr("&Trace as HTML…"), m_trace, &TracePanel::askForFile, true),
        addExport(tr("Trace as &JSON…"), m_trace, &TracePanel::askForFile, false) };
    QAction* names = menu->addAction(tr("Use h&ost names from a file…"), this, [this] {
        m_tabs->setCurrentWidget(m_trace);
        m_trace->askForNames();
    });
    menu->addSeparator();
    const QList<QAction*> recording { addExport(tr("&Recording…"), m_holds, &HoldsPanel::chooseFile, false),
        addExport(tr("&Anonymized recording…"), m_holds, &HoldsPanel::chooseFile, true) };
    QAction* prefixes = menu->addAction(tr("Record token &prefixes…"), this, &StoryPage::preferencesWanted);

    connect(menu, &QMenu::aboutToShow, this, [this, trace, names, recording, prefixes] {
        for (QAction* action : trace)
            action->setEnabled(m_trace->canSave());
        names->setEnabled(m_trace->showsTrace());
        for (QAction* action : recording)
            action->setEnabled(!m_reader->file().isEmpty());
        prefixes->setVisible(!m_isOpened);
    });
    return button;
}

void StoryPage::wireSources()
{
    m_next.setSingleShot(true);
    connect(&m_next, &QTimer::timeout, this, &StoryPage::read);
    connect(m_reader, &HistoryReader::arrived, this, &StoryPage::takeHistory);
    connect(m_reader, &HistoryReader::failed, this, [this] { takeHistory(nullptr); });
    connect(&m_session.trace().flow(), &TraceFlow::reportChanged, this, [this] {
        requestChart();
        refresh();
    });
    connect(&Presentation::instance(), &Presentation::changed, this, [this] {
        m_message->clear();
        m_holds->message()->clear();
        m_holds->setHolder({});
        restart();
    });
    connect(m_current->card(), &CardView::cardShown, this, [this, advised = false]() mutable {
        m_trace->setPageVerdict(m_current->verdict());
        const bool advises = m_current->advisesOnProblem();
        if (std::exchange(advised, advises) != advises)
            refresh();
    });
    connect(m_sentence, &MessageStrip::closed, this, &StoryPage::fitChart);
    connect(m_holds, &HoldsPanel::momentWanted, this, &StoryPage::momentWanted);
    connect(m_holds->model(), &HistoryModel::arranged, this, &StoryPage::showCount);
    connect(m_tabs, &QTabWidget::currentChanged, this, &StoryPage::showCount);

    const auto updateSentence = [this] { showSentence(m_lanes->chronicle()); };
    connect(&m_session.trace().flow(), &TraceFlow::changed, this, [this, updateSentence, ran = false]() mutable {
        const bool runs = m_session.trace().flow().step() == TraceFlow::Step::Running;
        if (std::exchange(ran, runs) == runs)
            return;
        m_isSentenceHeld = runs && isVisible() && m_isRead;
        updateSentence();
    });
    connect(m_tabs, &QTabWidget::currentChanged, this, updateSentence);
    connect(m_trace, &TracePanel::findingsShown, this, updateSentence);
    connect(m_trace, &TracePanel::traceRequested, this, [this] {
        if (m_tabs->currentWidget() != m_commands)
            m_tabs->setCurrentWidget(m_trace);
    });
}

void StoryPage::wireChart()
{
    connect(m_lanes, &StoryView::storyLeft, this, &StoryPage::focusOn, Qt::QueuedConnection);
    connect(m_lanes, &StoryView::pictureChanged, this,
        [this] { m_trace->setHolds(m_lanes->picture().chart, m_lanes->picture().figures); });
    connect(m_trace, &TracePanel::clientsShown, this, [this] {
        m_current->setPeriod(
            m_title->text(), m_lanes->picture(), m_trace->clients(), m_lanes->selection().isSet(), m_lanes->isDense());
    });
    connect(m_lanes, &StoryView::periodChosen, this, [this] {
        if (m_chart && presetMs() > 0
            && m_lanes->axis().from() < (m_isOpened ? m_chart->known.fromMs : m_reader->lastQuery().sinceMs))
            m_next.start(std::chrono::milliseconds(100)); // after the gesture
    });
    connect(m_lanes, &StoryView::selectionChanged, this, [this] {
        m_holds->selectPeriod(m_lanes->selection());
        if (m_lanes->selection().isSet())
            m_tabs->setCurrentWidget(m_holds);
        m_clear->setVisible(m_lanes->selection().isSet());
    });
    connect(m_clear, &QToolButton::clicked, this, [this] { m_lanes->select({}); });
    connect(m_holds, &HoldsPanel::holdSelected, this, [this](qint64 ms) {
        if (m_lanes->isDense())
            m_lanes->setMarkedTime(ms);
        else
            m_lanes->resetPeriod();
        focusOn(ms);
    });
}

void StoryPage::setUnrecordedSource(const UnrecordedSource& source)
{
    m_reader->setUnrecordedSource(source);
    m_holds->setUnrecordedSource(source);
}

void StoryPage::setRecording(const QString& file, bool isOpened)
{
    m_isOpened = isOpened;
    choosePreset(presetMs());
    m_reader->setFile(file);
    m_holds->setFile(file, isOpened);
    restart();
}

void StoryPage::showLocks(const LockSelection& locks, const QString& title, qint64 focusMs, qint64 periodMs)
{
    m_locks = locks;
    m_focusMs = focusMs;
    m_title->setText(title);
    m_message->clear();
    m_isTimeRequested = focusMs != 0;
    m_isPeriodRequested = periodMs != 0;
    m_isPresetChosen = false;
    m_isOpening = !locks.isEverything();
    m_trace->setPageVerdict({});

    const qint64 usualMs = m_isOpened ? quietStoryMs : locks.isEverything() ? 60 * storyMinuteMs : m_usualMs;
    const qint64 ageMs = focusMs == 0 ? 0 : QDateTime::currentMSecsSinceEpoch() - focusMs;
    choosePreset(m_isPeriodRequested ? std::max(periodMs, ageMs) : std::max(usualMs, ageMs + storyMinuteMs));

    m_holds->setHolder({});
    m_trace->setLocks(locks);
    m_commands->setKey(locks.database.value_or(m_session.status().database), locks.key);
    const bool isAboutHolds = m_isOpened || locks.isEverything() || (m_isTimeRequested && !m_isPeriodRequested);
    m_tabs->setCurrentWidget(isAboutHolds && !m_trace->hasDeadlock() ? static_cast<QWidget*>(m_holds) : m_trace);
    restart();
}

void StoryPage::showHoldsOf(const QString& holder)
{
    choosePreset(quietStoryMs);
    m_holds->setHolder(holder);
    restart();
    m_tabs->setCurrentWidget(m_holds);
}

void StoryPage::showTrace()
{
    m_tabs->setCurrentWidget(m_trace);
    m_trace->offerTrace();
}

/// 0, or more than the longest period, chooses the entire recording. A live lock offers that only when it is needed.
void StoryPage::choosePreset(qint64 leastMs)
{
    int index = 0;
    while (index < activityPeriodCount && (leastMs == 0 || m_since->itemData(index).toLongLong() < leastMs))
        ++index;

    m_since->removeItem(activityPeriodCount);
    if (m_isOpened || m_locks.isEverything() || index == activityPeriodCount)
        m_since->addItem(tr("Entire recording"), 0);
    m_preset = index;
    m_since->setCurrentIndex(index);
}

qint64 StoryPage::presetMs() const { return m_since->itemData(m_preset).toLongLong(); }

SelectedPeriod StoryPage::presetPeriod(const HoldChart& chart) const
{
    const ChartPeriod& known = chart.known;
    return { presetMs() == 0 ? known.fromMs : std::max(known.fromMs, known.untilMs - presetMs()), known.untilMs };
}

HistoryQuery StoryPage::query() const
{
    HistoryQuery query;
    static_cast<LockSelection&>(query) = m_locks;
    if (m_isOpened && !m_chart) {
        query.lastMs = presetMs();
    } else if (presetMs() > 0) {
        query.sinceMs = (m_isOpened ? m_chart->known.untilMs : QDateTime::currentMSecsSinceEpoch()) - presetMs();
    }

    // What the user has zoomed to or selected must not leave the history as time passes.
    if (m_lanes->isPeriodChosen())
        query.sinceMs = std::clamp<qint64>(m_lanes->axis().from(), 0, query.sinceMs);
    if (m_lanes->selection().isSet())
        query.sinceMs = std::clamp<qint64>(m_lanes->selection().fromMs, 0, query.sinceMs);
    return query;
}

void StoryPage::restart()
{
    m_tabs->setTabVisible(m_tabs->indexOf(m_commands), !m_isOpened && !Presentation::isOn() && m_locks.key);
    m_isSentenceHeld = false;
    m_chart.reset();
    m_incidents.clear();
    m_isRead = !m_reader->hasSource();
    m_writing.forget();
    showChronicle({});
    readAgain();
    refresh();
}

void StoryPage::readAgain()
{
    m_reader->setFile(m_reader->file());
    m_charting.forget();
    m_history.reset();
    m_holds->follow(nullptr);
    m_lanes->select({});
    m_lanes->setMarkedTime(0);
    m_lanes->resetPeriod();
    m_holds->setQuery(query());
    read();
}

void StoryPage::read()
{
    m_next.stop();
    if (isVisible() && m_reader->hasSource())
        m_reader->read(query());
}

/// A page opens with a few minutes, which are enough for a busy lock. Other locks get up to a day, or all that was
/// recorded.
bool StoryPage::widenFor(const LockHistory& history)
{
    if (!m_isOpening || presetMs() == 0 || std::ssize(history.intervals) > mostChronicleHolds)
        return false;
    if ((m_isPeriodRequested || presetMs() >= quietStoryMs) && !history.intervals.empty())
        return false;

    choosePreset(presetMs() + 1);
    readAgain();
    return true;
}

void StoryPage::takeHistory(const SharedHistory& history)
{
    if (history && widenFor(*history))
        return;

    m_isOpening = false;
    m_history = history;
    requestChart();
    m_holds->follow(history ? history : shareHistory({}));
    if (!m_isOpened)
        m_next.start(std::max(shortestStoryPause, m_reader->lastTook() * restAfterStoryRead));
}

void StoryPage::requestChart()
{
    if (m_history && isVisible())
        m_charting.start(
            { m_reader->file(), m_reader->lastQuery(), *m_history, m_session.trace().flow().report(), m_chart });
}

void StoryPage::makeChart(ChartJob& job)
{
    const HistoryQuery& query = job.query;
    job.incidents = readIncidents(incidentFileOf(job.recording)).value_or(QList<RecordedIncident>());
    job.incidents.removeIf([&query](const RecordedIncident& one) {
        const auto isAsked = [&](const QByteArray& key) { return query.accepts(key, one.database, {}); };
        return one.lastSeenMs < query.sinceMs || one.startedMs > query.untilMs
            || std::ranges::none_of(one.keys, isAsked);
    });

    if (!job.history || query.isEverything())
        return job.chart.reset();
    const qint64 sinceMs = query.lastMs > 0 ? job.history->lastMs - query.lastMs : query.sinceMs;
    job.chart = holdChart(job.history, sinceMs, job.chart.get(), job.trace ? &*job.trace : nullptr, query);
}

void StoryPage::takeChart(const ChartJob& job)
{
    m_incidents = job.incidents;
    m_chart = job.chart;
    m_isRead = true;
    refresh();
}

void StoryPage::focusOn(qint64 ms)
{
    m_focusMs = ms;
    m_isSentenceHeld = false;
    refresh();
}

void StoryPage::refresh()
{
    constexpr size_t mostHoldsWithoutWorker = 2000;
    if (!isVisible())
        return;
    if (!m_isRead)
        return showChronicle({ .chronicle = { .sentence = tr("Reading…") } });

    ChronicleJob job {
        { .selection = m_locks, .incidents = m_incidents, .focusMs = m_focusMs, .hidesClients = Presentation::isOn() },
        m_chart, m_session.trace().flow().report()
    };
    if (m_locks.isEverything())
        job.sources.incidents.clear(); // only the latest trace is drawn
    else if (!m_isOpened)
        job.report = m_session.trace().problems().diagnosis();
    if (m_chart && m_chart->holds.size() > mostHoldsWithoutWorker)
        return m_writing.start(std::move(job));

    m_writing.forget();
    writeChronicle(job);
    showChronicle(job);
}

void StoryPage::writeChronicle(ChronicleJob& job)
{
    job.sources.history = job.chart ? job.chart->history.get() : nullptr;
    job.sources.trace = job.trace ? &*job.trace : nullptr;
    job.sources.report = job.report ? &*job.report : nullptr;
    job.sources.chart = job.chart.get();
    job.chronicle = lockChronicle(job.sources);
    if (job.chart)
        job.events = holdEventsOf(*job.chart->history, job.chronicle.story);
}

void StoryPage::showChronicle(const ChronicleJob& job)
{
    const LockChronicle& chronicle = job.chronicle;
    const SharedHoldChart& chart = job.chart;
    const bool hasHolds = chart && !chart->holds.empty();
    const bool isFirstChart = hasHolds && m_lanes->isHidden();
    const bool isDense = chronicle.isExcerpt || m_lanes->isDense();
    const bool showsMistake = chronicle.urgency > Urgency::WorthChecking && m_isTimeRequested;
    const bool showsPreset = hasHolds && (m_isPresetChosen || ((isDense || m_isPeriodRequested) && !showsMistake));

    m_holds->setEvents(job.events);
    m_lanes->setChronicle(chronicle, hasHolds ? chart : nullptr, showsPreset ? presetPeriod(*chart) : SelectedPeriod());
    // The chart has its room while the history is read, so that the tabs do not move when it appears.
    QSizePolicy policy = m_lanes->sizePolicy();
    policy.setRetainSizeWhenHidden(!m_isRead && !m_locks.isEverything());
    m_lanes->setSizePolicy(policy);
    m_lanes->setHidden(chronicle.lanes.isEmpty());
    showSentence(chronicle);

    // The list must not name a period of which the chart shows only a small part.
    const SelectedPeriod whole = hasHolds && !showsPreset ? presetPeriod(*chart) : SelectedPeriod();
    const bool isZoomed = whole.isSet() && 2 * (chronicle.untilMs - chronicle.fromMs) < whole.untilMs - whole.fromMs;
    showPreset(isZoomed);

    if (isFirstChart && showsPreset) {
        m_isTimeRequested = false;
        m_lanes->setMarkedTime(std::min(m_focusMs, chart->known.untilMs));
        // The chart was still hidden when the page got the focus, and its keys must work at once.
        if (window()->focusWidget() == m_back)
            m_lanes->setFocus(Qt::OtherFocusReason);
    }
}

/// The list names a period only if the history covers most of it, or while the user is choosing one.
void StoryPage::showPreset(bool isZoomed)
{
    const LockHistory* history = m_history ? m_history->get() : nullptr;
    const bool isShort = history && history->firstMs > 0 && 2 * (history->lastMs - history->firstMs) < presetMs();
    const bool isChoosing = m_isPresetChosen && focusWidget() == m_since;
    if (m_since->view()->isVisible())
        return;

    m_since->setPlaceholderText(
        isShort && !isZoomed ? tr("Since %1").arg(wallSecondText(history->firstMs)) : tr("Zoomed in"));
    m_since->setCurrentIndex(isZoomed || (isShort && !isChoosing) ? -1 : m_preset);
    m_since->update();
}

void StoryPage::showSentence(const LockChronicle& chronicle)
{
    QString limits;
    if (m_chart && m_reader->lastWasUnrecorded())
        limits = tr("This connection is not being recorded, so only its recent holds are kept.");
    else if (m_chart && chronicle.story.isEmpty())
        limits = coverageSentences(*m_chart->history, query().sinceMs);

    // The chart of a busy lock says more than a sentence about its latest hold.
    const bool isNeedless = chronicle.sentence.isEmpty() || m_locks.isEverything()
        || (m_lanes->isDense() && chronicle.urgency == Urgency::None);
    const bool repeatsCard = chronicle.isAboutCurrentHolds && m_current->advisesOnProblem();
    const bool repeatsFinding = m_tabs->currentWidget() == m_trace && m_trace->givesAdvice(chronicle.fix);
    const Tone tone = chronicle.urgency > Urgency::WorthChecking ? urgencyTone(chronicle.urgency) : Tone::Neutral;
    const bool lacksRoomForFix = m_isSentenceHeld && m_sentence->detail() == limits;
    const QString fix
        = chronicle.fix.isEmpty() || lacksRoomForFix ? QString() : tr("What to do: %1").arg(chronicle.fix);

    // The verdict may change several times during a trace, and the card and the findings show each change.
    if (m_isSentenceHeld && (m_sentence->isHidden() || m_sentence->text() == limits))
        return;

    const bool showsVerdict = !isNeedless && (m_isSentenceHeld || (!repeatsCard && !repeatsFinding));
    m_sentence->setDismissible(!showsVerdict && m_reader->lastWasUnrecorded());
    if (showsVerdict)
        m_sentence->showMessage(tone, chronicle.sentence, QString(fix + u'\n' + limits).trimmed());
    else if (!limits.isEmpty())
        m_sentence->showMessage(Tone::Neutral, limits);
    else
        m_sentence->clear();
    fitChart();
}

/// The chart yields to the sentence and to new lanes, so that the tabs below it stay in place.
void StoryPage::fitChart()
{
    const int percent = m_body->direction() == QBoxLayout::LeftToRight ? 45 : 25;
    const int sentence = m_sentence->isHidden() ? 0 : m_sentence->heightForWidth(m_tabs->width()) + controlSpacing;
    m_lanes->setRoom(height() * percent / 100 - sentence);
}

void StoryPage::showCount()
{
    const HistoryModel* model = m_holds->model();
    const SelectedPeriod& period = m_lanes->selection();
    if (m_tabs->currentWidget() != m_holds || !model->history())
        m_count->clear();
    else if (period.isSet())
        m_count->setText(periodHoldsText(std::ssize(model->history()->intervals), { period.fromMs, period.untilMs }));
    else
        m_count->setText(HoldsPanel::tr("%Ln rows", nullptr, model->rowCount()));
}

PageReport StoryPage::report() const
{
    const LockChronicle& chronicle = m_lanes->chronicle();
    const QStringList sentence { m_sentence->text(), m_sentence->detail() };
    const bool isMistake = chronicle.urgency > Urgency::WorthChecking;
    PageReport page { m_title->text(), isMistake ? sentence : QStringList() };
    m_current->addTo(page);
    if (!isMistake)
        page.cause += sentence;
    page.cause.removeAll(QString());

    m_trace->addTo(page);
    if (!m_lanes->isDense())
        page.sections += storySection(chronicle);
    for (const StoryEvent& event : chronicle.story)
        page.keys += event.key;
    if (m_locks.key)
        page.keys += *m_locks.key;
    return page;
}

void StoryPage::exportTo(const QString& file)
{
    PageReport page = report();
    // A lane can have the name of a lock, which a picture cannot shorten.
    const auto revealsKey = [](const StoryLane& lane) {
        return lane.party.kind == StoryParty::Kind::Lock && withShortKeys(lane.party.name, {}) != lane.party.name;
    };
    const bool hasPicture = !m_lanes->isHidden() && std::ranges::none_of(m_lanes->chronicle().lanes, revealsKey);
    if (QBuffer png(&page.png); hasPicture)
        m_lanes->grab().save(&png, "PNG");
    if (const Status saved = saveFile(file, pageReportFile(page, file)))
        m_message->showMessage(Tone::Positive, tr("The page was saved as %1.").arg(file));
    else
        m_message->showError(saved.error());
}

void StoryPage::showEvent(QShowEvent*)
{
    refresh(); // presentation mode may have been turned on meanwhile
    read();
}

// In a narrow window, the card moves above the history.
void StoryPage::resizeEvent(QResizeEvent*)
{
    constexpr int narrowestSideBySidePage = 900;
    m_body->setDirection(width() < narrowestSideBySidePage ? QBoxLayout::BottomToTop : QBoxLayout::LeftToRight);
    layout()->activate();
    fitChart();
}

void StoryPage::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape && m_lanes->selection().isSet())
        m_lanes->select({});
    else if (event->key() == Qt::Key_Escape)
        hide();
    else
        QWidget::keyPressEvent(event);
}

} // namespace lockscope
