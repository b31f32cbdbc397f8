// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/slottable.h"
#include "locks/changes/lockdelta.h"
#include "locks/changes/lockprefetch.h"

namespace lockscope {

/// The live locks on the consumer's side of the deltas. Shares the records with whoever made them; one thread.
class LockMirror {
public:
    /// Every delta of one watch, in their order. Events are no part of the picture.
    void apply(const LockDelta& delta);

    // The same step by step, for who has to know what was there before.
    void noteStatus(const WatchStatus& status) { m_status = status; }
    void clear();
    /// Answers what was there; null: that lock had gone already.
    SharedLock remove(LockId id);
    void put(const SharedLock& lock);
    /// Loads the first batch of `changed` into the CPU cache, with the records that put() will replace.
    [[gnu::always_inline]] void prefetch(std::span<const SharedLock> changed) const
    {
        LockPrefetch batch;
        for (const SharedLock& lock : firstPrefetchBatch(changed))
            batch.add(&*lock);
        for (const SharedLock& lock : firstPrefetchBatch(changed)) {
            const SharedLock* old = m_locks.find(lock->id.slot);
            batch.add(old && *old ? &**old : nullptr);
        }
        batch.finish();
    }

    [[nodiscard]] const WatchStatus& status() const { return m_status; }
    [[nodiscard]] qsizetype size() const { return m_size; }
    /// Null where it is not believed live.
    [[nodiscard]] const SharedLock* find(LockId id) const;
    /// Calls `visitor(lock)` for all, by slot.
    template <typename Visitor> void each(const Visitor& visitor) const
    {
        m_locks.each([this, &visitor](quint32 slot, const SharedLock& lock) {
            if (const SharedLock* next = m_locks.find(slot + 2 * LockPrefetch::batchSize); next && *next)
                bringNear(&**next, sizeof(LockRecord));
            if (const SharedLock* next = m_locks.find(slot + LockPrefetch::batchSize); next && *next)
                bringNear(&*(*next)->extras, sizeof(LockExtras));
            if (lock)
                visitor(lock);
        });
    }
    /// What is believed live right now.
    [[nodiscard]] LockSnapshot snapshot(const Clock& clock = SystemClock::instance()) const;

private:
    SlotTable<SharedLock> m_locks; // null: none
    qsizetype m_size = 0;
    WatchStatus m_status;
};

} // namespace lockscope
