// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"
#include "locks/status/watchstatus.h"

#include <QObject>

namespace lockscope {

/// Presentation mode, of the whole application: who looks on sees how locks stand, and neither tokens nor hosts. Never
/// on at the start. GUI thread.
class Presentation final : public QObject {
    Q_OBJECT
public:
    [[nodiscard]] static Presentation& instance();
    [[nodiscard]] static bool isOn() { return instance().m_isOn; }
    void setOn(bool on);
    /// What stands in the place of what is hidden.
    [[nodiscard]] static QString word();

Q_SIGNALS:
    void changed();

private:
    using QObject::QObject;
    bool m_isOn = false;
};

// What may be seen of these now: themselves while the mode is off. Only for showing: nothing can be done with them.
[[nodiscard]] LockRecord presentable(const LockRecord& lock);
[[nodiscard]] WatchStatus presentable(const WatchStatus& status);
[[nodiscard]] QString presentable(const QString& host);

} // namespace lockscope
