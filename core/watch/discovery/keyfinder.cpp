// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/discovery/keyfinder.h"

#include "base/async/singleshot.h"
#include "base/config/typedbytes.h"
#include "base/text/shortkey.h"
#include "families/heuristics/plainfamily.h"
#include "families/model/redissonnames.h"
#include "redis/link/linkoptions.h"
#include "redis/serverfacts.h"

namespace lockscope {

namespace {

/// For each fit, and for keys with and without a lock's name, so that a million cache entries cannot hide a lock.
constexpr qsizetype mostFoundKeys = 100;
/// On a slow link, a scan of more keys can use up the time limit, so smaller databases come first.
constexpr quint64 longScanKeys = 10'000;

QByteArray lockOfWaitersChannel(const QByteArray& channel)
{
    const QByteArray lock = lockOfRedissonChannel(channel);
    const QByteArray semaphore = semaphoreOfRedissonChannel(channel);
    if (!lock.isEmpty() || !semaphore.isEmpty())
        return lock + semaphore;
    const qsizetype tag = channel.indexOf(":{");
    return channel.startsWith("redisson_rwlock") && tag > 0 && channel.endsWith('}')
        ? channel.sliced(tag + 2).chopped(1)
        : QByteArray();
}

} // namespace

KeyFinder::KeyFinder(TopologyMap map, std::shared_ptr<const CommandGate> gate, WatchOptions watch, LockQuery query)
    : m_gate(std::move(gate))
    , m_watch(std::move(watch))
    , m_query(std::move(query))
{
    for (const auto& master : std::as_const(map.masters)) {
        Place place { master.spec, true };
        const QList<qint32>& chosen = m_watch.databases.numbers;
        for (const qint32 database : chosen.isEmpty() ? QList { master.spec.database } : chosen) {
            place.spec.database = database;
            m_places.append(place);
            place.isFirstOfMaster = false;
        }
    }
    setUpSingleShot(m_limit, this, [this] {
        m_found.isComplete = false;
        finish();
    });
}

KeyFinder::~KeyFinder()
{
    m_onEnd = {};
    finish();
}

void KeyFinder::start(Milliseconds limit, KeyHandler onKey, EndHandler onEnd)
{
    m_onKey = std::move(onKey);
    m_onEnd = std::move(onEnd);
    m_limit.start(limit);
    QTimer::singleShot(0, this, &KeyFinder::searchNext);
}

void KeyFinder::searchNext()
{
    if (m_places.isEmpty() || m_isFinished)
        return finish();
    m_scanner.reset();
    m_connection.reset();
    m_place = m_places.takeFirst();
    m_connection
        = std::make_unique<Connection>(m_place.spec, m_gate, oneTryOptions("lockscope-search", m_watch.commandTimeout));
    m_isSearching = true;
    connect(m_connection.get(), &Connection::ready, this, &KeyFinder::searchPlace);
    connect(m_connection.get(), &Connection::lost, this, [this] { endPlace(false); });
    m_connection->open();
}

void KeyFinder::searchPlace()
{
    const qint32 database = m_place.spec.database;
    if (!m_found.databases.contains(database))
        m_found.databases.append(database);
    if (m_place.isFirstOfMaster && m_query.mayBeName()) {
        addOtherDatabases();
        searchChannels();
    }
    // Unlike EXISTS, TYPE has never reset the idle time. The other masters of a cluster reply with an error.
    m_connection->send({ "TYPE", m_query.text() }, [this, database](const Result<ReplyView>& reply) {
        if (m_place.isPostponed)
            return endPlace(true);
        if (reply && reply->bytes() != "none")
            add({ .database = database, .key = m_query.text(), .fit = NameFit::Words, .exists = true });
        // The operator has asked for no scans on the master.
        const bool needsScan = !m_query.name().isEmpty() || isShortKey(m_query.text());
        if (!needsScan || m_place.spec.scanOnReplica)
            return endPlace(!needsScan);
        if (m_isSearching)
            scan();
    });
}

void KeyFinder::addOtherDatabases()
{
    m_connection->send({ "INFO", "keyspace" }, [this](const Result<ReplyView>& reply) {
        if (!reply)
            return;
        qsizetype next = 0;
        while (next < m_places.size() && !m_places[next].isFirstOfMaster)
            ++next;
        const QMap<qint32, quint64> sizes = factsIn(reply->bytes()).databases;
        QList<qint32> others = sizes.keys();
        others.removeIf(
            [this](qint32 one) { return one == m_place.spec.database || m_watch.databases.numbers.contains(one); });
        std::ranges::sort(others, {}, [&sizes](qint32 one) { return std::pair(sizes.value(one), one); });
        QList<Place> small;
        for (const qint32 database : std::as_const(others)) {
            Place other { m_place.spec };
            other.spec.database = database;
            if (sizes.value(database) <= longScanKeys && sizes.value(m_place.spec.database) > longScanKeys)
                small.append(other);
            else
                m_places.insert(next++, other);
        }
        m_place.isPostponed = !small.isEmpty();
        if (m_place.isPostponed)
            m_places = small + QList { Place { m_place.spec } } + m_places;
    });
}

void KeyFinder::searchChannels()
{
    m_connection->send({ "PUBSUB", "CHANNELS", QByteArray("redisson_" + m_query.name().serverGlob()) },
        [this, database = m_place.spec.database](const Result<ReplyView>& reply) {
            for (qsizetype i = 0; reply && i < qsizetype(reply->size()); ++i) {
                const QByteArray key = lockOfWaitersChannel(reply->at(i).bytes().toByteArray());
                add({ .database = database, .key = key, .fit = m_query.fit(key), .isLock = true, .hasWaiters = true });
            }
        });
}

void KeyFinder::scan()
{
    const QByteArray glob
        = isShortKey(m_query.text()) ? candidatesOfShortened(m_query.text()) : m_query.name().serverGlob();
    m_scanner = std::make_unique<Scanner>(*m_connection, SystemClock::instance(), QByteArrayList { glob });
    m_scanner->setHandlers(
        [this](QByteArrayView key) {
            if (const NameFit fit = m_query.fit(key); fit != NameFit::None)
                add({ .database = m_place.spec.database, .key = key.toByteArray(), .fit = fit, .exists = true });
        },
        [this](const Status& status) { endPlace(status.has_value()); });
    m_connection->send({ "DBSIZE" }, [this](const Result<ReplyView>& reply) {
        if (m_isSearching && m_connection->isReady())
            m_scanner->start(m_watch.pace, reply ? quint64(std::max<qint64>(reply->toInteger(), 0)) : 0, true);
    });
}

void KeyFinder::add(LockMatch match)
{
    if (match.fit == NameFit::None || m_isFinished)
        return;
    const bool mayBeLock = match.isLock || hasLockLikeName(match.key);
    qsizetype& kept = m_kept[(match.fit == NameFit::Words ? 2U : 0U) + (mayBeLock ? 1U : 0U)];
    if (kept >= mostFoundKeys && match.key != m_query.text())
        return;
    ++kept;
    if (match.exists)
        m_onKey(match.key);
    // Only one key has this short form. The scanner cannot be stopped within its own handler.
    if (m_query.kind() == LockQuery::Kind::Key && isShortKeyOf(m_query.text(), match.key))
        QTimer::singleShot(0, this, &KeyFinder::finish);
    m_found.matches.append(std::move(match));
}

void KeyFinder::endPlace(bool isComplete)
{
    if (!std::exchange(m_isSearching, false))
        return;
    m_found.isComplete = m_found.isComplete && isComplete;
    // The connection cannot be replaced within its own handlers.
    QTimer::singleShot(0, this, &KeyFinder::searchNext);
}

void KeyFinder::finish()
{
    if (std::exchange(m_isFinished, true))
        return;
    m_isSearching = false;
    m_limit.stop();
    if (m_scanner)
        m_scanner->stop();
    if (m_connection)
        m_connection->close();
    std::ranges::sort(m_found.databases);
    if (m_onEnd)
        m_onEnd(std::move(m_found));
}

} // namespace lockscope
