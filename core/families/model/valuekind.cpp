// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/valuekind.h"

#include "base/text/bytetext.h"
#include "base/text/letters.h"
#include "families/model/bytetests.h"
#include "families/model/serialisedtext.h"
#include "families/model/tokencontents.h"
#include "families/model/tokenshape.h"
#include "locks/fencing.h"
#include "locks/keysample.h"
#include "locks/names/namevocabulary.h"

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

/// `-12`, `12.50`, `1766110321.25`, and a version, `2.1.4`
bool isNumeric(QByteArrayView value)
{
    if (value.startsWith('-') || value.startsWith('+'))
        value = value.sliced(1);
    const auto points = std::count(value.begin(), value.end(), '.');
    return !value.isEmpty() && points <= 2 && isDigit(value.front()) && isDigit(value.back())
        && std::all_of(value.begin(), value.end(), [](char c) { return isDigit(c) || c == '.'; });
}

/// A token with a time proves the identity of its hold, so a number that begins with 2 stays a random one.
bool isEpoch(QByteArrayView number)
{
    const std::optional<TokenTime> time = timeInToken(number);
    return time && time->start == 0 && !number.startsWith('2');
}

/// `2026-12-23T14:38:05…`, and PHP's `0.58211800 1766110321`.
bool isWrittenTime(QByteArrayView value)
{
    if (value.size() >= 19 && value[4] == '-' && value[7] == '-' && (value[10] == 'T' || value[10] == ' '))
        return isDigit(value[0]) && isDigit(value[11]);
    const qsizetype blank = value.indexOf(' ');
    return blank > 0 && isNumeric(value.first(blank)) && isNumeric(value.sliced(blank + 1))
        && isEpoch(value.sliced(blank + 1));
}

/// Letters and digits in no order: the runs that words and numbers make are longer.
bool isJumbled(QByteArrayView value, qsizetype shortest = 16)
{
    if (value.size() < shortest)
        return false;
    qsizetype runs = 1;
    bool hasSmall = isSmall(value[0]);
    bool hasOther = !hasSmall;
    for (qsizetype i = 1; i < value.size(); ++i) {
        const char before = value[i - 1];
        const char c = value[i];
        const bool isMark = c == '-' || c == '_' || c == '+' || c == '/' || c == '=';
        if (isMark)
            continue;
        if (!isSmall(c) && !isCapital(c) && !isDigit(c))
            return false;
        hasSmall = hasSmall || isSmall(c);
        hasOther = hasOther || !isSmall(c);
        // A capital begins a word, and small letters go on with it.
        const bool goesOn = (isDigit(c) && isDigit(before)) || (isSmall(c) && (isSmall(before) || isCapital(before)));
        runs += goesOn ? 0 : 1;
    }
    return hasSmall && hasOther && value.size() < runs * 3;
}

/// More bytes that are no text are no token, whatever their number.
constexpr qsizetype mostRawBytes = 64;

bool isRawToken(QByteArrayView value)
{
    const bool hasLength = value.size() == 16 || value.size() == 20 || value.size() == 32;
    return hasLength && !isUtf8(value);
}

/// What serialisers, compressors and browsers begin with.
bool beginsAsData(QByteArrayView value)
{
    static constexpr std::array<QByteArrayView, 22> beginnings { "a:", "O:", "C:", "i:", "d:", "b:", "N;", "<",
        QByteArrayView("\x80\x02", 2), QByteArrayView("\x80\x03", 2), QByteArrayView("\x80\x04", 2),
        QByteArrayView("\x80\x05", 2), QByteArrayView("\xac\xed", 2), QByteArrayView("\x04\x08", 2),
        QByteArrayView("\x1f\x8b", 2), QByteArrayView("\x78\x9c", 2), QByteArrayView("\x78\x01", 2),
        QByteArrayView("\x78\xda", 2), QByteArrayView("\x28\xb5\x2f\xfd", 4), QByteArrayView("\x00\x00\x00\x02", 4),
        "eyJ", "data:" };
    return std::any_of(beginnings.begin(), beginnings.end(),
        [value](QByteArrayView beginning) { return value.startsWith(beginning); });
}

/// PHP's serialized list of a number and a name, as ninja-mutex stores a process ID and a host. Other data has the same
/// form, so it shows that the value may be a token, but names no holder.
bool mayBeSerializedProcess(QByteArrayView value)
{
    constexpr QByteArrayView first = ":{i:0;i:";
    constexpr qsizetype start = 3 + first.size();
    if (!(value.startsWith("a:2") || value.startsWith("a:3")) || !value.sliced(3).startsWith(first))
        return false;
    const qsizetype end = value.indexOf(';', start);
    return end > start && end - start <= 7 && isDecimal(value.sliced(start, end - start))
        && value.sliced(end).startsWith(";i:1;s:");
}

bool isObjectOrList(QByteArrayView value)
{
    return value.size() >= 2
        && ((value.front() == '{' && value.back() == '}') || (value.front() == '[' && value.back() == ']'));
}

