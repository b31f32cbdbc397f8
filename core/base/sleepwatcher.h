// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

class QProcess;

namespace lockscope {

/// Announces system sleep, and delays it until this object is destroyed (logind allows 5 seconds by default). It runs
/// systemd-inhibit and gdbus, so that the CLI needs no D-Bus library; without them it does nothing. One thread.
class SleepWatcher final : public QObject {
    Q_OBJECT
public:
    SleepWatcher();
    ~SleepWatcher() override;

Q_SIGNALS:
    void aboutToSleep();

private:
    QProcess* m_process = nullptr;
};

} // namespace lockscope
