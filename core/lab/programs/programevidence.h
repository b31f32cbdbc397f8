// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/programs/programline.h"
#include "lab/programs/programstep.h"
#include "lab/programs/programtokens.h"

#include <QDateTime>
#include <QMap>

namespace lockscope {

// What the recorded steps of a program's runs prove. No I/O. Where the steps allow two explanations, each function
// chooses the one that does not accuse the program.

using ProgramSteps = QList<ProgramStep>;
/// The last step of each kind, by its verb and its options.
using ProgramWrites = QMap<QByteArray, ProgramStep>;

/// A lease that outlasts every run that waits for it.
inline constexpr std::chrono::seconds lastingLease = std::chrono::minutes(10);
/// A shift of times after which every lock is stale.
inline constexpr std::chrono::seconds longAgo = std::chrono::days(-732);

/// The state in which the lab lets a run find the lock: at first, or from Waning on, during its own hold.
enum class LockStart : quint8 {
    Free,
    Stale, ///< its times are in the past, and its process and its heartbeat are gone
    Expiring, ///< little of its TTL is left, or a crash has left it without one
    Freed, ///< its holder releases it just after the run's first refusal
    Waning, ///< little of the run's own TTL is left
    Lost, ///< the run's own lock has expired, and nobody has taken it
    Failing, ///< one command on the run's own lock gets an error reply
};

/// What a WorkWatch has seen of a disturbed run. A value.
struct RunReaction {
    enum class Kind : quint8 {
        Settled, ///< its trace shows all that it does about the disturbance, or it was not watched
        Silent, ///< a timer ended it, so missing work proves nothing
        WorksOn, ///< it was not seen to stop, and its lost lease is too long to wait for
        OutlastsLease, ///< it did a second step of its work after its lost lease would have ended
    };
    Kind kind = Kind::Settled;
    QString line {}; ///< OutlastsLease: that step, if it was printed; may contain secrets
    std::optional<ProgramStep> write {}; ///< OutlastsLease: that step, if it was a write
    std::chrono::seconds leaseLeft { 0 }; ///< when the renewal failed
};

/// One run of a program.
struct ProgramTrace {
    ProgramSteps steps {}; ///< those that reached the server
    std::optional<SteadyTime> connectedAt {}; ///< its first command
    SteadyTime endedAt {};
    std::optional<int> exitCode {}; ///< empty if the run was killed
    bool isFull = false; ///< the run was killed because its steps needed too much memory
    SteadyTime startedAt {};
    ProgramLines lines {}; ///< of the program and its trigger
    bool isOutputCut = false; ///< later lines are missing
    std::optional<SteadyTime> triggeredAt {}; ///< the start of the trigger's last try
    std::optional<SteadyTime> triggerEndedAt {};
    std::optional<int> triggerFailure {}; ///< the exit code of a trigger that never reached the program
    bool isAnswered = false; ///< the run was killed after it had finished the trigger's request
    ProgramTokens tokens {};
    std::optional<SteadyTime> signaledAt {}; ///< when the lab sent SIGTERM
    LockStart start = LockStart::Free;
    std::optional<qsizetype> decayedAt {}; ///< the first step that found the lock waning or lost
    RunReaction reaction {};

