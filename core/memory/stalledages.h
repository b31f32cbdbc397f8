// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/lockaccount.h"
#include "base/uniquefunction.h"
#include "locks/evidence/tracereport.h"

#include <QObject>

#include <functional>

namespace lockscope {

/// Keeps the ages of TraceReport::stalledKeys, which no watch lists. A report has no tokens, and a stored age needs the
/// token's fingerprint, so each such key is read once. One thread.
class StalledAges final : public QObject {
public:
    /// Calls the handler with the key's record if the key is held.
    using Reader = std::function<void(const LockPlace&, UniqueFunction<void(LockRecord)>)>;
    /// As LockMemory::noteUnlisted().
    using Keeper = std::function<LockRecord(const LockRecord&)>;

    StalledAges(Reader read, Keeper keep);

    /// Stores the ages that a live or final report has seen, and raises TracedLock::heldMs to the remembered ones.
    void take(TraceReport& report, SteadyTime now);

private:
    struct Stalled {
        quint64 tokenId = 0;
        SteadyTime seenAt {}; ///< in the latest report that had the key
        std::optional<LockRecord> lock {}; ///< the latest reading
        bool isRead = false; ///< `lock` is of the hold that the reports have shown without interruption
    };

    void read(const LockPlace& place, quint64 tokenId, SteadyTime now);
    void takeReading(const LockPlace& place, LockRecord lock);

    const Reader m_read;
    const Keeper m_keep;
    QHash<LockPlace, Stalled> m_keys;
};

} // namespace lockscope
