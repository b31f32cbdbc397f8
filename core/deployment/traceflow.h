// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "deployment/deployment.h"

#include <QPointer>
#include <QTimer>

#include <functional>

namespace lockscope {

/// Gives each client in `report` the name that `names` has for its address, or none.
void applyHostNames(TraceReport& report, const HostNames& names);

/// An interactive trace, shared by the window and the terminal UI: load check, consent, MONITOR and results. Only
/// start() begins MONITOR. Use it from the deployment's thread.
class TraceFlow final : public QObject {
    Q_OBJECT
public:
    enum class Step : quint8 { Idle, Measuring, AwaitingConsent, Running };

    explicit TraceFlow(QObject* parent = nullptr);
    ~TraceFlow() override; ///< stops a running trace

    /// Stops a running trace and discards all results. `deployment` may be null.
    void setDeployment(Deployment* deployment);
    /// Measures the load for a trace of one key, or of all locks. Does nothing while a trace is running.
    void prepare(const std::optional<QByteArray>& key, const QList<qint32>& databases);
    void setDuration(Milliseconds duration); ///< for the next trace
    void setNames(const HostNames& names); ///< for the current results and later traces
    /// The operator's consent. Does nothing unless the load is on screen, and unless `force` accepts its risks.
    void start(bool force);
    /// Withdraws the question, or stops a running trace and keeps its results.
    void cancel();
    /// Ends a running trace as if its duration were over.
    void finishEarly()
    {
        if (m_deployment && m_step == Step::Running)
            m_deployment->stopTrace(TraceStop::None);
    }
    /// Stops a running trace. `next` runs once MONITOR is disconnected; immediately if no trace is running.
    void suspend(std::function<void()> next);

    [[nodiscard]] Deployment* deployment() const { return m_deployment; } ///< may be null
    [[nodiscard]] Step step() const { return m_step; }
    [[nodiscard]] const TraceRequest& request() const { return m_request; }
    [[nodiscard]] const TracePreflight& preflight() const { return m_preflight; } ///< valid in AwaitingConsent
    [[nodiscard]] bool needsForce() const { return !m_preflight.risks.isEmpty(); }
    /// Whether `force` makes a difference: it also starts MONITOR if the load is unknown.
    [[nodiscard]] bool offersForce() const { return needsForce() || m_preflight.isLoadUnknown; }
    [[nodiscard]] const std::optional<TraceReport>& report() const { return m_report; } ///< live or final
    /// The key that report() was limited to; empty: all locks. request() may already describe the next trace.
    [[nodiscard]] const std::optional<QByteArray>& reportKey() const { return m_reportKey; }
    [[nodiscard]] const QDateTime& reportStart() const { return m_reportStart; } ///< by this machine's clock
    [[nodiscard]] const std::optional<Error>& error() const { return m_error; } ///< of the last check or trace

Q_SIGNALS:
    void changed(); ///< step(), request(), preflight() or error()
    void reportChanged();

private:
    void measure();
    void setStep(Step step);
    void showReport(TraceReport report);
    void finish(const Result<TraceReport>& report);
    void runAfterStop();

    QPointer<Deployment> m_deployment;
    Step m_step = Step::Idle;
    quint64 m_generation = 0; // replies to an earlier request are ignored
    TraceRequest m_request;
    TracePreflight m_preflight;
    std::optional<TraceReport> m_report;
    std::optional<QByteArray> m_reportKey;
    QDateTime m_reportStart;
    std::optional<Error> m_error;
    QTimer m_remeasure;
    std::vector<std::function<void()>> m_afterStop;
};

} // namespace lockscope
