// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/checks/moves.h"

#include "lab/model/stresstext.h"

#include <QRegularExpression>

namespace lockscope::schedules {

namespace {

constexpr int warmUpAttempts = 4;
constexpr Milliseconds retryPause { 100 };
constexpr Milliseconds backgroundReleaseLimit { 1000 };
/// Separates expiry times by more than a snapshot's tolerance.
constexpr Milliseconds distinctMoment { 25 };
constexpr int ttlsBeforeGivingUp = 4;
/// Passes before a lease is ended, because a token may be a time in whole seconds.
constexpr Milliseconds shortenedLease { 1000 };

QString noFreeLockText() { return StressText::tr("A client could not acquire a free lock to begin this check."); }

/// Whether A's lease is too long to wait for.
bool endsLeaseByCommand(const Trial& trial)
{
    return trial.profile().hasLongFixedTtl() || trial.client(A).ttl() == trial.profile().requestedTtl;
}

Task<Tenure> endLeaseAndTakeOver(Trial& trial, Actor actor)
{
    co_await trial.sleep(awaitedTtl(trial, A) + distinctMoment);
    trial.noteWait(StressText::tr("The lab ends the lease on the server, as if the TTL had elapsed."));

    Tenure tenure;
    for (int ttls = 1; ttls <= ttlsBeforeGivingUp; ++ttls) {
        if (tenure.grant)
            trial.forgetLastStep();
        co_await trial.expireKeys(ttls * trial.ttl(actor));
        tenure = co_await tryToHold(trial, actor);
        if (tenure.grant->isYes())
            co_return tenure;
    }

    // No clock has advanced, so a lock that expires by its value is right to refuse.
    const KeySnapshot left = co_await trial.readKeys();
    if (!trial.profile().expiresWithKeys && mayStoreDeadline(left))
        co_await trial.notTested(StressText::tr("The lock has a fixed TTL, which is too long to wait for."));
    co_return tenure;
}

} // namespace

bool mayStoreDeadline(const KeySnapshot& snapshot)
{
    static const QRegularExpression time(
        QStringLiteral(R"(\d:\d\d:\d\d|(?<![[:xdigit:]])[12](\.\d+e\+|\d{9}(\d{3}){0,3}(?![[:xdigit:]])))"));
    QByteArrayList values;
    for (const SnapshotKey& key : snapshot.keys)
        values << key.parts << key.numbers;
    return QString::fromLatin1(values.join(' ')).contains(time);
}

Task<> warmUp(Trial& trial)
{
    for (int actor = 0; actor < trial.actorCount(); ++actor) {
        for (int attempt = 1;; ++attempt) {
            const LockCallPtr call = co_await trial.perform(Actor(actor), Acquire);
            co_await trial.startOver();
            if (call->isYes())
                break;
            if (attempt == warmUpAttempts)
                co_await trial.undecided(noFreeLockText());
            co_await trial.sleep(retryPause * attempt);
        }
    }
}

Task<LockCallPtr> acquireFree(Trial& trial, Actor actor)
{
    const LockCallPtr call = co_await trial.perform(actor, Acquire);
    if (!call->isYes())
        co_await trial.undecided(noFreeLockText());
    co_return call;
}

Task<LockCallPtr> acquireSoon(Trial& trial, Actor actor)
{
    const SteadyTime::duration end = trial.runningTime() + backgroundReleaseLimit * trial.patience();
    for (;;) {
        const bool isLastChance = trial.runningTime() > end;
        const LockCallPtr call = co_await trial.perform(actor, Acquire);
        if (call->isYes() || isLastChance)
            co_return call;
        trial.forgetLastStep();
        co_await trial.sleep(retryPause);
    }
}

Task<Tenure> tryToHold(Trial& trial, Actor actor)
{
    const KeySnapshot before = co_await trial.readKeys();
    Tenure tenure;
    tenure.grant = co_await trial.perform(actor, Acquire);
    if (!tenure.grant->isYes())
        co_return tenure;

    trial.proxy(actor).stop();
    co_await trial.sleep(distinctMoment);
    const KeySnapshot after = co_await trial.readKeys();
    tenure.keys = after.writtenSince(before);
    co_return tenure;
}

Task<Tenure> hold(Trial& trial, Actor actor)
{
    const Tenure tenure = co_await tryToHold(trial, actor);
    if (!tenure.grant->isYes())
        co_await trial.undecided(noFreeLockText());
    co_return tenure;
}

Milliseconds awaitedTtl(const Trial& trial, Actor actor)
{
    if (trial.profile().hasLongFixedTtl())
        return shortenedLease;
    return endsLeaseByCommand(trial) ? Milliseconds(0) : trial.ttl(actor);
}

Task<Tenure> tryToTakeOver(Trial& trial, Actor actor)
{
    if (endsLeaseByCommand(trial))
        co_return co_await endLeaseAndTakeOver(trial, actor);

    const Milliseconds ttl = trial.ttl(A);
    const SteadyTime deadline = steadyNow() + ttlsBeforeGivingUp * ttl;

    // Nobody tries before the expiry, because a wrong attempt might extend the lock.
    co_await trial.sleep(ttl + distinctMoment);
    trial.noteWait(StressText::tr("The TTL elapses."));

    std::optional<SteadyTime> lastRefusalAt;
    for (;;) {
        Tenure tenure = co_await tryToHold(trial, actor);
        tenure.lastRefusalAt = lastRefusalAt;
        if (tenure.grant->isYes() || tenure.grant->sentAt > deadline)
            co_return tenure;
        lastRefusalAt = tenure.grant->sentAt;
        trial.forgetLastStep();
        co_await trial.sleep(ttl / 10);
    }
}

Task<Tenure> takeOver(Trial& trial, Actor actor)
{
    const Tenure tenure = co_await tryToTakeOver(trial, actor);
    if (!tenure.grant->isYes())
        co_await trial.undecided(StressText::tr("The lock did not expire in time for this check."));
    co_return tenure;
}

bool isWithinLease(const Trial& trial, const LockCall& call)
{
    return steadyNow() < call.sentAt + trial.ttl(call.actor) * 9 / 10;
}

Task<> requireWithinLease(Trial& trial, LockCallPtr call)
{
    if (!isWithinLease(trial, *call))
        co_await trial.undecided();
}

Task<> requireUnharmed(Trial& trial, Tenure tenure, LockCallPtr intrusion, Mistake mistake)
{
    const Actor holder = tenure.grant->actor;
    const auto isOver = [&intrusion] { return !intrusion || intrusion->reply; };
    const bool hasEnded = co_await trial.waitUntil(isOver, tenure.grant->sentAt + trial.ttl(holder) * 3 / 4);
    if (intrusion && hasEnded)
        co_await trial.finish(intrusion);

    const KeySnapshot later = co_await trial.readKeys();
    co_await requireWithinLease(trial, tenure.grant);
    const LockHarm harm = tenure.keys.harmIn(later);
    if (harm == LockHarm::Unknown || !hasEnded)
        co_await trial.undecided();
    if (harm == LockHarm::None)
        co_return;

    trial.noteWait(harmText(harm).arg(checkClientName(int(holder))));
    co_await trial.convict(mistake);
}

} // namespace lockscope::schedules
