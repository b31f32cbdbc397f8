// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/watchsync.h"

#include "watch/watcheddatabases.h"

#include <QPointer>

namespace lockscope {

namespace {

constexpr Milliseconds syncCheckInterval { 10 };
/// The reads of the first round can make the server expire a key. The second round collects that notification.
constexpr int syncMarkerRounds = 2;

bool takesPartInSync(const WatchedDatabase& database)
{
    return database.watcher && database.watcher->link() == LinkState::Ready;
}

} // namespace

WatchSync::WatchSync(
    const WatchedDatabases& databases, UniqueFunction<bool()> isMerged, UniqueFunction<void()> handler, QObject* parent)
    : QObject(parent)
    , m_databases(databases)
    , m_isMerged(std::move(isMerged))
    , m_handler(std::move(handler))
{
    connect(&m_check, &QTimer::timeout, this, &WatchSync::advance);
    m_check.start(syncCheckInterval);
}

void WatchSync::advance()
{
    if (m_awaitedMarkers > 0 || !isIdle())
        return;
    if (m_rounds < syncMarkerRounds)
        return sendMarkers();
    if (!m_isMerged())
        return;

    m_check.stop();
    deleteLater();
    m_handler();
}

bool WatchSync::isIdle() const
{
    bool areAllIdle = m_databases.isSettled();
    m_databases.forEach([&areAllIdle](const WatchedDatabase& database) {
        if (takesPartInSync(database) && !database.watcher->isIdle())
            areAllIdle = false;
    });
    return areAllIdle;
}

void WatchSync::sendMarkers()
{
    ++m_rounds;
    m_databases.forEach([this](const WatchedDatabase& database) {
        if (!takesPartInSync(database))
            return;
        database.watcher->markChanges(awaitMarker());
        database.watcher->markReplies(awaitMarker());
    });
}

UniqueFunction<void(Status)> WatchSync::awaitMarker()
{
    ++m_awaitedMarkers;
    return [self = QPointer(this)](const Status& status) {
        if (!self)
            return;
        --self->m_awaitedMarkers;

        // A refusal arrives in order, like any other reply.
        if (!status && !isRefusal(status.error()))
            self->m_rounds = 0;
    };
}

} // namespace lockscope
