// SPDX-License-Identifier: GPL-3.0-or-later
#include "audit/auditdatabase.h"
#include "audit/historytext.h"

#include "audit/auditschema.h"
#include "base/files/savefile.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QRandomGenerator>
#include <QSqlError>
#include <QSqlQuery>
#include <QThread>
#include <QUrl>

#include <atomic>

namespace lockscope {

namespace {

const QString busyTimeout = QStringLiteral("QSQLITE_BUSY_TIMEOUT=5000");

} // namespace

AuditDatabase::AuditDatabase()
{
    static std::atomic<quint64> counter { 0 };
    m_name = QStringLiteral("lockscope-audit-%1").arg(counter.fetch_add(1));
}

AuditDatabase::~AuditDatabase()
{
    m_database.close();
    m_database = QSqlDatabase();
    QSqlDatabase::removeDatabase(m_name);
}

std::unexpected<Error> AuditDatabase::failure(const QString& what) const
{
    return fail(ErrorKind::Storage, HistoryText::tr("audit log %1: %2").arg(m_file, what));
}

std::unexpected<Error> AuditDatabase::failure(const QSqlError& error) const
{
    enum : quint8 { Busy = 5, Locked = 6, ReadOnly = 8, InputOutput = 10, Full = 13, CannotOpen = 14 };
    switch (error.nativeErrorCode().toInt() & 0xFF) { // the rest of the number are details
    case Busy:
    case Locked:
        if (const QString holder = lockHolder(m_file); !holder.isEmpty())
            return failure(HistoryText::tr("locked by %1").arg(holder));
        break;
    case ReadOnly:
    case InputOutput:
    case Full:
    case CannotOpen:
        if (const Status possible = m_mode == Mode::Append ? canSaveFile(m_file) : Status(); !possible)
            return fail(possible.error());
        break;
    default:
        break;
    }
    return failure(error.text());
}

Status AuditDatabase::run(const QString& statement)
{
    QSqlQuery query(m_database);
    if (!query.exec(statement))
        return failure(query.lastError());
    return {};
}

Status AuditDatabase::open(const QString& file, Mode mode)
{
    m_file = file;
    m_mode = mode;
    m_database = QSqlDatabase::addDatabase(QStringLiteral("QSQLITE"), m_name);
    if (const Status opened = mode == Mode::Append ? openForAppending(file) : openForReading(file); !opened)
        return opened;
    const Result<int> version = readVersion();
    if (!version)
        return fail(version.error());
    m_version = *version;
    if (m_version > auditschema::version)
        return failure(HistoryText::tr("the file was written by a newer version of Lockscope"));
    return mode == Mode::Append && m_version < auditschema::version ? migrate() : Status();
}

Status AuditDatabase::connectTo(const QString& name, const QString& options)
{
    m_database.setDatabaseName(name);
    m_database.setConnectOptions(options);
    if (!m_database.open())
        return failure(m_database.lastError());
    return run(QStringLiteral("SELECT count(*) FROM sqlite_master"));
}

// No write-ahead log: with one, SQLite 3.7.0 to 3.51.2 can damage the file when several programs write into it
// (https://sqlite.org/wal.html#walresetbug). FULL puts a commit on the disk before it returns.
Status AuditDatabase::openForAppending(const QString& file)
{
    // Earlier versions wrote one. It can be left while nobody else has the file open; a reader must not keep an
    // operator from acting, so after some time it is written as it is.
    constexpr int mostTries = 50;
    for (int tries = 1;; ++tries) {
        if (const Status opened = connectTo(file, busyTimeout); !opened)
            return opened;
        const Result<bool> left = leaveWriteAheadLog();
        if (!left)
            return fail(left.error());
        if (*left || tries == mostTries)
            break;
        m_database.close(); // somebody else may be waiting for us
        QThread::msleep(QRandomGenerator::global()->bounded(1, 20));
    }
    return run(QStringLiteral("PRAGMA synchronous = FULL"));
}

Result<bool> AuditDatabase::leaveWriteAheadLog()
{
    constexpr int busy = 5;
    QSqlQuery query(m_database);
    if (query.exec(QStringLiteral("PRAGMA journal_mode = TRUNCATE")) && query.next())
        return query.value(0).toString() != QLatin1StringView("wal");
    if ((query.lastError().nativeErrorCode().toInt() & 0xFF) == busy)
        return false;
    return failure(query.lastError());
}

Status AuditDatabase::openForReading(const QString& file)
{
    if (m_mode == Mode::ReadIfFree)
        return connectTo(file, QStringLiteral("QSQLITE_OPEN_READONLY;QSQLITE_BUSY_TIMEOUT=0"));
    if (m_mode == Mode::ReadUnlocked)
        return openIgnoringLocks(file);

    Status opened = connectTo(file, QStringLiteral("QSQLITE_OPEN_READONLY;") + busyTimeout);
    // Somebody was ended while writing: what they had begun is undone by the next one who may write.
    const bool isUnfinished = QFileInfo(file + QStringLiteral("-journal")).size() > 0;
    if (!opened && isUnfinished)
        opened = connectTo(file, busyTimeout);
    if (opened || isUnfinished || QFile::exists(file + QStringLiteral("-wal")))
        return opened;
    // In a folder that is not ours SQLite cannot make the files that it reads a WAL database with. Without a WAL all is
    // in the file itself.
    m_database.close();
    return openIgnoringLocks(file) ? Status() : opened;
}

Status AuditDatabase::openIgnoringLocks(const QString& file)
{
    QUrl url = QUrl::fromLocalFile(file);
    url.setQuery(QStringLiteral("immutable=1"));
    return connectTo(url.toString(QUrl::FullyEncoded), QStringLiteral("QSQLITE_OPEN_READONLY;QSQLITE_OPEN_URI"));
}

Result<int> AuditDatabase::readVersion()
{
    QSqlQuery query(m_database);
    if (!query.exec(QStringLiteral("PRAGMA user_version")) || !query.next())
        return failure(query.lastError());
    return query.value(0).toInt();
}

Status AuditDatabase::migrate()
{
    if (const Status begun = run(QStringLiteral("BEGIN IMMEDIATE")); !begun)
        return begun;
    // Somebody else may have done it while we waited for the file.
    const Result<int> version = readVersion();
    Status status = version ? Status() : fail(version.error());
    const QStringList statements
        = version && *version < auditschema::version ? auditschema::statementsFrom(*version) : QStringList();
    for (qsizetype i = 0; status && i < statements.size(); ++i)
        status = run(statements.at(i));
    if (status)
        status = run(QStringLiteral("COMMIT"));
    if (status)
        m_version = auditschema::version;
    else if (!run(QStringLiteral("ROLLBACK")))
        m_database.close();
    return status;
}

QString AuditDatabase::source() const { return auditschema::source(m_version); }

Result<QByteArray> AuditDatabase::lastHash()
{
    QSqlQuery query(m_database);
    if (!query.exec(QStringLiteral("SELECT hash FROM entries ORDER BY id DESC LIMIT 1")))
        return failure(query.lastError());
    return query.next() ? query.value(0).toByteArray() : QByteArray("");
}

Result<qint64> AuditDatabase::insert(QSqlQuery& query, const AuditRow& row, QByteArray& previousHash)
{
    const QVariantList fields = auditschema::fieldsOf(row);
    const QByteArray hash = auditschema::hashOf(fields, previousHash);
    for (const QVariant& field : fields)
        query.addBindValue(field);
    query.addBindValue(previousHash);
    query.addBindValue(hash);
    if (!query.exec())
        return failure(query.lastError());
    previousHash = hash;
    return query.lastInsertId().toLongLong();
}

Result<QList<qint64>> AuditDatabase::append(const QList<AuditRow>& rows)
{
    // IMMEDIATE: the last hash must stay the last one until ours stands behind it.
    if (const Status begun = run(QStringLiteral("BEGIN IMMEDIATE")); !begun)
        return std::unexpected(begun.error());

    // Preparing the statement costs more than running it, so all rows share it.
    QSqlQuery insertion(m_database);
    insertion.prepare(QStringLiteral("INSERT INTO entries (%1, previous_hash, hash) VALUES (%2?, ?)")
                          .arg(auditschema::columns(), QStringLiteral("?, ").repeated(auditschema::columnCount())));

    QList<qint64> ids;
    Result<QByteArray> hash = lastHash();
    std::optional<Error> error = hash ? std::nullopt : std::optional(hash.error());
    for (qsizetype i = 0; i < rows.size() && !error; ++i) {
        const Result<qint64> id = insert(insertion, rows.at(i), *hash);
        if (id)
            ids.append(*id);
        else
            error = id.error();
    }
    if (!error) {
        if (const Status committed = run(QStringLiteral("COMMIT")); !committed)
            error = committed.error();
    }
    if (!error) {
        m_headLine = QByteArray::number(ids.isEmpty() ? 0 : ids.last()) + ' ' + hash->toHex() + '\n';
        return ids;
    }
    // The first error is the one to tell; closing the file rolls back what this cannot.
    if (const Status undone = run(QStringLiteral("ROLLBACK")); !undone)
        m_database.close();
    return fail(*error);
}

Result<qint64> AuditDatabase::lastIdEver()
{
    QSqlQuery query(m_database);
    if (!query.exec(QStringLiteral("SELECT seq FROM sqlite_sequence WHERE name = 'entries'")))
        return failure(query.lastError());
    return query.next() ? query.value(0).toLongLong() : 0;
}

Result<AuditVerdict> AuditDatabase::inspect()
{
    AuditVerdict verdict;
    if (m_version == 0) {
        verdict.whole = true;
        return verdict;
    }
    QSqlQuery query(m_database);
    query.setForwardOnly(true);
    if (!query.exec(QStringLiteral("SELECT %1, previous_hash, hash, id FROM %2 ORDER BY id")
                        .arg(auditschema::columns(), source())))
        return failure(query.lastError());
    const int columns = auditschema::columnCount();
    const auto broken = [&verdict](qint64 row, const QString& fault) {
        verdict.badRow = row;
        verdict.fault = fault.arg(row);
        return verdict;
    };
    QByteArray previous("");
    QVariantList fields(columns);
    while (query.next()) {
        const qint64 id = query.value(columns + 2).toLongLong();
        // Ids are given one by one: a hole is a row that was taken out.
        if (id != verdict.rows + 1)
            return broken(verdict.rows + 1, HistoryText::tr("entry %1 is missing"));
        for (int i = 0; i < columns; ++i)
            fields[i] = query.value(i);
        if (query.value(columns).toByteArray() != previous)
            return broken(id, HistoryText::tr("entry %1 is not linked to the previous entry in the hash chain"));
        const QByteArray hash = query.value(columns + 1).toByteArray();
        if (auditschema::hashOf(fields, previous) != hash)
            return broken(id, HistoryText::tr("entry %1 was altered"));
        previous = hash;
        ++verdict.rows;
        verdict.entries += fields.first().toString() == QLatin1StringView("intent") ? 1 : 0;
    }
    if (query.lastError().isValid())
        return failure(query.lastError());
    query.finish();
    verdict.head = previous.toHex();
    const Result<qint64> last = lastIdEver();
    if (!last)
        return fail(last.error());
    if (*last != verdict.rows)
        return broken(verdict.rows + 1, HistoryText::tr("entry %1 and all later entries were removed"));
    verdict.whole = true;
    return verdict;
}

} // namespace lockscope
