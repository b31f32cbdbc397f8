// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/lockscripts.h"

#include "families/model/sidekeys.h"
#include "families/model/wakeups.h"

// A key of another type is not held with this token; any other error of GET is the caller's to see.

namespace lockscope {

const LuaScript& fencedAcquireScript()
{
    static const LuaScript script(R"(if redis.call('EXISTS', KEYS[1]) == 1 then return {0, 0} end
local last = tonumber(redis.call('GET', KEYS[2]) or '0')
if not last then return redis.error_reply('ERR the fencing counter is no number') end
if tonumber(ARGV[3]) <= last then return {-1, last} end
redis.call('SET', KEYS[2], ARGV[3])
redis.call('SET', KEYS[1], ARGV[1], 'PX', ARGV[2])
return {1, last})");
    return script;
}

namespace {

/// Does it only while KEYS[1] holds ARGV[1].
QByteArray whileHeld(const QByteArray& act)
{
    return QByteArray(R"(local holder = redis.pcall('GET', KEYS[1])
if not holder then return 0 end
if type(holder) == 'table' then
    if string.find(holder.err, 'WRONGTYPE', 1, true) then return -1 end
    return holder
end
if holder ~= ARGV[1] then return -1 end
)") + act;
}

} // namespace

const LuaScript& extendScript()
{
    static const LuaScript script(whileHeld("return redis.call('PEXPIRE', KEYS[1], ARGV[2])"));
    return script;
}

const LuaScript& releaseScript()
{
    static const LuaScript script(whileHeld("return redis.call('DEL', KEYS[1])"));
    return script;
}

const LuaScript& wakingReleaseScript()
{
    // Access to side keys doubles the server's time for this script, and most releases need none.
    static const auto release = [](const char* usesLists) {
        return whileHeld(
            wakeUpFunction() + "wake_up(ARGV[2], ARGV[1], " + usesLists + ")\nreturn redis.call('DEL', KEYS[1])");
    };
    static const LuaScript script(sleepersFunction() + "if not may_have_sleepers() then\n" + release("false")
        + "\nend\n" + withSideKeyAccess(release("true"), SideKeyUse::Optional));
    return script;
}

} // namespace lockscope
