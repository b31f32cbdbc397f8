// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/sums/contentionsums.h"

#include "locks/evidence/tracerequest.h"
#include "trace/sums/keytally.h"

#include <QSet>

#include <algorithm>
#include <map>
#include <ranges>
#include <tuple>

namespace lockscope {

namespace {

constexpr qsizetype mostListedContention = 100;
/// More are counted than listed, so that a busy group or host is listed even if it appears late.
constexpr qsizetype mostSummedGroups = 2000;
constexpr qsizetype mostSummedClientsOfGroup = 1024;
constexpr qint64 mostSummedClients = 16'384;
constexpr qint64 mostSummedOwners = 8192;

TracedClient withHostName(TracedClient client, const HostNames& names)
{
    client.host = names.nameOf(client.address);
    return client;
}

ContentionClient contentionClientOf(const TracedClient& who, const ClientSums& sums, const HostNames& names)
{
    return { withHostName(who, names), sums.figures(), sums.fastRetries,
        sums.fastRetries > 0 ? traceSecond / std::max<qint64>(sums.fastRetryUs, 1) : 0,
        sums.causedWaitUs / traceMillisecond };
}

/// `sums` are those of all clients of the key, and `holder` those of the client with the most holds.
ContendedKey contendedKeyOf(
    const ContentionSums::KeyTraits& traits, const KeyTally& tally, const ClientSums& sums, const ClientSums& holder)
{
    return { .key = traits.key,
        .waitedMs = sums.waits.totalUs / traceMillisecond,
        .heldMs = sums.allHeldUs() / traceMillisecond,
        .freeWhileWaitingMs = tally.freeWhileWaitingUs() / traceMillisecond,
        .retryMs = tally.retryPauseUs() / traceMillisecond,
        .isExclusive = traits.isExclusive,
        .isKept = traits.isKept,
        .holds = sums.holds.count(),
        .waits = sums.waits.count,
        .abandonedWaits = sums.abandonedWaits,
        .frequentHolder = { .holds = holder.holds.count(),
            .repeats = holder.repeats,
            .heldMs = holder.holds.totalMs(),
            .waitedMs = holder.waits.totalUs / traceMillisecond,
            .waits = holder.waits.count } };
}

/// Clients with the same identity share a row.
using ClientIdentity = std::tuple<QByteArray, QByteArray, QString>;
ClientIdentity clientIdentityOf(const TracedClient& who) { return { who.ip(), who.name, who.process }; }

/// Whether the address stands for clients elsewhere, whatever their commands.
bool isRelayAddress(const TracedClient& client, const HostNames& names)
{
    // Istio's sidecar connects from 127.0.0.6, and Upstash reports every client as 0.0.0.0.
    const QByteArray ip = client.ip();
    return ip.startsWith("unix:") || ip == "127.0.0.6" || ip == "0.0.0.0"
        || std::ranges::any_of(names.podsAt(client.address), &HostNames::Pod::isRelay);
}

/// By the larger of a client's two shares, so that both the causes and the victims come first.
void sortByShare(QList<ContentionClient>& clients, const ContentionFigures& all)
{
    const auto rank = [&all](const ContentionClient& client) {
        const double held = double(client.figures.allHeldMs()) / double(std::max<qint64>(all.allHeldMs(), 1));
        const double waited = double(client.figures.waitedMs) / double(std::max<qint64>(all.waitedMs, 1));
        return std::tuple(-std::max(held, waited), client.who.ip(), client.who.name, client.who.process);
    };
    std::sort(clients.begin(), clients.end(), [&rank](const auto& a, const auto& b) { return rank(a) < rank(b); });
}

} // namespace

std::pair<qint64, qint64> ContentionSums::Group::weight() const
{
    return { all.waits.totalUs, all.refusals + all.holds.count() };
}

void ContentionSums::Group::offerTopKey(const ContendedKey& key, quint64 holderId, bool isThrottleKey)
{
    const bool isAhead
        = std::tie(key.waitedMs, key.heldMs, topKey.key) > std::tie(topKey.waitedMs, topKey.heldMs, key.key);
    if (topKey.key.isEmpty() || isAhead) {
        topKey = key;
        frequentHolderId = holderId;
        isThrottle = isThrottleKey;
    }
}

ContentionSums::Client* ContentionSums::clientOf(Group& group, quint64 id)
{
    if (const auto known = group.clients.find(id); known != group.clients.end())
        return &*known;

    if (group.clients.size() >= mostSummedClientsOfGroup) {
        group.hasMoreClients = true;
        return nullptr;
    }
    ++m_clientCount;
    return &group.clients[id];
}

quint64 ContentionSums::addClient(Group& group, quint64 id, const TalliedClient& tallied, qint64 causedWaitUs)
{
    // CLIENT LIST can arrive after the client's first commands.
    const TracePeer& peer = *tallied.peer;
    const bool isNamedLate = tallied.name.isEmpty() && tallied.process.isEmpty();
    const quint64 namedId = isNamedLate ? peer.clientId(peer.knownNameId) : id;
    const bool isCrowded = group.clients.size() >= mostSummedClientsOfGroup / 2 && !group.clients.contains(namedId);
    const bool standsForHost = tallied.standsForHost || isCrowded;
    const quint64 summedId = standsForHost ? peer.clientId(0) : namedId;
    Client* client = clientOf(group, summedId);
    if (!client)
        return summedId;

    if (standsForHost) {
        client->who.address = peer.address;
    } else if (client->who.name.isEmpty()) {
        client->who.address = peer.address;
        client->who.name = tallied.name.isEmpty() ? peer.knownName : tallied.name;
        client->who.process = tallied.process;
    }
    client->isRelayed = client->isRelayed || peer.hasSeveralProcesses;
    client->sums.add(tallied.sums);
    client->sums.causedWaitUs += causedWaitUs;
    return summedId;
}

void ContentionSums::add(const KeyTraits& traits, const KeyTally& tally)
{
    if (tally.clients().empty())
        return;

    Group& group = m_groups[{ traits.database, traits.pattern }];
    ClientSums ofKey;
    for (const auto& [id, client] : tally.clients()) {
        ofKey.bound = std::max(ofKey.bound, client.sums.bound);
        if (!client.sums.isEmpty())
            ofKey.add(client.sums);
    }
    group.all.add(ofKey);

    QHash<quint64, quint64> summedIds;
    for (const auto& [id, client] : tally.clients()) {
        const ClientSums& sums = client.sums;
        if (!client.peer)
            group.hasMoreClients = group.hasMoreClients || sums.holds.count() + sums.refusals > 0;
        else if (!sums.isEmpty())
            summedIds[id] = addClient(group, id, client, ofKey.waitedUsDuring(sums.allHeldUs()));
    }

    if (ofKey.holds.count() + ofKey.refusals + ofKey.waits.count > 0) {
        ++group.keyCount;
        group.holds.add(traits.key, tally.holdLog(), summedIds, m_holdRoom);

        m_ownerCount -= group.owners.ownerCount();
        group.owners.addKey(traits.key, ofKey, tally.connections(), summedIds);
        m_ownerCount += group.owners.ownerCount();

        const auto holder = std::ranges::max_element(
            tally.clients(), {}, [](const auto& client) { return client.second.sums.holds.count(); });
        group.offerTopKey(contendedKeyOf(traits, tally, ofKey, holder->second.sums), summedIds.value(holder->first),
            traits.isThrottle);
    }
    limitSize();
}

void ContentionSums::merge(const ContentionSums& other, bool hasSameLocks, qint64 clockOffsetMs)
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
        group.holds.merge(entry->holds, clockOffsetMs);
        group.owners.merge(entry->owners);
        m_ownerCount += entry->owners.ownerCount();
        group.keyCount += entry->keyCount;
        group.hasMoreClients = group.hasMoreClients || entry->hasMoreClients;
        if (entry->keyCount > 0)
            group.offerTopKey(entry->topKey, entry->frequentHolderId, entry->isThrottle);
        for (auto more = entry->clients.cbegin(); more != entry->clients.cend(); ++more) {
            if (Client* client = clientOf(group, more.key())) {
                client->who = more->who;
                client->isRelayed = client->isRelayed || more->isRelayed;
                client->sums.add(more->sums);
            }
        }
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

