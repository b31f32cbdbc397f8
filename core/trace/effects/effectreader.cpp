// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/effects/effectreader.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr size_t mostKeysWatchedByPeer = 16;

void readClientCommand(const MonitorLine& line, TracePeer& peer)
{
    constexpr size_t longestName = 128;
    const auto& arguments = line.arguments;
    if (peer.isAnonymous || arguments.size() < 2)
        return;
    const QByteArrayView value = traceBytes(arguments.back().substr(0, longestName));
    if (isMonitorWord(arguments[0], "setname")) {
        peer.name = value.toByteArray();
        peer.namedUs = -1;
    } else if (isMonitorWord(arguments[0], "setinfo") && isMonitorWord(arguments[1], "lib-name")) {
        peer.library = value.toByteArray();
    }
}

/// A transaction appears in the stream only if no watched key changed, so the client's earlier check still holds.
void applyWatch(LockEffect& effect)
{
    using enum LockEffect::Kind;
    const TracePeer& peer = *effect.peer();
    const bool isWatched = std::ranges::find(peer.watchedKeys, effect.keyId) != peer.watchedKeys.end()
        || (peer.isAnonymous && !peer.watchedKeys.empty()) || peer.watchedKeys.size() == mostKeysWatchedByPeer;
    if (!peer.isInTransaction || !isWatched || effect.isOnMember)
        return;
    if (effect.kind == Delete) {
        effect.kind = Release;
    } else if (effect.kind == Expire) {
        effect.kind = Renew;
    } else if (effect.kind == Overwrite) {
        effect.kind = Grant;
        effect.wasChecked = true;
    }
}

LockEffect bareEffect(const MonitorLine& line, const PeerRef& peer, const CommandEffect& command)
{
    LockEffect effect;
    effect.kind = command.kind;
    effect.verb = line.verb;
    effect.timeUs = line.timeUs;
    effect.database = line.database;
    effect.key = command.key;
    effect.keyId = traceKeyId(line.database, command.key);
    effect.type = command.type;
    effect.client = &peer;
    effect.token = command.token;
    effect.expected = command.expected;
    effect.member = command.member;
    effect.expiresUs = command.expiresUs;
    effect.ttlRule = command.ttlRule;
    effect.isOnMember = isMemberVerb(line.verb);
    effect.isCounter = line.verb == MonitorVerb::HIncrBy;
    effect.isByDigest = command.isByDigest;
    effect.testsWholeKey = command.testsWholeKey;
    effect.isAtomic = peer && peer->isInTransaction;
    return effect;
}

} // namespace

EffectReader::EffectReader(EffectSink& sink, PeerTable& peers)
    : m_sink(sink)
    , m_peers(peers)
{
}

void EffectReader::read(const MonitorLine& line)
{
    if (line.arguments.size() == MonitorParser::mostArguments && canChangeSeveralKeys(line.verb))
        m_hasSkippedKeys = true;
    if (line.client.empty())
        return readScriptStep(line);
    endScript();
    const PeerRef& peer = m_peers.peer(line.client);
    peer->lastSeenUs = line.timeUs;
    m_sink.onCommand(line, peer);
    if (line.verb == MonitorVerb::Script)
        beginScript(line, peer);
    else if (!readCommand(line, peer))
        peer->noteWork(line.timeUs);
}

void EffectReader::readDamaged(const MonitorLine& line)
{
    // The effect of a script with a missing step is unknown.
    for (size_t i = 0; m_caller && line.client.empty() && i < m_script.keyCount(); ++i) {
        if (const std::optional<LockEffect> effect = m_script.effect(i))
            invalidate(line, effect->key);
    }
    if (line.client.empty())
        m_caller.reset();
    endScript();
    if (!canChangeKeys(line.verb))
        return;
    if (line.arguments.empty() || canChangeSeveralKeys(line.verb))
        m_sink.onFlush({});
    else
        invalidate(line, line.arguments.front());
}

void EffectReader::invalidate(const MonitorLine& line, std::string_view key)
{
    static const PeerRef nobody;
    LockEffect effect = bareEffect(line, nobody, { LockEffect::Kind::Invalidate, key });
    effect.isOnMember = false;
    m_sink.onEffect(effect);
}

bool EffectReader::readCommand(const MonitorLine& line, const PeerRef& peer)
{
    using enum MonitorVerb;
    switch (line.verb) {
    case Other:
        return false;
    case Housekeeping:
        return true;
    case Multi:
        peer->isInTransaction = true;
        return true;
    case Exec:
        peer->isInTransaction = false;
        peer->watchedKeys.clear();
        return true;
    case Unwatch:
        readUnwatch(line, peer);
        return true;
    case Watch:
        for (const std::string_view key : line.arguments) {
            if (peer->watchedKeys.size() < mostKeysWatchedByPeer)
                peer->watchedKeys.push_back(traceKeyId(line.database, key));
        }
        return true;
    case Flush:
        m_sink.onFlush(line.database);
        return false;
    case Ping:
        if (!line.arguments.empty())
            m_sink.onPing(line.arguments.front());
        return true;
    case Client:
        readClientCommand(line, *peer);
        return true;
    case BlockingPop:
    case Subscribe:
    case Unsubscribe:
        return readWait(line, peer);
    default:
        return readKeyCommand(line, peer);
    }
}

/// A client that watches a held key, reads it and then gives up has been refused.
void EffectReader::readUnwatch(const MonitorLine& line, const PeerRef& peer)
{
    const std::vector<quint64> watched = std::exchange(peer->watchedKeys, {});
    if (watched.size() != 1 || watched.front() != peer->lastPolledKey || peer->lastRequestedKey == watched.front()
        || m_sink.stateOf(watched.front()) != TracedLock::State::Held)
        return;
    LockEffect refusal = bareEffect(line, peer, { LockEffect::Kind::Check, {} });
    refusal.keyId = watched.front();
    refusal.verb = MonitorVerb::Set;
    refusal.asksToAcquire = true;
    m_sink.onEffect(refusal);
}

