// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/nodetrace.h"

#include "families/valuekind.h"
#include "locks/namewords.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr qint64 traceMemoryBudget = qint64(32) * 1024 * 1024;
constexpr size_t mostQueuedReadings = 10'000;
constexpr size_t mostTracedChannels = 10'000;

qint64 tracedKeyBytes(const TracedKey& key)
{
    return qint64(sizeof(TracedKey) + key.trace.approximateBytes()) + key.key.size() + key.token.size();
}

/// Whether a value could be a lock's. Pages, objects and text are application data.
bool mayBeLockValue(std::string_view value)
{
    if (value.size() > size_t(maximumTokenBytes))
        return false;
    const ValueSense sense = valueSenseOf(traceBytes(value));
    return sense.namesHolder || (sense.kind != ValueKind::Data && sense.kind != ValueKind::Text)
        || looksLikeLockToken(value);
}

/// `redisson_lock__channel:{NAME}` belongs to `NAME`, and `lock-signal:NAME` to `lock:NAME`.
bool isSignalOf(std::string_view name, std::string_view key)
{
    const size_t colon = key.find(':');
    return name.find(key) != std::string_view::npos
        || (colon != std::string_view::npos && name.ends_with(key.substr(colon)));
}

} // namespace

NodeTrace::NodeTrace(QString name, const TraceScope& scope, const FamilyRegistry& registry)
    : m_name(std::move(name))
    , m_scope(scope)
    , m_registry(registry)
    , m_reader(*this, m_peers)
    , m_parser([this](const MonitorLine& line) { onLine(line); },
          [this] {
              // The line may have been a release.
              ++m_malformedLines;
              m_reader.endScript();
              if (m_lines > 0)
                  onFlush();
          })
{
}

void NodeTrace::feed(QByteArrayView bytes)
{
    m_bytes += bytes.size();
    m_parser.feed(bytes);
}

bool NodeTrace::finish()
{
    const bool isWhole = m_parser.finish();
    m_reader.endScript();
    return isWhole;
}

void NodeTrace::setTime(qint64 nowUs)
{
    if (m_firstUs == 0)
        m_firstUs = m_epochUs = nowUs;
    m_nowUs = nowUs;
}

void NodeTrace::onLine(const MonitorLine& line)
{
    ++m_lines;
    // The clock was set back, or two captures were concatenated.
    const bool isBackwards = line.timeUs < m_nowUs - traceSecond;
    if (isBackwards)
        m_reader.endScript();
    setTime(line.timeUs);
    if (isBackwards)
        onFlush();
    m_reader.read(line);
    if (m_keyBytes > traceMemoryBudget)
        evict();
}

void NodeTrace::onFlush()
{
    ++m_epoch;
    m_epochUs = m_nowUs;
}

void NodeTrace::onPing(std::string_view message)
{
    if (m_onPing)
        m_onPing(message, m_nowUs);
}

bool NodeTrace::isNamedLock(QByteArrayView key) const
{
    return lockWordIn(key) >= LockWord::Semaphore || (m_scope.key && QByteArrayView(*m_scope.key) == key)
        || m_registry.isDeclaredName(key);
}

bool NodeTrace::isAuxiliary(const TracedKey& key) const
{
    // A member that was only looked up or removed does not reveal the type.
    return !key.isPinned
        && (m_registry.isAuxiliary(key.key, key.type)
            || (key.type == KeyType::Hash && m_registry.isAuxiliary(key.key, KeyType::SortedSet)));
}

TracedKey& NodeTrace::addKey(qint32 database, QByteArrayView key, KeyType type, bool isNamed)
{
    // An evicted key may have changed holder unnoticed.
    TracedKey added { KeyTrace(std::max(m_epochUs, m_evictedUs)), key.toByteArray(), database, type };
    added.isNamedLock = isNamed;
    added.isPinned = m_scope.key && QByteArrayView(*m_scope.key) == key;
    added.epoch = m_epoch;
    m_keyBytes += tracedKeyBytes(added);
    return m_keys.try_emplace(traceKeyId(database, traceView(key)), std::move(added)).first->second;
}

/// Starts to follow a key if the effect is one that a lock library could cause.
TracedKey* NodeTrace::admit(const LockEffect& effect)
{
    using enum LockEffect::Kind;
    const bool isRelevant = effect.kind <= Check && !(effect.kind == ReleaseIf && effect.type != KeyType::String);
    if (!isRelevant)
        return nullptr;
    const QByteArrayView key = traceBytes(effect.key);
    const bool isNamed = isNamedLock(key);
    if (!isNamed) {
        const bool isPlainWrite = effect.kind == Grant && (!effect.wasChecked || effect.expiresUs == traceNever);
        if (isPlainWrite || !(effect.kind == Attempt ? mayBeLockValue(effect.token) : looksLikeLockToken(effect.token)))
            return nullptr;
    }
    return &addKey(effect.database, key, effect.type == KeyType::Other ? KeyType::Hash : effect.type, isNamed);
}

