// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/libraryhabits.h"

#include "families/familyregistry.h"
#include "families/librarysection.h"

#include <array>

namespace lockscope {

namespace {

/// Below this, only a generic token suggests the library.
constexpr float leastCertainLibrary = 0.7F;

/// The sections by family. The IDs of built-in families never change.
struct HabitTable {
    std::array<LibraryHabits, FamilySet().size()> ofFamily {};
    std::vector<std::pair<FamilySet, const LibrarySection*>> withKeys {};

    HabitTable()
    {
        const FamilyRegistry& registry = FamilyRegistry::builtIn();
        const QByteArrayList names = registry.names();
        for (const QByteArray& name : names) {
            const FamilyId id = registry.byName(name);
            const QByteArray renewal = registry.family(id).facts().renewal;
            if (renewal.contains("not renewed") || renewal.contains("renewed only"))
                ofFamily[size_t(id)].renewal = Renewal::Manual;
        }
        for (const LibrarySection& section : shippedLibrarySections()) {
            FamilySet families;
            for (const QByteArray& name : section.families) {
                const auto id = size_t(registry.byName(name));
                families.set(id);
                if (section.keys.empty())
                    ofFamily[id] = section.habits;
            }
            if (!section.keys.empty())
                withKeys.emplace_back(families.none() ? ~families : families, &section);
        }
        // This follows from the layout of the keys, which the family's code knows.
        for (const QByteArray& name : names) {
            const FamilyId id = registry.byName(name);
            ofFamily[size_t(id)].formsMultiLocks = registry.family(id).formsMultiLocks();
        }
    }
};

} // namespace

const LibraryHabits& habitsOf(FamilyId family, QByteArrayView key)
{
    static const HabitTable table;
    for (size_t i = 0; !key.isEmpty() && i < table.withKeys.size(); ++i) {
        if (const auto& [families, section] = table.withKeys[i]; families[size_t(family)] && section->names(key))
            return section->habits;
    }
    return table.ofFamily[size_t(family)];
}

const LibraryHabits& certainHabitsOf(const LockRecord& lock)
{
    return habitsOf(lock.confidence >= leastCertainLibrary ? lock.family : FamilyId::None, lock.key);
}

std::optional<QByteArray> jobStorePrefixOf(const LockRecord& record)
{
    // A lock with a TTL may outlive its job on purpose.
    if (record.hasDeadline() || !record.hasToken || record.mode != LockMode::Exclusive
        || record.family == FamilyId::None)
        return {};
    return FamilyRegistry::instance().family(record.family).jobStorePrefix(record.key);
}

bool storesEveryWaiter(FamilyId family, const QByteArray& key)
{
    if (family == FamilyId::None)
        return true;
    const WaiterSource source = FamilyRegistry::instance().family(family).waiters(key);
    return source.kind != WaiterSource::Kind::Channel && source.channel.isEmpty();
}

} // namespace lockscope
