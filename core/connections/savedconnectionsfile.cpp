// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/savedconnections.h"

#include "base/files/savefile.h"
#include "base/files/textfile.h"
#include "base/platform/hostsystem.h"

#include <QDateTime>
#include <QFileInfo>

namespace lockscope {

namespace {

constexpr qint64 largestFile = 16 * 1024 * 1024;

std::unexpected<Error> storage(const QString& path, const QString& why)
{
    return fail(ErrorKind::Storage, path + QStringLiteral(": ") + why);
}

} // namespace

SavedConnectionsFile::SavedConnectionsFile(const QString& path)
    : m_path(path.isEmpty() ? configFolder() + QStringLiteral("/connections.json") : path)
{
}

Result<SavedConnections> SavedConnectionsFile::load() const
{
    if (!QFileInfo::exists(m_path))
        return SavedConnections();
    const Result<QByteArray> text = readText(m_path, largestFile);
    if (!text)
        return fail(text.error());
    Result<SavedConnections> book = parseSavedConnections(*text);
    if (!book)
        return fail(book.error().kind, m_path + QStringLiteral(": ") + book.error().detail);
    return book;
}

Result<SavedConnections> SavedConnectionsFile::write(const Change& change) const
{
    Result<SavedConnections> book = load();
    if (!book)
        return book;
    change(*book);
    if (const Status written = saveFile(m_path, connectionBookText(*book)); !written)
        return fail(written.error());
    return book;
}

Result<SavedConnections> SavedConnectionsFile::update(const Change& change) const
{
    if (const Status made = makeFolderOf(m_path); !made)
        return fail(made.error());
    FileLock lock(m_path);
    if (const Status taken = lock.take(); !taken)
        return fail(taken.error());
    return write(change);
}

std::optional<Result<SavedConnections>> SavedConnectionsFile::tryUpdate(const Change& change) const
{
    if (const Status made = makeFolderOf(m_path); !made)
        return fail(made.error());
    FileLock lock(m_path);
    if (const Status taken = lock.take(std::chrono::milliseconds(0)); !taken)
        return lock.isTakenElsewhere() ? std::nullopt : std::optional<Result<SavedConnections>>(fail(taken.error()));
    return write(change);
}

Result<QString> SavedConnectionsFile::setAside() const
{
    const QString stamp = QDateTime::currentDateTimeUtc().toString(QStringLiteral("yyyyMMdd-HHmmss"));
    QString aside = m_path + QStringLiteral(".damaged-") + stamp;
    for (int i = 2; QFileInfo::exists(aside); ++i)
        aside = m_path + QStringLiteral(".damaged-") + stamp + QLatin1Char('-') + QString::number(i);
    QFile file(m_path);
    if (!file.rename(aside))
        return storage(m_path, file.errorString());
    return aside;
}

} // namespace lockscope
