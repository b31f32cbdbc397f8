// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/evidence/connectionlog.h"

#include <QMap>

#include <algorithm>
#include <ranges>
#include <utility>

namespace lockscope {

namespace {

using HostClosing = ConnectionHistory::Closing;

bool isSameListedConnection(const ServerClient& one, const ServerClient& other)
{
    return one.id == other.id && one.address == other.address;
}

QSet<QByteArray> hostsOfListing(const std::vector<ServerClient>& clients)
{
    QSet<QByteArray> hosts;
    for (const ServerClient& client : clients)
        hosts.insert(hostOfClientAddress(client.address));
    return hosts;
}

/// Half at a time, so that a server with much turnover does not move the whole list for each listing.
void dropOldestClosings(ConnectionHistory& history)
{
    if (history.closings.size() <= ConnectionHistory::mostClosings)
        return;

    const qsizetype dropped = history.closings.size() - ConnectionHistory::mostClosings / 2;
    history.coveredSince = std::max(history.coveredSince, history.closings.at(dropped - 1).missingAt);
    history.closings = history.closings.mid(dropped);
}

} // namespace

QByteArray hostOfClientAddress(const QByteArray& address)
{
    const qsizetype colon = address.lastIndexOf(':');
    const QByteArray host = colon < 0 ? address : address.first(colon);
    return host.startsWith('[') && host.endsWith(']') ? host.sliced(1, host.size() - 2) : host;
}

ClosedConnections ConnectionHistory::closedBetween(SteadyTime from, SteadyTime until) const
{
    QHash<QByteArray, ClosedHost> found;
    for (auto closing = std::ranges::upper_bound(closings, from, {}, &Closing::missingAt);
         closing != closings.end() && closing->lastSeenAt <= until; ++closing) {
        ClosedHost& host = found[closing->host];
        const bool hasOneName = host.atMs == 0 || host.name == closing->name;
        if (closing->hasLeft || !host.hasLeft)
            host = static_cast<const ClosedHost&>(*closing);
        if (!hasOneName)
            host.name.clear();
    }

    ClosedConnections closed { .isComplete = coveredSince <= from && until <= listedAt };
    closed.setHosts(found.values());
    return closed;
}

std::optional<SteadyTime> ConnectionHistory::departureOf(
    const QByteArray& host, SteadyTime heldSince, SteadyTime lastRenewal) const
{
    if (!hasTwoListings || hosts.contains(host) || formerHosts.contains(host))
        return {};

    const Closing* latest = nullptr;
    for (const Closing& closing : closings) {
        if (!closing.hasLeft || closing.host != host || closing.missingAt < heldSince)
            continue;
        // Such a holder connects only when it needs to, or has another address by now.
        if (closing.missingAt < lastRenewal)
            return {};
        latest = &closing;
    }
    if (!latest)
        return {};

    const auto gap = std::chrono::ceil<std::chrono::seconds>(latest->missingAt - latest->lastSeenAt);
    if (mayBeIdleTimeout(latest->idleSeconds, gap.count(), timeoutSeconds))
        return {};
    return latest->missingAt;
}

bool ConnectionLog::take(std::vector<ServerClient> clients, SteadyTime now, qint64 wallMs)
{
    // A real listing has at least the connection that asked for it.
    const bool isUsable = !clients.empty() && clients.front().ageSeconds >= 0;
    const bool wasListing = m_history->coveredSince != SteadyTime::max();
    const bool continues = isUsable && wasListing && now - m_history->listedAt <= longestGap;
    if (!continues)
        interrupt();
    if (!isUsable)
        return false;

    std::erase_if(clients, [](const ServerClient& client) { return isLockscopeClientName(client.name); });
    const bool confirmsDeparture = continues && hasHostJustLeft();
    ConnectionHistory next = *m_history;
    next.formerHosts = next.hosts;
    next.listedAt = now;
    next.hasTwoListings = continues;
    next.coveredSince = continues ? next.coveredSince : now;

    // Most listings repeat the previous one, and then cost only this comparison.
    const bool isUnchanged = std::ranges::equal(clients, m_clients, isSameListedConnection);
    if (!isUnchanged) {
        next.hosts = hostsOfListing(clients);
        addClosings(next, clients, wallMs);
        dropOldestClosings(next);
    }

    const bool haveHostsChanged = !isUnchanged && !next.closings.isEmpty() && next.hosts != next.formerHosts;
    m_clients = std::move(clients);
    m_history = std::make_shared<const ConnectionHistory>(std::move(next));
    return haveHostsChanged || confirmsDeparture;
}

void ConnectionLog::addClosings(ConnectionHistory& next, const std::vector<ServerClient>& clients, qint64 wallMs)
{
    QSet<std::pair<qint64, QByteArray>> open;
    for (const ServerClient& client : clients)
        open.insert({ client.id, client.address });

    QMap<QByteArray, HostClosing> closed;
    for (const ServerClient& client : m_clients) {
        if (open.contains({ client.id, client.address }))
            continue;

        const QByteArray host = hostOfClientAddress(client.address);
        const bool hasLeft = !next.hosts.contains(host);
        // A pool may have replaced the host's long-lived connection just before the host left.
        if (client.ageSeconds < longLivedSeconds && !(hasLeft && m_settledHosts.contains(host)))
            continue;

        m_settledHosts.insert(host);
        if (const auto known = closed.find(host); known != closed.end()) {
            known->name = known->name == client.name ? client.name : QByteArray();
            known->idleSeconds = std::min(known->idleSeconds, client.idleSeconds);
        } else {
            closed.insert(host,
                { { host, client.name, wallMs, hasLeft }, m_history->listedAt, next.listedAt, client.idleSeconds });
        }
    }
    m_settledHosts.intersect(next.hosts);
    next.closings += closed.values();
}

void ConnectionLog::interrupt()
{
    m_clients.clear();
    m_settledHosts.clear();
    m_history = std::make_shared<const ConnectionHistory>(ConnectionHistory {
        .closings = m_history->closings, .hosts = {}, .formerHosts = {}, .timeoutSeconds = m_history->timeoutSeconds });
}

void ConnectionLog::setIdleTimeout(qint64 seconds)
{
    ConnectionHistory next = *m_history;
    next.timeoutSeconds = seconds;
    m_history = std::make_shared<const ConnectionHistory>(std::move(next));
}

bool ConnectionLog::hasHostJustLeft() const
{
    const auto isLatest = [this](const HostClosing& closing) { return closing.missingAt == m_history->listedAt; };
    return std::ranges::any_of(
        m_history->closings | std::views::reverse | std::views::take_while(isLatest), &HostClosing::hasLeft);
}

} // namespace lockscope
