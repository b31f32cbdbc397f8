// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/problemlist.h"

#include "common/presentation.h"

#include <QDateTime>

#include <algorithm>

namespace lockscope {

ProblemList::ProblemList(const ProblemReport& report, const LockTrends& trends, QObject* parent)
    : QObject(parent)
    , m_setting { report, trends }
{
    connect(&Presentation::instance(), &Presentation::changed, this, &ProblemList::forgetCells);
}

void ProblemList::setEntries(const QList<AnswerEntry>& entries)
{
    m_entries = entries;
    arrange();
}

void ProblemList::setAimedAt(bool isAimedAt)
{
    m_isAimedAt = isAimedAt;
    arrange();
}

void ProblemList::arrange()
{
    QList<AnswerEntry> entries = m_entries;
    qint64 firstGoneAtMs = 0;
    if (!entries.isEmpty()) {
        // Good news must never stand above a finding, and a lost server must not outlast its return.
        const AnswerRank worst = entries.constFirst().rank;
        const bool isStill = m_isAimedAt && count() > 0 && worst <= m_firstRank && m_firstRank != AnswerRank::Unknown;
        if (isStill)
            firstGoneAtMs = keepFirstIn(entries);
        else
            m_firstRank = worst;
    }

    m_lines.resize(size_t(entries.size()));
    for (qsizetype i = 0; i < entries.size(); ++i) {
        std::unique_ptr<ProblemLine>& placed = m_lines.at(size_t(i));
        if (!placed)
            placed = std::make_unique<ProblemLine>(m_setting);
        placed->setEntry(entries.at(i), i == 0 ? firstGoneAtMs : 0);
    }
    if (m_selectedId && indexOf(*m_selectedId) < 0)
        clearSelection();
    Q_EMIT refreshed();
}

qint64 ProblemList::keepFirstIn(QList<AnswerEntry>& entries) const
{
    const ProblemLine& first = *line(0);
    const auto isFirst = [&first](const AnswerEntry& entry) { return entry.row.id == first.row.id; };
    if (const auto found = std::ranges::find_if(std::as_const(entries), isFirst); found != entries.cend()) {
        entries.move(found - entries.cbegin(), 0);
        return 0;
    }

    entries.prepend(first);
    return first.isOutdated ? first.goneAtMs() : QDateTime::currentMSecsSinceEpoch();
}

void ProblemList::setCircumstances(const CommandTarget& target, bool canTrace, bool isConfirmed)
{
    const bool hasChanged = target.isTraceRefused != m_setting.target.isTraceRefused || canTrace != m_setting.canTrace
        || isConfirmed != m_setting.isConfirmed
        || target.recentDiagnoses.size() != m_setting.target.recentDiagnoses.size();
    m_setting.target = target;
    m_setting.canTrace = canTrace;
    m_setting.isConfirmed = isConfirmed;
    if (hasChanged)
        forgetCells();
}

void ProblemList::forgetCells()
{
    for (int i = 0; i < count(); ++i)
        line(i)->forgetCells();
    Q_EMIT refreshed();
}

ProblemLine* ProblemList::line(int index) const
{
    return index >= 0 && index < count() ? m_lines.at(size_t(index)).get() : nullptr;
}

int ProblemList::indexOf(const QByteArray& id) const
{
    const auto found = std::ranges::find_if(m_lines, [&id](const auto& one) { return one->row.id == id; });
    return found == m_lines.end() ? -1 : int(found - m_lines.begin());
}

ProblemLine* ProblemList::selectedLine() const
{
    ProblemLine* selected = m_selectedId ? line(indexOf(*m_selectedId)) : nullptr;
    return selected && !selected->isNote() && !selected->isOutdated ? selected : nullptr;
}

void ProblemList::choose(int index)
{
    m_selectedId = line(index) ? std::optional(line(index)->row.id) : std::nullopt;
    if (selectedLine())
        Q_EMIT lineChosen();
}

void ProblemList::chooseProblem(const Problem& problem)
{
    const auto hasIt = [&problem](const std::unique_ptr<ProblemLine>& one) {
        const Problem* own = one->row.problem.get();
        return own && own->kind == problem.kind && !one->row.locks.isEmpty() && !own->locks.empty()
            && !problem.locks.empty() && own->locks.front()->id == problem.locks.front()->id;
    };
    if (const auto found = std::ranges::find_if(m_lines, hasIt); found != m_lines.end())
        choose(int(found - m_lines.begin()));
}

void ProblemList::showLine(int index)
{
    if (!line(index) || !line(index)->canShow())
        return;

    const AnswerEntry entry = *line(index);
    const LockSubject subject = line(index)->subject();
    choose(index);

    if (entry.note.target == AnswerNote::Target::Group)
        sendLockRequest(*this, LockRequest::Action::History, subject);
    else if (entry.note.target == AnswerNote::Target::Server)
        sendLockRequest(*this, LockRequest::Action::CheckServer, {});
    else if (entry.note.target == AnswerNote::Target::Hint)
        Q_EMIT hintRequested(entry.row.id);
}

void ProblemList::openHistory(int index)
{
    if (!line(index) || line(index)->isNote())
        return showLine(index);

    const LockSubject subject = line(index)->subject();
    sendLockRequest(*this, LockRequest::Action::History, subject);
}

void ProblemList::requestMenu(int index, const QPoint& globalPosition)
{
    choose(index);
    if (selectedLine())
        Q_EMIT menuRequested(globalPosition);
}

} // namespace lockscope
