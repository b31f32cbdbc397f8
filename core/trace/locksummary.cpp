// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/locksummary.h"

#include <algorithm>

namespace lockscope {

namespace {

/// CLIENT LIST and OBJECT IDLETIME count whole seconds.
constexpr qint64 idleToleranceUs = 1500 * traceMillisecond;

const ListedClient* listedClientAt(const NodeTrace& node, const QByteArray& address)
{
    if (!node.clients())
        return nullptr;
    const auto found = std::ranges::lower_bound(*node.clients(), address, {}, &ListedClient::address);
    return found != node.clients()->end() && found->address == address ? &*found : nullptr;
}

/// Empty if CLIENT LIST is unavailable or older than the connection's last command.
std::optional<bool> isPeerConnected(const NodeTrace& node, const TracePeer& peer)
{
    if (!node.clients() || peer.isAnonymous || peer.lastSeenUs > node.clientsListedUs())
        return {};
    return listedClientAt(node, peer.address) != nullptr;
}

bool canAcquireLock(const ListedClient& client)
{
    static const QList<QByteArray> commands { "set", "setnx", "eval", "evalsha", "fcall" };
    return commands.contains(client.lastCommand) && !client.address.startsWith('/');
}

/// When the holder of an exclusive lock last wrote or accessed it before the trace; 0 if unknown.
qint64 lastLockWriteUs(const TracedLockSummary& summary)
{
    return summary.presumedWriteUs != 0 || !summary.waits.empty() ? summary.presumedWriteUs : summary.key->idleSinceUs;
}

/// Whether the connection, which belongs to `node`, was opened after the lock was acquired.
bool isYoungerThanLock(const ListedClient& client, const NodeTrace& node, const TracedLockSummary& summary)
{
    const TracedHold* hold = summary.soleHold();
    if (!hold || client.ageSeconds < 0)
        return false;
    const qint64 writeUs = lastLockWriteUs(summary);
    const qint64 heldUs = summary.node->nowUs() - (writeUs != 0 ? std::min(writeUs, hold->sinceUs) : hold->sinceUs);
    return (client.ageSeconds + 1) * traceSecond + node.nowUs() - node.clientsListedUs() < heldUs;
}

} // namespace

bool couldWaiterHold(const TracedLockSummary& wanted, const TracedLockSummary& held)
{
    if (wanted.lock.id == held.lock.id)
        return false;
    const TracedHold* hold = held.soleHold();
    return std::ranges::any_of(wanted.waits, [&](const TracedWait* wait) {
        if (hold && hold->token.owner != 0 && wait->token.owner != 0)
            return hold->token.owner == wait->token.owner;
        const PeerRef& peer = wait->peers.latest();
        const ListedClient* listed = listedClientAt(*wanted.node, peer->address);
        return !(listed && isYoungerThanLock(*listed, *wanted.node, held))
            && std::ranges::none_of(held.waits, [&peer](const TracedWait* own) { return own->peers.contains(peer); });
    });
}

TracedClient describeTracedPeer(
    const NodeTrace& node, const TracePeer& peer, const HostNames& names, const TokenFacts& token)
{
    TracedClient client { peer.address, peer.name, peer.library, names.nameOf(peer.address), {} };
    if (const ListedClient* listed = listedClientAt(node, peer.address)) {
        client.name = listed->name;
        client.library = listed->library;
    }
    if (token.owner != 0)
        client.thread = QByteArray::number(token.thread);
    return client;
}

NodeSummarizer::NodeSummarizer(
    NodeTrace& node, const TraceScope& scope, const FamilyRegistry& registry, qint64 clockOffsetMs)
    : m_node(node)
    , m_scope(scope)
    , m_registry(registry)
    , m_clockOffsetMs(clockOffsetMs)
{
    if (!node.clients())
        return;
    for (const ListedClient& client : *node.clients()) {
        if (canAcquireLock(client) && !node.peers().find(traceView(client.address)))
            m_idleClients.push_back(&client);
    }
    std::ranges::sort(m_idleClients, {}, &ListedClient::idleSeconds);
}

std::vector<TracedLockSummary> NodeSummarizer::locks()
{
    std::vector<TracedLockSummary> summaries;
    for (const auto& [id, key] : m_node.settledKeys()) {
        const bool isIdleAndFree = key.trace.state() == TracedLock::State::Free && key.touchedUs == 0;
        if (isIdleAndFree && !key.isPinned)
            continue;
        const bool isLock
            = key.isLock() || (key.wasWritten && key.readUs == 0 && guessFamily(key).own == Verdict::Lock);
        if (isLock && !m_node.isAuxiliary(key))
            summaries.push_back(summarize(id, key));
        else if (!isLock && key.trace.hasPlainCycle())
            ++m_doubtfulKeys;
    }
    for (const TracedLockSummary& summary : summaries) {
        for (const TracedWait* wait : summary.waits) {
            if (wait->token.owner != 0)
                m_peerOfThread[wait->token.owner] = wait->peers.latest();
        }
    }
    for (TracedLockSummary& summary : summaries) {
        if (summary.lock.holders.isEmpty() && summary.soleHold())
            guessHolder(summary);
    }
    guessIdleHolders(summaries);
    return summaries;
}

FamilyMatch NodeSummarizer::guessFamily(const TracedKey& key) const
{
    if (std::exchange(key.wasExamined, true))
        return key.guess;
    KeySample sample { key.key, {}, key.leaseMs };
    sample.type = key.type;
    sample.serverMs = m_node.nowUs() / traceMillisecond;
    if (key.type == KeyType::String) {
        sample.value = key.token;
    } else {
        const auto score = double(sample.serverMs + std::max<qint64>(key.leaseMs, 0));
        sample.elements = { { key.token, key.type == KeyType::Hash ? "1" : "", score } };
        sample.size = 1;
    }
    key.guess = key.token.isEmpty() ? FamilyMatch() : m_registry.recognise(sample);
    return key.guess;
}

TracedLockSummary NodeSummarizer::summarize(quint64 id, const TracedKey& key) const
{
    TracedLockSummary summary;
    summary.node = &m_node;
    summary.key = &key;
    summary.clockOffsetMs = m_clockOffsetMs;
    TracedLock& lock = summary.lock;
    lock.id = id;
    lock.key = key.key;
    lock.database = key.database;
    lock.node = m_node.name();
    const FamilyMatch match = key.isRecognised ? FamilyMatch { key.family, {}, Verdict::Lock } : guessFamily(key);
    lock.isRecognised = match.own == Verdict::Lock;
    lock.family = m_registry.name(match.id);
    if (lock.family.isEmpty() && key.type == KeyType::String)
        lock.family = QStringLiteral("plain");
    lock.state = key.trace.state();
    lock.idleSeconds = key.idleSeconds;
    lock.acquisitions = key.trace.acquisitions();
    lock.renewals = key.trace.renewals();
    lock.failedAttempts = key.trace.failedAttempts();
    lock.queued = key.queued;
    addWaiters(summary);
    addHolds(summary);
    if (lock.state == TracedLock::State::Unknown && !lock.waiters.isEmpty())
        lock.state = TracedLock::State::Held;
    return summary;
}

bool NodeSummarizer::isWaiting(const TracedWait& wait, const TracedKey& key) const
{
    if (wait.attempts == 0 || (wait.isAmbiguous && wait.attempts == 1))
        return false;
    const auto isAssumedHolder = [&wait](const TracedHold& hold) {
        return !hold.isCertain && hold.sinceUs >= wait.lastUs && wait.token.isDistinct
            && hold.token.id == wait.token.id;
    };
    if (std::ranges::any_of(key.trace.holds(), isAssumedHolder))
        return false;
    if (wait.parkedUntilUs > m_node.nowUs())
        return !wait.parkedOn || isPeerConnected(m_node, *wait.parkedOn).value_or(true);
    if (wait.readsTtl && key.queued > 0)
        return true;
    const qint64 intervalUs = wait.attempts > 1 ? (wait.lastUs - wait.sinceUs) / (wait.attempts - 1) : 0;
    return m_node.nowUs() - wait.lastUs <= std::max(2 * traceSecond, 3 * intervalUs);
}

void NodeSummarizer::addWaiters(TracedLockSummary& summary) const
{
    for (const auto& [id, wait] : summary.key->trace.waits()) {
        if (isWaiting(wait, *summary.key))
            summary.waits.push_back(&wait);
    }
    std::ranges::sort(summary.waits, {},
        [](const TracedWait* wait) { return std::pair(wait->sinceUs, wait->peers.latest()->address); });
    for (const TracedWait* wait : summary.waits) {
        summary.lock.waiters.append({ describeTracedPeer(m_node, *wait->peers.latest(), m_scope.names, wait->token),
            wait->style, wait->attempts, std::max<qint64>(m_node.nowUs() - wait->sinceUs, 0) / traceMillisecond, {} });
    }
}

qint64 NodeSummarizer::reportedMs(qint64 timeUs) const
{
    return timeUs == 0 ? 0 : timeUs / traceMillisecond + m_clockOffsetMs;
}

void NodeSummarizer::addHolds(TracedLockSummary& summary) const
{
    TracedLock& lock = summary.lock;
    const std::vector<TracedHold>& holds = summary.key->trace.holds();
    if (holds.empty())
        return;
    const TracedHold& oldest = *std::ranges::min_element(holds, {}, &TracedHold::sinceUs);
    lock.heldMs = std::max<qint64>(m_node.nowUs() - oldest.sinceUs, 0) / traceMillisecond;
    lock.isHeldExact = oldest.isExact;
    const qint64 expiresUs = std::ranges::max_element(holds, {}, &TracedHold::expiresUs)->expiresUs;
    if (expiresUs != traceNever)
        lock.ttlMs = (expiresUs - m_node.nowUs()) / traceMillisecond;
    for (const TracedHold& hold : holds) {
        if (hold.token.id != 0)
            lock.tokenIds.append(hold.token.id);
        if (const PeerRef& peer = hold.peers.latest()) {
            lock.holders.append({ describeTracedPeer(m_node, *peer, m_scope.names, hold.token),
                hold.isCertain && hold.isPeerCertain ? TraceCertainty::Observed : TraceCertainty::Probable,
                hold.token.id, reportedMs(hold.lastActiveUs), reportedMs(hold.lastRenewedUs),
                isPeerConnected(m_node, *peer) });
        }
    }
    const qint64 leaseUs = summary.waits.empty() ? 0 : summary.waits.front()->leaseUs;
    if (leaseUs > 0 && expiresUs != traceNever && expiresUs - leaseUs < m_node.firstUs())
        summary.presumedWriteUs = expiresUs - leaseUs;
}

/// The connections that have been silent since about that time and whose last command can acquire a lock.
std::span<const ListedClient* const> NodeSummarizer::idleClientsSince(qint64 timeUs) const
{
    const qint64 ageUs = m_node.clientsListedUs() - timeUs;
    if (timeUs == 0 || ageUs < 2 * traceSecond)
        return {};
    const auto idleUs = [](const ListedClient* client) { return client->idleSeconds * traceSecond; };
    const auto first = std::ranges::lower_bound(m_idleClients, ageUs - idleToleranceUs, {}, idleUs);
    const auto last = std::ranges::upper_bound(m_idleClients, ageUs + idleToleranceUs, {}, idleUs);
    return { first, last };
}

/// Uses the token to find a holder that sent no command for its lock during the trace.
void NodeSummarizer::guessHolder(TracedLockSummary& summary)
{
    const TracedHold& hold = *summary.soleHold();
    if (const auto thread = m_peerOfThread.find(hold.token.owner); thread != m_peerOfThread.end()) {
        TracedHolder holder;
        holder.certainty = TraceCertainty::Probable;
        holder.tokenId = hold.token.id;
        holder.client = describeTracedPeer(m_node, *thread->second, m_scope.names, hold.token);
        summary.lock.holders.append(holder);
        return;
    }
    if (!m_node.clients())
        return;
    if (!m_clientIndex) {
        std::vector<ServerClient> clients;
        for (const ListedClient& client : *m_node.clients())
            clients.push_back({ client.address, client.name });
        m_clientIndex.emplace(clients);
    }
    const std::optional<ClientIndex::Match> named = m_clientIndex->find(summary.key->token);
    const ListedClient* client = named ? listedClientAt(m_node, named->address) : nullptr;
    if (client && !client->address.startsWith('/') && !isYoungerThanLock(*client, m_node, summary))
        addListedHolder(summary, *client);
}

/// Names a connection that fell silent when a lock was written, unless another explanation is equally good.
void NodeSummarizer::guessIdleHolders(std::vector<TracedLockSummary>& summaries) const
{
    std::vector<const TracedLockSummary*> contended;
    std::unordered_map<const ListedClient*, int> matchedLocks;
    std::vector<std::pair<TracedLockSummary*, const ListedClient*>> guesses;
    for (TracedLockSummary& summary : summaries) {
        if (!summary.waits.empty())
            contended.push_back(&summary);
        const TracedHold* hold = summary.soleHold();
        if (!hold || !summary.lock.holders.isEmpty() || hold->sinceUs > m_node.firstUs())
            continue;
        const auto clients = idleClientsSince(lastLockWriteUs(summary));
        for (const ListedClient* client : clients)
            ++matchedLocks[client];
        if (clients.size() == 1 && !isYoungerThanLock(*clients.front(), m_node, summary))
            guesses.emplace_back(&summary, clients.front());
    }
    for (const auto& guess : guesses) {
        TracedLockSummary& summary = *guess.first;
        const auto hasRival = [&summary](const TracedLockSummary* other) { return couldWaiterHold(*other, summary); };
        if (matchedLocks[guess.second] > 1 || std::ranges::any_of(contended, hasRival))
            continue;
        const qint64 writeUs = lastLockWriteUs(summary);
        addListedHolder(summary, *guess.second);
        summary.lock.heldMs = std::max(*summary.lock.heldMs, (m_node.nowUs() - writeUs) / traceMillisecond);
    }
}

void NodeSummarizer::addListedHolder(TracedLockSummary& summary, const ListedClient& client) const
{
    TracedHolder holder;
    holder.client = { client.address, client.name, client.library, m_scope.names.nameOf(client.address), {} };
    holder.certainty = TraceCertainty::Probable;
    holder.tokenId = summary.soleHold()->token.id;
    holder.isConnected = true;
    summary.lock.holders.append(holder);
}

} // namespace lockscope
