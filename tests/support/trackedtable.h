// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "support/steppedclock.h"
#include "watch/lockexaminer.h"
#include "watch/state/watchedlocks.h"

namespace lockscope {

/// A lock table and a clock, for testing the parts of LockTracker without a tracker.
struct TrackedTable {
    SteppedClock clock;
    WatchedLocks locks;

    [[nodiscard]] LockStore& store() const { return *locks.store; }
    /// A string lock that was acquired now. It has no deadline yet.
    LockStore::Slot& add(const QByteArray& key, quint16 node = 0)
    {
        LockRecord record;
        record.key = key;
        record.node = node;
        record.token = "token";
        record.confidence = 1;
        record.firstSeen = record.acquiredAt = record.verifiedAt = clock.now();
        return store().insert(std::move(record));
    }
    /// A reply that arrives now.
    [[nodiscard]] KeyReading reading(Milliseconds ttl, Milliseconds roundTrip = Milliseconds(0)) const
    {
        KeyReading read;
        read.outcome = KeyReading::Outcome::Present;
        read.sample.ttlMs = ttl.count();
        read.sentAt = clock.now() - roundTrip;
        read.receivedAt = clock.now();
        return read;
    }
    [[nodiscard]] LeaseEnd lease(Milliseconds ttl, Milliseconds roundTrip = Milliseconds(0)) const
    {
        return leaseEndOf(reading(ttl, roundTrip), { ttl.count(), ttl.count() });
    }
};

} // namespace lockscope