/// A generated identifier in one letter case: hexadecimal, base 36, a ULID, or the result of PHP's `uniqid()`.
bool isSingleCaseIdentifier(QByteArrayView value)
{
    constexpr qsizetype uniqidLength = 13;
    const bool isUniqid = value.size() == uniqidLength || (value.size() == 23 && value[14] == '.');
    if (isUniqid && value[0] >= '5' && value[0] <= '7' && isLowerHex(value.first(uniqidLength)))
        return true;
    if (value.size() < 16 || !isAlphanumeric(value))
        return false;
    qsizetype changes = 0;
    for (qsizetype i = 1; i < value.size(); ++i)
        changes += isDigit(value[i]) != isDigit(value[i - 1]) ? 1 : 0;
    return changes >= 5 || isHex(value);
}

bool isText(QByteArrayView value)
{
    const auto blanks = std::count(value.begin(), value.end(), ' ');
    return blanks > 1 || value.contains('\n') || value.contains("://") || value.startsWith('/')
        || value.size() > maximumShapeBytes;
}

bool hasRandomShape(QByteArrayView value)
{
    const TokenShape shape = tokenShape(value);
    return shape == TokenShape::TimeUuid || shape == TokenShape::Uuid || shape == TokenShape::Hex
        || shape == TokenShape::Base64 || fenceOfToken(value);
}

/// `web-7d9c5b:4711` and `4711@web`, but not `user:42` or `192.0.2.7:8080`.
bool isProcessName(QByteArrayView value)
{
    // Java's `PID@HOST` can have a prefix.
    const qsizetype at = value.indexOf('@');
    const qsizetype colon = at < 0 ? -1 : value.first(at).lastIndexOf(':');
    const std::optional<HostAndPid> process = decodeHostAndPid(value.sliced(colon + 1));
    if (!process)
        return false;
    const QByteArray& host = process->host;
    const bool isMailAddress = at >= 0 && value.endsWith(host) && host.count('.') == 1 && !host.contains('-')
        && !host.endsWith(".local") && !host.endsWith(".internal") && !host.endsWith(".localdomain");
    if (isMailAddress)
        return false;
    if (value.size() != host.size() + 1 + process->pid.size() || value.contains('@'))
        return value.contains('@') || host.contains('-') || host.contains('.') || isDigit(host.back());
    const int number = process->pid.toInt();
    const bool isPort = number == 80 || number == 443 || number == 5432 || number == 6379 || number == 3306
        || number == 50051 || (number >= 1000 && number % 1000 < 10) || (number >= 8000 && number <= 9999);
    return !isPort && (host.contains('-') || host.contains('.') || (host.size() == 12 && isLowerHex(host)));
}

/// `worker-3`, `host:4711`
bool isHolder(QByteArrayView value)
{
    return decodeHostAndPid(value) || isProcessName(value)
        || (value.size() <= 64 && (isSmall(char(value.front() | 0x20)))
            && std::any_of(value.begin(), value.end(), isDigit));
}

/// A truncated UUID or a few random characters: enough to tell holders apart, but too short to be unique.
bool isShortToken(QByteArrayView value)
{
    constexpr qsizetype shortest = 8;
    return value.size() >= shortest && (isHex(value) || isJumbled(value, shortest));
}

ValueKind kindOfText(QByteArrayView value)
{
    if (value.isEmpty())
        return ValueKind::Empty;
    const WordLists& lists = wordLists();
    if (lists.offValues.contains(value))
        return ValueKind::Off;
    if (lists.inUseValues.contains(value) || lists.stateValues.contains(value))
        return ValueKind::State;
    if (lists.markValues.contains(value))
        return ValueKind::Mark;
    if (isNumeric(value))
        return isEpoch(value) ? ValueKind::Time : ValueKind::Number;
    if (hasRandomShape(value))
        return ValueKind::Random;
    if (isWrittenTime(value))
        return ValueKind::Time;
    if (isObjectOrList(value) || beginsAsData(value))
        return ValueKind::Data;
    const bool isPaddedToken = value.size() <= maximumShapeBytes && value.endsWith('=') && isJumbled(value);
    if (!isPaddedToken && !isRawToken(value) && isText(value))
        return ValueKind::Text;
    if (isJumbled(value) || isRawToken(value) || isSingleCaseIdentifier(value))
        return ValueKind::Random;
    if (!isUtf8(value))
        return value.size() > mostRawBytes ? ValueKind::Data : ValueKind::Word;
    return isHolder(value) || isShortToken(value) ? ValueKind::Holder : ValueKind::Word;
}

bool hasUuidPart(QByteArrayView value)
{
    for (const qsizetype size : { 36, 32 }) {
        if (value.size() <= size + 1)
            continue;
        const auto isUuid = [size](QByteArrayView part) { return size == 36 ? isDashedUuid(part) : isHex(part); };
        const auto isSeparator = [](char c) { return QByteArrayView(":-_|@,;").contains(c); };
        if ((isSeparator(value[size]) && isUuid(value.first(size)))
            || (isSeparator(value[value.size() - size - 1]) && isUuid(value.last(size))))
            return true;
    }
    return false;
}

