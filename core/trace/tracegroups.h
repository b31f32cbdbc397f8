// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/tracereport.h"

#include <QHash>

namespace lockscope {

class KeyTrace;

/// Adds up what happened to the keys of each lock group. Memory use is bounded. A value; not thread-safe.
class TraceGroups {
public:
    /// `isListed`: a scan recognizes the key as a lock.
    void add(qint32 database, const QByteArray& key, const KeyTrace& trace, bool isListed);
    /// For a key that is no longer followed, so that its current holds end in an unknown way.
    void addEvicted(qint32 database, const QByteArray& key, const KeyTrace& trace);
    /// Adds waiting time that the key's trace has not counted yet, because those clients are still asleep.
    void addRunningWaits(qint32 database, const QByteArray& key, qint64 totalUs, qint64 longestUs);
    /// Adds the totals of another server. `hasSameLocks`: both servers see each operation, as Redlock masters do.
    void merge(const TraceGroups& other, bool hasSameLocks);
    /// The busiest groups first. Beyond 1,000 groups, the last entry has an empty pattern and contains the rest.
    [[nodiscard]] QList<TracedGroup> list() const;

private:
    [[nodiscard]] TracedGroup& groupOf(qint32 database, const QByteArray& pattern);

    QHash<std::pair<qint32, QByteArray>, TracedGroup> m_groups;
    TracedGroup m_rest;
    bool m_hasRest = false;
};

} // namespace lockscope
