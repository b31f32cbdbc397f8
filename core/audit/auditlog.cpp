// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/auditlog.h"
#include "audit/historytext.h"
#include "base/text/plural.h"

#include "audit/auditappender.h"
#include "audit/auditdatabase.h"
#include "audit/auditreader.h"
#include "base/platform/hostsystem.h"

#include <QCoreApplication>
#include <QFile>

#include <algorithm>

namespace lockscope {

namespace {

Result<QHash<qint64, AuditOldValue>> oldValuesInFile(const QString& file, const QList<qint64>& ids)
{
    if (!QFile::exists(file))
        return {};
    AuditDatabase database;
    if (const Status opened = database.open(file, AuditDatabase::Mode::Read); !opened)
        return fail(opened.error());
    if (database.isEmpty())
        return {};
    return AuditReader(database).oldValues(ids);
}

} // namespace

AuditLog::AuditLog(QString file)
    : m_file(file.isEmpty() ? standardFile() : std::move(file))
{
}

QString AuditLog::standardFile()
{
    // One log for both programs, whatever they call themselves.
    return dataFolder() + QStringLiteral("/audit.sqlite");
}

Result<QList<AuditEntry>> AuditLog::entries(const AuditQuery& query) const
{
    if (!QFile::exists(m_file))
        return QList<AuditEntry>();
    AuditDatabase database;
    if (const Status opened = database.open(m_file, AuditDatabase::Mode::Read); !opened)
        return fail(opened.error());
    return database.isEmpty() ? QList<AuditEntry>() : AuditReader(database).entries(query);
}

Status AuditLog::visit(const AuditQuery& query, const AuditVisitor& visitor) const
{
    constexpr int pageSize = 5000;
    qint64 surplus = 0; // older ones than were asked for
    if (query.limit >= 0) {
        const Result<qint64> all = count(query);
        if (!all)
            return fail(all.error());
        surplus = std::max<qint64>(0, *all - query.limit);
    }
    AuditQuery page = query;
    page.limit = pageSize;
    page.afterId = 0;
    while (true) {
        Result<QList<AuditEntry>> found = entries(page);
        if (!found)
            return fail(found.error());
        if (found->isEmpty())
            return {};
        page.afterId = found->last().id;
        const qint64 left = std::min<qint64>(surplus, found->size());
        surplus -= left;
        found->remove(0, left);
        if (!found->isEmpty() && !visitor(*found))
            return {};
    }
}

Result<qint64> AuditLog::count(const AuditQuery& query) const
{
    if (!QFile::exists(m_file))
        return 0;
    AuditDatabase database;
    if (const Status opened = database.open(m_file, AuditDatabase::Mode::Read); !opened)
        return fail(opened.error());
    return database.isEmpty() ? Result<qint64>(0) : AuditReader(database).count(query);
}

Result<AuditOldValue> AuditLog::oldValue(qint64 id) const { return oldValues({ id }).constFirst(); }

QList<Result<AuditOldValue>> AuditLog::oldValues(const QList<qint64>& ids) const
{
    const Result<QHash<qint64, AuditOldValue>> found = oldValuesInFile(m_file, ids);
    QList<Result<AuditOldValue>> values;
    for (const qint64 id : ids) {
        if (!found)
            values.emplace_back(fail(found.error()));
        else if (found->contains(id))
            values.emplace_back(found->value(id));
        else
            values.emplace_back(fail(ErrorKind::Usage, HistoryText::tr("the audit log has no entry %1").arg(id)));
    }
    return values;
}

Result<AuditVerdict> AuditLog::inspect() const
{
    QFile head(auditHeadFile(m_file));
    const QList<QByteArray> noted
        = head.open(QIODevice::ReadOnly) ? head.readAll().trimmed().split(' ') : QList<QByteArray>();
    if (!QFile::exists(m_file)) {
        AuditVerdict verdict;
        verdict.whole = noted.isEmpty();
        if (!verdict.whole)
            verdict.fault = HistoryText::tr("the file is missing; it previously contained %1 rows", nullptr,
                pluralCount(noted.first().toLongLong()))
                                .arg(QString::fromUtf8(noted.first()));
        return verdict;
    }
    AuditDatabase database;
    if (const Status opened = database.open(m_file, AuditDatabase::Mode::Read); !opened)
        return fail(opened.error());
    Result<AuditVerdict> verdict = database.inspect();
    if (!verdict || !verdict->whole || !head.isOpen())
        return verdict;
    if (noted.size() != 2) {
        verdict->whole = false;
        verdict->fault
            = HistoryText::tr("cannot check whether the log was truncated, because its checkpoint file %1 is corrupt. "
                              "The checkpoint file will be recreated when the next entry is written")
                  .arg(head.fileName());
        return verdict;
    }
    const qint64 row = noted.first().toLongLong();
    const Result<QByteArray> hash
        = database.isEmpty() ? Result<QByteArray>(QByteArray()) : AuditReader(database).hashOf(row);
    if (!hash)
        return fail(hash.error());
    if (*hash != noted.last()) {
        verdict->whole = false;
        verdict->badRow = qMin(row, verdict->rows + 1);
        verdict->fault = hash->isEmpty()
            ? HistoryText::tr(
                "the rows after row %1 were removed; the log previously had %2 rows", nullptr, pluralCount(row))
                  .arg(verdict->rows)
                  .arg(row)
            : HistoryText::tr("the log has been replaced: entry %1 differs from the entry that was originally written")
                  .arg(row);
    }
    return verdict;
}

Status AuditLog::verify() const
{
    const Result<AuditVerdict> verdict = inspect();
    if (!verdict)
        return fail(verdict.error());
    if (verdict->whole)
        return {};
    return fail(ErrorKind::Storage, HistoryText::tr("audit log %1: %2").arg(m_file, verdict->fault));
}

} // namespace lockscope
