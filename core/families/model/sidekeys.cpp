// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/sidekeys.h"

namespace lockscope {

namespace {

constexpr QByteArrayView requiredSideKeysHeader = "local declared, absent, may_stop = KEYS, {}, true\n";
constexpr QByteArrayView optionalSideKeysHeader = "local declared, absent, may_stop = KEYS, {}, false\n";

// ARGV ends with the original keys, the absent keys, and the numbers of both.
constexpr const char* placedSideKeysHeader = R"(local last_key = #ARGV - 2 - ARGV[#ARGV]
local last_argument = last_key - ARGV[#ARGV - 1]
for i = last_key + 1, #ARGV - 2 do absent[ARGV[i]] = true end
local KEYS, ARGV = {unpack(ARGV, last_argument + 1, last_key)}, {unpack(ARGV, 1, last_argument)}
)";

// Once a key is wanted, the script runs to its end without writing, so that one reply names all keys. Kvrocks raises
// its error even under redis.pcall. Any other failure of redis.call is repeated, so that the server reports it in its
// own words. A migrating node also rejects a declared key that the script has just deleted.
constexpr const char* sideKeyAccess = R"(local real, wanted, deferred, pushed = redis, {}, {}, {}
local keyless = {TIME = true, INFO = true, PUBSUB = true, PUBLISH = true, SPUBLISH = true}
local if_missing = {TYPE = {ok = 'none'}, EXISTS = 0, PTTL = -2, GET = false, GETRANGE = '', STRLEN = 0, HGET = false,
    HEXISTS = 0, HLEN = 0, HKEYS = {}, LINDEX = false, LLEN = 0, LRANGE = {}, SISMEMBER = 0, SCARD = 0, SMEMBERS = {},
    ZSCORE = false, ZCARD = 0, ZRANGE = {}, ZREVRANGE = {}}
local function is_declared(key)
    for _, name in ipairs(declared) do
        if name == key then return true end
    end
end
local function is_out_of_reach(message)
    message = string.lower(tostring(message))
    return string.find(message, 'undeclared') or string.find(message, 'non local key')
        or string.find(message, 'allowed keys')
end
local function send(direct, name, key, ...)
    if keyless[name] then
        if not key then return direct(name) end
        if #wanted > 0 and string.find(name, 'PUBLISH') then return 0 end
        return direct(name, key, ...)
    end
    if name == 'DEL' and ... then
        for _, other in ipairs({...}) do send(direct, name, other) end
        return send(direct, name, key)
    end
    local is_write = if_missing[name] == nil
    if not absent[key] then
        if not is_write or #wanted == 0 then
            local returned, reply = pcall(real.pcall, name, key, ...)
            local failure = not returned and reply or type(reply) == 'table' and reply.err
            if not failure then
                may_stop = may_stop and not is_write
                return reply
            end
            if not is_out_of_reach(failure) and (returned or is_declared(key)) then
                return returned and direct == real.pcall and reply or direct(name, key, ...)
            end
        end
        if may_stop and not is_declared(key) then wanted[#wanted + 1] = key end
    end
    if not is_write then return if_missing[name] end
    if name == 'LPUSH' or name == 'INCRBY' or name == 'SET' or (name == 'PEXPIRE' and pushed[key]) then
        local command = {name, key}
        for _, word in ipairs({...}) do command[#command + 1] = tostring(word) end
        deferred[#deferred + 1], pushed[key] = command, true
    end
    return 0
end
local redis = {error_reply = real.error_reply, acl_check_cmd = real.acl_check_cmd}
function redis.call(...) return send(real.call, ...) end
function redis.pcall(...) return send(real.pcall, ...) end
function redis.defer(...) deferred[#deferred + 1] = {...} end
local function run()
)";

} // namespace

QByteArray withSideKeyAccess(const QByteArray& source, SideKeyUse use)
{
    static const QByteArray ending = "\nend\nlocal reply = run()\nif #wanted > 0 then return {'"
        + wantsSideKeysWord.toByteArray() + "', wanted} end\nif #deferred > 0 then return {'"
        + deferredWritesWord.toByteArray() + "', deferred, reply} end\nreturn reply\n";

    const QByteArrayView header = use == SideKeyUse::Required ? requiredSideKeysHeader : optionalSideKeysHeader;
    return header.toByteArray() + sideKeyAccess + source + ending;
}

ActCall withPlacedSideKeys(const ActCall& call, const QByteArrayList& declared, const QByteArrayList& absent)
{
    ActCall placed { call.source, declared, call.arguments + call.keys + absent };
    placed.source.insert(requiredSideKeysHeader.size(), placedSideKeysHeader);
    placed.arguments << QByteArray::number(call.keys.size()) << QByteArray::number(absent.size());
    return placed;
}

} // namespace lockscope
