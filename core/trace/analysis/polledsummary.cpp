// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/analysis/polledsummary.h"

#include "families/lockrole.h"
#include "trace/analysis/locksummary.h"

#include <QHash>

#include <algorithm>
#include <functional>

namespace lockscope {

namespace {

/// Of many keys that are read at random, a few are read several times by chance, and would pass for a small group.
class CacheReads {
public:
    explicit CacheReads(const PolledKeys& polled)
    {
        for (const auto& [id, entry] : polled.all()) {
            const bool wasReadAgain = entry.spell.tallies[size_t(PollKind::Read)].count > 0;
            if (wasReadAgain && entry.spell.state == PolledEntry::State::Present && !entry.hasChanged)
                m_requests[groupOf(entry)].push_back(entry.score);
        }
        for (std::vector<qint64>& requests : m_requests)
            std::ranges::sort(requests, std::greater());
    }

    /// Whether the key is in a large group, and is not requested much more often than the others.
    [[nodiscard]] bool explains(const PolledEntry& entry) const
    {
        constexpr qint64 outstandingFactor = 3;
        const auto group = m_requests.constFind(groupOf(entry));
        return group != m_requests.cend() && group->size() > mostPolledKeysOfGroup
            && entry.score < outstandingFactor * group->at(mostPolledKeysOfGroup);
    }

private:
    /// The keys that fit a query have a shape of their own, so a name still narrows a group.
    using Group = std::pair<quint64, QByteArray>;
    static Group groupOf(const PolledEntry& entry) { return { entry.shape, groupPatternOf(entry.key) }; }

    QHash<Group, std::vector<qint64>> m_requests; // for each key, the highest first
};

/// -1 if no lasting member stores a time.
qint64 oldestPolledMemberMs(const PolledEntry::Spell& spell, qint64 nowUs)
{
    qint64 ageMs = -1;
    for (const PolledEntry::LastingMember& member : spell.lasting) {
        if (member.timeMs != 0)
            ageMs = std::max(ageMs, nowUs / traceMillisecond - member.timeMs);
    }
    return ageMs;
}

PolledKey describePolledKey(
    const NodeTrace& node, const PolledEntry& entry, const PollTally& tally, const HostNames& names)
{
    const PolledEntry::Spell& spell = entry.spell;
    PolledKey polled { .key = entry.key,
        .database = entry.database,
        .kind = tally.kind,
        .command = traceBytes(tally.command).toByteArray().toUpper() + (tally.hasNxOption ? " NX" : ""),
        .perSecond = double(tally.count - 1) * double(traceSecond) / double(tally.lastUs - tally.firstUs),
        .hasMoreClients = tally.hasMorePeers,
        .ttlMs = spell.expiresUs == traceNever ? -1 : (spell.expiresUs - node.nowUs()) / traceMillisecond,
        .idleSeconds = spell.hasOwnIdleTime ? spell.idleSeconds : -1,
        .oldestMemberMs = oldestPolledMemberMs(spell, node.nowUs()),
        .unchangedMs = (node.nowUs() - std::max(tally.firstUs, spell.presentUs)) / traceMillisecond,
        .wasRead = spell.state == PolledEntry::State::Present };
    for (const PeerRef& peer : tally.peers)
        polled.clients += describeTracedPeer(node, *peer, names);
    return polled;
}

} // namespace

QList<PolledKey> polledKeysOf(const NodeTrace& node, const TraceScope& scope)
{
    // An application that uses another database than the operator expects is a reason for these rows.
    TraceScope anyDatabase = scope;
    anyDatabase.databases.clear();

    const CacheReads cacheReads(node.polledKeys());
    QList<PolledKey> keys;
    for (const auto& [id, entry] : node.polledKeys().all()) {
        const PollTally* tally = entry.steadyRequests(node.nowUs(), node.nowUs() - node.firstUs());
        if (!tally || !isInTraceScope(anyDatabase, entry.database, entry.key, {}))
            continue;
        keys += describePolledKey(node, entry, *tally, scope.names);
        keys.last().isCacheRead = tally->kind == PollKind::Read && cacheReads.explains(entry);
    }
    return keys;
}

} // namespace lockscope
