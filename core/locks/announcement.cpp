// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/announcement.h"

#include "base/randomtoken.h"
#include "base/text/bytetext.h"
#include "base/text/jsonwriter.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

#include <array>

namespace lockscope {

namespace {

struct AnnouncementText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Announcements)
};

constexpr int announcementVersion = 1;
// In characters.
constexpr int longestAnnouncedName = 100;
constexpr int longestAnnouncedReason = 1000;
constexpr int longestAnnouncedKeyText = 120;

constexpr std::array announcedActionNames { "force_release", "take_over", "hand_back", "shorten", "add_ttl",
    "restore" };
static_assert(announcedActionNames.size() == size_t(AnnouncedAction::Restore) + 1);

const QString& ownAnnouncementPrefix()
{
    static const QString prefix = QString::fromLatin1(randomToken().first(12));
    return prefix;
}

QString announcedText(const QString& text, int longest) { return displayText(text.toUtf8(), longest); }

void writeAnnouncedTime(JsonWriter& json, const char* name, qint64 ms)
{
    json.timeField(name, ms == 0 ? std::nullopt : std::optional(ms));
}

qint64 announcedTime(const QJsonValue& json)
{
    const QDateTime time = QDateTime::fromString(json.toString(), Qt::ISODateWithMs);
    return time.isValid() ? std::max<qint64>(time.toMSecsSinceEpoch(), 0) : 0;
}

void writeAnnouncementObject(JsonWriter& json, const Announcement& announcement, bool isReceived)
{
    json.beginObject();
    json.field("version", announcementVersion);
    json.field("id", announcement.id);
    json.field("action", announcedActionName(announcement.action));
    json.field("db", announcement.database);
    json.array("keys", announcement.locks, [&](const AnnouncedLock& lock) { json.string(displayText(lock.key)); });
    json.objects("locks", announcement.locks, [&](const AnnouncedLock& lock) {
        json.bytes("key", lock.key);
        json.fieldOrNull("token_fingerprint", lock.fingerprint);
        if (isReceived)
            writeAnnouncedTime(json, "ended_at", lock.endedMs);
    });
    json.field("user", announcedText(announcement.user, longestAnnouncedName));
    json.field("host", announcedText(announcement.host, longestAnnouncedName));
    json.field("reason", announcedText(announcement.reason, longestAnnouncedReason));
    json.fieldOrNull("ticket", announcedText(announcement.ticket, longestAnnouncedName));
    if (isReceived)
        writeAnnouncedTime(json, "received_at", announcement.receivedMs);
    json.endObject();
}

/// Empty if any lock is malformed, or the list exceeds a limit.
QList<AnnouncedLock> announcedLocks(const QJsonArray& array)
{
    static const QRegularExpression fingerprint(QStringLiteral("\\A(?:[0-9a-f]{8})?\\z"));
    QList<AnnouncedLock> locks;
    qsizetype keyBytes = 0;
    for (const QJsonValue& item : array) {
        const QJsonValue text = item[u"key"];
        const QJsonValue base64 = item[u"key_base64"];
        const AnnouncedLock lock { text.isString() ? text.toString().toUtf8()
                                                   : QByteArray::fromBase64(base64.toString().toLatin1()),
            item[u"token_fingerprint"].toString(), announcedTime(item[u"ended_at"]) };
        keyBytes += lock.key.size();
        if ((!text.isString() && !base64.isString()) || !lock.fingerprint.contains(fingerprint)
            || keyBytes > Announcement::mostKeyBytes || locks.size() == Announcement::mostLocks)
            return {};
        locks.append(lock);
    }
    return locks;
}

QString announcedActionText(AnnouncedAction action)
{
    switch (action) {
    case AnnouncedAction::TakeOver:
        return AnnouncementText::tr("%1 took over %2");
    case AnnouncedAction::HandBack:
        return AnnouncementText::tr("%1 handed back %2");
    case AnnouncedAction::Shorten:
        return AnnouncementText::tr("%1 shortened the TTL of %2");
    case AnnouncedAction::AddTtl:
        return AnnouncementText::tr("%1 added a TTL to %2");
    case AnnouncedAction::Restore:
        return AnnouncementText::tr("%1 restored %2");
    case AnnouncedAction::ForceRelease:
        break;
    }
    return AnnouncementText::tr("%1 force-released %2");
}

} // namespace

QLatin1StringView announcedActionName(AnnouncedAction action)
{
    return QLatin1StringView(announcedActionNames.at(size_t(action)));
}

void AnnouncementNews::append(const AnnouncementNews& later)
{
    received += later.received;
    ends += later.ends;
    ignored += later.ignored;
    if (later.refusal)
        refusal = later.refusal;
}

