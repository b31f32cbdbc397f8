// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/topology/sentineltopology.h"

#include "base/async/singleshot.h"
#include "base/logging.h"
#include "redis/link/linkoptions.h"
#include "redis/link/retire.h"
#include "redis/redistext.h"
#include "redis/topology/sentinellink.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr auto roleRetry = 100ms;
constexpr size_t mostSentinels = 32;

/// Somebody is there, and lets us in or not.
bool isAnswer(const Error& error) { return isFinal(error) || isRefusal(error) || error.kind == ErrorKind::Tls; }

} // namespace

SentinelTopology::SentinelTopology(
    ConnectionSpec spec, std::shared_ptr<const CommandGate> gate, TopologyOptions options)
    : m_spec(std::move(spec))
    , m_gate(std::move(gate))
    , m_options(std::move(options))
{
    setUpSingleShot(m_retry, this, [this] {
        if (m_candidate && m_candidate->isReady())
            m_candidate->send({ "ROLE" }, [this](const Result<ReplyView>& reply) { handleRole(reply); });
    });
    setUpSingleShot(m_judgeSoon, this, &SentinelTopology::judge);
    connect(&m_judgeSoon, &QTimer::timeout, this, &ServerTopology::replied);
}

SentinelTopology::~SentinelTopology()
{
    blockSignals(true);
    stop();
}

void SentinelTopology::start()
{
    m_running = true;
    for (const Endpoint& endpoint : m_spec.endpoints)
        addSentinel(endpoint);
}

void SentinelTopology::stop()
{
    m_running = false;
    m_retry.stop();
    m_judgeSoon.stop();
    retire(m_candidate);
    m_candidatePlace.reset();
    m_sentinels.clear();
}

void SentinelTopology::refresh()
{
    for (const auto& sentinel : m_sentinels)
        sentinel->ask();
}

// Only the leader knows of a running failover, and the URI need not name the leader.
bool SentinelTopology::confirmSince(SteadyTime since)
{
    bool isConfirmed = !m_judgeSoon.isActive();
    for (const auto& sentinel : m_sentinels)
        isConfirmed = sentinel->confirmSince(since) && isConfirmed;
    return isConfirmed;
}

bool SentinelTopology::isFailingOver() const { return m_candidatePlace || isFailoverReported(); }

/// Also by a Sentinel that has since become unreachable, and in a reply that judge() has not seen yet.
bool SentinelTopology::isFailoverReported() const
{
    const auto reports = [this](const auto& sentinel) {
        const bool namesSuccessor = sentinel->hasRecentReply() && sentinel->master() && sentinel->master() != m_master
            && sentinel->epoch() > m_masterEpoch;
        const bool isCurrent = sentinel->epoch() >= m_masterEpoch;
        return namesSuccessor || (isCurrent && sentinel->reportsFailoverOf(*m_master));
    };
    return m_master && std::ranges::any_of(m_sentinels, reports);
}

void SentinelTopology::addSentinel(const Endpoint& endpoint)
{
    const bool known = std::any_of(
        m_sentinels.begin(), m_sentinels.end(), [&](const auto& sentinel) { return sentinel->endpoint() == endpoint; });
    if (known || m_sentinels.size() >= mostSentinels)
        return;
    m_sentinels.push_back(std::make_unique<SentinelLink>(m_spec, endpoint, m_gate, m_options));
    SentinelLink* added = m_sentinels.back().get();
    // Judging may add Sentinels and end the asking: not from within one's answer.
    connect(added, &SentinelLink::told, this, [this] { m_judgeSoon.start(0); });
    QTimer::singleShot(0, added, [added] { added->open(); });
}

const SentinelLink* SentinelTopology::best() const
{
    const SentinelLink* result = nullptr;
    for (const auto& sentinel : m_sentinels) {
        if (!sentinel->error() && sentinel->master() && (!result || sentinel->epoch() > result->epoch()))
            result = sentinel.get();
    }
    return result;
}

