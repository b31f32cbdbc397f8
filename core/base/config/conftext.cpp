// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/config/conftext.h"

#include <QCoreApplication>
#include <QRegularExpression>

#include <algorithm>

namespace lockscope {

namespace {

bool isBlank(char c) { return c == ' ' || c == '\t'; }

/// Whether nothing of the value comes any more.
bool isCommentOnly(QByteArrayView rest)
{
    const QByteArrayView text = rest.trimmed();
    return text.isEmpty() || (isBlank(rest.front()) && (text.front() == '#' || text.front() == ';'));
}

/// The length of what stands in a pair of these signs, with them; 0 where there is no second one before the end or a
/// comment.
qsizetype enclosedSize(QByteArrayView value, char sign)
{
    for (qsizetype i = 1; i < value.size(); ++i) {
        if (value[i] == '\\')
            ++i;
        else if (value[i] == sign && isCommentOnly(value.sliced(i + 1)))
            return i + 1;
    }
    return 0;
}

} // namespace

QByteArrayView withoutComment(QByteArrayView written, bool isExpression)
{
    if (written.isEmpty())
        return written;
    const char first = written.front();
    if (const qsizetype size = first == '"' || first == '\'' || first == '/' ? enclosedSize(written, first) : 0;
        size > 0)
        return written.first(size);
    for (qsizetype i = 0; i < written.size(); ++i) {
        const QByteArrayView rest = written.sliced(i);
        const bool isApart = i > 0 ? isBlank(written[i - 1]) : rest.size() > 1 && isBlank(rest[1]);
        if ((rest.front() != '#' && rest.front() != ';') || !isApart)
            continue;
        if (!isExpression || std::ranges::none_of(rest, [](char c) { return QByteArrayView("\\()[]$").contains(c); }))
            return written.first(i).trimmed();
    }
    return written;
}

QByteArrayView withoutQuotes(QByteArrayView value)
{
    const bool isQuoted
        = value.size() >= 2 && value.front() == value.back() && (value.front() == '"' || value.front() == '\'');
    return isQuoted ? value.sliced(1, value.size() - 2) : value;
}

bool looksLikePatternList(QByteArrayView pattern)
{
    static const QRegularExpression alternatives(QStringLiteral(R"([{(][^{}(),|]++[,|][^{}()]++[})])"));
    static const QRegularExpression separator(QStringLiteral("(?<!\\\\)[\\s,;|\uFF0C\uFF1B\u3001]+"));
    const QString text = QString::fromUtf8(pattern);
    if (text.contains(alternatives))
        return true;

    // Some keys contain these separators, but then the parts do not each look like a key.
    const auto isLikeKey
        = [](const QString& part) { return part.size() > 1 && (part.contains(u':') || part.contains(u'*')); };
    return std::ranges::count_if(text.split(separator), isLikeKey) > 1;
}

QString foreignPatternDoubt(QByteArrayView pattern, bool hasPlaceholders)
{
    // A dot before a star is an ordinary separator in `lock.*`, and `{orders}` is a hash tag.
    static const QRegularExpression expression(QStringLiteral(R"(\A/?\^|\$/?\z|[:_/-]\.[*+]|\\[dw][*+]|\][+])"));
    static const QRegularExpression format(QStringLiteral(R"([$#]\{[^{}]*+\}|\{(?:0|id|\w+_id|\w+Id)?\}|%[sd](?!\w))"));
    static const QRegularExpression placeholder(QStringLiteral(R"(<\w++>)"));

    const QString text = QString::fromUtf8(pattern);
    if (text.contains(expression))
        return QCoreApplication::translate(
            "lockscope::ConfText", "a key pattern is not a regular expression; write * for any text");

    QRegularExpressionMatch variable = format.match(text);
    if (!variable.hasMatch() && !hasPlaceholders)
        variable = placeholder.match(text);
    if (!variable.hasMatch())
        return {};
    return QCoreApplication::translate("lockscope::ConfText", "%1 is treated as part of the name; write * for any text")
        .arg(variable.captured());
}

} // namespace lockscope
