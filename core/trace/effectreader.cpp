// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/effectreader.h"

#include "families/tokenshape.h"
#include "families/valuekind.h"
#include "locks/lockrecord.h"
#include "locks/tracereport.h"

#include <algorithm>
#include <charconv>

namespace lockscope {

namespace {

constexpr size_t mostScriptKeys = 256;
constexpr size_t mostTokenCandidates = 8;

qint64 effectInteger(std::string_view text)
{
    qint64 number = 0;
    std::from_chars(text.data(), text.data() + text.size(), number);
    return number;
}

/// A token of digits is longer than any TTL or timestamp.
bool isEffectNumber(std::string_view text)
{
    return !text.empty() && text.size() <= 18
        && std::ranges::all_of(text, [](char c) { return (c >= '0' && c <= '9') || c == '.' || c == '-'; });
}

/// The expiry time that `amount` stands for in a command of this verb.
qint64 effectExpiry(MonitorVerb verb, std::string_view amount, qint64 nowUs)
{
    using enum MonitorVerb;
    const qint64 unit = verb == Expire || verb == ExpireAt || verb == SetEx ? traceSecond : traceMillisecond;
    const qint64 limit = 4 * maximumTtlMs * traceMillisecond / unit;
    const qint64 span = std::clamp<qint64>(effectInteger(amount), 0, limit) * unit;
    return verb == ExpireAt || verb == PExpireAt ? span : nowUs + span;
}

/// SET and its relatives, in one form.
struct StringWrite {
    std::string_view value;
    std::optional<std::string_view> expected; ///< IFEQ
    qint64 expiresUs = traceNever;
    bool isIfAbsent = false;
    bool isIfPresent = false;
};

StringWrite stringWriteOf(const MonitorLine& line)
{
    using enum MonitorVerb;
    const auto& arguments = line.arguments;
    StringWrite write;
    write.value = arguments[1];
    write.isIfAbsent = line.verb == SetNx || line.verb == MSetNx;
    if ((line.verb == SetEx || line.verb == PSetEx) && arguments.size() > 2) {
        write.value = arguments[2];
        write.expiresUs = effectExpiry(line.verb, arguments[1], line.timeUs);
    }
    static constexpr std::array<std::pair<std::string_view, MonitorVerb>, 4> units { { { "px", PExpire },
        { "ex", Expire }, { "pxat", PExpireAt }, { "exat", ExpireAt } } };
    for (size_t i = 2; line.verb == Set && i < arguments.size(); ++i) {
        const std::string_view option = arguments[i];
        write.isIfAbsent = write.isIfAbsent || isMonitorWord(option, "nx");
        write.isIfPresent = write.isIfPresent || isMonitorWord(option, "xx");
        if (i + 1 == arguments.size())
            break;
        if (isMonitorWord(option, "ifeq"))
            write.expected = arguments[++i];
        for (const auto& [word, unit] : units) {
            if (isMonitorWord(option, word))
                write.expiresUs = effectExpiry(unit, arguments[++i], line.timeUs);
        }
    }
    return write;
}

bool isStringWrite(const MonitorLine& line)
{
    return line.verb >= MonitorVerb::Set && line.verb <= MonitorVerb::GetSet && line.arguments.size() >= 2;
}

bool isExpiryWrite(const MonitorLine& line)
{
    return line.verb >= MonitorVerb::Expire && line.verb <= MonitorVerb::PExpireAt && line.arguments.size() >= 2;
}

void readClientCommand(const MonitorLine& line, TracePeer& peer)
{
    constexpr size_t longestName = 128;
    const auto& arguments = line.arguments;
    if (peer.isAnonymous || arguments.size() < 2)
        return;
    const QByteArrayView value = traceBytes(arguments.back().substr(0, longestName));
    if (isMonitorWord(arguments[0], "setname"))
        peer.name = value.toByteArray();
    else if (isMonitorWord(arguments[0], "setinfo") && isMonitorWord(arguments[1], "lib-name"))
        peer.library = value.toByteArray();
}

void noteWork(TracePeer& peer, qint64 timeUs)
{
    peer.lastWorkUs = timeUs;
    ++peer.workCount;
}

} // namespace

bool looksLikeLockToken(std::string_view value)
{
    if (value.size() < 4 || value.size() > size_t(maximumShapeBytes))
        return false;
    const TokenShape shape = tokenShape(traceBytes(value));
    if (shape != TokenShape::None && shape != TokenShape::Json)
        return true;
    const ValueSense sense = valueSenseOf(traceBytes(value));
    return sense.kind == ValueKind::Random || sense.kind == ValueKind::Holder || sense.namesHolder;
}

EffectReader::EffectReader(EffectSink& sink, PeerTable& peers)
    : m_sink(sink)
    , m_peers(peers)
    , m_candidates(mostTokenCandidates)
{
}

void EffectReader::read(const MonitorLine& line)
{
    if (line.client.empty())
        return readScriptStep(line);
    endScript();
    const PeerRef& peer = m_peers.peer(line.client);
    peer->lastSeenUs = line.timeUs;
    if (line.verb == MonitorVerb::Script)
        beginScript(line, peer);
    else if (!readCommand(line, peer))
        noteWork(*peer, line.timeUs);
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
        [[fallthrough]];
    case Unwatch:
        peer->watchedKey = 0;
        return true;
    case Flush:
        m_sink.onFlush();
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
        return !line.arguments.empty() && readKeyCommand(line, peer);
    }
}

