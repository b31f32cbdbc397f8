// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/inspect/releasedkey.h"
#include "operations/model/lockoperation.h"

#include <QSet>
#include <QTimer>

namespace lockscope {

/// Starts a ReleasedKey in the pipeline of each release on one master, so that no hold fits in between and the release
/// takes no additional round trip. WATCH is exact, but serves only one key on each connection; the other keys of a
/// batch are tracked. It opens at most two connections. A child of the master's connection; engine thread.
class ReleaseObserver final : public QObject {
    Q_OBJECT
public:
    ReleaseObserver(Connection& master, std::shared_ptr<const CommandGate> gate, Milliseconds timeout);
    ~ReleaseObserver() override;
    /// Null if the master has none.
    [[nodiscard]] static ReleaseObserver* of(const Connection& master);

    /// Finds out what the server allows. Releases are observed from then on, as long as a copy of `ticket` exists.
    void prepare(const QByteArray& key, const WatchTicket& ticket);

    struct Release {
        QByteArray key; ///< in which the next holder appears
        bool isOneOfSeveral = false; ///< ForceReleaseTarget::isOneOfSeveral
        bool allowsWatch = true; ///< false: the connection needs its WATCH for further releases
    };
    /// Call this right after a release was queued on `link`, which is any connection to the master. Returns whether the
    /// key is observed.
    bool observe(Connection& link, const Release& release);
    /// Takes ownership of an idle connection on which keys are observed. Only a few are kept open.
    void adopt(Connection* link);
    /// What was started for the last release of `key`; null if nothing was.
    [[nodiscard]] std::shared_ptr<ReleasedKey> take(const QByteArray& key) { return m_released.take(key); }

private:
    enum class Support : quint8 { Untested, Testing, Available, Missing };

    void probe();
    void probeWatch();
    void probeTracking();
    [[nodiscard]] bool claimWatch(const Connection& link, const std::shared_ptr<ReleasedKey>& released);
    void closeIfUnused();

    Connection& m_master;
    const std::shared_ptr<const CommandGate> m_gate;
    const Milliseconds m_timeout;
    std::vector<std::weak_ptr<const char>> m_tickets;
    QSet<QByteArray> m_expected; // keys
    Support m_watch = Support::Untested;
    Support m_tracking = Support::Untested;
    KeyTracker m_tracker;
    QHash<QByteArray, std::shared_ptr<ReleasedKey>> m_released;
    std::weak_ptr<ReleasedKey> m_watchedOnMaster;
    bool m_hasMasterWatched = false;
    QList<Connection*> m_adopted; // children
    std::unique_ptr<Connection> m_probe; // a proxy may close the connection at a command that it does not know
    QTimer m_cleanup;
};

} // namespace lockscope
