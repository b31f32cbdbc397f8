// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/nextsteps.h"

#include "assessment/advice/applicationdata.h"
#include "assessment/advice/blockedholder.h"
#include "assessment/advice/faultyholds.h"
#include "assessment/advice/fittingrole.h"
#include "assessment/advice/librarysetting.h"
#include "assessment/advice/repeatedstep.h"
#include "assessment/holdidentity.h"
#include "assessment/results/sameproblem.h"
#include "assessment/rules/multilocks.h"
#include "assessment/rules/periodrules.h"
#include "assessment/rules/rules.h"
#include "base/config/typedbytes.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "base/text/programtext.h"
#include "errors/errortext.h"
#include "families/familyfilewatcher.h"
#include "families/familyregistry.h"
#include "families/heuristics/plainfamily.h"
#include "families/libraryhabits.h"
#include "families/model/valuekind.h"
#include "families/publictoken.h"
#include "families/separatelocks.h"
#include "families/suggestedgroup.h"
#include "locks/evidence/unseenrelease.h"
#include "locks/jobstate.h"
#include "locks/names/keypattern.h"
#include "locks/names/namewords.h"

#include <QCoreApplication>

#include <algorithm>

// Suggested commands lead in one direction: a diagnosis of all locks, `show`, a diagnosis of the key, and one longer
// diagnosis. The only way back is `show` for a value that may be data, and its card suggests no command.

namespace lockscope {

namespace {

struct StepText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Assessment)
};

constexpr size_t mostSuggestedBatches = 10;

/// A command can be bound to a hold only through its token. Nobody is advised to undo a take-over.
bool isReleasable(const SharedLock& lock)
{
    return !fingerprintOnScreen(*lock).isEmpty() && lock->state != LockState::Stale && !rules::isTakenOver(*lock)
        && !holdsApplicationData(*lock)
        && (!lock->extras->holders || lock->extras->holders->size() <= 1 || hasSeparateLocks(*lock));
}

QString possibleDataAdvice()
{
    return StepText::tr("The value looks like application data, which a release would delete. If clients lock "
                        "the key that stores their data, give the lock a key of its own.");
}

/// Empty unless the value is, or looks like, application data.
QString dataAdvice(const LockRecord& lock)
{
    if (holdsApplicationData(lock))
        return dataCollisionFix();
    return mayHoldApplicationData(lock) ? possibleDataAdvice() : QString();
}

/// Whether a watchdog keeps this lock on a short lease. If its holder is dead, the lock expires before an operator
/// could have checked that, so a release gains nothing. If the holder is only stalled, a release does harm.
bool expiresWithoutWatchdog(const LockRecord& lock, const Assessment& verdict)
{
    if (!lock.hasDeadline() || verdict.liveness == Liveness::Gone || evidenceIn(lock).isExtendedByOthers
        || lock.remaining(lock.verifiedAt) > threshold::quickestOperator)
        return false;
    const std::optional<LeaseDefaults> defaults = habitsOf(lock.family).lease;
    return verdict.wasRenewed || (defaults && Milliseconds(lock.lease) <= defaults->ttl);
}

/// Whether the key and its value identify a library. A cached script shows only that some client has used the library.
bool showsItsLibrary(const LockRecord& lock)
{
    const FamilyRegistry& registry = FamilyRegistry::instance();
    const auto isLibrary = [&registry](FamilyId id) { return id != FamilyId::None && id != registry.byName("plain"); };
    if (!isLibrary(lock.family) || lock.type != KeyType::String)
        return isLibrary(lock.family);

    KeySample sample { lock.key, lock.token, lock.hasDeadline() ? lock.lease.count() : -1 };
    sample.explicitMatch = true;
    return isLibrary(registry.recognise(sample).id);
}

