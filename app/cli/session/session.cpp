// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/session/session.h"
#include "cli/output/clitext.h"
#include "cli/output/linebreaks.h"
#include "cli/session/savedproduction.h"

#include "base/async/callat.h"
#include "base/platform/descriptors.h"
#include "base/text/bytetext.h"
#include "cli/options/commandtarget.h"
#include "cli/output/locktext.h"
#include "cli/output/queuedoutput.h"
#include "cli/output/statusarea.h"
#include "cli/output/terminalstyle.h"
#include "cli/session/progress.h"
#include "cli/session/remoterecorder.h"
#include "deployment/followedaddress.h"
#include "errors/diagnosis.h"
#include "errors/errortext.h"
#include "memory/recall.h"
#include "reports/lockjson.h"

#include <QFileDevice>
#include <QTimer>

#include <algorithm>
#include <cerrno>

#include <poll.h>
#include <unistd.h>

namespace lockscope::cli {

namespace {

constexpr int interruptedStatus = 130;
/// How often a write that cannot go on looks for signals and the deadline.
constexpr int stallSliceMs = 100;
/// How often a quiet command looks whether anybody still reads it.
constexpr Milliseconds readerInterval { 500 };

} // namespace

QByteArray errorText(const Error& error, const QString& command, bool json)
{
    if (json)
        return errorToJson(error) + '\n';
    QString text = QStringLiteral("lockscope-cli: ");
    // The command line was understood: only the command's own page can tell more.
    const bool saysItAll = !error.detail.isEmpty() && error.endpoint.isEmpty() && troubleOf(error) == Trouble::None;
    if (error.kind == ErrorKind::Usage && saysItAll && !command.isEmpty()) {
        text += command + QStringLiteral(": ") + error.detail;
        if (!text.endsWith(QLatin1Char(')')))
            text += QStringLiteral(" (") + Cli::tr("see %1").arg(QStringLiteral("lockscope-cli help ") + command)
                + QLatin1Char(')');
        return text.toUtf8() + '\n';
    }
    if (error.detail.isEmpty() && error.endpoint.isEmpty() && !command.isEmpty())
        text += command + QStringLiteral(": ");
    return (text + errorNote(error) + QLatin1Char('\n')).toUtf8();
}

QString insecureTlsText()
{
    return Cli::tr(
        "insecure=true: the server's certificate is not verified, so traffic can be intercepted and modified");
}

bool isPassing(ErrorKind kind)
{
    switch (kind) {
    case ErrorKind::Connect:
    case ErrorKind::ConnectionLost:
    case ErrorKind::Timeout:
    case ErrorKind::Loading:
    case ErrorKind::Busy:
    case ErrorKind::NoQuorum:
    case ErrorKind::OutcomeUnknown:
        return true;
    default:
        return false;
    }
}

Session::Session(Invocation& invocation, const Streams& streams)
    : m_invocation(invocation)
    , m_streams(streams)
{
    connect(&m_signals, &SignalWatcher::terminationRequested, this, [this] { ++m_signalCount; });
    // The shell would write its prompt into the status lines.
    connect(&m_signals, &SignalWatcher::aboutToStop, this, [this] { showStatus({}); });
}

Session::~Session() = default;

Status Session::open()
{
    m_deployment.reset();
    m_invocation.deployment.watch.leadsOn = mayLeadOn(m_invocation.deployment.specs);
    Result<std::unique_ptr<LiveDeployment>> made = LiveDeployment::create(m_invocation.deployment);
    if (!made)
        return fail(made.error());
    m_deployment = std::move(*made);
    const QList<ConnectionSpec>& specs = m_invocation.deployment.specs;
    if (std::any_of(specs.cbegin(), specs.cend(), [](const ConnectionSpec& spec) { return spec.tls.insecure; }))
        note(insecureTlsText());
    m_signals.catchStops(); // the deployment must close its subscriptions first
    m_deployment->start();
    return armIfAsked();
}

RemoteRecorder& Session::recorder()
{
    if (!m_recorder)
        m_recorder = std::make_unique<RemoteRecorder>(*this);
    return *m_recorder;
}

std::shared_ptr<const Recall> Session::recall(const RecallQuery& query, std::optional<Milliseconds> period)
{
    if (m_invocation.typed.recorder)
        m_deployment->useRecorder(recorder().copyFor(query, period));
    // After a signal, a diagnosis still ends with a report.
    const std::shared_ptr<const Recall> known
        = await(m_deployment->recall(query), interrupted() ? signalPatience : Milliseconds(0), !interrupted())
              .value_or(nullptr);
    return known ? known : std::make_shared<const Recall>(Recall { std::make_shared<const Recollection>() });
}

Coverage Session::consultMemory()
{
    Coverage coverage = Coverage::complete();
    for (const std::shared_ptr<const Recall> known = recall({}, Milliseconds(0)); BlindSpot gap : known->memory->gaps) {
        gap.couldChangeAnswer = false;
        coverage.add(gap);
    }
    return coverage;
}

Status Session::armIfAsked()
{
    const std::optional<ArmRequest> request = armRequestOf(m_invocation, m_deployment->writeAccess());
    if (!request)
        return {};
    if (const Result<WriteAccess> armed = await(m_deployment->arm(*request)); !armed)
        return fail(armed.error());
    // The watch has already started, so the gate may have refused its first CONFIG SET.
    if (m_invocation.deployment.watch.enableNotifications)
        m_deployment->answerNotificationQuestion(true);
    return {};
}

QString Session::environmentPrefix() const
{
    return m_invocation.deployment.environment == Environment::Production ? Cli::tr("PRODUCTION: ") : QString();
}

void Session::runLoop(QEventLoop& loop, Milliseconds limit, bool interruptible, const std::function<bool()>& isDone)
{
    if (isDone() || (interruptible && interrupted()))
        return;
    if (interruptible)
        connect(&m_signals, &SignalWatcher::terminationRequested, &loop, &QEventLoop::quit);
    if (limit.count() > 0)
        callAt(SystemClock::instance().now() + limit, &loop, [&loop] { loop.quit(); });
    loop.exec();
}

Result<LockSnapshot> Session::listOnce()
{
    m_invocation.deployment.watch.follow = false;
    m_invocation.deployment.watch.keepEvents = false;
    if (const Status opened = open(); !opened)
        return fail(opened.error());
    noteCoverage(consultMemory());
    const Progress progress(*this, Cli::tr("Scanning keys"));
    return await(m_deployment->completeSnapshot());
}

Result<LockSnapshot> Session::listAfter(Milliseconds watching)
{
    m_invocation.deployment.watch.keepEvents = false;
    if (const Status opened = open(); !opened)
        return fail(opened.error());
    QEventLoop loop;
    std::optional<Error> failure;
    connect(m_deployment.get(), &Deployment::failed, &loop, [why = &failure](const Error& error) { *why = error; });
    connect(m_deployment.get(), &Deployment::failed, &loop, &QEventLoop::quit);
    const Progress progress(*this, Cli::tr("Watching locks"), watching);
    runLoop(loop, watching, true, [] { return false; });
    if (failure)
        return fail(*failure);
    noteCoverage(consultMemory());
    return await(m_deployment->completeSnapshot());
}

void Session::run(QEventLoop& loop)
{
    QTimer looking;
    connect(&looking, &QTimer::timeout, &loop, [this, &loop] {
        if (hasReader())
            return;
        m_outputClosed = true;
        loop.quit();
    });
    looking.start(readerInterval);
    runLoop(loop, Milliseconds(0), true, [] { return false; });
}

bool Session::hasReader() const
{
    const auto* file = qobject_cast<const QFileDevice*>(m_streams.out);
    if (!file || file->handle() < 0)
        return true;
    pollfd output { file->handle(), 0, 0 };
    return ::poll(&output, 1, 0) <= 0 || !(output.revents & POLLERR);
}

bool Session::waitUntilWritable(int descriptor)
{
    const int signalsBefore = m_signalCount;
    pollfd wanted { descriptor, POLLOUT, 0 };
    while (::poll(&wanted, 1, stallSliceMs) <= 0) {
        m_signals.readPending();
        if (m_signalCount != signalsBefore || SystemClock::instance().now() >= m_writeDeadline)
            return false;
    }
    return true;
}

// A signal could not interrupt a blocking write.
qint64 Session::writeSome(const char* bytes, qint64 size)
{
    const auto* file = qobject_cast<QFileDevice*>(m_streams.out);
    if (!file || file->handle() < 0)
        return m_streams.out->write(bytes, size);
    if (!waitUntilWritable(file->handle())) {
        errno = EPIPE;
        return -1;
    }
    return writeWhatFits(file->handle(), bytes, size_t(size));
}

void Session::queueOutput()
{
    if (m_queuedOut)
        return;
    const auto report = [this](quint64 messages) {
        complain(Cli::tr("%n messages were not printed because the output was blocked", nullptr, int(messages)));
    };
    m_queuedErr = std::make_unique<QueuedOutput>(*m_streams.err, report);
    m_queuedOut = std::make_unique<QueuedOutput>(*m_streams.out, report);
}

void Session::drainOutput()
{
    if (!m_queuedOut)
        return;
    m_queuedOut->finish(signalPatience);
    m_queuedErr->finish(signalPatience);
    if (const int failure = m_queuedOut->error(); failure != 0 && failure != EPIPE)
        m_outputError = makeError(ErrorKind::Storage, Cli::tr("standard output: %1").arg(qt_error_string(failure)));
}

QByteArray Session::forTerminal(const QByteArray& text, const QIODevice* stream) const
{
    const int width = m_invocation.json ? 0 : TerminalStyle::of(stream).width;
    return width > 0 ? withSafeBreaks(QString::fromUtf8(text), width).toUtf8() : text;
}

void Session::writePlan(const QByteArray& text) { m_streams.err->write(forTerminal(text, m_streams.err)); }

void Session::writeReport(const QByteArray& text)
{
    write(m_invocation.json ? text : forTerminal(text, m_streams.out));
}

void Session::write(const QByteArray& bytes)
{
    showStatus({});
    if (m_queuedOut)
        return m_queuedOut->write(bytes);
    const char* rest = bytes.constData();
    qint64 left = bytes.size();
    while (left > 0 && !m_outputClosed) {
        const qint64 written = writeSome(rest, left);
        if (written > 0) {
            rest += written;
            left -= written;
        } else if (errno != EINTR && errno != EAGAIN) {
            m_outputClosed = true;
            // Whoever read our output has gone (`| head`): that ends us, and is no error.
            if (errno != EPIPE)
                m_outputError
                    = makeError(ErrorKind::Storage, Cli::tr("standard output: %1").arg(qt_error_string(errno)));
        }
    }
}

void Session::showStatus(const QString& text)
{
    if (text.isEmpty() && !m_showsStatus)
        return;

    const bool canDraw = TerminalStyle::of(m_streams.err).canRewriteLine && !m_invocation.quiet;
    m_showsStatus = canDraw && !text.isEmpty();
    if (canDraw)
        m_streams.err->write(statusAreaBytes(text.split(u'\n'), terminalSizeOf(m_streams.err)));
}

void Session::complain(const QString& text)
{
    showStatus({});
    const QByteArray line = forTerminal("lockscope-cli: " + text.toUtf8() + '\n', m_streams.err);
    if (m_queuedErr)
        m_queuedErr->write(line);
    else
        m_streams.err->write(line);
}

void Session::note(const QString& text)
{
    if (!m_invocation.quiet)
        complain(text);
}

void Session::noteCoverage(const Coverage& coverage)
{
    const QList<BlindSpot> spots = coverage.blindSpots();
    const auto print = [this](const QString& text, bool couldChangeAnswer) {
        if (couldChangeAnswer)
            complain(Cli::tr("incomplete: %1").arg(text));
        else
            note(text);
    };
    if (m_invocation.verbose || spots.size() < 2) {
        for (const BlindSpot& spot : spots)
            print(spot.message, spot.couldChangeAnswer);
        return;
    }
    print(Cli::tr("%1; use --verbose to list all blind spots").arg(coverage.summary()), !coverage.isComplete());
}

void Session::writeError(const Error& error, const QString& command)
{
    m_streams.err->write(forTerminal(errorText(error, command, m_invocation.json), m_streams.err));
}

int Session::report(const Error& error)
{
    showStatus({});
    if (error.kind == ErrorKind::Cancelled && interrupted())
        return exitStatus(0);
    const Error explained = withSavedProduction(withReadOnlySource(error, m_invocation), m_invocation);
    writeError(explained, m_invocation.command);
    return exitStatus(lockscope::exitStatus(error.kind));
}

int Session::exitStatus(int status) const { return interrupted() ? interruptedStatus : status; }

} // namespace lockscope::cli
