// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/bytetests.h"
#include "families/model/elements.h"
#include "families/model/families.h"
#include "families/model/jobname.h"

#include "base/text/bytetext.h"
#include "families/model/ownlockrule.h"

#include <QCoreApplication>
#include <QJsonDocument>
#include <QJsonObject>

namespace lockscope {

namespace {

constexpr const char* digestAndLocked
    = QT_TRANSLATE_NOOP("lockscope::Rules", "a hash named uniquejobs:DIGEST:LOCKED that stores job IDs");
constexpr const char* prefixedAndLocked = QT_TRANSLATE_NOOP("lockscope::Rules",
    "a hash named PREFIX:DIGEST:LOCKED that stores Sidekiq job IDs, each with a timestamp or description");
constexpr const char* jobRule = QT_TRANSLATE_NOOP("lockscope::Rules", "Sidekiq job ID");
constexpr const char* digestRole = QT_TRANSLATE_NOOP("lockscope::Roles", "digest of the job");
constexpr const char* queuedRole = QT_TRANSLATE_NOOP("lockscope::Roles", "jobs queued for the lock");
constexpr const char* primedRole = QT_TRANSLATE_NOOP("lockscope::Roles", "jobs that are acquiring the lock");
constexpr const char* infoRole = QT_TRANSLATE_NOOP("lockscope::Roles", "description of the lock");
constexpr const char* indexRole = QT_TRANSLATE_NOOP("lockscope::Roles", "index of all job digests");

constexpr QByteArrayView lockedSuffix = ":LOCKED";
constexpr QByteArrayView family = "uniquejobs:";

// Version 9 keeps a description in the hash and has no queue; version 8 keeps a time and lets jobs wait for an element
// of QUEUED.
constexpr const char* sidekiqUniqueJobsReleaseBody = R"(local job = ARGV[1]
local described = redis.call('HGET', KEYS[1], job)
if not described then
    job = redis.call('HLEN', KEYS[1]) <= 10000 and redis.call('HKEYS', KEYS[1])[1] or ''
    if ARGV[2] ~= '1' or job == '' then return {'changed', job} end
    described = redis.call('HGET', KEYS[1], job)
end
redis.call('HDEL', KEYS[1], job)
if redis.call('EXISTS', KEYS[1]) == 0 then
    for i = 6, #KEYS do
        if KEYS[i] ~= KEYS[1] then redis.call('ZREM', KEYS[i], ARGV[3]) end
    end
    redis.call('DEL', KEYS[2], KEYS[4], KEYS[5])
end
if string.sub(described, 1, 1) ~= '{' and KEYS[3] ~= KEYS[1] then
    redis.call('LPUSH', KEYS[3], '1')
    redis.call('PEXPIRE', KEYS[3], 5000)
end
return {'released', job}
)";

constexpr const char* compareJob = R"(local shown = ARGV[1]
if redis.call('HEXISTS', KEYS[1], shown) == 0 then
    return {'changed', redis.call('HLEN', KEYS[1]) <= 10000 and redis.call('HKEYS', KEYS[1])[1] or ''}
end
if redis.call('HLEN', KEYS[1]) > 1 then return {'shared', redis.call('HLEN', KEYS[1])} end
)";
constexpr const char* digestKeys = R"(for _, i in ipairs({ 2, 4, 5 }) do
    if beside(i) then leased[#leased + 1] = KEYS[i] end
end
)";
constexpr const char* reaped = QT_TRANSLATE_NOOP("lockscope::Recipes",
    "This lock cannot be taken over. Every 600 s, the sidekiq-unique-jobs gem removes any lock that has no matching "
    "job.");

/// Where `uniquejobs:` begins, at the start of the key or behind a colon; -1: nowhere, or no digest follows.
qsizetype digestStart(QByteArrayView key)
{
    const qsizetype start = key.indexOf(family);
    if (start < 0 || (start > 0 && key[start - 1] != ':'))
        return -1;
    qsizetype end = start + family.size();
    while (end < key.size() && ((key[end] >= '0' && key[end] <= '9') || (key[end] >= 'a' && key[end] <= 'f')))
        ++end;
    const qsizetype digits = end - start - family.size();
    const bool ends = end == key.size() || key[end] == ':';
    return ends && digits >= 32 && digits <= 64 ? start : -1;
}

bool isDigestDigits(QByteArrayView bytes) { return bytes.size() >= 32 && bytes.size() <= 64 && isLowerHex(bytes); }

