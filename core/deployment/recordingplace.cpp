// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/recordingplace.h"

#include "alerts/alertstate.h"
#include "base/files/savefile.h"
#include "base/files/textfile.h"
#include "base/logging.h"
#include "base/platform/hostsystem.h"
#include "deployment/markfile.h"
#include "watch/holds/holdhistory.h"

#include <QCryptographicHash>
#include <QFileInfo>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

namespace lockscope {

namespace {

QString recordingPointerOf(const QList<ConnectionSpec>& specs) { return standardRecording(specs) + u".path"; }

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

bool loadHoldTimes(const QList<ConnectionSpec>& masters, HoldHistory& history)
{
    constexpr qint64 mostBytes = 8LL * 1024 * 1024;
    const QString file = holdsFileOf(masters);
    const Result<QByteArray> text = readText(file, mostBytes);
    if (!text || history.addFromJson(*text))
        return true;
    qCWarning(logDeployment).noquote() << file << "cannot be read; usual hold times are learned again";
    return QJsonDocument::fromJson(*text).object().value(u"version").toInt() <= HoldHistory::jsonVersion;
}

Status noteRecordingPlace(const QList<ConnectionSpec>& specs, const QString& recording)
{
    const QString pointer = recordingPointerOf(specs);
    if (recording == standardRecording(specs))
        return {};
    return makeFolderOf(pointer).and_then(
        [&] { return saveFile(pointer, QFileInfo(recording).absoluteFilePath().toUtf8()); });
}

QString existingRecording(const QList<ConnectionSpec>& specs)
{
    constexpr qint64 longestPath = 4096;
    QString standard = standardRecording(specs);
    if (QFileInfo::exists(standard))
        return standard;
    const QString other = QString::fromUtf8(readText(recordingPointerOf(specs), longestPath).value_or(QByteArray()));
    return QFileInfo(other).isFile() ? other : standard;
}

} // namespace lockscope
