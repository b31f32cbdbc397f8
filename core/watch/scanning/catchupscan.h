// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "watch/scanning/scanner.h"
#include "watch/state/droppedchanges.h"
#include "watch/state/verifyqueue.h"

#include <QSet>
#include <QTimer>

#include <deque>

namespace lockscope {

/// Finds the keys whose changes were dropped with a SCAN of its own, and reads them within the read budget. New names
/// go ahead of the flood, because a held lock has one. Known names follow only once changes are no longer dropped,
/// since a busy cache would change them again at once. Unchanged keys are never read. Engine thread.
class CatchUpScan {
public:
    /// All arguments outlive it.
    CatchUpScan(Connection& connection, const Clock& clock, VerifyQueue& queue, DroppedChanges& dropped);
    ~CatchUpScan() = default;
    Q_DISABLE_COPY_MOVE(CatchUpScan)

    /// Call it about every second. Returns whether a scan is due, and then begins the next interval. `keys`: DBSIZE.
    [[nodiscard]] bool takeTurn(quint64 keys);
    void start(Pace pace, quint64 keys);
    void stop();

private:
    void receive(QByteArrayView key);
    void forgetVanishedKeys();
    void feed();
    void request(std::deque<QByteArray>& names, VerifyQueue::Priority priority, size_t most);
    [[nodiscard]] double keysPerSecond() const;

    const Clock& m_clock;
    VerifyQueue& m_queue;
    DroppedChanges& m_dropped;
    Scanner m_scanner;
    QTimer m_ticker;
    std::deque<QByteArray> m_newNames; ///< in the order in which scans first returned them
    QSet<QByteArray> m_leftOver; ///< those of earlier scans, while a scan runs
    std::deque<QByteArray> m_knownNames;
    DroppedChanges::Mark m_mark = 0;
    std::optional<SteadyTime> m_intervalFrom; ///< the previous scan, or the first dropped change
};

} // namespace lockscope
