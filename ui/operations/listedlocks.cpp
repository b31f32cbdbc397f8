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
    const int mostRows = int(std::min<quint32>(mostSlots, 10'000));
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

ListedLocks::ListedLocks(const LockTableModel& model, QObject* parent)
    : QObject(parent)
    , m_model(model)
{
    connect(&model, &LockTableModel::countsChanged, this, &ListedLocks::rememberHolds);
    rememberHolds();
}

/// This runs for each frame with a change, so it reads only the beginning of a long list.
void ListedLocks::rememberHolds()
{
    constexpr quint32 mostSlotsPerFrame = 1000;
    constexpr qsizetype mostRemembered = 10'000;
    if (m_earlier.size() >= mostRemembered)
        m_earlier.clear();

    findListedRecord(m_model, mostSlotsPerFrame, [this](const LockRecord& lock) {
        if (const std::optional<SeenHold> hold = seenHoldOf(lock))
            m_earlier.insert({ lock.database, lock.key }, *hold);
        return false;
    });
}

QByteArrayList ListedLocks::keysContaining(const QByteArray& part) const
{
    constexpr quint32 mostSlotsPerKeystroke = 100'000;
    constexpr qsizetype mostKeys = 50;
    QByteArrayList keys;
    const auto addUntilFull = [&](const QByteArray& key) {
        if (keys.size() < mostKeys && key.contains(part) && !keys.contains(key))
            keys += key;
        return keys.size() == mostKeys;
    };

    findListedRecord(m_model, mostSlotsPerKeystroke, [&](const LockRecord& lock) { return addUntilFull(lock.key); });
    for (auto earlier = m_earlier.cbegin(); earlier != m_earlier.cend(); ++earlier)
        addUntilFull(earlier.key().second);
    std::sort(keys.begin(), keys.end());
    return keys;
}

std::optional<SeenHold> ListedLocks::holdOf(const QByteArray& key, qint32 database) const
{
    const auto isWanted = [&](qint32 itsDatabase, const QByteArray& itsKey) {
        return itsKey == key && (database < 0 || itsDatabase == database);
    };
    const LockRecord* listed = findListedRecord(m_model, std::numeric_limits<quint32>::max(),
        [&](const LockRecord& lock) { return isWanted(lock.database, lock.key); });
    if (const std::optional<SeenHold> hold = listed ? seenHoldOf(*listed) : std::nullopt)
        return hold;

    for (auto earlier = m_earlier.cbegin(); earlier != m_earlier.cend(); ++earlier) {
        if (isWanted(earlier.key().first, earlier.key().second))
            return *earlier;
    }
    return std::nullopt;
}

} // namespace lockscope
