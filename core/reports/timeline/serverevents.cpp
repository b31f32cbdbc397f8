// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/timeline/serverevents.h"

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

/// A slow connection alone can delay a reply by a second.
constexpr qint64 shortestInterruptionMs = 1900;
/// A recording does not say when a reply became overdue. A gap that began earlier than this before its connection was
/// lost is Lockscope's own, as when a laptop sleeps.
constexpr qint64 longestUnnoticedOutageMs = 30'000;
/// The new address and the new identity of a server can arrive this long after its first reply.
constexpr qint64 identityDelayMs = 10'000;
constexpr qsizetype mostServerEvents = 1000;

bool isLongInterruption(const ServerEvent& event, qint64 untilMs)
{
    return untilMs - event.fromMs >= shortestInterruptionMs;
}

QList<NodeStatus> nodesOrWholeOf(const WatchStatus& status)
{
    if (!status.nodes.isEmpty())
        return status.nodes;

    NodeStatus whole;
    static_cast<ServerStatus&>(whole) = status;
    return { whole };
}

} // namespace

void ServerEventLog::take(const WatchStatus& status, const EvidenceMoment& now)
{
    const QList<NodeStatus> nodes = nodesOrWholeOf(status);
    for (qsizetype i = nodes.size(); i < m_nodes.size(); ++i)
        close(m_nodes[i].outage, now.wallMs);
    m_nodes.resize(nodes.size());

    for (qsizetype i = 0; i < nodes.size(); ++i)
        takeNode(m_nodes[i], nodes.at(i), status, now);
    followOwnGap(status, now.wallMs);
}

void ServerEventLog::takeNode(Node& node, const NodeStatus& status, const WatchStatus& all, const EvidenceMoment& now)
{
    const bool isReconnecting = status.link == LinkState::Connecting && (node.outage || !node.server.node.isEmpty());
    const bool isSilent = status.isMember && (status.link == LinkState::Lost || isReconnecting || status.silentSince);

    if (isSilent && !node.outage) {
        const bool isItsGap
            = all.gapOpen && !m_isGapExplained && now.wallMs - all.gapSinceMs <= longestUnnoticedOutageMs;
        const qint64 lostMs = isItsGap ? all.gapSinceMs : now.wallMs;
        const qint64 fromMs = status.silentSince ? now.wallOf(*status.silentSince) : lostMs;
        node.outage = ServerEvent { ServerEvent::Kind::NoReply, fromMs, 0, status.name };
        close(m_ownGap, fromMs);
    } else if (!isSilent && node.outage) {
        node.silentFromMs = node.outage->fromMs;
        node.silentUntilMs = now.wallMs;
        close(node.outage, now.wallMs);
    }

    if (status.isMember && status.isAnswering()) {
        ServerIdentity server = status.identity;
        server.node = status.name;
        noteServer(node, server, now.wallMs);
    }
}

void ServerEventLog::noteServer(Node& node, const ServerIdentity& server, qint64 nowMs)
{
    const ServerIdentity& before = node.server;
    const bool hasOtherProcess = !before.runId.isEmpty() && !server.runId.isEmpty() && before.runId != server.runId;
    const bool hasOtherAddress = !before.node.isEmpty() && !server.node.isEmpty() && before.node != server.node;
    if (m_servers.isEmpty())
        add({ ServerEvent::Kind::Connected, nowMs, nowMs });
    if (hasOtherProcess || hasOtherAddress)
        addReplacement(node, server, nowMs);

    const auto isSame
        = [&server](const ServerIdentity& known) { return known.node == server.node && known.runId == server.runId; };
    if (std::ranges::none_of(std::as_const(m_servers), isSame)) {
        if (m_servers.size() >= mostServerEvents)
            m_servers.removeFirst();
        m_servers += server;
    }

    if (server.runId.isEmpty())
        node.server.node = server.node;
    else
        node.server = server;
}

