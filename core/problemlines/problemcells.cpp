// SPDX-License-Identifier: GPL-3.0-or-later
#include "problemlines/problemcells.h"

#include "assessment/card/lockcard.h"
#include "base/text/plural.h"
#include "problemlines/rowfacts.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

struct ProblemCellText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::ProblemCells)
};

QString joinedProblemCells(QStringList parts, QStringView separator)
{
    parts.removeAll(QString());
    parts.removeDuplicates();
    return parts.join(separator);
}

bool isEndedProblemRow(const OutlineRow& row)
{
    return row.problem && row.problem->hasEnded() && urgencyOf(*row.problem) > Urgency::WorthChecking;
}

void setProblemButton(ProblemCells& cells, const OutlineRow& row, const LockCard& card, bool canTrace)
{
    const qsizetype released = row.isProblem() && card.releaseCount > 0 ? suggestedReleaseCount(*row.problem) : 0;
    if (released > 0) {
        cells.button = ProblemButton::ForceRelease;
        cells.buttonText = released == 1 ? ProblemCellText::tr("Force-release…")
                                         : ProblemCellText::tr("Force-release %1…").arg(released);
    } else if (row.problem && row.problem->kind == ProblemKind::LeaseTooShort) {
        cells.button = ProblemButton::TestLock;
        cells.buttonText = ProblemCellText::tr("Test this lock");
    } else if (card.next.action == StepAction::Diagnose && canTrace && !isEndedProblemRow(row)) {
        cells.button = ProblemButton::Diagnose;
        cells.buttonText = ProblemCellText::tr("Diagnose…");
    } else {
        cells.button = ProblemButton::History;
        cells.buttonText = ProblemCellText::tr("History");
    }
}

QString problemRowExplanation(const ProblemCells& cells, const LockCard& card)
{
    QStringList lines { cells.verdict, card.title(), cells.row.who,
        joinedProblemCells({ cells.row.howLong, cells.row.howLongNote }, u" \u00b7 "), card.reason };
    if (const CardValue& holder = card.fact(CardFact::Holder); !holder.text.isEmpty())
        lines += ProblemCellText::tr("%1: %2").arg(cardFactLabel(CardFact::Holder), holder.line());
    for (const CardEvidence& evidence : card.evidence) {
        if (evidence.isDecisive)
            lines += evidence.text;
    }
    lines += card.next.text;
    return joinedProblemCells(lines, u"\n");
}

} // namespace

ProblemCells problemCells(const OutlineRow& row, const GroupTrend* group, const CardContext& context, bool canTrace)
{
    const auto isOfFirstKey = [&row](const SharedLock& lock) { return lock->key == row.lead->keys.value(0); };
    const auto leadHold = row.lead ? std::ranges::find_if(row.locks, isOfFirstKey) : row.locks.end();
    const LockCard card = row.problem
        ? problemCard(*row.problem, context)
        : leadCard(*row.lead, leadHold == row.locks.end() ? SharedLock() : *leadHold, context);

    ProblemCells cells { card.verdict, card.tone, card.subject, card.count, card.row };
    cells.row.howLongNote = withQuietSince(card.row.howLongNote, row, group);
    if (isEndedProblemRow(row)) {
        const bool hasEnded = row.problem->state() == ProblemState::Ended;
        cells.verdict = hasEnded ? ProblemCellText::tr("Ended") : ProblemCellText::tr("Not seen again");
        cells.row.who = card.verdict;
    }

    setProblemButton(cells, row, card, canTrace);
    cells.explanation = problemRowExplanation(cells, card);
    return cells;
}

ProblemCells foldedProblemCells(const QList<OutlineRow>& folded)
{
    const int leads = pluralCount(std::ranges::count(folded, nullptr, &OutlineRow::problem));
    const int ended = pluralCount(std::ranges::count_if(folded, isEndedProblemRow));
    const int remarks = pluralCount(folded.size()) - leads - ended;

    QStringList counts;
    if (leads > 0)
        counts += ProblemCellText::tr("%Ln groups", nullptr, leads);
    if (remarks > 0)
        counts += ProblemCellText::tr("%Ln remarks", nullptr, remarks);
    if (ended > 0)
        counts += ProblemCellText::tr("%Ln ended problems", nullptr, ended);

    ProblemCells cells;
    cells.verdict = leads + remarks > 0 ? urgencyText(Urgency::WorthChecking) : ProblemCellText::tr("Ended");
    cells.count = counts.join(u" \u00b7 ");
    cells.explanation = cells.verdict + u'\n' + cells.count;
    return cells;
}

ProblemCells outdatedProblemCells(const ProblemCells& last)
{
    ProblemCells cells { .verdict = ProblemCellText::tr("Ended"), .subject = last.subject, .count = last.count };
    cells.explanation = joinedProblemCells({ cells.verdict, cells.subject, cells.count }, u"\n");
    return cells;
}

} // namespace lockscope
