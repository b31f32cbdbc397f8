// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/advice/faultyholds.h"
#include "assessment/advice/tracerefusal.h"
#include "assessment/observation.h"
#include "base/files/savefile.h"
#include "cli/commands/commands.h"
#include "cli/commands/memorybriefing.h"
#include "cli/options/commandtarget.h"
#include "cli/options/queryoption.h"
#include "cli/output/terminalstyle.h"
#include "cli/session/diagnosissearch.h"
#include "cli/session/livediagnosis.h"
#include "cli/session/liveview.h"
#include "cli/session/session.h"
#include "cli/session/sharedoptions.h"
#include "cli/session/terminalprompt.h"
#include "cli/session/tracesteps.h"
#include "deployment/diagnosisfeed.h"
#include "deployment/factreader.h"
#include "errors/errortext.h"
#include "locks/status/listentext.h"
#include "memory/incidenthistory.h"
#include "operations/model/safetysettings.h"

#include <csignal>

#include <unistd.h>

namespace lockscope::cli {

namespace {

constexpr int diagnoseUnreachableStatus = 3;

/// Runs the event loop until `isDone` returns true, the time is over, or a signal arrives.
void observeUntil(Session& session, Milliseconds limit, const std::function<bool()>& isDone)
{
    const SteadyTime end = steadyNow() + limit;
    QEventLoop loop;
    QTimer check;
    QObject::connect(&check, &QTimer::timeout, &loop, [&] {
        if (steadyNow() >= end || isDone())
            loop.quit();
    });
    check.start(250ms);
    if (limit <= 0ms || isDone())
        return;

    session.run(loop);
}

/// Without a live view, says once which hold keeps the diagnosis running. The result must outlive the trace.
std::unique_ptr<QTimer> announceAwaitedHold(Session& session, const DiagnosisFeed& run)
{
    auto timer = std::make_unique<QTimer>();
    timer->callOnTimeout(timer.get(), [&session, &run, check = timer.get()] {
        if (const QString text = awaitedHoldText(run.period().problems()); !text.isEmpty()) {
            session.note(text);
            check->stop();
        }
    });
    if (!LiveView::isPossible(session))
        timer->start(4s);
    return timer;
}

/// A key that does not reply in time keeps the facts that the observation has.
QList<FactSheet> readFacts(Session& session, const DiagnosisFeed& run, const Incident& incident)
{
    constexpr Milliseconds longestRead = 3s;
    const ObservationPeriod& period = run.period();
    QList<FactSubject> subjects = factSubjectsOf(incident.diagnosis, incident.answer.get(), &period.locks());
    // The deltas that arrive during the reads are later than the report.
    const KeyJournal journal = run.journal(); // NOLINT(performance-unnecessary-copy-initialization)

    if (!subjects.isEmpty() && run.isReachable() && !session.interrupted()) {
        const FactReader reader(session.deployment(), subjects);
        QEventLoop loop;
        QObject::connect(&reader, &FactReader::finished, &loop, &QEventLoop::quit);
        QTimer::singleShot(longestRead, &loop, &QEventLoop::quit);
        session.run(loop);
        subjects = reader.subjects();
    }
    return factSheetsOf(subjects, incident.diagnosis, period.trace(), &journal);
}

class DiagnoseCommand final : public Command {
public:
    DiagnoseCommand();
    [[nodiscard]] Status check() override;
    [[nodiscard]] Result<int> run(Session& session) override;

private:
    [[nodiscard]] Status open(Session& session);
    [[nodiscard]] Status scan(Session& session, const DiagnosisFeed& run, const DiagnosisSearch& search) const;
    /// Whether the trace ran to its end. If not, the reason has been reported.
    [[nodiscard]] bool trace(Session& session, DiagnosisFeed& run, LiveView& view);
    [[nodiscard]] Result<int> present(
        Session& session, const DiagnosisFeed& run, MemoryBriefing& briefing, DiagnosisSearch& search) const;

