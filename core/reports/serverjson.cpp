// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/serverjson.h"

#include "base/text/bytetext.h"
#include "errors/diagnosis.h"
#include "errors/errortext.h"
#include "families/familyregistry.h"
#include "locks/status/coverage.h"
#include "locks/status/listenmode.h"

#include <cmath>

namespace lockscope {

void writeFamily(JsonWriter& json, FamilyId family)
{
    json.field(
        "family", family == FamilyId::None ? std::nullopt : std::optional(FamilyRegistry::instance().name(family)));
}

void writeToken(JsonWriter& json, const char* name, bool known, const QByteArray& token)
{
    if (known)
        return json.bytes(name, token);
    json.field(name, std::nullopt);
}

std::optional<qint64> ttlOrNull(qint64 ttlMs)
{
    return ttlMs >= 0 ? std::optional(std::min(ttlMs, maximumTtlMs)) : std::nullopt;
}

void writeKeys(JsonWriter& json, const char* name, const QList<QByteArray>& keys)
{
    json.beginArray(name);
    for (const QByteArray& key : keys) {
        if (isUtf8(key)) {
            json.string(QByteArrayView(key));
            continue;
        }
        json.beginObject();
        json.bytes("key", key);
        json.endObject();
    }
    json.endArray();
}

namespace {

void writeListening(JsonWriter& json, const WatchStatus& status)
{
    json.field("listening", listenModeName(status.listening));
    json.field("listen", listenChoiceName(status.listenChoice));
    json.field("low_memory", status.memoryShortage.has_value());
    json.array("blind_spots", listenLimits(status.listening, status.eventsDeferred > 0),
        [&](ListenLimit spot) { json.string(listenLimitName(spot)); });
    json.field("events_total", status.eventsTotal);
    json.field("events_merged", status.eventsMerged);
    json.field("events_deferred", status.eventsDeferred);
    json.field("verify_backlog", status.verifyBacklog);
    json.field("budget_keys_per_s",
        status.budgetKeysPerSecond > 0 ? std::optional(qint64(std::llround(status.budgetKeysPerSecond)))
                                       : std::nullopt);
}

void writeCompleteness(JsonWriter& json, const WatchStatus& status, const JsonInstant& now)
{
    const Completeness& whole = status.completeness;
    json.field("complete", coverageOf(status).isComplete());
    json.timeField("completed_at", whole.completedAt ? std::optional(now.wallOf(*whole.completedAt)) : std::nullopt);
    json.field("pass_ms", whole.passTime.count());
    json.field("keys_scanned", qint64(whole.keysScanned));
    json.field("keys_expected", qint64(whole.keysExpected));
    json.timeField("gap_since", status.gapOpen ? std::optional(status.gapSinceMs) : std::nullopt);
}

/// A script names the version that it was taken from, but other versions of the library usually send it too.
QString possibleVersions(const FoundFingerprint& found)
{
    const QString source = QString::fromUtf8(found.version);
    const bool hasNumber = std::ranges::any_of(source, [](QChar letter) { return letter.isDigit(); });
    return hasNumber ? QString(source + QLatin1StringView(", or another version with the same script")) : source;
}

void writeFingerprints(JsonWriter& json, const QList<FoundFingerprint>& fingerprints)
{
    json.objects("fingerprints", fingerprints, [&](const FoundFingerprint& found) {
        writeFamily(json, found.family);
        json.field("script", QString::fromUtf8(found.script));
        json.field("version", possibleVersions(found));
    });
}

QLatin1StringView linkName(LinkState link)
{
    switch (link) {
    case LinkState::Connecting:
        return QLatin1StringView("connecting");
    case LinkState::Ready:
        return QLatin1StringView("ready");
    case LinkState::Lost:
        return QLatin1StringView("lost");
    case LinkState::Closed:
        break;
    }
    return QLatin1StringView("closed");
}

void writeDatabases(JsonWriter& json, const WatchStatus& status)
{
    json.beginArray("dbs");
    if (status.databases.isEmpty())
        json.integer(status.database);
    for (const qint32 database : status.databases)
        json.integer(database);
    json.endArray();
}

void writeScan(JsonWriter& json, const ScanSource& scan)
{
    json.beginObject("scan");
    json.field("wanted", scan.wanted ? QLatin1StringView("replica") : QLatin1StringView("master"));
    json.fieldOrNull("replica", scan.replica);
    json.field("lag_bytes", scan.lagBytes);
    json.field("lag_s", scan.lagSeconds);
    json.field("master_silent_s", scan.silentSeconds);
    json.fieldOrNull("why_master", scan.whyMaster);
    json.endObject();
}

void writeNodeState(JsonWriter& json, const NodeStatus& node)
{
    json.beginObject();
    json.field("node", node.name);
    json.field("link", linkName(node.link));
    json.field("complete", node.completeness.complete && node.unreadable == 0);
    json.field("listening", listenModeName(node.listening));
    json.field("flavour", QString::fromUtf8(node.flavour));
    json.field("version", QString::fromUtf8(node.version));
    json.field("role", QString::fromUtf8(node.role));
    writeScan(json, node.scan);
    json.field("clock_offset_ms", node.clockOffset ? std::optional(qint64(node.clockOffset->count())) : std::nullopt);
    json.fieldOrNull("error", node.error ? errorMessage(*node.error) : QString());
    json.endObject();
}

void writeNodeStates(JsonWriter& json, const WatchStatus& status)
{
    json.array("node_states", status.nodes, [&](const NodeStatus& node) {
        if (node.isMember)
            writeNodeState(json, node);
    });
}

/// What the server says of itself that an operator must know.
void writeTroubles(JsonWriter& json, const QList<Error>& troubles)
{
    json.objects("troubles", troubles, [&](const Error& trouble) {
        json.field("node", trouble.endpoint);
        json.field("message", errorMessage(trouble));
        json.field("hint", errorHint(trouble));
        writeTrouble(json, trouble);
    });
}

bool isCount(const QByteArray& name, const QString& value)
{
    if (name != "pid" && name != "thread")
        return false;
    return !value.isEmpty() && value.size() <= 15
        && std::all_of(value.begin(), value.end(), [](QChar c) { return c >= u'0' && c <= u'9'; });
}

} // namespace

void writeOwner(JsonWriter& json, const QList<OwnerHint>& hints)
{
    json.beginObject("owner");
    for (const OwnerHint& hint : hints) {
        if (isCount(hint.name, hint.value))
            json.field(hint.name, hint.value.toLongLong());
        else
            json.field(hint.name, hint.value);
    }
    json.endObject();
}

void writeOmissions(JsonWriter& json, const WatchStatus& status)
{
    json.field("possible", status.possible);
    json.field("sampled_out", status.sampledOut);
    json.field("unreadable", status.unreadable);
    writeKeys(json, "unreadable_keys", status.unreadableKeys);
    json.array("dbs_left_out", status.databasesLeftOut);
    json.objects("dbs_with_keys", status.elsewhere, [&](const DatabaseKeys& found) {
        json.field("db", found.database);
        json.field("keys", qint64(found.keys));
    });
}

void writeTrouble(JsonWriter& json, const Error& error)
{
    const Diagnosis diagnosis = diagnose(error);
    json.fieldOrNull("trouble", QString(troubleName(diagnosis.trouble)));
    json.array("commands", diagnosis.commands);
}

void writeServer(JsonWriter& json, const WatchStatus& status, const JsonInstant& now)
{
    json.beginObject("server");
    json.array("nodes", status.nodes, [&](const NodeStatus& node) {
        if (node.isMember)
            json.string(node.name);
    });
    json.fieldOrNull("followed_from", status.followedFrom);
    json.field("db", status.database);
    writeDatabases(json, status);
    json.field("quorum", status.quorum > 0 ? std::optional(qint64(status.quorum)) : std::nullopt);
    writeNodeStates(json, status);
    writeTroubles(json, status.troubles);
    json.field("flavour", QString::fromUtf8(status.serverFlavour));
    json.field("version", QString::fromUtf8(status.serverVersion));
    json.field("role", QString::fromUtf8(status.serverRole));
    writeListening(json, status);
    writeScan(json, status.scan);
    json.field("read_only", status.readOnly);
    writeFingerprints(json, status.fingerprints);
    writeCompleteness(json, status, now);
    json.endObject();
}

} // namespace lockscope
