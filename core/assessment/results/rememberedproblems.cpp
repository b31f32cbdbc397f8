// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/results/rememberedproblems.h"

#include "assessment/advice/applicationdata.h"
#include "assessment/advice/fittingrole.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "families/lockrole.h"

#include <QCoreApplication>
#include <QMultiHash>

#include <algorithm>
#include <span>

namespace lockscope {

namespace {

struct RememberedText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Assessment)
};

bool concernSameLocks(const Problem& one, const Problem& other)
{
    if (one.keys.isEmpty() || other.keys.isEmpty())
        return one.kind == other.kind;
    const bool areOfOneGroup = one.kind == ProblemKind::LeaseTooShort && other.kind == one.kind
        && groupPatternOf(one.keys.first()) == groupPatternOf(other.keys.first());
    return one.database == other.database
        && (areOfOneGroup
            || std::ranges::any_of(one.keys, [&other](const QByteArray& key) { return other.keys.contains(key); }));
}

/// A short observation may see only one part of a deadlock, or rate a problem too low.
bool coversRemembered(const Problem& observed, const Problem& remembered)
{
    if (observed.severity == TraceSeverity::Info && remembered.severity != TraceSeverity::Info)
        return false;
    const bool isStuckHold = remembered.kind == ProblemKind::Blocking || remembered.kind == ProblemKind::Abandoned;
    const bool isOfSameHold = isStuckHold
        && (remembered.hasEnded() ? observed.startedAtMs <= remembered.endedAtMs
                                  : observed.isAboutCurrentHolds() || observed.hasEnded());
    return (observed.kind == remembered.kind || isOfSameHold) && concernSameLocks(observed, remembered);
}

/// A recorder takes every access to a key for a waiter. The accesses continue, and a trace has shown that they are
/// reads.
bool isDisprovedByTrace(const Problem& remembered)
{
    const auto hasOnlyReaders = [](const SharedLock& lock) {
        return lock->extras->doubts && lock->extras->doubts->isPolled() && evidenceIn(*lock).isTraced()
            && !assess(*lock).isContended;
    };
    return remembered.kind == ProblemKind::Blocking && remembered.waiters < 0 && !remembered.locks.empty()
        && std::ranges::all_of(remembered.locks, hasOnlyReaders);
}

/// A declaration that a diagnosis suggests must also end the warning that memory has kept from before it.
bool isExplainedByDeclaration(const Problem& remembered)
{
    const bool isInferredFromExpiries
        = remembered.rule == Rule::RepeatedExpiry || remembered.rule == Rule::NeverReleased;
    const bool isLongHold
        = (remembered.rule == Rule::NoHandover || remembered.rule == Rule::NoTtl) && !remembered.locks.empty();
    return !remembered.keys.isEmpty() && std::ranges::all_of(remembered.keys, [&](const QByteArray& key) {
        const KnownRole known = knownRoleOf(key, FamilyId::None);
        if (known.source != RoleSource::Declared || known.role == LockRole::Mutex || known.role == LockRole::Schedule)
            return false;
        return known.role == LockRole::None || (isInferredFromExpiries && known.role == LockRole::Throttle)
            || (isLongHold && isRolePossible(known.role, remembered));
    });
}

/// Whether the observation's remark is about the hold of a remembered problem.
bool repeatsRemembered(const Problem& remark, const Problem& remembered)
{
    const bool isOfSameHold
        = !remembered.hasEnded() || (remark.hasEnded() && remark.startedAtMs < remembered.endedAtMs);
    return isOfSameHold && concernSameLocks(remark, remembered);
}

QString rememberedEndingText(HoldEnd ending)
{
    switch (ending) {
    case HoldEnd::Expired:
        return RememberedText::tr("ended at %1, when the lock expired");
    case HoldEnd::Forced:
        return RememberedText::tr("ended at %1 by a force-release");
    case HoldEnd::Released:
        return RememberedText::tr("ended at %1, when the lock was released");
    default:
        return RememberedText::tr("last seen at %1");
    }
}

