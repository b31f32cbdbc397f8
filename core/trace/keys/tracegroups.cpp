// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/keys/tracegroups.h"

#include "families/heuristics/plainfamily.h"
#include "families/lockrole.h"
#include "trace/keys/keytrace.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype mostListedTraceGroups = 1000;
/// More are counted than listed, so that a busy group is listed even if it appears late.
constexpr qsizetype mostCountedTraceGroups = 20'000;

TracedGroup pastTotalsOf(const KeyTrace& trace, const PeriodSum& waits)
{
    const KeyCounts& counts = trace.counts();
    TracedGroup totals;
    totals.acquisitions = counts.acquisitions;
    totals.releases = counts.releases;
    totals.expiries = counts.expiries;
    totals.overwritten = counts.overwritten;
    totals.removed = counts.removed;
    totals.plainWrites = counts.plainWrites;
    totals.failedCommands = trace.usage().errors();
    totals.refusals = trace.waits().failedAttempts();
    totals.waitTotalMs = waits.totalUs / traceMillisecond;
    totals.waitMaxMs = waits.longestUs / traceMillisecond;
    return totals;
}

} // namespace

TracedGroup& TraceGroups::groupOf(qint32 database, const QByteArray& pattern)
{
    const std::pair place(database, pattern);
    if (const auto found = m_groups.find(place); found != m_groups.end())
        return *found;
    if (m_groups.size() < mostCountedTraceGroups && !pattern.isEmpty())
        return *m_groups.insert(place, { pattern, database });
    m_hasRest = true;
    return m_rest;
}

TracedGroup& TraceGroups::addPast(qint32 database, const QByteArray& key, const KeyTrace& trace, const KeyTally& tally)
{
    const QByteArray pattern = groupPatternOf(key);
    const PeriodSum waits = tally.waits();
    const bool isThrottle = waits.count > 0 && trace.usage().isThrottle(trace) && !hasLockLikeName(key);
    const bool isKept = trace.counts().releases == 0 && trace.counts().renewals + trace.counts().expiries > 0;
    m_contention.add({ database, key, pattern, !trace.mayBeShared(), isThrottle, isKept }, tally);

    TracedGroup& group = groupOf(database, pattern);
    group.add(pastTotalsOf(trace, waits));
    for (const auto& [id, client] : tally.clients())
        group.waitBound = std::max(group.waitBound, client.sums.bound);
    return group;
}

void TraceGroups::add(
    qint32 database, const QByteArray& key, const KeyTrace& trace, const KeyTally& tally, bool isListed)
{
    TracedGroup current;
    current.ongoing = std::ranges::count(trace.holds(), false, &TracedHold::isPlainWrite);
    current.unlistedHolds = std::max<qint64>(current.ongoing - (isListed ? 1 : 0), 0);
    addPast(database, key, trace, tally).add(current);
}

void TraceGroups::merge(const TraceGroups& other, bool hasSameLocks, qint64 clockOffsetMs)
{
    for (const TracedGroup& group : other.m_groups)
        groupOf(group.database, group.pattern).add(group, hasSameLocks);
    m_contention.merge(other.m_contention, hasSameLocks, clockOffsetMs);
    m_rest.add(other.m_rest, hasSameLocks);
    m_hasRest = m_hasRest || other.m_hasRest;
}

QList<TracedGroup> TraceGroups::list() const
{
    QList<TracedGroup> groups = m_groups.values();
    std::sort(groups.begin(), groups.end(), [](const TracedGroup& a, const TracedGroup& b) {
        return std::tuple(b.waitTotalMs, b.refusals + b.acquisitions, a.database, a.pattern)
            < std::tuple(a.waitTotalMs, a.refusals + a.acquisitions, b.database, b.pattern);
    });
    if (!m_hasRest && groups.size() <= mostListedTraceGroups)
        return groups;
    TracedGroup rest = m_rest;
    while (groups.size() > mostListedTraceGroups)
        rest.add(groups.takeLast());
    groups.append(rest);
    return groups;
}

} // namespace lockscope
