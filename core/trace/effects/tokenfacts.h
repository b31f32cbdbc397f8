// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/keytype.h"
#include "trace/effects/tracepeer.h"

namespace lockscope {

/// A token, reduced to what the analysis compares.
struct TokenFacts {
    quint64 id = 0; ///< traceTokenId(); 0 if unknown
    bool isDistinct = false; ///< by tokenScopeOf(), it identifies one holder; a constant such as `1` does not
    bool isUnique = false; ///< by tokenScopeOf(), it identifies one hold, and therefore one request for the lock
    bool isGenerated = false; ///< it looks like the token of a lock library
    bool isSecond = false; ///< it is a time in whole seconds, which every thread offers for a second
    /// Identifies the thread of a member of the form `UUID:THREAD`, which a thread uses for all of its locks; else 0.
    quint64 owner = 0;
    quint32 thread = 0;
    quint32 instance = 0; ///< identifies the UUID of such a member, which all threads of one client share; else 0
    /// Identifies the process if the token contains a host and PID, or is a version 1 UUID; else 0. Depending on the
    /// platform, the UUIDs of one process can differ in this, and those of all processes on a host can agree.
    quint64 process = 0;
    qint64 createdUs = 0; ///< by the client's clock, for a version 1 UUID; else 0
    quint64 holdId = 0; ///< equal for the values that one hold writes when it renews (holdPartsOf()); else 0

    /// Whether it has nothing that tells the threads of a client apart.
    [[nodiscard]] bool isAnonymous() const { return !isUnique && owner == 0; }
    /// The same, or it is only a time, which a thread replaces with each attempt.
    [[nodiscard]] bool linksNoAttempts() const { return owner == 0 && (!isUnique || !isGenerated); }
    /// `timeUs` is when the token was written or read, since the epoch. Without it, `holdId` stays 0.
    [[nodiscard]] static TokenFacts of(std::string_view token, KeyType type, qint64 timeUs = 0);
};

/// Remembers the process that a token of this connection names: a Redisson client, or a host and a process ID. A
/// secret under `key` names nobody.
void noteTokenProcess(TracePeer& peer, const TokenFacts& facts, std::string_view key, std::string_view token);

/// Whether a value looks like the identifier of one holder, as opposed to a flag, a number or data.
[[nodiscard]] bool looksLikeLockToken(std::string_view value);
/// Whether a value could be a lock's. Pages, objects and text are application data.
[[nodiscard]] bool mayBeLockValue(std::string_view value);
/// Whether a value says that nobody holds the lock, as `0` does.
[[nodiscard]] bool isUnlockedValue(std::string_view value);

} // namespace lockscope
