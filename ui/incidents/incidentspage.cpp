// SPDX-License-Identifier: GPL-3.0-or-later
#include "incidents/incidentspage.h"

#include "base/async/workerpool.h"
#include "base/durationtext.h"
#include "common/figure.h"
#include "common/lockactionbar.h"
#include "common/style/icons.h"
#include "common/urgencytone.h"
#include "common/widgets/labels.h"
#include "common/widgets/messagestrip.h"
#include "deployment/alertwatch.h"
#include "deployment/incidenthistory.h"
#include "incidents/incidentstory.h"
#include "monitor/recordedtrends.h"

#include <QHeaderView>
#include <QLabel>
#include <QPushButton>
#include <QScrollArea>
#include <QSplitter>
#include <QTreeWidget>
#include <QVBoxLayout>

namespace lockscope {

namespace {

constexpr Milliseconds incidentReloadPause { 2000 };
constexpr int restAfterIncidentRead = 20; // times as long as the read took

struct IncidentRead {
    QString recording;
    HistoryQuery query;
    QString auditFile;
    Result<QList<RecordedIncident>> incidents {};
};

enum IncidentColumn : quint8 {
    IncidentStart,
    IncidentTitle,
    IncidentLength,
    IncidentEnding,
    IncidentAlerts,
    IncidentActions,
};

void readIncidentList(IncidentRead& job)
{
    if (!job.recording.isEmpty())
        job.incidents = recordedIncidents(job.recording, job.query, job.auditFile);
}

/// The page opens on clients that are blocked now, or else on the latest incident that an operator acted on.
std::tuple<bool, bool, Urgency> weightOfIncident(const RecordedIncident& incident)
{
    const Urgency urgency = urgencyOf(incident);
    return { incident.endedMs == 0 && urgency == Urgency::Blocking, !incident.actions.isEmpty(), urgency };
}

bool isSameIncident(const RecordedIncident& one, const RecordedIncident& other)
{
    return one.startedMs == other.startedMs && one.database == other.database
        && one.keys.value(0) == other.keys.value(0);
}

} // namespace

IncidentsPage::IncidentsPage(QString auditFile, const AlertWatch& alerts, QWidget* parent)
    : QWidget(parent)
    , m_auditFile(std::move(auditFile))
    , m_alerts(alerts)
    , m_message(new MessageStrip(this))
    , m_empty(textLabel({}, this))
    , m_splitter(new QSplitter(Qt::Vertical, this))
    , m_list(new QTreeWidget(this))
    , m_story(new IncidentStory(this))
    , m_actions(new LockActionBar(this))
{
    setObjectName(QStringLiteral("incidentsPage"));
    m_empty->setText(tr("Reading…"));
    m_empty->setAlignment(Qt::AlignCenter);
    m_empty->setForegroundRole(QPalette::PlaceholderText);
    m_list->setObjectName(QStringLiteral("incidents"));
    m_list->setAccessibleName(tr("Incidents"));
    m_list->setHeaderLabels(
        { tr("Started"), tr("Incident"), tr("Duration"), tr("Ending"), tr("Alerts"), tr("Actions") });
    m_list->setRootIsDecorated(false);
    m_list->setUniformRowHeights(true);
    m_list->header()->setStretchLastSection(false);
    m_list->header()->setSectionResizeMode(IncidentTitle, QHeaderView::Stretch);
    m_actions->setOffersRelease(false);
    m_actions->takeKeysOf(m_list);
    m_splitter->setChildrenCollapsible(false);
    m_splitter->addWidget(m_list);
    m_splitter->addWidget(buildStory());
    m_splitter->setSizes({ 1000, 1200 });
    m_splitter->hide();
    auto* layout = new QVBoxLayout(this);
    layout->addWidget(m_message);
    layout->addWidget(m_empty, 1);
    layout->addWidget(m_splitter, 1);
    m_next.setSingleShot(true);
    connect(&m_next, &QTimer::timeout, this, &IncidentsPage::reload);
    connect(m_list, &QTreeWidget::currentItemChanged, this, &IncidentsPage::showStory);
    connect(m_list, &QTreeWidget::itemActivated, this, [this] { m_actions->request(LockRequest::Action::History); });
}

QWidget* IncidentsPage::buildStory()
{
    auto* pane = new QWidget(this);
    auto* area = new QScrollArea(pane);
    area->setAccessibleName(tr("Selected incident"));
    area->setFrameShape(QFrame::NoFrame);
    area->setWidgetResizable(true);
    area->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOff);
    area->setWidget(m_story);
    auto* visit = new QPushButton(tr("Go to that time"), pane);
    visit->setObjectName(QStringLiteral("visitIncident"));
    visit->setToolTip(tr("Show the locks as they were when the problem was last seen"));
    auto* save = new QPushButton(tr("Export…"), pane);
    save->setObjectName(QStringLiteral("exportRecordedIncident"));
    connect(visit, &QPushButton::clicked, this, [this] {
        if (const RecordedIncident* incident = selected())
            Q_EMIT momentWanted(incident->lastSeenMs);
    });
    connect(save, &QPushButton::clicked, this, [this] {
        if (const RecordedIncident* incident = selected())
            Q_EMIT exportRequested(*incident);
    });
    auto* buttons = new QHBoxLayout;
    buttons->addWidget(m_actions);
    buttons->addStretch();
    buttons->addWidget(visit);
    buttons->addWidget(save);
    auto* layout = new QVBoxLayout(pane);
    layout->setContentsMargins(0, 0, 0, 0);
    layout->addWidget(area, 1);
    layout->addLayout(buttons);
    return pane;
}

