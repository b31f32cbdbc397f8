// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/listedlocks.h"

#include "locktable/locktablemodel.h"
#include "table/lockrows.h"

#include <algorithm>
#include <limits>
#include <memory>

namespace lockscope {

namespace {

/// The first held lock that satisfies the condition, or else the first such row, which may have ended.
template <typename Condition>
const LockRecord* findListedRecord(const LockTableModel& model, quint32 mostSlots, const Condition& isWanted)
{
    constexpr int mostRows = 10'000;
    const std::shared_ptr<const LockRows> held = model.census().rows;
    for (quint32 slot = 0; held && slot < std::min(held->slotEnd(), mostSlots); ++slot) {
        if (const LockRecord* lock = held->at(slot); lock && isWanted(*lock))
            return lock;
    }
    for (int row = 0; row < std::min(model.rowCount(), mostRows); ++row) {
        if (const LockRecord* lock = model.recordAt(row); lock && isWanted(*lock))
            return lock;
    }
    return nullptr;
}

} // namespace

QByteArrayList listedKeysContaining(const LockTableModel& model, const QByteArray& part)
{
    constexpr quint32 mostSlotsPerKeystroke = 100'000;
    constexpr qsizetype mostKeys = 50;
    QByteArrayList keys;
    findListedRecord(model, mostSlotsPerKeystroke, [&](const LockRecord& lock) {
        if (lock.key.contains(part) && !keys.contains(lock.key))
            keys += lock.key;
        return keys.size() == mostKeys;
    });
    std::sort(keys.begin(), keys.end());
    return keys;
}

std::optional<SeenHold> listedHoldOf(const LockTableModel& model, const QByteArray& key, qint32 database)
{
    const LockRecord* listed = findListedRecord(model, std::numeric_limits<quint32>::max(),
        [&](const LockRecord& lock) { return lock.key == key && (database < 0 || lock.database == database); });
    return listed ? seenHoldOf(*listed) : std::nullopt;
}

} // namespace lockscope
