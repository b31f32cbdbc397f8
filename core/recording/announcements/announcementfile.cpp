// SPDX-License-Identifier: GPL-3.0-or-later
#include "recording/announcements/announcementfile.h"

#include "base/files/savefile.h"
#include "base/files/versionedjson.h"
#include "base/logging.h"
#include "base/text/jsonwriter.h"
#include "errors/errortext.h"

#include <QJsonArray>
#include <QJsonObject>

#include <algorithm>

namespace lockscope {

namespace {

constexpr int announcementFileVersion = 1;

} // namespace

QString announcementFileOf(const QString& recording)
{
    const QLatin1StringView suffix(".lockrec");
    return (recording.endsWith(suffix) ? recording.chopped(suffix.size()) : recording) + u".actions.json";
}

Result<QList<Announcement>> readAnnouncements(const QString& file)
{
    const Result<QJsonObject> stored
        = readVersionedJson(file, 2 * mostAnnouncementFileBytes, { announcementFileVersion });
    if (!stored)
        return fail(stored.error());
    if (!stored->isEmpty() && !stored->value(u"actions").isArray())
        return fail(ErrorKind::Unreadable, file);

    QList<Announcement> announcements;
    for (const QJsonArray array = stored->value(u"actions").toArray(); const QJsonValue& item : array) {
        if (std::optional<Announcement> announcement = announcementFromJson(item.toObject()))
            announcements.append(std::move(*announcement));
    }
    return announcements;
}

QList<Announcement> announcementsBeside(const QString& recording)
{
    const Result<QList<Announcement>> stored = readAnnouncements(announcementFileOf(recording));
    if (!stored)
        qCWarning(logDeployment).noquote() << errorMessage(stored.error());
    return stored.value_or(QList<Announcement>());
}

Status saveAnnouncements(const QString& file, QList<Announcement>& announcements, qint64 mostBytes)
{
    QByteArrayList lines;
    qint64 bytes = 0;
    for (const Announcement& announcement : std::as_const(announcements)) {
        JsonWriter json;
        writeAnnouncement(json, announcement);
        lines.append(json.take());
        bytes += lines.last().size();
    }
    const auto hasEnded = [](const AnnouncedLock& lock) { return lock.endedMs != 0; };
    for (const bool sparesMatched : { true, false }) {
        // The newest one may still be waiting for its ending.
        for (qsizetype i = 0; bytes > mostBytes && i < lines.size() - (sparesMatched ? 1 : 0);) {
            if (sparesMatched && std::ranges::any_of(announcements.at(i).locks, hasEnded)) {
                ++i;
                continue;
            }
            bytes -= lines.takeAt(i).size();
            announcements.removeAt(i);
        }
    }
    return saveFile(file,
        R"({"version":)" + QByteArray::number(announcementFileVersion) + R"(,"actions":[)" + '\n' + lines.join(",\n")
            + "\n]}\n");
}

} // namespace lockscope
