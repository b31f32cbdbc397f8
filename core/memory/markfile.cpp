// SPDX-License-Identifier: GPL-3.0-or-later
#include "memory/markfile.h"

#include "base/files/savefile.h"
#include "base/files/textfile.h"
#include "base/files/versionedjson.h"
#include "base/platform/hostsystem.h"
#include "base/text/bytetext.h"
#include "redis/kube/kubetarget.h"

#include <QCoreApplication>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <ranges>

namespace lockscope {

namespace {

constexpr int markVersion = 1;
constexpr qint64 largestMarkFile = 16 * 1024 * 1024;
/// Locks of our own that are remembered; the oldest are long over.
constexpr qsizetype mostTaken = 1000;

std::unexpected<Error> markFault(const QString& path, const QString& why, ErrorKind kind = ErrorKind::Storage)
{
    return fail(kind, path + QStringLiteral(": ") + why);
}

/// Carries tr() for the texts of this file that people read.
struct MarkText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Marks)
};

/// Nothing: not all of it is understood.
std::optional<MarkedKey> markedKeyOf(const QJsonObject& json)
{
    MarkedKey marked;
    marked.server = json.value(QLatin1StringView("server")).toString();
    bool isDatabase = !json.contains(QLatin1StringView("db"));
    if (!isDatabase)
        marked.database = json.value(QLatin1StringView("db")).toVariant().toInt(&isDatabase);
    const QByteArray binary = json.value(QLatin1StringView("key_base64")).toString().toLatin1();
    marked.key
        = binary.isEmpty() ? json.value(QLatin1StringView("key")).toString().toUtf8() : QByteArray::fromBase64(binary);
    const QString mark = json.value(QLatin1StringView("mark")).toString().trimmed().toLower();
    marked.entry.mark = keyMarkByName(mark);
    marked.entry.takenWith = json.value(QLatin1StringView("taken_with")).toString();
    marked.entry.takenUntilMs = json.value(QLatin1StringView("taken_until_ms")).toInteger();
    const bool isMark = marked.entry.mark || (mark.isEmpty() && !marked.entry.takenWith.isEmpty());
    return isDatabase && isMark && json.value(QLatin1StringView("server")).isString() && !marked.key.isEmpty()
        ? std::optional(marked)
        : std::nullopt;
}

QJsonObject jsonOf(const MarkedKey& marked)
{
    QJsonObject json { { QStringLiteral("server"), marked.server }, { QStringLiteral("db"), marked.database } };
    if (isUtf8(marked.key))
        json.insert(QStringLiteral("key"), QString::fromUtf8(marked.key));
    else
        json.insert(QStringLiteral("key_base64"), QString::fromLatin1(marked.key.toBase64()));
    if (marked.entry.mark)
        json.insert(QStringLiteral("mark"), QString(keyMarkName(*marked.entry.mark)));
    if (!marked.entry.takenWith.isEmpty())
        json.insert(QStringLiteral("taken_with"), marked.entry.takenWith);
    if (!marked.entry.takenWith.isEmpty() && marked.entry.takenUntilMs > 0)
        json.insert(QStringLiteral("taken_until_ms"), marked.entry.takenUntilMs);
    return json;
}

/// The newest stand last.
void dropOldTaken(QList<MarkedKey>& keys)
{
    const auto isOnlyTaken = [](const MarkedKey& marked) { return !marked.entry.mark; };
    auto tooMany = std::count_if(keys.begin(), keys.end(), isOnlyTaken) - mostTaken;
    keys.removeIf([&](const MarkedKey& marked) { return isOnlyTaken(marked) && tooMany-- > 0; });
}

} // namespace

MarkFile::MarkFile(const QString& path)
    : m_path(path.isEmpty() ? configFolder() + QStringLiteral("/marks.json") : path)
{
}

QString MarkFile::serverName(const QList<ConnectionSpec>& specs)
{
    QStringList names;
    for (const ConnectionSpec& spec : specs) {
        for (const Endpoint& endpoint : spec.endpoints)
            names += canonicalKubeEndpoint(endpoint).text();
        if (!spec.sentinelMaster.isEmpty())
            names += spec.sentinelMaster;
    }
    names.sort();
    return names.join(QLatin1Char(','));
}

