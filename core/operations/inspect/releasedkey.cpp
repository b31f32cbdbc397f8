// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/inspect/releasedkey.h"

#include <algorithm>

namespace lockscope {

void endWatch(Connection& link, UniqueFunction<void(const Result<bool>&)> handler)
{
    const auto isRefused = std::make_shared<bool>(false);
    link.send({ "MULTI" }, [isRefused](const Result<ReplyView>& reply) { *isRefused = !reply; });
    link.send({ "EXEC" }, [&link, isRefused, handler = std::move(handler)](const Result<ReplyView>& reply) mutable {
        // Writes were disabled between the two commands. The open transaction would swallow all later commands.
        const bool isGated
            = !reply && (reply.error().kind == ErrorKind::NotArmed || reply.error().kind == ErrorKind::ReadOnly);
        if (isGated && !*isRefused) {
            link.close(ErrorKind::ConnectionLost);
            link.open();
        }
        handler(reply.transform([](ReplyView results) { return !results.isArray(); }));
    });
}

ReleasedKey::ReleasedKey(Connection& link, const QByteArray& key)
    : m_link(&link)
    , m_reconnects(link.traffic().reconnects)
    , m_key(key)
{
}

void ReleasedKey::watch(bool isOnlyHolder)
{
    m_isWatched = true;
    m_isGapless = isOnlyHolder;

    // The release itself may have triggered an earlier WATCH.
    endWatch(*m_link, [self = shared_from_this()](const Result<bool>& ended) {
        if (!ended)
            self->stop();
    });
    sendWatch();
    readExistence();
}

/// Tracking never proves that the key stayed free: the long pipeline of a batch can be split behind any release.
void ReleasedKey::track(KeyTracker& tracker)
{
    m_tracker = &tracker;
    tracker.trackNextRead(*m_link, m_key);
    readExistence();
}

void ReleasedKey::sendWatch()
{
    if (!m_link)
        return;
    m_link->send({ "WATCH", m_key }, [self = shared_from_this()](const Result<ReplyView>& reply) {
        if (!reply)
            self->stop();
    });
}

void ReleasedKey::readExistence()
{
    if (!m_link)
        return;
    m_link->send({ "EXISTS", m_key }, [self = shared_from_this()](const Result<ReplyView>& reply) {
        self->m_releasedAt = steadyNow();
        self->m_wasDeleted = reply && reply->toInteger(-1) == 0;
        if (self->m_wasDeleted && self->m_tracker)
            self->m_tracker->noteMissing(self->m_key);
    });
}

void ReleasedKey::check(UniqueFunction<void()> done)
{
    const bool isIntact = m_link && m_link->traffic().reconnects == m_reconnects;
    m_isGapless = m_isGapless && isIntact;
    if (!m_isWatched || !isIntact || !m_wasDeleted || m_writtenAt)
        return done();

    endWatch(*m_link, [self = shared_from_this(), done = std::move(done)](const Result<bool>& isWritten) mutable {
        self->m_isChecked = true;
        if (!isWritten) {
            self->m_isGapless = false;
            self->stop();
        } else if (*isWritten) {
            self->m_writtenAt = steadyNow();
        }
        done();
    });
    // The server reads this together with EXEC, so the key stays watched.
    sendWatch();
}

std::optional<Milliseconds> ReleasedKey::createdAfter() const
{
    const std::optional<SteadyTime> writtenAt = m_tracker ? m_tracker->writtenAt(m_key) : m_writtenAt;
    if (!m_wasDeleted || !writtenAt)
        return {};
    return std::max(std::chrono::duration_cast<Milliseconds>(*writtenAt - m_releasedAt), Milliseconds(0));
}

bool ReleasedKey::awaitsReport() const
{
    return m_link && m_wasDeleted && m_tracker && m_tracker->isReady() && !createdAfter();
}

} // namespace lockscope
