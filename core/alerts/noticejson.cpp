// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/noticejson.h"

#include "base/text/bytetext.h"

#include <QDateTime>
#include <QJsonArray>

namespace lockscope {

namespace {

QString text(const QJsonObject& json, const char* name) { return json.value(QLatin1StringView(name)).toString(); }

void writeLock(JsonWriter& json, const NoticedLock& lock)
{
    json.beginObject();
    json.name("db");
    json.integer(lock.database);
    json.name("evidence");
    json.stringOrNull(lock.evidence);
    json.name("held_bound");
    json.stringOrNull(lock.heldMs < 0 ? QString() : QString(heldBoundName(lock.heldBound)));
    json.name("held_ms");
    json.integerOrNull(lock.heldMs < 0 ? std::nullopt : std::optional(lock.heldMs));
    json.name("holder");
    json.stringOrNull(lock.holder);
    json.bytes("key", lock.key);
    json.name("node");
    json.string(lock.node);
    json.name("waiters");
    json.integerOrNull(lock.waiters < 0 ? std::nullopt : std::optional<qint64>(lock.waiters));
    json.endObject();
}

NoticedLock lockFromJson(const QJsonObject& json)
{
    NoticedLock lock;
    lock.key = json.contains(QStringLiteral("key")) ? text(json, "key").toUtf8()
                                                    : QByteArray::fromBase64(text(json, "key_base64").toLatin1());
    lock.database = json.value(QStringLiteral("db")).toInt();
    lock.node = text(json, "node");
    lock.holder = text(json, "holder");
    lock.heldMs = json.value(QStringLiteral("held_ms")).toInteger(-1);
    for (const HeldBound bound : { HeldBound::Exact, HeldBound::AtMost }) {
        if (text(json, "held_bound") == heldBoundName(bound))
            lock.heldBound = bound;
    }
    lock.waiters = json.value(QStringLiteral("waiters")).toInt(-1);
    lock.evidence = text(json, "evidence");
    return lock;
}

} // namespace

void writeMoment(JsonWriter& json, qint64 ms)
{
    if (ms == 0)
        json.null();
    else
        json.time(ms);
}

qint64 momentFromJson(const QJsonValue& value)
{
    const QDateTime time = QDateTime::fromString(value.toString(), Qt::ISODateWithMs);
    return time.isValid() ? time.toMSecsSinceEpoch() : 0;
}

void writeSilence(JsonWriter& json, const Silence& silence)
{
    json.beginObject();
    json.name("by");
    json.stringOrNull(silence.by);
    json.name("made_at");
    writeMoment(json, silence.madeMs);
    json.name("match");
    json.string(silence.match);
    json.name("reason");
    json.string(silence.reason);
    if (!silence.selector.isEmpty()) {
        json.name("selector");
        json.string(silence.selector);
    }
    json.name("until");
    writeMoment(json, silence.untilMs);
    json.endObject();
}

Silence silenceFromJson(const QJsonObject& json)
{
    return { text(json, "match"), momentFromJson(json.value(QStringLiteral("made_at"))),
        momentFromJson(json.value(QStringLiteral("until"))), text(json, "reason"), text(json, "by"),
        text(json, "selector") };
}

void writeNotice(JsonWriter& json, const Notice& notice)
{
    const auto write = [&json](const char* name, const auto& text) {
        json.name(name);
        json.string(text);
    };
    const auto writeOrNull = [&json](const char* name, const QString& text) {
        json.name(name);
        json.stringOrNull(text);
    };
    json.beginObject();
    write("cause", notice.cause);
    json.name("changed_at");
    writeMoment(json, notice.changedMs);
    write("evidence", notice.evidence);
    writeOrNull("holder", notice.holder);
    write("id", notice.id);
    json.name("joined");
    json.beginArray();
    for (const QByteArray& key : notice.joined)
        json.string(displayText(key));
    json.endArray();
    json.name("key_count");
    json.integer(qint64(notice.keyCount));
    json.name("keys");
    json.beginArray();
    for (const NoticedLock& lock : notice.locks)
        json.string(displayText(lock.key));
    json.endArray();
    json.name("locks");
    json.beginArray();
    for (const NoticedLock& lock : notice.locks)
        writeLock(json, lock);
    json.endArray();
    writeOrNull("look", notice.look);
    writeOrNull("mend", notice.mend);
    json.name("replaces");
    if (notice.replaces) {
        json.beginObject();
        write("rule", notice.replaces->rule);
        write("severity", alertSeverityName(notice.replaces->severity));
        json.endObject();
    } else {
        json.null();
    }
    write("rule", notice.rule);
    json.name("rules");
    json.beginArray();
    for (const QString& rule : notice.rules)
        json.string(rule);
    json.endArray();
    write("server", notice.server);
    write("severity", alertSeverityName(notice.severity));
    json.name("silenced");
    if (notice.silenced)
        writeSilence(json, *notice.silenced);
    else
        json.null();
    json.name("since");
    writeMoment(json, notice.sinceMs);
    write("state", noticeStateName(notice.state));
    writeOrNull("trace", notice.trace);
    json.endObject();
}

QByteArray noticeToJson(const Notice& notice)
{
    JsonWriter json;
    writeNotice(json, notice);
    return json.take();
}

Notice noticeFromJson(const QJsonObject& json)
{
    Notice notice;
    notice.id = text(json, "id");
    notice.rule = text(json, "rule");
    for (const QJsonValue& rule : json.value(QStringLiteral("rules")).toArray())
        notice.rules += rule.toString();
    notice.severity = alertSeverityByName(text(json, "severity")).value_or(AlertSeverity::Warning);
    for (const NoticeState state :
        { NoticeState::Pending, NoticeState::Firing, NoticeState::Resolved, NoticeState::CannotTell }) {
        if (text(json, "state") == noticeStateName(state))
            notice.state = state;
    }
    notice.sinceMs = momentFromJson(json.value(QStringLiteral("since")));
    notice.changedMs = momentFromJson(json.value(QStringLiteral("changed_at")));
    notice.keyCount = quint64(json.value(QStringLiteral("key_count")).toInteger());
    for (const QJsonValue& lock : json.value(QStringLiteral("locks")).toArray())
        notice.locks += lockFromJson(lock.toObject());
    notice.holder = text(json, "holder");
    notice.cause = text(json, "cause");
    notice.evidence = text(json, "evidence");
    notice.look = text(json, "look");
    notice.mend = text(json, "mend");
    notice.server = text(json, "server");
    notice.trace = text(json, "trace");
    const QJsonArray joined = json.value(QStringLiteral("joined")).toArray();
    for (const NoticedLock& lock : std::as_const(notice.locks)) {
        if (joined.contains(displayText(lock.key)))
            notice.joined += lock.key;
    }
    if (const QJsonObject before = json.value(QStringLiteral("replaces")).toObject(); !before.isEmpty())
        notice.replaces = NoticeLabels { text(before, "rule"),
            alertSeverityByName(text(before, "severity")).value_or(AlertSeverity::Warning) };
    if (const QJsonValue silenced = json.value(QStringLiteral("silenced")); silenced.isObject())
        notice.silenced = silenceFromJson(silenced.toObject());
    return notice;
}

} // namespace lockscope
