// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/notouch.h"

#include <QVersionNumber>

namespace lockscope {

ReadEffect readEffectOf(const ServerFacts& facts)
{
    const QByteArray& policy = facts.memoryPolicy;
    if (!policy.isEmpty() && !policy.endsWith("lru") && !policy.endsWith("lfu"))
        return ReadEffect::None;
    return policy.startsWith("volatile") ? ReadEffect::KeysWithTtl : ReadEffect::AllKeys;
}

bool isNoTouchSafe(const ServerFacts& facts)
{
    const QVersionNumber version = QVersionNumber::fromString(QLatin1StringView(facts.version));
    if (facts.mode == "standalone")
        return version >= QVersionNumber(7, 2);
    return facts.mode == "cluster" && version >= (facts.flavour == "redis" ? QVersionNumber(8, 4) : QVersionNumber(9));
}

void identifyServer(Connection& connection, UniqueFunction<void()> next)
{
    if (!connection.isReady() || connection.isGreeted())
        return next();
    // Unlike INFO, HELLO needs no permission.
    connection.send({ "HELLO" }, [next = std::move(next)](const Result<ReplyView>& /*reply*/) mutable { next(); });
}

void requestNoTouch(Connection& connection, const ServerFacts& facts, UniqueFunction<void(bool)> handler)
{
    if (!isNoTouchSafe(facts) && !connection.supportsNoTouch())
        return handler(false);
    connection.send(
        { "CLIENT", "NO-TOUCH", "ON" }, [handler = std::move(handler)](const Result<ReplyView>& reply) mutable {
            handler(reply && reply->bytes() == "OK");
        });
}

} // namespace lockscope
