// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/lostlocks.h"

#include "assessment/results/sameproblem.h"
#include "assessment/thresholds.h"
#include "locks/holdend.h"

#include <algorithm>

namespace lockscope {

LossCause causeOfLoss(const LockEvent& event)
{
    return event.kind == LockEventKind::Evicted ? LossCause::Eviction : event.loss;
}

Problem problemOfLoss(const LockEvent& event)
{
    Problem problem = Problem::of(Rule::DroppedByServer, TraceSeverity::Critical, TraceCertainty::Observed);
    problem.database = event.database;
    problem.values.loss = causeOfLoss(event);
    problem.startedAtMs = problem.endedAtMs = event.atMs;
    problem.ending = holdEndOf(event).value_or(HoldEnd::Lost);
    return problem;
}

LostLocks::Loss& LostLocks::lossOf(const LockEvent& event)
{
    const LossCause cause = causeOfLoss(event);
    const auto latest = std::find_if(m_losses.rbegin(), m_losses.rend(),
        [&](const Loss& loss) { return loss.problem.database == event.database && loss.problem.values.loss == cause; });
    const bool continues = latest != m_losses.rend()
        && (cause == LossCause::Eviction || event.atMs - latest->problem.endedAtMs < problemGraceMs);
    if (!continues)
        return m_losses.emplace_back(Loss { problemOfLoss(event) });

    // A cause that keeps recurring must not collect the keys of days.
    if (Milliseconds(event.atMs - latest->problem.startedAtMs) > threshold::mistakeLifetime) {
        m_named -= latest->keys.size();
        *latest = { problemOfLoss(event) };
    }
    return *latest;
}

void LostLocks::add(const LockEvent& event)
{
    Loss& loss = lossOf(event);
    loss.problem.endedAtMs = event.atMs;
    if (loss.keys.contains(event.key))
        return;

    // A problem without keys would be one of the whole server.
    if (m_named < mostNamed || loss.keys.isEmpty()) {
        loss.keys.insert(event.key);
        ++m_named;
    } else {
        ++loss.unnamed;
    }
}

void LostLocks::markIncompleteSince(qint64 ms)
{
    for (Loss& loss : m_losses) {
        if (loss.problem.endedAtMs >= ms)
            loss.problem.isKeyCountExact = false;
    }
}

void LostLocks::forgetBefore(qint64 ms)
{
    std::erase_if(m_losses, [ms](const Loss& loss) { return loss.problem.endedAtMs < ms; });

    m_named = 0;
    for (const Loss& loss : m_losses)
        m_named += loss.keys.size();
}

std::vector<Problem> LostLocks::problems() const
{
    std::vector<Problem> problems;
    for (const Loss& loss : m_losses) {
        Problem& problem = problems.emplace_back(loss.problem);
        problem.keys = loss.keys.values();
        std::ranges::sort(problem.keys);
        problem.isWaiterCountExact = problem.isWaiterCountExact && problem.keys.size() == 1;

        if (loss.unnamed > 0) {
            problem.keyCount = problem.keys.size() + loss.unnamed;
            problem.isKeyCountExact = false;
        }
    }
    return problems;
}

} // namespace lockscope
