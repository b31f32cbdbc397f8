// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/node/nodetrace.h"

#include "base/text/globpattern.h"
#include "base/text/plural.h"
#include "families/libraryhabits.h"
#include "families/model/redissonnames.h"
#include "families/model/tokenshape.h"
#include "locks/announcement.h"
#include "trace/commands/commandrecorder.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

constexpr size_t mostQueuedReadings = 20'000;
constexpr size_t mostLearnedScripts = 1000;
constexpr size_t mostTracedChannels = 10'000;

/// `redisson_lock__channel:{NAME}` belongs to `NAME`, and `lock-signal:NAME` to `lock:NAME`.
bool isSignalOf(std::string_view name, std::string_view key)
{
    const size_t colon = key.find(':');
    return name.find(key) != std::string_view::npos
        || (colon != std::string_view::npos && name.ends_with(key.substr(colon)));
}

/// Keeps the evidence for recognizing a key that no reading has shown.
void rememberTracedValue(TracedKey& key, const LockEffect& effect, std::string_view value)
{
    using enum LockEffect::Kind;
    const bool writes = effect.kind == Attempt || effect.kind == Grant || effect.kind == Overwrite;
    const bool isHolders = writes && !key.trace.holds().empty() && key.trace.holds().back().sinceUs == effect.timeUs;
    const bool isFirst = !key.wasReadHeld && (key.token.isEmpty() || (writes && key.leaseMs < 0));
    if (value.empty() || (!isHolders && !isFirst))
        return;
    key.token = traceBytes(value).toByteArray();
    key.leaseMs = effect.expiresUs == traceNever ? -1 : effect.leaseUs() / traceMillisecond;
    const std::optional<qint64> timeMs = key.leaseMs > 0 ? unixTimeMs(key.token) : std::nullopt;
    key.storesDeadline = timeMs && std::abs(*timeMs - effect.expiresUs / traceMillisecond) < key.leaseMs / 2;
    if (!effect.companionField.empty())
        key.companion
            = { traceBytes(effect.companionField).toByteArray(), traceBytes(effect.companionValue).toByteArray() };
    key.wasExamined = key.wasExamined && key.guess.own == Verdict::Lock;
}

/// Readers that count themselves with INCR are refused by a writer's value, which is no number.
bool isFailedIncrement(const TracedKey& key, const LockEffect& effect)
{
    if (effect.verb != MonitorVerb::Increase || key.type != KeyType::String || key.token.isEmpty()
        || key.trace.needsReading() || key.trace.holds().empty()
        || key.trace.holds().front().expiresUs <= effect.timeUs)
        return false;
    bool isNumber = false;
    std::ignore = key.token.toLongLong(&isNumber);
    return !isNumber;
}

/// Whether the script has sent a command for another type than the key has. MONITOR shows the command that
/// failed, but not the error.
bool hasWrongType(const TracedKey& key, const LockEffect& effect)
{
    using enum LockEffect::Kind;
    const bool asks = effect.kind == Check || (effect.kind == Grant && effect.type != KeyType::String);
    if (effect.verb != MonitorVerb::Script || !asks || effect.servesOtherWork || key.trace.needsReading()
        || key.trace.holds().size() != 1 || key.trace.holds().front().expiresUs <= effect.timeUs + traceSecond)
        return false;
    // Only a reading or a plain write tells the stored type for certain.
    const TracedHold& hold = key.trace.holds().front();
    if (!hold.isPlainWrite && (!key.wasReadHeld || hold.sinceUs > key.readUs))
        return false;
    const bool storesString = hold.isPlainWrite || key.type == KeyType::String;
    if (effect.type == KeyType::String)
        return !storesString && effect.checkedOwner;
    if (!storesString)
        return effect.collection != KeyType::Other && key.type != KeyType::Other && effect.collection != key.type;
    // A script that has deleted the string may create a collection.
    return effect.kind == Check || effect.expiresUs == traceNever;
}

/// Whether a script has looked for its token in a collection. That fails if the key is a string.
bool asksCollectionForToken(const LockEffect& effect)
{
    return effect.verb == MonitorVerb::Script && effect.kind == LockEffect::Kind::Check && effect.asksToAcquire
        && effect.type != KeyType::String && !effect.servesOtherWork && looksLikeLockToken(effect.token);
}

/// Whether a client that waits with one token is kept out by a counter or a document.
bool isRetryAgainstData(const TracedKey& key, const LockEffect& effect)
{
    constexpr qint64 leastAttempts = 3;
    if (effect.kind != LockEffect::Kind::Attempt || effect.expiresUs == traceNever || key.type != KeyType::String
        || !key.collision.isEvident())
        return false;

    const TokenTrail* trail = key.trace.waits().trail(traceTokenId(traceBytes(effect.token)));
    return trail && trail->count >= leastAttempts;
}

