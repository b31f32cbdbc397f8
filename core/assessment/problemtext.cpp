// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/problemtext.h"

#include "assessment/assessmenttext.h"
#include "assessment/closedhosts.h"
#include "assessment/pooledkeys.h"
#include "assessment/results/rememberedproblems.h"
#include "assessment/rules/periodrules.h"
#include "base/durationtext.h"
#include "base/measuredtext.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "errors/errortext.h"
#include "families/lockrole.h"
#include "families/publictoken.h"
#include "families/separatelocks.h"
#include "locks/jobstate.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

struct ProblemText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Assessment)
};

/// A reader must be able to copy a key, so only one that would fill the screen is shortened.
constexpr int widestProblemKey = 1000;
constexpr qsizetype mostSubjectKeys = 2;

/// The time belongs to the lock group, so the expiry may be that of a key which the problem does not name.
QString withLatestExpiryText(const QString& phrase, const Problem& problem)
{
    const QByteArray key = problem.keys.value(0);
    const bool isAloneInGroup = key.isEmpty() || groupPatternOf(key) == key;
    const QString text = isAloneInGroup ? ProblemText::tr("%1; latest expiry at %2")
                                        : ProblemText::tr("%1; latest expiry in its lock group at %2");
    return text.arg(phrase, wallSecondText(problem.values.lastSeenMs));
}

/// Empty unless the problem has values that its rule's phrase would omit.
QString phraseOfValues(const Problem& problem)
{
    const PeriodValues& values = problem.values;
    const bool isPast = problem.hasEnded() || problem.verdict.evidenceAge.count() > 0;
    if (values.errorCode == "WRONGTYPE") {
        return isPast ? ProblemText::tr("lock scripts kept failing, because the key held another type of value")
                      : ProblemText::tr("lock scripts keep failing, because the key holds another type of value");
    }
    if (problem.rule == Rule::CommandErrors) {
        const QString text = isPast ? ProblemText::tr("commands kept failing with %1")
            : problem.keys.isEmpty()
            ? ProblemText::tr("commands keep failing with %1")
            : ProblemText::tr("no release of these locks was seen, and commands keep failing with %1");
        return text.arg(QString::fromLatin1(values.errorCode));
    }
    if (problem.rule == Rule::RefusingKey && problem.verdict.holdsData)
        return dataCollisionPhrase();
    if (problem.kind == ProblemKind::LeaseTooShort && values.holdFault == HoldFault::WrongToken) {
        return isPast ? ProblemText::tr("the lock expired after a release with a wrong token")
                      : ProblemText::tr("the lock expires after a release with a wrong token");
    }
    if (values.longestHoldMs > 0) {
        return isPast ? ProblemText::tr("clients waited far longer than the lock was held")
                      : ProblemText::tr("clients wait far longer than the lock is held");
    }
    if (values.isSemaphoreMissing) {
        return isPast ? ProblemText::tr("clients waited for a semaphore that had no permits")
                      : ProblemText::tr("clients wait for a semaphore that has no permits");
    }
    return {};
}

QString phraseOfProblem(const Problem& problem)
{
    if (problem.remembered)
        return rememberedPhrase(problem);
    if (rules::isExpiredPredecessor(problem)) {
        return ProblemText::tr("an earlier hold expired at %1 instead of being released")
            .arg(wallSecondText(problem.endedAtMs));
    }
    if (problem.rule == Rule::DroppedByServer)
        return lossText(problem.values.loss);

    Assessment verdict = problem.verdict;
    verdict.problem = problem.kind;
    verdict.rule = problem.rule;
    verdict.waiters = problem.waiters;
    verdict.waiting = problem.waiting;
    verdict.isWaiterCountExact = problem.isWaiterCountExact;
    verdict.isContended = problem.isContended;
    verdict.finding = problem.finding ? &*problem.finding : nullptr;

    const QString ofValues = phraseOfValues(problem);
    if (problem.hasEnded()) {
        verdict.evidenceAge = verdict.findingAge = Milliseconds(0);
        return ProblemText::tr("%1; %2", "a problem and its end")
            .arg(ofValues.isEmpty() ? problemPhrase(verdict, Tense::Past) : ofValues, resolvedPhrase(problem));
    }
    if (!ofValues.isEmpty())
        return verdict.evidenceAge.count() > 0 ? withEvidenceAge(ofValues, verdict) : ofValues;
    if (problem.values.lastSeenMs == 0)
        return problemPhrase(verdict);

    // The expiries continue, so the age of the trace is not that of the problem.
    if (problem.kind == ProblemKind::LeaseTooShort)
        verdict.findingAge = Milliseconds(0);
    return withLatestExpiryText(problemPhrase(verdict), problem);
}

/// A working holder does not touch a lock without a TTL, so only a missing job shows that its work is over.
bool mayWorkWithoutTtl(const Problem& problem)
{
    const auto isJobMissing = [](const SharedLock& lock) { return jobStateOf(*lock) == JobState::Missing; };
    return problem.rule == Rule::NoTtl && problem.isAboutCurrentHolds() && !problem.remembered
        && !problem.verdict.holdsData && !problem.verdict.isQueue && std::ranges::none_of(problem.locks, isJobMissing);
}