void NodeTrace::catchUp(TracedKey& key) const
{
    if (std::exchange(key.epoch, m_epoch) != m_epoch)
        key.trace.forget(m_epochUs);
}

bool NodeTrace::onEffect(const LockEffect& effect)
{
    using enum LockEffect::Kind;
    const auto found = m_keys.find(effect.keyId);
    TracedKey* key = found != m_keys.end() ? &found->second : admit(effect);
    if (!key)
        return false;
    catchUp(*key);
    const qint64 bytesBefore = tracedKeyBytes(*key);
    const qint64 failuresBefore = key->trace.failedAttempts();
    const bool isWaiting = key->trace.apply(effect);
    key->touchedUs = effect.timeUs;
    const bool writesToken = effect.kind == Attempt || effect.kind == Grant;
    key->wasWritten = key->wasWritten || writesToken || effect.kind == Renew || effect.kind == Release
        || key->trace.failedAttempts() > 0;
    if (key->readUs == 0 && !effect.token.empty() && (key->token.isEmpty() || (writesToken && key->leaseMs < 0))) {
        key->token = traceBytes(effect.token).toByteArray();
        key->leaseMs = effect.expiresUs == traceNever ? -1 : (effect.expiresUs - effect.timeUs) / traceMillisecond;
        key->wasExamined = false;
    }
    if (effect.kind == Grant && std::exchange(key->type, effect.type) != effect.type)
        key->wasExamined = false;
    const bool wasRefused = key->trace.failedAttempts() > failuresBefore || (effect.kind == Attempt && isWaiting);
    if (wasRefused && m_recentlyRefused[m_refusals % m_recentlyRefused.size()] != effect.keyId)
        m_recentlyRefused[++m_refusals % m_recentlyRefused.size()] = effect.keyId;
    m_keyBytes += tracedKeyBytes(*key) - bytesBefore;
    // A saved capture has no server to read from.
    if (!m_name.isEmpty() && effect.kind <= Check && key->trace.needsReading()
        && (key->isLock() || looksLikeLockToken(effect.token)))
        requestReading(*key, effect.keyId);
    return isWaiting;
}

bool NodeTrace::onPark(const PeerRef& peer, std::string_view name, bool isSubscription, qint64 untilUs)
{
    for (size_t age = 0; age < m_recentlyRefused.size() && age < m_refusals; ++age) {
        const auto found = m_keys.find(m_recentlyRefused[(m_refusals - age) % m_recentlyRefused.size()]);
        if (found == m_keys.end() || !isSignalOf(name, traceView(found->second.key)))
            continue;
        if (!found->second.trace.park(peer, isSubscription, untilUs))
            continue;
        if (m_keyOfChannel.size() >= mostTracedChannels)
            m_keyOfChannel.clear();
        if (isSubscription)
            m_keyOfChannel[traceHash(name)] = found->first;
        return true;
    }
    return false;
}

void NodeTrace::onUnsubscribe(const PeerRef& peer, std::string_view channel)
{
    const auto known = m_keyOfChannel.find(traceHash(channel));
    if (const auto found = m_keys.find(known == m_keyOfChannel.end() ? 0 : known->second); found != m_keys.end())
        found->second.trace.unpark(peer);
}

/// Keeps the keys with findings, then the locks, then the other candidates; within each class the recently used.
void NodeTrace::evict()
{
    struct Rank {
        int importance;
        qint64 touchedUs;
        quint64 id;
        qint64 bytes;
    };
    std::vector<Rank> ranks;
    ranks.reserve(m_keys.size());
    qint64 total = 0;
    for (const auto& [id, key] : m_keys) {
        const int interest = (key.trace.incidents().empty() ? 0 : 2) + (key.trace.failedAttempts() > 0 ? 1 : 0);
        const int held = key.trace.state() == TracedLock::State::Free ? 0 : 1;
        const int importance = key.isPinned ? 100 : (key.isLock() ? 1 + 2 * interest + held : 0);
        ranks.push_back({ importance, key.touchedUs, id, tracedKeyBytes(key) });
        total += ranks.back().bytes;
    }
    m_keyBytes = total;
    if (total <= traceMemoryBudget * 3 / 4)
        return;
    std::ranges::sort(ranks, {}, [](const Rank& rank) { return std::pair(rank.importance, rank.touchedUs); });
    for (auto rank = ranks.begin(); m_keyBytes > traceMemoryBudget / 2; ++rank) {
        m_keyBytes -= rank->bytes;
        m_evictedLocks += rank->importance > 0 ? 1 : 0;
        m_keys.erase(rank->id);
    }
    m_evictedUs = m_nowUs;
}

void NodeTrace::requestReading(TracedKey& key, quint64 id)
{
    if (key.isQueuedForReading || m_toRead.size() >= mostQueuedReadings)
        return;
    key.isQueuedForReading = true;
    m_toRead.push_back(id);
}

void NodeTrace::addSeed(const TraceSeed& seed)
{
    TracedKey& key = addKey(seed.database, seed.key, seed.type, isNamedLock(seed.key));
    const quint64 id = traceKeyId(seed.database, traceView(seed.key));
    if (seed.family != FamilyId::None) {
        key.family = seed.family;
        key.type = seed.type;
        key.isRecognised = true;
        m_seeds[id] = seed;
    }
    requestReading(key, id);
}

