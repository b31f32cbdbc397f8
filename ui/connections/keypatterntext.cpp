// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/keypatterntext.h"

#include "base/typedbytes.h"

#include <QRegularExpression>

namespace lockscope {

QString matchesText(const QByteArrayList& matches)
{
    QStringList texts;
    for (const QByteArray& match : matches)
        texts += typedPattern(match);
    return texts.join(QLatin1Char(' '));
}

QByteArrayList matchesOf(const QString& text)
{
    static const QRegularExpression words(QStringLiteral("\"(?:\\\\.|[^\"\\\\])*\"(?=\\s|$)|\\S+"));
    QByteArrayList matches;
    for (auto found = words.globalMatch(text); found.hasNext();)
        matches += patternOfTyped(found.next().captured().toUtf8());
    return matches;
}

} // namespace lockscope
