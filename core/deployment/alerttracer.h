// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/alertkeeper.h"
#include "deployment/deployment.h"

#include <QPointer>

namespace lockscope {

/// Runs the traces that alert rules ask for with `trace = yes`. The rule is the operator's consent; the trace is
/// audited, passes every safety check, and is never forced. Use it from the deployment's thread.
class AlertTracer final : public QObject {
public:
    static constexpr Milliseconds longestTrace { 25'000 };
    static constexpr Milliseconds shortestInterval { 300'000 }; ///< between the starts of two traces

    /// `deployment` may be destroyed first.
    explicit AlertTracer(Deployment& deployment);

    /// As AlertKeeper::Options::trace.
    [[nodiscard]] bool trace(const Notice& notice, AlertKeeper::TraceHandler handler);

private:
    const QPointer<Deployment> m_deployment;
    std::optional<SteadyTime> m_lastStart;
    bool m_isRunning = false;
};

} // namespace lockscope
