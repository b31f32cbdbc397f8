// SPDX-License-Identifier: GPL-3.0-or-later
#include "deployment/memory/agefile.h"

#include "assessment/holdidentity.h"
#include "assessment/thresholds.h"
#include "base/files/savefile.h"
#include "base/files/versionedjson.h"
#include "base/text/bytetext.h"
#include "deployment/memory/storedservers.h"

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
constexpr qsizetype longestAgedKey = 1024;
constexpr Milliseconds storedAgeLifetime = std::chrono::hours(7 * 24);
/// In the order of AgeDoubt.
constexpr std::array storedDoubtNames { ""_L1, "scripts"_L1, "save"_L1, "former_lfu"_L1, "unchecked"_L1,
    "rewritten"_L1 };

/// A hold is an array, because every command reads the file and objects take three times as long.
enum AgeColumn : quint8 { Db, Key, Print, Seen, FirstSeen, Idle, Doubt, Acquired, Deadline, Lease, Renewals, Beat };

QJsonArray ageRowOf(const LockRecord& lock, const QByteArray& print, const EvidenceMoment& now)
{
    const bool isExact = lock.acquiredAt != unknownTime && !lock.isAcquiredAtEarliest;
    return { lock.database, QString::fromLatin1(lock.key.toPercentEncoding(" :/@{}[]|")), QString::fromLatin1(print),
        now.wallOf(lock.verifiedAt), now.wallOf(lock.firstSeen), lock.idleSeconds(),
        storedDoubtNames[size_t(lock.ageDoubt)], isExact ? now.wallOf(lock.acquiredAt) : 0,
        lock.hasDeadline() ? now.wallOf(lock.deadline) : 0, lock.lease.count(), qint64(lock.renewals),
        lock.extras->rhythm ? now.wallOf(lock.extras->rhythm->lastBeat) : 0 };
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
    return lock;
}

QByteArray ageFileText(const QList<ServerIdentity>& servers, const QJsonArray& rows)
{
    constexpr qsizetype mostAgedServers = 3;
    const QJsonArray identities = storedServersJson(servers.mid(0, mostAgedServers));
    const QJsonObject document { { u"version"_s, ageFileVersion }, { u"servers"_s, identities }, { u"holds"_s, rows } };
    return QJsonDocument(document).toJson(QJsonDocument::Compact) + '\n';
}

} // namespace

Result<StoredAges> readAges(const QString& file, const EvidenceMoment& now)
{
    StoredAges ages;
    const Result<QJsonObject> read = readVersionedJson(file, largestAgeFile, { ageFileVersion });
    if (!read)
        return fail(read.error());
    const QJsonObject& stored = *read;
    ages.servers = serversOfStoredJson(stored[u"servers"].toArray());
    const QJsonArray rows = stored[u"holds"].toArray();
    for (qsizetype i = 0; i < rows.size() && ages.holds.size() < mostStoredAges; ++i) {
        const QJsonArray row = rows[i].toArray();
        if (std::optional<LockRecord> hold = row.size() > Beat ? holdOfAgeRow(row, now) : std::nullopt)
            ages.holds.push_back(std::move(*hold));
    }
    return ages;
}

std::vector<SharedLock> holdsWorthStoring(const std::vector<SharedLock>& locks)
{
    std::vector<SharedLock> old;
    std::ranges::copy_if(locks, std::back_inserter(old), [](const SharedLock& lock) {
        return lock->hasToken && lock->state != LockState::Stale && lock->key.size() <= longestAgedKey
            && lock->verifiedAt - lock->surelyHeldSince() > threshold::slack;
    });
    if (old.size() > mostStoredAges) {
        std::ranges::nth_element(
            old, old.begin() + mostStoredAges, {}, [](const SharedLock& lock) { return lock->surelyHeldSince(); });
        old.resize(mostStoredAges);
    }
    return old;
}

Status saveAges(const QString& file, const QList<ServerIdentity>& servers, const std::vector<SharedLock>& locks,
    const EvidenceMoment& now)
{
    FileLock fileLock(file);
    if (Status ready = makeFolderOf(file).and_then([&fileLock] { return fileLock.take(std::chrono::seconds(1)); });
        !ready)
        return ready;
    const Result<StoredAges> stored = readAges(file, now);
    if (!stored && stored.error().kind == ErrorKind::NotSupported)
        return fail(stored.error());
    QJsonArray rows;
    QSet<std::pair<qint32, QByteArray>> places;
    for (const SharedLock& lock : locks) {
        places.insert({ lock->database, lock->key });
        rows.append(ageRowOf(*lock, '#' + tokenFingerprint(lock->token).toLatin1(), now));
    }
    const bool keepsOthers = stored && isSameDeployment(stored->servers, servers);
    for (size_t i = 0; keepsOthers && i < stored->holds.size() && size_t(rows.size()) < mostStoredAges; ++i) {
        const LockRecord& other = stored->holds[i];
        if (!places.contains({ other.database, other.key }) && other.deadline > now.steady)
            rows.append(ageRowOf(other, other.token, now));
    }
    return saveFile(file, ageFileText(servers.isEmpty() && stored ? stored->servers : servers, rows));
}

} // namespace lockscope
