// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/guessablevalue.h"

#include "base/config/typedbytes.h"
#include "base/text/bytetext.h"
#include "base/text/letters.h"
#include "base/text/wordiness.h"
#include "families/model/bytetests.h"
#include "families/model/serialisedtext.h"
#include "families/model/tokencontents.h"
#include "families/model/tokenshape.h"
#include "families/model/valuekind.h"
#include "locks/names/namevocabulary.h"

#include <QRegularExpression>

#include <algorithm>

namespace lockscope {

namespace {

/// 11 random letters and digits need more than 2^56 guesses.
constexpr qsizetype fewestRandomCharacters = 11;
/// The milliseconds of a time need about as many guesses as two characters.
constexpr qsizetype charactersOfMilliseconds = 2;
/// Most one-time codes have this length.
constexpr qsizetype usualCodeDigits = 6;

constexpr QLatin1StringView userIdPattern(
    R"(^(?:account|acct|cust|customer|device|id|member|order|phone|session|tenant|u|uid|user|usr))"
    R"((?:[-_.]?\d+|[-_.][a-z]*\d[a-z\d]*))");

/// Whether these letters and digits are more like `sunshine2024` than like `k3j9x0qz7m2`.
bool readsLikeWords(QByteArrayView text) { return wordinessOf(text) > text.size() * 2 / 3; }

/// Hexadecimal has too many digits and usual pairs for readsLikeWords(). PHP's `uniqid()` can have a prefix.
bool isGeneratedHex(QByteArrayView text)
{
    constexpr qsizetype uniqidLength = 13;
    constexpr qsizetype shortestDigest = 16;
    const QByteArrayView end = text.last(std::min(text.size(), uniqidLength));
    const bool isUniqid = end.size() == uniqidLength && end[0] >= '5' && end[0] <= '7' && isLowerHex(end);
    if (isUniqid && !isDecimal(end))
        return true;

    const auto letters = std::ranges::count_if(text, isLetter);
    return isHex(text) && letters >= (text.size() >= shortestDigest ? 1 : 2);
}

/// `part` has only the characters of base64.
bool isGeneratedPart(QByteArray part, qsizetype fewestCharacters)
{
    // The signs either separate fields, or belong to one token in base64.
    const auto isSign = [](char c) { return !isLetter(c) && !isDigit(c); };
    const auto isGenerated = [fewestCharacters](QByteArrayView text) {
        return text.size() >= fewestCharacters && !isDecimal(text) && (isGeneratedHex(text) || !readsLikeWords(text));
    };

    std::ranges::replace_if(part, isSign, ' ');
    if (std::ranges::any_of(part.split(' '), isGenerated))
        return true;

    part.removeIf(isSign);
    return part.size() >= fewestRandomCharacters && !readsLikeWords(part);
}

/// A value without the times in it, and without the signs that joined them to the rest.
struct UntimedValue {
    QByteArray rest;
    bool hadTime = false;
    bool hadMilliseconds = false;
};

UntimedValue untimedValueOf(QByteArrayView text)
{
    // An ISO 8601 time, or the result of PHP's microtime().
    static const QRegularExpression writtenTime(QStringLiteral(
        R"(\d{4}-\d\d-\d\d[T ]\d\d:\d\d:\d\d(\.\d+)?(Z|[+-]\d\d:?\d\d(?!\d))?|(?<!\d)0\.\d{8} \d{10}(?!\d))"));

    UntimedValue value { text.toByteArray() };
    if (text.contains(':') || text.contains(' '))
        value.rest = QString::fromLatin1(text).replace(writtenTime, QStringLiteral(":")).toLatin1();
    while (const std::optional<TokenTime> time = timeInToken(value.rest)) {
        value.hadMilliseconds = value.hadMilliseconds || time->size >= 13;
        value.rest.replace(time->start, time->size, ":");
    }

    value.hadTime = value.rest.size() != text.size();
    const auto isJoint = [](char c) { return QByteArrayView(":-_|@#,;/. ").contains(c); };
    while (value.hadTime && !value.rest.isEmpty() && isJoint(value.rest.back()))
        value.rest.chop(1);
    while (value.hadTime && !value.rest.isEmpty() && isJoint(value.rest.front()))
        value.rest.remove(0, 1);
    return value;
}

/// Finds a mail address that is joined with a further part. `deploy@web-3` and `deploy@web.internal` are no addresses.
const QRegularExpression& addressBeforePart()
{
    static const QRegularExpression expression(
        QStringLiteral(R"((?<![\w.+'-])[\w.+'-]++@(?:[^\s@:|;,/#."]+\.)+)"
                       R"((?!(?:local|localdomain|internal)\b)(?:xn--[a-z\d]+|[a-z]{2,}))"
                       R"((?=[.-]\d{3}|[^a-z\d."-]+[a-z\d]))"),
        QRegularExpression::CaseInsensitiveOption);
    return expression;
}

