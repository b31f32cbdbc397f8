// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QObject>

namespace lockscope {

class ChildProcess;

/// Announces system sleep, and delays it until this object is destroyed (logind allows 5 seconds by default). It runs
/// systemd-inhibit and gdbus, so that the CLI needs no D-Bus library; without them it does nothing. One thread.
class SleepWatcher final : public QObject {
    Q_OBJECT
public:
    SleepWatcher();

Q_SIGNALS:
    void aboutToSleep();

private:
    ChildProcess* m_process = nullptr; // a child object
};

} // namespace lockscope
