// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/session/commandprocess.h"

namespace lockscope::cli {

CommandProcess::CommandProcess(QObject* parent)
    : QObject(parent)
    , m_process({ .group = ChildGroup::Foreground, .parentDeathSignal = SIGTERM, .guardsGroup = true })
{
    // It is the user's own command, so it keeps the variables that hold passwords.
    m_process.setProcessEnvironment(QProcessEnvironment::systemEnvironment());
    m_process.setProcessChannelMode(QProcess::ForwardedChannels);
    m_process.setInputChannelMode(QProcess::ForwardedInputChannel);
    m_grace.setSingleShot(true);
    connect(&m_grace, &QTimer::timeout, this, [this] {
        m_process.killAll();
        if (m_process.state() == QProcess::NotRunning)
            finish();
    });
    connect(&m_look, &QTimer::timeout, this, &CommandProcess::lookWhatIsLeft);
    connect(&m_process, &QProcess::finished, this, [this] {
        // What it has left behind must not go on without the lock, either.
        if (m_grace.isActive())
            lookWhatIsLeft();
        else
            finish();
    });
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
    return m_isRunning;
}

int CommandProcess::exitStatus() const
{
    // For a crash QProcess answers the signal's number.
    return m_process.exitStatus() == QProcess::CrashExit ? 128 + m_process.exitCode() : m_process.exitCode();
}

void CommandProcess::lookWhatIsLeft()
{
    if (!m_process.hasSurvivors())
        finish();
}

void CommandProcess::finish()
{
    m_grace.stop();
    m_look.stop();
    m_isRunning = false;
    Q_EMIT finished();
}

void CommandProcess::passOn(int signal, bool fromTerminal)
{
    if (isRunning() && !(fromTerminal && m_process.sharesTerminal()))
        m_process.signalGroup(signal);
}

void CommandProcess::end(std::chrono::milliseconds grace)
{
    if (!m_isRunning)
        return; // it never began, or is over
    constexpr int lookEvery = 50;
    m_process.signalAll(SIGTERM);
    m_process.resume();
    m_grace.start(grace);
    m_look.start(lookEvery);
}

} // namespace lockscope::cli