bool hasGeneratedPart(const UntimedValue& value)
{
    // Beside a time, programs write a random fraction or a random integer of 64 bits.
    static const QRegularExpression randomNumber(QStringLiteral(R"(\b0\.\d{14}|\d{17})"));
    if (value.hadMilliseconds && QString::fromLatin1(value.rest).contains(randomNumber))
        return true;

    // An address or a user's ID is known, however random it looks.
    static const QRegularExpression userBeforeCode(
        userIdPattern + QStringLiteral(R"((?=[\W_]\d{3}))"), QRegularExpression::CaseInsensitiveOption);
    QString unknown = QString::fromLatin1(value.rest).remove(userBeforeCode);
    if (unknown.contains(u'@'))
        unknown.remove(addressBeforePart());

    QByteArray parts = unknown.toLatin1();
    std::ranges::replace_if(
        parts, [](char c) { return !isLetter(c) && !isDigit(c) && !QByteArrayView("-_+/").contains(c); }, ' ');
    const qsizetype fewest = fewestRandomCharacters - (value.hadMilliseconds ? charactersOfMilliseconds : 0);
    return std::ranges::any_of(
        parts.split(' '), [fewest](const QByteArray& part) { return isGeneratedPart(part, fewest); });
}

bool hasWorkerWord(const QByteArray& value)
{
    const QByteArray text = value.toLower();
    return wordLists().workerParts.any([&text](QByteArrayView part) { return text.contains(part); });
}

bool hasAddressBeforePart(QByteArrayView value)
{
    return value.contains('@') && QString::fromLatin1(value).contains(addressBeforePart());
}

bool isIdOfUser(const QByteArray& name)
{
    static const QRegularExpression id(userIdPattern + u'$', QRegularExpression::CaseInsensitiveOption);
    return QString::fromLatin1(name).contains(id);
}

/// A record can have a field for a code beside the one for its holder.
bool isRecordOfHolder(QByteArrayView text)
{
    static const QRegularExpression secretField(
        QStringLiteral(R"re((code|otp|pin|pass\w*|pwd|secret|token|value)"\s*:|(owner|holder)"\s*:\s*"?\d+["},])re"),
        QRegularExpression::CaseInsensitiveOption);
    if (hasAddressBeforePart(text))
        return false;

    // PHP's list of a process ID and a host has the same form as one of a code and a time.
    return text.startsWith('{') ? !QString::fromLatin1(text).contains(secretField) : !timeInToken(text);
}

QByteArrayView unwrappedValue(QByteArrayView value)
{
    const QByteArrayView inside = textInside(value);
    return inside.isEmpty() ? value : inside;
}

/// The host and the process ID of a value. Beside a time, any sign can separate them.
HostAndPid processIn(QByteArrayView text, const UntimedValue& value)
{
    // Java's `PID@HOST` can have a prefix.
    const QByteArray& rest = value.rest;
    const qsizetype at = rest.indexOf('@');
    const qsizetype prefix = at < 0 ? 0 : rest.first(at).lastIndexOf(':') + 1;
    if (const std::optional<HostAndPid> process = decodeHostAndPid(rest.sliced(prefix)))
        return *process;
    if (!value.hadTime)
        return {};
    if (HostAndPid process = decodeToken(text).process; !process.host.isEmpty())
        return process;

    static const QRegularExpression lastSeparator(QStringLiteral(R"([\W_]{1,3}(?=\d{3,}$))"));
    const QByteArray joined = QString::fromLatin1(rest).replace(lastSeparator, QStringLiteral(":")).toLatin1();
    return decodeHostAndPid(joined).value_or(HostAndPid {});
}

bool isNameOfProcess(QByteArrayView text)
{
    const UntimedValue untimed = untimedValueOf(text);
    const HostAndPid process = processIn(text, untimed);
    if (doubtAboutProcess(text, process.host, process.pid) != ProcessDoubt::None)
        return false;

    // `web-3:8080` alone is the address of a service, but no program stores one with a time.
    const bool hasSeveralParts = !isAlphanumeric(process.host) || (process.host.size() == 12 && isHex(process.host));
    if (untimed.hadTime && !process.host.isEmpty() && hasSeveralParts)
        return true;

    const ValueSense sense = valueSenseOf(untimed.rest);
    return sense.isProcess || (sense.kind == ValueKind::Holder && hasWorkerWord(untimed.rest));
}

bool isFlagValue(QByteArrayView text, const ValueSense& sense)
{
    using enum ValueKind;
    return sense.kind == Empty || sense.kind == Off || sense.kind == Mark || sense.kind == State || sense.saysBusy
        || (sense.saysLocked && std::ranges::none_of(text, isDigit));
}

/// Most tokens are of this kind, which needs no search for parts.
bool isWholeRandomId(QByteArrayView text, const ValueSense& sense)
{
    const TokenShape shape = tokenShape(text);
    const bool hasIdShape = shape == TokenShape::Uuid || shape == TokenShape::TimeUuid || shape == TokenShape::Hex
        || shape == TokenShape::Base64;
    return sense.kind == ValueKind::Random && (hasIdShape || !isUtf8(text));
}

} // namespace

