// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/ownerfield.h"

#include "base/projection.h"
#include "base/text/letters.h"
#include "families/model/elements.h"
#include "families/model/valuekind.h"

#include <QDateTime>
#include <QRegularExpression>

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

constexpr double farthestRenewedTimeMs = 30 * 24 * 3600 * 1000.0;
/// An older time is not being renewed, so a change of it means another hold.
constexpr double oldestRenewedTimeMs = 60 * 1000.0;

bool isPartOfNumber(char c) { return isDigit(c) || c == '.'; }

/// Whether `number` is a time in this range, in any unit from seconds to nanoseconds.
bool isEpochBetween(double number, double fromMs, double toMs)
{
    return std::ranges::any_of(std::array { 1e3, 1.0, 1e-3, 1e-6 },
        [=](double unit) { return number * unit > fromMs && number * unit < toMs; });
}

/// The number in `text`, or the milliseconds since the epoch of an ISO date, by default in UTC. Otherwise 0.
double numberOrDateIn(const QString& text)
{
    bool isNumber = false;
    if (const double number = text.toDouble(&isNumber); isNumber)
        return number;

    QDateTime date = QDateTime::fromString(text, Qt::ISODateWithMs);
    if (date.timeSpec() == Qt::LocalTime)
        date = QDateTime::fromString(text + u'Z', Qt::ISODateWithMs);
    return date.isValid() ? double(date.toMSecsSinceEpoch()) : 0;
}

/// In doubt a value names an owner, because a needless refusal is safer than deleting another client's lock.
bool valueNamesOwner(const KeyElement& field, double nowMs)
{
    constexpr qsizetype longestUndeclaredCount = 2; // a longer number may be a process ID
    const QByteArray& value = field.value;

    switch (valueSenseOf(value).kind) {
    case ValueKind::Empty:
    case ValueKind::Off:
    case ValueKind::Mark:
    case ValueKind::State:
        return false;
    case ValueKind::Time:
    case ValueKind::Number:
        return value.size() > longestUndeclaredCount
            && !isEpochBetween(
                numberOrDateIn(QString::fromLatin1(value)), nowMs - oldestRenewedTimeMs, nowMs + farthestRenewedTimeMs);
    default:
        return true;
    }
}

/// Splits at numbers that are labeled as a count or a deadline, and at unlabeled times in the future. An unlabeled time
/// in the past is probably the time of acquisition, which tells two holds apart.
QByteArrayList fixedPartsOf(const QByteArray& value, double nowMs)
{
    static const QRegularExpression changing(
        QStringLiteral(R"((?:(?<!ac|dis)count|depth|holds|reentr|ttl|\bexp|expir[a-z]*|deadline|until|)"
                       R"(\blease(?=\w)|)"
                       R"(heartbeat|renew|refresh|updated|last_?seen)(?:ed|als?|ies|ancy|s)?(?:_?(?:at|time|ms|ts))*)"
                       R"((?:["']\s*:|=)\s*["']?(?<labeled>\d{4}-\d\d-\d\d[T ][\d:.]+|\d[\d.]*+(?![\w-])))"
                       R"(|(?<![a-z\d.])(?<bare>\d{10}[\d.]*+(?![a-z])|)"
                       R"(\d{4}-\d\d-\d\d[T ][\d:.]+(?:Z|[+-]\d\d:\d\d)?))"),
        QRegularExpression::CaseInsensitiveOption);
    if (value.size() > maximumTokenBytes)
        return { value };

    QByteArrayList parts;
    qsizetype partStart = 0;
    for (auto matches = changing.globalMatch(QString::fromLatin1(value)); matches.hasNext();) {
        const QRegularExpressionMatch match = matches.next();
        const QStringView bare = match.capturedView(u"bare");
        if (!bare.isEmpty() && !isEpochBetween(numberOrDateIn(bare.toString()), nowMs, nowMs + farthestRenewedTimeMs))
            continue;

        // A date consists of several numbers.
        for (qsizetype at = match.capturedStart(match.lastCapturedIndex()); at < match.capturedEnd(); ++at) {
            if (!isPartOfNumber(value.at(at)))
                continue;
            if (at > partStart || parts.isEmpty())
                parts.append(value.sliced(partStart, at - partStart));
            partStart = at + 1;
        }
    }
    parts.append(value.sliced(partStart));
    return parts;
}

QByteArray luaPatternLiteral(const QByteArray& text)
{
    QByteArray literal;
    for (const char c : text) {
        if (c == '\0' || QByteArrayView("^$()%.[]*+-?").contains(c))
            literal += '%';
        literal += c == '\0' ? 'z' : c;
    }
    return literal;
}

} // namespace

OwnerField exactOwnerField(const KeyElement& field) { return { field.name, field.value, { field.value } }; }

OwnerFieldsByToken ownersInValues(const KeySample& sample)
{
    const auto nowMs = double(sample.serverMs);
    OwnerFieldsByToken owners;
    for (const KeyElement& field : sample.elements) {
        if (valueNamesOwner(field, nowMs))
            owners[field.name].append({ field.name, field.value, fixedPartsOf(field.value, nowMs) });
    }
    return owners;
}

bool namesSameOwner(const OwnerField& field, QByteArrayView value)
{
    for (qsizetype i = 0; i < field.fixedParts.size(); ++i) {
        const QByteArray& part = field.fixedParts.at(i);
        const qsizetype digits = i == 0 ? 0 : std::ranges::find_if_not(value, isPartOfNumber) - value.begin();
        if ((i > 0 && digits == 0) || !value.sliced(digits).startsWith(part))
            return false;
        value = value.sliced(digits + part.size());
    }
    return !field.fixedParts.isEmpty() && value.isEmpty();
}

QByteArray ownerLuaPattern(const OwnerField& field)
{
    if (field.fixedParts.isEmpty())
        return "[^%s%S]"; // matches nothing

    const auto literals = mapTo<QByteArrayList>(field.fixedParts, luaPatternLiteral);
    return '^' + literals.join("[%d.]+") + '$';
}

bool haveSameOwner(const QList<OwnerField>& confirmed, const QList<OwnerField>& current)
{
    return std::ranges::all_of(confirmed, [&current](const OwnerField& field) {
        const auto now = std::ranges::find(current, field.name, &OwnerField::name);
        return now != current.end() && namesSameOwner(field, now->value);
    });
}

} // namespace lockscope
