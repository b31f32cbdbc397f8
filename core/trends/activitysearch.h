// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/names/namequery.h"
#include "table/lockfilter.h"
#include "trends/activitylog.h"

#include <QSet>

namespace lockscope {

/// Decides which lock groups belong to a search. A value.
class ActivitySearch {
public:
    ActivitySearch() = default;
    explicit ActivitySearch(const QString& text); ///< in the filter language

    [[nodiscard]] bool isEmpty() const { return m_filter.isEmpty(); }
    /// If this lock matches, its group matches from now on, so that brief holds do not make a row come and go.
    void consider(const LockRecord& lock, SteadyTime now);
    /// Whether the group's name matches, the search is a key of the group, or one of its locks has matched.
    [[nodiscard]] bool accepts(const ActivityGroup& group) const;

private:
    LockFilter m_filter;
    QByteArray m_typedGroup;
    NameQuery m_name; // fits nothing unless the search consists of plain words
    QSet<LockPlace> m_matched; // at most LockAccount::mostGroups
};

} // namespace lockscope
