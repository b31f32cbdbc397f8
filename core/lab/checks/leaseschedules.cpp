// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/checks/schedules.h"

#include "base/durationtext.h"
#include "lab/model/stresstext.h"

namespace lockscope::schedules {

namespace {

/// How early a lock may expire if its library rounds an absolute expiry time to seconds.
constexpr Milliseconds expiryRounding { 1000 };

void pauseHolder(Trial& trial)
{
    trial.freeze(A);
    trial.noteFault(A, StressText::tr("%1 pauses."));
}

/// Waits up to `limit` for a watchdog, whose timer is overdue after the pause. Returns whether one ran.
Task<bool> resumeHolder(Trial& trial, Milliseconds limit)
{
    const StepProxy& proxy = trial.proxy(A);
    const size_t commandsBefore = proxy.log().size();
    const auto hasWatchdogRun = [&] { return proxy.log().size() > commandsBefore && proxy.isIdle(); };
    trial.thaw(A);

    const bool hasWatchdog = co_await trial.waitFor(hasWatchdogRun, limit);
    const auto never = [] { return false; };
    if (hasWatchdog) // it may send further commands
        co_await trial.waitFor(never, limit / 2);
    trial.noteFault(A, StressText::tr("%1 resumes."));
    co_return hasWatchdog;
}

/// Silence shows that a client has no watchdog only if its process was running, so it has to react promptly.
Task<> requireRunningHolder(Trial& trial)
{
    const LockCallPtr release = trial.begin(A, Release);
    const auto hasReacted = [&] { return release->reply || trial.proxy(A).log().size() > release->firstCommand; };
    const bool isPrompt = co_await trial.waitFor(hasReacted, awaitedTtl(trial, A) / 4);
    if (!isPrompt)
        co_await trial.undecided();
    co_await trial.finish(release);
}

/// A lock that A has revived since that command of its log would have expired unseen after one TTL.
Task<> requireLeaseSince(Trial& trial, size_t command)
{
    const ProxiedCommands log = trial.proxy(A).log();
    const bool mayHaveExpired = command < log.size() && steadyNow() > log[command]->sentAt + trial.ttl(A) * 9 / 10;
    if (mayHaveExpired)
        co_await trial.undecided();
}

/// A stopped client looks dead to the server, so the process is only killed if its lock does not expire.
Task<Tenure> outliveHolder(Trial& trial)
{
    Tenure tenure = co_await tryToTakeOver(trial, B);
    if (tenure.grant->isYes())
        co_return tenure;

    trial.forgetLastStep();
    trial.client(A).kill();
    trial.proxy(A).closeConnections();
    trial.noteFault(A, StressText::tr("%1 is killed, and several TTLs have passed."));
    const LockCallPtr last = co_await trial.perform(B, Acquire);
    if (last->isYes())
        co_await trial.undecided();
    co_return tenure;
}

/// Returns false if the operation ended before it reached the stop point.
Task<bool> interrupt(Trial& trial, LockCallPtr call, StopPoint point)
{
    const StepProxy& proxy = trial.proxy(A);
    const auto isStoppedOrOver = [&] { return proxy.isWithholding() || call->reply; };
    co_await trial.waitUntil(isStoppedOrOver, SteadyTime::max());
    if (!proxy.isWithholding())
        co_return false;

    trial.freeze(A);
    const QString operation = adapterOperationName(call->phase);
    const QString text = point.isReply
        ? StressText::tr("%2 begins its '%1' operation, and pauses before it gets a reply.")
        : StressText::tr("%2 begins its '%1' operation, and pauses before its next command.");
    trial.noteFault(A, text.arg(operation));
    co_return true;
}

Task<Tenure> takeOverFromInterrupted(Trial& trial)
{
    const Tenure tenure = co_await outliveHolder(trial);
    if (tenure.grant->isYes())
        co_return tenure;

    const KeySnapshot left = co_await trial.readKeys();
    if (left.keys.isEmpty())
        co_await trial.undecided();

    // A fencing counter has no TTL either, but it is not what blocks the rival if another key is still alive.
    const Mistake mistake = left.longestTtl() ? Mistake::CrashBlocksLonger : Mistake::TtlSetSeparately;
    co_await trial.convict(mistake);
    co_return tenure;
}

Mistake reasonForLongLife(const LockProfile& profile)
{
    if (!profile.measuredTtl || profile.hasRequestedTtl)
        return Mistake::NoTtl;
    const bool isThousandfold
        = *profile.measuredTtl > 900 * profile.requestedTtl && *profile.measuredTtl < 1100 * profile.requestedTtl;
    return isThousandfold ? Mistake::TtlInWrongUnit : Mistake::TtlTooLong;
}

Task<> requireRenewedLock(Trial& trial, LockCallPtr extension, bool isUnchanged)
{
    const bool isKnownToExtend = trial.profile().renewal->isExtended;
    const LockCallPtr rival = co_await trial.perform(B, Acquire);
    if (!rival->isYes()) {
        const bool expiresWithKey = trial.profile().hasRequestedTtl || trial.profile().fixedTtl;
        if (isUnchanged && !isKnownToExtend && trial.profile().renewal->hadTtl && expiresWithKey)
            co_await trial.convict(Mistake::RenewalHasNoEffect);
        co_return;
    }

    const Milliseconds certain = trial.ttl(A) * 9 / 10 - (isKnownToExtend ? expiryRounding : Milliseconds(0));
    if (rival->repliedAt < extension->sentAt + certain)
        co_await trial.convict(Mistake::RenewalHasNoEffect);
    co_await trial.undecided();
}

} // namespace

Task<> sharedHolders(Trial& trial, LockSharing sharing, int holders)
{
    const LockSharing exclusive;
    const bool isReadLock = sharing.mode == SectionMode::Read;
    const auto outsider = Actor(holders);
    trial.setSharing(A, sharing);
    trial.setSharing(B, isReadLock ? exclusive : sharing);
    for (int holder = 1; holder < holders; ++holder)
        trial.addThread(Actor(holder - 1));

    for (int holder = 0; holder < holders; ++holder) {
        const LockCallPtr call = co_await trial.perform(Actor(holder), Acquire);
        if (!call->isYes())
            co_await trial.convict(Mistake::AdmitsTooFew);
    }
    const LockCallPtr surplus = co_await trial.perform(outsider, Acquire);
    if (surplus->isYes())
        co_await trial.convict(Mistake::AdmitsTooMany);

    // One free permit admits one client, and a writer excludes readers.
    for (int holder = 0; holder < (isReadLock ? holders : 1); ++holder)
        co_await trial.perform(Actor(holder), Release);
    const LockCallPtr successor = co_await trial.perform(outsider, Acquire);
    if (!successor->isYes())
        co_await trial.convict(Mistake::ReleaseKeepsLock);
    const LockCallPtr latecomer = co_await trial.perform(A, Acquire);
    if (latecomer->isYes())
        co_await trial.convict(Mistake::AdmitsTooMany);
}

// The keys' TTLs only explain a result, because a library may keep its expiry times in the values.
Task<> lifetime(Trial& trial)
{
    const LockProfile& profile = trial.profile();
    const Milliseconds ttl = trial.ttl(A);
    const Milliseconds measured = profile.measuredTtl.value_or(Milliseconds(0));
    const bool isSuspect = !profile.hasRequestedTtl && !profile.fixedTtl;

    const Tenure first = co_await hold(trial, A);
    const bool isMeasurable = first.keys.receivedAt - first.grant->sentAt < measured / 2;
    const bool hasOwnTtl = isSuspect && isMeasurable && first.keys.hasTtl(measured, first.grant->sentAt);
    const bool mayOnlyCleanUp = measured > profile.requestedTtl;
    if (hasOwnTtl && !mayOnlyCleanUp)
        co_await trial.convict(Mistake::TtlIgnored, durationText(measured));
    pauseHolder(trial);

    if (isSuspect) {
        co_await trial.sleepUntil(first.grant->sentAt + ttl * 6 / 10);
        trial.noteWait(StressText::tr("A little more than half of the TTL elapses."));
        const LockCallPtr early = co_await trial.perform(B, Acquire);
        if (early->isYes() && profile.measuredTtl && isWithinLease(trial, *first.grant))
            co_await trial.convict(Mistake::TtlTooShort, durationText(measured));
        if (early->isYes())
            co_await trial.undecided();
    }

    const Tenure second = co_await outliveHolder(trial);
    const bool isLate = second.lastRefusalAt > first.grant->repliedAt + ttl * 7 / 4;
    if (second.grant->isYes() && (hasOwnTtl || !(isLate && isSuspect && mayOnlyCleanUp)))
        co_return;
    if (hasOwnTtl)
        co_await trial.convict(Mistake::TtlIgnored, durationText(measured));

    const KeySnapshot left = co_await trial.readKeys();
    const bool isStuckForGood = !left.keys.isEmpty() && !left.longestTtl();
    if (!isSuspect && !isStuckForGood) // the library may have a minimum TTL
        co_await trial.undecided(StressText::tr("The lock did not expire in time for this check."));
    co_await trial.convict(reasonForLongLife(profile), durationText(measured));
}

Task<> renewal(Trial& trial)
{
    const Milliseconds ttl = trial.ttl(A);
    const LockCallPtr grant = co_await acquireFree(trial, A);
    co_await trial.sleepUntil(grant->sentAt + ttl / 2);
    trial.noteWait(StressText::tr("Half of the TTL elapses."));

    const KeySnapshot before = co_await trial.readKeys();
    const LockCallPtr extension = co_await trial.perform(A, Renew);
    const KeySnapshot after = co_await trial.readKeys();
    co_await requireWithinLease(trial, grant);
    if (!extension->isYes() && trial.profile().canRenew())
        co_await trial.undecided();
    if (!extension->isYes())
        co_await trial.convict(Mistake::RenewalRefused);

    if (before.harmIn(after) == LockHarm::Deleted && !after.longestTtl()) {
        const LockCallPtr rival = co_await trial.perform(B, Acquire);
        if (rival->isYes())
            co_await trial.convict(Mistake::RenewalReleases);
    }
    const Milliseconds generous = 10 * std::max(ttl, before.longestTtl().value_or(ttl));
    if (before.longestTtl() && !after.keys.isEmpty() && after.longestTtl().value_or(Milliseconds::max()) > generous)
        co_await trial.convict(Mistake::RenewalNeverExpires);

    co_await trial.sleepUntil(grant->repliedAt + ttl * 21 / 20);
    trial.noteWait(StressText::tr("The original TTL elapses."));
    co_await requireRenewedLock(trial, extension, before.keys == after.keys);

    co_await trial.perform(A, Release);
    const LockCallPtr successor = co_await trial.perform(B, Acquire);
    const KeySnapshot left = co_await trial.readKeys();
    if (!successor->isYes() && !left.keys.isEmpty() && left.hasSameTokenAs(after))
        co_await trial.convict(Mistake::ReleaseKeepsLock);

    // Otherwise the expiry may have freed the lock, and not the release.
    co_await requireWithinLease(trial, extension);
}

Task<> nonHolder(Trial& trial, LockPhase phase)
{
    // B holds the lock once, which shows whether its token differs from A's.
    const Tenure earlier = co_await hold(trial, B);
    trial.thaw(B);
    co_await trial.perform(B, Release);

    const Tenure tenure = co_await hold(trial, A);
    const LockCallPtr attempt = trial.begin(B, Acquire);
    co_await requireUnharmed(trial, tenure, attempt, Mistake::AttemptHarmsHolder);
    if (phase == Acquire)
        co_return;

    const Mistake unchecked = phase == Release ? Mistake::UncheckedRelease : Mistake::UncheckedRenewal;
    const Mistake mistake = tenure.keys.hasSameTokenAs(earlier.keys) ? Mistake::SharedToken : unchecked;
    co_await requireUnharmed(trial, tenure, trial.begin(B, phase), mistake);
}

Task<> formerHolder(Trial& trial, LockPhase phase)
{
    const Tenure first = co_await hold(trial, A);
    pauseHolder(trial);
    const Tenure second = co_await takeOver(trial, B);
    const auto unlessShared
        = [&](Mistake mistake) { return second.keys.hasSameTokenAs(first.keys) ? Mistake::SharedToken : mistake; };

    const size_t commandsBefore = trial.proxy(A).log().size();
    const LockCallPtr noCall;
    co_await resumeHolder(trial, awaitedTtl(trial, A) / 4);
    co_await requireUnharmed(trial, second, noCall, unlessShared(Mistake::UncheckedWatchdog));

    if (phase == Renew && !trial.profile().canRenew()) {
        if (trial.proxy(A).log().size() == commandsBefore)
            co_await trial.notTested(StressText::tr("The adapter does not renew locks."));
        co_return;
    }

    const LockCallPtr late = trial.begin(A, phase);
    const Mistake unchecked = phase == Release ? Mistake::UncheckedRelease : Mistake::UncheckedRenewal;
    co_await requireUnharmed(trial, second, late, unlessShared(unchecked));
    if (phase == Renew && late->isYes())
        co_await trial.convict(Mistake::RenewsLostLock);
}

Task<> lostLock(Trial& trial)
{
    co_await hold(trial, A);
    pauseHolder(trial);
    const Tenure second = co_await takeOver(trial, B);
    trial.thaw(B);
    co_await trial.perform(B, Release);

    // If B's own watchdog has overtaken its release, then A does not find the lock free.
    const KeySnapshot free = co_await trial.readKeys();
    const LockHarm fate = second.keys.harmIn(free);
    if (fate == LockHarm::TtlChanged || fate == LockHarm::Unknown)
        co_await trial.undecided();

    const size_t commandsBefore = trial.proxy(A).log().size();
    const bool hasWatchdog = co_await resumeHolder(trial, awaitedTtl(trial, A));
    KeySnapshot now = co_await trial.readKeys();
    Mistake mistake = Mistake::WatchdogRevivesLock;
    bool claimsLock = false;

    if (now.writtenSince(free).keys.isEmpty() && trial.profile().canRenew()) {
        const LockCallPtr extension = co_await trial.perform(A, Renew);
        now = co_await trial.readKeys();
        mistake = Mistake::RenewalRevivesLock;
        claimsLock = extension->isYes();
    }

    const LockCallPtr rival = co_await trial.perform(B, Acquire);
    const bool isRewritten = !now.writtenSince(free).keys.isEmpty();
    if (isRewritten && (claimsLock || !rival->isYes()))
        co_await trial.convict(mistake);
    if (claimsLock)
        co_await trial.convict(Mistake::RenewsLostLock);
    if (!rival->isYes())
        co_await trial.undecided();

    co_await requireLeaseSince(trial, commandsBefore);
    if (!hasWatchdog && !trial.profile().isBuiltIn)
        co_await requireRunningHolder(trial);
}

Task<> interruptedAcquisition(Trial& trial, StopPoint point)
{
    trial.proxy(A).stopAt(point, StepProxy::Scope::Client);
    const LockCallPtr attempt = trial.begin(A, Acquire);
    const bool isInterrupted = co_await interrupt(trial, attempt, point);
    if (!isInterrupted)
        co_return;
    const KeySnapshot written = co_await trial.readKeys();

    // If B gets the lock before A's could have expired, then A had not taken it, and must not succeed afterwards.
    Tenure tenure = co_await tryToHold(trial, B);
    const bool wasFree = tenure.grant->isYes();
    if (wasFree)
        co_await requireWithinLease(trial, attempt);
    else
        tenure = co_await takeOverFromInterrupted(trial);

    trial.thaw(A);
    trial.noteFault(A, StressText::tr("%1 resumes."));
    const Mistake ofCleanup
        = tenure.keys.hasSameTokenAs(written) ? Mistake::SharedToken : Mistake::ResumedAcquisitionHarms;
    const Mistake mistake = wasFree ? Mistake::AcquisitionNotAtomic : ofCleanup;
    co_await requireUnharmed(trial, tenure, attempt, mistake);
    if (wasFree && attempt->isYes())
        co_await trial.convict(Mistake::AcquisitionNotAtomic);
}

// Only two grants prove a mistake here: in the GETSET algorithm, the loser harmlessly overwrites the winner's value.
Task<> interruptedTakeover(Trial& trial, int command)
{
    co_await acquireFree(trial, C);
    trial.freeze(C);
    trial.noteFault(C, StressText::tr("%1 pauses."));
    co_await trial.sleep(trial.ttl(C) + expiryRounding);
    trial.noteWait(StressText::tr("The TTL elapses."));

    const StopPoint point { command, false };
    trial.proxy(A).stopAt(point, StepProxy::Scope::Client);
    const LockCallPtr attempt = trial.begin(A, Acquire);
    const bool isInterrupted = co_await interrupt(trial, attempt, point);
    if (!isInterrupted)
        co_return;

    const LockCallPtr rival = co_await trial.perform(B, Acquire);
    trial.thaw(A);
    trial.noteFault(A, StressText::tr("%1 resumes."));
    co_await trial.finish(attempt);

    // Refusals count only within the lease too, because a lock may give up an acquisition that took as long as its TTL.
    co_await requireWithinLease(trial, attempt);
    if (rival->isYes() && attempt->isYes())
        co_await trial.convict(Mistake::TakeoverNotAtomic);
}

Task<> interruptedHolder(Trial& trial, LockPhase phase, StopPoint point)
{
    const LockCallPtr grant = co_await acquireFree(trial, A);
    trial.proxy(A).stopAt(point, StepProxy::Scope::Client);
    const LockCallPtr call = trial.begin(A, phase);
    const bool isInterrupted = co_await interrupt(trial, call, point);
    co_await requireWithinLease(trial, grant);
    if (!isInterrupted)
        co_return;

    const Tenure tenure = co_await takeOverFromInterrupted(trial);
    trial.thaw(A);
    trial.noteFault(A, StressText::tr("%1 resumes."));
    const Mistake mistake = phase == Release ? Mistake::ReleaseNotAtomic : Mistake::RenewalNotAtomic;
    co_await requireUnharmed(trial, tenure, call, mistake);
}

} // namespace lockscope::schedules
