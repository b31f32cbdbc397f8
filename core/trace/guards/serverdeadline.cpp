// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/guards/serverdeadline.h"

#include "base/randomtoken.h"
#include "redis/link/linkoptions.h"
#include "redis/link/monitorstream.h"
#include "redis/link/retire.h"
#include "trace/effects/tracepeer.h"

#include <algorithm>

namespace lockscope {

namespace {

/// Renewals follow the trace's checks, which run ten times per second.
constexpr Milliseconds shortestDirectDeadline { 500 };
/// Each renewal starts ssh or kubectl.
constexpr Milliseconds shortestTunnelDeadline { 4000 };

Milliseconds deadlineSpanSince(SteadyTime time) { return std::chrono::ceil<Milliseconds>(steadyNow() - time); }

/// No client has this address.
constexpr char unusedClientAddress[] = "0.0.0.0:0";

/// A proxy can pass any command to another server, where the ID alone would name another client.
Command deadlineKillCommand(const QByteArray& id, const QByteArray& address)
{
    return { "CLIENT", "KILL", "ID", id, "ADDR", address };
}

} // namespace

ServerDeadline::ServerDeadline(ConnectionSpec spec, Milliseconds timeout)
    : m_spec(std::move(spec))
    , m_timeout(timeout)
    , m_roundTrip(timeout)
{
}

ServerDeadline::~ServerDeadline() { withdraw(); }

void ServerDeadline::openNext(std::function<void()> onReady)
{
    m_next = std::make_unique<Connection>(
        m_spec, std::make_shared<CommandGate>(), oneTryOptions("lockscope-deadline", m_timeout));
    connect(m_next.get(), &Connection::ready, this, std::move(onReady));
    connect(m_next.get(), &Connection::lost, this, &ServerDeadline::abandon);
    m_next->open();
}

void ServerDeadline::ask(const Command& command, Step next)
{
    m_next->send(command, [this, next = std::move(next), sentAt = steadyNow()](const Result<ReplyView>& reply) {
        if (m_phase == Phase::Ended)
            return;
        if (!reply)
            return abandon(reply.error());
        m_roundTrip = std::min(m_roundTrip, deadlineSpanSince(sentAt));
        next(*reply);
    });
}

/// WAIT needs no key, so it also works in a cluster and with any key permissions. A replica accepts only XREAD.
Command ServerDeadline::blockingCommand(Milliseconds wait) const
{
    // A timeout of 0 would block forever.
    const QByteArray timeout = QByteArray::number(std::max<qint64>(wait.count(), 1));
    if (m_blocksWithWait)
        return { "WAIT", "1000000", timeout };
    return { "XREAD", "BLOCK", timeout, "STREAMS", QByteArray("unused:" + randomToken().left(12)), "$" };
}

void ServerDeadline::probe(ProbeHandler done)
{
    m_phase = Phase::Probing;
    m_onProbed = std::move(done);
    m_probedAt = steadyNow();

    const auto onId = [this](ReplyView reply) {
        const QByteArray ownId = QByteArray::number(reply.toInteger());
        ask(deadlineKillCommand(ownId, unusedClientAddress), [this, ownId](ReplyView) {
            ask({ "CLIENT", "LIST", "ID", ownId }, [this](ReplyView) { probeBlocking(); });
        });
    };
    openNext([this, onId] { ask({ "CLIENT", "ID" }, onId); });
}

void ServerDeadline::probeBlocking()
{
    // A renewal takes about as long as the probe so far, and the previous deadline must outlast it.
    const Milliseconds shortest = std::max(2 * deadlineSpanSince(m_probedAt),
        m_spec.endpoint().via.isEmpty() ? shortestDirectDeadline : shortestTunnelDeadline);

    m_next->send(blockingCommand(Milliseconds(1)), [this, shortest](const Result<ReplyView>& reply) {
        if (m_phase != Phase::Probing)
            return;
        if (!reply && isRefusal(reply.error()) && std::exchange(m_blocksWithWait, false))
            return probeBlocking();
        if (!reply)
            return abandon(reply.error());
        m_phase = Phase::Idle;
        std::exchange(m_onProbed, {})(shortest);
    });
}

void ServerDeadline::start(qint64 clientId, Milliseconds span)
{
    if (m_phase != Phase::Idle || clientId < 0) {
        withdraw();
        Q_EMIT failed(makeError(ErrorKind::ConnectionLost, {}, m_spec.endpoint().text()));
        return;
    }
    m_phase = Phase::Preparing;
    m_clientId = QByteArray::number(clientId);
    verifyNext([this, span] { replaceCurrent(span); });
}

/// After a restart, or behind a load balancer, the same ID can belong to another client.
void ServerDeadline::verifyNext(std::function<void()> onVerified)
{
    ask({ "CLIENT", "LIST", "ID", m_clientId }, [this, onVerified = std::move(onVerified)](ReplyView reply) {
        const std::vector<ListedClient> clients = parseListedClients(reply.bytes());
        const ListedClient client = clients.size() == 1 ? clients.front() : ListedClient();
        // At first the address is unknown, but the connection is the only one that has just asked for its ID.
        const bool isSame
            = m_clientAddress.isEmpty() ? client.lastCommand.startsWith("client") : client.address == m_clientAddress;
        if (client.name != MonitorStream::clientName || !isSame) {
            return abandon(makeError(ErrorKind::ConnectionLost, tr("the server does not list the MONITOR connection"),
                m_spec.endpoint().text()));
        }
        m_clientAddress = client.address;
        onVerified();
    });
}

void ServerDeadline::renew(SteadyTime readUntil, Milliseconds span)
{
    const SteadyTime end = readUntil + span;
    if (m_phase != Phase::Prepared || std::chrono::abs(end - m_currentEnd) < span / 4)
        return;
    // The server starts to count when the command arrives.
    const Milliseconds wait = std::chrono::floor<Milliseconds>(end - steadyNow()) - m_roundTrip / 2;
    if (wait.count() > 0)
        replaceCurrent(wait);
}

void ServerDeadline::replaceCurrent(Milliseconds wait)
{
    m_phase = Phase::Replacing;
    m_nextEnd = steadyNow() + wait;

    // The three commands leave in one write. The first matches no client; its reply shows that they have arrived, and
    // that CLIENT KILL is still permitted.
    ask(deadlineKillCommand(m_clientId, unusedClientAddress), [this](ReplyView) {
        const bool isFirst = !m_current;
        m_wasLate = hasPassed();
        retire(m_current);
        m_current = std::move(m_next);
        m_currentEnd = std::exchange(m_nextEnd, SteadyTime::max());

        m_phase = Phase::Preparing;
        openNext([this] { verifyNext([this] { m_phase = Phase::Prepared; }); });
        if (isFirst)
            Q_EMIT started();
    });
    if (m_phase != Phase::Replacing)
        return;
    const auto ignore = [](const Result<ReplyView>&) {};
    m_next->send(blockingCommand(wait), ignore, wait + m_timeout);
    m_next->send(deadlineKillCommand(m_clientId, m_clientAddress), ignore, wait + m_timeout);
}

bool ServerDeadline::hasPassed() const { return m_wasLate || steadyNow() >= std::min(m_currentEnd, m_nextEnd); }

void ServerDeadline::finish()
{
    // Without a prepared connection, the pending CLIENT KILL remains for as long as this object.
    if (std::exchange(m_phase, Phase::Ended) != Phase::Prepared)
        return;
    m_next->send(deadlineKillCommand(m_clientId, m_clientAddress), [this](const Result<ReplyView>& reply) {
        if (reply)
            withdraw();
    });
}

void ServerDeadline::withdraw()
{
    m_phase = Phase::Ended;
    m_wasLate = hasPassed();
    m_currentEnd = m_nextEnd = SteadyTime::max();
    retire(m_current);
    retire(m_next);
}

void ServerDeadline::abandon(const Error& error)
{
    const Phase phase = std::exchange(m_phase, Phase::Ended);
    if (phase == Phase::Probing) {
        withdraw();
        std::exchange(m_onProbed, {})(fail(error));
    } else if (phase != Phase::Ended && phase != Phase::Idle) {
        Q_EMIT failed(error);
    }
}

} // namespace lockscope

#include "moc_serverdeadline.cpp"
