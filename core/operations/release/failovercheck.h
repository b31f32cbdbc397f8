// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/model/serveridentity.h"
#include "redis/link/connection.h"

#include <optional>

namespace lockscope {

/// Asks the Sentinels whether a master is being replaced. During a failover, the old master accepts writes for several
/// seconds after its replica was promoted, and those writes are lost. A value; used on the engine thread.
struct FailoverCheck {
    std::optional<ConnectionSpec> sentinels {}; ///< empty if the deployment has no Sentinels
    std::shared_ptr<const CommandGate> gate {};

    /// `handler` is called once, possibly before the function returns, unless `parent` is destroyed first.
    void run(const ServerIdentity& master, QObject* parent, UniqueFunction<void(bool isReplaced)> handler) const;
};

} // namespace lockscope
