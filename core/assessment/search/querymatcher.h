// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/recollection.h"
#include "locks/changes/lockdelta.h"
#include "locks/evidence/tracereport.h"
#include "locks/names/lockquery.h"

#include <QHash>
#include <QSet>

namespace lockscope {

enum class MatchedAs : quint8 { Key, Pattern, Name, Nothing };
/// `key`, `pattern`, `name`, `nothing`: the JSON field `matched_as`.
[[nodiscard]] QLatin1StringView matchedAsName(MatchedAs matched);

/// Collects the keys that fit a query from every source, and decides what the query means. Substrings count only while
/// no lock fits by whole words. Memory use is bounded. No I/O and no clock; one thread.
class QueryMatcher {
public:
    static constexpr qsizetype mostMatches = 100;

    explicit QueryMatcher(LockQuery query);

    /// Every delta of one watch, in order.
    void take(const LockDelta& delta);
    void take(const TraceReport& report);
    void take(const Recollection& memory);
    /// A lock that is held at `nowMs` (wall clock), when the search ends.
    void takeHeld(const LockRecord& lock, qint64 nowMs);
    /// From any other source. Ignored unless it fits.
    void add(const LockMatch& match);

    [[nodiscard]] const LockQuery& query() const { return m_query; }
    [[nodiscard]] MatchedAs matchedAs() const;
    /// Whether the query is about this key, by what is known so far.
    [[nodiscard]] bool concerns(qint32 database, const QByteArray& key) const;
    [[nodiscard]] bool concerns(const LockRecord& lock) const;
    /// Whether a matching lock belongs to this group. `pattern` can be the group's only key.
    [[nodiscard]] bool concernsGroup(qint32 database, const QByteArray& pattern) const;
    /// At most mostMatches: held locks, then other locks by their last hold, then other keys.
    [[nodiscard]] QList<LockMatch> matches() const;

private:
    using Place = std::pair<qint32, QByteArray>;

    void addLock(LockMatch match, qint64 heldMs);
    [[nodiscard]] bool isWanted(const LockMatch& match) const;
    [[nodiscard]] QList<LockMatch> ranked() const;

    LockQuery m_query;
    QList<qint32> m_databases; // that the watch examines; empty if unknown
    QHash<Place, LockMatch> m_matches;
    QHash<Place, NameFit> m_groups;
    QSet<qint32> m_databasesOfKey; // in which the exact key was seen
    NameFit m_bestLockFit = NameFit::None;
    NameFit m_bestFit = NameFit::None;
};

} // namespace lockscope
