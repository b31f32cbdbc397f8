// SPDX-License-Identifier: GPL-3.0-or-later
#include "doctor/rightsprobe.h"

#include "common/widgets/messagestrip.h"

#include <QTimer>

#include <ranges>

namespace lockscope {

namespace {

/// Before a probe that has failed is sent again.
constexpr std::chrono::seconds probePause { 5 };

} // namespace

RightsProbe::RightsProbe(const Session& session, MessageStrip& strip, QObject* parent)
    : QObject(parent)
    , m_session(session)
    , m_strip(strip)
{
    connect(&session, &Session::deploymentChanged, this, &RightsProbe::beginAnew);
    connect(&session, &Session::statusChanged, this, [this] {
        if (m_session.deployment() && m_session.status().link == LinkState::Ready && !m_isAsked)
            probe();
    });
}

void RightsProbe::beginAnew()
{
    m_strip.clear();
    m_isAsked = false;
    const Deployment* deployment = m_session.deployment();
    if (!deployment)
        return;
    // Whether scripts may run is tried only where writes are open.
    connect(deployment, &Deployment::writeAccessChanged, this, [this, deployment] {
        if (!deployment->isReadOnly())
            probe();
    });
}

void RightsProbe::probe()
{
    m_isAsked = true;
    DoctorOptions options;
    options.capabilitiesOnly = true;
    Deployment* asked = m_session.deployment();
    onFinished(asked->examine(options), this, [this, asked](const Result<DoctorReport>& report) {
        if (asked != m_session.deployment())
            return;
        if (!report)
            QTimer::singleShot(probePause, this, [this] { m_isAsked = false; });
        if (!report || report->lost().isEmpty())
            return m_strip.clear();
        const auto titles = report->lost() | std::views::transform(&Capability::title) | std::ranges::to<QStringList>();
        m_strip.showMessage(Tone::Info, tr("This server does not allow %1.").arg(titles.join(QStringLiteral(", "))),
            tr("Open Doctor to see which features are affected."));
    });
}

} // namespace lockscope
