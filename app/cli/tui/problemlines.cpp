// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tui/problemlines.h"

#include "assessment/assessmenttext.h"
#include "assessment/problemtext.h"
#include "assessment/results/leadtext.h"
#include "cli/output/clitext.h"
#include "cli/output/locktext.h"

namespace lockscope::cli {

QList<LockAnswer> problemLines(const ProblemReport& report, qsizetype most)
{
    constexpr int kindCells = 10;
    QList<LockAnswer> lines;
    for (const Problem& problem : report.problems) {
        if (lines.size() == most)
            break;
        const QString kind = problemKindTitle(problem.kind);
        const ProblemRowText text = problemRowText(problem, report.takenAt);
        QStringList parts { fitted(kind, std::max(kindCells, cellWidth(kind))), text.headline, text.blocked,
            text.detail };
        parts.removeAll(QString());
        const bool blocks = problem.isCurrent() && (problem.kind == ProblemKind::Deadlock || problem.isContended);
        lines += { {}, parts.join(QStringLiteral("  ")),
            problem.severity == TraceSeverity::Info ? TextStyle::Plain
                : blocks                            ? TextStyle::Bad
                                                    : TextStyle::Warning };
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
        const LeadText text = leadText(lead, report);
        lines += { {},
            QStringList { Cli::tr("Unverified"), text.subject, text.facts, text.innocent, text.decision }.join(
                QStringLiteral("  ")),
            TextStyle::Plain };
    }
    return lines.mid(0, std::max<qsizetype>(most, 0));
}

} // namespace lockscope::cli
