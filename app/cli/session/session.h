// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/async/signalwatcher.h"
#include "cli/options/invocation.h"
#include "cli/output/streams.h"
#include "locks/status/coverage.h"

#include <QEventLoop>
#include <QFutureWatcher>

#include <functional>
#include <memory>
#include <optional>

namespace lockscope::cli {

class QueuedOutput;
class RemoteRecorder;

/// What one run of a command works with: its options, its streams, the deployment, and the one event loop. Commands are
/// linear code that awaits futures; signals end an await early.
class Session final : public QObject {
    Q_OBJECT
public:
    /// `invocation` is the command's, and outlives this object.
    Session(Invocation& invocation, const Streams& streams);
    ~Session() override;

    [[nodiscard]] const Invocation& invocation() const { return m_invocation; }
    [[nodiscard]] Invocation& invocation() { return m_invocation; }
    [[nodiscard]] const Streams& streams() const { return m_streams; }

    /// Starts the deployment, and arms its writes where that is asked for; asks for nothing else yet.
    [[nodiscard]] Status open();
    [[nodiscard]] LiveDeployment& deployment() { return *m_deployment; }
    [[nodiscard]] bool isOpen() const { return m_deployment != nullptr; }
    /// The recorder of `--recorder`. The first call connects to it.
    [[nodiscard]] RemoteRecorder& recorder();
    /// What memory knows; never null. The deployment must be open. Of a shared recorder's recording, it fetches the
    /// last `period` first; without a period, none of it.
    [[nodiscard]] std::shared_ptr<const Recall> recall(const RecallQuery& query, std::optional<Milliseconds> period);
    /// Makes all sources of memory count for the current holds, and returns their gaps, which change no listing.
    [[nodiscard]] Coverage consultMemory();
    /// `PRODUCTION: ` before a question that a production connection asks.
    [[nodiscard]] QString environmentPrefix() const;
    /// Opens, and waits for one complete pass.
    [[nodiscard]] Result<LockSnapshot> listOnce();
    /// Opens, watches for so long, and waits for a complete pass.
    [[nodiscard]] Result<LockSnapshot> listAfter(Milliseconds watching);

    /// Runs the loop until the future is finished (or, Cancelled, until a signal or `limit` ends it; 0: no limit). Null
    /// `interruptible` awaits through signals.
    template <typename T>
    [[nodiscard]] Result<T> await(
        QFuture<Result<T>> future, Milliseconds limit = Milliseconds(0), bool interruptible = true)
    {
        return waitFor(future, limit, interruptible) ? future.takeResult() : fail(ErrorKind::Cancelled);
    }
    /// Awaits an operation that writes: after a signal nothing new is begun, but what was sent gets a moment for its
    /// outcome, and is OutcomeUnknown without one.
    template <typename T> [[nodiscard]] Result<T> awaitWrite(QFuture<Result<T>> future)
    {
        if (waitFor(future, Milliseconds(0), true))
            return future.takeResult();
        deployment().cancelPending();
        return waitFor(future, signalPatience, false) ? future.takeResult() : fail(ErrorKind::OutcomeUnknown);
    }
    /// Runs the loop until `loop` is left, a signal comes, or whoever reads our output has gone.
    void run(QEventLoop& loop);

    [[nodiscard]] bool interrupted() const { return m_signalCount != 0; }
    /// The same for work that runs no event loop, in which nobody would hear a signal.
    [[nodiscard]] bool hearsSignal()
    {
        m_signals.readPending();
        return interrupted();
    }
    [[nodiscard]] SignalWatcher& signalWatcher() { return m_signals; }

