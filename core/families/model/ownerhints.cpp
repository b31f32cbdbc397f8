// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/ownerhints.h"

#include "base/clock.h"
#include "base/lookup.h"
#include "base/text/bytetext.h"
#include "families/familyregistry.h"
#include "families/model/bytetests.h"
#include "families/model/recordfields.h"
#include "families/model/tokencontents.h"
#include "families/model/tokenshape.h"

#include <QCoreApplication>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>

#include <algorithm>
#include <optional>
#include <utility>

namespace lockscope {

namespace {

constexpr const char* timeUuidRule
    = QT_TRANSLATE_NOOP("lockscope::Rules", "the timestamp and node ID in a version 1 UUID");
constexpr const char* hostAndPidRule = QT_TRANSLATE_NOOP("lockscope::Rules", "the host and process ID in the token");
constexpr const char* epochRule = QT_TRANSLATE_NOOP("lockscope::Rules", "a Unix timestamp in the token");
constexpr const char* guessedTimeRule
    = QT_TRANSLATE_NOOP("lockscope::Rules", "a number in the token that looks like a timestamp");
constexpr const char* jsonRule = QT_TRANSLATE_NOOP("lockscope::Rules", "fields of the JSON token");
constexpr const char* recordTimeRule = QT_TRANSLATE_NOOP("lockscope::Rules", "a start time in the JSON token");
constexpr const char* shedLockRule
    = QT_TRANSLATE_NOOP("lockscope::Rules", "a timestamp and host name in ShedLock's format");
constexpr const char* isoTimeRule = QT_TRANSLATE_NOOP("lockscope::Rules", "an ISO 8601 timestamp in the token");

struct JsonField {
    const char* field;
    const char* name;
};
constexpr JsonField jsonFields[] = {
    { "owner", "owner" },
    { "holder", "owner" },
    { "ownerName", "owner" },
    { "ownerId", "owner" },
    { "owner_id", "owner" },
    { "lockedBy", "owner" },
    { "locked_by", "owner" },
    { "worker", "owner" },
    { "host", "host" },
    { "hostname", "host" },
    { "pid", "pid" },
    { "process_id", "pid" },
    { "thread", "thread" },
    { "thread_id", "thread" },
};

void append(QList<OwnerHint>& hints, const char* name, const QByteArray& value, const char* rule)
{
    if (!value.isEmpty())
        hints.append({ name, displayText(value, 80), rule });
}

/// A Unix time or an ISO date as ms since the epoch; 0 for other text. Without a zone, a date could be off by hours.
qint64 timeOfRecordField(QString text)
{
    const QByteArray bytes = text.toLatin1();
    if (const std::optional<TokenTime> time = timeInToken(bytes); time && time->size == bytes.size())
        return time->ms;

    const QDateTime date = QDateTime::fromString(text.replace(u' ', u'T'), Qt::ISODateWithMs);
    return date.isValid() && date.timeSpec() != Qt::LocalTime ? date.toMSecsSinceEpoch() : 0;
}

QString textOfRecordField(const QJsonValue& value)
{
    if (!value.isDouble())
        return value.toString();

    const qint64 whole = value.toInteger(-1);
    return whole >= 0 ? QString::number(whole) : QString::number(value.toDouble(), 'f', 3);
}

/// Each start is an upper bound of the age, so the latest one that has passed is the best.
void appendRecordStart(QList<OwnerHint>& hints, const QJsonObject& record)
{
    constexpr QLatin1StringView hintName("created_at");
    constexpr qint64 clockSkewMs = 5000;
    const qint64 nowMs = QDateTime::currentMSecsSinceEpoch();

    // A field that has the name of the hint is passed on as it is written.
    QString start = textOfRecordField(record.value(hintName));
    qint64 startMs = 0;
    bool isExplicit = false;
    for (auto field = record.begin(); field != record.end(); ++field) {
        const QString text = textOfRecordField(field.value());
        const qint64 ms = namesHoldStart(field.key().toUtf8()) ? timeOfRecordField(text) : 0;
        if (ms <= startMs || ms > nowMs + clockSkewMs)
            continue;

        startMs = ms;
        start = field.key() == hintName ? text : rfc3339(QDateTime::fromMSecsSinceEpoch(ms));
        isExplicit = field.key() == hintName && text.contains(u':');
    }

    // Released versions rely on a date under exactly this name, so it is no guess.
    append(hints, "created_at", start.toUtf8(), isExplicit ? jsonRule : recordTimeRule);
}

/// Whether only the position or the name of a number suggests that it is the start of the hold.
bool isGuessedTime(const OwnerHint& hint)
{
    return qstrcmp(hint.rule, guessedTimeRule) == 0 || qstrcmp(hint.rule, recordTimeRule) == 0;
}

QList<OwnerHint> fromJson(const QByteArray& token)
{
    QList<OwnerHint> hints;
    const QJsonObject object = QJsonDocument::fromJson(token).object();
    for (const JsonField& known : jsonFields) {
        const QJsonValue value = object.value(QLatin1StringView(known.field));
        const bool repeated = std::ranges::contains(hints, known.name, &OwnerHint::name);
        if (repeated)
            continue;
        // In application data, `pid` is as often a product's or a parent's ID.
        const QByteArray text = value.toVariant().toString().toUtf8();
        if (qstrcmp(known.name, "pid") == 0 && (!isDecimal(text) || text.size() > 8))
            continue;
        if (value.isString())
            append(hints, known.name, value.toString().toUtf8(), jsonRule);
        else if (value.isDouble())
            append(hints, known.name, QByteArray::number(value.toInteger()), jsonRule);
    }
    appendRecordStart(hints, object);
    return hints;
}

/// `ADDED:2024-05-01T10:00:00.123Z@host`
QList<OwnerHint> fromShedLock(const QByteArray& token)
{
    QList<OwnerHint> hints;
    const qsizetype at = token.indexOf('@');
    if (!token.startsWith("ADDED:") || at < 0)
        return hints;
    const QDateTime time = QDateTime::fromString(QString::fromLatin1(token.mid(6, at - 6)), Qt::ISODateWithMs);
    if (!time.isValid())
        return hints;
    const qsizetype end = token.indexOf(':', at);
    append(hints, "host", token.mid(at + 1, end < 0 ? -1 : end - at - 1), shedLockRule);
    hints.append({ "created_at", rfc3339(time), shedLockRule });
    return hints;
}

/// `TIME`, `TIME::REST` or `REST|TIME`. The colons of the time must not be taken for those of `host:pid:thread`.
std::optional<QList<OwnerHint>> fromIsoTime(const QByteArray& token)
{
    if (token.size() > maximumShapeBytes || token.count(':') < 2 || token.count('-') < 2 || token.startsWith('{')
        || token.startsWith("ADDED:"))
        return {};
    static const QRegularExpression expression(QStringLiteral(
        R"([:|@_#/ -]*(\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(?:\.\d+)?(Z|[+-]\d\d:?\d\d(?!\w))?)[:|@_#/ -]*)"));
    const QRegularExpressionMatch match = expression.match(QString::fromLatin1(token));
    if (!match.hasMatch())
        return {};
    QList<OwnerHint> hints;
    // Without a zone, the time could be off by hours.
    const QDateTime time = QDateTime::fromString(match.captured(1).replace(u' ', u'T'), Qt::ISODateWithMs);
    if (time.isValid() && match.hasCaptured(2))
        hints.append({ "created_at", rfc3339(time), isoTimeRule });
    const qsizetype start = match.capturedStart();
    appendNewHints(hints, ownerHintsByShape(start > 0 ? token.first(start) : token.sliced(match.capturedEnd())));
    return hints;
}

} // namespace

QList<OwnerHint> ownerHintsByShape(const QByteArray& token)
{
    if (std::optional<QList<OwnerHint>> timed = fromIsoTime(token))
        return std::move(*timed);
    if (token.startsWith('{') && token.endsWith('}'))
        return fromJson(token);
    if (token.startsWith("ADDED:"))
        return fromShedLock(token);

    const TokenContents contents = decodeToken(token);
    const HostAndPid& process = contents.process;
    QList<OwnerHint> hints;
    append(hints, "user", process.user, hostAndPidRule);
    append(hints, "host", process.host, hostAndPidRule);
    append(hints, "pid", process.pid, hostAndPidRule);
    append(hints, "thread", process.thread, hostAndPidRule);

    const bool isDeadline = contents.isGuessed && process.timeMs > QDateTime::currentMSecsSinceEpoch();
    if (process.timeMs > 0 && !isDeadline) {
        const char* rule = contents.isTimeUuid ? timeUuidRule : contents.isGuessed ? guessedTimeRule : epochRule;
        hints.append({ "created_at", rfc3339(QDateTime::fromMSecsSinceEpoch(process.timeMs)), rule });
    }
    append(hints, "node", contents.node, timeUuidRule);
    return hints;
}

QString hintValue(const QList<OwnerHint>& hints, QByteArrayView name)
{
    const OwnerHint* hint = findBy(hints, name, &OwnerHint::name);
    return hint ? hint->value : QString();
}

void appendNewHints(QList<OwnerHint>& hints, const QList<OwnerHint>& more)
{
    for (const OwnerHint& hint : more) {
        const bool known = std::ranges::contains(hints, hint.name, &OwnerHint::name);
        if (!known)
            hints.append(hint);
    }
}

QString ownerText(const QList<OwnerHint>& hints)
{
    constexpr int uuidBeginning = 8; // enough to tell programs apart
    QStringList parts;
    QString program;
    QString user;
    bool isPlaced = false;
    for (const OwnerHint& hint : hints) {
        isPlaced = isPlaced || hint.name == "host" || hint.name == "owner" || hint.name == "node";
        if (hint.name == "uuid")
            program = hint.value.left(uuidBeginning);
        if (hint.name == "user")
            user = hint.value + QLatin1Char('@');
        if (hint.name == "host" || hint.name == "owner")
            parts.append(std::exchange(user, QString()) + hint.value);
        else if (hint.name == "pid" || hint.name == "thread" || hint.name == "node")
            parts.append(QString::fromLatin1(hint.name) + u' ' + hint.value);
        else if (hint.name == "job_name")
            parts.append(QStringLiteral("job ") + hint.value);
    }
    // Every program has a thread 31.
    if (!isPlaced && !parts.isEmpty() && !program.isEmpty())
        parts.prepend(program);
    return parts.join(QStringLiteral(" · "));
}

QByteArray processKeyOf(const QByteArray& token, const QList<OwnerHint>& hints)
{
    const auto valueOf = [&hints](const char* name) { return hintValue(hints, name).toUtf8(); };
    const QByteArray prefix = processKeyPrefix.toByteArray();
    // A process ID alone is not enough: in containers, most processes have the same one.
    if (const QByteArray host = valueOf("host"), pid = valueOf("pid"); !host.isEmpty() && !pid.isEmpty())
        return prefix + host + ':' + pid;
    for (const char* client : { "uuid", "worker", "identity" }) { // Redisson, BullMQ, redis_queued_locks
        if (const QByteArray id = valueOf(client); !id.isEmpty())
            return prefix + id;
    }
    constexpr qsizetype sequenceAndNodeDigits = 16;
    if (decodeTimeUuid(token))
        return prefix + token.toLower().replace('-', QByteArrayView()).last(sequenceAndNodeDigits);
    return {};
}

QByteArray processKeyOf(FamilyId family, const QByteArray& token)
{
    return processKeyOf(token, FamilyRegistry::instance().ownerHints(family, token));
}

AgeEvidence ageEvidenceOf(qint64 sinceMs, const QList<OwnerHint>& hints, qint64 serverMs, qint64 idleSeconds)
{
    const auto ageOf = [serverMs](qint64 ms) {
        constexpr qint64 year2001 = 978'307'200'000;
        return ms < year2001 || ms > serverMs ? -1 : serverMs - ms;
    };
    AgeEvidence evidence { ageOf(sinceMs), -1, idleSeconds };
    for (const OwnerHint& hint : hints) {
        if (evidence.tokenMs >= 0 || hint.name != "created_at")
            continue;

        // Only a field with the name of the hint can lack a time zone. It is read as local time, and is a guess.
        const qint64 ms = timeOfRecordField(hint.value);
        evidence.tokenMs
            = ageOf(ms != 0 ? ms : QDateTime::fromString(hint.value, Qt::ISODateWithMs).toMSecsSinceEpoch());
        evidence.isTokenTimeGuessed = isGuessedTime(hint);
    }
    return evidence;
}

bool hasGuessedAge(const LockRecord& record)
{
    if (!record.hasToken || record.heldBound(record.verifiedAt) != HeldBound::AtMost)
        return false;
    return std::ranges::any_of(FamilyRegistry::instance().ownerHints(record.family, record.token), isGuessedTime);
}

LockRecord withoutAgeOfJsonField(LockRecord record)
{
    // Released versions count a date under the name `created_at`, which is the only kind that can lack a time zone.
    const auto isOfField = [](const OwnerHint& hint) {
        return qstrcmp(hint.rule, recordTimeRule) == 0 && timeOfRecordField(hint.value) != 0;
    };
    if (hasGuessedAge(record)
        && std::ranges::any_of(FamilyRegistry::instance().ownerHints(record.family, record.token), isOfField)) {
        record.acquiredAt = unknownTime;
        record.isAcquiredAtEarliest = false;
    }
    return record;
}

} // namespace lockscope
