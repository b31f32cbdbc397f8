// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/jobname.h"

#include "base/text/bytetext.h"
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

QString jobNameInReply(const Result<ReplyView>& reply, const JobSource& source)
{
    if (!reply)
        return {};
    if (source.type == KeyType::String)
        return jobNameIn(reply->toByteArray(), source.field);
    if (reply->size() != 2 || reply->at(1).size() != 2 || reply->at(1).at(1).bytes() == unnamedBullJob)
        return {};
    return displayText(reply->at(1).at(1).bytes(), longestJobName);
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

void readJobName(Connection& connection, const JobSource& source, UniqueFunction<void(QString)> handler)
{
    if (source.key.isEmpty())
        return handler(source.name);
    // Unlike HGET, HSCAN is among the permissions that watching already requires.
    const Command command = source.type == KeyType::String
        ? Command { "GETRANGE", source.key, "0", QByteArray::number(maximumTokenBytes) }
        : Command { "HSCAN", source.key, "0", "MATCH", source.field, "COUNT", "100" };
    connection.send(command, [source, handler = std::move(handler)](const Result<ReplyView>& reply) mutable {
        handler(jobNameInReply(reply, source));
    });
}

QList<OwnerHint> withJobName(QList<OwnerHint> hints, const QString& job)
{
    if (!job.isEmpty())
        hints.append({ jobNameHint, job, jobNameRule });
    return hints;
}

QString jobNameOf(const QList<OwnerHint>& hints)
{
    const auto found = std::ranges::find(hints, QByteArray(jobNameHint), &OwnerHint::name);
    return found == hints.end() ? QString() : found->value;
}

} // namespace lockscope
