// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/bytetests.h"
#include "families/model/families.h"
#include "families/model/ownlockrule.h"
#include "families/model/stringfamily.h"

#include <QCoreApplication>

namespace lockscope {

namespace {

constexpr const char* discourseOwnDeadline
    = QT_TRANSLATE_NOOP("lockscope::Rules", "the value is the key's expiry time in seconds");

constexpr const char* discourseVersion = "Discourse";

Recognition recogniseDiscourse(const KeySample& sample)
{
    if (sample.ttlMs < 0 || sample.serverMs == 0 || sample.value.size() != 10 || !isDecimal(sample.value))
        return {};
    // The key outlives the time that it holds by a second.
    const qint64 outlived = sample.serverMs + sample.ttlMs - sample.value.toLongLong() * 1000;
    if (outlived <= -500 || outlived >= 2500)
        return {};
    // Others write such times, too: the namespace of a site that is alone on its server tells, else the scripts.
    return sample.key.startsWith("default:") ? Recognition { 0.8F, discourseOwnDeadline }
                                             : Recognition { 0.4F, discourseOwnDeadline };
}

} // namespace

std::unique_ptr<LockFamily> makeDiscourseFamily()
{
    return std::make_unique<StringFamily>(StringFamily::Description {
        .name = "discourse",
        .facts = { "Discourse `DistributedMutex`", "`NAMESPACE:KEY`: string",
            "the expiry time in Unix seconds; clients that acquire in the same second share it",
            "60 s by default, plus 1 s; not renewed",
            QT_TRANSLATE_NOOP("lockscope::Afterwards",
                "the holder keeps running and later logs a warning that it held the lock too long") },
        .recognise = recogniseDiscourse,
        .sizes = { 10, 10 },
        .fingerprints = { { "bcec1d9b3bbcfb089dc0b7316771be9f011872b6", "lock", discourseVersion },
            { "3b63b9b6b4dc6687577905583bef6cfc531797f0", "unlock", discourseVersion } },
        .takeOverObstacle = expiryIsTheToken,
        .ownLockObstacle = ownLockIsDeadline,
    });
}

} // namespace lockscope
