// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/nextsteps.h"

#include "assessment/holdidentity.h"
#include "assessment/rules/rules.h"
#include "base/config/typedbytes.h"
#include "base/errortext.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "families/heuristics/plainfamily.h"
#include "families/model/valuekind.h"
#include "locks/names/keypattern.h"
#include "locks/names/namewords.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

struct StepText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Assessment)
};

constexpr size_t mostSuggestedBatches = 10;
constexpr qsizetype mostDeclaredPatterns = 12;

/// A command can be bound to a hold only through its token. Nobody is advised to undo a take-over.
bool isReleasable(const SharedLock& lock)
{
    return lock->hasToken && lock->state != LockState::Stale && !rules::isTakenOver(*lock)
        && (!lock->extras->holders || lock->extras->holders->size() <= 1);
}

/// An application that locks the key of its data makes that key look like a stuck lock.
bool mayHoldData(const LockRecord& lock)
{
    if (!lock.hasToken || lock.type != KeyType::String || hasLockLikeName(lock.key)
        || knownRoleOf(lock.key, lock.family).source != RoleSource::Observed)
        return false;
    const ValueSense sense = valueSenseOf(lock.token);
    const bool mayBeSetting = !lock.hasDeadline() && (sense.kind == ValueKind::Word || sense.kind == ValueKind::Text)
        && !nameSuggestsWork(lock.key);
    return (sense.kind == ValueKind::Data || mayBeSetting) && !sense.namesHolder;
}

/// SETNX without a TTL also reserves a unique name for good. Such keys accumulate, and nobody waits for them.
bool mayBePermanentClaims(const Problem& problem)
{
    const auto mayStoreId = [](const LockRecord& lock) {
        const ValueKind kind = valueSenseOf(lock.token).kind;
        return kind != ValueKind::Mark && kind != ValueKind::Time && kind != ValueKind::State
            && !nameSenseOf(lock.key).ofOperation;
    };
    const auto mayBeClaim = [&](const SharedLock& lock) {
        const HoldEvidence& evidence = evidenceIn(*lock);
        return !lock->hasDeadline() && lock->type == KeyType::String && !hasLockLikeName(lock->key)
            && !nameSuggestsWork(lock->key) && !valueSenseOf(lock->token).isProcess && evidence.lease.count() == 0
            && evidence.longestHoldOfGroup.count() == 0
            && (problem.locks.size() > 1 || evidence.isGroupGrowing || mayStoreId(*lock))
            && knownRoleOf(lock->key, lock->family).source == RoleSource::Observed;
    };
    return problem.waiting <= 0 && std::ranges::any_of(problem.locks, mayBeClaim);
}

/// Whether the deadline stays the same as long as the hold is in the state that was reported.
bool hasSteadyDeadline(const LockRecord& lock, SteadyTime now)
{
    // The masters of a quorum have different deadlines, and a TTL of centuries is capped.
    if (!lock.hasDeadline() || lock.extras->votes || lock.remaining(now) > Milliseconds(maximumTtlMs / 2))
        return false;
    const HoldEvidence* evidence = lock.extras->evidence.get();
    if (evidence && evidence->isExtendedByOthers)
        return false;
    const Liveness liveness = assess(lock, now).liveness;
    const bool wasRenewed = lock.renewals > 0 || (evidence && evidence->wasRenewed);
    return !wasRenewed || liveness == Liveness::Silent || liveness == Liveness::Gone;
}

/// What a command with this target needs before it works.
QStringList prerequisitesOf(const CommandTarget& target)
{
    QStringList texts;
    if (target.lacksPassword())
        texts += StepText::tr("The command omits the password, so add a password option such as --askpass.");
    if (target.isSavedReadOnly)
        texts += StepText::tr("The saved connection is read-only, so clear that setting first.");
    return texts;
}

QString commandForFirstKey(const char* name, const Problem& problem, const CommandTarget& target)
{
    const QByteArray& key = problem.locks.empty() ? problem.keys.first() : problem.locks.front()->key;
    return SuggestedCommand(name).key(key).database(problem.database).text(target);
}

