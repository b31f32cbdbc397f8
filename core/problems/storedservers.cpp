// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/storedservers.h"

#include <QJsonObject>

using namespace Qt::StringLiterals;

namespace lockscope {

QJsonArray storedServersJson(const QList<ServerIdentity>& servers)
{
    QJsonArray json;
    for (const ServerIdentity& server : servers) {
        json.append(QJsonObject { { u"run_id"_s, QString::fromLatin1(server.runId) },
            { u"replication_id"_s, QString::fromLatin1(server.replicationId) },
            { u"replication"_s, QString::fromLatin1(replicationStateText(server.replication)) } });
    }
    return json;
}

QList<ServerIdentity> serversOfStoredJson(const QJsonArray& json)
{
    QList<ServerIdentity> servers;
    for (const QJsonValue& server : json) {
        servers.append({ .runId = server[u"run_id"].toString().toLatin1(),
            .replicationId = server[u"replication_id"].toString().toLatin1(),
            .replication = parseReplicationState(server[u"replication"].toString().toLatin1()) });
    }
    return servers;
}

} // namespace lockscope
