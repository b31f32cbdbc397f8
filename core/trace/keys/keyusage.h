// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/keys/keymistakes.h"

#include <algorithm>

namespace lockscope {

class KeyTrace;

/// Decides from the commands whether clients use one key as a lock, a throttle or data, and counts the commands that
/// cannot have worked. It never affects who holds the key. `trace` is always its owner. No I/O. Not thread-safe.
class KeyUsage {
public:
    /// See TracedLock.
    struct Misses {
        qint64 wrongTypeCalls = 0;
        qint64 rejectedAttempts = 0;
        qint64 strayReleases = 0;
        qint64 refusalsWhileFree = 0;
        qint64 sleptWhileFreeUs = 0;
    };

    /// Call this before `trace` applies an effect. Returns false if the server has rejected the command.
    [[nodiscard]] bool acceptCommand(const LockEffect& effect);
    /// A command has failed on the key's type, or else on its TTL.
    void noteError(bool isWrongType, bool offeredToken);
    /// A free lock can neither be released nor refuse a client. Returns whether the effect is a stray release.
    [[nodiscard]] bool countUseOfFreeKey(const KeyTrace& trace, const LockEffect& effect, const TokenFacts& token);
    /// `isShown`: a client has done something that only the client of a lock does.
    void noteProtocol(bool isShown = true) { m_hasProtocol = m_hasProtocol || isShown; }
    /// `followsRead`: the client read the key just before, as it does to fill a cache.
    void noteAttempt(bool followsRead) { m_isReadAsCache = m_isReadAsCache || followsRead; }
    /// A held key was deleted without a token check. `own`: the hold, if its own host deleted it; else null.
    void noteDelete(const TracedHold* own);
    /// A subscriber has given up although the lock had been free for this long.
    void noteSleep(qint64 freeUs) { m_misses.sleptWhileFreeUs = std::max(m_misses.sleptWhileFreeUs, freeUs); }
    void noteOverwrite() { ++m_overwrites; }

    [[nodiscard]] const Misses& misses() const { return m_misses; }
    [[nodiscard]] qint64 errors() const { return m_misses.wrongTypeCalls + m_misses.rejectedAttempts; }
    [[nodiscard]] bool isReadAsCache() const { return m_isReadAsCache; }
    /// Whether a client created and deleted the key. This is weak evidence, because one-time tokens are used alike.
    [[nodiscard]] bool hasPlainCycle() const;
    /// Whether the commands show a locking protocol, whatever the key's name.
    [[nodiscard]] bool isLock(const KeyTrace& trace) const;
    [[nodiscard]] bool isThrottle(const KeyTrace& trace) const; ///< see TracedLock::isUsedAsThrottle
    /// Whether clients use the key so that a release or another renewal would show it to be a lock.
    [[nodiscard]] bool mayProveToBeLock(const KeyTrace& trace) const;

private:
    Misses m_misses;
    bool m_hasProtocol = false;
    bool m_hasDeletedOwnToken = false;
    bool m_isReadAsCache = false;
    qint64 m_refusedWhileFreeUs = 0;
    qint64 m_ownDeletes = 0;
    qint64 m_otherDeletes = 0;
    qint64 m_overwrites = 0;
};

} // namespace lockscope
