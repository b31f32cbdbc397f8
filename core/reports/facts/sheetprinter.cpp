// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/facts/sheetprinter.h"

#include "assessment/assessmenttext.h"
#include "assessment/problemtext.h"
#include "base/text/bytetext.h"
#include "reports/facts/reportfacts.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

struct SheetWords {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Facts)
};

bool isAboutTheHold(const FactLine& line) { return line.part == FactPart::Holder || line.part == FactPart::Waiters; }

/// One key can store several locks, and its hold may have changed since a problem began.
bool describesHold(const FactSheet* sheet, const LockRecord& lock)
{
    return sheet && sheet->holder && sheet->holder->tokenId == (lock.hasToken ? traceTokenId(lock.token) : 0);
}

/// Whether nothing is known of the holder but the age of its hold.
bool isHolderBlank(const HolderFacts& holder)
{
    return holderIdentityText(holder).isEmpty() && holder.status.isEmpty() && !holder.lastSignAtMs
        && !holder.processSeenAtMs;
}

/// Removes what adds nothing to the clients' commands, or to an entry about earlier holds.
void removeRoutineLines(QList<FactLine>& lines, const FactSheet& sheet, bool isAboutPast)
{
    const auto has
        = [&lines](FactPart part) { return std::ranges::count(std::as_const(lines), part, &FactLine::part) > 0; };
    if (!has(FactPart::Clients) && !has(FactPart::Endings))
        return;

    const bool wereAllReleased = std::ranges::all_of(
        sheet.lastHolds, [](const HoldEndFacts& hold) { return hold.ending == HoldEnd::Released; });
    const bool isOrdinary = sheet.stored && sheet.stored->isLock.value_or(!sheet.stored->exists());
    QList<FactPart> routine;
    if (wereAllReleased && has(FactPart::Clients))
        routine += FactPart::Endings;
    if (isAboutPast && wereAllReleased)
        routine += FactPart::Lease;
    if (isAboutPast && isOrdinary)
        routine += { FactPart::Stored, FactPart::Holder, FactPart::Waiters };
    lines.removeIf([&routine](const FactLine& line) { return routine.contains(line.part); });
}

} // namespace

SheetPrinter::SheetPrinter(const QList<FactSheet>& sheets, SteadyTime now, bool isFull, bool showsStory)
    : m_sheets(sheets)
    , m_now(now)
    , m_detail(isFull ? FactDetail::Full : FactDetail::Brief)
    , m_showsStory(showsStory)
{
}

const FactSheet* SheetPrinter::sheetOf(const Problem& problem) const
{
    const std::optional<LockPlace> place = factPlaceOf(problem);
    return place ? findFactSheet(m_sheets, place->first, place->second) : nullptr;
}

QList<FactLine> SheetPrinter::takeLines(const FactSheet* sheet, FactDetail detail, bool namesKey, bool isAboutPast)
{
    if (!sheet || m_shown.contains(sheet))
        return {};
    m_shown.insert(sheet);

    QList<FactLine> lines = factLines(*sheet, detail);
    if (m_showsStory && m_detail == FactDetail::Brief)
        lines.removeIf([](const FactLine& line) { return line.part == FactPart::Endings; });
    if (detail == FactDetail::Brief)
        removeRoutineLines(lines, *sheet, isAboutPast && !m_showsStory);
    if (namesKey && !lines.isEmpty())
        lines.first().text = SheetWords::tr("%1: %2").arg(displayText(sheet->key), lines.first().text);
    return lines;
}

QList<FactLine> SheetPrinter::holdLinesOf(const Problem& problem, const FactSheet* sheet) const
{
    const LockRecord* lock = problem.representative();
    if (!lock || problem.remembered)
        return {};

    const bool isDescribed = problem.isAboutCurrentHolds() && describesHold(sheet, *lock);
    QString holder = isDescribed ? factText(*sheet, FactPart::Holder) : problemHolderText(problem, m_now);
    if (isDescribed && problem.isOneProcess)
        holder = SheetWords::tr("One process: %1").arg(holder);

    const bool hasOwnWaiters = problem.isContended && !problem.finding && !problem.hasEnded()
        && (problem.locks.size() == 1 || problem.waiters == problem.verdict.waiters);
    const bool areAmongClients
        = m_detail == FactDetail::Brief && isDescribed && sheet->waiters && sheet->waiters->areAmongClients;
    const QString waiters = hasOwnWaiters && !areAmongClients ? waitersText(*lock, problem.verdict, m_now) : QString();

    QList<FactLine> lines { { FactPart::Holder, factLabel(FactPart::Holder), holder },
        { FactPart::Waiters, factLabel(FactPart::Waiters), waiters } };
    lines.removeIf([](const FactLine& line) { return line.text.isEmpty(); });
    return lines;
}

QList<FactLine> SheetPrinter::linesOf(const Problem& problem)
{
    const FactSheet* sheet = sheetOf(problem);
    const bool isAboutPast = !problem.isAboutCurrentHolds();
    QList<FactLine> lines = takeLines(sheet, m_detail, problem.keys.size() > 1, isAboutPast);

    // The current holder of a key need not be the client that made an earlier mistake.
    lines.removeIf(isAboutTheHold);
    lines += holdLinesOf(problem, sheet);
    std::ranges::stable_sort(lines, {}, &FactLine::part);
    return lines;
}

QList<FactLine> SheetPrinter::linesOf(const GroupSummary& lead)
{
    const bool isAboutKey = !lead.keys.isEmpty() && lead.lead.stoppedGroups == 0;
    const FactSheet* sheet = isAboutKey ? findFactSheet(m_sheets, lead.database, lead.keys.first()) : nullptr;
    QList<FactLine> lines = takeLines(sheet, m_detail, lead.keys.size() > 1, isAboutPastEvents(lead.lead.cause));

    // The lead itself states the age of an open hold.
    if (m_detail == FactDetail::Brief && sheet && sheet->holder && isHolderBlank(*sheet->holder))
        lines.removeIf([](const FactLine& line) { return line.part == FactPart::Holder; });
    return lines;
}

QList<FactLine> SheetPrinter::linesOfNamed(const LockPlace& place)
{
    const FactSheet* sheet = findFactSheet(m_sheets, place.first, place.second);
    return takeLines(sheet, m_detail == FactDetail::Full ? m_detail : FactDetail::Usual, false, false);
}

} // namespace lockscope
