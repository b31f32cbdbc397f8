// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/checks/mistake.h"

#include "lab/model/stresstext.h"

#include <algorithm>

namespace lockscope {

namespace {

struct MistakeEntry {
    Mistake mistake;
    const char* cause;
    const char* fix;
};

constexpr const char* atomicAcquisitionFix
    = QT_TRANSLATE_NOOP("lockscope::Stress", "Acquire the lock with one command: SET key token NX PX milliseconds.");
constexpr const char* atomicReleaseFix
    = QT_TRANSLATE_NOOP("lockscope::Stress", "Compare the token and delete the key in one Lua script.");
constexpr const char* atomicRenewalFix = QT_TRANSLATE_NOOP("lockscope::Stress",
    "Compare the token and set the TTL in one Lua script, and report a failure if the token differs.");
constexpr const char* requestedTtlFix = QT_TRANSLATE_NOOP("lockscope::Stress",
    R"(Pass "ttl_ms" to PX or PEXPIRE. If your code has a fixed TTL, run the test with that TTL.)");
constexpr const char* uniqueTokenFix = QT_TRANSLATE_NOOP(
    "lockscope::Stress", "Generate a random token for each acquisition, and compare it when releasing or renewing.");
constexpr const char* lostLockFix = QT_TRANSLATE_NOOP("lockscope::Stress",
    "Renew only a key that still has the holder's token, and otherwise tell the holder that the lock is lost.");
constexpr const char* threadTokenFix = QT_TRANSLATE_NOOP(
    "lockscope::Stress", "Keep the token per thread or per acquisition, not in an object that threads share.");
constexpr const char* limitedWaitFix
    = QT_TRANSLATE_NOOP("lockscope::Stress", "Limit each wait to the holder's remaining TTL, and then try again.");
constexpr const char* perAttemptTimeFix = QT_TRANSLATE_NOOP(
    "lockscope::Stress", "Compute the expiry time and the elapsed time separately for each attempt.");

constexpr MistakeEntry mistakeEntries[] {
    { Mistake::RefusesFreeLock,
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "The acquisition is refused although nobody holds the lock, so its test for a free lock is never true."),
        QT_TRANSLATE_NOOP(
            "lockscope::Stress", "Check how the code reads the reply. In Lua, a missing key is false, not nil.") },
    { Mistake::FailsOnFreeLock, QT_TRANSLATE_NOOP("lockscope::Stress", "Acquiring a free lock fails with an error: %1"),
        QT_TRANSLATE_NOOP("lockscope::Stress", "Correct this error in the lock or its adapter.") },
    { Mistake::IgnoresRefusal,
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "The client reports success although the server did not give it the lock, so it ignores the reply to its "
            "command."),
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "Check the result of SET NX, not only its error. A nil or 0 reply means that the lock is held.") },
    { Mistake::OverwritesHolder,
        QT_TRANSLATE_NOOP(
            "lockscope::Stress", "The acquisition writes its token although another client holds the lock."),
        atomicAcquisitionFix },
    { Mistake::ReentersForeignLock,
        QT_TRANSLATE_NOOP(
            "lockscope::Stress", "All clients use the same token, so a second client takes the held lock for its own."),
        uniqueTokenFix },
    { Mistake::LeavesNoKey,
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "The acquisition leaves no key on the server, because the key is never written or expires at once."),
        atomicAcquisitionFix },
    { Mistake::AdmitsTooMany, QT_TRANSLATE_NOOP("lockscope::Stress", "The lock admits more holders than it should."),
        QT_TRANSLATE_NOOP("lockscope::Stress", "Count the holders and add the new one in one Lua script.") },
    { Mistake::AdmitsTooFew, QT_TRANSLATE_NOOP("lockscope::Stress", "The lock admits fewer holders than it should."),
        QT_TRANSLATE_NOOP(
            "lockscope::Stress", "Refuse a client only if a writer holds the lock or every permit is taken.") },
    { Mistake::ReleaseKeepsLock, QT_TRANSLATE_NOOP("lockscope::Stress", "The holder's release does not free the lock."),
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "Release with the key and token of the acquisition, and check the comparison in the script.") },
    { Mistake::CannotAcquireAgain,
        QT_TRANSLATE_NOOP("lockscope::Stress", "A client that has released the lock cannot acquire it again."),
        QT_TRANSLATE_NOOP("lockscope::Stress", "Reset the client's own state when it releases the lock.") },
    { Mistake::ReleaseMisreports,
        QT_TRANSLATE_NOOP("lockscope::Stress", "The release frees the lock, but reports a failure."),
        QT_TRANSLATE_NOOP("lockscope::Stress", R"(Reply with "ok": true after releasing a held lock.)") },
    { Mistake::NoTtl,
        QT_TRANSLATE_NOOP("lockscope::Stress", "The lock has no TTL, so it is never freed after its holder crashes."),
        atomicAcquisitionFix },
    { Mistake::TtlInWrongUnit,
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "The TTL is 1,000 times too long, because milliseconds are passed where Redis expects seconds."),
        QT_TRANSLATE_NOOP("lockscope::Stress", "Use PX or PEXPIRE for milliseconds, and EX or EXPIRE for seconds.") },
    { Mistake::TtlIgnored,
        QT_TRANSLATE_NOOP("lockscope::Stress", "The lock ignores the requested TTL, and always sets about %1."),
        requestedTtlFix },
    { Mistake::TtlTooLong,
        QT_TRANSLATE_NOOP("lockscope::Stress", "The lock outlasts its TTL: a request for one minute sets about %1."),
        requestedTtlFix },
    { Mistake::TtlTooShort,
        QT_TRANSLATE_NOOP("lockscope::Stress", "The lock expires too early: a request for one minute sets about %1."),
        requestedTtlFix },
    { Mistake::RenewalRefused,
        QT_TRANSLATE_NOOP("lockscope::Stress", "The renewal is refused although the client still holds the lock."),
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "Renew with the key and token of the acquisition, and check how the code reads the reply.") },
    { Mistake::RenewalReleases,
        QT_TRANSLATE_NOOP("lockscope::Stress", "The renewal releases the lock, and still reports success."),
        atomicRenewalFix },
    { Mistake::RenewalHasNoEffect,
        QT_TRANSLATE_NOOP("lockscope::Stress", "The renewal reports success, but does not extend the lock's TTL."),
        atomicRenewalFix },
    { Mistake::RenewalNeverExpires,
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "The renewal removes the TTL or makes it far too long, so a crashed holder blocks everybody."),
        QT_TRANSLATE_NOOP("lockscope::Stress", "Renew with PEXPIRE and the TTL in milliseconds.") },
    { Mistake::AttemptHarmsHolder,
        QT_TRANSLATE_NOOP("lockscope::Stress", "A refused attempt changes the lock of the client that holds it."),
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "Set the token and the TTL only if the key is absent, and clean up only your own token.") },
    { Mistake::ReleasesAfterRefusal,
        QT_TRANSLATE_NOOP(
            "lockscope::Stress", "A client that was refused releases the lock of the client that holds it."),
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "Release the lock only after acquiring it, and compare a random token when releasing.") },
    { Mistake::SharedToken,
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "Every holder writes the same token, so a client cannot tell another client's lock from its own."),
        uniqueTokenFix },
    { Mistake::UncheckedRelease,
        QT_TRANSLATE_NOOP(
            "lockscope::Stress", "The release does not check the token, so it removes another client's lock."),
        atomicReleaseFix },
    { Mistake::UncheckedRenewal,
        QT_TRANSLATE_NOOP(
            "lockscope::Stress", "The renewal does not check the token, so it changes another client's lock."),
        atomicRenewalFix },
    { Mistake::UncheckedWatchdog,
        QT_TRANSLATE_NOOP(
            "lockscope::Stress", "The watchdog does not check the token, so it changes another client's lock."),
        atomicRenewalFix },
    { Mistake::RenewsLostLock,
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "The renewal reports success although the lock was lost, so the client continues without it."),
        lostLockFix },
    { Mistake::RenewalRevivesLock,
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "The renewal sets an expired lock again, so the holder never learns that another client held it in "
            "between."),
        lostLockFix },
    { Mistake::WatchdogRevivesLock,
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "The watchdog sets an expired lock again, so the holder never learns that another client held it in "
            "between."),
        lostLockFix },
    { Mistake::ErrorTakenForLock,
        QT_TRANSLATE_NOOP("lockscope::Stress", "The client takes a failed command for a successful acquisition."),
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "Report success only after the server has confirmed it. After an error or a lost reply, the lock is not "
            "held.") },
    { Mistake::CleanupHarmsHolder,
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "After an error, the acquisition cleans up without checking the token, so it removes another client's "
            "lock."),
        QT_TRANSLATE_NOOP(
            "lockscope::Stress", "After an error, delete the key only if it has your own token, or let it expire.") },
    { Mistake::ErrorTakenForRenewal,
        QT_TRANSLATE_NOOP("lockscope::Stress", "The client takes a failed command for a successful renewal."),
        QT_TRANSLATE_NOOP(
            "lockscope::Stress", "Report the error, and stop working before the last confirmed TTL elapses.") },
    { Mistake::ReleaseHidesError,
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "The release reports success although its command failed, so other clients wait until the lock expires."),
        QT_TRANSLATE_NOOP("lockscope::Stress", "Report the error, so that the caller can log it or try again.") },
    { Mistake::ReleaseNotRepeatable,
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "A release that failed cannot be repeated, so other clients wait until the lock expires."),
        QT_TRANSLATE_NOOP("lockscope::Stress", "Keep the token until the server has confirmed the release.") },
    { Mistake::NeverReconnects,
        QT_TRANSLATE_NOOP(
            "lockscope::Stress", "After its connection is closed, the client never acquires a lock again."),
        QT_TRANSLATE_NOOP(
            "lockscope::Stress", "Discard a failed connection, and open a new one for the next command.") },
    { Mistake::NeverReloadsScripts,
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "The client does not load its scripts again after NOSCRIPT, so the lock stops working after a restart or "
            "failover."),
        QT_TRANSLATE_NOOP("lockscope::Stress", "After NOSCRIPT, send the script with EVAL.") },
    { Mistake::NeedsEveryMaster,
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "The lock stops working when a minority of its masters is unreachable, although the others form a quorum."),
        QT_TRANSLATE_NOOP(
            "lockscope::Stress", "Count an error as one missing vote, and continue with the other masters.") },
    { Mistake::AcceptsMinority,
        QT_TRANSLATE_NOOP("lockscope::Stress", "The client accepts the lock without a majority of all masters."),
        QT_TRANSLATE_NOOP(
            "lockscope::Stress", "Require more than half of all configured masters, including unreachable ones.") },
    { Mistake::IgnoresElapsedTime,
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "The client accepts a quorum that took longer than the TTL, so it is granted a lock that has already "
            "expired."),
        QT_TRANSLATE_NOOP(
            "lockscope::Stress", "Subtract the elapsed time from the TTL, and fail if nothing is left.") },
    { Mistake::AcquisitionNotAtomic,
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "The acquisition checks the lock and writes it in separate commands, so two clients can both find it "
            "free."),
        atomicAcquisitionFix },
    { Mistake::TakeoverNotAtomic,
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "The acquisition checks and replaces an expired lock in separate commands, so two clients can both take it "
            "over."),
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "Acquire with SET NX PX, so that Redis expires the lock, or check and replace it in one Lua script.") },
    { Mistake::ResumedAcquisitionHarms,
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "A later command of the acquisition does not check the token, so it changes another client's lock."),
        atomicAcquisitionFix },
    { Mistake::TtlSetSeparately,
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "The key and its TTL are set by separate commands, so a crash between them leaves a lock that never "
            "expires."),
        QT_TRANSLATE_NOOP(
            "lockscope::Stress", "Set the key and its TTL in one command, such as SET key token NX PX milliseconds.") },
    { Mistake::CrashBlocksLonger,
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "A crash in the middle of an operation blocks other clients for much longer than the TTL."),
        QT_TRANSLATE_NOOP("lockscope::Stress", "Use the requested TTL in every command that writes a key.") },
    { Mistake::ReleaseNotAtomic,
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "The release checks the token and deletes the key in separate commands, so it can delete the next holder's "
            "lock."),
        atomicReleaseFix },
    { Mistake::RenewalNotAtomic,
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "The renewal checks the token and sets the TTL in separate commands, so it can change the next holder's "
            "lock."),
        atomicRenewalFix },
    { Mistake::WaiterBargesIn,
        QT_TRANSLATE_NOOP(
            "lockscope::Stress", "The blocking acquisition reports success while another client still holds the lock."),
        QT_TRANSLATE_NOOP("lockscope::Stress", "Report a failure when the wait ends without the lock.") },
    { Mistake::WaiterMissesRelease,
        QT_TRANSLATE_NOOP("lockscope::Stress", "The waiter does not acquire the lock after it is released."),
        limitedWaitFix },
    { Mistake::WaiterMissesExpiry,
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "The waiter does not notice that the lock has expired, because it only waits for a release."),
        limitedWaitFix },
    { Mistake::WaiterFailsAfterLongWait,
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "A client that has waited for longer than the TTL no longer acquires the lock when it is released."),
        perAttemptTimeFix },
    { Mistake::WaiterGetsExpiredLock,
        QT_TRANSLATE_NOOP(
            "lockscope::Stress", "The waiter reports success, but its lock has already expired or was never written."),
        perAttemptTimeFix },
    { Mistake::WaiterKeepsTrying,
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "A waiter that has given up keeps trying, so it acquires a lock that nobody releases."),
        QT_TRANSLATE_NOOP(
            "lockscope::Stress", "Stop retrying at the deadline, and release a lock that is granted after it.") },
    { Mistake::ThreadsShareLock,
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "A second thread acquires a held lock, because the lock identifies its holder by process."),
        threadTokenFix },
    { Mistake::ThreadsShareToken,
        QT_TRANSLATE_NOOP(
            "lockscope::Stress", "Threads share one token, so one thread releases another thread's lock."),
        threadTokenFix },
    { Mistake::AttemptErasesToken,
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "A thread's refused attempt replaces the token of the thread that holds the lock, which then cannot "
            "release it."),
        threadTokenFix },
    { Mistake::ReleaseErasesToken,
        QT_TRANSLATE_NOOP("lockscope::Stress",
            "A release clears the shared token after the key is gone, which erases the token of a thread that has just "
            "acquired the lock."),
        threadTokenFix },
};

