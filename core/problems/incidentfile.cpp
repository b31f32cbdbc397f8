// SPDX-License-Identifier: GPL-3.0-or-later
#include "problems/incidentfile.h"

#include "base/files/savefile.h"
#include "base/files/versionedjson.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <ranges>

using namespace Qt::StringLiterals;

namespace lockscope {

namespace {

constexpr int incidentFileVersion = 1;

/// Each member is listed once, for both directions: `field(name, member)`.
template <typename Field> void eachIncidentField(TracedClient& client, Field& field)
{
    field("address", client.address);
    field("name", client.name);
    field("library", client.library);
    field("host", client.host);
    field("thread", client.thread);
}

template <typename Field> void eachIncidentField(OwnerHint& hint, Field& field)
{
    field("name", hint.name);
    field("value", hint.value);
}

template <typename Field> void eachIncidentField(ServerIdentity& server, Field& field)
{
    field("node", server.node);
    field("run_id", server.runId);
    field("replication_id", server.replicationId);
    field("former_replication_id", server.formerReplicationId);

    QByteArray state = replicationStateText(server.replication);
    field("replication", state);
    server.replication = parseReplicationState(state);
}

/// An enumerator is stored by its name, because its number may change.
template <typename Enum> struct StoredName {
    Enum& value;
    QLatin1StringView (*nameOf)(Enum);
    int count;
};
template <typename Enum> StoredName<Enum> storedName(Enum& value, QLatin1StringView (*nameOf)(Enum), int count)
{
    return { value, nameOf, count };
}
StoredName<HoldEnd> storedName(HoldEnd& value) { return { value, holdEndName, int(HoldEnd::Lost) + 1 }; }
StoredName<TraceCertainty> storedName(TraceCertainty& value) { return { value, traceCertaintyName, 2 }; }

template <typename Field> void eachIncidentField(IncidentHold& hold, Field& field)
{
    field("key", hold.key);
    field("family", hold.family);
    field("fingerprint", hold.fingerprint);
    field("owner", hold.owner);
    field("client", hold.client);
    field("client_certainty", storedName(hold.clientCertainty));
    field("ending", storedName(hold.ending));
    field("ended_ms", hold.endedMs);
    field("forced_by", hold.forcedBy);
    field("seen_ms", hold.seenMs);
    field("deadline_ms", hold.deadlineMs);
}

template <typename Field> void eachIncidentField(StoryEvent& event, Field& field)
{
    eachStoredStoryField(event, field);
    field("event", storedName(event.step, storyStepName, storyStepCount));
}

template <typename Field> void eachIncidentField(ExpiryRecord& expiries, Field& field)
{
    field("count", expiries.count);
    field("last_ms", expiries.lastMs);
    field("lease_ms", expiries.leaseMs);
    field("most_releases_between", expiries.mostReleasesBetween);
}

template <typename Field> void eachIncidentField(ClosedHost& host, Field& field) { eachStoredClosedField(host, field); }

template <typename Field> void eachIncidentField(ClosedConnections& closed, Field& field)
{
    eachStoredClosedField(closed, field);
}

/// Files from before the field `resolution` closed an incident in the same way whether or not its end was seen.
Resolution impliedResolutionOf(const RecordedIncident& incident)
{
    const auto hasEnded = [](const IncidentHold& hold) { return hold.endedMs != 0; };
    const bool wasEndSeen = incident.ending != HoldEnd::Unknown || incident.kind == ProblemKind::Lost
        || std::ranges::any_of(incident.holds, hasEnded);
    return wasEndSeen ? Resolution::HoldEnded : Resolution::NotSeen;
}

template <typename Field> void eachIncidentField(RecordedIncident& incident, Field& field)
{
    field("kind", storedName(incident.kind, problemKindName, problemKindCount));
    field("rule", incident.rule);
    field("severity", storedName(incident.severity, traceSeverityName, int(TraceSeverity::Critical) + 1));
    field("certainty", storedName(incident.certainty));
    field("liveness", storedName(incident.liveness, livenessName, int(Liveness::Gone) + 1));
    if (std::is_const_v<Field> || incident.isStopEarly) // the decoder is const
        field("stop_early", incident.isStopEarly);
    field("servers", incident.servers);
    field("db", incident.database);
    field("keys", incident.keys);
    field("key_count", incident.keyCount);
    field("holds", incident.holds);
    field("waiters", incident.waiters);
    field("waiting", incident.waiting);
    field("waiters_exact", incident.isWaiterCountExact);
    field("contended", incident.wasContended);
    field("unconfirmed", incident.isUnconfirmed);
    field("waiter_clients", incident.waiterClients);
    if (std::is_const_v<Field> || incident.closed.isKnown())
        field("closed_connections", incident.closed);
    field("loss", storedName(incident.loss, lossCauseName, int(LossCause::Flush) + 1));
    field("alerts", incident.alerts);
    field("alert_only", incident.isAlertOnly);
    field("expiries", incident.expiries);
    field("held_ms", incident.heldMs);
    field("started_ms", incident.startedMs);
    field("alive_ms", incident.aliveMs);
    field("last_seen_ms", incident.lastSeenMs);
    field("ended_ms", incident.endedMs);
    // Stored numbers are not negative.
    qint64 forwardMs = std::max<qint64>(incident.clockSetByMs, 0);
    qint64 backMs = std::max<qint64>(-incident.clockSetByMs, 0);
    field("clock_set_forward_ms", forwardMs);
    field("clock_set_back_ms", backMs);
    incident.clockSetByMs = forwardMs - backMs;
    field("ending", storedName(incident.ending));
    if constexpr (std::is_const_v<Field>) // the decoder
        incident.resolution = impliedResolutionOf(incident);
    field("resolution", storedName(incident.resolution, resolutionName, resolutionCount));
    field("story", incident.story);
}

/// Bytes are percent-encoded.
struct IncidentEncoder {
    QJsonObject object;

