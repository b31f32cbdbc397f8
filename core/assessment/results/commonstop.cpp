// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/results/commonstop.h"

#include "assessment/thresholds.h"
#include "base/text/bytetext.h"

#include <algorithm>

namespace lockscope {

namespace {

/// Two groups can stop together by chance, and their two leads fill no page.
constexpr qsizetype fewestStoppedGroups = 3;
constexpr qsizetype mostNamedStoppedGroups = 4;

/// The period in which the clients of a group have stopped, by the wall clock.
struct GroupStop {
    GroupSummary* group = nullptr;
    qint64 fromMs = 0; ///< their last sign
    qint64 untilMs = 0;

    [[nodiscard]] bool includes(qint64 ms) const { return fromMs <= ms && ms <= untilMs; }
};

QHash<LockPlace, qint64> lastAcquisitionsOf(const ProblemReport& report, const LockAccount& account)
{
    QHash<LockPlace, qint64> times;
    for (const auto groups = report.memory ? report.memory->groups : QList<RememberedGroup>(); const auto& one : groups)
        times.insert({ one.database, one.pattern }, one.lastAcquiredMs);
    for (auto group = account.totals().cbegin(); group != account.totals().cend(); ++group)
        times.insert(group.key(), std::max(times.value(group.key()), group->lastAcquiredMs));
    return times;
}

/// Empty unless stopped clients would explain the lead, and the group has been quiet since then.
std::optional<GroupStop> stopOfGroup(GroupSummary& group, qint64 lastAcquiredMs, qint64 nowMs)
{
    const Lead& lead = group.lead;
    GroupStop stop { &group, lastAcquiredMs };
    qint64 uncertaintyMs = threshold::commonStop.count();
    if (lead.cause == LeadCause::Expiries) {
        // Holds that are never released also expire while their clients run.
        if (lead.count > 1 && lead.count == lead.total)
            return {};
        stop.fromMs = std::max(stop.fromMs, lead.usualMs > 0 ? lead.lastMs - lead.usualMs : 0);
        uncertaintyMs = std::clamp<qint64>(lead.lastMs - stop.fromMs, uncertaintyMs, threshold::oldHold.count());
    } else if (lead.cause == LeadCause::Overdue) {
        uncertaintyMs += lead.usualMs;
    } else if (lead.cause != LeadCause::SilentHold && lead.cause != LeadCause::ManySilentHolds) {
        return {};
    }
    if (stop.fromMs == 0 || Milliseconds(nowMs - stop.fromMs) < 2 * threshold::blockingHold)
        return {};
    stop.untilMs = stop.fromMs + uncertaintyMs;
    return stop;
}

/// The latest of the times that the most periods include.
qint64 likeliestStopMs(const std::vector<GroupStop>& stops)
{
    std::pair<qsizetype, qint64> best;
    for (const GroupStop& candidate : stops) {
        const qsizetype count
            = std::ranges::count_if(stops, [&](const GroupStop& stop) { return stop.includes(candidate.fromMs); });
        best = std::max(best, std::pair(count, candidate.fromMs));
    }
    return best.second;
}

} // namespace

void joinStoppedGroups(ProblemReport& report, const LockAccount& account)
{
    if (std::ranges::count(std::as_const(report.groups), GroupResult::Unverified, &GroupSummary::result)
        < fewestStoppedGroups)
        return;

    const QHash<LockPlace, qint64> acquisitions = lastAcquisitionsOf(report, account);
    std::vector<GroupStop> stops;
    for (GroupSummary& group : report.groups) {
        if (group.result != GroupResult::Unverified || group.glob.isEmpty() || group.lead.isPooled)
            continue;
        if (const auto stop = stopOfGroup(group, acquisitions.value({ group.database, group.glob }), report.takenAtMs))
            stops.push_back(*stop);
    }
    const qint64 stopMs = likeliestStopMs(stops);
    std::erase_if(stops, [stopMs](const GroupStop& stop) { return !stop.includes(stopMs); });
    if (std::ssize(stops) < fewestStoppedGroups)
        return;

    QStringList others;
    for (const GroupStop& stop : stops) {
        stop.group->lead.commonStopMs = stopMs;
        if (&stop != &stops.front() && others.size() < mostNamedStoppedGroups)
            others += displayText(stop.group->pattern);
    }
    stops.front().group->lead.stoppedGroups = std::ssize(stops);
    stops.front().group->lead.otherStopped = others.join(u", ");
}

} // namespace lockscope
