// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/card/cardsentences.h"

#include "assessment/card/cardwords.h"
#include "locks/evidence/tracereport.h"

#include <algorithm>

namespace lockscope {

QString cardVerdictText(const LockCard& card)
{
    return card.reason.isEmpty() ? card.verdict : CardWords::tr("%1: %2").arg(card.verdict, card.reason);
}

QString cardProblemText(const LockCard& card)
{
    return card.tone == CardTone::Warning || card.tone == CardTone::Critical ? cardVerdictText(card) : card.reason;
}

std::optional<QByteArray> deadlockPartnerOf(const Assessment& verdict, const QByteArray& key)
{
    if (verdict.problem != ProblemKind::Deadlock || !verdict.finding)
        return {};
    const QList<DeadlockStep>& cycle = verdict.finding->cycle;
    const auto step = std::ranges::find(cycle, key, &DeadlockStep::holds);
    return step == cycle.end() ? std::nullopt : std::optional(step->waitsFor);
}

void noteKeyInOtherDatabase(LockCard& card, qint32 missingIn, qint32 existsIn)
{
    card.verdict = CardWords::tr("Not in database %1").arg(missingIn);
    card.reason = CardWords::tr("the key exists in database %1").arg(existsIn);
}

QString cardWaitersText(const LockCard& card)
{
    const auto names = std::ranges::find(card.evidence, EvidenceTopic::WaiterNames, &CardEvidence::topic);
    const QString waiters = card.fact(CardFact::Waiters).line();
    return names == card.evidence.end() ? waiters : CardWords::tr("%1: %2").arg(waiters, names->text);
}

CardEvidence waiterNamesEvidence(const QString& names)
{
    return { .label = CardWords::tr("Waiting"), .text = names, .topic = EvidenceTopic::WaiterNames };
}

QString evidenceSentence(const CardEvidence& evidence)
{
    const bool isSentence = evidence.topic == EvidenceTopic::Sentence;
    return isSentence ? evidence.text : labeledSentence(evidence.label, evidence.text);
}

QString labeledSentence(const QString& label, const QString& text)
{
    return QCoreApplication::translate("lockscope::Alerts", "%1: %2.").arg(label, text);
}

} // namespace lockscope
