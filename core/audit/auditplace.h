// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/auditentry.h"
#include "locks/status/watchstatus.h"

namespace lockscope {

/// Whether the action was sent to one of these servers, or to a master that one of them has replaced. One audit log
/// serves all servers, and a forwarded port can lead to any of them, so addresses are compared only if a run ID is
/// unknown. True if either side has neither.
[[nodiscard]] bool wasSentTo(const AuditEntry& entry, const QList<ServerIdentity>& servers);
/// The nodes of a watch, with their addresses.
[[nodiscard]] QList<ServerIdentity> addressedServers(const WatchStatus& status);

} // namespace lockscope