ProcessDoubt doubtAboutProcess(QByteArrayView value, const QByteArray& host, const QByteArray& pid)
{
    if (hasAddressBeforePart(value) || isIdOfUser(host))
        return ProcessDoubt::Recipient;

    // `ann.lee` and `bob42`, but not `web-3` or `api-7d9c5`.
    static const QRegularExpression personalName(QStringLiteral(R"(^\D*[a-zA-Z]\d{0,4}$)"));
    const bool mayBePerson
        = host == "localhost" || (QString::fromLatin1(host).contains(personalName) && !hasWorkerWord(host));
    return mayBePerson && pid.size() >= usualCodeDigits && !value.startsWith(QByteArray(pid + '@'))
        ? ProcessDoubt::Number
        : ProcessDoubt::None;
}

bool isShortNumber(QByteArrayView value)
{
    QByteArrayView text = unwrappedValue(value);
    if (text.startsWith("i:") && text.endsWith(';')) // PHP's serialized integer
        text = text.sliced(2).chopped(1);
    text = text.trimmed();
    return text.size() >= 4 && text.size() <= 8 && isDecimal(text);
}

QString auditedFingerprint(QByteArrayView token)
{
    return token.isEmpty() || isShortNumber(token) ? QString() : tokenFingerprint(token);
}

bool hasCodeDigits(QByteArrayView text)
{
    qsizetype digits = 0;
    return std::ranges::any_of(text, [&digits](char c) {
        digits = isDigit(c) ? digits + 1 : 0;
        return digits >= usualCodeDigits;
    });
}

bool hasGuessableCode(QByteArrayView value, const QByteArray& host)
{
    const QByteArrayView text = unwrappedValue(value);
    if (isFingerprint(value) || isWholeRandomId(text, valueSenseOf(value)))
        return false;

    UntimedValue untimed = untimedValueOf(text);
    for (const QByteArray& known : { host, processIn(text, untimed).host }) {
        if (!known.isEmpty())
            untimed.rest.replace(known, ":");
    }
    return hasCodeDigits(untimed.rest) && !hasGeneratedPart(untimed);
}

bool isNameOfHolder(QByteArrayView value)
{
    const QByteArrayView text = unwrappedValue(value);
    return valueSenseOf(value).namesHolder ? isRecordOfHolder(text) : isNameOfProcess(text);
}

bool isGuessableData(QByteArrayView value)
{
    // A record from a recording has a fingerprint in the place of its token.
    if (isFingerprint(value))
        return false;

    const ValueSense sense = valueSenseOf(value);
    const QByteArrayView text = unwrappedValue(value);
    if (isFlagValue(text, sense) || isWholeRandomId(text, sense))
        return false;

    // The fields of other data can be known or encoded, so only a record of a holder is searched for a token.
    const bool isData = sense.kind == ValueKind::Data || sense.kind == ValueKind::Text;
    if (isData && !sense.namesHolder && !sense.saysLocked)
        return true;

    const UntimedValue untimed = untimedValueOf(text);
    const bool isTimedFlag = untimed.hadTime && isFlagValue(untimed.rest, valueSenseOf(untimed.rest));
    return !isTimedFlag && !isNameOfHolder(value) && !hasGeneratedPart(untimed);
}

} // namespace lockscope
