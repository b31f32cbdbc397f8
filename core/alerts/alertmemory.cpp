// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertmemory.h"

#include "alerts/alertcondition.h"
#include "alerts/noticejson.h"
#include "base/config/typedbytes.h"
#include "families/publictoken.h"
#include "problems/storedservers.h"
#include "recording/recordedlock.h"

#include <QJsonArray>
#include <QJsonDocument>

namespace lockscope {

namespace {

using std::chrono::duration_cast;

QString latin(const QByteArray& bytes) { return QString::fromLatin1(bytes); }
QByteArray bytesIn(const QJsonObject& json, const char* name)
{
    return json.value(QLatin1StringView(name)).toString().toLatin1();
}
qint64 numberIn(const QJsonObject& json, const char* name) { return json.value(QLatin1StringView(name)).toInteger(); }

qint64 msUntil(SteadyTime time, SteadyTime now)
{
    return time == noDeadline ? -1 : std::max<qint64>(0, duration_cast<Milliseconds>(time - now).count());
}

qint64 msSince(SteadyTime time, const AlertMoment& moment)
{
    return std::max<qint64>(0, duration_cast<Milliseconds>(moment.now - time).count());
}

class MemoryWriter {
public:
    explicit MemoryWriter(const AlertMoment& moment)
        : m_moment(moment)
    {
    }
    void since(const char* name, SteadyTime time) { json.field(name, msSince(time, m_moment)); }
    void lock(const LockRecord& record);
    void finding(const AlertSubject& subject, const AlertFinding& finding, const QString& rule, qint64 group);

    JsonWriter json;

private:
    void doubts(const LockDoubts& doubts);

