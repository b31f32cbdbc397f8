// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

#include <QHash>

// A watch proves that a holder has stopped by seeing its connection close or its renewals end. Nobody can see that a
// second time, so the proof must pass to each later record of the hold.

namespace lockscope {

/// Whether both locks expire at the same time or never, so that nothing was renewed between the two readings.
[[nodiscard]] bool hasSameExpiry(const LockRecord& one, const LockRecord& other);
/// Only the members of `doubts` that are about the holder's connection. Pure function.
[[nodiscard]] LockDoubts holderLinkOf(const LockDoubts& doubts);
/// Gives `lock` the closed connection of `earlier`, unless the watch has identified the connection by itself. The
/// token of `earlier` may be a fingerprint. Returns whether `lock` has changed.
bool takeClosedConnection(LockRecord& lock, const LockRecord& earlier);
/// Gives `lock` the missed renewals of `earlier`, and those that were due since. Returns whether `lock` has changed.
bool takeMissedRenewals(LockRecord& lock, const LockRecord& earlier);

/// The holds that have ended after their holder's connection had closed. An operator may restore such a hold, which
/// does not bring its holder back. Memory is bounded. No I/O; one thread.
class ReleasedOrphans {
public:
    void noteEnding(const LockRecord& lock);
    /// Marks the holder of a new record as gone if the record restores such a hold. Returns whether it did.
    [[nodiscard]] bool recognize(LockRecord& lock);
    [[nodiscard]] bool contains(const LockRecord& lock) const;

private:
    QHash<std::pair<qint32, QByteArray>, LockRecord> m_holds; // by database and key
};

} // namespace lockscope
