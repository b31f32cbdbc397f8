// SPDX-License-Identifier: GPL-3.0-or-later
#include "memory/agefile.h"

#include "assessment/deadlinereading.h"
#include "assessment/rules/signs.h"
#include "assessment/thresholds.h"
#include "base/config/typedbytes.h"
#include "base/files/damagedfile.h"
#include "base/files/savefile.h"
#include "base/files/versionedjson.h"
#include "base/text/bytetext.h"
#include "base/text/jsonwriter.h"
#include "families/guessablevalue.h"
#include "families/publictoken.h"
#include "problems/storedservers.h"
#include "watch/holds/earlierholds.h"
#include "watch/holds/presumedgap.h"

#include <QFileInfo>
#include <QJsonArray>
#include <QJsonDocument>
#include <QJsonObject>
#include <QSet>

#include <algorithm>
#include <array>

using namespace Qt::StringLiterals;

namespace lockscope {

namespace {

constexpr int ageFileVersion = 1;
constexpr qint64 largestAgeFile = 32LL * 1024 * 1024;
constexpr qsizetype mostAgedDeployments = 16;
constexpr qsizetype longestAgedKey = 1024;
constexpr Milliseconds storedAgeLifetime = std::chrono::hours(7 * 24);
/// In the order of AgeDoubt.
constexpr std::array storedDoubtNames { ""_L1, "scripts"_L1, "save"_L1, "former_lfu"_L1, "unchecked"_L1,
    "rewritten"_L1 };

/// A hold is an array, because every command reads the file and objects take three times as long.
enum AgeColumn : quint8 { Db, Key, Print, Seen, FirstSeen, Idle, Doubt, Acquired, Deadline, Lease, Renewals, Beat };
/// An object that only the row of a stopped holder has.
constexpr qsizetype stopColumn = Beat + 1;

/// Empty unless the holder is known to have stopped. The token of `lock` is its fingerprint.
QJsonObject storedStopOf(const LockRecord& lock, const EvidenceMoment& now)
{
    QJsonObject stop;
    if (const RenewalRhythm* rhythm = lock.extras->rhythm.get(); rhythm && rhythm->overdue > 0) {
        stop.insert(u"period_ms", qint64(rhythm->periodMs));
        stop.insert(u"overdue", int(rhythm->overdue));
    }
    if (rules::connectionGone(lock)) {
        const LockDoubts& link = *lock.extras->doubts;
        const auto textOf = [&lock](const QByteArray& name) {
            const QByteArray& harmless = hasFingerprint(name, lock.token) ? lock.token : name;
            return QString::fromLatin1(harmless.left(longestAgedKey).toPercentEncoding(":/@#"));
        };
        stop.insert(u"client", textOf(link.identity));
        stop.insert(u"address", textOf(link.address));
        stop.insert(u"connected_ms", now.wallOf(link.lastConnected));
        stop.insert(u"gone_ms", now.wallOf(link.goneSince));
    }
    return stop;
}

void readStoredStop(LockRecord& lock, const QJsonObject& stop, const EvidenceMoment& now)
{
    const auto number
        = [&stop](QStringView name, qint64 most) { return std::clamp<qint64>(stop[name].toInteger(), 0, most); };
    const auto bytes
        = [&stop](QStringView name) { return QByteArray::fromPercentEncoding(stop[name].toString().toLatin1()); };

    if (lock.extras->rhythm && number(u"period_ms", INT32_MAX) > 0) {
        auto rhythm = std::make_shared<RenewalRhythm>(*lock.extras->rhythm);
        rhythm->periodMs = quint32(number(u"period_ms", INT32_MAX));
        rhythm->missed = rhythm->overdue = quint16(number(u"overdue", UINT16_MAX));
        lock.extras.set(&LockExtras::rhythm, std::move(rhythm));
    }

    auto link = std::make_shared<LockDoubts>();
    link->link = HolderLink::Gone;
    link->identity = bytes(u"client");
    link->address = bytes(u"address");
    link->lastConnected = now.steadyOf(number(u"connected_ms", now.wallMs));
    link->goneSince = now.steadyOf(number(u"gone_ms", now.wallMs));
    if (!link->identity.isEmpty() && link->lastConnected != unknownTime && link->goneSince != unknownTime)
        lock.extras.set(&LockExtras::doubts, std::move(link));
}

/// Writes the columns in the order of AgeColumn. The token of `lock` is its fingerprint.
void writeAgeRow(JsonWriter& json, const LockRecord& lock, const EvidenceMoment& now)
{
    static const QByteArray unescapedInKeys = " :/@{}[]|";
    const bool isExact = lock.acquiredAt != unknownTime && !lock.isAcquiredAtEarliest;

    json.beginArray();
    json.integer(lock.database);
    json.string(QByteArrayView(lock.key.toPercentEncoding(unescapedInKeys)));
    json.string(QString::fromLatin1(lock.token));
    json.integer(now.wallOf(lock.verifiedAt));
    json.integer(now.wallOf(lock.firstSeen));
    json.integer(lock.idleSeconds());
    json.string(storedDoubtNames[size_t(lock.ageDoubt)]);
    json.integer(isExact ? now.wallOf(lock.acquiredAt) : 0);
    json.integer(lock.hasDeadline() ? now.wallOf(lock.deadline) : 0);
    json.integer(lock.lease.count());
    json.integer(lock.renewals);
    json.integer(lock.extras->rhythm ? now.wallOf(lock.extras->rhythm->lastBeat) : 0);
    if (const QJsonObject stop = storedStopOf(lock, now); !stop.isEmpty())
        json.written(QJsonDocument(stop).toJson(QJsonDocument::Compact));
    json.endArray();
}

/// Empty if the row is invalid or obsolete. Numbers are limited, so that no arithmetic on them can overflow.
std::optional<LockRecord> holdOfAgeRow(const QJsonArray& row, const EvidenceMoment& now)
{
    const auto number
        = [&row](AgeColumn column, qint64 most) { return std::clamp<qint64>(row[column].toInteger(), 0, most); };
    const auto time = [&](AgeColumn column) { return now.steadyOf(number(column, now.wallMs + maximumTtlMs)); };
    LockRecord lock;
    lock.database = row[Db].toInt();
    lock.key = QByteArray::fromPercentEncoding(row[Key].toString().toLatin1());
    lock.token = row[Print].toString().toLatin1();
    lock.verifiedAt = time(Seen);
    lock.firstSeen = time(FirstSeen);
    lock.acquiredAt = time(Acquired);
    // A time in the future was written under another clock setting.
    const SteadyTime latest = now.steady + threshold::slack;
    if (lock.firstSeen == unknownTime || lock.verifiedAt < now.steady - storedAgeLifetime
        || std::max({ lock.verifiedAt, lock.firstSeen, lock.acquiredAt, time(Beat) }) > latest)
        return {};
    lock.setIdleSeconds(std::min(row[Idle].toInteger(-1), maximumTtlMs / 1000));
    const auto* const doubt = std::ranges::find(storedDoubtNames, row[Doubt].toString());
    lock.ageDoubt = doubt == storedDoubtNames.end() ? AgeDoubt::Unchecked : AgeDoubt(doubt - storedDoubtNames.begin());
    lock.deadline = time(Deadline) == unknownTime ? noDeadline : time(Deadline);
    lock.lease = Milliseconds(number(Lease, maximumTtlMs));
    lock.renewals = quint32(number(Renewals, 1 << 24));
    if (time(Beat) != unknownTime) {
        auto rhythm = std::make_shared<RenewalRhythm>();
        rhythm->lastBeat = time(Beat);
        lock.extras.set(&LockExtras::rhythm, std::move(rhythm));
    }
    if (row.size() > stopColumn)
        readStoredStop(lock, row[stopColumn].toObject(), now);
    return lock;
}

ServerHolds holdsOfAgeSection(const QJsonObject& section, const EvidenceMoment& now)
{
    ServerHolds ages { serversOfStoredJson(section[u"servers"].toArray()), {},
        serversOfStoredJson(section[u"predecessors"].toArray()) };
    ages.runningAt = now.steadyOf(std::clamp<qint64>(section[u"running_ms"].toInteger(), 0, now.wallMs));

    const QJsonArray rows = section[u"holds"].toArray();
    ages.holds.reserve(std::min(size_t(rows.size()), mostStoredAges));
    for (qsizetype i = 0; i < rows.size() && ages.holds.size() < mostStoredAges; ++i) {
        const QJsonArray row = rows[i].toArray();
        if (std::optional<LockRecord> hold = row.size() > Beat ? holdOfAgeRow(row, now) : std::nullopt)
            ages.holds.push_back(std::move(*hold));
    }
    return ages;
}

/// Writes the fields of a section with at most `room` holds, and subtracts these from it.
void writeAgeSection(JsonWriter& json, const ServerHolds& ages, size_t& room, const EvidenceMoment& now)
{
    const auto writeServers = [&json](QByteArrayView name, const QList<ServerIdentity>& servers) {
        json.name(name);
        json.written(QJsonDocument(storedServersJson(servers)).toJson(QJsonDocument::Compact));
    };
    writeServers("servers", ages.servers);
    if (!ages.predecessors.isEmpty())
        writeServers("predecessors", ages.predecessors);
    if (ages.runningAt != unknownTime)
        json.field("running_ms", now.wallOf(ages.runningAt));

    json.beginArray("holds");
    for (size_t i = 0; i < ages.holds.size() && room > 0; ++i, --room)
        writeAgeRow(json, ages.holds[i], now);
    json.endArray();
}

/// Builds no QJsonDocument, which takes several times as long, because a command waits for its last save.
QByteArray ageFileText(const ServerHolds& own, const std::vector<ServerHolds>& others, const EvidenceMoment& now)
{
    return jsonLine([&](JsonWriter& json) {
        json.field("version", ageFileVersion);
        size_t room = mostStoredAges;
        writeAgeSection(json, own, room, now);

        if (!others.empty()) {
            room = mostStoredAges;
            json.objects(
                "others", others, [&](const ServerHolds& section) { writeAgeSection(json, section, room, now); });
        }
    });
}

SteadyTime lastBeatOf(const LockRecord& lock)
{
    return lock.extras->rhythm ? lock.extras->rhythm->lastBeat : unknownTime;
}

/// A renewal shows only once the deadline has moved by more than the slack. If each of several quick commands stored
/// its own reading, none would see that much, and the holder would seem to have fallen silent.
void keepDeadlineOfLastRenewal(LockRecord& lock, const LockRecord& stored, SteadyTime now)
{
    const bool hasCrept = lock.hasDeadline() && lock.deadline > stored.deadline
        && !showsRenewal(DeadlineReading::of(stored), DeadlineReading::of(lock), now);
    const bool hasNewBeat = lastBeatOf(lock) > lastBeatOf(stored) + Milliseconds(10); // stored times are rounded
    if (hasCrept && !hasNewBeat && !isCappedDeadline(lock.deadline, now))
        lock.deadline = stored.deadline;
}

/// Any key that the operator names is read like a lock, whatever it stores.
bool mayRevealData(const LockRecord& lock)
{
    const PublicToken token(lock);
    return (verdictOf(lock) == Verdict::None && isGuessableData(lock.token)) || !(token || token.isShortNumber());
}

/// The holder may have renewed the lock since, which a later command can still presume.
bool mayStillBeHeld(const LockRecord& hold, SteadyTime now)
{
    return hold.deadline > now
        || now - hold.verifiedAt <= std::max(threshold::longestPresumedGap, longestRenewedGap(hold));
}

/// Another process may have stored a greater age since this one read the file.
std::vector<LockRecord> updatedHolds(const std::vector<LockRecord>& stored, const AgeUpdate& update, SteadyTime now)
{
    QHash<std::pair<qint32, QByteArray>, const LockRecord*> remaining;
    remaining.reserve(std::ssize(stored));
    for (const LockRecord& hold : stored) {
        if (!update.ended.contains({ hold.database, hold.key }))
            remaining.insert({ hold.database, hold.key }, &hold);
    }
    EarlierHolds earlier;
    earlier.replace(stored);

    std::vector<LockRecord> holds;
    holds.reserve(update.locks.size() + stored.size());
    for (LockRecord lock : update.locks) {
        const LockRecord* before = remaining.take({ lock.database, lock.key });
        if (!before && update.addsNoKeys)
            continue;
        if (before)
            std::ignore = earlier.recognize(lock, true);
        const PublicToken token(lock);
        lock.token = token ? QByteArray('#' + token.fingerprint().toLatin1()) : QByteArray(anyShortNumberPrint);
        if (before && before->token == lock.token)
            keepDeadlineOfLastRenewal(lock, *before, now);
        holds.push_back(std::move(lock));
    }
    for (const LockRecord& hold : stored) {
        if (remaining.remove({ hold.database, hold.key }) && mayStillBeHeld(hold, now))
            holds.push_back(hold);
    }
    return holds;
}

} // namespace

SteadyTime ServerHolds::lastSeenRunning() const
{
    SteadyTime latest = runningAt;
    for (const LockRecord& hold : holds)
        latest = std::max(latest, hold.verifiedAt);
    return latest;
}

Result<StoredAges> readAges(const QString& file, const EvidenceMoment& now)
{
    const Result<QJsonObject> read = readVersionedJson(file, largestAgeFile, { ageFileVersion });
    if (!read)
        return fail(read.error());

    StoredAges ages { holdsOfAgeSection(*read, now) };
    const QJsonArray others = read->value(u"others").toArray();
    for (qsizetype i = 0; i < std::min(others.size(), mostAgedDeployments); ++i)
        ages.others.push_back(holdsOfAgeSection(others[i].toObject(), now));
    return ages;
}

bool isAgeWorthStoring(const LockRecord& lock)
{
    const bool isStorable = lock.hasToken && lock.state != LockState::Stale && lock.key.size() <= longestAgedKey;
    return isStorable && lock.verifiedAt - lock.surelyHeldSince() > threshold::slack && !mayRevealData(lock);
}

Status saveAges(const QString& file, const AgeUpdate& update, const EvidenceMoment& now)
{
    if (update.addsNoKeys && !QFileInfo::exists(file))
        return {};

    FileLock fileLock(file);
    if (Status ready = makeFolderOf(file).and_then([&fileLock] { return fileLock.take(std::chrono::seconds(1)); });
        !ready)
        return ready;
    Result<StoredAges> read = contentsToUpdate(file, readAges(file, now));
    if (!read)
        return fail(read.error());
    StoredAges stored = std::move(*read);
    std::vector<ServerHolds> sections = std::move(stored.others);
    sections.insert(sections.begin(), std::move(static_cast<ServerHolds&>(stored)));

    // A process that has not learned the identity must not add its holds to those of an identified server.
    ServerLineage lineage = update.lineage;
    if (lineage.present.isEmpty())
        lineage.present = { ServerIdentity() };
    ServerHolds own { identifiedServers(lineage.present) };
    std::vector<ServerHolds> others;
    for (ServerHolds& section : sections) {
        lineage.inherit(section.servers, section.predecessors);
        if (lineage.originOf(section.servers) == ServerOrigin::ThisServer) {
            own.servers = unitedServers(own.servers, section.servers);
            own.runningAt = std::max(own.runningAt, section.lastSeenRunning());
            own.holds.insert(own.holds.end(), std::make_move_iterator(section.holds.begin()),
                std::make_move_iterator(section.holds.end()));
            continue;
        }
        std::erase_if(section.holds, [&now](const LockRecord& hold) { return !mayStillBeHeld(hold, now.steady); });
        if (!section.holds.empty() && std::ssize(others) < mostAgedDeployments)
            others.push_back(std::move(section));
    }
    if (update.addsNoKeys && own.holds.empty())
        return {};
    own.holds = updatedHolds(own.holds, update, now.steady);
    own.predecessors = lineage.predecessors;
    return saveFile(file, ageFileText(own, others, now));
}

} // namespace lockscope
