// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/masterlog.h"

#include <QSet>

namespace lockscope {

namespace {

/// The positions in `names` of those that `others` lacks.
QList<qsizetype> mastersMissingFrom(const QStringList& others, const QStringList& names)
{
    QList<qsizetype> missing;
    for (qsizetype i = 0; i < names.size(); ++i) {
        if (!names[i].isEmpty() && !others.contains(names[i]))
            missing += i;
    }
    return missing;
}

} // namespace

bool MasterLog::take(const WatchStatus& status, qint64 atMs)
{
    Roster roster { .sinceMs = atMs, .followedFrom = status.followedFrom };
    for (const NodeStatus& node : status.nodes) {
        roster.names += node.name;
        roster.runIds += node.identity.runId;
    }
    return !roster.names.isEmpty() && add(roster);
}

void MasterLog::append(const MasterLog& later)
{
    for (const Roster& roster : later.m_rosters)
        add(roster);
}

bool MasterLog::add(const Roster& roster)
{
    Roster* known = m_rosters.empty() ? nullptr : &m_rosters.back();
    if (!known || known->names != roster.names || known->followedFrom != roster.followedFrom) {
        m_rosters.push_back(roster);
        return true;
    }

    bool hasChanged = false;
    for (qsizetype i = 0; i < roster.runIds.size(); ++i) {
        if (!roster.runIds[i].isEmpty() && known->runIds[i] != roster.runIds[i]) {
            known->runIds[i] = roster.runIds[i];
            hasChanged = true;
        }
    }
    return hasChanged;
}

std::vector<RecordedTakeover> MasterLog::takeovers() const
{
    QSet<QString> seeds;
    for (const Roster& roster : m_rosters)
        seeds += roster.followedFrom;

    std::vector<RecordedTakeover> all;
    const Roster* before = nullptr;
    for (const Roster& roster : m_rosters) {
        // The recorder had not yet followed this address to the masters.
        if (roster.followedFrom.isEmpty() && roster.names.size() == 1 && seeds.contains(roster.names.first()))
            continue;
        if (before)
            addTakeovers(all, *before, roster);
        before = &roster;
    }
    return all;
}

void MasterLog::addTakeovers(std::vector<RecordedTakeover>& takeovers, const Roster& before, const Roster& after)
{
    const QList<qsizetype> left = mastersMissingFrom(after.names, before.names);
    const QList<qsizetype> joined = mastersMissingFrom(before.names, after.names);
    const bool isOnePair = left.size() == 1 && joined.size() == 1;

    for (const qsizetype from : left) {
        // A running watch gives the successor the position of its predecessor.
        const qsizetype to = isOnePair ? joined.first() : from;
        if (!joined.contains(to))
            continue;

        const bool isOtherName = !before.runIds[from].isEmpty() && before.runIds[from] == after.runIds[to];
        if (!isOtherName)
            takeovers.push_back({ after.sinceMs, before.names[from], after.names[to] });
    }
}

} // namespace lockscope