bool isOneLockInHash(const TracedKey& key)
{
    return key.isRecognised && key.type == KeyType::Hash && !habitsOf(key.family).hasSeparateFields;
}

KeyState memberStateIn(const TracedKey& key, const TraceReading& reading)
{
    const std::string_view value = traceView(reading.sample.value);
    if (!reading.exists || (key.isCounter && isUnlockedValue(value)))
        return {};
    TokenFacts token { traceTokenId(key.member) };
    if (!key.isCounter && looksLikeLockToken(value))
        token = TokenFacts::of(value, KeyType::String);
    return { { { token, std::min(reading.sample.ttlMs, maximumTtlMs) } } };
}

} // namespace

NodeTrace::NodeTrace(QString name, const TraceScope& scope, const FamilyRegistry& registry)
    : m_name(std::move(name))
    , m_registry(registry)
    , m_reader(*this, m_peers)
    , m_parser(
          [this](const MonitorLine& line) { onLine(line); }, [this](const MonitorLine* line) { onMalformed(line); })
    , m_keys(scope, registry)
    , m_loops(scope.namedKey())
    , m_polled(scope, [this](const TracePeer& peer) { return senderOf(peer); })
    , m_commands(std::make_unique<CommandRecorder>(scope, m_keys, m_loops))
    , m_hasLongKeys(scope.key && size_t(scope.key->size()) > MonitorParser::longestArgument)
{
    m_parser.setWordFilter([this](const MonitorLine& line) { return m_commands->needsAllWords(line); });
}

NodeTrace::~NodeTrace() = default;

void NodeTrace::feed(QByteArrayView bytes)
{
    m_bytes += bytes.size();
    m_parser.feed(bytes);
}

bool NodeTrace::finish()
{
    const bool isWhole = m_parser.finish();
    m_reader.endScript();
    m_commands->endScript();
    return isWhole;
}

void NodeTrace::setTime(qint64 nowUs)
{
    if (m_firstUs == 0)
        m_keys.forget(m_firstUs = nowUs);
    m_nowUs = nowUs;
}

void NodeTrace::noteGap()
{
    m_reader.endScript();
    m_isAtGap = true;
}

void NodeTrace::onLine(const MonitorLine& line)
{
    m_earlierLines += m_lines > 0 && line.timeUs < m_nowUs ? 1 : 0;
    m_laterLines += m_lines > 0 && line.timeUs > m_nowUs ? 1 : 0;
    // The clock was set back, or two captures were concatenated.
    if (line.timeUs < m_nowUs - traceSecond)
        noteGap();
    setTime(line.timeUs);
    if (std::exchange(m_isAtGap, false) && m_lines > 0) {
        ++m_gaps;
        onFlush({});
    }
    ++m_lines;
    if (line.arguments.size() == 2 && line.arguments[0] == announcementChannel)
        onAnnouncement(line.arguments[1]);
    m_reader.read(line);
    m_commands->end(line);
    m_keys.limitMemory(m_nowUs);
}

void NodeTrace::onCommand(const MonitorLine& line, const PeerRef& peer)
{
    if (line.client.empty())
        m_commands->addStep(line);
    else
        m_commands->begin(line, peer);
    m_loops.take(line, peer);
    // Only a reading shows that a key exists.
    if (isLive())
        m_polled.take(line, peer);

    m_database = line.database;
    if (line.verb == MonitorVerb::Ttl)
        m_isTtlInSeconds = isMonitorWord(line.name, "ttl");

    m_silentScripts.take(line, line.verb == MonitorVerb::Script && isOfLockscope(*peer));
}

void NodeTrace::onAnnouncement(std::string_view message)
{
    const std::optional<Announcement> announced = parseAnnouncement(traceBytes(message));
    if (!announced || !announced->endsHolds())
        return;
    // An announcement follows its action, so a key that is not followed has no finding to explain.
    for (const AnnouncedLock& lock : announced->locks) {
        const quint64 id = traceKeyId(announced->database, traceView(lock.key));
        if (TracedKey* key = m_keys.find(id))
            ++key->forceReleases;
        for (const quint64 member : m_keys.membersOf(id))
            ++m_keys.find(member)->forceReleases;
    }
}

void NodeTrace::onMalformed(const MonitorLine* line)
{
    ++m_malformedLines;
    if (line)
        return m_reader.readDamaged(*line);
    // The line may have been any command.
    m_reader.endScript();
    onFlush({});
}

