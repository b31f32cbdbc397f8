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
        && !holder.processSeenAtMs && holder.estimatedAgeMs == 0;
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

/// Without a command, the lease is the longest TTL that was read, which may hardly differ from the present one.
bool doesLeaseRepeatTtl(const FactSheet& sheet)
{
    return sheet.lease && !sheet.lease->isExact && sheet.stored
        && sheet.stored->ttlMs.value_or(0) >= sheet.lease->lengthMs / 10 * 9;
}

void nameKeyInFirstLine(QList<FactLine>& lines, const FactSheet& sheet)
{
    if (!lines.isEmpty())
        lines.first().text = SheetWords::tr("%1: %2").arg(displayText(sheet.key), lines.first().text);
}

/// Whether one hold at most had this ending, and all others were released.
bool isOnlyUnusualEnding(const FactSheet& sheet, HoldEnd ending)
{
    const auto count
        = [&sheet](HoldEnd end) { return std::ranges::count(sheet.lastHolds, end, &HoldEndFacts::ending); };
    return count(ending) <= 1 && count(ending) + count(HoldEnd::Released) == sheet.lastHolds.size();
}

/// False if the TTL has changed since the expiries in the finding's story.
bool isLeaseOfExpiredHold(const FactSheet& sheet, const TraceFinding& finding)
{
    qint64 grantedMs = 0;
    QSet<qint64> expiredLeases;
    for (const StoryEvent& event : finding.story) {
        if (event.step == StoryStep::Expired && grantedMs > 0)
            expiredLeases += grantedMs;
        if (event.step == StoryStep::Acquired || event.step == StoryStep::Renewed)
            grantedMs = event.ttlMs;
    }
    return sheet.lease && expiredLeases.size() == 1 && expiredLeases.contains(sheet.lease->lengthMs);
}

/// The age of a connection tells whether a holder has restarted. A holder that returns to its lost lock has not.
void removeConnectionAges(QList<FactLine>& lines, FactSheet sheet, const TraceFinding& finding)
{
    const auto isReturn
        = [](const StoryEvent& event) { return event.step == StoryStep::UsedLate || event.step == StoryStep::Deleted; };
    const auto clients = std::ranges::find(lines, FactPart::Clients, &FactLine::part);
    if (!sheet.activity || clients == lines.end() || std::ranges::none_of(finding.story, isReturn))
        return;

    for (KeyAccess& access : sheet.activity->accesses)
        access.connectionAgeMs.reset();
    clients->text = factText(sheet, FactPart::Clients);
}

/// A brief report prints the evidence below the sheet, so the sheet omits what the evidence states.
void removeFactsOfEvidence(QList<FactLine>& lines, const FactSheet& sheet, const Problem& problem)
{
    QList<FactPart> stated;
    if (problem.values.isSemaphoreMissing && sheet.stored && !sheet.stored->exists())
        stated += FactPart::Stored;

    // The evidence of a finding describes its first key.
    const TraceFinding* finding
        = problem.finding && problem.finding->keys.value(0) == sheet.key ? &*problem.finding : nullptr;
    const bool isOverrun = finding && finding->kind == TraceFinding::Kind::WorkOutlastsTtl;
    if (isOverrun || (finding && finding->kind == TraceFinding::Kind::LostLock)) {
        removeConnectionAges(lines, sheet, *finding);
        if (isOnlyUnusualEnding(sheet, isOverrun ? HoldEnd::Expired : HoldEnd::Unknown))
            stated += FactPart::Endings;
    }
    if (isOverrun && isLeaseOfExpiredHold(sheet, *finding))
        stated += FactPart::Lease;

    lines.removeIf([&stated](const FactLine& line) { return stated.contains(line.part); });
}

/// The holder's line without the age and the presumption, if the problem's summary states them.
QString holderTextBelowSummary(FactSheet sheet, const Problem& problem)
{
    if (!sheet.holder || problem.finding)
        return factText(sheet, FactPart::Holder);

    HolderFacts& holder = *sheet.holder;
    const Assessment& verdict = problem.verdict;
    const bool statesAge = problem.rule == Rule::NoHandover || problem.rule == Rule::NoTtl;
    // A summary has only one remark, and the age of its evidence comes before a doubt about the age of the hold.
    const bool omitsDoubt = !holder.isAgeProven && !verdict.isPresumed && verdict.evidenceAge.count() > 0;
    if (statesAge && !omitsDoubt)
        holder.heldMs = 0;
    holder.isPresumed = holder.isPresumed && !verdict.isPresumed;
    return factText(sheet, FactPart::Holder);
}

