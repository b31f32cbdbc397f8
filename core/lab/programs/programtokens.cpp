// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/programtokens.h"

#include <QRegularExpression>

#include <algorithm>
#include <functional>

namespace lockscope {

namespace {

constexpr qsizetype shortestProgramToken = 4;
constexpr qsizetype mostLearnedTokens = 1000;
constexpr qsizetype mostHiddenTokens = 64;

} // namespace

void ProgramTokens::learn(const ProgramStep& step)
{
    // A program may print only the random part of a value such as `host:token`, or of JSON.
    static const QRegularExpression part(QStringLiteral(R"([\w-]+)"));
    if ((!step.isConditional && !step.followsRead) || m_words.size() >= mostLearnedTokens)
        return;

    QByteArrayList values = step.words();
    for (const SnapshotKey& state : step.after.keys) {
        if (state.type == "string")
            values += state.parts;
    }

    for (const QByteArray& value : std::as_const(values)) {
        if (step.isKey(value))
            continue;
        const QString text = QString::fromUtf8(value);
        add(text);
        for (auto found = part.globalMatch(text); found.hasNext();)
            add(found.next().captured());
    }
}

// Lines are compared without their numbers anyway.
void ProgramTokens::add(const QString& word)
{
    const bool hasLetter = std::ranges::any_of(word, [](QChar c) { return c.isLetter(); });
    if (hasLetter && word.size() >= shortestProgramToken && m_words.size() < mostLearnedTokens
        && !m_words.contains(word))
        m_words.append(word);
}

void ProgramTokens::hideIn(ProgramLines& lines, const ProgramTokens& first, const ProgramTokens& second) const
{
    QStringList tokens = m_words;
    tokens.removeIf([&](const QString& word) { return first.m_words.contains(word) && second.m_words.contains(word); });
    tokens = tokens.mid(0, mostHiddenTokens);
    std::ranges::stable_sort(tokens, std::greater(), [](const QString& token) { return token.size(); });

    for (ProgramLine& line : lines) {
        line.tokenless = line.text;
        for (const QString& token : std::as_const(tokens))
            line.tokenless.replace(token, QStringLiteral("***"));
    }
}

} // namespace lockscope
