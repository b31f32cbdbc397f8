// SPDX-License-Identifier: GPL-3.0-or-later
#include "tab/statuspanel.h"

#include "base/durationtext.h"
#include "common/figure.h"
#include "locks/status/health.h"

#include <QDateTime>
#include <QLabel>
#include <QLocale>
#include <QStatusBar>
#include <QTimer>

namespace lockscope {

namespace {

QString statusRateText(double perSecond) { return QLocale().toString(perSecond, 'f', perSecond < 10 ? 1 : 0); }

QString eventsTip(const WatchStatus& status)
{
    const QLocale locale;
    QStringList lines { StatusPanel::tr("Time since the displayed data was last updated"),
        StatusPanel::tr("Events: %1/s").arg(statusRateText(status.eventsPerSecond)) };
    lines += StatusPanel::tr("Total: %1").arg(locale.toString(status.eventsTotal));
    lines += StatusPanel::tr("Events merged into a pending read: %1").arg(locale.toString(status.eventsMerged));
    if (status.eventsDeferred > 0)
        lines += StatusPanel::tr("Events deferred to the next scan because of high traffic: %1")
                     .arg(locale.toString(status.eventsDeferred));
    return lines.join(QLatin1Char('\n'));
}

} // namespace

StatusPanel::StatusPanel(const Session& session, QStatusBar* bar)
    : QObject(bar)
    , m_session(session)
    , m_age(new QLabel(bar))
    , m_timer(new QTimer(this))
{
    m_age->setContentsMargins(4, 0, 4, 0);
    bar->addPermanentWidget(m_age);
    connect(&session, &Session::statusChanged, this, &StatusPanel::followStatus);
    connect(m_timer, &QTimer::timeout, this, [this] {
        if (m_age->isVisible())
            refresh();
    });
    m_timer->start(std::chrono::milliseconds(500));
    refresh();
}

void StatusPanel::followStatus()
{
    if (m_session.status().link == LinkState::Ready)
        m_aliveAt = SystemClock::instance().now();
    refresh();
}

void StatusPanel::refresh()
{
    m_age->setToolTip(eventsTip(m_session.status()));
    setFigureAmongWords(m_age, tr("Data age: %1").arg(ageText()));
}

void StatusPanel::setPaused(bool paused)
{
    m_pausedAt = paused ? std::optional(SystemClock::instance().now()) : std::nullopt;
    refresh();
}

// Where changes are heard and the server answers, the picture is of now; polled, as old as the last complete pass; else
// as old as the server's last word.
QString StatusPanel::ageText() const
{
    const WatchStatus& status = m_session.status();
    const SteadyTime now = SystemClock::instance().now();
    if (m_pausedAt)
        return tr("paused, %1").arg(durationText(std::chrono::duration_cast<Milliseconds>(now - *m_pausedAt)));
    const bool heard = status.listening == ListenMode::Notifications || status.listening == ListenMode::Tracking;
    const bool isAnswering = isCurrent(healthOf(status));
    if (isAnswering && heard && !status.gapOpen)
        return tr("live");
    SteadyTime since = status.silentSince.value_or(m_aliveAt);
    if (isAnswering && status.completeness.completedAt)
        since = *status.completeness.completedAt;
    else if (status.link != LinkState::Ready && status.gapOpen)
        since = now - Milliseconds(QDateTime::currentMSecsSinceEpoch() - status.gapSinceMs);
    if (since == SteadyTime())
        return unknownFigure();
    return durationText(std::chrono::duration_cast<Milliseconds>(now - since));
}

} // namespace lockscope
