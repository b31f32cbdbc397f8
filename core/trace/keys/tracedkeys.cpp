// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/keys/tracedkeys.h"

#include "base/text/globpattern.h"
#include "base/text/shortkey.h"
#include "families/lockrole.h"
#include "families/model/tokenshape.h"
#include "locks/names/namewords.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr qint64 traceMemoryBudget = qint64(34) * 1024 * 1024;
/// Held locks that refuse clients are what a trace looks for, so they may use this much beyond the budget.
constexpr qint64 contendedMemoryBudget = qint64(64) * 1024 * 1024;
constexpr int contendedImportance = 50;
/// A command for the whole key is applied to each of these.
constexpr size_t mostTracedMembers = 64;
/// A name can match thousands of keys. The others keep a brief story.
constexpr int mostLongStories = 100;

bool isLockFieldName(QByteArrayView field)
{
    return lockWordIn(field) == LockWord::Lock && !nameSenseOf(field).ofMeasure;
}

bool isRefusingClients(const TracedKey& key)
{
    return key.trace.state() != TracedLock::State::Free && key.trace.waits().refusalsOnHold() > 0;
}

int tracedKeyImportance(const TracedKey& key)
{
    if (key.isPinned || !key.isLock())
        return key.isPinned ? 2 * contendedImportance : 0;
    // A client that was refused once has usually moved on.
    if (isRefusingClients(key) && key.trace.waits().refusalsOnHold() > 1)
        return contendedImportance;
    const int interest = (key.trace.mistakes().isEmpty() ? 0 : 2) + (key.trace.waits().failedAttempts() > 0 ? 1 : 0);
    return 1 + 2 * interest + (key.trace.state() == TracedLock::State::Free ? 0 : 1);
}

} // namespace

bool isNamedTraceKey(const std::optional<QByteArray>& named, QByteArrayView key)
{
    return named && (QByteArrayView(*named) == key || isShortKeyOf(*named, key));
}

bool isInTraceScope(const TraceScope& scope, qint32 database, const QByteArray& key, const QString& family)
{
    const bool isKey = !scope.key || isNamedTraceKey(scope.key, key);
    return isKey && (scope.databases.isEmpty() || scope.databases.contains(database))
        && (scope.matches.isEmpty() || globsMatch(scope.matches, key))
        && (scope.families.isEmpty() || scope.families.contains(family));
}

QString tracedFamilyName(const FamilyRegistry& registry, FamilyId family, KeyType type)
{
    const QString name = registry.name(family);
    return name.isEmpty() && type == KeyType::String ? QStringLiteral("plain") : name;
}

qint64 TracedKey::approximateBytes() const
{
    return qint64(sizeof(TracedKey) + trace.approximateBytes()) + key.size() + member.size() + token.size()
        + companion.name.size() + companion.value.size();
}

TracedKeys::TracedKeys(const TraceScope& scope, const FamilyRegistry& registry)
    : m_scope(scope)
    , m_registry(registry)
    , m_namedKey(scope.namedKey())
{
}

void TracedKeys::catchUp(TracedKey& key) const
{
    if (const quint64 epoch = std::exchange(key.epoch, m_epoch); epoch != m_epoch)
        key.trace.forget(m_epochUs, key.database == m_flushedDatabase && epoch >= m_flushedEpoch);
}

TracedKey* TracedKeys::find(quint64 id)
{
    const auto found = m_keys.find(id);
    if (found == m_keys.end())
        return nullptr;
    catchUp(found->second);
    return &found->second;
}

TracedKey* TracedKeys::findMember(quint64 keyId, std::string_view member)
{
    return member.empty() || membersOf(keyId).empty() ? nullptr : find(traceMemberId(keyId, member));
}

std::span<const quint64> TracedKeys::membersOf(quint64 keyId) const
{
    const auto found = m_members.find(keyId);
    return found == m_members.end() ? std::span<const quint64>() : found->second;
}

bool TracedKeys::isLockName(QByteArrayView key) const
{
    return lockWordIn(key) >= LockWord::Semaphore || isNamedTraceKey(m_namedKey, key) || m_registry.isDeclaredName(key);
}

void TracedKeys::noteIfSought(TracedKey& key, QByteArrayView name)
{
    if (key.isSought || (!key.isPinned && (!m_scope.query || m_scope.query->fit(name) == NameFit::None)))
        return;
    key.isSought = true;
    if (key.isPinned || m_longStories < mostLongStories) {
        ++m_longStories;
        key.trace.story().keepLongLog();
    }
}

TracedKey& TracedKeys::insert(quint64 id, qint32 database, QByteArrayView key, KeyType type)
{
    // An evicted key may have changed holder unnoticed.
    TracedKey added { KeyTrace(std::max(m_epochUs, m_evictedUs)), key.toByteArray(), database, type, id };
    added.isNamedLock = isLockName(key);
    added.isPinned = isNamedTraceKey(m_namedKey, key);
    noteIfSought(added, key);
    added.epoch = m_epoch;
    m_bytes += added.approximateBytes();
    return m_keys.try_emplace(id, std::move(added)).first->second;
}

