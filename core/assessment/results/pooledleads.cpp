// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/results/pooledleads.h"

#include "assessment/pooledkeys.h"
#include "assessment/results/groupresults.h"

#include <algorithm>

namespace lockscope {

namespace {

bool isExpiryLead(const GroupSummary& group)
{
    return group.result == GroupResult::Unverified && group.lead.cause == LeadCause::Expiries && !group.keys.isEmpty();
}

void joinReportedPool(QList<GroupSummary>& groups, qint32 database, const QByteArray& pool)
{
    const auto isMember = [&pool](const QByteArray& key) { return isInPool(key, pool); };
    for (GroupSummary& group : groups) {
        // The group of all other keys has no database.
        const bool isOfDatabase = group.database == database || group.glob.isEmpty();
        if (isExpiryLead(group) && isOfDatabase && std::ranges::all_of(std::as_const(group.keys), isMember)) {
            group.result = GroupResult::Problem;
            group.lead = {};
        }
    }
}

/// The first name stands for all, so that the lead keeps its row while further keys expire.
void joinLeadsOfPool(QList<GroupSummary*>& members)
{
    std::ranges::sort(members, {}, &GroupSummary::pattern);
    GroupSummary& first = *members.constFirst();
    for (qsizetype i = 1; i < members.size(); ++i) {
        GroupSummary& other = *members.at(i);
        other.lead.isPooled = true;
        first.lead.count += other.lead.count;
        first.lead.total += other.lead.total;
        first.lead.lastMs = std::max(first.lead.lastMs, other.lead.lastMs);
        if (first.keys.size() < mostResultKeys)
            first.keys += other.keys.constFirst();
    }
}

} // namespace

void poolExpiryLeads(QList<GroupSummary>& groups, const std::vector<Problem>& problems)
{
    for (const Problem& problem : problems) {
        const bool isWarning = problem.kind == ProblemKind::LeaseTooShort && problem.severity != TraceSeverity::Info;
        if (const QByteArray pool = isWarning ? poolOfExpiries(problem.keys) : QByteArray(); !pool.isEmpty())
            joinReportedPool(groups, problem.database, pool);
    }

    const auto isAlone = [](const GroupSummary& group) {
        return isExpiryLead(group) && !group.lead.isPooled && group.keys == QByteArrayList { group.pattern };
    };
    QList<LockPlace> order; // the likeliest pool of each key first
    QHash<LockPlace, QList<GroupSummary*>> pools;
    for (GroupSummary& group : groups) {
        for (const QByteArrayList patterns = isAlone(group) ? poolPatternsOf(group.pattern) : QByteArrayList();
             const QByteArray& pattern : patterns) {
            QList<GroupSummary*>& members = pools[{ group.database, pattern }];
            members += &group;
            if (members.size() == fewestPooledKeys)
                order.emplaceBack(group.database, pattern);
        }
    }

    for (const LockPlace& place : std::as_const(order)) {
        QList<GroupSummary*>& members = pools[place];
        members.removeIf([&isAlone](const GroupSummary* group) { return !isAlone(*group); });
        if (members.size() < fewestPooledKeys)
            continue;

        joinLeadsOfPool(members);
        // The names that were only released are part of the pool's holds.
        for (const GroupSummary& group : std::as_const(groups)) {
            if (!isExpiryLead(group) && group.database == place.first && isInPool(group.pattern, place.second))
                members.constFirst()->lead.total += group.releases;
        }
    }
}

} // namespace lockscope
