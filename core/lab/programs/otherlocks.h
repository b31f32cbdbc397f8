// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/programs/programevidence.h"

// Whether a key other than the examined one can be a lock that protects a run's work. No I/O; any thread.

namespace lockscope {

/// Whether the run counts with `key`, as a rate limiter does.
[[nodiscard]] bool isProgramCounter(const ProgramTrace& trace, const ProgramKey& key);

/// Whether `step`, a step of `trace` that has created or changed `key`, acquired it as a lock. A script or a
/// transaction can also keep a rate limit, so it must store its own token, or the run must give the key back.
[[nodiscard]] bool isAcquiredLikeLock(const ProgramTrace& trace, const ProgramStep& step, const ProgramKey& key);
/// Whether the run acquired a key like a lock that is none of the `usual` ones.
[[nodiscard]] bool acquiresNewLock(const ProgramTrace& trace, const ProgramKeys& usual);

/// The keys with the name of a lock that the run writes only without a condition, and from which it then deletes.
[[nodiscard]] ProgramKeys plainlyHeldKeys(const ProgramTrace& trace);

/// A key that a run may use as its lock, in a way that the lab cannot test. A value.
struct UnseenLock {
    enum class Kind : quint8 {
        Counter, ///< incremented, and later decremented or deleted
        Hash, ///< read, and then written by a separate command
        PlainSet, ///< set with neither NX nor a prior read
    };
    Kind kind = Kind::Counter;
    ProgramKey key {};
    bool isLikely = true; ///< the key is named or released like a lock, or has a TTL during the printed work
};
/// The likeliest such key of the run.
[[nodiscard]] std::optional<UnseenLock> findUnseenLock(const ProgramTrace& trace);

} // namespace lockscope
