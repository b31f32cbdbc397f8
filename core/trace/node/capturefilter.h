// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/node/nodetrace.h"

#include <string>

namespace lockscope {

/// Recovers MONITOR output from a capture as people save it: with prompts, `^C`, code fences, indentation, quoting,
/// wrapped lines, color codes or log prefixes, or from `redis-cli --csv` or `--json`. Text before the first command
/// and after the last one is ignored. Memory use is constant. No I/O. Not thread-safe.
class CaptureFilter {
public:
    /// `node` receives the clean lines, and outlives the filter.
    explicit CaptureFilter(NodeTrace& node);

    /// Accepts chunks of any size.
    void feed(QByteArrayView bytes);
    /// Ends the input of the filter and of the node. Returns false if it stops inside a command.
    bool finish();
    /// After finish(): whether an error message of redis-cli, such as for a closed connection, follows the last
    /// command.
    [[nodiscard]] bool endsWithError() const { return m_hasError; }

private:
    enum class Control : quint8 { None, Escape, Sequence, String };
    /// Where the current command stands after the text that has been passed on.
    enum class Position : quint8 { NoCommand, Between, Argument, Escape, Ended, Damaged };

    void skipControl(char byte);
    void takePiece(bool endsLine);
    void beginLine(std::string_view line);
    [[nodiscard]] bool beginCommand(std::string_view line);
    [[nodiscard]] bool continuesCommand(std::string_view text) const;
    [[nodiscard]] std::string_view withoutPrefix(std::string_view line) const;
    void passOn(std::string_view text);
    void passOnPlain(std::string_view text);
    void endCommand();
    void addOtherLine(std::string_view text);

    NodeTrace& m_node;
    Control m_control = Control::None;
    std::string m_piece; // of the current line, without control sequences
    bool m_isInLine = false; // an earlier piece of the current line has been taken
    bool m_isLineUsed = false; // the current line belongs to a command
    std::string m_prefix; // what preceded the latest command on its line
    Position m_position = Position::NoCommand;
    bool m_isQuoted = false; // the whole command is a quoted string, as in CSV or JSON
    bool m_isInOuterEscape = false;
    std::string m_unquoted;
    // The lines since the latest command that do not belong to it.
    std::string m_carry; // the last of them, which may be the start of a wrapped header
    qint64 m_otherLines = 0;
    bool m_hasFragment = false; // one of them is part of a command
    bool m_hasGap = false; // one of them indicates that commands are missing
    bool m_hasError = false; // one of them is an error message
};

/// Why input in which no command was found cannot be read, from its first bytes. Translated. Never quotes the input,
/// which may be application data.
[[nodiscard]] QString foreignCaptureText(const QByteArray& head, bool isCutShort);

} // namespace lockscope
