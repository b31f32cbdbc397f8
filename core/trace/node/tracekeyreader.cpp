// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/node/tracekeyreader.h"

#include "families/model/redissonnames.h"
#include "families/waiterreader.h"

#include <QSet>

#include <algorithm>

namespace lockscope {

namespace {

constexpr size_t mostQueueCounts = 500;
constexpr const char* lockChannelStart = "redisson_lock__channel:";
constexpr const char* semaphoreChannelStart = "redisson_sc:";

Command tracedContentCommand(const TraceReadRequest& request)
{
    const QByteArray count = QByteArray::number(request.isPolled ? PolledKeys::mostReadMembers : maximumSampleElements);
    switch (request.type) {
    case KeyType::Hash:
        return { "HSCAN", request.key, "0", "COUNT", count };
    case KeyType::Set:
        return { "SSCAN", request.key, "0", "COUNT", count };
    case KeyType::SortedSet:
        return { "ZRANGE", request.key, "0", count, "WITHSCORES" };
    case KeyType::List:
        return { "LRANGE", request.key, "0", count };
    default:
        return { "GETRANGE", request.key, "0",
            QByteArray::number(request.isPolled ? PolledKeys::longestSharedValue : maximumTokenBytes) };
    }
}

void takeTracedContent(KeySample& sample, ReplyView reply)
{
    if (sample.type == KeyType::String) {
        sample.value = reply.toByteArray();
        return;
    }
    const bool isScan = sample.type == KeyType::Hash || sample.type == KeyType::Set;
    const bool hasPairs = sample.type == KeyType::Hash || sample.type == KeyType::SortedSet;
    bool isName = true;
    for (const ReplyView item : isScan ? reply.at(1) : reply) {
        const QByteArray bytes = item.toByteArray().left(maximumTokenBytes + 1);
        if (isName && sample.elements.size() == size_t(maximumSampleElements))
            break;
        if (isName)
            sample.elements.push_back({ bytes });
        else if (sample.type == KeyType::Hash)
            sample.elements.back().value = bytes;
        else
            sample.elements.back().score = bytes.toDouble();
        isName = !hasPairs || !isName;
    }
    sample.size = sample.elements.size();
}

void readTracedMember(
    Connection& connection, const TraceReadRequest& request, const std::shared_ptr<TraceReading>& reading)
{
    const char* name = request.type == KeyType::Hash ? "HGET" : (request.type == KeyType::Set ? "SISMEMBER" : "ZSCORE");
    connection.send({ name, request.key, request.member }, [reading](const Result<ReplyView>& reply) {
        reading->hasContent = reply.has_value();
        reading->exists = reply && (reading->sample.type == KeyType::Set ? reply->toInteger() == 1 : !reply->isNil());
        if (reading->exists && reading->sample.type == KeyType::Hash)
            reading->sample.value = reply->toByteArray().left(maximumTokenBytes + 1);
    });
    if (request.hasFieldTtl && request.type == KeyType::Hash) {
        connection.send(
            { "HPTTL", request.key, "FIELDS", "1", request.member }, [reading](const Result<ReplyView>& reply) {
                reading->sample.ttlMs = reply ? reply->at(0).toInteger(-1) : -1;
            });
    }
}

void readTracedContent(
    Connection& connection, const TraceReadRequest& request, const std::shared_ptr<TraceReading>& reading)
{
    // First, because reading the content resets the idle time on servers without CLIENT NO-TOUCH.
    const bool skipsContent = request.isPolled && request.type == KeyType::Other;
    if (!request.isPolled || skipsContent) {
        connection.send({ "OBJECT", "IDLETIME", request.key },
            [reading](const Result<ReplyView>& reply) { reading->idleSeconds = reply ? reply->toInteger(-1) : -1; });
    }
    if (!skipsContent) {
        connection.send(tracedContentCommand(request), [reading](const Result<ReplyView>& reply) {
            reading->hasContent = reply.has_value();
            if (reply)
                takeTracedContent(reading->sample, *reply);
            reading->isPartial = reading->sample.size >= quint64(maximumSampleElements) * 3 / 4;
        });
    }
    connection.send({ "TYPE", request.key }, [reading](const Result<ReplyView>& reply) {
        if (reply && reply->bytes() != "none")
            reading->sample.type = keyTypeByName(reply->bytes());
    });
}

void readTracedKey(Connection& connection, const TraceReadRequest& request, const std::shared_ptr<bool>& isSelected,
    const std::shared_ptr<std::vector<TraceReading>>& readings)
{
    const auto reading = std::make_shared<TraceReading>();
    reading->database = request.database;
    reading->sample.key = request.key;
    reading->sample.type = request.type;
    reading->member = request.member;
    reading->isPolled = request.isPolled;
    if (request.member.isEmpty())
        readTracedContent(connection, request, reading);
    else
        readTracedMember(connection, request, reading);
    connection.send({ "PTTL", request.key }, [reading, isSelected, readings](const Result<ReplyView>& reply) {
        const bool isMember = !reading->member.isEmpty();
        reading->isRefused = !*isSelected || (!reply && reply.error().kind == ErrorKind::Permission)
            || (reply && isMember && !reading->hasContent);
        if (!reply && !reading->isRefused)
            return;
        if (reply && reading->sample.ttlMs < 0)
            reading->sample.ttlMs = reply->toInteger();
        reading->exists = reading->sample.ttlMs != -2 && (reading->exists || !isMember);
        readings->push_back(*reading);
    });
}

/// Sends SELECT when the database changes, and says whether it succeeded once its reply has arrived.
class TracedDatabase {
public:
    TracedDatabase(Connection& connection, qint32 home)
        : m_connection(connection)
        , m_home(home)
        , m_current(home)
    {
    }
    ~TracedDatabase() { select(m_home); }
    Q_DISABLE_COPY_MOVE(TracedDatabase)