/// A claim can store a library's kind of token too, so the library decides only while the group does not grow.
bool isKnownLock(const SharedLock& lock)
{
    return lock->extras->isMarked || (showsItsLibrary(*lock) && !evidenceIn(*lock).isGroupGrowing);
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
        if (isKnownLock(lock))
            return false;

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
    if (target.lacksPassword() && !target.usesPasswordCommand)
        texts += textForProgram(
            StepText::tr("The command omits the password, so add a password option such as --askpass."),
            StepText::tr("The command omits the password, so set REDISCLI_AUTH before you run it."));
    if (target.isSavedReadOnly)
        texts += StepText::tr("The saved connection is read-only, so clear that setting first.");
    return texts;
}

QByteArray firstKeyOf(const Problem& problem)
{
    return problem.locks.empty() ? problem.keys.first() : problem.locks.front()->key;
}

/// The order of a problem's keys can change, so a diagnosis of any of them counts.
bool wasProblemJustDiagnosed(const Problem& problem, const CommandTarget& target)
{
    return problem.locks.empty()
        ? target.hasJustDiagnosed(firstKeyOf(problem))
        : target.hasJustDiagnosed(problem.locks.front()->key, problem.locks.front()->firstSeen);
}

bool wasProblemDiagnosed(const Problem& problem, const CommandTarget& target)
{
    return target.isLastDiagnosis() || target.hasDiagnosed(firstKeyOf(problem))
        || problem.keys.contains(target.diagnosedKey) || wasProblemJustDiagnosed(problem, target);
}

/// Empty if the command would lead back to the one that suggests it.
QString commandForFirstKey(const char* name, const Problem& problem, const CommandTarget& target)
{
    if (wasProblemDiagnosed(problem, target) || (target.isShown && qstrcmp(name, "show") == 0))
        return {};
    return SuggestedCommand(name).key(firstKeyOf(problem)).database(problem.database).text(target);
}

/// Only `show` prints the value.
QString commandForValue(const QByteArray& key, const Problem& problem, const CommandTarget& target)
{
    return target.isShown ? QString() : SuggestedCommand("show").key(key).database(problem.database).text(target);
}

/// `command` does the action. If it is empty, the step is only advice.
NextStep stepWithAction(StepAction action, const QString& text, const QString& command)
{
    return { .text = text, .command = command, .action = command.isEmpty() ? StepAction::None : action };
}

/// An observation that is long enough for every rule needs no presumption.
NextStep stepForPresumedHold(const Problem& problem, const CommandTarget& target)
{
    constexpr auto conclusive = std::chrono::duration_cast<std::chrono::minutes>(2 * threshold::oldWithoutTtl);
    if (target.diagnosedFor >= conclusive || wasProblemJustDiagnosed(problem, target)) {
        return { StepText::tr("This may be a new hold with the same token, so a release is not safe yet. Check whether "
                              "the holder is still running."),
            {} };
    }
    return stepWithAction(StepAction::Diagnose,
        StepText::tr("This may be a new hold with the same token, so a release is not safe yet. A longer "
                     "diagnosis can confirm the problem."),
        SuggestedCommand("diagnose")
            .key(firstKeyOf(problem))
            .option("duration", QByteArray::number(qint64(conclusive.count())) + 'm')
            .database(problem.database)
            .text(target));
}

/// Whether an observation has just found this problem in each of the holds, which are now only presumed to continue.
bool wasJustProven(const Problem& problem)
{
    const auto wasProven = [](const SharedLock& lock) {
        return assess(*lock).recentProofAge && assess(*lock, evidenceIn(*lock).provenUntil).isWarning();
    };
    return problem.verdict.recentProofAge && std::ranges::all_of(problem.locks, wasProven);
}

bool mayAdviseTrace(const Problem& problem, const CommandTarget& target)
{
    const bool wasTried
        = (target.wantedTrace && wasProblemDiagnosed(problem, target)) || wasProblemJustDiagnosed(problem, target);
    return !evidenceIn(*problem.locks.front()).isTraced() && !target.isTraceRefused && !wasTried;
}

