// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/model/rolenames.h"
#include "locks/lockrecord.h"

#include <optional>

// What Lockscope knows about a lock's library beyond the layout of its keys. Rules and advice ask here, and never test
// a library's names themselves. The answers are the [library] sections of shipped.conf. No I/O; any thread.

namespace lockscope {

struct JobStore;

/// Whether a library renews its locks without being asked to.
enum class Renewal : quint8 {
    Unknown,
    Manual, ///< never, or only when the application calls it
    Optional, ///< the application can also choose a fixed lease, and the key looks the same
    Automatic,
};

/// How a library that renews its locks by itself does so with its default options. Applications can change the options,
/// so the values cannot apply to a lock whose TTL was ever above `ttl`.
struct LeaseDefaults {
    Milliseconds ttl; ///< set by an acquisition and by each renewal
    Milliseconds renewalInterval; ///< the longest time between two renewals by a healthy holder
};

/// The answers for one kind of lock of one library. Each default means "unknown". A value.
struct LibraryHabits {
    // What is normal for the lock?
    std::optional<LockRole> role {};
    bool isLeftToExpire = false; ///< nobody releases it
    bool expectsRelease = false; ///< the library is only used for locks that their holders release
    bool mixesJobs = false; ///< the locks of one group protect different jobs, so their holds are not comparable

    // When does it end?
    Renewal renewal = Renewal::Unknown;
    std::optional<LeaseDefaults> lease {};
    bool stopsRenewingLostLock = false; ///< the watchdog stops permanently once a renewal finds the lock missing
    bool alwaysSetsTtl = false;
    bool storesDeadline = false; ///< a time in the value is the end of the hold, even if that is in the past

    // What is one lock?
    bool hasSeparateFields = false; ///< each holder of the hash is a lock of its own
    bool formsMultiLocks = false; ///< keys with the same holder and expiry time may be the parts of one lock

    /// Which job is this, does it still exist, and did it stall? May be null; lives as long as the process.
    const JobStore* jobs = nullptr;

    // Which setting prevents a problem? Each is an identifier, followed by the library's name in parentheses.
    QString ttlSetting {};
    QString minimumHoldSetting {};
};

/// Cheap. The result lives as long as the process. Without a key, it is about the family's locks in general.
[[nodiscard]] const LibraryHabits& habitsOf(FamilyId family, QByteArrayView key = {});
[[nodiscard]] inline const LibraryHabits& habitsOf(const LockRecord& lock) { return habitsOf(lock.family, lock.key); }
/// For statements to the operator: nothing is known if the library is only guessed from a generic token.
[[nodiscard]] const LibraryHabits& certainHabitsOf(const LockRecord& lock);

/// LockFamily::jobStorePrefix(), if this lock lasts until one job has run; otherwise no value. Only a search for that
/// job can tell whether such a lock is abandoned.
[[nodiscard]] std::optional<QByteArray> jobStorePrefixOf(const LockRecord& record);

/// Who waits? False if the library's waiters are counted through a channel. A process subscribes once for all of its
/// threads, and clients that poll do not subscribe.
[[nodiscard]] bool storesEveryWaiter(FamilyId family, const QByteArray& key);

} // namespace lockscope
