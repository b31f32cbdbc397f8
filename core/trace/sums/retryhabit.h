// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/effects/lockeffect.h"
#include "trace/effects/tokenfacts.h"

#include <array>

namespace lockscope {

/// A client that acts within this time reacts to what came before: to a release, or to its own read.
inline constexpr qint64 traceReactionUs = 20 * traceMillisecond;
/// Lock libraries poll at least this often by default. Scheduled jobs rarely run that often.
inline constexpr qint64 longestPollingPauseUs = 300 * traceMillisecond;

/// Learns how one client asks for one lock. A single request does not show whether the client waits or skips its turn,
/// or whether its reads are attempts. A value of constant size.
class RetryHabit {
public:
    /// A request of a client that was refused the last time.
    struct Return {
        qint64 pauseUs = 0;
        qint64 previousPauseUs = 0; ///< 0 if unknown
        bool repeatsUniqueToken = false;
        bool hasNewUniqueToken = false;
        bool namesThread = false;
        bool followsHandover = false; ///< another hold has refused the previous request
        bool followsRelease = false; ///< the lock was released just now
    };

    void noteReturn(const Return& request);
    /// Every attempt, whatever its outcome. `asker` identifies the thread, or else the connection.
    void noteRequest(quint64 asker, const TokenFacts& token, qint64 timeUs);
    void noteAcquisition(quint64 asker, const TokenFacts& token, qint64 timeUs);
    /// The hold of its latest acquisition has ended.
    void noteHoldEnd(qint64 lengthUs) { m_acquisitions.front().heldUs = lengthUs; }
    /// A command outside a script has found the lock free.
    void noteFreeLook(MonitorVerb verb, qint64 timeUs);
    /// A write that asks for the lock. Returns whether it follows a free look within `patienceUs`, as most writes have.
    bool noteWrite(qint64 timeUs, qint64 patienceUs);

    /// Whether its requests follow a schedule, whatever their outcome. `holdUs`: the mean length of its holds.
    [[nodiscard]] bool skipsTurns(qint64 holdUs) const;
    /// Whether it returns as promptly as a poller, but pauses in the same way after its own holds. A fast schedule
    /// looks like this, and so does a poller whose pauses happen to agree.
    [[nodiscard]] bool maySkipQuickly() const;
    /// Whether it reads the key with this command to find out whether it may acquire the lock.
    [[nodiscard]] bool triesByLooking(MonitorVerb verb) const;
    [[nodiscard]] bool reusesTokens() const { return m_reusesTokens; }
    [[nodiscard]] bool hasFixedPause() const { return 2 * m_evenReturns > m_returns.count; }
    /// A rare repetition is none: two tasks that write the current time sometimes offer the same token.
    [[nodiscard]] bool repeatsTokens() const { return 16 * m_tokenReturns.count > m_returns.count; }
    /// The mean time from a refusal to the next request; 0 if unknown.
    [[nodiscard]] qint64 pauseUs() const;
    [[nodiscard]] qint64 acquiredUs() const { return m_acquiredUs; } ///< the latest time; 0 if never
    [[nodiscard]] qint64 writtenUs() const { return m_writtenUs; } ///< of the latest noteWrite()

private:
    struct Acquisition {
        quint64 asker = 0;
        quint64 tokenId = 0;
        qint64 timeUs = 0;
        qint64 heldUs = -1; ///< -1 while the hold lasts
    };
    struct Pauses {
        qint64 count = 0;
        qint64 totalUs = 0;
        double squares = 0;

        void add(qint64 lengthUs);
        [[nodiscard]] qint64 meanUs() const { return count > 0 ? totalUs / count : 0; }
        [[nodiscard]] qint64 deviationUs() const;
    };

    [[nodiscard]] bool returnsPromptly() const;

    std::array<Acquisition, 4> m_acquisitions {}; // the latest first
    qint64 m_acquiredUs = 0;
    Pauses m_returns; // from a refusal to the next request
    Pauses m_tokenReturns; // of these, those that repeat a unique token
    Pauses m_rests; // from the end of a hold to the next request
    qint64 m_cyclesUs = 0; // from an acquisition to the next request
    qint64 m_freeLookUs = 0;
    qint64 m_writtenUs = 0;
    qint64 m_promptReturns = 0;
    qint64 m_evenReturns = 0;
    qint64 m_releaseReturns = 0;
    qint64 m_handoverReturns = 0;
    qint64 m_cycles = 0;
    qint64 m_freeLooks = 0;
    qint64 m_followedLooks = 0;
    qint64 m_writes = 0;
    MonitorVerb m_freeLookVerb = MonitorVerb::Other;
    MonitorVerb m_followedVerb = MonitorVerb::Other;
    bool m_reusesTokens = false;
    bool m_hasTokens = false; // that identify a request or a thread
};

} // namespace lockscope
