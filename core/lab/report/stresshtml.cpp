// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/report/stresshtml.h"

#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "base/text/shortkey.h"
#include "base/version.h"
#include "lab/like/stressliketext.h"
#include "lab/model/stresstext.h"
#include "lab/report/stressplots.h"
#include "lab/report/stressprogramtext.h"
#include "lab/report/stresstoken.h"
#include "lab/report/stresswording.h"

namespace lockscope {

namespace {

constexpr size_t violationsShown = 50;

constexpr char style[]
    = R"(body{font:14px/1.45 system-ui,sans-serif;color:#1b1f24;max-width:760px;margin:24px auto;padding:0 16px}
h1{font-size:22px;margin:0 0 4px}h2{font-size:16px;margin:24px 0 8px}
.verdict{padding:10px 14px;border-left:6px solid;font-weight:600;margin:14px 0}
.good{border-color:#1a7f37;background:#eaf6ec}.bad{border-color:#b42318;background:#fdecea}
table{border-collapse:collapse;width:100%}th,td{text-align:left;padding:3px 10px 3px 0;border-bottom:1px solid #d8dee4;vertical-align:top}
td.n,th.n{text-align:right;font-variant-numeric:tabular-nums}
figure{margin:12px 0;break-inside:avoid}figcaption{color:#57606a;font-size:12px}
svg{width:100%;height:auto}svg text{font:11px system-ui,sans-serif;fill:#57606a}
.grid{stroke:#d8dee4;stroke-width:1}.line{fill:none;stroke:#0550ae;stroke-width:1.8}.dashed{stroke-dasharray:6 3}.dotted{stroke-dasharray:2 3}
.fault{fill:#9a6700;fill-opacity:.16}.waiting{fill:#b6c6dc}.holding{fill:#0550ae}.crashed{fill:#57606a}
.paused{fill:#e3b341;stroke:#9a6700;stroke-dasharray:3 2}.overlap{fill:none;stroke:#b42318;stroke-width:2}
.checks th{white-space:nowrap}.checks p,.checks ol{margin:4px 0}.passed{color:#1a7f37}.failed{color:#b42318;font-weight:600}.remark{color:#9a6700}
code,pre{font:12px ui-monospace,monospace}pre{white-space:pre-wrap}
@media print{body{margin:0}*{-webkit-print-color-adjust:exact;print-color-adjust:exact}})";

QString milliseconds(qint64 microseconds) { return QString::number(double(microseconds) / 1000.0, 'f', 2); }

QString cell(const QString& text, bool isNumber = false)
{
    return QStringLiteral("<td%1>%2</td>")
        .arg(isNumber ? QStringLiteral(" class=\"n\"") : QString(), text.toHtmlEscaped());
}

QString heading(const QString& text) { return QStringLiteral("<h2>%1</h2>\n").arg(text.toHtmlEscaped()); }

QString pair(const QString& name, const QString& value)
{
    return QStringLiteral("<tr><th>%1</th>%2</tr>\n").arg(name.toHtmlEscaped(), cell(value));
}

QString htmlVerdictBox(const QString& sentence, bool isGood)
{
    return QStringLiteral("<p class=\"verdict %1\">%2</p>\n")
        .arg(isGood ? QStringLiteral("good") : QStringLiteral("bad"), sentence.toHtmlEscaped());
}

QString htmlParagraph(const QString& text) { return QStringLiteral("<p>%1</p>\n").arg(text.toHtmlEscaped()); }

QString verdict(const StressReport& report)
{
    const bool isPass = report.verdict() == StressVerdict::Held && report.faultsNotInjected.isEmpty()
        && faultsCutShort(report).isEmpty() && countChecks(report.checks, CheckResult::Failed) == 0
        && !report.missingCheck();
    QString html = htmlVerdictBox(stressHeadline(report), isPass);
    if (report.verdict() == StressVerdict::Violated)
        html += htmlParagraph(StressText::tr("Violations: %1.").arg(violationsText(report)));

    const QStringList like = likeResultLines(report);
    for (const QString& line : like)
        html += htmlParagraph(line);
    return html;
}

QString htmlCheckRow(const LockCheck& check)
{
    QString steps;
    for (const CheckStep& step : check.steps) {
        steps += QStringLiteral("<li%1>%2 <code>%3</code></li>")
                     .arg(step.isWrong ? QStringLiteral(" class=\"failed\"") : QString(), step.text.toHtmlEscaped(),
                         step.command.toHtmlEscaped());
    }

    QString details = steps.isEmpty() ? QString() : QStringLiteral("<ol>%1</ol>").arg(steps);
    const QStringList explanation = checkExplanationLines(check);
    for (const QString& line : explanation)
        details += htmlParagraph(line);
    return QStringLiteral("<tr><th class=\"%1\">%2</th><td>%3%4</td></tr>\n")
        .arg(checkResultName(check.result), checkResultText(check.result).toHtmlEscaped(),
            checkTitleText(check).toHtmlEscaped(), details);
}

QString htmlCheckTable(const QList<LockCheck>& checks)
{
    QString html = heading(StressText::tr("Checks: %1").arg(checkCountsText(checks)));
    html += QStringLiteral("<table class=\"checks\">\n");
    const QList<LockCheck> sorted = worstChecksFirst(checks);
    for (const LockCheck& check : sorted)
        html += htmlCheckRow(check);
    return html + QStringLiteral("</table>\n") + htmlParagraph(leaseLimitsText());
}

/// The checks, and the heading that sets the load apart from them.
QString htmlChecks(const StressReport& report)
{
    if (report.checks.isEmpty())
        return {};

    QString html = htmlCheckTable(report.checks) + heading(StressText::tr("Load"));
    if (loadSentence(report) != stressHeadline(report))
        html += htmlParagraph(loadSentence(report) + u' ' + unprovokedMistakeSentence(report));
    return html;
}

QString figures(const StressReport& report)
{
    const StressCounters& c = report.counters;
    QString html = QStringLiteral("<table>\n");
    html += pair(StressText::tr("Sections"),
        StressText::tr("%1 (%2 per second)").arg(c.sections).arg(report.sectionsPerSecond(), 0, 'f', 0));
    html += pair(StressText::tr("Attempts"),
        StressText::tr("%1 (%2 refused, %3 timed out)").arg(c.attempts).arg(c.refused).arg(c.timeouts));
    html += pair(StressText::tr("Leases"),
        StressText::tr("%1 lost before release, %2 held past the TTL (by up to %3 ms), %4 renewals", nullptr,
            pluralCount(c.renewals))
            .arg(c.lost)
            .arg(c.overruns)
            .arg(milliseconds(c.overrunWorst))
            .arg(c.renewals));
    html += pair(StressText::tr("Violations"), QString::number(report.violationCount()));
    html += pair(StressText::tr("Outcomes"),
        StressText::tr("%1 errors, %2 writes with an unknown outcome").arg(c.errors).arg(c.indeterminate));
    html += pair(StressText::tr("Stale writes"),
        StressText::tr("%1 writes succeeded, %2 blocked by fencing, %3 updates lost", nullptr,
            pluralCount(report.oracle.lostUpdates))
            .arg(report.oracle.staleWritesLanded)
            .arg(report.oracle.staleWritesBlocked)
            .arg(report.oracle.lostUpdates));
    html += pair(StressText::tr("Orphans"),
        StressText::tr("%1 (%2 outlived their TTL); longest time until a lock was available again: %3 ms")
            .arg(report.oracle.orphans)
            .arg(report.oracle.stuckOrphans)
            .arg(milliseconds(report.oracle.orphanWorst / 1000)));
    html += pair(StressText::tr("Fairness"),
        StressText::tr("Jain's index %1, longest wait %2 ms, %3 clients never acquired a lock", nullptr,
            pluralCount(report.starvedClients))
            .arg(c.sections > 0 ? QString::number(report.fairness, 'f', 3) : QStringLiteral("-"))
            .arg(milliseconds(report.longestWait))
            .arg(report.starvedClients));
    return html + QStringLiteral("</table>\n");
}

QString latencyTable(const StressReport& report)
{
    QString html = QStringLiteral("<table><tr><th>ms</th>");
    for (const char* name : { "p50", "p90", "p99", "p99.9", "max" })
        html += QStringLiteral("<th class=\"n\">%1</th>").arg(QString::fromLatin1(name));
    html += QStringLiteral("</tr>\n");
    const auto row = [&html](const QString& name, const Histogram& histogram) {
        const LatencySummary summary = LatencySummary::of(histogram);
        html += QStringLiteral("<tr>") + cell(name);
        for (const qint64 value : { summary.p50, summary.p90, summary.p99, summary.p999, summary.max })
            html += cell(summary.count > 0 ? milliseconds(value) : QStringLiteral("-"), true);
        html += QStringLiteral("</tr>\n");
    };
    row(StressText::tr("total lock wait time"), report.wait);
    row(StressText::tr("successful attempt"), report.acquire);
    row(StressText::tr("release"), report.release);
    row(StressText::tr("handover to a waiter"), report.handover);
    return html + QStringLiteral("</table>\n");
}

QString partyText(const ViolationParty& party)
{
    if (party.client >= 0 && party.token.isEmpty())
        return QString::number(party.client);
    return party.client < 0 ? QStringLiteral("-")
                            : QString::number(party.client) + QStringLiteral(" · ") + shortToken(party.token);
}

QString violationTable(const StressReport& report)
{
    if (report.violations.empty())
        return {};
    QString html = heading(StressText::tr("Violations"));
    html += QStringLiteral("<table><tr>");
    for (const char* name : { QT_TRANSLATE_NOOP("lockscope::Stress", "violation"),
             QT_TRANSLATE_NOOP("lockscope::Stress", "cause"), QT_TRANSLATE_NOOP("lockscope::Stress", "key"),
             QT_TRANSLATE_NOOP("lockscope::Stress", "first client · token"),
             QT_TRANSLATE_NOOP("lockscope::Stress", "second client · token"),
             QT_TRANSLATE_NOOP("lockscope::Stress", "ms") })
        html += QStringLiteral("<th>%1</th>").arg(StressText::tr(name).toHtmlEscaped());
    html += QStringLiteral("</tr>\n");
    for (size_t i = 0; i < std::min(report.violations.size(), violationsShown); ++i) {
        const Violation& one = report.violations[i];
        const QString until = one.until < 0 ? QStringLiteral("…") : milliseconds(one.until / 1000);
        html += QStringLiteral("<tr>") + cell(QString(violationName(one.kind))) + cell(QString(causeName(one.cause)))
            + cell(displayText(one.key).section(QLatin1Char(':'), 2)) + cell(partyText(one.first))
            + cell(partyText(one.second)) + cell(milliseconds(one.from / 1000) + QStringLiteral(" – ") + until)
            + QStringLiteral("</tr>\n");
    }
    return html + QStringLiteral("</table>\n");
}

QString habitTable(const StressReport& report)
{
    if (report.habits.isEmpty())
        return {};
    QString html = heading(StressText::tr("Bad habits")) + QStringLiteral("<table>\n");
    for (const LockHabit& habit : report.habits)
        html += pair(QString::fromLatin1(habit.kind), habit.evidence + u' ' + habit.fix);
    return html + QStringLiteral("</table>\n");
}

QString orderText(const StressReport& report)
{
    const LinearizabilityVerdict& verdict = report.linearizability;
    QString html = heading(StressText::tr("Linearizability"));
    QString text;
    switch (verdict.kind) {
    case LinearizabilityVerdict::Kind::NotChecked:
        text = StressText::tr("Not checked.");
        break;
    case LinearizabilityVerdict::Kind::Linearizable:
        text = StressText::tr("All %1 operations are linearizable.").arg(verdict.operations);
        break;
    case LinearizabilityVerdict::Kind::Violated:
        text = StressText::tr("The server's replies cannot be explained by any ordering of these operations:");
        break;
    case LinearizabilityVerdict::Kind::Undecided:
        text = StressText::tr("The check was inconclusive.");
        break;
    }
    html += QStringLiteral("<p>%1</p>\n").arg(text.toHtmlEscaped());
    if (!verdict.counterExample.isEmpty())
        html += QStringLiteral("<pre>%1</pre>\n").arg(verdict.counterExample.join(QLatin1Char('\n')).toHtmlEscaped());
    return html;
}

QString scenario(const StressReport& report)
{
    const StressConfig& config = report.config;
    QString html = heading(StressText::tr("Scenario")) + QStringLiteral("<table>\n");
    if (config.usesAdapter())
        html += pair(StressText::tr("Adapter"), displayText(config.adapter.join(u' ').toUtf8()));
    if (!report.adapterName.isEmpty())
        html += pair(StressText::tr("Library"), report.adapterName);
    html += pair(StressText::tr("Load"),
        StressText::tr("%1, %2, TTL %3 ms, hold time %4 to %5 ms")
            .arg(StressText::tr("%1 clients", nullptr, pluralCount(config.clients)).arg(config.clients))
            .arg(StressText::tr("%1 keys", nullptr, pluralCount(config.keys)).arg(config.keys))
            .arg(config.ttl.count())
            .arg(config.hold.least.count())
            .arg(config.hold.most.count()));
    if (config.rate > 0)
        html += pair(StressText::tr("Scheduled"),
            StressText::tr("%1 critical sections per second (latency is measured from the scheduled start time)")
                .arg(config.rate));
    for (const FaultSpec& fault : config.faults)
        html += pair(StressText::tr("Fault"), QString::fromUtf8(fault.text()));
    html += pair(StressText::tr("Seed"), QString::number(config.seed));
    for (const QMap<QString, QString>& server : report.servers) {
        QStringList facts;
        for (auto it = server.begin(); it != server.end(); ++it)
            facts.append(it.key() + QLatin1Char('=') + (it.value().isEmpty() ? QStringLiteral("\"\"") : it.value()));
        html += pair(StressText::tr("Server"), facts.join(QStringLiteral(", ")));
    }
    for (const QString& note : report.notes)
        html += pair(StressText::tr("Note"), note);
    return html + QStringLiteral("</table>\n");
}

QString htmlReportHead(const QString& title)
{
    return QStringLiteral(
        "<!doctype html>\n<html><head><meta charset=\"utf-8\"><meta name=\"viewport\" "
        "content=\"width=device-width\"><title>%1</title><style>%2</style></head><body>\n<h1>%1</h1>\n")
        .arg(title.toHtmlEscaped(), QString::fromLatin1(style));
}

} // namespace

QByteArray stressReportToHtml(const StressReport& report)
{
    const QString title = StressText::tr("Lock stress report: %1").arg(QString::fromUtf8(report.config.strategy));
    QString html = htmlReportHead(title);
    html
        += QStringLiteral("<p>%1 · %2 s · lockscope %3</p>\n")
               .arg(rfc3339(report.startedAt), QString::number(double(report.elapsed) / 1e9, 'f', 1), productVersion());
    html += verdict(report) + htmlChecks(report) + figures(report) + habitTable(report);
    html += heading(StressText::tr("Over time")) + plots::throughput(report) + plots::waitOverTime(report);
    html += heading(StressText::tr("Latency")) + latencyTable(report) + plots::percentiles(report);
    html += heading(StressText::tr("Clients")) + plots::lanes(report);
    html += violationTable(report) + orderText(report) + scenario(report) + QStringLiteral("</body></html>\n");
    return html.toUtf8();
}

QByteArray programReportToHtml(const ProgramReport& report)
{
    QString html = htmlReportHead(StressText::tr("Lock test of a program"));
    html += htmlVerdictBox(programHeadline(report), report.result() == CheckResult::Passed);

    const QStringList lines = programDetailLines(report);
    for (const QString& line : lines)
        html += htmlParagraph(line);
    if (!report.checks.isEmpty())
        html += htmlCheckTable(report.checks);

    QByteArrayList keys;
    for (const ProgramLock& lock : report.locks)
        keys += lock.key;
    return htmlWithShortKeys(html + u"</body></html>\n", keys).toUtf8();
}

} // namespace lockscope
