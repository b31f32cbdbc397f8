// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/serialisedtext.h"

#include "base/text/bytetext.h"
#include "base/text/programtext.h"
#include "families/model/elements.h"

namespace lockscope {

namespace {

/// What follows `from`, if it is `length` bytes and then `end`.
QByteArrayView textBetween(QByteArrayView value, qsizetype from, qsizetype length, QByteArrayView end = {})
{
    const bool fits = length > 0 && from + length + end.size() == value.size() && value.endsWith(end);
    return fits ? value.sliced(from, length) : QByteArrayView();
}

qsizetype bigEndianAt(QByteArrayView value, qsizetype at, int bytes)
{
    qsizetype number = 0;
    for (int i = 0; i < bytes; ++i)
        number = at + i < value.size() ? number * 256 + quint8(value[at + i]) : -1;
    return number;
}

/// `s:16:"…";`
QByteArrayView textOfPhp(QByteArrayView value)
{
    const qsizetype colon = value.indexOf(':', 2);
    if (!value.startsWith("s:") || colon < 0 || !isDigits(value.sliced(2, colon - 2), 4))
        return {};
    const qsizetype length = value.sliced(2, colon - 2).toByteArray().toLongLong();
    const bool quoted = value.size() > colon + 1 && value[colon + 1] == '"';
    return quoted ? textBetween(value, colon + 2, length, "\";") : QByteArrayView();
}

/// A header of four bytes, then a type with the length's size: 0x11 for one byte, 0x12 for two.
QByteArrayView textOfIgbinary(QByteArrayView value)
{
    constexpr QByteArrayView header("\0\0\0\2", 4);
    if (!value.startsWith(header) || value.size() < 7)
        return {};
    if (value[4] == '\x11')
        return textBetween(value, 6, bigEndianAt(value, 5, 1));
    return value[4] == '\x12' ? textBetween(value, 7, bigEndianAt(value, 5, 2)) : QByteArrayView();
}

/// Java's object stream with one string.
QByteArrayView textOfJava(QByteArrayView value)
{
    constexpr QByteArrayView header("\xac\xed\0\5t", 5);
    return value.startsWith(header) ? textBetween(value, 7, bigEndianAt(value, 5, 2)) : QByteArrayView();
}

/// Python's pickle of one short `str`, or `bytes` that are text, protocols 2 to 5: a frame may stand before it, a memo
/// behind.
QByteArrayView textOfPickle(QByteArrayView value)
{
    if (value.size() < 6 || value[0] != '\x80' || value[1] < 2 || value[1] > 5 || !value.endsWith('.'))
        return {};
    constexpr qsizetype frameLength = 9;
    qsizetype at = value[2] == '\x95' ? 2 + frameLength : 2;
    const char kind = at < value.size() ? value[at] : '\0';
    qsizetype length = -1;
    if (kind == '\x8c' || kind == 'C') {
        length = bigEndianAt(value, at + 1, 1);
        at += 2;
    } else if (kind == 'X' && at + 5 <= value.size() && value[at + 3] == 0 && value[at + 4] == 0) {
        length = quint8(value[at + 1]) + quint8(value[at + 2]) * 256;
        at += 5;
    }
    if (length <= 0 || at + length >= value.size())
        return {};
    const QByteArrayView rest = value.sliced(at + length);
    const bool ends = rest == "." || rest == "\x94." || (rest.size() == 3 && rest.startsWith('q'));
    return ends && (kind != 'C' || isUtf8(value.sliced(at, length))) ? value.sliced(at, length) : QByteArrayView();
}

/// Ruby's Marshal of one short string in UTF-8 (`T`) or in US-ASCII (`F`), such as SecureRandom returns.
QByteArrayView textOfMarshal(QByteArrayView value)
{
    constexpr QByteArrayView header("\4\bI\"", 4);
    if (!value.startsWith(header) || value.size() < 6 || value[4] <= 5)
        return {};
    return textBetween(value, 5, value[4] - 5, value.endsWith('F') ? "\6:\6EF" : "\6:\6ET");
}

/// One string without escapes.
QByteArrayView textOfJson(QByteArrayView value)
{
    if (value.size() < 3 || !value.startsWith('"') || !value.endsWith('"'))
        return {};
    const QByteArrayView inside = value.sliced(1, value.size() - 2);
    return inside.contains('"') || inside.contains('\\') ? QByteArrayView() : inside;
}

} // namespace

QByteArrayView textInside(QByteArrayView value)
{
    if (value.isEmpty())
        return {};
    switch (value[0]) {
    case 's':
        return textOfPhp(value);
    case '\0':
        return textOfIgbinary(value);
    case '\xac':
        return textOfJava(value);
    case '\x80':
        return textOfPickle(value);
    case '\4':
        return textOfMarshal(value);
    case '"':
        return textOfJson(value);
    default:
        return {};
    }
}

bool isTokenUnwrapped(QByteArrayView token)
{
    // A JSON string is readable as it is.
    const QByteArrayView text = token.startsWith('"') ? QByteArrayView() : textInside(token);
    return !text.isEmpty() && isUtf8(text) && isWindowProgram();
}

QString displayToken(QByteArrayView token, int maxCharacters)
{
    return displayText(isTokenUnwrapped(token) ? textInside(token) : token, maxCharacters);
}

} // namespace lockscope
