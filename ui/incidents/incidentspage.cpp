// SPDX-License-Identifier: GPL-3.0-or-later
#include "incidents/incidentspage.h"

#include "alerts/alertbar.h"
#include "alerts/alertcontrol.h"
#include "alerts/presentablenotice.h"
#include "assessment/results/sameproblem.h"
#include "base/async/singleshot.h"
#include "base/async/workerpool.h"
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
#include "common/widgets/taborder.h"
#include "common/widgets/viewsetup.h"
#include "common/widgets/wraplayout.h"
#include "deployment/alertwatch.h"
#include "families/separatelocks.h"
#include "incidents/incidentitem.h"
#include "incidents/timelineview.h"
#include "memory/incidenthistory.h"
#include "memory/othernames.h"
#include "problems/incidentproblems.h"
#include "problems/problemsubject.h"

#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QSplitter>
#include <QTreeWidget>

namespace lockscope {

namespace {

constexpr Milliseconds incidentReloadPause { 2000 };
constexpr int narrowestSideBySideIncidents = 900;
constexpr int measuredIncidentRows = 50;
constexpr int restAfterIncidentRead = 20; // times as long as the read took

struct IncidentRead {
    QString recording;
    HistoryQuery query;
    QString auditFile;
    QList<ConnectionSpec> specs;
    QList<ServerIdentity> servers;
    Result<QList<RecordedIncident>> incidents {};
};

void readIncidentList(IncidentRead& job)
{
    if (!job.recording.isEmpty())
        job.incidents = recordedIncidents(job.recording, job.query, job.auditFile);
    if (job.incidents && !job.specs.isEmpty()) {
        job.incidents = withDiagnosedIncidents(
            std::move(*job.incidents), job.specs, job.query, job.auditFile, storedLineage(job.specs, job.servers));
    }
}

/// Without a selection, the page shows clients that are blocked now, or else an incident that an operator acted on.
std::tuple<bool, bool, Urgency> weightOfEntry(const ProblemListEntry& entry)
{
    const Urgency urgency = entry.problem ? urgencyOf(*entry.problem)
        : entry.incident                  ? urgencyOf(*entry.incident)
                                          : Urgency::WorthChecking;
    return { entry.endedMs == 0 && urgency == Urgency::Blocking, entry.incident && !entry.incident->actions.isEmpty(),
        urgency };
}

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

} // namespace

IncidentsPage::IncidentsPage(
    QString auditFile, const Session& session, Settings& settings, AlertControl& alerts, QWidget* parent)
    : QWidget(parent)
    , m_auditFile(std::move(auditFile))
    , m_problems(session.trace().problems())
    , m_alerts(alerts.watch())
    , m_message(new MessageStrip(this))
    , m_empty(textLabel({}, this))
    , m_splitter(new QSplitter(Qt::Vertical, this))
    , m_list(new QTreeWidget(this))
    , m_timeline(new TimelineView(session.trace().nextHolders(), this))
    , m_card(new CardView(settings, this))
    , m_live(new LiveCard(session, m_card))
    , m_actions(new LockActionBar(this))
{
    setObjectName(QStringLiteral("incidentsPage"));
    m_empty->setText(tr("Reading…"));
    makePlaceholder(m_empty);
    buildList();
    buildCard(alerts);
    m_splitter->setChildrenCollapsible(false);
    m_splitter->addWidget(buildListPane());
    m_splitter->addWidget(m_card);
    m_splitter->setStretchFactor(0, 1);
    m_splitter->setMinimumWidth(m_card->minimumWidth()); // else the page could not shrink until the card moves
    m_splitter->hide();

    auto* alerting = new AlertBar(m_alerts, this);
    m_message->setDismissible(true);
    auto* layout = addParts(new QVBoxLayout(this), { alerting, m_message, { m_empty, 1 }, { m_splitter, 1 } });
    orderTabs(layout);

    connect(alerting, &AlertBar::rulesWanted, &alerts, [&alerts] { alerts.openRules({}); });
    connect(alerting, &AlertBar::silencesWanted, &alerts, [&alerts] { alerts.openSilences({}); });
    connect(&m_alerts, &AlertWatch::changed, this, &IncidentsPage::showList);
    connect(&m_problems, &ProblemWatch::changed, this, &IncidentsPage::showList);
    connect(&Presentation::instance(), &Presentation::changed, this, &IncidentsPage::showList);
    setUpSingleShot(m_next, this, &IncidentsPage::reload);
}

void IncidentsPage::buildList()
{
    m_list->setObjectName(QStringLiteral("incidents"));
    setUpList(m_list, tr("Incidents"), { tr("Problem"), tr("Locks"), tr("Started"), tr("Duration"), tr("State") });
    m_list->setItemDelegateForColumn(IncidentVerdict, new IncidentVerdictDelegate(m_list));
    m_list->setTextElideMode(Qt::ElideMiddle);
    m_list->header()->setStretchLastSection(false);
    m_list->header()->setResizeContentsPrecision(measuredIncidentRows);
    m_list->header()->setSectionResizeMode(IncidentLocks, QHeaderView::Stretch);
    m_actions->takeKeysOf(m_list);

    connect(m_list, &QTreeWidget::currentItemChanged, this, &IncidentsPage::showSelected);
    connect(m_list, &QTreeWidget::itemActivated, this, [this] { m_actions->request(LockRequest::Action::History); });
}

void IncidentsPage::buildCard(AlertControl& alerts)
{
    m_silence = m_card->stepBox()->addButton(tr("&Silence…"));
    m_silence->setObjectName(QStringLiteral("silenceNotice"));
    connect(m_silence, &QPushButton::clicked, &alerts,
        [this, &alerts] { alerts.openSilences(m_shown.alerts.value(0).id); });

    // An operator may also release a lock whose card does not advise that.
    connect(m_card, &CardView::cardShown, this, [this] {
        m_actions->setOffersRelease(m_actions->subject().mostReleased != 0 && !m_card->stepBox()->offersRelease());
    });
    m_actions->setCommands([this] {
        const Notice alert = m_shown.alerts.value(0);
        return QList<LockActionBar::Command> { { tr("Command to inspect"), alert.look },
            { tr("Command to diagnose"), alert.diagnose }, { tr("Command to trace"), alert.trace },
            { tr("Command to fix"), alert.state == NoticeState::Resolved ? QString() : alert.mend } };
    });
}

QWidget* IncidentsPage::buildListPane()
{
    auto* pane = new QWidget(this);
    auto* visit = new QPushButton(tr("Go to that time"), pane);
    visit->setObjectName(QStringLiteral("visitIncident"));
    visit->setToolTip(tr("Show the locks as they were when the problem was last seen"));
    auto* save = new QPushButton(tr("Export…"), pane);
    save->setObjectName(QStringLiteral("exportRecordedIncident"));
    connect(visit, &QPushButton::clicked, this, [this] {
        if (const std::optional<RecordedIncident> incident = selected().incident)
            Q_EMIT momentWanted(incident->lastSeenMs);
    });
    connect(save, &QPushButton::clicked, this, [this] {
        if (const std::optional<RecordedIncident> incident = selected().incident)
            Q_EMIT exportRequested(*incident);
    });
    m_incidentButtons = { visit, save };

    auto* buttons = new QWidget(pane);
    auto* row = new WrapLayout(buttons, { controlSpacing, controlSpacing });
    for (QWidget* part : std::initializer_list<QWidget*> { m_actions, visit, save })
        row->addWidget(part);
    // The buttons are at the top, because messages cover the bottom of the page.
    addParts(flushLayout<QVBoxLayout>(pane), { buttons, { m_list, 3 }, { m_timeline, 2 } });
    return pane;
}

void IncidentsPage::setRecording(const QString& file, bool isRecorded, const QList<ConnectionSpec>& specs)
{
    m_specs = specs;
    m_isRecorded = isRecorded;
    if (std::exchange(m_recording, file) != file)
        m_incidents.clear();
    reload();
}

void IncidentsPage::showEvent(QShowEvent*) { reload(); }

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

void IncidentsPage::reload()
{
    m_next.stop();
    const quint64 number = ++m_latestRead;
    if (!isVisible())
        return;
    showList();
    IncidentRead job { m_recording, {}, m_auditFile, m_specs, identifiedServers(m_problems.diagnosis().servers) };
    runInPool<IncidentRead>(
        this, job, &readIncidentList, [this, number, start = steadyNow()](const IncidentRead& read) {
            if (number != m_latestRead)
                return;
            if (!read.incidents)
                m_message->showError(read.incidents.error());
            else if (!m_isRecorded)
                m_message->showMessage(
                    Tone::Info, tr("Recording is off, so new incidents stay here for only 15 minutes."));
            else
                m_message->clear();
            m_empty->setText(read.incidents ? tr("No incidents have been recorded.") : QString());
            m_incidents = read.incidents.value_or(QList<RecordedIncident>());
            showList();
            const auto took = std::chrono::duration_cast<Milliseconds>(steadyNow() - start);
            m_next.start(std::max(incidentReloadPause, took * restAfterIncidentRead));
        });
}

void IncidentsPage::showList()
{
    if (!isVisible())
        return;
    const ProblemListEntry before = selected();
    m_entries = problemList(m_problems.diagnosis(), m_incidents, m_alerts.notices());
    for (ProblemListEntry& entry : m_entries)
        std::ranges::transform(entry.alerts, entry.alerts.begin(), presentableNotice);
    const QSignalBlocker quiet(m_list);
    while (m_list->topLevelItemCount() > m_entries.size())
        delete m_list->topLevelItem(m_list->topLevelItemCount() - 1);
    auto current = int(std::ranges::max_element(m_entries, {}, weightOfEntry) - m_entries.begin());
    for (auto row = 0; row < m_entries.size(); ++row) {
        QTreeWidgetItem* item = m_list->topLevelItem(row);
        (item ? static_cast<IncidentItem*>(item) : new IncidentItem(m_list, m_problems))->setEntry(m_entries.at(row));
        current = isSameEntry(before, m_entries.at(row)) ? row : current;
    }
    if (m_list->currentItem() != m_list->topLevelItem(current))
        m_list->setCurrentItem(m_list->topLevelItem(current));
    for (const int column : { IncidentVerdict, IncidentStart, IncidentDuration, IncidentState })
        m_list->setColumnWidth(column,
            std::max(m_list->header()->sectionSizeHint(column),
                static_cast<QAbstractItemView*>(m_list)->sizeHintForColumn(column))
                + 16);
    // A short list leaves its room to the timeline.
    m_list->setMaximumHeight(m_list->header()->sizeHint().height()
        + (std::max(m_list->topLevelItemCount(), 2) + 1) * m_list->sizeHintForRow(0));
    m_list->viewport()->update();
    m_empty->setVisible(m_entries.isEmpty());
    m_splitter->setVisible(!m_entries.isEmpty());
    showSelected();
}

ProblemListEntry IncidentsPage::selected() const { return m_entries.value(m_list->currentIndex().row()); }

void IncidentsPage::selectAlert(const QString& noticeId)
{
    const auto found = std::ranges::find_if(std::as_const(m_entries), [&noticeId](const ProblemListEntry& entry) {
        return !entry.alerts.isEmpty() && (noticeId.isEmpty() || entry.alerts.first().id == noticeId);
    });
    if (found != m_entries.cend())
        m_list->setCurrentItem(m_list->topLevelItem(int(found - m_entries.cbegin())));
}

void IncidentsPage::showSelected()
{
    const ProblemListEntry entry = withOwnAlertedHolds(selected());
    if (!isSameEntry(std::exchange(m_shown, entry), entry))
        m_actions->setSubject({});
    if (m_entries.isEmpty())
        return m_live->follow({});

    m_actions->setSubject(withSelectedHolds(subjectOfEntry(entry), m_actions->subject()));
    m_timeline->showEntry(entry);

    const Notice alert = entry.alerts.value(0);
    m_silence->setVisible(!entry.alerts.isEmpty() && !Presentation::isOn() && alert.state != NoticeState::Resolved
        && alert.rule != QLatin1StringView("blind"));

    // The facts of a key describe it as it is now, which says nothing about a problem that is over.
    const Problem* current = entry.problem && entry.problem->isCurrent() ? &*entry.problem : nullptr;
    const auto make = [entry](const CardContext& context) {
        return incidentCard(entry, context, QDateTime::currentMSecsSinceEpoch());
    };
    m_live->follow({ make, m_actions->subject(), factSubjectOfFinding(current, entry.lead ? &*entry.lead : nullptr) });

    for (QWidget* button : std::as_const(m_incidentButtons))
        button->setVisible(entry.incident.has_value());
    m_incidentButtons.constLast()->setEnabled(!Presentation::isOn()); // an export names clients
}

} // namespace lockscope
