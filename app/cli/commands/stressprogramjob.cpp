// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands/stressprogramjob.h"

#include "base/files/savefile.h"
#include "cli/output/clitext.h"
#include "cli/output/stressreporttext.h"
#include "cli/output/terminalstyle.h"
#include "cli/session/terminalprompt.h"
#include "lab/report/stresshtml.h"
#include "lab/report/stressjson.h"
#include "lab/report/stressjunit.h"
#include "lab/report/stressprogramtext.h"
#include "lab/stressprogramtest.h"

#include <utility>

namespace lockscope::cli {

namespace {

bool confirmProgramRuns(Session& session, const ProgramConfig& config)
{
    session.complain(programWarningText(config));
    if (session.invocation().yes || !TerminalPrompt::isPossible())
        return true;

    const std::optional<QByteArray> typed
        = TerminalPrompt().ask(session, Cli::tr("Run the program? [y/N] "), TerminalPrompt::Echo::On);
    const QByteArray answer = typed.value_or(QByteArray()).trimmed().toLower();
    return answer == "y" || answer == "yes";
}

/// A signal stops the test, and its report still comes.
Result<ProgramReport> awaitProgramTest(Session& session, const ProgramConfig& config)
{
    if (!confirmProgramRuns(session, config))
        return ProgramReport { .obstacle = Cli::tr("The program was not run.") };
    const Result<std::unique_ptr<ProgramTest>> started = ProgramTest::start(config);
    if (!started)
        return fail(started.error());
    ProgramTest& test = **started;

    QEventLoop loop;
    QObject::connect(&test, &ProgramTest::finished, &loop, &QEventLoop::quit);
    QSet<QString> printed;
    QString stage;
    QObject::connect(&test, &ProgramTest::progressed, &loop, [&session, &test, &printed, &stage] {
        // On a terminal, the report follows on the same screen.
        if (!session.wantsShortText()) {
            for (const QStringList lines = newFailureLines(test.report().checks, printed); const QString& line : lines)
                session.note(line);
        }

        // A log shows no status line, and would stay silent for minutes.
        const bool isNewStage = std::exchange(stage, test.report().stage) != test.report().stage;
        if (isNewStage && !TerminalStyle::of(session.streams().err).canRewriteLine)
            session.note(stage);
        session.showStatus(programProgressText(test.report()));
    });
    QObject::connect(&session.signalWatcher(), &SignalWatcher::terminationRequested, &test, &ProgramTest::stop);
    loop.exec();
    session.showStatus({});
    return test.report();
}

Status saveProgramFiles(const ProgramReport& report, const StressOutputs& outputs)
{
    if (!outputs.junitFile.isEmpty()) {
        if (const Status saved = saveFile(outputs.junitFile, programReportToJUnit(report, outputs.expectation)); !saved)
            return saved;
    }
    if (outputs.reportFile.isEmpty())
        return {};

    const bool isHtml = outputs.reportFile.endsWith(QLatin1StringView(".html"));
    return saveFile(outputs.reportFile, isHtml ? programReportToHtml(report) : programReportToJson(report) + '\n');
}

} // namespace

Result<int> runProgramJob(Session& session, const ProgramConfig& config, const StressOutputs& outputs)
{
    // The runs have real side effects, so they must not be wasted on a report that cannot be saved.
    for (const QString& file : { outputs.junitFile, outputs.reportFile }) {
        if (const Status possible = file.isEmpty() ? Status() : canSaveFile(file); !possible)
            return fail(possible.error());
    }
    const Result<ProgramReport> report = awaitProgramTest(session, config);
    if (!report)
        return fail(report.error());

    const Invocation& given = session.invocation();
    session.writeReport(given.json
            ? programReportToJson(*report) + '\n'
            : withOneVisibleVerdict(programReportText(*report, given.verbose), TerminalStyle::of(session.streams().out))
                  .toUtf8());
    if (const Status saved = saveProgramFiles(*report, outputs); !saved)
        return fail(saved.error());
    return session.exitStatus(programExitCode(*report, outputs.expectation));
}

} // namespace lockscope::cli
