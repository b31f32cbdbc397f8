// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/effects/commandtable.h"

#include <QByteArrayView>

#include <array>
#include <functional>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

namespace lockscope {

/// One command. The views are valid only during the handler call.
struct MonitorLine {
    qint64 timeUs = 0; ///< server clock, microseconds since the epoch
    qint32 database = 0;
    std::string_view client; ///< `IP:PORT` or `unix:PATH`; empty for a command that a script runs
    MonitorVerb verb = MonitorVerb::Other;
    std::span<const std::string_view> arguments; ///< without the command name; unescaped, and clipped to the limits
    std::string_view name {}; ///< of the command, as sent
    std::span<const std::string_view> words {}; ///< `arguments`, and those that the word filter has asked for
    std::span<const size_t> sizes {}; ///< of `words` before they were clipped, in bytes
    bool isCut = false; ///< the command has more arguments than `words`
};

/// Parses the MONITOR output of Redis and compatible servers, from a socket or as redis-cli prints it, in chunks of any
/// size. Memory use is constant whatever the line length. No I/O. Not thread-safe.
class MonitorParser {
public:
    /// A longer argument is clipped to one byte more than this, so that the handler can detect the clipping.
    /// Lockscope's own announcements have the limit Announcement::mostMessageBytes instead.
    static constexpr size_t longestArgument = 1024;
    static constexpr size_t mostArguments = 512;

    /// `onMalformed` is called for each line that is not MONITOR output. It receives the readable part of a damaged
    /// command, or null if not even the command's name is readable. Blank lines, `OK` and RESP lengths are ignored.
    MonitorParser(std::function<void(const MonitorLine&)> onLine, std::function<void(const MonitorLine*)> onMalformed);

    /// The parser skips the arguments that the analysis does not need. For a command that may have a key, `filter`
    /// receives the line with its first word, and returns whether MonitorLine::words should have the others too.
    void setWordFilter(std::function<bool(const MonitorLine&)> filter) { m_wordFilter = std::move(filter); }

    void feed(QByteArrayView bytes);
    /// Ends the input. Returns false if the input stops inside a line, which is then discarded.
    [[nodiscard]] bool finish();

private:
    enum class State : quint8 { Header, Argument, Escape, FirstHex, SecondHex, Between, Discarding, Malformed };
    using Cursor = const char*;

    [[nodiscard]] Cursor readHeader(Cursor at, Cursor end);
    [[nodiscard]] Cursor readArgument(Cursor at, Cursor end);
    [[nodiscard]] Cursor readEscape(Cursor at);
    [[nodiscard]] Cursor readBetween(Cursor at);
    [[nodiscard]] Cursor skipLine(Cursor at, Cursor end);
    [[nodiscard]] bool parseHeader();
    [[nodiscard]] bool isHeaderBlank() const;
    void beginArgument();
    void append(const char* bytes, size_t size);
    void endArgument();
    [[nodiscard]] bool wantsMoreWords();
    void endLine(bool isValid);

    std::function<void(const MonitorLine&)> m_onLine;
    std::function<void(const MonitorLine*)> m_onMalformed;
    std::function<bool(const MonitorLine&)> m_wordFilter;
    State m_state = State::Header;
    MonitorLine m_line;
    std::array<char, 256> m_header {};
    size_t m_headerSize = 0;
    std::vector<char> m_arena;
    size_t m_arenaSize = 0;
    size_t m_argumentBegin = 0;
    std::vector<std::string_view> m_arguments;
    std::vector<size_t> m_sizes;
    size_t m_argumentSize = 0; // before clipping
    std::optional<size_t> m_neededArguments; // set once the analysis has all that it needs
    bool m_hasVerb = false;
    bool m_mayAnnounce = false; // the line may be one of Lockscope's announcements, whose arguments are needed
    bool m_hasTimeSuffix = false; // the server appends a digit to its timestamps
    char m_lastDiscarded = 0; // the last visible byte of a line whose arguments are discarded
    unsigned m_hexValue = 0;
};

} // namespace lockscope
