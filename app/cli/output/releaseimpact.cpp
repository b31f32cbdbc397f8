// SPDX-License-Identifier: GPL-3.0-or-later
#include "cli/output/releaseimpact.h"

#include "base/text/bytetext.h"
#include "families/familyregistry.h"
#include "operations/release/acttext.h"
#include "reports/actshell.h"
#include "reports/facts/factsources.h"
#include "reports/facts/facttext.h"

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

void writeStrings(JsonWriter& json, const char* name, const QStringList& texts)
{
    json.beginArray(name);
    for (const QString& text : texts)
        json.string(text);
    json.endArray();
}

void writeClients(JsonWriter& json, const HolderEvidence& evidence)
{
    json.beginArray("clients");
    for (const ClientSeen& client : evidence.clients) {
        json.beginObject();
        json.field("id", client.id);
        json.bytes("address", client.address);
        json.bytes("name", client.name);
        json.field("why", client.why);
        json.endObject();
    }
    json.endArray();
}

/// The lines of the fact sheet that the impact statement does not have.
QString previewFactsText(const ReleaseImpact& impact)
{
    FactSheet sheet = factSheetOf(factSourcesOf(impact));
    sheet.waiters.reset();
    // The sheet describes the first holder of a shared lock, and the release may concern another.
    if (sheet.holder && sheet.holder->count > 1)
        sheet.holder.reset();
    if (sheet.holder)
        sheet.holder->status.clear();

    QString text;
    for (const QList<FactLine> lines = factLines(sheet, FactDetail::Brief); const FactLine& line : lines)
        text += QStringLiteral("  %1: %2\n").arg(line.label, line.text);
    return text;
}

} // namespace

QByteArray impactText(const ReleaseImpact& impact, const ForceReleaseTarget& target, PlanDetail detail)
{
    QString text = detail == PlanDetail::Brief ? QString() : previewFactsText(impact);
    for (const ImpactLine& line : detail == PlanDetail::Brief ? QList<ImpactLine>() : impactLines(impact).all())
        text += QStringLiteral("  %1: %2\n").arg(line.subject, line.text);
    if (const QString missing = missingRightsText(impact, target.act); !missing.isEmpty())
        text += QStringLiteral("  %1\n").arg(missing);
    if (detail != PlanDetail::Brief)
        text += QStringLiteral("  %1\n").arg(actExplanation(target.family, target.act));
    if (detail == PlanDetail::Commands)
        text += actShellCommand(target, impact.seen.node) + QLatin1Char('\n');
    return text.toUtf8();
}

void writeImpactJson(JsonWriter& json, const ReleaseImpact& impact, const ForceReleaseTarget& target)
{
    json.beginObject("impact");
    json.field("alive", aliveName(impact.evidence.verdict));
    json.field("connections", impact.evidence.connections);
    writeClients(json, impact.evidence);
    json.field("waiters", impact.seen.waiters >= 0 ? std::optional(impact.seen.waiters) : std::nullopt);
    json.field("fence", impact.seen.fence);
    json.field("afterwards", impactLines(impact).afterwards.text);
    json.fieldOrNull("danger", dangerText(impact.seen.family));
    const std::optional<LockAct> gentler = gentlerAct(impact.seen.family);
    json.field("gentler", gentler ? std::optional(lockActName(*gentler)) : std::nullopt);
    if (impact.rightsKnown) {
        writeStrings(json, "missing_rights", impact.missingRights.value(target.act));
    } else {
        json.field("missing_rights", std::nullopt);
    }
    QStringList others;
    for (const QByteArray& key : impact.otherSlots)
        others.append(displayText(key));
    writeStrings(json, "other_slots", others);
    json.field("command", actCommands({ target }));
    json.endObject();
}

} // namespace lockscope::cli
