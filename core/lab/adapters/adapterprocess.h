// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/platform/childprocess.h"
#include "base/uniquefunction.h"
#include "lab/adapters/adapterprotocol.h"

#include <QTimer>

#include <deque>
#include <functional>

namespace lockscope {

/// One adapter process: sends requests, matches replies, and detects an adapter that exits, hangs, floods or breaks the
/// protocol. Text from the adapter leaves this class with the servers' passwords masked. The destructor kills the
/// process and its descendants. One thread; must not be deleted from within its own handlers.
class AdapterProcess final : public QObject {
public:
    using ReplyHandler = UniqueFunction<void(const AdapterReply&)>;
    struct Hooks {
        /// Called at most once, with ErrorKind::Adapter and the end of the adapter's standard error. The process has
        /// been killed by then, and the handlers of open requests are never called.
        std::function<void(const Error&)> onFailure;
        /// How long a reply may take at present. Empty while a fault explains any delay. The reply to `init` may
        /// take longer, because the runtime has to start first.
        std::function<std::optional<Milliseconds>()> replyLimit;
    };

    AdapterProcess(AdapterSetup setup, Hooks hooks);
    ~AdapterProcess() override;
    Q_DISABLE_COPY_MOVE(AdapterProcess)

    /// Starts the process and sends `init`; call it once. Any reply other than `"ok": true` is a failure.
    void start(const QStringList& command, ReplyHandler onReady);
    /// The requests of one thread are answered in order. Ignored after a failure or kill().
    void request(const AdapterRequest& request, ReplyHandler handler);
    /// Stops or continues every thread and descendant of the process.
    void setPaused(bool isPaused);
    /// Kills the process without reporting a failure. No handler is called afterwards.
    void kill();
    /// Whether the process was killed or has failed, and any failure has been reported.
    [[nodiscard]] bool isFinished() const { return m_isDead && m_failure.isEmpty(); }

private:
    struct Request {
        qint64 id = 0;
        QLatin1StringView operation;
        ReplyHandler handler;
        int thread = 0;
    };

    void readReplies();
    void handleLine(const QByteArray& line);
    void readLog();
    void checkSilence();
    void onExit(int status, QProcess::ExitStatus how);
    void abort(const QString& reason);
    void reportFailure();
    [[nodiscard]] QByteArray masked(QByteArray text) const;
    [[nodiscard]] QString quoted(const QByteArray& text) const;
    [[nodiscard]] QString logExcerpt() const;

    AdapterSetup m_setup;
    const Hooks m_hooks;
    ChildProcess m_process;
    QTimer m_watchdog;
    SteadyTime m_checkedAt;
    SteadyTime::duration m_silence {}; ///< spent waiting for the oldest open request
    std::deque<Request> m_open;
    qint64 m_lastId = 0;
    QByteArray m_partialLine;
    QByteArray m_logTail;
    qint64 m_logBytes = 0; ///< since the last reply
    QString m_failure; ///< detected, but not reported yet
    bool m_isLogCut = false;
    bool m_isPaused = false;
    bool m_isDead = false;
};

} // namespace lockscope
