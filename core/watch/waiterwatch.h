// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/link/connection.h"
#include "watch/load/loadbudget.h"
#include "watch/state/locktracker.h"

#include <QObject>
#include <QTimer>

namespace lockscope {

struct WaiterReading;

/// Counts the waiters of every lock whose library stores them in Redis, within the load budget. Locks on screen are
/// counted once a second; all locks are counted in rotation, at most 200 a second. Engine thread.
class WaiterWatch final : public QObject {
    Q_OBJECT
public:
    WaiterWatch(Connection& connection, LockTracker& tracker, LoadBudget& budget, QObject* parent = nullptr);

    void start();
    void stop();
    /// The locks on screen.
    void setLocks(std::vector<LockId> ids);

Q_SIGNALS:
    void changed(); ///< the tracker has new counts

private:
    /// The locks whose waiters are counted in one write.
    struct Batch {
        std::vector<LockId> ids;
        std::vector<WaiterCount> counts;
        std::vector<WaiterSource> sources;
    };

    void ask();
    void rotate();
    /// Ignores a lock whose library stores no waiters.
    void add(Batch& batch, LockId id);
    void send(Batch batch);
    void take(LockId id, WaiterCount count, const WaiterReading& reading);

    Connection& m_connection;
    LockTracker& m_tracker;
    LoadBudget& m_budget;
    QTimer m_timer;
    QTimer m_rotation;
    std::vector<LockId> m_ids;
    size_t m_next = 0; ///< how far this round has come: the budget may not last for all at once
    quint32 m_nextSlot = 0; ///< of the rotation
    SteadyTime m_reportsZerosUntil {};
    int m_unanswered = 0;
    bool m_wasRefused = false; ///< during this rotation
};

} // namespace lockscope
