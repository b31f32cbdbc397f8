// SPDX-License-Identifier: GPL-3.0-or-later
#include "lab/programs/programline.h"

#include <QRegularExpression>

#include <algorithm>
#include <utility>

namespace lockscope {

namespace {

constexpr qsizetype longestProgramLine = qsizetype(32) * 1024;

/// Random text switches between capitals, small letters and digits far more often than a name does.
bool looksLikeRandomId(QStringView word)
{
    qsizetype switches = 0;
    for (qsizetype i = 1; i < word.size(); ++i)
        switches += word[i].category() != word[i - 1].category() ? 1 : 0;
    return 5 * switches >= 2 * word.size() && std::ranges::any_of(word, [](QChar c) { return c.isUpper(); })
        && std::ranges::any_of(word, [](QChar c) { return c.isLower(); });
}

/// Replaces UUIDs, Base64 and other random IDs, dates, times and durations with line feeds.
QString withoutTimesAndIds(QString text)
{
    static const QRegularExpression known(QStringLiteral(
        R"([[:xdigit:]]{8}(?:-[[:xdigit:]]{4}){3}-[[:xdigit:]]{12}|(?<![\w+/])[A-Za-z\d+/]{20,}+==?(?![\w"']\w))"
        R"(|\d{4}[-/]\d\d[-/]\d\d|(?<!\d)\d\d?:\d\d(?::\d\d)?(?:[.,:]\d+)?(?!\d))"
        R"(|\b\d[\d.]*+ ?(?:(?:[nmu\x{b5}\x{3bc}]?s|secs?|seconds?)\b)"
        R"(|\x{6beb}?[\x{5e74}\x{6708}\x{65e5}\x{65f6}\x{5206}\x{79d2}]))"));
    static const QRegularExpression longWord(QStringLiteral(R"([\w-]{16,})"));

    const QString rest = text.replace(known, QStringLiteral("\n"));
    for (auto found = longWord.globalMatch(rest); found.hasNext();) {
        if (const QString word = found.next().captured(); looksLikeRandomId(word))
            text.replace(word, QStringLiteral("\n"));
    }
    return text;
}

/// Replaces words that contain a digit, and hexadecimal words, with line feeds.
QString withoutNumberedWords(QString text)
{
    static const QRegularExpression numbered(
        QStringLiteral(R"((?<![A-Za-z\d])(?:[A-Za-z]*+\d[A-Za-z\d]*|[a-f]{6,}\b))"));
    return text.replace(numbered, QStringLiteral("\n"));
}

} // namespace

QString ProgramLine::wording() const { return ProgramLineForm::of(comparable()).wording; }

ProgramLines ProgramLineReader::read(const QByteArray& bytes, SteadyTime now)
{
    ProgramLines lines;
    for (const char byte : bytes) {
        if (byte == '\n' || byte == '\r') {
            lines += finish();
        } else if (m_line.size() < longestProgramLine) {
            m_line += byte;
            m_printedAt = now;
        }
    }
    return lines;
}

ProgramLines ProgramLineReader::finish()
{
    static const QRegularExpression escape(
        QStringLiteral(R"(\x1b(?:\[[0-?]*[ -/]*[@-~]|\][^\a\x1b]*(?:\a|\x1b\\)|\(B))"));
    QString text = QString::fromUtf8(std::exchange(m_line, {}));
    if (text.contains(u'\x1b'))
        text.remove(escape);

    text = text.trimmed();
    return text.isEmpty() ? ProgramLines() : ProgramLines { { text, m_printedAt } };
}

ProgramLineForm ProgramLineForm::of(QString text)
{
    static const QRegularExpression number(QStringLiteral(R"((?<![\w.-])-?\d{1,9}+(?:\.\d++)?+(?!\w|\.\d))"));
    static const QRegularExpression filler(QStringLiteral(R"([\s.*-]+)"));
    text = withoutTimesAndIds(text);

    ProgramLineForm form { withoutNumberedWords(text).remove(filler) };
    for (auto found = number.globalMatch(text); found.hasNext();)
        form.numbers += found.next().captured().toDouble();
    return form;
}

bool mayShowWork(const QString& line)
{
    constexpr qsizetype examinedCharacters = 1000;
    static const QRegularExpression request(
        QStringLiteral(R"(\b(?:GET|POST|PUT|PATCH|DELETE)\W{1,12}(?:/|http)|(?i:method)\W{1,4}(?:GET|POST|PUT)\b)"
                       R"(|\bHTTP/\d)"));
    static const QRegularExpression failure(
        QStringLiteral(R"(\b(?:success|ok)\W{1,4}false\b)"
                       R"(|(?<!\d )\b(?:error|exception|traceback|failed)\b(?!\W{1,4}(?:null|none|false|0)\b|":""))"),
        QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression structure(
        QStringLiteral(R"(^(?:\W|\d|\b(?:array|object|stdClass|null|nil|none|undefined|bool|int|true|false)\b)*+$)"),
        QRegularExpression::CaseInsensitiveOption | QRegularExpression::UseUnicodePropertiesOption);

    const QString text = line.left(examinedCharacters);
    return !text.contains(request) && !text.contains(failure) && !text.contains(structure);
}

bool mentionsLock(const QString& phrase)
{
    static const QRegularExpression word(QStringLiteral(R"(Lock|(?i)\b(?:un)?lock|acquir|releas|\x{9501})"));
    return phrase.contains(word);
}

bool onlyReportsLocking(const QString& phrase)
{
    static const QRegularExpression report(
        QStringLiteral(R"(acquir|obtain|releas|unlock|\b(?:got|took|taken|held|hold\w*|have|has|own\w*)\b.*lock)"
                       R"(|lock.*\b(?:got|taken|held|granted|ok|success\w*)\b|^locked$|\x{9501})"),
        QRegularExpression::CaseInsensitiveOption);
    return phrase.contains(report) && mentionsLock(phrase);
}

bool mentionsUnlocking(const QString& phrase)
{
    static const QRegularExpression words(QStringLiteral(
        R"((?i)unlock|releas.*lock|lock.*releas|\x{91ca}\x{653e}.*\x{9501}|\x{9501}.*\x{91ca}\x{653e}|\x{89e3}\x{9501})"));
    return phrase.contains(words);
}

QString workPatternOf(const QString& shownLine)
{
    // A logger's prefix is the same for all of its messages.
    static const QRegularExpression prefix(QStringLiteral(R"(^(?:.*\]\s)?(?:.*?\s[:-]\s)?(?=.*\p{L}{2}))"),
        QRegularExpression::DotMatchesEverythingOption);
    static const QRegularExpression phrase(QStringLiteral(R"((?<!\\)\p{L}(?:[\p{L}_:=,"]| (?! ))*\p{L})"));
    const QString message = withoutNumberedWords(withoutTimesAndIds(shownLine)).remove(prefix);

    QString longest;
    for (auto found = phrase.globalMatch(message); found.hasNext();) {
        if (const QString words = found.next().captured(); words.size() > longest.size())
            longest = words;
    }
    return longest;
}

} // namespace lockscope
