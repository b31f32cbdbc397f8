// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/libraries/distributedlocktoken.h"
#include "families/model/bytetests.h"
#include "families/model/elements.h"
#include "families/model/families.h"
#include "families/model/ownerhints.h"
#include "families/model/ownlockrule.h"
#include "families/model/stringfamily.h"
#include "families/model/tokenshape.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

constexpr const char* distributedLockTokenRule = QT_TRANSLATE_NOOP("lockscope::Rules",
    "a key that has a TTL and contains a machine name, process ID and GUID in DistributedLock's format");
constexpr const char* distributedLockBareRule
    = QT_TRANSLATE_NOOP("lockscope::Rules", "a machine name, process ID and GUID in DistributedLock's format");
constexpr const char* readersRole = QT_TRANSLATE_NOOP("lockscope::Roles", "readers");
constexpr const char* distributedLockExplanation = QT_TRANSLATE_NOOP("lockscope::Recipes",
    "Deletes the key if it still holds this token. The holder detects the loss at its next renewal.");

constexpr const char* distributedLockVersion = "DistributedLock 2.8";

constexpr QByteArrayView waitingMark = "_WRITERWAITING";
constexpr QByteArrayView writerSuffix = ".writer";

QByteArray withoutMark(const QByteArray& value)
{
    return value.endsWith(waitingMark) ? value.chopped(waitingMark.size()) : value;
}

Recognition recogniseDistributedLock(const KeySample& sample)
{
    const QByteArray token = withoutMark(sample.value);
    const qsizetype guid = token.size() - 32;
    const bool shaped = guid >= 4 && token[guid - 1] == '_' && isLowerHex(QByteArrayView(token).sliced(guid))
        && decodeHostAndPid(token);
    if (!shaped)
        return {};
    return sample.ttlMs >= 0 ? Recognition { 0.92F, distributedLockTokenRule }
                             : Recognition { 0.6F, distributedLockBareRule };
}

QList<OwnerHint> hintsOfDistributedLock(const QByteArray& token) { return ownerHintsByShape(withoutMark(token)); }

class DistributedLockFamily final : public StringFamily {
public:
    using StringFamily::StringFamily;

    [[nodiscard]] LockReading read(const KeySample& sample) const override
    {
        const LockMode mode = sample.key.endsWith(writerSuffix) ? LockMode::Write : LockMode::Exclusive;
        if (sample.value.endsWith(waitingMark)) // a writer that keeps new readers out, but has to wait itself
            return { mode, {}, false, std::nullopt };
        return { mode, { { sample.value, -1, 1, mode } }, true, std::nullopt };
    }
    [[nodiscard]] QList<AuxiliaryKey> auxiliaryKeys(const QByteArray& key) const override
    {
        if (!key.endsWith(writerSuffix))
            return {};
        return { { excludingKey(key), readersRole } };
    }
    [[nodiscard]] QByteArray excludingKey(const QByteArray& key) const override
    {
        return key.endsWith(writerSuffix) ? withoutSuffix(key, writerSuffix) + ".readers" : QByteArray();
    }

    [[nodiscard]] QByteArray operatorToken(const QByteArray& /*holder*/, const QByteArray& who) const override
    {
        return distributedLockOperatorToken(who);
    }

    [[nodiscard]] OwnLockRule ownLockRule(const QByteArray& key) const override
    {
        const QByteArray readers = excludingKey(key);
        if (readers.isEmpty())
            return {};
        return { .proofs = { { relatedKeyOfType(readers, "set") } },
            .format
            = OwnLockFormat { .arguments = { readers }, .isBusy = "redis.pcall('TYPE', args[1]).ok == 'set'" } };
    }
};

} // namespace

std::unique_ptr<LockFamily> makeDistributedLockFamily()
{
    return std::make_unique<DistributedLockFamily>(StringFamily::Description {
        .name = "distributedlock",
        .facts
        = { "DistributedLock (.NET): mutex, and writer of the reader-writer lock", "`NAME`, `NAME.writer`: string",
            "`MACHINE_PID_GUID`, with the suffix `_WRITERWAITING` for a waiting writer",
            "30 s by default, renewed every 9 s",
            QT_TRANSLATE_NOOP("lockscope::Afterwards", "the holder's `HandleLostToken` fires at the next renewal") },
        .recognise = recogniseDistributedLock,
        .sizes = { 36, maximumTokenBytes },
        .fingerprints = { { "2e47b373b4dbd63ee966d2eb9fe24ed6a138ad4e", "release", distributedLockVersion },
            { "e95849a1757fe494b3c802dc09b717d0c074eb21", "extend", distributedLockVersion } },
        .ownerHints = hintsOfDistributedLock,
        .releaseExplanation = distributedLockExplanation,
    });
}

} // namespace lockscope
