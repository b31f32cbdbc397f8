// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/effects/lockeffect.h"

namespace lockscope {

/// Finds the sleepers of one key: clients that read its TTL when they are refused, and return with the same token only
/// when that TTL ends, although the lock has long been free. A client whose own pause or schedule happens to end then
/// is no sleeper. It follows a sample of the tokens. Times are microseconds. No I/O. Not thread-safe.
class KeySleepers {
public:
    struct Refusal {
        quint64 tokenId = 0;
        quint64 holderId = 0; ///< the token of the hold that refused it
        qint64 timeUs = 0;
        qint64 ttlUs = 0; ///< what remained at that time
        bool isTtlInSeconds = false; ///< the client got a rounded TTL
    };

    void noteRefusal(const Refusal& refusal);
    /// Call this before each effect on the key is applied. `freeSinceUs`: traceNever unless the key is free.
    void noteCommand(const LockEffect& effect, qint64 freeSinceUs);

    /// The most time for which the lock was free during one sleep; 0 unless that was long.
    [[nodiscard]] qint64 sleptWhileFreeUs() const { return m_isScheduled ? 0 : m_sleptWhileFreeUs; }
    /// The TTL that the client had read before that sleep.
    [[nodiscard]] qint64 sleptTtlUs() const { return m_sleptTtlUs; }
    [[nodiscard]] size_t size() const { return m_clients.size(); }

private:
    struct Client {
        quint64 tokenId = 0;
        quint64 holderId = 0; ///< 0 once that holder has asked again
        qint64 askedUs = 0;
        qint64 releasedUs = 0; ///< 0 if it has released nothing since its latest refusal
        qint64 wakeUs = 0; ///< the end of the TTL that it read
        qint64 slackUs = 0; ///< how much later it may return
        qint64 freeUs = 0; ///< `m_freeUs` at its refusal
        qint64 pauseUs = 0; ///< before its latest request, unless a TTL explains that pause
        qint64 sleptUs = 0; ///< the pause before its latest request, if that counted as a sleep
        bool isRefused = false;
    };

    void noteReturn(Client& client, qint64 nowUs);

    std::vector<Client> m_clients;
    qint64 m_freeUs = 0; // the sum of the key's free periods, up to `m_countedUs`
    qint64 m_countedUs = 0;
    qint64 m_sleptWhileFreeUs = 0;
    qint64 m_sleptTtlUs = 0;
    bool m_isScheduled = false; // jobs ask for the key once per TTL, whatever the outcome
};

} // namespace lockscope
