// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/contention.h"

#include <QHash>

namespace lockscope {

/// When each client held some keys. It keeps the first holds up to a limit. A value; not thread-safe.
class HoldLog {
public:
    /// Times are microseconds of the server's clock.
    struct Entry {
        qint64 sinceUs = 0;
        qint64 lengthUs = 0;
        quint64 clientId = 0;
    };

    /// The holds of one key.
    struct OfKey {
        QList<Entry> entries;
        bool isComplete = true;

        void add(const Entry& entry);
        [[nodiscard]] size_t approximateBytes() const { return size_t(entries.capacity()) * sizeof(Entry); }
    };

    /// `ids` has the new id of each known client. `room` is the number of holds that may still be added to any log.
    void add(const QByteArray& key, const OfKey& holds, const QHash<quint64, quint64>& ids, qsizetype& room);
    /// Adds the log of a server whose clock is `clockOffsetMs` behind the local one.
    void merge(const HoldLog& other, qint64 clockOffsetMs);
    /// `clients` is by id.
    [[nodiscard]] ClientHolds result(const QHash<quint64, TracedClient>& clients) const;

private:
    struct Key {
        QByteArray key;
        QList<Entry> entries;
        QHash<quint64, quint64> ids;
        qint64 clockOffsetMs = 0;
    };

    QList<Key> m_keys;
    bool m_isComplete = true;
};

} // namespace lockscope
