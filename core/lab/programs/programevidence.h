// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/programs/programstep.h"

#include <QDateTime>

namespace lockscope {

// What the recorded steps of a program's runs prove. No I/O. Where the steps allow two explanations, each function
// chooses the one that does not accuse the program.

using ProgramSteps = QList<ProgramStep>;

/// One run of a program.
struct ProgramTrace {
    ProgramSteps steps {}; ///< those that reached the server
    std::optional<SteadyTime> connectedAt {}; ///< its first command
    SteadyTime endedAt {};
    std::optional<int> exitCode {}; ///< empty if the run was killed
    bool isFull = false; ///< the run was killed because its steps needed too much memory

    /// The keys that conditional writes have created, in order.
    [[nodiscard]] QList<ProgramKey> createdKeys() const;
};

/// The first hold of a key in one run.
struct ProgramHold {
    ProgramKey key {};
    ProgramSteps earlier {}; ///< before the acquisition
    ProgramStep acquisition {};
    ProgramSteps steps {}; ///< after the acquisition, up to the release, the expiry or the end of the run
    bool hasExited = false; ///< the run ended by itself
    bool hasOutlivedTtl = false; ///< the run tried to release or renew the key after it had expired
    QSet<QByteArray> shapesOfRun {};

    /// `trace` must contain an acquisition of `key`.
    [[nodiscard]] static ProgramHold of(const ProgramTrace& trace, const ProgramKey& key);

    [[nodiscard]] const SnapshotKey& token() const { return *acquisition.stateAfter(key); }
    /// The step at which a rival has to meet the key: the acquisition, or its WATCH. A key that appears after WATCH
    /// aborts any transaction, which is no refusal.
    [[nodiscard]] QByteArray attemptShape() const;
    [[nodiscard]] bool isReleased() const { return !steps.isEmpty() && steps.last().releases(key); }
    /// The TTL that was last set, rounded; empty if there was none.
    [[nodiscard]] std::optional<Milliseconds> ttl() const;
    /// The steps that changed the key while it had a TTL: the first renewal of each shape, and the release.
    [[nodiscard]] QList<qsizetype> ownWrites() const;
    /// Whether the token may contain a time or a counter, so that it can repeat in the lab but not in real use.
    [[nodiscard]] bool hasDerivedToken() const;
};

/// Whether a value may contain a time, which would differ if the skipped time had really passed.
[[nodiscard]] bool mayHoldTime(const SnapshotKey& key);
/// Whether a key is named after the current minute, hour or day, so that nobody uses it once `ttl` has elapsed.
[[nodiscard]] bool isNamedAfterPeriod(const QByteArray& name, Milliseconds ttl, const QDateTime& now);
/// Whether the key belongs to one holder. A cooldown or an idempotency key does not, so anybody may change it.
[[nodiscard]] bool hasOwner(const ProgramHold& hold, const ProgramHold& twin);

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
    bool isHarmProven = false; ///< that change cannot have been the takeover of a stale lock

    /// Compares the run with two undisturbed holds. Empty if the run was not refused.
    [[nodiscard]] static std::optional<ProgramRefusal> of(
        const ProgramTrace& trace, const ProgramHold& hold, const ProgramHold& twin);
    [[nodiscard]] bool hasSkippedWork() const { return hasSkippedVaryingWrite || !work.isEmpty(); }
    [[nodiscard]] bool provesLock() const { return !isData && (hasSkippedOwnWrite || hasSkippedWork()); }
};

/// Whether a repetition of `work` can be told from bookkeeping, which a program also does without the lock.
[[nodiscard]] bool isRecognizableWork(const ProgramSteps& work, const ProgramHold& hold, const ProgramHold& twin);
/// The steps that repeat all of `work` with the same arguments, apart from those that differ in `twin`; otherwise none.
[[nodiscard]] ProgramSteps repetitionOf(const ProgramSteps& work, const ProgramHold& twin, const ProgramSteps& steps);

} // namespace lockscope
