// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/sums/ownerholds.h"

#include "trace/effects/tracepeer.h"
#include "trace/sums/clientsums.h"

namespace lockscope {

void OwnerHolds::addKey(const QByteArray& key, const ClientSums& sums, const HeaviestHolders& connections,
    const QHash<quint64, quint64>& clientIds)
{
    m_keys.add({ .id = traceHash(traceView(key)),
        .owner = { .lengths = sums.holds, .waitedUs = sums.waitedUsDuring(sums.holds.totalUs()), .label = key } });

    m_connections.addOmitted(connections.omitted());
    for (HeaviestHolders::Entry connection : connections.entries()) {
        connection.clientId = clientIds.value(connection.clientId);
        connection.owner.waitedUs = sums.waitedUsDuring(connection.owner.lengths.totalUs());
        m_connections.add(connection);
    }

    if (sums.waits.totalUs == 0)
        return;
    for (const HoldLengths::Bucket& bucket : sums.holds.buckets())
        m_waitedUsByBucket[bucket.index] += sums.waitedUsDuring(bucket.sumUs);
}

void OwnerHolds::merge(const OwnerHolds& other)
{
    for (const auto owners : { &OwnerHolds::m_keys, &OwnerHolds::m_connections }) {
        (this->*owners).addOmitted((other.*owners).omitted());
        for (const HeaviestHolders::Entry& entry : (other.*owners).entries())
            (this->*owners).add(entry);
    }
    for (const auto& [index, waitedUs] : other.m_waitedUsByBucket)
        m_waitedUsByBucket[index] += waitedUs;
}

void OwnerHolds::omitOwners()
{
    m_keys.omitAll();
    m_connections.omitAll();
}

qint64 OwnerHolds::ownerCount() const { return std::ssize(m_keys.entries()) + std::ssize(m_connections.entries()); }

HoldsByOwner OwnerHolds::result(const QHash<quint64, qsizetype>& clientRows) const
{
    HoldsByOwner holds;
    holds.waitedUsByBucket = m_waitedUsByBucket;

    holds.keys.omitted = m_keys.omitted();
    for (const HeaviestHolders::Entry& key : m_keys.entries())
        holds.keys.listed += key.owner;

    holds.connections.omitted = m_connections.omitted();
    for (const HeaviestHolders::Entry& connection : m_connections.entries()) {
        if (const auto row = clientRows.constFind(connection.clientId); row != clientRows.cend())
            holds.connections.listed.emplace_back(connection.owner).client = *row;
        else
            ++holds.connections.omitted;
    }
    return holds;
}

} // namespace lockscope