NextStep stepForClaims(const Problem& problem, const CommandTarget& target)
{
    Problem claims = problem;
    std::erase_if(claims.locks, isKnownLock);

    const QString text = claims.locks.size() < problem.locks.size()
        ? StepText::tr("The other keys may be permanent claims, such as unique names. If they are locks, declare their "
                       "group as a mutex.")
        : StepText::tr("No similar key was seen to be released, so this may be a permanent claim, such as a "
                       "unique name. If it is a lock, declare its group as a mutex.");
    return { text, commandForFirstKey("show", claims, target) };
}

/// One step for each batch of `locks`.
QList<NextStep> releaseCommandSteps(const std::vector<SharedLock>& locks, const Problem& problem, const QString& text,
    const CommandTarget& target, size_t batchSize)
{
    const QLatin1StringView kind = problemKindName(problem.kind);
    const Clock& clock = SystemClock::instance();
    QList<NextStep> steps;
    const size_t batches = (locks.size() + batchSize - 1) / batchSize;
    for (size_t i = 0; i < std::min(batches, mostSuggestedBatches); ++i) {
        const auto batch = std::span(locks).subspan(i * batchSize, std::min(batchSize, locks.size() - i * batchSize));
        const SuggestedRelease release = suggestedRelease(
            batch, QByteArray(kind.data(), kind.size()), target, clock.now(), clock.wallNow().toMSecsSinceEpoch());
        if (release.command.isEmpty()) {
            const QString advice
                = StepText::tr("A release command would reveal the lock's short value, so run diagnose to get one.");
            const SuggestedCommand diagnose
                = SuggestedCommand("diagnose").key(batch.front()->key).database(problem.database);
            steps.append(stepWithAction(StepAction::Diagnose, text + u' ' + advice, diagnose.text(target)));
            continue;
        }

        QStringList warnings { repeatedStepWarning(problem.verdict), release.warning };
        if (i == 0)
            warnings += prerequisitesOf(target);
        warnings.removeAll(QString());
        const QString action = i == 0 ? text : StepText::tr("Then release batch %1 of %2.").arg(i + 1).arg(batches);
        steps.append({ (QStringList(action) + warnings).join(u' '), release.command, warnings.join(u' '), {},
            StepAction::ForceRelease });
    }
    if (batches > mostSuggestedBatches)
        steps.append({ StepText::tr("Run diagnose again for the remaining locks."), {} });
    return steps;
}

QList<NextStep> releaseSteps(const Problem& problem, const QString& text, const CommandTarget& target, size_t batchSize)
{
    for (const SharedLock& lock : problem.locks) {
        if (const QString advice = dataAdvice(*lock); !advice.isEmpty())
            return { { advice, commandForValue(lock->key, problem, target) } };
    }
    if (problem.verdict.isPresumed && !wasJustProven(problem))
        return { stepForPresumedHold(problem, target) };
    // The holders of a deadlock are alive, but they can never finish.
    const auto isSpared
        = [&problem](const SharedLock& lock) { return !adviceInsteadOfRelease(*lock, problem.verdict).isEmpty(); };
    if (problem.kind != ProblemKind::Deadlock && !problem.locks.empty() && std::ranges::all_of(problem.locks, isSpared))
        return { { adviceInsteadOfRelease(*problem.locks.front(), problem.verdict), {} } };

    std::vector<SharedLock> locks;
    std::ranges::copy_if(problem.locks, std::back_inserter(locks), isReleasable);
    if (mayBePermanentClaims(problem)) {
        std::erase_if(locks, std::not_fn(isKnownLock));
        return releaseCommandSteps(locks, problem, text, target, batchSize) << stepForClaims(problem, target);
    }

    // A trace that lags behind a busy key may have seen neither its value nor its renewals.
    const auto isOnlyTraced = [](const SharedLock& lock) { return !lock->id.isValid(); };
    if (locks.empty() && problem.kind == ProblemKind::Blocking && problem.verdict.liveness == Liveness::Unknown
        && std::ranges::all_of(problem.locks, isOnlyTraced)) {
        return { { StepText::tr("The trace has not shown whether the holder is working. Inspect the key's value and "
                                "TTL, and check whether the holder is still running."),
            commandForFirstKey("show", problem, target) } };
    }
    if (locks.empty())
        return { { text, commandForFirstKey("show", problem, target) } };
    // Releasing one lock is enough to break a cycle.
    if (problem.kind == ProblemKind::Deadlock)
        locks.resize(1);
    return releaseCommandSteps(locks, problem, text, target, batchSize);
}