void NodeTrace::onFlush(std::optional<qint32> flushed)
{
    m_keys.forget(m_nowUs, flushed);
    m_loops.clear();
    m_polled.clear();
}

void NodeTrace::onPing(std::string_view message)
{
    if (m_onPing)
        m_onPing(message, m_nowUs);
}

bool NodeTrace::isAuxiliary(const TracedKey& key) const
{
    // A member that was only looked up or removed does not reveal the type.
    return !key.isPinned
        && (m_registry.isAuxiliary(key.key, key.type)
            || (key.type == KeyType::Hash && m_registry.isAuxiliary(key.key, KeyType::SortedSet)));
}

TracedLock::State NodeTrace::stateOf(quint64 keyId)
{
    TracedKey* key = m_keys.find(keyId);
    if (!key)
        return TracedLock::State::Unknown;
    key->trace.advance(m_nowUs);
    return key->trace.needsReading() ? TracedLock::State::Unknown : key->trace.state();
}

bool NodeTrace::onEffect(const LockEffect& effect)
{
    using enum LockEffect::Kind;
    if (effect.key.size() > MonitorParser::longestArgument) {
        m_hasLongKeys = m_hasLongKeys || m_keys.isCandidate(effect);
        return false;
    }
    if (effect.isOnMember)
        return onMemberEffect(effect);
    // A script that names a followed member concerns that member, even if it goes on to delete the whole key.
    const TracedKey* named = m_keys.findMember(effect.keyId, effect.member);
    const bool concernsAll = effect.kind == Delete || effect.kind == Expire || effect.kind == Inspect
        || effect.kind >= Doubt || (!named && (effect.kind == Release || effect.kind == Renew));
    bool isWaiting = false;
    for (const quint64 id : m_keys.membersOf(effect.keyId)) {
        if (concernsAll || (named && named->id == id))
            isWaiting = applyToMember(*m_keys.find(id), effect) || isWaiting;
    }
    return named ? isWaiting : onKeyEffect(effect) || isWaiting;
}

TracedKey* NodeTrace::admit(const LockEffect& effect)
{
    if (effect.kind != LockEffect::Kind::Grant || !isAcquiringScript(effect))
        return m_keys.admit(effect);

    LockEffect acquisition = effect;
    acquisition.isAcquiringScript = true;
    return m_keys.admit(acquisition);
}

bool NodeTrace::isAcquiringScript(const LockEffect& effect) const
{
    const auto script = effect.scriptId != 0 ? m_acquiringScripts.find(effect.scriptId) : m_acquiringScripts.end();
    return script != m_acquiringScripts.end() && script->second;
}

bool NodeTrace::onKeyEffect(const LockEffect& effect)
{
    const bool mayRelease = effect.kind == LockEffect::Kind::Check && effect.isSoleKey && !effect.asksToAcquire
        && !effect.hasTtlArgument && effect.peer()->lastRequestedKey != effect.keyId;
    if (TracedKey* requested = mayRelease ? m_keys.find(effect.peer()->lastRequestedKey) : nullptr)
        requested->trace.noteReleaseOfOtherKey(effect);
    TracedKey* key = m_keys.find(effect.keyId);
    if (key && key->isOnlyDeleted && !key->wasWritten)
        m_keys.noteUnmatchedDelete(effect);
    if (!key && (key = admit(effect)) == nullptr)
        return false;
    if (isFailedIncrement(*key, effect)) {
        LockEffect refusal = effect;
        refusal.kind = LockEffect::Kind::Check;
        refusal.asksToAcquire = true;
        return apply(*key, refusal, {});
    }
    // A counter that keeps the lock's clients out does not change hands when the application increments it.
    if (effect.verb == MonitorVerb::Increase && key->collision.isEvident() && !key->trace.needsReading())
        return false;
    if (hasWrongType(*key, effect)) {
        LockEffect failure = effect;
        failure.hasWrongType = true;
        return apply(*key, failure, {});
    }
    key->wasAskedAsCollection = key->trace.needsReading() && asksCollectionForToken(effect);
    if (effect.kind == LockEffect::Kind::Grant && std::exchange(key->type, effect.type) != effect.type)
        key->wasExamined = false;
    return apply(*key, effect, effect.token);
}

/// The other member, or else the whole key, that is known to exist; null if there is none.
TracedKey* NodeTrace::heldPartOf(const LockEffect& effect)
{
    const auto isHeld = [this](quint64 id) { return stateOf(id) == TracedLock::State::Held; };
    const std::span<const quint64> members = m_keys.membersOf(effect.keyId);
    const auto isOccupied = [&](quint64 id) {
        return isHeld(id) || (!isLive() && m_keys.find(id)->trace.state() == TracedLock::State::Held);
    };
    if (const auto held = std::ranges::find_if(members, isOccupied); held != members.end())
        return m_keys.find(*held);
    return isHeld(effect.keyId) ? m_keys.find(effect.keyId) : nullptr;
}

