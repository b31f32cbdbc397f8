// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/bytetests.h"
#include "families/model/elements.h"
#include "families/model/families.h"
#include "families/model/ownlockrule.h"
#include "families/model/stringfamily.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

constexpr const char* bullNameAndToken
    = QT_TRANSLATE_NOOP("lockscope::Rules", "a random UUID in a job key of Bull, or of BullMQ's Elixir worker");
constexpr const char* otherPrefix
    = QT_TRANSLATE_NOOP("lockscope::Rules", "a random UUID in a key with the suffix of a Bull job lock");
constexpr const char* bullMqNameAndToken
    = QT_TRANSLATE_NOOP("lockscope::Rules", "a job key that contains a worker ID and counter in BullMQ's format");
constexpr const char* workerRule = QT_TRANSLATE_NOOP("lockscope::Rules", "the worker ID in the token");
constexpr const char* bullJobRole = QT_TRANSLATE_NOOP("lockscope::Roles", "job");
constexpr const char* bullStalledRole = QT_TRANSLATE_NOOP("lockscope::Roles", "jobs that may have stalled");
constexpr const char* bullInQueue
    = QT_TRANSLATE_NOOP("lockscope::Waiters", "Jobs wait in their queue rather than on this lock.");
constexpr const char* bullExplanation = QT_TRANSLATE_NOOP("lockscope::Recipes",
    "Deletes the job's lock if it still has this token. Bull checks for stalled jobs every 30 s and requeues this job "
    "within two checks. If the worker is still running, the job runs twice.");

constexpr const char* bullAfterwards = QT_TRANSLATE_NOOP("lockscope::Afterwards",
    "the worker keeps running and reports an error when the job finishes; the stalled-job check requeues the job");
constexpr const char* bullDanger = QT_TRANSLATE_NOOP("lockscope::Afterwards",
    "Releasing the lock marks the job as stalled, and a job that stalls twice fails permanently (`maxStalledCount` is "
    "1 by default). If the worker is dead, the lock expires when its TTL elapses");

constexpr QByteArrayView bullSuffix = ":lock";

Recognition recogniseBull(const KeySample& sample)
{
    if (sample.ttlMs < 0 || !sample.key.endsWith(bullSuffix) || !isUuidV4(sample.value) || sample.key.count(':') < 3)
        return {};
    const bool own = sample.key.startsWith("bull:") || sample.key.startsWith("{bull}:");
    return own ? Recognition { 0.85F, bullNameAndToken } : Recognition { 0.4F, otherPrefix };
}

Recognition recogniseBullMq(const KeySample& sample)
{
    const QByteArrayView value(sample.value);
    const qsizetype colon = value.indexOf(':');
    // The Python worker writes its UUID without dashes.
    const bool token = colon > 0 && sample.ttlMs >= 0 && sample.key.endsWith(bullSuffix)
        && (isUuidV4(value.first(colon)) || isUuidHex(value.first(colon), '4')) && isDecimal(value.sliced(colon + 1));
    // PREFIX:QUEUE:JOB:lock
    return token && sample.key.count(':') >= 3 ? Recognition { 0.92F, bullMqNameAndToken } : Recognition {};
}

QList<OwnerHint> hintsOfBullMq(const QByteArray& token)
{
    return { { "worker", QString::fromLatin1(token.left(token.indexOf(':'))), workerRule } };
}

constexpr const char* bullOverwritesLock = QT_TRANSLATE_NOOP("lockscope::OwnLocks",
    "Bull and BullMQ overwrite a job's lock when they start the job, so this lock would not keep a worker out. Pause "
    "the queue instead");

/// Bull numbers its jobs, and names the runs of a repeatable job `repeat:KEY:TIME`.
bool isGeneratedBullJobId(QByteArrayView id)
{
    return isDigits(id.startsWith("repeat:") ? id.sliced(id.lastIndexOf(':') + 1) : id);
}

