// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "watch/scanning/scanner.h"
#include "watch/state/verifyqueue.h"

#include <deque>

namespace lockscope {

/// Reads the keys that sampled scans skip, at the idle pace. It has its own SCAN, because it can take minutes and the
/// regular scans must not wait for it. Engine thread.
class Backfill final : public QObject {
    Q_OBJECT
public:
    using KeyTest = UniqueFunction<bool(QByteArrayView)>;

    /// `connection` and `queue` outlive it. `isWanted` selects the keys to read.
    Backfill(Connection& connection, const Clock& clock, VerifyQueue& queue, KeyTest isWanted);

    /// Does nothing while it is running. `keysExpected`: DBSIZE.
    void start(Pace pace, quint64 keysExpected);
    void stop();
    [[nodiscard]] bool isRunning() const { return m_ticker.isActive(); }

Q_SIGNALS:
    void completed(); ///< every wanted key was read

private:
    void feed();

    VerifyQueue& m_queue;
    KeyTest m_isWanted;
    Scanner m_scanner;
    QTimer m_ticker;
    std::deque<QByteArray> m_names; ///< kept out of the queue, where a backlog would delay the checks of known locks
    QByteArray m_lastRequested;
};

} // namespace lockscope
