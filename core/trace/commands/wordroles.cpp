// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/commands/wordroles.h"

#include "base/text/letters.h"
#include "trace/effects/commandeffects.h"

#include <algorithm>
#include <unordered_map>

namespace lockscope {

namespace {

struct CommandSyntaxRow {
    /// A letter for each argument: Key, Value, Duration, Number, keyWord, `?` for KeyOrValue, and `o` for all options.
    /// The letters after `*` repeat. Further arguments are values.
    std::string_view pattern;
    std::string_view names; ///< separated by spaces
};

// Other known commands have one key, followed by values.
constexpr CommandSyntaxRow commandSyntaxRows[] = {
    { "kvo", "set" },
    { "kd", "setex psetex" },
    { "kdo", "expire pexpire expireat pexpireat hexpire hpexpire hexpireat hpexpireat" },
    { "ko", "getex delex zadd hsetex hgetex hgetdel hpersist httl hpttl hexpiretime hpexpiretime" },
    { "kdvo", "restore" },
    { "kvvo", "zrange zrevrange zrangebyscore zrevrangebyscore" },
    { "knn", "lrange ltrim getrange substr zremrangebyrank" },
    { "kn", "lindex lrem lpop rpop lset spop zpopmin zpopmax setrange" },
    { "kk", "rename renamenx rpoplpush smove" },
    { "kko", "copy lmove" },
    { "kkd", "brpoplpush" },
    { "kkwwd", "blmove" },
    { "wk", "object memory xinfo xgroup" },
    { "*k", "del unlink exists mget watch touch sdiff sinter sunion pfcount blpop brpop bzpopmin bzpopmax" },
    { "*kv", "mset msetnx" },
    { "*?", "msetex xread xreadgroup" },
    { "", "publish spublish pubsub keys scan clusterscan zdiff zinter zunion zintercard sintercard" },
};

constexpr std::string_view durationOptions[] = { "px", "ex", "pxat", "exat" };
constexpr std::string_view comparingOptions[] = { "ifeq", "ifne", "ifdeq", "ifdne" };
constexpr std::string_view plainOptions[] = { "nx", "xx", "get", "keepttl", "persist", "gt", "lt", "ch", "incr", "fnx",
    "fxx", "replace", "absttl", "withscores", "byscore", "rev", "left", "right", "idletime", "encoding", "freq",
    "usage", "stream", "groups", "create" };
/// What a program sends when it has failed to compute a TTL.
constexpr std::string_view invalidDurations[] = { "", "nan", "null", "none", "undefined", "infinity" };

bool isListedWord(std::string_view word, std::span<const std::string_view> list)
{
    return std::ranges::any_of(list, [word](std::string_view listed) { return isMonitorWord(word, listed); });
}

bool isNumberWord(std::string_view word)
{
    constexpr size_t longestNumber = 20;
    word.remove_prefix(word.starts_with('-') ? 1 : 0);
    return !word.empty() && word.size() <= longestNumber && std::ranges::count(word, '.') <= 1
        && std::ranges::all_of(word, [](char c) { return isDigit(c) || c == '.'; });
}

std::unordered_map<std::string_view, std::string_view> indexCommandSyntax()
{
    std::unordered_map<std::string_view, std::string_view> patterns;
    for (const CommandSyntaxRow& row : commandSyntaxRows) {
        for (size_t begin = 0; begin < row.names.size();) {
            const size_t end = std::min(row.names.find(' ', begin), row.names.size());
            patterns.emplace(row.names.substr(begin, end - begin), row.pattern);
            begin = end + 1;
        }
    }
    return patterns;
}

std::string_view syntaxPatternOf(const MonitorLine& line)
{
    static const std::unordered_map<std::string_view, std::string_view> patterns = indexCommandSyntax();
    std::array<char, 24> lower {};
    if (line.verb == MonitorVerb::Unknown || line.name.size() > lower.size())
        return "*?";

    std::ranges::transform(line.name, lower.begin(), lowered);
    if (const auto found = patterns.find({ lower.data(), line.name.size() }); found != patterns.end())
        return found->second;
    return line.verb == MonitorVerb::ChangeAny ? "*?" : "k";
}

WordRole roleOfSyntaxLetter(char letter, std::string_view word)
{
    switch (letter) {
    case 'k':
        return WordRole::Key;
    case '?':
        return WordRole::KeyOrValue;
    case 'd':
        return isNumberWord(word) || isListedWord(word, invalidDurations) ? WordRole::Duration : WordRole::Value;
    case 'n':
        return isNumberWord(word) ? WordRole::Number : WordRole::Value;
    case 'w':
        return isListedWord(word, plainOptions) ? WordRole::Option : WordRole::Value;
    default:
        return WordRole::Value;
    }
}

/// Stops at the first word that is no option, because a later value may be spelled like one.
void readOptionRoles(std::span<const std::string_view> words, std::span<WordRole> roles)
{
    for (size_t i = 0; i < words.size(); ++i) {
        const bool takesDuration = isListedWord(words[i], durationOptions);
        const bool beginsFields = isMonitorWord(words[i], "fields");
        const bool hasOperand = takesDuration || beginsFields || isListedWord(words[i], comparingOptions);
        if (!hasOperand && !isListedWord(words[i], plainOptions))
            return;

        roles[i] = WordRole::Option;
        if (hasOperand && ++i < words.size())
            roles[i] = roleOfSyntaxLetter(takesDuration ? 'd' : (beginsFields ? 'n' : 'v'), words[i]);
        if (beginsFields)
            return;
    }
}

bool isScriptName(const MonitorLine& line)
{
    constexpr size_t sha1Size = 40;
    const std::string_view word = line.words.front();
    if (isMonitorWord(line.name.substr(0, 5), "fcall"))
        return std::ranges::all_of(word, [](char c) { return isLetter(c) || isDigit(c) || c == '_'; });
    return isMonitorWord(line.name.substr(0, 7), "evalsha") && word.size() == sha1Size
        && std::ranges::all_of(word, isHexDigit);
}

// EVALSHA sha numkeys key... argument...
void readScriptRoles(const MonitorLine& line, std::vector<WordRole>& roles)
{
    if (line.words.size() < 2)
        return;
    roles[0] = isScriptName(line) ? WordRole::ScriptName : WordRole::Value;
    roles[1] = roleOfSyntaxLetter('n', line.words[1]);
    if (roles[1] == WordRole::Number)
        std::fill(roles.begin() + 2, roles.begin() + qsizetype(possibleKeyWords(line)), WordRole::Key);
}

} // namespace

size_t possibleKeyWords(const MonitorLine& line)
{
    using enum MonitorVerb;
    const MonitorVerb verb = line.verb;
    const size_t count = line.words.size();
    if (verb == Script)
        return count < 2 ? 0 : 2 + size_t(std::clamp<qint64>(monitorInteger(line.words[1]), 0, qint64(count) - 2));
    if (verb == Other || verb == Watch || verb == BlockingPop || (verb >= ChangeAny && verb <= MSetEx))
        return count;
    return needsOnlyKey(verb) || verb >= Set ? std::min<size_t>(count, 1) : 0;
}

bool hasLaterKey(const MonitorLine& line)
{
    if (line.verb != MonitorVerb::Other)
        return false;
    const std::string_view pattern = syntaxPatternOf(line);
    return pattern.starts_with('w') || pattern.starts_with('*');
}

void readWordRoles(const MonitorLine& line, std::vector<WordRole>& roles)
{
    roles.assign(line.words.size(), WordRole::Value);
    if (possibleKeyWords(line) == 0)
        return;
    if (line.verb == MonitorVerb::Script)
        return readScriptRoles(line, roles);

    std::string_view pattern = syntaxPatternOf(line);
    const bool repeats = pattern.starts_with('*');
    pattern.remove_prefix(repeats ? 1 : 0);
    for (size_t i = 0; i < roles.size() && (repeats || i < pattern.size()); ++i) {
        const char letter = pattern[i % pattern.size()];
        if (letter == 'o')
            return readOptionRoles(line.words.subspan(i), std::span(roles).subspan(i));
        roles[i] = roleOfSyntaxLetter(letter, line.words[i]);
    }

    if (repeats && line.verb == MonitorVerb::BlockingPop && !line.isCut)
        roles.back() = roleOfSyntaxLetter('d', line.words.back());
}

} // namespace lockscope