void SentinelTopology::judge()
{
    if (!m_running)
        return;
    for (size_t i = 0; i < m_sentinels.size(); ++i) {
        const QList<Endpoint> others = m_sentinels[i]->others();
        for (const Endpoint& endpoint : others)
            addSentinel(endpoint);
    }
    const SentinelLink* const chosen = best();
    if (!chosen) {
        handleRefusal();
        return;
    }
    if (m_master != chosen->master()) {
        if (isOutdated(*chosen))
            return;
        m_epoch = chosen->epoch();
        if (m_candidatePlace != chosen->master())
            verify(*chosen->master(), chosen->isMasterDown());
        return;
    }

    // The Sentinel that has named the candidate may only have lost its connection.
    if (m_candidatePlace && isFailoverReported())
        return;
    m_epoch = m_masterEpoch = chosen->epoch();
    setError(std::nullopt);
    retire(m_candidate);
    m_candidatePlace.reset();
}

/// The reachable Sentinels may have missed a failover, and still name the deposed master. Unless that failover was
/// recent, a majority is believed anyway, because Sentinels that were set up anew restart their epochs.
bool SentinelTopology::isOutdated(const SentinelLink& sentinel) const
{
    if (sentinel.epoch() >= m_epoch)
        return false;

    const Endpoint& named = *sentinel.master();
    const auto agrees = [&named](const auto& other) { return !other->error() && other->master() == named; };
    const auto hasReplacedIt = [&named](const auto& other) { return other->reportsFailoverOf(named); };
    const bool isMajority = size_t(std::ranges::count_if(m_sentinels, agrees)) * 2 > m_sentinels.size();
    return !isMajority || std::ranges::any_of(m_sentinels, hasReplacedIt);
}

// None of them names a master: some may still be silent, some unreachable, and some may not tell us.
void SentinelTopology::handleRefusal()
{
    const Error* refusal = nullptr;
    const Error* fault = nullptr;
    size_t ignorant = 0;
    for (const auto& sentinel : m_sentinels) {
        if (const auto& error = sentinel->error())
            (isFinal(*error) ? refusal : fault) = &*error;
        else if (sentinel->hasAnswered())
            ++ignorant;
        else
            return; // its answer is still to come
    }
    const Error unknown
        = makeError(ErrorKind::Server, RedisText::tr("Sentinel has no master named %1").arg(m_spec.sentinelMaster));
    const Error& worst = ignorant > 0 ? unknown : fault ? *fault : *refusal;
    if (!fault && !map().isKnown())
        Q_EMIT failed(worst);
    setError(worst);
}

void SentinelTopology::verify(const Endpoint& candidate, bool isDown)
{
    qCInfo(logRedis).noquote() << "Sentinel names" << candidate.text();
    retire(m_candidate);
    m_retry.stop();
    m_candidatePlace = candidate;
    ConnectionOptions options = linkOptions(m_options.clientName, m_options.timeout);
    options.backoffLimit = 200ms;
    ConnectionSpec spec = memberSpec(m_spec, candidate);
    if (isDown)
        spec.toldBy.clear(); // it is away, not out of our reach
    m_candidate = std::make_unique<Connection>(spec, m_gate, options);
    connect(m_candidate.get(), &Connection::ready, this, [this] { m_retry.start(0); });
    connect(m_candidate.get(), &Connection::lost, this, [this](const Error& error) {
        // Who refuses us, or speaks no TLS, will tell it better to those who come to work.
        if (isAnswer(error))
            handleRole(fail(error));
        else
            setError(error);
    });
    m_candidate->open();
}

void SentinelTopology::handleRole(const Result<ReplyView>& reply)
{
    if (!m_candidatePlace)
        return;
    const bool isOther = reply && reply->at(0).bytes() != "master";
    const bool isUnsure = !reply && !isAnswer(reply.error());
    if (isOther || isUnsure) {
        m_retry.start(roleRetry);
        return;
    }
    m_master = std::exchange(m_candidatePlace, std::nullopt);
    m_masterEpoch = m_epoch;
    retire(m_candidate);
    setError(std::nullopt);
    TopologyMap map;
    map.kind = Topology::Sentinel;
    map.masters = { MasterNode { memberSpec(m_spec, *m_master), {} } };
    setMap(std::move(map));
}

} // namespace lockscope

#include "moc_sentineltopology.cpp"
