// SPDX-License-Identifier: GPL-3.0-or-later
#include "base/text/shellword.h"

#include "base/text/bytetext.h"
#include "base/text/letters.h"

#include <algorithm>

namespace lockscope {

namespace {

QString singleQuotedShellWord(const QString& text)
{
    QString word(u'\'');
    for (qsizetype i = 0; i < text.size(); ++i) {
        // Unlike POSIX shells, fish reads \\ and \' as escapes inside single quotes.
        const bool isFishEscape
            = text[i] == u'\\' && (i + 1 == text.size() || text[i + 1] == u'\\' || text[i + 1] == u'\'');
        if (text[i] == u'\'' || isFishEscape)
            word += QStringLiteral("'\\") + text[i] + u'\'';
        else
            word += text[i];
    }
    return word + u'\'';
}

} // namespace

QString shellWord(const QByteArray& bytes)
{
    const auto isPlain = [](char c) { return isLetter(c) || isDigit(c) || QByteArrayView("-_.,:/@%+=").contains(c); };
    // zsh expands =NAME to a path, and fish expands %self to a process id.
    if (!bytes.isEmpty() && std::ranges::all_of(bytes, isPlain) && bytes.front() != '=' && bytes.front() != '%')
        return QString::fromLatin1(bytes);
    if (const QString text = unmaskedText(bytes); text.toUtf8() == bytes)
        return singleQuotedShellWord(text);
    QString word = QStringLiteral("$'");
    for (const char c : bytes) {
        if (c >= ' ' && c <= '~' && c != '\'' && c != '\\')
            word += QLatin1Char(c);
        else
            word += QStringLiteral("\\x%1").arg(uint(uchar(c)), 2, 16, QLatin1Char('0'));
    }
    return word + QLatin1Char('\'');
}

QString multilineShellWord(const QByteArray& bytes)
{
    const QByteArray oneLine = QByteArray(bytes).replace('\n', ' ');
    const bool keepsLines = oneLine != bytes && unmaskedText(oneLine).toUtf8() == oneLine;
    return keepsLines ? singleQuotedShellWord(QString::fromUtf8(bytes)) : shellWord(bytes);
}

} // namespace lockscope
