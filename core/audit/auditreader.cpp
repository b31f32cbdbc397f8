// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/auditreader.h"

#include "base/config/typedbytes.h"
#include "base/text/shortkey.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSqlError>
#include <QSqlQuery>
#include <QSqlRecord>

#include <algorithm>

namespace lockscope {

namespace {

/// WHERE of a query, and what is bound to it.
struct Condition {
    QString text = QStringLiteral("i.kind = 'intent'");
    QVariantList values;

    void add(const QString& term, const QVariantList& bound)
    {
        text += QStringLiteral(" AND ") + term;
        values += bound;
    }
};

QString likePattern(QString text)
{
    for (const char special : { '\\', '%', '_' })
        text.replace(QLatin1Char(special), QLatin1Char('\\') + QString(QLatin1Char(special)));
    return QLatin1Char('%') + text + QLatin1Char('%');
}

/// A pattern of Redis for SQLite, which has no backslash: there a sign stands for itself in brackets.
QString sqliteGlob(const QByteArray& glob)
{
    QByteArray pattern;
    for (qsizetype i = 0; i < glob.size(); ++i) {
        const bool isEscaped = glob[i] == '\\' && i + 1 < glob.size();
        const char c = glob[isEscaped ? ++i : i];
        pattern += isEscaped && QByteArrayView("*?[").contains(c) ? QByteArray("[") + c + ']' : QByteArray(1, c);
    }
    return QString::fromUtf8(pattern);
}

/// One of several values.
void addAny(Condition& condition, const QString& term, const QStringList& values)
{
    if (values.isEmpty())
        return;
    QVariantList bound;
    for (const QString& value : values)
        bound += value;
    condition.add(
        QLatin1Char('(') + QStringList(values.size(), term).join(QStringLiteral(" OR ")) + QLatin1Char(')'), bound);
}

/// Keys and tokens in all forms in which they are shown.
void addText(Condition& condition, const QString& text)
{
    QStringList terms;
    QVariantList bound;
    const auto add = [&](const char* term, const QVariant& value) {
        terms += QLatin1StringView(term);
        bound += value;
    };
    const QString pattern = likePattern(text);
    for (const char* term :
        { "CAST(i.key AS TEXT) LIKE ? ESCAPE '\\'", "i.reason LIKE ? ESCAPE '\\'", "i.ticket LIKE ? ESCAPE '\\'",
            "i.os_user LIKE ? ESCAPE '\\'", "i.host LIKE ? ESCAPE '\\'", "i.server LIKE ? ESCAPE '\\'" })
        add(term, pattern);
    const QByteArray typed = text.toUtf8();
    for (const QByteArray& reading : readingsOf(typed).sliced(1))
        add("instr(CAST(i.key AS BLOB), ?) > 0", reading);
    if (isShortened(typed))
        add("CAST(i.key AS TEXT) GLOB ?", sqliteGlob(patternOfShortened(typed)));
    const QString digits = text.startsWith(QLatin1Char('#')) ? text.mid(1) : text;
    if (isFingerprint(QByteArray('#' + digits.toUtf8())))
        add("i.token_fingerprint = ?", digits.left(8).toLower());
    condition.add(QLatin1Char('(') + terms.join(QStringLiteral(" OR ")) + QLatin1Char(')'), bound);
}

void addNodes(Condition& condition, const AuditQuery& query)
{
    // One bound value, because SQLite limits the depth of an expression and a cluster may have many nodes.
    QString term = QStringLiteral("EXISTS (SELECT 1 FROM json_each(?) WHERE instr(',' || i.server || ',', ',' || value "
                                  "|| ',') > 0)");
    QVariantList bound { QString::fromUtf8(QJsonDocument(QJsonArray::fromStringList(query.nodes)).toJson()) };
    if (query.orEnvironment) {
        term += QStringLiteral(" OR coalesce(i.environment, '') IN (?, '')"); // older entries have none
        bound += QString(environmentName(*query.orEnvironment));
    }
    condition.add(u'(' + term + u')', bound);
}

Condition conditionOf(const AuditQuery& query)
{
    Condition condition;
    if (query.id > 0)
        condition.add(QStringLiteral("i.id = ?"), { query.id });
    if (query.batch != 0)
        condition.add(QStringLiteral("i.intent_id = ?"), { query.batch });
    if (query.sinceMs)
        condition.add(QStringLiteral("i.at_ms >= ?"), { *query.sinceMs });
    if (query.untilMs)
        condition.add(QStringLiteral("i.at_ms < ?"), { *query.untilMs });
    const QString likeKey = QStringLiteral("CAST(i.key AS TEXT) GLOB ?");
    if (!query.keyGlob.isEmpty()) {
        // A key that was copied from the output is not a valid glob if it contains escapes, brackets or an ellipsis.
        const QByteArray& typed = query.keyGlob;
        QString anyForm = likeKey;
        QVariantList forms { sqliteGlob(isShortened(typed) ? patternOfShortened(typed) : typed) };
        for (const QByteArray& reading : readingsOf(typed)) {
            anyForm += QStringLiteral(" OR i.key = ?");
            forms += QVariant(reading);
        }
        condition.add(u'(' + anyForm + u')', forms);
    }
    if (query.key)
        condition.add(QStringLiteral("i.key = ?"), { QVariant(*query.key) });
    QStringList matches;
    for (const QByteArray& glob : query.matches)
        matches += sqliteGlob(glob);
    addAny(condition, likeKey, matches);
    QStringList families;
    for (const QByteArray& family : query.families)
        families += QString::fromUtf8(family);
    addAny(condition, QStringLiteral("i.family = ?"), families);
    if (!query.user.isEmpty())
        condition.add(QStringLiteral("(i.os_user = ? OR i.redis_user = ?)"), { query.user, query.user });
    if (!query.action.isEmpty())
        condition.add(QStringLiteral("i.action = ?"), { query.action });
    if (query.outcome == QLatin1StringView("unfinished"))
        condition.add(QStringLiteral("o.id IS NULL"), {});
    else if (!query.outcome.isEmpty())
        condition.add(QStringLiteral("o.outcome = ?"), { query.outcome });
    if (!query.nodes.isEmpty())
        addNodes(condition, query);
    if (!query.text.isEmpty())
        addText(condition, query.text);
    return condition;
}

/// Replaces the short form of a key with the logged key that it names, because SQLite cannot compute the digest.
AuditQuery withWholeAuditKey(AuditQuery query, const QSqlDatabase& database)
{
    const bool isKey = isShortKey(query.keyGlob);
    const QByteArray typed = isKey ? query.keyGlob : query.text.toUtf8();
    if (query.key || !isShortKey(typed))
        return query;

    QSqlQuery keys(database);
    keys.setForwardOnly(true);
    keys.exec(QStringLiteral("SELECT DISTINCT key FROM entries WHERE kind = 'intent'"));
    while (keys.next() && !query.key) {
        if (const QByteArray key = keys.value(0).toByteArray(); isShortKeyOf(typed, key))
            query.key = key;
    }
    if (query.key && isKey)
        query.keyGlob.clear();
    else if (query.key)
        query.text.clear();
    return query;
}

/// Intents with their first outcome and aftermath.
QString joined(const QString& source)
{
    const auto first = [&source](QChar alias, QLatin1StringView kind) {
        return QStringLiteral(" LEFT JOIN %1 %2 ON %2.id = (SELECT min(id) FROM entries WHERE intent_id = i.id AND "
                              "kind = '%3')")
            .arg(source, alias, kind);
    };
    return QStringLiteral(" FROM %1 i").arg(source) + first(QLatin1Char('o'), QLatin1StringView("outcome"))
        + first(QLatin1Char('a'), QLatin1StringView("aftermath"));
}

std::optional<AuditAftermath> aftermathOf(qint64 id, const QString& fingerprint, qint64 afterMs, qint64 watchedMs)
{
    if (afterMs < 0 && watchedMs <= 0)
        return std::nullopt;
    return AuditAftermath { id, fingerprint, afterMs, watchedMs };
}

QString entryColumns(const QString& source)
{
    return QStringLiteral(
        "i.id, i.at_ms, i.os_user, i.host, i.redis_user, i.server, i.db, i.action, i.family, i.key, "
        "i.token_fingerprint, i.reason, i.ticket, i.type, i.old_value_state, i.ttl_ms, i.value_read_at, i.related_id, "
        "i.environment, i.nodes, o.outcome, o.at_ms, o.token_fingerprint, o.error, o.nodes, a.token_fingerprint, "
        "a.after_ms, "
        "a.watched_ms, i.intent_id, "
        "(SELECT max(length(old_value)) FROM %1 WHERE id IN (i.id, i.related_id)), "
        "(SELECT old_value FROM %1 WHERE id IN (i.id, i.related_id) AND length(old_value) BETWEEN 1 AND %2)")
        .arg(source, QString::number(AuditEntry::longestShortValue));
}

/// A restore counts only if its outcome says that it succeeded.
QString restoredByColumn(const QString& source)
{
    return QStringLiteral(
        "(SELECT min(r.id) FROM %1 r JOIN entries ro ON ro.intent_id = r.id AND ro.kind = 'outcome' AND "
        "ro.outcome = 'restored' WHERE r.related_id = i.id AND r.related_id <> 0 AND r.action = 'restore')")
        .arg(source);
}

/// See AuditOldValue::restoreSentBy.
QString restoreSentByColumn(const QString& source)
{
    return QStringLiteral(
        "(SELECT min(r.id) FROM %1 r LEFT JOIN entries ro ON ro.intent_id = r.id AND ro.kind = 'outcome' "
        "WHERE r.related_id = i.id AND r.related_id <> 0 AND r.kind = 'intent' AND r.action = 'restore' AND "
        "(ro.id IS NULL OR ro.outcome IN ('restored', 'outcome_unknown')))")
        .arg(source);
}

AuditEntry entryOf(const QSqlQuery& row)
{
    int column = 0;
    const auto next = [&row, &column] { return row.value(column++); };
    AuditEntry entry;
    entry.id = next().toLongLong();
    entry.atMs = next().toLongLong();
    entry.osUser = next().toString();
    entry.host = next().toString();
    entry.redisUser = next().toString();
    entry.server = next().toString();
    entry.database = next().toInt();
    entry.action = next().toString();
    entry.family = next().toString();
    entry.key = next().toByteArray();
    entry.tokenFingerprint = next().toString();
    entry.reason = next().toString();
    entry.ticket = next().toString();
    entry.type = next().toString();
    entry.oldValueState = oldValueStateByName(next().toString());
    entry.ttlMs = next().toLongLong();
    entry.valueReadAt = next().toLongLong();
    entry.relatedId = next().toLongLong();
    entry.environment = next().toString();
    entry.servers = serversFromText(next().toString());
    entry.outcome = next().toString();
    entry.outcomeAtMs = next().toLongLong();
    entry.outcomeFingerprint = next().toString();
    entry.error = next().toString();
    entry.nodes = nodesFromText(next().toString());
    const QString nextFingerprint = next().toString();
    const QVariant afterMs = next();
    const qint64 watchedMs = next().toLongLong();
    entry.aftermath = aftermathOf(entry.id, nextFingerprint, afterMs.isNull() ? -1 : afterMs.toLongLong(), watchedMs);
    entry.batch = next().toLongLong();
    entry.savedBytes = next().toLongLong();
    entry.shortSavedValue = next().toByteArray();
    entry.restoredBy = next().toLongLong();
    return entry;
}

void bindAll(QSqlQuery& query, const QVariantList& values)
{
    for (const QVariant& value : values)
        query.addBindValue(value);
}

} // namespace

void AuditIntent::setOldValue(const OldValue& old)
{
    type = old.type == "none" ? QByteArray() : old.type;
    oldValue = old.payload;
    oldValueState = old.state;
    ttlMs = old.ttlMs;
    valueReadAt = old.readAtMs;
}

QString nodesToText(const QList<AuditNodeResult>& nodes)
{
    QJsonArray array;
    for (const AuditNodeResult& node : nodes)
        array.append(QJsonObject { { QStringLiteral("node"), node.node },
            { QStringLiteral("outcome"), QString::fromUtf8(node.outcome) }, { QStringLiteral("error"), node.error } });
    return array.isEmpty() ? QString() : QString::fromUtf8(QJsonDocument(array).toJson(QJsonDocument::Compact));
}

QList<AuditNodeResult> nodesFromText(const QString& text)
{
    QList<AuditNodeResult> nodes;
    if (text.isEmpty())
        return nodes;
    const QJsonArray array = QJsonDocument::fromJson(text.toUtf8()).array();
    for (const QJsonValue& value : array)
        nodes.append({ value[QLatin1StringView("node")].toString(),
            value[QLatin1StringView("outcome")].toString().toUtf8(), value[QLatin1StringView("error")].toString() });
    return nodes;
}

QString serversToText(const QList<AuditServer>& servers)
{
    QJsonArray array;
    for (const AuditServer& server : servers)
        array.append(QJsonObject { { QStringLiteral("node"), server.node },
            { QStringLiteral("run_id"), QString::fromLatin1(server.runId) },
            { QStringLiteral("replication_id"), QString::fromLatin1(server.replicationId) },
            { QStringLiteral("replication"), QString::fromLatin1(replicationStateText(server.replication)) } });
    return array.isEmpty() ? QString() : QString::fromUtf8(QJsonDocument(array).toJson(QJsonDocument::Compact));
}

QList<AuditServer> serversFromText(const QString& text)
{
    QList<AuditServer> servers;
    if (text.isEmpty())
        return servers;
    const QJsonArray array = QJsonDocument::fromJson(text.toUtf8()).array();
    for (const QJsonValue& value : array)
        servers.append(
            { value[QLatin1StringView("node")].toString(), value[QLatin1StringView("run_id")].toString().toLatin1(),
                value[QLatin1StringView("replication_id")].toString().toLatin1(), {},
                parseReplicationState(value[QLatin1StringView("replication")].toString().toLatin1()) });
    return servers;
}

Result<QList<AuditEntry>> AuditReader::entries(const AuditQuery& query)
{
    Condition condition = conditionOf(withWholeAuditKey(query, m_database.handle()));
    if (query.beforeId > 0)
        condition.add(QStringLiteral("i.id < ?"), { query.beforeId });
    if (query.afterId)
        condition.add(QStringLiteral("i.id > ?"), { *query.afterId });
    if (query.foldsBatches) {
        condition.add(QStringLiteral("(i.intent_id = 0 OR i.id = (SELECT min(id) FROM entries WHERE intent_id = "
                                     "i.intent_id AND kind = 'intent'))"),
            {});
    }
    const QString source = m_database.source();
    QSqlQuery rows(m_database.handle());
    rows.setForwardOnly(true);
    const QString order = query.afterId ? QStringLiteral("ASC") : QStringLiteral("DESC");
    rows.prepare(QStringLiteral("SELECT %1, %2%3 WHERE %4 ORDER BY i.id %5 LIMIT %6")
                     .arg(entryColumns(source), restoredByColumn(source), joined(source), condition.text, order)
                     .arg(query.limit));
    bindAll(rows, condition.values);
    if (!rows.exec())
        return m_database.failure(rows.lastError());
    QList<AuditEntry> entries;
    while (rows.next())
        entries.append(entryOf(rows));
    if (rows.lastError().isValid())
        return m_database.failure(rows.lastError());
    if (!query.afterId)
        std::reverse(entries.begin(), entries.end());

    for (AuditEntry& entry : entries) {
        if (!query.foldsBatches || entry.batch == 0)
            continue;
        if (const Status counted = countOutcomes(entry); !counted)
            return fail(counted.error());
    }
    return entries;
}

Status AuditReader::countOutcomes(AuditEntry& first)
{
    QSqlQuery rows(m_database.handle());
    rows.prepare(QStringLiteral("SELECT o.outcome, count(*)%1 WHERE i.intent_id = ? AND i.kind = 'intent' "
                                "GROUP BY o.outcome ORDER BY count(*) DESC, o.outcome")
                     .arg(joined(m_database.source())));
    rows.addBindValue(first.batch);
    if (!rows.exec())
        return m_database.failure(rows.lastError());
    while (rows.next())
        first.batchOutcomes.append({ rows.value(0).toString(), rows.value(1).toLongLong() });
    return {};
}

Result<qint64> AuditReader::count(const AuditQuery& query)
{
    const Condition condition = conditionOf(withWholeAuditKey(query, m_database.handle()));
    // The outcome is looked up only where it is asked for.
    const QString from
        = query.outcome.isEmpty() ? QStringLiteral(" FROM %1 i").arg(m_database.source()) : joined(m_database.source());
    QSqlQuery rows(m_database.handle());
    rows.prepare(QStringLiteral("SELECT count(*)%1 WHERE %2").arg(from, condition.text));
    bindAll(rows, condition.values);
    if (!rows.exec() || !rows.next())
        return m_database.failure(rows.lastError());
    return rows.value(0).toLongLong();
}

Result<QHash<qint64, AuditOldValue>> AuditReader::oldValues(const QList<qint64>& ids)
{
    QStringList numbers;
    for (const qint64 id : ids)
        numbers += QString::number(id);

    const QString source = m_database.source();
    QSqlQuery rows(m_database.handle());
    rows.setForwardOnly(true);
    if (!rows.exec(QStringLiteral("SELECT %1, %2, i.old_value, %3%4 WHERE i.kind = 'intent' AND i.id IN (%5)")
                       .arg(entryColumns(source), restoredByColumn(source), restoreSentByColumn(source), joined(source),
                           numbers.join(u','))))
        return m_database.failure(rows.lastError());

    QHash<qint64, AuditOldValue> values;
    const int lastColumn = rows.record().count() - 1;
    while (rows.next()) {
        const AuditEntry entry = entryOf(rows);
        values.insert(
            entry.id, { entry, rows.value(lastColumn - 1).toByteArray(), rows.value(lastColumn).toLongLong() });
    }
    if (rows.lastError().isValid())
        return m_database.failure(rows.lastError());

    // The search reads all later rows, and matters only until a restore has been sent.
    QMultiHash<QByteArray, qint64> idsByKey;
    for (const AuditOldValue& value : std::as_const(values)) {
        if (value.restoreSentBy == 0)
            idsByKey.insert(value.entry.key, value.entry.id);
    }
    if (idsByKey.isEmpty())
        return values;

    if (!rows.exec(QStringLiteral("SELECT %1, 0%2 WHERE i.kind = 'intent' AND i.id NOT IN (%3) AND "
                                  "i.action <> 'restore' AND "
                                  "i.id > (SELECT min(id) FROM entries WHERE id IN (%3)) AND "
                                  "i.key IN (SELECT key FROM entries WHERE id IN (%3)) ORDER BY i.id")
                       .arg(entryColumns(source), joined(source), numbers.join(u','))))
        return m_database.failure(rows.lastError());
    while (rows.next()) {
        const AuditEntry later = entryOf(rows);
        for (const qint64 id : idsByKey.values(later.key)) {
            AuditOldValue& value = values[id];
            const bool isSameBatch = later.batch != 0 && later.batch == value.entry.batch;
            if (later.id > id && later.database == value.entry.database && !isSameBatch)
                value.laterEntries.append(later);
        }
    }
    return values;
}

Result<QByteArray> AuditReader::hashOf(qint64 row)
{
    QSqlQuery rows(m_database.handle());
    rows.prepare(QStringLiteral("SELECT hash FROM entries WHERE id = ?"));
    rows.addBindValue(row);
    if (!rows.exec())
        return m_database.failure(rows.lastError());
    return rows.next() ? rows.value(0).toByteArray().toHex() : QByteArray();
}

} // namespace lockscope