bool NodeTrace::onMemberEffect(const LockEffect& effect)
{
    using enum LockEffect::Kind;
    if (TracedKey* held = effect.testsWholeKey && effect.kind == Attempt ? heldPartOf(effect) : nullptr)
        return held->member.isEmpty() ? apply(*held, effect, {}) : applyToMember(*held, effect);
    TracedKey* member = m_keys.findMember(effect.keyId, effect.member);
    if (!member && (member = m_keys.admitMember(effect)) != nullptr)
        adoptMember(*member, effect);
    if (member)
        return applyToMember(*member, effect);
    // The member is not a lock of its own, but it may be a holder of the key.
    TracedKey* key = m_keys.find(effect.keyId);
    if (!key)
        return false;
    LockEffect whole = effect;
    whole.token = effect.member;
    if (effect.kind == Poll) {
        whole.type = key->type;
        if (looksLikeLockToken(effect.member)) {
            apply(*key, whole, {});
            return false;
        }
        // If the whole hash is one lock, a read of any field asks whether that lock is held.
        whole.isOnMember = false;
        whole.token = {};
        return isOneLockInHash(*key) && m_keys.membersOf(key->id).empty() && apply(*key, whole, {});
    }
    const quint64 id = traceTokenId(traceBytes(effect.member));
    const bool isHolder
        = std::ranges::any_of(key->trace.holds(), [id](const TracedHold& hold) { return hold.token.id == id; });
    // Another host may remove an expired member to clean up after its holder.
    const bool releases = effect.kind == Delete && (isHolder || key->trace.mistakes().hasLostHold(id, effect.peer()));
    whole.kind = releases ? ReleaseIf : (isHolder && effect.kind == Invalidate ? Invalidate : Doubt);
    apply(*key, whole, {});
    return false;
}

/// Passes on what is known about the member's key.
void NodeTrace::adoptMember(TracedKey& member, const LockEffect& effect)
{
    TracedKey* key = m_keys.find(effect.keyId);
    // Only the rest of the hash can show whether a counter is a lock.
    if (!key && member.isCounter && isLive())
        requestReading(m_keys.add(effect.database, member.key, KeyType::Hash));
    if (!key || key->trace.needsReading())
        return;
    for (const TracedHold& hold : key->trace.holds()) {
        if (hold.token.id != traceTokenId(member.member))
            continue;
        const qint64 ttlMs = hold.expiresUs == traceNever ? -1 : (hold.expiresUs - m_nowUs) / traceMillisecond;
        member.trace.apply({ { { { hold.token.id }, ttlMs } }, (m_nowUs - hold.sinceUs) / traceSecond }, m_nowUs);
    }
}

/// A member that is a lock of its own behaves like a string key.
bool NodeTrace::applyToMember(TracedKey& member, const LockEffect& effect)
{
    using enum LockEffect::Kind;
    LockEffect own = effect;
    own.type = KeyType::String;
    own.isOnMember = false;
    own.hasNoToken = member.isCounter || !looksLikeLockToken(effect.token);
    if (own.hasNoToken)
        own.token = traceView(member.member);
    const bool resets = effect.kind == Overwrite && member.isCounter;
    member.isNamedLock = member.isNamedLock || resets;
    if (effect.kind == ReleaseIf || (resets && isUnlockedValue(effect.token)))
        own.kind = Delete;
    if (effect.kind == Check && !effect.asksToAcquire && own.hasNoToken)
        own.kind = Poll;
    return apply(member, own, effect.token);
}

void NodeTrace::updateName(TracePeer& peer) const
{
    if (std::exchange(peer.namedUs, m_clientsListedUs) == m_clientsListedUs || peer.isAnonymous)
        return;

    const ListedClient* listed = peer.name.isEmpty() ? listedClient(peer.address) : nullptr;
    if (listed || !peer.name.isEmpty())
        peer.knownName = listed ? listed->name : peer.name;
    peer.knownNameId = peer.knownName.isEmpty() ? 0 : traceHash(traceView(peer.knownName));
}

void NodeTrace::noteTtlRead(TracedKey& key, const LockEffect& effect) const
{
    const std::vector<TracedHold>& holds = key.trace.holds();
    if (holds.empty() || key.trace.waits().failedAttempts() == 0 || isOfLockscope(*effect.peer()))
        return;

    const TracedHold& last = *std::ranges::max_element(holds, {}, &TracedHold::expiresUs);
    if (last.expiresUs != traceNever)
        key.trace.waits().noteTtlRead(effect, last.token.id, last.expiresUs, m_isTtlInSeconds);
}

