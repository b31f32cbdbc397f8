// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/problemcontrol.h"

#include "base/async/workerpool.h"
#include "base/files/savefile.h"
#include "common/keyfacts.h"
#include "common/session.h"
#include "common/sessiontrace.h"
#include "common/traceadvice.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/savedialog.h"
#include "connections/choicetarget.h"
#include "connections/connector.h"
#include "errors/errortext.h"
#include "locktable/locktableview.h"
#include "memory/incidenthistory.h"
#include "operations/model/safetysettings.h"
#include "problems/diagnosequestion.h"
#include "tab/pagelist.h"
#include "tab/tablecontrol.h"

#include <QDateTime>

namespace lockscope {

namespace {

struct IncidentExport {
    Incident incident;
    QList<ConnectionSpec> specs;
    QString auditFile;
    QString remembered; ///< the recording that memory uses; empty: the local one
    QString recording {}; ///< of the one incident in `incident.past`; empty: the export is about the present
    QString file {};
    Status historyRead {};
    Status saved {};
};

void addHoldsOfRecorded(Incident& incident, const QString& recording)
{
    constexpr qsizetype mostExportedKeys = 5; // each costs one read of the recording
    const RecordedIncident& past = incident.past.constFirst();
    for (const QByteArray& key : past.keys.mid(0, mostExportedKeys)) {
        for (const NotedHold& hold :
            recordedHolds(recording, key, past.database, std::max(past.endedMs, past.lastSeenMs)))
            incident.timeline.append({ key, hold });
    }
    std::ranges::stable_sort(incident.timeline, {}, [](const auto& entry) { return entry.second.fromMs; });
}

void saveIncident(IncidentExport& job)
{
    if (job.recording.isEmpty())
        job.historyRead = addIncidentHistory(job.incident, job.specs, job.auditFile, job.remembered);
    else
        addHoldsOfRecorded(job.incident, job.recording);
    job.saved = saveFile(job.file, incidentFileContents(job.incident, job.file));
}

// The file describes what was on screen at the click, however long the dialog stays open.
IncidentExport exportOfPresent(const WindowContext& context, const ConnectionChoice& choice)
{
    const Deployment* deployment = context.session.deployment();
    Incident incident { context.session.trace().problems().diagnosis(), deployment ? deployment->title() : QString(),
        adviceTarget(context.session.trace(), commandTarget(choice)), SafetySettings::read().maximumLocksPerAct };
    incident.diagnosis.youngWithoutTtl.clear(); // the file would count them, but a watch has only a sample
    incident.evictions = context.session.trace().problems().evictions();
    addOmissions(incident, context.session.status());
    const FactSources sources = presentFactSources(context.session.trace());
    incident.facts = factSheetsOf(
        factSubjectsOf(incident.diagnosis, nullptr, nullptr), incident.diagnosis, sources.trace, sources.journal);
    return { incident, choice.masters(), context.auditFile, context.session.trace().problems().recording() };
}

void askForIncidentFile(const WindowContext& context, const IncidentExport& wanted, const QDateTime& time)
{
    const SaveRequest request { ProblemControl::tr("Export incident"),
        ProblemControl::tr("HTML, Markdown or JSON (*.html *.md *.json)"), QStringLiteral("html"),
        time.toString(u"'incident-'yyyyMMdd-HHmm'.html'") };
    const auto tell = [notice = &context.notice](const IncidentExport& job) {
        if (!job.saved)
            return notice->showError(job.saved.error());
        notice->showMessage(job.historyRead ? Tone::Positive : Tone::Warning,
            ProblemControl::tr("The incident was saved as %1.").arg(job.file),
            job.historyRead ? QString()
                            : ProblemControl::tr("The saved file does not include the history of manual actions: %1")
                                  .arg(errorMessage(job.historyRead.error())));
    };
    openSaveDialog(context.window, request, [window = context.window, wanted, tell](const QString& file) {
        IncidentExport job = wanted;
        job.file = file;
        runInPool<IncidentExport>(window, std::move(job), &saveIncident, tell);
    });
}

} // namespace

ProblemControl::ProblemControl(const WindowContext& context, const Connector& connector, TableControl& table)
    : QObject(context.window)
    , m_context(context)
    , m_connector(connector)
    , m_table(table)
    , m_question(new DiagnoseQuestion(context.session, context.window))
{
    const auto on
        = [this](ActionId id, auto slot) { connect(m_context.registry.action(id), &QAction::triggered, this, slot); };
    on(ActionId::Diagnose, [this] {
        m_context.pages.open(ActionId::FocusTable);
        m_question->askToDiagnose();
    });
    connect(m_question, &DiagnoseQuestion::failed, &context.notice, &MessageStrip::showError);
    on(ActionId::ExportIncident, &ProblemControl::exportPresent);
    connect(&context.session, &Session::deploymentChanged, this, &ProblemControl::followDeployment);
    connect(&context.session, &Session::statusChanged, this, &ProblemControl::followStatus);
    connect(&context.session.trace().problems(), &ProblemWatch::changed, this, &ProblemControl::followProblems);
    connect(&context.session.trace().flow(), &TraceFlow::reportChanged, this, &ProblemControl::followProblems);
}

void ProblemControl::followDeployment()
{
    const ConnectionChoice& choice = m_connector.choice();
    m_table.view()->setColumnWanted(LockColumn::Waiters, false);
    // The demo's server is private, so its trace needs nobody's consent.
    m_isDemoPending = choice.spec.topology == Topology::Sandbox && choice.spec.sandbox.demoWorkload;
}

void ProblemControl::followStatus()
{
    const Session& session = m_context.session;
    const bool canTrace = session.trace().refusal().isEmpty();
    m_context.registry.action(ActionId::Diagnose)->setEnabled(canTrace);
    m_context.registry.action(ActionId::ExportIncident)->setEnabled(session.deployment() && !session.past());
    if (canTrace && session.status().completeness.complete && std::exchange(m_isDemoPending, false)
        && session.trace().flow().step() == TraceFlow::Step::Idle)
        m_question->diagnoseNow();
}

// The column stays once it has appeared, so that the table does not shift with every waiter.
void ProblemControl::followProblems()
{
    const SessionTrace& trace = m_context.session.trace();
    const std::optional<TraceReport>& report = trace.flow().report();
    const auto hasWaiters = [](const TracedLock& lock) { return !lock.waiters.isEmpty(); };
    const auto blocksClients = [](const Problem& problem) { return problem.waiters > 0; };
    if ((report && std::ranges::any_of(report->locks, hasWaiters))
        || std::ranges::any_of(trace.problems().diagnosis().problems, blocksClients))
        m_table.view()->setColumnWanted(LockColumn::Waiters, true);
}

void ProblemControl::exportPresent()
{
    if (m_context.session.deployment())
        askForIncidentFile(m_context, exportOfPresent(m_context, m_connector.choice()), QDateTime::currentDateTime());
}

void ProblemControl::exportRecorded(const RecordedIncident& incident, const QString& recording)
{
    IncidentExport wanted = exportOfPresent(m_context, m_connector.choice());
    wanted.recording = recording;
    wanted.incident.past = { incident };
    wanted.incident.actions = incident.actions;
    askForIncidentFile(m_context, wanted, QDateTime::fromMSecsSinceEpoch(incident.startedMs));
}

} // namespace lockscope
