// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/link/connection.h"
#include "watch/scanning/scanpace.h"
#include "watch/scanning/scansplit.h"
#include "watch/scanning/typeprobe.h"
#include "watch/watchengine.h"

#include <QObject>
#include <QTimer>

namespace lockscope {

/// Walks the whole key space once with SCAN, as hard as nextScan() allows.
class Scanner final : public QObject {
    Q_OBJECT
public:
    /// Called for each key that matches; a key may come twice. The view dies with the call.
    using KeyHandler = UniqueFunction<void(QByteArrayView)>;
    using EndHandler = UniqueFunction<void(const Status&)>;

    /// One glob is left to the server; several are matched here, in one walk. None: all keys.
    Scanner(Connection& connection, const Clock& clock, QList<QByteArray> globs, QObject* parent = nullptr);
    void setHandlers(KeyHandler onKey, EndHandler onEnd);
    /// From the next start() on; must not be running.
    void setConnection(Connection& connection) { m_connection = &connection; }
    /// Likewise.
    void setGlobs(QList<QByteArray> globs) { m_globs = std::move(globs); }
    /// Lets an awaited scan at Pace::Auto keep several calls in flight over a slow link (ScanSplit), unless `kind` is
    /// opaque. Has no effect after `splitRejected`.
    void allowSplit(ScanCursor kind) { m_cursorKind = kind; }
    /// Tells, during the call of the key handler, what type the key does not have.
    [[nodiscard]] TypeProbe& types() { return m_types; }

    /// `keysExpected`: DBSIZE. `isAwaited`: a user waits for the result (MeasuredPace). Must not be running.
    void start(Pace pace, quint64 keysExpected, bool isAwaited = false);
    /// Ends without calling the end handler; answers still to come are ignored.
    void stop();
    [[nodiscard]] bool isRunning() const { return m_running; }
    /// Estimated while it runs (SCAN hides how many keys it examined), exact at the end.
    [[nodiscard]] quint64 keysScanned() const { return m_keysScanned; }
    /// While held back, no further call is sent: the reader cannot follow.
    void setHeldBack(bool heldBack);

Q_SIGNALS:
    /// The server's cursors failed verification, and the scan has stopped without calling the end handler.
    void splitRejected();

private:
    struct Call {
        quint64 run = 0;
        size_t range = 0; ///< of a split scan
        int count = 0;
        SteadyTime sentAt {};
        bool isFiltered = false; ///< by the server
    };

    [[nodiscard]] bool isMatchedByServer() const;
    [[nodiscard]] bool takePage(const Call& call, const ReplyView& reply);
    void scheduleNext(const Call& call);
    void sendTime(bool isEnd);
    void deliver();
    void sendNext();
    void receive(const Call& call, const Result<ReplyView>& reply);
    [[nodiscard]] bool isWanted(QByteArrayView key) const;
    void end(const Status& status);

    Connection* m_connection;
    const Clock& m_clock;
    QList<QByteArray> m_globs;
    KeyHandler m_onKey;
    EndHandler m_onEnd;
    QTimer m_pause;
    QByteArray m_cursor; ///< opaque
    Pace m_pace = Pace::Auto;
    ScanTimes m_times;
    std::optional<MeasuredPace> m_measured;
    qint64 m_callBeganUs = 0; ///< by the server's clock; 0: not measured
    QByteArray m_page; ///< the names of the last reply, end to end, until they are delivered
    std::vector<qsizetype> m_pageEnds;
    SteadyTime m_answeredAt {};
    SteadyTime m_deliveredAt {};
    quint64 m_run = 0;
    quint64 m_keysScanned = 0;
    quint64 m_keysExpected = 0;
    quint64 m_keysReturned = 0;
    std::optional<ScanSplit> m_split;
    Milliseconds m_stagger { 0 }; ///< between the calls of a split scan
    TypeProbe m_types;
    ScanCursor m_cursorKind = ScanCursor::Opaque;
    bool m_isSplitRejected = false;
    bool m_isSplitDecided = false; ///< for this scan
    bool m_running = false;
    bool m_heldBack = false;
    bool m_isTimeRefused = false;
    bool m_waiting = false; ///< the next call may go as soon as it is not held back
};

} // namespace lockscope