/// The evidence is too weak for a ready release command. After a diagnosis of that key, the step names the remedy.
NextStep stepForRefusalWithoutTtl(const Problem& problem, const CommandTarget& target)
{
    if (wasProblemDiagnosed(problem, target) && std::ranges::all_of(problem.locks, isReleasable)
        && dataAdvice(*problem.locks.front()).isEmpty()) {
        return { StepText::tr("Check whether the holder is still running. If it has stopped, remove the lock with "
                              "force-release, because a lock without a TTL refuses every later attempt."),
            {} };
    }
    return stepWithAction(StepAction::Diagnose,
        StepText::tr("Check whether the holder is still running. If it has stopped, every later attempt "
                     "is refused too, because the lock has no TTL."),
        commandForFirstKey("diagnose", problem, target));
}

/// Skipped attempts and standbys are harmless only while the holder lives.
QString adviceForHarmlessBlocking(const Assessment& verdict)
{
    const QString holder = verdict.liveness == Liveness::Alive
        ? StepText::tr("The holder is active.")
        : StepText::tr("Check whether the holder is still running.");
    const QString others = verdict.isOnlyRefused()
        ? StepText::tr("While it works, a skipped attempt may be normal.")
        : StepText::tr("While it works, the waiters may be standby processes.");
    return holder + u' ' + others;
}

QList<NextStep> blockingSteps(const Problem& problem, const CommandTarget& target, size_t batchSize)
{
    if (problem.locks.empty())
        return { { traceKindFix(TraceFinding::Kind::Blocking), {} } };
    if (rules::isTakenOver(*problem.locks.front()))
        return { { textForProgram(
                       StepText::tr("An operator has taken this lock over. Ask that operator before you change it. "
                                    "If a recorder was running, history --actions names the operator."),
                       StepText::tr("An operator has taken this lock over. Ask that operator before you change it.")),
            {} } };
    if (problem.severity == TraceSeverity::Info && roleOf(*problem.locks.front()).role == LockRole::QueuedJob)
        return { { StepText::tr("Check that the job is still queued, scheduled or running. The lock of a deleted job "
                                "refuses new jobs until it is removed or expires."),
            {} } };
    if (problem.severity == TraceSeverity::Info
        && (problem.verdict.isOnlyRefused() || problem.verdict.lastSign == unknownTime)
        && (evidenceIn(*problem.locks.front()).isGroupNeverReleased
            || evidenceIn(*problem.locks.front()).isGroupGrowing))
        return { { StepText::tr("Similar keys are rarely or never released. Unless they are meant to expire, check "
                                "whether the holder is still running."),
            {} } };
    if (problem.severity == TraceSeverity::Info && problem.verdict.isOnlyRefused()
        && !problem.locks.front()->hasDeadline() && !problem.verdict.mayStillRenew())
        return { stepForRefusalWithoutTtl(problem, target) };
    if (problem.severity == TraceSeverity::Info)
        return { { adviceForHarmlessBlocking(problem.verdict), {} } };
    if (evidenceIn(*problem.locks.front()).isExhaustedCounter) {
        return { { StepText::tr("A crashed holder never returns its permit. Count the running holders, and add the "
                                "missing permits with the library. Deleting the key frees none."),
            {} } };
    }
    QList<NextStep> steps;
    if (mayAdviseTrace(problem, target)) {
        steps.append(
            stepWithAction(StepAction::Diagnose, StepText::tr("Diagnose the lock to identify its holder and waiters."),
                SuggestedCommand("diagnose").key(firstKeyOf(problem)).database(problem.database).text(target)));
    }
    const auto hasJob = [](const SharedLock& lock) { return jobStateOf(*lock) == JobState::Found; };
    if (problem.verdict.mayStillRenew() || std::ranges::all_of(problem.locks, hasJob)) {
        steps.append({ traceKindFix(TraceFinding::Kind::Blocking), {} });
        if (rules::mayBeOneMultiLock(problem)) {
            steps.append({ StepText::tr("One thread holds these locks. If they form a multi-lock, its waiters stay "
                                        "blocked until all of them are free."),
                {} });
        }
        return steps;
    }
    const QString text = mayBeCooldown(problem)
        ? StepText::tr("If this key is a cooldown that is meant to expire, leave it. Otherwise, check whether the "
                       "holder is still running. If not, release the lock.")
        : StepText::tr("Check whether the holder is still running. If not, release the lock.");
    return steps + releaseSteps(problem, text, target, batchSize);
}

