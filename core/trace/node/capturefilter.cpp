// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/node/capturefilter.h"

#include "base/text/letters.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

namespace lockscope {

namespace {

struct CaptureText {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Trace)
};

/// A line is classified by this many bytes, and the rest is streamed.
constexpr size_t capturePieceBytes = 4096;
constexpr size_t longestCaptureCarry = 512;
constexpr size_t noPosition = std::string_view::npos;

struct CaptureHeader {
    size_t begin = 0; ///< of the timestamp
    size_t end = 0; ///< of the command name's quotation mark, or the backslash before it
};

/// Finds `1700000000.123456 [0 10.0.3.7:51234] "S`. A value cannot contain this, because its quotes are escaped.
std::optional<CaptureHeader> findCaptureHeader(std::string_view line)
{
    const auto digitsBefore = [line](size_t at) {
        while (at > 0 && isDigit(line[at - 1]))
            --at;
        return at;
    };
    for (size_t bracket = line.find(" ["); bracket != noPosition; bracket = line.find(" [", bracket + 1)) {
        const size_t fraction = digitsBefore(bracket);
        if (fraction == bracket || fraction < 2 || line[fraction - 1] != '.' || !isDigit(line[fraction - 2]))
            continue;
        const size_t quote = line.find('"', bracket);
        if (quote == noPosition || quote + 1 == line.size() || !isLetter(line[quote + 1]))
            continue;
        const size_t end = line[quote - 1] == '\\' ? quote - 1 : quote;
        const std::string_view origin = line.substr(bracket + 2, end - std::min(end, bracket + 2));
        // The time of day is not enough to order commands or to model TTLs.
        const size_t begin = digitsBefore(fraction - 1);
        const bool isTimeOfDay = fraction - 1 - begin == 2 && begin > 0 && line[begin - 1] == ':';
        if (origin.ends_with("] ") && origin.find(' ') + 1 < origin.size() && !isTimeOfDay)
            return CaptureHeader { begin, end };
    }
    return {};
}

std::string_view trimmedCaptureText(std::string_view text) { return traceView(traceBytes(text).trimmed()); }

bool containsCaptureWord(std::string_view text, std::initializer_list<std::string_view> words)
{
    return std::ranges::any_of(words, [text](std::string_view word) { return text.find(word) != noPosition; });
}

/// A log tool may have added a prefix. A line with a quotation mark can be part of a command.
bool isCaptureError(std::string_view text)
{
    return containsCaptureWord(text, { "Error: " }) && text.find('"') == noPosition;
}

/// Whether the text is the beginning of a header.
bool isCutCaptureHeader(std::string_view text)
{
    const size_t dot = text.find_first_not_of("0123456789");
    return text.size() >= 4 && (dot == noPosition || (dot >= 9 && text[dot] == '.'));
}

} // namespace

CaptureFilter::CaptureFilter(NodeTrace& node)
    : m_node(node)
{
}

void CaptureFilter::feed(QByteArrayView bytes)
{
    const char* const end = bytes.data() + bytes.size();
    for (const char* at = bytes.data(); at != end;) {
        if (m_control != Control::None && *at != '\n') {
            skipControl(*at++);
            continue;
        }
        // MONITOR escapes all control characters, so these come from a terminal.
        const char* const limit = at + std::min(size_t(end - at), capturePieceBytes - m_piece.size());
        const char* const stop = std::find_if(at, limit, [](char c) { return uchar(c) < ' ' && c != '\t'; });
        m_piece.append(at, stop);
        at = stop;
        if (m_piece.size() == capturePieceBytes) {
            takePiece(false);
        } else if (at != end) {
            m_control = *at == '\x1b' ? Control::Escape : Control::None;
            if (*at++ == '\n')
                takePiece(true);
        }
    }
}

// ESC [ parameters letter, ESC ] text BEL, ESC ( B and the like.
void CaptureFilter::skipControl(char byte)
{
    if (m_control == Control::String)
        m_control = byte == '\a' ? Control::None : (byte == '\x1b' ? Control::Escape : Control::String);
    else if (m_control == Control::Escape && (byte == '[' || byte == ']'))
        m_control = byte == '[' ? Control::Sequence : Control::String;
    else if (uchar(byte) >= (m_control == Control::Sequence ? '@' : '0'))
        m_control = Control::None;
}

void CaptureFilter::takePiece(bool endsLine)
{
    if (!m_isInLine)
        beginLine(m_piece);
    else if (m_isLineUsed)
        passOn(m_piece);
    m_isInLine = !endsLine;
    m_piece.clear();
}

/// The prefix of a log tool keeps its form, but the digits of its timestamp change.
std::string_view CaptureFilter::withoutPrefix(std::string_view line) const
{
    const auto [inPrefix, inLine] = std::mismatch(m_prefix.begin(), m_prefix.end(), line.begin(), line.end(),
        [](char a, char b) { return a == b || (isDigit(a) && isDigit(b)); });
    const bool isPrefixed = std::all_of(inPrefix, m_prefix.end(), [](char c) { return c == ' '; })
        && (inPrefix == m_prefix.end() || inLine == line.end());
    const auto matched = size_t(inLine - line.begin());
    // Text that was quoted or indented after it was wrapped has that part of the prefix on every line.
    const size_t indent = std::min(m_prefix.find_first_not_of("> \t"), m_prefix.size());
    return line.substr(isPrefixed ? matched : (matched >= indent ? indent : 0));
}

