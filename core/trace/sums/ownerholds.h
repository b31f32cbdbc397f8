// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/sums/heaviestholders.h"

#include <QHash>

namespace lockscope {

struct ClientSums;

/// The hold times of one group by key and by connection, with the waits that they account for. They cover the whole
/// trace, and their memory use is bounded. A value; not thread-safe.
class OwnerHolds {
public:
    /// `sums` are those of all clients of the key. `clientIds` has the new id of each known client.
    void addKey(const QByteArray& key, const ClientSums& sums, const HeaviestHolders& connections,
        const QHash<quint64, quint64>& clientIds);
    void merge(const OwnerHolds& other);
    /// Frees the memory of the keys and connections, which then own no slow holds.
    void omitOwners();

    [[nodiscard]] qint64 ownerCount() const;
    /// Without the clients and the totals. `clientRows` has the index of each listed client, by id.
    [[nodiscard]] HoldsByOwner result(const QHash<quint64, qsizetype>& clientRows) const;

private:
    HeaviestHolders m_keys { 64 };
    HeaviestHolders m_connections { 128 };
    std::map<qint32, qint64> m_waitedUsByBucket;
};

} // namespace lockscope