constexpr bool listsEveryMistakeInOrder()
{
    size_t next = 0;
    for (const MistakeEntry& entry : mistakeEntries) {
        if (size_t(entry.mistake) != next++)
            return false;
    }
    return next == size_t(Mistake::ReleaseErasesToken) + 1;
}
static_assert(listsEveryMistakeInOrder());

} // namespace

MistakeText explainMistake(Mistake mistake, const QString& detail)
{
    const MistakeEntry& entry = mistakeEntries[size_t(mistake)];
    const QString cause = StressText::tr(entry.cause);
    return { cause.contains(u"%1") ? cause.arg(detail) : cause, StressText::tr(entry.fix) };
}

bool onlyDelays(Mistake mistake) { return !findingOf(mistake).isEmpty(); }

QString findingOf(Mistake mistake)
{
    switch (mistake) {
    case Mistake::ReleaseMisreports:
        return StressText::tr("A successful release is reported as failed");
    case Mistake::ReleaseHidesError:
        return StressText::tr("A failed release is not reported");
    case Mistake::ReleaseNotRepeatable:
        return StressText::tr("A failed release cannot be repeated");
    case Mistake::CrashBlocksLonger:
        return StressText::tr("A crash blocks the lock beyond its TTL");
    case Mistake::WaiterKeepsTrying:
        return StressText::tr("A waiter keeps trying after it has given up");
    default:
        return {};
    }
}

bool overlapsWithoutFault(Mistake mistake)
{
    constexpr Mistake overlaps[] { Mistake::IgnoresRefusal, Mistake::OverwritesHolder, Mistake::ReentersForeignLock,
        Mistake::LeavesNoKey, Mistake::AdmitsTooMany, Mistake::RenewalReleases, Mistake::WaiterBargesIn,
        Mistake::WaiterGetsExpiredLock, Mistake::ThreadsShareLock };
    return std::ranges::find(overlaps, mistake) != std::end(overlaps);
}

} // namespace lockscope
