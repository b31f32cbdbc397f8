// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

// How the sources of a lock's age combine into one age with a bound. Pure functions; any thread.

namespace lockscope {

/// What one read of a lock reveals about its age. -1: unknown.
struct AgeEvidence {
    qint64 storedMs = -1; ///< since the acquisition time that the library stores in the key
    qint64 tokenMs = -1; ///< since the token was created: an upper bound
    qint64 idleSeconds = -1; ///< OBJECT IDLETIME before the read: a lower bound
};

/// Sets the age of `record` from evidence that was read at `record.firstSeen`.
void setAge(LockRecord& record, const AgeEvidence& evidence);
/// Sets the age of `record` from an acquisition that was observed at `when`.
void setAcquired(LockRecord& record, SteadyTime when);

/// The prefix of an age in text output: empty, `>` or `<`.
[[nodiscard]] QLatin1StringView heldSign(HeldBound bound);

/// Whether the server may keep this string as a shared integer. All keys with such a value share one idle time, which
/// is then meaningless; OBJECT REFCOUNT is greater than 1 for them.
[[nodiscard]] bool mayBeSharedInteger(QByteArrayView value);

} // namespace lockscope
