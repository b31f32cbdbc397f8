// SPDX-License-Identifier: GPL-3.0-or-later
#include "table/brieflocks.h"

#include "families/lockrole.h"
#include "table/lockorder.h"

namespace lockscope {

namespace {

// So many brief holds within this time make a pattern.
constexpr int enoughHolds = 5;
constexpr auto learningTime = 10s;
constexpr qsizetype maximumCandidates = 1000;
// A pattern without a new lock for so long has fallen silent.
constexpr auto silence = 30s;

} // namespace

bool BriefNames::folds(const LockRecord& lock, SteadyTime now) const
{
    if (now - lock.firstSeen >= youth || lockSeverity(lock) > 0)
        return false;
    const auto known = since.constFind(groupPatternOf(lock.key));
    return known != since.constEnd() && lock.firstSeen >= *known;
}

void BriefLocks::changed(const LockRecord* before, const LockRecord& lock, SteadyTime now)
{
    if (before && before->firstSeen == lock.firstSeen)
        return; // the same hold
    if (before)
        ended(*before, now);
    if (m_groups.isEmpty() || now - lock.firstSeen >= BriefNames::youth)
        return;
    const QByteArray pattern = groupPatternOf(lock.key);
    const auto found = m_groups.find(pattern);
    if (found == m_groups.end() || lock.firstSeen < found->since)
        return;
    found->lastActive = now;
    m_young.insert_or_assign(lock.id.slot, m_order.emplace_back(lock.id, lock.firstSeen));
}

void BriefLocks::ended(const LockRecord& lock, SteadyTime now)
{
    const auto known = m_young.find(lock.id.slot);
    if (known != m_young.end() && known->second.first == lock.id)
        m_young.erase(known);
    else if (lock.acquiredAt != unknownTime && now - lock.firstSeen < BriefNames::youth)
        learn(lock.key, &Candidate::records, now);
}

void BriefLocks::ended(const LockEvent& event, SteadyTime now)
{
    if (event.hold.isStartKnown && Milliseconds(event.hold.heldMs) < BriefNames::youth)
        learn(event.key, &Candidate::events, now);
}

void BriefLocks::learn(const QByteArray& key, int Candidate::*count, SteadyTime now)
{
    const QByteArray pattern = groupPatternOf(key);
    if (const auto known = m_groups.find(pattern); known != m_groups.end()) {
        known->lastActive = now;
        return;
    }

    if (now - m_candidatesSince >= learningTime) {
        m_candidates.clear();
        m_candidatesSince = now;
    }
    if (m_candidates.size() >= maximumCandidates && !m_candidates.contains(pattern))
        return;
    if (++(m_candidates[pattern].*count) < enoughHolds || m_groups.size() >= maximumGroups)
        return;

    m_candidates.remove(pattern);
    m_groups.insert(pattern, { now, now });
    publishNames();
}

void BriefLocks::review(SteadyTime now)
{
    if (m_groups.removeIf([now](const auto& entry) { return now - entry.value().lastActive >= silence; }) > 0)
        publishNames();
}

std::vector<LockId> BriefLocks::takeGrown(SteadyTime now)
{
    std::vector<LockId> grown;
    for (; !m_order.empty() && now - m_order.front().second >= BriefNames::youth; m_order.pop_front()) {
        const auto known = m_young.find(m_order.front().first.slot);
        if (known == m_young.end() || known->second != m_order.front())
            continue;
        grown.push_back(known->second.first);
        m_young.erase(known);
    }
    return grown;
}

std::vector<LockId> BriefLocks::young() const
{
    std::vector<LockId> ids;
    ids.reserve(std::min(m_young.size(), mostListedHolds));
    if (!hasSurplus()) {
        for (const auto& [slot, hold] : m_young)
            ids.push_back(hold.first);
        return ids;
    }

    for (auto hold = m_order.crbegin(); hold != m_order.crend() && ids.size() < mostListedHolds; ++hold) {
        const auto current = m_young.find(hold->first.slot);
        if (current != m_young.end() && current->second == *hold)
            ids.push_back(hold->first);
    }
    return ids;
}

void BriefLocks::publishNames()
{
    if (m_groups.isEmpty()) {
        m_names.reset();
        return;
    }
    auto names = std::make_shared<BriefNames>();
    for (auto group = m_groups.cbegin(); group != m_groups.cend(); ++group)
        names->since.insert(group.key(), group->since);
    m_names = std::move(names);
}

} // namespace lockscope
