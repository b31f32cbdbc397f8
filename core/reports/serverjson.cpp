// SPDX-License-Identifier: GPL-3.0-or-later
#include "reports/serverjson.h"

#include "base/diagnosis.h"
#include "base/errortext.h"
#include "base/text/bytetext.h"
#include "families/familyregistry.h"
#include "locks/status/coverage.h"
#include "locks/status/listenmode.h"

#include <cmath>

namespace lockscope {

void writeFamily(JsonWriter& json, FamilyId family)
{
    json.name("family");
    if (family == FamilyId::None)
        json.null();
    else
        json.string(FamilyRegistry::instance().name(family));
}

void writeToken(JsonWriter& json, const char* name, bool known, const QByteArray& token)
{
    if (known)
        return json.bytes(name, token);
    json.name(name);
    json.null();
}

std::optional<qint64> ttlOrNull(qint64 ttlMs)
{
    return ttlMs >= 0 ? std::optional(std::min(ttlMs, maximumTtlMs)) : std::nullopt;
}

void writeKeys(JsonWriter& json, const char* name, const QList<QByteArray>& keys)
{
    json.name(name);
    json.beginArray();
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

void writeOptionalTime(JsonWriter& json, const char* name, std::optional<qint64> epochMs)
{
    json.name(name);
    if (epochMs)
        json.time(*epochMs);
    else
        json.null();
}

namespace {

void writeCount(JsonWriter& json, const char* name, quint64 count)
{
    json.name(name);
    json.integer(qint64(count));
}

void writeListening(JsonWriter& json, const WatchStatus& status)
{
    json.name("listening");
    json.string(listenModeName(status.listening));
    json.name("listen");
    json.string(listenChoiceName(status.listenChoice));
    json.name("blind_spots");
    json.beginArray();
    for (const ListenLimit spot : listenLimits(status.listening, status.eventsDeferred > 0))
        json.string(listenLimitName(spot));
    json.endArray();
    writeCount(json, "events_total", status.eventsTotal);
    writeCount(json, "events_merged", status.eventsMerged);
    writeCount(json, "events_deferred", status.eventsDeferred);
    writeCount(json, "verify_backlog", status.verifyBacklog);
    json.name("budget_keys_per_s");
    json.integerOrNull(status.budgetKeysPerSecond > 0 ? std::optional(qint64(std::llround(status.budgetKeysPerSecond)))
                                                      : std::nullopt);
}

void writeCompleteness(JsonWriter& json, const WatchStatus& status, const JsonInstant& now)
{
    const Completeness& whole = status.completeness;
    json.name("complete");
    json.boolean(coverageOf(status).isComplete());
    writeOptionalTime(
        json, "completed_at", whole.completedAt ? std::optional(now.wallOf(*whole.completedAt)) : std::nullopt);
    json.name("pass_ms");
    json.integer(whole.passTime.count());
    json.name("keys_scanned");
    json.integer(qint64(whole.keysScanned));
    json.name("keys_expected");
    json.integer(qint64(whole.keysExpected));
    writeOptionalTime(json, "gap_since", status.gapOpen ? std::optional(status.gapSinceMs) : std::nullopt);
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
    json.name("fingerprints");
    json.beginArray();
    for (const FoundFingerprint& found : fingerprints) {
        json.beginObject();
        writeFamily(json, found.family);
        json.name("script");
        json.string(QString::fromUtf8(found.script));
        json.name("version");
        json.string(possibleVersions(found));
        json.endObject();
    }
    json.endArray();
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
    json.name("dbs");
    json.beginArray();
    if (status.databases.isEmpty())
        json.integer(status.database);
    for (const qint32 database : status.databases)
        json.integer(database);
    json.endArray();
}

void writeScan(JsonWriter& json, const ScanSource& scan)
{
    json.name("scan");
    json.beginObject();
    json.name("wanted");
    json.string(scan.wanted ? QLatin1StringView("replica") : QLatin1StringView("master"));
    json.name("replica");
    json.stringOrNull(scan.replica);
    json.name("lag_bytes");
    json.integerOrNull(scan.lagBytes);
    json.name("lag_s");
    json.integerOrNull(scan.lagSeconds);
    json.name("master_silent_s");
    json.integerOrNull(scan.silentSeconds);
    json.name("why_master");
    json.stringOrNull(scan.whyMaster);
    json.endObject();
}

void writeNodeState(JsonWriter& json, const NodeStatus& node)
{
    json.beginObject();
    json.name("node");
    json.string(node.name);
    json.name("link");
    json.string(linkName(node.link));
    json.name("complete");
    json.boolean(node.completeness.complete && node.unreadable == 0);
    json.name("listening");
    json.string(listenModeName(node.listening));
    json.name("flavour");
    json.string(QString::fromUtf8(node.flavour));
    json.name("version");
    json.string(QString::fromUtf8(node.version));
    json.name("role");
    json.string(QString::fromUtf8(node.role));
    writeScan(json, node.scan);
    json.name("clock_offset_ms");
    json.integerOrNull(node.clockOffset ? std::optional(qint64(node.clockOffset->count())) : std::nullopt);
    json.name("error");
    json.stringOrNull(node.error ? errorMessage(*node.error) : QString());
    json.endObject();
}

void writeNodeStates(JsonWriter& json, const WatchStatus& status)
{
    json.name("node_states");
    json.beginArray();
    for (const NodeStatus& node : status.nodes) {
        if (node.isMember)
            writeNodeState(json, node);
    }
    json.endArray();
}

/// What the server says of itself that an operator must know.
void writeTroubles(JsonWriter& json, const QList<Error>& troubles)
{
    json.name("troubles");
    json.beginArray();
    for (const Error& trouble : troubles) {
        json.beginObject();
        json.name("node");
        json.string(trouble.endpoint);
        json.name("message");
        json.string(errorMessage(trouble));
        json.name("hint");
        json.string(errorHint(trouble));
        writeTrouble(json, trouble);
        json.endObject();
    }
    json.endArray();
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
    json.name("owner");
    json.beginObject();
    for (const OwnerHint& hint : hints) {
        json.name(hint.name);
        if (isCount(hint.name, hint.value))
            json.integer(hint.value.toLongLong());
        else
            json.string(hint.value);
    }
    json.endObject();
}

void writeOmissions(JsonWriter& json, const WatchStatus& status)
{
    writeCount(json, "possible", status.possible);
    writeCount(json, "sampled_out", status.sampledOut);
    writeCount(json, "unreadable", status.unreadable);
    writeKeys(json, "unreadable_keys", status.unreadableKeys);
    json.name("dbs_left_out");
    json.beginArray();
    for (const qint32 database : status.databasesLeftOut)
        json.integer(database);
    json.endArray();
    json.name("dbs_with_keys");
    json.beginArray();
    for (const DatabaseKeys& found : status.elsewhere) {
        json.beginObject();
        json.name("db");
        json.integer(found.database);
        json.name("keys");
        json.integer(qint64(found.keys));
        json.endObject();
    }
    json.endArray();
}

void writeTrouble(JsonWriter& json, const Error& error)
{
    const Diagnosis diagnosis = diagnose(error);
    json.name("trouble");
    json.stringOrNull(QString(troubleName(diagnosis.trouble)));
    json.name("commands");
    json.beginArray();
    for (const QString& command : diagnosis.commands)
        json.string(command);
    json.endArray();
}

void writeServer(JsonWriter& json, const WatchStatus& status, const JsonInstant& now)
{
    json.name("server");
    json.beginObject();
    json.name("nodes");
    json.beginArray();
    for (const NodeStatus& node : status.nodes) {
        if (node.isMember)
            json.string(node.name);
    }
    json.endArray();
    json.name("followed_from");
    json.stringOrNull(status.followedFrom);
    json.name("db");
    json.integer(status.database);
    writeDatabases(json, status);
    json.name("quorum");
    json.integerOrNull(status.quorum > 0 ? std::optional(qint64(status.quorum)) : std::nullopt);
    writeNodeStates(json, status);
    writeTroubles(json, status.troubles);
    json.name("flavour");
    json.string(QString::fromUtf8(status.serverFlavour));
    json.name("version");
    json.string(QString::fromUtf8(status.serverVersion));
    json.name("role");
    json.string(QString::fromUtf8(status.serverRole));
    writeListening(json, status);
    writeScan(json, status.scan);
    json.name("read_only");
    json.boolean(status.readOnly);
    writeFingerprints(json, status.fingerprints);
    writeCompleteness(json, status, now);
    json.endObject();
}

} // namespace lockscope