/// Whether the endings only repeat a lead about one hold that expired. A renewed hold lasts longer than its TTL.
bool areEndingsInLead(const FactSheet& sheet, const Lead& lead)
{
    if (lead.cause != LeadCause::Expiries || sheet.lastHolds.size() != 1)
        return false;
    const HoldEndFacts& hold = sheet.lastHolds.first();
    return hold.ending == HoldEnd::Expired && hold.heldMs.value_or(0) <= lead.usualMs + 1000;
}

/// A lead about an open hold states its age, but not that the age is unproven.
void removeAgeOfLead(QList<FactLine>& lines, FactSheet sheet, const Lead& lead)
{
    const auto line = std::ranges::find(lines, FactPart::Holder, &FactLine::part);
    const bool statesAge = isAboutOpenHolds(lead.cause) && lead.cause != LeadCause::RenewalOverdue;
    if (line == lines.end() || !statesAge || !sheet.holder || !sheet.holder->isAgeProven
        || sheet.holder->heldMs / 1000 != lead.durationMs / 1000)
        return;

    // The line may begin with the key.
    line->text.chop(factText(sheet, FactPart::Holder).size());
    sheet.holder->heldMs = 0;
    line->text += factText(sheet, FactPart::Holder);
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
    const bool showsTtl = std::ranges::count(std::as_const(lines), FactPart::Stored, &FactLine::part) > 0;
    if (detail == FactDetail::Brief && showsTtl && doesLeaseRepeatTtl(*sheet))
        lines.removeIf([](const FactLine& line) { return line.part == FactPart::Lease; });
    if (namesKey)
        nameKeyInFirstLine(lines, *sheet);
    return lines;
}

QList<FactLine> SheetPrinter::holdLinesOf(const Problem& problem, const FactSheet* sheet) const
{
    const LockRecord* lock = problem.representative();
    if (!lock || problem.remembered)
        return {};

    const bool isDescribed = problem.isAboutCurrentHolds() && describesHold(sheet, *lock);
    const bool isBrief = m_detail == FactDetail::Brief;
    QString holder = !isDescribed ? problemHolderText(problem, m_now)
        : isBrief                 ? holderTextBelowSummary(*sheet, problem)
                                  : factText(*sheet, FactPart::Holder);
    if (isDescribed && problem.isOneProcess)
        holder = SheetWords::tr("One process: %1").arg(holder);

    const bool hasOwnWaiters = problem.isContended && !problem.finding && !problem.hasEnded()
        && (problem.locks.size() == 1 || problem.waiters == problem.verdict.waiters);
    const bool hasSheetOfWaiters = isDescribed || (sheet && problem.verdict.holdsData);
    const bool areAmongClients = isBrief && hasSheetOfWaiters && sheet->waiters && sheet->waiters->areAmongClients;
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
    QList<FactLine> lines = takeLines(sheet, m_detail, false, isAboutPast);
    if (m_detail == FactDetail::Brief && sheet && !problem.remembered)
        removeFactsOfEvidence(lines, *sheet, problem);

    // The current holder of a key need not be the client that made an earlier mistake.
    lines.removeIf(isAboutTheHold);
    if (sheet && problem.keys.size() > 1)
        nameKeyInFirstLine(lines, *sheet);
    lines += holdLinesOf(problem, sheet);
    std::ranges::stable_sort(lines, {}, &FactLine::part);
    return lines;
}

QList<FactLine> SheetPrinter::linesOf(const GroupSummary& lead)
{
    const bool isAboutKey = !lead.keys.isEmpty() && lead.lead.stoppedGroups == 0;
    const FactSheet* sheet = isAboutKey ? findFactSheet(m_sheets, lead.database, lead.keys.first()) : nullptr;
    QList<FactLine> lines = takeLines(sheet, m_detail, lead.keys.size() > 1, isAboutPastEvents(lead.lead.cause));

    if (m_detail != FactDetail::Brief || !sheet)
        return lines;

    // The lead itself states the age of an open hold.
    if (sheet->holder && isHolderBlank(*sheet->holder))
        lines.removeIf([](const FactLine& line) { return line.part == FactPart::Holder; });
    removeAgeOfLead(lines, *sheet, lead.lead);
    if (lead.keys.size() == 1 && areEndingsInLead(*sheet, lead.lead))
        lines.removeIf([](const FactLine& line) { return line.part == FactPart::Endings; });
    return lines;
}

QList<FactLine> SheetPrinter::linesOfNamed(const LockPlace& place)
{
    const FactSheet* sheet = findFactSheet(m_sheets, place.first, place.second);
    return takeLines(sheet, m_detail == FactDetail::Full ? m_detail : FactDetail::Usual, false, false);
}

} // namespace lockscope
