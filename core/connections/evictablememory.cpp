// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/evictablememory.h"

#include "locks/names/namewords.h"
#include "redis/link/linkoptions.h"
#include "redis/link/retire.h"

#include <QTimer>

#include <algorithm>
#include <cmath>
#include <numeric>

namespace lockscope {

namespace {

/// The name, the value and the entries in the server's tables.
constexpr qint64 smallestEvictableKeyBytes = 64;
constexpr qsizetype mostSampledDatabases = 4;
constexpr qsizetype evictableSamplePage = 100;
constexpr int mostEvictableSamplePages = 10;
constexpr size_t wantedEvictableKeys = 80;

bool isNamedLikeALock(const QByteArray& name) { return lockWordIn(name) != LockWord::None; }

quint64 keyTotalOf(const QMap<qint32, quint64>& databases)
{
    return std::accumulate(databases.begin(), databases.end(), quint64(0));
}

/// The largest key counts only for itself, because one outlier would otherwise pass for thousands.
double extrapolatedBytes(const std::vector<EvictableSample::Key>& keys, double population)
{
    double sum = 0;
    double largest = 0;
    for (const EvictableSample::Key& key : keys) {
        sum += double(key.bytes);
        largest = std::max(largest, double(key.bytes));
    }

    const auto count = double(keys.size());
    if (population < count)
        return sum * population / count;
    const double usual = count > 1 ? (sum - largest) / (count - 1) : 0;
    return sum + usual * (population - count);
}

} // namespace

QMap<qint32, quint64> evictableKeysOf(const ServerFacts& facts)
{
    if (!facts.canEvict())
        return {};
    return facts.memoryPolicy.startsWith("allkeys-") ? facts.databases : facts.keysWithTtl;
}

void EvictableSample::leaveOut(const LockKeyTest& isLock)
{
    for (auto database = databases.begin(); database != databases.end(); ++database) {
        for (Key& key : database.value()) {
            if (key.bytes > 0 && isLock(database.key(), key.name))
                key.bytes = 0;
        }
    }
}

qint64 EvictableSample::estimateBytes(const ServerFacts& facts) const
{
    const QMap<qint32, quint64> populations = evictableKeysOf(facts);
    double bytes = 0;
    for (auto database = databases.begin(); database != databases.end(); ++database)
        bytes += extrapolatedBytes(database.value(), double(populations.value(database.key())));
    return qint64(std::clamp(bytes, 0.0, double(facts.memoryDataBytes)));
}

EvictableSampler::EvictableSampler(
    const Connection& like, ServerFacts facts, UniqueFunction<void(EvictableSample)> done)
    : m_spec(like.spec())
    , m_gate(like.gate())
    , m_timeout(like.options().commandTimeout)
    , m_facts(std::move(facts))
    , m_done(std::move(done))
{
    const QMap<qint32, quint64> populations = evictableKeysOf(m_facts);
    m_databasesLeft = populations.keys();
    m_databasesLeft.removeIf([&](qint32 database) { return populations.value(database) == 0; });
    std::ranges::sort(m_databasesLeft, std::greater(), [&](qint32 database) { return populations.value(database); });
    m_databasesLeft = m_databasesLeft.mid(0, mostSampledDatabases);
    QTimer::singleShot(0, this, &EvictableSampler::beginDatabase);
}

EvictableSampler::~EvictableSampler()
{
    // send() ignores the commands that end with a connection that is no longer the present one.
    const std::unique_ptr<Connection> connection = std::move(m_connection);
    if (connection)
        connection->blockSignals(true);
}

void EvictableSampler::beginDatabase()
{
    if (m_databasesLeft.isEmpty())
        return std::exchange(m_done, {})(std::move(m_sample));

    m_spec.database = m_databasesLeft.takeFirst();
    m_cursor = "0";
    m_pages = 0;
    m_unmeasured.clear();
    m_connection = std::make_unique<Connection>(m_spec, m_gate, oneTryOptions("lockscope-sample", m_timeout));
    connect(m_connection.get(), &Connection::ready, this, &EvictableSampler::scan);
    connect(m_connection.get(), &Connection::lost, this, [this] {
        m_sample.hasFailed = true;
        endDatabase();
    });
    m_connection->open();
}

void EvictableSampler::endDatabase()
{
    std::unique_ptr<Connection> connection = std::move(m_connection);
    if (!connection)
        return;

    retire(connection);
    QTimer::singleShot(0, this, &EvictableSampler::beginDatabase);
}

void EvictableSampler::send(const Command& command, UniqueFunction<void(const Result<ReplyView>&)> handler)
{
    if (!m_connection)
        return;
    m_connection->send(command, [this, handler = std::move(handler)](const Result<ReplyView>& reply) mutable {
        if (!m_connection)
            return;
        if (reply || isRefusal(reply.error()))
            return handler(reply);

        m_sample.hasFailed = true;
        endDatabase();
    });
}

/// SCAN returns the keys in the order of their hashes, so its first pages are a random sample.
void EvictableSampler::scan()
{
    const bool hasEnough = m_sample.databases[m_spec.database].size() >= wantedEvictableKeys;
    const bool hasSeenAll = m_pages > 0 && m_cursor == "0";
    if (hasEnough || hasSeenAll || m_pages == mostEvictableSamplePages)
        return endDatabase();

    ++m_pages;
    send({ "SCAN", m_cursor, "COUNT", QByteArray::number(evictableSamplePage) }, [this](const Result<ReplyView>& page) {
        if (!page || page->size() != 2)
            return endDatabase();

        m_cursor = page->at(0).toByteArray();
        QByteArrayList names;
        for (const ReplyView key : page->at(1)) {
            if (key.hasBytes() && names.size() < 2 * evictableSamplePage) // COUNT is only a hint
                names += key.toByteArray();
        }
        selectEvictable(names);
    });
}

void EvictableSampler::selectEvictable(QByteArrayList names)
{
    const auto evictable = double(evictableKeysOf(m_facts).value(m_spec.database));
    const double share = evictable / std::max(double(m_facts.databases.value(m_spec.database)), evictable);
    const auto others = std::ranges::stable_partition(names, isNamedLikeALock);
    if (share == 1 || others.empty() || !m_canReadTtl.value_or(true)) {
        // If the TTLs are unknown, the locks are presumed to be among the keys that have one.
        m_unmeasured = names.mid(0, qsizetype(std::ceil(share * double(names.size()))));
        return measure();
    }

    // An ACL often permits only the keys of locks, and each refusal counts among the server's errors.
    if (!m_canReadTtl.has_value()) {
        return send({ "PTTL", others.front() }, [this, names](const Result<ReplyView>& ttl) {
            m_canReadTtl = ttl.has_value();
            selectEvictable(names);
        });
    }

    m_pending = names.size();
    for (const QByteArray& name : std::as_const(names)) {
        send({ "PTTL", name }, [this, name](const Result<ReplyView>& ttl) {
            m_canReadTtl = *m_canReadTtl && ttl.has_value();
            if (ttl && ttl->toInteger() > 0)
                m_unmeasured += name;
            if (--m_pending == 0)
                measure();
        });
    }
}

void EvictableSampler::measure()
{
    const bool isRefused = !m_canMeasure.value_or(true);
    std::vector<EvictableSample::Key>& keys = m_sample.databases[m_spec.database];
    QByteArrayList batch;
    for (const QByteArray& name : std::exchange(m_unmeasured, {})) {
        if (isNamedLikeALock(name))
            keys.push_back({ name, 0 });
        else if (isRefused)
            keys.push_back({ name, presumedKeyBytes() });
        else if (m_canMeasure.has_value() || batch.isEmpty()) // the first key tests the permission
            batch += name;
        else
            m_unmeasured += name;
    }
    if (batch.isEmpty())
        return scan();

    m_pending = batch.size();
    for (const QByteArray& name : std::as_const(batch))
        send({ "MEMORY", "USAGE", name }, [this, name](const Result<ReplyView>& reply) { takeSize(name, reply); });
}

void EvictableSampler::takeSize(const QByteArray& name, const Result<ReplyView>& reply)
{
    m_canMeasure = m_canMeasure.value_or(true) && reply.has_value();
    m_sample.databases[m_spec.database].push_back({ name, reply ? reply->toInteger() : presumedKeyBytes() });
    if (--m_pending == 0)
        measure();
}

/// The average size says nothing if a key cannot be evicted, because that key may hold nearly all of the data.
qint64 EvictableSampler::presumedKeyBytes() const
{
    const quint64 keys = keyTotalOf(m_facts.databases);
    const bool areAllEvictable = keys > 0 && keyTotalOf(evictableKeysOf(m_facts)) == keys;
    return areAllEvictable ? m_facts.memoryDataBytes / qint64(keys) : smallestEvictableKeyBytes;
}

} // namespace lockscope