    return ranks | std::views::transform([](const auto& rank) { return std::get<Place>(rank); })
        | std::ranges::to<QList<Place>>();
}

/// Only the groups that matter most keep their keys and connections, in half of the room.
void ContentionSums::limitOwners()
{
    m_ownerCount = 0;
    for (const QList<Place> places = rankedPlaces(); const Place& place : places) {
        OwnerHolds& owners = m_groups[place].owners;
        if (m_ownerCount + owners.ownerCount() > mostSummedOwners / 2)
            owners.omitOwners();
        m_ownerCount += owners.ownerCount();
    }
}

/// Drops the groups that matter least, until half of the room is free.
void ContentionSums::limitSize()
{
    if (m_ownerCount > mostSummedOwners)
        limitOwners();
    if (m_groups.size() <= mostSummedGroups && m_clientCount <= mostSummedClients)
        return;

    QList<Place> places = rankedPlaces();
    while (m_groups.size() > mostSummedGroups / 2 || m_clientCount > mostSummedClients / 2) {
        const Group dropped = m_groups.take(places.takeLast());
        m_clientCount -= dropped.clients.size();
        m_droppedGroups += dropped.keyCount > 0 ? 1 : 0;
    }
}

/// An application that opens and names a connection for each job has many names with one hold at most. They are no
/// processes, and share the row of their host. A named client whose other tokens name one process is that process.
QHash<quint64, TracedClient> ContentionSums::shownClients(const Group& group)
{
    constexpr int mostSingleUseNames = 4;
    const auto isSingleUse = [](const Client& client) {
        return !client.who.name.isEmpty() && client.who.process.isEmpty() && client.sums.holds.count() <= 1
            && client.sums.waits.count <= 1;
    };
    QHash<QByteArray, int> singleUseNames;
    QMultiHash<std::pair<QByteArray, QByteArray>, QString> processesByName;
    for (const Client& client : group.clients) {
        singleUseNames[client.who.ip()] += isSingleUse(client) ? 1 : 0;
        if (!client.who.name.isEmpty() && !client.who.process.isEmpty())
            processesByName.insert({ client.who.ip(), client.who.name }, client.who.process);
    }

    QHash<quint64, TracedClient> shown;
    for (auto client = group.clients.cbegin(); client != group.clients.cend(); ++client) {
        TracedClient& who = shown[client.key()] = client->who;
        if (const std::pair name(who.ip(), who.name); processesByName.count(name) == 1)
            who.process = processesByName.value(name);
        else if (isSingleUse(*client) && singleUseNames.value(who.ip()) > mostSingleUseNames)
            who.name.clear();
    }
    return shown;
}