bool EffectReader::readWait(const MonitorLine& line, const PeerRef& peer)
{
    if (line.verb == MonitorVerb::BlockingPop) {
        if (line.arguments.size() < 2)
            return false;
        const bool isEndless = line.arguments.back().find_first_not_of("0.") == std::string_view::npos;
        // The margin covers a fractional timeout and the client's next attempt.
        const qint64 untilUs = effectExpiry(MonitorVerb::Expire, line.arguments.back(), line.timeUs) + 2 * traceSecond;
        return m_sink.onPark(peer, line.arguments.front(), false, isEndless ? traceNever : untilUs);
    }
    for (const std::string_view channel : line.arguments) {
        if (line.verb == MonitorVerb::Subscribe)
            m_sink.onPark(peer, channel, true, traceNever);
        else
            m_sink.onUnsubscribe(peer, channel);
    }
    return true;
}

bool EffectReader::send(LockEffect& effect, LockEffect::Kind kind, std::string_view key)
{
    effect.kind = kind;
    effect.key = key;
    effect.keyId = traceKeyId(effect.database, key);
    // A transaction appears in the stream only if no watched key changed, so the client's earlier check still holds.
    const TracePeer& peer = *effect.peer();
    if (peer.isInTransaction && (peer.watchedKey == effect.keyId || (peer.isAnonymous && peer.watchedKey != 0))) {
        if (kind == LockEffect::Kind::Delete)
            effect.kind = LockEffect::Kind::Release;
        else if (kind == LockEffect::Kind::Expire)
            effect.kind = LockEffect::Kind::Renew;
        else if (kind == LockEffect::Kind::Overwrite)
            effect.kind = LockEffect::Kind::Grant;
    }
    return key.size() <= MonitorParser::longestArgument && m_sink.onEffect(effect);
}

bool EffectReader::readSet(const MonitorLine& line, LockEffect& effect)
{
    using Kind = LockEffect::Kind;
    const StringWrite write = stringWriteOf(line);
    effect.token = write.expected.value_or(write.value);
    effect.expiresUs = write.expiresUs;
    if (write.expected && *write.expected != write.value)
        return send(effect, Kind::Invalidate, line.arguments[0]);
    if (write.expected)
        return send(effect, Kind::RenewIf, line.arguments[0]);
    if (!write.isIfAbsent)
        return send(effect, write.isIfPresent ? Kind::Invalidate : Kind::Overwrite, line.arguments[0]);
    const bool isWaiting = send(effect, Kind::Attempt, line.arguments[0]);
    effect.peer()->keyWithoutTtl = write.expiresUs == traceNever && !effect.isAtomic ? effect.keyId : 0;
    return isWaiting;
}

bool EffectReader::readKeyCommand(const MonitorLine& line, const PeerRef& peer)
{
    using enum MonitorVerb;
    using Kind = LockEffect::Kind;
    const auto& arguments = line.arguments;
    LockEffect effect;
    effect.timeUs = line.timeUs;
    effect.database = line.database;
    effect.client = &peer;
    effect.isAtomic = peer->isInTransaction;
    if (isStringWrite(line))
        return readSet(line, effect);
    if (isExpiryWrite(line) || line.verb == Persist) {
        effect.expiresUs = line.verb == Persist ? traceNever : effectExpiry(line.verb, arguments[1], line.timeUs);
        // NX, XX, GT and LT make the new TTL conditional.
        const Kind kind = effect.expiresUs <= line.timeUs ? Kind::Delete : Kind::Expire;
        const bool isWaiting = send(effect, arguments.size() > 2 ? Kind::Invalidate : kind, arguments[0]);
        peer->keyWithoutTtl = 0;
        return isWaiting;
    }
    if (line.verb == Watch) {
        peer->watchedKey = traceKeyId(line.database, arguments[0]);
        return true;
    }
    if (line.verb == Get) {
        const bool isLock = send(effect, Kind::Read, arguments[0]);
        peer->lastReadKey = effect.keyId;
        return isLock;
    }
    if (line.verb == Exists || line.verb == Ttl || line.verb == MemberRead)
        return send(effect, Kind::Peek, arguments[0]);
    const bool comparesToken = line.verb == DelIfEq || line.verb == MemberRemove
        || (line.verb == DelEx && arguments.size() == 3 && isMonitorWord(arguments[1], "ifeq"));
    if (comparesToken && arguments.size() >= 2) {
        effect.token = arguments[line.verb == DelEx ? 2 : 1];
        effect.type = line.verb == MemberRemove ? KeyType::Other : KeyType::String;
        return send(effect, Kind::ReleaseIf, arguments[0]);
    }
    const bool deletes = line.verb == Del || line.verb == GetDel || (line.verb == DelEx && arguments.size() == 1);
    if (deletes || line.verb == Rename || line.verb == DelEx) {
        for (const std::string_view key :
            arguments.first(deletes ? arguments.size() : std::min<size_t>(arguments.size(), 2)))
            send(effect, deletes ? Kind::Delete : Kind::Invalidate, key);
    }
    return false;
}

