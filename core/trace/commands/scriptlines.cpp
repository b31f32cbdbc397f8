// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/commands/scriptlines.h"

namespace lockscope {

namespace {

constexpr size_t mostScriptLines = 256;
constexpr size_t mostCopiedStepWords = 12;
constexpr size_t mostCopiedScriptWords = MonitorParser::mostArguments + mostScriptLines * mostCopiedStepWords;
constexpr size_t mostCopiedScriptBytes = size_t(256) * 1024;

} // namespace

ScriptLines::ScriptLines()
{
    m_bytes.reserve(mostCopiedScriptBytes);
    m_words.reserve(mostCopiedScriptWords);
    m_sizes.reserve(mostCopiedScriptWords);
    m_lines.reserve(mostScriptLines);
}

void ScriptLines::clear()
{
    m_bytes.clear();
    m_words.clear();
    m_sizes.clear();
    m_lines.clear();
}

std::string_view ScriptLines::copy(std::string_view word)
{
    m_bytes += word;
    return std::string_view(m_bytes).substr(m_bytes.size() - word.size());
}

void ScriptLines::add(const MonitorLine& line)
{
    const auto fits = [this](std::string_view word) { return m_bytes.size() + word.size() <= mostCopiedScriptBytes; };
    if (m_lines.size() == mostScriptLines || !fits(line.name))
        return;

    const size_t mostWords = m_lines.empty() ? MonitorParser::mostArguments : mostCopiedStepWords;
    MonitorLine& added = m_lines.emplace_back();
    added.timeUs = line.timeUs;
    added.database = line.database;
    added.verb = line.verb;
    added.name = copy(line.name);

    const size_t first = m_words.size();
    for (size_t i = 0; i < line.words.size() && i < mostWords && fits(line.words[i]); ++i) {
        m_words.push_back(copy(line.words[i]));
        m_sizes.push_back(line.sizes[i]);
    }
    added.words = std::span(m_words).subspan(first);
    added.sizes = std::span(m_sizes).subspan(first);
    added.isCut = line.isCut || added.words.size() < line.words.size();
}

} // namespace lockscope
