// SPDX-License-Identifier: GPL-3.0-or-later
#include "support/replay/cardinvariants.h"

#include "assessment/card/holdvalues.h"
#include "assessment/card/lockverdict.h"
#include "assessment/holdage.h"
#include "reports/diagnosisreport.h"
#include "reports/facts/cardfacts.h"

#include <QRegularExpression>

namespace lockscope::replay {

namespace {

using namespace Qt::StringLiterals;

/// What a card says outside its facts, its steps and its row.
QString proseOfCard(const LockCard& card)
{
    QStringList texts = QStringList(card.reason) + card.warnings;
    for (const CardEvidence& evidence : card.evidence)
        texts += evidence.text;
    return texts.join(u'\n');
}

QStringList repetitionsInCard(const LockCard& card)
{
    // The commands of the clients and the steps of a wait cycle have to name each client.
    LockCard own = card;
    own.evidence.removeIf([&card](const CardEvidence& line) {
        return line.label == u"Clients" || (card.verdict == u"Deadlock" && line.label == u"Evidence");
    });
    const QString prose = proseOfCard(own);

    QStringList found;
    const CardValue& holder = card.fact(CardFact::Holder);
    if (holder.certainty != ValueCertainty::Unknown && holder.text.size() > 8 && prose.contains(holder.text))
        found += u"the holder is repeated"_s;
    if (const QString token = card.fact(CardFact::Token).text; !token.isEmpty() && prose.contains(token))
        found += u"the token is repeated"_s;

    static const QRegularExpression restated(
        u"held for (at least )?\\d|same holder for|expires in \\d.*\\bthe lock|\\d clients? waiting"_s);
    if (!card.fact(CardFact::HeldFor).text.isEmpty() && prose.contains(restated))
        found += u"a value is restated: "_s + prose;

    for (const CardEvidence& evidence : card.evidence) {
        if (card.evidence.count(evidence) > 1)
            found += u"evidence is repeated"_s;
    }
    return found;
}

QStringList disclosuresInCard(const Problem& problem, const CardContext& context)
{
    const auto allText = [&](Disclosure disclosure) {
        CardContext limited = context;
        limited.disclosure = disclosure;
        const LockCard card = problemCard(problem, limited);
        QStringList texts { proseOfCard(card), card.next.text, card.next.command, card.row.who };
        for (const CardValue& value : card.facts)
            texts += value.line();
        return texts.join(u'\n');
    };

    QStringList found;
    static const QRegularExpression address(u"\\d+\\.\\d+\\.\\d+\\.\\d+"_s);
    if (allText(Disclosure::Nothing).contains(address))
        found += u"presentation mode shows an address"_s;

    const QByteArray token = problem.locks.empty() ? QByteArray() : problem.locks.front()->token;
    const bool isDistinct = token.size() >= 16 && !problem.keys.value(0).contains(token)
        && !cardHolderName(*problem.locks.front()).contains(QString::fromUtf8(token));
    if (isDistinct && allText(Disclosure::Fingerprints).contains(QString::fromUtf8(token)))
        found += u"a report shows a token"_s;
    return found;
}

QStringList differencesOfCards(const LockCard& one, const LockCard& other, const QString& view)
{
    QStringList found;
    for (const CardFact fact : { CardFact::Holder, CardFact::Waiters, CardFact::HeldFor, CardFact::Token }) {
        if (one.fact(fact).text != other.fact(fact).text)
            found += u"%1 is %2, but %3 in %4"_s.arg(
                cardFactLabel(fact), one.fact(fact).text, other.fact(fact).text, view);
    }
    return found;
}

QStringList differencesOfViews(
    const Problem& problem, const LockCard& card, const CardContext& context, const QList<FactSheet>& sheets)
{
    const SharedLock& lock = problem.locks.front();
    const LockCard own = lockCard(lock, context);
    QStringList found = differencesOfCards(card, own, u"the lock's card"_s);
    const bool isListReviewed = assess(*lock).problem == assess(*lock, context.now).problem;
    if (isListReviewed && own.verdict.toLower() != lockVerdictOf(*lock).word.toLower())
        found += u"the list has another verdict"_s;
    if (problem.severity != TraceSeverity::Info && !problem.remembered && own.verdict != card.verdict)
        found += u"the problem is %1, but its lock is %2"_s.arg(card.verdict, own.verdict);
    const bool isHeld = !problem.verdict.holdsData && !problem.verdict.isQueue;
    if (isHeld && card.fact(CardFact::HeldFor).text != holdAgeText(shownAgeOf(*lock, context.now)))
        found += u"the list has another age"_s;

    const FactSheet* sheet = findFactSheet(sheets, problem.database, lock->key);
    if (sheet && sheet->hold && sheet->hold->token == lock->token)
        found += differencesOfCards(card, sheetCard(*sheet, context), u"the key's card"_s);
    return found;
}

} // namespace

QStringList cardContradictions(const ProblemReport& report, const QList<FactSheet>& sheets)
{
    const CardContext context { .now = report.takenAt, .report = &report };
    const Incident incident { .diagnosis = report, .server = {}, .target = {}, .facts = sheets };
    const QString terminal = incidentToText(incident, true, 0, TextReader::Person);

    QStringList contradictions;
    const auto add = [&](const LockCard& card, const QStringList& found) {
        for (const QString& text : found)
            contradictions += u"%1 card of %2: %3"_s.arg(report.wasTraced ? u"traced" : u"passive", card.title(), text);
    };
    for (const Problem& problem : report.problems) {
        const LockCard card = problemCard(problem, context);
        add(card, repetitionsInCard(card) + disclosuresInCard(problem, context));
        if (problem.isAboutCurrentHolds() && problem.locks.size() == 1)
            add(card, differencesOfViews(problem, card, context, sheets));

        for (const CardFact fact : { CardFact::Holder, CardFact::Waiters, CardFact::HeldFor }) {
            const QString line = cardFactLabel(fact).leftJustified(10) + card.fact(fact).text;
            if (!card.fact(fact).text.isEmpty() && !terminal.contains(line))
                add(card, { u"the terminal lacks "_s + line });
        }
    }
    for (const FactSheet& sheet : sheets) {
        if (const LockCard card = sheetCard(sheet, context); !sheet.hold || evidenceIn(*sheet.hold).findings.isEmpty())
            add(card, repetitionsInCard(card));
    }
    return contradictions;
}

} // namespace lockscope::replay
