// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/commands/openoutcomes.h"

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

constexpr size_t mostOpenCommands = 64;

/// The log can count the commands of several rows in one entry, so it needs the whole period that is decided.
void decideCommands(OpenCommands& open, const StepFinding& finding, const OpenOutcomes::Records& records)
{
    const CommandOutcome outcome = commandOutcomeOf(finding.outcome);
    if (outcome == open.outcome)
        return;

    records.accesses.revise({ open.address, open.name }, open.count, open.outcome, outcome);
    if (open.isTurn)
        records.log.reviseOne(
            { .atUs = open.firstUs, .address = open.address, .outcome = open.outcome }, open.stepShape, outcome);
    else
        records.log.refuseAll(open.stepShape, finding.sinceUs, finding.untilUs);
    open.outcome = outcome;
}

/// Returns whether the step can still change.
bool followStep(OpenCommands& open, const OpenOutcomes::Records& records)
{
    const StepFinding finding = open.isTurn ? records.holds.findTurn(open.firstUs, open.address)
                                            : records.holds.findRefusals(open.stepShape, open.firstUs, open.lastUs);
    if (finding.isCertain)
        decideCommands(open, finding, records);
    return finding.isOpen && (!finding.isCertain || finding.outcome == StepOutcome::Released);
}

} // namespace

void OpenOutcomes::keep(OpenCommands commands)
{
    if (m_open.size() < mostOpenCommands)
        m_open.push_back(std::move(commands));
}

void OpenOutcomes::add(OpenCommands command, const CourseStep& step, const Records& records)
{
    using enum StepOutcome;
    command.isTurn = step.outcome >= Acquired;
    if (command.isTurn)
        m_turnUs = command.firstUs;
    if (step.outcome == Refused)
        m_refusedName = command.name;

    const bool isUndecided
        = command.outcome == CommandOutcome::Unknown && (step.outcome == Acquired || step.outcome == Refused);
    const bool mayBeDeletion = step.outcome == Released && step.isPlainDelete && records.holds.current().awaitsHolder();
    if (!isUndecided && !mayBeDeletion)
        return;

    const auto like = std::ranges::find_if(m_open, [&](const OpenCommands& open) {
        return !command.isTurn && !open.isTurn && open.firstUs >= m_turnUs && open.stepShape == command.stepShape
            && open.isOpenAttempt == command.isOpenAttempt
            && records.accesses.shareRow({ open.address, open.name }, { command.address, command.name });
    });
    if (like == m_open.end())
        return keep(std::move(command));
    ++like->count;
    like->lastUs = command.lastUs;
}

void OpenOutcomes::settleAttempts(const CommandVerdict& verdict, qint64 nowUs, const Records& records)
{
    const bool mayHaveChangedHands = verdict.isTurn && !verdict.isOpenAttempt;
    if (!mayHaveChangedHands && verdict.earlierHoldSinceUs == 0)
        return;

    const qint64 sinceUs = verdict.earlierHoldSinceUs;
    const bool wereRefused = !mayHaveChangedHands && std::ranges::none_of(m_open, [sinceUs](const OpenCommands& open) {
        return open.isOpenAttempt && open.firstUs < sinceUs;
    });
    for (OpenCommands& open : m_open) {
        if (std::exchange(open.isOpenAttempt, false) && wereRefused)
            decideCommands(open, { .sinceUs = sinceUs, .untilUs = nowUs, .outcome = StepOutcome::Refused }, records);
    }
    std::erase_if(m_open, [](const OpenCommands& open) { return open.outcome == CommandOutcome::Refused; });
}

/// An attempt that seemed to be refused has acquired the lock.
void OpenOutcomes::separateAcquisition(const HoldEvent& event, const Records& records)
{
    OpenCommands attempt { .address = event.peer->address,
        .name = m_refusedName,
        .firstUs = event.atUs,
        .lastUs = event.atUs,
        .outcome = CommandOutcome::Refused,
        .isTurn = true };
    const auto among = std::ranges::find_if(m_open, [&](const OpenCommands& open) {
        return open.firstUs <= event.atUs && event.atUs <= open.lastUs
            && records.accesses.shareRow({ open.address, open.name }, { attempt.address, open.name });
    });
    if (among != m_open.end()) {
        attempt.name = among->name;
        attempt.stepShape = among->stepShape;
        attempt.outcome = among->outcome;
        if (--among->count == 0)
            m_open.erase(among);
    }

    // The attempt leaves its entry in the log before the refusals in that entry are decided.
    decideCommands(attempt, { .outcome = event.isCertain ? StepOutcome::Acquired : StepOutcome::Unknown }, records);
    if (!event.isCertain)
        keep(std::move(attempt));
}

void OpenOutcomes::followSteps(std::span<const HoldEvent> events, const Records& records)
{
    for (const HoldEvent& event : events) {
        if (event.kind == TracedEvent::Kind::Acquired && !event.hasCommand && event.peer)
            separateAcquisition(event, records);
    }
    for (OpenCommands& open : m_open) {
        if (!followStep(open, records))
            open.count = 0;
    }
    std::erase_if(m_open, [](const OpenCommands& open) { return open.count == 0; });
    if (m_open.empty())
        m_open.shrink_to_fit();
}

} // namespace lockscope