/// A queue proves only the IDs that Bull generates, because scripts keep their own mutexes under a queue's prefix.
/// Applications also have keys that end in `:id` or `:meta`, so one of those alone proves nothing.
QList<QList<RelatedKeyTest>> bullJobProofs(const QByteArray& job)
{
    const auto hasField = [](const QByteArray& key, const char* name) {
        return RelatedKeyTest { { "HEXISTS", key, name }, "1" };
    };
    QList<QList<RelatedKeyTest>> proofs { { hasField(job, "opts"), hasField(job, "data"),
        hasField(job, "timestamp") } };

    // Both the prefix and the job ID can contain colons, as in `repeat:HASH:TIME`.
    constexpr int mostIdParts = 4;
    qsizetype end = job.lastIndexOf(':');
    for (int parts = 1; parts <= mostIdParts && end > job.indexOf(':'); ++parts) {
        const QByteArray queue = job.first(end + 1);
        end = job.lastIndexOf(':', end - 1);
        if (!isGeneratedBullJobId(QByteArrayView(job).sliced(queue.size())))
            continue;

        const RelatedKeyTest counter = relatedKeyOfType(queue + "id", "string");
        proofs += QList<QList<RelatedKeyTest>> { { hasField(queue + "meta", "opts.maxLenEvents") },
            { relatedKeyOfType(queue + "stalled-check", "string") },
            { counter, relatedKeyOfType(queue + "meta", "hash"), relatedKeyOfType(queue + "events", "stream") },
            { counter, relatedKeyOfType(queue + "wait", "list") } };
    }
    return proofs;
}

/// Both keep the lock of a job beside the job.
class BullFamily final : public StringFamily {
public:
    using StringFamily::StringFamily;

    [[nodiscard]] QList<AuxiliaryKey> auxiliaryKeys(const QByteArray& key) const override
    {
        const QByteArray job = withoutSuffix(key, bullSuffix);
        return { { job, bullJobRole }, { job.left(job.lastIndexOf(':') + 1) + "stalled", bullStalledRole } };
    }
    [[nodiscard]] JobSource jobSource(const KeySample& sample) const override
    {
        return { .key = withoutSuffix(sample.key, bullSuffix),
            .type = KeyType::Hash,
            .field = "name",
            .startField = "processedOn" };
    }
    [[nodiscard]] WaiterSource waiters(const QByteArray& /*key*/) const override
    {
        return { WaiterSource::Kind::None, {}, bullInQueue };
    }

    [[nodiscard]] OwnLockRule ownLockRule(const QByteArray& key) const override
    {
        OwnLockRule rule { .needsProof = true, .obstacle = bullOverwritesLock };
        if (!key.endsWith(bullSuffix) || key.count(':') < 3)
            return rule;

        const QByteArray prefix = key.first(key.indexOf(':'));
        if (prefix == "bull" || prefix == "{bull}")
            rule.claim = NameClaim::Certain;
        else if (prefix.endsWith("bull") || prefix.contains("bullmq") || key.contains(":bull:"))
            rule.claim = NameClaim::Possible;
        rule.proofs = bullJobProofs(withoutSuffix(key, bullSuffix));
        return rule;
    }
};

} // namespace

std::unique_ptr<LockFamily> makeBullFamily()
{
    return std::make_unique<BullFamily>(StringFamily::Description {
        .name = "bull",
        .facts = { "Bull (Node.js), and the Elixir worker of BullMQ, which writes the same token",
            "`bull:QUEUE:JOB:lock`: string, beside the job's hash", "UUID version 4 of the queue object",
            "30 s by default, renewed every 15 s", bullAfterwards, bullDanger, LockAct::Shorten },
        .recognise = recogniseBull,
        .sizes = { 36, 36 },
        .releaseExplanation = bullExplanation,
    });
}

std::unique_ptr<LockFamily> makeBullMqFamily()
{
    return std::make_unique<BullFamily>(StringFamily::Description {
        .name = "bullmq",
        .facts = { "BullMQ (Node.js, Python)", "`bull:QUEUE:JOB:lock`: string, beside the job's hash",
            "`WORKER:COUNTER`: the worker's UUID", "30 s by default, renewed after 15 s and then every 7.5 s",
            bullAfterwards, bullDanger, LockAct::Shorten },
        .recognise = recogniseBullMq,
        .sizes = { 34, maximumTokenBytes },
        .ownerHints = hintsOfBullMq,
        .releaseExplanation = bullExplanation,
    });
}

} // namespace lockscope
