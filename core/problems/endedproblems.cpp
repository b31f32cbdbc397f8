// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/endedproblems.h"

#include "assessment/commoncause.h"
#include "assessment/holdidentity.h"
#include "assessment/problemage.h"
#include "assessment/rules/rules.h"
#include "assessment/thresholds.h"
#include "families/libraryhabits.h"
#include "families/lockrole.h"
#include "families/model/ownerhints.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

bool isHoldWarning(const Assessment& verdict)
{
    // A hold that has ended can no longer confirm an estimate of its age.
    if (verdict.rule == Rule::NoHandover && verdict.heldFor < threshold::blockingHold)
        return false;
    return verdict.isWarning() && !verdict.isPresumed && (!verdict.finding || verdict.rule == Rule::WaitCycle);
}

/// A thread waits for a hold that has no problem yet. If the hold then expires, its holder has failed or overrun.
bool isAwaitedMutex(const LockRecord& record, const Assessment& verdict)
{
    return !verdict.problem && verdict.waiting > 0 && !verdict.isPresumed && roleOf(record).role == LockRole::Mutex
        && !rules::isTakenOver(record);
}

/// Whether one process lost both holds in the same way, whatever their groups.
bool haveExpiredTogether(const Problem& one, const Problem& other)
{
    const auto isHold = [](const Problem& problem) {
        return problem.ending == HoldEnd::Expired && !problem.finding && !problem.locks.empty();
    };
    if (!isHold(one) || !isHold(other))
        return false;
    if (haveStoppedTogether(one.locks.front(), one.verdict, other.locks.front(), other.verdict))
        return true;
    const auto holderOf
        = [](const Problem& problem) { return evidenceIn(*problem.locks.front()).holders.value(0).client.address; };
    if (one.database != other.database
        || Milliseconds(std::abs(one.endedAtMs - other.endedAtMs)) > threshold::commonDeadline + threshold::slack)
        return false;
    if (!holderOf(one).isEmpty() && !holderOf(other).isEmpty())
        return holderOf(one) == holderOf(other);
    // The holder stopped before a trace could see it, so only the form of its tokens remains.
    const LockRecord& lock = one.locks.front();
    const LockRecord& otherLock = other.locks.front();
    return lock.family == otherLock.family && lock.token.size() == otherLock.token.size()
        && tokenOriginOf(lock) == tokenOriginOf(otherLock);
}

} // namespace

void EndedProblems::take(const LockDelta& delta)
{
    for (const LockEvent& event : delta.events) {
        if (const std::optional<HoldEnd> ending = keyHoldEndOf(event))
            noteEnding(event, *ending);
    }
    // More holds can end than one delta has room for.
    if (delta.eventsDropped > 0 && !delta.events.empty()) {
        const qint64 firstMs = delta.events.front().atMs;
        for (Ended& ended : m_ended)
            ended.problem.isKeyCountExact = ended.problem.isKeyCountExact && ended.problem.endedAtMs < firstMs;
    }
    for (const SharedLock& lock : delta.changed) {
        const LockPlace place(lock->database, lock->key);
        const bool isKnown = !m_suspects.isEmpty() && m_suspects.contains(place);
        if (!isKnown && (!mayHaveProblem(*lock) || m_suspects.size() >= mostHolds))
            continue;
        Suspect& suspect = m_suspects[place];
        suspect.latest = lock;
        if (const Assessment verdict = assess(*lock); isHoldWarning(verdict) || isAwaitedMutex(*lock, verdict))
            suspect.lastWithProblem = lock;
    }
}

void EndedProblems::noteEnding(const LockEvent& event, HoldEnd ending)
{
    const Suspect suspect = m_suspects.isEmpty() ? Suspect() : m_suspects.take({ event.database, event.key });
    if (isLoss(event))
        return;
    if (ending == HoldEnd::Expired && event.hasToken && m_expiredParts.size() < mostHolds
        && habitsOf(event.family).formsMultiLocks)
        m_expiredParts.insert({ event.database, event.token }, { event.key, event.atMs });
    if (!suspect.latest || event.hold.heldMs < 0)
        return;
    const SteadyTime end
        = std::max(suspect.latest->surelyHeldSince() + Milliseconds(event.hold.heldMs), suspect.latest->verifiedAt);
    // A verdict that more observation has withdrawn was no problem.
    const SteadyTime reviewed = suspect.lastWithProblem ? evidenceIn(*suspect.lastWithProblem).reviewedAt : unknownTime;
    const bool hasLostEvidence = suspect.lastWithProblem && !suspect.latest->extras->evidence
        && (reviewed == unknownTime || end - reviewed <= threshold::currentEvidence);
    SharedLock lock = hasLostEvidence ? suspect.lastWithProblem : suspect.latest;
    // A presumption cannot be confirmed any more, but it must not hide what the watch has seen by itself.
    if (evidenceIn(*lock).isPresumed())
        lock = provenRecord(*lock);
    const Assessment verdict = assess(*lock, end);
    const bool wasAwaited = ending == HoldEnd::Expired && !event.hold.wasShortened && isAwaitedMutex(*lock, verdict);
    if (!isHoldWarning(verdict) && !wasAwaited)
        return;
    // A holder that releases its lock in the end was only slow.
    const bool wasReleased = ending == HoldEnd::Released || ending == HoldEnd::HandedOver;
    const bool isNote = wasAwaited || (wasReleased && verdict.rule != Rule::WaitCycle);
    if (isNote && !verdict.isContended)
        return;
    Problem problem = Problem::of(
        isNote ? Rule::NoHandover : verdict.rule, isNote ? TraceSeverity::Info : verdict.severity, verdict.certainty);
    problem.locks = { lock };
    problem.verdict = verdict;
    if (verdict.finding)
        problem.finding = *verdict.finding;
    problem.waiters = verdict.waiters;
    problem.waiting = verdict.waiting;
    problem.isWaiterCountExact = verdict.isWaiterCountExact;
    problem.isContended = verdict.isContended;
    const bool isOfWholeHold = problem.rule == Rule::NoHandover;
    problem.startedAtMs = event.atMs - (isOfWholeHold ? verdict.heldFor : problemAgeOf(*lock, verdict, end)).count();
    problem.ending = ending;
    const QByteArray what = verdict.finding ? verdict.finding->keys.join(' ')
                                            : QByteArray(QByteArray::number(int(ending)) + groupPatternOf(event.key));
    add(problem, QByteArray(ruleName(problem.rule).data()) + (isNote ? '?' : '!') + what, event);
}

