// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/elements.h"
#include "families/model/families.h"
#include "families/model/stringfamily.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

constexpr const char* fileLock = QT_TRANSLATE_NOOP("lockscope::Rules",
    "a key in Nextcloud's format, PREFIX/lockfiles/HASH, that stores a reader count or the word 'exclusive'");
constexpr const char* onlyShared = QT_TRANSLATE_NOOP(
    "lockscope::Recipes", "The value is a reader count or an exclusive marker, so it cannot be replaced with a token.");

constexpr QByteArrayView folder = "/lockfiles/";

// As Nextcloud itself gives one shared lock back. Whose it was is not known.
constexpr const char* nextcloudReleaseBody = R"(local held = redis.call('GETRANGE', KEYS[1], 0, 1024)
if ARGV[2] ~= '1' and ARGV[1] ~= held then return {'changed', held} end
local readers = tonumber(held)
if readers and readers > 1 then redis.call('DECR', KEYS[1]) else redis.call('DEL', KEYS[1]) end
return {'released', held}
)";

bool isExclusive(QByteArrayView value) { return value == "exclusive" || value == "\"exclusive\"" || value == "-1"; }

Recognition recogniseNextcloud(const KeySample& sample)
{
    const qsizetype at = sample.key.lastIndexOf(folder);
    const bool named = at >= 0 && sample.key.size() == at + folder.size() + 32;
    return named && (isExclusive(sample.value) || isDigits(sample.value, 9)) ? Recognition { 0.95F, fileLock }
                                                                             : Recognition {};
}

class NextcloudFamily final : public StringFamily {
public:
    using StringFamily::StringFamily;

    [[nodiscard]] LockReading read(const KeySample& sample) const override
    {
        if (isExclusive(sample.value))
            return StringFamily::read(sample);
        const qint64 readers = sample.value.toLongLong();
        return { LockMode::Read, { { sample.value, -1, std::max<qint64>(readers, 1), LockMode::Read } }, readers > 0,
            std::nullopt };
    }
    [[nodiscard]] std::optional<ReleaseTransaction> releaseTransaction(const QByteArray& /*key*/) const override
    {
        return ReleaseTransaction { .countsReaders = true };
    }
    [[nodiscard]] ReleaseRecipe releaseRecipe() const override
    {
        static const QByteArray source = recipeFor(KeyType::String, nextcloudReleaseBody);
        return { source,
            QT_TRANSLATE_NOOP("lockscope::Recipes",
                "Removes the writer or one reader if the value has not changed. Other readers keep the lock. Lockscope "
                "cannot determine which client was removed.") };
    }
};

} // namespace

std::unique_ptr<LockFamily> makeNextcloudFamily()
{
    return std::make_unique<NextcloudFamily>(StringFamily::Description {
        .name = "nextcloud",
        .facts = { "Nextcloud and ownCloud file locks (PHP)", "`PREFIX/lockfiles/HASH`: string",
            "none: the number of readers, or `exclusive`", "1 h, reset on every acquisition",
            QT_TRANSLATE_NOOP("lockscope::Afterwards",
                "the holder keeps using the file. When it later unlocks the file, it may remove another holder's "
                "lock") },
        .recognise = recogniseNextcloud,
        .sizes = { 1, 11 },
        .ownerHints = noOwnerHints,
        .takeOverObstacle = onlyShared,
    });
}

} // namespace lockscope