bool EffectReader::readWait(const MonitorLine& line, const PeerRef& peer)
{
    if (line.verb == MonitorVerb::BlockingPop) {
        if (line.arguments.size() < 2)
            return false;
        for (const std::string_view key : line.arguments.first(line.arguments.size() - 1)) {
            const LockEffect effect = bareEffect(line, peer, { LockEffect::Kind::Doubt, key });
            m_sink.onEffect(effect);
        }
        const bool isEndless = line.arguments.back().find_first_not_of("0.") == std::string_view::npos;
        // The margin covers a fractional timeout and the client's next attempt.
        const qint64 untilUs = monitorExpiry(MonitorVerb::Expire, line.arguments.back(), line.timeUs) + 2 * traceSecond;
        return m_sink.onPark(peer, line.arguments.front(), line.database, isEndless ? traceNever : untilUs);
    }
    for (const std::string_view channel : line.arguments) {
        if (line.verb == MonitorVerb::Subscribe)
            m_sink.onPark(peer, channel, {}, traceNever);
        else
            m_sink.onUnsubscribe(peer, channel);
    }
    return true;
}

bool EffectReader::send(LockEffect& effect)
{
    using enum LockEffect::Kind;
    applyWatch(effect);
    const bool isWaiting = m_sink.onEffect(effect);
    TracePeer& peer = *effect.peer();
    peer.noteKey(effect.keyId, effect.timeUs);
    if (effect.kind == Read || effect.kind == Poll) {
        peer.lastPolledKey = effect.keyId;
        peer.lastPolledUs = effect.timeUs;
        peer.lastReadKey = effect.kind == Read ? effect.keyId : peer.lastReadKey;
    } else if (effect.kind == Attempt || effect.kind == Expire) {
        const bool lacksTtl = effect.kind == Attempt && effect.expiresUs == traceNever && !effect.isAtomic;
        peer.keyWithoutTtl = lacksTtl ? effect.keyId : 0;
    }
    return isWaiting;
}

/// MSETNX acquires all of its keys or none.
bool EffectReader::sendJointAttempts()
{
    using enum TracedLock::State;
    const auto has = [this](TracedLock::State state) {
        return std::ranges::any_of(
            m_jointAttempts, [&](const LockEffect& effect) { return m_sink.stateOf(effect.keyId) == state; });
    };
    const bool hasFailed = has(Held);
    const bool isOpen = !hasFailed && has(Unknown);
    bool isWaiting = false;
    for (LockEffect& effect : m_jointAttempts) {
        const TracedLock::State state = m_sink.stateOf(effect.keyId);
        if (isOpen && state == Free)
            effect.kind = LockEffect::Kind::Doubt;
        if (!hasFailed || state == Held)
            isWaiting = send(effect) || isWaiting;
    }
    m_jointAttempts.clear();
    return isWaiting;
}

bool EffectReader::readKeyCommand(const MonitorLine& line, const PeerRef& peer)
{
    readCommandEffects(line, m_effects);
    bool isWaiting = false;
    for (const CommandEffect& command : m_effects) {
        LockEffect effect = bareEffect(line, peer, command);
        if (effect.kind == LockEffect::Kind::Attempt && !effect.isOnMember && m_effects.size() > 1)
            m_jointAttempts.push_back(effect);
        else
            isWaiting = send(effect) || isWaiting;
    }
    return m_jointAttempts.empty() ? isWaiting : sendJointAttempts();
}

void EffectReader::beginScript(const MonitorLine& line, const PeerRef& peer)
{
    m_caller = peer;
    m_script.begin(line);
    if (m_hasSeenSteps || line.arguments.size() < 3)
        return;
    const auto rest = line.arguments.subspan(2);
    const auto keys = rest.first(size_t(std::clamp<qint64>(monitorInteger(line.arguments[1]), 0, std::ssize(rest))));
    if (areScriptsOpaque()) {
        for (const std::string_view key : keys)
            invalidate(line, key);
    }
    m_opaqueCalls += keys.empty() ? 0 : 1;
}

void EffectReader::readScriptStep(const MonitorLine& line)
{
    m_hasSeenSteps = true;
    if (line.verb == MonitorVerb::Flush)
        m_sink.onFlush(line.database);
    readCommandEffects(line, m_effects);
    if (m_caller) {
        m_sink.onCommand(line, m_caller);
        return m_script.addStep(line, m_effects);
    }
    // The line of the call is missing, so the script's arguments are unknown.
    for (size_t i = 0; canChangeKeys(line.verb) && i < m_effects.size(); ++i)
        invalidate(line, m_effects[i].key);
}

void EffectReader::endScript()
{
    if (!m_caller)
        return;
    m_hasSkippedKeys = m_hasSkippedKeys || m_script.hasMoreKeys();
    // A call without steps is an EVALSHA that the server did not know.
    bool isWaiting = !m_script.hasSteps();
    for (size_t i = 0; i < m_script.keyCount(); ++i) {
        std::optional<LockEffect> effect = m_script.effect(i);
        if (!effect)
            continue;
        effect->client = &m_caller;
        if (effect->kind == LockEffect::Kind::Attempt && m_script.isJointAttempt(i))
            m_jointAttempts.push_back(*effect);
        else
            isWaiting = send(*effect) || isWaiting;
    }
    isWaiting = (!m_jointAttempts.empty() && sendJointAttempts()) || isWaiting;
    if (!isWaiting)
        m_caller->noteWork(m_caller->lastSeenUs);
    m_caller.reset();
}

} // namespace lockscope
