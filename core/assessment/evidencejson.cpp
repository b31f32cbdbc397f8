// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/evidencejson.h"

#include "assessment/assessmenttext.h"
#include "base/files/versionedjson.h"

#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

constexpr Milliseconds storedEvidenceLifetime = std::chrono::hours(7 * 24);

/// The texts name no more, and the file must stay small enough to be read by every command.
constexpr qsizetype mostStoredWaiters = 5;

QLatin1StringView tokenScopeName(TokenScope scope)
{
    static constexpr std::array names { "shared", "holder", "random", "timed" };
    return QLatin1StringView(names[size_t(scope)]);
}

/// Sentences are not stored, because the reader may use another language.
void completeFindings(QList<TraceFinding>& findings, qint32 database, SteadyTime seenAt)
{
    for (TraceFinding& finding : findings) {
        finding.database = database;
        finding.seenAt = finding.seenAt == unknownTime ? seenAt : finding.seenAt;
        finding.evidence = storedFindingText(finding);
        finding.fix = traceFindingFix(finding);
    }
}

// Each type lists its stored fields once. The list serves both EvidenceWriter and EvidenceReader.

template <typename Archive> void storedFields(Archive& field, TracedClient& client)
{
    field("addr", client.address);
    field("name", client.name);
    field("library", client.library);
    field("host", client.host);
    field("thread", client.thread);
    field("pod", client.pod);
    field("process", client.process);
}

template <typename Archive> void storedFields(Archive& field, TracedHolder& holder)
{
    storedFields(field, holder.client);
    field("certainty", holder.certainty);
    field("token_id", holder.tokenId);
    field("last_active_ms", holder.lastActiveMs);
    field("last_renewed_ms", holder.lastRenewedMs);
    field("connected", holder.isConnected);
    field("closed_at", holder.closedAt);
    field("closed_within_ms", holder.closedWithinMs);
    field("may_have_timed_out", holder.mayHaveTimedOut);
    field("outlived_connection", holder.hasOutlivedConnection);
}

template <typename Archive> void storedFields(Archive& field, DeadlockStep& step)
{
    storedFields(field, step.client);
    field("holds", step.holds);
    field("waits_for", step.waitsFor);
}

template <typename Archive> void storedFields(Archive& field, StoryEvent& event)
{
    eachStoredStoryField(event, field);
    field("event", event.step);
}

template <typename Archive> void storedFields(Archive& field, TraceFinding& finding)
{
    field("kind", finding.kind);
    field("severity", finding.severity);
    field("certainty", finding.certainty);
    field("keys", finding.keys);
    field("clients", finding.clients);
    field("victims", finding.victims);
    field("count", finding.count);
    field("key_count", finding.keyCount);
    field("key_count_exact", finding.isKeyCountExact);
    field("seen_at", finding.seenAt);
    field("cycle", finding.cycle);
    field("data_collision", finding.isDataCollision);
    field("release_unseen", finding.isReleaseUnseen);
    field("story", finding.story);
}

template <typename Archive> void storedFields(Archive& field, ServerIdentity& server)
{
    field("run_id", server.runId);
    field("replication_id", server.replicationId);

    QByteArray state = replicationStateText(server.replication);
    field("replication", state);
    server.replication = parseReplicationState(state);
}

template <typename Archive> void storedFields(Archive& field, ClosedHost& host) { eachStoredClosedField(host, field); }

template <typename Archive> void storedFields(Archive& field, ClosedConnections& closed)
{
    eachStoredClosedField(closed, field);
}

template <typename Archive> void storedWaiterFields(Archive& field, HoldEvidence& hold)
{
    field("waiters", hold.waiters);
    field("waiter_count", hold.waiterCount);
    field("waiter_count_exact", hold.isWaiterCountExact);
    field("waiting_count", hold.waitingCount);
    field("refusals", hold.refusals);
    field("waiters_only_read", hold.doWaitersOnlyRead);
    field("waiters_poll", hold.doWaitersPoll);
    field("polled", hold.wasPolled);
    field("waiting_since", hold.waitingSince);
    field("waiters_seen_at", hold.waitersSeenAt);
}

using PlacedEntry = std::pair<LockPlace, LedgerEntry>;

