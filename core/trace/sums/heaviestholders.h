// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/advice/slowholds.h"

#include <vector>

namespace lockscope {

/// The hold times of the connections or keys that take the largest share of the time. Their number is bounded, and one
/// that appears late can displace an earlier one. Times are microseconds of the server's clock. A value; not
/// thread-safe.
class HeaviestHolders {
public:
    struct Entry {
        quint64 id = 0;
        quint64 clientId = 0; ///< of a connection
        qint64 sinceUs = 0; ///< of its first hold; 0 if all entries are to be ranked by their totals
        HoldOwner owner {};
    };

    explicit HeaviestHolders(size_t capacity)
        : m_capacity(capacity)
    {
    }

    /// Adds the holds to the entry with the same id, or makes room for a new one.
    void add(const Entry& more);
    /// The same with one more hold, which rarely allocates memory.
    void addHold(const Entry& more, qint64 lengthUs);
    /// Counts holders that are not listed.
    void addOmitted(qint64 count) { m_omitted += count; }
    void omitAll();

    [[nodiscard]] const std::vector<Entry>& entries() const { return m_entries; }
    [[nodiscard]] qint64 omitted() const { return m_omitted; } ///< one that returned counts again
    [[nodiscard]] size_t approximateBytes() const { return m_entries.capacity() * sizeof(Entry) + m_bucketBytes; }

private:
    void omitLighterHalf();
    /// A new entry has no holds.
    [[nodiscard]] Entry& entryLike(const Entry& wanted);

    std::vector<Entry> m_entries;
    size_t m_capacity;
    size_t m_bucketBytes = 0;
    qint64 m_latestUs = 0;
    qint64 m_omitted = 0;
};

} // namespace lockscope
