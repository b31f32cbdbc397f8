// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands/comparison.h"
#include "base/text/plural.h"
#include "cli/output/clitext.h"
#include "cli/output/stressreporttext.h"

#include "base/files/savefile.h"
#include "lab/report/stressjunit.h"
#include "lab/report/stresswording.h"
#include "lab/stresscomparison.h"

#include <QEventLoop>
#include <QTimer>

#include <algorithm>

namespace lockscope::cli {

namespace {

constexpr Milliseconds comparisonInterval { 500 };

QString interval(const Estimate& estimate, int decimals)
{
    if (estimate.count == 0)
        return QString(QLatin1Char('-'));
    QString text = QString::number(estimate.mean, 'f', decimals);
    if (estimate.hasInterval())
        text += QStringLiteral(" ± ") + QString::number(estimate.halfWidth, 'f', decimals);
    return text;
}

QString verdict(const ComparedStrategy& strategy)
{
    if (strategy.runs.empty())
        return Cli::tr("not run");
    if (strategy.verdict() == StressVerdict::NotTested)
        return Cli::tr("NOT TESTED");
    if (strategy.verdict() == StressVerdict::Stalled)
        return Cli::tr("STALLED");
    if (strategy.violatedRuns() == 0)
        return Cli::tr("held");
    return Cli::tr("VIOLATED in %1 of %2 runs", nullptr, pluralCount(strategy.runs.size()))
        .arg(strategy.violatedRuns())
        .arg(strategy.runs.size());
}

/// Columns as wide as what stands in them.
QString comparisonTable(const ComparisonReport& report)
{
    QList<QStringList> rows { { Cli::tr("strategy"), Cli::tr("sections/s"), Cli::tr("acquire p99 ms"),
        Cli::tr("attempts/section"), Cli::tr("fairness"), Cli::tr("verdict") } };
    for (const ComparedStrategy& strategy : report.strategies)
        rows.append({ QString::fromLatin1(strategy.name), interval(strategy.sectionsPerSecond, 0),
            interval(strategy.acquireP99, 2), interval(strategy.attemptsPerSection, 2), interval(strategy.fairness, 3),
            verdict(strategy) });
    QString text;
    for (const QStringList& row : rows) {
        for (qsizetype column = 0; column + 1 < row.size(); ++column) {
            qsizetype width = 0;
            for (const QStringList& other : rows)
                width = std::max(width, other[column].size());
            text += row[column].leftJustified(width + 2);
        }
        text += row.last() + QLatin1Char('\n');
    }
    for (const ComparedStrategy& strategy : report.strategies) {
        const QStringList missed = strategy.faultsNotInjected();
        for (const QString& fault : missed)
            text += Cli::tr("Fault NOT INJECTED in at least one run of strategy %1: %2\n")
                        .arg(QString::fromLatin1(strategy.name), fault);
    }
    return text
        + Cli::tr("each value is the mean of %1 interleaved runs, with a 95% confidence interval (Student's t); seeds "
                  "start at %2\n",
            nullptr, pluralCount(report.plan.repeats))
              .arg(report.plan.repeats)
              .arg(report.plan.load.seed);
}

/// Precedes the table, so that the first line does not read as a pass.
QString failedComparisonChecks(const ComparisonReport& report)
{
    QString text;
    for (const ComparedStrategy& strategy : report.strategies) {
        QList<LockCheck> checks = strategy.checks();
        const QString sentence = failedChecksSentence(checks);
        if (sentence.isEmpty())
            continue;
        checks.removeIf([](const LockCheck& check) { return check.result != CheckResult::Failed; });
        text += Cli::tr("FAILED: %1").arg(QLatin1StringView(strategy.name) + QStringLiteral(": ") + sentence) + u'\n'
            + lockChecksText(checks) + u'\n';
    }
    return text;
}

Status saveComparisonFiles(const ComparisonReport& report, const StressOutputs& outputs)
{
    if (!outputs.junitFile.isEmpty()) {
        if (const Status saved = saveFile(outputs.junitFile, comparisonToJUnit(report, outputs.expectation)); !saved)
            return saved;
    }
    return outputs.reportFile.isEmpty() ? Status() : saveFile(outputs.reportFile, comparisonToJson(report) + '\n');
}

} // namespace

Result<int> runComparison(Session& session, const ComparisonPlan& plan, const StressOutputs& outputs)
{
    const Invocation& invocation = session.invocation();
    const auto made = StressComparison::create(plan);
    if (!made)
        return fail(made.error());
    StressComparison& comparison = **made;
    QEventLoop loop;
    QObject::connect(&comparison, &StressComparison::finished, &loop, &QEventLoop::quit);
    QObject::connect(&session.signalWatcher(), &SignalWatcher::terminationRequested, &comparison,
        [&comparison] { comparison.stop(); });
    QTimer pace;
    QObject::connect(&pace, &QTimer::timeout, &comparison, [&] {
        const QString line = Cli::tr("run %1 of %2: %3")
                                 .arg(comparison.runsDone() + 1)
                                 .arg(comparison.runsPlanned())
                                 .arg(QString::fromLatin1(comparison.currentStrategy()));
        session.streams().err->write("\r" + line.toUtf8() + "\x1b[K");
    });
    const bool showsProgress = session.streams().outIsTerminal && !invocation.json && !invocation.quiet;
    if (showsProgress)
        pace.start(comparisonInterval);
    QTimer::singleShot(0, &comparison, &StressComparison::start);
    loop.exec(); // a signal stops the comparison, and what is known still comes
    pace.stop();
    if (showsProgress)
        session.streams().err->write("\r\x1b[K");
    if (comparison.error())
        return fail(*comparison.error());
    const ComparisonReport& report = comparison.report();
    if (const Status written = saveComparisonFiles(report, outputs); !written)
        return fail(written.error());
    session.writeReport(invocation.json ? comparisonToJson(report) + '\n'
                                        : QString(failedComparisonChecks(report) + comparisonTable(report)).toUtf8());
    return session.exitStatus(stressExitCode(StressOutcome::of(report), outputs.expectation));
}

} // namespace lockscope::cli