/// A script that only reads a held lock looks like a query. Its calls on a free lock show whether it was refused.
KeyChange NodeTrace::applyToTrace(TracedKey& key, const LockEffect& effect)
{
    using enum LockEffect::Kind;
    if (effect.peer())
        updateName(*effect.peer());

    LockEffect known = effect;
    known.isAcquiringScript = isAcquiringScript(effect);
    known.isOnKnownLock = known.isAcquiringScript || (effect.isRead() && key.isLock());

    const bool wasUnknown = key.trace.state() == TracedLock::State::Unknown;
    const bool wasFree = key.trace.state() == TracedLock::State::Free;
    key.trace.waits().sleepers().noteCommand(known, wasFree ? key.trace.changedUs() : traceNever);
    const KeyChange change = key.trace.apply(known);
    if (effect.readsTtl || effect.verb == MonitorVerb::Ttl)
        noteTtlRead(key, effect);
    if (effect.scriptId == 0 || m_acquiringScripts.size() >= mostLearnedScripts)
        return change;

    if (change.isRelease() || (change.has(TracedEvent::Kind::Renewed) && !wasUnknown))
        m_acquiringScripts[effect.scriptId] = false;
    else if (effect.kind == Grant && effect.wasChecked && change.has(TracedEvent::Kind::Acquired) && key.isLock())
        m_acquiringScripts.try_emplace(effect.scriptId, true);
    return change;
}

/// `value`: what the client wrote or compared, which can differ from the effect's token.
bool NodeTrace::apply(TracedKey& key, const LockEffect& effect, std::string_view value)
{
    using enum LockEffect::Kind;
    const qint64 bytesBefore = key.approximateBytes();
    const CommandJudge judge(key, effect);
    const KeyChange change = applyToTrace(key, effect);
    m_commands->note(effect.keyId, judge.verdict(change));
    key.touchedUs = effect.kind == Inspect ? key.touchedUs : effect.timeUs;
    key.wasWritten = key.wasWritten || effect.kind <= Release || key.trace.waits().failedAttempts() > 0
        || effect.hasWrongType
        || (key.isNamedLock
            && (key.trace.mistakes().refusedRenewals() > 0
                || key.trace.mistakes().has(TraceFinding::Kind::NonAtomicAcquire)));
    rememberTracedValue(key, effect, value);
    key.collision.noteEffect(effect, !change.isWaiting);
    key.refusesWithData = key.refusesWithData || isRetryAgainstData(key, effect);
    if (effect.isRead() && !isOfLockscope(*effect.peer()))
        key.unexplainedReads.take(effect, key.trace);
    const bool wasRefused = change.has(TracedEvent::Kind::Refused) || (effect.kind == Attempt && change.isWaiting);
    if (wasRefused && m_recentlyRefused[m_refusals % m_recentlyRefused.size()] != key.id)
        m_recentlyRefused[++m_refusals % m_recentlyRefused.size()] = key.id;
    if (wasRefused)
        effect.peer()->lastRefusedKey = key.id;
    if (effect.kind == Attempt || effect.kind == Grant)
        effect.peer()->lastRequestedKey = key.id;
    if (key.trace.hasDroppedHolds() && key.isLock())
        setReached(TraceLimit::Holders);
    m_keys.noteGrowth(key.approximateBytes() - bytesBefore);
    if (isLive() && effect.kind != Inspect && key.trace.needsReading()
        && (key.isLock() || key.isNamedLock || key.isCounter || looksLikeLockToken(value)
            || key.trace.waits().refusalsOnHold() > 1))
        requestReading(key);
    return change.isWaiting;
}

bool NodeTrace::onPark(const PeerRef& peer, std::string_view name, std::optional<qint32> listDatabase, qint64 untilUs)
{
    const bool isSubscription = !listDatabase;
    if (isSubscription && name.ends_with('*') && !name.starts_with("__key") && !isLockscopeClientName(peer->name)
        && m_patternSubscribers.size() < mostTracedChannels)
        m_patternSubscribers.insert(peer->host);
    if (isSubscription && isLive() && isRedissonFairChannel(traceBytes(name)))
        addFairWaiter(m_database, traceBytes(name).toByteArray());

    const auto parksOn = [&](quint64 keyId) {
        TracedKey* key = m_keys.find(keyId);
        const auto isSubscribed = [&] {
            const QByteArray channel = isSubscription && m_registry.declared(key->family)
                ? m_registry.family(key->family).waiters(key->key).name
                : QByteArray();
            return !channel.isEmpty() && globsMatch({ traceBytes(name).toByteArray() }, channel);
        };
        if (!key || listDatabase.value_or(key->database) != key->database
            || !(isSignalOf(name, traceView(key->key)) || isSubscribed())
            || !key->trace.park(peer, isSubscription, untilUs))
            return false;
        if (isSubscription)
            noteChannel(name, *key);
        return true;
    };
    if (!isSubscription && parksOn(peer->lastRefusedKey))
        return true;
    for (size_t age = 0; age < m_recentlyRefused.size() && age < m_refusals; ++age) {
        if (parksOn(m_recentlyRefused[(m_refusals - age) % m_recentlyRefused.size()]))
            return true;
    }
    return false;
}