    const AlertMoment m_moment;
};

void MemoryWriter::doubts(const LockDoubts& doubts)
{
    json.beginObject("doubts");
    json.field("gone", doubts.link == HolderLink::Gone);
    json.field("identity", latin(doubts.identity));
    json.field("address", latin(doubts.address));
    since("last_ms", doubts.lastConnected);
    since("gone_ms", doubts.goneSince);
    json.field("usual_ms", doubts.usualHoldMs);
    json.field("usual_holds", doubts.usualHolds);
    json.field("times", doubts.holdFactorLog2);
    json.field("pattern", latin(doubts.pattern));
    if (doubts.isPolled()) {
        since("polled_ms", doubts.polledSince);
        since("last_polled_ms", doubts.lastPolled);
    }
    json.endObject();
}

void MemoryWriter::lock(const LockRecord& record)
{
    json.beginObject("lock");
    since("held_ms", record.surelyHeldSince()); // it is restored as a lower bound
    if (record.hasDeadline()) {
        json.field("ttl_ms", record.remaining(m_moment.now).count());
        // The next recorder recognizes the hold by its deadline, however long none was running.
        json.field("expires_ms", m_moment.wallMs + record.remaining(m_moment.now).count());
    }
    json.field("node", record.node);
    json.field("waiters", record.extras->waiters);
    json.field("owner", record.extras->owner);
    if (const PublicToken token(record); token)
        json.field("print", token.shownFingerprint());
    if (record.extras->doubts)
        doubts(*record.extras->doubts);
    if (const auto& rhythm = record.extras->rhythm) {
        since("beat_ms", rhythm->lastBeat);
        json.field("period_ms", rhythm->periodMs);
        json.field("overdue", rhythm->overdue);
    }
    json.endObject();
}

void MemoryWriter::finding(const AlertSubject& subject, const AlertFinding& finding, const QString& rule, qint64 group)
{
    // What is not known now has stopped the time of what waits for its time.
    const SteadyTime known = finding.unobservedSince.value_or(subject.unknownSince.value_or(m_moment.now));
    json.beginObject();
    json.field("rule", rule);
    writeMoment(json, "since", finding.sinceMs);
    json.field("ready", finding.isReady);
    json.field("announced", finding.isAnnounced);
    json.field("ready_ms", msUntil(finding.readyAt, known));
    json.field("ends_ms", msUntil(finding.endsAt, m_moment.now));
    json.field("waiters", finding.fewestWaiters);
    json.field("evidence", finding.evidence);
    if (finding.endedHoldMs)
        json.field("ended_hold_ms", *finding.endedHoldMs);
    if (finding.awaitsSuccessor)
        json.field("awaits_successor", true);
    json.field("group", group);
    if (finding.lock && !hasSameHolder(*finding.lock, *subject.lock))
        lock(*finding.lock);
    json.endObject();
}

std::shared_ptr<const LockDoubts> doubtsFrom(const QJsonObject& json, const AlertMoment& moment)
{
    if (json.isEmpty())
        return {};
    LockDoubts doubts;
    doubts.link = json.value(QStringLiteral("gone")).toBool() ? HolderLink::Gone : HolderLink::Unknown;
    doubts.identity = bytesIn(json, "identity");
    doubts.address = bytesIn(json, "address");
    doubts.lastConnected = moment.now - Milliseconds(numberIn(json, "last_ms"));
    doubts.goneSince = moment.now - Milliseconds(numberIn(json, "gone_ms"));
    doubts.usualHoldMs = quint32(numberIn(json, "usual_ms"));
    doubts.usualHolds = quint32(numberIn(json, "usual_holds"));
    doubts.holdFactorLog2 = quint8(numberIn(json, "times"));
    doubts.pattern = bytesIn(json, "pattern");
    if (json.contains(QStringLiteral("polled_ms"))) {
        doubts.polledSince = moment.now - Milliseconds(numberIn(json, "polled_ms"));
        doubts.lastPolled = moment.now - Milliseconds(numberIn(json, "last_polled_ms"));
    }
    return std::make_shared<const LockDoubts>(std::move(doubts));
}

SharedLock lockFromMemory(const QJsonObject& json, qint32 database, const QByteArray& key, const AlertMoment& moment)
{
    LockRecord record;
    record.key = key;
    record.database = database;
    record.node = quint16(numberIn(json, "node"));
    record.extras.set(&LockExtras::waiters, qint32(numberIn(json, "waiters")));
    record.token = bytesIn(json, "print");
    record.hasToken = !record.token.isEmpty();
    record.firstSeen = moment.now - Milliseconds(numberIn(json, "held_ms"));
    if (json.contains(QStringLiteral("ttl_ms"))) {
        const qint64 ttlMs = json.contains(u"expires_ms")
            ? std::max<qint64>(numberIn(json, "expires_ms"), 0) - moment.wallMs
            : numberIn(json, "ttl_ms");
        record.deadline = moment.now + Milliseconds(std::clamp<qint64>(ttlMs, 0, maximumTtlMs));
    }
    record.extras.set(&LockExtras::owner, json.value(QStringLiteral("owner")).toString());
    record.extras.set(&LockExtras::doubts, doubtsFrom(json.value(QStringLiteral("doubts")).toObject(), moment));
    if (json.contains(QStringLiteral("beat_ms"))) {
        RenewalRhythm rhythm;
        rhythm.lastBeat = moment.now - Milliseconds(numberIn(json, "beat_ms"));
        rhythm.periodMs = quint32(numberIn(json, "period_ms"));
        rhythm.missed = rhythm.overdue = quint16(numberIn(json, "overdue"));
        record.extras.set(&LockExtras::rhythm, std::make_shared<const RenewalRhythm>(std::move(rhythm)));
    }
    return SharedLock(std::move(record));
}

AlertSubject subjectFromMemory(const QJsonObject& json, const std::vector<AlertGroup*>& groups,
    const QList<AlertRule>& rules, const AlertMoment& moment)
{
    const QString lockName = QStringLiteral("lock");
    AlertSubject subject { qint32(numberIn(json, "db")), bytesIn(json, "key") };
    subject.count = numberIn(json, "count");
    subject.isCarried = true;
    subject.unknownSince = moment.now;
    if (json.contains(lockName))
        subject.lock = lockFromMemory(json.value(lockName).toObject(), subject.database, subject.key, moment);
    for (const QJsonValue& found : json.value(QStringLiteral("findings")).toArray()) {
        const QJsonObject kept = found.toObject();
        const QString name = kept.value(QStringLiteral("rule")).toString();
        const auto rule = std::find_if(
            rules.cbegin(), rules.cend(), [&name](const AlertRule& one) { return one.isOn && one.name == name; });
        const qint64 group = kept.value(u"group").toInteger(-1);
        if (rule == rules.cend() || group < 0 || group >= std::ssize(groups))
            continue;
        AlertFinding finding { rule - rules.cbegin(), momentFromJson(kept.value(QStringLiteral("since"))),
            moment.now + Milliseconds(numberIn(kept, "ready_ms")) };
        if (const qint64 ends = numberIn(kept, "ends_ms"); ends >= 0)
            finding.endsAt = moment.now + Milliseconds(ends);
        finding.fewestWaiters = qint32(numberIn(kept, "waiters"));
        finding.isReady = kept.value(QStringLiteral("ready")).toBool();
        finding.isAnnounced = kept.value(QStringLiteral("announced")).toBool();
        finding.evidence = kept.value(QStringLiteral("evidence")).toString();
        if (kept.contains(QStringLiteral("ended_hold_ms")))
            finding.endedHoldMs = numberIn(kept, "ended_hold_ms");
        finding.awaitsSuccessor = kept.value(QStringLiteral("awaits_successor")).toBool();
        finding.lock = kept.contains(lockName)
            ? lockFromMemory(kept.value(lockName).toObject(), subject.database, subject.key, moment)
            : subject.lock;
        finding.group = groups[size_t(group)];
        subject.findings.push_back(finding);
    }
    return subject;
}

} // namespace

QByteArray alertMemoryJson(const AlertGrouper& grouper, const AlertSubjects& subjects, const QList<AlertRule>& rules,
    const VisibilityAlerts::Memory& visibility, const WatchStatus& status, const QList<ServerIdentity>& servers,
    const AlertMoment& moment)
{
    MemoryWriter to(moment);
    JsonWriter& json = to.json;
    json.beginObject();
    json.beginArray("groups");
    QHash<const AlertGroup*, qint64> numbers;
    for (const AlertGroup& group : grouper.groups()) {
        numbers.insert(&group, numbers.size());
        Notice last = grouper.noticeOf(group, status, moment);
        last.state = group.state;
        json.beginObject();
        json.field("cause", qint64(group.cause.kind));
        json.field("name", group.cause.name);
        json.field("told", group.isTold);
        json.field("pending_told", group.isPendingTold);
        json.field("told_rule", group.toldAs.rule);
        json.field("told_severity", alertSeverityName(group.toldAs.severity));
        to.since("joined_ms", group.lastJoined);
        to.since("ended_ms", group.endedAt);
        json.name("notice");
        writeNotice(json, last);
        json.endObject();
    }
    json.endArray();
    json.objects("subjects", subjects, [&](const auto& entry) {
        const AlertSubject& subject = entry.second;
        json.field("db", subject.database);
        json.field("key", latin(subject.key));
        json.field("count", subject.count);
        if (subject.lock)
            to.lock(*subject.lock);
        json.array("findings", subject.findings, [&](const AlertFinding& finding) {
            to.finding(subject, finding, rules[finding.rule].name, numbers.value(finding.group, -1));
        });
    });
    if (!visibility.hiddenWhy.isEmpty()) {
        json.field("hidden", visibility.hiddenWhy);
        json.field("hidden_since_ms", visibility.hiddenSinceMs);
    }
    json.field("blind", visibility.outageId);
    writeMoment(json, "blind_since", visibility.outageSinceMs);
    // The search for a server's other addresses reads only the end of each file.
    json.name("servers");
    json.written(QJsonDocument(storedServersJson(servers)).toJson(QJsonDocument::Compact));
    json.endObject();
    return json.take();
}

QList<ServerIdentity> serversOfAlertMemory(const QJsonObject& memory)
{
    return serversOfStoredJson(memory.value(QStringLiteral("servers")).toArray());
}

AlertMemory alertMemoryFrom(const QJsonObject& memory, const QList<AlertRule>& rules, const AlertMoment& moment)
{
    AlertMemory found;
    std::vector<AlertGroup*> groups;
    for (const QJsonValue& value : memory.value(QStringLiteral("groups")).toArray()) {
        const QJsonObject json = value.toObject();
        AlertGroup& group = found.groups.emplace_back();
        group.cause = { AlertCause::Kind(std::clamp<qint64>(numberIn(json, "cause"), 0, int(AlertCause::Kind::Crowd))),
            json.value(QStringLiteral("name")).toString() };
        group.last = noticeFromJson(json.value(QStringLiteral("notice")).toObject());
        group.state = group.last.state;
        group.isTold = json.value(QStringLiteral("told")).toBool();
        group.isPendingTold = json.value(QStringLiteral("pending_told")).toBool();
        group.toldAs = {
            json.value(QStringLiteral("told_rule")).toString(),
            alertSeverityByName(json.value(QStringLiteral("told_severity")).toString()).value_or(AlertSeverity::Warning)
        };
        group.lastJoined = moment.now - Milliseconds(numberIn(json, "joined_ms"));
        group.endedAt = moment.now - Milliseconds(numberIn(json, "ended_ms"));
        group.lastMembers = size_t(group.last.keyCount);
        groups.push_back(&group);
    }
    for (const QJsonValue& value : memory.value(QStringLiteral("subjects")).toArray())
        found.subjects.push_back(subjectFromMemory(value.toObject(), groups, rules, moment));
    found.visibility = { .outageId = memory.value(QStringLiteral("blind")).toString(),
        .outageSinceMs = momentFromJson(memory.value(QStringLiteral("blind_since"))),
        .hiddenWhy = memory.value(QStringLiteral("hidden")).toString(),
        .hiddenSinceMs = numberIn(memory, "hidden_since_ms") };
    found.servers = serversOfAlertMemory(memory);
    return found;
}

} // namespace lockscope
