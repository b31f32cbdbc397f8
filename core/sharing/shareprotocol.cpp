// SPDX-License-Identifier: GPL-3.0-or-later
#include "sharing/shareprotocol.h"

#include "alerts/noticejson.h"
#include "alerts/silencematch.h"
#include "base/text/bytetext.h"
#include "sharing/sharingtext.h"

#include <QCryptographicHash>
#include <QJsonArray>
#include <QJsonDocument>

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

constexpr char shareGreetingStart[] = "LOCKSCOPE-SHARE ";
constexpr std::array shareRequestNames { "about", "head", "read", "incidents", "actions", "holds", "alerts", "silences",
    "silence" };
/// A login script may print a few lines before the relay starts.
constexpr qsizetype longestSharePreamble = 4096;
constexpr qsizetype longestShareReplyHeader = 32;
constexpr qsizetype longestSilenceText = 2000;
constexpr int longestRecordedName = 200;
constexpr qint64 latestSharedMs = qint64(1) << 48; // so that differences between times cannot overflow

bool hasControlCharacter(const QString& text)
{
    return std::ranges::any_of(text, [](QChar c) { return c.category() == QChar::Other_Control; });
}

Status checkSharedSilence(const Silence& silence)
{
    for (const QString& text : { silence.match, silence.selector, silence.reason, silence.by }) {
        if (text.size() > longestSilenceText || hasControlCharacter(text))
            return fail(ErrorKind::Usage,
                SharingText::tr("the match and the reason of a silence must each be one line of at most %1 characters")
                    .arg(longestSilenceText));
    }
    const bool isRemoval = silence.untilMs == silence.madeMs;
    const bool hasKnownSelector
        = silence.selector.isEmpty() || silence.selector.startsWith(u"rule==") || silence.selector.startsWith(u"key==");
    if (silence.match.trimmed().isEmpty() || silence.madeMs <= 0 || silence.untilMs < silence.madeMs
        || !hasKnownSelector || (!isRemoval && silence.reason.isEmpty()))
        return fail(ErrorKind::Usage, SharingText::tr("a silence requires a match, a duration and a reason"));
    if (isRemoval || !silence.selector.isEmpty())
        return {};
    return silenceSelector(silence.match, {}, {}).transform([](const QString&) {});
}

QJsonValue printableValue(const QJsonValue& value) // NOLINT(misc-no-recursion): the parser limits the depth
{
    if (value.isString())
        return unmaskedText(value.toString().toUtf8());
    if (value.isArray()) {
        QJsonArray items;
        for (const QJsonArray all = value.toArray(); const QJsonValue& item : all)
            items += printableValue(item);
        return items;
    }
    if (!value.isObject())
        return value;
    QJsonObject object = value.toObject();
    for (auto member = object.begin(); member != object.end(); ++member) {
        if (member.key() != u"key")
            *member = printableValue(*member);
    }
    return object;
}

RecordedServers recordedServersFrom(const QJsonValue& json)
{
    RecordedServers deployment { displayText(json[u"name"].toString().toUtf8(), longestRecordedName) };
    for (const QJsonArray all = json[u"servers"].toArray(); const QJsonValue& server : all) {
        deployment.servers.append(
            { {}, server[0].toString().toUtf8(), server[1].toString().toUtf8(), server[2].toString().toUtf8() });
    }
    for (const QJsonArray all = json[u"databases"].toArray(); const QJsonValue& database : all)
        deployment.databases += database.toInt();
    deployment.evaluatesAlerts = json[u"alerts"].toBool();
    for (const QJsonArray all = json[u"rules"].toArray(); const QJsonValue& rule : all)
        deployment.rules += unmaskedText(rule.toString().toUtf8());
    deployment.troubles = { std::clamp<qint64>(json[u"unsaved_since_ms"].toInteger(), 0, latestSharedMs),
        std::clamp<qint64>(json[u"dropped_at_ms"].toInteger(), 0, latestSharedMs) };
    return deployment;
}

} // namespace

QByteArray shareDigest(const QByteArray& document)
{
    return QCryptographicHash::hash(document, QCryptographicHash::Sha256).toHex();
}

QByteArray encodeShareRequest(const ShareRequest& request)
{
    return jsonLine([&](JsonWriter& json) {
        json.field("ask", QString::fromLatin1(shareRequestNames[size_t(request.kind)]));
        json.field("deployment", request.deployment);
        json.fieldOrNull("known", QString::fromLatin1(request.knownDigest));
        if (request.kind == ShareRequest::Kind::Read) {
            json.field("offset", request.offset);
            json.field("length", request.length);
        } else if (request.kind == ShareRequest::Kind::Silence) {
            json.name("silence");
            writeSilence(json, request.silence);
        }
    });
}

