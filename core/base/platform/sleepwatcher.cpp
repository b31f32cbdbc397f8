// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/platform/sleepwatcher.h"

#include "base/platform/childprocess.h"

#include <QStandardPaths>

namespace lockscope {

SleepWatcher::SleepWatcher()
{
    const QString inhibit = QStandardPaths::findExecutable(QStringLiteral("systemd-inhibit"));
    const QString gdbus = QStandardPaths::findExecutable(QStringLiteral("gdbus"));
    if (inhibit.isEmpty() || gdbus.isEmpty())
        return;
    m_process = new ChildProcess({ .parentDeathSignal = SIGTERM }, this);
    m_process->setStandardInputFile(QProcess::nullDevice());
    m_process->setStandardErrorFile(QProcess::nullDevice());
    connect(m_process, &QProcess::readyRead, this, [this] {
        while (m_process->canReadLine()) {
            if (m_process->readLine().contains("PrepareForSleep (true"))
                Q_EMIT aboutToSleep();
        }
    });
    m_process->launch(inhibit,
        { QStringLiteral("--what=sleep"), QStringLiteral("--mode=delay"), QStringLiteral("--who=Lockscope"),
            QStringLiteral("--why=Disconnecting MONITOR"), gdbus, QStringLiteral("monitor"), QStringLiteral("--system"),
            QStringLiteral("--dest=org.freedesktop.login1"), QStringLiteral("--object-path=/org/freedesktop/login1") });
}

} // namespace lockscope

#include "moc_sleepwatcher.cpp"
