// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/ownlocks.h"

#include "families/model/lockscripts.h"
#include "families/model/ownlockrule.h"
#include "families/model/releasetransaction.h"
#include "families/model/sidekeys.h"
#include "families/model/wakeups.h"
#include "locks/fencing.h"

#include <algorithm>

namespace lockscope {

namespace {

// ARGV: the token, the format's arguments, the script's own arguments, and finally any TTL.
constexpr const char* ownLockVariables = R"(local key, token, ttl = KEYS[1], ARGV[1], ARGV[#ARGV]
local args = {unpack(ARGV, 2, first_own - 1)}
local function now()
    local clock = redis.call('TIME')
    return clock[1] * 1000 + math.floor(clock[2] / 1000)
end
local function deadline(unit_ms) return string.format('%.0f', math.ceil((now() + ttl) / unit_ms)) end
)";

// `--family plain` can put a string at any key, and a string lock needs no permission for TYPE.
constexpr const char* ownLockState = R"(local function state()
    local kind = redis.pcall('TYPE', key).ok or 'string'
    if kind == 'none' then return 0 end
    if kind ~= 'string' then return kind == own_type and holds() and 1 or -1, kind end
    local value = redis.call('GET', key)
    if not value then return 0 end
    return value == token and 1 or -1, kind
end
local held, kind = state()
if held ~= 1 then return held end
)";

// A release recipe stops at the first denied command, but an own lock must be released anyway. Its commands therefore
// get a harmless reply instead of an error. Its keys are passed in ARGV, because the server would reject the whole
// script for a key that is denied or in another slot.
constexpr const char* ownLockRecipeRun = R"(local stand_ins = {PUBLISH = 1, LRANGE = {}, TIME = {0, 0}, HKEYS = {token},
    TYPE = {ok = kind}, GETRANGE = token, STRLEN = #token}
local lenient = {pcall = redis.pcall}
function lenient.call(name, ...)
    local reply = redis.pcall(name, ...)
    if type(reply) == 'table' and reply.err then return stand_ins[name] or false end
    return reply
end
local last_key = first_own + 1 + ARGV[first_own + 1]
pcall(recipe, lenient, {unpack(ARGV, first_own + 2, last_key)}, {unpack(ARGV, last_key + 1)})
)";

QByteArray ownLockPrelude(const OwnLockFormat& format)
{
    const QLatin1StringView type = keyTypeName(format.type);
    return "local own_type, first_own = '" + QByteArray(type.data(), type.size()) + "', "
        + QByteArray::number(format.arguments.size() + 2) + '\n' + ownLockVariables + "local function holds() return "
        + format.holds + " end\n";
}

/// How the call begins on the wire, as EVALSHA and as EVAL, without the last `openBytes`.
QByteArrayList ownLockWires(const OwnLockCall& call, qsizetype openBytes = 0)
{
    const QByteArrayList rest = QByteArrayList { QByteArray::number(call.keys.size()) } + call.keys + call.arguments;
    return { Command(QByteArrayList { "EVALSHA", call.script.sha1() } + rest).wire().chopped(openBytes),
        Command(QByteArrayList { "EVAL", call.script.source() } + rest).wire().chopped(openBytes) };
}

} // namespace

FamilyId ownLockFamily(const FamilyRegistry& registry, const QByteArray& key, const QByteArray& token)
{
    FamilyId best = FamilyId::None;
    int bestFit = 0;
    for (const FamilyId id : registry.ids()) {
        if (const int fit = registry.family(id).ownLockFit(key, token); fit > bestFit) {
            best = id;
            bestFit = fit;
        }
    }
    return best;
}

OwnLockCall ownAcquireCall(const OwnLockFormat& format, const QByteArray& key, const QByteArray& token,
    Milliseconds ttl, std::optional<qint64> fence)
{
    QByteArrayList keys { key };
    QByteArrayList arguments = QByteArrayList { token } + format.arguments;
    QByteArray source = ownLockPrelude(format);

    // A script is not rolled back. These calls change nothing, but fail now if a permission would be missing later.
    source += "if redis.call('TYPE', key).ok ~= 'none' or " + format.isBusy + " then return {0, 0} end\n";
    source += "holds()\nredis.call('PEXPIRE', key, ttl)\n";
    if (format.renew.contains("deadline("))
        source += "now()\n";

    if (fence) {
        keys += fencingCounterKey(key);
        arguments += QByteArray::number(*fence);
        source += "local function fenced(ARGV)\n" + fencedAcquireScript().source() + "\nend\n";
        source += "local reply = fenced({token, ttl, ARGV[first_own]})\nif reply[1] ~= 1 then return reply end\n";
        source += "redis.call('DEL', key)\n"; // in case `create` fails
    }

    source += format.create + '\n' + format.renew + '\n';
    source += format.type == KeyType::String ? "redis.call('SET', key, token, 'PX', ttl)"
                                             : "redis.call('PEXPIRE', key, ttl)";
    arguments += QByteArray::number(ttl.count());
    return { LuaScript(withSideKeyAccess(source + "\nreturn {1, 0}")), keys, arguments };
}

