// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/jsonwriter.h"

#include "base/text/bytetext.h"

#include <algorithm>
#include <charconv>
#include <chrono>
#include <cmath>
#include <utility>

namespace lockscope {

namespace {

bool needsEscape(char c)
{
    const auto byte = uchar(c);
    return byte < 0x20 || byte == '"' || byte == '\\' || byte == 0x7F;
}

/// Whether no byte of the text needs a look: eight at a time, for nearly all that is written is plain.
bool isPlain(QByteArrayView text)
{
    constexpr quint64 ones = 0x0101010101010101;
    constexpr quint64 highBits = 0x80 * ones;
    const auto has = [](quint64 bytes, uchar wanted) {
        const quint64 difference = bytes ^ (wanted * ones); // a byte that is wanted becomes 0
        return (difference - ones) & ~difference;
    };
    const auto isOdd = [&](quint64 bytes) {
        const quint64 isControl = (bytes - 0x20 * ones) & ~bytes;
        return ((bytes | isControl | has(bytes, '"') | has(bytes, '\\') | has(bytes, 0x7F)) & highBits) != 0;
    };
    const char* at = text.begin();
    quint64 bytes = 0;
    for (; text.end() - at >= qsizetype(sizeof bytes); at += sizeof bytes) {
        std::memcpy(&bytes, at, sizeof bytes);
        if (isOdd(bytes))
            return false;
    }
    return std::none_of(at, text.end(), [](char c) { return needsEscape(c) || uchar(c) >= 0x80; });
}

/// Two digits.
void put(char* at, unsigned value)
{
    at[0] = char('0' + value / 10);
    at[1] = char('0' + value % 10);
}

constexpr qsizetype firstGrowth = 4096;

// The length of what stands at the beginning, if a terminal obeys it (C1 controls) or it turns or hides text
// (bidirectional and zero-width marks, line separators, tags); 0 for everything else.
qsizetype markLength(QByteArrayView utf8)
{
    const auto at = [&utf8](qsizetype i) { return i < utf8.size() ? uchar(utf8[i]) : uchar(0); };
    switch (at(0)) {
    case 0xC2: // U+0080 to U+009F, U+00AD
        return at(1) < 0xA0 || at(1) == 0xAD ? 2 : 0;
    case 0xD8: // U+0600 to U+0605, U+061C
        return at(1) <= 0x85 || at(1) == 0x9C ? 2 : 0;
    case 0xE1: // U+180E
        return at(1) == 0xA0 && at(2) == 0x8E ? 3 : 0;
    case 0xE2: // U+200B to U+200F, U+2028 to U+202E, U+2060 to U+206F
        return (at(1) == 0x80 && ((at(2) >= 0x8B && at(2) <= 0x8F) || (at(2) >= 0xA8 && at(2) <= 0xAE)))
                || (at(1) == 0x81 && at(2) >= 0xA0 && at(2) <= 0xAF)
            ? 3
            : 0;
    case 0xEF: // U+FEFF, U+FFF9 to U+FFFB
        return (at(1) == 0xBB && at(2) == 0xBF) || (at(1) == 0xBF && at(2) >= 0xB9 && at(2) <= 0xBB) ? 3 : 0;
    case 0xF3: // U+E0000 to U+E007F
        return at(1) == 0xA0 && (at(2) == 0x80 || at(2) == 0x81) ? 4 : 0;
    default:
        return 0;
    }
}

QByteArray escapeOf(char16_t unit)
{
    constexpr char digits[] = "0123456789abcdef";
    const char escaped[]
        = { '\\', 'u', digits[unit >> 12], digits[unit >> 8 & 0xF], digits[unit >> 4 & 0xF], digits[unit & 0xF] };
    return { escaped, sizeof escaped };
}

} // namespace

QByteArray JsonWriter::take()
{
    m_buffer.truncate(std::exchange(m_size, 0));
    m_data = nullptr;
    m_capacity = 0;
    return std::exchange(m_buffer, {});
}

void JsonWriter::handTo(const Sink& sink)
{
    m_buffer.truncate(std::exchange(m_size, 0));
    sink(m_buffer);
    m_buffer.resize(m_capacity);
    m_data = m_buffer.data();
}

void JsonWriter::grow(qsizetype needed)
{
    m_buffer.resize(std::max(2 * needed, firstGrowth));
    m_data = m_buffer.data();
    m_capacity = m_buffer.size();
}

void JsonWriter::literal(QByteArrayView text)
{
    separate();
    append(text);
}

void JsonWriter::name(QByteArrayView name)
{
    constexpr qsizetype around = 3; // the quotes and the colon
    const bool isFirst = std::exchange(m_first, true);
    char* at = extend(name.size() + around + !isFirst);
    if (!isFirst)
        *at++ = ',';
    *at++ = '"';
    at = std::copy(name.begin(), name.end(), at);
    *at++ = '"';
    *at = ':';
}

void JsonWriter::quoted(QByteArrayView plain)
{
    char* const text = extend(plain.size() + 2);
    *text = '"';
    *std::copy(plain.begin(), plain.end(), text + 1) = '"';
}

void JsonWriter::string(QByteArrayView utf8)
{
    separate();
    if (isPlain(utf8))
        return quoted(utf8);
    append('"');
    const char* plain = utf8.begin();
    for (const char* at = plain; at != utf8.end(); ++at) {
        const qsizetype mark = uchar(*at) < 0x80 ? 0 : markLength(QByteArrayView(at, utf8.end() - at));
        if (!needsEscape(*at) && mark == 0)
            continue;
        append(QByteArrayView(plain, at - plain));
        if (mark > 0) {
            // Not by QString::fromUtf8(), which takes U+FEFF for a mark of the encoding.
            char32_t point = uchar(*at) & (0xFF >> (mark + 1));
            for (qsizetype i = 1; i < mark; ++i)
                point = (point << 6) | (uchar(at[i]) & 0x3F);
            for (const QChar unit : QChar::fromUcs4(point))
                append(escapeOf(unit.unicode()));
            at += mark - 1;
        } else if (*at == '"' || *at == '\\') {
            const char escaped[] = { '\\', *at };
            append(QByteArrayView(escaped, 2));
        } else {
            append(escapeOf(uchar(*at)));
        }
        plain = at + 1;
    }
    append(QByteArrayView(plain, utf8.end() - plain));
    append('"');
}

void JsonWriter::integer(qint64 value)
{
    constexpr qsizetype longest = 20;
    separate();
    char* const digits = extend(longest);
    m_size -= digits + longest - std::to_chars(digits, digits + longest, value).ptr;
}

void JsonWriter::number(double value)
{
    constexpr qsizetype longest = 32;
    separate();
    char* const digits = extend(longest);
    // Shortest form that reads back to two decimals: confidences and rates need no more.
    const double hundredths = std::round(value * 100);
    if (hundredths > 0 && hundredths < 100) { // a confidence
        std::memcpy(digits, "0.", 2);
        put(digits + 2, unsigned(hundredths));
        m_size -= longest - (digits[3] == '0' ? 3 : 4);
        return;
    }
    m_size -= digits + longest - std::to_chars(digits, digits + longest, hundredths / 100).ptr;
}

void JsonWriter::time(qint64 epochMs)
{
    using namespace std::chrono;
    const sys_time<milliseconds> instant { milliseconds(epochMs) };
    const sys_days day = floor<days>(instant);
    if (day != m_day) {
        m_day = day;
        const year_month_day date(day);
        const auto year = unsigned(std::clamp(int(date.year()), 0, 9999));
        std::memcpy(m_dayText, "yyyy-mm-ddT", sizeof m_dayText);
        put(m_dayText, year / 100);
        put(m_dayText + 2, year % 100);
        put(m_dayText + 5, unsigned(date.month()));
        put(m_dayText + 8, unsigned(date.day()));
    }
    const auto ms = unsigned((instant - day).count());
    separate();
    char text[] = "\"yyyy-mm-ddThh:mm:ss.000Z\"";
    std::memcpy(text + 1, m_dayText, sizeof m_dayText);
    put(text + 12, ms / 3'600'000);
    put(text + 15, ms / 60'000 % 60);
    put(text + 18, ms / 1000 % 60);
    put(text + 21, ms / 10 % 100);
    text[23] = char('0' + ms % 10);
    std::memcpy(extend(sizeof text - 1), text, sizeof text - 1);
}

void JsonWriter::bytes(QByteArrayView fieldName, QByteArrayView bytes)
{
    const bool plain = isPlain(bytes);
    if (plain || isUtf8(bytes)) {
        name(fieldName);
        if (!plain)
            return string(bytes);
        m_first = false;
        return quoted(bytes);
    }
    const QByteArray encodedName = fieldName.toByteArray() + "_base64";
    name(encodedName);
    const QByteArray encoded = bytes.toByteArray().toBase64();
    string(QByteArrayView(encoded));
}

} // namespace lockscope
