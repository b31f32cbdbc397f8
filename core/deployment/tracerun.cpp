// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/tracerun.h"

#include "base/async/singleshot.h"
#include "base/durationtext.h"
#include "base/logging.h"
#include "base/platform/tuning.h"
#include "base/text/shortkey.h"
#include "errors/errortext.h"

#include <QDateTime>
#include <QLocale>
#include <QSet>

#include <algorithm>

namespace lockscope {

namespace {

constexpr Milliseconds traceProgressInterval { 500 };

bool isTraceRefusal(const std::optional<Error>& error) { return error && isRefusal(*error); }

} // namespace

std::vector<TraceSeed> updatedTraceSeeds(const std::vector<TraceSeed>& earlier, std::vector<TraceSeed> current)
{
    QSet<std::pair<qint32, QByteArray>> held;
    for (const TraceSeed& seed : std::as_const(current))
        held.insert({ seed.database, seed.key });

    for (const TraceSeed& seed : earlier) {
        if (!held.contains({ seed.database, seed.key }))
            current.push_back(seed);
    }
    return current;
}

TraceRun::TraceRun(TraceRequest request, TraceSetting setting)
    : m_request(std::move(request))
    , m_setting(std::move(setting))
    , m_analysis(m_request.scope, m_setting.map.isQuorumGroup() ? int(m_setting.map.quorum()) : 0, *m_setting.registry)
    , m_notes(m_setting.notes)
    , m_coverage(m_setting.coverage)
{
    const TopologyMap& map = m_setting.map;
    const bool hasWholeKey = m_request.scope.key && !isShortKey(*m_request.scope.key);
    const int owner = hasWholeKey && map.kind == Topology::Cluster ? map.masterOf(*m_request.scope.key) : -1;
    for (int i = 0; i < map.masters.size(); ++i) {
        if (owner < 0 || owner == i)
            m_nodes.push_back(
                { i, std::make_unique<NodeTracer>(map.masters[i].spec, m_setting.gate, m_setting.timeout) });
    }
    m_deadline.setTimerType(Qt::PreciseTimer);
    setUpSingleShot(m_progress, this, &TraceRun::publishProgress);
    setUpSingleShot(m_deadline, this, [this] {
        if (m_phase != Phase::Monitoring)
            finish();
        else if (m_startedNodes == m_nodes.size())
            onTimeOver();
        else
            stop(TraceStop::ConnectionLost, tr("The server did not reply to MONITOR."));
    });
}

TraceRun::~TraceRun()
{
    m_nodes.clear();
    if (std::exchange(m_phase, Phase::Finished) != Phase::Finished)
        writeOutcome("done", traceStopName(TraceStop::Cancelled));
    m_audit.reset();
}

/// Returns a function that each node calls once. `next` then runs from the event loop.
std::function<void()> TraceRun::afterAllNodes(std::function<void()> next)
{
    return [this, left = std::make_shared<size_t>(m_nodes.size()), next = std::move(next)] {
        if (--*left == 0)
            QTimer::singleShot(0, this, next);
    };
}

void TraceRun::preflight(UniqueFunction<void(Result<TracePreflight>)> handler)
{
    m_onPreflight = std::move(handler);
    const std::function<void()> measured = afterAllNodes([this] { m_onPreflight(evaluateLoads()); });
    for (const Node& node : m_nodes)
        node.tracer->measure(m_setting.loadCheck, measured);
}

Result<TracePreflight> TraceRun::evaluateLoads() const
{
    TracePreflight preflight;
    bool isAnyUsable = false;
    for (const Node& node : m_nodes) {
        if (const std::optional<Error>& redirection = node.tracer->redirection())
            return fail(*redirection);
        const TraceNodeLoad& load = node.tracer->load();
        preflight.nodes += load;
        const TracePlan plan = planTrace(load, m_request);
        preflight.risks += plan.risks;
        if (!plan.evictionWarning.isEmpty())
            preflight.warnings += plan.evictionWarning;
        if (plan.duration < m_request.duration) {
            preflight.warnings += tr("The trace will end after about %1, because %2 has too little free memory for a "
                                     "longer trace.")
                                      .arg(wholeSecondsText(plan.duration), load.node);
        }
        preflight.isLoadUnknown
            = preflight.isLoadUnknown || isTraceRefusal(load.error) || (!load.error && load.commandsPerSecond < 0);
        isAnyUsable = isAnyUsable || (node.tracer->isConnected() && (!load.error || isTraceRefusal(load.error)));
    }
    if (!isAnyUsable)
        return fail(preflight.nodes.first().error.value_or(makeError(ErrorKind::ConnectionLost)));
    return preflight;
}

void TraceRun::start(std::function<void(TraceReport)> progress, UniqueFunction<void(Result<TraceReport>)> handler)
{
    m_onProgress = std::move(progress);
    m_onFinished = std::move(handler);
    preflight([this](const Result<TracePreflight>& result) { onPreflight(result); });
}

void TraceRun::onPreflight(const Result<TracePreflight>& preflight)
{
    if (m_phase != Phase::Preparing)
        return;
    if (!preflight)
        return finish(preflight.error());
    if (!preflight->risks.isEmpty() && !m_request.force)
        return finish(makeError(ErrorKind::Busy, preflight->risks.join(u' ')));
    std::erase_if(m_nodes, [this](const Node& node) {
        const std::optional<Error>& error = node.tracer->load().error;
        if (node.tracer->isConnected() && (!error || isTraceRefusal(error)))
            return false;
        m_stop = TraceStop::ConnectionLost;
        m_stopDetail = tr("%1 was not traced: %2")
                           .arg(node.tracer->load().node, errorMessage(error.value_or(makeError(ErrorKind::Connect))));
        m_notes += m_stopDetail;
        m_coverage.add(unreachableNodeSpot(node.tracer->load().node));
        return true;
    });
    for (Node& node : m_nodes) {
        node.trace = &m_analysis.addNode(node.tracer->load().node);
        node.trace->setKnowsOtherLocks(!m_setting.hasScannedOneKey);
    }
    if (!preflight->isLoadUnknown || m_request.force)
        return writeIntent();
    const QString detail
        = tr("MONITOR was not started because Lockscope could not check the server's load with INFO. A trace requires "
             "the ACL permissions +monitor, +info and +client|list. To skip the load check, force the trace.");
    fallBack(makeError(ErrorKind::Permission, detail), detail);
}

void TraceRun::writeIntent()
{
    const ConnectionSpec& spec = m_setting.map.masters.first().spec;
    QStringList servers;
    for (const Node& node : m_nodes)
        servers += node.tracer->load().node;
    AuditIntent intent;
    intent.redisUser = spec.user.isEmpty() ? QStringLiteral("default") : spec.user;
    intent.server = servers.join(u',');
    intent.database = m_request.scope.databases.value(0, spec.database);
    intent.action = auditaction::trace;
    intent.key = m_request.scope.key.value_or(QByteArray());
    // Untranslated, like every stored field. The intent is written before the trace, which may end early.
    intent.reason = QStringLiteral("MONITOR for at most %1 s").arg(double(m_request.duration.count()) / 1000);
    if (m_request.force)
        intent.reason += QStringLiteral(", forced");
    if (!m_request.reason.isEmpty())
        intent.reason = QStringLiteral("%1 (%2)").arg(m_request.reason, intent.reason);
    intent.environment = m_setting.gate->environment();
    m_audit = std::make_unique<AuditWriter>(m_setting.auditFile);
    m_audit->appendIntents({ intent }, [this](const Result<QList<qint64>>& ids) {
        if (m_phase != Phase::Preparing)
            return;
        if (!ids)
            return finish(ids.error());
        m_auditId = ids->first();
        monitor();
    });
}

void TraceRun::writeOutcome(const QByteArray& outcome, const QString& error)
{
    if (m_auditId == 0)
        return;
    m_audit->appendOutcomes({ { m_auditId, outcome, {}, error } }, [](const Status& written) {
        if (!written)
            qCWarning(logDeployment).noquote() << errorMessage(written.error());
    });
}

/// Neither the first seeds nor MONITOR show a hold that began during the load check.
void TraceRun::addCurrentSeeds()
{
    if (const auto collect = std::exchange(m_setting.currentSeeds, {}))
        m_setting.seeds = updatedTraceSeeds(m_setting.seeds, collect());
}

std::vector<TraceSeed> TraceRun::seedsOf(const Node& node) const
{
    std::vector<TraceSeed> seeds;
    const TopologyMap& map = m_setting.map;
    if (const std::optional<QByteArray> key = m_request.scope.namedKey(); key && !isShortKey(*key)
        && (m_request.scope.key || map.kind != Topology::Cluster || map.masterOf(*key) == node.master)) {
        const qint32 database = m_request.scope.databases.value(0, map.masters[node.master].spec.database);
        seeds.push_back({ *key, database });
    }
    for (const TraceSeed& seed : m_setting.seeds) {
        if (map.kind != Topology::Cluster || map.masterOf(seed.key) == node.master)
            seeds.push_back(seed);
    }
    return seeds;
}

void TraceRun::monitor()
{
    m_phase = Phase::Monitoring;
    m_sleep = std::make_unique<SleepWatcher>();
    connect(m_sleep.get(), &SleepWatcher::aboutToSleep, this, [this] { stop(TraceStop::Suspended); });
    m_deadline.start(2 * m_setting.timeout);
    m_duration = m_request.duration;
    for (const Node& node : m_nodes) {
        NodeTracer* tracer = node.tracer.get();
        const TracePlan plan = planTrace(tracer->load(), m_request);
        if (plan.duration < m_duration) {
            m_duration = plan.duration;
            m_shortenedBy = tracer->load().node;
        }
        if (!plan.evictionWarning.isEmpty())
            m_warnings += plan.evictionWarning;

        connect(tracer, &NodeTracer::started, this, &TraceRun::onStarted);
        connect(tracer, &NodeTracer::refused, this, &TraceRun::onRefused);
        connect(tracer, &NodeTracer::stopped, this, &TraceRun::stop);
        connect(tracer, &NodeTracer::received, this, [this] {
            qint64 bytes = 0;
            for (const Node& other : m_nodes)
                bytes += other.trace->bytes();
            if (bytes > m_request.maxBytes) {
                stop(TraceStop::ByteLimit,
                    tr("The trace reached its size limit of %1.")
                        .arg(QLocale().formattedDataSize(m_request.maxBytes, 1)));
            }
        });
        const auto seeds = [this, &node] {
            addCurrentSeeds();
            return seedsOf(node);
        };
        if (m_phase == Phase::Monitoring)
            tracer->monitor(*node.trace, seeds, plan);
    }
}

void TraceRun::onStarted()
{
    // The duration limits the first node, so that no server is monitored for longer than the operator agreed to.
    if (++m_startedNodes > 1)
        return;
    m_deadline.start(m_duration);
    m_progress.start(traceProgressInterval);
}

void TraceRun::onTimeOver()
{
    if (m_duration < m_request.duration) {
        m_stop = TraceStop::Memory;
        m_stopDetail
            = tr("Only the first %1 of %2 were traced, because %3 has too little free memory for a longer trace.")
                  .arg(wholeSecondsText(m_duration), wholeSecondsText(m_request.duration), m_shortenedBy);
    }
    stop(TraceStop::None);
}

void TraceRun::onRefused(const Error& error)
{
    if (m_phase != Phase::Monitoring)
        return;
    fallBack(error,
        error.kind == ErrorKind::Permission
            ? tr("The Redis user lacks the ACL permission +monitor. An administrator can grant it with: ACL SETUSER %1 "
                 "+monitor +info +client|list")
                  .arg(m_setting.map.masters.first().spec.user.isEmpty() ? QStringLiteral("default")
                                                                         : m_setting.map.masters.first().spec.user)
            : tr("The server rejected MONITOR (%1). Managed services and proxies may disable this command.")
                  .arg(error.detail));
}

void TraceRun::fallBack(const Error& refusal, const QString& detail)
{
    m_phase = Phase::Concluding;
    m_stop = TraceStop::MonitorRefused;
    m_stopDetail = detail;
    m_refusal = refusal;
    m_notes += tr("Without MONITOR, the report is based only on idle times and CLIENT LIST, so it cannot show locking "
                  "bugs or clients that poll for a lock.");
    m_deadline.start(2 * m_setting.timeout);
    const std::function<void()> inspected = afterAllNodes([this] { conclude(); });
    for (const Node& node : m_nodes) {
        node.tracer->disconnectMonitor();
        node.tracer->inspect(*node.trace, seedsOf(node), inspected);
    }
}

void TraceRun::stop(TraceStop reason, const QString& detail)
{
    if (m_phase == Phase::Preparing)
        return finish(makeError(ErrorKind::Cancelled));
    if (m_phase != Phase::Monitoring)
        return;
    m_phase = Phase::Concluding;
    m_endedMs = QDateTime::currentMSecsSinceEpoch();
    m_progress.stop();
    for (const Node& node : m_nodes)
        node.tracer->disconnectMonitor();
    if (reason != TraceStop::None) {
        m_stop = reason;
        m_stopDetail = detail;
    }
    if (detail.isEmpty() && reason == TraceStop::Suspended)
        m_stopDetail = tr("The trace was stopped because the Lockscope process was being suspended. Otherwise, the "
                          "server would have kept buffering MONITOR output.");
    else if (detail.isEmpty() && reason == TraceStop::Cancelled)
        m_stopDetail = tr("The trace was canceled.");
    // A server that is in trouble gets no further commands.
    const bool isHealthy
        = reason == TraceStop::None || reason == TraceStop::Cancelled || reason == TraceStop::ByteLimit;
    m_deadline.start(isHealthy ? m_setting.timeout : Milliseconds(0));
    if (isHealthy)
        QTimer::singleShot(0, this, &TraceRun::conclude);
}

void TraceRun::noteTopology(const TopologyMap& map)
{
    const TopologyMap& before = m_setting.map;
    if (!map.isKnown() || m_phase > Phase::Monitoring)
        return;
    const auto isStillMaster = [&map](const MasterNode& master) { return map.indexOf(master.spec.endpoint()) >= 0; };
    if (!std::ranges::all_of(before.masters, isStillMaster))
        m_coverage.add(traceFailoverSpot());
    else if (!m_request.scope.key && map.slotOwners != before.slotOwners)
        m_coverage.add(traceSlotMoveSpot());
}

void TraceRun::conclude()
{
    const std::function<void()> concluded = afterAllNodes([this] { finish(); });
    for (const Node& node : m_nodes)
        node.tracer->survey(concluded);
}

TraceReport TraceRun::report(bool isFinal)
{
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();
    const SteadyTime end = steadyNow() - Milliseconds(nowMs - m_endedMs.value_or(nowMs));
    TraceReport report = m_analysis.report(isFinal, m_endedMs.value_or(nowMs));
    Milliseconds deadlineError { 0 };
    for (const Node& node : m_nodes)
        deadlineError = std::max(deadlineError, node.tracer->deadlineError(end));
    for (TracedLock& lock : report.locks)
        lock.ttlErrorMs = deadlineError.count();
    report.refusal = m_refusal;
    report.auditId = m_auditId;
    report.notes = m_notes + report.notes;
    report.notes.removeAll(m_stopDetail);
    if (m_startedNodes > 0)
        report.warnings = m_warnings;
    QStringList missing;
    report.coverage.merge(m_coverage);
    for (const Node& node : m_nodes) {
        missing += node.tracer->missingPermissions();
        // The connection of the deadline is lost together with all others.
        if (!node.tracer->deadlineNote().isEmpty() && m_stop != TraceStop::ConnectionLost)
            report.notes += node.tracer->deadlineNote();
        report.servers += node.tracer->identity();
        report.coverage.merge(node.tracer->coverage());
    }
    if (m_stop != TraceStop::None)
        report.setStop(m_stop, m_stopDetail);
    missing.removeDuplicates();
    if (!missing.isEmpty())
        report.notes += tr("This report is incomplete because the following ACL permissions are missing: %1")
                            .arg(missing.join(u' '));
    return report;
}

void TraceRun::publishProgress()
{
    const SteadyTime begin = steadyNow();
    m_onProgress(report(false));
    // The stream is not read while a report is built.
    m_progress.start(
        std::max(traceProgressInterval, std::chrono::duration_cast<Milliseconds>(steadyNow() - begin) * 20));
}

void TraceRun::finish(const std::optional<Error>& error)
{
    if (std::exchange(m_phase, Phase::Finished) == Phase::Finished)
        return;
    m_deadline.stop();
    m_progress.stop();
    m_sleep.reset();
    writeOutcome(m_refusal ? "refused" : "done", traceStopName(m_stop));
    for (const Node& node : m_nodes) {
        // A line that the disconnect cut short is expected.
        if (node.trace)
            node.trace->finish();
    }
    QTimer::singleShot(0, this, [this, error] {
        if (error)
            return m_onFinished(fail(*error));
        TraceReport last = report(true);

        // The receivers of the report need as much memory as the analysis did, and partly on other threads.
        m_nodes.clear();
        m_analysis.removeNodes();
        trimHeap();
        m_onFinished(std::move(last));
    });
}

} // namespace lockscope

#include "base/text/shortkey.h"
#include "moc_tracerun.cpp"
