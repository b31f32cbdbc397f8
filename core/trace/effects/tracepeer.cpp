// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/effects/tracepeer.h"

#include <QList>

#include <algorithm>

namespace lockscope {

void TracePeer::noteKey(quint64 keyId, qint64 timeUs)
{
    if (std::ranges::find(cycledKeys, keyId) != cycledKeys.end())
        return;
    if (cycledKeys.back() != 0)
        lastNewKeyUs = timeUs;
    std::shift_right(cycledKeys.begin(), cycledKeys.end(), 1);
    cycledKeys.front() = keyId;
}

void TracePeer::noteWork(qint64 timeUs)
{
    constexpr qint64 longestBurstUs = 250 * traceMillisecond;
    if (timeUs - burstUs > longestBurstUs)
        previousBurstUs = std::exchange(burstUs, timeUs);
    lastWorkUs = timeUs;
    ++workCount;
}

void PeerSet::add(const PeerRef& peer)
{
    constexpr size_t mostPeers = 8;
    if (!peer || latest() == peer)
        return;
    std::erase(m_peers, peer);
    if (m_peers.size() == mostPeers) {
        m_peers.erase(m_peers.begin());
        m_isSample = true;
    }
    m_peers.push_back(peer);
}

bool PeerSet::contains(const PeerRef& peer) const
{
    return std::ranges::any_of(m_peers, [&peer](const PeerRef& member) { return isSameConnection(member, peer); });
}

const PeerRef& PeerSet::latest() const
{
    static const PeerRef none;
    return m_peers.empty() ? none : m_peers.back();
}

const PeerRef& PeerTable::peer(std::string_view address)
{
    const quint64 id = traceHash(address);
    if (const auto found = m_peers.find(id); found != m_peers.end())
        return found->second;
    if (m_peers.size() >= m_capacity) {
        std::erase_if(m_peers, [](const auto& entry) { return entry.second.use_count() == 1; });
        m_capacity = m_peers.size() + spareCapacity;
    }
    auto peer = std::make_shared<TracePeer>();
    peer->address = traceBytes(address).toByteArray();
    // Upstash hides client addresses.
    peer->isAnonymous = address.starts_with("unix:") || address == "0.0.0.0:0";
    peer->host = peer->isAnonymous ? id : traceHostId(address);
    return m_peers.emplace(id, std::move(peer)).first->second;
}

const TracePeer* PeerTable::find(std::string_view address) const
{
    const auto found = m_peers.find(traceHash(address));
    return found == m_peers.end() ? nullptr : found->second.get();
}

std::vector<ListedClient> parseListedClients(QByteArrayView list)
{
    std::vector<ListedClient> clients;
    const QList<QByteArray> lines = list.toByteArray().split('\n');
    for (const QByteArray& line : lines) {
        ListedClient client;
        const QList<QByteArray> fields = line.trimmed().split(' ');
        for (const QByteArray& field : fields) {
            const qsizetype equals = field.indexOf('=');
            const QByteArrayView name = QByteArrayView(field).first(std::max<qsizetype>(equals, 0));
            if (name == "addr")
                client.address = field.mid(equals + 1);
            else if (name == "name")
                client.name = field.mid(equals + 1);
            else if (name == "lib-name")
                client.library = field.mid(equals + 1);
            else if (name == "cmd")
                client.lastCommand = field.mid(equals + 1);
            else if (name == "db")
                client.database = field.mid(equals + 1).toInt();
            else if (name == "age")
                client.ageSeconds = field.mid(equals + 1).toInt();
            else if (name == "idle")
                client.idleSeconds = field.mid(equals + 1).toInt();
            else if (name == "omem")
                client.outputBytes = field.mid(equals + 1).toLongLong();
            else if (name == "psub")
                client.hasPatterns = field.mid(equals + 1).toInt() > 0;
            else if (name == "flags")
                client.isBlocked = field.indexOf('b', equals) >= 0;
        }
        if (!client.address.isEmpty())
            clients.push_back(std::move(client));
    }
    return clients;
}

} // namespace lockscope
