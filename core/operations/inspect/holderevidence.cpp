// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/inspect/holderevidence.h"
#include "locks/evidence/clientlist.h"
#include "operations/model/operationtext.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

constexpr size_t mostClients = 20;

HolderTraits traitsOf(const QByteArray& token, const QList<OwnerHint>& owner)
{
    HolderTraits traits { token };
    for (const OwnerHint& hint : owner) {
        if (hint.name == "host")
            traits.host = hint.value.toUtf8();
        else if (hint.name == "pid")
            traits.pid = hint.value.toUtf8();
        else if (hint.name == "uuid" || hint.name == "worker" || hint.name == "client")
            traits.ids.append(hint.value.toUtf8());
    }
    return traits;
}

QString clientTieText(ClientTie tie)
{
    switch (tie) {
    case ClientTie::Id:
        return OperationText::tr("the client name contains the holder's token or ID");
    case ClientTie::Process:
        return OperationText::tr("the client name contains the holder's host and process ID");
    case ClientTie::Name:
        return OperationText::tr("the token contains the client's name or address");
    case ClientTie::Host:
        return OperationText::tr(
            "the client name contains the holder's host name, but several programs may run on that host");
    case ClientTie::Address:
    case ClientTie::None:
        break;
    }
    return OperationText::tr(
        "the client is connected from the holder's address, but several programs may share that address");
}

} // namespace

HolderEvidence holderEvidence(QByteArrayView clientList, const QByteArray& token, const QList<OwnerHint>& owner)
{
    const HolderTraits traits = traitsOf(token, owner);
    const std::vector<ServerClient> clients = parseClientList(clientList);
    std::vector<std::pair<ClientTie, const ServerClient*>> found;
    for (const ServerClient& client : clients) {
        if (const ClientTie tie = clientTie(client, traits); tie != ClientTie::None)
            found.emplace_back(tie, &client);
    }
    std::stable_sort(
        found.begin(), found.end(), [](const auto& one, const auto& other) { return one.first > other.first; });
    found.resize(std::min(found.size(), mostClients));
    HolderEvidence evidence;
    evidence.connections = std::ssize(clients);
    for (const auto& [tie, client] : found)
        evidence.clients.append({ client->id, client->address, client->name, client->command, client->ageSeconds,
            client->idleSeconds, clientTieText(tie), tie == ClientTie::Id || tie == ClientTie::Process });
    evidence.verdict = !found.empty()                   ? HolderEvidence::Verdict::Connected
        : traits.ids.isEmpty() && traits.host.isEmpty() ? HolderEvidence::Verdict::Undecidable
                                                        : HolderEvidence::Verdict::NotSeen;
    return evidence;
}

} // namespace lockscope
