// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/checks/schedules.h"

#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "lab/model/stresstext.h"

#include <algorithm>

namespace lockscope::schedules {

namespace {

constexpr int surveyAttempts = 3;

QString replyErrorText(const LockCall& call) { return displayText(call.reply->error, 200); }

bool isRejectedByServer(const Trial& trial, const LockCall& call)
{
    const auto isRejected
        = [](const auto& command) { return command->reply.startsWith('-') && !command->reply.startsWith("-NOSCRIPT"); };
    return std::ranges::any_of(trial.proxy(call.actor).log().subspan(call.firstCommand), isRejected);
}

// With the return type Trial::End, lupdate would give the text a wrong context.
auto blameAdapter(Trial& trial, LockProfile& profile, const LockCall& call)
{
    profile.hasAdapterError = true;
    return trial.notTested(StressText::tr("The adapter replies to '%1' with an error that does not come from Redis: %2")
                               .arg(adapterOperationName(call.phase), replyErrorText(call)));
}

Task<LockCallPtr> surveyAcquisition(Trial& trial, LockProfile& profile)
{
    for (int attempt = 1;; ++attempt) {
        const LockCallPtr call = co_await trial.perform(A, Acquire);
        if (call->isYes())
            co_return call;

        if (attempt == surveyAttempts && call->isError() && !isRejectedByServer(trial, *call))
            co_await blameAdapter(trial, profile, *call);
        const Mistake mistake = call->isError() ? Mistake::FailsOnFreeLock : Mistake::RefusesFreeLock;
        if (attempt == surveyAttempts)
            co_await trial.convict(mistake, replyErrorText(*call));
        co_await trial.startOver();
        co_await trial.sleep(Milliseconds(100));
    }
}

void noteKeysInProfile(LockProfile& profile, const KeySnapshot& keys, const LockCall& grant, Milliseconds runTtl)
{
    profile.serversUsed = keys.serverCount();
    profile.usesOtherDatabase
        = std::ranges::any_of(keys.keys, [](const SnapshotKey& key) { return key.database != 0; });
    profile.requestedTtl = longCheckTtl(runTtl);
    profile.hasRequestedTtl = keys.hasTtl(profile.requestedTtl, grant.sentAt);
    if (!profile.hasRequestedTtl && keys.hasTtl(runTtl, grant.sentAt))
        profile.fixedTtl = runTtl;
    const bool mayExpireByValue = !profile.isBuiltIn && (keys.hasKeyWithoutTtl() || mayStoreDeadline(keys));
    profile.expiresWithKeys = profile.hasRequestedTtl && !mayExpireByValue;

    // Rounding hides the time that has passed since the key was written.
    profile.measuredTtl = keys.longestTtl();
    if (profile.measuredTtl > Milliseconds(500))
        profile.measuredTtl = std::chrono::ceil<std::chrono::seconds>(*profile.measuredTtl);
}

Mistake reasonForSecondGrant(const KeySnapshot& held, const KeySnapshot& later)
{
    if (held.keys.isEmpty())
        return Mistake::LeavesNoKey;
    if (held.keys == later.keys)
        return Mistake::IgnoresRefusal;
    if (held.harmIn(later) == LockHarm::Overwritten)
        return Mistake::OverwritesHolder;
    return held.hasSameTokenAs(later) ? Mistake::ReentersForeignLock : Mistake::AdmitsTooMany;
}

Task<> surveyExclusion(Trial& trial, LockProfile& profile, LockCallPtr grant, KeySnapshot held)
{
    const LockCallPtr rival = co_await trial.perform(B, Acquire);
    if (rival->isError())
        profile.refusalError = replyErrorText(*rival);
    if (!rival->isYes())
        co_return;

    const KeySnapshot later = co_await trial.readKeys();
    const bool mayHaveExpired = !isWithinLease(trial, *grant);
    if (mayHaveExpired && !profile.hasRequestedTtl && !profile.fixedTtl && profile.measuredTtl)
        co_await trial.convict(Mistake::TtlTooShort, durationText(*profile.measuredTtl));
    if (mayHaveExpired)
        co_await trial.undecided();
    co_await trial.convict(reasonForSecondGrant(held, later));
}

// The second round also counts the commands, which no longer include the loading of scripts.
Task<> surveyRelease(Trial& trial, LockProfile& profile)
{
    const LockCallPtr first = co_await trial.perform(A, Release);
    if (first->isError() && first->commands == 0)
        co_await blameAdapter(trial, profile, *first);
    const LockCallPtr successor = co_await acquireSoon(trial, B);
    if (!successor->isYes())
        co_await trial.convict(Mistake::ReleaseKeepsLock);

    co_await trial.perform(B, Release);
    const LockCallPtr again = co_await acquireSoon(trial, A);
    if (!again->isYes())
        co_await trial.convict(Mistake::CannotAcquireAgain);
    profile.acquireCommands = again->commands;

    trial.switchKey();
    const LockCallPtr neighbor = co_await acquireSoon(trial, B);
    profile.keepsKeysApart = neighbor->isYes();
    trial.forgetLastStep();

    const LockCallPtr release = co_await trial.perform(A, Release);
    profile.releaseCommands = release->commands;
    profile.stage = LockProfile::Stage::Done;
    if (!release->isYes() && isWithinLease(trial, *again))
        co_await trial.convict(Mistake::ReleaseMisreports, replyErrorText(*release));
}

} // namespace

Task<> survey(Trial& trial, LockProfile& profile, Milliseconds runTtl)
{
    profile = LockProfile();
    profile.name = displayText(trial.client(A).greeting()->name, 80);
    profile.features = trial.client(A).greeting()->features;
    profile.isBuiltIn = trial.client(A).isBuiltIn();

    profile.stage = LockProfile::Stage::Acquire;
    const LockCallPtr grant = co_await surveyAcquisition(trial, profile);
    const KeySnapshot held = co_await trial.readKeys();
    noteKeysInProfile(profile, held, *grant, runTtl);

    if (trial.actorCount() == 1) {
        co_await trial.perform(A, Release);
        profile.stage = LockProfile::Stage::Done;
        co_return;
    }

    profile.stage = LockProfile::Stage::Exclusion;
    co_await surveyExclusion(trial, profile, grant, held);
    profile.stage = LockProfile::Stage::Release;
    co_await surveyRelease(trial, profile);
}

Task<> surveyRenewal(Trial& trial, LockProfile& profile)
{
    // The first round may have to load a script.
    LockProfile::Renewal seen;
    for (int round = 0; round < 2; ++round) {
        co_await trial.startOver();
        co_await acquireFree(trial, A);
        const KeySnapshot before = co_await trial.readKeys(true);
        const LockCallPtr call = co_await trial.perform(A, Renew);
        const KeySnapshot after = co_await trial.readKeys();

        seen.reply = call->reply->kind;
        seen.error = replyErrorText(*call);
        seen.commands = call->commands;
        seen.hadTtl = before.longestTtl().has_value();
        seen.isExtended = after.isExtendedSince(before, trial.ttl(A) / 20);
    }
    profile.renewal = seen;
}

} // namespace lockscope::schedules
