// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "audit/auditentry.h"

#include <functional>

namespace lockscope {

/// Answers whether it wants more.
using AuditVisitor = std::function<bool(const QList<AuditEntry>& page)>;

/// The append-only record of what operators did: one SQLite file that several processes may write. Intents, outcomes
/// and aftermaths are rows of their own that never change; every row carries the SHA-256 of its content and of the row
/// before. This reads it; AuditAppender writes. All errors are of kind Storage. Blocking; the file is opened for each
/// call. Thread-safe.
///
/// The file keeps old values, and with them tokens of locks: it is readable by its owner only (mode 0600).
class AuditLog {
public:
    /// Empty: standardFile().
    explicit AuditLog(QString file);
    [[nodiscard]] static QString standardFile();
    [[nodiscard]] const QString& file() const { return m_file; }

    /// The entries that a query lets through, the newest last. No file: none. Reading never changes the file.
    [[nodiscard]] Result<QList<AuditEntry>> entries(const AuditQuery& query) const;
    /// The same in pages, so that any number of them takes little memory. The file is not held meanwhile: whoever ends
    /// a lock need not wait for a reader.
    [[nodiscard]] Status visit(const AuditQuery& query, const AuditVisitor& visitor) const;
    /// How many those are, without the query's limit and beforeId.
    [[nodiscard]] Result<qint64> count(const AuditQuery& query) const;
    /// Errors: Storage; Usage where there is no such entry or its value was not kept.
    [[nodiscard]] Result<AuditOldValue> oldValue(qint64 id) const;
    /// The same for many entries in one query, in the order of `ids`.
    [[nodiscard]] QList<Result<AuditOldValue>> oldValues(const QList<qint64>& ids) const;
    /// Walks the chain. An error only where the file could not be read at all.
    [[nodiscard]] Result<AuditVerdict> inspect() const;
    /// The same as a status: the error names the first row that does not fit.
    [[nodiscard]] Status verify() const;

private:
    QString m_file;
};

} // namespace lockscope
