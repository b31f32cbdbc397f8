// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/auditdatabase.h"

#include <QHash>

namespace lockscope {

/// The questions that are asked of an audit log. A database opened for reading outlives it.
class AuditReader {
public:
    explicit AuditReader(AuditDatabase& database)
        : m_database(database)
    {
    }
    /// The newest last.
    [[nodiscard]] Result<QList<AuditEntry>> entries(const AuditQuery& query);
    [[nodiscard]] Result<qint64> count(const AuditQuery& query);
    /// By entry ID. An ID that is not that of an intent is left out.
    [[nodiscard]] Result<QHash<qint64, AuditOldValue>> oldValues(const QList<qint64>& ids);
    /// Hash of one row, as hex; empty where there is none.
    [[nodiscard]] Result<QByteArray> hashOf(qint64 row);

private:
    [[nodiscard]] Status countOutcomes(AuditEntry& first);

    AuditDatabase& m_database;
};

[[nodiscard]] QString nodesToText(const QList<AuditNodeResult>& nodes);
/// An intent has its servers in the same column.
[[nodiscard]] QString serversToText(const QList<AuditServer>& servers);
[[nodiscard]] QList<AuditServer> serversFromText(const QString& text);
[[nodiscard]] QList<AuditNodeResult> nodesFromText(const QString& text);

} // namespace lockscope