QList<NextStep> declarationSteps(const Problem& problem)
{
    const std::optional<LockRole> role = fittingRoleOf(problem);
    if (!role)
        return {};
    const QString text = role == LockRole::Leader
        ? StepText::tr("If this is a leader with standbys, add these lines to %1:")
        : role == LockRole::Throttle ? StepText::tr("If this key is meant to expire, add these lines to %1:")
                                     : StepText::tr("If a queued job releases this lock later, add these lines to %1:");
    // No two problems of a diagnosis have the same rule, database and first key.
    const QByteArray origin
        = QByteArray::number(problem.database) + ' ' + ruleName(problem.rule).latin1() + ' ' + problem.keys.first();
    const QString declaration = declarationOfKeys(problem.keys, *role, origin);
    if (declaration.isEmpty())
        return {};
    return { { text.arg(standardFamilyFile()), {}, {}, declaration } };
}

QString failingAdvice(const PeriodValues& values)
{
    if (values.trouble)
        return capitalized(errorHint(*values.trouble));
    if (values.errorCode == "NOSCRIPT") {
        return StepText::tr(
            "Make the clients fall back to EVAL, because a restart, a failover or SCRIPT FLUSH empties the script "
            "cache. If they cannot, restart them so that they load their scripts again.");
    }
    if (values.errorCode == "READONLY")
        return StepText::tr("Clients are writing to a replica. Point them to the master.");
    if (values.errorCode == "WRONGTYPE")
        return StepText::tr("Give the lock a name that nothing else uses. The key may hold the application's data.");
    if (values.errorCode == "ERR") {
        return StepText::tr("The release script stops before it deletes the key. Look for its error in the "
                            "application's log, and run ACL LOG to see whether one of its commands is denied.");
    }
    if (values.errorCode == "NOPERM")
        return StepText::tr(
            "Run ACL LOG to see what is denied. A release may need other keys and channels than the lock.");
    if (values.errorCode == "CROSSSLOT")
        return StepText::tr("If a client locks several keys in one command, give those keys the same hash tag.");
    return StepText::tr("Check the server's memory, persistence and replication.");
}

NextStep stepForRefusingKey(const Problem& problem, const CommandTarget& target)
{
    if (problem.verdict.holdsData)
        return { dataCollisionFix(), commandForValue(firstKeyOf(problem), problem, target) };
    if (!problem.values.mayBeData)
        return { StepText::tr("If the process that wrote this value or entry has stopped, remove what it left."), {} };
    if (wasProblemDiagnosed(problem, target))
        return { possibleDataAdvice(), commandForValue(firstKeyOf(problem), problem, target) };
    return stepWithAction(StepAction::Diagnose,
        StepText::tr("This key may also be application data. If it is a lock, diagnose it by name."),
        commandForFirstKey("diagnose", problem, target));
}

