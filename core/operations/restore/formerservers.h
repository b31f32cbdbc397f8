// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/auditentry.h"
#include "base/uniquefunction.h"
#include "redis/link/connection.h"

#include <QPointer>

#include <optional>

namespace lockscope {

/// What tells whether a lock that was on other servers belongs here now: a failover and a moved slot change the server,
/// and not the deployment. A value.
struct FormerServers {
    QList<QPointer<Connection>> masters; ///< those that have the lock's place now
    std::optional<ConnectionSpec> sentinels; ///< that told of them: they know which masters there were before
    std::shared_ptr<const CommandGate> gate;
    Milliseconds timeout { 0 };

    /// Whether the servers that the entry names are these, or of the same deployment. `handler` is called once, unless
    /// `parent` ends first.
    void compare(const AuditEntry& entry, QObject* parent, UniqueFunction<void(bool isOurs)> handler) const;
};

} // namespace lockscope
