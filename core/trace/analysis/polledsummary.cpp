// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/analysis/polledsummary.h"

#include "trace/analysis/locksummary.h"

#include <algorithm>

namespace lockscope {

namespace {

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

    QList<PolledKey> keys;
    for (const auto& [id, entry] : node.polledKeys().all()) {
        const PollTally* tally = entry.steadyRequests(node.nowUs(), node.nowUs() - node.firstUs());
        if (tally && isInTraceScope(anyDatabase, entry.database, entry.key, {}))
            keys += describePolledKey(node, entry, *tally, scope.names);
    }
    return keys;
}

} // namespace lockscope
