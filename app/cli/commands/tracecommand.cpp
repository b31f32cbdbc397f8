// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/checkoutcome.h"
#include "assessment/traceproblems.h"
#include "base/files/savefile.h"
#include "base/text/bytetext.h"
#include "base/text/jsonwriter.h"
#include "base/text/shortkey.h"
#include "cli/commands/commands.h"
#include "cli/options/commandtarget.h"
#include "cli/output/terminalstyle.h"
#include "cli/session/commandfollower.h"
#include "cli/session/liveview.h"
#include "cli/session/namehint.h"
#include "cli/session/session.h"
#include "cli/session/sharedoptions.h"
#include "cli/session/terminalprompt.h"
#include "cli/session/tracesteps.h"
#include "deployment/evidencekeeper.h"
#include "deployment/tracecapture.h"
#include "operations/inspect/inspectionrecord.h"
#include "reports/tracehtml.h"
#include "reports/tracejson.h"
#include "reports/tracetext.h"

namespace lockscope::cli {

namespace {

constexpr int traceRefusedStatus = 3;
/// The scan only adds the locks that no client uses during the trace, so it must not delay the trace for long.
constexpr Milliseconds longestScanBeforeTrace { 3000 };

/// The safety check's refusal, in the form of an error.
int refuseTrace(Session& session, const QString& risks)
{
    session.showStatus({});
    const QString hint = Cli::tr("run the trace when the load is lower, or use --force to accept the risk");
    if (!session.invocation().json) {
        session.complain(Cli::tr("trace refused: %1 (%2)").arg(risks, hint));
        return traceRefusedStatus;
    }
    session.streams().err->write(jsonLine([&](JsonWriter& json) {
        json.beginObject("error");
        json.field("code", QLatin1StringView("trace_unsafe"));
        json.field("message", risks);
        json.field("hint", hint);
        json.endObject();
    }));
    return traceRefusedStatus;
}

constexpr Milliseconds patienceAfterTrace { 2000 };

/// With its waiters and the trace's evidence; null unless it is held. The queue of a free lock stands for that lock.
SharedLock readLockAfterTrace(Session& session, const InspectRequest& request)
{
    const Result<ReleaseImpact> key = session.await(session.deployment().assess(request), patienceAfterTrace);
    const bool isHeld = key && key->seen.exists && key->seen.held && verdictAt(key->seen.confidence) == Verdict::Lock;
    return isHeld ? SharedLock(assessedRecordOf(*key)) : SharedLock();
}

/// A key that was free when the trace began, or is in a capture, may be known only by its short form.
void takeWholeKey(TraceScope& scope, const TraceReport& report)
{
    for (const TracedLock& lock : report.locks) {
        if (scope.key && isShortKeyOf(*scope.key, lock.key))
            scope.key = lock.key;
    }
}

/// The locks that were read apart from the trace, with its evidence: the traced key, or else those of the scan.
std::vector<SharedLock> locksBesideTrace(Session& session, const TraceRequest& request)
{
    if (session.interrupted())
        return {};

    if (request.scope.key) {
        const SharedLock lock = readLockAfterTrace(session, { *request.scope.key });

        // The trace has reset the key's idle time. An inspection makes memory keep the age that the trace found.
        std::ignore = session.await(session.deployment().inspect({ *request.scope.key }), patienceAfterTrace);
        return lock ? std::vector { lock } : std::vector<SharedLock>();
    }

    const Result<LockSnapshot> scan = session.await(session.deployment().completeSnapshot(), patienceAfterTrace);
    std::vector<SharedLock> locks = scan ? scan->locks : std::vector<SharedLock>();

    // Neither the scan nor the trace counts the waiters in the queue of a free lock.
    constexpr int mostCountedQueues = 10;
    int queues = 0;
    for (SharedLock& lock : locks) {
        if (lock->type != KeyType::List || !isQueueOfFreeLock(*lock) || ++queues > mostCountedQueues)
            continue;
        if (const SharedLock counted = readLockAfterTrace(session, { lock->key, { lock->database, {} } })) {
            LockRecord record = *lock;
            record.extras.set(&LockExtras::waiters, counted->extras->waiters);
            record.extras.set(&LockExtras::evidence, counted->extras->evidence);
            lock = std::move(record);
        }
    }
    return locks;
}

class TraceCommand final : public Command {
public:
    TraceCommand();
    [[nodiscard]] Status check() override;
    [[nodiscard]] bool findsKeysOnServer() const override { return !m_input; }
    [[nodiscard]] Result<int> run(Session& session) override;

private:
    [[nodiscard]] Status prepare(const Session& session);
    [[nodiscard]] Result<int> traceServer(Session& session);
    [[nodiscard]] Result<TraceReport> traceUntilEnter(Session& session, LiveView& view);
    [[nodiscard]] Result<TraceReport> followCommands(Session& session);
    [[nodiscard]] Status connectAndScan(Session& session);
    [[nodiscard]] Result<int> present(Session& session, const TraceReport& report, const ProblemReport& further);
    void offerLocks(Session& session, const TraceReport& report);

