// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/output/cardblock.h"

#include "cli/output/locktext.h"
#include "cli/output/texttable.h"

namespace lockscope::cli {

QString cardBlockText(const QList<CardLine>& lines, const TerminalStyle& style, int valueColumn)
{
    QString text;
    for (const CardLine& line : lines) {
        const QString label = line.label.isEmpty() ? QString() : QString(u"  " + line.label);
        QString laidOut;
        if (!line.isVerbatim)
            laidOut = hangingLines(label, line.text, valueColumn, style.width).chopped(1);
        else if (label.isEmpty() && style.width > 0 && valueColumn + cellWidth(line.text) > style.width)
            laidOut = line.text;
        else
            laidOut = fitted(label, valueColumn) + line.text;
        text += paintedInTone(laidOut, line.tone, style) + u'\n';
    }
    return text;
}

QString paintedInTone(const QString& text, CardTone tone, const TerminalStyle& style)
{
    if (tone == CardTone::Critical)
        return style.painted(text, Tone::Critical);
    return tone == CardTone::Warning ? style.painted(text, Tone::Warning) : text;
}

} // namespace lockscope::cli
