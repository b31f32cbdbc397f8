// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/effects/scriptcall.h"

#include "families/renewalscript.h"
#include "locks/evidence/tracereport.h"
#include "locks/names/namewords.h"
#include "trace/effects/tokenfacts.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr size_t mostScriptKeys = 256;
constexpr size_t shortestTokenStem = 16;

/// A token of digits is longer than any TTL or timestamp.
bool isScriptNumber(std::string_view text)
{
    return !text.empty() && text.size() <= 18
        && std::ranges::all_of(text, [](char c) { return (c >= '0' && c <= '9') || c == '.' || c == '-'; });
}

/// The name of each command for members begins with the letter of its type.
KeyType collectionOfCommand(std::string_view name)
{
    const std::string_view letter = name.substr(0, 1);
    if (isMonitorWord(letter, "h"))
        return KeyType::Hash;
    if (isMonitorWord(letter, "z"))
        return KeyType::SortedSet;
    return isMonitorWord(letter, "s") ? KeyType::Set : KeyType::Other;
}

/// Adds the ids of the token-sized strings in a MessagePack map or array, in which some scripts receive their token.
void addPackedStringIds(std::string_view packed, std::vector<quint64>& ids)
{
    const auto first = uchar(packed.front());
    if ((first < 0x80 || first > 0x9f) && first != 0xdc && first != 0xde)
        return;
    for (size_t i = 1; i + shortestTokenStem < packed.size(); ++i) {
        const auto marker = uchar(packed[i]);
        if (marker != 0xd9 && (marker < 0xb0 || marker > 0xbf))
            continue;
        const size_t size = marker == 0xd9 ? uchar(packed[++i]) : marker & 0x1fU;
        ids.push_back(traceTokenId(traceBytes(packed.substr(i + 1, size))));
        i += size;
    }
}

} // namespace

// EVALSHA sha numkeys key... argument...
void ScriptCall::begin(const MonitorLine& line)
{
    m_callUs = line.timeUs;
    m_hasSteps = m_hasMoreKeys = m_hasIncremented = false;
    m_numberCount = 0;
    m_argumentIds.clear();
    m_candidateCount = 0;
    m_useCount = 0;
    if (line.arguments.size() < 2)
        return;
    m_script.assign(line.arguments[0].size() > MonitorParser::longestArgument ? "" : line.arguments[0]);
    m_scriptId = traceHash(line.arguments[0]) * 31 + line.arguments.size();
    const auto rest = line.arguments.subspan(2);
    const auto keys = size_t(std::clamp<qint64>(monitorInteger(line.arguments[1]), 0, qint64(rest.size())));
    // Some scripts receive their token as the last key.
    if (keys == rest.size() && keys > 1)
        m_argumentIds.push_back(traceTokenId(traceBytes(rest.back())));
    for (const std::string_view argument : rest.subspan(keys))
        addArgument(argument);
}

void ScriptCall::addArgument(std::string_view argument)
{
    m_argumentIds.push_back(traceTokenId(traceBytes(argument)));
    if (isScriptNumber(argument)) {
        ++m_numberCount;
        m_number = monitorInteger(argument);
    } else if (!argument.empty()) {
        addPackedStringIds(argument, m_argumentIds);
        if (m_candidateCount < m_candidates.size())
            m_candidates[m_candidateCount++].assign(argument);
    }
}

ScriptCall::KeyUse* ScriptCall::useOf(qint32 database, std::string_view key)
{
    const quint64 id = traceKeyId(database, key);
    for (size_t i = m_useCount; i-- > 0;) {
        if (m_uses[i].keyId == id)
            return &m_uses[i];
    }
    if (m_useCount == mostScriptKeys) {
        m_hasMoreKeys = true;
        return nullptr;
    }
    if (m_useCount == m_uses.size())
        m_uses.emplace_back();
    // The strings keep their buffers.
    KeyUse& use = m_uses[m_useCount++];
    static_cast<KeyFlags&>(use) = {};
    use.keyId = id;
    use.database = database;
    use.key.assign(key);
    for (std::string* text : { &use.token, &use.expected, &use.member, &use.companionField })
        text->clear();
    return &use;
}