/// Where a time in milliseconds starts in `TIME-RANDOM`, `PID-TIME` or `HOST-PID-TIME`; -1 for other values, and for a
/// stream ID such as `TIME-0`.
qsizetype timePartOf(QByteArrayView value)
{
    constexpr qsizetype shortestRest = 5;
    const std::optional<TokenTime> time = timeInToken(value);
    if (!time || !time->isInMilliseconds() || !isEpoch(value.sliced(time->start, time->size)))
        return -1;

    const qsizetype rest = value.size() - time->size;
    return rest <= 1 || (time->start == 0 && rest < shortestRest) ? -1 : time->start;
}

bool saysLocked(QByteArrayView value)
{
    if (value.size() < 4 || lowered(value[0]) != 'l')
        return false;
    const qsizetype letters = std::find_if_not(value.begin(), value.end(), isLetter) - value.begin();
    const QByteArrayView rest = value.sliced(letters);
    // `lock:orders` is the name of a lock key, which other keys store as a reference.
    if (value.first(letters).compare("lock", Qt::CaseInsensitive) == 0)
        return rest.isEmpty();
    return value.first(letters).compare("locked", Qt::CaseInsensitive) == 0
        && (rest.isEmpty() || rest.startsWith(':') || rest.startsWith(" by ") || rest.startsWith("_by"));
}

/// The text of a boolean or a number as PHP, pickle, Marshal or a Rails cache entry stores it; else empty.
QByteArrayView scalarInside(QByteArrayView value)
{
    if (value.size() < 3 || value.size() > maximumShapeBytes)
        return {};
    if (value[1] == ':' && value.back() == ';' && (value[0] == 'b' || value[0] == 'i' || value[0] == 'd'))
        return isNumeric(value.sliced(2, value.size() - 3)) ? value.sliced(2, value.size() - 3) : QByteArrayView();
    const bool isPickle = value[0] == '\x80' && value.size() <= 5;
    const bool isRails = value.startsWith("\4\bo: ActiveSupport::Cache::Entry");
    const bool isMarshal = value[0] == '\4' || value[0] == '\0';
    if ((isPickle && (value.endsWith("\x88.") || value.endsWith("K\1."))) || (isMarshal && value.endsWith("\4\bT"))
        || (isRails && value.contains("@valueT")))
        return "1";
    const bool isFalse = (isPickle && value.endsWith("\x89.")) || (isMarshal && value.endsWith("\4\bF"))
        || (isRails && value.contains("@valueF"));
    return isFalse ? "0" : QByteArrayView();
}

} // namespace

ValueSense valueSenseOf(QByteArrayView value)
{
    QByteArrayView inside = textInside(value);
    if (inside.isEmpty())
        inside = scalarInside(value);
    const QByteArrayView text = inside.isEmpty() ? value : inside;
    ValueSense sense;
    sense.isWrapped = !inside.isEmpty();
    sense.kind = kindOfText(text);
    if (sense.kind == ValueKind::Data && text.size() <= maximumShapeBytes && text.startsWith('{')) {
        const RecordFields fields = recordFieldsOf(text);
        sense.namesHolder = fields.namesHolder;
        sense.recordsLock
            = fields.namesLock && fields.count <= mostNamelessFields && !fields.namesOtherData && !fields.isEntity();
    }
    sense.namesHolder = sense.namesHolder || (text.size() <= maximumShapeBytes && mayBeSerializedProcess(text));
    if (text.size() <= maximumShapeBytes && sense.kind != ValueKind::Data) {
        const bool isName = sense.kind == ValueKind::Holder || sense.kind == ValueKind::Word;
        sense.isProcess = sense.kind == ValueKind::Holder && isProcessName(text);
        // A file name often contains the time of its upload.
        const bool isFileName = text.size() > 4 && text[text.size() - 4] == '.' && isLetters(text.last(3));
        const qsizetype time = isName && !isFileName ? timePartOf(text) : -1;
        sense.isStamped = time == 0;
        sense.hasRandomPart = time >= 0 || (isName && hasUuidPart(text));
        sense.saysBusy = wordLists().busyValues.contains(text);
        sense.saysLocked = saysLocked(text) || wordLists().inUseValues.contains(text);
    }
    return sense;
}

RecordSense recordSenseOf(QByteArrayView value)
{
    const QByteArrayView inside = textInside(value);
    const QByteArrayView text = inside.isEmpty() ? value : inside;
    if (text.isEmpty() || text.size() > maximumTokenBytes || text.startsWith('[') || text.startsWith('<'))
        return {};
    const bool isBinary = !isUtf8(text) || text[0] == '\0' || text[0] == '\4';
    return { recordFieldsOf(text), isBinary && text.size() <= maximumShapeBytes };
}

} // namespace lockscope