QList<NextStep> releaseSteps(const Problem& problem, const QString& text, const CommandTarget& target, size_t batchSize)
{
    if (problem.verdict.isPresumed) {
        return { { StepText::tr("This may be a new hold with the same token. Diagnose the lock again in a minute "
                                "before you release it."),
            commandForFirstKey("diagnose", problem, target) } };
    }
    if (std::ranges::any_of(problem.locks, [](const SharedLock& lock) { return mayHoldData(*lock); })) {
        return { { StepText::tr("The value looks like application data, which a release would delete. If clients lock "
                                "the key that stores their data, give the lock a key of its own."),
            commandForFirstKey("show", problem, target) } };
    }
    if (mayBePermanentClaims(problem)) {
        return { { StepText::tr("No similar key was seen to be released, so this may be a permanent claim, such as a "
                                "unique name. If it is a lock, declare its group as a mutex."),
            commandForFirstKey("show", problem, target) } };
    }
    std::vector<SharedLock> locks;
    std::ranges::copy_if(problem.locks, std::back_inserter(locks), isReleasable);
    if (locks.empty())
        return { { text, commandForFirstKey("show", problem, target) } };
    // Releasing one lock is enough to break a cycle.
    if (problem.kind == ProblemKind::Deadlock)
        locks.resize(1);
    const QLatin1StringView kind = problemKindName(problem.kind);
    const Clock& clock = SystemClock::instance();
    QList<NextStep> steps;
    const size_t batches = (locks.size() + batchSize - 1) / batchSize;
    for (size_t i = 0; i < std::min(batches, mostSuggestedBatches); ++i) {
        const auto batch = std::span(locks).subspan(i * batchSize, std::min(batchSize, locks.size() - i * batchSize));
        const SuggestedRelease release = suggestedRelease(
            batch, QByteArray(kind.data(), kind.size()), target, clock.now(), clock.wallNow().toMSecsSinceEpoch());
        QStringList warnings = QStringList(release.warning) + (i == 0 ? prerequisitesOf(target) : QStringList());
        warnings.removeAll(QString());
        const QString action = i == 0 ? text : StepText::tr("Then release batch %1 of %2.").arg(i + 1).arg(batches);
        steps.append({ (QStringList(action) + warnings).join(u' '), release.command, warnings.join(u' ') });
    }
    if (batches > mostSuggestedBatches)
        steps.append({ StepText::tr("Run diagnose again for the remaining locks."), {} });
    return steps;
}

QList<NextStep> blockingSteps(const Problem& problem, const CommandTarget& target, size_t batchSize)
{
    if (rules::isTakenOver(*problem.locks.front()))
        return { { StepText::tr("An operator has taken this lock over. Ask that operator before you change it. "
                                "If a recorder was running, history --actions names the operator."),
            {} } };
    if (problem.severity == TraceSeverity::Info && roleOf(*problem.locks.front()).role == LockRole::QueuedJob)
        return { { StepText::tr("Check that the job is still queued, scheduled or running. The lock of a deleted job "
                                "refuses new jobs until it is removed or expires."),
            {} } };
    if (problem.severity == TraceSeverity::Info
        && (problem.verdict.isOnlyRefused() || problem.verdict.lastSign == unknownTime)
        && (evidenceIn(*problem.locks.front()).isGroupNeverReleased
            || evidenceIn(*problem.locks.front()).isGroupGrowing))
        return {
            { StepText::tr(
                  "Similar keys are rarely or never released. No action is needed if these keys are meant to expire."),
                {} }
        };
    if (problem.severity == TraceSeverity::Info && problem.verdict.isOnlyRefused())
        return { { StepText::tr("No action is needed if one skipped attempt is expected during this work."), {} } };
    if (problem.severity == TraceSeverity::Info)
        return { { StepText::tr("No action is needed if the waiters are standby processes."), {} } };
    if (evidenceIn(*problem.locks.front()).isExhaustedCounter) {
        return { { StepText::tr("A crashed holder never returns its permit. Count the running holders, and add the "
                                "missing permits with the library. Deleting the key frees none."),
            {} } };
    }
    QList<NextStep> steps;
    if (const HoldEvidence* evidence = problem.locks.front()->extras->evidence.get();
        !evidence || !evidence->isTraced()) {
        steps.append({ StepText::tr("Trace the lock to identify its holder and waiters."),
            commandForFirstKey("diagnose", problem, target) });
    }
    if (problem.verdict.liveness == Liveness::Alive) {
        steps.append({ StepText::tr("Inspect or restart the holder's process. Releasing the lock would let a second "
                                    "worker run concurrently."),
            {} });
        return steps;
    }
    return steps
        + releaseSteps(problem,
            StepText::tr("Check whether the holder is still running. If it is not, release the lock."), target,
            batchSize);
}

