// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/tokenshape.h"

#include "base/text/letters.h"
#include "families/model/bytetests.h"

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

bool isPid(QByteArrayView bytes)
{
    return !bytes.isEmpty() && bytes.size() <= 8 && bytes[0] != '0' && std::all_of(bytes.begin(), bytes.end(), isDigit);
}

/// Whether `NAME:NUMBER:REST` is serialized data, in which the number is a length: PHP's `a:2:{…}` or `O:3:"Job":…`.
bool isSerializedData(QByteArrayView name, QByteArrayView rest)
{
    return name.size() == 1 && (rest.startsWith('{') || rest.startsWith('"'));
}

/// Thread IDs are decimal, without leading zeros, and have either up to seven digits or as many as an address.
bool isThreadNumber(QByteArrayView bytes)
{
    constexpr qsizetype randomDigits = 8; // a 32-bit number in hexadecimal that happens to have no letters
    return isDecimal(bytes) && bytes.size() != randomDigits && (bytes.size() == 1 || bytes.front() != '0');
}

/// A few random characters can look like any word, so only the words that runtimes use for their threads count:
/// `main`, `Thread-3`, `http-nio-8080-exec-7`, `scheduling-1`.
bool isThreadName(QByteArrayView bytes)
{
    constexpr std::array words { "thread", "main", "worker", "exec", "pool", "schedul", "task", "fiber" };
    const auto isReadable = [](char c) { return c >= ' ' && c <= '~' && !QByteArrayView("{}\";=").contains(c); };
    if (isHex(bytes) || !std::ranges::all_of(bytes, isReadable)) // most random parts end here, without a copy
        return false;

    const QByteArray name = bytes.toByteArray().toLower();
    return std::ranges::any_of(words, [&name](const char* word) { return name.contains(word); });
}

/// A host name or an IPv4 address: something that nobody would take for a random string or a plain word with a number.
bool isHost(QByteArrayView bytes)
{
    if (bytes.isEmpty() || bytes.size() > 253 || isDashedUuid(bytes))
        return false;
    if (bytes.size() >= 16 && isHex(bytes))
        return false;
    // The date and hour of an ISO 8601 time, whose minutes would pass for a process ID.
    if (const QByteArrayView end = bytes.last(std::min<qsizetype>(bytes.size(), 13));
        end.size() == 13 && end[4] == '-' && end[7] == '-' && end[10] == 'T' && isDecimal(end.first(4)))
        return false;
    const bool allowed = std::all_of(bytes.begin(), bytes.end(),
        [](char c) { return isLetter(c) || isDigit(c) || c == '-' || c == '.' || c == '_'; });
    const bool named
        = std::any_of(bytes.begin(), bytes.end(), isLetter) || std::count(bytes.begin(), bytes.end(), '.') == 3;
    return allowed && named && isHexDigit(bytes[0]) + isLetter(bytes[0]) > 0;
}

/// An account, and no process: `4711@web-3` has another form.
bool isUser(QByteArrayView bytes)
{
    return bytes.size() <= 64 && std::any_of(bytes.begin(), bytes.end(), isLetter)
        && std::all_of(bytes.begin(), bytes.end(),
            [](char c) { return isLetter(c) || isDigit(c) || c == '-' || c == '.' || c == '_'; });
}

bool isBase64Of16(QByteArrayView bytes)
{
    if (bytes.size() == 24 && bytes.endsWith("=="))
        bytes.chop(2);
    if (bytes.size() != 22)
        return false;
    const bool alphabet = std::all_of(bytes.begin(), bytes.end(),
        [](char c) { return isLetter(c) || isDigit(c) || c == '+' || c == '/' || c == '-' || c == '_'; });
    // 128 bits leave four zero bits in the last digit: it can only be one of these.
    constexpr std::array lastDigits { 'A', 'Q', 'g', 'w' };
    return alphabet && std::find(lastDigits.begin(), lastDigits.end(), bytes.back()) != lastDigits.end();
}

QByteArray withoutDashes(QByteArrayView token)
{
    QByteArray hex = token.toByteArray();
    if (isDashedUuid(token))
        hex.replace('-', QByteArrayView());
    return hex;
}

/// Two shapes that put the process last or in the middle: `pid@host` and `host_pid_<32 hex>…`.
std::optional<HostAndPid> decodeRareHostAndPid(QByteArrayView token)
{
    const qsizetype at = token.indexOf('@');
    if (at > 0 && isPid(token.first(at)) && isHost(token.sliced(at + 1)))
        return HostAndPid { {}, token.sliced(at + 1).toByteArray(), token.first(at).toByteArray(), {} };
    const qsizetype last = token.lastIndexOf('_');
    if (last <= 0 || token.size() - last - 1 != 32 || !isHex(token.sliced(last + 1)))
        return {};
    const QByteArrayView head = token.first(last);
    const qsizetype middle = head.lastIndexOf('_');
    if (middle > 0 && isHost(head.first(middle)) && isPid(head.sliced(middle + 1)))
        return HostAndPid { {}, head.first(middle).toByteArray(), head.sliced(middle + 1).toByteArray(), {} };
    return {};
}

} // namespace

bool isDashedUuid(QByteArrayView bytes)
{
    return bytes.size() == 36 && bytes[8] == '-' && bytes[13] == '-' && bytes[18] == '-' && bytes[23] == '-'
        && isHex(bytes.first(8)) && isHex(bytes.sliced(9, 4)) && isHex(bytes.sliced(14, 4))
        && isHex(bytes.sliced(19, 4)) && isHex(bytes.sliced(24));
}

