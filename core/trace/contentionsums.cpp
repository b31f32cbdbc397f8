// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/contentionsums.h"

#include "locks/evidence/tracerequest.h"
#include "trace/keytally.h"

#include <algorithm>
#include <tuple>

namespace lockscope {

namespace {

constexpr qsizetype mostListedContention = 100;
/// More are counted than listed, so that a busy group or host is listed even if it appears late.
constexpr qsizetype mostSummedGroups = 2000;
constexpr qsizetype mostSummedClientsOfGroup = 1024;
constexpr qint64 mostSummedClients = 16'384;

QByteArray hostOfConnection(const QByteArray& address)
{
    if (address.startsWith("unix:"))
        return address;

    const QByteArray host = address.left(address.lastIndexOf(':'));
    return host.startsWith('[') && host.endsWith(']') ? host.sliced(1, host.size() - 2) : host;
}

quint64 summedClientId(const ClientSums& sums)
{
    const QByteArray& identity = sums.process.isEmpty() ? sums.name : sums.process;
    return traceHostId(traceView(sums.address)) * 31 + traceHash(traceView(identity));
}

ContentionClient contentionClientOf(const ClientSums& sums, const HostNames& names)
{
    return { hostOfConnection(sums.address), names.nameOf(sums.address), sums.name, sums.process, sums.figures(),
        sums.fastRetries, sums.fastRetries > 0 ? traceSecond / std::max<qint64>(sums.fastRetryUs, 1) : 0 };
}

/// A host has a client name only if all of its clients agree on it.
QHash<QByteArray, ClientSums> sumsByHost(const QHash<quint64, ClientSums>& clients)
{
    QHash<QByteArray, ClientSums> hosts;
    for (const ClientSums& client : clients) {
        ClientSums& host = hosts[hostOfConnection(client.address)];
        host.name = host.address.isEmpty() || host.name == client.name ? client.name : QByteArray();
        host.address = client.address;
        host.add(client);
    }
    return hosts;
}

/// By the larger of a client's two shares, so that both the causes and the victims come first.
void sortByShare(QList<ContentionClient>& clients, const ContentionFigures& all)
{
    const auto rank = [&all](const ContentionClient& client) {
        const double held = double(client.figures.allHeldMs()) / double(std::max<qint64>(all.allHeldMs(), 1));
        const double waited = double(client.figures.waitedMs) / double(std::max<qint64>(all.waitedMs, 1));
        return std::tuple(-std::max(held, waited), client.host, client.clientName, client.process);
    };
    std::sort(clients.begin(), clients.end(), [&rank](const auto& a, const auto& b) { return rank(a) < rank(b); });
}

} // namespace

std::pair<qint64, qint64> ContentionSums::Group::weight() const
{
    return { all.waits.totalUs, all.refusals + all.holds.count() };
}

void ContentionSums::Group::offerTopKey(const ContendedKey& key, bool isThrottleKey)
{
    const bool isAhead
        = std::tie(key.waitedMs, key.heldMs, topKey.key) > std::tie(topKey.waitedMs, topKey.heldMs, key.key);
    if (topKey.key.isEmpty() || isAhead) {
        topKey = key;
        isThrottle = isThrottleKey;
    }
}

void ContentionSums::addClient(Group& group, const ClientSums& sums)
{
    const quint64 id = summedClientId(sums);
    if (const auto known = group.clients.find(id); known != group.clients.end())
        return known->add(sums);

    if (group.clients.size() >= mostSummedClientsOfGroup) {
        group.hasMoreClients = true;
        return;
    }
    group.clients.insert(id, sums);
    ++m_clientCount;
}

void ContentionSums::add(const KeyTraits& traits, const KeyTally& tally)
{
    if (tally.clients().empty())
        return;

    Group& group = m_groups[{ traits.database, traits.pattern }];
    ContendedKey key { traits.key, 0, 0, tally.freeWhileWaitingUs() / traceMillisecond,
        tally.retryPauseUs() / traceMillisecond, traits.isExclusive };
    qint64 waitedUs = 0;
    qint64 heldUs = 0;
    bool isUsed = false;
    for (const auto& [id, client] : tally.clients()) {
        ClientSums sums = client.sums;
        std::tie(sums.waits, sums.bound) = client.waits();
        if (sums.isEmpty())
            continue;

        // CLIENT LIST can arrive after the client's first commands.
        if (sums.name.isEmpty() && client.peer)
            sums.name = client.peer->knownName;
        if (!sums.address.isEmpty())
            addClient(group, sums);
        else
            group.hasMoreClients = group.hasMoreClients || sums.holds.count() + sums.refusals > 0;

        group.all.add(sums);
        waitedUs += sums.waits.totalUs;
        heldUs += sums.holds.totalUs() + sums.earlierHolds.totalUs;
        isUsed = isUsed || sums.holds.count() + sums.refusals + sums.waits.count > 0;
    }

    key.waitedMs = waitedUs / traceMillisecond;
    key.heldMs = heldUs / traceMillisecond;
    if (isUsed) {
        ++group.keyCount;
        group.offerTopKey(key, traits.isThrottle);
    }
    limitSize();
}

void ContentionSums::merge(const ContentionSums& other, bool hasSameLocks)
{
    m_droppedGroups
        = hasSameLocks ? std::max(m_droppedGroups, other.m_droppedGroups) : m_droppedGroups + other.m_droppedGroups;

    for (auto entry = other.m_groups.cbegin(); entry != other.m_groups.cend(); ++entry) {
        Group& group = m_groups[entry.key()];
        if (hasSameLocks && group.keyCount > 0 && entry->weight() <= group.weight())
            continue;
        if (hasSameLocks)
            m_clientCount -= std::exchange(group, {}).clients.size();

        group.all.add(entry->all);
        group.keyCount += entry->keyCount;
        group.hasMoreClients = group.hasMoreClients || entry->hasMoreClients;
        if (entry->keyCount > 0)
            group.offerTopKey(entry->topKey, entry->isThrottle);
        for (const ClientSums& sums : entry->clients)
            addClient(group, sums);
    }
    limitSize();
}

QList<ContentionSums::Place> ContentionSums::rankedPlaces() const
{
    std::vector<std::tuple<qint64, qint64, Place>> ranks;
    ranks.reserve(size_t(m_groups.size()));
    for (auto entry = m_groups.cbegin(); entry != m_groups.cend(); ++entry)
        ranks.emplace_back(-entry->weight().first, -entry->weight().second, entry.key());
    std::sort(ranks.begin(), ranks.end());

    QList<Place> places;
    for (const auto& rank : ranks)
        places.append(std::get<Place>(rank));
    return places;
}

/// Drops the groups that matter least, until half of the room is free.
void ContentionSums::limitSize()
{
    if (m_groups.size() <= mostSummedGroups && m_clientCount <= mostSummedClients)
        return;

    QList<Place> places = rankedPlaces();
    while (m_groups.size() > mostSummedGroups / 2 || m_clientCount > mostSummedClients / 2) {
        const Group dropped = m_groups.take(places.takeLast());
        m_clientCount -= dropped.clients.size();
        m_droppedGroups += dropped.keyCount > 0 ? 1 : 0;
    }
}

ContentionGroup ContentionSums::describe(const Place& place, const Group& group, const HostNames& names)
{
    ContentionGroup described;
    described.database = place.first;
    described.pattern = place.second;
    described.keyCount = group.keyCount;
    described.isThrottle = group.isThrottle;
    described.topKey = group.topKey;
    described.figures = group.all.figures();

    for (const ClientSums& client : group.clients)
        described.clients.append(contentionClientOf(client, names));
    const QHash<QByteArray, ClientSums> hosts = sumsByHost(group.clients);
    for (const ClientSums& host : hosts)
        described.hosts.append(contentionClientOf(host, names));

    described.hasMoreHosts = group.hasMoreClients || described.clients.size() > mostListedContention;
    for (QList<ContentionClient>* list : { &described.clients, &described.hosts }) {
        sortByShare(*list, described.figures);
        list->resize(std::min(list->size(), mostListedContention));
    }
    std::stable_sort(described.hosts.begin(), described.hosts.end(),
        [](const auto& a, const auto& b) { return a.figures.waitedMs > b.figures.waitedMs; });
    return described;
}

Contention ContentionSums::result(const HostNames& names) const
{
    Contention contention;
    contention.omittedGroups = m_droppedGroups;

    const QList<Place> places = rankedPlaces();
    for (const Place& place : places) {
        const Group& group = *m_groups.constFind(place);
        if (group.keyCount == 0)
            continue;

        if (contention.groups.size() < mostListedContention)
            contention.groups.append(describe(place, group, names));
        else
            ++contention.omittedGroups;
    }
    return contention;
}

} // namespace lockscope
