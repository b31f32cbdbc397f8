// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "common/session.h"

#include <QObject>

class QLabel;
class QStatusBar;
class QTimer;

namespace lockscope {

/// Shows the age of the data in the status bar.
class StatusPanel final : public QObject {
    Q_OBJECT
public:
    /// The session outlives it.
    StatusPanel(const Session& session, QStatusBar* bar);
    /// The table stands still: what it shows grows old.
    void setPaused(bool paused);

private:
    void followStatus();
    void refresh();
    [[nodiscard]] QString ageText() const;

    const Session& m_session;
    SteadyTime m_aliveAt {}; // when the connection was last known to stand
    std::optional<SteadyTime> m_pausedAt;
    QLabel* m_age;
    QTimer* m_timer;
};

} // namespace lockscope
