// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/jobname.h"

#include "base/text/bytetext.h"
#include "families/model/ownerhints.h"
#include "redis/link/connection.h"

#include <QCoreApplication>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>

namespace lockscope {

namespace {

constexpr const char* jobNameRule = QT_TRANSLATE_NOOP("lockscope::Rules", "the job's name, as stored by the library");
constexpr const char* jobNameHint = "job_name";
constexpr int longestJobName = 80;
/// Bull's placeholder for a job without a name.
constexpr QByteArrayView unnamedBullJob = "__default__";

StoredJob jobInReply(const Result<ReplyView>& reply, const JobSource& source)
{
    if (!reply)
        return {};
    if (source.type == KeyType::String)
        return { jobNameIn(reply->toByteArray(), source.field) };
    StoredJob job;
    const ReplyView fields = reply->size() == 2 ? reply->at(1) : ReplyView();
    for (qsizetype i = 0; i + 1 < fields.size(); i += 2) {
        const QByteArrayView name = fields.at(i).bytes();
        const QByteArrayView value = fields.at(i + 1).bytes();
        if (name == source.field && value != unnamedBullJob)
            job.name = displayText(value, longestJobName);
        else if (name == source.startField)
            job.startedMs = std::max<qint64>(value.toLongLong(), 0);
    }
    return job;
}

/// One glob for both fields, so that a single command reads them without the job's arguments.
QByteArray jobFieldsGlob(const JobSource& source)
{
    if (source.startField.isEmpty())
        return source.field;
    QByteArray glob;
    for (qsizetype i = 0; i < std::min(source.field.size(), source.startField.size()); ++i)
        glob.append('[').append(source.field[i]).append(source.startField[i]).append(']');
    return glob + '*';
}

} // namespace

bool mayHaveJobName(QByteArrayView key)
{
    return key.endsWith(":LOCKED") || (key.endsWith(":lock") && std::count(key.begin(), key.end(), ':') >= 3);
}

QString jobNameIn(const QByteArray& json, const QByteArray& member)
{
    QJsonDocument document = QJsonDocument::fromJson(json);
    if (const qsizetype end = json.indexOf("\",\""); document.isNull() && end > 0)
        document = QJsonDocument::fromJson(json.first(end) + "\"}");
    return displayText(document.object().value(QString::fromLatin1(member)).toString().toUtf8(), longestJobName);
}

void readStoredJob(Connection& connection, const JobSource& source, UniqueFunction<void(StoredJob)> handler)
{
    if (source.key.isEmpty())
        return handler({ source.name });
    // Unlike HGET, HSCAN is among the permissions that watching already requires.
    const Command command = source.type == KeyType::String
        ? Command { "GETRANGE", source.key, "0", QByteArray::number(maximumTokenBytes) }
        : Command { "HSCAN", source.key, "0", "MATCH", jobFieldsGlob(source), "COUNT", "100" };
    connection.send(command, [source, handler = std::move(handler)](const Result<ReplyView>& reply) mutable {
        handler(jobInReply(reply, source));
    });
}

QList<OwnerHint> withJobName(QList<OwnerHint> hints, const QString& job)
{
    if (!job.isEmpty())
        hints.append({ jobNameHint, job, jobNameRule });
    return hints;
}

QString jobNameOf(const QList<OwnerHint>& hints) { return hintValue(hints, jobNameHint); }

} // namespace lockscope