    /// To standard output. A reader that has gone closes it for good, and so do a signal, and the deadline, while it
    /// stands still; anything else that fails is an error that reports itself at the end.
    void write(const QByteArray& bytes);
    /// From now on, write() and complain() never wait for a reader; see QueuedOutput. For commands that must keep
    /// running while nobody reads their output.
    void queueOutput();
    /// Gives the readers a moment to read what is queued. Later writes are queued too.
    void drainOutput();
    void setWriteDeadline(SteadyTime deadline) { m_writeDeadline = deadline; }
    void writeLine(const QString& text) { writeReport(text.toUtf8() + '\n'); }
    /// Like write(), for text that contains fingerprints or commands; a terminal does not wrap it inside them.
    void writeReport(const QByteArray& text);
    /// The same on standard error, for the plan that precedes a confirmation.
    void writePlan(const QByteArray& text);
    [[nodiscard]] bool outputClosed() const { return m_outputClosed; }
    /// What is wrong, on standard error, and goes on.
    void complain(const QString& text);
    /// False for --quiet in a pipe.
    [[nodiscard]] bool showsTableHeader() const { return m_streams.outIsTerminal || !m_invocation.quiet; }
    /// Whether the output is text for a terminal, without --verbose.
    [[nodiscard]] bool wantsShortText() const
    {
        return m_streams.outIsTerminal && !m_invocation.json && !m_invocation.verbose;
    }
    /// A remark on standard error, unless --quiet.
    void note(const QString& text);
    /// Prints the blind spots of a result on standard error: one line, or one line each with --verbose. --quiet hides
    /// only those that cannot change the answer.
    void noteCoverage(const Coverage& coverage);
    /// Replaces the status lines on standard error, if that is a terminal and --quiet is not given; see statusarea.h.
    /// Empty text erases the lines, and so does any other output.
    void showStatus(const QString& text);
    /// Prints errorText() on standard error; a terminal breaks it between words. `command` may be empty.
    void writeError(const Error& error, const QString& command);
    /// Prints the error, as text or JSON, and returns its exit status. An interruption has only a status.
    [[nodiscard]] int report(const Error& error);
    /// Why standard output could not be written, if that is an error.
    [[nodiscard]] const std::optional<Error>& outputError() const { return m_outputError; }
    /// The status for an end without an error: that of an interruption, if a signal came.
    [[nodiscard]] int exitStatus(int status) const;

private:
    static constexpr Milliseconds signalPatience { 1000 };

    /// Whether it is finished; false after a signal or the limit.
    template <typename T> [[nodiscard]] bool waitFor(const QFuture<T>& future, Milliseconds limit, bool interruptible)
    {
        QFutureWatcher<T> watcher;
        QEventLoop loop;
        connect(&watcher, &QFutureWatcherBase::finished, &loop, &QEventLoop::quit);
        watcher.setFuture(future);
        runLoop(loop, limit, interruptible, [&future] { return future.isFinished(); });
        return future.isFinished();
    }
    [[nodiscard]] QByteArray forTerminal(const QByteArray& text, const QIODevice* stream) const;
    [[nodiscard]] Status armIfAsked();
    [[nodiscard]] bool waitUntilWritable(int descriptor);
    /// A pipe tells without a write that nobody reads it any more.
    [[nodiscard]] bool hasReader() const;
    [[nodiscard]] qint64 writeSome(const char* bytes, qint64 size);
    void runLoop(QEventLoop& loop, Milliseconds limit, bool interruptible, const std::function<bool()>& isDone);

    Invocation& m_invocation;
    Streams m_streams;
    SignalWatcher m_signals;
    std::unique_ptr<QueuedOutput> m_queuedErr; // null unless queueOutput() was called
    std::unique_ptr<QueuedOutput> m_queuedOut;
    std::unique_ptr<LiveDeployment> m_deployment;
    std::unique_ptr<RemoteRecorder> m_recorder;
    int m_signalCount = 0; // how many came
    bool m_outputClosed = false;
    bool m_showsStatus = false;
    std::optional<Error> m_outputError;
    SteadyTime m_writeDeadline = SteadyTime::max();
};

/// The warning for a URI with `insecure=true`.
[[nodiscard]] QString insecureTlsText();
/// Whether asking again a little later can help. What the server refuses it refuses again.
[[nodiscard]] bool isPassing(ErrorKind kind);
/// `lockscope-cli: WHAT: WHY (what to do)`, or the JSON form; with a line end.
[[nodiscard]] QByteArray errorText(const Error& error, const QString& command, bool json);

} // namespace lockscope::cli
