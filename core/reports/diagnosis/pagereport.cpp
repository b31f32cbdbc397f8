// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/diagnosis/pagereport.h"

#include "assessment/card/lockcard.h"
#include "assessment/storytext.h"
#include "base/text/cellwidth.h"
#include "base/text/shortkey.h"
#include "reports/cardlines.h"
#include "reports/diagnosis/lockchronicle.h"
#include "reports/tracehtml.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

struct PageReportWords {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Story)
};

QStringList pageTableLines(const QList<QStringList>& table)
{
    QList<int> widths;
    for (const QStringList& row : table) {
        widths.resize(std::max(widths.size(), row.size()));
        for (qsizetype column = 0; column < row.size(); ++column)
            widths[column] = std::max(widths.at(column), cellWidth(row[column]));
    }

    QStringList lines;
    for (const QStringList& row : table) {
        QString line;
        for (qsizetype column = 0; column < row.size(); ++column)
            line += row[column] + QString(widths.at(column) - cellWidth(row[column]) + 2, u' ');
        lines += line.trimmed();
    }
    return lines;
}

QByteArray pageReportHtml(const PageReport& report)
{
    const auto element = [](const char* tag, const QString& text, const QString& attributes = {}) {
        return text.isEmpty() ? QString() : htmlElement(tag, text, attributes);
    };

    QString body;
    for (const QString& line : report.cause)
        body += element("p", line, body.isEmpty() ? QStringLiteral(" class=\"lock\"") : QString());
    if (!report.png.isEmpty()) {
        body += QStringLiteral("<img alt=\"\" style=\"max-width:100%\" src=\"data:image/png;base64,")
            + QString::fromLatin1(report.png.toBase64()) + u"\">\n";
    }
    for (const PageSection& section : report.sections) {
        if (section.lines.isEmpty() && section.table.isEmpty())
            continue;
        body += element("h2", section.heading);
        body += element(section.isVerbatim ? "pre" : "p", section.lines.join(u'\n'),
            QStringLiteral(" style=\"white-space:pre-wrap\""));
        body += element("pre", pageTableLines(section.table).join(u'\n'));
    }
    return htmlReportPage(report.title, body, report.keys, report.clients);
}

} // namespace

QString labeledPageLine(const QString& label, const QString& text)
{
    return label.isEmpty() ? text : PageReportWords::tr("%1: %2").arg(label, text);
}

PageSection cardSection(const LockCard& card)
{
    PageSection section { PageReportWords::tr("Current state") };
    const QList<CardLine> lines = cardFactLines(card) + cardEvidenceLines(card, CardDetail::Full);
    for (const CardLine& line : lines)
        section.lines += labeledPageLine(line.label, line.text);
    return section;
}

PageSection storySection(const LockChronicle& chronicle)
{
    return { .heading = PageReportWords::tr("Events"),
        .lines = storyLines(chronicle.story, chronicle.story.size()),
        .isVerbatim = true };
}

QString pageReportText(const PageReport& report)
{
    QStringList blocks { report.title, report.cause.join(u'\n') };
    for (const PageSection& section : report.sections) {
        if (const QStringList lines = section.lines + pageTableLines(section.table); !lines.isEmpty())
            blocks += QString(section.heading + u'\n' + lines.join(u'\n')).trimmed();
    }
    blocks.removeAll(QString());
    return withShortKeys(blocks.join(u"\n\n"), report.keys, report.clients) + u'\n';
}

QByteArray pageReportFile(const PageReport& report, const QString& fileName)
{
    const bool isHtml
        = fileName.endsWith(u".html", Qt::CaseInsensitive) || fileName.endsWith(u".htm", Qt::CaseInsensitive);
    return isHtml ? pageReportHtml(report) : pageReportText(report).toUtf8();
}

} // namespace lockscope