void CaptureFilter::beginLine(std::string_view line)
{
    std::string_view text = withoutPrefix(line);
    // The prefix is not known before the first command, whose header may be wrapped.
    if (const std::string indent = m_carry.substr(0, m_carry.find_first_not_of("> \t"));
        m_position == Position::NoCommand && text.starts_with(indent))
        text.remove_prefix(indent.size());
    m_isLineUsed = true;
    // A line break inside the timestamp leaves a header that looks valid.
    const size_t digits = text.find_first_not_of("0123456789");
    const bool mayCutTime = !m_carry.empty() && isDigit(m_carry.back()) && digits < 10 && text[digits] == '.';
    if (!mayCutTime && beginCommand(line))
        return;
    if (continuesCommand(text))
        return passOn(text);
    for (const char* separator : { "", " " }) {
        if (m_carry.empty() || !findCaptureHeader(m_carry + separator + std::string(text)))
            continue;
        const std::string joined = std::exchange(m_carry, {}) + separator + std::string(text);
        m_isLineUsed = beginCommand(joined);
        return;
    }
    m_isLineUsed = mayCutTime && beginCommand(line);
    if (m_isLineUsed || trimmedCaptureText(text).empty())
        return;
    addOtherLine(withoutPrefix(m_carry));
    m_carry.assign(line.substr(0, longestCaptureCarry));
}

bool CaptureFilter::continuesCommand(std::string_view text) const
{
    if (!m_carry.empty() || m_position == Position::NoCommand || m_position >= Position::Ended)
        return false;
    const std::string_view start = trimmedCaptureText(text);
    return m_position != Position::Between || m_isQuoted || (start.starts_with('"') && start != "\"OK\"");
}

bool CaptureFilter::beginCommand(std::string_view line)
{
    const std::optional<CaptureHeader> header = findCaptureHeader(line);
    if (!header)
        return false;
    const bool isQuoted = line[header->end] == '\\';
    const std::string_view prefix = line.substr(0, header->begin);
    if (isQuoted && !m_isQuoted) {
        const std::string_view before = trimmedCaptureText(withoutPrefix(prefix));
        const bool followsArguments = before.size() > 1 && continuesCommand(before);
        if (!prefix.ends_with('"') || m_position == Position::Argument || followsArguments)
            return false; // a value that contains MONITOR output
    }

    const bool isFirst = m_position == Position::NoCommand;
    endCommand();
    addOtherLine(withoutPrefix(std::exchange(m_carry, {})));
    if (!isFirst && (m_hasGap || m_hasFragment))
        m_node.noteGap();
    m_node.noteSkippedLines(!isFirst ? m_otherLines : (m_hasFragment ? 1 : 0));
    m_otherLines = 0;
    m_hasGap = m_hasError = m_hasFragment = m_isInOuterEscape = false;
    m_prefix.assign(prefix.substr(0, prefix.size() - (isQuoted && prefix.ends_with('"') ? 1 : 0)));
    m_isQuoted = isQuoted;
    m_position = Position::Between;
    m_node.feed(traceBytes(line.substr(header->begin, header->end - header->begin)));
    passOn(line.substr(header->end));
    return true;
}

/// Removes the outer quoting, if there is any. The text inside it is printable ASCII.
void CaptureFilter::passOn(std::string_view text)
{
    if (!m_isQuoted)
        return passOnPlain(text);
    m_unquoted.clear();
    bool isClosed = false;
    for (size_t i = 0; i < text.size() && !isClosed; ++i) {
        const char c = text[i];
        const bool isEscaped = std::exchange(m_isInOuterEscape, false);
        if (!isEscaped && (c == '\\' || c == '"')) {
            m_isInOuterEscape = c == '\\';
            isClosed = c == '"';
        } else if (!isEscaped || (c != 'n' && c != 'r')) {
            m_unquoted += c;
        }
    }
    passOnPlain(m_unquoted);
    if (isClosed && m_position < Position::Ended)
        m_position = m_position == Position::Between ? Position::Ended : Position::Damaged;
}

void CaptureFilter::passOnPlain(std::string_view text)
{
    size_t size = 0;
    for (; size < text.size() && m_position < Position::Ended; ++size) {
        const char c = text[size];
        if (m_position == Position::Argument) {
            m_position = c == '"' ? Position::Between : (c == '\\' ? Position::Escape : Position::Argument);
        } else if (m_position == Position::Escape || c == '"') {
            m_position = Position::Argument;
        } else if (c != ' ') {
            // ^C, markup or a comment may follow a command. Anything else, such as an ellipsis, replaces arguments.
            m_position = std::string_view("^`|#</\t").find(c) != noPosition ? Position::Ended : Position::Damaged;
            break;
        }
    }
    m_node.feed(traceBytes(text.substr(0, size)));
}

