// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/restore/restoreoperation.h"

#include "errors/errortext.h"
#include "operations/model/quorumround.h"
#include "redis/luascript.h"

#include <algorithm>

namespace lockscope {

QLatin1StringView restoreOutcomeName(RestoreOutcome outcome)
{
    switch (outcome) {
    case RestoreOutcome::Restored:
        return QLatin1StringView("restored");
    case RestoreOutcome::Possible:
        return QLatin1StringView("possible");
    case RestoreOutcome::KeyExists:
        return QLatin1StringView("key_exists");
    case RestoreOutcome::Expired:
        return QLatin1StringView("expired");
    case RestoreOutcome::Refused:
        return QLatin1StringView("refused");
    case RestoreOutcome::OutcomeUnknown:
        break;
    }
    return QLatin1StringView("outcome_unknown");
}

RestoreOutcome restoreVerdict(const QList<NodeRestore>& nodes, qsizetype masters)
{
    const auto count
        = [&nodes](RestoreOutcome outcome) { return std::ranges::count(nodes, outcome, &NodeRestore::outcome); };
    const auto quorum
        = std::min<qsizetype>(quorumOf(std::max(masters, nodes.size())), std::max<qsizetype>(nodes.size(), 1));
    for (const RestoreOutcome done : { RestoreOutcome::Restored, RestoreOutcome::Possible }) {
        if (count(done) >= quorum)
            return done;
    }
    if (count(RestoreOutcome::Restored) + count(RestoreOutcome::OutcomeUnknown) >= quorum)
        return RestoreOutcome::OutcomeUnknown;
    const bool isTaken = count(RestoreOutcome::KeyExists) > 0 && count(RestoreOutcome::Refused) < quorum;
    return isTaken ? RestoreOutcome::KeyExists : RestoreOutcome::Refused;
}

qint64 remainingTtl(qint64 ttlMs, qint64 readAtMs, qint64 nowMs)
{
    if (ttlMs == -1)
        return -1;
    const qint64 passed = std::max<qint64>(nowMs - readAtMs, 0);
    return std::max<qint64>(ttlMs - passed, 0);
}

void sendRestore(Connection& connection, const QByteArray& key, qint64 ttlMs, const QByteArray& payload,
    UniqueFunction<void(RestoreOutcome, std::optional<Error>)> handler, const QByteArray& excludingKey)
{
    // For RESTORE, 0 is "no TTL".
    const QByteArray ttl = QByteArray::number(std::max<qint64>(ttlMs, 0));
    auto answered = [handler = std::move(handler)](const Result<ReplyView>& reply) mutable {
        if (reply)
            return handler(reply->isNil() ? RestoreOutcome::KeyExists : RestoreOutcome::Restored, std::nullopt);
        if (reply.error().serverCode == "BUSYKEY")
            return handler(RestoreOutcome::KeyExists, std::nullopt);
        const bool unknown = reply.error().kind == ErrorKind::OutcomeUnknown;
        handler(unknown ? RestoreOutcome::OutcomeUnknown : RestoreOutcome::Refused, reply.error());
    };
    static const LuaScript unlessExcluded("if redis.call('EXISTS', KEYS[1], KEYS[2]) > 0 then return false end\n"
                                          "return redis.call('RESTORE', KEYS[1], ARGV[1], ARGV[2])\n");
    if (excludingKey.isEmpty())
        connection.send({ "RESTORE", key, ttl, payload }, std::move(answered));
    else
        runScript(connection, unlessExcluded, { key, excludingKey }, { ttl, payload }, std::move(answered));
}

QList<AuditNodeResult> auditNodes(const RestoreResult& result)
{
    QList<AuditNodeResult> nodes;
    for (const NodeRestore& node : result.nodes) {
        const QLatin1StringView name = restoreOutcomeName(node.outcome);
        nodes.append(
            { node.node, QByteArray(name.data(), name.size()), node.error ? errorMessage(*node.error) : QString() });
    }
    return nodes;
}

} // namespace lockscope