// EVALSHA sha numkeys key... argument...
void EffectReader::beginScript(const MonitorLine& line, const PeerRef& peer)
{
    m_caller = peer;
    m_callUs = line.timeUs;
    m_hasSteps = false;
    m_hasNumber = false;
    m_argumentIds.clear();
    m_candidateCount = 0;
    m_useCount = 0;
    if (line.arguments.size() < 2)
        return;
    const auto rest = line.arguments.subspan(2);
    const auto keyCount = size_t(std::clamp<qint64>(effectInteger(line.arguments[1]), 0, qint64(rest.size())));
    // Some scripts receive their token as the last key.
    const size_t first = keyCount == rest.size() && keyCount > 1 ? keyCount - 1 : keyCount;
    for (size_t i = first; i < rest.size(); ++i) {
        m_argumentIds.push_back(traceTokenId(traceBytes(rest[i])));
        if (i < keyCount)
            continue;
        if (isEffectNumber(rest[i]))
            m_hasNumber = true;
        else if (m_candidateCount < mostTokenCandidates && !rest[i].empty())
            m_candidates[m_candidateCount++].assign(rest[i]);
    }
}

EffectReader::KeyUse* EffectReader::useOf(const MonitorLine& line, std::string_view key)
{
    const quint64 id = traceKeyId(line.database, key);
    for (size_t i = m_useCount; i-- > 0;) {
        if (m_uses[i].keyId == id)
            return &m_uses[i];
    }
    if (m_useCount == mostScriptKeys)
        return nullptr;
    if (m_useCount == m_uses.size())
        m_uses.emplace_back();
    KeyUse& use = m_uses[m_useCount++];
    // Keeps the strings' buffers.
    KeyUse fresh;
    fresh.key = std::move(use.key);
    fresh.token = std::move(use.token);
    use = std::move(fresh);
    use.key.assign(key);
    use.token.clear();
    use.keyId = id;
    use.database = line.database;
    return &use;
}

void EffectReader::readScriptStep(const MonitorLine& line)
{
    using enum MonitorVerb;
    m_hasSteps = true;
    if (line.verb == Flush)
        m_sink.onFlush();
    if (!m_caller || line.verb < Set || line.verb > MemberRemove)
        return;
    const bool isMultiKey = line.verb == Del || line.verb == MSetNx;
    const size_t keyEnd = isMultiKey ? line.arguments.size() : std::min<size_t>(line.arguments.size(), 1);
    for (size_t i = 0; i < keyEnd; i += line.verb == MSetNx ? 2 : 1) {
        KeyUse* use = useOf(line, line.arguments[i]);
        if (!use)
            return;
        if (isStringWrite(line)) {
            const StringWrite write = stringWriteOf(line);
            (write.isIfAbsent ? use->attempts : use->writes) = true;
            use->deletes = false;
            use->token.assign(write.value);
            use->expiresUs = write.expiresUs;
        } else if (isExpiryWrite(line)) {
            use->expiresUs = effectExpiry(line.verb, line.arguments[1], line.timeUs);
            use->setsTtl = true;
            use->deletes = use->deletes || (use->expiresUs <= line.timeUs && !use->removesMember);
        } else if (line.verb >= MemberRead) {
            readMemberStep(line, *use);
        }
        use->readsValue = use->readsValue || line.verb == Get || line.verb == DelEx || line.verb == DelIfEq;
        use->testsVacancy = use->testsVacancy || line.verb == Exists;
        use->readsTtl = use->readsTtl || line.verb == Ttl;
        if (line.verb == Del || line.verb == GetDel) {
            use->deletes = true;
            use->writes = false;
        }
    }
}

