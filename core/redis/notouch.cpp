// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/notouch.h"

#include <QPointer>
#include <QVariant>
#include <QVersionNumber>

namespace lockscope {

namespace {

/// A dynamic property of the connection, so that a refusal reaches the server's error counters and ACL log only once.
constexpr const char* noTouchRefusedProperty = "noTouchRefused";

} // namespace

ReadEffect readEffectOf(const ServerFacts& facts)
{
    const QByteArray& policy = facts.memoryPolicy;
    if (!policy.isEmpty() && !policy.endsWith("lru") && !policy.endsWith("lfu"))
        return ReadEffect::None;
    return policy.startsWith("volatile") ? ReadEffect::KeysWithTtl : ReadEffect::AllKeys;
}

void requestNoTouch(Connection& connection, const ServerFacts& facts, UniqueFunction<void(bool)> handler)
{
    const QVersionNumber version = QVersionNumber::fromString(QLatin1StringView(facts.version));
    if (!version.isNull() && version < QVersionNumber(7, 2))
        return handler(false);
    connection.send(
        { "CLIENT", "NO-TOUCH", "ON" }, [handler = std::move(handler)](const Result<ReplyView>& reply) mutable {
            handler(reply && reply->bytes() == "OK");
        });
}

UntouchedReads::UntouchedReads(Connection& connection)
    : m_connection(connection)
    , m_isSent(connection.isReady() && !connection.property(noTouchRefusedProperty).toBool())
{
    if (!m_isSent)
        return;
    connection.send({ "CLIENT", "NO-TOUCH", "ON" }, [link = QPointer(&connection)](const Result<ReplyView>& reply) {
        if (link && !reply && isRefusal(reply.error()))
            link->setProperty(noTouchRefusedProperty, true);
    });
}

UntouchedReads::~UntouchedReads()
{
    if (m_isSent)
        m_connection.send({ "CLIENT", "NO-TOUCH", "OFF" }, [](const Result<ReplyView>& /*reply*/) {});
}

} // namespace lockscope
