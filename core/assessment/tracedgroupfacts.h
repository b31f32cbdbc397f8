// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/groupfacts.h"

namespace lockscope {

/// What a trace has seen of each lock group, for a verdict without a watch. A value.
class TracedGroupFacts {
public:
    explicit TracedGroupFacts(const QList<TracedGroup>& groups)
    {
        for (const TracedGroup& group : groups)
            m_groups.insert({ group.database, group.pattern }, group);
    }

    /// As addGroupFacts(). Only a watch can tell a throttle from a lease that is too short, so expiries do not count.
    void addTo(HoldEvidence& evidence, qint32 database, const QByteArray& key) const
    {
        const auto group = m_groups.constFind({ database, groupPatternOf(key) });
        if (group == m_groups.cend())
            return;

        LockAccount::Totals totals;
        totals.hasOtherKeys = group->pattern != key;
        totals.acquisitions = group->acquisitions;
        totals.releases = group->releases;
        addGroupFacts(evidence, &totals);
    }

private:
    QHash<LockPlace, TracedGroup> m_groups;
};

} // namespace lockscope