/// The value for a sentence that says "at least", where "less than 1 s" would contradict it.
QString longestWaitText(const PeriodValues& values)
{
    const Milliseconds wait(values.longestWaitMs);
    return wait < std::chrono::seconds(1) ? durationText(wait) : wholeSecondsText(wait);
}

QString freeLockEvidence(const PeriodValues& values)
{
    if (values.longestHoldMs > 0)
        return ProblemText::tr("A client waited for at least %1, but no hold lasted longer than %2.")
            .arg(longestWaitText(values), measuredLengthText(values.longestHoldMs));
    if (values.isSemaphoreMissing)
        return ProblemText::tr(
            "The channel of this semaphore has waiters, but its key does not exist in this database.");
    return ProblemText::tr("The lock has been free for at least %1, but its channel or queue still has waiters.")
        .arg(longestWaitText(values));
}

QString longWaitsEvidence(const Problem& problem)
{
    const PeriodValues& values = problem.values;
    if (problem.waiting <= 0 || problem.keys.size() > 1)
        return ProblemText::tr("Longest wait: at least %1.").arg(longestWaitText(values));
    return ProblemText::tr("Waiting clients: %1. Acquisitions during the trace: %2. Longest wait: at least %3.")
        .arg(waiterCountNumber(problem.waiting, problem.isWaiterCountExact), QString::number(values.count),
            longestWaitText(values));
}

QString refusingKeyEvidence(const Problem& problem)
{
    const PeriodValues& values = problem.values;
    QString text = (values.count > 0
            ? ProblemText::tr("Clients keep trying, but no release was seen for at least %1.")
            : ProblemText::tr("Clients keep trying, but no release was seen for at least %1, and the key has no TTL."))
                       .arg(longestWaitText(values));
    if (!problem.verdict.isAgeProven && problem.verdict.heldFor.count() > 0) {
        text += u' '
            + ProblemText::tr("Its value is probably at least %1 old (unproven).")
                  .arg(evidenceAgeText(problem.verdict.heldFor));
    }
    return text;
}

/// The evidence of a problem that is not about a current hold; empty for other problems.
QString periodEvidence(const Problem& problem)
{
    const PeriodValues& values = problem.values;
    if (problem.remembered && problem.rule != Rule::DroppedByServer)
        return {};
    switch (problem.rule) {
    case Rule::RepeatedExpiry:
        return expiryStreakText(values.streak, values.family);
    case Rule::DroppedByServer:
        return lostLockText(values.loss);
    case Rule::WritesRefused:
        return values.trouble ? capitalized(errorMessage(*values.trouble)) : QString();
    case Rule::CommandErrors:
        if (values.errorCode == "WRONGTYPE")
            return ProblemText::tr("Scripts that failed with WRONGTYPE during the trace: %1.").arg(values.count);
        return ProblemText::tr("The server has sent %1 %2 errors during the observation. It does not report which "
                               "commands or clients received them.")
            .arg(QString::number(values.count), QString::fromLatin1(values.errorCode));
    case Rule::InvalidTtl:
        return ProblemText::tr("Rejected acquisitions during the trace: %1.").arg(values.count);
    case Rule::RepeatedRun:
        return ProblemText::tr("Within %1, %2 hosts acquired and released the lock one after another, without waiting.")
            .arg(durationText(Milliseconds(values.burstMs)), QString::number(values.count));
    case Rule::LeaderExpired:
        return (values.count > 0 ? ProblemText::tr("The lock was acquired again after %1.")
                                 : ProblemText::tr("No client was seen to acquire the lock for %1."))
            .arg(longestWaitText(values));
    case Rule::NeverReleased:
        if (problem.finding)
            return {};
        if (values.longestWaitMs == 0)
            return ProblemText::tr("During the trace, %1 holds expired and none was released.").arg(values.count);
        return ProblemText::tr("During the trace, %1 holds expired and none was released. Longest wait: at least %2.")
            .arg(QString::number(values.count), longestWaitText(values));
    case Rule::WaitersOnFreeLock:
        return freeLockEvidence(values);
    case Rule::NoFreePermit:
        return ProblemText::tr("Waiting clients: %1. No permit has been taken or returned for at least %2.")
            .arg(waiterCountNumber(problem.waiting, problem.isWaiterCountExact), longestWaitText(values));
    case Rule::RefusingKey:
        return refusingKeyEvidence(problem);
    case Rule::Saturated:
        return ProblemText::tr(
            "The lock was held for at least %1% of the trace. Acquisitions: %2. Refused attempts: %3.")
            .arg(QString::number(values.heldPercent), QString::number(values.count), QString::number(values.refusals));
    case Rule::LongWaits:
        return longWaitsEvidence(problem);
    default:
        break;
    }
    if (problem.possibleCycle.isEmpty())
        return {};
    return ProblemText::tr("This may be a deadlock, or the work of unrelated threads. %1")
        .arg(waitCycleText(problem.possibleCycle));
}

} // namespace