Result<QList<MarkedKey>> MarkFile::load() const
{
    if (!QFileInfo::exists(m_path))
        return QList<MarkedKey>();
    const Result<QByteArray> text = readText(m_path, largestMarkFile);
    if (!text)
        return fail(text.error());
    const Result<QJsonObject> document = parseVersionedJson(*text, { markVersion });
    if (!document)
        return markFault(m_path, document.error().detail, document.error().kind);
    const QJsonObject& root = *document;
    if (!root.value(QLatin1StringView("marks")).isArray())
        return markFault(m_path, MarkText::tr("the file is not a list of marked keys"), ErrorKind::Unreadable);
    QList<MarkedKey> keys;
    for (const QJsonValue& value : root.value(QLatin1StringView("marks")).toArray()) {
        const std::optional<MarkedKey> marked = markedKeyOf(value.toObject());
        // A key that was said to be none must not come back as a lock: nothing is left out in silence.
        if (!marked)
            return markFault(m_path,
                MarkText::tr("entry %1 is invalid: the fields server, db, key and mark are required, and mark must be "
                             "'lock' or 'none'")
                    .arg(keys.size() + 1),
                ErrorKind::Unreadable);
        keys.append(*marked);
    }
    return keys;
}

Result<KeyMarks> MarkFile::marksOf(const QString& server) const
{
    const Result<QList<MarkedKey>> keys = load();
    if (!keys)
        return fail(keys.error());
    KeyMarks marks;
    for (const MarkedKey& marked : *keys) {
        if (marked.server == server)
            marks.set(marked.database, marked.key, marked.entry);
    }
    return marks;
}

std::optional<KeyMark> MarkFile::markOf(const QString& server, const LockInspection& seen) const
{
    const Result<KeyMarks> marks = marksOf(server);
    return marks ? marks->markOf(seen.database, seen.key, seen.token) : std::nullopt;
}

template <typename Change>
Status MarkFile::update(const QString& server, qint32 database, const QByteArray& key, Change change) const
{
    if (const Status made = makeFolderOf(m_path); !made)
        return made;
    FileLock lock(m_path);
    if (const Status taken = lock.take(); !taken)
        return taken;
    Result<QList<MarkedKey>> keys = load();
    if (!keys)
        return fail(keys.error());
    MarkedKey marked { server, database, key, {} };
    const auto known = std::find_if(keys->begin(), keys->end(), [&](const MarkedKey& other) {
        return other.server == server && other.database == database && other.key == key;
    });
    if (known != keys->end()) {
        marked = *known;
        keys->erase(known);
    }
    change(marked.entry);
    if (marked.entry.mark || !marked.entry.takenWith.isEmpty())
        keys->append(marked);
    dropOldTaken(*keys);
    auto list = *keys | std::views::transform(jsonOf) | std::ranges::to<QJsonArray>();
    const QJsonObject root { { QStringLiteral("version"), markVersion }, { QStringLiteral("marks"), list } };
    return saveFile(m_path, QJsonDocument(root).toJson());
}

Status MarkFile::mark(const QString& server, qint32 database, const QByteArray& key, std::optional<KeyMark> mark) const
{
    return update(server, database, key, [mark](KeyMarks::Entry& entry) { entry.mark = mark; });
}

Status MarkFile::noteTaken(
    const QString& server, qint32 database, const QByteArray& key, const KeyMarks::Entry& taken) const
{
    return update(server, database, key, [&taken](KeyMarks::Entry& entry) {
        entry.takenWith = taken.takenWith;
        entry.takenUntilMs = taken.takenUntilMs;
    });
}

Status MarkFile::forgetTaken(
    const QString& server, qint32 database, const QByteArray& key, const KeyMarks::Entry& taken) const
{
    return update(server, database, key, [&taken](KeyMarks::Entry& entry) {
        if (entry.takenUntilMs == taken.takenUntilMs)
            entry = { .mark = entry.mark, .takenWith = {} };
    });
}

} // namespace lockscope
