// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/lockview.h"

#include "base/heap.h"
#include "locks/changes/lockprefetch.h"

#include <algorithm>

// The view keeps one sorted vector of slots, and patches it for each delta. That costs one binary search per change and
// one copy per delta, and a full sort runs in another thread. QSortFilterProxyModel would walk all its mappings for
// each removed range, on the GUI thread; tests/bench/bench_proxy.cpp compares the two.
//
// Sorting by remaining time uses the deadline, so time alone never moves a row. An ended lock keeps its row for a few
// seconds, so the store must delay the reuse of slots.

namespace lockscope {

namespace {

constexpr auto shortestGhostHold = std::chrono::seconds(2);
constexpr size_t ghostLimit = 1000;
// In this order, expired locks gather at one end, where they would hide the locks that expire next.
constexpr size_t ghostLimitByTtl = 5;
// A search that matches many busy keys must not bury the held locks below ghosts. This is about one screen.
constexpr qsizetype shortHoldGhostLimit = 20;
// Longer than the search needs to add a row for a key that is no longer held.
constexpr Milliseconds searchGhostTime { 3000 };
// Placing more than these would keep the thread too long.
constexpr size_t touchedLimit = 10'000;

bool isHold(const LockRecord& lock, const HoldName& hold)
{
    return lock.key == hold.key && lock.database == hold.database && lock.hasToken && lock.token == hold.token;
}

[[gnu::always_inline]] inline void prefetchRemoved(const LockRows& rows, std::span<const LockId> removed)
{
    LockPrefetch batch;
    for (const LockId& id : firstPrefetchBatch(removed))
        batch.add(rows.at(id.slot));
    batch.finish();
}

[[gnu::always_inline]] inline void prefetchChanged(const LockRows& rows, std::span<const SharedLock> changed)
{
    LockPrefetch batch;
    for (const SharedLock& lock : firstPrefetchBatch(changed))
        batch.add(lock ? &*lock : nullptr);
    for (const SharedLock& lock : firstPrefetchBatch(changed))
        batch.add(lock ? rows.at(lock->id.slot) : nullptr);
    batch.finish();
}

} // namespace

LockView::LockView()
    : m_rows(std::make_shared<LockRows>())
{
}

LockView::ChangedRows LockView::absorb(LockDelta&& delta, SteadyTime now)
{
    m_absorbedAt = now;
    std::vector<quint32> values;
    const auto guard = m_rows->lockForWriting();
    for (size_t i = 0; i < delta.removed.size(); ++i) {
        if (i % LockPrefetch::batchSize == 0)
            prefetchRemoved(*m_rows, std::span(delta.removed).subspan(i));
        if (takeRemoved(delta.removed[i], now))
            values.push_back(delta.removed[i].slot);
    }
    const size_t ended = values.size();
    for (size_t i = 0; i < delta.changed.size(); ++i) {
        if (i % LockPrefetch::batchSize == 0)
            prefetchChanged(*m_rows, std::span(delta.changed).subspan(i));
        SharedLock& changed = delta.changed[i];
        if (changed && changed->id.isValid())
            takeChanged(std::move(changed), now, values);
    }
    m_rows->prominence().decide();
    for (const LockEvent& event : delta.events) {
        m_traces.explain(event);
        if (m_isBriefFolded && keyHoldEndOf(event))
            m_brief.ended(event, now);
    }
    // Under heavy traffic, a whole second's worth of these would take longer than a frame to place.
    if (!m_isFrozen)
        unfoldGrown(now);
    useBriefNames(m_filter);
    if (m_isFrozen)
        values.resize(ended);
    return rowsOf(values);
}

void LockView::clear()
{
    if (m_arrangementCancelled)
        *m_arrangementCancelled = true;
    const auto lock = m_rows->lockForWriting();
    m_rows->clear();
    m_order.clear();
    m_flags.clear();
    m_dirty.clear();
    m_shadows.clear();
    m_touched.clear();
    m_traces.clear();
    m_resting.clear();
    m_betweenHolds.clear();
    m_hasPendingMoves = false;
    setHolderRows({}); // the ids will be those of other locks
    m_brief.clear();
    useBriefNames(m_filter);
}

void LockView::pin(const HoldName& hold)
{
    LockId& id = m_pins[hold];
    for (quint32 slot = 0; slot < m_rows->slotEnd(); ++slot) {
        if (const LockRecord* lock = m_rows->at(slot); lock && isHold(*lock, hold)) {
            id = lock->id;
            markDirty(slot);
            return;
        }
    }
}

void LockView::unpin(const HoldName& hold)
{
    if (const SharedLock lock = pinnedLock(hold))
        markDirty(lock->id.slot);
    m_pins.remove(hold);
}

SharedLock LockView::pinnedLock(const HoldName& hold) const
{
    const LockRecord* lock = m_rows->find(m_pins.value(hold));
    return lock && isHold(*lock, hold) ? m_rows->shared(lock->id.slot) : SharedLock();
}

bool LockView::isListed(const LockRecord& record, SteadyTime now) const
{
    return m_filter.accepts(record, now) && !isPinned(record);
}

bool LockView::isPinned(const LockRecord& record) const
{
    return !m_pins.isEmpty() && record.hasToken && m_pins.contains({ record.key, record.database, record.token });
}

bool LockView::takeRemoved(LockId id, SteadyTime now)
{
    const LockRecord* record = m_rows->find(id);
    if (!record)
        return false;
    const bool isShown = m_flags[id.slot] & InOrder;
    if (isShown) {
        shadow(id.slot);
        if (placed(id.slot).id == id) {
            m_traces.ended(*record, now);
            if (ghostTime() > Milliseconds(0) && !m_isFrozen && isWorthAGhost(*record, now))
                rest(id);
        }
    }
    if (m_isBriefFolded)
        m_brief.ended(*record, now);
    m_rows->prominence().remove(id.slot);
    m_rows->erase(id.slot);
    touch(id.slot);
    markDirty(id.slot);
    return isShown;
}

// Where locks come and go several times a second, their ghosts would bury those that are held.
bool LockView::isWorthAGhost(const LockRecord& record, SteadyTime now) const
{
    if (m_isSearching && m_betweenHolds.size() < shortHoldGhostLimit)
        return true;

    const LockEnding* ending = m_traces.ending(record.id.slot);
    return now - record.firstSeen >= shortestGhostHold || (ending && ending->how == LockEnd::Forced);
}

Milliseconds LockView::ghostTime() const
{
    return m_isSearching ? std::max(m_ghostTime, searchGhostTime) : m_ghostTime;
}

void LockView::rest(LockId id)
{
    if (m_isSearching) {
        const KeyInDatabase key { placed(id.slot).database, placed(id.slot).key };
        m_betweenHolds.insert(key, id);
    }
    m_flags[id.slot] |= Resting;
    m_resting.push_back(id);
    const bool isSortedByTtl = m_order.order().sort().column == LockColumn::Remaining;
    while (m_resting.size() > (isSortedByTtl ? ghostLimitByTtl : ghostLimit)) {
        letGo(m_resting.front());
        m_resting.pop_front();
    }
}

void LockView::letGo(LockId id)
{
    if (!(m_flags[id.slot] & Resting) || placed(id.slot).id != id)
        return;
    m_betweenHolds.remove({ placed(id.slot).database, placed(id.slot).key });
    m_flags[id.slot] &= quint8(~Resting);
    markDirty(id.slot);
}

// Only a plan knows which holds get a row. Some end before that.
void LockView::replaceGhostsBySuccessors(SteadyTime now)
{
    const size_t dirtyCount = m_dirty.size(); // letGo() appends
    for (size_t i = 0; i < dirtyCount && !m_betweenHolds.isEmpty(); ++i) {
        const LockRecord* next = m_rows->at(m_dirty[i]);
        const LockId ghost = next ? m_betweenHolds.value({ next->database, next->key }) : LockId();
        if (ghost.isValid() && m_filter.accepts(*next, now))
            letGo(ghost);
    }
}

bool LockView::expireGhosts(SteadyTime now)
{
    while (!m_resting.empty() && !m_isFrozen) {
        const LockId id = m_resting.front();
        const LockEnding* ending = m_traces.ending(id.slot);
        if (ending && ending->last.id == id && now - ending->at < ghostTime())
            break;
        letGo(id);
        m_resting.pop_front();
    }
    return !m_resting.empty();
}

void LockView::takeChanged(SharedLock&& lock, SteadyTime now, std::vector<quint32>& values)
{
    const LockRecord& record = lock;
    const quint32 slot = record.id.slot;
    if (slot >= m_flags.size()) {
        growSparingly(m_flags, slot + 1);
        m_order.reserveSlots(slot + 1);
    }
    const LockRecord* old = m_rows->at(slot);
    if (old && old->id != record.id) {
        takeRemoved(old->id, now);
        old = nullptr;
    }
    if (old)
        m_rows->prominence().update(record);
    else
        m_rows->prominence().add(record);

    const bool isShown = m_flags[slot] & InOrder;
    if (old && isShown) {
        values.push_back(slot);
        // A rank can take an assessment, so classifyDirty() does not ask again about a row that is known to move.
        const bool moves = !m_isFrozen && !(m_flags[slot] & Shadowed) && !m_order.keepsPlace(*old, record);
        if (moves)
            m_flags[slot] |= Leaving;
        m_hasPendingMoves |= moves;
        if (moves || m_isFrozen)
            shadow(slot);
    }
    if (m_flags[slot] & Resting)
        letGo(placed(slot).id); // its place is taken
    if (!m_isFrozen)
        m_traces.changed(old, record, now);
    if (m_isBriefFolded)
        m_brief.changed(old, record, now);
    if (!m_pins.isEmpty() && record.hasToken) {
        if (const auto pin = m_pins.find({ record.key, record.database, record.token }); pin != m_pins.end())
            *pin = record.id;
    }
    if (isListed(record, now) != isShown)
        markDirty(slot);
    touch(slot);
    m_rows->store(std::move(lock));
}

void LockView::foldBrief(bool fold)
{
    m_isBriefFolded = fold;
    m_brief.clear();
}

void LockView::reviewBrief(SteadyTime now)
{
    m_brief.review(now);
    unfoldGrown(now);
    useBriefNames(m_filter);
}

std::vector<SharedLock> LockView::briefHolds(SteadyTime now) const
{
    const LockOrder& order = m_order.order();
    std::vector<std::pair<quint64, quint32>> ranked; // with the slot
    for (const LockId& id : omitsBrief() ? m_brief.young() : std::vector<LockId>()) {
        const LockRecord* lock = m_rows->find(id);
        const bool awaitsRow = lock && (m_flags[id.slot] & Dirty) && isListed(*lock, now);
        if (lock && !awaitsRow && rowOf(id) < 0 && !isPinned(*lock))
            ranked.emplace_back(sort().order == Qt::AscendingOrder ? order.rank(*lock) : ~order.rank(*lock), id.slot);
    }
    std::ranges::sort(ranked, [&](const auto& one, const auto& other) {
        const bool needsText = one.first == other.first && order.isText();
        return needsText ? order.less(*m_rows->at(one.second), *m_rows->at(other.second)) : one < other;
    });

    std::vector<SharedLock> holds;
    holds.reserve(ranked.size());
    for (const auto& [rank, slot] : ranked)
        holds.push_back(m_rows->shared(slot));
    return holds;
}

void LockView::unfoldGrown(SteadyTime now)
{
    for (const LockId& id : m_brief.takeGrown(now)) {
        if (!m_rows->find(id) || (m_flags[id.slot] & InOrder))
            continue;
        touch(id.slot); // an arrangement that is being worked out has left it out
        markDirty(id.slot);
    }
}

// What is looked for is shown, however brief.
void LockView::useBriefNames(LockFilter& filter) const
{
    filter.foldBrief(m_isBriefFolded && filter.isEmpty() ? m_brief.names() : nullptr);
}

void LockView::setHolderRows(std::shared_ptr<const HolderRows> rows)
{
    m_holderRows = std::move(rows);
    LockGrouper* grouper = m_order.grouper();
    if (!grouper || grouper->grouping() != ListGrouping::Holder)
        return;

    grouper->setHolderRows(m_holderRows);
    if (!m_holderRows)
        return;

    for (auto id = m_holderRows->members.keyBegin(); id != m_holderRows->members.keyEnd(); ++id) {
        const LockRecord* lock = m_rows->find(*id);
        const bool hasRow = lock && (m_flags[id->slot] & InOrder) && placed(id->slot).id == *id;
        if (!hasRow || grouper->numberOf(*lock) == m_order.groupOf(id->slot))
            continue;

        m_flags[id->slot] |= Leaving;
        m_hasPendingMoves = true;
        shadow(id->slot);
    }
}

void LockView::markDirty(quint32 slot)
{
    if (m_flags[slot] & Dirty)
        return;
    m_flags[slot] |= Dirty;
    m_dirty.push_back(slot);
}

void LockView::touch(quint32 slot)
{
    if (!m_arrangementCancelled || *m_arrangementCancelled || (m_flags[slot] & Touched))
        return;
    m_flags[slot] |= Touched;
    m_touched.push_back(slot);
}

void LockView::shadow(quint32 slot)
{
    if (m_flags[slot] & Shadowed)
        return;
    m_flags[slot] |= Shadowed;
    m_shadows.emplace(slot, m_rows->shared(slot));
    markDirty(slot);
}

LockView::ChangedRows LockView::rowsOf(const std::vector<quint32>& slots) const
{
    // A search costs about a microsecond at a million rows; views clip a wide range to what they show.
    constexpr size_t searchLimit = 64;
    if (slots.empty() || rowCount() == 0)
        return {};
    if (slots.size() > searchLimit)
        return std::pair(0, int(rowCount()) - 1);
    std::pair range(int(rowCount()) - 1, 0);
    for (const quint32 slot : slots) {
        const int row = int(m_order.rowOf(slot, placedRecords()));
        range = { std::min(range.first, row), std::max(range.second, row) };
    }
    return range;
}

const LockRecord& LockView::placed(quint32 slot) const
{
    if (m_flags[slot] & Shadowed)
        return m_shadows.find(slot)->second;
    return *m_rows->at(slot);
}

LockRowOrder::RecordOf LockView::placedRecords() const
{
    return [this](quint32 slot) -> const LockRecord& { return placed(slot); };
}

const LockRecord& LockView::placedNext(quint32 slot) const
{
    return m_flags[slot] & Resting ? placed(slot) : *m_rows->at(slot);
}

LockArrangement LockView::beginArrangement(
    const LockFilter& filter, LockSort sort, SteadyTime now, ListGrouping grouping)
{
    if (m_arrangementCancelled)
        *m_arrangementCancelled = true;
    for (const quint32 slot : m_touched)
        m_flags[slot] &= quint8(~Touched);
    m_touched.clear();
    LockArrangement arrangement;
    arrangement.rows = m_rows;
    arrangement.filter = filter;
    useBriefNames(arrangement.filter);
    arrangement.order = LockOrder(sort, &m_rows->prominence());
    arrangement.now = now;
    if (grouping != ListGrouping::None) {
        arrangement.grouper = std::make_shared<LockGrouper>(grouping);
        arrangement.grouper->setHolderRows(m_holderRows);
    }
    m_arrangementCancelled = arrangement.cancelled;
    return arrangement;
}

LockView::Pending LockView::pending(SteadyTime now) const
{
    constexpr size_t mostSlots = 10'000;
    constexpr size_t mostEntering = 1000;
    LockGrouper* grouper = m_order.grouper();
    Pending pending;
    size_t unread = m_dirty.size();
    while (unread > 0 && m_dirty.size() - unread < mostSlots && pending.entering.size() < mostEntering) {
        const quint32 slot = m_dirty[--unread];
        const LockRecord* current = m_rows->at(slot);
        const bool isShown = m_flags[slot] & InOrder;
        const bool passes = current && isListed(*current, now);
        if (isShown && passes && placed(slot).id == current->id)
            continue;

        if (isShown && !(m_flags[slot] & Resting))
            --pending.growth[m_order.groupOf(slot)];
        if (passes) {
            pending.entering.push_back({ current->id, grouper ? grouper->numberOf(*current) : quint16(0) });
            ++pending.growth[pending.entering.back().group];
        }
    }
    pending.isComplete = unread == 0;
    return pending;
}

QHash<quint16, qsizetype> LockView::ghostsByGroup() const
{
    QHash<quint16, qsizetype> ghosts;
    for (const LockId& id : m_resting) {
        if ((m_flags[id.slot] & Resting) && placed(id.slot).id == id)
            ++ghosts[m_order.groupOf(id.slot)];
    }
    return ghosts;
}

LockViewPlan LockView::plan(SteadyTime now)
{
    replaceGhostsBySuccessors(now);
    LockRowOrder::Changes changes = classifyDirty(now);
    if (!changes.leaving.empty() || !changes.entering.empty())
        return m_order.plan(std::move(changes), *m_rows, placedRecords());
    carryOut({}); // clears the marks of changes that move no row
    return {};
}

LockRowOrder::Changes LockView::classifyDirty(SteadyTime now)
{
    LockRowOrder::Changes changes;
    for (size_t i = 0; i < m_dirty.size(); ++i) {
        if (i % LockPrefetch::batchSize == 0) {
            LockPrefetch batch;
            for (const quint32 next : firstPrefetchBatch<quint32>(std::span(m_dirty).subspan(i))) {
                batch.add(m_rows->at(next));
                batch.add(m_flags[next] & Shadowed ? &placed(next) : nullptr);
            }
            batch.finish();
        }
        const quint32 slot = m_dirty[i];
        if (m_flags[slot] & Resting)
            continue;
        const bool isShown = m_flags[slot] & InOrder;
        const LockRecord* current = m_rows->at(slot);
        const bool passes = current && isListed(*current, now);
        const bool isSame = isShown && current && placed(slot).id == current->id;
        const bool stays = isSame && passes && !(m_flags[slot] & Leaving) && m_order.keepsPlace(placed(slot), *current);
        if (isShown && !stays) {
            m_flags[slot] |= Leaving;
            changes.leaving.push_back(slot);
        }
        if (passes && !stays) {
            changes.entering.push_back(slot);
            changes.hasMoves |= isSame;
        }
    }
    return changes;
}

LockViewPlan LockView::adopt(LockArrangement&& arrangement, SteadyTime now)
{
    m_filter = arrangement.filter;
    useBriefNames(m_filter); // some may have been found meanwhile
    // The arrangement knows no pins, so their locks are decided again, like those that have changed meanwhile.
    for (const LockId& id : std::as_const(m_pins)) {
        if (m_rows->find(id))
            touch(id.slot);
    }
    m_arrangementCancelled.reset();
    std::erase_if(arrangement.result, [this](quint32 slot) {
        m_flags[slot] |= Arranged;
        return m_flags[slot] & Touched;
    });
    // While a first pass brings hundreds of thousands, the new ones wait for the next arrangement.
    const bool isTooMuch = m_touched.size() > touchedLimit;
    std::vector<quint32> entering;
    std::vector<quint32> postponed;
    for (const quint32 slot : m_touched) {
        const LockRecord* record = m_rows->at(slot);
        if (!record || !isListed(*record, now))
            continue;
        const bool isNew = !(m_flags[slot] & (InOrder | Arranged));
        (isTooMuch && isNew ? postponed : entering).push_back(slot);
    }
    LockViewPlan plan = m_order.adopt(std::move(arrangement), std::move(entering));
    plan.postponed = std::move(postponed);
    return plan;
}

void LockView::carryOut(LockViewPlan plan, RowObserver* observer)
{
    m_order.carryOut(plan, observer);
    if (plan.isRearrangement) {
        std::fill(m_flags.begin(), m_flags.end(), quint8(0));
        for (const quint32 slot : m_order.rows())
            m_flags[slot] = InOrder;
        clearFully(m_touched);
        m_shadows.clear();
        m_resting.clear();
        m_betweenHolds.clear();
        m_traces.forgetEndings();
    } else {
        for (const quint32 slot : m_dirty) {
            if (m_flags[slot] & Resting) {
                m_flags[slot] &= quint8(~Dirty);
                continue;
            }
            if (m_flags[slot] & Shadowed) {
                m_shadows.erase(slot);
                m_traces.forget(slot);
            }
            const quint8 inOrder = m_flags[slot] & Leaving ? 0 : m_flags[slot] & InOrder;
            m_flags[slot] = quint8((m_flags[slot] & Touched) | inOrder);
        }
        for (const quint32 slot : plan.entering)
            m_flags[slot] |= InOrder;
    }
    clearFully(m_dirty);
    m_hasPendingMoves = false;
    for (const quint32 slot : plan.postponed)
        markDirty(slot);
}

quint32 LockView::review(quint32 fromSlot, quint32 count, SteadyTime now)
{
    const quint32 end = std::min(m_rows->slotEnd(), fromSlot + count);
    for (quint32 slot = fromSlot; slot < end; ++slot) {
        const LockRecord* record = m_rows->at(slot);
        if (record && isListed(*record, now) != bool(m_flags[slot] & InOrder))
            markDirty(slot);
    }
    return end < m_rows->slotEnd() ? end : 0;
}

const LockRecord* LockView::recordAt(qsizetype row) const
{
    if (row < 0 || row >= rowCount())
        return nullptr;
    const quint32 slot = m_order.rows()[size_t(row)];
    const LockRecord* current = m_rows->at(slot);
    if (!(m_flags[slot] & Shadowed))
        return current;
    const LockRecord* shadow = &*m_shadows.find(slot)->second;
    if (const LockEnding* end = m_isFrozen ? nullptr : m_traces.ending(slot); end && end->last.id == shadow->id)
        return &end->last;
    return m_isFrozen || !current || current->id != shadow->id ? shadow : current;
}

qsizetype LockView::rowOf(LockId id) const
{
    if (id.slot >= m_flags.size() || !(m_flags[id.slot] & InOrder))
        return -1;
    const LockRecord& record = placed(id.slot);
    if (record.id != id)
        return -1;
    const qsizetype row = m_order.rowOf(id.slot, placedRecords());
    return row < rowCount() && m_order.rows()[size_t(row)] == id.slot ? row : -1;
}

qsizetype LockView::rowOf(LockId id, const LockViewPlan& plan) const
{
    const LockRecord* record = m_rows->find(id);
    if (!record && !plan.isRearrangement && id.slot < m_flags.size() && (m_flags[id.slot] & Resting)
        && placed(id.slot).id == id)
        record = &placed(id.slot);
    if (!record)
        return -1;

    const auto rankOf = [&](quint32 slot, const LockRecord& lock) {
        const bool stays = (m_flags[slot] & Resting) || (m_flags[slot] & (InOrder | Leaving)) == InOrder;
        return stays && !plan.isRearrangement ? m_order.placedRank(slot) : plan.order.rank(lock);
    };
    const quint64 sought = rankOf(id.slot, *record);
    const bool isDescending = plan.order.sort().order == Qt::DescendingOrder;
    const auto place = std::partition_point(plan.next.begin(), plan.next.end(), [&](quint32 slot) {
        if (plan.order.isText())
            return plan.order.less(placedNext(slot), *record);
        const quint64 rank = rankOf(slot, placedNext(slot));
        return rank == sought ? slot < id.slot : (rank < sought) != isDescending;
    });
    return place != plan.next.end() && *place == id.slot ? place - plan.next.begin() : -1;
}

bool LockView::isGhost(qsizetype row) const
{
    if (row < 0 || row >= rowCount())
        return false;
    const quint32 slot = m_order.rows()[size_t(row)];
    return (m_flags[slot] & Shadowed) && !m_rows->find(m_shadows.find(slot)->second->id);
}

const LockEnding* LockView::ending(qsizetype row) const
{
    return isGhost(row) ? m_traces.ending(m_order.rows()[size_t(row)]) : nullptr;
}

RecentChange LockView::cue(qsizetype row, SteadyTime now) const
{
    if (m_isFrozen || row < 0 || row >= rowCount() || isGhost(row))
        return {};
    return m_traces.cue(m_order.rows()[size_t(row)], now);
}

} // namespace lockscope
