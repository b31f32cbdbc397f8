// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/commands/selectedkeysnote.h"
#include "cli/session/lowmemorynote.h"
#include "cli/session/session.h"
#include "deployment/watchsession.h"
#include "sharing/sharedknowledge.h"

#include <QSet>

namespace lockscope::cli {

/// The recording, alerts and metrics of one deployment in `record`, and their messages. Main thread.
class RecordJob final : public QObject {
    Q_OBJECT
public:
    struct Plan {
        RecordingOptions recording;
        bool hasMetrics = false;
        QString rulesFile; ///< empty: no alerts
        int metricsGroups = 0; ///< lock groups with a label of their own
        bool waitsForServer = false; ///< an outage at startup is recorded like any other
    };
    /// `session` and `invocation` outlive the job. `name` labels all output; empty: the only deployment, unlabeled.
    RecordJob(Session& session, const Invocation& invocation, QString name, Plan plan);

    /// Starts recording `deployment`, which must outlive detach(). Errors: as WatchSession::open().
    [[nodiscard]] Status attach(LiveDeployment& deployment);
    /// Closes the recording and saves the alert state. The job can be attached again.
    void detach();
    /// Reports a failure that the caller will retry, once until it changes or the deployment recovers.
    void reportFailure(const Error& error);
    /// Why the recording could not be written when it was closed; empty if it could. Call it after detach().
    [[nodiscard]] const std::optional<Error>& writeError() const { return m_totals.error; }
    /// Prints the totals. Call it after detach().
    void conclude() const;
    void complain(const QString& text) const { m_session.complain(labeled(text)); }
    void note(const QString& text) const { m_session.note(labeled(text)); }

    /// Whether the action was on this deployment; only with Plan::hasMetrics.
    [[nodiscard]] bool concerns(const AuditEntry& entry) const { return meter().concerns(entry); }
    /// While detached, the metrics are those of a server that is down.
    void writeMetrics(MetricsWriter& writer, quint64 forcedEnds) const;
    /// What `--share` offers of this deployment at present.
    [[nodiscard]] SharedDeployment shared() const;

Q_SIGNALS:
    /// The deployment has given up. Without a name or Plan::waitsForServer, this includes a server that was never
    /// reached.
    void failed(const lockscope::Error& error);
    void recovered(); ///< a scan has completed after reportFailure()

private:
    [[nodiscard]] QString labeled(const QString& text) const;
    [[nodiscard]] LockMeter& meter() const { return m_watch ? m_watch->meter() : m_idleMeter; }
    void reportAlerts(AlertKeeper& alerts);
    void printNotice(const Notice& notice) const;
    void followDeclarations();
    void followLinks(const WatchStatus& status);
    void reportBlindSpots(const WatchStatus& status);
    void reportSelectedKeys(const LockDelta& delta);
    void reportStorage();

    Session& m_session;
    const Invocation& m_invocation;
    const QString m_name;
    const Plan m_plan;
    LiveDeployment* m_deployment = nullptr;
    std::unique_ptr<WatchSession> m_watch;
    mutable LockMeter m_idleMeter;
    RecorderStatus m_totals; ///< of all earlier attachments
    std::optional<Error> m_storageError;
    std::optional<Error> m_failure; ///< reported, and not yet recovered from
    QSet<qsizetype> m_lostNodes; ///< indices into WatchStatus::nodes
    QList<BlindSpot::Kind> m_reportedSpots; ///< each kind is reported once
    QList<ServerIdentity> m_servers; ///< the reachable ones, or the last that were
    LowMemoryNote m_lowMemory;
    SelectedKeysNote m_selectedKeys;
    bool m_wasReady = false;
};

} // namespace lockscope::cli
