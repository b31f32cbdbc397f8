// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/sleepwatcher.h"

#include "base/childenvironment.h"

#include <QProcess>
#include <QStandardPaths>

#include <csignal>

#include <unistd.h>
#ifdef Q_OS_LINUX
#include <sys/prctl.h>
#endif

namespace lockscope {

SleepWatcher::SleepWatcher()
{
    const QString inhibit = QStandardPaths::findExecutable(QStringLiteral("systemd-inhibit"));
    const QString gdbus = QStandardPaths::findExecutable(QStringLiteral("gdbus"));
    if (inhibit.isEmpty() || gdbus.isEmpty())
        return;
    m_process = new QProcess(this);
    m_process->setProcessEnvironment(environmentForChildren());
    m_process->setStandardInputFile(QProcess::nullDevice());
    m_process->setStandardErrorFile(QProcess::nullDevice());
    m_process->setChildProcessModifier([] {
        // Its own process group, so that both programs can be ended together and Ctrl+Z does not stop them.
        ::setpgid(0, 0);
#ifdef Q_OS_LINUX
        ::prctl(PR_SET_PDEATHSIG, SIGTERM);
#endif
    });
    connect(m_process, &QProcess::readyRead, this, [this] {
        while (m_process->canReadLine()) {
            if (m_process->readLine().contains("PrepareForSleep (true"))
                Q_EMIT aboutToSleep();
        }
    });
    m_process->start(inhibit,
        { QStringLiteral("--what=sleep"), QStringLiteral("--mode=delay"), QStringLiteral("--who=Lockscope"),
            QStringLiteral("--why=Disconnecting MONITOR"), gdbus, QStringLiteral("monitor"), QStringLiteral("--system"),
            QStringLiteral("--dest=org.freedesktop.login1"), QStringLiteral("--object-path=/org/freedesktop/login1") });
}

SleepWatcher::~SleepWatcher()
{
    if (!m_process || m_process->processId() <= 0)
        return;
    m_process->disconnect(this);
    ::kill(-pid_t(m_process->processId()), SIGKILL);
    // Reaps the process, which QProcess would otherwise do with a warning.
    m_process->close();
}

} // namespace lockscope

#include "moc_sleepwatcher.cpp"