void ScriptCall::addStep(const MonitorLine& line, std::span<const CommandEffect> effects)
{
    m_hasSteps = true;
    m_hasIncremented = m_hasIncremented || line.verb == MonitorVerb::Increase;
    if (line.verb == MonitorVerb::Inspect)
        return;
    for (const CommandEffect& step : effects) {
        KeyUse* use = useOf(line.database, step.key);
        if (!use)
            return;
        use->hasWriteCommand = use->hasWriteCommand || (canChangeKeys(line.verb) && line.verb != MonitorVerb::Prune);
        // A script that has deleted the key may create another type.
        const bool needsCollection = isMemberVerb(line.verb) || line.verb == MonitorVerb::MemberCount;
        if (needsCollection && use->type == KeyType::String && !use->deletes)
            use->collection = collectionOfCommand(line.name);

        // An error does not undo what the script has written.
        const bool hasWritten = use->writes || use->attempts || use->attemptsMember;
        if (hasWritten && step.kind == LockEffect::Kind::Expire && step.expiresUs == traceInvalidTtl) {
            use->hasRejectedTtl = true;
            continue;
        }

        if (isMemberVerb(line.verb))
            return addMemberStep(*use, line.verb, effects);
        addKeyStep(*use, line.verb, step);
        use->isJoint = use->isJoint || (step.kind == LockEffect::Kind::Attempt && effects.size() > 1);
    }
}

void ScriptCall::addKeyStep(KeyUse& use, MonitorVerb verb, const CommandEffect& step)
{
    using enum LockEffect::Kind;
    const bool writesValue = step.kind == Attempt || step.kind == Overwrite || step.kind == Replace;
    if (writesValue || step.kind == RenewIf || step.kind == ReleaseIf) {
        use.token.assign(step.token);
        use.expected.assign(step.expected);
        use.isByDigest = step.isByDigest;
        use.deletes = use.changesKey = false;
        // SET XX after a comparison is an ordinary write.
        if (step.kind == Attempt)
            use.attempts = true;
        else if (step.kind == Overwrite || (step.kind == Replace && step.expected.empty() && use.readsValue))
            use.writes = true;
        else
            use.conditional = step.kind;
    }
    if (writesValue || step.kind == RenewIf || step.kind == Expire) {
        use.expiresUs = step.expiresUs;
        use.ttlRule = step.ttlRule;
    }
    use.setsTtl = use.setsTtl || step.kind == Expire;
    use.readsValue = use.readsValue || step.kind == Read;
    use.readsTtl = use.readsTtl || verb == MonitorVerb::Ttl;
    use.testsVacancy = use.testsVacancy || step.kind == Poll || verb == MonitorVerb::MemberCount;
    use.changesMembers = use.changesMembers || step.kind == Doubt;
    use.changesKey = use.changesKey || step.kind == Invalidate;
    if (verb == MonitorVerb::MemberCount && use.type == KeyType::String)
        use.type = KeyType::Other;
    // After the removal of a member, an elapsed TTL only cleans up.
    if (step.kind == Delete && (verb < MonitorVerb::Expire || !use.removesMember)) {
        use.deletes = true;
        use.writes = use.changesKey = false;
    }
}

void ScriptCall::addMemberStep(KeyUse& use, MonitorVerb verb, std::span<const CommandEffect> steps) const
{
    using enum LockEffect::Kind;
    const CommandEffect& step = steps.front();
    if (use.type == KeyType::String || step.type != KeyType::Other)
        use.type = step.type;
    if (use.member.empty())
        use.member.assign(step.member);
    if (step.ttlRule != LockEffect::TtlRule::Never && (step.kind == Expire || step.expiresUs != traceNever)) {
        use.expiresUs = step.expiresUs;
        use.ttlRule = step.ttlRule;
        use.setsTtl = true;
    }
    const auto isAdded = [&use](const CommandEffect& other) { return traceHash(other.member) == use.addedMember; };
    if (step.kind == Delete && std::ranges::any_of(steps, isAdded))
        use.addedMember = 0;
    if (step.kind == Poll) {
        ++use.memberReads;
        const std::string_view own = callersMember(steps);
        use.readsOwnMember = use.readsOwnMember || !own.empty();
        use.readsArgument = use.readsArgument
            || std::ranges::any_of(steps, [this](const CommandEffect& read) { return isArgument(read.member); });
        if (use.token.empty())
            use.token.assign(own);
    } else if (step.kind == Delete && !use.writes && !use.removesMember) {
        const std::string_view own = callersMember(steps);
        // The script may also remove the field whose value it has just compared with the token.
        use.removesMember = !own.empty() || (use.memberReads > 0 && step.member == use.member);
        use.changesMembers = true;
        if (!own.empty())
            use.token.assign(own);
    } else if (step.kind == Invalidate) {
        use.changesMembers = true;
    } else if (step.kind != Delete && step.kind != Expire) {
        addMemberWrite(use, verb, steps);
    }
}

