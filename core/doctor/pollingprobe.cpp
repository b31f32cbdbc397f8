// SPDX-License-Identifier: GPL-3.0-or-later
#include "doctor/pollingprobe.h"

#include "base/text/programtext.h"
#include "doctor/doctortext.h"

#include <QLocale>

#include <algorithm>
#include <cmath>

namespace lockscope {

namespace {

constexpr Milliseconds pollingProbeTick { 50 };
/// The measurement ends with a scan, so that it covers whole cycles of scans and pauses.
constexpr Milliseconds shortestPollingProbe { 3000 };
constexpr Milliseconds longestPollingProbe { 15'000 };

WatchOptions pollingProbeOptions(WatchOptions options)
{
    options.follow = true;
    options.leadsOn = options.enableNotifications = options.keepEvents = false;
    options.probesEagerly = options.receivesAnnouncements = false;
    options.holds = {};
    return options;
}

Finding pollingFinding(const Endpoint& master, const QString& evidence)
{
    Finding finding;
    finding.check = "polling";
    finding.nodes = { master.text() };
    finding.severity = Severity::Info;
    finding.title = DoctorText::tr("Lockscope must poll this server");
    finding.evidence = evidence;
    finding.why = DoctorText::tr("Each window, watch and recorder sends these commands. Some providers bill for them.");
    finding.mend = textForProgram(DoctorText::tr("To send fewer commands, use --match or --pace gentle."),
        DoctorText::tr(
            "To send fewer commands, give the connection key patterns, or lower the server load in Preferences."));
    return finding;
}

} // namespace

bool needsPolling(const NodeCapabilities& node, const WatchOptions& options)
{
    const auto has = [&node](const char* name) {
        return std::ranges::any_of(node.capabilities, [name](const Capability& capability) {
            return capability.name == name && capability.state == CapabilityState::Available;
        });
    };
    return has("scan") && (options.listen == ListenChoice::Poll || (!has("notifications") && !has("tracking")));
}

PollingProbe::PollingProbe(
    const ConnectionSpec& master, std::shared_ptr<const CommandGate> gate, const WatchOptions& options)
    : m_master(master.endpoint())
    , m_watch(master, std::move(gate), pollingProbeOptions(options))
{
    connect(&m_timer, &QTimer::timeout, this, &PollingProbe::check);
}

void PollingProbe::start(Handler handler)
{
    m_handler = std::move(handler);
    m_startedAt = steadyNow();
    m_timer.start(pollingProbeTick);
    m_watch.start();
}

void PollingProbe::check()
{
    const WatchStatus status = m_watch.status();
    const Sample now { steadyNow(), m_watch.commandsSentTo(m_master) };
    const bool hearsChanges = status.listening == ListenMode::Notifications || status.listening == ListenMode::Tracking;
    if (hearsChanges || status.link == LinkState::Closed)
        return finish({});
    if (now.at - m_startedAt > longestPollingProbe) {
        return finish(pollingFinding(
            m_master, DoctorText::tr("the command rate was not measured, because the scans took too long")));
    }

    if (m_scannedAt == status.completeness.completedAt)
        return;
    m_scannedAt = status.completeness.completedAt;
    const Sample first = m_first.value_or(now);
    m_first = first;
    const std::chrono::duration<double> measured = now.at - first.at;
    if (measured < shortestPollingProbe || now.commands < first.commands)
        return;

    const qint64 rate = std::llround(double(now.commands - first.commands) / measured.count());
    finish(pollingFinding(m_master,
        DoctorText::tr("a watch of this server sent %1 commands/s after its first scan")
            .arg(QLocale().toString(rate))));
}

void PollingProbe::finish(std::optional<Finding> finding)
{
    m_timer.stop();
    m_watch.stop();
    m_handler(std::move(finding));
}

} // namespace lockscope

#include "moc_pollingprobe.cpp"
