// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/config/typedbytes.h"

#include "base/files/textfile.h"
#include "base/text/bytetext.h"
#include "base/text/letters.h"
#include "base/text/shortkey.h"
#include "base/text/urlpasswords.h"

#include <QCryptographicHash>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QRegularExpression>
#include <QStringConverter>

#include <algorithm>

namespace lockscope {

namespace {

constexpr char ellipsis[] = "\xE2\x80\xA6";
/// Fewer characters of a shortened token would fit too many.
constexpr qsizetype fewestShown = 12;
constexpr qsizetype fewestDigits = 8;

bool isHexadecimal(QByteArrayView text) { return std::ranges::all_of(text, isHexDigit); }

/// `\xHH` and `\u{H…}`, as displayText() writes them; every other backslash is one.
QByteArray withoutEscapes(const QByteArray& text)
{
    QByteArray bytes;
    for (qsizetype i = 0; i < text.size(); ++i) {
        const QByteArrayView rest = QByteArrayView(text).sliced(i);
        const qsizetype end = rest.startsWith("\\u{") ? rest.indexOf('}') : -1;
        if (rest.startsWith("\\x") && rest.size() >= 4 && isHexadecimal(rest.sliced(2, 2))) {
            bytes += char(rest.sliced(2, 2).toByteArray().toInt(nullptr, 16));
            i += 3;
        } else if (end > 3 && end <= 9 && isHexadecimal(rest.sliced(3, end - 3))) {
            const char32_t point = rest.sliced(3, end - 3).toByteArray().toUInt(nullptr, 16);
            // QString::fromUcs4() would drop U+FEFF as a byte order mark.
            bytes
                += point <= 0x10FFFF ? QStringView(QChar::fromUcs4(point)).toUtf8() : rest.first(end + 1).toByteArray();
            i += end;
        } else {
            bytes += text[i];
        }
    }
    return bytes;
}

/// What stands between the quotes of redis-cli: a backslash holds the next character.
QByteArray withoutClientQuotes(QByteArrayView text)
{
    QByteArray bytes;
    for (qsizetype i = 0; i < text.size(); ++i) {
        if (text[i] != '\\' || i + 1 == text.size()) {
            bytes += text[i];
            continue;
        }
        const char next = text[++i];
        if (next == 'x' && i + 2 < text.size() && isHexadecimal(text.sliced(i + 1, 2))) {
            bytes += char(text.sliced(i + 1, 2).toByteArray().toInt(nullptr, 16));
            i += 2;
        } else {
            static constexpr std::string_view names = "nrtab";
            static constexpr std::string_view characters = "\n\r\t\a\b";
            const size_t name = names.find(next);
            bytes += name == std::string_view::npos ? next : characters[name];
        }
    }
    return bytes;
}

std::optional<QByteArray> ofJsonString(const QByteArray& quoted)
{
    const QJsonDocument document = QJsonDocument::fromJson('[' + quoted + ']');
    const QJsonArray one = document.array();
    return one.size() == 1 && one[0].isString() ? std::optional(one[0].toString().toUtf8()) : std::nullopt;
}

/// JSON has base64 only for what is no UTF-8.
std::optional<QByteArray> ofBase64(const QByteArray& typed)
{
    const auto decoded = QByteArray::fromBase64Encoding(typed, QByteArray::AbortOnBase64DecodingErrors);
    const bool isIt = decoded && typed.size() % 4 == 0 && !(*decoded).isEmpty() && !isUtf8(*decoded);
    return isIt ? std::optional(*decoded) : std::nullopt;
}

bool hasDigits(const QByteArray& token, QByteArrayView digits)
{
    return digits.size() >= fewestDigits && isHexadecimal(digits)
        && QCryptographicHash::hash(token, QCryptographicHash::Sha256)
               .toHex()
               .startsWith(digits.toByteArray().toLower());
}

/// The one that fits; nothing where none or several do.
template <typename Fits> std::optional<QByteArray> onlyOne(const QByteArrayList& held, Fits fits)
{
    std::optional<QByteArray> found;
    for (const QByteArray& token : held) {
        if (!fits(token) || found == token)
            continue;
        if (found)
            return std::nullopt;
        found = token;
    }
    return found;
}

} // namespace

QByteArrayList readingsOf(const QByteArray& typed)
{
    QByteArrayList readings { typed };
    const auto add = [&readings](const std::optional<QByteArray>& reading) {
        if (reading && !reading->isEmpty() && !readings.contains(*reading))
            readings += *reading;
    };
    add(withoutEscapes(typed));
    const bool isQuoted = typed.size() > 1 && typed.startsWith('"') && typed.endsWith('"');
    if (isQuoted) {
        add(ofJsonString(typed));
        add(withoutClientQuotes(QByteArrayView(typed).sliced(1, typed.size() - 2)));
        add(ofBase64(typed.sliced(1, typed.size() - 2)));
        add(typed.sliced(1, typed.size() - 2));
    } else if (typed.contains('\\')) {
        add(ofJsonString('"' + typed + '"'));
        add(withoutClientQuotes(typed));
    }
    add(ofBase64(typed));
    add(typed.trimmed());
    return readings;
}

QString escapedText(const QByteArray& bytes)
{
    QString text = unmaskedText(bytes);
    if (text.toUtf8() == bytes)
        text.replace(QStringLiteral("\\x"), QStringLiteral("\\x5cx"))
            .replace(QStringLiteral("\\u{"), QStringLiteral("\\x5cu{"));
    return text;
}

QByteArray bytesOfEscaped(const QByteArray& text) { return withoutEscapes(text); }

QByteArray literalPattern(const QByteArray& bytes)
{
    QByteArray pattern;
    for (const char c : bytes) {
        if (QByteArrayView("*?[]^\\").contains(c))
            pattern += '\\';
        pattern += c;
    }
    return pattern;
}

QByteArray patternOfTyped(const QByteArray& typed)
{
    if (typed.size() > 1 && typed.startsWith('"') && typed.endsWith('"'))
        return withoutClientQuotes(QByteArrayView(typed).sliced(1, typed.size() - 2));
    QByteArray pattern;
    for (qsizetype i = 0; i < typed.size(); ++i) {
        const QByteArrayView rest = QByteArrayView(typed).sliced(i);
        const qsizetype size = rest.startsWith("\\x") ? 4 : rest.startsWith("\\u{") ? rest.indexOf('}') + 1 : 0;
        const QByteArray escape = rest.first(std::min(size, rest.size())).toByteArray();
        const QByteArray bytes = withoutEscapes(escape);
        if (bytes != escape) {
            pattern += QByteArrayView("*?[]^\\").contains(bytes.front()) ? '\\' + bytes : bytes;
            i += size - 1;
        } else {
            pattern += typed[i];
            if (typed[i] == '\\' && i + 1 < typed.size()) // holds the next one
                pattern += typed[++i];
        }
    }
    return pattern;
}

QString typedPattern(const QByteArray& pattern)
{
    const QString text = unmaskedText(pattern);
    const bool isPlain = patternOfTyped(text.toUtf8()) == pattern
        && std::ranges::none_of(text, [](QChar c) { return c.isSpace() || c == QLatin1Char('"'); });
    return isPlain ? text : redisCliQuoted(pattern);
}

bool isShortened(const QByteArray& typed)
{
    return (typed.contains(ellipsis) && QString::fromUtf8(typed).size() > fewestShown)
        || (typed.contains(passwordMask) && containsUrl(typed));
}

bool isShortenedFrom(const QByteArray& typed, const QByteArray& bytes)
{
    if (!isShortened(typed))
        return false;
    if (isShortKey(typed))
        return isShortKeyOf(typed, bytes);
    const QByteArray whole = displayText(bytes).toUtf8();
    // The bytes may contain ellipses of their own, so each one is tried as the cut.
    for (qsizetype at = typed.indexOf(ellipsis); at >= 0; at = typed.indexOf(ellipsis, at + 1)) {
        const QByteArray head = typed.first(at);
        const QByteArray tail = typed.sliced(at + qsizetype(sizeof ellipsis) - 1);
        if (whole.size() > head.size() + tail.size() && whole.startsWith(head) && whole.endsWith(tail))
            return true;
    }
    return whole == typed;
}

QByteArray patternOfShortened(const QByteArray& typed)
{
    return literalPattern(withoutEscapes(typed)).replace(ellipsis, "*").replace(literalPattern(passwordMask), "*");
}

QByteArray candidatesOfShortened(const QByteArray& typed)
{
    // From the first escape, mask or ellipsis on, the text may differ from the bytes.
    qsizetype certain = typed.size();
    for (const char* uncertain : { ellipsis, "\\", "*" }) {
        if (const qsizetype at = typed.indexOf(uncertain); at >= 0)
            certain = std::min(certain, at);
    }
    return literalPattern(typed.first(certain)) + '*';
}

bool isFingerprint(QByteArrayView typed)
{
    return typed.startsWith('#') && typed.size() > fewestDigits && isHexadecimal(typed.sliced(1));
}

bool hasFingerprint(const QByteArray& token, QByteArrayView fingerprint)
{
    return isFingerprint(fingerprint) && hasDigits(token, fingerprint.sliced(1));
}

bool mayBeShown(const QByteArray& typed)
{
    return typed.startsWith('#') || isShortened(typed) || (typed.size() >= fewestDigits && isHexadecimal(typed))
        || readingsOf(typed).size() > 1;
}

std::optional<QByteArray> tokenMeant(const QByteArray& typed, const QByteArrayList& held)
{
    // A list tells behind the token how often it entered, and how many hold it besides.
    static const QRegularExpression counts(QStringLiteral("( \u00d7[0-9]+)?( \\+[0-9]+)?$"));
    const QByteArray bare = isUtf8(typed) ? QString::fromUtf8(typed).remove(counts).toUtf8() : typed;
    if (held.contains(typed))
        return typed;
    // How each one is shown tells more than what the typed text may mean: an escape in it may stand for itself.
    const auto isShownSo = [&bare, &typed](const QByteArray& token) {
        const QByteArray shown = displayText(token).toUtf8();
        return shown == typed || shown == bare || redisCliQuoted(token).toUtf8() == typed;
    };
    if (const std::optional<QByteArray> token = onlyOne(held, isShownSo))
        return token;
    for (const QByteArray& reading : readingsOf(typed) + readingsOf(bare)) {
        if (held.contains(reading))
            return reading;
    }
    const QByteArrayView digits = QByteArrayView(bare).sliced(bare.startsWith('#') ? 1 : 0);
    if (const auto token
        = onlyOne(held, [digits](const QByteArray& candidate) { return hasDigits(candidate, digits); }))
        return token;
    return onlyOne(held, [&bare](const QByteArray& candidate) { return isShortenedFrom(bare, candidate); });
}

QByteArray tokenOfLine(const QByteArray& bytes)
{
    static constexpr QByteArrayView label("token: ");
    // A mark in front tells that an editor or a shell has encoded it; without one the bytes are the token's own.
    const bool isMarked = QStringConverter::encodingForData(bytes).has_value();
    QByteArray line = isMarked ? plainText(bytes) : bytes;
    while (isMarked && line.endsWith('\n'))
        line.chop(1);
    if (line.startsWith(label))
        return withoutEscapes(line.sliced(label.size()));
    const QJsonObject grant = QJsonDocument::fromJson(line).object();
    if (const QJsonValue token = grant.value(QLatin1StringView("token")); token.isString())
        return token.toString().toUtf8();
    if (const QJsonValue token = grant.value(QLatin1StringView("token_base64")); token.isString())
        return QByteArray::fromBase64(token.toString().toLatin1());
    return line;
}

} // namespace lockscope
