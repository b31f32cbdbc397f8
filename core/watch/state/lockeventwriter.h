// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "watch/holds/announcedholds.h"
#include "watch/holds/holdending.h"
#include "watch/scanning/keyreading.h"
#include "watch/state/watchedlocks.h"

namespace lockscope {

/// What prompted the read that carried these hints.
[[nodiscard]] LockEventSource eventSourceOf(const ChangeHints& hints);
/// A certain event about `record`, dated now.
[[nodiscard]] LockEvent lockEventOf(
    const LockRecord& record, LockEventKind kind, LockEventSource source, const Clock& clock);

/// Writes the transitions of locks to the event log of a table. A writer that is off writes nothing. One thread.
class LockEventWriter {
public:
    /// `clock` outlives the writer.
    LockEventWriter(const Clock& clock, WatchedLocks table, bool isOn);

    void add(const LockRecord& record, LockEventKind kind, LockEventSource source);
    /// `previous`: if `record` already describes the next holder, the hold that ended.
    void addEnding(const LockRecord& record, const HoldEnding& ending, const HoldTiming& timing, LockEventSource source,
        const LockRecord* previous = nullptr);
    /// The ending of a hash field, which `field` describes, in a key that remains.
    void addFieldEnding(const LockRecord& field, const HoldEnding& ending, SteadyTime readAt, LockEventSource source);
    /// An acquisition and an ending for each hold. Does nothing while the key is in the table.
    void addUnread(WatchedPlace place, QByteArrayView key, FamilyId family, const std::vector<UnreadHold>& holds,
        Verdict verdict = Verdict::Lock);
    /// `sinceMs`: wall clock.
    void addGap(WatchedPlace place, qint64 sinceMs);

private:
    [[nodiscard]] LockEvent endingOf(const LockRecord& record, const HoldEnding& ending, LockEventSource source) const;

    const Clock& m_clock;
    WatchedLocks m_table;
    bool m_isOn;
};

} // namespace lockscope
