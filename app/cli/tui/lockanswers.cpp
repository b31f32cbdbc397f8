// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/tui/lockanswers.h"

#include "assessment/card/cardsentences.h"
#include "cli/output/clitext.h"
#include "reports/cardlines.h"
#include "reports/impactcard.h"

namespace lockscope::cli {

namespace {

QList<LockAnswer> cardAnswers(const ImpactCard& described, bool advises)
{
    const LockCard& card = described.card;
    QList<LockAnswer> answers { { Cli::tr("Verdict"), cardVerdictText(card),
        styleOfTone(card.tone, TextStyle::Strong) } };

    QList<CardLine> lines = cardFactLines(card);
    if (described.isHolderAlive)
        lines.first().tone = CardTone::Warning;
    // The page has keys for tracing and releasing, so the step needs no command.
    if (advises && !card.next.text.isEmpty())
        lines += cardStepLines({ .next = { card.next.text } }, CardDetail::Brief);
    lines += cardEvidenceLines(card, CardDetail::Full);

    for (const CardLine& line : std::as_const(lines))
        answers += { line.label, line.text, styleOfTone(line.tone) };
    return answers;
}

} // namespace

TextStyle styleOfTone(CardTone tone, TextStyle plain)
{
    if (tone == CardTone::Critical)
        return TextStyle::Bad;
    return tone == CardTone::Warning ? TextStyle::Warning : plain;
}

QList<LockAnswer> lockAnswers(const LockRecord* watched, const ReleaseImpact* impact, SteadyTime now, qint64 nowMs)
{
    if (!watched && !impact)
        return {};
    if (impact && !impact->seen.exists)
        return { { cardFactLabel(CardFact::Holder), Cli::tr("the lock is not held"), TextStyle::Good } };

    const CardContext context { .disclosure = Disclosure::Tokens, .showsValue = true };
    const bool isWatched = watched && (!impact || impact->seen.held);
    const ImpactCard described = isWatched ? watchedHoldCard(*watched, impact, { .now = { now, nowMs } }, context)
                                           : impactCard(*impact, context);

    QList<LockAnswer> answers = cardAnswers(described, impact != nullptr);
    if (!impact)
        return answers;

    // The page can be longer than the screen, so what speaks against a release comes first.
    qsizetype warningsEnd = 1 + cardFactLines(described.card).size();
    if (const QString missing = missingRightsText(*impact, LockAct::Release); !missing.isEmpty())
        answers.insert(warningsEnd++, { Cli::tr("Permissions"), missing, TextStyle::Bad });
    for (const QList<ImpactLine> effects = impactLines(*impact).all(); const ImpactLine& effect : effects) {
        answers.insert(effect.worrying ? warningsEnd++ : answers.size(),
            { effect.subject, effect.text, effect.worrying ? TextStyle::Warning : TextStyle::Plain });
    }

    for (const NodeLook& node : impact->seen.nodes)
        answers += { Cli::tr("Master"), nodeLookText(node) };
    return answers;
}

} // namespace lockscope::cli
