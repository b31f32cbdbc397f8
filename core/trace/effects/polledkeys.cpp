// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/effects/polledkeys.h"

#include "base/text/letters.h"
#include "families/model/tokenshape.h"
#include "locks/lockrecord.h"

#include <algorithm>
#include <limits>
#include <tuple>
#include <utility>

namespace lockscope {

namespace {

/// A key that is polled every two seconds beside 50,000 other keys per second keeps its count two times out of three.
constexpr size_t pollSightingCount = size_t(1) << 18U;
/// Half of them remain after a contest, which is enough to show that a group is too large to be reported.
constexpr size_t mostPolledOfShape = 64;
constexpr size_t mostPolledMembers = 16;
constexpr size_t mostPollingPeers = 3;
constexpr size_t mostPolledReadings = 16;
constexpr qint64 polledSelectionUs = 250 * traceMillisecond;
constexpr qint64 polledRereadUs = 2 * traceSecond;
/// The server logs each refusal.
constexpr int mostRefusedPollReadings = 16;
/// A refused client undoes its increment after one or two round trips. A holder works first.
constexpr qint64 longestPolledUndoUs = 100 * traceMillisecond;

quint64 polledMemberId(std::string_view member) { return traceHash(member) | 1U; }

/// Equal for keys that differ only in the words that have a digit. It stands in for the group, which takes far longer.
quint64 polledShapeOf(std::string_view key)
{
    constexpr quint64 prime = 0x100000001b3U;
    quint64 shape = 1;
    quint64 word = 0;
    bool hasDigit = false;
    for (const char c : key) {
        if (isDigit(c) || isLetter(c) || c == '-') {
            word = (word ^ uchar(c)) * prime;
            hasDigit = hasDigit || isDigit(c);
            continue;
        }
        shape = ((shape ^ (hasDigit ? 1 : word)) * prime ^ uchar(c)) * prime;
        word = 0;
        hasDigit = false;
    }
    return (shape ^ (hasDigit ? 1 : word)) * prime;
}

/// Whether the reply says only whether something exists, how much of it, or whose turn it is.
bool onlyTestsKey(const MonitorLine& line)
{
    const auto is = [&line](std::string_view name) { return isMonitorWord(line.name, name); };
    switch (line.verb) {
    case MonitorVerb::Exists:
    case MonitorVerb::Ttl:
        return true;
    case MonitorVerb::MemberCount:
        return !is("hgetall") && !is("hkeys");
    case MonitorVerb::MemberRead:
        return !is("hget") && !is("hmget");
    case MonitorVerb::Inspect:
        return is("llen") || is("lpos") || is("lindex") || is("type") || is("strlen");
    default:
        return false;
    }
}

/// Empty if the command writes whatever the key contains.
std::optional<PollKind> pollKindOf(const MonitorLine& line, const CommandEffect& effect)
{
    using enum LockEffect::Kind;
    if (effect.kind == Attempt && line.verb != MonitorVerb::HIncrBy && line.verb != MonitorVerb::HSetEx)
        return PollKind::RefusedWrite;
    if (effect.kind == Read || effect.kind == Poll || effect.kind == Inspect)
        return onlyTestsKey(line) ? PollKind::Test : PollKind::Read;
    return {};
}

/// 1 for INCR and INCRBY, -1 for DECR and DECRBY, and otherwise 0. The commands for lists have the same verbs.
int counterStepOf(const MonitorLine& line)
{
    const std::string_view start = line.name.substr(0, 4);
    return isMonitorWord(start, "incr") && line.verb == MonitorVerb::Increase ? 1
        : isMonitorWord(start, "decr")                                        ? -1
                                                                              : 0;
}

bool isPolledCollection(KeyType type) { return type != KeyType::String && type != KeyType::Other; }

void restartPolledEntry(PolledEntry& entry, qint64 nowUs)
{
    entry.score = 0;
    entry.hasChanged = true;
    entry.spell = { .sinceUs = nowUs };
}

/// Only a reading can tell whether the older members have remained.
void notePolledMemberChange(PolledEntry& entry, qint64 nowUs)
{
    if (entry.spell.state == PolledEntry::State::Missing || entry.spell.type == KeyType::String)
        restartPolledEntry(entry, nowUs);
    entry.spell.mayHaveOtherMembers = entry.spell.isReadingDue = true;
}

/// Null if the member's place belongs to one that is requested more often.
PolledEntry::NamedMember* namedPolledMember(PolledEntry::Spell& spell, quint64 id)
{
    if (const auto found = std::ranges::find(spell.named, id, &PolledEntry::NamedMember::id);
        found != spell.named.end())
        return &*found;
    if (spell.named.size() < mostPolledMembers)
        return &spell.named.emplace_back(PolledEntry::NamedMember { .id = id });

    PolledEntry::NamedMember& rival = spell.named[(id >> 1U) % mostPolledMembers];
    return --rival.credit < 0 ? &(rival = { .id = id }) : nullptr;
}

PolledEntry::LastingMember lastingMemberOf(const KeyElement& element, KeyType type, qint64 nowMs)
{
    const QByteArray content = type == KeyType::SortedSet ? QByteArray::number(element.score, 'f', 3) : element.value;
    const QByteArray stored = type == KeyType::SortedSet ? content.chopped(content.contains('.') ? 4 : 0)
        : type == KeyType::Hash                          ? content
                                                         : element.name;
    const qint64 timeMs = unixTimeMs(stored).value_or(0);
    return { polledMemberId(traceView(element.name)), traceHash(traceView(content)), timeMs <= nowMs ? timeMs : 0 };
}

void comparePolledMembers(PolledEntry& entry, const KeySample& sample, qint64 readUs)
{
    PolledEntry::Spell& spell = entry.spell;
    std::vector<PolledEntry::LastingMember> members;
    members.reserve(sample.elements.size());
    for (const KeyElement& element : sample.elements)
        members.push_back(lastingMemberOf(element, sample.type, readUs / traceMillisecond));

    std::erase_if(spell.lasting, [&members](const PolledEntry::LastingMember& earlier) {
        return std::ranges::none_of(members, [&earlier](const PolledEntry::LastingMember& member) {
            return member.id == earlier.id && member.contentId == earlier.contentId;
        });
    });
    spell.hasLasted = !spell.lasting.empty();
    if (spell.hasLasted)
        return;

    if (spell.contentUs != 0) {
        entry.hasChanged = true;
        spell.tallies = {};
        // The stream does not say which members the removal of a range has hit.
        if (sample.type == KeyType::SortedSet)
            spell.named.clear();
    }
    spell.lasting = std::move(members);
    spell.contentUs = readUs;
}

/// A cache's collections can be large, and are only ever read. The start of a string shows whose idle time it has.
KeyType wantedPolledContent(const PolledEntry::Spell& spell)
{
    const auto isTelling = [](const PollTally& tally) { return tally.count > 0 && tally.kind != PollKind::Read; };
    const bool isOnlyRead = std::ranges::none_of(spell.tallies, isTelling)
        && std::ranges::none_of(spell.named, isTelling, &PolledEntry::NamedMember::tally);
    return isPolledCollection(spell.type) && isOnlyRead ? KeyType::Other : spell.type;
}

} // namespace

const PollTally* PolledEntry::steadyRequests(qint64 nowUs, qint64 tracedUs) const
{
    const bool isUnbalanced = spell.balance != 0 && nowUs - spell.unbalancedUs > longestPolledUndoUs;
    if (spell.state == State::Missing || spell.state == State::Unreadable || spell.expiresUs <= nowUs || isUnbalanced)
        return nullptr;

    // A key that changes hands is unchanged for a while too, so it must have stood still for much of the trace.
    const qint64 leastUs = std::max(traceSecond, hasChanged ? tracedUs / 2 : std::min(tracedUs / 4, 10 * traceSecond));
    const PollTally* best = nullptr;
    const auto consider = [&](const PollTally& tally) {
        const bool hasGoneOn = tally.count > 1 && tally.lastUs - std::max(tally.firstUs, spell.presentUs) >= leastUs;
        const bool isRecent = nowUs - tally.lastUs <= std::max(tracedUs / 2, 2 * traceSecond);
        if (hasGoneOn && isRecent
            && (!best || std::pair(tally.kind, -tally.count) < std::pair(best->kind, -best->count)))
            best = &tally;
    };

    const bool hasLastingMember = spell.hasLasted && !spell.lasting.empty();
    for (const PollTally& tally : spell.tallies) {
        // A reader of the content sees the other members change.
        if (!spell.mayHaveOtherMembers || (hasLastingMember && tally.kind != PollKind::Read))
            consider(tally);
    }
    for (const NamedMember& member : spell.named)
        consider(member.tally);
    return best;
}

PolledKeys::PolledKeys(const TraceScope& scope, std::function<Sender(const TracePeer&)> senderOf)
    : m_scope(scope)
    , m_senderOf(std::move(senderOf))
{
}

void PolledKeys::clear()
{
    m_entries.clear();
    m_shapes.clear();
    m_pools = {};
    m_useCount = 0;
}

void PolledKeys::take(const MonitorLine& line, const PeerRef& peer)
{
    if (!line.client.empty()) {
        endScript();
        if (line.arguments.empty())
            return;
        if (m_peer != peer)
            m_peer = peer;
        m_command.assign(line.name);
        m_verb = line.verb;
        m_nowUs = line.timeUs;
    }
    if (!m_peer)
        return;

    for (size_t i = 0; line.verb == MonitorVerb::BlockingPop && i + 1 < line.arguments.size(); ++i) {
        if (PolledEntry* entry = find(traceKeyId(line.database, line.arguments[i])))
            restartPolledEntry(*entry, m_nowUs);
    }
    readCommandEffects(line, m_effects);
    for (const CommandEffect& effect : m_effects) {
        if (effect.key.size() <= MonitorParser::longestArgument && effect.expiresUs != traceInvalidTtl)
            takeEffect(line, effect);
    }
}

void PolledKeys::takeEffect(const MonitorLine& line, const CommandEffect& effect)
{
    const std::optional<PollKind> kind = pollKindOf(line, effect);
    const bool isOnMember = isMemberVerb(line.verb);
    const Request request { .kind = kind.value_or(PollKind::NoEffect),
        .database = line.database,
        .keyId = traceKeyId(line.database, effect.key),
        .memberId = isOnMember ? polledMemberId(effect.member) : 0,
        .addsMember = isOnMember && kind == PollKind::RefusedWrite,
        .isInScript = line.client.empty() };

    // A command for several members is one request, or else a write.
    const bool isOfSeveral = isOnMember && m_effects.size() > 1;
    const bool asks = kind && !(isOfSeveral && request.addsMember);
    if (asks && isOfSeveral && &effect != m_effects.data())
        return;

    if (!asks)
        noteWrite(line, effect, request);
    if (request.isInScript)
        takeStep(line, effect, request, asks);
    else if (asks)
        noteRequest(request, effect.key);
}

PolledKeys::ScriptUse* PolledKeys::useOf(const Request& request, std::string_view key)
{
    for (ScriptUse& use : std::span(m_uses).first(m_useCount)) {
        if (use.request.keyId == request.keyId)
            return &use;
    }
    if (m_useCount == m_uses.size())
        return nullptr;

    ScriptUse& use = m_uses[m_useCount++];
    use = { .request = request, .key = std::move(use.key) };
    use.key.assign(key);
    return &use;
}

void PolledKeys::takeStep(const MonitorLine& line, const CommandEffect& effect, const Request& request, bool asks)
{
    ScriptUse* use = useOf(request, effect.key);
    if (!use) {
        m_hasScriptWritten = m_hasScriptWritten || !asks;
        return;
    }

    const bool adds = effect.kind == LockEffect::Kind::Overwrite && isMemberVerb(line.verb);
    if (asks) {
        if (!std::exchange(use->isAsked, true) || request.kind < use->request.kind)
            use->request = request;
        use->testsVacancy = use->testsVacancy || request.kind == PollKind::RefusedWrite
            || (request.kind == PollKind::Test && request.memberId == 0 && line.verb != MonitorVerb::Ttl);
    } else if (effect.kind == LockEffect::Kind::Expire) {
        use->setsTtl = true;
    } else if (adds || (line.verb == MonitorVerb::MemberRemove && use->additions > 0)) {
        use->additions += adds ? 1 : -1;
    } else if (line.verb == MonitorVerb::MemberRemove && use->request.addsMember) {
        use->request
            = { .kind = PollKind::Test, .database = request.database, .keyId = request.keyId, .isInScript = true };
    } else if (line.verb != MonitorVerb::Prune) {
        use->isWritten = true;
    }
}

/// A script asks each key that it has read and left as it was. Refused scripts often prune a key, or set its TTL.
void PolledKeys::endScript()
{
    const std::span<ScriptUse> uses = std::span(m_uses).first(std::exchange(m_useCount, 0));
    bool hasEffect = std::exchange(m_hasScriptWritten, false);
    for (ScriptUse& use : uses) {
        const bool renews = use.setsTtl && !use.testsVacancy;
        use.isWritten = use.isWritten || use.additions > 0 || renews;
        hasEffect = hasEffect || use.isWritten || (use.request.addsMember && !isAdded(use.request));
    }

    for (ScriptUse& use : uses) {
        if (!use.isAsked || use.isWritten)
            continue;
        if (!hasEffect && use.request.kind != PollKind::RefusedWrite)
            use.request.kind = PollKind::NoEffect;
        noteRequest(use.request, use.key);
    }
}

bool PolledKeys::isAdded(const Request& request) const
{
    const auto entry = m_entries.find(request.keyId);
    return entry != m_entries.end()
        && std::ranges::any_of(entry->second.spell.named, [&request](const PolledEntry::NamedMember& member) {
               return member.id == request.memberId && member.wasAdded;
           });
}

/// Where Lockscope's own connections cannot be told from others, only commands that it never repeats count.
bool PolledKeys::isFromApplication(const Request& request) const
{
    const Sender sender = m_senderOf(*m_peer);
    const bool mayBeOwn = request.kind >= PollKind::Test && !request.isInScript && m_verb != MonitorVerb::Get
        && m_verb != MonitorVerb::MGet;
    return sender == Sender::Application || (sender == Sender::Unknown && !mayBeOwn);
}

void PolledKeys::count(PollTally& tally, PollKind kind) const
{
    if (tally.count++ == 0)
        tally.firstUs = m_nowUs;
    tally.lastUs = m_nowUs;
    // Of the requests for one member, the most telling kind stands for all.
    if (tally.count == 1 || kind <= tally.kind) {
        tally.kind = kind;
        tally.command = m_command;
        tally.hasNxOption = m_verb == MonitorVerb::Set || m_verb == MonitorVerb::ZAdd;
    }

    if (std::ranges::contains(tally.peers, m_peer))
        return;
    if (tally.peers.size() < mostPollingPeers)
        tally.peers.push_back(m_peer);
    else
        tally.hasMorePeers = true;
}

void PolledKeys::noteRequest(const Request& request, std::string_view key)
{
    PolledEntry* entry = find(request.keyId);
    if (entry && !isFromApplication(request)) {
        if (request.addsMember)
            notePolledMemberChange(*entry, m_nowUs);
        return;
    }
    if (!entry && (entry = admit(request, key)) == nullptr)
        return;

    PolledEntry::Spell& spell = entry->spell;
    const bool createsKey = request.kind == PollKind::RefusedWrite && spell.state == PolledEntry::State::Missing;
    if (createsKey)
        restartPolledEntry(*entry, m_nowUs);
    ++entry->score;

    PolledEntry::NamedMember* member = request.memberId != 0 ? namedPolledMember(spell, request.memberId) : nullptr;
    if (request.addsMember && (!member || !std::exchange(member->wasAdded, true)))
        return notePolledMemberChange(*entry, m_nowUs);
    if (member) {
        constexpr qint64 creditOfRepetition = 64;
        member->credit = member->tally.count > 0 || request.addsMember ? creditOfRepetition : 0;
        count(member->tally, request.kind);
    }
    if (!request.addsMember)
        count(spell.tallies[size_t(request.kind)], request.kind);
}

/// A counting semaphore refuses a client by the reply to its increment, which that client then undoes.
void PolledKeys::noteCount(PolledEntry& entry, int change)
{
    PolledEntry::Spell& spell = entry.spell;
    const bool wasKept = spell.balance != 0 && m_nowUs - spell.unbalancedUs > longestPolledUndoUs;
    if (wasKept || spell.state == PolledEntry::State::Missing)
        restartPolledEntry(entry, m_nowUs);

    if (spell.balance == 0)
        spell.unbalancedUs = m_nowUs;
    spell.balance += change;
    if (spell.balance == 0) {
        ++entry.score;
        count(spell.tallies[size_t(PollKind::NoEffect)], PollKind::NoEffect);
    }
}

void PolledKeys::noteWrite(const MonitorLine& line, const CommandEffect& effect, const Request& request)
{
    using enum LockEffect::Kind;
    const int step = counterStepOf(line);
    const bool swaps = line.verb == MonitorVerb::GetSet;
    const bool isOnMember = request.memberId != 0;
    PolledEntry* entry = find(request.keyId);
    if (!entry && (step < 0 || swaps))
        entry = admit(request, effect.key);
    if (!entry) {
        // The entries are for keys that stand still.
        if (!isOnMember && !swaps && (effect.kind == Overwrite || effect.kind == Delete))
            sightingOf(request.keyId).count = 0;
        return;
    }

    PolledEntry::Spell& spell = entry->spell;
    const bool pops = line.verb == MonitorVerb::Decrease && !isMonitorWord(line.name, "lrem");
    if (step != 0) {
        noteCount(*entry, step);
    } else if (isOnMember) {
        const auto isWritten = [&request](const auto& member) { return member.id == request.memberId; };
        entry->hasChanged = std::erase_if(spell.named, isWritten) > 0 || entry->hasChanged;
        std::erase_if(spell.lasting, isWritten);
        notePolledMemberChange(*entry, m_nowUs);
    } else if (effect.kind == Expire || effect.kind == RenewIf) {
        if (effect.ttlRule == LockEffect::TtlRule::Always)
            spell.expiresUs = effect.expiresUs;
        else
            spell.isReadingDue = true;
    } else if (swaps && spell.swappedId == polledMemberId(effect.token)) {
        ++entry->score;
        spell.expiresUs = traceNever;
        count(spell.tallies[size_t(PollKind::RefusedWrite)], PollKind::RefusedWrite);
    } else if (effect.kind == Doubt || (effect.kind == Invalidate && !pops)) {
        // Such a command does not say which members it has removed, or that the key is no string.
        if (effect.kind == Invalidate)
            spell.named.clear();
        notePolledMemberChange(*entry, m_nowUs);
    } else {
        restartPolledEntry(*entry, m_nowUs);
        spell.swappedId = swaps ? polledMemberId(effect.token) : 0;
    }
}

PolledEntry* PolledKeys::find(quint64 keyId)
{
    const auto found = m_entries.find(keyId);
    if (found == m_entries.end())
        return nullptr;
    if (found->second.spell.expiresUs <= m_nowUs)
        restartPolledEntry(found->second, m_nowUs);
    return &found->second;
}

PolledKeys::Sighting& PolledKeys::sightingOf(quint64 keyId)
{
    if (m_sightings.empty())
        m_sightings.resize(pollSightingCount);

    Sighting& sighting = m_sightings[keyId % pollSightingCount];
    if (const auto print = quint16(keyId >> 48U); sighting.print != print)
        sighting = { .print = print };
    return sighting;
}

PolledEntry* PolledKeys::admit(const Request& request, std::string_view key)
{
    Sighting& sighting = sightingOf(request.keyId);
    if (sighting.count < std::numeric_limits<quint16>::max())
        ++sighting.count;
    // Most commands stop here.
    const qint64 score = sighting.count;
    if (score < 2)
        return nullptr;

    const bool isSought = score == 2 && m_scope.query && m_scope.query->fit(traceBytes(key)) != NameFit::None;
    const size_t pool = isSought ? poolCount - 1 : size_t(request.kind);
    if (score < m_pools[pool].leastScore)
        return nullptr;
    const quint64 shape = (polledShapeOf(key) * 31 + quint64(request.database)) * poolCount + pool;
    const auto similar = m_shapes.find(shape);
    if ((similar != m_shapes.end() && score < similar->second.leastScore) || !isFromApplication(request))
        return nullptr;

    if (similar != m_shapes.end() && similar->second.ids.size() >= mostPolledOfShape)
        dropWeakerHalf(similar->second);
    if (m_pools[pool].ids.size() >= mostEntriesInPool)
        dropWeakerHalf(m_pools[pool]);
    m_shapes[shape].ids.push_back(request.keyId);
    m_pools[pool].ids.push_back(request.keyId);
    return &(m_entries[request.keyId] = { .key = traceBytes(key).toByteArray(),
                 .database = request.database,
                 .pool = pool,
                 .shape = shape,
                 .score = score - 1,
                 .spell = { .sinceUs = m_nowUs } });
}

/// A dropped key keeps its count, so one that is requested again and again outscores those whose requests have ended.
void PolledKeys::dropWeakerHalf(Contest& contest)
{
    std::vector<std::pair<qint64, quint64>> ranked;
    for (const quint64 id : contest.ids) {
        const PolledEntry& entry = m_entries.at(id);
        ranked.emplace_back(entry.spell.state == PolledEntry::State::Missing ? 0 : entry.score, id);
    }
    std::ranges::sort(ranked);
    ranked.resize(ranked.size() / 2);
    contest.leastScore = ranked.back().first + 1;

    const size_t pool = m_entries.at(ranked.front().second).pool;
    for (const auto& [score, id] : ranked) {
        const auto similar = m_shapes.find(m_entries.at(id).shape);
        std::erase(similar->second.ids, id);
        if (similar->second.ids.empty())
            m_shapes.erase(similar);
        sightingOf(id).count = quint16(std::min<qint64>(score, std::numeric_limits<quint16>::max()));
        m_entries.erase(id);
    }
    std::erase_if(m_pools[pool].ids, [this](quint64 id) { return !m_entries.contains(id); });
}

std::vector<PolledKeys::Reading> PolledKeys::takeDueReadings(qint64 nowUs)
{
    if (nowUs - m_selectedUs < polledSelectionUs || m_refusedReadings >= mostRefusedPollReadings)
        return {};
    m_selectedUs = nowUs;

    // A lock that changes hands quickly is never read.
    std::vector<PolledEntry*> due;
    for (auto& [id, entry] : m_entries) {
        const PolledEntry::Spell& spell = entry.spell;
        const bool isFirstContent = spell.state == PolledEntry::State::Present && spell.presentUs >= entry.requestedUs;
        if (spell.isReadingDue && spell.state != PolledEntry::State::Unreadable && entry.score > 0
            && nowUs - spell.sinceUs >= polledSelectionUs
            && (isFirstContent || nowUs - entry.requestedUs >= polledRereadUs))
            due.push_back(&entry);
    }

    // The forms of names take turns, so that a large group cannot use up the readings.
    std::ranges::sort(due, {}, [](const PolledEntry* entry) { return std::pair(entry->requestedUs, -entry->score); });
    std::unordered_map<quint64, size_t> turns;
    std::vector<std::tuple<size_t, bool, size_t, size_t>> order;
    order.reserve(due.size());
    for (size_t i = 0; i < due.size(); ++i)
        order.emplace_back(turns[due[i]->shape]++, due[i]->pool != poolCount - 1, due[i]->pool, i);
    std::ranges::sort(order);
    order.resize(std::min(order.size(), mostPolledReadings));

    std::vector<Reading> readings;
    for (const auto& place : order) {
        PolledEntry& entry = *due[std::get<3>(place)];
        entry.requestedUs = nowUs;
        entry.spell.isReadingDue = false;
        readings.push_back({ entry.key, entry.database, wantedPolledContent(entry.spell) });
    }
    return readings;
}

void PolledKeys::refuseReading(quint64 keyId)
{
    ++m_refusedReadings;
    if (PolledEntry* entry = find(keyId))
        entry->spell.state = PolledEntry::State::Unreadable;
}

void PolledKeys::applyReading(
    quint64 keyId, const KeySample* sample, bool hasContent, qint64 idleSeconds, qint64 readUs)
{
    PolledEntry* entry = find(keyId);
    if (!entry || readUs < entry->spell.sinceUs)
        return;

    PolledEntry::Spell& spell = entry->spell;
    const bool wasPresent = spell.state == PolledEntry::State::Present;
    if (wasPresent && (!sample || sample->type != spell.type))
        return restartPolledEntry(*entry, readUs);
    if (!sample) {
        spell.state = PolledEntry::State::Missing;
        return;
    }
    // The trace does not follow the commands that change a stream.
    if (sample->type == KeyType::Other) {
        spell.state = PolledEntry::State::Unreadable;
        return;
    }
    // The key may have been changed before its type was known.
    if (spell.mayHaveOtherMembers && !isPolledCollection(sample->type))
        return restartPolledEntry(*entry, readUs);

    spell.expiresUs
        = sample->ttlMs < 0 ? traceNever : readUs + std::min(sample->ttlMs, maximumTtlMs) * traceMillisecond;
    if (!wasPresent) {
        spell.state = PolledEntry::State::Present;
        spell.type = sample->type;
        spell.presentUs = readUs;
        spell.idleSeconds = idleSeconds;
        spell.hasOwnIdleTime = spell.type != KeyType::String;
        spell.isReadingDue = spell.isReadingDue || wantedPolledContent(spell) != KeyType::Other;
    } else if (hasContent && spell.type == KeyType::String) {
        spell.hasOwnIdleTime = sample->value.size() > longestSharedValue;
    } else if (hasContent) {
        comparePolledMembers(*entry, *sample, readUs);
        spell.isReadingDue = spell.isReadingDue || (spell.mayHaveOtherMembers && !spell.hasLasted);
    }
}

} // namespace lockscope