void IncidentsPage::setRecording(const QString& file, bool isRecorded)
{
    m_isRecorded = isRecorded;
    if (std::exchange(m_recording, file) != file)
        showList({});
    reload();
}

void IncidentsPage::setPeriod(const SelectedPeriod& period)
{
    m_period = period;
    reload();
}

void IncidentsPage::showEvent(QShowEvent*) { reload(); }

void IncidentsPage::reload()
{
    m_next.stop();
    const quint64 number = ++m_latestRead;
    if (!isVisible())
        return;
    IncidentRead job { m_recording, {}, m_auditFile };
    if (m_period.isSet()) {
        job.query.sinceMs = m_period.fromMs;
        job.query.untilMs = m_period.untilMs;
    }
    runInPool<IncidentRead>(
        this, job, &readIncidentList, [this, number, start = steadyNow()](const IncidentRead& read) {
            if (number != m_latestRead)
                return;
            if (!read.incidents)
                m_message->showError(read.incidents.error());
            else if (!m_isRecorded)
                m_message->showMessage(Tone::Info, tr("Recording is off, so new incidents do not appear here."));
            else
                m_message->clear();
            m_empty->setText(!read.incidents ? QString()
                    : m_period.isSet()       ? tr("No incidents were recorded in the selected period.")
                                             : tr("No incidents have been recorded."));
            showList(read.incidents.value_or(QList<RecordedIncident>()));
            const auto took = std::chrono::duration_cast<Milliseconds>(steadyNow() - start);
            m_next.start(std::max(incidentReloadPause, took * restAfterIncidentRead));
        });
}

void IncidentsPage::showList(QList<RecordedIncident> incidents)
{
    const std::optional<RecordedIncident> before = selected() ? std::optional(*selected()) : std::nullopt;
    std::ranges::stable_sort(incidents, std::greater(),
        [](const RecordedIncident& one) { return std::pair(one.endedMs == 0, one.startedMs); });
    m_incidents = std::move(incidents);
    const QSignalBlocker quiet(m_list);
    while (m_list->topLevelItemCount() > m_incidents.size())
        delete m_list->topLevelItem(m_list->topLevelItemCount() - 1);
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    const auto count = [](qsizetype number) { return number > 0 ? QString::number(number) : unknownFigure(); };
    auto current = int(std::ranges::max_element(m_incidents, {}, weightOfIncident) - m_incidents.begin());
    for (int i = 0; i < m_incidents.size(); ++i) {
        const RecordedIncident& incident = m_incidents.at(i);
        QTreeWidgetItem* row = i < m_list->topLevelItemCount() ? m_list->topLevelItem(i) : new QTreeWidgetItem(m_list);
        const qint64 endMs = incident.endedMs != 0 ? incident.endedMs : incident.lastSeenMs;
        row->setText(IncidentStart, wallSecondText(incident.startedMs));
        row->setText(IncidentTitle, incidentTitle(incident));
        const Tone worst = urgencyTone(urgencyOf(incident));
        row->setIcon(IncidentTitle, tintedListIcon(toneIcon(worst), currentColors().tone(worst)));
        row->setText(IncidentLength, u"\u2265 " + wholeSecondsText(Milliseconds(endMs - incident.startedMs)));
        row->setText(IncidentEnding, incidentEndingText(incident, nowMs));
        row->setText(IncidentAlerts, count(alertsOfIncident(incident, m_alerts.notices()).size()));
        row->setText(IncidentActions, count(incident.actions.size()));
        const Tone tone = incident.endedMs != 0 ? Tone::Neutral : worst;
        row->setForeground(IncidentEnding, currentColors().tone(tone));
        current = before && isSameIncident(*before, incident) ? i : current;
    }
    if (m_list->currentItem() != m_list->topLevelItem(current))
        m_list->setCurrentItem(m_list->topLevelItem(current));
    for (const int column : { IncidentStart, IncidentLength, IncidentEnding, IncidentAlerts, IncidentActions })
        m_list->setColumnWidth(column,
            std::max(m_list->header()->sectionSizeHint(column),
                static_cast<QAbstractItemView*>(m_list)->sizeHintForColumn(column))
                + 16);
    // A short list leaves its room to the story.
    m_list->setMaximumHeight(m_list->header()->sizeHint().height()
        + (std::max(m_list->topLevelItemCount(), 2) + 1) * m_list->sizeHintForRow(0));
    m_empty->setVisible(m_incidents.isEmpty());
    m_splitter->setVisible(!m_incidents.isEmpty());
    showStory();
}

const RecordedIncident* IncidentsPage::selected() const
{
    const int row = m_list->indexOfTopLevelItem(m_list->currentItem());
    return row >= 0 && row < m_incidents.size() ? &m_incidents.at(row) : nullptr;
}

void IncidentsPage::showStory()
{
    const RecordedIncident* incident = selected();
    if (!incident)
        return;
    m_story->showIncident(*incident, m_alerts.notices());
    // A stored incident has no tokens, so a release from here could hit a later holder.
    LockSubject subject { .locks = {}, .mostReleased = 0, .atMs = incident->lastSeenMs };
    for (const QByteArray& key : incident->keys)
        subject.locks.append({ key, incident->database });
    m_actions->setSubject(subject);
}

} // namespace lockscope
