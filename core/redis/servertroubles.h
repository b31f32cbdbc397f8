// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "errors/diagnosis.h"
#include "redis/link/connection.h"

namespace lockscope {

/// What a server's whole INFO tells that an operator must know although it answers: who it is, if it is not what `spec`
/// means, and whether it takes writes at present. The worst first. Where it is a node of a cluster, CLUSTER INFO alone
/// tells whether it is the only one (isWholeCluster()).
[[nodiscard]] QList<Error> serverTroubles(QByteArrayView info, const ConnectionSpec& spec);
/// What HELLO tells of the same, for who may not ask INFO. A replica whose link to its master nobody sees is believed
/// only where it has keys.
[[nodiscard]] QList<Error> greetingTroubles(const ReplyView& hello, bool hasKeys, const ConnectionSpec& spec);
/// Whom a replica follows, by its INFO; nothing: it is none.
[[nodiscard]] std::optional<Endpoint> masterOf(QByteArrayView info);
/// By CLUSTER INFO: one master serves all slots.
[[nodiscard]] bool isWholeCluster(QByteArrayView clusterInfo);

/// Whether the server itself could tell more about a refusal than its words did: of whom it is a replica, that it is a
/// Sentinel.
[[nodiscard]] bool isWorthExplaining(const Error& error);
/// Asks the server who it is, and calls `handler` once with the error, completed where that helps.
void explain(Connection& connection, const Error& error, UniqueFunction<void(Error)> handler);

} // namespace lockscope
