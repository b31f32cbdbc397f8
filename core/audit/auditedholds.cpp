// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/auditedholds.h"

#include "audit/auditdatabase.h"
#include "audit/auditreader.h"

#include <QFile>

namespace lockscope {

namespace {

Result<QList<AuditOldValue>> auditedHoldsIn(const QString& file, const QByteArray& key, AuditDatabase::Mode mode)
{
    AuditDatabase database;
    if (const Status opened = database.open(file, mode); !opened)
        return fail(opened.error());
    if (database.isEmpty())
        return {};

    AuditQuery query;
    query.key = key;
    query.limit = 100;
    const Result<QList<AuditEntry>> entries = AuditReader(database).entries(query);
    if (!entries)
        return fail(entries.error());

    QList<AuditOldValue> holds;
    QList<qint64> ids;
    for (const AuditEntry& entry : *entries) {
        if (entry.type.isEmpty() || entry.type == u"none")
            continue;
        holds.prepend({ entry, {} });
        ids.prepend(entry.id);
    }
    if (ids.isEmpty())
        return holds;

    const Result<QHash<qint64, AuditOldValue>> values = AuditReader(database).oldValues(ids);
    if (!values)
        return fail(values.error());
    for (AuditOldValue& hold : holds)
        hold.payload = values->value(hold.entry.id).payload;
    return holds;
}

} // namespace

QList<AuditOldValue> readAuditedHolds(const QString& file, const QByteArray& key)
{
    if (!QFile::exists(file))
        return {};

    // The entries are only evidence, so a read beside another process's write is better than a wait or no evidence.
    Result<QList<AuditOldValue>> holds = auditedHoldsIn(file, key, AuditDatabase::Mode::ReadIfFree);
    if (!holds)
        holds = auditedHoldsIn(file, key, AuditDatabase::Mode::ReadUnlocked);
    return holds.value_or(QList<AuditOldValue>());
}

} // namespace lockscope
