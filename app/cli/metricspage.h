// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "alerts/alertkeeper.h"
#include "deployment/auditbook.h"
#include "deployment/livedeployment.h"
#include "deployment/pageserver.h"
#include "reports/lockmeter.h"

#include <QSet>
#include <QTimer>

namespace lockscope::cli {

/// Where figures are to be had.
struct MetricsAddress {
    QString host = QStringLiteral("127.0.0.1");
    quint16 port = 0; ///< 0: a free one
};
/// `[HOST:]PORT`; an IPv6 address in brackets. Errors: Usage.
[[nodiscard]] Result<MetricsAddress> readMetricsAddress(const QString& typed);

/// The figures of one watch at `/metrics`. Asks the audit log now and then who was ended by force.
class MetricsPage final : public QObject {
public:
    /// `meter` and `deployment` outlive it. Errors: as PageServer::listen.
    [[nodiscard]] static Result<std::unique_ptr<MetricsPage>> open(
        const MetricsAddress& address, LockMeter& meter, LiveDeployment& deployment, const QString& auditFile);
    [[nodiscard]] QString url() const { return m_server.url(); }
    /// Who judges the same watch, as long as this lives; null: nobody.
    void setAlerts(const AlertKeeper* alerts) { m_alerts = alerts; }

private:
    MetricsPage(LockMeter& meter, LiveDeployment& deployment, const QString& auditFile);
    void look();
    void countForcedEnds(const QList<AuditEntry>& entries);

    LockMeter& m_meter;
    LiveDeployment& m_deployment;
    PageServer m_server;
    AuditBook m_book;
    QTimer m_timer;
    qint64 m_forcedSinceMs; // wall clock: entries before it are counted, or too old
    QSet<qint64> m_counted; // of those since then
    quint64 m_forcedEnds = 0;
    const AlertKeeper* m_alerts = nullptr;
};

} // namespace lockscope::cli
