// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/adapters/adapterhabits.h"

#include "lab/model/stresstext.h"

#include <algorithm>

namespace lockscope {

namespace {

/// False for findings that the lab's own load, retries or faults can cause.
bool isAdapterHabit(const TraceFinding& finding, const StressReport& report)
{
    if (finding.severity == TraceSeverity::Info)
        return false;
    switch (finding.kind) {
    case TraceFinding::Kind::ForeignRelease:
    case TraceFinding::Kind::NonAtomicRelease:
    case TraceFinding::Kind::NonAtomicAcquire:
        return true;
    case TraceFinding::Kind::BusyRetry:
        return report.config.retry.least >= Milliseconds(10) && report.config.wait.count() > 0;
    case TraceFinding::Kind::WorkOutlastsTtl:
        return report.faults.empty() && report.violationCount() > 0;
    default:
        return false;
    }
}

} // namespace

AdapterHabits::AdapterHabits(const QList<ConnectionSpec>& sandboxes, Milliseconds timeout)
{
    for (const ConnectionSpec& sandbox : sandboxes) {
        NodeTrace& node = m_analysis.addNode(sandbox.endpoint().text());
        auto stream
            = std::make_unique<MonitorStream>(sandbox, timeout, [&node](QByteArrayView bytes) { node.feed(bytes); });
        for (const auto signal : { &MonitorStream::lost, &MonitorStream::refused })
            connect(stream.get(), signal, this, [this] { m_wasInterrupted = true; });
        stream->open();
        m_streams.push_back(std::move(stream));
    }
}

void AdapterHabits::stop()
{
    for (const auto& stream : m_streams)
        stream->close();
}

void AdapterHabits::addTo(StressReport& report)
{
    stop();
    const TraceReport trace = m_analysis.report();
    for (const TraceFinding& finding : trace.findings) {
        const QByteArray kind = QString(traceKindName(finding.kind)).toLatin1();
        const bool isKnown = std::ranges::contains(report.habits, kind, &LockHabit::kind);
        if (!isKnown && isAdapterHabit(finding, report))
            report.habits.append({ kind, finding.evidence, finding.fix });
    }
    if (m_wasInterrupted)
        report.notes.append(StressText::tr("The anti-pattern check stopped because a server went down."));
}

} // namespace lockscope
