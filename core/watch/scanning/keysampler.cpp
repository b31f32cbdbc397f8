// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/scanning/keysampler.h"

#include <algorithm>

// If a family's pattern, such as `sess_*`, matches over 500 keys, each SCAN call is repeated with TYPE, and matching
// keys of another type are sampled too. Screened keys are grouped by name pattern, type, size and TTL range. Sixteen
// keys of each group are read, or all if the group contains a lock.

namespace lockscope {

namespace {

/// The sample of a group is its first keys, then keys at growing intervals: about 220 of 50,000, 290 of a million.
/// SCAN returns keys in hash order, so the sample is random.
constexpr quint64 sampleStride = 24;
/// Once this many keys were sampled, the key space has very many shapes, and each gets a thinner sample.
constexpr quint64 generousSamples = 6000;
constexpr quint64 thinSampleStride = 2;
constexpr size_t mostKeptOfGroup = 4096;
constexpr quint64 mostSmallGroupKeys = 20'000;
constexpr size_t overflowShape = 0;

size_t keptSizeOf(QByteArrayView key)
{
    constexpr size_t overhead = 64;
    return size_t(key.size()) + overhead;
}

} // namespace

void KeySampler::beginScan(bool isFresh)
{
    endScan();
    // A scan that was aborted has not made up for what the one before it skipped.
    if (m_skippedBefore.size() > qsizetype(mostGroups))
        m_skippedBefore.clear();
    for (const auto& [shape, group] : m_groups) {
        if (group.skipped > 0)
            m_skippedBefore.insert(shape);
        else if (group.hasLock)
            m_skippedBefore.remove(shape);
    }
    std::erase_if(m_groups, [isFresh](const auto& entry) { return isFresh || !entry.second.hasLock; });
    for (auto& entry : m_groups)
        entry.second = { 0, 0, 0, {}, true, false };
    m_quotaUse.clear();
    if (isFresh)
        m_exhausted.clear();
    if (isFresh && m_shapes.wordCount() > NameShapes::mostWords / 2)
        m_shapes.clear();
    m_sampled = m_skipped = 0;
    m_isRescan = false;
}

void KeySampler::endScan()
{
    for (auto& entry : m_groups)
        entry.second.kept = std::vector<QByteArray>();
    m_keptBytes = 0;
}

KeySampler::Group& KeySampler::groupOf(size_t shape)
{
    if (const auto known = m_groups.find(shape); known != m_groups.end())
        return known->second;
    return m_groups[m_groups.size() + 1 < mostGroups ? shape : overflowShape];
}

bool KeySampler::admit(QByteArrayView key)
{
    Group& group = groupOf(m_shapes.shapeOf(key));
    if (m_isRescan)
        return group.isRescanned;
    ++group.seen;
    if (group.hasLock)
        return true;
    if (group.seen < group.nextSample) {
        skip(group, key);
        return false;
    }
    group.nextSample = group.seen + 1 + group.seen / (++m_sampled < generousSamples ? sampleStride : thinSampleStride);
    return true;
}

bool KeySampler::admitWithin(QByteArrayView key, size_t profile, quint32 quota, bool isOfScan)
{
    const size_t shape = m_shapes.shapeOf(key);
    Group& group = groupOf(shape);
    if (group.hasLock)
        return true;
    const size_t bucket = qHashMulti(0, shape, profile);
    const bool hasRoom = m_quotaUse.size() < qsizetype(mostGroups) || m_quotaUse.contains(bucket);
    if (hasRoom && !m_exhausted.contains(bucket) && ++m_quotaUse[bucket] <= quota)
        return true;
    // Remembered across scans: otherwise each scan would touch a few more keys, and in the end all of them.
    if (m_exhausted.size() < qsizetype(mostGroups))
        m_exhausted.insert(bucket);
    if (isOfScan)
        skip(group, key);
    return false;
}

void KeySampler::skip(Group& group, QByteArrayView key)
{
    ++m_skipped;
    if (group.kept.size() != group.skipped++)
        return;
    if (group.kept.size() < mostKeptOfGroup && m_keptBytes + keptSizeOf(key) <= mostKeptBytes) {
        group.kept.push_back(key.toByteArray());
        m_keptBytes += keptSizeOf(key);
    } else {
        (void)takeKept(group);
    }
}

std::vector<QByteArray> KeySampler::takeKept(Group& group)
{
    for (const QByteArray& key : group.kept)
        m_keptBytes -= keptSizeOf(key);
    return std::exchange(group.kept, {});
}

std::vector<QByteArray> KeySampler::takeSkipped(Group& group)
{
    m_skipped -= std::exchange(group.skipped, 0);
    return takeKept(group);
}

std::vector<QByteArray> KeySampler::noteLock(QByteArrayView key)
{
    Group& group = groupOf(m_shapes.shapeOf(key));
    group.hasLock = true;
    return group.kept.empty() ? std::vector<QByteArray>() : takeSkipped(group);
}

std::vector<QByteArray> KeySampler::takeSmallGroups()
{
    std::vector<Group*> small;
    for (auto& entry : m_groups) {
        if (entry.second.seen <= smallGroup && !entry.second.kept.empty())
            small.push_back(&entry.second);
    }
    std::ranges::sort(small, {}, &Group::skipped);
    std::vector<QByteArray> keys;
    for (Group* group : small) {
        if (keys.size() + group->skipped > mostSmallGroupKeys)
            break;
        for (QByteArray& key : takeSkipped(*group))
            keys.push_back(std::move(key));
    }
    return keys;
}

bool KeySampler::beginRescan()
{
    bool isNeeded = false;
    for (auto& entry : m_groups) {
        Group& group = entry.second;
        group.isRescanned = group.hasLock && group.skipped > 0;
        isNeeded = isNeeded || group.isRescanned;
        if (group.isRescanned)
            (void)takeSkipped(group);
    }
    m_isRescan = isNeeded;
    return isNeeded;
}

bool KeySampler::wasSkipped(QByteArrayView key)
{
    return !m_skippedBefore.isEmpty() && m_skippedBefore.contains(m_shapes.shapeOf(key));
}

} // namespace lockscope
