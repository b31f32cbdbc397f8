// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/alertedproblems.h"

#include "assessment/tracedevidence.h"

#include <map>

namespace lockscope {

namespace {

/// The lock of a live holder is never called abandoned.
Rule ruleOfAlert(const FiringAlert& alert, Liveness liveness)
{
    using Claim = FiringAlert::Claim;
    switch (alert.claim) {
    case Claim::HeldLong:
        return liveness == Liveness::Alive ? Rule::NoHandover : Rule::LongerThanPeers;
    case Claim::NoTtl:
        return liveness == Liveness::Alive ? Rule::NoHandover : Rule::NoTtl;
    case Claim::HolderGone:
        return Rule::HolderGone;
    case Claim::NotRenewed:
        return Rule::RenewalsStopped;
    case Claim::Expires:
        return Rule::RepeatedExpiry;
    case Claim::Lost:
        return Rule::DroppedByServer;
    case Claim::FenceBack:
        return Rule::Misuse;
    case Claim::Stuck:
        break;
    }
    return Rule::NoHandover;
}

/// One problem for each alert rule and lock group.
class AlertedGroups {
public:
    Problem& add(const FiringAlert& alert, SteadyTime now)
    {
        const Assessment verdict = assess(*alert.lock, now);
        const Rule rule = ruleOfAlert(alert, verdict.liveness);
        Problem& problem = m_problems
                               .try_emplace({ alert.rule, rule, alert.lock->database, groupPatternOf(alert.lock->key) },
                                   Problem::of(rule, alert.severity, TraceCertainty::Probable))
                               .first->second;
        if (problem.keys.isEmpty()) {
            problem.database = alert.lock->database;
            problem.verdict = verdict;
            problem.waiters = verdict.waiters;
            problem.waiting = verdict.waiting;
            problem.isContended = verdict.isContended;
            problem.values.alerts = { alert.rule };
            problem.startedAtMs = alert.sinceMs;
        }
        problem.keys.append(alert.lock->key);
        problem.locks.push_back(alert.lock);
        return problem;
    }
    void moveTo(std::vector<Problem>& problems)
    {
        for (auto& [group, problem] : m_problems)
            problems.push_back(std::move(problem));
    }

private:
    std::map<std::tuple<QString, Rule, qint32, QByteArray>, Problem> m_problems;
};

} // namespace

void AlertedProblems::replace(QList<FiringAlert> alerts)
{
    m_alerts = std::move(alerts);
    const auto before = std::exchange(m_endings, {});
    for (const FiringAlert& alert : std::as_const(m_alerts)) {
        const LockPlace place(alert.lock->database, alert.lock->key);
        m_endings.insert(place, before.value(place, { 0, HoldEnd::Unknown }));
    }
}

void AlertedProblems::take(const LockDelta& delta)
{
    for (size_t i = 0; !m_endings.isEmpty() && i < delta.events.size(); ++i) {
        const LockEvent& event = delta.events[i];
        if (const std::optional<HoldEnd> ending = holdEndOf(event);
            ending && m_endings.contains({ event.database, event.key }))
            m_endings.insert({ event.database, event.key }, { event.atMs, *ending });
    }
}

bool AlertedProblems::isCurrent(const FiringAlert& alert, const ProblemReport& report) const
{
    const qint64 endedMs = m_endings.value({ alert.lock->database, alert.lock->key }).first;
    const qint64 seenMs = EvidenceMoment { report.takenAt, report.takenAtMs }.wallOf(alert.lock->verifiedAt);
    return !alert.hasEnded && endedMs <= seenMs;
}

void AlertedProblems::addTo(ProblemReport& report) const
{
    if (m_alerts.isEmpty())
        return;
    QHash<LockPlace, Problem*> warned;
    for (Problem& problem : report.problems) {
        for (qsizetype i = 0; problem.severity != TraceSeverity::Info && i < problem.keys.size(); ++i) {
            if (const LockPlace place(problem.database, problem.keys.at(i)); !warned.contains(place))
                warned.insert(place, &problem);
        }
    }
    AlertedGroups others;
    for (const FiringAlert& alert : m_alerts) {
        if (!isCurrent(alert, report))
            continue;
        if (Problem* known = warned.value({ alert.lock->database, alert.lock->key })) {
            if (!known->values.alerts.contains(alert.rule))
                known->values.alerts.append(alert.rule);
        } else {
            Problem& problem = others.add(alert, report.takenAt);
            problem.startedAtMs = std::min(problem.startedAtMs, report.takenAtMs - problem.verdict.heldFor.count());
        }
    }
    others.moveTo(report.problems);
}

std::vector<Problem> AlertedProblems::ended(const ProblemReport& report) const
{
    AlertedGroups groups;
    for (const FiringAlert& alert : m_alerts) {
        if (!alert.hasEnded)
            continue;
        Problem& problem = groups.add(alert, report.takenAt);
        problem.endedAtMs = report.takenAtMs;
        problem.ending = alert.claim == FiringAlert::Claim::Expires
            ? HoldEnd::Expired
            : m_endings.value({ alert.lock->database, alert.lock->key }).second;
    }
    std::vector<Problem> problems;
    groups.moveTo(problems);
    return problems;
}

} // namespace lockscope
