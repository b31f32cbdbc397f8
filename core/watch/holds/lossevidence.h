// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockevent.h"
#include "watch/holds/servercounters.h"

#include <algorithm>
#include <deque>
#include <optional>

namespace lockscope {

/// Whether the server dropped a lock.
struct LossVerdict {
    LossCause cause = LossCause::None; ///< None: nothing suggests a loss
    bool isLikely = false; ///< false: the loss is possible, but a release explains the evidence too
};

/// A hold that ended before its deadline without a notification that says how.
struct Disappearance {
    SteadyTime firstSeen {}; ///< when this holder was first read
    SteadyTime aliveAt {}; ///< the hold still existed at this time
    SteadyTime noticedAt {};
    bool isString = true;
    bool isReplaced = false; ///< the key has another holder now
    bool isStale = false; ///< it happened while changes could not be received
    bool isUnannounced = false; ///< changes are being received, but none came for this key
    bool isTouched = false; ///< client tracking named the key
    bool evictionsAreAnnounced = false; ///< keyspace notifications are on
};

/// Recent INFO samples of one server, and of its predecessor after a restart or failover. Distinguishes lost locks from
/// released ones. No I/O; one thread.
class LossEvidence {
public:
    /// `at`: when the reply arrived. Replies to reads that were sent earlier on the connection have arrived by then.
    void noteCounters(const ServerCounters& counters, SteadyTime at);
    /// Client tracking announced a flush of some database.
    void noteFlush(SteadyTime at) { m_flushAt = at; }
    /// Call once per disappearance, before the sample that is to explain it.
    void noteDisappearance() { ++m_disappearances; }
    void noteRelease(SteadyTime at) { m_releaseAt = at; }
    /// The server is not the one that held the known locks. LossCause::None: all of them have been checked since.
    void setServerChange(LossCause cause);
    [[nodiscard]] bool isAfterServerChange() const { return m_serverChange != LossCause::None; }

    /// Whether the server has restarted from a snapshot, and clients may have released locks since.
    [[nodiscard]] bool mayHaveReleasedLoadedLocks() const;
    /// A hold that began at this time has survived the restart, so the snapshot is more recent.
    void noteSurvivor(SteadyTime acquiredAt) { m_snapshotAfter = std::max(m_snapshotAfter, acquiredAt); }

    [[nodiscard]] LossVerdict verdictOn(const Disappearance& gone) const;
    /// Whether a newer sample is needed, because the known ones show a loss that may include this lock.
    [[nodiscard]] bool isSuspicious(const Disappearance& gone) const;
    [[nodiscard]] const ServerCounters* latest() const
    {
        return m_samples.empty() ? nullptr : &m_samples.back().counters;
    }

private:
    struct Sample {
        ServerCounters counters;
        SteadyTime at;
        qint64 disappearances = 0; ///< noted until then
    };
    using Samples = std::deque<Sample>;

    [[nodiscard]] LossVerdict afterServerChange(const Disappearance& gone) const;
    [[nodiscard]] std::optional<bool> wasReplicated(const Disappearance& gone) const;
    [[nodiscard]] bool seemsSnapshotComplete(const Disappearance& gone) const;
    [[nodiscard]] LossVerdict byCounters(const Disappearance& gone) const;
    [[nodiscard]] bool isFlushed(const Disappearance& gone, bool exceedsDeletions) const;
    [[nodiscard]] const Sample& sampleBefore(SteadyTime time) const;

    Samples m_samples; // oldest first
    Samples m_predecessor;
    LossCause m_serverChange = LossCause::None;
    std::optional<SteadyTime> m_flushAt;
    std::optional<SteadyTime> m_releaseAt;
    std::optional<SteadyTime> m_predecessorReleaseAt;
    SteadyTime m_snapshotAfter = SteadyTime::min();
    qint64 m_disappearances = 0;
};

} // namespace lockscope
