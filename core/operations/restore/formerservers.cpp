// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/restore/formerservers.h"

#include "operations/model/quorumround.h"
#include "operations/model/serveridentity.h"
#include "redis/kube/kubetarget.h"
#include "redis/topology/sentinelinquiry.h"

#include <algorithm>

namespace lockscope {

namespace {

/// The same servers, in whatever order they were given.
bool areSameServers(const QString& a, const QString& b)
{
    QStringList left = a.split(QLatin1Char(','));
    QStringList right = b.split(QLatin1Char(','));
    left.sort();
    right.sort();
    return left == right;
}

/// CLUSTER NODES: `ID HOST:PORT@BUS[,NAME] FLAGS…` a line. Nodes that have failed are in it, too.
bool isClusterNode(QByteArrayView nodes, const QString& server, const QString& via)
{
    const QList<QByteArray> lines = nodes.toByteArray().split('\n');
    return std::any_of(lines.begin(), lines.end(), [&](const QByteArray& line) {
        const QString place = QString::fromUtf8(line.split(' ').value(1));
        const QString address = place.section(QLatin1Char('@'), 0, 0);
        const qsizetype colon = address.lastIndexOf(QLatin1Char(':'));
        const quint16 port = address.mid(colon + 1).toUShort();
        const QString name = place.section(QLatin1Char(','), 1, 1);
        return Endpoint { address.left(colon), port, {}, via }.text() == server
            || (!name.isEmpty() && Endpoint { name, port, {}, via }.text() == server);
    });
}

/// The address in a Sentinel's description of one server, which alternates between fields and values.
QByteArray monitoredServerName(const ReplyView& fields, const QString& via)
{
    Endpoint place;
    place.via = via;
    for (auto part = fields.begin(); part != fields.end(); ++part) {
        const QByteArrayView field = (*part).bytes();
        if (++part == fields.end())
            break;
        if (field == "ip")
            place.host = QString::fromUtf8((*part).bytes());
        else if (field == "port")
            place.port = quint16((*part).toInteger());
    }
    return place.text().toUtf8();
}

QByteArray replicaNames(const ReplyView& replicas, const QString& via)
{
    QByteArrayList names;
    for (const ReplyView replica : replicas)
        names.append(monitoredServerName(replica, via));
    return names.join('\n');
}

/// The stored offset is from before the action. A replica that left at this very offset has not received the action.
bool hasReceivedAction(AuditServer then, const ServerIdentity& now)
{
    if (then.replication.offset >= 0)
        ++then.replication.offset;
    return isSameServer(then, now);
}

/// Whether most of the servers that an act went to are not those that answer in their places now.
bool haveBeenReplaced(const QList<AuditServer>& then, const QList<ServerIdentity>& now)
{
    qsizetype others = 0;
    for (const ServerIdentity& server : now) {
        const auto former = std::ranges::find(then, server.node, &AuditServer::node);
        others += former != then.end() && !hasReceivedAction(*former, server);
    }
    return others > 0 && others >= quorumOf(then.size());
}

/// A server behind one Kubernetes target has many names, so its identity decides.
void compareWithinKubeTarget(const AuditEntry& entry, Connection& server, UniqueFunction<void(bool)> handler)
{
    const Endpoint endpoint = server.spec().endpoint();
    const AuditServer then = entry.servers.value(0);
    if (!kubeTargetOf(endpoint) || entry.servers.size() != 1 || then.runId.isEmpty()
        || !then.node.endsWith(QStringLiteral(" via ") + endpoint.via))
        return handler(false);
    readIdentities({ &server }, [then, handler = std::move(handler)](const Result<QList<ServerIdentity>>& now) mutable {
        handler(!now->first().runId.isEmpty() && hasReceivedAction(then, now->first()));
    });
}

/// A Sentinel lists a replaced master as a replica only once it has learned of the failover. That can happen between
/// two questions, so the first question is repeated.
QList<SentinelInquiry::Question> formerMasterQuestions(const QString& via)
{
    const SentinelInquiry::Question replicas { "REPLICAS",
        [via](const ReplyView& reply) { return replicaNames(reply, via); } };
    const SentinelInquiry::Question master { "MASTER",
        [via](const ReplyView& reply) { return monitoredServerName(reply, via); } };
    return { replicas, master, replicas };
}

/// Asks one question after the other, until a reply names `server`.
void askSentinels(const FormerServers& now, QList<SentinelInquiry::Question> questions, const QString& server,
    QObject* parent, UniqueFunction<void(bool)> handler)
{
    if (questions.isEmpty() || !now.sentinels)
        return handler(false);

    auto* inquiry = new SentinelInquiry(*now.sentinels, questions.takeFirst(), now.gate, now.timeout, parent);
    auto judge = [inquiry, now, questions, server, parent,
                     handler = std::make_shared<UniqueFunction<void(bool)>>(std::move(handler))] {
        inquiry->deleteLater();
        const bool isNamed = std::ranges::any_of(inquiry->answers(), [&server](const SentinelAnswer& answer) {
            return answer.words && answer.words->split('\n').contains(server.toUtf8());
        });

        if (isNamed)
            (*handler)(true);
        else
            askSentinels(now, questions, server, parent, std::move(*handler));
    };
    QObject::connect(inquiry, &SentinelInquiry::finished, parent, std::move(judge));
    inquiry->start();
}

} // namespace

void FormerServers::compare(const AuditEntry& entry, QObject* parent, UniqueFunction<void(bool isOurs)> handler) const
{
    QList<Connection*> links;
    for (const QPointer<Connection>& master : masters) {
        if (master)
            links.append(master);
    }
    // The same address may lead to another server by now.
    if (areSameServers(entry.server, nodeNames(links).join(QLatin1Char(','))))
        return readIdentities(links,
            [then = entry.servers, handler = std::move(handler)](
                const Result<QList<ServerIdentity>>& now) mutable { handler(!haveBeenReplaced(then, *now)); });
    if (sentinels)
        return askSentinels(
            *this, formerMasterQuestions(sentinels->endpoint().via), entry.server, parent, std::move(handler));
    if (links.size() != 1)
        return handler(false);
    if (links.first()->spec().memberOf != Topology::Cluster)
        return compareWithinKubeTarget(entry, *links.first(), std::move(handler));
    links.first()->send({ "CLUSTER", "NODES" },
        [there = entry.server, via = links.first()->spec().endpoint().via, handler = std::move(handler)](
            const Result<ReplyView>& reply) mutable { handler(reply && isClusterNode(reply->bytes(), there, via)); });
}

} // namespace lockscope
