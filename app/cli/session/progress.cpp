// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/session/progress.h"

#include "base/durationtext.h"
#include "cli/session/session.h"

namespace lockscope::cli {

Progress::Progress(Session& session, const QString& activity, Milliseconds limit)
    : Progress(session, activity, limit, [] { return QString(); })
{
}

Progress::Progress(
    Session& session, const QString& activity, Milliseconds limit, const std::function<QString()>& detail)
    : m_session(session)
{
    const SteadyTime begin = SystemClock::instance().now();
    m_timer.callOnTimeout(&session, [this, activity, limit, begin, detail] {
        const QString elapsed
            = durationText(std::chrono::round<std::chrono::seconds>(SystemClock::instance().now() - begin));
        const QString status = limit.count() > 0
            ? QStringLiteral("%1 (%2 / %3)").arg(activity, elapsed, durationText(limit))
            : QStringLiteral("%1 (%2)").arg(activity, elapsed);
        m_session.showStatus(QString(status + u' ' + detail()).trimmed());
    });
    m_timer.start(std::chrono::seconds(1));
}

Progress::~Progress() { m_session.showStatus({}); }

} // namespace lockscope::cli
