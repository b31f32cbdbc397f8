// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QtGlobal>

#include <string_view>

namespace lockscope {

/// Redis commands, grouped by what they can do to a lock. The order matters: see the functions below.
enum class MonitorVerb : quint8 {
    // No argument is needed.
    Other, ///< application work that neither changes nor checks a lock
    Housekeeping, ///< connection upkeep, which says nothing about the application's work
    Multi,
    Exec, ///< also DISCARD
    Unwatch,
    Flush, ///< can change every key
    // Only the first argument, a key, is needed.
    Get,
    Ttl,
    Inspect, ///< a read that tools use, but lock libraries do not use to decide anything
    MemberCount,
    Prune, ///< removes a range of members, which is how semaphores drop expired holders
    Change, ///< a write whose result depends on data that the trace does not keep
    Increase, ///< a Change that usually adds to a counter or a list
    Decrease,
    Persist,
    GetDel,
    // All arguments are needed.
    Ping,
    Client,
    Script, ///< EVAL, EVALSHA, FCALL and their read-only forms
    Watch,
    BlockingPop,
    Subscribe,
    Unsubscribe,
    ChangeAny, ///< like Change, but any argument can be the key
    Unknown, ///< not in the table, so it is treated like ChangeAny
    MGet,
    Exists,
    Del,
    MSet,
    MSetNx,
    MSetEx,
    Set,
    SetNx,
    SetEx,
    PSetEx,
    GetSet,
    GetEx,
    DelEx,
    DelIfEq,
    Expire,
    PExpire,
    ExpireAt,
    PExpireAt,
    // Commands for fields and members.
    MemberRead,
    MemberRemove,
    SAdd,
    ZAdd,
    HSet,
    HSetNx,
    HSetEx,
    HIncrBy,
    HGetEx,
    HGetDel,
    HExpire,
    HPExpire,
    HExpireAt,
    HPExpireAt,
    HPersist,
};

/// Looks up a command name in any case. The table covers Redis 8 and Valkey 9.
[[nodiscard]] MonitorVerb monitorVerbOf(std::string_view name);

[[nodiscard]] constexpr bool needsNoArguments(MonitorVerb verb) { return verb <= MonitorVerb::Flush; }
[[nodiscard]] constexpr bool needsOnlyKey(MonitorVerb verb)
{
    return verb >= MonitorVerb::Get && verb <= MonitorVerb::GetDel;
}
[[nodiscard]] constexpr bool isMemberVerb(MonitorVerb verb) { return verb >= MonitorVerb::MemberRead; }
/// Whether the command can change a key by itself. The commands that a script runs have lines of their own.
[[nodiscard]] bool canChangeKeys(MonitorVerb verb);
/// Whether the command can change other keys than its first argument.
[[nodiscard]] bool canChangeSeveralKeys(MonitorVerb verb);

/// Compares ASCII text with a lower-case word, ignoring case.
[[nodiscard]] bool isMonitorWord(std::string_view text, std::string_view lowerCaseWord);

} // namespace lockscope
