// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/alerttracer.h"

#include "assessment/observation.h"
#include "errors/errortext.h"

namespace lockscope {

namespace {

/// The trace's evidence reaches the alert rules with the next delta.
constexpr Milliseconds alertEvidenceDelay { 500 };

} // namespace

AlertTracer::AlertTracer(Deployment& deployment)
    : m_deployment(&deployment)
{
    connect(&deployment, &Deployment::traceProgressed, this, [this](const TraceReport& report) {
        if (m_isRunning && !needsMoreObservation(report, longestTrace))
            m_deployment->stopTrace(TraceStop::None);
    });
}

bool AlertTracer::trace(const Notice& notice, AlertKeeper::TraceHandler handler)
{
    const SteadyTime now = steadyNow();
    if (!m_deployment || notice.locks.isEmpty() || (m_lastStart && now - *m_lastStart < shortestInterval))
        return false;
    m_lastStart = now;
    m_isRunning = true;
    TraceRequest request;
    if (notice.keyCount == 1) {
        request.scope.key = notice.locks.first().key;
        request.scope.databases = { notice.locks.first().database };
    }
    request.duration = longestTrace;
    request.hasConsent = true;
    request.allowsEviction = false;
    request.reason = QStringLiteral("alert rule ") + notice.rule;
    onFinished(
        m_deployment->trace(request), this, [this, handler = std::move(handler)](const Result<TraceReport>& report) {
            m_isRunning = false;
            const QString failure = report ? report->stopDetail : errorMessage(report.error());
            QTimer::singleShot(alertEvidenceDelay, this, [handler, failure] { handler(failure); });
        });
    return true;
}

} // namespace lockscope
