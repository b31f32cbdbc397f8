// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/bringnear.h"
#include "locks/changes/lockdelta.h"
#include "locks/changes/lockprefetch.h"
#include "watch/state/peergroups.h"
#include "watch/state/slotcalendar.h"

#include <QVarLengthArray>

#include <array>
#include <deque>
#include <functional>
#include <memory>
#include <span>
#include <vector>

namespace lockscope {

/// How many slots rest before one is used again, so that consumers can show for a while what was in it.
inline constexpr size_t restingSlots = 1024;

struct WatchedPlace;

/// Every live lock by slot and by (database, key), with the changes since a consumer last looked. Cost of a change and
/// of taking the changes does not depend on how many locks there are.
class LockStore {
public:
    /// What the watch keeps of a lock beside what it shows.
    class Slot {
    public:
        [[nodiscard]] const LockRecord& record() const { return *m_node; } ///< only of one that is alive
        [[nodiscard]] bool isShared() const { return m_isShared; } ///< a change of the record costs a copy of it
        /// Newest of what most readings change alone: the record follows when that is worth telling, so that it stays
        /// shared.
        SteadyTime verifiedAt {};
        SteadyTime deadline = noDeadline;
        quint32 hash = 0;
        quint16 pass = 0; ///< last pass during which it was seen or read, as PassHistory counts them
        quint16 families = 0; ///< which list of families it was examined with

    private:
        friend class LockStore;
        QExplicitlySharedDataPointer<SharedLock::Node> m_node;
        quint32 m_generation = 0; ///< survives the tenants
        bool m_isShared : 1 = false; ///< a consumer has the node: the next change makes another
        bool m_isPossible : 1 = false; ///< counted in possibleCount()

    public:
        bool alive : 1 = false;
        bool dirty : 1 = false; ///< already among the changed
        bool told : 1 = false; ///< this tenant was handed to the consumer
        quint32 uncertaintyUs : 24 = 0; ///< the deadline lies within ± this of the record's
        static constexpr qint64 mostUncertaintyUs = (1 << 24) - 1;
    };
    static_assert(sizeof(Slot) <= 40); // of a million each byte is a megabyte

    LockStore();
    Q_DISABLE_COPY(LockStore)

    [[nodiscard]] size_t size() const { return m_size; }
    /// The possible locks among them, as of the last touch() of each.
    [[nodiscard]] size_t possibleCount() const { return m_possibleCount; }
    /// One past the highest slot ever used, for walking.
    [[nodiscard]] quint32 slotCount() const { return m_slotCount; }
    /// Any slot below slotCount(), alive or not.
    [[nodiscard]] Slot& slot(quint32 index)
    {
        if (!m_postponed.empty()) [[unlikely]]
            applyPostponed(index);
        return storedSlot(index);
    }
    /// The same, but the slot can lag behind updateAll().
    [[nodiscard]] const Slot& slot(quint32 index) const { return (*m_chunks[index / chunkSize])[index % chunkSize]; }

    /// For a walk over all records that will be there soon: each lies somewhere else in memory.
    [[gnu::always_inline]] void prefetch(quint32 index) const
    {
        if (index < m_slotCount && slot(index).m_node.data() != nullptr) // a free slot has no record
            bringNear(slot(index).m_node.data(), sizeof(SharedLock::Node));
    }

    static constexpr quint32 prefetchDistance = 8; ///< slots ahead of such a walk

    static constexpr size_t mostPrefetchedKeys = LockPrefetch::batchSize;
    using PrefetchedSlots = QVarLengthArray<quint32, mostPrefetchedKeys>;
    /// Loads what find() reads for these keys into the CPU cache. In a large store, each lookup waits for memory four
    /// times in a row; the keys of one call wait together. Keys after the first `mostPrefetchedKeys` are ignored.
    /// Returns the slots that the keys probably have.
    PrefetchedSlots prefetch(qint32 database, std::span<const QByteArrayView> keys) const;

