// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/impactcard.h"

#include "assessment/advice/blockedholder.h"
#include "assessment/card/cardevidence.h"
#include "assessment/card/cardsentences.h"
#include "assessment/card/cardwords.h"
#include "assessment/thresholds.h"
#include "base/durationtext.h"
#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "errors/errortext.h"
#include "families/model/lockholders.h"
#include "operations/inspect/inspectionrecord.h"
#include "reports/facts/cardfacts.h"

namespace lockscope {

namespace {

struct ImpactCardWords {
    Q_DECLARE_TR_FUNCTIONS(lockscope::Impact)
};

constexpr qsizetype mostNamedByRead = 3;
constexpr int widestNameByRead = 60;

/// Empty unless the list of clients has a connection that may be the holder's.
QString openConnectionsWarning(const HolderEvidence& evidence)
{
    if (evidence.verdict != HolderEvidence::Verdict::Connected)
        return {};

    QStringList clients;
    for (const QList<ClientSeen> named = evidence.clients.mid(0, mostNamedByRead); const ClientSeen& client : named) {
        clients += ImpactCardWords::tr("%1 %2 (%3), idle for %4")
                       .arg(displayText(client.address), displayText(client.name, widestNameByRead), client.why,
                           durationText(std::chrono::seconds(client.idleSeconds)));
    }
    if (evidence.clients.size() > clients.size())
        clients += QStringLiteral("…");
    return ImpactCardWords::tr("The holder is probably still connected: %1.").arg(clients.join(QStringLiteral("; ")));
}

/// Why the list of clients says nothing about the holder; empty if it does, or if it was not read.
QString missingConnectionText(const HolderEvidence& evidence)
{
    switch (evidence.verdict) {
    case HolderEvidence::Verdict::NotSeen:
        return ImpactCardWords::tr("None of the %1 open connections appears to belong to this holder. This does not "
                                   "prove that the holder is gone.",
            nullptr, pluralCount(evidence.connections))
            .arg(evidence.connections);
    case HolderEvidence::Verdict::Undecidable:
        return ImpactCardWords::tr("The token does not identify a connection.");
    case HolderEvidence::Verdict::NotPermitted:
        if (evidence.isListUnavailable)
            return ImpactCardWords::tr("The server or a proxy does not support CLIENT LIST.");
        return ImpactCardWords::tr("This user lacks permission to list clients (+client|list).");
    case HolderEvidence::Verdict::Connected:
    case HolderEvidence::Verdict::Unasked:
        break;
    }
    return {};
}

/// The names of the first waiters, or why their number is unknown.
void addWaitersOfRead(LockCard& card, const LockInspection& seen)
{
    CardValue& waiters = card.fact(CardFact::Waiters);
    if (waiters.certainty == ValueCertainty::Unknown)
        waiters.note = seen.waitersReason;

    QStringList names;
    for (const QByteArray& waiter : seen.firstWaiters)
        names += displayText(waiter, widestNameByRead);
    if (names.isEmpty() || cardWaitersText(card) != waiters.line())
        return;
    if (seen.waiters > names.size())
        names += QStringLiteral("…");
    card.evidence.prepend(waiterNamesEvidence(names.join(QStringLiteral(", "))));
}

/// Memory adds the age that it only presumes to the read, and not to the record that the rules judge.
LockRecord withPresumedAgeOfRead(LockRecord hold, const LockInspection& seen)
{
    const SteadyTime start = seen.at - Milliseconds(seen.heldMs);
    const SteadyTime known = hold.extras->presumedSince;
    const bool addsAge = seen.heldMs > 0 && start + threshold::slack < hold.surelyHeldSince();
    if (seen.heldBound == HeldBound::AtLeast && addsAge && (known == unknownTime || start < known))
        hold.extras.set(&LockExtras::presumedSince, start);
    return hold;
}

/// What only the front end knows, or asks for. `seen` may be null.
void addContextOfRead(ImpactCard& result, const LockInspection* seen, const CardContext& context)
{
    LockCard& card = result.card;
    if (context.mark && (context.mark != KeyMark::Lock || card.tone == CardTone::Muted)) {
        card.verdict = capitalized(markVerdictText(*context.mark));
        card.tone = CardTone::Muted;
        card.reason.clear();
        card.next = {};
        card.furtherSteps.clear();
    }

    if (context.isRenewedSinceSelection && !std::exchange(result.isHolderAlive, true))
        card.fact(CardFact::Holder).note = CardWords::tr("alive; renewed after you selected the lock");

    // The operator copies the token of `show` into a command, so that one is whole.
    QString& token = card.fact(CardFact::Token).text;
    const bool hasOneToken = seen && seen->hasToken && seen->holders.size() <= 1;
    if (context.showsValue && hasOneToken && (token.isEmpty() || context.target.isShown)) {
        token = displayText(seen->token);
        if (!seen->holders.empty() && seen->holders.front().count != 1)
            token += QStringLiteral("  \u00d7%1").arg(seen->holders.front().count);
    }
}

/// `impact` is the read of the sheet's key, and may be null.
ImpactCard cardOfSheetAndRead(const FactSheet& sheet, const ReleaseImpact* impact, const CardContext& context)
{
    ImpactCard result { sheetCard(sheet, context), sheet };
    LockCard& card = result.card;
    const Assessment verdict = sheet.hold ? assess(*sheet.hold, sheet.takenAt) : Assessment();
    const bool wasTraced = sheet.hold && !evidenceIn(*sheet.hold).holders.isEmpty();
    result.isHolderAlive = verdict.liveness == Liveness::Alive && holderCountOf(*sheet.hold) <= 1;
    result.isContended = verdict.isContended || (impact && impact->seen.waiters > 0);

    // A release can hit a blocked holder even if the lock has no problem.
    if (sheet.hold)
        card.warnings += blockedHolderEvidence(*sheet.hold, verdict);

    QString& connections = result.connections;
    if (impact && impact->seen.exists) {
        if (!sheet.hold && !impact->seen.held) {
            card.verdict = CardWords::tr("Free");
            card.next = {};
        }
        if (!sheet.hold && impact->seen.family != FamilyId::None) {
            HoldFacts counted;
            counted.waiters = waiterCountOfRead(impact->seen);
            card.fact(CardFact::Waiters) = waitersValue(counted);
        }
        addWaitersOfRead(card, impact->seen);

        // An open connection only confirms what the card says of a live holder.
        if (result.isHolderAlive)
            connections = openConnectionsWarning(impact->evidence);
        else
            card.warnings += openConnectionsWarning(impact->evidence);
        if (verdict.liveness == Liveness::Unknown && verdict.lastSign == unknownTime && !wasTraced)
            connections = missingConnectionText(impact->evidence);
    }
    card.warnings.removeAll(QString());
    card.warnings.removeDuplicates();
    if (sheet.hold && !connections.isEmpty())
        card.evidence += sentenceEvidence(connections, false);

    addContextOfRead(result, impact ? &impact->seen : nullptr, context);
    return result;
}

} // namespace

QString markVerdictText(KeyMark mark)
{
    return mark == KeyMark::Lock ? CardWords::tr("lock: marked manually")
                                 : CardWords::tr("not a lock: marked manually");
}

ImpactLine livenessLine(const ImpactCard& described)
{
    const LockCard& card = described.card;
    const QString status = card.fact(CardFact::Holder).remark();
    const bool isUnknown = status.isEmpty() && card.warnings.isEmpty();

    QStringList sentences { isUnknown ? ImpactCardWords::tr("Unknown.") : QString() };
    if (!status.isEmpty())
        sentences += ImpactCardWords::tr("%1.", "a phrase as a sentence").arg(capitalized(status));
    sentences += card.warnings;
    sentences += described.connections;
    sentences.removeAll(QString());
    return { ImpactCardWords::tr("Alive?"), sentences.join(u' '), described.hasWarning() };
}

LockCard formerHoldCard(const LockCard& held, bool isKnownToHaveEnded)
{
    LockCard card;
    if (const CardValue& holder = held.fact(CardFact::Holder); holder.certainty != ValueCertainty::Unknown)
        card.fact(CardFact::Holder).text = holder.text;
    if (isKnownToHaveEnded)
        card.fact(CardFact::Ttl).text = CardWords::tr("no longer held by this holder");
    return card;
}

ImpactCard impactCard(const ReleaseImpact& impact, const CardContext& context)
{
    FactSheet sheet = factSheetOf(factSourcesOf(impact));

    // The operator may have marked a key as a lock although it does not look like one.
    const bool isListed = impact.known && impact.known->id.isValid();
    if (isListed && impact.seen.exists && impact.seen.held)
        sheet.hold = withWaitersOfRead(*impact.known, impact.seen);
    if (sheet.hold)
        sheet.hold = withPresumedAgeOfRead(*sheet.hold, impact.seen);

    CardContext ofRead = context;
    ofRead.isSingleRead = !isListed;
    return cardOfSheetAndRead(sheet, &impact, ofRead);
}

ImpactCard watchedHoldCard(
    const LockRecord& hold, const ReleaseImpact* impact, FactSources sources, const CardContext& context)
{
    // What an earlier read found must not appear as the present state of an unconfirmed lock.
    const ReleaseImpact* read = hold.state == LockState::Stale ? nullptr : impact;
    sources.key = hold.key;
    sources.database = hold.database;
    sources.lock = &hold;
    sources.reading = read ? &read->seen : nullptr;
    sources.connections = read ? &read->evidence : nullptr;

    FactSheet sheet = factSheetOf(sources);
    sheet.hold = read ? withWaitersOfRead(hold, read->seen) : hold;
    return cardOfSheetAndRead(sheet, read, context);
}

} // namespace lockscope
