// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/lockrole.h"

#include "families/familyregistry.h"
#include "families/libraryhabits.h"
#include "families/model/serialisedtext.h"
#include "families/model/tokencontents.h"
#include "locks/evidence/holdevidence.h"
#include "locks/names/keypattern.h"

#include <algorithm>
#include <array>

namespace lockscope {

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
    } else {
        const LibraryHabits& habits = habitsOf(family, key);
        const std::optional<LockRole> ofFamily = registry.roleOf(family);
        // The operator's own family knows better than the shipped sections.
        const bool isByHabits = habits.role && !(ofFamily && registry.declared(family));
        if (const std::optional<LockRole> role = isByHabits ? habits.role : ofFamily) {
            known.role = *role;
            known.source = RoleSource::Family;
            known.isLeftToExpire = isByHabits && habits.isLeftToExpire;
        }
    }
    known.isLeftToExpire = known.isLeftToExpire || known.role == LockRole::Throttle;
    return known;
}

QByteArray groupPatternOf(QByteArrayView key)
{
    const GroupMatch match = FamilyRegistry::instance().groupOf(key);
    return match.group ? match.group->globs[match.key] : keyPatternOf(key);
}

QByteArray peerPatternOf(QByteArrayView key)
{
    const GroupMatch match = FamilyRegistry::instance().groupOf(key);
    return match.group ? match.group->globs[match.key] : jobPatternOf(key);
}

std::optional<qint64> storedDeadlineMs(const LockRecord& record)
{
    if (record.type != KeyType::String || !record.hasToken)
        return {};
    const QByteArrayView inside = textInside(record.token);
    const QByteArrayView value = inside.isEmpty() ? QByteArrayView(record.token) : inside;

    // The holder's name may follow the deadline. Ticks are often in local time, which can be hours ahead.
    const std::optional<TokenTime> time = timeInToken(value);
    if (!time || time->start != 0 || time->isInTicks())
        return {};
    if (habitsOf(record).storesDeadline)
        return time->ms;

    // What other clients write to acquire the lock decides. Otherwise, a random number rarely looks like a near time.
    constexpr qint64 longestLeaseMs = 86'400'000;
    const bool isPlausible = !time->mayBeRandom() || time->ms < QDateTime::currentMSecsSinceEpoch() + longestLeaseMs;
    const HoldEvidence* evidence = record.extras->evidence.get();
    if (!(evidence ? evidence->areTimesOffered.value_or(isPlausible) : isPlausible))
        return {};

    // No lock was acquired in the future, unless the holder's clock is ahead.
    constexpr qint64 clockSkewMs = 5000;
    const qint64 firstSeenMs = QDateTime::currentMSecsSinceEpoch()
        - std::chrono::duration_cast<Milliseconds>(std::max(record.verifiedAt, record.firstSeen) - record.firstSeen)
              .count();
    return time->ms > firstSeenMs + clockSkewMs ? std::optional(time->ms) : std::nullopt;
}

} // namespace lockscope
