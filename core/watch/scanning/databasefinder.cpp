// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/scanning/databasefinder.h"

#include "redis/link/linkoptions.h"
#include "redis/serverfacts.h"

namespace lockscope {

namespace {

constexpr auto lookInterval = 1s;

} // namespace

DatabaseFinder::DatabaseFinder(const ConnectionSpec& spec, const std::shared_ptr<const CommandGate>& gate,
    Milliseconds timeout, bool follow, QObject* parent)
    : QObject(parent)
    , m_connection(spec, gate, (follow ? linkOptions : oneTryOptions)("lockscope-databases", timeout))
    , m_follow(follow)
{
    connect(&m_connection, &Connection::ready, this, &DatabaseFinder::ask);
    connect(&m_connection, &Connection::lost, this, [this](const Error& error) {
        m_timer.stop();
        Q_EMIT failed(error);
    });
    connect(&m_timer, &QTimer::timeout, this, &DatabaseFinder::ask);
}

DatabaseFinder::~DatabaseFinder()
{
    blockSignals(true);
    m_connection.close();
}

void DatabaseFinder::start() { m_connection.open(); }

void DatabaseFinder::stop()
{
    m_timer.stop();
    m_connection.close();
}

void DatabaseFinder::ask()
{
    m_connection.send({ "INFO", "keyspace" }, [this](const Result<ReplyView>& reply) {
        if (!m_connection.isReady())
            return; // `lost` says why, or nobody wants to know any more
        // Whoever refuses once does so again, and keeps a log of it.
        if (!reply && isRefusal(reply.error()))
            m_timer.stop();
        else if (m_follow && !m_timer.isActive())
            m_timer.start(lookInterval);
        if (reply)
            Q_EMIT found(factsIn(reply->bytes()).databases.keys());
        else
            Q_EMIT failed(reply.error());
    });
}

} // namespace lockscope

#include "moc_databasefinder.cpp"
