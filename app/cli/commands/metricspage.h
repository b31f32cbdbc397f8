// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/commands/recordjob.h"
#include "deployment/pageserver.h"
#include "memory/auditbook.h"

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

/// Serves the metrics of all recorded deployments at `/metrics`. Polls the audit log for force-releases.
class MetricsPage final : public QObject {
public:
    /// `jobs` outlive it. Errors: as PageServer::listen.
    [[nodiscard]] static Result<std::unique_ptr<MetricsPage>> open(
        const MetricsAddress& address, const QList<RecordJob*>& jobs, const QString& auditFile);
    [[nodiscard]] QString url() const { return m_server.url(); }

private:
    struct Source {
        const RecordJob* job = nullptr;
        QSet<qint64> counted {}; ///< audit entries since m_forcedSinceMs
        quint64 forcedEnds = 0;
    };
    MetricsPage(const QList<RecordJob*>& jobs, const QString& auditFile);
    void look();
    static void countForcedEnds(Source& source, const QList<AuditEntry>& entries);

    QList<Source> m_sources;
    PageServer m_server;
    AuditBook m_book;
    QTimer m_timer;
    qint64 m_forcedSinceMs; // wall clock: entries before it are counted, or too old
};

} // namespace lockscope::cli
