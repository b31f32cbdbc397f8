// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"
#include "watch/holds/holdending.h"
#include "watch/holds/holdhistory.h"
#include "watch/holds/stoppedholders.h"
#include "watch/state/lockstore.h"

namespace lockscope {

class FamilyRegistry;

/// Learns how long the holds of one place usually last, and marks the locks that are held far longer. One thread.
class HoldReviewer {
public:
    /// `clock` and `store` outlive the reviewer. `shared`: the history of the whole watch; may be null.
    HoldReviewer(const Clock& clock, LockStore& store, std::shared_ptr<HoldHistory> shared);

    /// Whether holds are learned in a private history instead of the shared one.
    void setLearnsAlone(bool isAlone) { m_learnsAlone = isAlone; }
    void noteEnding(const LockRecord& record, const HoldEnding& ending, SteadyTime end);
    /// Reviews up to `count` locks of `place` that are due: their record or their group has changed, or they have
    /// reached an age that can change the conclusion. After `timeLimit`, it leaves the remaining ones to the next call,
    /// but it always reviews a few. True if a record has changed.
    bool review(WatchedPlace place, quint32 count, std::optional<Milliseconds> timeLimit = {});
    /// Whether the latest review() had to leave locks to the next one.
    [[nodiscard]] bool isBehind() const { return m_isBehind; }
    /// Reviews all locks of `place` at once, for a single scan.
    void reviewAll(WatchedPlace place);
    /// Marks a new hold without a TTL as usual if its group is seen to be released. Otherwise it would be a suspect
    /// until it is old enough for review(). Also recognizes a restored hold whose holder is gone.
    void reviewAcquisition(LockStore::Slot& slot);

private:
    [[nodiscard]] HoldHistory& holds() { return m_shared && !m_learnsAlone ? *m_shared : m_own; }
    /// What the conclusions about all locks depend on. It is only compared.
    struct Basis {
        const HoldHistory* history = nullptr;
        const FamilyRegistry* registry = nullptr;
        quint32 earlierHolds = 0;

        bool operator==(const Basis&) const = default;
    };

    void wakeChangedGroups(WatchedPlace place);
    bool restoreAge(LockStore::Slot& slot);
    /// Also enters the time of the next review.
    bool reviewHold(LockStore::Slot& slot, SteadyTime now);
    bool reviewLength(LockStore::Slot& slot, SteadyTime now, SteadyTime& nextReview);
    /// Learns how the lock's group renews, or else compares the lock's TTL with that.
    bool reviewRenewals(LockStore::Slot& slot, SteadyTime now, SteadyTime& nextReview);
    /// Keeps LockDoubts::awaitsRenewal current.
    bool reviewFirstRenewal(LockStore::Slot& slot);

    const Clock& m_clock;
    LockStore& m_store;
    const std::shared_ptr<HoldHistory> m_shared;
    HoldHistory m_own;
    ReleasedOrphans m_orphans;
    bool m_learnsAlone = false;
    bool m_isBehind = false;
    Basis m_basis;
    quint64 m_historyRevision = 0;
    quint32 m_nextSlot = 0; // 0 at the start of a round
};

} // namespace lockscope
