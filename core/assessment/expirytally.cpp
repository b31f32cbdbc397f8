// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/expirytally.h"

#include "families/lockrole.h"
#include "locks/expirykind.h"

#include <utility>

namespace lockscope {

namespace {

constexpr qsizetype mostExpiredKeys = 50'000;
constexpr qsizetype mostExpiryPatterns = 4096;

size_t expiredKeyOf(const LockEvent& event) { return qHash(event.key, size_t(event.database)); }

} // namespace

void ShortLease::add(const ExpiryStreak& latest, const LockEvent& event)
{
    if (latest.expiries < streak.expiries || keys.isEmpty())
        *this = { .firstMs = event.atMs };
    streak = latest;
    lastMs = event.atMs;
    if (keys.contains(event.key))
        return;
    if (keys.size() < mostKeys)
        keys.append(event.key);
    else
        hasMoreKeys = true;
}

bool StreakCounter::isRelease(const LockEvent& event)
{
    return rules::isIncrement(event) || (event.kind == LockEventKind::Released && !event.forced);
}

Milliseconds StreakCounter::ttlOf(const HoldSummary& hold)
{
    return hold.lease.count() > 0 ? Milliseconds(hold.lease) : 1s;
}

void StreakCounter::noteRelease(const LockEvent& event)
{
    ++(rules::isIncrement(event) ? m_counts.increments : m_counts.releases);
}

std::optional<ExpiryStreak> StreakCounter::noteExpiry(const LockEvent& event, const HoldSummary& hold, SteadyTime now)
{
    if (now - std::exchange(m_expiredAt, now) > expiryStreakWindow(ttlOf(hold)))
        m_counts = {};
    ++m_counts.expiries;
    const std::optional<ExpiryEvidence> evidence = rules::evidenceOfExpiry(event, hold, m_counts);
    return evidence ? std::optional(count(ttlOf(hold), *evidence, now)) : std::nullopt;
}

std::optional<ExpiryStreak> StreakCounter::noteSuccessor(
    const LockEvent& event, const ExpiredHold& expired, SteadyTime now)
{
    m_counts.takeovers += rules::isPromptTakeover(event, expired) ? 1 : 0;
    const std::optional<ExpiryEvidence> evidence = rules::evidenceOfAcquisition(event, expired, m_counts);
    return evidence ? std::optional(count(expired.ttl, *evidence, now)) : std::nullopt;
}

ExpiryStreak StreakCounter::count(Milliseconds ttl, ExpiryEvidence evidence, SteadyTime now)
{
    if (now - m_countedAt > expiryStreakWindow(ttl))
        m_streak = 0;
    // When one process dies, all its locks expire together. That is one occurrence.
    if (m_streak == 0 || now - m_countedAt >= ttl / 2) {
        ++m_streak;
        m_countedAt = now;
    }
    return { m_streak, ttl, evidence };
}

void AwaitedExpiries::add(size_t id, const LockEvent& expiry, const HoldSummary& hold)
{
    const std::optional<ExpiredHold> expired = rules::awaitedExpiry(expiry, StreakCounter::ttlOf(hold));
    if (!expired)
        return;
    if (m_recent.size() >= mostExpiredKeys)
        m_earlier = std::exchange(m_recent, {});
    m_recent.insert(id, *expired);
}

std::optional<ExpiredHold> AwaitedExpiries::take(size_t id, const LockEvent& acquisition)
{
    const ExpiredHold earlier = m_earlier.take(id);
    const ExpiredHold recent = m_recent.take(id);
    const ExpiredHold& expired = recent.ttl > 0ms ? recent : earlier;
    return expired.ttl > 0ms && acquisition.hasToken ? std::optional(expired) : std::nullopt;
}

std::optional<ExpiryStreak> ExpiryTally::take(const LockEvent& event, const HoldSummary& hold, SteadyTime now)
{
    if (expiryKindOf(event, hold) == ExpiryKind::Lapsed)
        return noteExpiry(event, hold, now);
    if (m_patterns.isEmpty())
        return {};

    if (event.kind == LockEventKind::Acquired) {
        if (const std::optional<ExpiredHold> expired = m_awaited.take(expiredKeyOf(event), event))
            return m_patterns[groupPatternOf(event.key)].noteSuccessor(event, *expired, now);
    } else if (StreakCounter::isRelease(event)) {
        if (const auto pattern = m_patterns.find(groupPatternOf(event.key)); pattern != m_patterns.end())
            pattern->noteRelease(event);
    }
    return {};
}

std::optional<ExpiryStreak> ExpiryTally::noteExpiry(const LockEvent& event, const HoldSummary& hold, SteadyTime now)
{
    if (rules::isExpiryIntended(event, hold))
        return {};
    if (m_patterns.size() >= mostExpiryPatterns)
        m_patterns.removeIf([](const auto& entry) { return !entry.value().hasStreak(); });
    if (m_patterns.size() >= mostExpiryPatterns)
        m_patterns.clear();

    const std::optional<ExpiryStreak> streak = m_patterns[groupPatternOf(event.key)].noteExpiry(event, hold, now);
    if (!streak)
        m_awaited.add(expiredKeyOf(event), event, hold);
    return streak;
}

} // namespace lockscope
