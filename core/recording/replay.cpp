// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/replay.h"

#include "families/familyregistry.h"

namespace lockscope {

Replay::Replay(qint64 sinceMs, Step step)
    : m_sinceMs(sinceMs)
    , m_step(std::move(step))
{
}

qint64 Replay::run(Recording& recording, qint64 untilMs)
{
    Recording::Place place;
    recording.visit({ m_sinceMs, untilMs }, place, *this);
    if (m_wantsMore && m_reader) {
        if (!m_hasBegun)
            tellAll();
        finishStep();
    }
    return place.knownUntilMs;
}

const RecordedHolder* Replay::holderOf(const QByteArray& token) const
{
    const std::optional<TokenPrint> print = printShownAs(token);
    return print && m_reader ? m_reader->holderOf(*print) : nullptr;
}

/// What was there at the beginning is told at once, and not how it came to be.
void Replay::tellAll()
{
    m_hasBegun = true;
    m_delta.reset = true;
    m_delta.removed.clear();
    m_delta.events.clear();
    m_delta.changed.clear();
    m_tenants.each([this](quint32 /*slot*/, const Tenant& tenant) {
        if (tenant.lock)
            m_delta.changed.push_back(tenant.lock);
    });
    m_stepMs = std::max(m_sinceMs, m_stepMs);
}

void Replay::finishStep()
{
    const bool hasNewStatus = std::exchange(m_hasNewStatus, false);
    const bool isEmpty = !m_delta.reset && m_delta.removed.empty() && m_delta.changed.empty() && m_delta.events.empty()
        && !hasNewStatus;
    if (!isEmpty && m_wantsMore)
        m_wantsMore = m_step(m_delta, m_stepMs);
    m_delta.reset = false;
    m_delta.removed.clear();
    m_delta.changed.clear();
    m_delta.events.clear();
}

/// Ends the step when time has gone on.
void Replay::follow()
{
    const qint64 nowMs = m_reader->nowMs();
    if (nowMs == m_stepMs)
        return;
    if (m_hasBegun) {
        finishStep();
    } else if (nowMs > m_sinceMs && !m_inState) {
        tellAll();
        finishStep();
    } else {
        m_delta.removed.clear();
        m_delta.changed.clear();
        m_delta.events.clear();
    }
    m_stepMs = nowMs;
}

void Replay::onSegment(std::shared_ptr<EntryReader> reader, bool goesOn, qint64 knownUntilMs)
{
    if (m_hasBegun)
        finishStep();
    m_reader = std::move(reader);
    m_goesOn = goesOn;
    m_inState = true;
    if (goesOn)
        return;
    m_tenants.each([](quint32 /*slot*/, Tenant& tenant) { tenant.lock = {}; });
    m_delta.reset = true;
    m_delta.status.completeness.complete = false; // until the segment says more
    LockEvent gap;
    gap.kind = LockEventKind::Gap;
    gap.sinceMs = knownUntilMs;
    if (knownUntilMs > 0)
        m_delta.events.push_back(gap);
}

void Replay::onStatus(const WatchStatus& status)
{
    follow();
    m_delta.status = status;
    m_hasNewStatus = true;
}

FamilyId Replay::familyOf(const QByteArray& name)
{
    const auto known = m_families.constFind(name);
    return known != m_families.constEnd() ? *known : *m_families.insert(name, FamilyRegistry::instance().byName(name));
}

void Replay::onName(quint32 slot, bool /*isSame*/)
{
    follow();
    const RecordedName& name = m_reader->nameOf(slot);
    Tenant& tenant = m_tenants.at(slot);
    tenant.family = familyOf(name.family);
    if (tenant.generation > 0 && tenant.key == name.key && tenant.database == name.database)
        return;
    end(slot);
    tenant.key = name.key;
    tenant.database = name.database;
    ++tenant.generation;
}

void Replay::onLock(quint32 slot)
{
    follow();
    Tenant& tenant = m_tenants.at(slot);
    const RecordedLock& lock = m_reader->lockIn(slot);
    const RecordedHolder* holder = lock.hasToken ? m_reader->holderOf(lock.token) : nullptr;
    LockRecord record = recordOf(slot, m_reader->nameOf(slot), tenant.family, lock, holder);
    record.id.generation = tenant.generation;
    const bool isKnown = m_inState && m_goesOn && tenant.lock;
    tenant.lock = SharedLock(std::move(record));
    if (!isKnown)
        m_delta.changed.push_back(tenant.lock);
}

void Replay::end(quint32 slot)
{
    Tenant& tenant = m_tenants.at(slot);
    if (!tenant.lock)
        return;
    m_delta.removed.push_back(tenant.lock->id);
    std::erase_if(m_delta.changed, [&](const SharedLock& lock) { return lock->id == tenant.lock->id; });
    tenant.lock = {};
    ++tenant.generation; // whoever comes next is another
}

void Replay::onGone(quint32 slot)
{
    follow();
    end(slot);
}

void Replay::onEvent(const RecordedEvent& event)
{
    follow();
    const RecordedName& name = m_reader->nameOf(event.slot);
    const Tenant& tenant = m_tenants.at(event.slot);
    LockEvent told = eventOf(event, m_reader->nowMs());
    told.family = tenant.family;
    told.database = name.database;
    told.node = name.node;
    told.id = { event.slot, tenant.generation };
    told.key = name.key;
    told.isOfPossibleLock = tenant.lock && isPossible(*tenant.lock);
    m_delta.events.push_back(told);
    if (endsLock(event))
        end(event.slot);
}

void Replay::onGap(const RecordedGap& gap)
{
    follow();
    LockEvent told;
    told.kind = LockEventKind::Gap;
    told.atMs = m_reader->nowMs();
    told.sinceMs = gap.sinceMs;
    m_delta.events.push_back(told);
}

void Replay::onStateEnds()
{
    for (LockEvent& event : m_delta.events)
        event.atMs = event.atMs > 0 ? event.atMs : m_reader->nowMs();
    m_inState = false;
}

} // namespace lockscope
