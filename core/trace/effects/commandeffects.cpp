// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/effects/commandeffects.h"

#include "locks/lockrecord.h"

#include <algorithm>
#include <charconv>

namespace lockscope {

namespace {

using EffectKind = LockEffect::Kind;
using CommandWords = std::span<const std::string_view>;

/// The options that SET, GETEX, DELEX, EXPIRE and their relatives share.
struct WriteOptions {
    enum class Condition : quint8 { None, IfAbsent, IfPresent, IfEqual, IfDigest, IfDifferent };

    Condition condition = Condition::None;
    bool isForFields = false; ///< FNX or FXX, unlike NX and XX
    std::string_view operand;
    std::optional<qint64> expiresUs;
    LockEffect::TtlRule ttlRule = LockEffect::TtlRule::Always;
    CommandWords fields; ///< what follows `FIELDS count`
};

/// The server accepts neither a fraction, a plus sign nor a leading zero.
bool isServerInteger(std::string_view text)
{
    qint64 number = 0;
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    return error == std::errc() && end == text.data() + text.size()
        && (text == "0" || text[text.starts_with('-') ? 1 : 0] != '0');
}

/// For EXPIRE and its relatives, which delete the key if the TTL is not positive.
qint64 expiryOfTtlCommand(MonitorVerb unit, std::string_view amount, qint64 nowUs)
{
    return isServerInteger(amount) ? monitorExpiry(unit, amount, nowUs) : traceInvalidTtl;
}

/// For the commands that write a value with its TTL.
qint64 expiryOfWrite(MonitorVerb unit, std::string_view amount, qint64 nowUs)
{
    return monitorInteger(amount) > 0 ? expiryOfTtlCommand(unit, amount, nowUs) : traceInvalidTtl;
}

WriteOptions writeOptionsOf(CommandWords words, qint64 nowUs)
{
    using enum WriteOptions::Condition;
    static constexpr std::pair<std::string_view, MonitorVerb> units[] = { { "px", MonitorVerb::PExpire },
        { "ex", MonitorVerb::Expire }, { "pxat", MonitorVerb::PExpireAt }, { "exat", MonitorVerb::ExpireAt } };
    static constexpr std::pair<std::string_view, WriteOptions::Condition> conditions[]
        = { { "nx", IfAbsent }, { "xx", IfPresent }, { "fnx", IfAbsent }, { "fxx", IfPresent }, { "ifeq", IfEqual },
              { "ifdeq", IfDigest }, { "ifne", IfDifferent }, { "ifdne", IfDifferent } };
    WriteOptions options;
    for (size_t i = 0; i < words.size(); ++i) {
        const auto isWord = [word = words[i]](const auto& entry) { return isMonitorWord(word, entry.first); };
        const bool hasOperand = i + 1 < words.size();
        if (const auto* unit = std::ranges::find_if(units, isWord); unit != std::end(units) && hasOperand) {
            options.expiresUs = expiryOfWrite(unit->second, words[++i], nowUs);
        } else if (const auto* entry = std::ranges::find_if(conditions, isWord); entry != std::end(conditions)) {
            // The server tests the key before its fields, whatever the order of the options.
            if (entry->first.starts_with('f') && options.condition != None)
                continue;
            options.condition = entry->second;
            options.isForFields = entry->first.starts_with('f');
            options.operand = entry->second >= IfEqual && hasOperand ? words[++i] : std::string_view();
        } else if (isMonitorWord(words[i], "fields") && hasOperand) {
            options.fields = words.subspan(i + 2);
            break;
        } else if (isMonitorWord(words[i], "persist")) {
            options.expiresUs = traceNever;
        } else if (isMonitorWord(words[i], "keepttl")) {
            options.ttlRule = LockEffect::TtlRule::Never;
        } else if (isMonitorWord(words[i], "gt")) {
            options.ttlRule = LockEffect::TtlRule::IfLater;
        } else if (isMonitorWord(words[i], "lt")) {
            options.ttlRule = LockEffect::TtlRule::IfEarlier;
        }
    }
    return options;
}

CommandEffect valueWrite(std::string_view key, std::string_view value, const WriteOptions& options)
{
    using enum WriteOptions::Condition;
    CommandEffect effect { EffectKind::Overwrite, key, value };
    effect.expiresUs = options.expiresUs.value_or(traceNever);
    effect.ttlRule = options.ttlRule;
    effect.isByDigest = options.condition == IfDigest;
    if (options.condition == IfAbsent) {
        effect.kind = EffectKind::Attempt;
    } else if (effect.isByDigest || (options.condition == IfEqual && options.operand == value)) {
        effect.kind = EffectKind::RenewIf;
    } else if (options.condition == IfEqual || options.condition == IfPresent) {
        effect.kind = EffectKind::Replace;
        effect.expected = options.operand;
    } else if (options.condition == IfDifferent) {
        effect.kind = EffectKind::Invalidate;
    }
    return effect;
}

CommandEffect ttlWrite(std::string_view key, qint64 expiresUs, const WriteOptions& options, qint64 nowUs)
{
    using TtlRule = LockEffect::TtlRule;
    CommandEffect effect { EffectKind::Expire, key };
    effect.expiresUs = expiresUs;
    effect.ttlRule = options.ttlRule;
    if (options.ttlRule == TtlRule::Always && options.condition != WriteOptions::Condition::None)
        effect.ttlRule = options.condition == WriteOptions::Condition::IfAbsent ? TtlRule::IfNone : TtlRule::IfAny;
    if (expiresUs <= nowUs && expiresUs != traceInvalidTtl)
        effect.kind = effect.ttlRule == TtlRule::Always ? EffectKind::Delete : EffectKind::Invalidate;
    return effect;
}

CommandEffect conditionalDelete(CommandWords words, qint64 nowUs)
{
    const WriteOptions options = writeOptionsOf(words.subspan(1), nowUs);
    if (options.condition == WriteOptions::Condition::IfEqual)
        return { EffectKind::ReleaseIf, words[0], options.operand };
    return { words.size() == 1 ? EffectKind::Delete : EffectKind::Invalidate, words[0] };
}

/// For the commands that take one key as their first argument.
std::optional<CommandEffect> keyEffectOf(const MonitorLine& line)
{
    using enum MonitorVerb;
    const CommandWords words = line.arguments;
    const std::string_view key = words[0];
    WriteOptions options;
    if (line.verb == Get)
        return CommandEffect { EffectKind::Read, key };
    if (line.verb == Ttl || line.verb == Inspect || line.verb == MemberCount)
        return CommandEffect { EffectKind::Inspect, key };
    if (line.verb >= Prune && line.verb <= Decrease)
        return CommandEffect { line.verb == Prune ? EffectKind::Doubt : EffectKind::Invalidate, key };
    if (line.verb == Persist || line.verb == GetDel)
        return CommandEffect { line.verb == Persist ? EffectKind::Expire : EffectKind::Delete, key };
    if (line.verb == DelEx)
        return conditionalDelete(words, line.timeUs);
    if (line.verb == GetEx) {
        options = writeOptionsOf(words.subspan(1), line.timeUs);
        return options.expiresUs ? ttlWrite(key, *options.expiresUs, options, line.timeUs)
                                 : CommandEffect { EffectKind::Read, key };
    }
    if (words.size() < 2)
        return {};
    if (line.verb == DelIfEq)
        return CommandEffect { EffectKind::ReleaseIf, key, words[1] };
    if (line.verb == SetEx || line.verb == PSetEx) {
        options.expiresUs = expiryOfWrite(line.verb == SetEx ? Expire : PExpire, words[1], line.timeUs);
        return words.size() > 2 ? std::optional(valueWrite(key, words[2], options)) : std::nullopt;
    }
    options = writeOptionsOf(words.subspan(2), line.timeUs);
    if (line.verb >= Expire)
        return ttlWrite(key, expiryOfTtlCommand(line.verb, words[1], line.timeUs), options, line.timeUs);
    if (line.verb == SetNx)
        options.condition = WriteOptions::Condition::IfAbsent;
    return valueWrite(key, words[1], options);
}

// MSET key value..., MSETNX key value..., MSETEX count key value... option...
void readMultipleWrites(const MonitorLine& line, std::vector<CommandEffect>& effects)
{
    CommandWords pairs = line.arguments;
    WriteOptions options;
    if (line.verb == MonitorVerb::MSetNx)
        options.condition = WriteOptions::Condition::IfAbsent;
    if (line.verb == MonitorVerb::MSetEx) {
        const auto count = size_t(std::clamp<qint64>(monitorInteger(pairs[0]), 0, qint64(pairs.size() - 1) / 2));
        options = writeOptionsOf(pairs.subspan(1 + 2 * count), line.timeUs);
        pairs = pairs.subspan(1, 2 * count);
    }
    // With XX, the outcome for each key depends on all the others.
    if (options.condition == WriteOptions::Condition::IfPresent && pairs.size() > 2)
        options.condition = WriteOptions::Condition::IfDifferent;
    for (size_t i = 0; i + 1 < pairs.size(); i += 2)
        effects.push_back(valueWrite(pairs[i], pairs[i + 1], options));
}

/// Adds `effect` once for each member. A member occupies `step` words, of which the last is its value if step is 2.
void addMemberEffects(std::vector<CommandEffect>& effects, CommandEffect effect, CommandWords members, size_t step)
{
    for (size_t i = 0; i + step <= members.size(); i += step) {
        effect.member = members[i];
        effect.token = step == 2 ? members[i + 1] : std::string_view();
        effects.push_back(effect);
    }
}

// ZADD key option... score member...
void readSortedSetWrites(const MonitorLine& line, std::vector<CommandEffect>& effects)
{
    const CommandWords words = line.arguments.subspan(1);
    const auto scores = std::ranges::find_if(words, [](std::string_view word) {
        constexpr std::string_view options[] = { "nx", "xx", "gt", "lt", "ch", "incr" };
        return std::ranges::none_of(options, [word](std::string_view option) { return isMonitorWord(word, option); });
    });
    const auto first = size_t(scores - words.begin());
    const WriteOptions options = writeOptionsOf(words.first(first), line.timeUs);
    CommandEffect effect = valueWrite(line.arguments[0], {}, options);
    effect.type = KeyType::SortedSet;
    effect.ttlRule = LockEffect::TtlRule::Never;
    for (size_t i = first + 1; i < words.size(); i += 2)
        addMemberEffects(effects, effect, words.subspan(i, 1), 1);
}

/// The commands that name their fields after `FIELDS count`.
void readFieldListEffects(const MonitorLine& line, std::vector<CommandEffect>& effects)
{
    using enum MonitorVerb;
    const bool hasAmount = line.verb >= HExpire && line.verb <= HPExpireAt;
    const WriteOptions options = writeOptionsOf(line.arguments.subspan(hasAmount ? 2 : 1), line.timeUs);
    const std::string_view key = line.arguments[0];
    CommandEffect effect { line.verb == HGetDel ? EffectKind::Delete : EffectKind::Poll, key };
    CommandWords fields = options.fields;
    if (line.verb == HSetEx) {
        effect = valueWrite(key, {}, options);
        effect.testsWholeKey = effect.kind != EffectKind::Overwrite && !options.isForFields;
        // NX is one attempt, for which the first field stands. With FNX or FXX, each field depends on all the others.
        if (effect.testsWholeKey && effect.kind == EffectKind::Attempt)
            fields = fields.first(std::min<size_t>(fields.size(), 2));
        else if (effect.testsWholeKey || (options.isForFields && fields.size() > 2))
            effect.kind = EffectKind::Invalidate;
    } else if (hasAmount) {
        const auto unit = MonitorVerb(int(line.verb) - int(HExpire) + int(Expire));
        effect = ttlWrite(key, expiryOfTtlCommand(unit, line.arguments[1], line.timeUs), options, line.timeUs);
    } else if (line.verb == HPersist || options.expiresUs) {
        effect = ttlWrite(key, options.expiresUs.value_or(traceNever), options, line.timeUs);
    }
    effect.type = KeyType::Hash;
    addMemberEffects(effects, effect, fields, line.verb == HSetEx ? 2 : 1);
}

void readMemberEffects(const MonitorLine& line, std::vector<CommandEffect>& effects)
{
    using enum MonitorVerb;
    const CommandWords members = line.arguments.subspan(1);
    if (members.empty())
        return;
    if (line.verb == ZAdd)
        return readSortedSetWrites(line, effects);
    if (line.verb == HSetEx || line.verb >= HGetEx)
        return readFieldListEffects(line, effects);
    CommandEffect effect { EffectKind::Attempt, line.arguments[0] };
    effect.type = line.verb >= HSet ? KeyType::Hash : (line.verb == SAdd ? KeyType::Set : KeyType::Other);
    effect.ttlRule = LockEffect::TtlRule::Never;
    if (line.verb == MemberRead)
        effect.kind = EffectKind::Poll;
    else if (line.verb == MemberRemove)
        effect.kind = EffectKind::Delete;
    else if (line.verb == HSet)
        effect.kind = EffectKind::Overwrite;
    else if (line.verb == HIncrBy && (members.back().starts_with('-') || members.back() == "0"))
        effect.kind = EffectKind::Invalidate;
    addMemberEffects(effects, effect, members, line.verb >= HSet ? 2 : 1);
}

} // namespace

qint64 monitorInteger(std::string_view text)
{
    qint64 number = 0;
    std::from_chars(text.data(), text.data() + text.size(), number);
    return number;
}

qint64 monitorExpiry(MonitorVerb verb, std::string_view amount, qint64 nowUs)
{
    using enum MonitorVerb;
    const qint64 unit = verb == Expire || verb == ExpireAt ? traceSecond : traceMillisecond;
    const qint64 limit = 4 * maximumTtlMs * traceMillisecond / unit;
    const qint64 span = std::clamp<qint64>(monitorInteger(amount), 0, limit) * unit;
    return verb == ExpireAt || verb == PExpireAt ? span : nowUs + span;
}

void readCommandEffects(const MonitorLine& line, std::vector<CommandEffect>& effects)
{
    using enum MonitorVerb;
    effects.clear();
    if (line.arguments.empty() || (!needsOnlyKey(line.verb) && line.verb < ChangeAny))
        return;
    if (isMemberVerb(line.verb))
        return readMemberEffects(line, effects);
    if (line.verb >= MSet && line.verb <= MSetEx)
        return readMultipleWrites(line, effects);
    if (line.verb >= ChangeAny && line.verb <= Del) {
        const EffectKind write = line.verb == Del ? EffectKind::Delete : EffectKind::Invalidate;
        const EffectKind read = line.verb == MGet ? EffectKind::Read : EffectKind::Poll;
        for (const std::string_view key : line.arguments)
            effects.push_back({ canChangeKeys(line.verb) ? write : read, key });
    } else if (const std::optional<CommandEffect> effect = keyEffectOf(line)) {
        effects.push_back(*effect);
    }
}

} // namespace lockscope
