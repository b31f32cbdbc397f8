// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/adapters/adapterpool.h"

#include "base/text/bytetext.h"
#include "lab/model/labtime.h"

#include <QThread>

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype adapterErrorsKept = 3;
/// A library may need several round trips for one operation: connect, authenticate, load a script, run it.
constexpr qint64 roundTripsPerAdapterCall = 8;

} // namespace

AdapterPool::AdapterPool(const RunPlan& plan, Hooks hooks)
    : m_plan(plan)
    , m_hooks(std::move(hooks))
    , m_clients(size_t(plan.config.clients))
    , m_releasedAt(plan.keys.size(), -1)
{
}

// If all runtimes started at once, each would take long enough to look hung.
void AdapterPool::open()
{
    for (int i = 0; i < QThread::idealThreadCount(); ++i)
        startNext();
}

void AdapterPool::startNext()
{
    if (m_started < m_clients.size())
        start(m_started++, false);
}

void AdapterPool::start(quint32 client, bool isRestart)
{
    AdapterSetup setup { {}, m_plan.prefix, m_plan.config.ttl, int(client) };
    for (const LabRoutes::Node& node : m_plan.routes.nodes)
        setup.servers.append(node.door);
    const auto onFailure = [this, client, isRestart, since = m_plan.now()](const Error& error) {
        const bool couldNotConnect = isRestart && !m_clients[client].isReady && m_plan.disruptedUntil >= since;
        if (!couldNotConnect) // otherwise restart() tries again
            m_hooks.onFailure(error);
    };
    m_clients[client].process = std::make_unique<AdapterProcess>(
        std::move(setup), AdapterProcess::Hooks { onFailure, [this] { return replyLimit(); } });
    m_clients[client].process->start(m_plan.config.adapter, [this, client, isRestart](const AdapterReply&) {
        m_clients[client].isReady = true;
        if (isRestart)
            return;
        startNext();
        if (++m_ready == m_clients.size())
            m_hooks.onReady();
    });
}

std::optional<Milliseconds> AdapterPool::replyLimit() const
{
    if (m_plan.isDisrupted())
        return std::nullopt;
    return m_plan.config.timeout + Milliseconds(roundTripsPerAdapterCall * m_plan.addedRoundTripNs / millisecond);
}

void AdapterPool::call(quint32 client, LockPhase phase, quint32 key, UniqueFunction<void(const LockAnswer&)> handler)
{
    if (phase == LockPhase::Acquire)
        m_clients[client].claim = key;
    m_clients[client].process->request({ phase, m_plan.keys[key] },
        [this, client, phase, handler = std::move(handler)](
            const AdapterReply& reply) mutable { handler(noteReply(m_clients[client], phase, reply)); });
}

LockAnswer AdapterPool::noteReply(Client& client, LockPhase phase, const AdapterReply& reply)
{
    const bool isYes = reply.kind == AdapterReply::Kind::Yes;
    if (phase == LockPhase::Release && client.claim)
        m_releasedAt[*client.claim] = m_plan.now();
    if (phase == LockPhase::Release || (phase == LockPhase::Acquire && !isYes))
        client.claim.reset();
    if (phase == LockPhase::Acquire)
        client.token = reply.token;
    LockAnswer answer;
    answer.kind = isYes ? LockAnswer::Kind::Ok : LockAnswer::Kind::Nil;
    answer.integer = reply.fence;
    if (reply.kind != AdapterReply::Kind::Error)
        return answer;
    answer.kind = LockAnswer::Kind::Failed;
    answer.error = ErrorKind::OutcomeUnknown;
    const QString message = adapterOperationName(phase) + QStringLiteral(": ") + displayText(reply.error, 200);
    if (m_errors.size() < adapterErrorsKept && !m_errors.contains(message))
        m_errors.append(message);
    return answer;
}

void AdapterPool::crash(quint32 client)
{
    m_clients[client].process->kill();
    m_clients[client].isReady = false;
    m_clients[client].claim.reset();
}

qint64 AdapterPool::takeFirst(std::deque<qint64>& lengths)
{
    if (lengths.empty())
        return 0;
    const qint64 first = lengths.front();
    lengths.pop_front();
    return first;
}

bool AdapterPool::restart(quint32 client)
{
    if (m_clients[client].process->isFinished() && !m_plan.isDisrupted())
        start(client, true);
    return m_clients[client].isReady;
}

bool AdapterPool::wasUnclaimed(quint32 key, qint64 since) const
{
    // After a fault, a library may report a refusal although its attempt has set the key.
    const qint64 disrupted = m_plan.disruptedUntil;
    if (disrupted >= 0 && disrupted >= since - m_plan.ttlNs - second)
        return false;
    return m_releasedAt[key] < since && !std::ranges::contains(m_clients, key, &Client::claim);
}

} // namespace lockscope