bool containsDashedUuid(QByteArrayView bytes)
{
    constexpr qsizetype uuidSize = 36;
    for (qsizetype at = 0; at + uuidSize <= std::min(bytes.size(), maximumShapeBytes); ++at) {
        if (isDashedUuid(bytes.sliced(at, uuidSize)))
            return true;
    }
    return false;
}

std::optional<TimeUuid> decodeTimeUuid(QByteArrayView token)
{
    // The version digit first: nearly all tokens are random, and a million of them come along here.
    const bool dashed = token.size() == 36;
    if ((!dashed && token.size() != 32) || token[dashed ? 14 : 12] != '1')
        return {};
    if (dashed ? !isDashedUuid(token) : !isHex(token))
        return {};
    const QByteArray hex = withoutDashes(token).toLower();
    const bool rfcVariant = QByteArrayView("89ab").contains(hex[16]);
    if (!rfcVariant)
        return {};
    const QByteArray ticksHex = hex.mid(13, 3) + hex.mid(8, 4) + hex.left(8);
    const quint64 ticks = ticksHex.toULongLong(nullptr, 16); // of 100 ns since 1582-10-15
    constexpr quint64 epochOffset = 0x01b21dd213814000ULL;
    const qint64 ms = qint64(ticks / 10000) - qint64(epochOffset / 10000);
    constexpr qint64 year2000 = 946684800000;
    constexpr qint64 year2100 = 4102444800000;
    if (ms < year2000 || ms >= year2100)
        return {};
    // A conversion from local time would check the time zone's file for every token.
    static const QDateTime epoch = QDateTime::fromMSecsSinceEpoch(0).toUTC();
    TimeUuid result { epoch.addMSecs(ms), {} };
    const QByteArray node = QByteArray::fromHex(hex.mid(20));
    if (!(quint8(node[0]) & 1)) // the multicast bit marks a random node
        result.node = node.toHex(':');
    return result;
}

std::optional<qint64> unixTimeMs(QByteArrayView text)
{
    const qsizetype point = text.indexOf('.');
    const QByteArrayView whole = point < 0 ? text : text.first(point);
    const bool hasTimeLength = whole.size() >= 10 && whole.size() <= 19 && whole.size() % 3 == 1;
    if (!hasTimeLength || !isDecimal(whole) || (point >= 0 && !isDecimal(text.sliced(point + 1))))
        return {};
    const QByteArray digits = whole.toByteArray() + (point < 0 ? QByteArray() : text.sliced(point + 1).toByteArray());
    const qint64 ms = digits.leftJustified(13, '0', true).toLongLong();
    return ms >= 1'500'000'000'000 && ms < 2'200'000'000'000 ? std::optional(ms) : std::nullopt;
}

std::optional<HostAndPid> decodeHostAndPid(QByteArrayView token)
{
    if (token.size() > maximumShapeBytes)
        return {};
    const qsizetype colon = token.indexOf(':');
    if (colon <= 0)
        return decodeRareHostAndPid(token);
    const QByteArrayView rest = token.sliced(colon + 1);
    const qsizetype next = rest.indexOf(':');
    const QByteArrayView pid = next < 0 ? rest : rest.first(next);
    const qsizetype at = isPid(pid) ? token.first(colon).indexOf('@') : -1;
    const QByteArrayView user = token.first(std::max<qsizetype>(at, 0));
    const QByteArrayView host = token.first(colon).sliced(at + 1);
    if (!isPid(pid) || !isHost(host) || (at >= 0 && !isUser(user)))
        return {};
    HostAndPid result { user.toByteArray(), host.toByteArray(), pid.toByteArray(), {} };
    if (next < 0)
        return result;
    QByteArrayView thread = rest.sliced(next + 1);
    if (isSerializedData(host, thread))
        return {};
    if (const qsizetype end = thread.indexOf(':'); end >= 0)
        thread = thread.first(end);
    // What follows the process may be a time, its thread, or just random.
    constexpr qsizetype longestThread = 40;
    result.timeMs = unixTimeMs(thread).value_or(0);
    const bool mayBeThread = result.timeMs == 0 && thread.size() <= longestThread;
    if (mayBeThread && (isThreadNumber(thread) || isThreadName(thread)) && tokenShape(thread) == TokenShape::None)
        result.thread = thread.toByteArray();
    return result;
}

TokenShape tokenShape(QByteArrayView token)
{
    if (token.size() < 4 || token.size() > maximumShapeBytes)
        return TokenShape::None;
    if (token.size() >= 36 && isDashedUuid(token.first(36))) {
        if (token.size() == 36)
            return decodeTimeUuid(token) ? TokenShape::TimeUuid : TokenShape::Uuid;
        return token[36] == ':' || token[36] == '-' || token[36] == '_' ? TokenShape::Uuid : TokenShape::None;
    }
    if ((token.size() == 32 || token.size() == 40 || token.size() == 64) && isHex(token))
        return decodeTimeUuid(token) ? TokenShape::TimeUuid : TokenShape::Hex;
    if (isBase64Of16(token))
        return TokenShape::Base64;
    if (token.front() == '{' && token.back() == '}')
        return TokenShape::Json;
    return decodeHostAndPid(token) ? TokenShape::HostAndPid : TokenShape::None;
}

} // namespace lockscope