OwnLockCall ownExtendCall(
    const FamilyRegistry& registry, const QByteArray& key, const QByteArray& token, Milliseconds ttl)
{
    const FamilyId id = ownLockFamily(registry, key, token);
    const std::optional<OwnLockFormat> format
        = id == FamilyId::None ? std::nullopt : registry.family(id).ownLockRule(key).format;
    const QByteArray ttlText = QByteArray::number(ttl.count());
    if (!format)
        return { extendScript(), { key }, { token, ttlText } };

    QByteArray source = ownLockPrelude(*format) + ownLockState;
    source += "if kind == own_type then\nif " + format->isShared + " then return -1 end\n" + format->renew + "\nend\n";
    source += "return redis.call('PEXPIRE', key, ttl)";
    return { LuaScript(withSideKeyAccess(source)), { key },
        QByteArrayList { token } + format->arguments + QByteArrayList { ttlText } };
}

OwnLockCall ownReleaseCall(const FamilyRegistry& registry, const QByteArray& key, const QByteArray& token)
{
    const FamilyId id = ownLockFamily(registry, key, token);
    const QByteArray wakeUps = packedWakeUps(sharedFormWakeUps(key));
    if (id == FamilyId::None)
        return { wakingReleaseScript(), { key }, { token, wakeUps } };

    const LockFamily& library = registry.family(id);
    const OwnLockFormat format = library.ownLockRule(key).format.value_or(OwnLockFormat());
    QByteArrayList arguments = QByteArrayList { token } + format.arguments + QByteArrayList { wakeUps };
    QByteArray source = ownLockPrelude(format) + ownLockState + sleepersFunction() + wakeUpFunction();
    source += "if kind == 'string' then wake_up(ARGV[first_own], token, may_have_sleepers()) end\n";
    source += "if kind ~= own_type then return redis.call('DEL', key) end\n";

    if (format.usesRecipe) {
        const ActCall recipe = actCall(library, LockAct::Release, { key, token, false, -1, {}, false });
        arguments += QByteArrayList { QByteArray::number(recipe.keys.size()) } + recipe.keys + recipe.arguments;
        source += "local function recipe(redis, KEYS, ARGV)\n" + recipe.source + "\nend\n" + ownLockRecipeRun;
    }

    source += "if state() == 1 then " + format.remove + " end\n";
    if (format.persistsRest)
        source += "redis.pcall('PERSIST', key)\n";
    return { LuaScript(withSideKeyAccess(source + "return 1", SideKeyUse::Optional)), { key }, arguments };
}

QList<QByteArrayList> chosenWakeUps(const LockFamily& library, const QByteArray& key, const QByteArray& token)
{
    const std::optional<ReleaseTransaction> release = library.releaseTransaction(key);
    if (!release || release->isSharedForm)
        return {};

    QList<QByteArrayList> commands;
    for (const WakeUps shared = sharedFormWakeUps(key); const WakeUp& wakeUp : shared) {
        if (!wakeUp.appliesTo(token) && std::ranges::contains(release->wakeUps, wakeUp.name, &WakeUp::name))
            commands.append(QByteArrayList { wakeUp.command(), wakeUp.name, wakeUp.message });
    }
    return commands;
}

KeptLease ownLease(const QByteArray& key, const QByteArray& token, SteadyTime until)
{
    constexpr QByteArrayView ttlOnWire = "$1\r\n1\r\n";
    KeptLease lease { key, token, ownLockWires({ releaseScript(), { key }, { token } }), until };

    // The built-in calls remain valid if the families file changes during the hold.
    for (const FamilyRegistry* registry : { &FamilyRegistry::instance(), &FamilyRegistry::builtIn() }) {
        lease.commands += ownLockWires(ownExtendCall(*registry, key, token, Milliseconds(1)), ttlOnWire.size());
        lease.commands += ownLockWires(ownReleaseCall(*registry, key, token));
    }

    for (const WakeUps wakeUps = sharedFormWakeUps(key); const WakeUp& wakeUp : wakeUps) {
        if (wakeUp.isPush())
            lease.commands += Command(pushRemoval(wakeUp)).wire();
    }
    return lease;
}

} // namespace lockscope