void ContentionSums::describeHolders(
    ContentionGroup& described, const Group& group, const QHash<quint64, TracedClient>& shown)
{
    std::map<ClientIdentity, qsizetype> listed;
    for (qsizetype row = 0; row < described.clients.size(); ++row)
        listed[clientIdentityOf(described.clients.at(row).who)] = row;

    QHash<quint64, qsizetype> rows;
    HoldOwners clients { QList<HoldOwner>(described.clients.size()) };
    for (auto client = group.clients.cbegin(); client != group.clients.cend(); ++client) {
        const auto row = listed.find(clientIdentityOf(shown.value(client.key())));
        if (row == listed.end()) {
            ++clients.omitted;
            continue;
        }

        HoldOwner& owner = clients.listed[row->second];
        owner.client = rows[client.key()] = row->second;
        owner.lengths.add(client->sums.holds);
        owner.waitedUs += client->sums.causedWaitUs;
    }

    HoldsByOwner holds = group.owners.result(rows);
    holds.lengths = group.all.holds;
    holds.waitedUs = group.all.waits.totalUs;
    holds.clients = clients;
    described.slowHolds = slowHoldsOf(holds);
    described.topKey.frequentHolder.client = rows.value(group.frequentHolderId, -1);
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

    QHash<quint64, TracedClient> holders = shownClients(group);
    std::map<ClientIdentity, Client> rows;
    for (auto holder = holders.begin(); holder != holders.end(); ++holder) {
        Client& row = rows[clientIdentityOf(*holder)];
        row.who = *holder = withHostName(*holder, names);
        row.sums.add(group.clients.constFind(holder.key())->sums);
    }
    described.timeline = group.holds.result(holders);

    QHash<QByteArray, Client> hosts;
    for (const auto& [identity, client] : rows) {
        described.clients.append(contentionClientOf(client.who, client.sums, names));

        // A host has a client name only if all of its clients agree on it.
        Client& host = hosts[client.who.ip()];
        host.who.name = host.who.address.isEmpty() || host.who.name == client.who.name ? client.who.name : QByteArray();
        host.who.address = client.who.address;
        host.sums.add(client.sums);
    }
    for (const Client& host : std::as_const(hosts))
        described.hosts.append(contentionClientOf(host.who, host.sums, names));

    described.hasMoreHosts = group.hasMoreClients || described.clients.size() > mostListedContention;
    for (QList<ContentionClient>* list : { &described.clients, &described.hosts }) {
        sortByShare(*list, described.figures);
        list->resize(std::min(list->size(), mostListedContention));
    }
    std::stable_sort(described.hosts.begin(), described.hosts.end(),
        [](const auto& a, const auto& b) { return a.figures.waitedMs > b.figures.waitedMs; });

    if (group.all.waits.totalUs > 0)
        describeHolders(described, group, holders);
    return described;
}

QList<TracedClient> ContentionSums::processes(const HostNames& names) const
{
    QHash<QString, TracedClient> found;
    QSet<QString> moving;
    QSet<QByteArray> proxies;
    for (const Group& group : m_groups) {
        for (const auto& [who, sums, isRelayed] : group.clients) {
            if (isRelayed)
                proxies += who.ip();

            // Lockscope uses a holder's token when it releases or restores the lock.
            const bool hasAsked = sums.holds.count() + sums.refusals > 0 && !isLockscopeClientName(who.name);
            if (who.process.isEmpty() || !hasAsked)
                continue;

            if (found.value(who.process, who).ip() != who.ip())
                moving += who.process;
            found.insert(who.process, who);
        }
    }

    QList<TracedClient> all;
    for (const TracedClient& client : std::as_const(found)) {
        const bool isHidden
            = moving.contains(client.process) || proxies.contains(client.ip()) || isRelayAddress(client, names);
        all += isHidden ? TracedClient { {}, {}, {}, {}, {}, {}, client.process } : withHostName(client, names);
    }
    return all;
}

Contention ContentionSums::result(const HostNames& names) const
{
    Contention contention;
    contention.processes = processes(names);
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
