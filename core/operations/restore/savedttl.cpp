// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/restore/savedttl.h"

#include "operations/inspect/holderselection.h"
#include "operations/inspect/lockinspector.h"
#include "operations/model/actanswer.h"
#include "redis/luascript.h"

namespace lockscope {

namespace {

// The header is followed by the TTL, a line break and the token.
constexpr QByteArrayView savedTtlHeader = "lockscope-ttl 1\n";

struct TtlRange {
    qint64 leastMs = 0;
    qint64 mostMs = 0;
};

/// The range of the remaining TTL if nobody has changed it. The server set it between the intent and the outcome.
TtlRange expectedTtlRange(const AuditEntry& entry, const SavedTtl& saved)
{
    constexpr qint64 latencyMs = 1000; // from now until the server reads the TTL
    constexpr qint64 roundingMs = 5;
    const qint64 nowMs = SystemClock::instance().wallNow().toMSecsSinceEpoch();
    return { std::max<qint64>(entry.atMs + saved.ttlMs - nowMs - latencyMs, 0),
        std::max<qint64>(entry.outcomeAtMs + saved.ttlMs - nowMs + roundingMs, 0) };
}

} // namespace

bool canUndoTtlChange(const ForceReleaseTarget& target)
{
    if (target.act != LockAct::Shorten && target.act != LockAct::AddTtl)
        return false;
    const LockFamily& family = actingFamily(FamilyRegistry::instance(), target.family);
    return *family.restoreObstacle() == '\0' && !ttlUndoScript(family.actRecipe(LockAct::Shorten).luaSource).isEmpty();
}

OldValue savedTtlValue(const ForceReleaseTarget& target, const LockInspection& lock)
{
    if (!lock.exists)
        return { lock.type, OldValueState::None, {}, -2, lock.atMs };
    return { lock.type, OldValueState::Kept,
        savedTtlHeader.toByteArray() + QByteArray::number(target.ttlMs) + '\n' + target.expectedToken,
        describeHolder(lock, target.expectedToken).ttlMs, lock.atMs };
}

std::optional<SavedTtl> decodeSavedTtl(const QByteArray& payload)
{
    if (!payload.startsWith(savedTtlHeader))
        return std::nullopt;
    const qsizetype end = payload.indexOf('\n', savedTtlHeader.size());
    const qint64 ttlMs = end < 0 ? 0 : payload.first(end).sliced(savedTtlHeader.size()).toLongLong();
    return ttlMs > 0 && ttlMs <= maximumTtlMs ? std::optional(SavedTtl { payload.sliced(end + 1), ttlMs })
                                              : std::nullopt;
}

void checkTtlRestore(
    Connection& connection, const AuditEntry& entry, const SavedTtl& saved, HolderRestoreHandler handler)
{
    inspectLock(connection, SystemClock::instance(), entry.key,
        [token = saved.token, range = expectedTtlRange(entry, saved), handler = std::move(handler)](
            const Result<LockInspection>& seen) mutable {
            if (!seen) {
                handler(RestoreOutcome::Refused, seen.error());
                return;
            }
            const qint64 ttlMs = describeHolder(*seen, token).ttlMs;
            const bool isSame
                = seen->exists && isHeldWith(*seen, token) && ttlMs >= range.leastMs && ttlMs <= range.mostMs;
            handler(isSame ? RestoreOutcome::Possible : RestoreOutcome::KeyExists, std::nullopt);
        });
}

void sendTtlRestore(
    Connection& connection, const AuditEntry& entry, const SavedTtl& saved, qint64 ttlMs, HolderRestoreHandler handler)
{
    const FamilyRegistry& registry = FamilyRegistry::instance();
    const TtlRange range = expectedTtlRange(entry, saved);
    const ActCall call = actCall(actingFamily(registry, registry.byName(entry.family.toUtf8())), LockAct::Shorten,
        { entry.key, saved.token, false, ttlMs,
            QByteArray::number(range.leastMs) + ':' + QByteArray::number(range.mostMs) });
    const auto script = std::make_shared<const LuaScript>(ttlUndoScript(call.source));
    runScript(connection, *script, call.keys, call.arguments,
        [script, handler = std::move(handler)](const Result<ReplyView>& reply) mutable {
            if (reply)
                handler(reply->at(0).bytes() == "done" ? RestoreOutcome::Restored : RestoreOutcome::KeyExists,
                    std::nullopt);
            else if (reply.error().kind == ErrorKind::OutcomeUnknown)
                handler(RestoreOutcome::OutcomeUnknown, reply.error());
            else
                handler(RestoreOutcome::Refused, reply.error());
        });
}

} // namespace lockscope
