// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/alertkeeper.h"
#include "deployment/deployment.h"
#include "reports/lockmeter.h"

#include <QPointer>

#include <functional>

namespace lockscope {

class AlertDuty;
class AlertTracer;
class AlertWatch;
struct WatchOptions;

/// The one consumer of a watched deployment, in the window as in the recorder. It pulls each delta once and feeds the
/// alert rules, the metrics and the table, and starts the recording. Used in the deployment's thread.
class WatchSession final : public QObject {
public:
    struct Options {
        QList<ConnectionSpec> masters; ///< not empty
        CommandTarget target; ///< of suggested commands
        /// Deltas are pulled at most this often; the engine merges changes meanwhile. 0: at once.
        Milliseconds pullInterval { 0 };
        /// Receives each delta last, with at most mostShownEvents events. May be empty.
        std::function<void(LockDelta&&)> consumer {};
        /// Nothing: the session leaves the deployment's recording as it is.
        std::optional<RecordingOptions> recording {};
        bool hasMetrics = false;
        /// Evaluates this rules file in this thread, and runs its hooks. Empty: no.
        QString rulesFile {};
        /// With `rulesFile`: the result of scopeOf().
        QString scope {};
        /// Evaluates the rules in the background, without hooks. Outlives the session; may be null.
        AlertWatch* windowAlerts = nullptr;
    };
    static constexpr size_t mostShownEvents = 5000;

    /// Sets what a session needs from the watch. Call it before the deployment is created.
    static void configure(WatchOptions& options);
    /// Equal for two sessions that evaluate this rules file for the same databases and keys, whatever their addresses.
    [[nodiscard]] static QString scopeOf(const WatchOptions& watch, qint32 database, const QString& rulesFile);
    /// `deployment` may be destroyed first. Errors: as Deployment::record() and AlertKeeper::start(); none without
    /// `recording` and `rulesFile`.
    [[nodiscard]] static Result<std::unique_ptr<WatchSession>> open(Deployment& deployment, Options options);
    ~WatchSession() override;
    Q_DISABLE_COPY_MOVE(WatchSession)

    [[nodiscard]] AlertKeeper* alerts() const { return m_alerts.get(); } ///< null without `rulesFile`
    [[nodiscard]] LockMeter& meter() { return m_meter; } ///< empty without `hasMetrics`

private:
    WatchSession(Deployment& deployment, Options options);
    [[nodiscard]] Status startAlerts();
    void exchangeWithLog();
    void pull();

    const QPointer<Deployment> m_deployment;
    const Options m_options;
    std::unique_ptr<AlertTracer> m_tracer; // with m_alerts
    std::unique_ptr<AlertKeeper> m_alerts;
    std::unique_ptr<AlertDuty> m_duty; // with m_alerts
    LockMeter m_meter;
    QTimer m_pull;
    QTimer m_logExchange;
};

} // namespace lockscope