/// The role that would make this warning normal. An observer cannot tell a leader from a hung holder, a cooldown from a
/// dead one, or a queued job's lock from a leaked one, unless similar locks behave differently.
std::optional<LockRole> innocentRoleOf(const Problem& problem)
{
    if (problem.severity == TraceSeverity::Info || problem.keys.isEmpty() || !problem.possibleCycle.isEmpty())
        return {};
    if (problem.rule == Rule::RepeatedExpiry || problem.rule == Rule::NeverReleased) {
        const bool isObserved = knownRoleOf(problem.keys.first(), FamilyId::None).source == RoleSource::Observed;
        return isObserved ? std::optional(LockRole::Throttle) : std::nullopt;
    }
    if (!problem.isAboutCurrentHolds() || problem.locks.empty())
        return {};
    const LockRecord& lock = *problem.locks.front();
    const LockDoubts* doubts = lock.extras->doubts.get();
    if (roleOf(lock).source != RoleSource::Observed || (doubts && doubts->holdLength() == HoldLength::LongerThanPeers))
        return {};
    if (mayHoldData(lock) || (lock.hasDeadline() && isCappedDeadline(lock.deadline, lock.verifiedAt)))
        return {};
    const Assessment& verdict = problem.verdict;
    if (problem.rule == Rule::NoTtl)
        return LockRole::QueuedJob;
    if (problem.rule != Rule::NoHandover)
        return {};
    if (verdict.liveness == Liveness::Alive && !verdict.isOnlyRefused())
        return LockRole::Leader;
    // Without a trace, refused attempts look like polling.
    if (verdict.waiting > 0 || verdict.lastSign != unknownTime)
        return {};
    return lock.hasDeadline() ? LockRole::Throttle : LockRole::QueuedJob;
}

QList<NextStep> declarationSteps(const Problem& problem)
{
    const std::optional<LockRole> role = innocentRoleOf(problem);
    if (!role)
        return {};
    const QString text = role == LockRole::Leader
        ? StepText::tr("If this is a leader with standbys, add these lines to families.conf:")
        : role == LockRole::Throttle
        ? StepText::tr("If this key is meant to expire, add these lines to families.conf:")
        : StepText::tr("If a queued job releases this lock later, add these lines to families.conf:");
    QByteArrayList patterns;
    for (qsizetype i = 0; i < problem.keys.size() && patterns.size() < mostDeclaredPatterns; ++i) {
        if (const QByteArray pattern = declarablePatternOf(problem.keys[i]); !patterns.contains(pattern))
            patterns += pattern;
    }
    return { { text, {}, {}, groupDeclaration(patterns.first(), *role, patterns.mid(1)) } };
}

QString failingAdvice(const PeriodValues& values)
{
    if (values.trouble)
        return capitalized(errorHint(*values.trouble));
    if (values.errorCode == "NOSCRIPT") {
        return StepText::tr(
            "Restart the clients so that they load their scripts again. To prevent this, make them fall "
            "back to EVAL, because a restart, a failover or SCRIPT FLUSH empties the script cache.");
    }
    if (values.errorCode == "READONLY")
        return StepText::tr("Clients are writing to a replica. Point them to the master.");
    if (values.errorCode == "NOPERM")
        return StepText::tr(
            "Run ACL LOG to see what is denied. A release may need other keys and channels than the lock.");
    if (values.errorCode == "CROSSSLOT")
        return StepText::tr("If a client locks several keys in one command, give those keys the same hash tag.");
    return StepText::tr("Check the server's memory, persistence and replication.");
}

/// For a problem that no release can solve.
NextStep adviceStep(const Problem& problem, const CommandTarget& target)
{
    switch (problem.rule) {
    case Rule::WritesRefused:
    case Rule::CommandErrors:
        return { failingAdvice(problem.values), SuggestedCommand("doctor").text(target) };
    case Rule::DroppedByServer:
        return { StepText::tr("Check whether the work ran twice, and why the server dropped the keys."),
            SuggestedCommand("doctor").text(target) };
    case Rule::RepeatedExpiry:
        return { traceKindFix(TraceFinding::Kind::WorkOutlastsTtl) + u' '
                + StepText::tr("This is normal if the key is a rate limiter."),
            {} };
    case Rule::RepeatedRun:
        return { StepText::tr("If the job must run only once, keep its lock for a minimum time, as ShedLock's "
                              "lockAtLeastFor does."),
            {} };
    case Rule::LeaderExpired:
        return { StepText::tr("Check why the leader stopped, and that it or a standby is running."), {} };
    case Rule::NeverReleased:
        return { StepText::tr("Check that holders release the lock, and that it is not given to clients that have "
                              "stopped waiting. Raise the TTL only if holders are still working when it expires."),
            {} };
    case Rule::WaitersOnFreeLock:
        if (problem.values.isSemaphoreMissing)
            return { StepText::tr("Set the permits again with the library, and check why the key was removed."), {} };
        return { traceKindFix(TraceFinding::Kind::MissedWakeup), {} };
    case Rule::NoFreePermit:
        return { StepText::tr("A crashed holder never returns its permit. Count the running holders, and return the "
                              "permits of those that have stopped."),
            {} };
    case Rule::InvalidTtl:
        return { StepText::tr("Make the clients send a TTL that is a positive integer."), {} };
    case Rule::RefusingKey:
        if (!problem.values.mayBeData)
            return { StepText::tr("If the process that wrote this value or entry has stopped, remove what it left."),
                {} };
        return { StepText::tr("This key may also be application data. If it is a lock, diagnose it by name."),
            commandForFirstKey("diagnose", problem, target) };
    case Rule::Saturated:
    case Rule::LongWaits:
        return { traceKindFix(TraceFinding::Kind::Contention), {} };
    default:
        break;
    }
    if (problem.finding && !problem.hasEnded())
        return { problem.finding->fix, {} };
    return { problem.ending == HoldEnd::Expired ? StepText::tr(
                 "The hold has ended, so there is nothing to release. Check whether its holder was still working.")
                                                : StepText::tr("The hold has ended, so there is nothing to release."),
        {} };
}

