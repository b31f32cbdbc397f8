// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/adapters/adapterprotocol.h"

#include "base/text/jsonwriter.h"
#include "lab/model/stresstext.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

namespace lockscope {

namespace {

QByteArray adapterServerUrl(const ConnectionSpec& server)
{
    QByteArray credentials = server.user.toUtf8().toPercentEncoding();
    if (!server.password.isEmpty())
        credentials += ':' + server.password.reveal().toPercentEncoding();
    if (!credentials.isEmpty())
        credentials += '@';
    return "redis://" + credentials + server.endpoint().text().toUtf8() + '/' + QByteArray::number(server.database);
}

void writeAdapterServerFields(JsonWriter& json, const ConnectionSpec& server)
{
    json.field("url", QByteArrayView(adapterServerUrl(server)));
    json.field("host", server.endpoint().host);
    json.field("port", server.endpoint().port);
    json.field("db", server.database);
    json.fieldOrNull("username", server.user);
    json.fieldOrNull("password", QString::fromUtf8(server.password.reveal()));
}

void beginAdapterRequest(JsonWriter& json, qint64 id, QLatin1StringView operation, Milliseconds ttl)
{
    json.beginObject();
    json.field("id", id);
    json.field("op", operation);
    json.field("ttl_ms", ttl.count());
}

bool isAbsentFromReply(const QJsonValue& value) { return value.isUndefined() || value.isNull(); }

Status readAdapterOutcome(const QJsonObject& object, AdapterReply& reply)
{
    const QJsonValue ok = object.value(QLatin1StringView("ok"));
    const QJsonValue error = object.value(QLatin1StringView("error"));
    if (isAbsentFromReply(error)) {
        if (!ok.isBool())
            return fail(ErrorKind::Adapter, StressText::tr(R"(a reply needs "ok" (true or false) or "error")"));
        reply.kind = ok.toBool() ? AdapterReply::Kind::Yes : AdapterReply::Kind::No;
        return {};
    }
    if (!error.isString())
        return fail(ErrorKind::Adapter, StressText::tr(R"("%1" must be a string)").arg(QLatin1StringView("error")));
    if (ok.toBool())
        return fail(ErrorKind::Adapter, StressText::tr(R"(a reply cannot have both "ok": true and "error")"));
    reply.error = error.toString().toUtf8();
    return {};
}

Status readAdapterDetails(const QJsonObject& object, AdapterReply& reply)
{
    for (const auto& [field, place] : { std::pair("name", &reply.name), std::pair("token", &reply.token) }) {
        const QJsonValue value = object.value(QLatin1StringView(field));
        if (!isAbsentFromReply(value) && !value.isString())
            return fail(ErrorKind::Adapter, StressText::tr(R"("%1" must be a string)").arg(QLatin1StringView(field)));
        *place = value.toString().toUtf8();
    }
    const QJsonValue fence = object.value(QLatin1StringView("fence"));
    reply.fence = fence.toInteger(-1);
    if (!isAbsentFromReply(fence) && reply.fence < 0)
        return fail(ErrorKind::Adapter, StressText::tr(R"("fence" must be an integer of at least 0)"));
    return {};
}

// Adapters were free to use this field before it had a meaning, so any other content is ignored.
AdapterFeatures readAdapterFeatures(const QJsonObject& object)
{
    const QJsonArray features = object.value(QLatin1StringView("features")).toArray();
    return { features.contains(QLatin1StringView("wait")), features.contains(QLatin1StringView("threads")) };
}

} // namespace

QLatin1StringView adapterOperationName(LockPhase phase)
{
    return phase == LockPhase::Acquire ? QLatin1StringView("acquire")
        : phase == LockPhase::Release  ? QLatin1StringView("release")
                                       : QLatin1StringView("extend");
}

QByteArray adapterInitRequest(qint64 id, const AdapterSetup& setup)
{
    JsonWriter json;
    beginAdapterRequest(json, id, QLatin1StringView("init"), setup.ttl);
    json.field("protocol", adapterProtocolVersion);
    json.field("client", setup.client);
    json.field("prefix", QByteArrayView(setup.prefix));
    json.objects("servers", setup.servers, writeAdapterServerFields);
    json.endObject();
    return json.take() + '\n';
}

QByteArray adapterLockRequest(qint64 id, const AdapterRequest& request, Milliseconds ttl)
{
    JsonWriter json;
    beginAdapterRequest(json, id, adapterOperationName(request.phase), ttl);
    json.field("key", QByteArrayView(request.key));
    if (request.thread != 0)
        json.field("thread", request.thread);
    if (request.wait.count() > 0)
        json.field("wait_ms", request.wait.count());
    json.endObject();
    return json.take() + '\n';
}

Result<AdapterReply> parseAdapterReply(const QByteArray& line)
{
    const QJsonDocument document = QJsonDocument::fromJson(line);
    if (!document.isObject())
        return fail(ErrorKind::Adapter,
            StressText::tr("each line on standard output must be one JSON object; write logs to standard error"));
    const QJsonObject object = document.object();
    AdapterReply reply;
    reply.id = object.value(QLatin1StringView("id")).toInteger(0);
    if (reply.id <= 0)
        return fail(ErrorKind::Adapter, StressText::tr(R"(a reply must repeat the numeric "id" of its request)"));
    Status status = readAdapterOutcome(object, reply);
    if (status)
        status = readAdapterDetails(object, reply);
    if (!status)
        return fail(status.error());
    reply.features = readAdapterFeatures(object);
    return reply;
}

} // namespace lockscope
