// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/advice/faultyholds.h"

#include "base/text/bytetext.h"
#include "families/libraryhabits.h"
#include "families/lockrole.h"
#include "locks/evidence/holdsteps.h"
#include "locks/evidence/keyactivity.h"

#include <QCoreApplication>

#include <algorithm>
#include <tuple>

namespace lockscope {

namespace {

struct FaultyHoldText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Assessment)
};

// The problems are found again every second, and building the steps of a key takes a search through all keys.
constexpr int mostFaultyHoldSearches = 10;
constexpr qsizetype mostFaultyHoldKeys = 8;
constexpr size_t mostFaultyHoldCandidates = 200;

/// The best hold of some keys that ended in one way.
struct FaultyHold {
    QByteArray key {}; ///< empty if there is no such hold
    HoldFault fault = HoldFault::None;
    bool hasMistake = false; ///< it has the command that a finding rests on, such as the former holder's return
    bool isWhole = false; ///< the trace saw its acquisition
    bool canHaveSteps = true;

    [[nodiscard]] std::tuple<bool, bool, bool> rank() const { return { !key.isEmpty(), hasMistake, isWhole }; }
};

FaultyHold faultyHoldAmong(const TraceReport& trace, qint32 database, const QList<QByteArray>& keys, ShownHold shown)
{
    FaultyHold best;
    for (const QByteArray& key : keys) {
        const auto holds = trace.activity ? trace.activity->holdsOf(trace, database, key) : nullptr;
        if (!holds)
            continue;

        const HoldExcerpt& hold = holds->faulty(shown);
        best.canHaveSteps = best.canHaveSteps && holds->canHaveSteps;
        if (hold.steps.isEmpty())
            continue;

        const FaultyHold found { key, hold.fault, std::ranges::any_of(hold.steps, &HoldStep::isMistake),
            hold.steps.constFirst().outcome != StepOutcome::AlreadyHeld, best.canHaveSteps };
        if (found.rank() > best.rank())
            best = found;
        if (best.hasMistake && best.isWhole)
            break;
    }
    return best;
}

/// A problem of a group lists only some of its keys, and their holds may have begun or ended before the trace.
QList<QByteArray> withFaultyKeysOfGroup(
    const QList<QByteArray>& listed, qint32 database, const TraceReport& trace, ShownHold shown)
{
    QList<QByteArray> keys = listed.mid(0, mostFaultyHoldKeys);
    const QByteArray group = groupPatternOf(listed.constFirst());
    std::vector<std::tuple<bool, bool, QByteArray>> candidates; // the smallest is the most promising
    for (const TracedLock& lock : trace.locks) {
        const qint64 held = lock.state == TracedLock::State::Held ? 1 : 0;
        const bool mayBeFaulty
            = shown == ShownHold::Expired ? lock.expiries > 0 : lock.acquisitions > lock.releases + held;
        if (candidates.size() < mostFaultyHoldCandidates && mayBeFaulty && lock.database == database
            && !keys.contains(lock.key) && groupPatternOf(lock.key) == group)
            candidates.emplace_back(lock.acquisitions == 0, !listed.contains(lock.key), lock.key);
    }

    std::ranges::sort(candidates);
    for (const auto& candidate : candidates)
        keys += std::get<QByteArray>(candidate);
    return keys.mid(0, 2 * mostFaultyHoldKeys);
}

QList<QByteArray> keysToSearchForFaults(const Problem& problem, const TraceReport& trace, ShownHold shown)
{
    // The card describes the first of the current holds, so its steps must be of the same key.
    if (problem.isAboutCurrentHolds() && !problem.locks.empty())
        return { problem.locks.front()->key };

    // The evidence of a finding names its first key.
    const QList<QByteArray>& keys
        = problem.finding && !problem.finding->keys.isEmpty() ? problem.finding->keys : problem.keys;
    const bool isAboutOneLeader = problem.kind == ProblemKind::Lost && shown == ShownHold::Expired;
    return isAboutOneLeader ? keys.mid(0, mostFaultyHoldKeys)
                            : withFaultyKeysOfGroup(keys, problem.database, trace, shown);
}

/// Work that has outlasted its TTL once can do so in any later hold, so it is enough that the lock is still in use.
bool canOverrunAgain(const Problem& problem, const TraceReport& trace)
{
    const QByteArray pattern = groupPatternOf(problem.keys.constFirst());
    return problem.rule == Rule::WorkOutlastsTtl && !problem.hasEnded()
        && std::ranges::any_of(trace.groups, [&](const TracedGroup& group) {
               return group.acquisitions > 0 && group.database == problem.database && group.pattern == pattern;
           });
}

bool isAboutDeletedHold(const Problem& problem)
{
    return problem.finding && problem.finding->kind == TraceFinding::Kind::ForeignRelease;
}

