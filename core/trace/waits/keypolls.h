// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/waits/waitmeter.h"
#include "trace/waits/waitroom.h"

#include <unordered_set>

namespace lockscope {

/// Records the connections that read one key, and tells those that wait for it from those that only watch it. Memory
/// use is bounded. No I/O. Not thread-safe.
class KeyPolls {
public:
    /// A read of the key while its state is known, unless it is an attempt.
    void note(const LockEffect& effect, bool isHeld, WaitMeter& meter);
    /// The client reads the TTL or the type, so its other reads are those of a monitoring tool.
    void noteInspection(const LockEffect& effect, bool isFree, KeyTally& tally);
    /// The connection's earlier reads have turned out to be attempts of `wait`. Returns their number.
    [[nodiscard]] qint64 adopt(const LockEffect& effect, TracedWait& wait);
    /// A write that asks for the key. Returns the number of reads that led to it, and were therefore attempts.
    [[nodiscard]] qint64 noteWrite(const LockEffect& effect, const TracedWaits& waits, KeyTally& tally);
    void remove(const PeerRef& peer);

    /// See KeyWaits.
    [[nodiscard]] bool isAttempt(
        const LockEffect& look, bool mayBeHolder, const TracedWaits& waits, const KeyTally& tally) const;
    void addOpenWaits(KeyTally& tally, qint64 nowUs, const std::unordered_set<const TracedWait*>& present) const;

    [[nodiscard]] const TracedWaits& all() const { return m_polls; }
    [[nodiscard]] bool isPolling(const PeerRef& peer) const;
    /// When the connection last read the key, if it found the key free; else 0.
    [[nodiscard]] qint64 foundFreeUs(const PeerRef& peer) const;
    [[nodiscard]] const WaitRoom& room() const { return m_room; }

private:
    TracedWaits m_polls;
    PeerSet m_observers;
    WaitRoom m_room;
    bool m_hasPolls = false; // now or earlier
};

} // namespace lockscope
