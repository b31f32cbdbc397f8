// SPDX-License-Identifier: GPL-3.0-or-later
#include "incidents/incidentspage.h"

#include "alerts/alertbar.h"
#include "alerts/alertcontrol.h"
#include "assessment/results/sameproblem.h"
#include "card/cardview.h"
#include "card/livecard.h"
#include "card/stepbox.h"
#include "common/lockactionbar.h"
#include "common/presentation.h"
#include "common/session.h"
#include "common/sessiontrace.h"
#include "common/style/stylemetrics.h"
#include "common/widgets/boxlayouts.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/shortening.h"
#include "common/widgets/taborder.h"
#include "common/widgets/viewsetup.h"
#include "common/widgets/wraplayout.h"
#include "deployment/alertwatch.h"
#include "families/separatelocks.h"
#include "incidents/incidentitem.h"
#include "incidents/timelineexport.h"
#include "incidents/timelinekeeper.h"
#include "incidents/timelinereader.h"
#include "incidents/timelineview.h"
#include "problems/answernotes.h"
#include "problems/problemlist.h"
#include "problems/problemsubject.h"

#include <QDateTime>
#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QSplitter>
#include <QTreeWidget>

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

constexpr int narrowestSideBySideIncidents = 900;
constexpr int measuredIncidentRows = 50;

LockSubject subjectOfAlert(const Notice& alert)
{
    LockSubject subject { .locks = {}, .mostReleased = 0 };
    if (alert.state == NoticeState::Resolved || alert.held.isEmpty()) {
        for (const NoticedLock& lock : alert.locks)
            subject.locks.append({ lock.key, lock.database });
        return subject;
    }

    for (const SharedLock& hold : alert.held)
        subject.locks.append({ hold->key, hold->database, hold });
    subject.mostReleased = alert.isDeadlock ? 1 : -1;
    return subject;
}

/// One alert can cover several incidents, and each of them gets only the holds of its own locks.
ProblemListEntry withOwnAlertedHolds(ProblemListEntry entry)
{
    if (!entry.incident || entry.alerts.isEmpty())
        return entry;

    const RecordedIncident& incident = *entry.incident;
    const bool namesAllKeys = incident.keyCount <= incident.keys.size();
    entry.alerts.first().held.removeIf([&](const SharedLock& hold) {
        const bool isOwn = incident.keys.contains(hold->key) || (incident.isAlertOnly && !namesAllKeys);
        return entry.endedMs != 0 || hold->database != incident.database || !isOwn;
    });
    return entry;
}

LockSubject subjectOfEntry(const ProblemListEntry& entry)
{
    if (entry.problem && !entry.problem->hasEnded())
        return subjectOfProblem(*entry.problem);

    const bool isOnlyAlert = !entry.problem && !entry.incident && !entry.lead;
    const bool hasAlertedHolds = !entry.problem && !entry.alerts.isEmpty() && !entry.alerts.first().held.isEmpty();
    if (isOnlyAlert || hasAlertedHolds)
        return subjectOfAlert(entry.alerts.value(0));

    // A stored incident has no tokens, so a release from here could hit a later holder.
    LockSubject subject {
        .locks = {}, .mostReleased = 0, .atMs = entry.incident ? entry.incident->lastSeenMs : entry.endedMs
    };
    const auto add = [&subject](const auto& part) {
        for (qsizetype i = 0; part && i < part->keys.size(); ++i)
            subject.locks.append({ part->keys.at(i), part->database });
    };
    entry.incident ? add(entry.incident) : entry.problem ? add(entry.problem) : add(entry.lead);
    return subject;
}

