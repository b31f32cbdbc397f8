// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/cardlines.h"

#include "assessment/card/cardwords.h"

namespace lockscope {

QString cardHeadline(const LockCard& card)
{
    QStringList parts { card.verdict, card.title(), card.reason };
    parts.removeAll(QString());
    return parts.join(u"  ");
}

QList<CardLine> cardFactLines(const LockCard& card)
{
    QList<CardLine> lines;
    for (const CardFact fact : cardFacts) {
        if (const CardValue& value = card.fact(fact); !value.text.isEmpty())
            lines.append({ .label = cardFactLabel(fact), .text = value.line(), .fact = fact });
    }
    for (const QString& warning : card.warnings)
        lines.append({ CardWords::tr("Warning"), warning, false, CardTone::Warning });
    return lines;
}

QList<CardLine> cardEvidenceLines(const LockCard& card, CardDetail detail)
{
    QList<CardLine> lines;
    QString previous;
    for (const CardEvidence& evidence : card.evidence) {
        if (detail == CardDetail::Brief && !evidence.isDecisive)
            continue;

        // Consecutive lines of one kind share their label.
        const bool isContinuation = std::exchange(previous, evidence.label) == evidence.label;
        QString label = isContinuation && detail == CardDetail::Full ? QString() : evidence.label;
        for (const QStringList texts = evidence.text.split(u'\n'); const QString& text : texts)
            lines.append({ std::exchange(label, {}), text, evidence.isVerbatim });
    }
    return lines;
}

QList<CardLine> cardStepLines(const LockCard& card, CardDetail detail)
{
    if (card.next.text.isEmpty())
        return {};

    QList<CardStep> steps { card.next };
    if (detail == CardDetail::Full)
        steps += card.furtherSteps;

    QList<CardLine> lines;
    QString label = CardWords::tr("Next");
    for (const CardStep& step : std::as_const(steps)) {
        lines.append({ std::exchange(label, {}), QString(step.text + u' ' + step.commandWarning).trimmed() });
        if (!step.declaration.isEmpty())
            lines.append({ {}, step.declaration, true });
        if (!step.command.isEmpty())
            lines.append({ {}, step.command, true });
    }
    return lines;
}

} // namespace lockscope
