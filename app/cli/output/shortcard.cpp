// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/output/shortcard.h"

#include "assessment/assessment.h"
#include "assessment/assessmenttext.h"
#include "assessment/card/cardsentences.h"
#include "base/text/cellwidth.h"
#include "cli/output/cardblock.h"
#include "cli/output/clitext.h"
#include "families/familyregistry.h"

#include <algorithm>

namespace lockscope::cli {

namespace {

constexpr int shortCardValueColumn = 12;
/// The same observation dates the verdict and the waiters, but at slightly different times.
constexpr Milliseconds sameObservation { 1000 };

/// An abbreviation such as TTL keeps its capitals.
QString withSmallInitial(QString text)
{
    if (text.size() > 1 && !text.at(1).isUpper())
        text[0] = text.at(0).toLower();
    return text;
}

QString withTimeSeen(const QString& text, Milliseconds ago)
{
    return ago.count() > 0 ? Cli::tr("%1 (seen %2 ago)").arg(text, evidenceAgeText(ago)) : text;
}

/// 0 unless the verdict rests on an earlier trace.
Milliseconds ageOfShortVerdict(const LockCard& card, const FactSheet& sheet)
{
    if (!sheet.hold || card.tone < CardTone::Warning)
        return {};
    const Assessment verdict = assess(*sheet.hold, sheet.takenAt);
    return verdict.finding && verdict.findingAge >= sameObservation ? verdict.findingAge : Milliseconds(0);
}

QString withShortRemark(const QString& text, const QString& remark)
{
    return remark.isEmpty() ? text : Cli::tr("%1, %2").arg(text, remark);
}

/// Names replace a count that they make evident.
CardLine shortWaitersLine(const LockCard& card, Milliseconds verdictAge)
{
    const CardValue& waiters = card.fact(CardFact::Waiters);
    CardLine line { cardFactLabel(CardFact::Waiters), withShortRemark(waiters.text, waiters.note) };

    const auto names = std::ranges::find(card.evidence, EvidenceTopic::WaiterNames, &CardEvidence::topic);
    if (names != card.evidence.end()) {
        const bool namesAll = waiters.certainty == ValueCertainty::Exact && !names->text.endsWith(u'\u2026');
        line = { names->label, namesAll ? names->text : Cli::tr("%1 (%2)").arg(names->text, waiters.text) };
    }

    const bool isDatedByVerdict = verdictAge.count() > 0 && waiters.observedAgo <= verdictAge + sameObservation;
    if (!isDatedByVerdict)
        line.text = withTimeSeen(line.text, waiters.observedAgo);
    return line;
}

CardLine shortFactLine(const LockCard& card, CardFact fact, const QString& library)
{
    const CardValue& value = card.fact(fact);
    if (fact == CardFact::Token)
        return { cardFactLabel(fact), library.isEmpty() ? value.text : Cli::tr("%1 (%2)").arg(value.text, library),
            true };
    return { cardFactLabel(fact), withShortRemark(value.text, value.remark()), false, value.noteTone };
}

QList<CardLine> shortFactLines(const LockCard& card, const FactSheet& sheet, Milliseconds verdictAge)
{
    const QString library = sheet.hold ? QString(FamilyRegistry::instance().name(sheet.hold->family)) : QString();
    QList<CardLine> lines;
    QStringList unknown;
    for (const CardFact fact : cardFacts) {
        const CardValue& value = card.fact(fact);
        if (value.text.isEmpty())
            continue;

        // The note of unknown waiters only explains why they cannot be counted.
        const bool isWaiters = fact == CardFact::Waiters;
        if (value.certainty == ValueCertainty::Unknown && (isWaiters || value.note.isEmpty()))
            unknown += fact == CardFact::HeldFor ? Cli::tr("age") : withSmallInitial(cardFactLabel(fact));
        else
            lines += isWaiters ? shortWaitersLine(card, verdictAge) : shortFactLine(card, fact, library);
    }

    if (!library.isEmpty() && card.fact(CardFact::Token).text.isEmpty())
        lines.append({ Cli::tr("Library"), library });
    if (!unknown.isEmpty())
        lines.append({ Cli::tr("Unknown"), unknown.join(Cli::tr(", ", "between column names")) });
    return lines;
}

/// The facts of a lock already sum up what its clients have sent.
QList<CardLine> shortRemarkLines(LockCard card, bool isLock)
{
    card.facts = {};
    card.evidence.removeIf(
        [isLock](const CardEvidence& line) { return isLock && line.topic == EvidenceTopic::ClientCommands; });
    return cardFactLines(card) + cardEvidenceLines(card, CardDetail::Brief);
}

/// A command is indented only if it then still fits.
QString shortStepText(const CardStep& step, const TerminalStyle& style)
{
    const bool leadsToCommand = step.text.endsWith(u':') || step.text.endsWith(u'\uff1a');
    const bool hasRoom = style.width == 0 || cellWidth(step.command) + 2 <= style.width;
    QStringList lines;
    if (leadsToCommand && !step.command.isEmpty())
        lines << step.commandWarning << QString(step.text + u' ' + step.command);
    else
        lines << QString(step.text + u' ' + step.commandWarning).trimmed() << step.declaration
              << (hasRoom && !step.command.isEmpty() ? QString(u"  " + step.command) : step.command);
    lines.removeAll(QString());
    return lines.isEmpty() ? QString() : QString(lines.join(u'\n') + u'\n');
}

QString shortStepsText(const LockCard& card, const TerminalStyle& style)
{
    QString text = shortStepText(card.next, style);
    bool omitsCommand = false;
    for (const CardStep& step : card.furtherSteps) {
        if (step.namesCause)
            text += shortStepText(step, style);
        else
            omitsCommand = omitsCommand || !step.command.isEmpty() || !step.declaration.isEmpty();
    }
    return omitsCommand ? QString(text + Cli::tr("Use --verbose for further steps.") + u'\n') : text;
}

} // namespace

QString shortCardText(
    const LockCard& card, const FactSheet& sheet, const QList<CardLine>& further, const TerminalStyle& style)
{
    const Milliseconds verdictAge = ageOfShortVerdict(card, sheet);
    const QString headline = card.title() + u"  " + withTimeSeen(withSmallInitial(cardVerdictText(card)), verdictAge);
    const QList<CardLine> lines
        = shortFactLines(card, sheet, verdictAge) + shortRemarkLines(card, bool(sheet.hold)) + further;

    int column = shortCardValueColumn;
    for (const CardLine& line : lines)
        column = std::max(column, cellWidth(line.label) + 4); // the indentation, and the gap before the value
    return paintedInTone(headline, card.tone, style) + u'\n' + cardBlockText(lines, style, column)
        + shortStepsText(card, style);
}

} // namespace lockscope::cli
