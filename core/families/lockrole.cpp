// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/lockrole.h"

#include "base/text/letters.h"
#include "families/familyregistry.h"
#include "families/model/bytetests.h"
#include "families/model/serialisedtext.h"
#include "families/model/tokenshape.h"
#include "locks/names/keypattern.h"

#include <algorithm>
#include <array>
#include <string_view>

namespace lockscope {

namespace {

struct LibraryRole {
    LockRole role = LockRole::Mutex;
    bool isNeverReleased = false;
};

struct RoleOfName {
    std::string_view part;
    LibraryRole role;
};

/// Parts of key names that only one feature of one library writes. They tell the role whatever the token looks like.
constexpr RoleOfName rolesOfNames[] = {
    { "laravel_unique_job:", { LockRole::QueuedJob } }, // acquired by the dispatcher and released by the worker
    { "laravel-queue-overlap:", { LockRole::Mutex } }, // released after the job
    { "SINGLETONLOCK_", { LockRole::QueuedJob } }, // celery-singleton
    { "activejob_uniqueness:", { LockRole::QueuedJob } }, // `while_executing` uses the same key as the other strategies
    { "gitlab:duplicate:", { LockRole::QueuedJob } }, // Sidekiq deduplication
    { "exclusive_lease:el:throttle:", { LockRole::Throttle, true } }, // GitLab
    { "arq:in-progress:cron:", { LockRole::Schedule } }, // kept for a minute after the job
    { "machinery_lock_", { LockRole::Schedule, true } }, // valid until the task's next run
};

/// Laravel's `withoutOverlapping` releases `framework/schedule-SHA1` after the job. Its `onOneServer` appends the
/// minute as HHMM and lets that key expire.
std::optional<LibraryRole> laravelScheduleRoleOf(QByteArrayView key)
{
    constexpr QByteArrayView prefix = "framework/schedule-";
    constexpr qsizetype digestAndMinute = 44;
    const qsizetype at = key.size() > prefix.size() ? key.indexOf(prefix) : -1;
    if (at < 0)
        return {};
    const QByteArrayView rest = key.sliced(at + prefix.size());
    return rest.size() == digestAndMinute && isLowerHex(rest) ? LibraryRole { LockRole::Schedule, true }
                                                              : LibraryRole { LockRole::Mutex };
}

std::optional<LibraryRole> libraryRoleOf(const FamilyRegistry& registry, QByteArrayView key, FamilyId family)
{
    const std::optional<LockRole> ofFamily = registry.roleOf(family);
    if (ofFamily && registry.declared(family))
        return LibraryRole { *ofFamily };
    // The runtime locks of both libraries are held only while the job runs.
    const QLatin1StringView familyName = registry.name(family);
    const std::string_view name(familyName.data(), size_t(familyName.size()));
    if (name == "sidekiq-unique-jobs")
        return LibraryRole { key.endsWith(":RUN:LOCKED") ? LockRole::Mutex : LockRole::QueuedJob };
    for (const RoleOfName& known : rolesOfNames) {
        if (std::string_view(key.data(), size_t(key.size())).find(known.part) != std::string_view::npos)
            return key.endsWith(":runtime") ? LibraryRole { LockRole::Mutex } : known.role;
    }
    // BullMQ's deduplication key lasts until its job has finished.
    if ((key.startsWith("bull:") || key.startsWith("{bull}:")) && key.contains(":de:") && !key.endsWith(":lock"))
        return LibraryRole { LockRole::QueuedJob };
    if (ofFamily)
        return LibraryRole { *ofFamily };
    // These release every lock when the protected work ends.
    const bool isMutex = name == "bull" || name == "bullmq" || name == "huey" || name == "nextcloud";
    return isMutex ? LibraryRole { LockRole::Mutex } : laravelScheduleRoleOf(key);
}

} // namespace

QLatin1StringView roleSourceName(RoleSource source)
{
    static constexpr std::array names { "observed", "family", "declared" };
    static_assert(names.size() == size_t(RoleSource::Declared) + 1);
    return QLatin1StringView(names[size_t(source)]);
}

KnownRole knownRoleOf(QByteArrayView key, FamilyId family)
{
    const FamilyRegistry& registry = FamilyRegistry::instance();
    const GroupMatch match = registry.groupOf(key);
    KnownRole known;
    if (match.group) {
        known.pattern = match.group->globs[match.key];
        known.usualHold = match.group->usualHold;
    }
    if (const std::optional<LockRole> declared = match.group ? match.group->role : std::nullopt) {
        known.role = *declared;
        known.source = RoleSource::Declared;
    } else if (const std::optional<LibraryRole> library = libraryRoleOf(registry, key, family)) {
        known.role = library->role;
        known.source = RoleSource::Family;
        known.isLeftToExpire = library->isNeverReleased;
    }
    known.isLeftToExpire = known.isLeftToExpire || known.role == LockRole::Throttle;
    return known;
}

QByteArray groupPatternOf(QByteArrayView key)
{
    const GroupMatch match = FamilyRegistry::instance().groupOf(key);
    return match.group ? match.group->globs[match.key] : keyPatternOf(key);
}

std::optional<qint64> storedDeadlineMs(const LockRecord& record)
{
    if (record.type != KeyType::String || !record.hasToken)
        return {};
    const QByteArrayView inside = textInside(record.token);
    const QByteArrayView value = inside.isEmpty() ? QByteArrayView(record.token) : inside;
    std::optional<qint64> timeMs = unixTimeMs(value);
    // The holder's name may follow the deadline. A random number can look like a time, but rarely like a near one.
    constexpr qint64 longestLeaseMs = 86'400'000;
    if (const auto* end = std::ranges::find_first_of(value, QByteArrayView("-:_|")); !timeMs && end != value.end()) {
        const std::optional<qint64> leading = unixTimeMs(value.first(end - value.begin()));
        timeMs = leading && *leading < QDateTime::currentMSecsSinceEpoch() + longestLeaseMs ? leading : std::nullopt;
    }
    // No lock was acquired in the future, unless the holder's clock is ahead.
    constexpr qint64 clockSkewMs = 5000;
    const qint64 firstSeenMs = QDateTime::currentMSecsSinceEpoch()
        - std::chrono::duration_cast<Milliseconds>(std::max(record.verifiedAt, record.firstSeen) - record.firstSeen)
              .count();
    const bool isDeadline = timeMs && (record.key.contains("machinery_lock_") || *timeMs > firstSeenMs + clockSkewMs);
    return isDeadline ? timeMs : std::nullopt;
}

} // namespace lockscope
