// SPDX-License-Identifier: GPL-3.0-or-later
#include "families/libraryhabits.h"

#include "families/familyregistry.h"
#include "families/librarysection.h"

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

/// Below this, only a generic token suggests the library.
constexpr float leastCertainLibrary = 0.7F;

/// One bit for each pair of adjacent bytes. A text has all the bits of each of its parts.
quint64 bytePairBitsOf(QByteArrayView text)
{
    quint64 bits = 0;
    for (qsizetype i = 1; i < text.size(); ++i)
        bits |= quint64(1) << ((quint8(text[i - 1]) * 31U + quint8(text[i])) % 64);
    return bits;
}

/// A section that applies only to certain keys. The list asks for each changed lock, so the bits rule most keys out.
struct KeyedHabits {
    FamilySet families {};
    const LibrarySection* section = nullptr;
    std::vector<quint64> partBits {}; ///< for each key pattern

    [[nodiscard]] bool mayName(quint64 keyBits) const
    {
        return std::ranges::any_of(partBits, [keyBits](quint64 bits) { return (bits & keyBits) == bits; });
    }
};

KeyedHabits keyedHabitsOf(const LibrarySection& section, FamilySet families)
{
    KeyedHabits keyed { families, &section };
    for (const LibrarySection::Key& key : section.keys)
        keyed.partBits.push_back(bytePairBitsOf(key.part));
    return keyed;
}

/// The sections by family. The IDs of built-in families never change.
struct HabitTable {
    std::array<LibraryHabits, FamilySet().size()> ofFamily {};
    std::vector<KeyedHabits> withKeys {};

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
                withKeys.push_back(keyedHabitsOf(section, families.none() ? ~families : families));
        }
        // This follows from the layout of the keys, which the family's code knows.
        for (const QByteArray& name : names) {
            const FamilyId id = registry.byName(name);
            ofFamily[size_t(id)].formsMultiLocks = registry.family(id).formsMultiLocks();
        }
    }

    [[nodiscard]] const LibraryHabits& find(FamilyId family, QByteArrayView key) const
    {
        const quint64 keyBits = bytePairBitsOf(key);
        for (const KeyedHabits& keyed : withKeys) {
            if (keyed.families[size_t(family)] && keyed.mayName(keyBits) && keyed.section->names(key))
                return keyed.section->habits;
        }
        return ofFamily[size_t(family)];
    }
};

/// The latest lookup of one thread.
struct LatestHabits {
    std::array<char, 256> key {};
    qsizetype keySize = 0;
    FamilyId family = FamilyId::None;
    const LibraryHabits* habits = nullptr;
};

} // namespace

const LibraryHabits& habitsOf(FamilyId family, QByteArrayView key)
{
    static const HabitTable table;
    if (key.isEmpty())
        return table.ofFamily[size_t(family)];

    // Each change of a lock asks several times for the same key, and the table never changes.
    thread_local LatestHabits latest;
    if (key.size() > std::ssize(latest.key))
        return table.find(family, key);
    if (latest.family != family || QByteArrayView(latest.key.data(), latest.keySize) != key) {
        std::ranges::copy(key, latest.key.begin());
        latest.keySize = key.size();
        latest.family = family;
        latest.habits = &table.find(family, key);
    }
    return *latest.habits;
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
