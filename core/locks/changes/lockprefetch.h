// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/bringnear.h"
#include "locks/lockrecord.h"
#include "locks/renewalrhythm.h"

#include <algorithm>
#include <array>
#include <span>

namespace lockscope {

/// Loads a batch of records into the CPU cache, together with the key, extras and renewal history that they point to.
/// In a large table, reading one record waits for memory three times in a row; the records of a batch wait together.
/// The records must stay alive until finish() returns. One thread.
class LockPrefetch {
public:
    /// How many changes a caller should prefetch and then process at a time.
    static constexpr size_t batchSize = 16;

    /// Ignores null. Records beyond twice the batch size (an old and a new one for each change) are ignored too.
    [[gnu::always_inline]] void add(const LockRecord* record)
    {
        if (!record || m_count == m_records.size())
            return;
        m_records[m_count++] = record;
        bringNear(record, sizeof(SharedLock::Node));
    }

    [[gnu::always_inline]] void finish() const
    {
        for (size_t i = 0; i < m_count; ++i) {
            bringNear(m_records[i]->key.constData(), 1);
            bringNear(m_records[i]->token.constData(), 1);
            bringNear(&*m_records[i]->extras, sizeof(LockExtras));
        }
        for (size_t i = 0; i < m_count; ++i) {
            if (const RenewalRhythm* rhythm = m_records[i]->extras->rhythm.get())
                bringNear(rhythm, sizeof(RenewalRhythm));
        }
    }

private:
    std::array<const LockRecord*, 2 * batchSize> m_records {};
    size_t m_count = 0;
};

/// The first LockPrefetch::batchSize items, or all if there are fewer.
template <typename Item> [[nodiscard]] std::span<const Item> firstPrefetchBatch(std::span<const Item> items)
{
    return items.first(std::min(items.size(), LockPrefetch::batchSize));
}

} // namespace lockscope