void CaptureFilter::endCommand()
{
    // The parser rejects a line that does not end with a quotation mark.
    if (m_position != Position::NoCommand)
        m_node.feed(m_position == Position::Between || m_position == Position::Ended ? "\n" : "?\n");
    m_position = Position::NoCommand;
}

void CaptureFilter::addOtherLine(std::string_view text)
{
    text = trimmedCaptureText(text);
    const bool isLength = text.starts_with('$') && text.size() > 1 && isDigit(text[1]);
    if (text.empty() || isLength || text.starts_with("```") || text.starts_with("~~~"))
        return;
    // OK is the reply to MONITOR, so another capture begins here.
    if (text == "OK" || text == "+OK" || (text.ends_with("\"OK\"") && text.find('"') + 4 == text.size())) {
        m_hasGap = true;
        return;
    }
    ++m_otherLines;
    m_hasError = m_hasError || isCaptureError(text);
    m_hasFragment = m_hasFragment || containsCaptureWord(text, { "\" \"", "] \"" }) || isCutCaptureHeader(text);
    m_hasGap = m_hasGap || text == "--" || text.ends_with('"')
        || containsCaptureWord(text, { "...", "\xe2\x80\xa6", "snip", "truncated", "omitted", "Error: ", "^C" });
}

bool CaptureFilter::finish()
{
    if (!m_piece.empty() || m_isInLine)
        takePiece(true);
    const std::string_view last = withoutPrefix(m_carry);
    m_hasError = m_hasError || isCaptureError(last);
    const bool isCut = m_position == Position::Argument || m_position == Position::Escape;
    if (!isCut)
        endCommand();
    m_node.noteSkippedLines(m_hasFragment ? 1 : 0);
    return m_node.finish() && !isCutCaptureHeader(last);
}

QString foreignCaptureText(const QByteArray& head, bool isCutShort)
{
    struct Signature {
        QByteArrayView start;
        const char* name;
    };
    static constexpr Signature archives[]
        = { { "\x1f\x8b", "gzip" }, { "\x28\xb5\x2f\xfd", "zstd" }, { "PK\x03", "zip" }, { "\xfd\x37zXZ", "xz" },
              { "BZh", "bzip2" }, { "\x04\x22\x4d\x18", "LZ4" }, { "7z\xbc", "7z" } };
    static constexpr Signature others[] = { { "REDIS0", "RDB" }, { "VALKEY0", "RDB" }, { "*2\r\n$6\r\nSELECT", "AOF" },
        { "\xd4\xc3\xb2\xa1", "pcap" }, { "\n\r\r\n", "pcapng" }, { "\x89PNG", "PNG" }, { "%PDF", "PDF" },
        { "{\\rtf", "RTF" }, { "<!DOCTYPE", "HTML" }, { "{\"", "JSON" } };
    static const QRegularExpression timeOfDay(QStringLiteral(R"(\d:\d\d:\d\d(\.\d+)? ?\[\d+ )"));
    const auto matches = [&head](const Signature& signature) { return head.startsWith(signature.start); };
    const QByteArray text = head.trimmed();
    if (text.isEmpty() || text == "OK" || text == "+OK" || text == "\"OK\"")
        return CaptureText::tr("the capture contains no commands");
    if (const auto* archive = std::ranges::find_if(archives, matches); archive != std::end(archives)) {
        return CaptureText::tr(
            "the file is compressed with %1; decompress it, or pipe the decompressed text to '--in -'")
            .arg(QLatin1StringView(archive->name));
    }
    if (const auto* other = std::ranges::find_if(others, matches); other != std::end(others)) {
        return CaptureText::tr("the file is %1, not MONITOR output; create a capture with: redis-cli MONITOR > FILE")
            .arg(QLatin1StringView(other->name));
    }
    if (head.startsWith("\xff\xfe") || head.startsWith("\xfe\xff"))
        return CaptureText::tr("the file is UTF-16; convert it with: iconv -f UTF-16 -t UTF-8");
    for (const char* error : { "NOPERM", "NOAUTH", "ERR", "(error)" }) {
        if (text.startsWith(error))
            return CaptureText::tr("the file contains a Redis error, which indicates that the server refused MONITOR");
    }
    if (text.contains("] &quot;") || text.contains("] \xe2\x80\x9c"))
        return CaptureText::tr("the quotation marks in the capture were converted to HTML entities or curly quotes; "
                               "use the original text");
    if (timeOfDay.match(QString::fromLatin1(text)).hasMatch())
        return CaptureText::tr("the capture uses times of day (as shown by profilers) instead of Unix timestamps; "
                               "create a capture with: redis-cli MONITOR > FILE");
    if (isCutShort && text.contains(" [") && text.contains("] \""))
        return CaptureText::tr("the capture ends in the middle of its first command");
    return CaptureText::tr("the file is not MONITOR output; create a capture with: redis-cli MONITOR > FILE");
}

} // namespace lockscope
