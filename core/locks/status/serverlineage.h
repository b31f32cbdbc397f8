// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/serveridentity.h"

#include <QList>

// Whether something that was stored is about the servers that answer now. Values and pure functions, for any thread.

namespace lockscope {

enum class ServerOrigin : quint8 {
    ThisServer, ///< also if no side reports an identity, because the address is then all there is to compare
    Predecessor, ///< from before a failover, or before a restart that kept the data
    Unidentified, ///< only one side has an identity, as with a file of an older version
    OtherServer, ///< also the original of a copy, and the server before an empty restart
};

/// Whether observations of this origin may affect a current result.
[[nodiscard]] inline bool isInherited(ServerOrigin origin)
{
    return origin == ServerOrigin::ThisServer || origin == ServerOrigin::Predecessor;
}
/// `predecessor` or `other_server`; empty for an origin that needs no mark.
[[nodiscard]] QLatin1StringView serverOriginName(ServerOrigin origin);
/// `text`, followed by a translated remark in parentheses if the origin needs a mark.
[[nodiscard]] QString withOriginMark(const QString& text, ServerOrigin origin);

/// Those of the servers that report a run ID or a replication ID.
[[nodiscard]] QList<ServerIdentity> identifiedServers(QList<ServerIdentity> servers);
/// The identified servers of both lists, each one once with its latest state, and those of `first` first. The length is
/// limited.
[[nodiscard]] QList<ServerIdentity> unitedServers(
    const QList<ServerIdentity>& first, const QList<ServerIdentity>& more);

/// Gives each server of `stored` the state that it has in `seen`, if that is later.
void refreshServers(QList<ServerIdentity>& stored, const QList<ServerIdentity>& seen);

/// The masters of a deployment, and the earlier servers whose data they are known to have.
struct ServerLineage {
    QList<ServerIdentity> present {}; ///< empty if no server has answered; everything then counts as ThisServer
    QList<ServerIdentity> predecessors {};

    /// The one test of a stored identity. One common master suffices, because the others of a cluster or a quorum are
    /// replaced one at a time.
    [[nodiscard]] ServerOrigin originOf(const QList<ServerIdentity>& stored) const;
    /// Whether the data of a present server came from `stored`, which is also true of a copy.
    [[nodiscard]] bool hasDataOf(const QList<ServerIdentity>& stored) const;
    /// Whether a present server has loaded a backup of `stored`, which kept running.
    [[nodiscard]] bool isBackupOf(const QList<ServerIdentity>& stored) const;
    /// If `stored` is inherited, so is everything that it had inherited.
    void inherit(const QList<ServerIdentity>& stored, const QList<ServerIdentity>& itsPredecessors);
};

} // namespace lockscope