/// The advice must follow what the observation learns: that the holder is alive, or that the value is data.
void refreshRememberedHolds(std::vector<Problem>& problems, const LockDelta& delta)
{
    QMultiHash<LockId, SharedLock*> holds;
    for (Problem& problem : problems) {
        for (SharedLock& lock : problem.locks)
            holds.insert(lock->id, &lock);
    }
    for (size_t i = 0; !holds.isEmpty() && i < delta.changed.size(); ++i) {
        for (auto [hold, end] = holds.equal_range(delta.changed[i]->id); hold != end; ++hold)
            **hold = delta.changed[i];
    }
    for (Problem& problem : problems) {
        if (!problem.locks.empty())
            problem.verdict.holdsData = holdsApplicationData(*problem.locks.front());
    }
}

} // namespace

void RememberedProblems::take(const LockDelta& delta)
{
    refreshRememberedHolds(m_problems, delta);
    for (Problem& problem : m_problems) {
        for (size_t i = 0; !problem.hasEnded() && i < delta.events.size(); ++i) {
            const LockEvent& event = delta.events[i];
            const bool isSucceeded = problem.rule == Rule::LeaderExpired && event.kind == LockEventKind::Acquired
                && event.database == problem.database && problem.keys.contains(event.key);
            const std::optional<HoldEnd> ending = problem.locks.empty() ? std::nullopt : holdEndOf(event);
            const auto isEnded = [&event](const SharedLock& lock) { return lock->id == event.id; };
            if (isSucceeded || (ending && std::erase_if(problem.locks, isEnded) > 0 && problem.locks.empty())) {
                problem.endedAtMs = event.atMs;
                problem.ending = ending.value_or(HoldEnd::Unknown);
            }
        }
    }
}

void RememberedProblems::addTo(std::vector<Problem>& problems) const
{
    const size_t observed = problems.size();
    for (const Problem& remembered : m_problems) {
        if (!isDisprovedByTrace(remembered) && !isExplainedByDeclaration(remembered)
            && std::ranges::none_of(std::span(problems).first(observed),
                [&remembered](const Problem& own) { return coversRemembered(own, remembered); }))
            problems.push_back(remembered);
    }
    if (problems.size() == observed)
        return;
    const std::vector<Problem> added(problems.begin() + ptrdiff_t(observed), problems.end());
    std::erase_if(problems, [&added](const Problem& own) {
        return !own.remembered && own.severity == TraceSeverity::Info && own.keys.size() == 1
            && std::ranges::any_of(added, [&own](const Problem& one) { return repeatsRemembered(own, one); });
    });
}

QString rememberedPhrase(const Problem& problem)
{
    const auto timeOf = [](qint64 ms) { return wallTimeText(ms).section(u'.', 0, -2); };
    QStringList parts;
    if (problem.rule == Rule::DroppedByServer)
        parts += RememberedText::tr("%1 at %2").arg(lossText(problem.values.loss), timeOf(problem.startedAtMs));
    else if (problem.rule == Rule::LeaderExpired && !problem.hasEnded())
        parts += RememberedText::tr("the leader's lock expired at %1; no successor seen")
                     .arg(timeOf(problem.startedAtMs));
    else if (problem.hasEnded())
        parts += rememberedEndingText(problem.ending).arg(timeOf(problem.endedAtMs));
    else
        parts += RememberedText::tr("since %1, last confirmed at %2")
                     .arg(timeOf(problem.startedAtMs), timeOf(problem.values.lastSeenMs));
    if (!problem.values.alerts.isEmpty())
        parts += RememberedText::tr("alert: %1").arg(displayText(problem.values.alerts.join(u", ").toUtf8()));
    if (problem.verdict.isPresumed && !problem.hasEnded())
        parts += RememberedText::tr("this may be a new hold with the same token");
    return parts.join(u"; ");
}

} // namespace lockscope
