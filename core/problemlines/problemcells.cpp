// SPDX-License-Identifier: GPL-3.0-or-later
#include "problemlines/problemcells.h"

#include "assessment/assessmenttext.h"
#include "assessment/card/lockcard.h"
#include "assessment/closedhosts.h"
#include "assessment/holdertext.h"
#include "assessment/problemtext.h"
#include "assessment/results/leadtext.h"
#include "assessment/thresholds.h"
#include "assessment/tracedevidence.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "problemlines/rowfacts.h"

#include <QCoreApplication>
#include <QSet>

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

/// With the time of a traced finding in place of its age, which changes every second.
QString datedProblemPhrase(const Problem& problem, const ProblemReport* report)
{
    Assessment verdict = problem.verdict;
    verdict.finding = problem.finding ? &*problem.finding : nullptr;
    const bool isAged = verdict.finding && verdict.findingAge > threshold::currentEvidence
        && !(verdict.isPresumed && verdict.rule == Rule::WaitCycle);
    if (!isAged || !report || verdict.finding->seenAt == unknownTime)
        return problemPhraseOf(problem);

    const qint64 seenMs
        = report->takenAtMs - std::chrono::round<Milliseconds>(report->takenAt - verdict.finding->seenAt).count();
    return problemPhraseOf(problem).replace(withEvidenceAge({}, verdict),
        ProblemCellText::tr("%1 (observed at %2)").arg(QString(), wallSecondText(seenMs)));
}

/// The process that the tokens name, or the host that a trace saw. Empty unless the locks agree about it.
QString stoppedHolderName(const Problem& problem)
{
    QSet<QString> names;
    for (const SharedLock& lock : problem.locks)
        names += processOrHostName(*lock);
    names.remove(QString());
    return names.size() == 1 ? *names.cbegin() : QString();
}

/// Empty unless the problem is that the renewals of several locks have stopped at a known time.
QString stoppedHolderSentence(const Problem& problem, const CardContext& context)
{
    const auto isDatedStop
        = [&context](const SharedLock& lock) { return holdFactsOf(*lock, context.now).hasStoppedWithOthers(); };
    const bool hasStopped = problem.rule == Rule::HolderGone || problem.rule == Rule::RenewalsStopped;
    if (!hasStopped || !context.report || !problem.isAboutCurrentHolds() || problem.remembered
        || problem.verdict.isPresumed || problem.locks.size() < 2)
        return {};
    const auto dated = std::ranges::find_if(problem.locks, isDatedStop);
    if (dated == problem.locks.end())
        return {};

    const EvidenceMoment now { context.report->takenAt, context.report->takenAtMs };
    const QString time = wallSecondText(now.wallOf(evidenceIn(**dated).commonStopAt));
    const QString name = context.disclosure == Disclosure::Nothing ? QString() : stoppedHolderName(problem);
    QString sentence = ProblemCellText::tr("Renewals stopped at %2 for %1.").arg(problemSubject(problem), time);
    if (!name.isEmpty()) {
        sentence = (problem.rule == Rule::HolderGone
                ? ProblemCellText::tr("%1 stopped renewing %2 at %3, and has disconnected.")
                : ProblemCellText::tr("%1 stopped renewing %2 at %3."))
                       .arg(name, problemSubject(problem), time);
    }
    const bool hasWaiters = problem.isContended && problem.verdict.evidenceAge <= threshold::freshWaiters;
    return hasWaiters ? ProblemCellText::tr("%1 Other clients want these locks.").arg(sentence) : sentence;
}