    /// Without the steps and lines up to `from`, and after `to`.
    [[nodiscard]] ProgramTrace between(SteadyTime from, SteadyTime to = SteadyTime::max()) const;
    /// The part that follows the last release of `key` before `time`.
    [[nodiscard]] ProgramTrace sinceRelease(const ProgramKey& key, SteadyTime time) const;
    /// Without blocking commands, whose effect is not observed.
    [[nodiscard]] ProgramSteps stepsOn(const ProgramKey& key) const;
    [[nodiscard]] ProgramSteps acquisitionsOf(const ProgramKey& key) const;
    /// The writes since `from` that have to meet another holder. A first TTL needs no such test.
    [[nodiscard]] ProgramWrites writesOn(const ProgramKey& key, SteadyTime from = SteadyTime::min()) const;
    /// The first step of this shape; null if there is none.
    [[nodiscard]] const ProgramStep* find(const QByteArray& shape) const;
    /// What the run did apart from locking: the wordings of its lines, and the shapes of its writes to other keys.
    [[nodiscard]] QSet<QString> activityBeside(const ProgramKey& key) const;
    /// The keys that conditional writes have created, in order.
    [[nodiscard]] ProgramKeys createdKeys() const;
    /// The other keys that were read, and then created by a plain SET, in order.
    [[nodiscard]] ProgramKeys readThenSetKeys() const;
    [[nodiscard]] ProgramKeys acquiredKeys() const { return createdKeys() + readThenSetKeys(); }
    /// When each key was first deleted, or had its TTL shortened. A deletion after the expiry counts too.
    [[nodiscard]] QHash<ProgramKey, SteadyTime> firstReleases() const;
    [[nodiscard]] bool hasFinished() const { return exitCode || isAnswered; }
    [[nodiscard]] bool isSilent() const { return reaction.kind == RunReaction::Kind::Silent; }
};

/// The first hold of a key in one run.
struct ProgramHold {
    ProgramKey key {};
    ProgramSteps earlier {}; ///< before the acquisition
    ProgramStep acquisition {};
    /// After the acquisition, up to the release or the end of the run. An expiry ends the hold only if the run sends no
    /// further release or renewal.
    ProgramSteps steps {};
    bool hasExited = false; ///< the run ended by itself
    bool hasOutlivedTtl = false; ///< the run tried to release or renew the key after it had expired
    QSet<QByteArray> shapesOfRun {};
    /// What the last step did to end the hold.
    enum class Release : quint8 {
        None,
        Removal, ///< it deleted the key, also in vain, or shortened its TTL
        NewExpiry, ///< after the work, it gave the key a TTL, or lowered a deadline in its value
    } release = Release::None;

    /// `trace` must contain an acquisition of `key`.
    [[nodiscard]] static ProgramHold of(const ProgramTrace& trace, const ProgramKey& key);

