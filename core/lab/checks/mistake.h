// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QString>

namespace lockscope {

/// What a check can find wrong with a lock.
enum class Mistake : quint8 {
    RefusesFreeLock,
    FailsOnFreeLock, ///< detail: the adapter's error
    IgnoresRefusal,
    OverwritesHolder,
    ReentersForeignLock,
    LeavesNoKey,
    AdmitsTooMany,
    AdmitsTooFew,
    ReleaseKeepsLock,
    CannotAcquireAgain,
    ReleaseMisreports,

    NoTtl,
    TtlInWrongUnit,
    TtlIgnored, ///< detail: the TTL that the survey measured
    TtlTooLong, ///< detail: the same
    TtlTooShort, ///< detail: the same
    RenewalRefused,
    RenewalReleases,
    RenewalHasNoEffect,
    RenewalNeverExpires,

    AttemptHarmsHolder,
    ReleasesAfterRefusal,
    SharedToken,
    UncheckedRelease,
    UncheckedRenewal,
    UncheckedWatchdog,
    RenewsLostLock,
    RenewalRevivesLock,
    WatchdogRevivesLock,

    ErrorTakenForLock,
    CleanupHarmsHolder,
    ErrorTakenForRenewal,
    ReleaseHidesError,
    ReleaseNotRepeatable,
    NeverReconnects,
    NeverReloadsScripts,
    NeedsEveryMaster,
    AcceptsMinority,
    IgnoresElapsedTime,

    AcquisitionNotAtomic,
    TakeoverNotAtomic,
    ResumedAcquisitionHarms,
    TtlSetSeparately,
    CrashBlocksLonger,
    ReleaseNotAtomic,
    RenewalNotAtomic,

    WaiterBargesIn,
    WaiterMissesRelease,
    WaiterMissesExpiry,
    WaiterFailsAfterLongWait,
    WaiterGetsExpiredLock,
    WaiterKeepsTrying,
    ThreadsShareLock,
    ThreadsShareToken,
    AttemptErasesToken,
    ReleaseErasesToken,
};

/// Translated plain text.
struct MistakeText {
    QString cause; ///< one sentence
    QString fix;
};
[[nodiscard]] MistakeText explainMistake(Mistake mistake, const QString& detail);
/// Whether the mistake only delays other clients, and so is a remark rather than a failure.
[[nodiscard]] bool onlyDelays(Mistake mistake);
/// The translated heading of that remark; empty for any other mistake.
[[nodiscard]] QString findingOf(Mistake mistake);
/// Whether the mistake gives a lock to too many clients without any fault, pause or expiry.
[[nodiscard]] bool overlapsWithoutFault(Mistake mistake);

} // namespace lockscope