    const std::shared_ptr<bool>& select(qint32 database)
    {
        if (std::exchange(m_current, database) == database)
            return m_isSelected;
        m_isSelected = std::make_shared<bool>(false);
        // If SELECT is not permitted, the connection has never left its own database.
        m_connection.send({ "SELECT", QByteArray::number(database) },
            [isSelected = m_isSelected, isHome = database == m_home](
                const Result<ReplyView>& reply) { *isSelected = reply.has_value() || isHome; });
        return m_isSelected;
    }

private:
    Connection& m_connection;
    const qint32 m_home;
    qint32 m_current;
    std::shared_ptr<bool> m_isSelected = std::make_shared<bool>(true);
};

struct QueuedLock {
    const TracedKey* key = nullptr;
    WaiterSource source {};

    [[nodiscard]] const QByteArray& channel() const
    {
        return source.kind == WaiterSource::Kind::Channel ? source.name : source.channel;
    }
};

/// The locks that are held or had waiters, if their library shows its waiters. Those with waiters come first, and the
/// others take turns.
std::vector<QueuedLock> queuedLocksOf(NodeTrace& node, const FamilyRegistry& registry)
{
    std::vector<QueuedLock> locks;
    for (const auto& [id, key] : node.settledKeys()) {
        if (key.family == FamilyId::None || (key.trace.state() != TracedLock::State::Held && key.queued <= 0))
            continue;
        if (WaiterSource source = registry.family(key.family).waiters(key.key); source.kind != WaiterSource::Kind::None)
            locks.push_back({ &key, std::move(source) });
    }
    std::ranges::sort(locks, {}, [](const QueuedLock& lock) {
        const TracedKey& key = *lock.key;
        return std::tuple(key.queueCountedUs != 0 && key.queued <= 0, key.queueCountedUs, key.trace.changedUs());
    });
    return locks;
}

/// A database that stores only locks may have been empty before the trace.
QSet<qint32> databasesInUse(const QList<qint32>& usedDatabases, const NodeTrace& node)
{
    QSet<qint32> databases(usedDatabases.begin(), usedDatabases.end());
    if (const std::optional<std::vector<ListedClient>>& clients = node.clients()) {
        for (const ListedClient& client : *clients)
            databases += std::max(client.database, 0);
    }
    return databases;
}

/// Adds the channels whose lock exists in one of the databases to `held`.
void findFairLocks(Connection& connection, qint32 home, const QSet<qint32>& databases, const QByteArrayList& channels,
    const std::shared_ptr<QSet<QByteArray>>& held)
{
    TracedDatabase selection(connection, home);
    for (const qint32 database : databases) {
        for (const QByteArray& channel : channels) {
            const std::shared_ptr<bool> isSelected = selection.select(database);
            connection.send({ "TYPE", lockOfRedissonChannel(channel) },
                [held, channel, isSelected](const Result<ReplyView>& reply) {
                    if (reply && *isSelected && reply->bytes() == "hash")
                        held->insert(channel);
                });
        }
    }
}

} // namespace

void readTracedKeys(Connection& connection, qint32 database, const std::vector<TraceReadRequest>& requests,
    const std::shared_ptr<std::vector<TraceReading>>& readings)
{
    TracedDatabase selection(connection, database);
    for (const TraceReadRequest& request : requests)
        readTracedKey(connection, request, selection.select(request.database), readings);
}

void seedLocksOfChannels(const QByteArrayList& channels, qint32 database, NodeTrace& node)
{
    size_t seeds = 0;
    const auto isFollowed
        = [&](const QByteArray& key) { return node.keys().all().contains(traceKeyId(database, traceView(key))); };
    for (const QByteArray& channel : channels) {
        TraceSeed seed { {}, database, KeyType::Hash, node.registry().byName("redisson") };
        if (channel.startsWith(semaphoreChannelStart)) {
            seed = { semaphoreOfRedissonChannel(channel), database, KeyType::String,
                node.registry().byName("redisson-semaphore") };
            // A semaphore with expiring permits has the same channel, and its holders are a lock of their own.
            if (seed.key.isEmpty() || isFollowed(redissonTagged(seed.key) + ":timeout"))
                continue;
        } else if (isRedissonFairChannel(channel)) {
            node.addFairWaiter(database, channel);
            continue;
        } else if (channel.startsWith(lockChannelStart)) {
            seed.key = lockOfRedissonChannel(channel);
            if (seed.key.isEmpty() || isFollowed(seed.key))
                continue;
        } else {
            continue;
        }
        if (++seeds > mostQueueCounts)
            return node.setReached(TraceLimit::Subscribers);
        node.addSeed(seed);
        node.setQueued(database, seed.key, 1);
    }
}

void seedSubscribedLocks(Connection& connection, qint32 database, NodeTrace& node)
{
    const auto addSeeds = [&node, database](const Result<ReplyView>& reply) {
        if (!reply) {
            if (isRefusal(reply.error()))
                node.setReached(TraceLimit::Channels);
            return;
        }
        QByteArrayList channels;
        for (const ReplyView channel : *reply)
            channels += channel.toByteArray();
        seedLocksOfChannels(channels, database, node);
    };
    for (const char* start : { lockChannelStart, semaphoreChannelStart }) {
        const QByteArray pattern = QByteArray(start) + '*';
        connection.send({ "PUBSUB", "CHANNELS", pattern }, addSeeds);
        // Redisson uses sharded subscriptions in a cluster, which a proxy can make look like a single server.
        const bool isCluster = connection.spec().memberOf == Topology::Cluster;
        connection.send({ "PUBSUB", "SHARDCHANNELS", pattern }, [addSeeds, isCluster](const Result<ReplyView>& reply) {
            if (reply || (isCluster && reply.error().kind == ErrorKind::Permission))
                addSeeds(reply);
        });
    }
}

void checkFairWaiters(Connection& connection, qint32 database, const QList<qint32>& usedDatabases, NodeTrace& node)
{
    const QByteArrayList channels = node.fairWaiters().channelsToCheck(node.nowUs());
    if (channels.isEmpty())
        return;

    std::vector<WaiterSource> sources;
    for (const QByteArray& channel : channels)
        sources.push_back({ WaiterSource::Kind::Channel, channel });

    const auto held = std::make_shared<QSet<QByteArray>>();
    findFairLocks(connection, database, databasesInUse(usedDatabases, node), channels, held);
    countWaiters(connection, sources, [&node, channels, held](const std::vector<WaiterReading>& readings) {
        using enum FairWaiters::Reading;
        for (qsizetype i = 0; i < channels.size(); ++i) {
            const qint64 count = readings[size_t(i)].count;
            const FairWaiters::Reading ofSubscriber = held->contains(channels[i]) ? HeldElsewhere : Subscribed;
            if (count >= 0)
                node.fairWaiters().applyReading(channels[i], count > 0 ? ofSubscriber : Unsubscribed, node.nowUs());
        }
    });
}

void countQueuedClients(Connection& connection, qint32 database, NodeTrace& node, const FamilyRegistry& registry)
{
    std::vector<QueuedLock> locks = queuedLocksOf(node, registry);
    QHash<QByteArray, int> locksOfChannel;
    for (const QueuedLock& lock : locks)
        ++locksOfChannel[lock.channel()];
    const auto skipped = std::span(locks).subspan(std::min(locks.size(), mostQueueCounts));
    // The stream shows the waiters of a hold that began during the trace.
    node.setReached(TraceLimit::Subscribers, std::ranges::any_of(skipped, [](const QueuedLock& lock) {
        return lock.key->queueCountedUs == 0 && lock.key->trace.counts().acquisitions == 0;
    }));
    locks.resize(locks.size() - skipped.size());
    std::ranges::stable_sort(locks, {}, [](const QueuedLock& lock) { return lock.key->database; });
    TracedDatabase selection(connection, database);
    for (const QueuedLock& lock : locks) {
        const WaiterSource& source = lock.source;
        // Channels are common to all databases, so a subscriber can be waiting for a lock of this name in another.
        const bool isAmbiguous = locksOfChannel.value(lock.channel()) > 1;
        const auto add = [&node, total = std::make_shared<qint64>(0), isAmbiguous,
                             isSelected = selection.select(lock.key->database), db = lock.key->database,
                             name = lock.key->key](const Result<ReplyView>& reply) {
            if (!reply && reply.error().kind == ErrorKind::Permission)
                node.setReached(TraceLimit::Subscribers);
            if (!reply || !*isSelected)
                return;
            const qint64 count = (reply->isArray() ? reply->at(1) : *reply).toInteger();
            if (reply->isArray() && isAmbiguous && count > 0)
                node.setReached(TraceLimit::Subscribers);
            else
                *total = std::max(*total, count);
            node.setQueued(db, name, *total);
        };
        if (source.kind != WaiterSource::Kind::Channel)
            connection.send({ source.kind == WaiterSource::Kind::List ? "LLEN" : "ZCARD", source.name }, add);
        if (const QByteArray& channel = lock.channel(); !channel.isEmpty()) {
            connection.send({ "PUBSUB", "NUMSUB", channel }, add);
            if (!connection.hasRefused("PUBSUB SHARDNUMSUB"))
                connection.send({ "PUBSUB", "SHARDNUMSUB", channel }, add);
        }
    }
}

} // namespace lockscope
