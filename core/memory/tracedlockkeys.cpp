// SPDX-License-Identifier: GPL-3.0-or-later
#include "memory/tracedlockkeys.h"

#include "base/files/damagedfile.h"
#include "base/files/savefile.h"
#include "base/files/versionedjson.h"
#include "memory/memoryfiles.h"
#include "watch/holds/usedlockkeys.h"

#include <QJsonDocument>
#include <QJsonObject>

#include <map>

using namespace Qt::StringLiterals;

namespace lockscope {

namespace {

constexpr int lockKeysFileVersion = 1;
constexpr qint64 largestLockKeysFile = 8LL * 1024 * 1024;

/// An array of UsedLockKeys::stored() for each database number.
Result<QJsonObject> readLockKeysByDatabase(const QString& file)
{
    return readVersionedJson(file, largestLockKeysFile, { lockKeysFileVersion })
        .transform([](const QJsonObject& document) { return document[u"databases"].toObject(); });
}

} // namespace

QString tracedLockKeysFileOf(const QList<ConnectionSpec>& specs)
{
    const QString evidence = EvidenceFiles::of(specs).evidence;
    return evidence.isEmpty() ? QString() : evidence.section(u'.', 0, -3) + u".lockkeys.json"_s;
}

void loadTracedLockKeys(const QString& file, const std::function<bool(qint32)>& isWanted, UsedLockKeys& keys)
{
    const QJsonObject stored = readLockKeysByDatabase(file).value_or(QJsonObject());
    for (auto database = stored.begin(); database != stored.end(); ++database) {
        if (isWanted(database.key().toInt()))
            keys.addStored(database.value().toArray());
    }
}

Status saveTracedLockKeys(const QString& file, const QList<LockPlace>& keys)
{
    FileLock lock(file);
    if (Status ready = makeFolderOf(file).and_then([&lock] { return lock.take(std::chrono::seconds(1)); }); !ready)
        return ready;
    Result<QJsonObject> stored = contentsToUpdate(file, readLockKeysByDatabase(file));
    if (!stored)
        return fail(stored.error());

    std::map<qint32, UsedLockKeys> changed;
    for (const auto& [database, key] : keys) {
        const auto [entry, isNew] = changed.try_emplace(database);
        if (isNew)
            entry->second.addStored(stored->value(QString::number(database)).toArray());
        entry->second.add(key);
    }
    for (const auto& [database, used] : changed)
        stored->insert(QString::number(database), QJsonArray::fromStringList(used.stored()));

    const QJsonObject document { { u"version"_s, lockKeysFileVersion }, { u"databases"_s, *stored } };
    return saveFile(file, QJsonDocument(document).toJson(QJsonDocument::Compact) + '\n');
}

} // namespace lockscope
