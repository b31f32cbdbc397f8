// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands/stressjob.h"

#include "base/files/savefile.h"
#include "cli/output/clitext.h"
#include "cli/output/stressreporttext.h"
#include "lab/like/stresslike.h"
#include "lab/report/stresshtml.h"
#include "lab/report/stressjson.h"
#include "lab/report/stressjunit.h"
#include "lab/stresstrial.h"

#include <QTimer>

namespace lockscope::cli {

namespace {

/// A signal stops the run, and its report still comes.
Result<std::shared_ptr<const StressReport>> awaitStressRun(
    Session& session, const StressConfig& config, const LikePlan* like)
{
    constexpr Milliseconds statusInterval { 500 };

    if (like && !like->isRunnable)
        return std::make_shared<const StressReport>(untestedLikeReport(*like));
    const Result<std::unique_ptr<StressTrial>> trial = StressTrial::create(config, like);
    if (!trial)
        return fail(trial.error());
    StressTrial& run = **trial;

    QEventLoop loop;
    QObject::connect(&run, &StressTrial::finished, &loop, &QEventLoop::quit);
    QObject::connect(&session.signalWatcher(), &SignalWatcher::terminationRequested, &run, &StressTrial::stop);

    QSet<QString> printed;
    const auto printFailures = [&session, &printed](const QList<LockCheck>& checks) {
        if (session.wantsShortText())
            return; // the report follows on the same screen
        for (const QStringList lines = newFailureLines(checks, printed); const QString& line : lines)
            session.note(line);
    };

    QTimer status;
    QObject::connect(&status, &QTimer::timeout, &loop, [&session, &run, &printFailures] {
        const std::shared_ptr<const StressProgress> progress = run.mainRun().progress();
        if (progress)
            printFailures(progress->checks);
        if (progress && !session.invocation().json)
            session.showStatus(stressProgressText(*progress));
    });
    status.start(statusInterval);

    run.start();
    loop.exec();
    session.showStatus({});
    Result<std::shared_ptr<const StressReport>> report = run.result();
    if (report)
        printFailures((*report)->checks);
    return report;
}

Status saveStressFiles(const StressReport& report, const StressOutputs& outputs)
{
    if (!outputs.junitFile.isEmpty()) {
        if (const Status saved = saveFile(outputs.junitFile, stressReportToJUnit(report, outputs.expectation)); !saved)
            return saved;
    }
    if (outputs.reportFile.isEmpty())
        return {};

    const bool isHtml = outputs.reportFile.endsWith(QLatin1StringView(".html"));
    return saveFile(outputs.reportFile, isHtml ? stressReportToHtml(report) : stressReportToJson(report, true) + '\n');
}

} // namespace

Result<int> runStressJob(
    Session& session, const StressConfig& config, const StressOutputs& outputs, const LikePlan* like)
{
    const Result<std::shared_ptr<const StressReport>> result = awaitStressRun(session, config, like);
    if (!result)
        return fail(result.error());

    const StressReport& report = **result;
    if (const Status saved = saveStressFiles(report, outputs); !saved)
        return fail(saved.error());
    session.writeReport(session.invocation().json
            ? stressReportToJson(report, false) + '\n'
            : withOneVisibleVerdict(stressReportText(report, outputs.expectation, session.invocation().verbose),
                TerminalStyle::of(session.streams().out))
                  .toUtf8());
    for (const QString& note : report.notes)
        session.note(note);
    if (report.fileError)
        return fail(*report.fileError);
    if (like && !like->isRunnable && !(config.historyFile.isEmpty() && config.recordingFile.isEmpty()))
        return fail(ErrorKind::NotSupported, Cli::tr("no load was run, so there is no history or recording to save"));

    const int code = stressExitCode(StressOutcome::of(report), outputs.expectation);
    if (code == 1 && outputs.expectation.verdict == StressVerdict::Violated && report.verdict() == StressVerdict::Held)
        session.note(Cli::tr("A violation was expected, but none occurred."));
    if (code == 0 && countChecks(report.checks, CheckResult::Failed) > 0 && report.verdict() == StressVerdict::Held)
        session.note(Cli::tr("With --expect, a failed check changes the exit code only with --fail-on-findings."));
    return session.exitStatus(code);
}

} // namespace lockscope::cli
