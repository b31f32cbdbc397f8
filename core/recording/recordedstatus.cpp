// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/recordedstatus.h"

#include "errors/diagnosis.h"

#include <QCborArray>
#include <QCborMap>
#include <QCborValue>

#include <algorithm>

namespace lockscope {

namespace {

QCborMap mapOf(const NodeStatus& node)
{
    QCborMap map { { QStringLiteral("name"), node.name }, { QStringLiteral("link"), int(node.link) },
        { QStringLiteral("complete"), node.completeness.complete }, { QStringLiteral("member"), node.isMember },
        { QStringLiteral("flavour"), node.flavour }, { QStringLiteral("version"), node.version },
        { QStringLiteral("role"), node.role }, { QStringLiteral("listening"), int(node.listening) } };
    if (const ServerIdentity& server = node.identity; server != ServerIdentity())
        map.insert(QStringLiteral("id"),
            QCborArray { server.runId, server.replicationId, server.formerReplicationId,
                replicationStateText(server.replication) });
    return map;
}

QCborMap mapOf(const WatchStatus& status)
{
    QCborArray nodes;
    for (const NodeStatus& node : status.nodes)
        nodes.append(mapOf(node));
    QCborArray databases;
    for (const qint32 database : status.databases)
        databases.append(database);
    QCborArray leftOut;
    for (const qint32 database : status.databasesLeftOut.mid(0, 256))
        leftOut.append(database);
    // Only what limits coverage, and without details, which change every second.
    QCborArray troubles;
    for (const Error& error : status.troubles.mid(0, 32)) {
        if (const Trouble trouble = troubleOf(error); hidesLocks(trouble) || trouble == Trouble::ReadOnlyReplica)
            troubles.append(QCborArray { QString(troubleName(trouble)), error.endpoint });
    }
    QCborMap map { { QStringLiteral("nodes"), nodes }, { QStringLiteral("databases"), databases },
        { QStringLiteral("left_out"), leftOut }, { QStringLiteral("troubles"), troubles },
        { QStringLiteral("sampled"), qint64(status.sampledOut) }, { QStringLiteral("db"), status.database },
        { QStringLiteral("link"), int(status.link) },
        { QStringLiteral("why"), status.error ? status.error->detail : QString() },
        { QStringLiteral("gap"), status.gapOpen ? status.gapSinceMs : 0 }, { QStringLiteral("quorum"), status.quorum },
        { QStringLiteral("flavour"), status.serverFlavour }, { QStringLiteral("version"), status.serverVersion },
        { QStringLiteral("role"), status.serverRole }, { QStringLiteral("listening"), int(status.listening) },
        { QStringLiteral("listen"), int(status.listenChoice) }, { QStringLiteral("from"), status.followedFrom },
        { QStringLiteral("complete"), status.completeness.complete },
        { QStringLiteral("possible"), qint64(status.possible) },
        { QStringLiteral("unreadable"), qint64(status.unreadable) } };
    if (status.hasDroppedChanges)
        map.insert(QStringLiteral("dropped"), true);
    return map;
}

/// An enumerator that this version does not know is the last one that it does.
template <typename Enum> Enum enumOf(const QCborValue& value, Enum last)
{
    return Enum(std::clamp<qint64>(value.toInteger(), 0, qint64(last)));
}

NodeStatus nodeFrom(const QCborMap& map)
{
    NodeStatus node;
    node.name = map.value(QStringLiteral("name")).toString();
    node.link = enumOf(map.value(QStringLiteral("link")), LinkState::Closed);
    node.completeness.complete = map.value(QStringLiteral("complete")).toBool();
    node.isMember = map.value(QStringLiteral("member")).toBool();
    node.flavour = map.value(QStringLiteral("flavour")).toByteArray();
    node.version = map.value(QStringLiteral("version")).toByteArray();
    node.role = map.value(QStringLiteral("role")).toByteArray();
    node.listening = enumOf(map.value(QStringLiteral("listening")), ListenMode::Polling);
    const QCborArray id = map.value(QStringLiteral("id")).toArray();
    node.identity = { {}, id.at(0).toByteArray(), id.at(1).toByteArray(), id.at(2).toByteArray(),
        parseReplicationState(id.at(3).toByteArray()) };
    return node;
}

WatchStatus statusFrom(const QCborMap& map)
{
    WatchStatus status;
    for (const QCborValue& node : map.value(QStringLiteral("nodes")).toArray())
        status.nodes.append(nodeFrom(node.toMap()));
    for (const QCborValue& database : map.value(QStringLiteral("databases")).toArray())
        status.databases.append(qint32(database.toInteger()));
    status.database = qint32(map.value(QStringLiteral("db")).toInteger());
    status.link = enumOf(map.value(QStringLiteral("link")), LinkState::Closed);
    if (const QString why = map.value(QStringLiteral("why")).toString(); !why.isEmpty())
        status.error = makeError(ErrorKind::ConnectionLost, why);
    status.gapSinceMs = map.value(QStringLiteral("gap")).toInteger();
    status.gapOpen = status.gapSinceMs > 0;
    status.quorum = int(map.value(QStringLiteral("quorum")).toInteger());
    status.serverFlavour = map.value(QStringLiteral("flavour")).toByteArray();
    status.serverVersion = map.value(QStringLiteral("version")).toByteArray();
    status.serverRole = map.value(QStringLiteral("role")).toByteArray();
    status.listening = enumOf(map.value(QStringLiteral("listening")), ListenMode::Polling);
    status.listenChoice = enumOf(map.value(QStringLiteral("listen")), ListenChoice::Poll);
    status.followedFrom = map.value(QStringLiteral("from")).toString();
    status.completeness.complete = map.value(QStringLiteral("complete")).toBool();
    status.possible = quint64(map.value(QStringLiteral("possible")).toInteger());
    status.unreadable = quint64(map.value(QStringLiteral("unreadable")).toInteger());
    status.hasDroppedChanges = map.value(QStringLiteral("dropped")).toBool();
    status.sampledOut = quint64(map.value(QStringLiteral("sampled")).toInteger());
    for (const QCborValue& database : map.value(QStringLiteral("left_out")).toArray())
        status.databasesLeftOut.append(qint32(database.toInteger()));
    for (const QCborValue& stored : map.value(QStringLiteral("troubles")).toArray()) {
        for (int trouble = 1; trouble < troubleCount; ++trouble) {
            if (stored[0].toString() == troubleName(Trouble(trouble)))
                status.troubles.append(makeTrouble(Trouble(trouble), {}, stored[1].toString()));
        }
    }
    return status;
}

} // namespace

QByteArray encodeRecordedStatus(const WatchStatus& status) { return QCborValue(mapOf(status)).toCbor(); }

std::optional<WatchStatus> decodeRecordedStatus(const QByteArray& bytes)
{
    // For incomplete bytes, Qt returns a value that must not be inspected.
    QCborParserError error;
    const QCborValue value = QCborValue::fromCbor(bytes, &error);
    if (error.error != QCborError::NoError || !value.isMap())
        return std::nullopt;

    return statusFrom(value.toMap());
}

} // namespace lockscope
