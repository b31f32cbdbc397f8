// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/heuristics/plainfamily.h"
#include "families/model/bytetests.h"
#include "families/model/families.h"
#include "families/model/stringfamily.h"

#include <QCoreApplication>

#include <algorithm>

namespace lockscope {

namespace {

constexpr const char* laravelNameAndToken = QT_TRANSLATE_NOOP(
    "lockscope::Rules", "a key that is named like a Laravel lock and contains 16 alphanumeric characters");
constexpr const char* prefixAndToken
    = QT_TRANSLATE_NOOP("lockscope::Rules", "a key that has a Laravel prefix and contains 16 alphanumeric characters");
constexpr const char* slotAndToken = QT_TRANSLATE_NOOP("lockscope::Rules",
    "a key that has a Laravel prefix and a TTL, and contains 20 alphanumeric characters (Redis::funnel)");
constexpr const char* lockNameAndToken = QT_TRANSLATE_NOOP(
    "lockscope::Rules", "a key that has a TTL and a lock-like name, and contains 16 alphanumeric characters");
constexpr const char* laravelTokenOnly
    = QT_TRANSLATE_NOOP("lockscope::Rules", "a key that has a TTL and contains 16 alphanumeric characters");

constexpr const char* laravelVersion = "Laravel, and the script in the Redis documentation";

constexpr const char* laravelScheduleFlag = QT_TRANSLATE_NOOP(
    "lockscope::Rules", "a key that is named like the mutex of Laravel's scheduler and contains a serialized true");

/// What `Cache::add(name, true)` stores. The scheduler of Laravel 8 has no token.
constexpr QByteArrayView laravelTrue = "b:1;";

Recognition recogniseLaravel(const KeySample& sample)
{
    if (sample.value.size() < 16) {
        const bool isMutex = sample.value == laravelTrue && sample.key.contains("framework/schedule-");
        return isMutex ? Recognition { 0.93F, laravelScheduleFlag } : Recognition {};
    }
    if (!isAlphanumeric(sample.value))
        return {};
    // Names that an application gets from Laravel, whatever it is called: APP_database_ for the connection,
    // APP_cache_ for the cache.
    const auto hasAnyOf = [&sample](std::initializer_list<QByteArrayView> parts) {
        return std::any_of(parts.begin(), parts.end(), [&](QByteArrayView part) { return sample.key.contains(part); });
    };
    const bool ofLaravel
        = sample.key.startsWith("laravel") || hasAnyOf({ "_database_", "_cache_", "-database-", "-cache-" });
    if (sample.value.size() == 20 && ofLaravel && sample.ttlMs >= 0)
        return { 0.75F, slotAndToken };
    if (sample.value.size() != 16)
        return {};
    for (QByteArrayView part : { "laravel_unique_job:", "laravel-queue-overlap:", "framework/schedule-" }) {
        if (sample.key.contains(part))
            return { 0.93F, laravelNameAndToken };
    }
    if (ofLaravel)
        return { 0.75F, prefixAndToken };
    if (sample.ttlMs < 0)
        return {};
    return hasLockLikeName(sample.key) ? Recognition { 0.45F, lockNameAndToken }
                                       : Recognition { 0.2F, laravelTokenOnly };
}

class LaravelFamily final : public StringFamily {
public:
    using StringFamily::StringFamily;

    [[nodiscard]] bool isSharedToken(QByteArrayView token) const override
    {
        return token == laravelTrue || StringFamily::isSharedToken(token);
    }
};

} // namespace

std::unique_ptr<LockFamily> makeLaravelFamily()
{
    return std::make_unique<LaravelFamily>(StringFamily::Description {
        .name = "laravel",
        .facts = { "Laravel cache locks, unique jobs, overlapping jobs, scheduler, funnel (PHP)",
            "`PREFIX:NAME`; `laravel_unique_job:…`, `laravel-queue-overlap:…`, `framework/schedule-…`, slots of "
            "`Redis::funnel`: string",
            "16 random letters and digits, 20 for a funnel slot, or a custom owner; none in the scheduler of version 8",
            "set by the application, none by default for unique jobs; recent versions have `refresh`",
            QT_TRANSLATE_NOOP("lockscope::Afterwards",
                "the holder keeps running, and its `refresh` call fails. Before Laravel 13.24, a unique job deletes "
                "the key when it finishes, even if another client holds the lock") },
        .recognise = recogniseLaravel,
        .sizes = { laravelTrue.size(), 20 },
        .fingerprints = { { "647c65a442733a1aa440f99908d249d13b4d6c4a", "release", laravelVersion } },
    });
}

} // namespace lockscope
