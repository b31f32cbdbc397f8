// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/databasechoice.h"
#include "memory/memoryfiles.h"

// Files are named after an address, but their contents belong to a server, which can have several addresses. Every
// function blocks on I/O; any thread.

namespace lockscope {

/// Whether the end of the file has the ID of a server of `lineage`.
[[nodiscard]] bool mentionsServers(const QString& file, const ServerLineage& lineage);
/// The files of other addresses that mention a server of `lineage`. Their readers must still test each entry, because
/// an address can have led to several servers. Empty for a sandbox.
[[nodiscard]] QList<EvidenceFiles> filesOfOtherNames(const QList<ConnectionSpec>& specs, const ServerLineage& lineage);
/// The files of this address, followed by filesOfOtherNames().
[[nodiscard]] QList<EvidenceFiles> filesOfAllNames(const QList<ConnectionSpec>& specs, const ServerLineage& lineage);
/// The lineage of these servers, with the predecessors that earlier commands have found.
[[nodiscard]] ServerLineage storedLineage(const QList<ConnectionSpec>& specs, const QList<ServerIdentity>& present);
/// The incidents about these servers and locks beside the standard recordings other than that of `specs`. Files that
/// cannot be read are skipped.
[[nodiscard]] QList<RecordedIncident> incidentsOfOtherNames(const QList<ConnectionSpec>& specs,
    const QList<ServerIdentity>& present, const DatabaseChoice& databases, const LockSelection& selection);

} // namespace lockscope