bool isSameEntry(const ProblemListEntry& one, const ProblemListEntry& other)
{
    if (one.incident && other.incident && (!one.problem || !other.problem)) {
        return one.startedMs == other.startedMs && one.incident->database == other.incident->database
            && one.incident->keys.value(0) == other.incident->keys.value(0);
    }
    if (one.problem && other.problem) {
        const auto fieldOf = [](const Problem& problem) {
            return problem.locks.empty() ? QString() : separateLockName(*problem.locks.front());
        };
        return isSameProblem(identityOfProblem(*one.problem), identityOfProblem(*other.problem))
            && fieldOf(*one.problem) == fieldOf(*other.problem);
    }
    if (one.lead && other.lead)
        return one.lead->glob == other.lead->glob && one.lead->database == other.lead->database;
    return !one.alerts.isEmpty() && one.alerts.first().id == other.alerts.value(0).id;
}

bool isSameTimelineEntry(const TimelineEntry& one, const TimelineEntry& other)
{
    if (one.finding && other.finding && !one.lead && !other.lead && !one.server && !other.server)
        return isSameEntry(*one.finding, *other.finding);

    // A lead is dated by its latest event, and the start of a slowdown can shift.
    const bool isDatedAnew = (one.lead && one.lead->isEvent) || (one.isCurrent() && other.isCurrent());
    return !one.id.isEmpty() && one.id == other.id && (one.atMs == other.atMs || isDatedAnew);
}

/// Only the entry of a finding has holds, and so only that can release one.
LockSubject subjectOfTimelineEntry(const TimelineEntry& entry)
{
    if (entry.finding)
        return subjectOfEntry(*entry.finding);

    LockSubject subject { .locks = {}, .mostReleased = 0, .atMs = entry.endedMs };
    const auto addGroup = [&subject](const LockPlace& place, const QByteArray& firstKey, bool hasOtherKeys) {
        if (!firstKey.isEmpty())
            subject.locks.append({ firstKey, place.first });
        subject.pattern = hasOtherKeys ? place.second : QByteArray();
    };
    if (entry.lead) {
        for (const QByteArray& key : entry.lead->group.keys)
            subject.locks.append({ key, entry.lead->group.database });
    } else if (entry.slowdown) {
        addGroup(entry.slowdown->group.place, entry.slowdown->group.firstKey, entry.slowdown->group.hasOtherKeys);
    } else if (entry.note) {
        addGroup(entry.note->row.place, entry.note->note.firstKey, entry.note->note.hasOtherKeys);
    } else if (entry.action && !entry.action->key.isEmpty()) {
        subject.locks.append({ entry.action->key, entry.action->database });
    }
    return subject;
}

} // namespace

IncidentsPage::IncidentsPage(QString auditFile, const Session& session, Settings& settings, AlertControl& alerts,
    TimelineKeeper& timeline, ProblemList& answers, QWidget* parent)
    : QWidget(parent)
    , m_problems(session.trace().problems())
    , m_keeper(timeline)
    , m_reader(new TimelineReader(std::move(auditFile), timeline, this))
    , m_message(new MessageStrip(this))
    , m_empty(textLabel({}, this))
    , m_splitter(new QSplitter(Qt::Vertical, this))
    , m_list(new QTreeWidget(this))
    , m_steps(new TimelineView(session.trace().nextHolders(), this))
    , m_card(new CardView(settings, this))
    , m_live(new LiveCard(session, m_card))
    , m_actions(new LockActionBar(this))
{
    setObjectName(QStringLiteral("incidentsPage"));
    m_empty->setText(tr("Reading…"));
    makePlaceholder(m_empty);
    buildList();
    buildCard(alerts);
    buildEntryButtons(answers);
    m_splitter->setChildrenCollapsible(false);
    m_splitter->addWidget(buildListPane());
    m_splitter->addWidget(m_card);
    m_splitter->setStretchFactor(0, 1);
    m_splitter->setMinimumWidth(m_card->minimumWidth()); // else the page could not shrink until the card moves
    m_splitter->hide();

    auto* alerting = new AlertBar(alerts.watch(), session.trace(), this);
    m_export = buildExport();
    m_message->setDismissible(true);
    auto* top = addParts(new QHBoxLayout, { { alerting, 1 }, { m_export, 0, Qt::AlignTop } });
    orderTabs(addParts(
        new QVBoxLayout(this), { top, new AnswerNotes(answers, this), m_message, { m_empty, 1 }, { m_splitter, 1 } }));

    connect(&alerts.watch(), &AlertWatch::changed, this, &IncidentsPage::showList);
    connect(&m_problems, &ProblemWatch::changed, this, &IncidentsPage::showList);
    connect(&Presentation::instance(), &Presentation::changed, this, &IncidentsPage::showList);
    connect(&timeline, &TimelineKeeper::ticked, this, &IncidentsPage::showList);
    connect(m_reader, &TimelineReader::recordingRead, this, &IncidentsPage::showList);
    connect(m_reader, &TimelineReader::incidentsRead, this, &IncidentsPage::showRead);
}

