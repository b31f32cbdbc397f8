// SPDX-License-Identifier: GPL-3.0-or-later
#include "connections/keypatterntext.h"

#include "base/config/typedbytes.h"
#include "base/files/textfile.h"
#include "base/text/bytetext.h"

#include <QCoreApplication>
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

QString matchesNote(const QString& text)
{
    QStringList notes;
    for (const QByteArray& match : matchesOf(text)) {
        if (const QString doubt = typedDoubt(match); !doubt.isEmpty() && isUtf8(match))
            notes += displayText(match) + QStringLiteral(": ") + doubt;
        else if (!text.toUtf8().contains(match))
            notes += QCoreApplication::translate("lockscope::ConnectionEditor", "Interpreted as %1")
                         .arg(displayText(match));
    }
    return notes.join(QLatin1Char('\n'));
}

} // namespace lockscope