void ServerEventLog::addReplacement(const Node& node, const ServerIdentity& server, qint64 nowMs)
{
    using Kind = ServerEvent::Kind;
    const ServerIdentity& before = node.server;
    const bool hasMoved = before.node != server.node;

    for (ServerEvent& known : m_ended) {
        if (known.node != before.node || nowMs - known.untilMs > identityDelayMs)
            continue;
        if (known.kind == Kind::Failover && !hasMoved && node.silentUntilMs <= known.untilMs)
            return;
        if (known.kind >= Kind::Restart && hasMoved && before.runId == server.runId) {
            known = { Kind::Failover, known.fromMs, known.untilMs, server.node, before.node, known.silentMs };
            return;
        }
    }

    ServerEvent event { hasMoved || isFailover(before, server) ? Kind::Failover : Kind::Restart, nowMs, nowMs,
        server.node, hasMoved ? before.node : QString() };
    if (nowMs - node.silentUntilMs <= identityDelayMs) {
        m_ended.removeIf([&](const ServerEvent& known) {
            const bool isOfNode = known.node == before.node || known.node == server.node;
            return known.kind == Kind::NoReply && known.fromMs == node.silentFromMs && isOfNode;
        });
        event.fromMs = node.silentFromMs;
        event.untilMs = node.silentUntilMs;
        event.silentMs = node.silentUntilMs - node.silentFromMs;
    }
    close(m_ownGap, event.fromMs);
    m_isGapExplained = true;
    add(event);
}

void ServerEventLog::followOwnGap(const WatchStatus& status, qint64 nowMs)
{
    const auto hasOutage = [](const Node& node) { return node.outage.has_value(); };
    const bool isWhole = status.link == LinkState::Ready && !status.gapOpen;

    if (std::ranges::any_of(std::as_const(m_nodes), hasOutage)) {
        m_isGapExplained = true;
    } else if (isWhole) {
        close(m_ownGap, nowMs);
        m_isGapExplained = false;
    } else if (!m_ownGap && !m_servers.isEmpty() && status.link == LinkState::Closed) {
        m_ownGap = ServerEvent { ServerEvent::Kind::NotWatched, nowMs };
    } else if (!m_ownGap && status.gapOpen && !m_isGapExplained) {
        m_ownGap = ServerEvent { ServerEvent::Kind::NotWatched, status.gapSinceMs > 0 ? status.gapSinceMs : nowMs };
    }
}

void ServerEventLog::takeGap(qint64 fromMs, qint64 untilMs)
{
    const auto overlaps = [fromMs, untilMs](const ServerEvent& known) {
        return known.kind != ServerEvent::Kind::Connected && known.fromMs <= untilMs
            && (known.untilMs == 0 || known.untilMs >= fromMs);
    };
    const QList<ServerEvent> known = events(untilMs);
    if (fromMs <= 0 || m_ownGap || std::ranges::any_of(known, overlaps))
        return;

    m_ownGap = ServerEvent { ServerEvent::Kind::NotWatched, fromMs };
    close(m_ownGap, untilMs);
}

void ServerEventLog::interrupt(qint64 atMs)
{
    // Another watch may number the nodes differently, and nothing dates what happened to them meanwhile.
    for (Node& node : m_nodes)
        close(node.outage, atMs);
    m_nodes.clear();
    m_isGapExplained = false;
    if (!m_ownGap && !m_servers.isEmpty())
        m_ownGap = ServerEvent { ServerEvent::Kind::NotWatched, atMs };
}

void ServerEventLog::finish(qint64 atMs)
{
    for (Node& node : m_nodes)
        close(node.outage, atMs);
    close(m_ownGap, atMs);
}

void ServerEventLog::close(std::optional<ServerEvent>& event, qint64 atMs)
{
    if (event && isLongInterruption(*event, atMs)) {
        event->untilMs = atMs;
        add(*event);
    }
    event.reset();
}

void ServerEventLog::add(const ServerEvent& event)
{
    if (m_ended.size() >= mostServerEvents)
        m_ended.removeFirst();
    m_ended += event;
}

QList<ServerEvent> ServerEventLog::events(qint64 nowMs) const
{
    QList<ServerEvent> all = m_ended;
    const auto addOpen = [&all, nowMs](const std::optional<ServerEvent>& event) {
        if (event && isLongInterruption(*event, nowMs))
            all += *event;
    };
    for (const Node& node : m_nodes)
        addOpen(node.outage);
    addOpen(m_ownGap);
    return all;
}

} // namespace lockscope
