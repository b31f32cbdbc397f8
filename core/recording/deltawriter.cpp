// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/deltawriter.h"

#include "families/familyregistry.h"
#include "recording/recordingtext.h"

#include <algorithm>
#include <limits>

namespace lockscope {

namespace {

constexpr qint64 clockToleranceMs = 1500; // beyond it the wall clock was set, and has not only been corrected

/// Good until the families are read again.
QByteArray familyName(FamilyId family)
{
    const QLatin1StringView name = FamilyRegistry::instance().name(family);
    return QByteArray::fromRawData(name.data(), name.size());
}

} // namespace

qint64 gapStartOf(const LockDelta& delta)
{
    qint64 sinceMs = delta.status.gapOpen ? delta.status.gapSinceMs : 0;
    for (const LockEvent& event : delta.events) {
        if (event.kind == LockEventKind::Gap && (sinceMs == 0 || event.sinceMs < sinceMs))
            sinceMs = event.sinceMs;
    }
    return sinceMs;
}

DeltaWriter::DeltaWriter(TokenSource& tokens)
    : m_entries(tokens, [this](QByteArrayView entries) { append(entries); })
{
}

qint64 DeltaWriter::recordedMs(SteadyTime time) const
{
    return m_anchorMs + std::chrono::duration_cast<Milliseconds>(time - m_anchor).count();
}

void DeltaWriter::followClock(const Instant& instant)
{
    const qint64 set = instant.wallMs - recordedMs(instant.now);
    if (m_anchorMs != 0 && std::abs(set) < clockToleranceMs)
        return;
    if (m_anchorMs != 0) {
        m_clockSetBy += set;
        m_lastMs += set;
        m_segment = 0; // its times would not fit together
    }
    m_anchor = instant.now;
    m_anchorMs = instant.wallMs;
}

void DeltaWriter::write(const LockDelta& delta, SteadyTime now, qint64 wallMs)
{
    // A gap is detected after it began. Readers stop at the time they ask for, so the status must stand at its start.
    const qint64 gapMs = m_status.gapOpen ? 0 : gapStartOf(delta);
    if (gapMs > 0 && m_segments && m_segment != 0 && m_segments->hasRoom()) {
        const qint64 firstMs = delta.events.empty() ? wallMs : delta.events.front().atMs;
        m_entries.setTime(recordedMs(now) - (wallMs - std::min({ gapMs, firstMs, wallMs })));
        m_status.gapOpen = true;
        m_status.gapSinceMs = gapMs;
        m_status.completeness.complete = false;
        m_entries.status(m_status);
    }
    writeLocks(delta, now, wallMs);
    // Last: once it says that all was seen, whatever was not told of is gone.
    m_status = delta.status;
    m_entries.status(m_status);
}

void DeltaWriter::writeLocks(const LockDelta& delta, SteadyTime now, qint64 wallMs)
{
    const Instant instant { now, wallMs };
    followClock(instant);
    if (delta.reset) {
        m_slots.each([](quint32 /*slot*/, Kept& kept) { kept.lock = {}; });
        m_segment = 0;
    }
    writeEvents(delta, instant);
    prepare(instant.now);
    m_entries.setTime(recordedMs(instant.now));
    for (const LockId& id : delta.removed) {
        Kept& kept = m_slots.at(id.slot);
        if (!kept.lock || kept.lock->id != id)
            continue;
        kept.lock = {};
        if (m_segment != 0 && kept.namedIn == m_segment)
            m_entries.gone(id.slot);
    }
    for (const SharedLock& lock : delta.changed)
        writeLock(lock, instant.now);
    m_lastMs = recordedMs(instant.now);
}

void DeltaWriter::writeEvents(const LockDelta& delta, const Instant& instant)
{
    if (delta.eventsDropped > 0) {
        prepare(instant.now);
        const qint64 nowMs = recordedMs(instant.now);
        m_entries.gap({ m_lastMs > 0 ? m_lastMs : nowMs, nowMs, GapReason::TooMany });
    }
    findStates(delta);
    for (size_t i = 0; i < delta.events.size(); ++i) {
        // A replay knows a possible lock by its record, which an unread hold lacks.
        if (delta.events[i].unread && delta.events[i].isOfPossibleLock)
            continue;

        writeEvent(delta.events[i], instant);
        if (m_states[i] != 0)
            writeLock(delta.changed[m_states[i] - 1], instant.now);
    }
}

/// A lock's new state belongs to the last event that tells of it, and has its time.
void DeltaWriter::findStates(const LockDelta& delta)
{
    m_states.assign(delta.events.size(), 0);
    const auto keptOf = [this](quint32 slot) { return slot < m_slots.mostSlots ? &m_slots.at(slot) : nullptr; };
    for (size_t i = 0; i < delta.changed.size() && !delta.events.empty(); ++i) {
        if (Kept* kept = keptOf(delta.changed[i]->id.slot))
            kept->change = quint32(i) + 1;
    }
    for (size_t i = delta.events.size(); i-- > 0;) {
        const LockId& id = delta.events[i].id;
        Kept* kept = id.isValid() ? keptOf(id.slot) : nullptr;
        if (kept && kept->change != 0 && delta.changed[kept->change - 1]->id == id)
            m_states[i] = std::exchange(kept->change, 0);
    }
    for (const SharedLock& lock : delta.changed) {
        if (Kept* kept = keptOf(lock->id.slot))
            kept->change = 0;
    }
}

void DeltaWriter::writeEvent(const LockEvent& event, const Instant& instant)
{
    prepare(instant.now);
    // The wall clock may have been set between the event and now.
    const qint64 passed = std::max<qint64>(instant.wallMs - event.atMs, 0);
    const qint64 atMs = std::max(recordedMs(instant.now) - passed, m_lastMs);
    m_entries.setTime(atMs);
    if (event.kind == LockEventKind::Gap) {
        const qint64 open = std::max<qint64>(event.atMs - event.sinceMs, 0);
        m_entries.gap({ atMs - open, atMs, GapReason::LinkLost });
        return;
    }
    if (!event.id.isValid() || event.id.slot >= SlotTable<Kept>::mostSlots)
        return;
    Kept& kept = m_slots.at(event.id.slot);
    if (kept.generation != event.id.generation || kept.namedIn != m_segment)
        nameEvent(event, kept);
    m_entries.event(event);
    ++m_events;
    if (endsLock(event))
        kept.lock = {}; // whoever comes next in this slot is told in full
}

void DeltaWriter::nameEvent(const LockEvent& event, Kept& kept)
{
    const bool isKnown = kept.name.key == event.key && kept.name.database == event.database;
    const KeyType type = isKnown ? kept.name.type : KeyType::String;
    nameSlot(event.id, { event.database, event.node, type, event.key, familyName(event.family) }, true);
}

void DeltaWriter::nameLock(const LockRecord& record)
{
    nameSlot(record.id, { record.database, record.node, record.type, record.key, familyName(record.family) }, false);
}

void DeltaWriter::nameSlot(const LockId& id, const RecordedName& name, bool isByEvent)
{
    Kept& kept = m_slots.at(id.slot);
    const bool isInSegment = kept.namedIn == m_segment;
    if (isInSegment && kept.lock && kept.generation != id.generation)
        m_entries.gone(id.slot); // without a word
    // The same lock comes back into its slot again and again.
    if (!isInSegment || kept.name != name) {
        m_entries.name(id.slot, name);
        kept.name = name;
        kept.name.family.detach();
    }
    kept.lock = {};
    kept.generation = id.generation;
    kept.namedIn = m_segment;
    kept.isNamedByEvent = isByEvent;
}

void DeltaWriter::writeLock(const SharedLock& lock, SteadyTime now)
{
    const LockRecord& record = lock;
    if (record.id.slot >= SlotTable<Kept>::mostSlots)
        return;
    prepare(now);
    Kept& kept = m_slots.at(record.id.slot);
    if (kept.lock && &*kept.lock == &record && kept.namedIn == m_segment)
        return; // it was written with its event
    const bool isOther = kept.generation != record.id.generation || kept.namedIn != m_segment
        || (kept.lock && (kept.lock->family != record.family || kept.lock->type != record.type))
        || (kept.isNamedByEvent && !kept.lock && record.type != KeyType::String);
    if (isOther)
        nameLock(record);
    m_entries.lock(record, kept.lock ? &*kept.lock : nullptr, steadyAt(m_entries.nowMs()));
    kept.lock = lock;
}

/// There is room for the next entry, and it will be understood.
void DeltaWriter::prepare(SteadyTime now)
{
    if (!m_segments)
        return;
    const bool isFull
        = m_segment == 0 || !m_segments->hasRoom() || m_segments->isSegmentFull(recordedMs(now), m_stateBytes);
    if (isFull)
        beginSegment(now);
}

void DeltaWriter::endSegment()
{
    m_entries.flush();
    if (!m_segments)
        return;
    if (const Status written = m_segments->appendDigest(m_entries.takeDigest()); !written)
        giveUp(written.error());
}

void DeltaWriter::beginSegment(SteadyTime now)
{
    endSegment();
    qint64 wanted = 2 * m_stateBytes;
    while (m_segments) {
        const Status begun = m_segments->beginSegment(recordedMs(now), m_beginsRecording, wanted);
        if (!begun)
            return giveUp(begun.error());
        m_segment = ++m_segmentsBegun;
        if (writeState(now) || !m_segments)
            return;
        if (m_segments->isAtStart())
            return giveUp(makeError(ErrorKind::Storage,
                RecordingText::tr("recording stopped because the size limit is too small for the number of locks. "
                                  "Increase the limit")));
        if (const Status dropped = m_segments->dropSegment(); !dropped)
            return giveUp(dropped.error());
        wanted = std::numeric_limits<qint64>::max();
    }
}

/// All that lives now; false: it does not fit behind the other segments.
bool DeltaWriter::writeState(SteadyTime now)
{
    const qint64 nowMs = recordedMs(now);
    m_entries.restart(nowMs);
    if (m_clockSetBy != 0 && !m_beginsRecording)
        m_entries.clockSet(m_clockSetBy);
    if (m_failedMs > 0)
        m_entries.gap({ m_failedMs, nowMs, GapReason::Storage });
    if (!m_scope.filters.isEmpty())
        m_entries.scope(m_scope);
    m_entries.status(m_status);
    bool fits = true;
    m_slots.each([&](quint32 /*slot*/, Kept& kept) {
        fits = fits && m_segments && m_segments->hasRoom();
        if (!fits || !kept.lock)
            return;
        const SharedLock lock = kept.lock;
        nameLock(lock);
        m_entries.lock(lock, nullptr, now);
        kept.lock = lock;
    });
    if (!fits)
        return false;
    m_entries.stateEnds();
    m_entries.flush();
    if (!m_segments)
        return false;
    m_stateBytes = m_segments->segmentBytes();
    m_beginsRecording = false;
    m_clockSetBy = 0;
    m_failedMs = 0;
    return true;
}

void DeltaWriter::append(QByteArrayView entries)
{
    if (!m_segments)
        return;
    if (const Status written = m_segments->append(entries); !written)
        giveUp(written.error());
}

void DeltaWriter::writeTo(std::unique_ptr<SegmentWriter> segments)
{
    endSegment();
    m_segments = std::move(segments);
    m_segment = 0;
}

void DeltaWriter::flush() { m_entries.flush(); }

void DeltaWriter::tick(SteadyTime now)
{
    if (!m_segments || m_anchorMs == 0)
        return;
    prepare(now); // after a failure the time goes on in which something is known
    if (const Status ticked = m_segments ? m_segments->tick(recordedMs(now)) : Status(); !ticked)
        giveUp(ticked.error());
}

void DeltaWriter::giveUp(const Error& error)
{
    m_segments.reset();
    m_segment = 0;
    m_error = error;
    if (m_failedMs == 0)
        m_failedMs = std::max<qint64>(m_lastMs, 1);
}

} // namespace lockscope