    /// The slot of a key, or nullptr. Stays where it is until it is removed.
    [[nodiscard]] Slot* find(qint32 database, QByteArrayView key);
    [[nodiscard]] Slot* find(LockId id);
    /// Takes a record of a key that is not there yet; gives it its id.
    Slot& insert(LockRecord record);
    /// The record, to be changed, with the newest of the slot in it; the reference is good until the changes are taken
    /// or the lock is removed.
    LockRecord& edit(Slot& slot);
    /// Says that the record of this slot has changed.
    void touch(Slot& slot);
    void setState(Slot& slot, LockState state)
    {
        if (slot.record().state == state)
            return;
        edit(slot).state = state;
        touch(slot);
    }
    /// May edit the slot, but must not add, remove or look up a lock. It must own all that it uses.
    using Update = std::function<void(LockStore&, Slot&)>;
    /// Applies `update` once to each lock that `place` has now. A large table would block the thread for seconds, so
    /// the locks beyond `slotsUpdatedAtOnce` get their updates, in order, when they are next accessed, or from later
    /// calls of takeChanges().
    void updateAll(const WatchedPlace& place, Update update);
    static constexpr quint32 slotsUpdatedAtOnce = 10'000;
    static constexpr quint32 slotsUpdatedPerDelta = 1000; ///< as many as a window takes in one frame
    /// Applies what updateAll() has postponed to the next `count` slots.
    void continueUpdates(quint32 count);
    /// Marks all locks of `place` as unconfirmed, through updateAll().
    void markStale(const WatchedPlace& place);
    /// Resets Slot::pass for all locks of `place`.
    void forgetPasses(const WatchedPlace& place);
    void remove(Slot& slot);

    /// When each hold is reviewed next, and when each lock may have to be read again. A change of a record wakes its
    /// slot in both. The places of a store share them.
    [[nodiscard]] SlotCalendar& reviews() { return m_reviews; }
    [[nodiscard]] SlotCalendar& reads() { return m_reads; }
    /// A lock that is removed leaves its group.
    [[nodiscard]] PeerGroups& peers() { return m_peers; }

    [[nodiscard]] bool hasChanges() const { return !m_changed.empty() || !m_removed.empty() || !m_postponed.empty(); }
    /// Fills reset, removed and changed.
    void takeChanges(LockDelta& delta);
    /// Those that live now.
    [[nodiscard]] std::vector<SharedLock> all();

private:
    static constexpr quint32 chunkSize = 1024;
    // A cell of the index is a slot, below SlotTable::mostSlots, and above it the first bits of its hash.
    static constexpr quint32 slotMask = (1U << 26U) - 1;
    static constexpr quint32 emptyCell = ~quint32(0);
    using Chunk = std::array<Slot, chunkSize>;

    [[nodiscard]] static quint32 slotIn(quint32 cell) { return cell & slotMask; }
    [[nodiscard]] static quint32 cellFor(quint32 slot, quint32 hash) { return slot | (hash & ~slotMask); }
    [[nodiscard]] static quint32 hashOf(qint32 database, QByteArrayView key);
    [[nodiscard]] size_t findCell(quint32 hash, qint32 database, QByteArrayView key) const;
    [[nodiscard]] size_t cellOf(const Slot& slot) const;
    [[nodiscard]] quint32 takeFreeSlot();
    [[nodiscard]] Slot& storedSlot(quint32 index) { return (*m_chunks[index / chunkSize])[index % chunkSize]; }
    void wake(const Slot& slot);
    void applyPostponed(quint32 index);
    void countAsPossible(Slot& slot, bool isCounted);
    void dropPostponed();
    void growIndex();
    void eraseCell(size_t position);

    std::vector<std::unique_ptr<Chunk>> m_chunks;
    std::deque<quint32> m_free; // oldest first
    std::vector<quint32> m_index; // cells by hash; open addressing, linear probing, at most half full
    size_t m_size = 0;
    size_t m_possibleCount = 0;
    quint32 m_slotCount = 0;
    std::vector<quint32> m_changed;
    std::vector<LockId> m_removed;
    std::vector<Update> m_postponed; // oldest first
    std::vector<quint32> m_appliedUpdates; // by slot: how many of m_postponed it has had
    quint32 m_nextUpdated = 0; // no earlier slot awaits an update
    SlotCalendar m_reviews;
    SlotCalendar m_reads;
    PeerGroups m_peers;
};

/// One database on one master.
struct WatchedPlace {
    qint32 database = 0;
    quint16 node = 0;

    [[nodiscard]] bool owns(const LockStore::Slot& slot) const
    {
        return slot.alive && slot.record().node == node && slot.record().database == database;
    }
};

} // namespace lockscope