template <typename Archive> void storedFields(Archive& field, PlacedEntry& placed)
{
    LedgerEntry& entry = placed.second;
    HoldEvidence& hold = entry.hold;
    field("db", placed.first.first);
    field("key", placed.first.second);
    field("changed_at", entry.changedAt);
    field("token_ids", entry.tokenIds);
    field("token_scope", entry.scope);
    field("servers", entry.servers);
    field("refused", entry.refused);
    field("earlier_holders", entry.earlierHolders);
    field("mistakes", entry.mistakes);
    field("mistakes_seen_at", entry.mistakesSeenAt);
    if (placed.first.first < 0)
        field("processes", entry.processes);
    field("holders", hold.holders);
    field("blocked_clients", hold.blockedClients);
    field("holder_gone", hold.isHolderGone);
    field("holds_data", hold.holdsData);
    storedWaiterFields(field, hold);
    field("held_since", hold.heldSince);
    field("start_known", hold.isStartKnown);
    field("age_doubted", hold.isAgeDoubted);
    field("quiet_since", hold.quietSince);
    field("last_sign", hold.lastSign);
    field("last_sign_estimated", hold.isLastSignEstimated);
    field("renewed", hold.wasRenewed);
    field("silent_after", hold.silentAfter);
    field("common_stop_at", hold.commonStopAt);
    field("host_left_at", hold.hostLeftAt);
    field("closed_after", hold.closedAfter);
    // That nothing has closed during a hold is true only while the server is being listed.
    if (std::is_const_v<Archive> || hold.closed.hostCount > 0 || (hold.closed.isComplete && hold.closed.isOfStop))
        field("closed_connections", hold.closed);
    field("owner_seen_at", hold.ownerSeenAt);
    field("extended_by_others", hold.isExtendedByOthers);
    field("renewal_interval_ms", hold.renewalInterval);
    field("lease_ms", hold.lease);
    field("lease_from_holder", hold.isLeaseFromHolder);
    field("longest_hold_ms", hold.longestHold);
    field("longest_hold_of_group_ms", hold.longestHoldOfGroup);
    field("longest_expired_lease_of_group_ms", hold.longestExpiredLeaseOfGroup);
    field("throttle", hold.isOfThrottle);
    field("times_offered", hold.areTimesOffered);
    field("exceeded_usual_hold_ms", hold.exceededUsualHold);
    field("compared_holds", hold.comparedHolds);
    field("presumed_from", hold.presumedFrom);
    field("proven_until", hold.provenUntil);
    field("observed_until", hold.observedUntil);
    field("deadline", hold.deadline);
    field("deadline_error_ms", hold.deadlineError);
    field("traced_until", hold.tracedUntil);
    field("findings", hold.findings);
    field("deadlock_broken_at", hold.deadlockBrokenAt);
}

class EvidenceWriter {
public:
    explicit EvidenceWriter(const EvidenceMoment& now)
        : m_now(now)
    {
    }
    template <typename T> void operator()(const char* name, T& value)
    {
        if (const QJsonValue json = valueOf(value); !json.isNull())
            m_object.insert(QLatin1StringView(name), json);
    }
    template <typename T> [[nodiscard]] QJsonValue valueOf(QList<T>& list) const
    {
        QJsonArray array;
        for (T& element : list)
            array.append(valueOf(element));
        return array;
    }
    template <typename T> [[nodiscard]] QJsonValue valueOf(T& value) const
    {
        if constexpr (std::is_same_v<T, QByteArray>) {
            return QString::fromLatin1(value.toPercentEncoding(" :/@{}[]|"));
        } else if constexpr (std::is_same_v<T, quint64>) {
            return QString::number(value, 16);
        } else if constexpr (std::is_same_v<T, SteadyTime>) {
            return value == unknownTime || value == noDeadline ? QJsonValue() : QJsonValue(m_now.wallOf(value));
        } else if constexpr (std::is_same_v<T, Milliseconds>) {
            return qint64(value.count());
        } else if constexpr (std::is_same_v<T, std::optional<bool>>) {
            return value ? QJsonValue(*value) : QJsonValue();
        } else if constexpr (std::is_same_v<T, TraceFinding::Kind>) {
            return traceKindName(value);
        } else if constexpr (std::is_same_v<T, TraceSeverity>) {
            return traceSeverityName(value);
        } else if constexpr (std::is_same_v<T, TraceCertainty>) {
            return traceCertaintyName(value);
        } else if constexpr (std::is_same_v<T, TokenScope>) {
            return tokenScopeName(value);
        } else if constexpr (std::is_same_v<T, StoryStep>) {
            return storyStepName(value);
        } else if constexpr (std::is_arithmetic_v<T> || std::is_same_v<T, QString>) {
            return value;
        } else {
            EvidenceWriter nested(m_now);
            storedFields(nested, value);
            return nested.m_object;
        }
    }

private:
    const EvidenceMoment m_now;
    QJsonObject m_object;
};

