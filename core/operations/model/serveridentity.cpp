// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/model/serveridentity.h"

#include "connections/observedserver.h"
#include "redis/serverfacts.h"

namespace lockscope {

void readIdentities(const QList<Connection*>& servers, UniqueFunction<void(Result<QList<ServerIdentity>>)> handler)
{
    if (servers.isEmpty())
        return handler(QList<ServerIdentity>());
    struct Round {
        UniqueFunction<void(Result<QList<ServerIdentity>>)> handler;
        QList<ServerIdentity> identities;
        qsizetype awaited = 0;
    };
    auto round = std::make_shared<Round>(Round { std::move(handler), {}, servers.size() });
    round->identities.resize(servers.size());
    for (qsizetype i = 0; i < servers.size(); ++i) {
        round->identities[i].node = servers.at(i)->spec().endpoint().text();
        const QByteArray supervisor = servers.at(i)->spec().supervisor;
        servers.at(i)->send({ "INFO" }, [round, i, supervisor](const Result<ReplyView>& reply) {
            if (reply) {
                ServerFacts facts = factsIn(reply->bytes());
                facts.supervisor = supervisor;
                ServerIdentity server = observedServer(facts);
                server.node = round->identities.at(i).node;
                round->identities[i] = std::move(server);
            }
            if (--round->awaited == 0)
                round->handler(std::move(round->identities));
        });
    }
}

} // namespace lockscope
