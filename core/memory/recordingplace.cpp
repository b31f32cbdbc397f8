// SPDX-License-Identifier: GPL-3.0-or-later
#include "memory/recordingplace.h"

#include "alerts/alertstate.h"
#include "audit/auditplace.h"
#include "base/files/savefile.h"
#include "base/files/textfile.h"
#include "base/platform/hostsystem.h"
#include "memory/markfile.h"
#include "recording/recording.h"

#include <QCryptographicHash>
#include <QDeadlineTimer>
#include <QDir>
#include <QFileInfo>
#include <QRegularExpression>

#include <algorithm>

namespace lockscope {

namespace {

QString recordingPointerOf(const QList<ConnectionSpec>& specs) { return standardRecording(specs) + u".path"; }

/// The file itself, or the one that its pointer names; empty if neither exists.
QString resolvedRecording(const QString& standard)
{
    constexpr qint64 longestPath = 4096;
    if (QFileInfo::exists(standard))
        return standard;
    const QString other = QString::fromUtf8(readText(standard + u".path", longestPath).value_or(QByteArray()));
    return QFileInfo(other).isFile() ? other : QString();
}

struct RecordingCandidate {
    QString file;
    bool isOfAddress = false; ///< it is stored under the address that was asked for
    ServerOrigin origin = ServerOrigin::Unidentified;
    bool hasDatabase = false;
    qint64 lastMs = 0;
};

/// Reads only until the statuses have answered the question, which is usually at the start of the last segment.
RecordingCandidate examinedRecording(
    const QString& file, bool isOfAddress, qint32 database, const ServerLineage& lineage)
{
    constexpr Milliseconds longestRead { 300 };
    RecordingCandidate candidate { file, isOfAddress };
    Result<Recording> recording = Recording::open(file);
    if (!recording)
        return candidate;

    recording->readWhile([limit = QDeadlineTimer(longestRead)] { return !limit.hasExpired(); });
    recording->visitLastStatuses([&](const WatchStatus& status) {
        const QList<ServerIdentity> servers = identifiedServers(addressedServers(status));
        if (!servers.isEmpty())
            candidate.origin = lineage.originOf(servers);
        candidate.hasDatabase
            = status.databases.isEmpty() ? status.database == database : status.databases.contains(database);
        // Only the last status shows whether the server kept running after the present one had left it.
        const bool needsLastStatus = candidate.origin != ServerOrigin::ThisServer && lineage.hasDataOf(servers);
        const bool isOriginKnown = !needsLastStatus && (!servers.isEmpty() || status.completeness.complete);
        return !isOriginKnown || (!candidate.hasDatabase && (isOfAddress || isInherited(candidate.origin)));
    });

    const RecordedSpan span = recording->span();
    if (span.isLive && recording->wasEnded() && candidate.origin == ServerOrigin::Predecessor)
        candidate.origin = ServerOrigin::OtherServer;
    candidate.lastMs = span.isLive ? std::numeric_limits<qint64>::max() : span.lastMs;
    // Whatever it began with, a running recorder watches the server that has this address now.
    if (span.isLive && isOfAddress)
        candidate.origin = ServerOrigin::ThisServer;
    return candidate;
}

/// The recordings of all addresses, the most recently written first.
QStringList recentRecordings(const QString& folder)
{
    constexpr qsizetype mostExamined = 32;
    QStringList files;
    const QStringList patterns { QStringLiteral("*.lockrec"), QStringLiteral("*.lockrec.path") };
    for (const QStringList names = QDir(folder).entryList(patterns, QDir::Files, QDir::Time);
         const QString& name : names) {
        const QString file = resolvedRecording(folder + u'/' + name.left(name.lastIndexOf(u".lockrec")) + u".lockrec");
        if (!file.isEmpty() && !files.contains(file) && files.size() < mostExamined)
            files += file;
    }
    return files;
}

} // namespace

QString standardRecording(const QList<ConnectionSpec>& specs)
{
    constexpr qsizetype longestName = 80;
    QString name = MarkFile::serverName(specs);
    if (specs.first().topology == Topology::Sandbox)
        name = QStringLiteral("sandbox");
    if (specs.first().database != 0)
        name += QStringLiteral("-db%1").arg(specs.first().database);
    // Two addresses must not share a file because they look alike as its name.
    static const QRegularExpression unfit(QStringLiteral("[^A-Za-z0-9._-]+"));
    QString file = QString(name).replace(unfit, QStringLiteral("_"));
    if (file.size() > longestName || QString(name).replace(QLatin1Char(':'), QLatin1Char('_')) != file)
        file = file.left(longestName) + QLatin1Char('-')
            + QString::fromLatin1(QCryptographicHash::hash(name.toUtf8(), QCryptographicHash::Sha256).toHex().left(8));
    return dataFolder() + QStringLiteral("/recordings/%1.lockrec").arg(file);
}

QString holdsFileOf(const QList<ConnectionSpec>& masters)
{
    return AlertFiles::beside(standardRecording(masters)).holds;
}

Status noteRecordingPlace(const QList<ConnectionSpec>& specs, const QString& recording)
{
    const QString pointer = recordingPointerOf(specs);
    if (recording == standardRecording(specs))
        return {};
    return makeFolderOf(pointer).and_then(
        [&] { return saveFile(pointer, QFileInfo(recording).absoluteFilePath().toUtf8()); });
}

QStringList existingRecordings(const QList<ConnectionSpec>& specs, const ServerLineage& lineage)
{
    const qint32 database = specs.first().database;
    QList<ConnectionSpec> server = specs;
    server.first().database = 0;
    const QString own = resolvedRecording(standardRecording(specs));
    const QString ofServer = resolvedRecording(standardRecording(server));

    std::vector<RecordingCandidate> candidates;
    if (!ofServer.isEmpty() && ofServer != own)
        candidates.push_back(examinedRecording(ofServer, true, database, lineage));
    if (!identifiedServers(lineage.present).isEmpty()) {
        for (const QStringList files = recentRecordings(QFileInfo(standardRecording(specs)).path());
             const QString& file : files) {
            if (file != own && file != ofServer)
                candidates.push_back(examinedRecording(file, false, database, lineage));
        }
    }
    std::erase_if(candidates, [](const RecordingCandidate& one) {
        return !one.hasDatabase || (!one.isOfAddress && !isInherited(one.origin));
    });
    if (!own.isEmpty()) {
        candidates.insert(candidates.begin(),
            candidates.empty() ? RecordingCandidate { own } : examinedRecording(own, true, database, lineage));
    }

    std::stable_sort(candidates.begin(), candidates.end(), [](const auto& one, const auto& other) {
        return std::pair(one.origin != ServerOrigin::OtherServer, one.lastMs)
            > std::pair(other.origin != ServerOrigin::OtherServer, other.lastMs);
    });
    QStringList files;
    for (const RecordingCandidate& candidate : candidates)
        files += candidate.file;
    return files;
}

QString existingRecording(const QList<ConnectionSpec>& specs, const ServerLineage& lineage)
{
    return existingRecordings(specs, lineage).value(0, standardRecording(specs));
}

} // namespace lockscope
