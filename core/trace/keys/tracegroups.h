// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/evidence/tracereport.h"
#include "trace/sums/contentionsums.h"

#include <QHash>

namespace lockscope {

class KeyTrace;

/// Adds up what happened to the keys of each lock group. Memory use is bounded. A value; not thread-safe.
class TraceGroups {
public:
    /// `tally`: from KeyTrace::tally(). `isListed`: a scan recognizes the key as a lock.
    void add(qint32 database, const QByteArray& key, const KeyTrace& trace, const KeyTally& tally, bool isListed);
    /// The same for a key that is no longer followed, so that its current holds end in an unknown way.
    TracedGroup& addPast(qint32 database, const QByteArray& key, const KeyTrace& trace, const KeyTally& tally);
    /// Adds the totals of another server. `hasSameLocks`: both servers see each operation, as Redlock masters do.
    void merge(const TraceGroups& other, bool hasSameLocks, qint64 clockOffsetMs);
    /// The busiest groups first. Beyond 1,000 groups, the last entry has an empty pattern and contains the rest.
    [[nodiscard]] QList<TracedGroup> list() const;
    [[nodiscard]] const ContentionSums& contention() const { return m_contention; }

private:
    [[nodiscard]] TracedGroup& groupOf(qint32 database, const QByteArray& pattern);

    QHash<std::pair<qint32, QByteArray>, TracedGroup> m_groups;
    ContentionSums m_contention;
    TracedGroup m_rest;
    bool m_hasRest = false;
};

} // namespace lockscope
