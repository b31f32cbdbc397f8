// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/checks/clientpool.h"

#include "lab/checks/strategyclient.h"
#include "lab/model/strategyregistry.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr size_t mostIdleCheckClients = 8;

} // namespace

CheckClientPool::CheckClientPool(const StressConfig& config, QList<ConnectionSpec> servers, QByteArray prefix)
    : m_config(config)
    , m_setup { std::move(servers), std::move(prefix) }
{
}

std::unique_ptr<CheckClient> CheckClientPool::take(Milliseconds ttl, bool mustBeNew)
{
    std::erase_if(m_idle, [](const auto& client) { return client->failure().has_value(); });
    const auto idle = std::ranges::find(m_idle, ttl, &CheckClient::ttl);
    if (idle != m_idle.end() && !mustBeNew) {
        std::unique_ptr<CheckClient> client = std::move(*idle);
        m_idle.erase(idle);
        return client;
    }

    m_setup.ttl = ttl;
    std::unique_ptr<CheckClient> client = m_config.usesAdapter()
        ? makeAdapterClient(m_setup, m_config.adapter, m_config.timeout)
        : makeStrategyClient(m_setup, *findStrategy(m_config.strategy));
    ++m_setup.client; // adapters may derive their tokens from this number
    client->start();
    return client;
}

void CheckClientPool::giveBack(std::unique_ptr<CheckClient> client)
{
    m_idle.push_back(std::move(client));
    if (m_idle.size() > mostIdleCheckClients)
        m_idle.pop_front();
}

} // namespace lockscope