/// For a problem that no release can solve.
NextStep adviceStep(const Problem& problem, const CommandTarget& target)
{
    // The steps of the hold are printed above the advice. A leader and a holder that never releases stop on purpose.
    const HoldFault fault = problem.values.holdFault;
    const bool mayStopOnPurpose = problem.rule == Rule::LeaderExpired || problem.rule == Rule::NeverReleased;
    if (fault != HoldFault::None && (fault != HoldFault::StoppedRenewing || !mayStopOnPurpose))
        return { holdFaultAdvice(fault), {} };

    switch (problem.rule) {
    case Rule::WritesRefused:
    case Rule::CommandErrors:
        return stepWithAction(
            StepAction::CheckServer, failingAdvice(problem.values), SuggestedCommand("doctor").text(target));
    case Rule::DroppedByServer:
        return stepWithAction(StepAction::CheckServer,
            StepText::tr("Check whether the work ran twice, and why the server dropped the keys."),
            SuggestedCommand("doctor").text(target));
    case Rule::RepeatedExpiry:
        return {
            StepText::tr(
                "Check that holders release the lock. If their work outlasts the TTL, raise the TTL or renew the lock.")
                + u' ' + StepText::tr("This is normal if the key is a rate limiter."),
            {}
        };
    case Rule::RepeatedRun:
        return { StepText::tr("If the job must run only once, keep its lock for a minimum time."), {} };
    case Rule::LeaderExpired:
        return { StepText::tr("Check why the leader stopped, and that it or a standby is running."), {} };
    case Rule::NeverReleased:
        return { unseenReleaseFix(), {} };
    case Rule::WaitersOnFreeLock:
        if (problem.values.longestHoldMs > 0)
            return { StepText::tr("Check that notifications reach the waiters, especially through a proxy. If they "
                                  "poll, shorten their retry interval and allow more attempts."),
                {} };
        if (problem.values.isSemaphoreMissing)
            return { StepText::tr(
                         "Set the permits with the library. Either they were never set, or the key was removed."),
                {} };
        return { traceKindFix(TraceFinding::Kind::MissedWakeup), {} };
    case Rule::NoFreePermit:
        return { StepText::tr("A crashed holder never returns its permit. Count the running holders, and return the "
                              "permits of those that have stopped."),
            {} };
    case Rule::InvalidTtl:
        return { StepText::tr("Make the clients send a TTL that is a positive integer."), {} };
    case Rule::RefusingKey:
        return stepForRefusingKey(problem, target);
    case Rule::Saturated:
    case Rule::LongWaits:
        return { traceKindFix(TraceFinding::Kind::Contention), {} };
    default:
        break;
    }
    if (problem.finding && !problem.hasEnded())
        return { problem.finding->fix, {} };
    return { problem.ending == HoldEnd::Expired
            ? StepText::tr("The hold has ended, so it needs no release. Check whether its holder was still working.")
            : StepText::tr("The hold has ended, so it needs no release."),
        {} };
}

/// What replaces the usual steps because of the present state of a remembered hold; empty if nothing does.
std::optional<NextStep> stepSparingRememberedHold(const Problem& problem, const CommandTarget& target)
{
    for (const SharedLock& lock : problem.locks) {
        const QString show = commandForValue(lock->key, problem, target);
        if (holdsApplicationData(*lock))
            return NextStep { dataCollisionFix(), show };
        // An incident does not say whether the recorder's trace has found the value to be data.
        if (lock->hasToken && hasDataValue(*lock) && !rules::isTakenOver(*lock))
            return NextStep { possibleDataAdvice(), show };
        // A holder that was reported as silent or gone may have resumed its work.
        if (problem.kind != ProblemKind::Deadlock && problem.severity != TraceSeverity::Info
            && assess(*lock).mayStillRenew())
            return NextStep { traceKindFix(TraceFinding::Kind::Blocking), {} };
    }
    return {};
}

