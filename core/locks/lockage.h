// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

// How the sources of a lock's age combine into one age with a bound. Pure functions; any thread.

namespace lockscope {

/// What one read of a lock reveals about its age. -1: unknown.
struct AgeEvidence {
    qint64 storedMs = -1; ///< since the acquisition time that the library stores in the key
    qint64 tokenMs = -1; ///< since the token was created: an upper bound
    qint64 idleSeconds = -1; ///< OBJECT IDLETIME before the read: a lower bound, unless it is in doubt
    AgeDoubt idleDoubt = AgeDoubt::None;
    bool isTokenTimeGuessed = false; ///< see TokenContents::isGuessed; `tokenMs` then confirms and refutes nothing
};

/// What determines whether a server's idle times can be too high.
struct IdleTimeFacts {
    bool isKnown = false; ///< the server is Redis or Valkey, and replied to INFO
    bool isBefore72 = false;
    bool hasRunScripts = true;
    qint64 lastForkSeconds = -1; ///< ServerFacts::lastForkSeconds
    qint64 uptimeSeconds = -1;
};
/// One reading of OBJECT IDLETIME.
struct IdleTimeReading {
    qint64 idleSeconds = -1;
    qint64 serverMs = 0; ///< the server's clock at that time
    qint64 stringBytes = -1; ///< the length of the value; -1 if the key is not a string
    bool isFreshKey = false; ///< LockFamily::createsFreshKey()
};
/// Why the idle time may exceed the age of the hold; AgeDoubt::None if every known cause is excluded.
[[nodiscard]] AgeDoubt idleTimeDoubt(const IdleTimeReading& reading, const IdleTimeFacts& server);
/// The reason as a translated clause; empty for AgeDoubt::None.
[[nodiscard]] QString ageDoubtText(AgeDoubt doubt);

/// Sets the age of `record` from evidence that was read at `record.firstSeen`.
void setAge(LockRecord& record, const AgeEvidence& evidence);
/// Sets the age of `record` from an acquisition that was observed at `when`.
void setAcquired(LockRecord& record, SteadyTime when);

/// Whether the server may keep this string as a shared integer. All keys with such a value share one idle time, which
/// is then meaningless; OBJECT REFCOUNT is greater than 1 for them.
[[nodiscard]] bool mayBeSharedInteger(QByteArrayView value);

} // namespace lockscope
