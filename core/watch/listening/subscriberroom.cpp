// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/listening/subscriberroom.h"
#include "families/familyregistry.h"

#include <limits>
#include <numeric>
#include <utility>

namespace lockscope {

namespace {

/// Between samples, the estimate follows the number of keys.
constexpr auto longestEvictableSampleUse = 5min;
constexpr auto shortestEvictableSampleUse = 10s;
constexpr double populationChangeForNewSample = 0.2;

quint64 evictableKeyCount(const ServerFacts& facts)
{
    const QMap<qint32, quint64> databases = evictableKeysOf(facts);
    return std::accumulate(databases.begin(), databases.end(), quint64(0));
}

bool hasKnownMemoryLimit(const ServerFacts& facts) { return facts.memoryLimitBytes > 0 && facts.memoryUsedBytes >= 0; }

} // namespace

SubscriberRoom::SubscriberRoom(Connection& connection, UniqueFunction<void()> onChanged, LockKeyTest isLock)
    : m_connection(connection)
    , m_onChanged(std::move(onChanged))
    , m_isLock(std::move(isLock))
{
}

void SubscriberRoom::begin(const ServerFacts& facts)
{
    takeFacts(facts);
    m_isConfigReadable = facts.configReadable;
    m_isInfoRefused = facts.infoRefusal.has_value();
    m_isUndecided = !m_hasDecided;
    decide();
    recheck();
}

void SubscriberRoom::take(const ServerFacts& facts, std::optional<ReceivedMessages> received)
{
    const bool wasReading = readsLimits();
    takeFacts(facts);
    m_rate.takeReceived(received, steadyNow());
    if (!wasReading)
        recheck();
    decideAndReport();
}

void SubscriberRoom::takeFacts(const ServerFacts& facts)
{
    if (facts.runId != m_facts.runId || facts.memoryPolicy != m_facts.memoryPolicy) {
        m_sampler.reset();
        m_sampledAt.reset();
        m_sample = {};
    }
    if (facts.readAtMs != m_facts.readAtMs)
        m_rate.takeChanges(facts.changes, steadyNow());
    m_facts = facts;
}

void SubscriberRoom::recheck()
{
    if (m_isLock)
        m_sample.leaveOut(m_isLock);
    if (!readsLimits())
        return;

    if (readsMemoryLimit())
        readSetting("maxmemory", m_memoryLimitSetting);
    readSetting("maxmemory-clients", m_clientsSetting);
    m_connection.send({ "CONFIG", "GET", "client-output-buffer-limit" },
        [this](const Result<ReplyView>& reply) { receiveBufferSetting(reply); });
}

void SubscriberRoom::readSetting(const char* name, QByteArray& value)
{
    m_connection.send({ "CONFIG", "GET", name }, [&value](const Result<ReplyView>& reply) {
        if (reply && reply->size() == 2)
            value = reply->at(1).toByteArray();
    });
}

void SubscriberRoom::receiveBufferSetting(const Result<ReplyView>& reply)
{
    if (!reply && !isRefusal(reply.error()))
        return;

    m_isConfigReadable = reply && reply->size() == 2;
    m_bufferSetting = m_isConfigReadable ? reply->at(1).toByteArray() : QByteArray();
    decideAndReport();
}

ServerFacts SubscriberRoom::memoryFacts() const
{
    ServerFacts facts = m_facts;
    if (readsMemoryLimit()) { // at most the whole limit is free
        facts.memoryLimitBytes = m_memoryLimitSetting.toLongLong();
        facts.memoryUsedBytes = 0;
    }
    return facts;
}

bool SubscriberRoom::dependsOnRate() const
{
    const ServerFacts facts = memoryFacts();
    const qint64 largestNeed = subscriberNeedBytes(m_settings.limits, std::numeric_limits<float>::max());
    return hasKnownMemoryLimit(facts) && largestNeed > subscriberRoomBytes(facts, m_sample.estimateBytes(facts));
}

bool SubscriberRoom::isSampleOutdated() const
{
    const auto population = double(evictableKeyCount(m_facts));
    if (population == 0 || !m_sampledAt)
        return population > 0;

    const SteadyTime::duration age = steadyNow() - *m_sampledAt;
    const auto sampled = double(m_sampledPopulation);
    const bool hasChanged = std::abs(population - sampled) > sampled * populationChangeForNewSample;
    return age > longestEvictableSampleUse || (age > shortestEvictableSampleUse && (hasChanged || m_sample.hasFailed));
}

void SubscriberRoom::startSample()
{
    m_sampledPopulation = evictableKeyCount(m_facts);
    m_sampler = std::make_unique<EvictableSampler>(m_connection, m_facts, [this](EvictableSample sample) {
        m_sampler.reset();
        m_sampledAt = steadyNow();
        sample.leaveOut([](qint32, QByteArrayView key) { return FamilyRegistry::instance().isDeclaredName(key); });
        if (m_isLock)
            sample.leaveOut(m_isLock);
        // A lost connection is no news about the keys.
        if (sample.hasFailed && !m_sample.databases.isEmpty())
            sample.databases = m_sample.databases;
        m_sample = std::move(sample);
        decideAndReport();
    });
}

/// The earlier decision stands while a reading that the rule needs is under way.
void SubscriberRoom::decide()
{
    if (readsLimits() && !m_bufferSetting)
        return;

    const ServerFacts facts = memoryFacts();
    const SubscriberLimits limits
        = subscriberLimitsIn(m_bufferSetting.value_or(QByteArray()), m_clientsSetting, facts.memoryLimitBytes);
    const Settings settings { limits, facts.memoryLimitBytes, facts.memoryPolicy };
    if (std::exchange(m_settings, settings) != settings)
        m_verdict.reset();

    const qint64 need = subscriberNeedBytes(limits, m_rate.bytesPerSecond());
    qint64 room = std::numeric_limits<qint64>::max();
    if (hasKnownMemoryLimit(facts)) {
        const bool needsEvictions = subscriberRoomBytes(facts, 0) < m_verdict.sufficientRoomBytes(need);
        if (needsEvictions && !m_sampler && isSampleOutdated())
            startSample();
        if (needsEvictions && m_sampler)
            return;
        room = subscriberRoomBytes(facts, m_sample.estimateBytes(facts));
    }

    m_verdict.take(need, room, steadyNow());
    m_hasDecided = true;
    m_isUndecided = false;
}

void SubscriberRoom::decideAndReport()
{
    const std::pair before(m_isUndecided, shortage());
    decide();
    if (std::pair(m_isUndecided, shortage()) != before)
        m_onChanged();
}

} // namespace lockscope