    template <typename T> void operator()(const char* name, const T& value)
    {
        object[QLatin1StringView(name)] = of(value);
    }
    static QJsonValue of(const QByteArray& bytes) { return QString::fromLatin1(bytes.toPercentEncoding(":/@")); }
    template <typename Enum> static QJsonValue of(const StoredName<Enum>& named) { return named.nameOf(named.value); }
    template <typename T> static QJsonValue of(const std::optional<T>& value)
    {
        return value ? of(*value) : QJsonValue();
    }
    template <typename T> static QJsonValue of(const QList<T>& items)
    {
        return items | std::views::transform([&](const T& item) { return of(item); }) | std::ranges::to<QJsonArray>();
    }
    template <typename T> static QJsonValue of(const T& value)
    {
        if constexpr (std::is_integral_v<T> || std::is_same_v<T, QString>) {
            return value;
        } else {
            IncidentEncoder encoder;
            T copy = value;
            eachIncidentField(copy, encoder);
            return encoder.object;
        }
    }
};

/// A missing field keeps its default.
struct IncidentDecoder {
    QJsonObject object;

    template <typename T> void operator()(const char* name, T& value) const
    {
        read(object[QLatin1StringView(name)], value);
    }
    template <typename Enum> void operator()(const char* name, StoredName<Enum> named) const
    {
        for (int i = 0; i < named.count; ++i) {
            if (object[QLatin1StringView(name)].toString() == named.nameOf(Enum(i)))
                named.value = Enum(i);
        }
    }
    static void read(const QJsonValue& json, QByteArray& bytes)
    {
        bytes = QByteArray::fromPercentEncoding(json.toString().toLatin1());
    }
    static void read(const QJsonValue& json, QString& text) { text = json.toString(); }
    static void read(const QJsonValue& json, bool& flag) { flag = json.toBool(flag); }
    template <typename T> static void read(const QJsonValue& json, std::optional<T>& value)
    {
        if (json.isObject())
            read(json, value.emplace());
    }
    template <typename T> static void read(const QJsonValue& json, QList<T>& items)
    {
        for (const QJsonArray array = json.toArray(); const QJsonValue& item : array)
            read(item, items.emplace_back());
    }
    template <typename T> static void read(const QJsonValue& json, T& value)
    {
        if constexpr (std::is_integral_v<T>) {
            constexpr qint64 largest = 1LL << 47; // so that times can be added and shown as dates
            value = T(std::clamp<qint64>(json.toInteger(value), -1, largest));
        } else {
            const IncidentDecoder decoder { json.toObject() };
            eachIncidentField(value, decoder);
        }
    }
};

QByteArray encodedIncident(const RecordedIncident& incident)
{
    return QJsonDocument(IncidentEncoder::of(incident).toObject()).toJson(QJsonDocument::Compact);
}

} // namespace

QString incidentFileOf(const QString& recording)
{
    const QString suffix = u".lockrec"_s;
    return (recording.endsWith(suffix) ? recording.chopped(suffix.size()) : recording) + u".incidents.json";
}

Result<QList<RecordedIncident>> readIncidents(const QString& file)
{
    const Result<QJsonObject> stored = readVersionedJson(
        file, 2 * mostIncidentFileBytes, { .newest = incidentFileVersion, .store = JsonStore::Incidents });
    if (!stored)
        return fail(stored.error());
    if (!stored->isEmpty() && !stored->value(u"incidents").isArray())
        return fail(ErrorKind::Unreadable, file);

    QList<RecordedIncident> incidents;
    IncidentDecoder::read(stored->value(u"incidents"), incidents);
    return incidents;
}

Status saveIncidents(const QString& file, const QList<RecordedIncident>& incidents, qint64 mostBytes)
{
    QByteArrayList lines;
    for (qsizetype i = incidents.size() - 1; i >= 0; --i) {
        RecordedIncident incident = incidents[i];
        QByteArray line = encodedIncident(incident);
        // The further holds of one incident must not displace the others.
        if (line.size() > mostBytes / 2 && incident.holds.size() > RecordedIncident::mostNamed) {
            incident.holds.resize(RecordedIncident::mostNamed);
            line = encodedIncident(incident);
        }
        if (line.size() > mostBytes)
            continue;
        mostBytes -= line.size();
        lines.prepend(line);
    }
    return saveFile(file,
        R"({"version":)" + QByteArray::number(incidentFileVersion) + R"(,"incidents":[)" + '\n' + lines.join(",\n")
            + "\n]}\n");
}

} // namespace lockscope
