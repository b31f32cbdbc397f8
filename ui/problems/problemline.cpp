// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/problemline.h"

#include "base/text/bytetext.h"
#include "common/presentation.h"
#include "common/urgencytone.h"
#include "problems/problemsubject.h"

namespace lockscope {

namespace {

/// A card takes some microseconds for each lock, so the row of a large problem is renewed less often.
constexpr Milliseconds problemCardRestPerLock { 1 };

/// Whether only the times and the waiters of the row can have changed.
bool isSameProblemState(const OutlineRow& before, const OutlineRow& after)
{
    if (before.id != after.id || !before.isProblem() || !after.isProblem())
        return false;

    const auto stateOf = [](const Problem& problem) {
        return std::tuple(problem.rule, urgencyOf(problem), problem.keys.size(), problem.locks.size());
    };
    return stateOf(*before.problem) == stateOf(*after.problem);
}

} // namespace

LockSubject ProblemLine::subject() const
{
    if (row.problem)
        return subjectOfProblem(*row.problem);
    if (!row.lead) {
        return { .locks = { { note.firstKey, row.place.first } },
            .pattern = note.hasOtherKeys ? row.place.second : QByteArray() };
    }
    return { .locks = { { row.lead->keys.value(0), row.place.first } },
        .pattern = row.lead->keys.size() == 1 ? QByteArray() : row.place.second };
}

const ProblemCells& ProblemLine::cells() const
{
    if (m_cells)
        return *m_cells;
    if (isNote()) {
        const ProblemCells made { .verdict = note.title,
            .subject = displayText(row.place.second),
            .offersDiagnose = note.offersDiagnose && m_setting.canTrace,
            .sentence = note.sentence,
            .explanation = note.title + u'\n' + note.sentence };
        return m_cells.emplace(isOutdated ? outdatedProblemCells(made, m_goneAtMs) : made);
    }

    const SteadyTime start = steadyNow();
    const CardContext context { .now = start,
        .disclosure = Presentation::isOn() ? Disclosure::Nothing : Disclosure::Tokens,
        .report = &m_setting.report,
        .target = m_setting.target,
        .isForWindow = true };
    const ProblemCells made = problemCells(row, group(), context, m_setting.canTrace);
    m_keepCellsUntil = start + problemCardRestPerLock * (row.problem ? std::ssize(row.problem->locks) : 0);
    return m_cells.emplace(isOutdated ? outdatedProblemCells(made, m_goneAtMs) : made);
}

Tone ProblemLine::tone() const
{
    if (isNote() && !isOutdated) {
        const bool isAmber = note.isTrouble || rank == AnswerRank::WarningHint;
        return note.isAllClear ? Tone::Positive : isAmber ? Tone::Warning : Tone::Neutral;
    }

    const bool isCurrent = row.isProblem() && !isOutdated && m_setting.isConfirmed;
    return isCurrent ? urgencyTone(urgencyOf(*row.problem)) : Tone::Neutral;
}

void ProblemLine::setEntry(const AnswerEntry& latest, qint64 goneAtMs)
{
    if (m_goneAtMs != goneAtMs || steadyNow() >= m_keepCellsUntil || !isSameProblemState(row, latest.row))
        m_cells.reset();
    AnswerEntry::operator=(latest);
    m_goneAtMs = goneAtMs;
    isOutdated = goneAtMs != 0;
}

} // namespace lockscope
