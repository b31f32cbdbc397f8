// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/watchmemory.h"

#include "assessment/results/groupdoubts.h"

#include <algorithm>

namespace lockscope {

namespace {

qint64 accountedEvents(const LockAccount& account, const LockPlace& group)
{
    const auto totals = account.totals().constFind(group);
    return totals == account.totals().cend() ? 0 : totals->acquisitions + totals->releases + totals->expiries;
}

} // namespace

void WatchMemory::restartAt(qint64 nowMs)
{
    m_startedMs = m_startedMs == 0 ? nowMs : m_startedMs;
    for (Quiet& quiet : m_regular)
        quiet.sinceMs = nowMs;
}

std::shared_ptr<const Recollection> WatchMemory::take(
    const Recollection& memory, const LockAccount& account, qint64 nowMs)
{
    auto unseen = std::make_shared<Recollection>(memory);
    const QHash<LockPlace, Quiet> before = std::exchange(m_regular, {});
    for (RememberedGroup& group : unseen->groups) {
        const LockPlace place(group.database, group.pattern);
        const qint64 events = accountedEvents(account, place);
        // Memory is out of date if it lacks what the watch has seen.
        if (group.periodMs > 0 && (events == 0 || group.lastAcquiredMs >= m_startedMs)) {
            const Quiet known = before.value(place, { .events = -1 });
            m_regular.insert(place, { group, events, known.events == events ? known.sinceMs : nowMs });
        }
        const auto totals = account.totals().constFind(place);
        if (totals == account.totals().cend())
            continue;
        if (group.lastExpiredMs >= m_startedMs)
            group.expiries = std::max<qint64>(group.expiries - totals->expiries, 0);
        if (group.lastReleasedMs >= m_startedMs)
            group.releases = std::max<qint64>(group.releases - totals->releases, 0);
    }
    return unseen;
}

void WatchMemory::markStoppedGroups(ProblemReport& report, const LockAccount& account) const
{
    ProblemReport period;
    period.takenAt = report.takenAt;
    period.takenAtMs = report.takenAtMs;
    for (GroupSummary& group : report.groups) {
        const LockPlace place(group.database, group.glob);
        const auto quiet = m_regular.constFind(place);
        if (group.result < GroupResult::Working || group.held > 0 || quiet == m_regular.cend()
            || quiet->events != accountedEvents(account, place))
            continue;
        period.duration = Milliseconds(report.takenAtMs - quiet->sinceMs);
        RememberedGroup earlier = quiet->group;
        earlier.expiries = 0; // the group's result has considered them
        GroupCase since { .remembered = &earlier };
        since.summary.role = group.role;
        since.summary.roleSource = group.roleSource;
        if (const std::optional<GroupDoubt> doubt = doubtAbout(since, period, {})) {
            group.result = GroupResult::Unverified;
            group.lead = doubt->lead;
            group.keys = doubt->keys;
        }
    }

    const auto rank = [](const GroupSummary& group) {
        const bool isLead = group.result == GroupResult::Unverified;
        return std::tuple(std::min(group.result, GroupResult::Working), group.pattern.isEmpty(),
            isLead ? group.lead.cause : LeadCause::Remark);
    };
    // A stable sort moves every summary, even if the order stays.
    if (!std::ranges::is_sorted(report.groups, {}, rank))
        std::ranges::stable_sort(report.groups, {}, rank);
}

} // namespace lockscope
