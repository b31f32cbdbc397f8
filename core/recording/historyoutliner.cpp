// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/historyoutliner.h"

#include <algorithm>
#include <limits>

// A watch writes an unread hold as two adjacent events of a free lock, so each such acquisition is one hold. Wherever
// the entries depart from that in a way that could change the count, the outliner gives up instead of guessing.

namespace lockscope {

namespace {

bool wasDatedByServer(const RecordedEvent& event)
{
    return event.source == LockEventSource::Notification || event.source == LockEventSource::Tracking;
}

bool hasTokenlessHolder(const RecordedLock& lock)
{
    if (!lock.extras || lock.extras->holders.empty())
        return !lock.hasToken || lock.token == 0;
    return std::ranges::any_of(lock.extras->holders, [](const RecordedShare& share) { return share.token == 0; });
}

} // namespace

std::optional<quint64> HistoryOutliner::unreadHolds() const
{
    return m_isExact && !m_early ? std::optional(m_unreadHolds) : std::nullopt;
}

HistoryOutliner::NamedLock HistoryOutliner::lockIn(quint32 slot)
{
    const RecordedName& name = m_reader->nameOf(slot);
    return { name.database, name.key };
}

void HistoryOutliner::onSegment(std::shared_ptr<EntryReader> reader, bool goesOn, qint64 knownUntilMs)
{
    giveUpIf(m_early && !goesOn);
    m_reader = reader;
    m_maker.onSegment(std::move(reader), goesOn, knownUntilMs);
}

/// Setting the clock moves the open holds, possibly across an end of the period.
void HistoryOutliner::onClockSet(qint64 byMs)
{
    const bool hasPeriod = m_query.sinceMs > 0 || m_query.untilMs != std::numeric_limits<qint64>::max();
    giveUpIf(hasPeriod && !m_tokenless.isEmpty());
    m_maker.onClockSet(byMs);
}

void HistoryOutliner::onLock(quint32 slot)
{
    giveUpIf(m_early && *m_early == lockIn(slot));
    if (hasTokenlessHolder(m_reader->lockIn(slot)))
        m_tokenless.insert(lockIn(slot));
}

void HistoryOutliner::onGone(quint32 slot)
{
    giveUpIf(m_early && *m_early == lockIn(slot));
    noteFree(slot);
}

void HistoryOutliner::onEvent(const RecordedEvent& event)
{
    if (m_early)
        endEarlyHold(event);

    const bool isAcquisition = event.kind == LockEventKind::Acquired || event.kind == LockEventKind::Found;
    if (endsLock(event))
        noteFree(event.slot);
    else if (isAcquisition && event.unread)
        beginUnreadHold(event);
    else if (event.token.value_or(0) == 0)
        m_tokenless.insert(lockIn(event.slot));
}

void HistoryOutliner::noteFree(quint32 slot)
{
    if (!m_tokenless.isEmpty())
        m_tokenless.remove(lockIn(slot));
}

void HistoryOutliner::beginUnreadHold(const RecordedEvent& event)
{
    const NamedLock lock = lockIn(event.slot);
    const bool isOrdinary = event.kind == LockEventKind::Acquired && !event.token && wasDatedByServer(event);
    giveUpIf(!isOrdinary || m_tokenless.contains(lock));
    m_tokenless.insert(lock);

    if (m_reader->nowMs() - event.leadMs >= m_query.sinceMs)
        ++m_unreadHolds;
    else
        m_early = lock;
}

void HistoryOutliner::endEarlyHold(const RecordedEvent& event)
{
    const bool isItsEnding = m_early == lockIn(event.slot) && endsLock(event) && wasDatedByServer(event);
    giveUpIf(!isItsEnding);
    m_early.reset();
    if (m_reader->nowMs() >= m_query.sinceMs)
        ++m_unreadHolds;
}

} // namespace lockscope
