// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/output/releaseimpact.h"

#include "assessment/card/cardsentences.h"
#include "base/text/bytetext.h"
#include "cli/output/cardblock.h"
#include "cli/output/clitext.h"
#include "families/model/serialisedtext.h"
#include "operations/release/acttext.h"
#include "problemlines/releaseadvice.h"
#include "reports/cautiontext.h"

namespace lockscope::cli {

namespace {

QLatin1StringView aliveName(HolderEvidence::Verdict verdict)
{
    switch (verdict) {
    case HolderEvidence::Verdict::Connected:
        return QLatin1StringView("connected");
    case HolderEvidence::Verdict::NotSeen:
        return QLatin1StringView("not_seen");
    case HolderEvidence::Verdict::Undecidable:
        return QLatin1StringView("undecidable");
    case HolderEvidence::Verdict::NotPermitted:
        return QLatin1StringView("not_permitted");
    case HolderEvidence::Verdict::Unasked:
        break;
    }
    return QLatin1StringView("unasked");
}

void writeClients(JsonWriter& json, const HolderEvidence& evidence)
{
    json.objects("clients", evidence.clients, [&](const ClientSeen& client) {
        json.field("id", client.id);
        json.bytes("address", client.address);
        json.bytes("name", client.name);
        json.field("why", client.why);
    });
}

} // namespace

QString impactText(
    const ReleaseReview& review, qsizetype index, const ImpactCard& described, const TerminalStyle& style)
{
    const ReleaseCandidate& candidate = review.at(index);
    const SharedLock& hold = described.sheet.hold;

    // Without a token on the card, the lock's first line names the selected holder and that holder's TTL.
    LockCard card = described.card;
    QString& token = card.fact(CardFact::Token).text;
    if (token.isEmpty())
        card.fact(CardFact::Ttl) = {};
    else if (style.width == 0 && hold && !hold->token.isEmpty())
        token = displayToken(hold->token);

    QList<CardLine> lines { { Cli::tr("Verdict"), cardVerdictText(card), false, card.tone } };
    lines += cardFactLines(card) + cardEvidenceLines(card, CardDetail::Full);

    bool isWarned = described.hasWarning() || hasCautionOrCounter(review, index);
    for (const QList<ImpactLine> effects = impactLines(*candidate.impact, review.act().act).all();
         const ImpactLine& effect : effects) {
        lines.append({ effect.subject, effect.text, false, effect.worrying ? CardTone::Warning : CardTone::Plain });
        isWarned = isWarned || effect.worrying;
    }

    QString text = cardBlockText(lines, style);
    const bool isReleased = review.act().act == LockAct::Release && review.forecast(index).isSent();
    if (hold && isReleased)
        text += u"  " + releaseAdvice({ { &*hold, verdictOfCandidate(candidate) } }, false, isWarned) + u'\n';
    return text;
}

void writeImpactJson(JsonWriter& json, const ReleaseImpact& impact, const ForceReleaseTarget& target)
{
    json.beginObject("impact");
    json.field("alive", aliveName(impact.evidence.verdict));
    json.field("connections", impact.evidence.connections);
    writeClients(json, impact.evidence);
    json.field("waiters", impact.seen.waiters >= 0 ? std::optional(impact.seen.waiters) : std::nullopt);
    json.field("fence", impact.seen.fence);
    json.field("afterwards", impactLines(impact, target.act).afterwards.text);
    json.fieldOrNull("danger", dangerText(impact.seen.family));
    const std::optional<LockAct> gentler = gentlerAct(impact.seen.family);
    json.field("gentler", gentler ? std::optional(lockActName(*gentler)) : std::nullopt);
    if (impact.rightsKnown) {
        json.array("missing_rights", impact.missingRights.value(target.act));
    } else {
        json.field("missing_rights", std::nullopt);
    }
    QStringList others;
    for (const QByteArray& key : impact.otherSlots)
        others.append(displayText(key));
    json.array("other_slots", others);
    json.field("command", actCommands({ target }));
    json.endObject();
}

} // namespace lockscope::cli
