// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/familyjson.h"

#include "base/text/jsonwriter.h"
#include "families/declarationpreview.h"
#include "families/declared/declaredfamily.h"

namespace lockscope {

namespace {

void writeFamilyText(JsonWriter& json, const char* name, const char* utf8) { json.field(name, QByteArrayView(utf8)); }

void writeFamily(JsonWriter& json, const FamilyRegistry& registry, FamilyId id)
{
    const LockFamily& family = registry.family(id);
    const DeclaredFamily* declared = registry.declared(id);
    const FamilyFacts facts = family.facts();
    json.beginObject();
    json.field("name", family.name());
    json.field("declared", declared != nullptr);
    json.field("line", declared ? std::optional<qint64>(declared->declaration().line) : std::nullopt);
    const std::optional<KeyType> type = family.keyType();
    json.field("type", type ? std::optional(keyTypeName(*type)) : std::nullopt);
    writeFamilyText(json, "libraries", facts.libraries);
    // A pattern may hold any bytes.
    json.field("keys", QString::fromUtf8(facts.keys));
    json.field("token", QString::fromUtf8(facts.token));
    writeFamilyText(json, "renewal", facts.renewal);
    writeFamilyText(json, "afterwards", facts.afterwards);
    json.field("danger", *facts.danger ? std::optional(QByteArrayView(facts.danger)) : std::nullopt);
    json.field("gentler", facts.gentler ? std::optional(lockActName(*facts.gentler)) : std::nullopt);
    const std::optional<LockRole> role = registry.roleOf(id);
    json.field("role", role ? std::optional(lockRoleName(*role)) : std::nullopt);
    json.endObject();
}

void writeDeclaredGroupFields(JsonWriter& json, const GroupDeclaration& group)
{
    json.field("name", QLatin1StringView(group.name));
    json.field("line", group.line);
    json.field("keys", QString::fromUtf8(group.keyTexts.join(", ")));
    json.field("role", group.role ? std::optional(lockRoleName(*group.role)) : std::nullopt);
    json.field(
        "usual_hold_ms", group.usualHold.count() > 0 ? std::optional<qint64>(group.usualHold.count()) : std::nullopt);
    json.field("about", QString::fromUtf8(group.about));
}

void writeSighting(JsonWriter& json, const FamilyRegistry& registry, const FamilySighting& sighting)
{
    json.beginObject();
    json.bytes("key", sighting.key);
    json.field("family", registry.name(sighting.family));
    json.field("recognised", sighting.recognised);
    json.field(
        "taken_by", sighting.takenBy == FamilyId::None ? std::nullopt : std::optional(registry.name(sighting.takenBy)));
    json.field("objection", *sighting.objection ? std::optional(QByteArrayView(sighting.objection)) : std::nullopt);
    json.field("type", keyTypeName(sighting.type));
    if (sighting.holders > 0) {
        json.bytes("token", sighting.token);
    } else {
        json.field("token", std::nullopt);
    }
    json.field("holders", qint64(sighting.holders));
    json.field("owner", sighting.owner);
    json.field("ttl_ms", sighting.ttlMs >= 0 ? std::optional(sighting.ttlMs) : std::nullopt);
    json.field("confidence", double(sighting.confidence));
    json.endObject();
}

void writePreview(JsonWriter& json, const FamilyOverview& overview)
{
    if (!overview.preview)
        return json.field("preview", std::nullopt);
    const DiscoveryReport& report = *overview.preview;
    const Completeness& whole = report.server.completeness;
    json.beginObject("preview");
    json.array("matches", report.sightings,
        [&](const FamilySighting& sighting) { writeSighting(json, *overview.registry, sighting); });
    json.objects("group_matches", report.groupSightings, [&](const GroupSighting& sighting) {
        json.bytes("key", sighting.key);
        json.field("group", QLatin1StringView(sighting.group));
        json.field("listed", sighting.isLock);
    });
    json.field("complete", isPreviewComplete(report));
    json.field("keys_scanned", qint64(whole.keysScanned));
    json.field("keys_expected", qint64(whole.keysExpected));
    json.field("keys_read", qint64(report.keysRead));
    json.endObject();
}

void writeFaults(JsonWriter& json, QByteArrayView name, const QList<FamilyFileFault>& faults)
{
    json.objects(name, faults, [&](const FamilyFileFault& fault) {
        json.field("line", fault.line);
        json.field("message", fault.message);
    });
}

} // namespace

QByteArray familiesToJson(const FamilyOverview& overview)
{
    return jsonObject([&](JsonWriter& json) {
        json.array("families", overview.registry->names(),
            [&](const QByteArray& name) { writeFamily(json, *overview.registry, overview.registry->byName(name)); });
        json.objects("groups", overview.registry->groups(), writeDeclaredGroupFields);
        json.field("file", overview.file);
        json.field("file_exists", overview.fileExists);
        writeFaults(json, "faults", overview.faults);
        writeFaults(json, "doubts", overview.doubts);
        writePreview(json, overview);
    });
}

} // namespace lockscope
