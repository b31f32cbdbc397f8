// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/topology/sentinellink.h"

#include "redis/link/linkoptions.h"
#include "redis/link/retire.h"
#include "redis/topology/sentinelspec.h"

namespace lockscope {

namespace {

constexpr auto askInterval = 1s;

ConnectionOptions sentinelOptions(const TopologyOptions& options)
{
    ConnectionOptions result = linkOptions(options.clientName, options.timeout);
    result.backoffLimit = 500ms;
    return result;
}

/// Sentinel answers in flat lists of field, value, field, value.
QByteArray fieldOf(ReplyView list, QByteArrayView name)
{
    for (auto part = list.begin(); part != list.end(); ++part) {
        const bool isIt = (*part).bytes() == name;
        if (++part == list.end())
            break;
        if (isIt)
            return (*part).toByteArray();
    }
    return {};
}

std::optional<Endpoint> endpointOf(const QByteArray& host, const QByteArray& port, const Endpoint& asked)
{
    bool ok = false;
    const quint16 number = port.toUShort(&ok);
    if (!ok || number == 0 || host.isEmpty())
        return {};
    return Endpoint { QString::fromUtf8(host), number, {}, asked.via };
}

} // namespace

SentinelLink::SentinelLink(const ConnectionSpec& spec, const Endpoint& endpoint,
    std::shared_ptr<const CommandGate> gate, const TopologyOptions& options)
    : m_spec(sentinelSpec(spec, endpoint))
    , m_name(spec.sentinelMaster.toUtf8())
    , m_endpoint(endpoint)
    , m_gate(std::move(gate))
    , m_options(options)
{
    if (!m_spec.password.isEmpty() || !m_spec.user.isEmpty())
        m_alternative = withoutCredentials(m_spec);
    // A rejected token may only have expired, so a rejection does not show that the Sentinel needs none.
    if (m_alternative && m_spec.passwordProvider)
        std::swap(m_spec, *m_alternative);
    connect(&m_askTimer, &QTimer::timeout, this, &SentinelLink::ask);
}

SentinelLink::~SentinelLink()
{
    blockSignals(true);
    retire(m_connection);
    retire(m_subscriber);
}

void SentinelLink::open() { connectTo(m_spec); }

void SentinelLink::connectTo(const ConnectionSpec& spec)
{
    m_spec = spec;
    retire(m_connection);
    retire(m_subscriber);
    m_connection = std::make_unique<Connection>(m_spec, m_gate, sentinelOptions(m_options));
    connect(m_connection.get(), &Connection::ready, this, [this] {
        m_askTimer.start(askInterval);
        m_asking = false;
        ask();
        if (m_options.follow)
            m_subscriber->open({}, { "+switch-master", "+config-update-from", "+failover-end", "+sentinel" });
    });
    connect(m_connection.get(), &Connection::lost, this, &SentinelLink::handleLost);
    m_subscriber = std::make_unique<Subscriber>(m_spec, m_gate, sentinelOptions(m_options));
    m_subscriber->setMessageHandler([this](const PubSubMessage& message) { readEvent(message); });
    // Whatever was published before it stood was missed.
    connect(m_subscriber.get(), &Subscriber::subscribed, this, &SentinelLink::ask);
    m_connection->open();
}

bool SentinelLink::tryOtherCredentials(const Error& error)
{
    if (!m_alternative)
        return false;
    const bool isRejected = error.kind == ErrorKind::Authentication && error.serverCode != "NOAUTH";
    const bool needsLogin = error.kind == ErrorKind::Authentication || error.kind == ErrorKind::Permission;
    if (m_alternative->passwordProvider ? !needsLogin : !isRejected)
        return false;
    if (isRejected)
        m_rejection = error;
    QTimer::singleShot(0, this, [this, spec = *m_alternative] {
        m_isSwitching = false;
        connectTo(spec);
    });
    m_alternative.reset();
    m_isSwitching = true;
    return true;
}

void SentinelLink::handleLost(const Error& error)
{
    m_askTimer.stop();
    m_asking = false;
    m_subscriber->close();
    if (m_isSwitching || tryOtherCredentials(error))
        return;
    m_error = asSentinelError(error.serverCode == "NOAUTH" ? m_rejection.value_or(error) : error);
    Q_EMIT told();
}

void SentinelLink::ask()
{
    if (m_asking || !m_connection || !m_connection->isReady())
        return;
    m_askedAt = steadyNow();
    m_asking = true;
    m_connection->send({ "SENTINEL", "GET-MASTER-ADDR-BY-NAME", m_name },
        [this](const Result<ReplyView>& reply) { readMaster(reply); });
    m_connection->send(
        { "SENTINEL", "SENTINELS", m_name }, [this](const Result<ReplyView>& reply) { readOthers(reply); });
    m_connection->send({ "SENTINEL", "MASTER", m_name }, [this](const Result<ReplyView>& reply) { readEpoch(reply); });
}

bool SentinelLink::confirmSince(SteadyTime since)
{
    if (m_error || m_confirmedAt >= since)
        return true;

    ask();
    const SteadyTime now = steadyNow();
    m_awaitedSince = m_awaitedSince.value_or(now);
    return now - *m_awaitedSince >= longestTopologyReply;
}

bool SentinelLink::reportsFailoverOf(const Endpoint& master) const
{
    return m_failover && m_failover->replaced == master && steadyNow() - m_failover->at < m_failoverTimeout;
}

bool SentinelLink::hasRecentReply() const { return m_answered && steadyNow() - m_confirmedAt < m_failoverTimeout; }

void SentinelLink::readEvent(const PubSubMessage& message)
{
    // NAME OLD-HOST OLD-PORT NEW-HOST NEW-PORT
    const QByteArrayList words = message.payload.toByteArray().split(' ');
    if (message.channel == QByteArrayView("+switch-master") && words.size() == 5 && words.first() == m_name) {
        if (const std::optional<Endpoint> replaced = endpointOf(words.at(1), words.at(2), m_endpoint))
            m_failover = { *replaced, steadyNow() };
    }
    ask();
}

/// During the last phase of a failover, only SENTINEL MASTER still names the old master.
void SentinelLink::readFailover(ReplyView master)
{
    if (const qint64 timeoutMs = fieldOf(master, "failover-timeout").toLongLong(); timeoutMs > 0)
        m_failoverTimeout = std::min<Milliseconds>(Milliseconds(timeoutMs), 24h);

    const std::optional<Endpoint> named = endpointOf(fieldOf(master, "ip"), fieldOf(master, "port"), m_endpoint);
    if (named && fieldOf(master, "flags").contains("failover_in_progress"))
        m_failover = { *named, steadyNow() };
    else if (m_failover && m_failover->replaced == named && m_failover->at < m_askedAt)
        m_failover.reset(); // the failover was aborted
}

void SentinelLink::readMaster(const Result<ReplyView>& reply)
{
    m_answer.reset();
    m_error.reset();
    if (reply && reply->size() >= 2)
        m_answer = endpointOf(reply->at(0).toByteArray(), reply->at(1).toByteArray(), m_endpoint);
    else if (!reply)
        m_error = reply.error();
}

void SentinelLink::readOthers(const Result<ReplyView>& reply)
{
    if (!reply)
        return;
    m_others.clear();
    for (const ReplyView sentinel : *reply) {
        if (const auto place = endpointOf(fieldOf(sentinel, "ip"), fieldOf(sentinel, "port"), m_endpoint))
            m_others.append(*place);
    }
}

void SentinelLink::readEpoch(const Result<ReplyView>& reply)
{
    m_asking = false;
    if (m_isSwitching || (m_error && tryOtherCredentials(*m_error))) {
        m_error.reset();
        return;
    }
    m_answered = m_answered || !m_error;
    if (!m_error && m_master && m_answer && m_master != m_answer)
        m_failover = { *m_master, steadyNow() };
    if (!m_error)
        m_master = m_answer;

    // Where it may not be asked, all Sentinels count the same.
    if (reply) {
        m_epoch = fieldOf(*reply, "config-epoch").toLongLong();
        m_isMasterDown = fieldOf(*reply, "flags").contains("_down");
        readFailover(*reply);
    }

    if (reply || isRefusal(reply.error())) {
        m_confirmedAt = m_askedAt;
        m_awaitedSince.reset();
    }
    Q_EMIT told();
}

} // namespace lockscope

#include "moc_sentinellink.cpp"