/// Empty unless clients wait for locks whose TTLs all show the same stop.
QString inferredStopSentence(const Problem& problem, const CardContext& context)
{
    const SteadyTime stop = problem.verdict.inferredStopAt;
    if (problem.kind != ProblemKind::Blocking || !problem.verdict.hasInferredStop() || !context.report
        || !problem.isAboutCurrentHolds() || problem.remembered || problem.verdict.isPresumed || problem.locks.empty())
        return {};
    const auto hasStoppedThen = [&](const SharedLock& lock) {
        const HoldFacts facts = holdFactsOf(*lock, context.now);
        return facts.hasInferredStop() && std::chrono::abs(facts.inferredStopAt - stop) <= facts.usualRenewalPeriod;
    };
    if (!std::ranges::all_of(problem.locks, hasStoppedThen))
        return {};

    const EvidenceMoment now { context.report->takenAt, context.report->takenAtMs };
    return ProblemCellText::tr("By the TTL, renewals stopped at about %2 for %1. Other clients are probably waiting.")
        .arg(problemSubject(problem), wallSecondText(now.wallOf(stop)));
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

QString sentenceOfProblemItself(const Problem& problem, const CardContext& context)
{
    constexpr int longestKey = 120;
    if (QString sentence = stoppedHolderSentence(problem, context); !sentence.isEmpty())
        return sentence;
    if (QString sentence = inferredStopSentence(problem, context); !sentence.isEmpty())
        return sentence;

    const ProblemReport* report = context.report;
    const bool isProvenCycle
        = problem.kind == ProblemKind::Deadlock && problem.isCurrent() && !problem.verdict.isPresumed;
    if (isProvenCycle && problem.keys.size() == 2) {
        const auto [first, second] = std::minmax(problem.keys.at(0), problem.keys.at(1));
        return ProblemCellText::tr("The holders of %1 and %2 wait for each other.")
            .arg(displayText(first, longestKey), displayText(second, longestKey));
    }

    const QString subject = problemSubject(problem);
    if (!problem.isAboutCurrentHolds() || problem.verdict.holdsData || problem.locks.empty())
        return ProblemCellText::tr("%1 – %2.", "locks and their problem")
            .arg(subject, datedProblemPhrase(problem, report));
    const QString sentence = problem.keys.size() == 1 ? ProblemCellText::tr("%1 looks stuck: %2.")
                                                      : ProblemCellText::tr("%1 look stuck: %2.");
    return sentence.arg(subject, datedProblemPhrase(problem, report));
}

} // namespace

QString problemSentence(const Problem& problem, const CardContext& context)
{
    const bool isStuck = problem.isAboutCurrentHolds() && problem.kind != ProblemKind::Deadlock;
    return withClosedConnections(sentenceOfProblemItself(problem, context),
        isStuck ? closedConnectionsOf(problem.locks, context.now, context.report) : ClosedConnections(),
        context.disclosure != Disclosure::Nothing);
}

QString leadSentence(const GroupSummary& lead, const ProblemReport& report)
{
    const LeadText text = leadText(lead, report);
    return ProblemCellText::tr("%1 – %2", "a lock and sentences about it").arg(text.subject, text.facts);
}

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

    cells.sentence = row.problem ? problemSentence(*row.problem, context)
                                 : withClosedConnections(leadSentence(*row.lead, *context.report),
                                     row.lead->lead.closed, context.disclosure != Disclosure::Nothing);
    const bool isShortLease = row.problem && row.problem->kind == ProblemKind::LeaseTooShort;
    cells.offersDiagnose
        = canTrace && card.next.action == StepAction::Diagnose && !isShortLease && !isEndedProblemRow(row);
    cells.explanation = problemRowExplanation(cells, card);
    return cells;
}

ProblemCells outdatedProblemCells(const ProblemCells& last, qint64 goneAtMs)
{
    ProblemCells cells { .verdict = ProblemCellText::tr("Ended"), .subject = last.subject, .count = last.count };
    if (!cells.subject.isEmpty())
        cells.sentence = ProblemCellText::tr("The finding about %1 applied until %2.")
                             .arg(cells.subject, wallSecondText(goneAtMs));
    cells.explanation = joinedProblemCells({ cells.verdict, cells.subject, cells.count }, u"\n");
    return cells;
}

} // namespace lockscope
