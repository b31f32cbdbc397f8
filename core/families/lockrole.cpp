// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/lockrole.h"

#include "families/familyregistry.h"
#include "families/libraryhabits.h"
#include "families/model/serialisedtext.h"
#include "families/model/tokenshape.h"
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
    const bool isDeadline = timeMs && (habitsOf(record).storesDeadline || *timeMs > firstSeenMs + clockSkewMs);
    return isDeadline ? timeMs : std::nullopt;
}

} // namespace lockscope
