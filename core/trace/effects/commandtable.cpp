// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/effects/commandtable.h"

#include <algorithm>
#include <array>
#include <unordered_map>

namespace lockscope {

namespace {

struct MonitorVerbRow {
    MonitorVerb verb;
    std::string_view names; ///< separated by spaces
};

// tst_commandtable compares this table with the COMMAND reply of the installed server.
constexpr MonitorVerbRow monitorVerbRows[] = {
    { MonitorVerb::Other,
        "publish spublish pubsub keys scan clusterscan dbsize randomkey touch sort_ro lcs object memory "
        "sdiff sinter sintercard sunion zdiff zinter zintercard zunion "
        "xack xackdel xadd xautoclaim xcfgset xclaim xdel xdelex xgroup xidmprecord xinfo xlen xnack xpending xrange "
        "xread xreadgroup xrevrange xsetid xtrim geodist geohash geopos georadius_ro georadiusbymember_ro geosearch "
        "bitcount bitfield_ro bitpos getbit pfcount pfselftest" },
    { MonitorVerb::Housekeeping,
        "auth hello select info script function time echo cluster command wait waitaof asking role quit readonly "
        "readwrite acl config slowlog latency lastsave replconf" },
    { MonitorVerb::Multi, "multi" },
    { MonitorVerb::Exec, "exec discard reset" },
    { MonitorVerb::Unwatch, "unwatch" },
    { MonitorVerb::Flush, "flushdb flushall swapdb trimslots sflush" },
    { MonitorVerb::Get, "get" },
    { MonitorVerb::Ttl, "ttl pttl expiretime pexpiretime httl hpttl hexpiretime hpexpiretime" },
    { MonitorVerb::Inspect,
        "type dump digest strlen getrange substr hscan hstrlen hrandfield hvals sscan smembers srandmember zscan "
        "zrandmember zrange zrangebylex zrangebyscore zrevrange zrevrangebylex zrevrangebyscore "
        "lindex llen lpos lrange" },
    { MonitorVerb::MemberCount, "hlen hkeys hgetall zcard zcount zlexcount scard" },
    { MonitorVerb::Prune, "zremrangebyscore zremrangebyrank zremrangebylex" },
    { MonitorVerb::Change,
        "append setrange incrbyfloat increx setbit bitfield pfadd pfmerge geoadd "
        "geosearchstore move restore restore-asking spop sdiffstore sinterstore sunionstore zincrby zpopmax zpopmin "
        "zdiffstore zinterstore zunionstore zrangestore linsert lpushx lset ltrim rpushx" },
    { MonitorVerb::Increase, "incr incrby lpush rpush" },
    { MonitorVerb::Decrease, "decr decrby lpop rpop lrem" },
    { MonitorVerb::Persist, "persist" },
    { MonitorVerb::GetDel, "getdel" },
    { MonitorVerb::Ping, "ping" },
    { MonitorVerb::Client, "client" },
    { MonitorVerb::Script, "eval evalsha eval_ro evalsha_ro fcall fcall_ro" },
    { MonitorVerb::Watch, "watch" },
    { MonitorVerb::BlockingPop, "blpop brpop brpoplpush blmove bzpopmin bzpopmax" },
    { MonitorVerb::Subscribe, "subscribe ssubscribe psubscribe" },
    { MonitorVerb::Unsubscribe, "unsubscribe sunsubscribe punsubscribe" },
    { MonitorVerb::ChangeAny,
        "rename renamenx copy migrate sort smove bitop pfdebug georadius georadiusbymember zmpop bzmpop lmpop blmpop "
        "lmove rpoplpush" },
    { MonitorVerb::MGet, "mget" },
    { MonitorVerb::Exists, "exists" },
    { MonitorVerb::Del, "del unlink" },
    { MonitorVerb::MSet, "mset" },
    { MonitorVerb::MSetNx, "msetnx" },
    { MonitorVerb::MSetEx, "msetex" },
    { MonitorVerb::Set, "set" },
    { MonitorVerb::SetNx, "setnx" },
    { MonitorVerb::SetEx, "setex" },
    { MonitorVerb::PSetEx, "psetex" },
    { MonitorVerb::GetSet, "getset" },
    { MonitorVerb::GetEx, "getex" },
    { MonitorVerb::DelEx, "delex" },
    { MonitorVerb::DelIfEq, "delifeq" },
    { MonitorVerb::Expire, "expire" },
    { MonitorVerb::PExpire, "pexpire" },
    { MonitorVerb::ExpireAt, "expireat" },
    { MonitorVerb::PExpireAt, "pexpireat" },
    { MonitorVerb::MemberRead, "hexists hget hmget zscore zmscore zrank zrevrank sismember smismember" },
    { MonitorVerb::MemberRemove, "hdel zrem srem" },
    { MonitorVerb::SAdd, "sadd" },
    { MonitorVerb::ZAdd, "zadd" },
    { MonitorVerb::HSet, "hset hmset" },
    { MonitorVerb::HSetNx, "hsetnx" },
    { MonitorVerb::HSetEx, "hsetex" },
    { MonitorVerb::HIncrBy, "hincrby hincrbyfloat" },
    { MonitorVerb::HGetEx, "hgetex" },
    { MonitorVerb::HGetDel, "hgetdel" },
    { MonitorVerb::HExpire, "hexpire" },
    { MonitorVerb::HPExpire, "hpexpire" },
    { MonitorVerb::HExpireAt, "hexpireat" },
    { MonitorVerb::HPExpireAt, "hpexpireat" },
    { MonitorVerb::HPersist, "hpersist" },
};

char monitorLowerCase(char c) { return c >= 'A' && c <= 'Z' ? char(c - 'A' + 'a') : c; }

std::unordered_map<std::string_view, MonitorVerb> indexMonitorVerbs()
{
    std::unordered_map<std::string_view, MonitorVerb> verbs;
    for (const MonitorVerbRow& row : monitorVerbRows) {
        for (size_t begin = 0; begin < row.names.size();) {
            const size_t end = std::min(row.names.find(' ', begin), row.names.size());
            verbs.emplace(row.names.substr(begin, end - begin), row.verb);
            begin = end + 1;
        }
    }
    return verbs;
}

} // namespace

MonitorVerb monitorVerbOf(std::string_view name)
{
    static const std::unordered_map<std::string_view, MonitorVerb> verbs = indexMonitorVerbs();
    std::array<char, 24> lower {};
    if (name.size() > lower.size())
        return MonitorVerb::Unknown;
    std::ranges::transform(name, lower.begin(), monitorLowerCase);
    const auto found = verbs.find(std::string_view(lower.data(), name.size()));
    return found == verbs.end() ? MonitorVerb::Unknown : found->second;
}

bool canChangeKeys(MonitorVerb verb)
{
    using enum MonitorVerb;
    return verb == Flush || verb == BlockingPop || verb == ChangeAny || verb == Unknown
        || (verb >= Prune && verb <= GetDel) || (verb >= Del && verb != MemberRead);
}

bool canChangeSeveralKeys(MonitorVerb verb)
{
    using enum MonitorVerb;
    return verb == Flush || verb == ChangeAny || verb == Unknown || (verb >= Del && verb <= MSetEx);
}

bool isMonitorWord(std::string_view text, std::string_view lowerCaseWord)
{
    return std::ranges::equal(text, lowerCaseWord, [](char a, char b) { return monitorLowerCase(a) == b; });
}

} // namespace lockscope