void IncidentsPage::buildList()
{
    m_list->setObjectName(QStringLiteral("incidents"));
    setUpList(m_list, tr("Incidents"), timelineHeaders());
    m_list->headerItem()->setTextAlignment(IncidentDuration, Qt::AlignRight | Qt::AlignVCenter);
    m_list->header()->setStretchLastSection(false);
    m_list->header()->setResizeContentsPrecision(measuredIncidentRows);
    m_list->header()->setSectionResizeMode(IncidentSentence, QHeaderView::Stretch);
    markShortenedColumns(m_list, { IncidentSentence });
    m_actions->takeKeysOf(m_list);
    m_actions->omitCopy();

    connect(m_list, &QTreeWidget::currentItemChanged, this, [this] {
        m_selectsFirst = false;
        showSelected();
    });
    connect(m_list, &QTreeWidget::itemActivated, this, [this] { m_actions->request(LockRequest::Action::History); });
}

void IncidentsPage::buildCard(AlertControl& alerts)
{
    m_silence = m_card->stepBox()->addButton(tr("&Silence…"));
    m_silence->setObjectName(QStringLiteral("silenceNotice"));
    connect(m_silence, &QPushButton::clicked, &alerts, [this, &alerts] {
        if (m_shown.finding)
            alerts.openSilences(m_shown.finding->alerts.value(0).id);
    });

    // An operator may also release a lock whose card does not advise that.
    connect(m_card, &CardView::cardShown, this, [this] {
        m_actions->setOffersRelease(m_actions->subject().mostReleased != 0 && !m_card->stepBox()->offersRelease());
    });
}

void IncidentsPage::buildEntryButtons(ProblemList& answers)
{
    m_actions->wrapForCard();
    m_card->addPageButtons(m_actions);
    // The Locks page then has the card and the menu of the problem, as after Show in the answer line.
    connect(m_actions, &LockActionBar::showRequested, &answers, [this, &answers] {
        if (const auto finding = m_shown.finding; finding && finding->problem && finding->problem->isCurrent())
            answers.chooseProblem(*finding->problem);
    });

    auto* buttons = new QWidget(this);
    m_visit = new QPushButton(tr("Go to that time"), buttons);
    m_visit->setObjectName(QStringLiteral("visitIncident"));
    m_visit->setToolTip(tr("Show the locks as they were when the problem was last seen"));
    connect(m_visit, &QPushButton::clicked, this, [this] {
        if (m_shown.finding && m_shown.finding->incident)
            Q_EMIT momentWanted(m_shown.finding->incident->lastSeenMs);
    });

    m_unfold = new QPushButton(tr("List each repetition"), buttons);
    m_unfold->setObjectName(QStringLiteral("unfoldRepetitions"));
    connect(m_unfold, &QPushButton::clicked, this, [this] {
        m_unfolded += m_shown.id;
        m_list->setFocus(Qt::OtherFocusReason);
        showList();
    });

    // These two appear by themselves, so they stand where they move no other button.
    auto* row = new WrapLayout(buttons, { controlSpacing, controlSpacing });
    row->addWidget(m_visit);
    row->addWidget(m_unfold);
    m_card->notes()->addWidget(buttons);
}

