// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/session/commandprocess.h"

#include "base/async/singleshot.h"

#include <utility>

namespace lockscope::cli {

namespace {

constexpr std::chrono::milliseconds workerPollInterval { 100 };
constexpr std::chrono::milliseconds quietWorkerWait { 150 };
// A command may handle SIGHUP or a user signal, keep running, and end by itself later.
constexpr std::chrono::milliseconds reloadSignalEffect { 1000 };

} // namespace

CommandProcess::CommandProcess(QObject* parent)
    : QObject(parent)
    , m_process({ .group = ChildGroup::Foreground, .parentDeathSignal = SIGTERM, .guardsGroup = true })
{
    // It is the user's own command, so it keeps the variables that hold passwords.
    m_process.setProcessEnvironment(QProcessEnvironment::systemEnvironment());
    m_process.setProcessChannelMode(QProcess::ForwardedChannels);
    m_process.setInputChannelMode(QProcess::ForwardedInputChannel);
    m_process.keepGuard();
    setVariable(m_workers.variable(), QStringLiteral("1"));

    setUpSingleShot(m_grace, this, &CommandProcess::killWhatIsLeft);
    connect(&m_look, &QTimer::timeout, this, &CommandProcess::lookWhatIsLeft);
    connect(&m_process, &QProcess::finished, this, &CommandProcess::onExit);
}

void CommandProcess::setVariable(const QString& name, const QString& value)
{
    QProcessEnvironment environment = m_process.processEnvironment();
    environment.insert(name, value);
    m_process.setProcessEnvironment(environment);
}

bool CommandProcess::start(const QStringList& command)
{
    m_process.launch(command.first(), command.mid(1));
    m_isRunning = m_process.waitForStarted(-1);
    if (m_isRunning)
        m_workers.setCommand(m_process.processId(), !m_process.sharesTerminal());
    return m_isRunning;
}

int CommandProcess::exitStatus() const
{
    // For a crash QProcess answers the signal's number.
    return m_process.exitStatus() == QProcess::CrashExit ? 128 + m_process.exitCode() : m_process.exitCode();
}

void CommandProcess::onExit()
{
    Q_EMIT exited();
    if (m_grace.isActive())
        return lookWhatIsLeft();

    // By convention, a program that handles a signal before it ends exits with 128 plus the signal's number.
    const int reported = m_process.exitCode() - 128;
    const bool reportsSignal = reported == SIGHUP || reported == SIGINT || reported == SIGQUIT || reported == SIGTERM;
    const bool isBySignal
        = m_process.exitStatus() == QProcess::CrashExit || reportsSignal || !m_signalEffect.hasExpired();
    const bool wasKilledByUs = m_look.isActive();
    if (!isBySignal || wasKilledByUs)
        return finish();

    m_hasOnlyWorkers = true;
    m_quietWait.setRemainingTime(quietWorkerWait);
    m_look.start(workerPollInterval);
    lookWhatIsLeft();
}

void CommandProcess::killWhatIsLeft()
{
    m_process.killAll();
    m_workers.signalAll(SIGSTOP); // a stopped process cannot start another one
    m_workers.signalAll(SIGKILL);
    if (m_process.state() == QProcess::NotRunning)
        finish();
}

void CommandProcess::lookWhatIsLeft()
{
    if (!m_hasOnlyWorkers) {
        if (!m_process.hasSurvivors())
            finish();
        return;
    }

    // A worker may start its successor and exit during one search.
    QList<qint64> workers = m_workers.find();
    if (workers.isEmpty())
        workers = m_workers.find();

    if (workers.isEmpty())
        finish();
    else if (m_quietWait.hasExpired() && !m_grace.isActive() && !std::exchange(m_hasNamedWorkers, true))
        Q_EMIT workersRemain(workers);
}

void CommandProcess::finish()
{
    m_grace.stop();
    m_look.stop();
    m_process.stop();
    m_isRunning = false;
    Q_EMIT finished();
}

void CommandProcess::passOn(int signal, bool fromTerminal)
{
    if (!m_isRunning)
        return;

    const bool asksToEnd = signal == SIGINT || signal == SIGTERM || signal == SIGQUIT;
    if (m_hasOnlyWorkers) {
        // timeout(1) and a closing terminal send their signal twice, and many programs then skip their cleanup.
        const bool isRepeated = (asksToEnd || signal == SIGHUP) && !m_signalEffect.hasExpired();
        if (!isRepeated)
            m_workers.signalAll(signal, fromTerminal);
        return;
    }

    if (asksToEnd || signal == SIGHUP || signal == SIGUSR1 || signal == SIGUSR2) {
        m_workers.find(); // while the command is still their parent
        const bool lasts = asksToEnd || m_signalEffect.isForever();
        m_signalEffect = lasts ? QDeadlineTimer(QDeadlineTimer::Forever) : QDeadlineTimer(reloadSignalEffect);
    }
    if (!(fromTerminal && m_process.sharesTerminal()))
        m_process.signalGroup(signal);
}

void CommandProcess::end(std::chrono::milliseconds grace)
{
    if (!m_isRunning || m_grace.isActive())
        return;

    for (const int signal : { SIGTERM, SIGCONT }) {
        if (m_hasOnlyWorkers)
            m_workers.signalAll(signal);
        else
            m_process.signalAll(signal);
    }
    m_grace.start(grace);
    m_look.start(workerPollInterval);
}

} // namespace lockscope::cli
