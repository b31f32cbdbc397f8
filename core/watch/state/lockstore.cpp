// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/lockstore.h"

#include "base/heap.h"

namespace lockscope {

LockStore::LockStore()
    : m_index(1024, emptyCell)
{
}

quint32 LockStore::hashOf(qint32 database, QByteArrayView key)
{
    const size_t hash = qHashBits(key.data(), size_t(key.size()), size_t(database) + 0x9e3779b9U);
    return quint32(hash ^ (quint64(hash) >> 32));
}

size_t LockStore::findCell(quint32 hash, qint32 database, QByteArrayView key) const
{
    const size_t mask = m_index.size() - 1;
    size_t position = hash & mask;
    for (; m_index[position] != emptyCell; position = (position + 1) & mask) {
        const quint32 cell = m_index[position];
        if (cell != cellFor(slotIn(cell), hash))
            continue; // nearly always without a look at the slot, which lies far away
        const Slot& candidate = slot(slotIn(cell));
        if (candidate.hash == hash && candidate.record().database == database && candidate.record().key == key)
            break;
    }
    return position;
}

LockStore::PrefetchedSlots LockStore::prefetch(qint32 database, std::span<const QByteArrayView> keys) const
{
    constexpr size_t mostCachedLocks = 10'000;
    if (m_size <= mostCachedLocks)
        return {};
    const size_t count = std::min(keys.size(), mostPrefetchedKeys);
    const size_t mask = m_index.size() - 1;
    std::array<quint32, mostPrefetchedKeys> hashes {};
    for (size_t i = 0; i < count; ++i) {
        hashes[i] = hashOf(database, keys[i]);
        bringNear(&m_index[hashes[i] & mask], sizeof(quint32));
    }
    PrefetchedSlots likely;
    for (size_t i = 0; i < count; ++i) {
        size_t position = hashes[i] & mask;
        while (m_index[position] != emptyCell && m_index[position] != cellFor(slotIn(m_index[position]), hashes[i]))
            position = (position + 1) & mask;
        if (m_index[position] == emptyCell)
            continue;
        likely.push_back(slotIn(m_index[position]));
        bringNear(&slot(likely.back()), sizeof(Slot));
    }
    LockPrefetch batch;
    for (const quint32 index : std::as_const(likely))
        batch.add(slot(index).m_node.data());
    batch.finish();
    return likely;
}

/// Where a slot that is alive stands: without a look at any other's memory.
size_t LockStore::cellOf(const Slot& slot) const
{
    const size_t mask = m_index.size() - 1;
    const quint32 cell = cellFor(slot.record().id.slot, slot.hash);
    size_t position = slot.hash & mask;
    while (m_index[position] != cell)
        position = (position + 1) & mask;
    return position;
}

LockStore::Slot* LockStore::find(qint32 database, QByteArrayView key)
{
    const quint32 cell = m_index[findCell(hashOf(database, key), database, key)];
    return cell == emptyCell ? nullptr : &slot(slotIn(cell));
}

LockStore::Slot* LockStore::find(LockId id)
{
    if (!id.isValid() || id.slot >= m_slotCount)
        return nullptr;
    Slot& candidate = slot(id.slot);
    return candidate.alive && candidate.record().id == id ? &candidate : nullptr;
}

quint32 LockStore::takeFreeSlot()
{
    if (m_free.size() > restingSlots) {
        const quint32 index = m_free.front();
        m_free.pop_front();
        return index;
    }
    if (m_slotCount == m_chunks.size() * chunkSize)
        m_chunks.push_back(std::make_unique<Chunk>());
    return m_slotCount++;
}

LockStore::Slot& LockStore::insert(LockRecord record)
{
    if ((m_size + 1) * 2 > m_index.size())
        growIndex();
    const quint32 hash = hashOf(record.database, record.key);
    const size_t position = findCell(hash, record.database, record.key);
    Q_ASSERT(m_index[position] == emptyCell);
    const quint32 index = takeFreeSlot();
    Slot& target = slot(index);
    if (++target.m_generation == 0) // 0 means "no lock"
        target.m_generation = 1;
    record.id = { index, target.m_generation };
    m_index[position] = cellFor(index, hash);
    ++m_size;

    target.verifiedAt = record.verifiedAt;
    target.deadline = record.deadline;
    target.m_node = new SharedLock::Node(std::move(record));
    target.m_isShared = false;
    target.hash = hash;
    target.pass = 0;
    target.uncertaintyUs = 0;
    target.alive = true;
    target.told = false;
    touch(target);
    return target;
}

void LockStore::wake(const Slot& slot)
{
    m_reviews.wake(slot.record().id.slot);
    m_reads.wake(slot.record().id.slot);
}

LockRecord& LockStore::edit(Slot& slot)
{
    wake(slot);
    if (slot.m_isShared)
        slot.m_node = new SharedLock::Node(slot.record());
    slot.m_isShared = false;
    LockRecord& record = *slot.m_node;
    record.verifiedAt = slot.verifiedAt;
    record.deadline = slot.deadline;
    return record;
}

void LockStore::countAsPossible(Slot& slot, bool isCounted)
{
    if (slot.m_isPossible == isCounted)
        return;

    slot.m_isPossible = isCounted;
    m_possibleCount = isCounted ? m_possibleCount + 1 : m_possibleCount - 1;
}

void LockStore::touch(Slot& slot)
{
    wake(slot);
    countAsPossible(slot, slot.alive && verdictAt(slot.record().confidence) == Verdict::Possible);
    if (slot.dirty)
        return;
    slot.dirty = true;
    m_changed.push_back(slot.record().id.slot);
}

void LockStore::updateAll(const WatchedPlace& place, Update update)
{
    // Slots that were added since the last call are newer than all postponed updates.
    m_appliedUpdates.resize(m_slotCount, quint32(m_postponed.size()));
    m_postponed.emplace_back([place, change = std::move(update)](LockStore& store, Slot& slot) {
        if (place.owns(slot))
            change(store, slot);
    });

    m_nextUpdated = 0;
    continueUpdates(slotsUpdatedAtOnce);
}

void LockStore::continueUpdates(quint32 count)
{
    const size_t end = std::min(m_appliedUpdates.size(), size_t(m_nextUpdated) + count);
    for (; m_nextUpdated < end; ++m_nextUpdated) {
        prefetch(m_nextUpdated + prefetchDistance);
        applyPostponed(m_nextUpdated);
    }

    if (m_nextUpdated == m_appliedUpdates.size())
        dropPostponed();
}

void LockStore::applyPostponed(quint32 index)
{
    if (index >= m_appliedUpdates.size())
        return;

    for (quint32& applied = m_appliedUpdates[index]; applied < m_postponed.size(); ++applied)
        m_postponed[applied](*this, storedSlot(index));
}

void LockStore::dropPostponed()
{
    m_postponed.clear();
    m_appliedUpdates = std::vector<quint32>(); // frees the memory
    m_nextUpdated = 0;
}

void LockStore::markStale(const WatchedPlace& place)
{
    updateAll(place, [](LockStore& store, Slot& slot) { store.setState(slot, LockState::Stale); });
}

void LockStore::forgetPasses(const WatchedPlace& place)
{
    updateAll(place, [](LockStore& /*store*/, Slot& slot) { slot.pass = 0; });
}

void LockStore::remove(Slot& slot)
{
    Q_ASSERT(slot.alive);
    eraseCell(cellOf(slot));
    --m_size;
    countAsPossible(slot, false);
    const LockId id = slot.record().id;
    if (slot.told)
        m_removed.push_back(id);
    m_reviews.set(id.slot, SlotCalendar::never);
    m_reads.set(id.slot, SlotCalendar::never);
    m_peers.assign(id.slot, PeerGroups::none);
    slot.alive = false;
    slot.told = false;
    slot.m_node.reset();
    m_free.push_back(id.slot);
}

void LockStore::takeChanges(LockDelta& delta)
{
    continueUpdates(slotsUpdatedPerDelta);

    delta.reset = false;
    delta.removed = std::exchange(m_removed, {});
    delta.changed.reserve(m_changed.size());
    for (quint32 index : m_changed) {
        Slot& changed = slot(index);
        changed.dirty = false;
        if (!changed.alive)
            continue;
        changed.told = true;
        changed.m_isShared = true;
        delta.changed.emplace_back(changed.m_node);
    }
    clearFully(m_changed);
}

std::vector<SharedLock> LockStore::all()
{
    std::vector<SharedLock> locks;
    locks.reserve(m_size);
    for (quint32 index = 0; index < m_slotCount; ++index) {
        Slot& candidate = slot(index);
        if (!candidate.alive)
            continue;
        candidate.m_isShared = true;
        locks.emplace_back(candidate.m_node);
    }
    return locks;
}

void LockStore::growIndex()
{
    const std::vector<quint32> old = std::exchange(m_index, std::vector<quint32>(m_index.size() * 2, emptyCell));
    const size_t mask = m_index.size() - 1;
    for (const quint32 cell : old) {
        if (cell == emptyCell)
            continue;
        size_t position = storedSlot(slotIn(cell)).hash & mask;
        while (m_index[position] != emptyCell)
            position = (position + 1) & mask;
        m_index[position] = cell;
    }
}

void LockStore::eraseCell(size_t position)
{
    // Moves back whatever was pushed behind this cell, so that no grave markers pile up.
    const size_t mask = m_index.size() - 1;
    size_t next = position;
    while (true) {
        next = (next + 1) & mask;
        if (m_index[next] == emptyCell)
            break;
        const size_t home = storedSlot(slotIn(m_index[next])).hash & mask;
        if (((next - home) & mask) < ((next - position) & mask))
            continue;
        m_index[position] = m_index[next];
        position = next;
    }
    m_index[position] = emptyCell;
}

} // namespace lockscope
