// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "lab/model/stressreport.h"
#include "redis/link/monitorstream.h"
#include "trace/analysis/traceanalysis.h"

namespace lockscope {

/// Runs MONITOR on the sandboxes of an adapter run and names bad habits with the trace analysis. Never for a server of
/// the user's, where MONITOR needs consent. Director's thread.
class AdapterHabits final : public QObject {
public:
    AdapterHabits(const QList<ConnectionSpec>& sandboxes, Milliseconds timeout);

    /// Stops the trace and adds habits and notes. `report` has its config, faults and oracle counts.
    void addTo(StressReport& report);
    /// Stops the trace, so that the lab's own cleanup is not analysed.
    void stop();

private:
    TraceAnalysis m_analysis;
    std::vector<std::unique_ptr<MonitorStream>> m_streams;
    bool m_wasInterrupted = false;
};

} // namespace lockscope
