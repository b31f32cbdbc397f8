// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"

#include <QByteArray>
#include <QHash>
#include <QSet>

#include <vector>

namespace lockscope {

/// Collects evidence about keys whose name and value alone do not make them locks: regular renewal with an unchanged
/// value, and a value that is the token of a known lock. Each kind tracks at most `mostKeys` keys. No I/O; one thread.
class BehaviourEvidence {
public:
    static constexpr qsizetype mostKeys = 20'000;
    /// Renewals at similar intervals that count as regular.
    static constexpr int leastRenewals = 3;

    /// Records one read of a key that expires at `deadline`. Returns true if this read completes the evidence.
    bool noteLease(QByteArrayView key, QByteArrayView value, SteadyTime deadline, SteadyTime now);
    /// Whether the key has been renewed regularly. This outlasts the holder, because the next one uses the same key.
    [[nodiscard]] bool isRenewed(QByteArrayView key) const;

    /// Records a possible lock whose value could be the token of a known lock.
    void noteToken(const QByteArray& key, QByteArrayView value);
    [[nodiscard]] bool hasTokens() const { return !m_keysByToken.isEmpty(); }
    /// Reports the token of a known lock, and appends the recorded keys that contain it to `keys`.
    void matchToken(QByteArrayView token, std::vector<QByteArray>& keys);
    /// Whether matchToken() has found this key with this value.
    [[nodiscard]] bool sharesToken(QByteArrayView key, QByteArrayView value) const;

private:
    struct Lease {
        size_t value = 0; ///< hash
        SteadyTime deadline {};
        SteadyTime::duration interval {}; ///< between the last two renewals
        int renewals = 0; ///< consecutive, at similar intervals
    };
    void dropExpired(SteadyTime now);

    QHash<size_t, Lease> m_leases; ///< by the hash of the key
    SteadyTime m_droppedAt {};
    QSet<size_t> m_renewed; ///< hashes of keys
    QHash<size_t, QSet<QByteArray>> m_keysByToken;
    qsizetype m_tokenKeys = 0; ///< keys in m_keysByToken
    QSet<size_t> m_shared; ///< hashes of key and value
};

} // namespace lockscope
