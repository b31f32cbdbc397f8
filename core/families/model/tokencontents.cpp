// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/tokencontents.h"

#include "base/text/letters.h"
#include "families/model/bytetests.h"

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype fewestTimeDigits = 10;

/// A Unix time, or .NET's ticks of 100 ns since the year 1.
std::optional<qint64> timeOfTokenNumber(QByteArrayView number)
{
    constexpr qsizetype tickDigits = 18;
    constexpr qint64 ticksPerMs = 10'000;
    constexpr qint64 msBeforeEpoch = 62'135'596'800'000;
    if (number.size() == tickDigits && (number.startsWith("63") || number.startsWith("64")) && isDecimal(number))
        return number.toLongLong() / ticksPerMs - msBeforeEpoch;
    return unixTimeMs(number);
}

/// Documents, paths and file names contain times that say nothing about a hold.
bool isPlainToken(QByteArrayView token)
{
    const auto isAllowed = [](char c) { return isLetter(c) || isDigit(c) || QByteArrayView("-:_|.@#").contains(c); };
    const bool isFileName = token.size() > 4 && token[token.size() - 4] == '.' && isLetters(token.last(3));
    return !isFileName && std::ranges::all_of(token, isAllowed);
}

/// Reads `PID-` or `HOST-PID-`, which ends with any separator.
HostAndPid processBeforeTime(QByteArrayView head)
{
    constexpr qsizetype longestPid = 7;
    constexpr qsizetype longestReplicaNumber = 2;
    if (head.isEmpty())
        return {};

    const char separator = head.back();
    head.chop(1);
    const qsizetype hostEnd = head.lastIndexOf(separator);
    const QByteArrayView pid = head.sliced(hostEnd + 1);
    if (pid.isEmpty() || pid.size() > longestPid || pid.front() == '0' || !isDecimal(pid))
        return {};
    if (hostEnd < 0)
        return { {}, {}, pid.toByteArray(), {} };

    // Neither `order-4711` nor `api-worker-3` names a process.
    const QByteArray host = head.first(hostEnd).toByteArray();
    if (isLetters(host) || host.contains(':') || pid.size() <= longestReplicaNumber)
        return {};
    return decodeHostAndPid(QByteArray(host + ':' + pid.toByteArray())).value_or(HostAndPid {});
}

} // namespace

std::optional<TokenTime> timeInToken(QByteArrayView token)
{
    if (token.size() < fewestTimeDigits || token.size() > maximumShapeBytes)
        return {};

    const auto endOfWord = [token](qsizetype at) {
        while (at < token.size() && (isDigit(token[at]) || isLetter(token[at])))
            ++at;
        return at;
    };

    std::optional<TokenTime> found;
    for (qsizetype start = 0, end = 0; start < token.size(); start = end + 1) {
        end = endOfWord(start);
        const std::optional<qint64> ms
            = end - start >= fewestTimeDigits ? timeOfTokenNumber(token.sliced(start, end - start)) : std::nullopt;
        if (!ms)
            continue;

        TokenTime time { *ms, start, end - start };
        const qsizetype sizeWithFraction = end + 1 < token.size() && token[end] == '.' ? endOfWord(end + 1) - start : 0;
        if (!time.isInMilliseconds() || sizeWithFraction == token.size()) {
            if (const std::optional<qint64> exact = unixTimeMs(token.sliced(start, sizeWithFraction)))
                time = { *exact, start, sizeWithFraction, true };
        }

        if (time.isInMilliseconds() || time.size == token.size())
            return time;
        if (!found)
            found = time;
    }
    return found;
}

TokenContents decodeToken(QByteArrayView token)
{
    TokenContents contents;
    if (const std::optional<TimeUuid> uuid = decodeTimeUuid(token)) {
        contents.process.timeMs = uuid->createdAt.toMSecsSinceEpoch();
        contents.node = uuid->node;
        contents.isTimeUuid = true;
        return contents;
    }

    const TokenShape shape = tokenShape(token);
    if (shape == TokenShape::HostAndPid)
        contents.process = decodeHostAndPid(token).value_or(HostAndPid {});

    const std::optional<TokenTime> time
        = shape == TokenShape::Hex || contents.process.timeMs > 0 ? std::nullopt : timeInToken(token);
    if (!time || !isPlainToken(token))
        return contents;

    // A Unix time by itself is as often a deadline. A number that may be random needs a process and another random
    // part.
    const HostAndPid process = processBeforeTime(token.first(time->start));
    const bool mayBeDeadline = time->size == token.size() && !time->isInTicks();
    const bool isEnclosed = !process.pid.isEmpty() && time->start + time->size < token.size();
    if (mayBeDeadline || (time->mayBeRandom() && !isEnclosed))
        return contents;

    if (contents.process.pid.isEmpty())
        contents.process = process;
    contents.process.timeMs = time->ms;
    contents.isGuessed = true;
    return contents;
}

} // namespace lockscope
