// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"

#include <optional>

namespace lockscope {

/// Decides from samples of OBJECT IDLETIME whether other clients keep accessing one unchanged lock. No I/O.
///
/// The server counts idle time in whole seconds of its own clock. Without an access, "time of the sample minus idle
/// time" therefore stays within one second. An access is proven when that value has grown by more.
class PollEvidence {
public:
    /// No access for this long shows that no client polls at an interval of up to 10 s.
    static constexpr Milliseconds quietTime { 12'000 };
    /// Accesses that are further apart are unrelated.
    static constexpr Milliseconds longestGap { 25'000 };

    /// One second, plus the lag of the server's cached clock at the default `hz`.
    static constexpr Milliseconds usualPrecision { 1250 };

    /// Whether a sample that was requested at `sentAt` proves an access later than `reference`.
    [[nodiscard]] static bool isAccessAfter(SteadyTime reference, SteadyTime sentAt, qint64 idleSeconds);

    /// All accesses up to `now` are explained. `hadAccess`: there was a recent one, by an unknown client.
    PollEvidence(SteadyTime now, bool hadAccess);
    /// Continues an earlier conclusion that the lock is polled.
    void assumePolled(SteadyTime since, SteadyTime last);

    /// An access that is no polling: a renewal, or a read by this watch.
    void noteOwnAccess(SteadyTime at);
    /// `precision`: an idle time of 0 proves an access at most this long before `sentAt`.
    void noteIdleTime(
        SteadyTime sentAt, SteadyTime receivedAt, qint64 idleSeconds, Milliseconds precision = usualPrecision);
    /// The server has not recorded accesses until `at`, so the idle time shows no silence before then.
    void noteUnobservedUntil(SteadyTime at);

    /// An access was seen, and it is not known yet whether another Lockscope made it.
    struct Access {
        SteadyTime earliest;
        SteadyTime estimate;
        SteadyTime seenAt;
    };
    [[nodiscard]] const std::optional<Access>& unattributed() const { return m_unattributed; }
    /// Counts that access, unless it `mayBeLockscope`. The lock is polled after `needed` accesses.
    void attribute(bool mayBeLockscope, int needed);
    /// Ends the polling if the key is quiet. If nothing could be observed for a long time, the lock is afterwards
    /// neither polled nor quiet.
    void expire(SteadyTime now);

    [[nodiscard]] bool isPolled() const { return m_isPolled; }
    [[nodiscard]] bool isQuiet() const;
    /// Whether further samples are unlikely to change the result.
    [[nodiscard]] bool isExhausted(SteadyTime now) const { return !m_isPolled && now - m_last > longestGap; }
    [[nodiscard]] SteadyTime firstAccess() const { return m_first; } ///< if isPolled()
    [[nodiscard]] SteadyTime lastAccess() const { return m_last; } ///< if isPolled()
    [[nodiscard]] SteadyTime ownAccess() const { return m_ownAccess; }
    [[nodiscard]] SteadyTime sampledAt() const { return m_sampledAt; } ///< by noteIdleTime()

private:
    using Duration = SteadyTime::duration;

    SteadyTime m_reference; // the least "time minus idle time" since the latest known access
    SteadyTime m_ownAccess;
    SteadyTime m_sampledAt;
    SteadyTime m_idleAt {}; // when the latest sample was sent, unless its idle time was 0
    SteadyTime m_first {};
    SteadyTime m_last;
    Duration m_gap {}; // between accesses; follows the longest recent one
    Duration m_quiet {}; // since the latest access of any kind
    Duration m_earlierQuiet {}; // between own accesses, since the latest other one
    std::optional<Access> m_unattributed;
    int m_accesses = 0;
    bool m_hadAccess; // one access by an unknown client counts too
    bool m_isPolled = false;
};

} // namespace lockscope
