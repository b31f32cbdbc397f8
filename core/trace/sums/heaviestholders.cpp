// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/sums/heaviestholders.h"

#include <algorithm>

namespace lockscope {

void HeaviestHolders::omitLighterHalf()
{
    // By share instead of by total, so that connections that have closed make room.
    const auto share = [this](const Entry& entry) {
        const qint64 weightUs = entry.owner.lengths.totalUs() + entry.owner.waitedUs;
        return double(weightUs) / double(std::max<qint64>(m_latestUs - entry.sinceUs, 1));
    };

    const auto middle = m_entries.begin() + std::ssize(m_entries) / 2;
    std::ranges::nth_element(m_entries, middle, std::ranges::greater(), share);
    m_omitted += m_entries.end() - middle;
    for (auto entry = middle; entry != m_entries.end(); ++entry)
        m_bucketBytes -= entry->owner.lengths.approximateBytes();
    m_entries.erase(middle, m_entries.end());
}

HeaviestHolders::Entry& HeaviestHolders::entryLike(const Entry& wanted)
{
    m_latestUs = std::max(m_latestUs, wanted.sinceUs);
    if (const auto known = std::ranges::find(m_entries, wanted.id, &Entry::id); known != m_entries.end())
        return *known;

    if (m_entries.size() >= m_capacity)
        omitLighterHalf();
    return m_entries.emplace_back(
        Entry { wanted.id, wanted.clientId, wanted.sinceUs, { .label = wanted.owner.label } });
}

void HeaviestHolders::add(const Entry& more) { addHold(more, -1); }

void HeaviestHolders::addHold(const Entry& more, qint64 lengthUs)
{
    Entry& entry = entryLike(more);
    entry.sinceUs = std::min(entry.sinceUs, more.sinceUs);
    entry.owner.waitedUs += more.owner.waitedUs;
    entry.owner.contrasts += more.owner.contrasts;

    HoldLengths& lengths = entry.owner.lengths;
    m_bucketBytes -= lengths.approximateBytes();
    lengths.add(more.owner.lengths);
    lengths.addUs(lengthUs);
    m_bucketBytes += lengths.approximateBytes();
}

void HeaviestHolders::omitAll()
{
    m_omitted += std::ssize(m_entries);
    m_entries = std::vector<Entry>();
    m_bucketBytes = 0;
}

} // namespace lockscope