QList<NextStep> rememberedSteps(Problem problem, const CommandTarget& target, int batchSize)
{
    const bool hasHolds = problem.isAboutCurrentHolds();
    problem.remembered.reset();
    // An incident keeps neither the holds that this connection cannot see nor the details of a locking error.
    if (!hasHolds && (problem.isAboutCurrentHolds() || problem.rule == Rule::Misuse || problem.rule == Rule::LostLock))
        return {};
    if (problem.rule == Rule::WorkOutlastsTtl)
        return { { traceKindFix(TraceFinding::Kind::WorkOutlastsTtl), {} } };
    QList<NextStep> steps = nextSteps(problem, target, batchSize);
    // This observation has not seen the waiters and renewals that decide which role could make the lock normal.
    steps.removeIf([](const NextStep& step) { return !step.declaration.isEmpty(); });
    return steps;
}

} // namespace

SuggestedRelease suggestedRelease(std::span<const SharedLock> locks, const QByteArray& reason,
    const CommandTarget& target, SteadyTime now, qint64 wallMs)
{
    SuggestedRelease release;
    QList<SuggestedHold> holds;
    for (const SharedLock& lock : locks) {
        if (!isReleasable(lock))
            continue;
        // A record from a recording has only the fingerprint.
        const bool isPrint = isFingerprint(lock->token);
        SuggestedHold hold { lock->key,
            isPrint ? lock->token : QByteArray('#' + tokenFingerprint(lock->token).toLatin1()),
            lock->hasDeadline() ? "any" : "never" };
        // Several libraries keep one random token for the lifetime of a lock object.
        const TokenScope scope = isPrint ? TokenScope::Shared : tokenScopeOf(lock->token, lock->type, lock->family);
        if (scope != TokenScope::Timed && hasSteadyDeadline(*lock, now)) {
            const qint64 leftMs = std::chrono::duration_cast<Milliseconds>(lock->deadline - now).count();
            hold.expiry = rfc3339(QDateTime::fromMSecsSinceEpoch(wallMs + leftMs)).toLatin1();
        } else if (scope == TokenScope::Random && release.warning.isEmpty()) {
            release.warning = StepText::tr("If the application reuses its token, the command cannot distinguish the "
                                           "next hold from this one, so run it only once and without delay.");
        } else if (!identifiesHold(scope)) {
            release.warning = StepText::tr("The next holder may write the same token, and the command cannot "
                                           "distinguish its lock from this one. Check the holder right before you "
                                           "run the command, and run it only once.");
        }
        holds.append(hold);
    }
    if (!holds.isEmpty()) {
        release.command = SuggestedCommand("force-release")
                              .holds(holds)
                              .option("reason", reason)
                              .database(locks.front()->database)
                              .text(target);
    }
    return release;
}

QList<NextStep> nextSteps(const Problem& problem, const CommandTarget& target, int batchSize)
{
    const auto size = size_t(std::max(batchSize, 1));
    if (problem.remembered)
        return rememberedSteps(problem, target, batchSize);
    if (!problem.isAboutCurrentHolds())
        return QList<NextStep> { adviceStep(problem, target) } + declarationSteps(problem);
    if (problem.finding && problem.finding->cycle.size() == 1) {
        return { { StepText::tr("Restart the holder's process. To prevent this deadlock, release a read lock before "
                                "requesting the write lock."),
            {} } };
    }
    if (problem.kind == ProblemKind::Deadlock) {
        return releaseSteps(problem,
                   StepText::tr("To break the cycle, restart one of these clients or release one of the locks."),
                   target, size)
            + QList<NextStep> { { StepText::tr("To prevent deadlocks, always acquire locks in the same order."), {} } };
    }
    if (problem.kind == ProblemKind::Blocking)
        return blockingSteps(problem, target, size) + declarationSteps(problem);
    return releaseSteps(problem,
               StepText::tr("Confirm that the holder's work has stopped, and then release the locks.", nullptr,
                   pluralCount(problem.locks.size())),
               target, size)
        + declarationSteps(problem);
}

} // namespace lockscope
