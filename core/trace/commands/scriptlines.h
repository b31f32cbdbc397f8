// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "trace/effects/monitorparser.h"

#include <string>

namespace lockscope {

/// A copy of a script call and its steps, which must outlive the parser's buffer because a call ends only when the next
/// command arrives. Memory use is constant: what does not fit is left out. No I/O. Not thread-safe.
class ScriptLines {
public:
    ScriptLines();
    ~ScriptLines() = default;
    Q_DISABLE_COPY_MOVE(ScriptLines)

    void clear();
    /// The call first, and then each step. MonitorLine::client and `arguments` are not kept.
    void add(const MonitorLine& line);
    /// Valid until clear().
    [[nodiscard]] std::span<const MonitorLine> lines() const { return m_lines; }

private:
    [[nodiscard]] std::string_view copy(std::string_view word);

    // None of these grows beyond its initial capacity, so views into them stay valid.
    std::string m_bytes;
    std::vector<std::string_view> m_words;
    std::vector<size_t> m_sizes;
    std::vector<MonitorLine> m_lines;
};

} // namespace lockscope