/// Where the digest of a lock begins that has another prefix than `uniquejobs:`: `PREFIX:DIGEST:LOCKED`, or
/// `PREFIX:DIGEST:RUN:LOCKED`. -1: nowhere.
qsizetype prefixedDigestStart(QByteArrayView key)
{
    if (!key.endsWith(lockedSuffix))
        return -1;
    QByteArrayView digest = key.chopped(lockedSuffix.size());
    if (digest.endsWith(":RUN"))
        digest.chop(4);
    const qsizetype start = digest.lastIndexOf(':') + 1;
    return start > 1 && isDigestDigits(digest.sliced(start)) ? start : -1;
}

/// Sidekiq's id of a job, with the time or the description that the gem keeps with it.
bool isJob(const KeyElement& field)
{
    bool isTime = false;
    const double seconds = field.value.toDouble(&isTime);
    return field.name.size() == 24 && isLowerHex(field.name)
        && ((isTime && isEpochMs(seconds * 1000)) || field.value.startsWith('{'));
}

constexpr const char* digestIsNoLock = QT_TRANSLATE_NOOP(
    "lockscope::OwnLocks", "sidekiq-unique-jobs keeps its holders in DIGEST:LOCKED, so its jobs may ignore this key");

class SidekiqUniqueJobs final : public TypedFamily<KeyType::Hash> {
public:
    [[nodiscard]] QLatin1StringView name() const override { return QLatin1StringView("sidekiq-unique-jobs"); }

    [[nodiscard]] FamilyFacts facts() const override
    {
        return { "sidekiq-unique-jobs 8 and 9 (Ruby)",
            "`uniquejobs:DIGEST:LOCKED`: hash; 8 also `DIGEST`, `:QUEUED`, `:PRIMED`, `:INFO`; index "
            "`uniquejobs:digests`",
            "the field is the job ID; version 9 also stores worker, queue, limit and time",
            "none unless `lock_ttl` is set",
            QT_TRANSLATE_NOOP("lockscope::Afterwards",
                "the job keeps running. Every 600 s, the gem removes locks that have no matching job") };
    }

    [[nodiscard]] Recognition recognise(const KeySample& sample) const override
    {
        if (sample.type != KeyType::Hash || !sample.key.endsWith(lockedSuffix) || sample.elements.empty())
            return {};
        if (digestStart(sample.key) >= 0)
            return { 0.97F, digestAndLocked };
        const bool isPrefixed = prefixedDigestStart(sample.key) > 0 && everyElement(sample, isJob);
        return isPrefixed ? Recognition { 0.92F, prefixedAndLocked } : Recognition {};
    }

    [[nodiscard]] LockReading read(const KeySample& sample) const override
    {
        LockReading reading;
        for (const KeyElement& job : sample.elements) {
            // Version 8 stores the time of acquisition as the value, version 9 in a JSON object.
            const QJsonObject described
                = job.value.startsWith('{') ? QJsonDocument::fromJson(job.value).object() : QJsonObject();
            const double takenMs = described.value(QLatin1StringView("time")).toDouble(job.value.toDouble()) * 1000;
            if (isEpochMs(takenMs))
                reading.sinceMs = reading.sinceMs == 0 ? qint64(takenMs) : std::min(reading.sinceMs, qint64(takenMs));
            reading.holders.push_back(
                { job.name, -1, 1, LockMode::Exclusive, isEpochMs(takenMs) ? qint64(takenMs) : 0 });
            const bool several = described.value(QLatin1StringView("limit")).toInteger(1) > 1;
            if (several || sample.size > 1)
                reading.mode = LockMode::Semaphore;
        }
        for (LockHolder& holder : reading.holders)
            holder.mode = reading.mode;
        sortByToken(reading.holders);
        reading.held = !reading.holders.empty();
        return reading;
    }

    [[nodiscard]] QList<OwnerHint> ownerHints(const QByteArray& token) const override
    {
        return { { "job", displayText(token, 80), jobRule } };
    }

    [[nodiscard]] JobSource jobSource(const KeySample& sample) const override
    {
        // Version 9 describes the job in the lock. Version 8 uses another key, if `lock_info` is enabled.
        if (!sample.elements.empty() && sample.elements.front().value.startsWith('{'))
            return { .name = jobNameIn(sample.elements.front().value, "worker") };
        return { .key = withoutSuffix(sample.key, lockedSuffix) + ":INFO", .type = KeyType::String, .field = "worker" };
    }

    [[nodiscard]] std::optional<QByteArray> jobStorePrefix(const QByteArray& key) const override
    {
        if (const qsizetype at = key.indexOf(family); at >= 0)
            return key.first(at);
        // PREFIX:DIGEST. A longer prefix may or may not begin with a namespace.
        const QByteArray digest = withoutSuffix(withoutSuffix(key, lockedSuffix), ":RUN");
        return digest.count(':') == 1 ? std::optional(QByteArray()) : std::nullopt;
    }