    TraceRequest m_request;
    TraceReport m_latest; // of the running trace
    std::optional<Milliseconds> m_duration;
    qint64 m_maxMebibytes = 0;
    std::optional<QString> m_input;
    std::optional<QString> m_names;
    QString m_output;
    bool m_failsOnFindings = false;
    bool m_showsCommands = false;
};

TraceCommand::TraceCommand()
    : Command({ "trace", CommandGroup::Look, Argument::Own, "[KEY]",
        Cli::tr("find holders, waiters and locking bugs with MONITOR"),
        { { QStringLiteral("lockscope-cli trace lock:orders:42 --duration 3s --yes"),
              Cli::tr("show who holds this lock and who is waiting for it") },
            { QStringLiteral("lockscope-cli trace --duration 3s --yes --fail-on-findings"),
                Cli::tr("check how an application uses locks during its integration tests") } } })
{
    add({ "duration", "DURATION", Cli::tr("how long to run MONITOR (default: 10s; at most 5m)"),
        duration(m_duration, { Milliseconds(1000), Milliseconds(100), longestTraceDuration }) });
    add({ "commands", "", Cli::tr("print the commands for KEY as they arrive, without tokens or values"),
        flag(m_showsCommands) });
    add({ "max-size", "MIB", Cli::tr("stop after this many MiB of MONITOR output (default: 256)"),
        number(m_maxMebibytes, 1, 65'536) });
    add({ "yes", "", Cli::tr("start without asking for confirmation"), flag(invocation().yes) });
    add({ "force", "", Cli::tr("start even if high traffic, CPU usage or memory usage makes MONITOR risky"),
        flag(m_request.force) });
    add({ "in", "FILE",
        Cli::tr("analyze saved output of redis-cli MONITOR instead of tracing a server (use - for standard input)"),
        text(m_input) });
    add({ "names", "FILE", Cli::tr("look up host or pod names in this file, which uses the /etc/hosts format"),
        text(m_names) });
    add({ "out", "FILE", Cli::tr("also save the report to this file (HTML if the name ends in .html, otherwise JSON)"),
        text(m_output) });
    add(failOnFindingsOption(m_failsOnFindings));
    add(databasesOption(invocation()));
    add(reasonOption(invocation()));
}

Status TraceCommand::check()
{
    if (m_input && (m_duration || m_maxMebibytes > 0))
        return usage(Cli::tr("--duration and --max-size apply to a live trace, not to --in"));
    if (m_showsCommands && invocation().arguments.isEmpty())
        return usage(Cli::tr("--commands requires a KEY"));
    if (m_names == u"-" && m_input == u"-")
        return usage(Cli::tr("--names and --in cannot both read standard input"));
    return {};
}

Status TraceCommand::prepare(const Session& session)
{
    if (const Status prepared = prepareTrace(session, m_request, m_names); !prepared)
        return prepared;
    m_request.duration = m_duration.value_or(defaultTraceDuration);
    m_request.maxBytes = m_maxMebibytes > 0 ? m_maxMebibytes * 1024 * 1024 : defaultTraceBytes;
    return m_output.isEmpty() ? Status() : canSaveFile(m_output);
}

Result<int> TraceCommand::run(Session& session)
{
    if (const Status prepared = prepare(session); !prepared)
        return fail(prepared.error());
    if (!m_input)
        return traceServer(session);
    const Result<TraceReport> report
        = analyseCapture(*m_input, m_request.scope, [&session] { return session.hearsSignal(); });
    if (report)
        takeWholeKey(m_request.scope, *report);
    if (report && m_showsCommands)
        CommandFollower(session, invocation().key()).finish(*report);
    return report ? present(session, *report, problemsBeyondFindings(*report)) : fail(report.error());
}

Status TraceCommand::connectAndScan(Session& session)
{
    DeploymentOptions& options = invocation().deployment;
    options.watchLocks = !m_request.scope.key;
    options.watch.follow = false;
    options.watch.keepEvents = false;
    if (const Status opened = session.open(); !opened)
        return opened;
    if (!options.watchLocks)
        return {};
    const Result<LockSnapshot> scan = session.await(session.deployment().completeSnapshot(), longestScanBeforeTrace);
    // A user who may run MONITOR but not SCAN can still trace.
    if (scan || isRefusal(scan.error()) || (scan.error().kind == ErrorKind::Cancelled && !session.interrupted()))
        return {};
    return fail(scan.error());
}

Result<TraceReport> TraceCommand::traceUntilEnter(Session& session, LiveView& view)
{
    // Enter may come before MONITOR has started, so the next report of the trace ends it.
    const QObject scope;
    const auto isFinished = std::make_shared<bool>(false);
    Deployment* deployment = &session.deployment();
    QObject::connect(
        deployment, &Deployment::traceProgressed, &scope, [this, deployment, isFinished](const TraceReport& report) {
            m_latest = report;
            if (*isFinished)
                deployment->stopTrace(TraceStop::None);
        });
    view.finishOnEnter([isFinished] { *isFinished = true; });

    // The commands scroll through the terminal, and leave no place for the view.
    if (!m_showsCommands)
        view.show(Cli::tr("Tracing"), m_request.duration);
    Result<TraceReport> report = m_showsCommands ? followCommands(session) : runTrace(session, m_request);
    view.stop();
    return report;
}

Result<TraceReport> TraceCommand::followCommands(Session& session)
{
    CommandFollower follower(session, invocation().key());
    follower.followTrace();
    Result<TraceReport> report = runTrace(session, m_request);
    if (report)
        follower.finish(*report);
    return report;
}

Result<int> TraceCommand::traceServer(Session& session)
{
    if (!invocation().yes && !TerminalPrompt::isPossible())
        return usage(Cli::tr(
            "MONITOR slows the server down and requires confirmation, but no terminal is available; add --yes"));
    if (const Status connected = connectAndScan(session); !connected)
        return fail(connected.error());

    LiveView view(session, [this](int) { return liveTraceLines(m_latest); });
    const Result<bool> hasConsent = askForTrace(session, m_request, view);
    if (hasConsent && !*hasConsent) {
        session.note(Cli::tr("the trace was not started"));
        return session.exitStatus(exitStatus(ErrorKind::Usage));
    }

    const Result<TraceReport> report = hasConsent.and_then([&](bool) { return traceUntilEnter(session, view); });
    if (!report)
        return isUnsafeTrace(report.error()) ? Result<int>(refuseTrace(session, report.error().detail))
                                             : fail(report.error());

    takeWholeKey(m_request.scope, *report);
    const EvidenceMoment end = EvidenceMoment::of(SystemClock::instance());
    const ProblemReport further = problemsBeyondFindings(*report, locksBesideTrace(session, m_request), end);
    if (m_request.scope.key && further.problems.empty()
        && std::ranges::none_of(report->locks, &TracedLock::hasActivity))
        noteIfKeyIsMissing(session);
    return present(session, *report, further);
}

void TraceCommand::offerLocks(Session& session, const TraceReport& report)
{
    int offered = 0;
    for (const TracedLock& lock : report.locks) {
        // A mark would offer application data for release.
        const bool isUsable = !lock.holdsData && lock.wrongTypeCalls == 0;
        const bool isListed = lock.isRecognised || isUsedAsLockInTrace(lock);
        if (isListed || !isUsable || !lock.hasActivity() || ++offered > 3)
            continue;
        const QString command = SuggestedCommand("families")
                                    .option("mark", lock.key)
                                    .argument("lock")
                                    .database(lock.database)
                                    .text(commandTarget(invocation()));
        session.note(Cli::tr(
            "%1 is used as a lock, but scans do not recognize it. To include this key in the lock list, run: %2")
                         .arg(displayText(lock.key, 120), command));
    }
}

Result<int> TraceCommand::present(Session& session, const TraceReport& report, const ProblemReport& further)
{
    Status saved;
    if (!m_output.isEmpty()) {
        const bool isHtml
            = m_output.endsWith(u".html", Qt::CaseInsensitive) || m_output.endsWith(u".htm", Qt::CaseInsensitive);
        saved = saveFile(
            m_output, isHtml ? traceToHtml(report, further) : QByteArray(traceToJson(report, further) + '\n'));
    }
    if (!invocation().json) {
        const int width = TerminalStyle::of(session.streams().out).width;
        constexpr int mostLocks = 30;
        const TreeFilter filter { !invocation().verbose, m_request.scope.key };
        session.writeReport(traceToText(report, further, width, mostLocks, filter).toUtf8());
        if (!m_input)
            offerLocks(session, report);
    } else if (!m_showsCommands) { // or else each line is a command
        session.write(traceToJson(report, further) + '\n');
    }
    if (!saved)
        return fail(saved.error());
    if (report.refusal) {
        Error error
            = makeError(report.refusal->kind == ErrorKind::Permission ? ErrorKind::Permission : ErrorKind::NotSupported,
                report.stopDetail, report.refusal->endpoint);
        error.command = report.refusal->command;
        session.writeError(error, name());
        return m_failsOnFindings ? session.exitStatus(outcomeOfTrace(report, further).exitCode()) : traceRefusedStatus;
    }
    // The text report has a line for this.
    if (invocation().json || invocation().quiet || invocation().verbose)
        session.noteCoverage(report.coverage);
    return m_failsOnFindings ? checkStatus(session, outcomeOfTrace(report, further)) : session.exitStatus(0);
}

} // namespace

CommandPointer makeTraceCommand() { return std::make_unique<TraceCommand>(); }

} // namespace lockscope::cli