/// Whether the fault has happened several times, so that it can be expected again.
bool isRecurringFault(const Problem& problem)
{
    // One flush or restart removes its keys at the same time.
    if (problem.rule == Rule::DroppedByServer)
        return problem.endedAtMs - problem.startedAtMs >= 1000;
    if (problem.hasEnded())
        return false;

    const bool isFoundAgain = problem.finding && problem.finding->count > problem.finding->keyTotal();
    return problem.rule == Rule::RepeatedExpiry || problem.rule == Rule::NeverReleased
        || problem.values.expiries.count > 1 || isFoundAgain;
}

} // namespace

ShownHold faultyHoldOf(const Problem& problem)
{
    if (problem.rule == Rule::DroppedByServer)
        return ShownHold::Disappeared;
    if ((problem.rule == Rule::LostLock && problem.finding) || isAboutDeletedHold(problem))
        return ShownHold::Lost;

    const bool isExpiry = problem.kind == ProblemKind::LeaseTooShort || problem.kind == ProblemKind::Lost
        || problem.rule == Rule::NeverReleased;
    return isExpiry ? ShownHold::Expired : ShownHold::None;
}

void findFaultyHolds(std::vector<Problem>& problems, const TraceReport& trace)
{
    int searches = 0;
    for (Problem& problem : problems) {
        const ShownHold shown = faultyHoldOf(problem);
        if (problem.remembered || problem.keys.isEmpty())
            continue;
        if (shown == ShownHold::None && problem.finding)
            problem.values.shownKey = problem.finding->keys.value(0);
        if (shown == ShownHold::None || ++searches > mostFaultyHoldSearches)
            continue;

        const FaultyHold hold
            = faultyHoldAmong(trace, problem.database, keysToSearchForFaults(problem, trace, shown), shown);
        const bool mayRecur = isRecurringFault(problem) || (!hold.key.isEmpty() && canOverrunAgain(problem, trace));
        const bool canHaveSteps = hold.canHaveSteps && !habitsOf(problem.values.family).hasSeparateFields;
        problem.values.shownKey = hold.key;
        problem.values.holdFault = isAboutDeletedHold(problem) ? HoldFault::None : hold.fault;
        problem.values.awaitsHold
            = !trace.isFinal && !hold.isWhole && canHaveSteps && problem.severity != TraceSeverity::Info && mayRecur;
    }
}

void findFaultyHolds(QList<GroupSummary>& groups, const TraceReport& trace)
{
    int searches = 0;
    for (GroupSummary& group : groups) {
        if (group.result != GroupResult::Unverified || group.lead.cause != LeadCause::Expiries || group.keys.isEmpty())
            continue;
        if (++searches > mostFaultyHoldSearches)
            break;

        const QList<QByteArray> keys = withFaultyKeysOfGroup(group.keys, group.database, trace, ShownHold::Expired);
        const FaultyHold hold = faultyHoldAmong(trace, group.database, keys, ShownHold::Expired);
        group.lead.holdFault = hold.fault;
        if (!hold.key.isEmpty()) {
            group.keys.removeOne(hold.key);
            group.keys.prepend(hold.key);
        }
    }
}

QString holdFaultAdvice(HoldFault fault)
{
    if (fault == HoldFault::StoppedRenewing) {
        return FaultyHoldText::tr("The holder stopped renewing. Look for a pause, such as a blocked event loop or "
                                  "garbage collection, or for an error that ended the renewals. Check whether the work "
                                  "ran twice.");
    }
    if (fault == HoldFault::WrongToken) {
        return FaultyHoldText::tr("A release passed another token than the holder's, so the lock stayed until it "
                                  "expired. Release with the token of the acquisition, and check whether threads share "
                                  "one lock object.");
    }
    if (fault == HoldFault::FailedRenewal) {
        return FaultyHoldText::tr("A renewal did not extend the TTL. Check its reply, token, TTL and options, and the "
                                  "user's ACL. Check whether the work ran twice.");
    }
    if (fault == HoldFault::ShortRenewal) {
        return FaultyHoldText::tr("A renewal shortened the TTL. Check the value and the unit that it passes. Check "
                                  "whether the work ran twice.");
    }
    return {};
}

QString awaitedHoldText(const Problem& problem)
{
    if (!problem.values.awaitsHold)
        return {};

    const QString text = faultyHoldOf(problem) == ShownHold::Expired
        ? FaultyHoldText::tr("The trace is waiting for a hold of %1 to expire, to show its steps.")
        : FaultyHoldText::tr("The trace is waiting for a hold of %1 to be lost, to show its steps.");
    return text.arg(displayText(groupPatternOf(problem.keys.constFirst())));
}

QString awaitedHoldText(const ProblemReport& report)
{
    const auto awaiting
        = std::ranges::find_if(report.problems, [](const Problem& problem) { return problem.values.awaitsHold; });
    return awaiting == report.problems.end() ? QString() : awaitedHoldText(*awaiting);
}

} // namespace lockscope
