// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/rules/expiryevidence.h"

#include <QHash>
#include <QList>

#include <optional>

namespace lockscope {

/// Consecutive expiries under their holders, in one group or pool.
struct ShortLease {
    static constexpr qsizetype mostKeys = 20;

    ExpiryStreak streak {};
    QList<QByteArray> keys {}; ///< the first few that are affected
    bool hasMoreKeys = false;
    qint64 firstMs = 0; ///< wall clock
    qint64 lastMs = 0;

    /// `event` has shown that an expiry counts.
    void add(const ExpiryStreak& latest, const LockEvent& event);
};

/// Counts the expiries of some keys, and among them those that rules/expiryevidence.h finds unintended. A value. The
/// functions return the streak if their event shows that an expiry counts.
class StreakCounter {
public:
    /// Whether noteRelease() counts this event.
    [[nodiscard]] static bool isRelease(const LockEvent& event);
    /// The TTL that stands for this hold in a streak.
    [[nodiscard]] static Milliseconds ttlOf(const HoldSummary& hold);

    void noteRelease(const LockEvent& event);
    [[nodiscard]] std::optional<ExpiryStreak> noteExpiry(
        const LockEvent& event, const HoldSummary& hold, SteadyTime now);
    /// The first acquisition of a key after `expired`.
    [[nodiscard]] std::optional<ExpiryStreak> noteSuccessor(
        const LockEvent& event, const ExpiredHold& expired, SteadyTime now);
    [[nodiscard]] bool hasStreak() const { return m_streak > 0; }

private:
    [[nodiscard]] ExpiryStreak count(Milliseconds ttl, ExpiryEvidence evidence, SteadyTime now);

    ExpiryCounts m_counts;
    int m_streak = 0;
    SteadyTime m_expiredAt {};
    SteadyTime m_countedAt {};
};

/// The expiries about which the next acquisition of their key decides. `id` is a hash that the caller derives from the
/// key. Memory is bounded; one thread.
class AwaitedExpiries {
public:
    /// Does nothing if an acquisition could show nothing about this expiry.
    void add(size_t id, const LockEvent& expiry, const HoldSummary& hold);
    /// Empty if no expiry was awaited, or if the acquisition cannot decide.
    [[nodiscard]] std::optional<ExpiredHold> take(size_t id, const LockEvent& acquisition);

private:
    QHash<size_t, ExpiredHold> m_recent;
    QHash<size_t, ExpiredHold> m_earlier; // the previous m_recent, once that was full
};

/// Has a StreakCounter for each key pattern. Memory is bounded. No clock of its own; one thread.
class ExpiryTally {
public:
    /// Every event, in order. `hold`: the hold that the event ends, if any. Returns the streak of the event's key
    /// pattern if this event shows that an expiry counts.
    [[nodiscard]] std::optional<ExpiryStreak> take(const LockEvent& event, const HoldSummary& hold, SteadyTime now);

private:
    [[nodiscard]] std::optional<ExpiryStreak> noteExpiry(
        const LockEvent& event, const HoldSummary& hold, SteadyTime now);

    AwaitedExpiries m_awaited;
    QHash<QByteArray, StreakCounter> m_patterns;
};

} // namespace lockscope
