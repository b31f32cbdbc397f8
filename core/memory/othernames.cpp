// SPDX-License-Identifier: GPL-3.0-or-later
#include "memory/othernames.h"

#include "memory/agefile.h"
#include "memory/recordingplace.h"
#include "problems/incidentfile.h"

#include <QDir>
#include <QFileInfo>

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype mostSearchedNames = 64;
/// Each of the files names its latest servers near its end, so the files of unrelated servers need not be parsed.
constexpr qint64 searchedTailBytes = 32LL * 1024;

QByteArrayList searchedIds(const ServerLineage& lineage)
{
    QByteArrayList ids;
    for (const QList<ServerIdentity> all = lineage.present + lineage.predecessors; const ServerIdentity& server : all)
        ids += QByteArrayList { server.runId, server.replicationId, server.formerReplicationId };
    // A server without a former master reports zeros.
    ids.removeIf([](const QByteArray& id) { return id.count('0') == id.size(); });
    return ids;
}

bool mentionsAnyId(const QString& path, const QByteArrayList& ids)
{
    QFile file(path);
    if (!QFileInfo(path).isFile() || !file.open(QIODevice::ReadOnly)
        || !file.seek(std::max<qint64>(file.size() - searchedTailBytes, 0)))
        return false;
    const QByteArray tail = file.read(searchedTailBytes);
    return std::ranges::any_of(
        ids, [&tail](const QByteArray& id) { return tail.contains(QByteArray('"' + id + '"')); });
}

} // namespace

bool mentionsServers(const QString& file, const ServerLineage& lineage)
{
    return mentionsAnyId(file, searchedIds(lineage));
}

QList<EvidenceFiles> filesOfOtherNames(const QList<ConnectionSpec>& specs, const ServerLineage& lineage)
{
    const EvidenceFiles own = EvidenceFiles::of(specs);
    const QByteArrayList ids = searchedIds(lineage);
    if (own.ages.isEmpty() || ids.isEmpty())
        return {};

    const QString folder = QFileInfo(own.ages).path();
    const QStringList patterns = EvidenceFiles::at(QStringLiteral("*")).all();
    QStringList bases;
    for (const QStringList names = QDir(folder).entryList(patterns, QDir::Files, QDir::Time);
         const QString& name : names) {
        const QString base = folder + u'/' + name.section(u'.', 0, -3);
        if (bases.size() < mostSearchedNames && !bases.contains(base))
            bases += base;
    }

    QList<EvidenceFiles> found;
    const auto isRelated = [&ids](const QString& file) { return mentionsAnyId(file, ids); };
    for (const QString& base : std::as_const(bases)) {
        if (const EvidenceFiles files = EvidenceFiles::at(base);
            files.ages != own.ages && std::ranges::any_of(files.all(), isRelated))
            found += files;
    }
    return found;
}

QList<EvidenceFiles> filesOfAllNames(const QList<ConnectionSpec>& specs, const ServerLineage& lineage)
{
    return QList<EvidenceFiles> { EvidenceFiles::of(specs) } + filesOfOtherNames(specs, lineage);
}

ServerLineage storedLineage(const QList<ConnectionSpec>& specs, const QList<ServerIdentity>& present)
{
    ServerLineage lineage { present };
    const EvidenceMoment now = EvidenceMoment::of(SystemClock::instance());
    for (const QList<EvidenceFiles> names = filesOfAllNames(specs, lineage); const EvidenceFiles& files : names) {
        const StoredAges ages = readAges(files.ages, now).value_or(StoredAges());
        lineage.inherit(ages.servers, ages.predecessors);
        for (const ServerHolds& other : ages.others)
            lineage.inherit(other.servers, other.predecessors);
    }
    return lineage;
}

QList<RecordedIncident> incidentsOfOtherNames(const QList<ConnectionSpec>& specs, const QList<ServerIdentity>& present,
    const DatabaseChoice& databases, const LockSelection& selection)
{
    const QFileInfo own(incidentFileOf(standardRecording(specs)));
    QStringList names = own.dir().entryList({ QStringLiteral("*.incidents.json") }, QDir::Files, QDir::Time);
    names.removeAll(own.fileName());
    if (names.isEmpty())
        return {};

    const ServerLineage lineage = storedLineage(specs, present);
    const QList<qint32> numbers
        = databases.numbers.isEmpty() ? QList { qint32(specs.first().database) } : databases.numbers;
    const auto isWatched = [&](const RecordedIncident& incident) {
        const auto isSelected = [&](const QByteArray& key) {
            return selection.accepts(key, incident.database, incident.holds.value(0).family.toUtf8());
        };
        const bool isOfDatabase = databases.all || numbers.contains(incident.database);
        return isInherited(lineage.originOf(incident.servers))
            && (incident.keys.isEmpty() || (isOfDatabase && std::ranges::any_of(incident.keys, isSelected)));
    };

    QList<RecordedIncident> found;
    for (qsizetype i = 0; i < std::min(names.size(), mostSearchedNames); ++i) {
        const QString file = own.dir().filePath(names.at(i));
        if (mentionsServers(file, lineage))
            std::ranges::copy_if(
                readIncidents(file).value_or(QList<RecordedIncident>()), std::back_inserter(found), isWatched);
    }
    return found;
}

} // namespace lockscope