void NodeTrace::noteChannel(std::string_view channel, const TracedKey& key)
{
    const auto [first, last] = m_keysOfChannel.equal_range(traceHash(channel));
    if (std::any_of(first, last, [&key](const auto& entry) { return entry.second == key.id; }))
        return;
    if (m_keysOfChannel.size() >= mostTracedChannels) {
        std::erase_if(m_keysOfChannel, [this](const auto& entry) {
            const TracedKey* known = m_keys.find(entry.second);
            return !known || std::ranges::none_of(known->trace.waits().attempts(), [](const auto& wait) {
                return wait.second.parkedOn != nullptr;
            });
        });
        if (m_keysOfChannel.size() > mostTracedChannels * 3 / 4) {
            m_keysOfChannel.clear();
            m_hasLostChannels = true;
        }
    }
    m_keysOfChannel.emplace(traceHash(channel), key.id);
}

void NodeTrace::onUnsubscribe(const PeerRef& peer, std::string_view channel)
{
    if (isRedissonFairChannel(traceBytes(channel)))
        m_fairWaiters.remove(traceBytes(channel).toByteArray());

    for (auto [entry, last] = m_keysOfChannel.equal_range(traceHash(channel)); entry != last; ++entry) {
        if (TracedKey* key = m_keys.find(entry->second))
            key->trace.unpark(peer, m_nowUs);
    }
}

void NodeTrace::requestReading(TracedKey& key)
{
    if (key.isQueuedForReading || key.isUnreadable)
        return;
    if (m_toRead.size() >= mostQueuedReadings)
        return setReached(TraceLimit::Readings);
    key.isQueuedForReading = true;
    m_toRead.push_back(key.id);
}

void NodeTrace::addSeed(const TraceSeed& seed)
{
    TracedKey& key = m_keys.add(seed.database, seed.key, seed.type);
    if (seed.family != FamilyId::None) {
        key.family = seed.family;
        key.type = seed.type;
        // An earlier reading has taken the number for a token.
        if (seed.family == m_registry.byName("redisson-semaphore") && !std::exchange(key.countsFreePermits, true))
            key.trace.forget(m_nowUs);
        key.isRecognised = true;
        m_seeds[key.id] = seed;
    }
    requestReading(key);
}

void NodeTrace::addFairWaiter(qint32 database, const QByteArray& channel)
{
    const QByteArray lock = lockOfRedissonChannel(channel);
    const quint64 id = traceKeyId(database, traceView(lock));
    if (!m_fairWaiters.add(channel, id, m_nowUs))
        m_hasLostChannels = true;
    else if (const TracedKey* key = m_keys.find(id); !key || !key->isLock())
        addSeed({ lock, database, KeyType::Hash, m_registry.byName("redisson") });
}

std::vector<TraceReadRequest> NodeTrace::takeReadRequests(size_t most)
{
    std::vector<TraceReadRequest> requests;
    for (size_t left = m_toRead.size(); left > 0 && requests.size() < most; --left) {
        TracedKey* key = m_keys.find(m_toRead.front());
        m_toRead.pop_front();
        if (!key)
            continue;
        if (key->readUs > 0 && m_nowUs - key->readUs < traceSecond / 2) {
            m_toRead.push_back(key->id);
            continue;
        }
        key->isQueuedForReading = false;
        if (key->trace.needsReading() && !isAuxiliary(*key))
            requests.push_back({ key->key, key->database, key->type, key->member, key->leaseMs >= 0 });
    }
    for (const RetryLoop* loop : m_loops.takeDueReadings(m_nowUs, most - requests.size())) {
        const TracedKey* key = m_keys.find(traceKeyId(loop->database, traceView(loop->key)));
        // The attempts to acquire such a key already show its waiters.
        if (!key || !key->showsRefusals())
            requests.push_back({ loop->key, loop->database, key ? key->type : loop->type });
    }
    return requests;
}

