// SPDX-License-Identifier: GPL-3.0-or-later
#include "story/storypage.h"

#include "base/files/savefile.h"
#include "base/text/bytetext.h"
#include "card/cardview.h"
#include "common/presentation.h"
#include "common/session.h"
#include "common/sessiontrace.h"
#include "common/urgencytone.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/elidedlabel.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/savedialog.h"
#include "common/widgets/taborder.h"
#include "common/widgets/viewsetup.h"
#include "past/holdspanel.h"
#include "past/pasttext.h"
#include "problems/incidentfile.h"
#include "reports/diagnosis/storyreport.h"
#include "story/currenthold.h"
#include "story/storyview.h"
#include "trace/commandlist.h"
#include "trace/tracepanel.h"

#include <QBuffer>
#include <QComboBox>
#include <QHeaderView>
#include <QKeyEvent>
#include <QLabel>
#include <QPushButton>
#include <QTabWidget>
#include <QTreeWidget>

namespace lockscope {

namespace {

constexpr qint64 storyHourMs = 3'600'000;
constexpr Milliseconds shortestStoryPause { 1000 };
constexpr int restAfterStoryRead = 20; // times as long as the read took
enum StoryColumn : quint8 { StoryTime, StoryKey, StoryClient, StoryWhat };

QBrush storyEventBrush(const StoryEvent& event)
{
    if (event.overlapMs <= 0 && (event.step <= StoryStep::Released || event.step >= StoryStep::Ended))
        return {};
    return currentColors().tone(event.step == StoryStep::Expired ? Tone::Warning : Tone::Danger);
}

} // namespace

StoryPage::StoryPage(
    const Session& session, const LockTableModel& model, Settings& settings, const QString& auditFile, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_reader(new HistoryReader(auditFile, this))
    , m_incidentReader(
          this,
          [](IncidentJob& job) {
              job.incidents = readIncidents(incidentFileOf(job.recording)).value_or(QList<RecordedIncident>());
              job.incidents.removeIf([&query = job.query](const RecordedIncident& one) {
                  const auto isAsked = [&](const QByteArray& key) { return query.accepts(key, one.database, {}); };
                  return one.lastSeenMs < query.sinceMs || one.startedMs > query.untilMs
                      || std::ranges::none_of(one.keys, isAsked);
              });
          },
          [this](const IncidentJob& job) {
              m_incidents = job.incidents;
              m_isRead = true;
              refresh();
          })
    , m_title(new ElidedLabel(this))
    , m_since(new QComboBox(this))
    , m_current(new CurrentHold(session, model, settings, this))
    , m_message(new MessageStrip(this))
    , m_sentence(new MessageStrip(this))
    , m_lanes(new StoryView(this))
    , m_fix(textLabel({}, this))
    , m_tabs(new QTabWidget(this))
    , m_events(new QTreeWidget(this))
    , m_holds(new HoldsPanel(auditFile, this))
    , m_trace(new TracePanel(session, this))
    , m_commands(new CommandList(session.trace(), this))
{
    setObjectName(QStringLiteral("storyPage"));
    m_message->setClosable(true);
    m_sentence->setObjectName(QStringLiteral("storySentence"));
    m_fix->setObjectName(QStringLiteral("storyFix"));
    buildEvents();
    m_tabs->setAccessibleName(tr("Details of the history"));
    m_tabs->setDocumentMode(true);
    m_tabs->addTab(m_events, tr("Events"));
    m_tabs->addTab(m_holds, tr("Holds"));
    m_tabs->addTab(m_trace, tr("Trace"));
    m_tabs->addTab(m_commands, tr("Commands"));
    auto* layout = new QVBoxLayout(this);
    auto* history = addParts(new QVBoxLayout, { m_message, m_sentence, m_lanes, m_fix, { m_tabs, 1 } });
    m_body = addParts(new QBoxLayout(QBoxLayout::BottomToTop), { { history, 1 }, m_current });
    addParts(layout, { buildHeader(), { m_body, 1 } });
    orderTabs(layout);
    wireSources();
}

QLayout* StoryPage::buildHeader()
{
    auto* back = new QPushButton(tr("&Back to the locks"), this);
    back->setObjectName(QStringLiteral("leaveStory"));
    connect(back, &QPushButton::clicked, this, &QWidget::hide);
    makeBold(m_title);
    m_title->setElideMode(Qt::ElideMiddle);
    m_since->setAccessibleName(tr("Time"));
    for (const auto& [text, hours] : { std::pair(tr("Last hour"), 1), std::pair(tr("Last 24 hours"), 24),
             std::pair(tr("Last 7 days"), 7 * 24), std::pair(tr("Entire recording"), 0) })
        m_since->addItem(text, hours * storyHourMs);
    connect(m_since, &QComboBox::activated, this, [this] {
        m_focusMs = 0;
        restart();
    });
    auto* goTo = new QPushButton(tr("&Go to time…"), this);
    goTo->setObjectName(QStringLiteral("storyGoTo"));
    connect(goTo, &QPushButton::clicked, this, &StoryPage::timeEntryWanted);
    auto* save = new QPushButton(tr("E&xport…"), this);
    connect(save, &QPushButton::clicked, this, [this] {
        const SaveRequest request { tr("Export the history"), tr("HTML or text (*.html *.txt)"), QStringLiteral("html"),
            QStringLiteral("lock-history.html"), { m_reader->file() } };
        openSaveDialog(this, request, [this](const QString& file) { exportTo(file); });
    });
    auto* row = new QHBoxLayout;
    for (QWidget* part : std::initializer_list<QWidget*> { back, m_title, m_since, goTo, save })
        row->addWidget(part, part == m_title ? 1 : 0);
    return row;
}

void StoryPage::buildEvents()
{
    m_events->setObjectName(QStringLiteral("storyEvents"));
    setUpList(m_events, tr("Events"), { tr("Time"), tr("Key"), tr("Client"), tr("Event") });
    m_events->setToolTip(tr("Press Enter to show the locks as they were at that time"));
    m_events->setAllColumnsShowFocus(true);
    m_events->setTextElideMode(Qt::ElideMiddle);
    const auto currentEvent = [this] { return m_lanes->chronicle().story.value(m_events->currentIndex().row()); };
    connect(m_events, &QTreeWidget::itemSelectionChanged, this,
        [this, currentEvent] { m_lanes->setMarkedTime(currentEvent().atMs); });
    connect(m_events, &QTreeWidget::itemActivated, this, [this, currentEvent] {
        const StoryEvent event = currentEvent();
        // The table shows the hold that the event began or ended.
        Q_EMIT momentWanted(
            event.atMs + (event.step < StoryStep::Released ? settlingMs : -1), { event.key, event.database });
    });
    connect(m_lanes, &StoryView::eventClicked, this, [this](qsizetype event) {
        m_tabs->setCurrentWidget(m_events);
        m_events->setCurrentItem(m_events->topLevelItem(int(event)));
    });
}

void StoryPage::wireSources()
{
    m_next.setSingleShot(true);
    connect(&m_next, &QTimer::timeout, this, &StoryPage::read);
    connect(m_reader, &HistoryReader::arrived, this, &StoryPage::takeHistory);
    connect(m_reader, &HistoryReader::failed, this, [this] { takeHistory(nullptr); });
    connect(&m_session.trace().flow(), &TraceFlow::reportChanged, this, &StoryPage::refresh);
    connect(&Presentation::instance(), &Presentation::changed, this, [this] {
        m_message->clear();
        m_holds->message()->clear();
        m_holds->setHolder({});
        restart();
    });
    connect(m_current->findChild<CardView*>(), &CardView::cardShown, this, [this, advised = false]() mutable {
        const bool advises = m_current->advisesOnProblem();
        if (std::exchange(advised, advises) != advises)
            refresh();
    });
    connect(m_lanes, &StoryView::storyLeft, this, &StoryPage::focusOn, Qt::QueuedConnection);
    connect(m_holds, &HoldsPanel::momentWanted, this, &StoryPage::momentWanted);
    connect(m_holds, &HoldsPanel::holdSelected, this, [this](qint64 ms) {
        m_lanes->resetPeriod();
        focusOn(ms);
    });
    connect(m_tabs, &QTabWidget::currentChanged, this, [this] {
        if (m_tabs->currentWidget() == m_trace)
            m_trace->offerTrace();
    });
}

void StoryPage::setRecording(const QString& file, bool isOpened)
{
    m_isOpened = isOpened;
    m_reader->setFile(file);
    m_holds->setFile(file, isOpened);
    restart();
}

void StoryPage::setPeriod(const SelectedPeriod& period)
{
    m_period = period;
    m_since->setDisabled(period.isSet());
    restart();
}

void StoryPage::showLocks(const LockSelection& locks, const QString& title, qint64 focusMs)
{
    m_locks = locks;
    m_focusMs = focusMs;
    m_title->setText(title);
    m_message->clear();
    const bool isOld = focusMs != 0 && focusMs < QDateTime::currentMSecsSinceEpoch() - 23 * storyHourMs;
    m_since->setCurrentIndex(isOld ? m_since->count() - 1 : locks.isEverything() && !m_isOpened ? 0 : 1);
    m_holds->setHolder({});
    m_trace->setLocks(locks);
    m_commands->setKey(locks.database.value_or(m_session.status().database), locks.key);
    const QSignalBlocker noOffer(m_tabs);
    m_tabs->setCurrentWidget(m_trace->hasDeadlock() ? static_cast<QWidget*>(m_trace) : m_events);
    restart();
    m_mayWiden = !locks.isEverything();
}

void StoryPage::showHoldsOf(const QString& holder)
{
    m_since->setCurrentIndex(1);
    m_holds->setHolder(holder);
    restart();
    m_tabs->setCurrentWidget(m_holds);
}

void StoryPage::showTrace()
{
    const QSignalBlocker once(m_tabs);
    m_tabs->setCurrentWidget(m_trace);
    m_trace->offerTrace();
}

HistoryQuery StoryPage::query() const
{
    HistoryQuery query;
    static_cast<LockSelection&>(query) = m_locks;
    const qint64 lengthMs = m_since->currentData().toLongLong();
    if (m_period.isSet()) {
        query.sinceMs = m_period.fromMs;
        query.untilMs = m_period.untilMs;
    } else if (m_isOpened) {
        query.lastMs = lengthMs;
    } else if (lengthMs > 0) {
        query.sinceMs = QDateTime::currentMSecsSinceEpoch() - lengthMs;
    }
    return query;
}

void StoryPage::restart()
{
    m_reader->setFile(m_reader->file());
    const bool mayTrace = !m_isOpened && !Presentation::isOn();
    // Hiding the current tab selects its neighbor, which must not be the trace, because that asks for consent.
    if (m_tabs->currentWidget() == m_commands && !(mayTrace && m_locks.key))
        m_tabs->setCurrentWidget(m_events);
    m_tabs->setTabVisible(m_tabs->indexOf(m_trace), mayTrace);
    m_tabs->setTabVisible(m_tabs->indexOf(m_commands), mayTrace && m_locks.key);
    m_incidentReader.forget();
    m_history.reset();
    m_incidents.clear();
    m_isRead = m_reader->file().isEmpty();
    m_mayWiden = false;
    m_holds->setQuery(query());
    m_lanes->resetPeriod();
    refresh();
    read();
}

void StoryPage::read()
{
    if (isVisible() && !m_reader->file().isEmpty())
        m_reader->read(query());
}

void StoryPage::takeHistory(const SharedHistory& history)
{
    if (std::exchange(m_mayWiden, false) && history && history->intervals.empty()) {
        m_since->setCurrentIndex(m_since->count() - 1);
        return restart();
    }
    m_history = history;
    m_incidentReader.start({ m_reader->file(), query() });
    if (!m_isOpened)
        m_next.start(std::max(shortestStoryPause, m_reader->lastTook() * restAfterStoryRead));
}

void StoryPage::focusOn(qint64 ms)
{
    m_focusMs = ms;
    refresh();
}

void StoryPage::refresh()
{
    if (!isVisible())
        return;
    const std::optional<TraceReport>& trace = m_session.trace().flow().report();
    const LockChronicle chronicle = !m_isRead
        ? LockChronicle { .sentence = tr("Reading…") }
        : lockChronicle({ m_locks, m_history.get(), m_incidents, trace ? &*trace : nullptr,
            m_isOpened ? nullptr : &m_session.trace().problems().diagnosis(), m_focusMs, Presentation::isOn() });
    QString limits;
    if (m_isRead && !m_history)
        limits = tr("This connection has no recording. To start one, click the recording indicator in the status bar.");
    else if (m_history && chronicle.story.isEmpty())
        limits = coverageSentences(*m_history, query().sinceMs);

    const bool repeatsCard = chronicle.isAboutCurrentHolds && m_current->advisesOnProblem();
    const Tone tone = chronicle.urgency > Urgency::WorthChecking ? urgencyTone(chronicle.urgency) : Tone::Info;
    if (!repeatsCard)
        m_sentence->showMessage(tone, chronicle.sentence, limits);
    else if (!limits.isEmpty())
        m_sentence->showMessage(Tone::Info, limits);
    else
        m_sentence->clear();
    m_fix->setText(tr("What to do: %1").arg(chronicle.fix));
    m_fix->setHidden(chronicle.fix.isEmpty() || repeatsCard);

    showEvents(chronicle.story);
    m_lanes->setChronicle(chronicle);
    m_lanes->setHidden(chronicle.lanes.isEmpty());
}

void StoryPage::showEvents(const LockStory& story)
{
    const LockStory& before = m_lanes->chronicle().story;
    if (story == before)
        return;
    const QSignalBlocker quiet(m_events);
    const StoryEvent current = before.value(m_events->currentIndex().row());
    m_events->setCurrentItem(nullptr);
    while (m_events->topLevelItemCount() > story.size())
        delete m_events->topLevelItem(m_events->topLevelItemCount() - 1);
    for (int i = 0; i < story.size(); ++i) {
        const StoryEvent& event = story.at(i);
        QTreeWidgetItem* row
            = i < m_events->topLevelItemCount() ? m_events->topLevelItem(i) : new QTreeWidgetItem(m_events);
        const QString client = displayText(event.client.toUtf8());
        row->setText(StoryTime, wallTimeText(event.atMs));
        row->setText(StoryKey, displayText(event.key, 200));
        row->setText(StoryClient, event.hasOtherClients ? tr("%1 and others").arg(client) : client);
        row->setText(StoryWhat, storyEventText(event));
        row->setForeground(StoryWhat, storyEventBrush(event));
        if (event.atMs == current.atMs && event.step == current.step && event.key == current.key)
            m_events->setCurrentItem(row);
    }
    m_events->setColumnHidden(StoryKey, m_locks.key.has_value());
    for (const int column : { StoryTime, StoryKey, StoryClient }) {
        m_events->resizeColumnToContents(column);
        m_events->setColumnWidth(column, std::min(m_events->columnWidth(column) + 16, width() / 4));
    }
}

void StoryPage::exportTo(const QString& file)
{
    QBuffer png;
    m_lanes->grab().save(&png, "PNG");
    if (const Status saved
        = saveFile(file, chronicleFileContents(m_lanes->chronicle(), m_title->text(), png.data(), file)))
        m_message->showMessage(Tone::Positive, tr("The history was saved as %1.").arg(file));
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
}

void StoryPage::changeEvent(QEvent* event)
{
    for (int i = 0; event->type() == QEvent::PaletteChange && i < m_events->topLevelItemCount(); ++i)
        m_events->topLevelItem(i)->setForeground(StoryWhat, storyEventBrush(m_lanes->chronicle().story.value(i)));
    QWidget::changeEvent(event);
}

void StoryPage::keyPressEvent(QKeyEvent* event)
{
    if (event->key() == Qt::Key_Escape)
        hide();
    else
        QWidget::keyPressEvent(event);
}

} // namespace lockscope