QByteArrayList announcementMessages(const Announcement& announcement)
{
    QList<QList<AnnouncedLock>> parts;
    qsizetype keyBytes = 0;
    for (const AnnouncedLock& lock : announcement.locks) {
        if (lock.key.size() > Announcement::mostKeyBytes)
            continue;
        keyBytes += lock.key.size();
        if (parts.isEmpty() || parts.last().size() == Announcement::mostLocks
            || keyBytes > Announcement::mostKeyBytes) {
            parts.emplace_back();
            keyBytes = lock.key.size();
        }
        parts.last().append(lock);
    }
    QByteArrayList messages;
    for (const QList<AnnouncedLock>& locks : std::as_const(parts)) {
        Announcement part = announcement;
        part.id = ownAnnouncementPrefix() + QString::fromLatin1(randomToken().first(12));
        part.locks = locks;
        JsonWriter json;
        writeAnnouncementObject(json, part, false);
        messages.append(json.take());
    }
    return messages;
}

std::optional<Announcement> announcementFromJson(const QJsonObject& json)
{
    static const QRegularExpression plainId(QStringLiteral("\\A[0-9A-Za-z]{1,64}\\z"));
    const auto action = std::ranges::find_if(announcedActionNames,
        [name = json[u"action"].toString()](const char* known) { return name == QLatin1StringView(known); });
    Announcement announcement;
    announcement.id = json[u"id"].toString();
    announcement.database = json[u"db"].toInt(-1);
    announcement.locks = announcedLocks(json[u"locks"].toArray());
    if (json[u"version"].toInt() != announcementVersion || action == announcedActionNames.end()
        || !announcement.id.contains(plainId) || announcement.database < 0 || announcement.locks.isEmpty())
        return {};
    announcement.action = AnnouncedAction(action - announcedActionNames.begin());
    announcement.user = announcedText(json[u"user"].toString(), longestAnnouncedName);
    announcement.host = announcedText(json[u"host"].toString(), longestAnnouncedName);
    announcement.reason = announcedText(json[u"reason"].toString(), longestAnnouncedReason);
    announcement.ticket = announcedText(json[u"ticket"].toString(), longestAnnouncedName);
    announcement.receivedMs = announcedTime(json[u"received_at"]);
    return announcement;
}

std::optional<Announcement> parseAnnouncement(QByteArrayView message)
{
    if (message.size() > Announcement::mostMessageBytes)
        return {};
    std::optional<Announcement> announcement
        = announcementFromJson(QJsonDocument::fromJson(message.toByteArray()).object());
    if (!announcement)
        return {};
    // Only the receiver may say what it saw.
    announcement->receivedMs = 0;
    for (AnnouncedLock& lock : announcement->locks)
        lock.endedMs = 0;
    return announcement;
}

bool isOwnAnnouncement(const Announcement& announcement) { return announcement.id.startsWith(ownAnnouncementPrefix()); }

void writeAnnouncement(JsonWriter& json, const Announcement& announcement)
{
    writeAnnouncementObject(json, announcement, true);
}

QString announcementText(const Announcement& announcement)
{
    QString locks = displayText(announcement.locks.value(0).key, longestAnnouncedKeyText);
    if (announcement.locks.size() > 1)
        locks = AnnouncementText::tr("%1 and %2 more").arg(locks, QString::number(announcement.locks.size() - 1));
    if (announcement.database != 0)
        locks = AnnouncementText::tr("%1 in database %2").arg(locks, QString::number(announcement.database));
    const QString action
        = announcedActionText(announcement.action).arg(QString(announcement.user + u'@' + announcement.host), locks);
    const QString text = AnnouncementText::tr("%1: \"%2\"").arg(action, announcement.reason);
    return announcement.ticket.isEmpty() ? text : AnnouncementText::tr("%1 (ticket %2)").arg(text, announcement.ticket);
}

QStringList announcementLines(const AnnouncementNews& news)
{
    QStringList lines;
    for (const Announcement& announcement : news.received) {
        if (!isOwnAnnouncement(announcement))
            lines += AnnouncementText::tr("announced: %1").arg(announcementText(announcement));
    }
    if (news.ignored > 0)
        lines += AnnouncementText::tr("ignored announcements (malformed, too large or too frequent): %1")
                     .arg(news.ignored);
    if (news.refusal && news.refusal->kind == ErrorKind::Permission)
        lines += AnnouncementText::tr(
            "the actions of other operators are not shown. To receive them, grant this user %1 and reconnect")
                     .arg(QLatin1StringView("+subscribe &") + QLatin1StringView(announcementChannel));
    else if (news.refusal)
        lines += AnnouncementText::tr(
            "the actions of other operators are not shown, because the server does not support SUBSCRIBE");
    return lines;
}

} // namespace lockscope
