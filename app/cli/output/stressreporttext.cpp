// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/output/stressreporttext.h"

#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "cli/output/clitext.h"
#include "cli/output/linebreaks.h"
#include "lab/like/stressliketext.h"
#include "lab/report/stressprogramtext.h"
#include "lab/report/stresstoken.h"
#include "lab/report/stresswording.h"

#include <algorithm>

namespace lockscope::cli {

namespace {

constexpr size_t violationsShown = 5;

QString milliseconds(qint64 microseconds) { return QString::number(double(microseconds) / 1000.0, 'f', 2); }

/// Whom Sentinel or the cluster has led to; what URIs name by themselves is known.
QString mastersLine(const StressReport& report)
{
    QStringList masters;
    for (const QMap<QString, QString>& server : report.servers)
        masters.append(server.value(QStringLiteral("endpoint")));
    const QString topology = report.servers.first().value(QStringLiteral("topology"));
    if (topology == QLatin1StringView("sentinel"))
        return Cli::tr("deployment behind Sentinel, master %1\n").arg(masters.first());
    if (topology == QLatin1StringView("cluster"))
        return Cli::tr("cluster with masters %1\n").arg(masters.join(QStringLiteral(", ")));
    return {};
}

QString latencyLine(const char* name, const Histogram& histogram)
{
    const LatencySummary summary = LatencySummary::of(histogram);
    const auto shown
        = [&summary](qint64 value) { return summary.count > 0 ? milliseconds(value) : QStringLiteral("-"); };
    return QStringLiteral("%1  p50 %2  p90 %3  p99 %4  p99.9 %5  max %6 ms\n")
        .arg(QString::fromLatin1(name).leftJustified(8), shown(summary.p50), shown(summary.p90), shown(summary.p99),
            shown(summary.p999), shown(summary.max));
}

QString violationLine(const Violation& violation)
{
    const auto party = [](const ViolationParty& one) {
        if (one.client >= 0 && one.token.isEmpty())
            return QString::number(one.client);
        return one.client < 0 ? QStringLiteral("-")
                              : QStringLiteral("%1 (%2)").arg(QString::number(one.client), shortToken(one.token));
    };
    return QStringLiteral("  %1 (%2) %3  %4, %5  %6 to %7 ms\n")
        .arg(violationName(violation.kind), causeName(violation.cause), displayText(violation.key, 40),
            party(violation.first), party(violation.second), milliseconds(violation.from / 1000),
            violation.until < 0 ? QStringLiteral("…") : milliseconds(violation.until / 1000));
}

/// Scripts read these labels.
QString loadLabelLine(const StressReport& report)
{
    if (report.verdict() == StressVerdict::Stalled)
        return Cli::tr("STALLED: %1\n").arg(report.stallText());
    if (report.verdict() == StressVerdict::NotTested)
        return Cli::tr("NOT TESTED: no critical section was checked\n");
    if (report.verdict() == StressVerdict::Violated)
        return Cli::tr("VIOLATED: %1 (%2 in total)\n")
            .arg(violationsText(report), QLocale().toString(report.violationCount()));
    if (!report.faultsNotInjected.isEmpty() || !faultsCutShort(report).isEmpty())
        return Cli::tr("NOT TESTED: %1").arg(loadSentence(report)) + u'\n';
    return Cli::tr("no violation\n");
}

/// What the label of the load leaves unsaid.
QString loadExplanationLines(const StressReport& report)
{
    if (const QString unprovoked = unprovokedMistakeSentence(report); !unprovoked.isEmpty())
        return QStringLiteral("  ") + unprovoked + u'\n';

    const bool hasCutHolds = report.verdict() == StressVerdict::NotTested && report.counters.cutHolds > 0;
    if (report.verdict() != StressVerdict::Violated && !hasCutHolds)
        return {};

    QString text = QStringLiteral("  ") + loadSentence(report) + u'\n';
    for (size_t i = 0; i < std::min(report.violations.size(), violationsShown); ++i)
        text += violationLine(report.violations[i]);
    for (const QString& line : report.linearizability.counterExample)
        text += QStringLiteral("  ") + line + u'\n';
    return text;
}

QString loadMetricLines(const StressReport& report)
{
    const StressCounters& counters = report.counters;
    QString text;
    for (const QString& fault : report.faultsNotInjected)
        text += Cli::tr("NOT INJECTED: %1\n").arg(fault);
    text += Cli::tr("%1: %2 sections in %3 s, %4/s\n", nullptr, pluralCount(counters.sections))
                .arg(QString::fromLatin1(report.config.strategy))
                .arg(counters.sections)
                .arg(double(report.elapsed) / 1e9, 0, 'f', 2)
                .arg(report.sectionsPerSecond(), 0, 'f', 0);
    if (!report.adapterName.isEmpty())
        text += Cli::tr("library: %1\n").arg(report.adapterName);
    text += mastersLine(report) + latencyLine("acquire", report.acquire) + latencyLine("wait", report.wait)
        + latencyLine("release", report.release);
    text += Cli::tr("%1 attempts, %2 refused, %3 timeouts, %4 lost, %5 errors, %6 with unknown outcome\n")
                .arg(counters.attempts)
                .arg(counters.refused)
                .arg(counters.timeouts)
                .arg(counters.lost)
                .arg(counters.errors)
                .arg(counters.indeterminate);
    if (counters.failedAttempts + counters.interruptedAttempts() + counters.unfinishedWaits > 0)
        text += Cli::tr("failed attempts: %1, interrupted attempts: %2, clients still waiting at the end: %3\n")
                    .arg(counters.failedAttempts)
                    .arg(counters.interruptedAttempts())
                    .arg(counters.unfinishedWaits);
    text += Cli::tr("fairness index %1, longest wait %2 ms, seed %3\n")
                .arg(counters.sections > 0 ? QString::number(report.fairness, 'f', 3) : QStringLiteral("-"),
                    milliseconds(report.longestWait))
                .arg(report.config.seed);
    if (report.oracle.staleWritesBlocked > 0)
        text += Cli::tr("fencing blocked %1 stale writes that would otherwise have succeeded\n", nullptr,
            pluralCount(report.oracle.staleWritesBlocked))
                    .arg(report.oracle.staleWritesBlocked);
    for (const LockHabit& habit : report.habits)
        text += Cli::tr("anti-pattern (%1): %2\n  fix: %3\n")
                    .arg(QString::fromLatin1(habit.kind), habit.evidence, habit.fix);
    return text;
}

/// Merges the checks that have nothing of their own to say. Their names become the title.
QList<LockCheck> foldedChecks(const QList<LockCheck>& checks)
{
    QList<LockCheck> folded;
    for (LockCheck check : checks) {
        const bool isFinding = check.result == CheckResult::Failed || check.result == CheckResult::Remark;
        if (!isFinding)
            check.title = QString::fromLatin1(check.name);

        const auto alike = std::ranges::find_if(folded, [&check](const LockCheck& other) {
            return other.result == check.result && other.key == check.key && other.cause == check.cause;
        });
        if (isFinding || alike == folded.end())
            folded.append(check);
        else
            alike->title += QStringLiteral(", ") + check.title;
    }
    return folded;
}

/// Repeats the first line, because a terminal shows only the end of a long report.
QString withClosingVerdict(const QString& report) { return report + u'\n' + report.section(u'\n', 0, 0) + u'\n'; }

} // namespace

QString lockChecksText(const QList<LockCheck>& checks, bool isVerbose)
{
    constexpr int resultWidth = 12;
    const QString indent(resultWidth + 4, u' ');
    const QList<LockCheck> shown = worstChecksFirst(isVerbose ? checks : foldedChecks(checks));

    QString text;
    for (const LockCheck& check : shown) {
        text += QStringLiteral("  ") + checkResultText(check.result).leftJustified(resultWidth) + checkTitleText(check)
            + u'\n';
        const QStringList details = checkDetailLines(check);
        for (const QString& line : details)
            text += indent + line + u'\n';
    }
    return text;
}

QString stressReportText(const StressReport& report, const StressExpectation& expectation, bool isVerbose)
{
    const QString like = report.like ? QString(likeResultLines(report).join(u'\n') + u'\n') : QString();
    if (report.like && !report.like->plan.isRunnable)
        return loadLabelLine(report) + like;

    const QString load = loadExplanationLines(report) + loadMetricLines(report);
    if (report.like)
        return withClosingVerdict(loadLabelLine(report) + like + u'\n' + Cli::tr("Load:") + u'\n' + load);
    if (report.checks.isEmpty())
        return withClosingVerdict(loadLabelLine(report) + load);

    const QString checks = u'\n' + Cli::tr("Checks: %1").arg(checkCountsText(report.checks)) + u'\n'
        + lockChecksText(report.checks, isVerbose) + leaseLimitsText() + QStringLiteral("\n\n") + Cli::tr("Load:")
        + u'\n';
    const bool isUntested = report.missingCheck() && !expectation.isOwnExperiment;
    if (!isUntested && countChecks(report.checks, CheckResult::Failed) == 0)
        return withClosingVerdict(loadLabelLine(report) + checks + load);

    const QString label = isUntested ? Cli::tr("NOT TESTED: %1") : Cli::tr("FAILED: %1");
    return withClosingVerdict(label.arg(stressHeadline(report)) + u'\n' + checks + loadLabelLine(report) + load);
}

QStringList newFailureLines(const QList<LockCheck>& checks, QSet<QString>& printed)
{
    QStringList lines;
    for (const LockCheck& check : checks) {
        const QString title = checkTitleText(check);
        if (check.result != CheckResult::Failed || printed.contains(title))
            continue;
        printed.insert(title);
        lines += Cli::tr("Check failed: %1. %2").arg(title, check.cause);
    }
    return lines;
}

QString programReportText(const ProgramReport& report, bool isVerbose)
{
    const QString label = report.result() == CheckResult::Failed ? Cli::tr("FAILED: %1")
        : report.result() == CheckResult::Passed                 ? Cli::tr("passed: %1")
                                                                 : Cli::tr("NOT TESTED: %1");
    QString text = label.arg(programHeadline(report)) + u'\n' + programDetailLines(report).join(u'\n') + u'\n';
    if (!report.checks.isEmpty())
        text += u'\n' + Cli::tr("Checks: %1").arg(checkCountsText(report.checks)) + u'\n'
            + lockChecksText(report.checks, isVerbose);
    return withClosingVerdict(text);
}

QString withOneVisibleVerdict(const QString& report, const TerminalStyle& style)
{
    constexpr int rowsForNotesAndPrompt = 4;
    const QString closing = u"\n\n" + report.section(u'\n', 0, 0) + u'\n';
    if (!report.endsWith(closing))
        return report;

    const QString once = report.chopped(closing.size() - 1);
    const bool fits = withSafeBreaks(once, style.width).count(u'\n') + rowsForNotesAndPrompt <= style.height;
    return fits ? once : report;
}

QString stressProgressText(const StressProgress& progress)
{
    if (progress.checks.size() < progress.checksPlanned)
        return Cli::tr("checks finished: %1 of %2").arg(progress.checks.size()).arg(progress.checksPlanned);
    return Cli::tr("%1 s  %2 sections  %3/s  wait p99 %4 ms  %5 waiting  %6 violations")
        .arg(double(progress.elapsed) / 1e9, 0, 'f', 1)
        .arg(progress.counters.sections)
        .arg(progress.sectionsPerSecond, 0, 'f', 0)
        .arg(milliseconds(progress.wait.p99))
        .arg(progress.waiting)
        .arg(progress.oracle.violations());
}

} // namespace lockscope::cli