QList<NextStep> observedSteps(const Problem& problem, const CommandTarget& target, size_t size)
{
    if (rules::isExpiredPredecessor(problem)) {
        return { { StepText::tr("Check whether that holder had died. If it was only stalled, it continued its work "
                                "while the next holder had the lock."),
            {} } };
    }
    if (!problem.isAboutCurrentHolds())
        return QList<NextStep> { adviceStep(problem, target) } + declarationSteps(problem);
    if (problem.verdict.holdsData)
        return { { dataCollisionFix(), commandForValue(firstKeyOf(problem), problem, target) } };
    if (problem.verdict.isQueue && problem.severity != TraceSeverity::Info) {
        return releaseSteps(problem,
            StepText::tr("Check whether the first waiter is still running. If not, remove it from the queue."), target,
            size);
    }
    if (problem.finding && problem.finding->cycle.size() == 1) {
        return { { StepText::tr("If a thread dump confirms the deadlock, restart the holder's process. To prevent it, "
                                "release a read lock before requesting the write lock."),
            {} } };
    }
    if (problem.kind == ProblemKind::Deadlock) {
        const QString text = problem.certainty == TraceCertainty::Observed
            ? StepText::tr("To break the cycle, restart one of these clients or release one of the locks.")
            : StepText::tr("If thread dumps confirm the deadlock, restart one of these clients or release one of the "
                           "locks to break the cycle.");
        return releaseSteps(problem, text, target, size)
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

QList<NextStep> rememberedSteps(Problem problem, const CommandTarget& target, size_t batchSize)
{
    const bool hasHolds = problem.isAboutCurrentHolds();
    problem.remembered.reset();
    // An incident keeps neither the holds that this connection cannot see nor the details of a locking error.
    if (!hasHolds && (problem.isAboutCurrentHolds() || problem.rule == Rule::Misuse || problem.rule == Rule::LostLock))
        return {};
    if (problem.rule == Rule::WorkOutlastsTtl)
        return { { traceKindFix(TraceFinding::Kind::WorkOutlastsTtl), {} } };
    if (const std::optional<NextStep> step = hasHolds ? stepSparingRememberedHold(problem, target) : std::nullopt)
        return { *step };
    // A wait cycle can end by a timeout while its holds continue, and an incident does not keep a refusing key's value.
    problem.certainty = TraceCertainty::Probable;
    problem.values.mayBeData = true;
    // The incident may be older than the evidence of its holds.
    problem.verdict.recentProofAge.reset();
    QList<NextStep> steps = observedSteps(problem, target, batchSize);
    // This observation has not seen the waiters and renewals that decide which role could make the lock normal.
    steps.removeIf([](const NextStep& step) { return !step.declaration.isEmpty(); });
    return steps;
}

/// A client that spins resumes its loop at the next hold, so a release alone does not relieve the server.
void addPauseBeforeRelease(QList<NextStep>& steps, const Problem& problem)
{
    const auto hasSpinningClient = [](const SharedLock& lock) {
        return std::ranges::count(evidenceIn(*lock).findings, TraceFinding::Kind::BusyRetry, &TraceFinding::kind) > 0;
    };
    const auto release = std::ranges::find(std::as_const(steps), StepAction::ForceRelease, &NextStep::action);
    if (release == steps.cend() || problem.kind == ProblemKind::Deadlock
        || std::ranges::none_of(problem.locks, hasSpinningClient))
        return;

    steps.insert(release,
        { StepText::tr("A client retries without a pause, and will do so again after a release. First make it wait "
                       "at least 10 ms between attempts."),
            {} });
}

void addPasswordAdviceToSteps(QList<NextStep>& steps, const CommandTarget& target)
{
    const QString advice = target.passwordCommandAdvice();
    const auto first = std::ranges::find_if(steps, [](const NextStep& step) { return !step.command.isEmpty(); });
    if (advice.isEmpty() || first == steps.end())
        return;

    first->text += u' ' + advice;
    first->warning = QString(first->warning + u' ' + advice).trimmed();
}

} // namespace

SuggestedRelease suggestedRelease(std::span<const SharedLock> locks, const QByteArray& reason,
    const CommandTarget& target, SteadyTime now, qint64 wallMs)
{
    SuggestedRelease release;
    QList<SuggestedHold> holds;
    for (const SharedLock& lock : locks) {
        if (!isReleasable(lock) || (!target.isOnScreen && !PublicToken(*lock)))
            continue;
        // A record from a recording has only the fingerprint.
        const bool isPrint = isFingerprint(lock->token);
        SuggestedHold hold { lock->key, fingerprintOnScreen(*lock).toLatin1(), lock->hasDeadline() ? "any" : "never" };
        // Several libraries keep one random token for the lifetime of a lock object.
        const TokenScope scope = isPrint ? TokenScope::Shared : tokenScopeOf(lock->token, lock->type, lock->family);
        if (scope != TokenScope::Timed && hasSteadyDeadline(*lock, now)) {
            const qint64 leftMs = std::chrono::duration_cast<Milliseconds>(lock->deadline - now).count();
            hold.expiry = rfc3339(QDateTime::fromMSecsSinceEpoch(wallMs + leftMs)).toLatin1();
        } else if (scope == TokenScope::Random && release.warning.isEmpty()) {
            release.warning
                = StepText::tr("The next hold may reuse this token, so run the command only once and without delay.");
        } else if (!identifiesHold(scope)) {
            release.warning = StepText::tr("The next holder may write the same token, so check the holder right before "
                                           "you run the command, and run it only once.");
        }
        holds.append(hold);
    }

    const auto mayHaveBlockedHolder = [now](const SharedLock& lock) {
        const Assessment verdict = assess(*lock, now);
        return isReleasable(lock) && verdict.problem != ProblemKind::Deadlock
            && !blockedHolderEvidence(*lock, verdict).isEmpty();
    };
    if (std::ranges::any_of(locks, mayHaveBlockedHolder))
        release.warning = QString(blockedHolderWarning() + u' ' + release.warning).trimmed();

    if (!holds.isEmpty()) {
        release.command = SuggestedCommand("force-release")
                              .holds(holds)
                              .option("reason", reason)
                              .database(locks.front()->database)
                              .text(target);
    }
    return release;
}

QString adviceInsteadOfRelease(const LockRecord& lock, const Assessment& verdict)
{
    if (QString advice = dataAdvice(lock); !advice.isEmpty())
        return advice;
    if (verdict.problem == ProblemKind::Deadlock)
        return {};
    if (verdict.mayStillRenew())
        return traceKindFix(TraceFinding::Kind::Blocking);
    if (isInSlowStep(lock, verdict)) {
        return StepText::tr(
            "Leave the lock: its holder is connected, and no waiter was seen. If one step of the work can "
            "outlast the TTL, raise the TTL or renew the lock from a separate thread.");
    }
    if (!expiresWithoutWatchdog(lock, verdict))
        return {};
    return StepText::tr("No release is needed: unless it is renewed, the lock expires within a minute. The holder may "
                        "only be stalled, so check whether its process is paused or overloaded.");
}

QList<NextStep> nextSteps(const Problem& problem, const CommandTarget& target, int batchSize)
{
    // A fix needs no further step, and nothing is known about a hold whose problem was not seen again.
    const bool mayRecur = problem.resolution == Resolution::NotSeen && !isKindOfStuckHolds(problem.kind);
    if (problem.hasEnded() && problem.resolution != Resolution::HoldEnded && !mayRecur)
        return {};
    const auto size = size_t(std::max(batchSize, 1));
    QList<NextStep> steps
        = problem.remembered ? rememberedSteps(problem, target, size) : observedSteps(problem, target, size);
    // A declaration silences the problem, so it stays the last resort.
    const bool endsWithDeclaration = !steps.isEmpty() && !steps.constLast().declaration.isEmpty();
    if (const QString setting = librarySettingAdvice(problem);
        !setting.isEmpty() && problem.values.holdFault != HoldFault::WrongToken) {
        const NextStep step { .text = setting,
            .command = {},
            .namesCause = isLibrarySettingTheCause(problem) && problem.values.holdFault == HoldFault::None };
        steps.insert(steps.size() - (endsWithDeclaration ? 1 : 0), step);
    }

    addPauseBeforeRelease(steps, problem);
    addPasswordAdviceToSteps(steps, target);
    for (NextStep& step : steps) {
        const bool isPlainAdvice = step.action == StepAction::None && step.declaration.isEmpty();
        if (isPlainAdvice && problem.kind == ProblemKind::LeaseTooShort)
            step.action = StepAction::TestLock;
    }
    return steps;
}

} // namespace lockscope