TracedKey& TracedKeys::add(qint32 database, QByteArrayView key, KeyType type)
{
    return insert(traceKeyId(database, traceView(key)), database, key, type);
}

bool TracedKeys::isCandidate(const LockEffect& effect) const
{
    using enum LockEffect::Kind;
    const QByteArrayView key = traceBytes(effect.key);
    // A client that reads one key repeatedly may be waiting for it, or may check it before it writes without NX.
    if (effect.kind == Read || effect.kind == Poll || effect.kind == Overwrite)
        return effect.peer()->lastPolledKey == effect.keyId && mayBeLockValue(effect.token) && isLockName(key);
    if (effect.kind > Check || (effect.kind == ReleaseIf && effect.type != KeyType::String))
        return false;
    // A key without a TTL that refuses clients does so forever, whatever its value.
    if (isLockName(key) || (effect.verb == MonitorVerb::SetNx && effect.token.size() <= size_t(maximumShapeBytes)))
        return true;
    // A client that fills a cache reads the key first. One that just tries again waits, whatever its token looks like.
    const TracePeer& peer = *effect.peer();
    if (effect.kind == Attempt && effect.expiresUs != traceNever && effect.token.size() <= size_t(maximumShapeBytes)
        && peer.lastPolledKey != effect.keyId && std::ranges::count(peer.cycledKeys, effect.keyId) > 0)
        return true;
    // Rate limiters write times too, so only the release shows that a time stands for a holder.
    if (effect.isAcquiringScript
        || (effect.kind == Release && effect.isSoleKey && unixTimeMs(QByteArray::number(effect.ttlArgument))))
        return true;
    if (effect.kind == Grant && (!effect.wasChecked || effect.expiresUs == traceNever))
        return false;
    const bool isBareWrite = effect.kind == Attempt || (effect.kind == Grant && effect.verb != MonitorVerb::Script);
    return isBareWrite ? mayBeLockValue(effect.token) : looksLikeLockToken(effect.token);
}

/// Whether the effect changes a lock that counts its readers with INCR and DECR. Other counters are too common to ask
/// the registry about each.
bool TracedKeys::isCountingLock(const LockEffect& effect) const
{
    if ((effect.verb != MonitorVerb::Increase && effect.verb != MonitorVerb::Decrease)
        || effect.key.find("lock") == std::string_view::npos)
        return false;
    const KeySample sample { traceBytes(effect.key).toByteArray(), "2", -1 };
    const FamilyMatch match = m_registry.recognise(sample);
    return match.own == Verdict::Lock && m_registry.read(match.id, sample).mode == LockMode::Read;
}

/// Scripts delete the keys of a job whether or not they exist, so only a plain DEL counts.
bool TracedKeys::noteUnmatchedDelete(const LockEffect& effect)
{
    constexpr qsizetype mostGroups = 100;
    const QByteArrayView name = traceBytes(effect.key);
    if (effect.kind != LockEffect::Kind::Delete || effect.verb != MonitorVerb::Del
        || lockWordIn(name) == LockWord::None)
        return false;
    const NameSense sense = nameSenseOf(name);
    const bool isNamedLock = lockWordIn(name) == LockWord::Lock && !sense.ofMeasure && !sense.ofOtherLock
        && !sense.ofSignIn && !sense.ofDescription && !sense.ofListing;
    const QByteArray key = name.toByteArray();
    if ((!isNamedLock && knownRoleOf(name, FamilyId::None).source == RoleSource::Observed)
        || m_registry.isAuxiliary(key, KeyType::String) || !isInTraceScope(m_scope, effect.database, key, {}))
        return false;
    const std::pair group(effect.database, groupPatternOf(name));
    if (m_unmatchedDeletes.size() < mostGroups || m_unmatchedDeletes.contains(group))
        m_unmatchedDeletes.insert(group, { effect.database, key, m_unmatchedDeletes.value(group).count + 1 });
    return true;
}

TracedKey* TracedKeys::admit(const LockEffect& effect)
{
    // The story of a sought key shows its further deletions.
    if (noteUnmatchedDelete(effect) && m_scope.query && m_scope.query->fit(traceBytes(effect.key)) != NameFit::None) {
        TracedKey& added = insert(effect.keyId, effect.database, traceBytes(effect.key), KeyType::String);
        added.isOnlyDeleted = true;
        return &added;
    }
    if (isCountingLock(effect)) {
        TracedKey& added = insert(effect.keyId, effect.database, traceBytes(effect.key), KeyType::String);
        added.token = "1";
        added.wasWritten = true;
        return &added;
    }
    if (!isCandidate(effect))
        return nullptr;
    return &insert(effect.keyId, effect.database, traceBytes(effect.key),
        effect.type == KeyType::Other ? KeyType::Hash : effect.type);
}

