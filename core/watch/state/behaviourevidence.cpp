// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/state/behaviourevidence.h"

#include <chrono>

namespace lockscope {

namespace {

/// Two reads of one deadline differ by up to their round-trip times.
constexpr std::chrono::milliseconds shortestRenewalInterval(200);
/// A full table is searched for expired keys at most this often.
constexpr std::chrono::seconds leaseCleanupInterval(10);

} // namespace

bool BehaviourEvidence::noteLease(QByteArrayView key, QByteArrayView value, SteadyTime deadline, SteadyTime now)
{
    const size_t id = qHash(key);
    if (m_renewed.contains(id))
        return false;
    if (m_leases.size() >= mostKeys && !m_leases.contains(id)) {
        dropExpired(now);
        if (m_leases.size() >= mostKeys)
            return false;
    }
    Lease& lease = m_leases[id];
    // A renewal moves the deadline by the time since the previous renewal, however late the key is read.
    const SteadyTime::duration interval = deadline - lease.deadline;
    if (lease.value != qHash(value) || now > lease.deadline || interval < -shortestRenewalInterval) {
        lease = { qHash(value), deadline, {}, 0 };
        return false;
    }
    if (interval < shortestRenewalInterval)
        return false;
    const bool isRegular = interval <= 2 * lease.interval && lease.interval <= 2 * interval;
    lease = { lease.value, deadline, interval, isRegular ? lease.renewals + 1 : 1 };
    if (lease.renewals < leastRenewals)
        return false;
    m_leases.remove(id);
    if (m_renewed.size() >= mostKeys)
        m_renewed.clear();
    m_renewed.insert(id);
    return true;
}

bool BehaviourEvidence::isRenewed(QByteArrayView key) const
{
    return !m_renewed.isEmpty() && m_renewed.contains(qHash(key));
}

void BehaviourEvidence::dropExpired(SteadyTime now)
{
    if (now - m_droppedAt < leaseCleanupInterval)
        return;
    m_droppedAt = now;
    m_leases.removeIf([now](QHash<size_t, Lease>::iterator lease) { return lease->deadline < now; });
}

void BehaviourEvidence::noteToken(const QByteArray& key, QByteArrayView value)
{
    // Starting over makes room for new keys; a later scan records the others again.
    if (m_tokenKeys >= mostKeys) {
        m_keysByToken.clear();
        m_tokenKeys = 0;
    }
    QSet<QByteArray>& keys = m_keysByToken[qHash(value)];
    m_tokenKeys += keys.contains(key) ? 0 : 1;
    keys.insert(key);
}

void BehaviourEvidence::matchToken(QByteArrayView token, std::vector<QByteArray>& keys)
{
    const QSet<QByteArray> found = m_keysByToken.take(qHash(token));
    m_tokenKeys -= found.size();
    if (m_shared.size() + found.size() > mostKeys)
        m_shared.clear();
    for (const QByteArray& key : found) {
        m_shared.insert(qHashMulti(0, QByteArrayView(key), token));
        keys.push_back(key);
    }
}

bool BehaviourEvidence::sharesToken(QByteArrayView key, QByteArrayView value) const
{
    return !m_shared.isEmpty() && m_shared.contains(qHashMulti(0, key, value));
}

} // namespace lockscope