/// The first member that came from the caller is the token. Others, such as `mode`, are the library's bookkeeping.
void ScriptCall::addMemberWrite(KeyUse& use, MonitorVerb verb, std::span<const CommandEffect> steps) const
{
    const CommandEffect& step = steps.front();
    // Some scripts find the key free, and then draw the token from a counter.
    const bool storesDrawnNumber = m_hasIncremented && use.testsVacancy && use.memberReads == 0 && steps.size() == 1
        && verb != MonitorVerb::HIncrBy && step.type == KeyType::Hash && isScriptNumber(step.token)
        && lockWordIn(traceBytes(use.key)) == LockWord::Lock;
    const std::string_view own = storesDrawnNumber ? step.token : callersMember(steps);
    use.changesMembers = true;
    if (own.empty() && use.companionField.empty() && step.type == KeyType::Hash) {
        use.companionField = step.member;
        use.companionValue = step.token;
    }
    const bool isUnconditional
        = step.kind == LockEffect::Kind::Overwrite || verb == MonitorVerb::SAdd || verb == MonitorVerb::HIncrBy;
    // A holder renews by comparing one field with its token, and writing a time to another.
    const bool renewsField
        = step.type == KeyType::Hash && use.memberReads > 0 && !use.testsVacancy && step.member != use.member;
    if (own.empty() && isUnconditional && !renewsField)
        use.addedMember = traceHash(step.member);
    if (own.empty() || use.writes || use.attemptsMember)
        return;
    const bool isUnchecked = use.memberReads == 0 && !use.testsVacancy && !use.readsTtl;
    use.attemptsMember = isUnchecked && step.kind == LockEffect::Kind::Attempt
        && (verb == MonitorVerb::HSetNx || verb == MonitorVerb::HSetEx);
    if (use.attemptsMember)
        use.member.assign(step.member);
    use.token.assign(use.attemptsMember ? step.token : own);
    use.testsWholeKey = use.attemptsMember && step.testsWholeKey;
    use.writes = !use.attemptsMember;
    use.removesMember = use.deletes = false;
}

/// The member or value that the caller supplied; of several, the first that looks like a token.
std::string_view ScriptCall::callersMember(std::span<const CommandEffect> steps) const
{
    std::string_view chosen;
    for (const CommandEffect& step : steps) {
        for (const std::string_view candidate : { step.member, step.token }) {
            if (candidate.empty() || isScriptNumber(candidate) || !isArgument(candidate))
                continue;
            if (chosen.empty() || (!looksLikeLockToken(chosen) && looksLikeLockToken(candidate)))
                chosen = candidate;
        }
    }
    return chosen;
}

/// Also true for an argument with a suffix, such as `token:write` or `token_0`.
bool ScriptCall::isArgument(std::string_view value) const
{
    const auto candidates = std::span(m_candidates).first(m_candidateCount);
    return std::ranges::any_of(candidates, [value](const std::string& stem) {
        return stem.size() >= shortestTokenStem && value.starts_with(stem);
    }) || std::ranges::find(m_argumentIds, traceTokenId(traceBytes(value))) != m_argumentIds.end();
}

std::string_view ScriptCall::likeliestToken() const
{
    const auto candidates = std::span(m_candidates).first(m_candidateCount);
    if (candidates.size() > 1) {
        if (const auto found = std::ranges::find_if(candidates, looksLikeLockToken); found != candidates.end())
            return *found;
    }
    return candidates.empty() ? std::string_view() : candidates.front();
}

/// Whether the script only consulted the key and changed others. A refused script can change other keys too: it joins a
/// queue after it has looked for its caller among the holders, or it reserves another part of the lock with its token.
bool ScriptCall::isReadForOtherWork(const KeyUse& use) const
{
    if (use.hasWriteCommand || use.changesMembers || use.readsArgument)
        return false;
    return std::ranges::any_of(std::span(m_uses).first(m_useCount), [this](const KeyUse& other) {
        if (!other.hasWriteCommand)
            return false;
        const bool reserves = other.readsValue && other.expiresUs != traceNever && isArgument(other.token);
        return !reserves;
    });
}

