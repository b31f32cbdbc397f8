// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tui/problemlines.h"

#include "assessment/problemtext.h"
#include "assessment/results/leadtext.h"
#include "cli/output/clitext.h"
#include "cli/output/locktext.h"
#include "reports/cardlines.h"

namespace lockscope::cli {

QList<LockAnswer> problemLines(const ProblemReport& report, qsizetype most)
{
    constexpr int verdictCells = 10;
    const CardContext context { .now = report.takenAt, .report = &report };
    QList<LockAnswer> lines;
    for (const Problem& problem : report.problems) {
        if (lines.size() == most)
            break;

        const LockCard card = problemCard(problem, context);
        QStringList parts { fitted(card.verdict, std::max(verdictCells, cellWidth(card.verdict))), card.title(),
            card.row.who.isEmpty() ? card.reason : card.row.who, card.row.howLong, card.row.howLongNote };
        parts.removeAll(QString());
        lines += { {}, parts.join(QStringLiteral("  ")), styleOfTone(card.tone) };
    }
    if (const qsizetype others = qsizetype(report.problems.size()) - most; others > 0 && most > 0)
        lines += { {}, Cli::tr("%n more problems (press p)", nullptr, int(others)), TextStyle::Warning };
    else if (!report.settled.empty() && lines.size() < most)
        lines += { {}, pastProblemsText(report.counts()), TextStyle::Plain };
    return lines;
}

QList<LockAnswer> resultLines(const ProblemReport& report, qsizetype most)
{
    QList<LockAnswer> lines;
    if (!report.hasWarnings())
        lines += { {}, answerText(report), TextStyle::Plain };
    for (const QList<GroupSummary> leads = leadsOf(report); const GroupSummary& lead : leads) {
        if (remarkOf(report, lead))
            continue;
        const LockCard card = leadCard(lead, {}, { .now = report.takenAt, .report = &report });
        lines += { {}, cardHeadline(card) + u"  " + card.next.text, TextStyle::Plain };
    }
    return lines.mid(0, std::max<qsizetype>(most, 0));
}

} // namespace lockscope::cli
