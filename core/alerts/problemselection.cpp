// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/problemselection.h"

#include "alerts/alerttext.h"
#include "alerts/criticalproblems.h"
#include "assessment/assessmenttext.h"
#include "assessment/pooledkeys.h"
#include "assessment/problemtext.h"
#include "errors/errortext.h"
#include "families/lockrole.h"
#include "locks/holdend.h"
#include "locks/verdict.h"

#include <algorithm>

namespace lockscope {

namespace {

/// A report that was made this long after an event has seen it.
constexpr auto longestLogDelay = 30s;
constexpr size_t mostUnselectedLosses = 1'000'000;
constexpr size_t mostUnselectedExpiries = 20'000;
/// The next acquisition of a key can show much later that its expiry counts, so each group keeps its latest ones.
constexpr size_t keptExpiriesOfGroup = 10;
constexpr qsizetype mostExpiringGroups = 4 * LockAccount::mostGroups;

/// A lock of which only the name is known.
SharedLock namedLock(qint32 database, const QByteArray& key, FamilyId family, SteadyTime seenAt)
{
    LockRecord record;
    record.key = key;
    record.database = database;
    record.family = family;
    record.firstSeen = record.verifiedAt = seenAt;
    return SharedLock(std::move(record));
}

/// Whether the rules about stuck holds evaluate a lock of this problem. They skip possible locks, and the keys that
/// only a trace knows.
bool hasEvaluatedLock(const Problem& problem, const LockMirror& locks)
{
    const auto isListed = [](const SharedLock& lock) { return lock->id.isValid() && !isPossible(*lock); };
    if (problem.locks.empty() || std::ranges::any_of(problem.locks, isListed))
        return true;

    bool isFound = false;
    locks.each([&](const SharedLock& lock) {
        isFound = isFound || (lock->database == problem.database && problem.keys.contains(lock->key) && isListed(lock));
    });
    return isFound;
}

void selectTraceFindings(const ProblemReport& report, const LockMirror& locks, std::vector<LockIncident>& selected)
{
    for (const Problem& problem : report.problems) {
        if (!isCriticalProblem(problem))
            continue;
        const bool isUnreported = problem.isAboutCurrentHolds() && !hasEvaluatedLock(problem, locks);
        if (alertConditionOf(problem) != AlertCondition::TraceFinding && !isUnreported)
            continue;

        const SteadyTime seenAt = lastObservedAt(problem, report);
        const qint64 agoMs = std::chrono::duration_cast<Milliseconds>(report.takenAt - seenAt).count();
        const QString evidence = problem.finding
            ? QString(problem.finding->evidence + u' ' + traceFindingFix(*problem.finding))
            : QString(capitalized(problemSummary(problem)) + u'.');
        // The present holder of such a lock need not be the client that the finding is about.
        for (const QByteArray& key : problem.keys) {
            selected.push_back({ .condition = AlertCondition::TraceFinding,
                .lock = namedLock(problem.database, key, problem.values.family, seenAt),
                .evidence = evidence,
                .endedHoldMs = -1,
                .seen = { seenAt, report.takenAtMs - agoMs } });
        }
    }
}

} // namespace

void ProblemSelection::take(const LockEvent& event, const LockMirror& locks, const AlertMoment& moment)
{
    const bool isLost = isLoss(event);
    if (!isLost && (!isExpiryUnderHolder(event) || rules::isExpiryIntended(event, event.hold)))
        return;
    std::optional<LockIncident> incident
        = incidentOfEvent(isLost ? AlertCondition::Lost : AlertCondition::LeaseExpired, event, locks, moment);
    if (!incident)
        return;

    if (isLost) {
        incident->evidence = lostLockText(event.kind == LockEventKind::Evicted ? LossCause::Eviction : event.loss);
        if (m_losses.size() < mostUnselectedLosses)
            m_losses.push_back(std::move(*incident));
        return;
    }

    const LockPlace group(event.database, groupPatternOf(event.key));
    if (m_expiries.size() >= mostExpiringGroups && !m_expiries.contains(group)) {
        m_expiryCount -= m_expiries.cbegin()->size();
        m_expiries.erase(m_expiries.cbegin());
    }
    std::deque<EndedHold>& holds = m_expiries[group];
    holds.push_back({ std::move(*incident), event.atMs });
    if (++m_expiryCount > mostUnselectedExpiries && holds.size() > keptExpiriesOfGroup) {
        holds.pop_front();
        --m_expiryCount;
    }
}

void ProblemSelection::selectLosses(const ProblemReport& report, std::vector<LockIncident>& selected)
{
    QSet<LockPlace> groups;
    QSet<qint32> wholeDatabases; // whose problem does not name all its keys
    const auto addLoss = [&](const Problem& problem) {
        // A trace that has seen the same loss reports it under another rule.
        if (problem.kind != ProblemKind::Lost || problem.severity != TraceSeverity::Critical)
            return;
        if (!problem.isKeyCountExact || problem.keyCount > problem.keys.size())
            wholeDatabases.insert(problem.database);
        for (const QByteArray& key : problem.keys)
            groups.insert({ problem.database, groupPatternOf(key) });
    };
    std::ranges::for_each(report.problems, addLoss);
    std::ranges::for_each(report.settled, addLoss);

    for (LockIncident& loss : std::exchange(m_losses, {})) {
        const LockRecord& lock = *loss.lock;
        const bool isLogged
            = wholeDatabases.contains(lock.database) || groups.contains({ lock.database, groupPatternOf(lock.key) });
        (isLogged ? selected : m_losses).push_back(std::move(loss));
    }
}

void ProblemSelection::selectExpiries(const Problem& streak, std::vector<LockIncident>& selected)
{
    const QByteArray pool = poolOfExpiries(streak.keys);
    if (pool.isEmpty()) {
        const auto group = m_expiries.find({ streak.database, groupPatternOf(streak.keys.value(0)) });
        if (group != m_expiries.end())
            selectHolds(*group, streak, pool, selected);
        return;
    }

    for (auto group = m_expiries.begin(); group != m_expiries.end(); ++group) {
        if (group.key().first == streak.database && !group->empty()
            && isInPool(group->front().incident.lock->key, pool))
            selectHolds(*group, streak, pool, selected);
    }
}

void ProblemSelection::selectHolds(
    std::deque<EndedHold>& holds, const Problem& streak, const QByteArray& pool, std::vector<LockIncident>& selected)
{
    const PeriodValues& values = streak.values;
    const qint64 oldestMs = values.lastSeenMs - expiryStreakWindow(values.streak.ttl).count();
    QString evidence;
    for (; !holds.empty() && holds.front().atMs <= values.lastSeenMs; holds.pop_front(), --m_expiryCount) {
        if (holds.front().atMs < oldestMs)
            continue;
        if (evidence.isEmpty()) {
            evidence = expiryStreakText(values.streak, values.family) + u' '
                + AlertText::tr(
                    "If the holder was still working, increase the TTL or renew the lock earlier. If the key is a "
                    "rate limiter that is meant to expire, exclude it with a filter in this rule.");
        }

        LockIncident& incident = selected.emplace_back(std::move(holds.front().incident));
        incident.evidence = evidence;
        incident.pool = pool;
        incident.occurrences = values.streak.expiries;
        // Clients that take a lock from each other in turn have one problem, which must not become an alert for each.
        if (values.streak.evidence == ExpiryEvidence::Contended) {
            const SharedLock held = incident.lock;
            incident.lock = namedLock(held->database, held->key, held->family, incident.seen.now);
        }
    }
}

void ProblemSelection::forgetUnselected(SteadyTime before)
{
    std::erase_if(m_losses, [before](const LockIncident& loss) { return loss.seen.now < before; });
    for (auto& group : m_expiries) {
        for (; group.size() > keptExpiriesOfGroup && group.front().incident.seen.now < before; --m_expiryCount)
            group.pop_front();
    }
    m_expiries.removeIf([](const auto& entry) { return entry.value().empty(); });
}

std::vector<LockIncident> ProblemSelection::select(const ProblemReport& report, const LockMirror& locks)
{
    std::vector<LockIncident> selected;
    if (!m_losses.empty())
        selectLosses(report, selected);
    for (size_t i = 0; !m_expiries.isEmpty() && i < report.expiryStreaks.size(); ++i)
        selectExpiries(report.expiryStreaks[i], selected);
    selectTraceFindings(report, locks, selected);

    forgetUnselected(report.takenAt - longestLogDelay);
    return selected;
}

} // namespace lockscope
