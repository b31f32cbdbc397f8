// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/problemcontrol.h"

#include "base/async/workerpool.h"
#include "base/errortext.h"
#include "base/files/savefile.h"
#include "common/session.h"
#include "common/sessiontrace.h"
#include "common/widgets/messagestrip.h"
#include "common/widgets/savedialog.h"
#include "connections/choicetarget.h"
#include "connections/connector.h"
#include "deployment/incidenthistory.h"
#include "locktable/locktableview.h"
#include "operations/model/safetysettings.h"
#include "problems/problempanel.h"
#include "tab/pagelist.h"
#include "tab/tablecontrol.h"

#include <QDateTime>

namespace lockscope {

namespace {

struct IncidentExport {
    Incident incident;
    QList<ConnectionSpec> specs;
    QString auditFile;
    QString file {};
    Status historyRead {};
    Status saved {};
};

void saveIncident(IncidentExport& job)
{
    job.historyRead = addIncidentHistory(job.incident, job.specs, job.auditFile);
    job.saved = saveFile(job.file, incidentFileContents(job.incident, job.file));
}

} // namespace

ProblemControl::ProblemControl(const WindowContext& context, const Connector& connector, TableControl& table)
    : QObject(context.window)
    , m_context(context)
    , m_connector(connector)
    , m_table(table)
    , m_panel(new ProblemPanel(context.session, context.registry.action(ActionId::ExportIncident), context.window))
{
    const auto on
        = [this](ActionId id, auto slot) { connect(m_context.registry.action(id), &QAction::triggered, this, slot); };
    on(ActionId::Diagnose, [this] {
        m_context.pages.open(ActionId::FocusTable);
        m_panel->askToDiagnose();
    });
    on(ActionId::FocusProblems, [this] {
        m_context.pages.open(ActionId::FocusTable);
        m_panel->focusFirstProblem();
    });
    on(ActionId::ExportIncident, &ProblemControl::askForFile);
    connect(&connector, &Connector::renamed, this,
        [this] { m_panel->setCommandTarget(commandTarget(m_connector.choice())); });
    connect(&context.session, &Session::deploymentChanged, this, &ProblemControl::followDeployment);
    connect(&context.session, &Session::statusChanged, this, &ProblemControl::followStatus);
    connect(&context.session.trace().problems(), &ProblemWatch::changed, this, &ProblemControl::followProblems);
    connect(&context.session.trace().flow(), &TraceFlow::reportChanged, this, &ProblemControl::followProblems);
}

void ProblemControl::followDeployment()
{
    const ConnectionChoice& choice = m_connector.choice();
    m_panel->setCommandTarget(m_context.session.deployment() ? commandTarget(choice) : CommandTarget());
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
        m_panel->diagnoseNow();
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

void ProblemControl::askForFile()
{
    const Deployment* deployment = m_context.session.deployment();
    if (!deployment)
        return;
    // The file describes what was on screen at the click, however long the dialog stays open.
    const ConnectionChoice& choice = m_connector.choice();
    const IncidentExport wanted { { m_context.session.trace().problems().diagnosis(), deployment->title(),
                                      commandTarget(choice), SafetySettings::read().maximumLocksPerAct },
        choice.masters(), m_context.auditFile };
    const SaveRequest request { tr("Export incident"), tr("HTML, Markdown or JSON (*.html *.md *.json)"),
        QStringLiteral("html"), QDateTime::currentDateTime().toString(u"'incident-'yyyyMMdd-HHmm'.html'") };
    const auto tell = [this](const IncidentExport& job) {
        if (!job.saved)
            return m_context.notice.showError(job.saved.error());
        m_context.notice.showMessage(job.historyRead ? Tone::Positive : Tone::Warning,
            tr("The incident was saved as %1.").arg(job.file),
            job.historyRead ? QString()
                            : tr("The saved file does not include the history of manual actions: %1")
                                  .arg(errorMessage(job.historyRead.error())));
    };
    openSaveDialog(m_context.window, request, [this, wanted, tell](const QString& file) {
        IncidentExport job = wanted;
        job.file = file;
        runInPool<IncidentExport>(this, std::move(job), &saveIncident, tell);
    });
}

} // namespace lockscope
