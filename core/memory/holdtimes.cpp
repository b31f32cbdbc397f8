// SPDX-License-Identifier: GPL-3.0-or-later
#include "memory/holdtimes.h"

#include "base/async/workerpool.h"
#include "base/files/damagedfile.h"
#include "base/files/savefile.h"
#include "base/files/versionedjson.h"
#include "base/logging.h"
#include "errors/errortext.h"
#include "memory/othernames.h"
#include "memory/recordingplace.h"
#include "problems/storedservers.h"
#include "watch/holds/holdhistory.h"

#include <QDir>
#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

using namespace Qt::StringLiterals;

// The document of HoldHistory::toJson() gets the optional fields `servers`, `db` and `others`. Each element of `others`
// is such a document for a former server of the address.

namespace lockscope {

namespace {

/// The first holds teach the most, so saves start frequent and slow down.
constexpr Milliseconds firstHoldTimesSave { 2000 };
constexpr Milliseconds longestHoldTimesSave { 60'000 };
constexpr qint64 largestHoldTimesFile = 8LL * 1024 * 1024;
constexpr qsizetype mostFormerHoldTimes = 3;
constexpr qsizetype mostSearchedHoldFiles = 64;

/// The latest server first. Errors: as readVersionedJson().
Result<QList<QJsonObject>> readHoldSections(const QString& file)
{
    return readVersionedJson(file, largestHoldTimesFile, { HoldHistory::jsonVersion })
        .transform([](QJsonObject latest) {
            const QJsonArray others = latest.take(u"others").toArray();
            QList<QJsonObject> sections { latest };
            for (qsizetype i = 0; i < std::min(others.size(), mostFormerHoldTimes); ++i)
                sections += others[i].toObject();
            sections.removeIf([](const QJsonObject& section) { return !section.contains(u"patterns"); });
            return sections;
        });
}

ServerOrigin originOfHoldSection(const QJsonObject& section, const ServerLineage& lineage)
{
    return lineage.originOf(serversOfStoredJson(section[u"servers"].toArray()));
}

/// Empty if nothing has been saved about these servers. Each file includes what its writer had loaded, so the sections
/// of several names must not be added up.
QJsonObject latestHoldSection(const QString& own, qint32 database, const ServerLineage& lineage)
{
    const QDir folder = QFileInfo(own).dir();
    const QStringList names = folder.entryList({ u"*.holds.json"_s }, QDir::Files, QDir::Time);
    for (qsizetype i = 0; i < names.size(); ++i) {
        const QString file = folder.filePath(names[i]);
        const bool isOwn = file == own;
        if (!isOwn && (i >= mostSearchedHoldFiles || !mentionsServers(file, lineage)))
            continue;

        const Result<QList<QJsonObject>> sections = readHoldSections(file);
        if (!sections && isOwn)
            qCWarning(logDeployment).noquote() << file << "cannot be read; usual hold times are learned again";
        for (const QList<QJsonObject> all = sections.value_or(QList<QJsonObject>()); const QJsonObject& section : all) {
            const ServerOrigin origin = originOfHoldSection(section, lineage);
            if (isOwn ? origin != ServerOrigin::OtherServer : isInherited(origin) && section[u"db"] == database)
                return section;
        }
    }
    return {};
}

/// The file of a later version stays as it is.
Status saveHoldSection(const QString& file, QJsonObject section, const ServerLineage& lineage)
{
    const Result<QList<QJsonObject>> stored = contentsToUpdate(file, readHoldSections(file));
    if (!stored)
        return stored.error().kind == ErrorKind::NotSupported ? Status() : fail(stored.error());

    QJsonArray others;
    for (const QJsonObject& other : *stored) {
        if (originOfHoldSection(other, lineage) == ServerOrigin::OtherServer && others.size() < mostFormerHoldTimes)
            others.append(other);
    }
    if (!others.isEmpty())
        section.insert(u"others", others);
    section.insert(u"servers", storedServersJson(identifiedServers(lineage.present)));

    return makeFolderOf(file).and_then(
        [&] { return saveFile(file, QJsonDocument(section).toJson(QJsonDocument::Compact) + '\n'); });
}

} // namespace

HoldTimesKeeper::HoldTimesKeeper(const QList<ConnectionSpec>& specs, std::shared_ptr<HoldHistory> history)
    : m_file(specs.first().topology == Topology::Sandbox ? QString() : holdsFileOf(specs))
    , m_database(specs.first().database)
    , m_history(std::move(history))
{
    QObject::connect(&m_save, &QTimer::timeout, &m_save, [this] { save(true); });
    if (m_file.isEmpty())
        return;

    // A single scan can end before the server is identified. The keys of a former server can only list a possible lock.
    const QList<QJsonObject> sections = readHoldSections(m_file).value_or(QList<QJsonObject>());
    if (!sections.isEmpty())
        m_history->lockKeys().addStored(sections.first().value(u"lock_keys").toArray());
}

bool HoldTimesKeeper::follow(const ServerLineage& lineage)
{
    if (m_file.isEmpty() || lineage.present.isEmpty())
        return false;

    const ServerLineage before = std::exchange(m_lineage, lineage);
    const bool isFirst = before.present.isEmpty();
    const bool isReplaced = !isFirst && lineage.originOf(before.present) == ServerOrigin::OtherServer;
    const bool hasNewPredecessors = lineage.predecessors.size() > before.predecessors.size();
    if (isReplaced) {
        m_history->clear();
    } else if (!isFirst && (m_hasLoaded || !hasNewPredecessors)) {
        // A later process may not be able to tell that the present server has inherited these times.
        const bool isRenamed = lineage.originOf(before.present) == ServerOrigin::Predecessor;
        m_savedChanges = isRenamed ? 0 : m_savedChanges;
        return false;
    }

    const bool wasSaved = isReplaced || m_history->changes() == m_savedChanges;
    const QJsonObject section = latestHoldSection(m_file, m_database, lineage);
    m_hasLoaded = !section.isEmpty() && m_history->addFromJson(QJsonDocument(section).toJson(QJsonDocument::Compact));
    m_savedChanges = wasSaved ? m_history->changes() : m_savedChanges;
    return isReplaced || m_hasLoaded;
}

void HoldTimesKeeper::setMaySave(bool maySave)
{
    if (m_file.isEmpty() || maySave == m_save.isActive())
        return;
    if (maySave)
        return m_save.start(firstHoldTimesSave);

    save(false);
    m_save.stop();
}

void HoldTimesKeeper::save(bool inBackground)
{
    if (m_lineage.present.isEmpty() || m_history->changes() == m_savedChanges)
        return;
    m_savedChanges = m_history->changes();
    m_save.start(std::min(2 * m_save.intervalAsDuration(), longestHoldTimesSave));

    const auto write = [file = m_file, database = m_database, lineage = m_lineage, times = m_history->toJson()] {
        QJsonObject section = QJsonDocument::fromJson(times).object();
        section.insert(u"db", database);
        if (const Status saved = saveHoldSection(file, section, lineage); !saved)
            qCWarning(logDeployment).noquote() << errorMessage(saved.error());
    };
    if (inBackground)
        runInPool(write);
    else
        write();
}

} // namespace lockscope
