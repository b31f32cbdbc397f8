// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/checks/schedules.h"

#include "lab/model/stresstext.h"

namespace lockscope::schedules {

namespace {

using Failure = StepProxy::Failure;

/// Long enough for a client's quick retries to fail too. A client that keeps retrying then gets through.
constexpr Milliseconds commandFaultLength { 700 };
constexpr Milliseconds reconnectionLimit { 4000 };
constexpr Milliseconds recoveryPause { 100 };
constexpr int recoveryAttempts = 3;
constexpr LockPhase phasesOfRound[] { Acquire, Renew, Release };

QString commandFailureText(Failure failure)
{
    if (failure == Failure::Outage)
        return StressText::tr("The server becomes unreachable for %1, so PING fails too.");
    if (failure == Failure::RefusedWrites)
        return StressText::tr("The server starts refusing %1's writes, also inside scripts.");
    return failure == Failure::ErrorReply ? StressText::tr("The server starts replying to %1 with errors.")
        : failure == Failure::LostCommand ? StressText::tr("%1's connection closes before its command arrives.")
                                          : StressText::tr("%1's connection closes before the reply arrives.");
}

Task<LockCallPtr> performWithFailure(Trial& trial, LockPhase phase, Failure failure, int command)
{
    trial.proxy(A).failFrom(command, failure);
    trial.noteFault(A, commandFailureText(failure));

    const LockCallPtr call = trial.begin(A, phase);
    const auto hasReplied = [&call] { return call->reply.has_value(); };
    const StepProxy& proxy = trial.proxy(A);
    const auto isStruck = [&] { return hasReplied() || proxy.log().size() > call->firstCommand + size_t(command); };
    co_await trial.waitUntil(isStruck, SteadyTime::max());
    co_await trial.waitFor(hasReplied, commandFaultLength);

    trial.proxy(A).heal();
    co_await trial.finish(call);
    co_return call;
}

/// Whether A can acquire, renew and release a lock. With `forgetsScripts`, each of these meets NOSCRIPT.
Task<bool> completesRound(Trial& trial, bool forgetsScripts)
{
    for (const LockPhase phase : phasesOfRound) {
        if (phase == Renew && !trial.profile().canRenew())
            continue;
        if (forgetsScripts)
            trial.proxy(A).forgetScripts();
        const LockCallPtr call = co_await trial.perform(A, phase);
        if (phase != Release && !call->isYes())
            co_return false;
    }
    const LockCallPtr successor = co_await acquireSoon(trial, B);
    co_return successor->isYes();
}

/// A lock may fail once after a fault, so each round uses a new key. Only the last round's steps are kept.
Task<> requireRecovery(Trial& trial, QString fault, Milliseconds limit, Mistake mistake)
{
    const SteadyTime::duration end = trial.runningTime() + limit * trial.patience();
    for (int attempt = 1;; ++attempt) {
        trial.noteFault(fault);
        const bool isLastChance = attempt >= recoveryAttempts && trial.runningTime() > end;
        const bool forgetsScripts = attempt == 1 && mistake == Mistake::NeverReloadsScripts;
        const bool hasRecovered = co_await completesRound(trial, forgetsScripts);
        if (hasRecovered)
            co_return;
        if (isLastChance)
            co_await trial.convict(mistake);

        co_await trial.startOver();
        co_await trial.sleep(recoveryPause);
    }
}

Task<> requireRefusalAfterDelay(Trial& trial, LockCallPtr attempt)
{
    const Tenure tenure = co_await takeOver(trial, B);
    const bool hasRepliedEarlier = attempt->reply.has_value();
    trial.proxy(A).heal();
    trial.noteFault(A, StressText::tr("The replies reach %1."));

    co_await trial.finish(attempt);
    if (!attempt->isYes())
        co_return;
    if (hasRepliedEarlier)
        co_await trial.undecided();

    // Once B's lock has expired too, a retry may have acquired the lock properly.
    co_await requireWithinLease(trial, tenure.grant);
    co_await trial.convict(Mistake::IgnoresElapsedTime);
}

} // namespace

Task<> failedAcquisition(Trial& trial, Failure failure, int command, bool isHeld)
{
    LockCallPtr rival;
    if (isHeld)
        rival = co_await acquireFree(trial, B);
    const LockCallPtr attempt = co_await performWithFailure(trial, Acquire, failure, command);
    if (!attempt->isYes())
        co_return;

    // The client may have retried with success.
    if (!isHeld)
        rival = co_await trial.perform(B, Acquire);
    if (!rival->isYes())
        co_return;
    co_await requireWithinLease(trial, attempt);
    co_await requireWithinLease(trial, rival);
    co_await trial.convict(Mistake::ErrorTakenForLock);
}

Task<> cleanupAfterFailure(Trial& trial, Failure failure)
{
    // A lock that an ordinary refusal harms has a different mistake, which another check reports.
    const Tenure tenure = co_await hold(trial, B);
    co_await trial.perform(A, Acquire);
    trial.forgetLastStep();
    const KeySnapshot refused = co_await trial.readKeys();
    if (tenure.keys.harmIn(refused) != LockHarm::None)
        co_return;

    StepProxy& proxy = trial.proxy(A);
    proxy.failFrom(0, failure);
    trial.noteFault(A, commandFailureText(failure));
    const LockCallPtr attempt = trial.begin(A, Acquire);
    const auto isStruck = [&] { return attempt->reply || proxy.log().size() > attempt->firstCommand; };
    co_await trial.waitUntil(isStruck, SteadyTime::max());
    proxy.heal();
    co_await requireUnharmed(trial, tenure, attempt, Mistake::CleanupHarmsHolder);
}

Task<> failedRenewal(Trial& trial, Failure failure, int command)
{
    const LockCallPtr grant = co_await acquireFree(trial, A);
    const KeySnapshot before = co_await trial.readKeys(true);
    const LockCallPtr extension = co_await performWithFailure(trial, Renew, failure, command);
    const KeySnapshot after = co_await trial.readKeys();
    if (!extension->isYes() || after.isExtendedSince(before, trial.ttl(A) / 20))
        co_return;

    co_await requireWithinLease(trial, grant);
    co_await trial.convict(Mistake::ErrorTakenForRenewal);
}

Task<> failedRelease(Trial& trial, Failure failure)
{
    co_await acquireFree(trial, A);
    const LockCallPtr release = co_await performWithFailure(trial, Release, failure, 0);
    if (!release->isYes()) {
        trial.noteFault(StressText::tr("The errors end."));
        co_await trial.perform(A, Release);
    }

    const LockCallPtr successor = co_await trial.perform(B, Acquire);
    const KeySnapshot left = co_await trial.readKeys();
    if (successor->isYes())
        co_return;
    if (left.keys.isEmpty())
        co_await trial.undecided();
    const Mistake mistake = release->isYes() ? Mistake::ReleaseHidesError : Mistake::ReleaseNotRepeatable;
    co_await trial.convict(mistake);
}

Task<> closedConnection(Trial& trial)
{
    trial.proxy(A).closeConnections();
    const QString fault = StressText::tr("The server closes A's connections, and accepts new ones.");
    co_await requireRecovery(trial, fault, reconnectionLimit, Mistake::NeverReconnects);
}

Task<> forgottenScripts(Trial& trial)
{
    const QString fault = StressText::tr("The server loses its scripts.");
    co_await requireRecovery(trial, fault, 5 * recoveryPause, Mistake::NeverReloadsScripts);
}

Task<> lostMinority(Trial& trial, int firstServer)
{
    const int minority = (trial.serverCount() - 1) / 2;
    for (int i = 0; i < minority; ++i) {
        const int server = (firstServer + i) % trial.serverCount();
        trial.proxy(A).takeDown(server);
        trial.proxy(B).takeDown(server);
    }

    const QString fault = StressText::tr("A minority of the masters becomes unreachable.");
    co_await requireRecovery(trial, fault, 10 * recoveryPause, Mistake::NeedsEveryMaster);
}

Task<> splitMasters(Trial& trial)
{
    const int half = trial.serverCount() / 2;
    for (int server = 0; server < trial.serverCount(); ++server)
        trial.proxy(server < half ? B : A).takeDown(server);
    trial.noteFault(StressText::tr("A reaches at most half of the masters, and B reaches only the others."));

    const LockCallPtr first = co_await trial.perform(A, Acquire);
    if (!first->isYes())
        co_return;
    co_await trial.perform(B, Acquire);
    co_await trial.convict(Mistake::AcceptsMinority);
}

// A client may ask its masters all at once or in turn, so the delay begins with the first command after which a
// majority has granted the lock.
Task<> slowQuorum(Trial& trial)
{
    StepProxy& proxy = trial.proxy(A);
    const int quorum = trial.serverCount() / 2 + 1;
    bool givesUpEarly = false;

    for (int command = 0; command < trial.profile().acquireCommands; ++command) {
        proxy.withholdRepliesFrom(command);
        const LockCallPtr attempt = trial.begin(A, Acquire);
        const auto isDelayed = [&] { return proxy.isWithholding() || attempt->reply; };
        co_await trial.waitUntil(isDelayed, SteadyTime::max());
        co_await trial.sleep(trial.ttl(A) / 10);

        const KeySnapshot keys = co_await trial.readKeys();
        if (keys.serverCount() >= quorum && !attempt->reply) {
            trial.noteFault(A, StressText::tr("%1 asks the masters for the lock, and their replies are delayed."));
            co_await requireRefusalAfterDelay(trial, attempt);
            co_return;
        }

        givesUpEarly = givesUpEarly || (attempt->reply && !attempt->isYes());
        proxy.heal();
        co_await trial.finish(attempt);
        co_await trial.startOver();
    }
    if (!givesUpEarly)
        co_await trial.undecided();
}

} // namespace lockscope::schedules
