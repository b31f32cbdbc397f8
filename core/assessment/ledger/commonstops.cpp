// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/ledger/commonstops.h"

#include "assessment/holdfacts.h"
#include "assessment/rules/rules.h"
#include "assessment/thresholds.h"
#include "families/model/lockholders.h"
#include "families/model/ownerhints.h"
#include "locks/verdict.h"

#include <algorithm>
#include <vector>

namespace lockscope {

namespace {

/// Two holders can pause together by chance.
constexpr std::ptrdiff_t smallestCommonStop = 3;
/// Each decision sorts all late locks, and deltas come far more often than verdicts change.
constexpr Milliseconds stopDecisionInterval { 250 };
/// Each later renewal of a process publishes its late locks again.
constexpr Milliseconds processRenewalStep { 5000 };
constexpr qsizetype mostLateLocks = 12'000;

/// Whether the lock is abandoned once its renewals stop. Other roles are meant to outlast the process that wrote them.
bool needsRunningHolder(const LockRecord& lock)
{
    const LockRole role = roleOf(lock).role;
    const bool isHeldByProcess = role == LockRole::Mutex || role == LockRole::Leader || role == LockRole::Schedule;
    return isHeldByProcess && !isPossible(lock) && !rules::isTakenOver(lock);
}

QByteArray processOfSingleHolder(const LockRecord& lock)
{
    return lock.hasToken && holderCountOf(lock) <= 1 ? processKeyOf(lock.family, lock.token) : QByteArray();
}

bool isSamePeriod(Milliseconds shorter, Milliseconds longer) { return longer <= shorter * 6 / 5 + Milliseconds(20); }

} // namespace

void CommonStops::take(const LockRecord& lock, SteadyTime now)
{
    // An unconfirmed lock keeps its verdict, and says nothing about other locks that it has not said before.
    if (lock.state == LockState::Stale)
        return;

    const RenewalRhythm* rhythm = lock.extras->rhythm.get();
    if (rhythm && rhythm->overdue == 0)
        noteRenewal(lock, rhythm->lastBeat);
    if (!rhythm || rhythm->overdue == 0 || !rhythm->isSteady() || !needsRunningHolder(lock))
        return remove(lock.id);
    if (m_locks.size() >= mostLateLocks && !m_locks.contains(lock.id))
        return;

    const HoldFacts facts = holdFactsOf(lock, now);
    const bool isSilent = facts.liveness == Liveness::Silent || facts.liveness == Liveness::Gone;
    const bool hasMissedEnough = rhythm->isSilent() || (facts.haveRenewalsStopped && !isInSlowStep(lock, facts));

    LateLock& late = m_locks[lock.id];
    if (late.lastRenewal != rhythm->lastBeat)
        late = { .place = { lock.database, lock.key },
            .process = processOfSingleHolder(lock),
            .lastRenewal = rhythm->lastBeat };
    late.period = Milliseconds(rhythm->periodMs);
    late.longestInterval = Milliseconds(rhythm->longestIntervalMs);
    late.isSilent = isSilent && hasMissedEnough;
    if (!late.process.isEmpty() && !m_processRenewals.contains(late.process))
        m_processRenewals.insert(late.process, unknownTime);
    m_isUndecided = m_isUndecided || (late.isSilent && late.stoppedAt == unknownTime);
}

void CommonStops::noteRenewal(const LockRecord& lock, SteadyTime renewedAt)
{
    if (m_processRenewals.isEmpty())
        return;

    const auto known = m_processRenewals.find(processOfSingleHolder(lock));
    if (known != m_processRenewals.end() && renewedAt > *known) {
        *known = renewedAt;
        m_isUndecided = true;
    }
}

void CommonStops::remove(LockId id)
{
    if (!m_locks.isEmpty() && m_locks.remove(id) && m_locks.isEmpty())
        m_processRenewals.clear();
}

void CommonStops::clear() { *this = {}; }

SteadyTime CommonStops::stopOf(LockId id) const
{
    const auto found = m_locks.constFind(id);
    return found == m_locks.cend() ? unknownTime : found->stoppedAt;
}

SteadyTime CommonStops::processRenewalOf(LockId id) const
{
    const auto found = m_locks.constFind(id);
    return found == m_locks.cend() ? unknownTime : found->processRenewedAt;
}

void CommonStops::decideProcesses(QList<LockPlace>& changed)
{
    QHash<QByteArray, SteadyTime> stillLate;
    for (LateLock& lock : m_locks) {
        if (lock.process.isEmpty())
            continue;

        const SteadyTime renewedAt = stillLate[lock.process] = m_processRenewals.value(lock.process, unknownTime);
        const bool hasOutlivedLock = renewedAt > lock.lastRenewal + lock.period * 11 / 10 + threshold::slack;
        if (hasOutlivedLock && renewedAt - processRenewalStep > lock.processRenewedAt) {
            lock.processRenewedAt = renewedAt;
            changed += lock.place;
        }
    }
    m_processRenewals = std::move(stillLate);
}

QList<LockPlace> CommonStops::decide(SteadyTime now)
{
    QList<LockPlace> changed;
    if (!m_isUndecided || now < m_nextDecision)
        return changed;
    m_nextDecision = now + stopDecisionInterval;
    decideProcesses(changed);

    std::vector<LateLock*> locks;
    locks.reserve(size_t(m_locks.size()));
    for (LateLock& lock : m_locks)
        locks.push_back(&lock);
    std::ranges::sort(locks, {}, [](const LateLock* lock) { return std::pair(lock->runningProcess(), lock->period); });

    const auto differ = [](const LateLock* one, const LateLock* next) {
        return one->runningProcess() != next->runningProcess() || !isSamePeriod(one->period, next->period);
    };
    for (auto first = locks.begin(); first != locks.end();) {
        const auto last = std::adjacent_find(first, locks.end(), differ);
        const auto end = last == locks.end() ? last : std::next(last);
        decidePeriod({ first, end }, now, changed);
        first = end;
    }

    m_isUndecided = std::ranges::any_of(
        locks, [](const LateLock* lock) { return lock->isSilent && lock->stoppedAt == unknownTime; });
    return changed;
}

/// A holder renews its locks at different times, so they turn silent one by one. The operator must get all at once.
bool CommonStops::awaitsMore(std::span<LateLock* const> stop, std::span<LateLock* const> others, SteadyTime now)
{
    const auto mayJoin = [&](const LateLock* lock) {
        const bool isNear = lock->lastRenewal >= stop.back()->lastRenewal - lock->period
            && lock->lastRenewal <= stop.front()->lastRenewal + lock->period;
        return isNear && now < lock->lastRenewal + silenceOf(lock->period) + 2 * threshold::slack;
    };
    const auto isDecided = [](const LateLock* lock) { return lock->stoppedAt != unknownTime; };
    return std::ranges::none_of(stop, isDecided) && std::ranges::any_of(others, mayJoin);
}

void CommonStops::decidePeriod(std::span<LateLock*> locks, SteadyTime now, QList<LockPlace>& changed)
{
    const auto others
        = std::partition(locks.begin(), locks.end(), [now](const LateLock* lock) { return lock->hasStopped(now); });
    const std::span<LateLock*> stopped(locks.begin(), others);
    std::ranges::sort(stopped, {}, &LateLock::lastRenewal);

    const auto startsStop = [&stopped](std::ptrdiff_t first) {
        if (first + smallestCommonStop > std::ssize(stopped))
            return false;
        const LateLock& last = *stopped[size_t(first + smallestCommonStop - 1)];
        return last.lastRenewal - stopped[size_t(first)]->lastRenewal <= last.period * 11 / 10;
    };

    // Overlapping triples are one stop, so that a lock that had paused just before cannot split it.
    for (std::ptrdiff_t first = 0; first < std::ssize(stopped);) {
        std::ptrdiff_t end = first + 1;
        for (std::ptrdiff_t i = first; i < end; ++i)
            end = startsStop(i) ? i + smallestCommonStop : end;
        const std::span<LateLock*> stop = stopped.subspan(size_t(first), size_t(end - first));
        first = end;
        if (std::ssize(stop) < smallestCommonStop || awaitsMore(stop, { others, locks.end() }, now))
            continue;

        const SteadyTime known = (*std::ranges::max_element(stop, {}, &LateLock::stoppedAt))->stoppedAt;
        const SteadyTime stoppedAt = std::max(known, stop.back()->lastRenewal);
        for (LateLock* lock : stop) {
            if (std::exchange(lock->stoppedAt, stoppedAt) != stoppedAt)
                changed += lock->place;
        }
    }
}

} // namespace lockscope