    [[nodiscard]] const SnapshotKey& token() const { return *acquisition.stateAfter(key); }
    /// The key once the acquisition is complete, with its first TTL if it gets one.
    [[nodiscard]] SnapshotKey heldState() const;
    /// The step at which a rival has to meet the key: the acquisition, or its read or WATCH. A key that appears after
    /// WATCH aborts any transaction, which is no refusal.
    [[nodiscard]] QByteArray attemptShape() const;
    [[nodiscard]] bool isReleased() const { return release != Release::None; }
    /// Also true for a write that removes the TTL before the release sets a shorter one.
    [[nodiscard]] bool isRelease(qsizetype step) const;
    /// Whether the key is released, named or created like a lock. Scripts and transactions also create plain data.
    [[nodiscard]] bool mayBeLock() const;
    /// SteadyTime::max() if the key was not released.
    [[nodiscard]] SteadyTime releasedAt() const { return isReleased() ? steps.last().sentAt() : SteadyTime::max(); }
    [[nodiscard]] bool overlaps(const ProgramHold& other) const;
    /// Whether the release can compare the token, or directly follows a read of it.
    [[nodiscard]] bool hasCheckedRelease() const;
    /// Whether `step` reads the run's token back from another key. `twin` shows that the token is unique.
    [[nodiscard]] bool readsCopyOfToken(const ProgramStep& step, const ProgramHold& twin) const;
    /// Whether the run reads or edits the value for another purpose than the release.
    [[nodiscard]] bool isReadAsData() const;
    /// Whether the value is a word such as "1" or "locked", a time or the key's own ID, which no cache would store.
    [[nodiscard]] bool hasMarkerValue() const;
    /// The writes to other keys, without the renewals of other locks.
    [[nodiscard]] ProgramSteps workWrites() const;
    /// From the acquisition until each kind of write that `twin` makes too has been sent, including the release.
    [[nodiscard]] SteadyTime::duration activeTime(const ProgramHold& twin) const;
    /// The TTL that was last set, rounded; empty if there was none.
    [[nodiscard]] std::optional<Milliseconds> ttl() const;
    /// Also true if only the release sets a TTL.
    [[nodiscard]] bool getsTtl() const
    {
        return ttl() || (release == Release::NewExpiry && steps.last().stateAfter(key)->ttlMs >= 0);
    }
};

/// The holds of other keys that overlap the first hold of `key`, and were acquired atomically and released.
[[nodiscard]] QList<ProgramHold> releasedHoldsBeside(const ProgramTrace& trace, const ProgramKey& key);
/// The shortest watch of a refused run for what a holder did after `time`. See WorkWatch.
[[nodiscard]] Milliseconds timeToProveSkipping(SteadyTime::duration time);

/// Whether a queue library takes this lock for its housekeeping. It protects none of the program's own work.
[[nodiscard]] bool isBrokerMutex(const ProgramKey& key);
/// Also true for a queue library's other keys, such as its lock on a job.
[[nodiscard]] bool belongsToBroker(const ProgramKey& key);
/// Only used where the commands cannot tell a lock from a cache.
[[nodiscard]] bool hasLockName(const ProgramKey& key);
/// Whether a value may contain a time, which would differ if the skipped time had really passed.
[[nodiscard]] bool mayHoldTime(const SnapshotKey& key);
/// The value with each Unix time in it moved, in the same number of digits. Dates move by years, unless the shift is
/// shorter than `lastingLease`.
[[nodiscard]] QByteArray withMovedTimes(const QByteArray& value, std::chrono::seconds shift);
/// When the latest Unix time in the value has passed. Empty unless that time was clearly ahead at `writtenAt`.
[[nodiscard]] std::optional<SteadyTime> deadlineInValue(const SnapshotKey& key, SteadyTime writtenAt);
/// A key without a TTL stays as it is.
[[nodiscard]] SnapshotKey withTtlOfAtLeast(SnapshotKey key, Milliseconds ttl);
/// Whether two holders wrote the same value, apart from its Unix times and times of day.
[[nodiscard]] bool hasSameOwnerName(const SnapshotKey& one, const SnapshotKey& other);
/// Whether a key is named after the current minute, hour or day, so that nobody uses it once `ttl` has elapsed.
[[nodiscard]] bool isNamedAfterPeriod(const QByteArray& name, Milliseconds ttl, const QDateTime& now);

/// What a run did after it had met another run's value.
struct ProgramRefusal {
    ProgramStep attempt {};
    bool hasRetried = false;
    bool hasWaited = false; ///< it retried or blocked before it wrote anything
    bool hasSkippedOwnWrite = false; ///< a release or a renewal
    bool hasSkippedVaryingWrite = false; ///< a write to a key whose name differs in each run
    bool isData = false; ///< the program uses the key as a record, a counter or a queued job
    bool repeatsWrites = false; ///< it made writes to other keys that the holder makes too
    ProgramSteps work {}; ///< the holder's writes to other keys that it skipped, one of each shape
    std::optional<ProgramStep> harm {}; ///< its first change of the holder's lock
    bool hasTakenOver = false; ///< it acquired the key after all
    bool isReleasedByToken = false; ///< holders pass their unique token to the release

    /// Compares the run with two undisturbed holds. Empty if the run was not refused.
    [[nodiscard]] static std::optional<ProgramRefusal> of(
        const ProgramTrace& trace, const ProgramHold& hold, const ProgramHold& twin);
    [[nodiscard]] bool hasSkippedWork() const { return hasSkippedVaryingWrite || !work.isEmpty(); }
    [[nodiscard]] bool provesLock() const
    {
        return !isData && (hasSkippedOwnWrite || hasSkippedWork() || isReleasedByToken);
    }
};

/// Whether a repetition of `work` can be told from bookkeeping, which a program also does without the lock.
[[nodiscard]] bool isRecognizableWork(const ProgramSteps& work, const ProgramHold& hold, const ProgramHold& twin);
/// The steps that repeat all of `work` with the same arguments, apart from those that differ in `twin`; otherwise none.
[[nodiscard]] ProgramSteps repetitionOf(const ProgramSteps& work, const ProgramHold& twin, const ProgramSteps& steps);

} // namespace lockscope
