// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/clock.h"

#include <QString>
#include <QTimer>

#include <functional>

namespace lockscope::cli {

class Session;

/// For as long as it lives, shows what the command waits for and the elapsed time, with Session::showStatus(). A wait
/// of less than a second shows nothing.
class Progress {
public:
    /// `activity`: a translated phrase. `limit`: the longest wait; 0: none. `session` outlives this object.
    Progress(Session& session, const QString& activity, Milliseconds limit = Milliseconds(0));
    /// `detail` is called for each update, and returns translated text that follows the time.
    Progress(Session& session, const QString& activity, Milliseconds limit, const std::function<QString()>& detail);
    ~Progress();
    Q_DISABLE_COPY_MOVE(Progress)

private:
    Session& m_session;
    QTimer m_timer;
};

} // namespace lockscope::cli