void EndedProblems::add(Problem problem, const QByteArray& cause, const LockEvent& event)
{
    if (m_holds >= mostHolds) {
        m_isCapped = true;
        return;
    }
    Ended& ended = m_ended[{ event.database, cause }];

    // A cause that keeps recurring must not collect the keys of days.
    if (!ended.keys.isEmpty() && Milliseconds(event.atMs - ended.firstMs) > threshold::mistakeLifetime)
        m_holds -= std::exchange(ended.keys, {}).size();
    if (ended.keys.isEmpty()) {
        ended.firstMs = event.atMs;
        ended.problem = std::move(problem);
        ended.problem.database = event.database;
    }
    ended.problem.endedAtMs = event.atMs;
    for (const QByteArray& key : ended.problem.finding ? ended.problem.finding->keys : QList { event.key }) {
        m_holds += ended.keys.contains(key) ? 0 : 1;
        ended.keys.insert(key);
    }
}

void EndedProblems::forgetBefore(qint64 ms)
{
    m_ended.removeIf([this, ms](const auto& entry) {
        const bool isOld = entry.value().problem.endedAtMs < ms;
        m_holds -= isOld ? entry.value().keys.size() : 0;
        return isOld;
    });
    m_isCapped = m_isCapped && m_holds >= mostHolds;
    if (m_expiredParts.size() >= mostHolds)
        m_expiredParts.removeIf([ms](const auto& part) { return part.value().second < ms; });
}

void EndedProblems::addLimit(Coverage& coverage) const
{
    if (!m_isCapped)
        return;

    const QString text = QCoreApplication::translate(
        "lockscope::Assessment", "Only the first %1 holds that ended with a problem were kept");
    coverage.add({ BlindSpot::Kind::NotChecked, text.arg(mostHolds) });
}

/// Clients waited only for the first part of a multi-lock, but the other parts have expired for the same reason.
void EndedProblems::addExpiredParts(std::vector<Problem>& problems) const
{
    if (m_expiredParts.isEmpty())
        return;
    QSet<LockPlace> reported;
    for (const Problem& problem : problems) {
        for (const QByteArray& key : problem.keys)
            reported.insert({ problem.database, key });
    }
    for (Problem& problem : problems) {
        if (problem.ending != HoldEnd::Expired || problem.finding || problem.locks.empty())
            continue;
        // The lock and the verdict are those of the first hold.
        const qint64 expiredMs = problem.startedAtMs + problem.verdict.heldFor.count();
        const auto expiries = m_expiredParts.values({ problem.database, problem.locks.front()->token });
        for (const auto& [key, atMs] : expiries) {
            if (Milliseconds(std::abs(atMs - expiredMs)) > threshold::commonDeadline
                || reported.contains({ problem.database, key }))
                continue;
            reported.insert({ problem.database, key });
            problem.keys.append(key);
        }
        std::ranges::sort(problem.keys);
    }
}

std::vector<Problem> EndedProblems::problems(const LockAccount& account) const
{
    std::vector<Problem> problems;
    for (const Ended& ended : m_ended) {
        const LockAccount::Totals* group = account.totalsOf(ended.problem.database, *ended.keys.begin());
        if (ended.problem.rule == Rule::NoHandover && group && group->isThrottle())
            continue;
        const auto same = std::ranges::find_if(
            problems, [&ended](const Problem& known) { return haveExpiredTogether(known, ended.problem); });
        if (same != problems.end()) {
            const QByteArrayList keys = same->keys + ended.keys.values();
            const qint64 endedAtMs = std::max(same->endedAtMs, ended.problem.endedAtMs);
            if (std::pair(ended.problem.severity, same->rule) > std::pair(same->severity, ended.problem.rule))
                *same = ended.problem;
            same->keys = QSet(keys.begin(), keys.end()).values();
            std::ranges::sort(same->keys);
            same->endedAtMs = endedAtMs;
            same->isKeyCountExact = same->isKeyCountExact && ended.problem.isKeyCountExact && !m_isCapped;
            same->isWaiterCountExact = false;
            continue;
        }
        Problem& problem = problems.emplace_back(ended.problem);
        problem.keys = ended.keys.values();
        std::ranges::sort(problem.keys);
        problem.isKeyCountExact = problem.isKeyCountExact && !m_isCapped;
        // The values are those of the first hold.
        problem.isWaiterCountExact = problem.isWaiterCountExact && problem.keys.size() == 1;
    }
    addExpiredParts(problems);
    return problems;
}

} // namespace lockscope
