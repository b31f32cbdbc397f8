// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/execute/failoverwait.h"

#include "base/async/singleshot.h"

#include <utility>

namespace lockscope {

namespace {

constexpr Milliseconds failoverDeadlineInterval { 10 };
constexpr Milliseconds failoverPollInterval { 100 };

} // namespace

Endpoint masterEndpointOf(const TopologyMap& map, const QByteArray& key)
{
    const int index = map.isKnown() ? map.masterOf(key) : -1;
    return index < 0 ? Endpoint() : map.masters.at(index).spec.endpoint();
}

FailoverWait::FailoverWait(ServerTopology& topology)
    : m_topology(topology)
{
    setUpSingleShot(m_evaluation, this, &FailoverWait::evaluate);
    setUpSingleShot(m_poll, &m_topology, &ServerTopology::refresh);
    connect(&m_topology, &ServerTopology::replied, this, [this] { m_evaluation.start(0); });
}

void FailoverWait::add(Request request, Handler handler)
{
    m_pending.push_back({ std::move(request), std::move(handler), steadyNow() });
    m_evaluation.start(0);
}

void FailoverWait::cancel()
{
    for (Pending& pending : m_pending)
        pending.isCanceled = true;
    evaluate();
}

void FailoverWait::close()
{
    for (Pending& pending : std::exchange(m_pending, {}))
        pending.handler(MasterState::Undecided);
}

void FailoverWait::evaluate()
{
    for (Pending& pending : std::exchange(m_pending, {})) {
        if (const std::optional<MasterState> state = stateOf(pending))
            pending.handler(*state);
        else
            m_pending.push_back(std::move(pending));
    }
    if (m_pending.empty())
        return;

    if (!m_evaluation.isActive())
        m_evaluation.start(failoverDeadlineInterval);
    if (m_topology.isFailingOver() && !m_poll.isActive())
        m_poll.start(failoverPollInterval);
}

std::optional<MasterState> FailoverWait::stateOf(const Pending& pending)
{
    const Request& request = pending.request;
    if (pending.isCanceled && request.isCancelable)
        return MasterState::Undecided;
    if (masterEndpointOf(m_topology.map(), request.key) != request.master)
        return MasterState::Replaced;

    const auto elapsed = steadyNow() - pending.since;
    if (!m_topology.confirmSince(pending.since) && elapsed < request.replyLimit)
        return std::nullopt;
    if (!m_topology.isFailingOver())
        return MasterState::Unchanged;

    if (pending.isCanceled || elapsed >= request.failoverLimit)
        return MasterState::Undecided;
    return std::nullopt;
}

} // namespace lockscope
