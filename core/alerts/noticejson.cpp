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
    json.field("db", lock.database);
    json.fieldOrNull("evidence", lock.evidence);
    json.fieldOrNull("held_bound", lock.heldMs < 0 ? QString() : QString(heldBoundName(lock.heldBound)));
    json.field("held_ms", lock.heldMs < 0 ? std::nullopt : std::optional(lock.heldMs));
    json.fieldOrNull("holder", lock.holder);
    json.bytes("key", lock.key);
    json.field("node", lock.node);
    json.field("waiters", lock.waiters < 0 ? std::nullopt : std::optional<qint64>(lock.waiters));
    const QLatin1StringView bound = heldBoundName(lock.isWaiterCountExact ? HeldBound::Exact : HeldBound::AtLeast);
    json.field("waiters_bound", lock.waiters < 0 ? std::nullopt : std::optional(bound));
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
    lock.isWaiterCountExact = json.value(u"waiters_bound").toString() != heldBoundName(HeldBound::AtLeast);
    lock.evidence = text(json, "evidence");
    return lock;
}

} // namespace

void writeMoment(JsonWriter& json, QByteArrayView name, qint64 ms)
{
    json.timeField(name, ms == 0 ? std::nullopt : std::optional(ms));
}

qint64 momentFromJson(const QJsonValue& value)
{
    const QDateTime time = QDateTime::fromString(value.toString(), Qt::ISODateWithMs);
    return time.isValid() ? time.toMSecsSinceEpoch() : 0;
}

void writeSilence(JsonWriter& json, const Silence& silence)
{
    json.beginObject();
    json.fieldOrNull("by", silence.by);
    writeMoment(json, "made_at", silence.madeMs);
    json.field("match", silence.match);
    json.field("reason", silence.reason);
    if (!silence.selector.isEmpty())
        json.field("selector", silence.selector);
    writeMoment(json, "until", silence.untilMs);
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
    json.beginObject();
    if (notice.announcement) {
        json.name("announcement");
        writeAnnouncement(json, *notice.announcement);
    }
    json.field("cause", notice.cause);
    writeMoment(json, "changed_at", notice.changedMs);
    json.fieldOrNull("diagnose", notice.diagnose);
    json.field("evidence", notice.evidence);
    json.fieldOrNull("holder", notice.holder);
    json.field("id", notice.id);
    json.array("joined", notice.joined, [&](const QByteArray& key) { json.string(displayText(key)); });
    json.field("key_count", qint64(notice.keyCount));
    json.array("keys", notice.locks, [&](const NoticedLock& lock) { json.string(displayText(lock.key)); });
    json.array("locks", notice.locks, writeLock);
    json.fieldOrNull("look", notice.look);
    json.fieldOrNull("mend", notice.mend);
    if (notice.replaces) {
        json.beginObject("replaces");
        json.field("rule", notice.replaces->rule);
        json.field("severity", alertSeverityName(notice.replaces->severity));
        json.endObject();
    } else {
        json.field("replaces", std::nullopt);
    }
    json.field("rule", notice.rule);
    json.array("rules", notice.rules);
    json.field("server", notice.server);
    json.field("severity", alertSeverityName(notice.severity));
    json.name("silenced");
    if (notice.silenced)
        writeSilence(json, *notice.silenced);
    else
        json.null();
    writeMoment(json, "since", notice.sinceMs);
    json.field("state", noticeStateName(notice.state));
    json.fieldOrNull("trace", notice.trace);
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
    for (const NoticeState state : { NoticeState::Pending, NoticeState::Firing, NoticeState::Resolved,
             NoticeState::CannotTell, NoticeState::Action }) {
        if (text(json, "state") == noticeStateName(state))
            notice.state = state;
    }
    notice.sinceMs = momentFromJson(json.value(QStringLiteral("since")));
    notice.changedMs = momentFromJson(json.value(QStringLiteral("changed_at")));
    notice.keyCount = quint64(json.value(QStringLiteral("key_count")).toInteger());
    for (const QJsonValue& lock : json.value(QStringLiteral("locks")).toArray())
        notice.locks += lockFromJson(lock.toObject());
    notice.announcement = announcementFromJson(json.value(u"announcement").toObject());
    notice.holder = text(json, "holder");
    notice.cause = text(json, "cause");
    notice.evidence = text(json, "evidence");
    notice.diagnose = text(json, "diagnose");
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
