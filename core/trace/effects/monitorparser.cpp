// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/effects/monitorparser.h"

#include "base/text/letters.h"
#include "locks/announcement.h"

#include <algorithm>
#include <charconv>
#include <cstring>

namespace lockscope {

namespace {

constexpr size_t monitorArenaBytes = size_t(128) * 1024;
static_assert(monitorArenaBytes > Announcement::mostMessageBytes + MonitorParser::longestArgument);
/// The year 2286: later timestamps could overflow when a TTL is added.
constexpr quint64 latestMonitorSecond = 9'999'999'999;

/// Reads a decimal number and the separator after it from the front of `text`.
bool takeMonitorNumber(std::string_view& text, quint64& number, std::string_view separator)
{
    const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
    text.remove_prefix(size_t(end - text.data()));
    if (error != std::errc() || !text.starts_with(separator))
        return false;
    text.remove_prefix(separator.size());
    return true;
}

char monitorUnescaped(char c)
{
    constexpr std::string_view letters = "nrtab";
    constexpr std::string_view controls = "\n\r\t\a\b";
    const size_t index = letters.find(c);
    return index == std::string_view::npos ? c : controls[index];
}

} // namespace

MonitorParser::MonitorParser(
    std::function<void(const MonitorLine&)> onLine, std::function<void(const MonitorLine*)> onMalformed)
    : m_onLine(std::move(onLine))
    , m_onMalformed(std::move(onMalformed))
    , m_arena(monitorArenaBytes)
{
    m_arguments.reserve(mostArguments);
    m_sizes.reserve(mostArguments);
}

void MonitorParser::feed(QByteArrayView bytes)
{
    const Cursor end = bytes.data() + bytes.size();
    for (Cursor at = bytes.data(); at != end;) {
        switch (m_state) {
        case State::Header:
            at = readHeader(at, end);
            break;
        case State::Argument:
            at = readArgument(at, end);
            break;
        case State::Escape:
        case State::FirstHex:
        case State::SecondHex:
            at = readEscape(at);
            break;
        case State::Between:
            at = readBetween(at);
            break;
        case State::Discarding:
        case State::Malformed:
            at = skipLine(at, end);
            break;
        }
    }
}

bool MonitorParser::finish()
{
    const bool lacksOnlyLineEnd = m_state == State::Between || (m_state == State::Discarding && m_lastDiscarded == '"');
    if (lacksOnlyLineEnd || m_state == State::Malformed) {
        endLine(lacksOnlyLineEnd);
        return true;
    }
    return m_state == State::Header && isHeaderBlank();
}

MonitorParser::Cursor MonitorParser::readHeader(Cursor at, Cursor end)
{
    const Cursor stop = std::find_if(at, end, [](char c) { return c == '"' || c == '\n'; });
    const auto size = size_t(stop - at);
    if (size > m_header.size() - m_headerSize) {
        m_state = State::Malformed;
        return stop;
    }
    std::memcpy(m_header.data() + m_headerSize, at, size);
    m_headerSize += size;
    if (stop == end)
        return end;
    if (*stop == '\n' && isHeaderBlank())
        m_headerSize = 0;
    else if (*stop == '\n')
        endLine(false);
    else if (parseHeader())
        beginArgument();
    else
        m_state = State::Malformed;
    return stop + 1;
}

bool MonitorParser::isHeaderBlank() const
{
    std::string_view text(m_header.data(), m_headerSize);
    while (text.ends_with('\r') || text.ends_with(' '))
        text.remove_suffix(1);
    // Upstash sends each line as a bulk string.
    const bool isLength = text.size() > 1 && text[0] == '$' && std::ranges::all_of(text.substr(1), isDigit);
    return text.empty() || text == "OK" || text == "+OK" || isLength;
}

// 1700000000.123456 [0 10.0.3.7:51234]
bool MonitorParser::parseHeader()
{
    std::string_view text(m_header.data(), m_headerSize);
    if (text.starts_with('+'))
        text.remove_prefix(1);
    quint64 seconds = 0;
    quint64 fraction = 0;
    quint64 database = 0;
    if (!takeMonitorNumber(text, seconds, ".") || seconds > latestMonitorSecond)
        return false;
    size_t digits = text.find(' ');
    if (digits > 9 || !takeMonitorNumber(text, fraction, " ["))
        return false;
    // Kvrocks prints its namespace instead of the database.
    const size_t space = text.find(' ');
    const bool isNamespace = space != std::string_view::npos && (text[0] == '_' || isLetter(text[0]));
    if (isNamespace)
        text.remove_prefix(space + 1);
    else if (!takeMonitorNumber(text, database, " "))
        return false;
    if (database > quint64(std::numeric_limits<qint32>::max()) || text.size() < 3 || !text.ends_with("] "))
        return false;
    text.remove_suffix(2);
    // Neither Kvrocks nor Dragonfly pads the microseconds with zeros, and Dragonfly appends a 6.
    m_hasTimeSuffix = fraction % 10 == 6 && (digits == 7 || (m_hasTimeSuffix && digits < 7));
    if (m_hasTimeSuffix)
        digits = 7;
    for (; digits > 6; --digits)
        fraction /= 10;
    for (; digits < 6 && !isNamespace; ++digits)
        fraction *= 10;
    m_line.timeUs = qint64(seconds * 1'000'000 + fraction);
    m_line.database = qint32(database);
    m_line.client = text == "lua" ? std::string_view() : text;
    return true;
}

void MonitorParser::beginArgument()
{
    m_argumentBegin = m_arenaSize;
    m_argumentSize = 0;
    m_state = State::Argument;
}

void MonitorParser::append(const char* bytes, size_t size)
{
    m_argumentSize += size;
    const size_t longest = m_mayAnnounce && m_arguments.size() == 1 ? Announcement::mostMessageBytes : longestArgument;
    size = std::min({ size, longest + 1 - (m_arenaSize - m_argumentBegin), m_arena.size() - m_arenaSize });
    std::memcpy(m_arena.data() + m_arenaSize, bytes, size);
    m_arenaSize += size;
}

MonitorParser::Cursor MonitorParser::readArgument(Cursor at, Cursor end)
{
    const Cursor stop = std::find_if(at, end, [](char c) { return c == '"' || c == '\\' || c == '\n'; });
    append(at, size_t(stop - at));
    if (stop == end)
        return end;
    if (*stop == '"')
        endArgument();
    else if (*stop == '\\')
        m_state = State::Escape;
    else
        endLine(false);
    return stop + 1;
}

MonitorParser::Cursor MonitorParser::readEscape(Cursor at)
{
    unsigned digit = 0;
    const bool isHex = m_state != State::Escape && std::from_chars(at, at + 1, digit, 16).ec == std::errc();
    if (*at == '\n' || (m_state != State::Escape && !isHex)) {
        m_state = State::Malformed;
        return at;
    }
    if (m_state == State::Escape && *at == 'x') {
        m_state = State::FirstHex;
    } else if (m_state == State::FirstHex) {
        m_hexValue = digit;
        m_state = State::SecondHex;
    } else {
        const char byte = isHex ? char(m_hexValue * 16 + digit) : monitorUnescaped(*at);
        append(&byte, 1);
        m_state = State::Argument;
    }
    return at + 1;
}

void MonitorParser::endArgument()
{
    const std::string_view argument(m_arena.data() + m_argumentBegin, m_arenaSize - m_argumentBegin);
    const bool isFull = m_arenaSize == m_arena.size() || m_arguments.size() == mostArguments;
    if (!std::exchange(m_hasVerb, true)) {
        m_line.verb = monitorVerbOf(argument);
        m_line.name = argument;
        m_mayAnnounce = argument == "PUBLISH"; // as Lockscope spells it
    } else if (!isFull) {
        m_mayAnnounce = m_mayAnnounce && m_arguments.empty() && argument == announcementChannel;
        m_arguments.push_back(argument);
        m_sizes.push_back(m_argumentSize);
    } else {
        m_line.isCut = true;
    }
    m_lastDiscarded = '"';
    const bool hasEnough = needsNoArguments(m_line.verb) || (needsOnlyKey(m_line.verb) && !m_arguments.empty());
    if (hasEnough && !m_mayAnnounce && !m_neededArguments)
        m_neededArguments = m_arguments.size();
    m_state = isFull || (m_neededArguments && !wantsMoreWords()) ? State::Discarding : State::Between;
}

bool MonitorParser::wantsMoreWords()
{
    if (!m_wordFilter || (needsNoArguments(m_line.verb) && m_line.verb != MonitorVerb::Other))
        return false;
    m_line.words = m_arguments;
    return m_arguments.size() != 1 || m_wordFilter(m_line);
}

MonitorParser::Cursor MonitorParser::readBetween(Cursor at)
{
    if (*at == '"')
        beginArgument();
    else if (*at == '\n')
        endLine(true);
    else if (*at != ' ' && *at != '\r')
        m_state = State::Malformed;
    return at + 1;
}

MonitorParser::Cursor MonitorParser::skipLine(Cursor at, Cursor end)
{
    const auto* lineEnd = static_cast<Cursor>(std::memchr(at, '\n', size_t(end - at)));
    Cursor visibleEnd = lineEnd ? lineEnd : end;
    while (visibleEnd != at && (visibleEnd[-1] == '\r' || visibleEnd[-1] == ' '))
        --visibleEnd;
    if (visibleEnd != at) {
        m_lastDiscarded = visibleEnd[-1];
        m_line.isCut = true;
    }
    if (!lineEnd)
        return end;
    endLine(m_state == State::Discarding && m_lastDiscarded == '"');
    return lineEnd + 1;
}

void MonitorParser::endLine(bool isValid)
{
    m_line.words = m_arguments;
    m_line.sizes = m_sizes;
    m_line.arguments = m_line.words.first(m_neededArguments.value_or(m_arguments.size()));
    if (isValid)
        m_onLine(m_line);
    else
        m_onMalformed(m_hasVerb ? &m_line : nullptr);
    m_state = State::Header;
    m_headerSize = 0;
    m_arenaSize = 0;
    m_arguments.clear();
    m_sizes.clear();
    m_neededArguments.reset();
    m_line.isCut = false;
    m_hasVerb = false;
}

} // namespace lockscope