std::vector<TraceReadRequest> NodeTrace::takeReadRequests(size_t most)
{
    std::vector<TraceReadRequest> requests;
    for (size_t left = m_toRead.size(); left > 0 && requests.size() < most; --left) {
        const quint64 id = m_toRead.front();
        m_toRead.pop_front();
        const auto found = m_keys.find(id);
        if (found == m_keys.end())
            continue;
        TracedKey& key = found->second;
        if (key.readUs > 0 && m_nowUs - key.readUs < traceSecond / 2) {
            m_toRead.push_back(id);
            continue;
        }
        key.isQueuedForReading = false;
        if (key.trace.needsReading() && !isAuxiliary(key))
            requests.push_back({ key.key, key.database, key.type });
    }
    return requests;
}

KeyState NodeTrace::stateOf(TracedKey& key, const TraceReading& reading, qint64 readUs) const
{
    KeyState state;
    if (!reading.exists)
        return state;
    KeySample sample = reading.sample;
    sample.serverMs = readUs / traceMillisecond;
    const auto add = [&](const QByteArray& token, qint64 ttlMs) {
        const TokenFacts facts = TokenFacts::of(traceView(token), sample.type);
        state.holders.push_back({ facts, std::min(ttlMs < 0 ? sample.ttlMs : ttlMs, maximumTtlMs) });
        key.token = token;
    };
    const FamilyMatch match = reading.hasContent ? m_registry.recognise(sample) : FamilyMatch();
    if (match.own == Verdict::Lock) {
        key.isRecognised = true;
        key.family = match.id;
    }
    if (reading.hasContent && sample.type == KeyType::String) {
        add(sample.value, -1);
    } else if (match.id != FamilyId::None) {
        const LockReading lock = m_registry.read(match.id, sample);
        if (!lock.held)
            return state;
        for (const LockHolder& holder : lock.holders)
            add(holder.token, holder.ttlMs);
    } else {
        for (const KeyElement& element : sample.elements) {
            if (looksLikeLockToken(traceView(element.name)) || looksLikeLockToken(traceView(element.value)))
                add(looksLikeLockToken(traceView(element.name)) ? element.name : element.value, -1);
        }
    }
    if (state.holders.empty())
        state.holders.push_back({ {}, std::min(sample.ttlMs, maximumTtlMs) });
    // Before Redis 7.4, all keys with the same small integer value share one idle clock.
    const bool sharesClock = sample.type == KeyType::String && sample.value.size() <= 4;
    state.idleSeconds = sharesClock ? -1 : reading.idleSeconds;
    return state;
}

void NodeTrace::applyReading(const TraceReading& reading, qint64 readUs)
{
    const quint64 id = traceKeyId(reading.database, traceView(reading.sample.key));
    const auto found = m_keys.find(id);
    if (found == m_keys.end() || readUs < m_epochUs)
        return;
    TracedKey& key = found->second;
    catchUp(key);
    if (reading.exists && std::exchange(key.type, reading.sample.type) != reading.sample.type) {
        key.idleSeconds = reading.idleSeconds;
        return requestReading(key, id);
    }
    KeyState state = stateOf(key, reading, readUs);
    if (key.readUs == 0 && state.idleSeconds >= 0) {
        key.idleSeconds = state.idleSeconds = std::max(state.idleSeconds, key.idleSeconds);
        key.idleSinceUs = readUs - key.idleSeconds * traceSecond;
    }
    if (const auto seed = m_seeds.extract(id); seed && !state.holders.empty()
        && seed.mapped().tokenId == state.holders.front().token.id && state.holders.front().token.isDistinct) {
        state.idleSeconds = std::max(state.idleSeconds, seed.mapped().heldMs / 1000);
        if (seed.mapped().idleMs / 1000 > key.idleSeconds) {
            key.idleSeconds = seed.mapped().idleMs / 1000;
            key.idleSinceUs = readUs - seed.mapped().idleMs * traceMillisecond;
        }
    }
    key.readUs = readUs;
    key.wasWritten = key.wasWritten || key.isPinned;
    if (!key.trace.apply(state, readUs))
        requestReading(key, id);
}

void NodeTrace::setClients(std::vector<ListedClient> clients)
{
    std::ranges::sort(clients, {}, &ListedClient::address);
    m_clients = std::move(clients);
    m_clientsListedUs = m_nowUs;
}

void NodeTrace::setQueued(qint32 database, const QByteArray& key, qint64 count)
{
    if (const auto found = m_keys.find(traceKeyId(database, traceView(key))); found != m_keys.end())
        found->second.queued = count;
}

const std::unordered_map<quint64, TracedKey>& NodeTrace::settledKeys()
{
    for (auto& [id, key] : m_keys) {
        catchUp(key);
        key.trace.advance(m_nowUs);
    }
    return m_keys;
}

} // namespace lockscope