    TraceRequest m_request;
    Milliseconds m_limit { 0 }; // 0 until check() has chosen the default
    std::optional<QString> m_names;
    std::optional<qint64> m_sinceMs;
    QString m_output;
    std::optional<QString> m_name;
    std::optional<LockQuery> m_query;
    bool m_hasDefaultLimit = false;
    bool m_isPassive = false;
    bool m_failsOnFindings = false;
    bool m_isTraceRefused = false;
    QString m_traceRefusal;
};

DiagnoseCommand::DiagnoseCommand()
    : Command({ "diagnose", CommandGroup::Look, Argument::Own, "[KEY|PATTERN|NAME]",
        Cli::tr("find problem locks and their holders, and suggest fixes"),
        { { QStringLiteral("lockscope-cli diagnose --duration 3s --yes"),
              Cli::tr("scan, watch and trace all locks, then report any problems") },
            { QStringLiteral("lockscope-cli diagnose nightly-report --duration 3s --yes"),
                Cli::tr("find the locks of a job by its name, and show what happened to them") },
            { QStringLiteral("lockscope-cli diagnose lock:orders:42 --duration 3s --no-trace"),
                Cli::tr("diagnose one lock without running MONITOR") } } })
{
    add(nameOption(m_name));
    add({ "duration", "DURATION", Cli::tr("observation time (default: 70s on a terminal, otherwise 45s; at most 5m)"),
        duration(m_limit, { 1000ms, 1000ms, longestTraceDuration }) });
    add({ "since", "WHEN", Cli::tr("also report what was recorded since then, such as 03:12 or 2h (default: 15m)"),
        moment(m_sinceMs) });
    add({ "yes", "", Cli::tr("run MONITOR without asking for confirmation"), flag(invocation().yes) });
    add({ "no-trace", "", Cli::tr("do not run MONITOR"), flag(m_isPassive) });
    add({ "force", "", Cli::tr("start even if high traffic, CPU usage or memory usage makes MONITOR risky"),
        flag(m_request.force) });
    add({ "names", "FILE", Cli::tr("look up host or pod names in this file, which uses the /etc/hosts format"),
        text(m_names) });
    add({ "out", "FILE",
        Cli::tr("also save the incident report to this file (HTML for .html, Markdown for .md, otherwise JSON)"),
        text(m_output) });
    add(failOnFindingsOption(m_failsOnFindings));
    add(listenOption(invocation()));
    add(databasesOption(invocation()));
    add(budgetOption(invocation()));
    add(deepOption(invocation()));
    add(reasonOption(invocation()));
}

Status DiagnoseCommand::check()
{
    if (m_isPassive && (invocation().yes || m_request.force))
        return usage(Cli::tr("--no-trace cannot be used with --yes or --force"));
    const bool isInteractive = !invocation().json && ::isatty(STDIN_FILENO) == 1 && ::isatty(STDOUT_FILENO) == 1;
    m_hasDefaultLimit = m_hasDefaultLimit || m_limit == 0ms;
    if (m_limit == 0ms)
        m_limit = isInteractive ? interactiveDiagnosisDuration : defaultDiagnosisDuration;
    return checkNameOption(invocation(), m_name);
}

Status DiagnoseCommand::open(Session& session)
{
    if (const Status prepared = prepareTrace(session, m_request, m_names); !prepared)
        return prepared;
    if (const Status possible = m_output.isEmpty() ? Status() : canSaveFile(m_output); !possible)
        return possible;
    m_query = lockQueryOf(invocation(), m_name);
    if (m_query)
        m_query = narrowedQuery(session, *m_query);
    WatchOptions& watch = invocation().deployment.watch;
    // The command runs again if it follows another address, and must then start from what the operator typed.
    const QList<QByteArray> matches = watch.matches;
    DiagnosisFeed::configure(watch, m_request.scope, m_query);
    const Status opened = session.open();
    watch.matches = matches;
    return opened;
}

/// The scan would count as the server's load and flood MONITOR, so it gets a head start.
Status DiagnoseCommand::scan(Session& session, const DiagnosisFeed& run, const DiagnosisSearch& search) const
{
    const QFuture<Result<LockSnapshot>> first = session.deployment().completeSnapshot();
    observeUntil(session, m_limit / 3, [&] { return (first.isFinished() && !search.isScanning()) || run.failure(); });
    if (const std::optional<Error> failure = run.failure())
        return fail(*failure);
    return first.isFinished() && !first.result() ? fail(first.result().error()) : Status();
}

bool DiagnoseCommand::trace(Session& session, DiagnosisFeed& run, LiveView& view)
{
    if (m_isPassive || session.interrupted())
        return false;
    if (!invocation().yes && !TerminalPrompt::isPossible()) {
        session.note(Cli::tr("the diagnosis continues without MONITOR, because no terminal is available for "
                             "confirmation (add --yes to allow MONITOR)"));
        return false;
    }
    m_request.duration = std::max<Milliseconds>(run.period().remaining(), 1s);
    const SteadyTime askedAt = steadyNow();
    const Result<bool> hasConsent = askForTrace(session, m_request, view, true);
    if (!invocation().yes)
        run.period().extend(std::chrono::duration_cast<Milliseconds>(steadyNow() - askedAt));
    if (hasConsent && !*hasConsent)
        return false;
    // The trace measures the load for about half a second before it starts.
    m_request.duration = std::max<Milliseconds>(run.period().remaining() - 1s, 1s);
    const Result<TraceReport> report = hasConsent.and_then([&](bool) {
        view.show(Cli::tr("Observing locks with MONITOR"), m_request.duration);
        view.finishOnEnter([&run] { run.period().finish(); });
        if (m_hasDefaultLimit)
            run.finishIfUnused();
        const std::unique_ptr<QTimer> announcement = announceAwaitedHold(session, run);
        return runTrace(session, m_request);
    });
    view.setRemark({});
    if (report)
        run.period().take(*report);
    if (session.interrupted() || (report && report->stop == TraceStop::None))
        return true;
    m_isTraceRefused = report ? isTraceRefused(&*report) : isTraceRefused(nullptr, report.error());
    const QString reason = report ? report->stopDetail
        : isUnsafeTrace(report.error())
        ? Cli::tr("%1 Use --force to accept the risk, or --no-trace to diagnose without MONITOR.")
              .arg(report.error().detail)
        : errorMessage(report.error());
    m_traceRefusal = m_isTraceRefused || !report ? reason : QString();
    session.note(Cli::tr("the diagnosis continues without MONITOR: %1").arg(reason));
    return false;
}

Result<int> DiagnoseCommand::run(Session& session)
{
    if (const Status opened = open(session); !opened)
        return fail(opened.error());
    DiagnosisFeed run(session.deployment(), m_limit, m_query);
    MemoryBriefing briefing(session, run.period(), m_sinceMs);
    briefing.brief();
    DiagnosisSearch search(session, run, briefing.recalledRecording(), m_limit / 3);

    LiveDiagnosis live(session, run, search);
    LiveView view(session, [&live](int cells) { return live.lines(cells); });
    view.show(Cli::tr("Scanning for locks"));
    if (const Status scanned = scan(session, run, search); !scanned)
        return fail(scanned.error());
    search.collect();
    if (const QString why = lowMemoryText(run.period().locks().status()); !why.isEmpty())
        session.note(why);

    // The view stands still while the question about MONITOR is open, so it needs the named key before that.
    if (LiveView::isPossible(session) && !m_isPassive && !invocation().yes)
        observeUntil(session, 2s, [&live] { return !live.isReadingNamedKey(); });
    if (!trace(session, run, view)) {
        view.show(Cli::tr("Observing locks"), run.period().remaining());
        view.finishOnEnter([&run] { run.period().finish(); });
        if (m_hasDefaultLimit)
            run.finishIfUnused();
        observeUntil(
            session, run.period().remaining(), [&run] { return run.period().isSettled(false) || run.failure(); });
    }
    view.stop();

    // A holder's pod may have been deleted since a trace identified the holder.
    HostNames names = m_request.scope.names;
    names.complete(session.await(session.deployment().hostNames(), 5s).value_or(HostNames()));
    session.deployment().useHostNames(names);
    briefing.update();
    // The last evictions, which the trace may have caused, must not go unnoticed.
    if (run.canEvict())
        std::ignore = session.await(session.deployment().catchUp(), 2s);
    // Without a snapshot, the deltas still give a result, and its coverage says what is missing.
    if (const Result<LockSnapshot> last = session.await(session.deployment().completeSnapshot(), 1s, false))
        run.period().take(*last);
    else if (!run.wasConnected() && !session.interrupted())
        return fail(run.failure().value_or(
            last.error().kind == ErrorKind::Cancelled ? makeError(ErrorKind::Timeout) : last.error()));
    return present(session, run, briefing, search);
}

Result<int> DiagnoseCommand::present(
    Session& session, const DiagnosisFeed& run, MemoryBriefing& briefing, DiagnosisSearch& search) const
{
    std::shared_ptr<const QueryAnswer> answer;
    const ProblemReport diagnosis = search.report(answer);
    const DeploymentOptions& deployment = invocation().deployment;
    Incident incident { diagnosis, session.deployment().title(),
        commandTarget(invocation()).orNode(diagnosis.nodes.value(0)), SafetySettings::read().maximumLocksPerAct };
    incident.target.diagnosedKey = invocation().arguments.isEmpty() ? QByteArray() : invocation().key();
    incident.target.diagnosedFor = m_limit;
    incident.target.wantedTrace = !m_isPassive;
    incident.target.isTraceRefused = m_isTraceRefused;
    incident.traceRefusal = m_traceRefusal;
    incident.answer = answer;
    incident.scope.needsTrace = !m_isPassive;
    incident.evictions = run.evictions();
    if (const std::optional<BlindSpot> evictions = run.evictionsSpot())
        incident.diagnosis.coverage.add(*evictions);
    addOmissions(incident, run.period().locks().status());
    incident.timeline = run.timeline(diagnosis.takenAtMs);
    briefing.addTo(incident);
    incident.facts = readFacts(session, run, incident);
    session.deployment().memorize(diagnosis);
    if (answer)
        session.deployment().memorize(answer->unrelated);
    const int width = TerminalStyle::of(session.streams().out).width;
    const TextReader reader = width > 0 ? TextReader::Person : TextReader::Script;
    session.writeReport(invocation().json ? QByteArray(incidentToJson(incident) + '\n')
                                          : incidentToText(incident, invocation().verbose, width, reader).toUtf8());
    // The text abridges the blind spots, but this one names the master, where the diagnosis should run.
    for (const BlindSpot& spot : diagnosis.coverage.blindSpots()) {
        if (spot.kind == BlindSpot::Kind::Replica && !spot.couldChangeAnswer && !invocation().json)
            session.note(spot.message);
    }
    if (!m_output.isEmpty()) {
        const auto observed = std::exchange(incident.timeline, {});
        if (const Status read
            = addIncidentHistory(incident, deployment.specs, deployment.auditFile, briefing.recording());
            !read)
            session.complain(errorMessage(read.error()));
        if (incident.timeline.isEmpty())
            incident.timeline = observed;
        if (const Status saved = saveFile(m_output, incidentFileContents(incident, m_output)); !saved)
            return fail(saved.error());
    }
    if (m_failsOnFindings)
        return checkStatus(session, incident.outcome());

    const auto isRememberedPast = [](const Problem& problem) { return problem.remembered && problem.hasEnded(); };
    const bool hasNoAnswer = std::ranges::all_of(diagnosis.problems, isRememberedPast) && !run.isReachable();
    return session.exitStatus(hasNoAnswer ? diagnoseUnreachableStatus : 0);
}

} // namespace

CommandPointer makeDiagnoseCommand() { return std::make_unique<DiagnoseCommand>(); }

} // namespace lockscope::cli
