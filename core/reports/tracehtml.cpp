// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/tracehtml.h"

#include "assessment/advice/contentioncause.h"
#include "assessment/traceproblems.h"
#include "base/clock.h"
#include "base/text/shortkey.h"
#include "locks/evidence/contention.h"
#include "reports/diagnosis/contentionreport.h"
#include "reports/tracetext.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

constexpr char tracePageStyle[] = R"(:root{color-scheme:light dark}
body{font:14px/1.45 system-ui,sans-serif;max-width:900px;margin:24px auto;padding:0 16px;overflow-wrap:anywhere}
h1{font-size:22px}h2{font-size:17px;margin-top:28px}h3{font-size:15px;margin:0}
section{border-left:5px solid #8c959f;padding:4px 14px;margin:14px 0}section p{margin:6px 0}
.warning{border-color:#d4a72c}.critical{border-color:#cf222e}
pre{white-space:pre-wrap}.row{font:13px/1.5 ui-monospace,monospace}.lock{font-weight:600}.root{margin-top:12px})";

QString traceSectionHtml(
    TraceSeverity severity, const QString& heading, const QList<std::pair<QString, QString>>& fields)
{
    QString html = QStringLiteral("<section class=\"%1\">\n").arg(traceSeverityName(severity));
    html += htmlElement("h3", heading);
    for (const auto& [label, value] : fields) {
        html += htmlElement(
            "p", label.isEmpty() ? value : QCoreApplication::translate("lockscope::Trace", "%1: %2").arg(label, value));
    }
    return html + u"</section>\n";
}

QString traceContentionHtml(const Contention& contention)
{
    QString html;
    const QList<ContentionTable> tables = contentionTables(contention, true);
    for (const ContentionTable& table : tables) {
        html += htmlElement("h2", table.heading) + htmlElement("pre", contentionRowLines(table).join(u'\n'));
        for (const QString& note : table.notes)
            html += htmlElement("p", note);
    }
    return html;
}

QString traceTreeHtml(const TraceReport& report)
{
    QString html;
    const QList<BlockingRow> rows = blockingTree(report);
    for (const BlockingRow& row : rows) {
        const QStringList lines = traceRowText(report, row);
        for (qsizetype i = 0; i < lines.size(); ++i) {
            const bool isLock = row.waiter < 0 && i == 0;
            const char* classes = !isLock ? "row" : (row.depth == 0 ? "row lock root" : "row lock");
            html += htmlElement("div", lines[i],
                QStringLiteral(" class=\"%1\" style=\"margin-left:%2em\"")
                    .arg(QLatin1StringView(classes), QString::number(2 * (row.depth + (i > 0 ? 1 : 0)))));
        }
    }
    return html;
}

QByteArrayList contendedKeysOf(const Contention* contention)
{
    QByteArrayList keys;
    for (qsizetype i = 0; contention && i < contention->groups.size(); ++i)
        keys += contention->groups[i].topKey.key;
    return keys;
}

QByteArrayList tracedKeysOf(const TraceReport& report)
{
    QByteArrayList keys = contendedKeysOf(report.contention.get());
    for (const TracedLock& lock : report.locks)
        keys += lock.key;
    for (const TraceFinding& finding : report.findings)
        keys += finding.keys;
    return keys;
}

} // namespace

QByteArrayList reportedKeysOf(const ProblemReport& report)
{
    // A report names only the first keys of a problem.
    constexpr qsizetype mostNamedKeys = 200;
    QByteArrayList keys = contendedKeysOf(report.contention.get());
    for (const Problem& problem : report.problems) {
        keys += problem.keys.mid(0, mostNamedKeys);
        for (size_t i = 0; i < std::min(problem.locks.size(), size_t(mostNamedKeys)); ++i)
            keys += problem.locks[i]->key;
    }
    for (const GroupSummary& group : report.groups)
        keys << group.keys << (group.pattern.contains('*') ? QByteArray() : group.pattern);
    return keys;
}

QString htmlElement(const char* tag, const QString& text, const QString& attributes)
{
    return QStringLiteral("<%1%2>%3</%1>\n").arg(QLatin1StringView(tag), attributes, text.toHtmlEscaped());
}

QByteArray htmlReportPage(
    const QString& title, const QString& body, const QByteArrayList& keys, const QStringList& servers)
{
    const QString page = u"<!DOCTYPE html>\n<html><head><meta charset=\"utf-8\">\n" + htmlElement("title", title)
        + u"<style>" + QLatin1StringView(tracePageStyle) + u"</style></head><body>\n" + htmlElement("h1", title) + body
        + u"</body></html>\n";
    return htmlWithShortKeys(page, keys, servers).toUtf8();
}

QByteArray traceToHtml(const TraceReport& report) { return traceToHtml(report, problemsBeyondFindings(report)); }

QByteArray traceToHtml(const TraceReport& report, const ProblemReport& further, const QString& cause)
{
    const QStringList origin = QStringList(rfc3339(QDateTime::fromMSecsSinceEpoch(report.startedMs))) + report.nodes;
    QString html
        = htmlElement("p", origin.join(QStringLiteral(", "))) + htmlElement("p", traceHeadlineText(report, further));
    if (!cause.isEmpty())
        html.prepend(htmlElement("p", cause));
    if (const QString coverage = traceCoverageText(report); !coverage.isEmpty())
        html += u"<section class=\"warning\">" + htmlElement("p", coverage) + u"</section>\n";
    if (report.hasWarnings() || !further.problems.empty())
        html += htmlElement("h2", QCoreApplication::translate("lockscope::Trace", "Findings"));
    for (const Problem& problem : further.problems)
        html += traceSectionHtml(problem.severity, traceProblemHeading(problem), traceProblemFields(problem, further));
    // The tables name the cause of the waits, which the remarks about healthy locks must not bury.
    QString remarks;
    for (const TraceFinding& finding : report.findings) {
        QString& part = finding.severity == TraceSeverity::Info ? remarks : html;
        if (!isSupersededFinding(finding, further))
            part += traceSectionHtml(finding.severity, traceFindingHeading(finding), traceFindingFields(finding));
    }
    html += traceContentionHtml(explainedContention(report, further));
    if (!remarks.isEmpty())
        html += htmlElement("h2", QCoreApplication::translate("lockscope::Trace", "Other findings")) + remarks;
    if (!report.locks.isEmpty())
        html += htmlElement("h2", QCoreApplication::translate("lockscope::Trace", "Blocking tree"))
            + traceTreeHtml(report);
    for (const QString& note : report.notes)
        html += htmlElement("p", note);
    return htmlReportPage(QCoreApplication::translate("lockscope::Trace", "Lockscope trace"), html,
        tracedKeysOf(report) + reportedKeysOf(further), report.nodes);
}

} // namespace lockscope
