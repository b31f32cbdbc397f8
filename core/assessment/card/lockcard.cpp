// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/card/lockcard.h"

#include "assessment/advice/applicationdata.h"
#include "assessment/advice/faultyholds.h"
#include "assessment/advice/repeatedstep.h"
#include "assessment/assessmenttext.h"
#include "assessment/card/cardevidence.h"
#include "assessment/card/cardrow.h"
#include "assessment/card/cardsentences.h"
#include "assessment/card/cardwords.h"
#include "assessment/card/groupsubject.h"
#include "assessment/card/lockverdict.h"
#include "assessment/closedhosts.h"
#include "assessment/problemtext.h"
#include "assessment/results/leadtext.h"
#include "assessment/results/sameproblem.h"
#include "assessment/results/urgency.h"
#include "assessment/thresholds.h"
#include "base/lookup.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "errors/errortext.h"
#include "families/separatelocks.h"

#include <QSet>

#include <algorithm>

namespace lockscope {

namespace {

/// A reader must be able to copy a key, so only one that would fill the screen is shortened.
constexpr int widestCardKey = 1000;

std::vector<JudgedHold> judgedHolds(std::span<const SharedLock> locks, SteadyTime now)
{
    std::vector<JudgedHold> holds;
    holds.reserve(locks.size());
    for (const SharedLock& lock : locks)
        holds.push_back({ &*lock, assess(*lock, now) });
    return holds;
}

void setCardSubject(LockCard& card, const QList<QByteArray>& keys, qint64 count, bool isCountExact)
{
    if (keys.isEmpty()) {
        card.subject = CardWords::tr("Server");
        return;
    }
    if (count == 1 && isCountExact) {
        card.subject = displayText(keys.first(), widestCardKey);
        return;
    }

    const QString locks = CardWords::tr("%n locks", nullptr, pluralCount(count));
    card.count = isCountExact ? locks : QString(QStringLiteral("\u2265 ") + locks);
    const QByteArray pattern = groupPatternOf(keys.first());
    const auto isOfGroup = [&pattern](const QByteArray& key) { return groupPatternOf(key) == pattern; };
    if (count == 2 && keys.size() == 2)
        card.subject = displayText(keys.first(), widestCardKey) + u", " + displayText(keys.last(), widestCardKey);
    else if (pattern != "*" && std::ranges::all_of(keys, isOfGroup))
        card.subject = displayText(pattern, widestCardKey);
    else
        card.subject = displayText(keys.first(), widestCardKey) + u", \u2026";
}

/// One key can store several locks.
void addFieldToSubject(LockCard& card, const LockRecord& lock)
{
    if (const QString field = separateLockName(lock); !field.isEmpty() && card.count.isEmpty())
        card.subject = QStringLiteral("%1 (%2)").arg(card.subject, field);
}

void addClosedConnections(LockCard& card, const ClosedConnections& closed, const CardContext& context)
{
    const QString text = closedConnectionsText(closed, context.disclosure != Disclosure::Nothing);
    if (text.isEmpty())
        return;
    card.evidence += sentenceEvidence(text, true);
    card.evidence.last().isNeededForStep = closed.isOfStop || closed.hostCount > 0;
}

/// `counted` has the waiters of all holds together.
void describeHolds(
    LockCard& card, std::span<const JudgedHold> holds, const HoldFacts& counted, const CardContext& context)
{
    const JudgedHold& first = holds.front();
    const bool isConfirmed = first.lock->state != LockState::Stale;
    card.fact(CardFact::Holder) = holderValue(holds, context);
    card.fact(CardFact::Waiters) = waitersValue(isConfirmed ? counted : HoldFacts());
    if (!first.verdict.holdsData && !first.verdict.isQueue)
        card.fact(CardFact::HeldFor) = heldForValue(holds, context);
    card.fact(CardFact::Ttl) = ttlValue(holds, context);
    if (holds.size() == 1)
        card.fact(CardFact::Token) = tokenValue(first, context);

    constexpr qsizetype mostWarnings = 4;
    for (size_t i = 0; i < holds.size() && card.warnings.size() < mostWarnings; ++i) {
        card.warnings += holdWarnings(holds[i], context);
        card.warnings.removeDuplicates();
    }

    // Evidence about one of several holds would read as a statement about all of them.
    card.evidence += holdEvidence(first, context);
    for (const size_t other : { holds.size() / 2, holds.size() - 1 }) {
        const QList<CardEvidence> shared = other == 0 ? card.evidence : holdEvidence(holds[other], context);
        card.evidence.removeIf([&shared](const CardEvidence& line) { return !shared.contains(line); });
    }

    std::vector<const LockRecord*> locks(holds.size());
    std::ranges::transform(holds, locks.begin(), &JudgedHold::lock);
    if (!context.isOwn)
        addClosedConnections(card, closedConnectionsOf(locks, context.now, context.report), context);

    if (const HoldEvidence& evidence = evidenceIn(*first.lock); evidence.isTraced()) {
        const auto ago = std::chrono::duration_cast<Milliseconds>(context.now - evidence.tracedUntil);
        card.tracedAgo = ago > threshold::currentEvidence ? ago : Milliseconds(0);
    }
}

/// Why a current hold has its problem, without any value of the facts. Empty if the facts say it.
QString holdReason(Rule rule, const Assessment& verdict, const TraceFinding* finding)
{
    if (verdict.holdsData)
        return dataCollisionPhrase();
    if (verdict.isQueue) {
        return CardWords::tr("the lock is free, but its queue has not moved for at least %1")
            .arg(evidenceAgeText(verdict.heldFor));
    }

    switch (rule) {
    case Rule::WaitCycle:
        return finding && finding->cycle.size() == 1 ? CardWords::tr("the holder is waiting for its own lock")
                                                     : CardWords::tr("the holders are waiting for each other");
    case Rule::LongerThanPeers:
        return CardWords::tr("held much longer than similar locks");
    case Rule::NoHandover:
        return CardWords::tr("the lock does not change hands");
    case Rule::HolderGone:
    case Rule::RenewalsStopped:
    case Rule::NoTtl:
        return {};
    default:
        return problemPhrase(verdict);
    }
}

void addCardSteps(LockCard& card, const Problem& problem, const CardContext& context)
{
    const bool showsCommands = context.disclosure != Disclosure::Nothing;
    for (const QList<NextStep> steps = nextSteps(problem, context.target, context.batchSize);
         const NextStep& step : steps) {
        card.furtherSteps.append(
            { step.text.chopped(step.warning.size()).trimmed(), step.action, showsCommands ? step.command : QString(),
                showsCommands ? step.warning : QString(), step.declaration, step.namesCause });

        if (step.action != StepAction::ForceRelease)
            continue;

        // Releasing one lock is enough to break a cycle.
        card.releaseCount = problem.kind == ProblemKind::Deadlock ? 1 : std::ssize(problem.locks);

        // The window shows no command, and therefore none of its warnings. This one also applies to its button.
        if (const QString age = repeatedStepWarning(problem.verdict); context.isForWindow && !age.isEmpty())
            card.furtherSteps.last().text += u' ' + age;
        if (!context.supplied.queueAdvice.isEmpty())
            card.furtherSteps.last().text += u' ' + context.supplied.queueAdvice;
    }
    if (!card.furtherSteps.isEmpty())
        card.next = card.furtherSteps.takeFirst();
}

/// The problem that these holds have by themselves. The first has one.
Problem problemOfHolds(std::span<const SharedLock> locks, const Assessment& verdict)
{
    Problem problem = Problem::of(verdict.rule, verdict.severity, verdict.certainty);
    problem.database = locks.front()->database;
    problem.locks.assign(locks.begin(), locks.end());
    for (const SharedLock& lock : locks)
        problem.keys += lock->key;

    problem.verdict = verdict;
    problem.waiters = verdict.waiters;
    problem.waiting = verdict.waiting;
    problem.isWaiterCountExact = verdict.isWaiterCountExact;
    problem.isContended = verdict.isContended;
    if (verdict.finding)
        problem.finding = *verdict.finding;
    return problem;
}

/// Empty if the lock's state allows a judgment of its holder.
QString stateAdvice(const LockRecord& lock, const Assessment& verdict)
{
    if (isPossible(lock) && !verdict.problem)
        return CardWords::tr("Check whether the application uses this key as a lock.");
    if (lock.state == LockState::Stale)
        return CardWords::tr("This is the last known state. Wait until the connection is restored.");
    if (lock.state == LockState::Minority)
        return CardWords::tr("Too few masters report this holder, so the lock is not held.");
    return verdict.holdsData && !verdict.problem ? dataCollisionFix() : QString();
}

CardStep stepWithoutProblem(const JudgedHold& hold, const CardContext& context)
{
    const LockRecord& lock = *hold.lock;
    const bool canTrace = !context.target.isTraceRefused && !evidenceIn(lock).isTraced();
    const bool isStuck = isProbablyStuck(lock);
    if (!canTrace && isStuck)
        return { CardWords::tr("Check whether the holder is still running before you force-release the lock.") };

    const bool isSettled = hold.verdict.liveness == Liveness::Alive && !hold.verdict.isContended && !isStuck;
    if (!canTrace || isSettled || context.target.hasDiagnosed(lock.key)) {
        // A diagnosis may have led to `show`, so its card needs a step even if Lockscope can find out no more.
        return { context.target.isShown
                ? CardWords::tr("If work is blocked, check whether the holder is running and making progress.")
                : QString() };
    }

    if (context.target.hasJustDiagnosed(lock.key, lock.firstSeen))
        return { CardWords::tr("If work is blocked, check whether the holder is running and making progress.") };

    CardStep step { CardWords::tr("Diagnose the lock to see whether its holder is active and who is waiting."),
        StepAction::Diagnose };
    if (context.disclosure != Disclosure::Nothing)
        step.command = SuggestedCommand("diagnose").key(lock.key).database(lock.database).text(context.target);
    return step;
}

/// One read cannot check the server for the causes of a wrong idle time, as a watch does.
void withholdReleaseOfUnprovenAge(LockCard& card, const JudgedHold& hold, const CardContext& context)
{
    const Assessment& verdict = hold.verdict;
    const bool restsOnAge = verdict.liveness != Liveness::Gone && verdict.problem != ProblemKind::Deadlock;
    const HoldEvidence& evidence = evidenceIn(*hold.lock);
    const bool wasJustWatched = evidence.heldSince != unknownTime && evidence.observedUntil != unknownTime
        && evidence.observedUntil < hold.lock->verifiedAt
        && context.now - evidence.observedUntil < threshold::recentProof;
    if (!context.isSingleRead || card.releaseCount == 0 || verdict.isAgeProven || !restsOnAge || wasJustWatched)
        return;

    card.next = stepWithoutProblem(hold, context);
    card.furtherSteps.clear();
    card.releaseCount = 0;
}

/// The reason of a lock whose problem is not its verdict: a remark, or a finding about earlier holds.
QString remarkOfHold(const Problem& problem)
{
    if (isLeaderWithStandbys(problem))
        return leaderText(-1);

    const QString cause = holdReason(problem.rule, problem.verdict, problem.verdict.finding);
    const QString title = problem.severity == TraceSeverity::Info ? urgencyText(Urgency::WorthChecking)
                                                                  : problemKindTitle(problem.kind);
    return cause.isEmpty() ? title : CardWords::tr("%1: %2").arg(title, cause);
}

bool isVerdictOfLock(const Assessment& verdict)
{
    return verdict.isWarning() && verdict.problem != ProblemKind::Misuse && verdict.problem != ProblemKind::Lost;
}

void addFindingsOfHold(LockCard& card, const JudgedHold& hold, const CardContext& context)
{
    if (context.disclosure == Disclosure::Nothing)
        return;

    qsizetype position = 0;
    for (const TraceFinding& finding : evidenceIn(*hold.lock).findings) {
        // The verdict has judged the findings about the current hold, but it names only one problem.
        const bool isFurtherProblem
            = finding.kind <= TraceFinding::Kind::MissedWakeup && finding.severity != TraceSeverity::Info;
        const bool isDecisive = &finding == hold.verdict.finding || (context.isShort && isFurtherProblem);
        card.evidence.insert(position++, sentenceEvidence(findingText(finding, context.now), isDecisive));
    }
}

/// With the other key in the verdict, the facts describe the whole of a cycle of two locks.
void shortenDeadlock(LockCard& card, const JudgedHold& hold, SteadyTime now)
{
    const std::optional<QByteArray> partner = deadlockPartnerOf(hold.verdict, hold.lock->key);
    if (!partner || *partner == hold.lock->key)
        return;

    card.verdict = CardWords::tr("%1 with %2").arg(card.verdict, displayText(*partner, widestCardKey));
    card.reason.clear();
    if (hold.verdict.finding->cycle.size() == 2)
        card.evidence.removeOne(sentenceEvidence(findingText(*hold.verdict.finding, now), true));

    // The step of a cycle that is only probable says how to confirm it.
    const bool hasRelease = card.next.action == StepAction::ForceRelease && !card.next.command.isEmpty();
    if (hasRelease && hold.verdict.certainty == TraceCertainty::Observed)
        card.next.text = CardWords::tr("Restart one client, or run:");
}

/// One client can wait for several of the locks, so the largest count is a lower bound.
HoldFacts waitersOfSelection(std::span<const JudgedHold> holds)
{
    const auto rank = [](const JudgedHold& hold) { return std::pair(hold.verdict.isContended, hold.verdict.waiters); };
    HoldFacts counted = std::ranges::max_element(holds, {}, rank)->verdict;

    const auto mayHaveWaiters = [](const JudgedHold& hold) { return hold.verdict.waiters != 0; };
    const auto open = std::ranges::count_if(holds, mayHaveWaiters);
    if (counted.waiters == 0 && open > 0)
        return {};
    counted.isWaiterCountExact = counted.isWaiterCountExact && open <= 1;
    return counted;
}

void setProblemVerdict(LockCard& card, const Problem& problem)
{
    const Urgency urgency = urgencyOf(problem);
    if (urgency == Urgency::WorthChecking) {
        card.verdict = urgencyText(urgency);
        card.tone = CardTone::Muted;
    } else if (problem.hasEnded()) {
        card.verdict
            = isEarlyStop(problem.rule, problem.verdict) ? problemTitle(problem) : problemKindTitle(problem.kind);
        card.tone = CardTone::Muted;
    } else {
        card.verdict = problemTitle(problem);
        card.tone = urgency == Urgency::Blocking ? CardTone::Critical : CardTone::Warning;
    }
}

/// The threads and connections of one process have different names, and must not count as several holders.
void nameOneProcess(CardValue& holder, const LockRecord& first, Disclosure disclosure)
{
    const QString name = disclosure == Disclosure::Nothing ? CardWords::tr("hidden") : cardHolderName(first);
    holder.text = name.isEmpty() ? CardWords::tr("one unknown process") : CardWords::tr("one process: %1").arg(name);
    holder.certainty = name.isEmpty() ? ValueCertainty::Unknown : ValueCertainty::Exact;
}

HoldFacts waitersOfProblem(const Problem& problem, const JudgedHold& first)
{
    // Memory does not count the waiters of a problem again.
    if (problem.remembered)
        return first.verdict;

    HoldFacts counted = problem.verdict;
    counted.waiters = problem.waiters;
    counted.waiting = problem.waiting;
    counted.isWaiterCountExact = problem.isWaiterCountExact;
    counted.isContended = problem.isContended;
    return counted;
}

/// The current problem that has exactly these locks, or null. It has counted each of their waiters once.
const Problem* problemOfSelection(std::span<const SharedLock> locks, const ProblemReport* report)
{
    if (!report)
        return nullptr;

    QSet<LockId> selected;
    for (const SharedLock& lock : locks)
        selected += lock->id;

    const auto isSelected
        = [&selected](const SharedLock& lock) { return lock->id.isValid() && selected.contains(lock->id); };
    return findWhere(report->problems, [&](const Problem& problem) {
        return problem.isAboutCurrentHolds() && !problem.remembered && problem.locks.size() == locks.size()
            && std::ranges::all_of(problem.locks, isSelected);
    });
}

} // namespace

QString LockCard::title() const { return count.isEmpty() ? subject : CardWords::tr("%1: %2").arg(count, subject); }

LockCard lockCard(const SharedLock& lock, const CardContext& context)
{
    const JudgedHold hold { &*lock, assess(*lock, context.now) };
    const Assessment& verdict = hold.verdict;
    const LockVerdict word = lockVerdictOf(*lock);

    LockCard card { .verdict = capitalized(word.word), .tone = word.tone };
    setCardSubject(card, { lock->key }, 1, true);
    addFieldToSubject(card, *lock);
    describeHolds(card, { &hold, 1 }, verdict, context);
    addFindingsOfHold(card, hold, context);
    card.evidence += context.supplied.evidence;

    if (context.isOwn && word.tone != CardTone::Muted && lock->state != LockState::Minority) {
        card.verdict = CardWords::tr("Yours");
        card.tone = CardTone::Plain;
    } else if (const QString advice = stateAdvice(*lock, verdict); !advice.isEmpty()) {
        card.reason = isPossible(*lock) ? doubtText(*lock) : QString();
        card.next = { advice };
    } else if (verdict.problem) {
        const Problem problem = problemOfHolds({ &lock, 1 }, verdict);
        card.reason
            = isVerdictOfLock(verdict) ? holdReason(verdict.rule, verdict, verdict.finding) : remarkOfHold(problem);
        card.shownHold = shownHoldOf(problem);
        addCardSteps(card, problem, context);
        withholdReleaseOfUnprovenAge(card, hold, context);

        // The list learns of a problem that has arisen just because time has passed only at its next review.
        if (isVerdictOfLock(verdict) && word.tone != CardTone::Muted) {
            setProblemVerdict(card, problem);
            if (context.isShort)
                shortenDeadlock(card, hold, context.now);
        }
    } else {
        card.next = stepWithoutProblem(hold, context);
    }

    // A diagnosis would only point to this value again.
    if (context.target.isShown && card.next.action == StepAction::Diagnose && mayHoldApplicationData(*lock))
        card.next = { CardWords::tr("Check whether the application uses this key as a lock.") };
    return card;
}

LockCard selectionCard(std::span<const SharedLock> locks, const CardContext& context)
{
    if (locks.size() == 1)
        return lockCard(locks.front(), context);

    // The worst verdict stands for the selection, and its locks come first.
    std::vector<LockVerdict> words;
    QList<QByteArray> keys;
    for (const SharedLock& lock : locks) {
        words.push_back(lockVerdictOf(*lock));
        keys += lock->key;
    }
    const LockVerdict worst = *std::ranges::max_element(words, {}, [](const LockVerdict& one) { return one.tone; });
    std::vector<SharedLock> ordered;
    std::vector<SharedLock> others;
    for (size_t i = 0; i < locks.size(); ++i)
        (words[i].word == worst.word ? ordered : others).push_back(locks[i]);
    const qsizetype worstCount = std::ssize(ordered);
    ordered.insert(ordered.end(), others.begin(), others.end());

    LockCard card { .verdict = capitalized(worst.word), .tone = worst.tone };
    setCardSubject(card, keys, keys.size(), true);
    const std::vector<JudgedHold> holds = judgedHolds(ordered, context.now);
    const Problem* problem = problemOfSelection(locks, context.report);
    describeHolds(
        card, holds, problem ? waitersOfProblem(*problem, holds.front()) : waitersOfSelection(holds), context);

    const Assessment& verdict = holds.front().verdict;
    const auto isAlike = [&](const JudgedHold& hold) {
        return hold.verdict.problem == verdict.problem && hold.verdict.liveness == verdict.liveness
            && hold.verdict.isPresumed == verdict.isPresumed && hold.lock->database == ordered.front()->database;
    };
    if (!others.empty()) {
        card.reason = CardWords::tr("this verdict applies to %1 of the locks").arg(worstCount);
    } else if (isVerdictOfLock(verdict) && worst.tone != CardTone::Muted && std::ranges::all_of(holds, isAlike)) {
        card.reason = holdReason(verdict.rule, verdict, verdict.finding);
        addCardSteps(card, problemOfHolds(ordered, verdict), context);
    }
    return card;
}

LockCard problemCard(const Problem& problem, const CardContext& context)
{
    LockCard card;
    setProblemVerdict(card, problem);
    if (context.isForWindow)
        card.subject = recurringGroupText(problem.kind, problem.keys);
    if (card.subject.isEmpty()) {
        setCardSubject(
            card, problem.keys, std::max<qint64>(problem.keys.size(), problem.keyCount), problem.isKeyCountExact);
    }
    if (problem.locks.size() == 1)
        addFieldToSubject(card, *problem.locks.front());

    const bool hasHolds = problem.isAboutCurrentHolds() && !problem.locks.empty();
    if (hasHolds) {
        const std::vector<JudgedHold> holds = judgedHolds(problem.locks, context.now);
        describeHolds(card, holds, waitersOfProblem(problem, holds.front()), context);
    }

    // The reason tells of the hold that has ended, and the facts of the one that has the key now.
    const bool isHeldAgain = problem.hasEnded() && problem.resolution == Resolution::HoldEnded && !problem.remembered
        && isKindOfStuckHolds(problem.kind) && problem.keys.size() == 1 && context.supplied.hold;
    if (isHeldAgain) {
        const std::vector<JudgedHold> holds = judgedHolds({ &context.supplied.hold, 1 }, context.now);
        describeHolds(card, holds, holds.front().verdict, context);
    }

    const bool restsOnHolds = hasHolds && !problem.remembered;
    const TraceFinding* finding = problem.finding ? &*problem.finding : nullptr;
    Assessment verdict = problem.verdict;
    verdict.rule = problem.rule;
    card.reason = restsOnHolds ? holdReason(problem.rule, verdict, finding) : problemPhraseOf(problem);
    if (hasHolds && problem.isOneProcess)
        nameOneProcess(card.fact(CardFact::Holder), *problem.locks.front(), context.disclosure);

    const bool mayNameClients = finding || !problem.possibleCycle.isEmpty();
    const QString evidence = decidingEvidence(problem, context.now);
    if (!evidence.isEmpty() && !(mayNameClients && context.disclosure == Disclosure::Nothing))
        card.evidence.prepend(sentenceEvidence(evidence, true));
    if (context.isForWindow && problem.values.awaitsHold)
        card.evidence += sentenceEvidence(awaitedHoldText(problem), true);
    card.evidence += context.supplied.evidence;

    addCardSteps(card, problem, context);
    if (isHeldAgain && problem.ending != HoldEnd::Expired)
        card.next = { CardWords::tr("That hold has ended, and the lock is held again. If clients are kept out too "
                                    "often, check why the work takes so long.") };
    card.row = problemRowOf(problem, card, context);
    card.shownHold = shownHoldOf(problem);
    return card;
}

LockCard leadCard(const GroupSummary& lead, const SharedLock& hold, const CardContext& context)
{
    const LeadText text = leadText(lead, *context.report, context.target);
    const QString verdict = context.isForWindow ? urgencyText(Urgency::WorthChecking) : CardWords::tr("Unverified");
    LockCard card { .verdict = verdict, .tone = CardTone::Muted, .subject = text.subject };

    // An earlier diagnosis may have seen another hold.
    const QString phrase = lead.lead.diagnosedMs == 0 ? openHoldPhrase(lead.lead) : QString();
    if (hold && !phrase.isEmpty() && lead.lead.count <= 1) {
        const JudgedHold judged { &*hold, assess(*hold, context.now) };
        const bool hasHolder = !judged.verdict.holdsData && !judged.verdict.isQueue;
        card.reason = hasHolder ? phrase : holdReason(judged.verdict.rule, judged.verdict, nullptr);
        describeHolds(card, { &judged, 1 }, judged.verdict, context);
        if (hold->extras->job.isEmpty() && !lead.lead.name.isEmpty())
            card.evidence.prepend({ CardWords::tr("Job"), lead.lead.name, true });
    } else {
        card.reason = text.facts;
        addClosedConnections(card, lead.lead.closed, context);
    }
    card.evidence += context.supplied.evidence;
    card.evidence.append({ CardWords::tr("However"), text.innocent });

    card.next = { text.decision, text.needsDiagnosis ? StepAction::Diagnose : StepAction::None,
        context.disclosure == Disclosure::Nothing ? QString() : text.command };
    card.row = leadRowOf(lead.lead, card);
    card.shownHold = shownHoldOf(lead);
    return card;
}

ShownHold shownHoldOf(const Problem& problem)
{
    if (problem.isAboutCurrentHolds())
        return ShownHold::Current;
    // The trace has not seen what only memory knows, and no hold explains a failing command.
    if (problem.remembered || problem.kind == ProblemKind::Failing)
        return ShownHold::None;
    const ShownHold faulty = faultyHoldOf(problem);
    return faulty == ShownHold::None ? ShownHold::Odd : faulty;
}

ShownHold shownHoldOf(const GroupSummary& lead)
{
    if (lead.result != GroupResult::Unverified || lead.lead.stoppedGroups > 0 || lead.lead.diagnosedMs != 0)
        return ShownHold::None;
    if (lead.lead.cause == LeadCause::Expiries)
        return ShownHold::Expired;
    const bool isAboutHolds = isAboutOpenHolds(lead.lead.cause) || lead.lead.cause == LeadCause::JobMissing;
    return isAboutHolds ? ShownHold::Current : ShownHold::Odd;
}

LockCard keyCard(qint32 database, const QByteArray& key, const CardContext& context)
{
    const std::optional<bool> exists = context.supplied.exists;
    LockCard card { .verdict = CardWords::tr("Unknown"), .tone = CardTone::Muted };
    card.subject = tracedKeyText(database, key);
    if (exists)
        card.verdict = *exists ? CardWords::tr("Not recognized as a lock") : CardWords::tr("Free");
    if (exists.value_or(true))
        card.fact(CardFact::Ttl) = suppliedTtlValue(context.supplied);
    if (context.target.isShown && exists.value_or(false))
        card.next = { CardWords::tr("Check whether the application uses this key as a lock.") };
    card.evidence += context.supplied.evidence;
    return card;
}

} // namespace lockscope
