// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/commands/recordjob.h"

#include "alerts/hookcommand.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "base/text/jsonwriter.h"
#include "base/text/plural.h"
#include "cli/commands/alerttexts.h"
#include "cli/options/commandtarget.h"
#include "deployment/problemkeeper.h"
#include "errors/errortext.h"
#include "families/familyfilewatcher.h"

namespace lockscope::cli {

RecordJob::RecordJob(Session& session, const Invocation& invocation, QString name, Plan plan)
    : m_session(session)
    , m_invocation(invocation)
    , m_name(std::move(name))
    , m_plan(std::move(plan))
{
    m_idleMeter.setLabeledGroups(m_plan.metricsGroups);
}

QString RecordJob::labeled(const QString& text) const
{
    return m_name.isEmpty() ? text : QStringLiteral("%1: %2").arg(displayText(m_name.toUtf8()), text);
}

Status RecordJob::attach(LiveDeployment& deployment)
{
    WatchSession::Options options { m_invocation.deployment.specs, commandTarget(m_invocation) };
    options.recording = m_plan.recording;
    options.hasMetrics = m_plan.hasMetrics;
    options.rulesFile = m_plan.rulesFile;
    options.scope
        = WatchSession::scopeOf(m_invocation.deployment.watch, options.masters.first().database, m_plan.rulesFile);
    options.consumer = [this](const LockDelta& delta) {
        followLinks(delta.status);
        reportBlindSpots(delta.status);
        reportSelectedKeys(delta);
        if (const QString text = m_lowMemory.take(delta.status); !text.isEmpty())
            complain(text);
        QList<ServerIdentity> servers;
        for (const NodeStatus& node : delta.status.nodes) {
            if (node.isMember && node.isUp())
                servers += node.identity;
        }
        // During an outage, the last known servers keep the clients of other servers from using this recorder.
        if (!servers.isEmpty())
            m_servers = servers;
        for (const QStringList lines = announcementLines(delta.announcements); const QString& line : lines)
            note(line);
    };
    Result<std::unique_ptr<WatchSession>> opened = WatchSession::open(deployment, std::move(options));
    if (!opened)
        return fail(opened.error());
    m_deployment = &deployment;
    m_watch = std::move(*opened);
    m_watch->meter().setLabeledGroups(m_plan.metricsGroups);
    if (m_watch->alerts())
        reportAlerts(*m_watch->alerts());
    connect(&deployment, &Deployment::failed, m_watch.get(), [this](const Error& error) { Q_EMIT failed(error); });
    connect(&deployment, &Deployment::recordingChanged, m_watch.get(), [this] { reportStorage(); });
    followDeclarations();
    return {};
}

void RecordJob::followDeclarations()
{
    m_deployment->followMarks();
    FamilyFileWatcher& file = *m_session.invocation().families;
    connect(&file, &FamilyFileWatcher::installed, m_watch.get(), [this, &file] {
        m_deployment->useNewFamilies();
        note(Cli::tr("%1 was reloaded").arg(file.path()));
    });
    connect(&file, &FamilyFileWatcher::loaded, m_watch.get(), [this, &file] {
        for (const QString& fault : file.faultTexts())
            complain(fault);
    });
    file.follow();
}

void RecordJob::detach()
{
    if (!m_deployment)
        return;
    m_watch.reset();
    m_servers.clear();
    RecorderStatus status = m_deployment->recorderStatus().value_or(RecorderStatus());
    status.events += m_totals.events;
    if (m_totals.sinceMs != 0)
        status.sinceMs = m_totals.sinceMs;
    m_totals = status;

    const Status closed = std::exchange(m_deployment, nullptr)->record(std::nullopt);
    m_totals.error = closed ? std::nullopt : std::optional(closed.error());
}

/// Alerts go to standard output as well as to the hooks.
void RecordJob::reportAlerts(AlertKeeper& alerts)
{
    for (const QString& fault : alerts.faults())
        complain(fault);
    for (const AlertFileFault& missing : missingHookPrograms(alerts.hooks()))
        complain(faultText(missing, m_plan.rulesFile));
    connect(&alerts, &AlertKeeper::told, this, &RecordJob::printNotice);
    connect(&alerts, &AlertKeeper::hookFinished, this, [this](const HookRun& run) {
        if (!run.hasSucceeded)
            complain(hookText(run));
    });
    connect(&alerts, &AlertKeeper::saveFailed, this, [this](const Error& error) { complain(errorMessage(error)); });
    connect(&alerts, &AlertKeeper::dutyChanged, this, &RecordJob::complain);
    const auto reportSilences = [this, &alerts] {
        if (const std::optional<Error>& error = alerts.silencesError())
            complain(errorMessage(*error));
    };
    reportSilences();
    connect(&alerts, &AlertKeeper::silencesRead, this, reportSilences);
    connect(&alerts, &AlertKeeper::rulesRead, this, [this, &alerts] {
        for (const QString& fault : alerts.faults())
            complain(fault);
        if (alerts.faults().isEmpty())
            note(Cli::tr("the rules were reloaded"));
    });
}

void RecordJob::printNotice(const Notice& notice) const
{
    QByteArray output = noticeOutput(notice, m_invocation.json);
    if (!m_name.isEmpty() && m_invocation.json) {
        JsonWriter name;
        name.string(m_name);
        output.insert(1, QByteArray("\"deployment\":" + name.take() + ','));
    } else if (!m_name.isEmpty()) {
        output.prepend(labeled({}).toUtf8());
    }
    m_session.write(output);
}

void RecordJob::followLinks(const WatchStatus& status)
{
    m_wasReady = m_wasReady || status.link == LinkState::Ready;
    const std::optional<Error> outage = status.link == LinkState::Lost ? status.error : std::nullopt;
    if (!m_wasReady && m_name.isEmpty() && !m_plan.waitsForServer) {
        // A server that was never there is an error; one that went away comes back, and the gap is recorded.
        if (outage)
            Q_EMIT failed(*outage);
        return;
    }
    for (qsizetype i = 0; i < status.nodes.size(); ++i) {
        const NodeStatus& node = status.nodes[i];
        const std::optional<Error>& cause = node.error ? node.error : outage;
        if (!node.isMember) {
            m_lostNodes.remove(i);
        } else if (node.isUp() && m_lostNodes.remove(i)) {
            complain(Cli::tr("connected to %1; recording continues").arg(node.name));
        } else if (node.link == LinkState::Lost && cause && !m_failure && !m_lostNodes.contains(i)) {
            m_lostNodes.insert(i);
            complain(
                Cli::tr("%1. Locks on that server are not being recorded. Reconnecting…").arg(errorMessage(*cause)));
        }
    }
    // Without a reachable Sentinel or seed node, there is no node to blame.
    if (outage && m_lostNodes.isEmpty() && !m_failure)
        reportFailure(*outage);
    if (m_failure && status.link == LinkState::Ready && status.completeness.complete) {
        m_failure.reset();
        complain(Cli::tr("connected to %1; recording continues").arg(m_deployment->title()));
        Q_EMIT recovered();
    }
}

void RecordJob::reportBlindSpots(const WatchStatus& status)
{
    using Kind = BlindSpot::Kind;
    if (!status.completeness.completedAt || status.completeness.passRunning)
        return;
    for (const BlindSpot& spot : coverageOf(status).blindSpots()) {
        // followLinks() reports outages.
        if (spot.kind == Kind::UnreachableNode || spot.kind == Kind::Gap || spot.kind == Kind::ScanUnfinished
            || m_reportedSpots.contains(spot.kind))
            continue;
        m_reportedSpots.append(spot.kind);
        if (spot.couldChangeAnswer)
            complain(Cli::tr("incomplete: %1").arg(spot.message));
        else
            note(spot.kind == Kind::SampledKeys ? Cli::tr("%1 (use --deep to read these keys)").arg(spot.message)
                                                : spot.message);
    }
}

void RecordJob::reportSelectedKeys(const LockDelta& delta)
{
    const QString& familiesFile = m_session.invocation().families->path();
    if (const QString text = m_selectedKeys.take(delta, m_invocation.deployment.watch.matches, familiesFile);
        !text.isEmpty())
        complain(text);
}

void RecordJob::reportFailure(const Error& error)
{
    m_lostNodes.clear();
    if (std::exchange(m_failure, error) == error)
        return;
    const QString why = errorMessage(withKeychainNote(error, m_invocation));
    complain(Cli::tr("%1. Recording is paused. Retrying…").arg(why));
}

void RecordJob::reportStorage()
{
    const std::optional<RecorderStatus> status = m_deployment->recorderStatus();
    if (!status || status->error == m_storageError)
        return;
    m_storageError = status->error;
    complain(m_storageError ? errorMessage(*m_storageError) : Cli::tr("recording resumed"));
}

void RecordJob::writeMetrics(MetricsWriter& writer, quint64 forcedEnds) const
{
    const AlertKeeper* alerts = m_watch ? m_watch->alerts() : nullptr;
    const ProblemKeeper* log = m_deployment ? m_deployment->problemLog() : nullptr;
    writer.setDeployment(m_name);
    meter().write(writer,
        { m_deployment ? m_deployment->recorderStatus() : RecorderStatus(), forcedEnds,
            alerts ? &alerts->judge() : nullptr, alerts ? alerts->hookCounts() : QList<HookCounts>(),
            log ? log->report() : nullptr });
}

SharedDeployment RecordJob::shared() const
{
    const DeploymentOptions& options = m_invocation.deployment;
    const AlertKeeper* alerts = m_watch ? m_watch->alerts() : nullptr;
    RecordedServers about { alertSetting(m_invocation).server, m_servers, options.watch.databases.numbers,
        alerts != nullptr };
    if (about.databases.isEmpty() && !options.watch.databases.all)
        about.databases += options.specs.first().database;
    for (const AlertRule& rule : alerts ? alerts->judge().rules() : QList<AlertRule>())
        about.rules += rule.name;
    if (m_deployment)
        about.troubles.unsavedSinceMs = m_deployment->recorderStatus().value_or(RecorderStatus()).unsavedSinceMs;
    return { about, m_plan.recording.file, alertFiles(m_invocation),
        m_deployment ? m_deployment->holdHistory() : nullptr };
}

void RecordJob::conclude() const
{
    if (m_totals.file.isEmpty())
        return complain(Cli::tr("nothing was recorded"));
    const auto length = Milliseconds(SystemClock::instance().wallNow().toMSecsSinceEpoch() - m_totals.sinceMs);
    if (!m_invocation.json)
        return note(Cli::tr("%1 events recorded in %2 and saved to %3", nullptr, pluralCount(m_totals.events))
                        .arg(m_totals.events)
                        .arg(durationText(length), m_totals.file));
    m_session.write(jsonLine([&](JsonWriter& json) {
        if (!m_name.isEmpty())
            json.field("deployment", m_name);
        json.field("file", m_totals.file);
        json.field("events", qint64(m_totals.events));
        json.field("bytes", m_totals.fileBytes);
        json.timeField("since", m_totals.sinceMs);
    }));
}

} // namespace lockscope::cli
