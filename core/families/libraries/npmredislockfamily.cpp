// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/model/bytetests.h"
#include "families/model/families.h"
#include "families/model/ownlockrule.h"
#include "families/model/stringfamily.h"

#include <QCoreApplication>

#include <cstdlib>

namespace lockscope {

namespace {

constexpr const char* npmRedisLockNameAndToken
    = QT_TRANSLATE_NOOP("lockscope::Rules", "a key prefixed with 'lock.' that has a 13-digit value and a TTL");
constexpr const char* npmRedisLockOwnDeadline
    = QT_TRANSLATE_NOOP("lockscope::Rules", "a key prefixed with 'lock.' whose 13-digit value matches its expiry time");

Recognition recogniseNpmRedisLock(const KeySample& sample)
{
    const bool token
        = sample.ttlMs >= 0 && sample.value.size() == 13 && sample.key.startsWith("lock.") && isDecimal(sample.value);
    if (!token)
        return {};
    // The writer's clock may be off by some seconds.
    const qint64 error = sample.serverMs + sample.ttlMs - sample.value.toLongLong();
    return std::abs(error) < 5000 ? Recognition { 0.88F, npmRedisLockOwnDeadline }
                                  : Recognition { 0.7F, npmRedisLockNameAndToken };
}

} // namespace

std::unique_ptr<LockFamily> makeNpmRedisLockFamily()
{
    return std::make_unique<StringFamily>(StringFamily::Description {
        .name = "npm-redis-lock",
        .facts = { "redis-lock (Node.js)", "`lock.NAME`: string", "the expiry time in Unix milliseconds",
            "5 s by default, not renewed",
            QT_TRANSLATE_NOOP("lockscope::Afterwards",
                "the holder keeps running and deletes the key when it finishes, even if another client holds the lock. "
                "It skips the deletion only if its own clock shows that the lock has expired") },
        .recognise = recogniseNpmRedisLock,
        .sizes = { 13, 13 },
        .ownerHints = noOwnerHints,
        .takeOverObstacle = expiryIsTheToken,
        .ownLockDoubt = ownLockMayBeDeadline,
    });
}

} // namespace lockscope
