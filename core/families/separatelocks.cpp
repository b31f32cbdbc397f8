// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/separatelocks.h"

#include "families/familyregistry.h"
#include "families/libraryhabits.h"
#include "families/model/ownerhints.h"
#include "families/publictoken.h"
#include "locks/lockage.h"

#include <algorithm>

namespace lockscope {

namespace {

/// Makes the first of `fields` the record's own lock.
void representField(LockRecord& record, std::vector<LockHolder> fields)
{
    LockHolder& first = fields.front();
    if (first.since != unknownTime) {
        record.firstSeen = std::exchange(first.since, unknownTime);
        setAge(record, { .idleDoubt = record.ageDoubt == AgeDoubt::Rewritten ? record.ageDoubt : AgeDoubt::None });
    }
    if (record.token != first.token) {
        record.token = first.token;
        record.extras.set(&LockExtras::owner, ownerText(PublicToken(record).ownerHints()));
        record.extras.set(&LockExtras::evidence, nullptr);
        record.extras.set(&LockExtras::waiters, -1);
    }
    record.extras.set(&LockExtras::holders,
        fields.size() == 1 ? nullptr : std::make_shared<const std::vector<LockHolder>>(std::move(fields)));
}

void sortFieldsLike(std::vector<LockHolder>& fields, const std::vector<LockHolder>& known)
{
    std::ranges::stable_sort(fields, {}, [&known](const LockHolder& field) {
        return std::ranges::find(known, field.token, &LockHolder::token) - known.begin();
    });
}

} // namespace

bool hasSeparateLocks(const LockRecord& record)
{
    return record.type == KeyType::Hash && record.hasToken && habitsOf(record.family).hasSeparateFields;
}

HolderChange compareSeparateLocks(const LockRecord& record, const LockReading& reading)
{
    const std::vector<LockHolder> before = listedHolders(record);
    const auto remains = [&reading](const LockHolder& field) {
        return std::ranges::count(reading.holders, field.token, &LockHolder::token) > 0;
    };
    if (before.size() == reading.holders.size() && std::ranges::all_of(before, remains))
        return HolderChange::None;
    // All fields of the first reading share the record's age.
    const auto isOldest = [&remains](const LockHolder& field) { return field.since == unknownTime && remains(field); };
    return std::ranges::any_of(before, isOldest) ? HolderChange::Others : HolderChange::Replaced;
}

LockReading oldestFieldFirst(const LockRecord& record, LockReading reading)
{
    sortFieldsLike(reading.holders, listedHolders(record));
    return reading;
}

void keepAgesOfFields(LockRecord& record, const LockRecord& before)
{
    const std::vector<LockHolder> known = listedHolders(before);
    std::vector<LockHolder> fields = listedHolders(record);
    bool hasSurvivor = false;
    for (LockHolder& field : fields) {
        const auto earlier = std::ranges::find(known, field.token, &LockHolder::token);
        hasSurvivor = hasSurvivor || earlier != known.end();
        field.since = earlier == known.end() ? record.firstSeen : earlier->since;
    }
    if (!hasSurvivor)
        return;
    sortFieldsLike(fields, known);
    // The hash has been written since that field was first seen.
    record.ageDoubt = AgeDoubt::Rewritten;
    representField(record, std::move(fields));
}

std::vector<SharedLock> withSeparateLocks(std::vector<SharedLock> locks)
{
    for (size_t i = 0, count = locks.size(); i < count; ++i) {
        const SharedLock whole = locks[i];
        if (!whole->extras->holders || !hasSeparateLocks(*whole))
            continue;
        for (const LockHolder& field : *whole->extras->holders) {
            LockRecord one = *whole;
            one.extras.set(&LockExtras::holderCount, 0);
            representField(one, { field });
            if (field.token == whole->token)
                locks[i] = std::move(one);
            else
                locks.emplace_back(std::move(one));
        }
    }
    return locks;
}

QString separateLockName(const LockRecord& record)
{
    if (!hasSeparateLocks(record))
        return {};
    const QList<OwnerHint> hints = FamilyRegistry::instance().ownerHints(record.family, record.token);
    return hintValue(hints, "lock");
}

} // namespace lockscope
