// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/commands/commandverdict.h"
#include "trace/commands/wordroles.h"

#include <string>

namespace lockscope {

/// Hashes by which repetitions of a command are recognized.
struct CommandSignature {
    quint32 shape = 0; ///< the commands, their options and the script
    quint32 durations = 0;
    quint32 tokens = 0;
    quint32 whole = 0; ///< everything that the text shows
};

/// Writes a command without its values. An argument is shown only if its role allows that; all others become their
/// size. Reused for all commands of a server. No I/O. Not thread-safe.
class CommandText {
public:
    /// `lines` is one command, or a script call and its steps. They and `key` are needed until the next call.
    void read(std::string_view key, std::span<const MonitorLine> lines, const CommandVerdict& verdict);

    [[nodiscard]] const CommandSignature& signature() const { return m_signature; }
    /// For shownCommandText(). Computes the fingerprints, so call it only for a command that is no repetition.
    [[nodiscard]] QByteArray text();
    /// The name and the options of the last line that has a duration, in upper case.
    [[nodiscard]] const std::string& leaseCommand() const { return m_leaseCommand; }

private:
    struct Fingerprint {
        quint64 tokenId = 0;
        std::array<char, 8> digits {};
    };

    void findTokensAndDurations();
    void addLine(const MonitorLine& line, size_t mostWords);
    void addWord(const MonitorLine& line, size_t index);
    void addValue(const MonitorLine& line, size_t index);
    void addName(std::string_view name);
    void noteLeaseCommand(const MonitorLine& line);
    [[nodiscard]] bool isToken(std::string_view word) const;
    [[nodiscard]] bool isScriptDuration(std::string_view word) const;
    [[nodiscard]] bool isValueAmongKeys(std::string_view word) const;
    [[nodiscard]] std::string_view fingerprintOf(std::string_view token);

    std::string_view m_key;
    std::span<const MonitorLine> m_lines;
    CommandVerdict m_verdict;
    std::vector<WordRole> m_roles; // of the current line
    std::vector<std::string_view> m_tokens; // the distinct ones
    std::vector<std::string_view> m_stepDurations;
    std::vector<std::string_view> m_stepKeys;
    std::vector<std::string_view> m_markedTokens; // one for each mark in the text
    std::string m_text;
    std::string m_leaseCommand;
    CommandSignature m_signature;
    std::array<Fingerprint, 256> m_fingerprints {}; // a cache: a release repeats the token of its acquisition
};

/// CommandText::text() for display. To save memory, that text has only a mark in place of `key`.
[[nodiscard]] QString shownCommandText(const QByteArray& text, const QByteArray& key);
/// Appends a command's name in upper case, safe to display.
void appendCommandName(std::string& text, std::string_view name);

} // namespace lockscope