QString problemSubject(const Problem& problem)
{
    const QList<QByteArray>& keys = problem.keys;
    if (keys.isEmpty())
        return ProblemText::tr("Server");
    if (const QString field = problem.locks.size() == 1 ? separateLockName(*problem.locks.front()) : QString();
        !field.isEmpty() && keys.size() == 1)
        return QStringLiteral("%1 (%2)").arg(displayText(keys.first(), widestProblemKey), field);
    const int count = pluralCount(std::max<qint64>(keys.size(), problem.keyCount));
    if (count <= mostSubjectKeys && problem.isKeyCountExact) {
        QStringList names;
        for (const QByteArray& key : keys)
            names += displayText(key, widestProblemKey);
        return names.join(QStringLiteral(", "));
    }
    const QByteArray pool = problem.kind == ProblemKind::LeaseTooShort ? poolOfExpiries(keys) : QByteArray();
    const QByteArray pattern = pool.isEmpty() ? groupPatternOf(keys.first()) : pool;
    const bool isOneGroup = groupPatternOf(keys.last()) == pattern && groupPatternOf(keys[keys.size() / 2]) == pattern;
    const QString subject = isOneGroup || !pool.isEmpty()
        ? ProblemText::tr("%n locks like %1", nullptr, count).arg(displayText(pattern, widestProblemKey))
        : ProblemText::tr("%n locks, including %1", nullptr, count).arg(displayText(keys.first(), widestProblemKey));
    return problem.isKeyCountExact ? subject : ProblemText::tr("at least %1", "a number of locks").arg(subject);
}

QString problemSummary(const Problem& problem)
{
    if (problem.kind == ProblemKind::Deadlock && problem.finding && problem.finding->clients.size() == 2
        && !problem.hasEnded()) {
        return withEvidenceAge(
            ProblemText::tr("%1 and %2 wait for each other")
                .arg(clientNameText(problem.finding->clients[0]), clientNameText(problem.finding->clients[1])),
            problem.verdict);
    }
    return phraseOfProblem(problem);
}

QString problemPhraseOf(const Problem& problem)
{
    const QString phrase = phraseOfProblem(problem);
    return mayWorkWithoutTtl(problem) ? ProblemText::tr("%1; the holder may still be working").arg(phrase) : phrase;
}

QString problemHolderText(const Problem& problem, SteadyTime now)
{
    const LockRecord* lock = problem.representative();
    if (!lock)
        return {};
    const QString name = holderName(*lock);
    if (!problem.isAboutCurrentHolds())
        return problem.hasEnded() && problem.keys.size() == 1 ? name : QString();
    if (evidenceIn(*lock).isExhaustedCounter)
        return ProblemText::tr("The key counts the free permits of a semaphore, and names no holders.");
    const QString liveness = livenessText(*lock, problem.verdict, now);
    if (problem.verdict.holdsData || problem.verdict.isQueue)
        return liveness;
    if (problem.isOneProcess) {
        return name.isEmpty() ? ProblemText::tr("One process, identified only by its tokens. %1").arg(liveness)
                              : ProblemText::tr("One process (%1). %2").arg(name, liveness);
    }
    if (!name.isEmpty())
        return ProblemText::tr("%1. %2").arg(name, liveness);
    const QString token = PublicToken(*lock).shownFingerprint();
    if (token.isEmpty())
        return ProblemText::tr("Not identified. %1").arg(liveness);
    return ProblemText::tr("Token %1 belongs to an unknown client. %2").arg(token, liveness);
}

QString decidingEvidence(const Problem& problem, SteadyTime now)
{
    if (!problem.finding)
        return withTraceAge(
            periodEvidence(problem), problem.locks.empty() ? problem.verdict.evidenceAge : Milliseconds(0));

    const bool isBrokenDeadlock = problem.hasEnded() && !problem.finding->cycle.isEmpty();
    return isBrokenDeadlock ? waitCycleText(problem.finding->cycle, Tense::Past) : findingText(*problem.finding, now);
}

QStringList problemEvidence(const Problem& problem, SteadyTime now)
{
    QStringList texts;
    if (const QString text = decidingEvidence(problem, now); !text.isEmpty())
        texts += text;
    if (problem.locks.empty() || problem.hasEnded() || (problem.finding && problem.kind != ProblemKind::Deadlock))
        return texts;
    const LockRecord& lock = *problem.locks.front();
    const qsizetype findings = lock.extras->evidence ? lock.extras->evidence->findings.size() : 0;
    // Each finding is a problem of its own.
    texts += evidenceTexts(lock, problem.verdict, now).mid(findings);
    if (const QString closed = closedConnectionsText(closedConnectionsOf(problem.locks, now)); !closed.isEmpty())
        texts += closed;
    return texts;
}

} // namespace lockscope
