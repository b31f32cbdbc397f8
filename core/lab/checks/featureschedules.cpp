// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/checks/schedules.h"

#include "lab/model/stresstext.h"

namespace lockscope::schedules {

namespace {

constexpr Milliseconds shortWait { 200 };
/// Lets a waiter that backs off exponentially try again.
constexpr int ttlsAllowedForWaking = 6;
constexpr int ttlsOfLongWait = 3;
constexpr Milliseconds threadHeadStart { 1500 };

/// Returns once B has contacted the server.
Task<LockCallPtr> beginWaiting(Trial& trial, Milliseconds wait)
{
    const StepProxy& proxy = trial.proxy(B);
    const LockCallPtr waiter = trial.begin(B, Acquire, wait);
    const auto hasAsked = [&] { return proxy.log().size() > waiter->firstCommand || waiter->reply; };
    co_await trial.waitUntil(hasAsked, SteadyTime::max());
    trial.noteFault(B, StressText::tr("%1 starts waiting for the lock."));
    co_return waiter;
}

Task<> requireStillWaiting(Trial& trial, LockCallPtr waiter, LockCallPtr grant)
{
    if (waiter->isYes())
        co_await trial.undecided();
    if (waiter->reply)
        co_await trial.notTested(StressText::tr(R"(The adapter stopped waiting before "wait_ms" had passed.)"));
    co_await requireWithinLease(trial, grant);
}

Task<> requireGrant(Trial& trial, LockCallPtr waiter, Milliseconds wait, Mistake mistake)
{
    const SteadyTime deadline = waiter->sentAt + wait;
    if (steadyNow() + 3 * trial.ttl(B) > deadline)
        co_await trial.undecided();

    const SteadyTime::duration freeSince = trial.runningTime();
    const auto hasReplied = [&waiter] { return waiter->reply.has_value(); };
    const bool isOver = co_await trial.waitUntil(hasReplied, deadline + trial.ttl(B));
    if (isOver)
        co_await trial.finish(waiter);
    else
        trial.noteFault(B, StressText::tr("%1 is still waiting several TTLs later."));

    // A waiter that is only woken by its own timeout has missed the lock just the same.
    const bool isLate = !isOver || waiter->repliedAt >= deadline;
    const bool hadChance = trial.runningTime() - freeSince >= trial.ttl(B);
    if (isLate && !hadChance)
        co_await trial.undecided();
    if (isLate || !waiter->isYes())
        co_await trial.convict(mistake);
}

Task<> requireWaiterHolds(Trial& trial, LockCallPtr waiter)
{
    const LockCallPtr rival = co_await trial.perform(A, Acquire);
    if (!rival->isYes())
        co_return;
    if (rival->repliedAt > waiter->lastCommandAt + trial.ttl(B) / 2)
        co_await trial.undecided();
    co_await trial.convict(Mistake::WaiterGetsExpiredLock);
}

void castThreads(Trial& trial)
{
    trial.addThread(A);
    trial.noteWait(StressText::tr("A and B are two threads of one process."));
}

} // namespace

Task<> waiterTimesOut(Trial& trial)
{
    const LockCallPtr grant = co_await acquireFree(trial, A);
    const LockCallPtr waiter = co_await beginWaiting(trial, shortWait);
    const auto hasReplied = [&waiter] { return waiter->reply.has_value(); };
    const bool isOver = co_await trial.waitFor(hasReplied, 10 * shortWait);
    if (!isOver || !waiter->isYes()) // a library need not give up
        co_return;

    co_await trial.finish(waiter);
    co_await requireWithinLease(trial, grant);
    co_await trial.convict(Mistake::WaiterBargesIn);
}

Task<> waiterGivesUp(Trial& trial)
{
    StepProxy& proxy = trial.proxy(B);
    co_await acquireFree(trial, A);
    proxy.withholdRepliesFrom(0);
    const LockCallPtr waiter = co_await beginWaiting(trial, shortWait);
    const auto hasReplied = [&waiter] { return waiter->reply.has_value(); };
    co_await trial.waitFor(hasReplied, 3 * shortWait);
    trial.noteFault(B, StressText::tr("The reply to %1 is delayed until the wait has timed out."));

    proxy.heal();
    const bool isOver = co_await trial.waitFor(hasReplied, 10 * shortWait);
    if (!isOver || waiter->isYes()) // waiterTimesOut() judges these
        co_return;
    co_await trial.finish(waiter);

    const size_t commandsBefore = proxy.log().size();
    co_await trial.perform(A, Release);
    const auto never = [] { return false; };
    co_await trial.waitFor(never, 3 * shortWait);
    if (proxy.log().size() == commandsBefore)
        co_return;

    trial.noteFault(B, StressText::tr("%1 sends further commands."));
    const LockCallPtr successor = co_await acquireSoon(trial, A);
    if (!successor->isYes() && !successor->isError())
        co_await trial.convict(Mistake::WaiterKeepsTrying);
}

Task<> waiterAfterRelease(Trial& trial, bool isInterrupted)
{
    const Milliseconds wait = ttlsAllowedForWaking * trial.ttl(B);
    const LockCallPtr grant = co_await acquireFree(trial, A);
    if (isInterrupted)
        trial.proxy(B).withholdRepliesFrom(0);
    const LockCallPtr waiter = co_await beginWaiting(trial, wait);
    co_await trial.sleep(trial.ttl(A) / 5);
    if (isInterrupted && waiter->reply) // the client's own timeout is shorter than the delay
        co_return;

    co_await requireStillWaiting(trial, waiter, grant);
    co_await trial.perform(A, Release);
    trial.proxy(B).heal();
    co_await requireGrant(trial, waiter, wait, Mistake::WaiterMissesRelease);
    co_await requireWaiterHolds(trial, waiter);
}

Task<> waiterAfterExpiry(Trial& trial)
{
    const Milliseconds wait = (1 + ttlsAllowedForWaking) * trial.ttl(B);
    const LockCallPtr grant = co_await acquireFree(trial, A);
    trial.freeze(A);
    trial.noteFault(A, StressText::tr("%1 pauses."));

    // B should wait for less than its TTL, because a failure after a longer wait is a different mistake.
    co_await trial.sleepUntil(grant->sentAt + trial.ttl(A) / 2);
    const LockCallPtr waiter = co_await beginWaiting(trial, wait);
    co_await trial.sleepUntil(grant->sentAt + trial.ttl(A) * 3 / 4);
    co_await requireStillWaiting(trial, waiter, grant);
    trial.noteWait(StressText::tr("The TTL elapses."));

    const auto hasReplied = [&waiter] { return waiter->reply.has_value(); };
    const bool isOver = co_await trial.waitUntil(hasReplied, waiter->sentAt + 2 * trial.ttl(B));
    if (isOver && !waiter->isYes())
        co_await requireWithinLease(trial, waiter);
    co_await requireGrant(trial, waiter, wait, Mistake::WaiterMissesExpiry);
}

Task<> waiterAfterLongWait(Trial& trial)
{
    const Milliseconds wait = (ttlsOfLongWait + ttlsAllowedForWaking) * trial.ttl(B);
    const LockCallPtr grant = co_await acquireFree(trial, A);
    const LockCallPtr waiter = co_await beginWaiting(trial, wait);
    co_await trial.sleep(ttlsOfLongWait * trial.ttl(B));
    trial.noteWait(StressText::tr("A holds the lock for three times as long as B's TTL."));

    // A library that judges the holder's age by the waiter's TTL lets B in early, so it cannot be tested this way.
    if (waiter->isYes())
        co_await trial.notTested(StressText::tr("The lock does not support clients with different TTLs."));
    co_await requireStillWaiting(trial, waiter, grant);
    co_await trial.perform(A, Release);
    co_await requireGrant(trial, waiter, wait, Mistake::WaiterFailsAfterLongWait);
    co_await requireWaiterHolds(trial, waiter);
}

Task<> threadsExclude(Trial& trial, bool releasesAfterRefusal)
{
    castThreads(trial);
    const Tenure tenure = co_await hold(trial, A);
    trial.thaw(A);
    const LockCallPtr sibling = co_await trial.perform(B, Acquire);
    co_await requireWithinLease(trial, tenure.grant);
    if (sibling->isYes())
        co_await trial.convict(Mistake::ThreadsShareLock);

    if (releasesAfterRefusal) {
        co_await trial.perform(B, Release);
        const LockCallPtr rival = co_await trial.perform(C, Acquire);
        co_await requireWithinLease(trial, tenure.grant);
        if (rival->isYes())
            co_await trial.convict(Mistake::ThreadsShareToken);
        co_return;
    }

    co_await trial.perform(A, Release);
    const LockCallPtr successor = co_await acquireSoon(trial, C);
    if (!successor->isYes())
        co_await trial.convict(Mistake::AttemptErasesToken);
}

Task<> threadsHandOver(Trial& trial, int command)
{
    castThreads(trial);
    co_await acquireFree(trial, A);
    StepProxy& proxy = trial.proxy(A);
    const StopPoint point { command, true };
    proxy.stopAt(point, StepProxy::Scope::Connection);
    const LockCallPtr release = trial.begin(A, Release);
    const auto isStoppedOrOver = [&] { return proxy.isWithholding() || release->reply; };
    co_await trial.waitUntil(isStoppedOrOver, SteadyTime::max());
    trial.noteFault(A, StressText::tr("%1 releases the lock, and the reply is delayed."));

    // If the threads share one connection, B has to wait for the delayed reply.
    const LockCallPtr sibling = trial.begin(B, Acquire);
    const auto hasReplied = [&sibling] { return sibling->reply.has_value(); };
    const bool isAhead = co_await trial.waitFor(hasReplied, threadHeadStart * trial.patience());
    if (isAhead)
        co_await trial.finish(sibling);
    proxy.heal();
    co_await trial.finish(release);
    if (!isAhead)
        co_await trial.finish(sibling);
    if (!sibling->isYes())
        co_return;

    co_await trial.perform(B, Release);
    const LockCallPtr successor = co_await acquireSoon(trial, C);
    if (!successor->isYes())
        co_await trial.convict(Mistake::ReleaseErasesToken);
}

Task<> threadsAfterExpiry(Trial& trial)
{
    castThreads(trial);
    co_await acquireFree(trial, A);
    trial.freeze(A);
    trial.noteFault(A, StressText::tr("%1 pauses."));
    co_await takeOver(trial, C);
    trial.thaw(C);
    co_await trial.perform(C, Release);
    trial.thaw(A);

    // A library may keep other threads out until A has released the lock.
    const LockCallPtr sibling = co_await trial.perform(B, Acquire);
    co_await requireWithinLease(trial, sibling);
    if (!sibling->isYes())
        co_return;

    co_await trial.perform(A, Release);
    const LockCallPtr rival = co_await trial.perform(C, Acquire);
    co_await requireWithinLease(trial, sibling);
    if (rival->isYes())
        co_await trial.convict(Mistake::ThreadsShareToken);
}

} // namespace lockscope::schedules
