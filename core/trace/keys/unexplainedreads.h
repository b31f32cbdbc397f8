// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/keys/keytrace.h"

namespace lockscope {

/// Notices that a held key is read in quick succession by connections that make no progress. No rule may identify them
/// as waiters: they can read the TTL or a whole hash, reconnect for each read, or share a Unix socket. The trace then
/// must not claim that nobody waits. Times are microseconds of the server's clock. No I/O. Not thread-safe.
class UnexplainedReads {
public:
    /// Call this after `trace` has applied an effect of any client other than Lockscope.
    void take(const LockEffect& effect, const KeyTrace& trace);
    /// Whether such reads have recently concerned the current hold.
    [[nodiscard]] bool areCurrent(const KeyTrace& trace, qint64 nowUs) const;

private:
    qint64 m_sinceUs = 0; // the start of the latest series of reads
    qint64 m_lastUs = 0;
    qint64 m_provenUs = 0; // when a series was last long enough to count
};

} // namespace lockscope
