// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/session.h"

#include "common/presentation.h"
#include "common/sentacts.h"
#include "common/sessiontrace.h"

#include <QTimeZone>

namespace lockscope {

SteadyTime ShownClock::now() const
{
    const qint64 past = m_pastMs;
    return past != 0 ? pastTime(past) : SystemClock::instance().now();
}

QDateTime ShownClock::wallNow() const
{
    const qint64 past = m_pastMs;
    return past != 0 ? QDateTime::fromMSecsSinceEpoch(past, QTimeZone::utc()) : SystemClock::instance().wallNow();
}

Session::Session(QObject* parent)
    : QObject(parent)
    , m_sentActs(new SentActs(this))
    , m_trace(new SessionTrace(this))
{
    connect(&Presentation::instance(), &Presentation::changed, this, &Session::tellStatus);
}

QString Session::serverTitle() const
{
    if (!m_deployment)
        return {};
    return m_deployment->title();
}

void Session::setDeployment(Deployment* deployment)
{
    m_deployment = deployment;
    m_known = {};
    m_known.link = deployment ? LinkState::Connecting : LinkState::Closed;
    m_status = m_known;
    Q_EMIT deploymentChanged();
    refreshRights();
}

void Session::refreshRights()
{
    m_known.readOnly = m_deployment && m_deployment->isReadOnly();
    tellStatus();
}

void Session::setStatus(const WatchStatus& status)
{
    m_known = status;
    tellStatus();
}

void Session::setFailed(const Error& error)
{
    m_known.link = LinkState::Closed;
    m_known.error = error;
    tellStatus();
}

void Session::tellStatus()
{
    m_status = presentable(m_known);
    Q_EMIT statusChanged();
}

void Session::showMoment(const std::optional<PastMoment>& past)
{
    m_past = past;
    m_clock.standAt(past ? past->atMs : 0);
    Q_EMIT momentChanged();
    Q_EMIT statusChanged();
}

} // namespace lockscope
