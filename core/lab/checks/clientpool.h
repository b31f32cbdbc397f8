// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/checks/checkclient.h"
#include "lab/model/stressconfig.h"

#include <deque>

namespace lockscope {

/// Keeps clients between trials, because starting a runtime can take seconds. One thread.
class CheckClientPool {
public:
    /// `config` outlives the pool.
    CheckClientPool(const StressConfig& config, QList<ConnectionSpec> servers, QByteArray prefix);

    /// A client that may still be starting. Each client has one TTL, because adapters may read it from `init` only.
    [[nodiscard]] std::unique_ptr<CheckClient> take(Milliseconds ttl, bool mustBeNew);
    /// `client` holds no lock, and has no open request.
    void giveBack(std::unique_ptr<CheckClient> client);

private:
    const StressConfig& m_config;
    AdapterSetup m_setup;
    std::deque<std::unique_ptr<CheckClient>> m_idle; ///< oldest first
};

} // namespace lockscope
