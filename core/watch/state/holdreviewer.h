// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "watch/holds/holdending.h"
#include "watch/holds/holdhistory.h"
#include "watch/holds/stoppedholders.h"
#include "watch/state/lockstore.h"

namespace lockscope {

/// Learns how long the holds of one place usually last, and marks the locks that are held far longer. One thread.
class HoldReviewer {
public:
    /// `clock` and `store` outlive the reviewer. `shared`: the history of the whole watch; may be null.
    HoldReviewer(const Clock& clock, LockStore& store, std::shared_ptr<HoldHistory> shared);

    /// Whether holds are learned in a private history instead of the shared one.
    void setLearnsAlone(bool isAlone) { m_learnsAlone = isAlone; }
    void noteEnding(const LockRecord& record, const HoldEnding& ending, SteadyTime end);
    /// Reviews the locks of `place` in the next `count` slots. After `timeLimit`, it leaves the remaining slots to the
    /// next call, but it always reviews a few. True if a record has changed.
    bool review(WatchedPlace place, quint32 count, std::optional<Milliseconds> timeLimit = {});
    /// Reviews all locks of `place` at once, for a single scan.
    void reviewAll(WatchedPlace place);
    /// Marks a new hold without a TTL as usual if its group is seen to be released. Otherwise it would be a suspect
    /// until it is old enough for review(). Also recognizes a restored hold whose holder is gone.
    void reviewAcquisition(LockStore::Slot& slot);

private:
    [[nodiscard]] HoldHistory& holds() { return m_shared && !m_learnsAlone ? *m_shared : m_own; }
    bool restoreAge(LockStore::Slot& slot);
    bool reviewHold(LockStore::Slot& slot, SteadyTime now);

    const Clock& m_clock;
    LockStore& m_store;
    const std::shared_ptr<HoldHistory> m_shared;
    HoldHistory m_own;
    ReleasedOrphans m_orphans;
    bool m_learnsAlone = false;
    QHash<QByteArray, quint32> m_heldByPattern; // as counted by the last complete round
    QHash<QByteArray, quint32> m_heldInRound;
    quint32 m_reviewed = 0; // the slot that was reviewed last
};

} // namespace lockscope
