// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/traceflow.h"

#include "base/async/singleshot.h"
#include "locks/evidence/contention.h"

namespace lockscope {

namespace {

/// The operator must consent to current figures, however long the question has been on screen.
constexpr Milliseconds traceRemeasureInterval { 5000 };

void nameTracedClients(TracedLock& lock, const HostNames& names)
{
    for (TracedHolder& holder : lock.holders)
        holder.client.host = names.nameOf(holder.client.address);
    for (TracedWaiter& waiter : lock.waiters)
        waiter.client.host = names.nameOf(waiter.client.address);
}

Contention namedContention(Contention contention, const HostNames& names)
{
    for (TracedClient& process : contention.processes)
        process.host = names.nameOf(process.address);
    for (ContentionGroup& group : contention.groups) {
        for (QList<ContentionClient>* rows : { &group.clients, &group.hosts }) {
            for (ContentionClient& row : *rows)
                row.who.host = names.nameOf(row.who.address);
        }
        for (TracedClient& holder : group.timeline.clients)
            holder.host = names.nameOf(holder.address);
    }
    return contention;
}

} // namespace

void applyHostNames(TraceReport& report, const HostNames& names)
{
    if (report.contention)
        report.contention = std::make_shared<const Contention>(namedContention(*report.contention, names));
    for (TracedLock& lock : report.locks)
        nameTracedClients(lock, names);
    for (PolledKey& key : report.polledKeys) {
        for (TracedClient& client : key.clients)
            client.host = names.nameOf(client.address);
    }
    for (TraceFinding& finding : report.findings) {
        for (QList<TracedClient>* clients : { &finding.clients, &finding.victims }) {
            for (TracedClient& client : *clients)
                client.host = names.nameOf(client.address);
        }
        for (DeadlockStep& step : finding.cycle)
            step.client.host = names.nameOf(step.client.address);
    }
}

TraceFlow::TraceFlow(QObject* parent)
    : QObject(parent)
{
    setUpSingleShot(m_remeasure, traceRemeasureInterval, this, &TraceFlow::measure);
}

TraceFlow::~TraceFlow()
{
    if (m_deployment && m_step == Step::Running)
        m_deployment->stopTrace(TraceStop::Cancelled);
}

void TraceFlow::setDeployment(Deployment* deployment)
{
    if (m_deployment) {
        cancel();
        m_deployment->disconnect(this);
    }
    m_deployment = deployment;
    if (deployment) {
        connect(deployment, &Deployment::traceProgressed, this, [this](const TraceReport& report) {
            if (m_step == Step::Running)
                showReport(report);
        });
    }
    // Addresses in another network belong to other hosts.
    m_request.scope = {};
    m_report.reset();
    m_error.reset();
    setStep(Step::Idle);
    Q_EMIT reportChanged();
    runAfterStop();
}

void TraceFlow::setStep(Step step)
{
    ++m_generation;
    m_remeasure.stop();
    m_step = step;
    if (step == Step::Measuring)
        measure();
    Q_EMIT changed();
}

void TraceFlow::prepare(const std::optional<QByteArray>& key, const QList<qint32>& databases)
{
    if (!m_deployment || m_step == Step::Running)
        return;
    m_request.scope.key = key;
    m_request.scope.databases = databases;
    m_error.reset();
    setStep(Step::Measuring);
}

void TraceFlow::setDuration(Milliseconds duration)
{
    if (m_step == Step::Running || duration == m_request.duration)
        return;
    m_request.duration = duration;
    // The risks depend on the duration.
    setStep(m_step == Step::Idle ? Step::Idle : Step::Measuring);
}

void TraceFlow::setNames(const HostNames& names)
{
    m_request.scope.names = names;
    if (m_report)
        applyHostNames(*m_report, names);
    if (m_deployment)
        m_deployment->useHostNames(names);
    Q_EMIT reportChanged();
}

void TraceFlow::measure()
{
    if (!m_deployment)
        return;
    onFinished(m_deployment->preflightTrace(m_request), this,
        [this, generation = m_generation](const Result<TracePreflight>& preflight) {
            if (generation != m_generation)
                return;
            if (!preflight) {
                m_error = preflight.error();
                return setStep(Step::Idle);
            }
            m_preflight = *preflight;
            setStep(Step::AwaitingConsent);
            if (m_step == Step::AwaitingConsent)
                m_remeasure.start();
        });
}

void TraceFlow::start(bool force)
{
    if (!m_deployment || m_step != Step::AwaitingConsent || (needsForce() && !force))
        return;
    TraceRequest request = m_request;
    request.hasConsent = true;
    request.force = force && offersForce();
    m_report.reset();
    m_reportKey = request.scope.key;
    m_error.reset();
    m_reportStart = SystemClock::instance().wallNow();
    const QFuture<Result<TraceReport>> future = m_deployment->trace(request);
    setStep(Step::Running);
    onFinished(future, this, [this, generation = m_generation](const Result<TraceReport>& report) {
        if (generation == m_generation)
            finish(report);
    });
    Q_EMIT reportChanged();
}

void TraceFlow::showReport(TraceReport report)
{
    if (!m_request.scope.names.isEmpty()) // otherwise the pod names stay
        applyHostNames(report, m_request.scope.names);
    m_report = std::move(report);
    Q_EMIT reportChanged();
}

void TraceFlow::finish(const Result<TraceReport>& report)
{
    // A holder's pod may have been deleted during the trace.
    if (report && m_deployment) {
        onFinished(m_deployment->hostNames(), m_deployment,
            [deployment = m_deployment.data(), given = m_request.scope.names](const Result<HostNames>& pods) mutable {
                given.complete(pods.value_or(HostNames()));
                deployment->useHostNames(given);
            });
    }
    if (report)
        showReport(*report);
    else if (report.error().kind != ErrorKind::Cancelled)
        m_error = report.error();
    // The trace's own load check found a new risk, so the operator decides again.
    const bool wasRefused = m_error && m_error->kind == ErrorKind::Busy && m_error->serverCode.isEmpty();
    setStep(wasRefused ? Step::Measuring : Step::Idle);
    runAfterStop();
}

void TraceFlow::cancel()
{
    if (m_step == Step::Running && m_deployment)
        m_deployment->stopTrace(TraceStop::Cancelled);
    else if (m_step != Step::Idle)
        setStep(Step::Idle);
}

void TraceFlow::suspend(std::function<void()> next)
{
    if (m_step != Step::Running || !m_deployment)
        return next();
    m_afterStop.push_back(std::move(next));
    m_deployment->stopTrace(TraceStop::Suspended);
}

void TraceFlow::runAfterStop()
{
    for (const std::function<void()>& next : std::exchange(m_afterStop, {}))
        next();
}

} // namespace lockscope