/// Whether the script only tested or removed the key, and read the lock that is named after it, such as `KEY:lock`.
bool ScriptCall::isProtectedData(const KeyUse& use) const
{
    const bool isRemovedRecord = use.deletes && use.type != KeyType::String && !use.readsOwnMember;
    if (!use.testsVacancy || use.readsValue || use.readsTtl
        || ((use.memberReads > 0 || use.hasWriteCommand) && !isRemovedRecord))
        return false;
    return std::ranges::any_of(std::span(m_uses).first(m_useCount), [&use](const KeyUse& other) {
        return other.readsValue && other.key.starts_with(use.key)
            && lockWordIn(traceBytes(other.key).sliced(qsizetype(use.key.size()))) == LockWord::Lock;
    });
}

std::optional<LockEffect::Kind> ScriptCall::kindOf(const KeyUse& use, const LockEffect& effect)
{
    using enum LockEffect::Kind;
    if (use.changesKey)
        return Invalidate;
    if (use.writes)
        return Grant;
    if (use.deletes)
        return effect.checkedOwner || use.removesMember ? Release : Delete;
    if (use.attempts || use.attemptsMember)
        return Attempt;
    if (use.conditional)
        return use.conditional;
    if (use.removesMember)
        return effect.checkedOwner ? Release : ReleaseIf;
    if (use.setsTtl && effect.checkedOwner)
        return Renew;
    if (use.setsTtl && !use.testsVacancy)
        return Expire;
    if (use.addedMember != 0)
        return Doubt;
    if (effect.wasChecked && !effect.token.empty())
        return Check;
    if (use.changesMembers)
        return Doubt;
    return effect.wasChecked ? std::optional(use.readsTtl ? Inspect : Poll) : std::nullopt;
}

std::optional<LockEffect> ScriptCall::effect(size_t index) const
{
    const KeyUse& use = m_uses[index];
    if (isProtectedData(use))
        return {};
    const bool hasWritten = use.writes || use.attempts || use.attemptsMember;
    LockEffect effect;
    effect.timeUs = m_callUs;
    effect.database = use.database;
    effect.key = use.key;
    effect.keyId = use.keyId;
    effect.type = use.type;
    effect.collection = use.collection;
    effect.token = use.token.empty() && !hasWritten ? likeliestToken() : use.token;
    effect.isTokenGuessed = use.token.empty() && !hasWritten && m_candidateCount > 1
        && std::ranges::count_if(std::span(m_candidates).first(m_candidateCount), looksLikeLockToken) != 1;
    effect.hasRejectedTtl = use.hasRejectedTtl;
    effect.expected = use.expected;
    effect.member = use.member;
    effect.companionField = use.companionField;
    effect.companionValue = use.companionValue;
    effect.argumentIds = m_argumentIds;
    effect.expiresUs = use.expiresUs;
    effect.ttlRule = use.ttlRule;
    effect.ttlArgument = m_numberCount == 1 ? m_number : 0;
    effect.scriptId = m_scriptId;
    effect.isOnMember = use.attemptsMember;
    effect.isByDigest = use.isByDigest;
    effect.isAtomic = true;
    effect.setsTtlAnyway = use.attempts && use.setsTtl && use.ttlRule == LockEffect::TtlRule::Always;
    effect.isSoleKey = m_useCount == 1;
    effect.deletesKey = use.deletes;
    effect.testsWholeKey = use.testsWholeKey;
    effect.wasChecked = use.readsValue || use.memberReads > 0 || use.testsVacancy || use.readsTtl;
    // Before a write, a field that the caller did not name, such as `mode`, tells only whether the lock is available.
    effect.checkedOwner = use.readsValue || (use.writes ? use.readsOwnMember : use.memberReads > 0);
    effect.hasTtlArgument = m_numberCount > 0;
    effect.readsTtl = use.readsTtl;
    effect.servesOtherWork = isReadForOtherWork(use);
    // A value or a field may still have been compared with the caller's token.
    if (effect.servesOtherWork && !effect.checkedOwner)
        return {};
    // Fields that the caller did not name are settings or data, however many the script reads.
    const bool comparesHolders = use.memberReads > 1 && use.readsArgument;
    effect.asksToAcquire
        = !effect.servesOtherWork && (use.testsVacancy || (!use.writes && (use.readsTtl || comparesHolders)));
    const std::optional<LockEffect::Kind> kind = kindOf(use, effect);
    if (!kind)
        return {};
    effect.kind = *kind;
    effect.isRenewal = *kind == LockEffect::Kind::Check && effect.isSoleKey && effect.hasTtlArgument
        && !effect.asksToAcquire && isRenewalScript(traceBytes(m_script));
    return effect;
}

} // namespace lockscope