QWidget* IncidentsPage::buildListPane()
{
    auto* pane = new QWidget(this);
    addParts(flushLayout<QVBoxLayout>(pane), { { m_list, 3 }, { m_steps, 1 }, boxStretch() });
    return pane;
}

TimelineExport* IncidentsPage::buildExport()
{
    const auto makeReport = [this](qsizetype most) {
        return timelineReport(m_entries, m_shown, m_live->exportedCard(), shownTimelineContext(m_problems.diagnosis()),
            most, QDateTime::currentMSecsSinceEpoch());
    };
    auto* buttons = new TimelineExport(makeReport, this);
    connect(buttons, &TimelineExport::incidentRequested, this, &IncidentsPage::exportRequested);
    connect(buttons, &TimelineExport::succeeded, this, &IncidentsPage::succeeded);
    connect(buttons, &TimelineExport::failed, this, &IncidentsPage::failed);
    return buttons;
}

void IncidentsPage::setRecording(const QString& file, bool isRecorded, const QList<ConnectionSpec>& specs)
{
    m_isRecorded = isRecorded;
    m_reader->setRecording(file, specs);
    showList();
}

void IncidentsPage::readRecordingAgain() { m_reader->readRecordingAgain(); }

void IncidentsPage::showEvent(QShowEvent*)
{
    m_keeper.setVisited(true);
    m_reader->setActive(true);

    // A user who returns from a lock's history keeps the selection, unless something has happened meanwhile.
    m_selectsFirst = m_selectsFirst || std::ranges::any_of(m_keeper.entries(), &TimelineEntry::isNew);
    showList();
}

void IncidentsPage::hideEvent(QHideEvent*)
{
    m_keeper.setVisited(false);
    m_reader->setActive(false);
}

// In a narrow window, the card moves below the list.
void IncidentsPage::resizeEvent(QResizeEvent*)
{
    const bool isNarrow = width() < narrowestSideBySideIncidents;
    const Qt::Orientation orientation = isNarrow ? Qt::Vertical : Qt::Horizontal;
    if (orientation == m_splitter->orientation())
        return;

    const int cardSize = isNarrow ? height() / 3 : m_card->sizeHint().width();
    m_splitter->setOrientation(orientation);
    m_splitter->setSizes({ (isNarrow ? height() : width()) - cardSize, cardSize });
}

void IncidentsPage::showRead()
{
    const Status& status = m_reader->status();
    if (!status)
        m_message->showError(status.error());
    else if (!m_isRecorded)
        m_message->showMessage(Tone::Info, tr("Recording is off, so new incidents stay here for only 15 minutes."));
    else
        m_message->clear();

    m_empty->setText(status ? tr("No incidents have been recorded.") : QString());
    showList();
    m_selectsFirst = m_selectsFirst && (m_entries.isEmpty() || m_shown.isConnected());
}

void IncidentsPage::showList()
{
    if (!isVisible())
        return;

    const TimelineEntry before = selected();
    m_entries = m_keeper.entries(m_unfolded);
    const QSignalBlocker quiet(m_list);
    placeRows();

    const auto isSame = [&before](const TimelineEntry& entry) { return isSameTimelineEntry(before, entry); };
    const auto repeatsIt = [&before](const TimelineEntry& entry) { return entry.id == before.id; };
    if (m_selectsFirst || (!select(isSame) && !select(repeatsIt)))
        select([](const TimelineEntry&) { return true; });

    fitColumns();
    m_list->viewport()->update();
    m_empty->setVisible(m_entries.isEmpty());
    m_splitter->setVisible(!m_entries.isEmpty());
    m_export->setEnabled(!m_entries.isEmpty());
    showSelected();
}

void IncidentsPage::placeRows()
{
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    int rows = 0;
    const auto nextItem = [this, &rows] {
        IncidentItem* item = itemAt(rows++);
        return item ? item : new IncidentItem(m_list, m_problems.diagnosis());
    };

    QString heading;
    for (const TimelineEntry& entry : std::as_const(m_entries)) {
        if (const QString own = timelineHeading(entry, nowMs); std::exchange(heading, own) != own)
            nextItem()->setHeading(own);
        nextItem()->setEntry(entry);
    }
    while (m_list->topLevelItemCount() > rows)
        delete m_list->topLevelItem(m_list->topLevelItemCount() - 1);
}

