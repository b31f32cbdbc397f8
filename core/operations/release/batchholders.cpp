// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/release/batchholders.h"

#include "families/model/lockholders.h"
#include "families/model/ownerhints.h"
#include "locks/evidence/clientlist.h"
#include "operations/inspect/inspectionrecord.h"

#include <algorithm>

namespace lockscope {

namespace {

ReleaseRisk riskOfLockItself(const LockRecord& lock)
{
    if (verdictOf(lock) != Verdict::Lock)
        return ReleaseRisk::PossibleLock;
    return roleOf(lock).role == LockRole::Leader ? ReleaseRisk::Leader : ReleaseRisk::None;
}

/// A lock with several holders belongs to no single process.
QByteArray processOfCandidate(const ReleaseCandidate& candidate)
{
    const LockRecord& lock = candidate.seen;
    return lock.hasToken && holderCountOf(lock) <= 1 ? processKeyOf(lock.family, lock.token) : QByteArray();
}

/// A connection that has only the name of the holder's host may belong to the holder's successor.
bool isProcessConnected(const ReleaseCandidate& candidate)
{
    if (candidate.impact)
        return std::ranges::any_of(candidate.impact->evidence.clients, &ClientSeen::isHoldersProcess);
    const LockDoubts* doubts = candidate.seen.extras->doubts.get();
    if (!doubts || doubts->link != HolderLink::Connected)
        return false;
    const QByteArray process = processOfCandidate(candidate).mid(processKeyPrefix.size());
    return !process.isEmpty() && doubts->identity.contains(process);
}

/// The evidence by which the watch calls a holder connected, and whose end makes the holder dead.
bool isNameConnected(const ReleaseCandidate& candidate)
{
    if (!candidate.impact) {
        const LockDoubts* doubts = candidate.seen.extras->doubts.get();
        return doubts && doubts->link == HolderLink::Connected;
    }
    std::vector<ServerClient> clients;
    for (const ClientSeen& client : candidate.impact->evidence.clients)
        clients.push_back({ client.address, client.name });
    return ClientIndex(clients).find(candidate.seen.token).has_value();
}

/// The holder names of one process can differ in their thread or job.
QString commonHolderName(const QString& one, const QString& other)
{
    if (one == other)
        return one;
    const QString separator = QStringLiteral(" \u00b7 ");
    const QStringList others = other.split(separator);
    QStringList parts = one.split(separator);
    parts.removeIf([&others](const QString& part) { return !others.contains(part); });
    return parts.join(separator);
}

} // namespace

bool isRenewedSinceSelection(const ReleaseCandidate& candidate)
{
    const LockInspection& found = candidate.found;
    const Milliseconds tolerance
        = std::chrono::seconds(1) + Milliseconds(found.ttlErrorMs + candidate.seen.extras->deadlineErrorMs);
    return candidate.look == ReleaseCandidate::Look::Same && candidate.seen.hasDeadline() && found.ttlMs >= 0
        && found.ttlMs < maximumTtlMs && found.at + Milliseconds(found.ttlMs) > candidate.seen.deadline + tolerance;
}

Assessment verdictOfCandidate(const ReleaseCandidate& candidate)
{
    const bool isKnown = candidate.impact && candidate.impact->known;
    const LockRecord& hold = isKnown ? *candidate.impact->known : candidate.seen;
    const SteadyTime now = SystemClock::instance().now();

    Assessment verdict
        = candidate.impact ? assess(withWaitersOfRead(hold, candidate.impact->seen), now) : assess(hold, now);
    // The finding would point into the temporary record.
    if (verdict.finding)
        verdict.finding = assess(hold, now).finding;

    if (isRenewedSinceSelection(candidate) && verdict.liveness == Liveness::Unknown)
        verdict.liveness = Liveness::Alive;
    return verdict;
}

HolderState holderStateOf(const ReleaseCandidate& candidate)
{
    const Assessment verdict = verdictOfCandidate(candidate);
    const SharedLock known = candidate.impact ? candidate.impact->known : SharedLock();
    const bool isActive = isOwnerActive(known ? *known : candidate.seen, SystemClock::instance().now());
    if (verdict.mayStillRenew() || isRenewedSinceSelection(candidate) || isActive)
        return HolderState::Live;
    if (verdict.liveness == Liveness::Gone && !verdict.isPresumed)
        return HolderState::Dead;
    return isProcessConnected(candidate) ? HolderState::Live : HolderState::Unknown;
}

HolderState HolderGroup::state() const
{
    if (locksByState[size_t(HolderState::Live)] > 0)
        return HolderState::Live;
    return locksByState[size_t(HolderState::Unknown)] > 0 ? HolderState::Unknown : HolderState::Dead;
}

BatchHolders::BatchHolders(QList<ReleaseCandidate>& candidates)
{
    QHash<QByteArray, qsizetype> groupsByName;
    for (qsizetype index = 0; index < candidates.size(); ++index) {
        const ReleaseCandidate& candidate = candidates.at(index);
        const HolderState state = holderStateOf(candidate);
        const QByteArray process = processOfCandidate(candidate);
        const QString& owner = candidate.seen.extras->owner;
        const QByteArray name
            = process.isEmpty() ? QByteArray(QByteArray::number(int(state)) + owner.toUtf8()) : process;
        if (!groupsByName.contains(name)) {
            groupsByName.insert(name, m_groups.size());
            m_groups.append({ .process = process, .name = owner });
        }

        HolderGroup& group = m_groups[groupsByName.value(name)];
        group.locks.append(index);
        group.name = commonHolderName(group.name, owner);
        ++group.locksByState[size_t(state)];
        m_locks.append({ .state = state, .risk = riskOfLockItself(candidate.seen) });
    }

    std::ranges::stable_sort(
        m_groups, {}, [](const HolderGroup& group) { return std::pair(group.state(), -group.locks.size()); });
    for (qsizetype group = 0; group < m_groups.size(); ++group) {
        for (const qsizetype index : m_groups.at(group).locks) {
            m_locks[index].group = group;
            uncheckIfRisky(candidates[index], index);
        }
    }
    for (qsizetype index = 0; index < candidates.size(); ++index)
        noteConnectedName(candidates, index);
}

void BatchHolders::update(QList<ReleaseCandidate>& candidates, qsizetype index)
{
    if (m_locks.isEmpty() || candidates.at(index).look != ReleaseCandidate::Look::Same)
        return;
    Lock& lock = m_locks[index];
    const HolderState state = holderStateOf(candidates.at(index));
    lock.hasOtherHolder = candidates.at(index).adopted;
    if (lock.hasOtherHolder) {
        lock.state = state;
        return;
    }
    noteConnectedName(candidates, index);

    // A holder that has shown a sign of life is not taken for dead while the dialog is open.
    if (state == lock.state || lock.state == HolderState::Live)
        return;

    HolderGroup& group = m_groups[lock.group];
    const bool wasGroupLive = group.state() == HolderState::Live;
    --group.locksByState[size_t(std::exchange(lock.state, state))];
    ++group.locksByState[size_t(state)];

    const bool concernsGroup = !group.process.isEmpty() && !wasGroupLive;
    const QList<qsizetype> concerned = concernsGroup && state == HolderState::Live ? group.locks : QList { index };
    for (const qsizetype other : concerned)
        uncheckIfRisky(candidates[other], other);
}

void BatchHolders::noteConnectedName(QList<ReleaseCandidate>& candidates, qsizetype index)
{
    Lock& lock = m_locks[index];
    HolderGroup& group = m_groups[lock.group];
    if (lock.hasConnectedName || group.hasConnectedName || !isNameConnected(candidates.at(index)))
        return;

    lock.hasConnectedName = true;
    group.hasConnectedName = !group.process.isEmpty();
    const QList<qsizetype> concerned = group.hasConnectedName ? group.locks : QList { index };
    for (const qsizetype other : concerned)
        uncheckIfRisky(candidates[other], other);
}

void BatchHolders::uncheckIfRisky(ReleaseCandidate& candidate, qsizetype index) const
{
    if (!candidate.isExclusionChosen && riskAt(index) != ReleaseRisk::None)
        candidate.excluded = true;
}

HolderState BatchHolders::stateAt(qsizetype index) const
{
    const Lock& lock = m_locks.at(index);
    const HolderGroup& group = m_groups.at(lock.group);
    return group.process.isEmpty() || lock.hasOtherHolder ? lock.state : group.state();
}

ReleaseRisk BatchHolders::riskAt(qsizetype index) const
{
    const Lock& lock = m_locks.at(index);
    if (lock.risk != ReleaseRisk::None)
        return lock.risk;
    if (stateAt(index) == HolderState::Live)
        return ReleaseRisk::LiveHolder;

    const bool hasConnectedName = lock.hasConnectedName || m_groups.at(lock.group).hasConnectedName;
    return hasConnectedName && !lock.hasOtherHolder ? ReleaseRisk::ConnectedName : ReleaseRisk::None;
}

HolderCount BatchHolders::count(HolderState state) const
{
    HolderCount count;
    for (const HolderGroup& group : m_groups) {
        if (group.process.isEmpty()) {
            count.holders += group.locksByState[size_t(state)];
            count.locks += group.locksByState[size_t(state)];
        } else if (group.state() == state) {
            ++count.holders;
            count.locks += group.locks.size();
        }
    }
    return count;
}

} // namespace lockscope