Result<ShareRequest> parseShareRequest(const QByteArray& line)
{
    const QJsonObject json = line.size() > longestShareRequest ? QJsonObject() : QJsonDocument::fromJson(line).object();
    const auto* const name = std::ranges::find_if(
        shareRequestNames, [ask = json[u"ask"].toString()](const char* one) { return ask == QLatin1StringView(one); });
    ShareRequest request { ShareRequest::Kind(name - shareRequestNames.data()), json[u"deployment"].toInt(-1),
        json[u"offset"].toInteger(), json[u"length"].toInteger(), {}, json[u"known"].toString().toLatin1() };
    if (name == shareRequestNames.end() || request.deployment < 0 || request.offset < 0 || request.length < 0
        || request.length > longestShareRead)
        return fail(ErrorKind::Protocol, SharingText::tr("the request is malformed or too long"));
    if (request.kind != ShareRequest::Kind::Silence)
        return request;
    request.silence = silenceFromJson(json[u"silence"].toObject());
    return checkSharedSilence(request.silence).transform([&request] { return request; });
}

QByteArray encodeRecorderAbout(const RecorderAbout& about)
{
    QJsonArray deployments;
    for (const RecordedServers& deployment : about.deployments) {
        QJsonArray servers;
        for (const ServerIdentity& server : deployment.servers) {
            servers.append(QJsonArray { QString::fromUtf8(server.runId), QString::fromUtf8(server.replicationId),
                QString::fromUtf8(server.formerReplicationId) });
        }
        QJsonArray databases;
        for (const qint32 database : deployment.databases)
            databases += database;
        deployments
            += QJsonObject { { QStringLiteral("name"), deployment.name }, { QStringLiteral("servers"), servers },
                   { QStringLiteral("databases"), databases }, { QStringLiteral("alerts"), deployment.evaluatesAlerts },
                   { QStringLiteral("rules"), QJsonArray::fromStringList(deployment.rules) },
                   { QStringLiteral("unsaved_since_ms"), deployment.troubles.unsavedSinceMs },
                   { QStringLiteral("dropped_at_ms"), deployment.troubles.droppedAtMs } };
    }
    const QJsonObject json { { QStringLiteral("now_ms"), about.nowMs },
        { QStringLiteral("deployments"), deployments } };
    return QJsonDocument(json).toJson(QJsonDocument::Compact);
}

Result<RecorderAbout> parseRecorderAbout(const QByteArray& text)
{
    const QJsonObject json = QJsonDocument::fromJson(text).object();
    RecorderAbout about { json[u"now_ms"].toInteger(), {} };
    for (const QJsonArray all = json[u"deployments"].toArray(); const QJsonValue& deployment : all)
        about.deployments += recordedServersFrom(deployment);
    if (about.nowMs <= 0 || about.nowMs > latestSharedMs || about.deployments.isEmpty())
        return malformedShareReply();
    return about;
}

Result<QByteArray> printableDocument(const QByteArray& text)
{
    const QJsonDocument document = QJsonDocument::fromJson(text);
    if (!document.isObject())
        return malformedShareReply();
    return QJsonDocument(printableValue(document.object()).toObject()).toJson(QJsonDocument::Compact);
}

QByteArray shareGreeting() { return shareGreetingStart + QByteArray::number(shareProtocolVersion) + '\n'; }

QByteArray shareReplyHeader(bool isOk, qsizetype length)
{
    return (isOk ? "ok " : "error ") + QByteArray::number(length) + '\n';
}

std::unexpected<Error> malformedShareReply()
{
    return fail(ErrorKind::Protocol, SharingText::tr("the reply is malformed or too long"));
}

Status ShareReplyReader::readGreeting()
{
    const QByteArray preamble = m_buffer.left(longestSharePreamble);
    const qsizetype start = preamble.indexOf(shareGreetingStart);
    const qsizetype end = start < 0 ? -1 : preamble.indexOf('\n', start);
    if (end < 0 && preamble.size() < longestSharePreamble)
        return {};
    const int version = end < 0 ? 0 : preamble.first(end).sliced(start).split(' ').value(1).toInt();
    if (version <= 0)
        return fail(ErrorKind::Protocol, SharingText::tr("the program on the socket is not a Lockscope recorder"));
    if (version != shareProtocolVersion)
        return fail(ErrorKind::NotSupported,
            SharingText::tr("the recorder uses protocol version %1, but this program uses version %2. Install the "
                            "same version of Lockscope on both machines")
                .arg(version)
                .arg(shareProtocolVersion));
    m_buffer.remove(0, end + 1);
    m_isGreeted = true;
    return {};
}

Result<std::optional<ShareReplyReader::Reply>> ShareReplyReader::next()
{
    if (const Status greeted = m_isGreeted ? Status() : readGreeting(); !greeted)
        return fail(greeted.error());
    const qsizetype end = m_buffer.left(longestShareReplyHeader).indexOf('\n');
    if (!m_isGreeted || (end < 0 && m_buffer.size() < longestShareReplyHeader))
        return std::nullopt;
    const QByteArray header = m_buffer.left(end + 1);
    const bool isOk = header.startsWith("ok ");
    const qsizetype length = header.trimmed().split(' ').value(1).toLongLong();
    if (length < 0 || length > longestShareReply || header != shareReplyHeader(isOk, length))
        return malformedShareReply();
    if (m_buffer.size() < header.size() + length)
        return std::nullopt;
    Reply reply { isOk, m_buffer.sliced(header.size(), length) };
    m_buffer.remove(0, header.size() + length);
    return reply;
}

} // namespace lockscope
