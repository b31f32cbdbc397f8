// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/notouch.h"

namespace lockscope {

ReadEffect readEffectOf(const ServerFacts& facts)
{
    const QByteArray& policy = facts.memoryPolicy;
    // Any other name, such as `eviction` for the cache mode of Dragonfly, may depend on reads.
    if (policy == "noeviction" || policy == "volatile-ttl" || policy.endsWith("-random") || policy.endsWith("-lrm"))
        return ReadEffect::None;
    return policy.startsWith("volatile") ? ReadEffect::KeysWithTtl : ReadEffect::AllKeys;
}

void identifyServer(Connection& connection, UniqueFunction<void()> next)
{
    if (!connection.isReady() || connection.traits())
        return next();
    // Unlike INFO, HELLO needs no permission.
    connection.send({ "HELLO" }, [next = std::move(next)](const Result<ReplyView>& /*reply*/) mutable { next(); });
}

void requestNoTouch(Connection& connection, const ServerFacts& facts, UniqueFunction<void(bool)> handler)
{
    if (!facts.traits().isNoTouchSafe() && !connection.supportsNoTouch())
        return handler(false);
    connection.send(
        { "CLIENT", "NO-TOUCH", "ON" }, [handler = std::move(handler)](const Result<ReplyView>& reply) mutable {
            handler(reply && reply->bytes() == "OK");
        });
}

} // namespace lockscope