void EffectReader::readMemberStep(const MonitorLine& line, KeyUse& use)
{
    using enum MonitorVerb;
    const auto members = line.arguments.subspan(1);
    if (use.type == KeyType::String)
        use.type = KeyType::Other;
    if (line.verb == MemberCount) {
        use.testsVacancy = true;
        return;
    }
    if (line.verb == MemberRead) {
        ++use.memberReads;
        if (use.token.empty())
            chooseMember(use, members);
        return;
    }
    const bool decrements = line.verb == HIncrBy && members.size() == 2 && members[1].starts_with('-');
    if (line.verb != MemberRemove)
        use.type = line.verb == ZAdd ? KeyType::SortedSet : (line.verb == SAdd ? KeyType::Set : KeyType::Hash);
    // The first member that came from the caller is the token. Others, such as `mode`, are the library's bookkeeping.
    if (use.writes || (use.removesMember && line.verb == MemberRemove))
        return;
    const bool isCallers = std::ranges::any_of(
        members, [this](std::string_view member) { return !isEffectNumber(member) && isScriptArgument(member); });
    if (!isCallers || decrements)
        return;
    chooseMember(use, members);
    use.removesMember = line.verb == MemberRemove;
    use.writes = line.verb != MemberRemove;
    use.deletes = use.deletes && !use.writes;
}

/// Takes the candidate that the caller supplied; of several, the first that looks like a token.
void EffectReader::chooseMember(KeyUse& use, std::span<const std::string_view> candidates) const
{
    std::string_view chosen;
    for (const std::string_view candidate : candidates) {
        if (isEffectNumber(candidate) || !isScriptArgument(candidate))
            continue;
        if (chosen.empty() || (!looksLikeLockToken(chosen) && looksLikeLockToken(candidate)))
            chosen = candidate;
    }
    if (!chosen.empty())
        use.token.assign(chosen);
}

/// Also true for an argument with a suffix, such as `token:write` or `token_0`.
bool EffectReader::isScriptArgument(std::string_view value) const
{
    constexpr size_t shortestStem = 16;
    const auto candidates = std::span(m_candidates).first(m_candidateCount);
    return std::ranges::any_of(candidates, [value](const std::string& stem) {
        return stem.size() >= shortestStem && value.starts_with(stem);
    }) || std::ranges::find(m_argumentIds, traceTokenId(traceBytes(value))) != m_argumentIds.end();
}

std::string_view EffectReader::likeliestToken() const
{
    const auto candidates = std::span(m_candidates).first(m_candidateCount);
    if (candidates.size() > 1) {
        if (const auto found = std::ranges::find_if(candidates, looksLikeLockToken); found != candidates.end())
            return *found;
    }
    return candidates.empty() ? std::string_view() : candidates.front();
}

void EffectReader::endScript()
{
    if (!m_caller)
        return;
    // A call without steps is an EVALSHA that the server did not know.
    bool isWaiting = !m_hasSteps;
    for (size_t i = 0; i < m_useCount; ++i)
        isWaiting = report(m_uses[i]) || isWaiting;
    if (!isWaiting)
        noteWork(*m_caller, m_callUs);
    m_caller.reset();
}

bool EffectReader::report(const KeyUse& use)
{
    using Kind = LockEffect::Kind;
    LockEffect effect;
    effect.timeUs = m_callUs;
    effect.database = use.database;
    effect.type = use.type;
    effect.client = &m_caller;
    effect.token = use.token.empty() && !use.writes && !use.attempts ? likeliestToken() : use.token;
    effect.argumentIds = m_argumentIds;
    effect.expiresUs = use.expiresUs;
    effect.isAtomic = true;
    effect.checkedOwner = use.readsValue || use.memberReads > 0;
    effect.wasChecked = effect.checkedOwner || use.testsVacancy || use.readsTtl;
    effect.hasTtlArgument = m_hasNumber;
    effect.readsTtl = use.readsTtl;
    effect.asksToAcquire = use.testsVacancy || (!use.writes && (use.readsTtl || use.memberReads > 1));
    if (use.writes)
        return send(effect, Kind::Grant, use.key);
    if (use.deletes)
        return send(effect, effect.checkedOwner || use.removesMember ? Kind::Release : Kind::Delete, use.key);
    if (use.attempts)
        return send(effect, Kind::Attempt, use.key);
    if (use.removesMember)
        return send(effect, effect.checkedOwner ? Kind::Release : Kind::ReleaseIf, use.key);
    if (use.setsTtl && effect.checkedOwner)
        return send(effect, Kind::Renew, use.key);
    if (use.setsTtl && !use.testsVacancy)
        return send(effect, Kind::Expire, use.key);
    return effect.wasChecked && send(effect, effect.token.empty() ? Kind::Peek : Kind::Check, use.key);
}

} // namespace lockscope