std::vector<TraceReadRequest> NodeTrace::takePolledRequests()
{
    std::vector<TraceReadRequest> requests;
    for (const PolledKeys::Reading& due : m_polled.takeDueReadings(m_nowUs))
        requests.push_back({ .key = due.key, .database = due.database, .type = due.contentType, .isPolled = true });
    return requests;
}

void NodeTrace::applyPolledReading(const TraceReading& reading, qint64 readUs)
{
    const quint64 id = traceKeyId(reading.database, traceView(reading.sample.key));
    if (reading.isRefused)
        return m_polled.refuseReading(id);
    m_polled.applyReading(
        id, reading.exists ? &reading.sample : nullptr, reading.hasContent, reading.idleSeconds, readUs);
}

KeyState NodeTrace::stateIn(TracedKey& key, const TraceReading& reading, qint64 readUs) const
{
    if (!key.member.isEmpty())
        return memberStateIn(key, reading);
    KeyState state;
    key.isMissing = !reading.exists;
    if (!reading.exists)
        return state;
    key.wasReadHeld = key.wasReadHeld || reading.hasContent;
    KeySample sample = reading.sample;
    sample.serverMs = readUs / traceMillisecond;
    const auto add = [&](const QByteArray& token, qint64 ttlMs) {
        const TokenFacts facts = TokenFacts::of(traceView(token), sample.type, readUs);
        state.holders.push_back({ facts, std::min(ttlMs < 0 ? sample.ttlMs : ttlMs, maximumTtlMs) });
        key.token = token;
    };
    const FamilyMatch match = reading.hasContent ? m_registry.recognise(sample) : FamilyMatch();
    if (match.own == Verdict::Lock && !key.countsFreePermits) {
        key.isRecognised = true;
        key.family = match.id;
    }
    if (reading.hasContent && sample.type == KeyType::String) {
        if (key.countsFreePermits && sample.value.toLongLong() > 0)
            return state;
        add(sample.value, -1);
    } else if (match.id != FamilyId::None) {
        const LockReading lock = m_registry.read(match.id, sample);
        if (!lock.held)
            return state;
        for (const LockHolder& holder : lock.holders)
            add(holder.token, holder.ttlMs);
    } else if (reading.isPartial) {
        // The sample may lack the elements that the scan found.
        for (const TracedHold& hold : key.trace.holds())
            state.holders.push_back({ hold.token, std::min(sample.ttlMs, maximumTtlMs) });
        if (const auto seed = m_seeds.find(key.id); seed != m_seeds.end() && state.holders.empty())
            state.holders.push_back({ { seed->second.tokenId }, std::min(sample.ttlMs, maximumTtlMs) });
    } else if (key.isRecognised && reading.hasContent) {
        return state; // the key remains without its lock, as a session does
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
    if (reading.isPolled)
        return applyPolledReading(reading, readUs);
    const quint64 id
        = traceMemberId(traceKeyId(reading.database, traceView(reading.sample.key)), traceView(reading.member));
    if (!reading.isRefused)
        m_loops.applyReading(id, reading.exists ? &reading.sample : nullptr, readUs);
    TracedKey* found = m_keys.find(id);
    if (!found)
        return;
    TracedKey& key = *found;
    key.isUnreadable = reading.isRefused;
    if (reading.isRefused || readUs < m_keys.forgottenUs())
        return requestReading(key);
    if (key.member.isEmpty())
        key.collision.noteReading(reading.exists ? &reading.sample : nullptr);
    if (reading.exists && std::exchange(key.type, reading.sample.type) != reading.sample.type) {
        key.idleSeconds = reading.idleSeconds;
        return requestReading(key);
    }
    KeyState state = stateIn(key, reading, readUs);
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
        requestReading(key);
    // A job that runs once a minute may not try again during the trace.
    else if (std::exchange(key.wasAskedAsCollection, false) && reading.exists
        && (key.type == KeyType::String || (key.type == KeyType::List && key.collision.isEvident())))
        key.trace.noteWrongType();
}

void NodeTrace::setClients(std::vector<ListedClient> clients, qint64 listedUs)
{
    std::ranges::sort(clients, {}, &ListedClient::address);
    m_patternSubscribers.clear();
    for (const ListedClient& client : clients) {
        if (client.hasPatterns && !isLockscopeClientName(client.name))
            m_patternSubscribers.insert(traceHostId(traceView(client.address)));
    }
    m_listsOwnNames = std::ranges::any_of(clients, isLockscopeClientName, &ListedClient::name);
    m_clients = std::move(clients);
    m_clientsListedUs = listedUs > 0 ? listedUs : m_nowUs;
    m_commands->setClients(*m_clients, m_clientsListedUs);

    for (const auto& [id, peer] : m_peers.all()) {
        const std::optional<bool> isOpen = isConnected(*peer);
        if (isOpen.value_or(false))
            peer->listedUs = m_clientsListedUs;
        if (isOpen.value_or(true))
            peer->closedUs = 0;
        else if (peer->closedUs == 0 || peer->closedUs < peer->lastSeenUs)
            peer->closedUs = m_clientsListedUs;
    }
}

const ListedClient* NodeTrace::listedClient(const QByteArray& address) const
{
    if (!m_clients)
        return nullptr;
    const auto found = std::ranges::lower_bound(*m_clients, address, {}, &ListedClient::address);
    return found != m_clients->end() && found->address == address ? &*found : nullptr;
}

bool NodeTrace::isOfLockscope(const TracePeer& peer) const
{
    if (peer.isAnonymous)
        return false;
    const ListedClient* listed = peer.name.isEmpty() ? listedClient(peer.address) : nullptr;
    return isLockscopeClientName(listed ? listed->name : peer.name);
}

PolledKeys::Sender NodeTrace::senderOf(const TracePeer& peer) const
{
    if (isOfLockscope(peer))
        return PolledKeys::Sender::Lockscope;
    const bool isIdentified = !peer.isAnonymous && (m_listsOwnNames || !peer.name.isEmpty());
    return isIdentified ? PolledKeys::Sender::Application : PolledKeys::Sender::Unknown;
}

std::optional<bool> NodeTrace::isConnected(const TracePeer& peer) const
{
    if (!m_clients || peer.isAnonymous)
        return {};
    if (listedClient(peer.address))
        return true;
    return peer.lastSeenUs > m_clientsListedUs ? std::nullopt : std::optional(false);
}

void NodeTrace::setQueued(qint32 database, const QByteArray& key, qint64 count)
{
    if (TracedKey* found = m_keys.find(traceKeyId(database, traceView(key)))) {
        found->queued = count;
        found->queueCountedUs = m_nowUs;
    }
}

void NodeTrace::forgetKeys(const std::function<bool(const QByteArray&)>& matches)
{
    for (const auto& [id, key] : m_keys.all()) {
        if (matches(key.key))
            m_keys.find(id)->trace.forget(m_nowUs);
    }
}

const std::unordered_map<quint64, TracedKey>& NodeTrace::settledKeys()
{
    m_keys.settle(m_nowUs);
    return m_keys.all();
}

NodeActivity NodeTrace::activity(bool isFinal, qint64 clockOffsetMs)
{
    NodeActivity activity = m_commands->snapshot(m_nowUs, isFinal);
    activity.clockOffsetMs = clockOffsetMs;
    for (const auto& [id, peer] : m_peers.all()) {
        if (!peer->name.isEmpty())
            activity.names.insert(peer->address, peer->name);
    }
    return activity;
}

Coverage NodeTrace::coverage() const
{
    using Kind = BlindSpot::Kind;
    Coverage coverage = Coverage::complete();
    if (m_malformedLines > 0) {
        coverage.add({ Kind::UnparsedInput,
            QCoreApplication::translate("lockscope::Trace", "%n lines were skipped because they are not MONITOR output",
                nullptr, pluralCount(m_malformedLines)) });
    }
    if (const std::optional<BlindSpot> scripts = m_silentScripts.blindSpot(m_reader.areScriptsOpaque()))
        coverage.add(*scripts);
    if (m_gaps > 0) {
        coverage.add({ Kind::Gap,
            QCoreApplication::translate(
                "lockscope::Trace", "the MONITOR output is not continuous, so commands may be missing or repeated") });
    }
    if (m_hasLongKeys) {
        coverage.add({ Kind::LongKeys,
            QCoreApplication::translate("lockscope::Trace", "locks with keys longer than %1 bytes were not traced")
                .arg(MonitorParser::longestArgument) });
    }
    for (size_t limit = 0; limit < traceLimitCount; ++limit) {
        if (m_keys.hasReached(TraceLimit(limit)))
            coverage.add(traceLimitSpot(TraceLimit(limit)));
    }
    if (m_reader.hasSkippedKeys())
        coverage.add(traceLimitSpot(TraceLimit::Arguments));
    if (m_hasLostChannels)
        coverage.add(traceLimitSpot(TraceLimit::Subscribers));
    const auto unreadable = std::ranges::count_if(m_keys.all(), [](const auto& entry) {
        return entry.second.isUnreadable && (entry.second.isPinned || entry.second.isLock());
    });
    if (unreadable > 0)
        coverage.add(unreadableKeysSpot(quint64(unreadable)));
    return coverage;
}

} // namespace lockscope