    [[nodiscard]] QByteArray lockKeyOf(const QByteArray& name) const override
    {
        const QByteArray digest = withoutSuffix(name, ":RUN");
        const bool isDigest = digestStart(name) >= 0 && isDigestDigits(digest.sliced(digest.lastIndexOf(':') + 1));
        return isDigest ? name + lockedSuffix.toByteArray() : QByteArray();
    }

    [[nodiscard]] bool isAuxiliary(QByteArrayView key, KeyType type) const override
    {
        switch (type) {
        case KeyType::String:
            return digestStart(key) >= 0;
        case KeyType::List:
            return (key.endsWith(":QUEUED") || key.endsWith(":PRIMED")) && digestStart(key) >= 0;
        case KeyType::SortedSet:
            return key.endsWith("uniquejobs:digests") || key.endsWith("uniquejobs:expiring_digests");
        case KeyType::Hash:
        case KeyType::Set:
        case KeyType::Other:
            break;
        }
        return false;
    }

    [[nodiscard]] QList<AuxiliaryKey> auxiliaryKeys(const QByteArray& key) const override
    {
        const QByteArray digest = withoutSuffix(key, lockedSuffix);
        return { { digest, digestRole }, { digest + ":QUEUED", queuedRole }, { digest + ":PRIMED", primedRole },
            { digest + ":INFO", infoRole }, { indexes(key, "digests").constFirst(), indexRole } };
    }

    [[nodiscard]] WaiterSource waiters(const QByteArray& /*key*/) const override
    {
        return { WaiterSource::Kind::None, {},
            QT_TRANSLATE_NOOP("lockscope::Waiters",
                "Version 9 of the gem does not store waiters. In version 8, jobs block in BLMOVE, but CLIENT LIST does "
                "not show which key they are waiting for.") };
    }

    [[nodiscard]] ReleaseRecipe releaseRecipe() const override
    {
        static const QByteArray source = recipeFor(KeyType::Hash, sidekiqUniqueJobsReleaseBody);
        return { source,
            QT_TRANSLATE_NOOP("lockscope::Recipes",
                "Removes this job from the lock. If no other job holds the lock, the lock's digest, description and "
                "index entries are also deleted. With version 8 of the gem, this action also wakes a waiting job. The "
                "removed job keeps running.") };
    }

    [[nodiscard]] QList<QByteArray> releaseKeys(const QByteArray& key) const override
    {
        const QByteArray digest = withoutSuffix(key, lockedSuffix);
        return QList<QByteArray> { key, digest, digest + ":QUEUED", digest + ":PRIMED", digest + ":INFO" }
        + indexes(key, "digests") + indexes(key, "expiring_digests");
    }

    [[nodiscard]] QList<QByteArray> releaseArguments(const QByteArray& key) const override
    {
        return { withoutSuffix(key, lockedSuffix) };
    }

    [[nodiscard]] ActRecipe actRecipe(LockAct act) const override
    {
        if (act == LockAct::TakeOver || act == LockAct::HandBack)
            return { {}, leaseActExplanation(act), reaped };
        if (!needsTtl(act))
            return LockFamily::actRecipe(act);
        return { leaseActScript(act, { KeyType::Hash, compareJob, {}, {}, digestKeys }), leaseActExplanation(act) };
    }

    [[nodiscard]] const char* restoreObstacle() const override
    {
        return QT_TRANSLATE_NOOP("lockscope::Restore",
            "the lock's digest and index entry were not saved, so the gem would never clean up the restored lock");
    }

    [[nodiscard]] OwnLockRule ownLockRule(const QByteArray& key) const override
    {
        if (!lockKeyOf(key).isEmpty())
            return { .claim = NameClaim::Certain, .doubt = digestIsNoLock };
        const bool isNamed = key.endsWith(lockedSuffix) && digestStart(key) >= 0;
        return { .claim = isNamed ? NameClaim::Certain : NameClaim::None, .obstacle = ownLockOfWrongType };
    }

private:
    /// A prefix of the program's own is that of the digests alone: the index keeps its name, in the same namespace. How
    /// much of the key is the namespace cannot be told.
    [[nodiscard]] static QList<QByteArray> indexes(const QByteArray& key, const char* name)
    {
        if (const qsizetype start = digestStart(key); start >= 0)
            return { key.left(start) + family + name };
        constexpr qsizetype mostIndexes = 4;
        QList<QByteArray> all { family + QByteArray(name) };
        const qsizetype digest = prefixedDigestStart(key);
        for (qsizetype at = key.indexOf(':'); at >= 0 && at + 1 < digest && all.size() < mostIndexes;
             at = key.indexOf(':', at + 1))
            all.append(key.left(at + 1) + family + name);
        return all;
    }
};

} // namespace

std::unique_ptr<LockFamily> makeSidekiqUniqueJobsFamily() { return std::make_unique<SidekiqUniqueJobs>(); }

} // namespace lockscope
