// SPDX-License-Identifier: GPL-3.0-or-later
#include "memory/stalledages.h"

#include "assessment/thresholds.h"
#include "base/text/bytetext.h"
#include "watch/holds/earlierholds.h"

#include <QPointer>

namespace lockscope {

namespace {

constexpr qsizetype mostAgedStalledKeys = 200;

/// Adds the period in which the trace has seen the hold.
void addTracedPeriod(LockRecord& lock, const TracedLock& traced, SteadyTime now)
{
    lock.firstSeen = std::min(lock.firstSeen, now - Milliseconds(traced.observedMs));
    if (traced.isHeldExact && traced.heldMs) {
        lock.acquiredAt = now - Milliseconds(*traced.heldMs);
        lock.isAcquiredAtEarliest = false;
    }
    lock.verifiedAt = std::max(lock.verifiedAt, now);
}

} // namespace

StalledAges::StalledAges(Reader read, Keeper keep)
    : m_read(std::move(read))
    , m_keep(std::move(keep))
{
}

void StalledAges::read(const LockPlace& place, quint64 tokenId, SteadyTime now)
{
    if (m_keys.size() >= mostAgedStalledKeys)
        m_keys.removeIf([now](const auto& key) { return now - key.value().seenAt > threshold::longestPresumedGap; });
    if (m_keys.size() >= mostAgedStalledKeys && !m_keys.contains(place))
        return;

    Stalled& stalled = m_keys[place];
    stalled.tokenId = tokenId;
    stalled.seenAt = now;
    stalled.isRead = false;
    m_read(place, [self = QPointer(this), place](LockRecord lock) {
        if (self)
            self->takeReading(place, std::move(lock));
    });
}

void StalledAges::takeReading(const LockPlace& place, LockRecord lock)
{
    const auto stalled = m_keys.find(place);
    if (stalled == m_keys.end() || !lock.hasToken || traceTokenId(lock.token) != stalled->tokenId)
        return;

    // The refused clients keep resetting the idle time, so it tells neither the age nor one hold from the next.
    lock.setIdleSeconds(-1);
    lock.ageDoubt = AgeDoubt::None;

    // A key that keeps clients out may be a lock, whatever it looks like.
    lock.ownVerdict = std::max(verdictOf(lock), Verdict::Possible);

    // A window does not read again what its own earlier trace has stored.
    if (std::optional<LockRecord> former = stalled->lock) {
        former->token = '#' + tokenFingerprint(former->token).toLatin1();
        EarlierHolds earlier;
        earlier.replace({ *former });
        std::ignore = earlier.recognize(lock, true);
    }
    stalled->lock = std::move(lock);
    stalled->isRead = true;
}

void StalledAges::take(TraceReport& report, SteadyTime now)
{
    for (TracedLock& traced : report.stalledKeys) {
        const bool hasStayed = traced.state == TracedLock::State::Held && traced.tokenIds.size() == 1
            && Milliseconds(traced.observedMs) >= threshold::blockingHoldOfUnknownAge;
        if (!hasStayed || traced.holdsData)
            continue;

        const LockPlace place(traced.database, traced.key);
        const auto stalled = m_keys.find(place);
        const bool isSameHold = stalled != m_keys.end() && stalled->tokenId == traced.tokenIds.constFirst()
            && stalled->seenAt >= now - Milliseconds(traced.observedMs);
        if (!isSameHold) {
            read(place, traced.tokenIds.constFirst(), now);
            continue;
        }

        stalled->seenAt = now;
        if (std::optional<LockRecord>& lock = stalled->lock; lock && stalled->isRead) {
            addTracedPeriod(*lock, traced, now);
            lock = m_keep(*lock);
            traced.heldMs = std::max<qint64>(traced.heldMs.value_or(0), lock->surelyHeldFor(now).count());
        }
    }
}

} // namespace lockscope
