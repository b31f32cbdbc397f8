// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/inspect/keytracker.h"

#include <QPointer>

namespace lockscope {

/// Notices whether a key that a release has deleted on one master is created again, however briefly. If the key
/// survives the release, nothing is concluded, because waiters and other holders write to it too. Engine thread.
class ReleasedKey : public std::enable_shared_from_this<ReleasedKey> {
public:
    /// The release has just been queued on `link`. Call watch() or track() at once.
    ReleasedKey(Connection& link, const QByteArray& key);

    /// Uses the connection's only WATCH. `isOnlyHolder`: the lock takes no other release than this one.
    void watch(bool isOnlyHolder);
    void track(KeyTracker& tracker);
    /// Gives up the connection's WATCH.
    void stop() { m_link.clear(); }

    /// Asks the server about the WATCH, if there is one. `done` is called exactly once, possibly at once.
    void check(UniqueFunction<void()> done);

    [[nodiscard]] const QByteArray& key() const { return m_key; }
    /// From the release until the creation was noticed; empty if none was.
    [[nodiscard]] std::optional<Milliseconds> createdAfter() const;
    /// Whether the key certainly has not existed between the release and the last check().
    [[nodiscard]] bool hasStayedFree() const { return m_isChecked && m_isGapless && !m_writtenAt; }
    /// Whether the server will report the creation by itself.
    [[nodiscard]] bool awaitsReport() const;

private:
    void sendWatch();
    void readExistence();

    QPointer<Connection> m_link;
    const quint64 m_reconnects; // a reconnection drops WATCH and tracking
    const QByteArray m_key;
    QPointer<KeyTracker> m_tracker;
    SteadyTime m_releasedAt {};
    std::optional<SteadyTime> m_writtenAt; // by WATCH
    bool m_isWatched = false;
    bool m_wasDeleted = false;
    bool m_isGapless = false;
    bool m_isChecked = false;
};

/// Ends the WATCH of `link` with an empty transaction. `handler` is called exactly once, with whether a watched key was
/// written.
void endWatch(Connection& link, UniqueFunction<void(const Result<bool>&)> handler);

} // namespace lockscope