/// A missing field keeps its default, and numbers are limited so that no arithmetic on them can overflow.
class EvidenceReader {
public:
    EvidenceReader(const QJsonObject& object, const EvidenceMoment& now)
        : m_now(now)
        , m_object(object)
    {
    }
    template <typename T> void operator()(const char* name, T& value) const
    {
        if (const QJsonValue json = m_object.value(QLatin1StringView(name)); !json.isUndefined() && !json.isNull())
            read(json, value);
    }

private:
    template <typename Enum>
    static void readName(const QJsonValue& json, Enum& value, Enum last, QLatin1StringView (*nameOf)(Enum))
    {
        for (int i = 0; i <= int(last); ++i) {
            if (json.toString() == nameOf(Enum(i)))
                value = Enum(i);
        }
    }
    template <typename T> void read(const QJsonValue& json, QList<T>& list) const
    {
        const QJsonArray array = json.toArray();
        for (qsizetype i = 0; i < std::min(array.size(), EvidenceLedger::mostEntries); ++i)
            read(array.at(i), list.emplace_back());
    }
    template <typename T> void read(const QJsonValue& json, T& value) const
    {
        if constexpr (std::is_same_v<T, QByteArray>) {
            value = QByteArray::fromPercentEncoding(json.toString().toUtf8());
        } else if constexpr (std::is_same_v<T, QString>) {
            value = json.toString();
        } else if constexpr (std::is_same_v<T, quint64>) {
            value = json.toString().toULongLong(nullptr, 16);
        } else if constexpr (std::is_same_v<T, SteadyTime>) {
            value = m_now.steadyOf(std::clamp<qint64>(json.toInteger(), 1, m_now.wallMs + maximumTtlMs));
        } else if constexpr (std::is_same_v<T, Milliseconds>) {
            value = Milliseconds(std::clamp<qint64>(json.toInteger(), 0, maximumTtlMs));
        } else if constexpr (std::is_same_v<T, bool> || std::is_same_v<T, std::optional<bool>>) {
            value = json.toBool();
        } else if constexpr (std::is_same_v<T, TraceFinding::Kind>) {
            readName(json, value, TraceFinding::Kind::Contention, traceKindName);
        } else if constexpr (std::is_same_v<T, TraceSeverity>) {
            readName(json, value, TraceSeverity::Critical, traceSeverityName);
        } else if constexpr (std::is_same_v<T, TraceCertainty>) {
            readName(json, value, TraceCertainty::Probable, traceCertaintyName);
        } else if constexpr (std::is_same_v<T, TokenScope>) {
            readName(json, value, TokenScope::Timed, tokenScopeName);
        } else if constexpr (std::is_same_v<T, StoryStep>) {
            readName(json, value, StoryStep::Gap, storyStepName);
        } else if constexpr (std::is_same_v<T, qint32>) {
            value = json.toInt();
        } else if constexpr (std::is_same_v<T, qint64>) {
            value = std::clamp<qint64>(json.toInteger(), 0, m_now.wallMs + maximumTtlMs);
        } else {
            const EvidenceReader nested(json.toObject(), m_now);
            storedFields(nested, value);
        }
    }

    const EvidenceMoment m_now;
    const QJsonObject m_object;
};

} // namespace

void writeEvidenceJson(
    const LedgerEntries& entries, const EvidenceMoment& now, const std::function<void(const QByteArray&)>& write)
{
    QList<LedgerEntries::const_iterator> recent;
    for (auto it = entries.begin(); it != entries.end(); ++it) {
        if (it->changedAt > now.steady - storedEvidenceLifetime)
            recent.append(it);
    }
    std::ranges::sort(recent, std::greater(), [](const auto& it) { return it->changedAt; });
    recent.resize(std::min(recent.size(), EvidenceLedger::mostEntries));

    write(R"({"locks":[)");
    for (const auto& it : std::as_const(recent)) {
        PlacedEntry placed(it.key(), *it);
        placed.second.hold.waiters = placed.second.hold.waiters.mid(0, mostStoredWaiters);
        if (it != recent.constFirst())
            write(",");
        write(QJsonDocument(EvidenceWriter(now).valueOf(placed).toObject()).toJson(QJsonDocument::Compact));
    }
    write(R"(],"version":)" + QByteArray::number(evidenceFileVersion) + "}\n");
}

Result<LedgerEntries> evidenceFromJson(const QByteArray& text, const EvidenceMoment& now)
{
    const Result<QJsonObject> document = parseVersionedJson(text, { evidenceFileVersion });
    if (!document)
        return fail(document.error());
    QList<PlacedEntry> stored;
    EvidenceReader(*document, now)("locks", stored);
    LedgerEntries entries;
    for (auto& [place, entry] : stored) {
        // An entry from the future was written under another clock setting, so its ages would be wrong.
        if (entry.changedAt == unknownTime || entry.changedAt > now.steady + std::chrono::seconds(5))
            continue;
        if (entry.mistakesSeenAt == unknownTime)
            entry.mistakes.clear();
        if (entry.hold.observedUntil == unknownTime || entry.hold.heldSince == unknownTime)
            entry.tokenIds.clear();
        if (entry.hold.quietSince == unknownTime)
            entry.hold.tracedUntil = unknownTime;
        if (entry.hold.waitersSeenAt == unknownTime)
            entry.hold.waiters.clear();
        completeFindings(entry.mistakes, place.first, entry.mistakesSeenAt);
        completeFindings(entry.hold.findings, place.first, entry.hold.observedUntil);
        entries.insert(place, entry);
    }
    return entries;
}

} // namespace lockscope