// A column never shrinks, so that the sentences keep their place while durations count.
void IncidentsPage::fitColumns()
{
    for (const int column : { IncidentTime, IncidentTitle, IncidentDuration }) {
        const int wanted = std::max(m_list->header()->sectionSizeHint(column),
            static_cast<QAbstractItemView*>(m_list)->sizeHintForColumn(column));
        if (wanted > m_list->columnWidth(column))
            m_list->setColumnWidth(column, wanted + controlSpacing);
    }
}

IncidentItem* IncidentsPage::itemAt(int row) const { return static_cast<IncidentItem*>(m_list->topLevelItem(row)); }

TimelineEntry IncidentsPage::selected() const
{
    const IncidentItem* item = itemAt(m_list->currentIndex().row());
    return item ? item->entry() : TimelineEntry();
}

bool IncidentsPage::select(const std::function<bool(const TimelineEntry&)>& isWanted)
{
    for (int row = 0; row < m_list->topLevelItemCount(); ++row) {
        IncidentItem* item = itemAt(row);
        if (item->isHeading() || !isWanted(item->entry()))
            continue;
        if (m_list->currentItem() != item || !item->isSelected())
            m_list->setCurrentItem(item);
        return true;
    }
    return false;
}

void IncidentsPage::selectAlert(const QString& noticeId)
{
    const bool isFound = select([&noticeId](const TimelineEntry& entry) {
        const auto isWanted = [&noticeId](const Notice& alert) { return noticeId.isEmpty() || alert.id == noticeId; };
        return entry.finding && std::ranges::any_of(entry.finding->alerts, isWanted);
    });
    m_selectsFirst = m_selectsFirst && !isFound;
}

void IncidentsPage::selectDiagnosis()
{
    showList();
    m_selectsFirst = !select([](const TimelineEntry& entry) { return entry.diagnosis != nullptr; });
}

void IncidentsPage::showSelected()
{
    TimelineEntry entry = selected();
    const ProblemListEntry finding = withOwnAlertedHolds(entry.finding ? *entry.finding : ProblemListEntry());
    if (entry.finding)
        entry.finding = std::make_shared<const ProblemListEntry>(finding);
    if (!isSameTimelineEntry(std::exchange(m_shown, entry), entry))
        m_actions->setSubject({});
    if (m_entries.isEmpty())
        return m_live->follow({});

    m_actions->setSubject(withSelectedHolds(subjectOfTimelineEntry(entry), m_actions->subject()));
    m_export->setSelected(entry, m_actions->subject());
    m_steps->showEntry(finding);
    // A short list leaves its room to the course of the incident.
    const int listHeight
        = m_list->header()->sizeHint().height() + (m_list->topLevelItemCount() + 1) * m_list->sizeHintForRow(0);
    m_list->setMaximumHeight(m_steps->isHidden() ? QWIDGETSIZE_MAX : listHeight);

    const Notice alert = finding.alerts.value(0);
    m_silence->setVisible(!finding.alerts.isEmpty() && !Presentation::isOn() && alert.state != NoticeState::Resolved
        && alert.rule != QLatin1StringView("blind"));
    m_visit->setVisible(finding.incident.has_value());
    m_unfold->setVisible(entry.count > 1);

    // The facts of a key describe it as it is now, which says nothing about a problem that is over.
    const Problem* current = finding.problem && finding.problem->isCurrent() ? &*finding.problem : nullptr;
    const auto make = [entry](const CardContext& context) {
        return timelineCard(entry, context, QDateTime::currentMSecsSinceEpoch());
    };
    m_live->follow(
        { make, m_actions->subject(), factSubjectOfFinding(current, finding.lead ? &*finding.lead : nullptr) });
}

} // namespace lockscope