/// Considers only the oldest member, so that a hash with endless new fields costs constant time.
bool TracedKeys::makeRoomForMember(std::vector<quint64>& members, qint64 nowUs)
{
    if (members.size() < mostTracedMembers)
        return true;
    std::rotate(members.begin(), members.begin() + 1, members.end());
    const TracedKey& oldest = m_keys.at(members.back());
    const bool isIdle = oldest.trace.state() == TracedLock::State::Free && oldest.trace.mistakes().isEmpty();
    if (!isIdle && (oldest.isLock() || oldest.trace.waits().failedAttempts() > 0)) {
        if (oldest.isLock())
            setReached(TraceLimit::Members);
        return false;
    }
    m_bytes -= oldest.approximateBytes();
    evict(members.back(), nowUs);
    members.pop_back();
    return true;
}

TracedKey* TracedKeys::admitMember(const LockEffect& effect)
{
    const QByteArrayView member = traceBytes(effect.member);
    if (effect.kind != LockEffect::Kind::Attempt || member.isEmpty() || member.size() > maximumTokenBytes)
        return nullptr;
    const bool isField = effect.type == KeyType::Hash;
    const bool isLockField = isField && isLockFieldName(member);
    bool isPlausible = isLockField && effect.token == "1";
    if (!isField) // members that look like tokens are the holders of one shared lock
        isPlausible = isLockName(traceBytes(effect.key)) && !looksLikeLockToken(effect.member);
    else if (!effect.isCounter)
        isPlausible = !isUnlockedValue(effect.token) && (isLockField || mayBeLockValue(effect.token));
    if (!isPlausible || !makeRoomForMember(m_members[effect.keyId], effect.timeUs))
        return nullptr;
    const quint64 id = traceMemberId(effect.keyId, effect.member);
    m_members[effect.keyId].push_back(id);
    TracedKey& added = insert(id, effect.database, traceBytes(effect.key), effect.type);
    added.member = member.toByteArray();
    added.trace.omitHoldEvents();
    noteIfSought(added, member);
    added.isCounter = effect.isCounter;
    // Adding to a set and incrementing a field are too common for a name alone to make them locks.
    added.isNamedLock = isField && (effect.isCounter ? added.isPinned : added.isNamedLock || isLockField);
    return &added;
}

void TracedKeys::evict(quint64 id, qint64 nowUs)
{
    const auto found = m_keys.find(id);
    if (TracedKey& key = found->second; key.isLock() || key.guess.own == Verdict::Lock) {
        ++m_evictedLocks;
        setReached(
            isRefusingClients(key) || !key.trace.mistakes().isEmpty() ? TraceLimit::NotableKeys : TraceLimit::Keys);
        const FamilyId family = key.isRecognised ? key.family : key.guess.id;
        const QString name = m_scope.families.isEmpty() ? QString() : tracedFamilyName(m_registry, family, key.type);
        if (isInTraceScope(m_scope, key.database, key.key, name) && !m_registry.isAuxiliary(key.key, key.type))
            m_evictedGroups.addPast(key.database, key.key, key.trace, key.trace.takeTally(nowUs));
    }
    m_keys.erase(found);
}

void TracedKeys::forget(qint64 nowUs, std::optional<qint32> flushed)
{
    if (std::exchange(m_flushedDatabase, flushed) != flushed)
        m_flushedEpoch = m_epoch;
    ++m_epoch;
    m_epochUs = nowUs;
}

void TracedKeys::settle(qint64 nowUs)
{
    for (auto& [id, key] : m_keys) {
        catchUp(key);
        key.trace.advance(nowUs);
    }
}

/// Keeps the contended locks, then those with findings, then other locks, then the other candidates; within each class
/// the recently used.
void TracedKeys::limitMemory(qint64 nowUs)
{
    if (m_bytes <= traceMemoryBudget + m_reservedBytes)
        return;
    struct Rank {
        int importance;
        qint64 touchedUs;
        quint64 id;
        qint64 bytes;
    };
    std::vector<Rank> ranks;
    ranks.reserve(m_keys.size());
    m_bytes = 0;
    qint64 contendedBytes = 0;
    settle(nowUs);
    for (const auto& [id, key] : m_keys) {
        ranks.push_back({ tracedKeyImportance(key), key.touchedUs, id, key.approximateBytes() });
        m_bytes += ranks.back().bytes;
        contendedBytes += ranks.back().importance >= contendedImportance ? ranks.back().bytes : 0;
    }
    m_reservedBytes = std::min(contendedBytes, contendedMemoryBudget);
    if (m_bytes <= traceMemoryBudget * 3 / 4 + m_reservedBytes)
        return;
    std::ranges::sort(ranks, {}, [](const Rank& rank) { return std::pair(rank.importance, rank.touchedUs); });
    for (auto rank = ranks.begin(); m_bytes > traceMemoryBudget / 2 + m_reservedBytes; ++rank) {
        m_bytes -= rank->bytes;
        evict(rank->id, nowUs);
    }
    for (auto& [keyId, members] : m_members)
        std::erase_if(members, [this](quint64 id) { return !m_keys.contains(id); });
    std::erase_if(m_members, [](const auto& entry) { return entry.second.empty(); });
    m_evictedUs = nowUs;
}

} // namespace lockscope
