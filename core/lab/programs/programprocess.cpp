// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/programprocess.h"

#include "lab/model/stresstext.h"

#include <QTimer>

#include <csignal>
#include <utility>

namespace lockscope {

namespace {

constexpr qsizetype programLinesShown = 20;
constexpr int unstartableExitCode = 127;
constexpr int signaledExitBase = 128;
constexpr Milliseconds survivorPollInterval { 50 };

ChildOutput::Kind programOutputKind(const ProgramConfig& config)
{
    return config.work.isEmpty() && config.trigger.isEmpty() ? ChildOutput::Kind::Pipe : ChildOutput::Kind::Terminal;
}

} // namespace

ProgramProcess::ProgramProcess(const ProgramConfig& config, Role role, quint16 port, Observer observer)
    : m_role(role)
    , m_observer(std::move(observer))
    , m_process({ .group = ChildGroup::Session, .guardsGroup = true, .killsLeftovers = role == Role::Program })
    , m_mark(m_process)
    , m_output(m_process, programOutputKind(config), [this] { readOutput(); })
{
    connect(&m_process, &QProcess::finished, this, [this](int status, QProcess::ExitStatus how) {
        noteExit(how == QProcess::CrashExit ? signaledExitBase + status : status);
    });
    connect(&m_process, &QProcess::errorOccurred, this, [this](QProcess::ProcessError error) {
        if (error == QProcess::FailedToStart)
            noteFailedStart(QStringLiteral("%1: %2").arg(m_process.program(), m_process.errorString()));
    });

    if (m_output.isOpen())
        launch(config, port);
    else
        noteFailedStart(StressText::tr("The command was not started, because too many files are open."));
}

ProgramProcess::~ProgramProcess() { endProcesses(); }

void ProgramProcess::launch(const ProgramConfig& config, quint16 port)
{
    QProcessEnvironment environment = m_process.processEnvironment();
    QStringList command = m_role != Role::Trigger
        ? config.command
        : QStringList { QStringLiteral("/bin/sh"), QStringLiteral("-c"), config.trigger };
    const auto tell = [&](const QString& name, const QString& value) {
        environment.insert(QStringLiteral("REDIS_") + name.toUpper(), value);
        command.replaceInStrings(QStringLiteral("{%1}").arg(name), value);
    };
    tell(QStringLiteral("url"), QStringLiteral("redis://127.0.0.1:%1").arg(port));
    tell(QStringLiteral("host"), QStringLiteral("127.0.0.1"));
    tell(QStringLiteral("port"), QString::number(port));

    if (programOutputKind(config) == ChildOutput::Kind::Terminal) {
        environment.insert(QStringLiteral("TERM"), QStringLiteral("dumb"));
        environment.insert(QStringLiteral("PAGER"), QStringLiteral("cat"));
    }

    // Python writes to a pipe only on exit, and a start script may put a pipe in front of the terminal.
    environment.insert(QStringLiteral("PYTHONUNBUFFERED"), QStringLiteral("1"));

    m_process.setProcessEnvironment(environment);
    m_process.setWorkingDirectory(config.folder);
    m_process.setStandardInputFile(QProcess::nullDevice());
    m_process.launch(command.constFirst(), command.mid(1));

    // A trigger may send its request in the background. The null signal makes stop() reach such survivors later.
    if (m_role != Role::Program)
        m_process.signalAll(0);
}

void ProgramProcess::noteExit(int code)
{
    // A start script dies of SIGTERM at once, while the program that it has started is still releasing its lock.
    if (m_isTerminating && !m_isKilled && m_process.hasSurvivors())
        return QTimer::singleShot(survivorPollInterval, this, [this, code] { noteExit(code); });
    if (m_isTerminating && m_isKilled)
        return;

    if (m_role == Role::Daemon)
        m_process.killAll();
    if (m_role != Role::Trigger) {
        m_isKilled = true;
        m_mark.killAll();
    }
    readOutput();
    take(m_reader.finish());
    m_exitCode = code;
    m_observer.onExit();
}

void ProgramProcess::noteFailedStart(const QString& reason)
{
    m_lastLines += reason;
    noteExit(unstartableExitCode);
}

void ProgramProcess::endProcesses()
{
    if (std::exchange(m_isKilled, true))
        return;
    m_process.stop();
    m_mark.killAll();
}

void ProgramProcess::terminate()
{
    m_isTerminating = true;
    m_process.signalAll(SIGTERM);
}

void ProgramProcess::kill()
{
    endProcesses();
    readOutput();
    take(m_reader.finish());
}

void ProgramProcess::readOutput() { take(m_reader.read(m_output.read(), steadyNow())); }

void ProgramProcess::take(const ProgramLines& lines)
{
    for (const ProgramLine& line : lines) {
        m_lastLines += line.text;
        if (m_lastLines.size() > programLinesShown)
            m_lastLines.removeFirst();
        m_observer.onLine(line);
    }
}

} // namespace lockscope
