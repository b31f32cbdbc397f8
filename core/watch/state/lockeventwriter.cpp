// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/lockeventwriter.h"

#include "families/model/lockholders.h"

namespace lockscope {

namespace {

qint32 holdEndLagMs(SteadyTime end, SteadyTime now)
{
    return qint32(std::clamp<qint64>(std::chrono::duration_cast<Milliseconds>(now - end).count(), 0, INT32_MAX));
}

HoldSummary endedHoldOf(const LockRecord& record, const HoldTiming& timing, SteadyTime now)
{
    const SteadyTime end = std::min(timing.until, record.deadline);
    HoldSummary hold = HoldSummary::of(record, end);
    hold.isAmbiguous = timing.isAmbiguous || record.isAcquiredAtEarliest || record.mayHideHandovers;
    hold.endLagMs = holdEndLagMs(end, now);

    // The key of a shared lock outlives its holders, so the hold that ends is that of the oldest remaining holder.
    if (record.extras->holders)
        hold.heldMs = oldestHolderAge(record, end).count();
    else if (timing.from != unknownTime && timing.from < end)
        hold.heldMs = std::chrono::duration_cast<Milliseconds>(end - timing.from).count();
    return hold;
}

} // namespace

LockEventSource eventSourceOf(const ChangeHints& hints)
{
    if (hints.byEvent)
        return hints.touched ? LockEventSource::Tracking : LockEventSource::Notification;
    return hints.byPass ? LockEventSource::Pass : LockEventSource::Verify;
}

LockEvent lockEventOf(const LockRecord& record, LockEventKind kind, LockEventSource source, const Clock& clock)
{
    LockEvent event;
    event.atMs = clock.wallNow().toMSecsSinceEpoch();
    event.kind = kind;
    event.source = source;
    event.certain = true;
    event.family = record.family;
    event.database = record.database;
    event.node = record.node;
    event.id = record.id;
    event.key = record.key;
    event.token = record.token;
    event.hasToken = record.hasToken;
    event.isOfPossibleLock = isPossible(record);
    event.ttlMs = record.hasDeadline() ? record.remaining(clock.now()).count() : -1;
    return event;
}

LockEventWriter::LockEventWriter(const Clock& clock, WatchedLocks table, bool isOn)
    : m_clock(clock)
    , m_table(std::move(table))
    , m_isOn(isOn)
{
}

LockEvent LockEventWriter::endingOf(const LockRecord& record, const HoldEnding& ending, LockEventSource source) const
{
    LockEvent event = lockEventOf(record, ending.kind, source, m_clock);
    event.certain = ending.certain;
    event.loss = ending.loss;
    event.inGap = ending.inGap;
    event.overwritten = ending.overwritten;
    event.replacedInPlace
        = ending.kind == LockEventKind::HolderChanged && ending.certain && record.type == KeyType::String;
    return event;
}

void LockEventWriter::add(const LockRecord& record, LockEventKind kind, LockEventSource source)
{
    if (m_isOn)
        m_table.events->push(lockEventOf(record, kind, source, m_clock));
}

void LockEventWriter::addEnding(const LockRecord& record, const HoldEnding& ending, const HoldTiming& timing,
    LockEventSource source, const LockRecord* previous)
{
    if (!m_isOn)
        return;
    LockEvent event = endingOf(record, ending, source);
    event.hold = endedHoldOf(previous ? *previous : record, timing, m_clock.now());
    if (previous) {
        event.previousToken = previous->hasToken ? previous->token : QByteArray();
        event.hasPreviousToken = previous->hasToken;
    }
    m_table.events->push(std::move(event));
}

void LockEventWriter::addFieldEnding(
    const LockRecord& field, const HoldEnding& ending, SteadyTime readAt, LockEventSource source)
{
    if (!m_isOn)
        return;
    LockEvent event = endingOf(field, ending, source);
    event.hold = endedHoldOf(field, { readAt, true }, m_clock.now());
    event.isOfField = true;
    m_table.events->push(std::move(event));
}

/// Each hold passes through the store to get an id of its own. No consumer sees the record.
void LockEventWriter::addUnread(
    WatchedPlace place, QByteArrayView key, FamilyId family, const std::vector<UnreadHold>& holds, Verdict verdict)
{
    if (holds.empty() || !m_isOn || m_table.store->find(place.database, key))
        return;
    for (const UnreadHold& hold : holds) {
        LockRecord record;
        record.key = key.toByteArray();
        record.database = place.database;
        record.node = place.node;
        record.family = family;
        record.hasToken = false;
        LockStore::Slot& slot = m_table.store->insert(std::move(record));
        const auto source = hold.verb == KeyVerb::Ignored ? LockEventSource::Tracking : LockEventSource::Notification;
        LockEvent acquired = lockEventOf(slot.record(), LockEventKind::Acquired, source, m_clock);
        acquired.certain = false;
        acquired.unread = true;
        acquired.isOfPossibleLock = verdict == Verdict::Possible;
        const HoldSummary summary { .heldMs = std::chrono::round<Milliseconds>(hold.until - hold.from).count(),
            .isStartKnown = true,
            .isAmbiguous = hold.isAmbiguous,
            .endLagMs = holdEndLagMs(hold.until, m_clock.now()) };
        acquired.sinceMs = acquired.atMs - summary.endLagMs - summary.heldMs;
        m_table.events->push(std::move(acquired));
        EndEvidence evidence;
        evidence.verb = hold.verb;
        LockEvent ended = endingOf(slot.record(), decideEnding(evidence), source);
        ended.unread = true;
        ended.isOfPossibleLock = verdict == Verdict::Possible;
        ended.hold = summary;
        m_table.events->push(std::move(ended));
        m_table.store->remove(slot);
    }
}

void LockEventWriter::addGap(WatchedPlace place, qint64 sinceMs)
{
    if (!m_isOn)
        return;
    LockEvent event;
    event.atMs = m_clock.wallNow().toMSecsSinceEpoch();
    event.sinceMs = sinceMs;
    event.kind = LockEventKind::Gap;
    event.source = LockEventSource::Pass;
    event.database = place.database;
    event.node = place.node;
    m_table.events->push(std::move(event));
}

} // namespace lockscope
