// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/expirytally.h"

#include "families/lockrole.h"
#include "locks/expirykind.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype mostExpiredKeys = 50'000;
constexpr qsizetype mostExpiryPatterns = 4096;

size_t expiredKeyOf(const LockEvent& event) { return qHash(event.key, size_t(event.database)); }

} // namespace

std::optional<ExpiryStreak> ExpiryTally::take(const LockEvent& event, const HoldSummary& hold, SteadyTime now)
{
    if (expiryKindOf(event, hold) == ExpiryKind::Lapsed)
        return noteExpiry(event, hold, now);
    if (m_patterns.isEmpty())
        return {};
    if (event.kind == LockEventKind::Acquired)
        return noteAcquisition(event, now);
    const bool isIncrement = rules::isIncrement(event);
    if (isIncrement || (event.kind == LockEventKind::Released && !event.forced)) {
        if (const auto pattern = m_patterns.find(groupPatternOf(event.key)); pattern != m_patterns.end())
            ++(isIncrement ? pattern->increments : pattern->releases);
    }
    return {};
}

std::optional<ExpiryStreak> ExpiryTally::noteExpiry(const LockEvent& event, const HoldSummary& hold, SteadyTime now)
{
    const Milliseconds ttl = hold.lease.count() > 0 ? Milliseconds(hold.lease) : 1s;
    if (rules::isExpiryIntended(event, hold))
        return {};
    if (m_patterns.size() >= mostExpiryPatterns)
        m_patterns.removeIf([](const auto& entry) { return entry.value().streak == 0; });
    if (m_patterns.size() >= mostExpiryPatterns)
        m_patterns.clear();
    Pattern& pattern = m_patterns[groupPatternOf(event.key)];
    if (now - std::exchange(pattern.expiredAt, now) > expiryStreakWindow(ttl))
        pattern.releases = pattern.increments = pattern.expiries = pattern.takeovers = 0;
    ++pattern.expiries;
    if (const std::optional<ExpiryEvidence> evidence = rules::evidenceOfExpiry(event, hold, pattern))
        return count(event, ttl, *evidence, now);
    const std::optional<ExpiredHold> expired = rules::awaitedExpiry(event, ttl);
    if (!expired)
        return {};
    if (m_expired.size() >= mostExpiredKeys)
        m_expiredEarlier = std::exchange(m_expired, {});
    m_expired.insert(expiredKeyOf(event), *expired);
    return {};
}

std::optional<ExpiryStreak> ExpiryTally::noteAcquisition(const LockEvent& event, SteadyTime now)
{
    const ExpiredHold earlier = m_expiredEarlier.take(expiredKeyOf(event));
    const ExpiredHold recent = m_expired.take(expiredKeyOf(event));
    const ExpiredHold& expiry = recent.ttl > 0ms ? recent : earlier;
    if (expiry.ttl == 0ms || !event.hasToken)
        return {};
    Pattern& pattern = m_patterns[groupPatternOf(event.key)];
    pattern.takeovers += rules::isPromptTakeover(event, expiry) ? 1 : 0;
    const std::optional<ExpiryEvidence> evidence = rules::evidenceOfAcquisition(event, expiry, pattern);
    return evidence ? std::optional(count(event, expiry.ttl, *evidence, now)) : std::nullopt;
}

ExpiryStreak ExpiryTally::count(const LockEvent& event, Milliseconds ttl, ExpiryEvidence evidence, SteadyTime now)
{
    Pattern& pattern = m_patterns[groupPatternOf(event.key)];
    if (now - pattern.countedAt > expiryStreakWindow(ttl))
        pattern.streak = 0;
    // When one process dies, all its locks expire together. That is one occurrence.
    if (pattern.streak == 0 || now - pattern.countedAt >= ttl / 2) {
        ++pattern.streak;
        pattern.countedAt = now;
    }
    return { pattern.streak, ttl, evidence };
}

} // namespace lockscope
