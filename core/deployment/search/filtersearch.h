// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "deployment/search/namelookup.h"
#include "table/locksearch.h"

namespace lockscope {

/// The key, pattern or name that a filter consists of; nothing if it has other conditions, or is too short to search.
[[nodiscard]] std::optional<LockQuery> queryOfFilter(const QString& filter);

/// The keys that the whole filter can spell out, with or without quotes and escapes.
[[nodiscard]] QByteArrayList keysTypedIn(const QString& filter);
/// Whether the filter looks like a key other than `key`, as `lock:job:12` does for `lock:job:123`. Such a match must
/// not be taken for the result of the search. False for a job name, a pattern or a condition.
[[nodiscard]] bool namesAnotherKey(const QString& filter, const QByteArray& key);

/// A filter compares text literally, because it also selects locks to release. A name ignores separators, so it can
/// fit held locks that the filter excludes. A value, for a worker.
struct ExcludedLockSearch {
    LockCensus all;
    LockFilter filter;
    LockQuery query { {}, LockQuery::Kind::Name };
    QList<LockRecord> found {}; ///< at most 100
};
void findExcludedLocks(ExcludedLockSearch& job);

/// Finds what a filtered table cannot show: locks that have ended, keys in other databases, and keys that were not
/// recognized as locks. Use it from the deployment's thread.
class FilterSearch {
public:
    /// A value with translated plain text.
    struct Answer {
        QList<LockMatch> matches {}; ///< the best first
        QStringList lines {}; ///< one for each match
        QString places {}; ///< where the search has looked
    };

    /// `listed` are the first rows of the table. Only without them does it scan the servers. `deployment` may be null,
    /// and `recording` may be empty.
    FilterSearch(Deployment* deployment, const LockQuery& query, const QString& recording, QList<LockRecord> listed);

    /// These two follow the live locks without searching the servers or the recording again. `excluded` are held
    /// locks that fit the query, but not the filter's literal text.
    void setHeld(QList<LockRecord> listed, QList<LockRecord> excluded);
    void take(const std::vector<LockEvent>& events);

    [[nodiscard]] bool isRunning() const;
    /// The results so far. `databases` are those of the table.
    [[nodiscard]] Answer answer(const QList<qint32>& databases) const;

private:
    const LockQuery m_query;
    QList<LockRecord> m_listed;
    QList<LockRecord> m_excluded;
    LockStory m_latest; // one live event for each of the keys that changed last
    std::unique_ptr<NameLookup> m_lookup;
};

} // namespace lockscope
