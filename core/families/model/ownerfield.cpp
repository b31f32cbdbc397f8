// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/ownerfield.h"

#include "base/text/letters.h"
#include "families/model/elements.h"
#include "families/model/tokenshape.h"
#include "families/model/valuekind.h"

#include <QDateTime>
#include <QRegularExpression>

#include <algorithm>
#include <array>
#include <ranges>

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

/// A time has at least ten digits or a label, which is followed by `=` or a quote. Traces ask for every token, and most
/// tokens can skip the regular expression.
bool mayContainChangingNumber(QByteArrayView value)
{
    constexpr qsizetype epochDigits = 10;
    qsizetype digits = 0;
    for (const char c : value) {
        const bool endsHourOfDate = c == ':' && digits == 2 && value.contains('-');
        digits = isDigit(c) ? digits + 1 : 0;
        if (digits == epochDigits || endsHourOfDate || c == '=' || c == '"' || c == '\'')
            return true;
    }
    return false;
}

/// Whether `test` accepts one of the longest runs of the characters that `isInWord` accepts.
template <typename IsInWord, typename Test> bool anyWordOf(QByteArrayView value, IsInWord isInWord, Test test)
{
    for (auto start = value.begin(); start != value.end();) {
        const auto end = std::find_if_not(start, value.end(), isInWord);
        if (test(QByteArrayView(start, end)))
            return true;
        start = std::find_if(end, value.end(), isInWord);
    }
    return false;
}

} // namespace

bool hasRandomWord(QByteArrayView value)
{
    constexpr qsizetype shortestRandomWord = 13;
    const auto isAlphanumericByte = [](char c) { return isLetter(c) || isDigit(c); };
    const auto isBase64Byte = [&](char c) { return isAlphanumericByte(c) || QByteArrayView("-_+/").contains(c); };
    const auto isRandom = [](QByteArrayView word) {
        return word.size() >= shortestRandomWord && valueSenseOf(word).kind == ValueKind::Random;
    };
    // The generated name of a pod also has dashes and looks random, but it has no capital letters.
    const auto isRandomBase64
        = [&](QByteArrayView word) { return std::ranges::any_of(word, isCapital) && isRandom(word); };

    return containsDashedUuid(value) || anyWordOf(value, isAlphanumericByte, isRandom)
        || anyWordOf(value, isBase64Byte, isRandomBase64);
}

bool hasRandomWordOfHold(QByteArrayView value)
{
    static const QRegularExpression process(QStringLiteral(R"((?<![\w.-])[\w.-]++[:@|/#]\d{1,9}(?![\w.-]))"));
    return hasRandomWord(value) && hasRandomWord(QString::fromLatin1(value).remove(process).toLatin1());
}

QByteArrayList holdPartsOf(const QByteArray& value, qint64 nowMs)
{
    if (!mayContainChangingNumber(value))
        return {};

    const QByteArrayList parts = fixedPartsOf(value, double(nowMs));
    return parts.size() > 1 && std::ranges::any_of(parts, hasRandomWordOfHold) ? parts : QByteArrayList();
}

bool isRenewedValue(const QByteArray& earlier, const QByteArray& later, qint64 nowMs)
{
    // The deadline in the earlier value may have passed by now, so the later value is the one to split.
    return earlier != later && hasFixedParts(earlier, holdPartsOf(later, nowMs));
}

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

bool hasFixedParts(QByteArrayView value, const QByteArrayList& parts)
{
    for (qsizetype i = 0; i < parts.size(); ++i) {
        const QByteArray& part = parts.at(i);
        const qsizetype digits = i == 0 ? 0 : std::ranges::find_if_not(value, isPartOfNumber) - value.begin();
        if ((i > 0 && digits == 0) || !value.sliced(digits).startsWith(part))
            return false;
        value = value.sliced(digits + part.size());
    }
    return !parts.isEmpty() && value.isEmpty();
}

QByteArray fixedPartsLuaPattern(const QByteArrayList& parts)
{
    if (parts.isEmpty())
        return "[^%s%S]"; // matches nothing

    const auto literals = parts | std::views::transform(luaPatternLiteral) | std::ranges::to<QByteArrayList>();
    return '^' + literals.join("[%d.]+") + '$';
}

bool namesSameOwner(const OwnerField& field, QByteArrayView value) { return hasFixedParts(value, field.fixedParts); }

QByteArray ownerLuaPattern(const OwnerField& field) { return fixedPartsLuaPattern(field.fixedParts); }

bool haveSameOwner(const QList<OwnerField>& confirmed, const QList<OwnerField>& current)
{
    return std::ranges::all_of(confirmed, [&current](const OwnerField& field) {
        const auto now = std::ranges::find(current, field.name, &OwnerField::name);
        return now != current.end() && namesSameOwner(field, now->value);
    });
}

} // namespace lockscope
