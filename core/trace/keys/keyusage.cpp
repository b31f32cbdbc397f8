// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/keys/keyusage.h"

#include "assessment/thresholds.h"
#include "trace/keys/keytrace.h"

#include <algorithm>

namespace lockscope {

bool KeyUsage::acceptCommand(const LockEffect& effect)
{
    if (!effect.hasWrongType && effect.expiresUs != traceInvalidTtl)
        return true;
    if (effect.hasWrongType || effect.kind == LockEffect::Kind::Attempt || effect.kind == LockEffect::Kind::Grant)
        noteError(effect.hasWrongType, looksLikeLockToken(effect.token));
    return false;
}

void KeyUsage::noteError(bool isWrongType, bool offeredToken)
{
    ++(isWrongType ? m_misses.wrongTypeCalls : m_misses.rejectedAttempts);
    noteProtocol(offeredToken);
}

bool KeyUsage::countUseOfFreeKey(const KeyTrace& trace, const LockEffect& effect, const TokenFacts& token)
{
    using enum LockEffect::Kind;
    if (trace.state() != TracedLock::State::Free || effect.servesOtherWork)
        return false;
    if (effect.kind == Attempt || effect.kind == Grant) {
        // That script was the first step of this acquisition.
        if (effect.timeUs - std::exchange(m_refusedWhileFreeUs, 0) < longestAcquisitionUs)
            --m_misses.refusalsWhileFree;
    } else if (effect.kind == Check && effect.asksToAcquire) {
        // A fair lock stays free until the first waiter of its queue wakes up.
        if (effect.timeUs - trace.changedUs() > threshold::lateWakeup.count() * traceMillisecond) {
            ++m_misses.refusalsWhileFree;
            m_refusedWhileFreeUs = effect.timeUs;
        }
    }

    // Some clients send their release script after every refusal.
    const bool comparesToken = effect.kind == ReleaseIf
        || (effect.kind == Check && !effect.asksToAcquire && !effect.hasTtlArgument && effect.isSoleKey);
    const bool isStray = (effect.kind == Delete && effect.verb != MonitorVerb::Script)
        || (comparesToken && token.isGenerated && !effect.isRenewal && !trace.waits().trail(token.id));
    m_misses.strayReleases += isStray ? 1 : 0;
    return isStray;
}

void KeyUsage::noteDelete(const TracedHold* own)
{
    ++(own ? m_ownDeletes : m_otherDeletes);
    m_hasDeletedOwnToken = m_hasDeletedOwnToken || (own && own->token.isGenerated && !m_isReadAsCache);
}

bool KeyUsage::hasPlainCycle() const
{
    // With a constant value, only a regular cycle of acquiring and deleting tells a lock from a cache entry.
    const bool hasCycles = m_ownDeletes >= 2 && m_ownDeletes > 2 * (m_otherDeletes + m_overwrites) && !m_isReadAsCache;
    return m_hasDeletedOwnToken || hasCycles;
}

bool KeyUsage::isLock(const KeyTrace& trace) const
{
    // Clients that were refused and then delete the winner's key ignore a lock. A cache entry is read or overwritten.
    if (trace.waits().failedAttempts() > 0 && !m_isReadAsCache && m_overwrites == 0
        && trace.mistakes().has(TraceFinding::Kind::ForeignRelease, TraceSeverity::Critical))
        return true;
    // One refused renewal could be that of a session.
    if (trace.mistakes().refusedRenewals() > 1 && trace.mistakes().has(TraceFinding::Kind::LostLock))
        return true;
    if (m_hasProtocol || !hasPlainCycle())
        return m_hasProtocol;
    // Overlapping holds are contention too.
    return trace.waits().failedAttempts() > 0 || trace.counts().renewals > 0
        || std::ranges::count(trace.mistakes().incidents(), TraceSeverity::Critical, &TracedIncident::severity) > 0;
}

bool KeyUsage::isThrottle(const KeyTrace& trace) const
{
    if (m_hasProtocol || trace.counts().releases > 0 || trace.counts().renewals > 0 || !trace.mistakes().isEmpty())
        return false;
    // A thread that has acquired a mutex stops asking for it.
    return trace.waits().tally().waits().totalUs == 0 || 2 * trace.counts().ignoredHolds >= trace.counts().expiries;
}

bool KeyUsage::mayProveToBeLock(const KeyTrace& trace) const
{
    // A deduplication key refuses a duplicate or two.
    constexpr qint64 leastContestedAttempts = 5;
    const bool isContested
        = trace.waits().failedAttempts() >= leastContestedAttempts && !m_isReadAsCache && m_overwrites == 0;
    // A throttle is contested too, but its key keeps expiring and nobody deletes it.
    return trace.mistakes().refusedRenewals() > 0
        || (isContested && (trace.counts().releases > 0 || trace.counts().expiries < 2));
}

} // namespace lockscope
