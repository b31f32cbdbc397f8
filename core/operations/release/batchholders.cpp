// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/release/batchholders.h"

#include "assessment/closedhosts.h"
#include "assessment/commoncause.h"
#include "assessment/holderconnection.h"
#include "assessment/holderidentity.h"
#include "assessment/holdertext.h"
#include "assessment/thresholds.h"
#include "families/model/lockholders.h"
#include "families/model/ownerhints.h"
#include "locks/evidence/clientlist.h"
#include "operations/inspect/inspectionrecord.h"

#include <QCoreApplication>
#include <algorithm>
#include <array>
#include <map>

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

/// Whether a connection belongs to the holder's process, or has the name in the token, as that of a successor can.
bool hasOpenConnection(const ReleaseCandidate& candidate)
{
    if (!candidate.impact) {
        const LockDoubts* doubts = candidate.seen.extras->doubts.get();
        return doubts && doubts->link == HolderLink::Connected;
    }
    if (std::ranges::any_of(candidate.impact->evidence.clients, &ClientSeen::isHoldersProcess))
        return true;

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

const LockRecord& newestRecordOf(const ReleaseCandidate& candidate)
{
    if (candidate.impact && candidate.impact->known)
        return *candidate.impact->known;
    const bool hasLater = candidate.latest && candidate.latest->token == candidate.seen.token;
    return hasLater ? *candidate.latest : candidate.seen;
}

/// The newest record, with what the dialog's own reads have found since.
LockRecord evidenceOfCandidate(const ReleaseCandidate& candidate)
{
    const LockRecord& newest = newestRecordOf(candidate);
    LockRecord hold = candidate.impact ? withWaitersOfRead(newest, candidate.impact->seen) : newest;
    if (!isRenewedSinceSelection(candidate))
        return hold;

    // A read shows only the new expiry, so the time of the renewal follows from the lease.
    const LockInspection& found = candidate.found;
    const SteadyTime deadline = found.at + Milliseconds(std::min(found.ttlMs, maximumTtlMs));
    const Milliseconds lease = std::max<Milliseconds>(hold.lease, Milliseconds(std::min(found.ttlMs, maximumTtlMs)));
    const SteadyTime renewedAt = std::min(std::max(deadline - lease, candidate.seen.verifiedAt), found.at);
    RenewalRhythm rhythm = hold.extras->rhythm ? *hold.extras->rhythm : RenewalRhythm();
    const bool isKnownRenewal = hold.extras->rhythm && hold.deadline + threshold::slack >= deadline;
    if (isKnownRenewal)
        return hold;

    rhythm.lastBeat = renewedAt;
    rhythm.overdue = 0;
    hold.extras.set(&LockExtras::rhythm, std::make_shared<const RenewalRhythm>(std::move(rhythm)));
    hold.deadline = deadline;
    hold.lease = lease;
    hold.verifiedAt = std::max(hold.verifiedAt, found.at);
    ++hold.renewals;
    return hold;
}

bool hasLostItsHolder(const Assessment& verdict) { return !verdict.isPresumed && verdict.liveness == Liveness::Gone; }

/// A live job that spends long on one item looks the same as a dead one.
bool lacksRenewals(const Assessment& verdict) { return verdict.hasMissedRenewals(); }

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
    const SteadyTime now = SystemClock::instance().now();
    Assessment verdict = assess(evidenceOfCandidate(candidate), now);
    // The finding would point into the temporary record.
    if (verdict.finding)
        verdict.finding = assess(newestRecordOf(candidate), now).finding;
    return verdict;
}

int releaseHarmOf(Liveness state)
{
    constexpr std::array order { Liveness::Gone, Liveness::Silent, Liveness::Unknown, Liveness::Alive };
    return int(std::ranges::find(order, state) - order.begin());
}

BatchHolders::BatchHolders(QList<ReleaseCandidate>& candidates)
    : m_locks(candidates.size())
{
    for (qsizetype index = 0; index < candidates.size(); ++index) {
        const ReleaseCandidate& candidate = candidates.at(index);
        Lock& lock = m_locks[index];
        lock.process = processOfCandidate(candidate);
        lock.ownRisk = riskOfLockItself(candidate.seen);

        const HolderIdentity identity = holderIdentityOf(candidate.seen);
        lock.name = identity.name;
        lock.holder = identity.key;

        noteEvidence(candidate, index);
        if (!lock.process.isEmpty()) {
            Process& process = m_processes[lock.process];
            process.locks += index;
            process.isGone = process.isGone || hasLostItsHolder(lock.verdict);
        }
    }

    bool hasStoppedHolder = false;
    for (qsizetype index = 0; index < candidates.size(); ++index)
        hasStoppedHolder = hasStoppedHolder || hasHolderStopped(index);

    for (qsizetype index = 0; index < candidates.size(); ++index) {
        const ReleaseRisk risk = presentRiskAt(index);
        const bool isBystander = risk == ReleaseRisk::None && hasStoppedHolder && !isHolderGone(index);
        uncheckIfRisky(candidates[index], index, isBystander ? ReleaseRisk::NotStopped : risk);
    }
}

void BatchHolders::noteEvidence(const ReleaseCandidate& candidate, qsizetype index)
{
    const SteadyTime now = SystemClock::instance().now();
    Lock& lock = m_locks[index];
    const bool wasAlive = lock.showsLife;
    lock.hold = evidenceOfCandidate(candidate);
    lock.verdict = assess(*lock.hold, now);
    lock.verdict.finding = nullptr;
    lock.showsLife = lock.verdict.liveness == Liveness::Alive || isProcessRenewingOthers(*lock.hold, lock.verdict, now);
    lock.isConnected = lock.isConnected || hasOpenConnection(candidate) || isOwnerActive(*lock.hold, lock.verdict, now)
        || (lock.verdict.hasStoppedWithOthers() && isHolderConnected(*lock.hold));
    m_areGroupsCurrent = false;
    if (lock.process.isEmpty())
        return;

    Process& process = m_processes[lock.process];
    process.aliveLocks += int(lock.showsLife) - int(wasAlive);
    process.isConnected = process.isConnected || lock.isConnected;
}

void BatchHolders::update(QList<ReleaseCandidate>& candidates, qsizetype index)
{
    if (isEmpty() || candidates.at(index).look != ReleaseCandidate::Look::Same)
        return;

    // The new holder has nothing in common with the other locks of its predecessor.
    Lock& lock = m_locks[index];
    if (candidates.at(index).adopted && !lock.isAdopted) {
        if (const auto process = m_processes.find(lock.process); process != m_processes.end()) {
            process->locks.removeOne(index);
            process->aliveLocks -= int(lock.showsLife);
        }
        const QString name = candidates.at(index).seen.extras->owner;
        lock = { .holder = name.toUtf8(), .name = name, .ownRisk = lock.ownRisk, .isAdopted = true, .row = lock.row };
    }

    const std::pair before(stateAt(index) == Liveness::Alive, isConnected(index));
    noteEvidence(candidates.at(index), index);
    if (lock.isAdopted)
        return;

    const bool concernsProcess
        = !lock.process.isEmpty() && before != std::pair(stateAt(index) == Liveness::Alive, isConnected(index));
    const QList<qsizetype> concerned = concernsProcess ? m_processes.value(lock.process).locks : QList { index };
    for (const qsizetype other : concerned)
        uncheckIfRisky(candidates[other], other, presentRiskAt(other));
}

Liveness BatchHolders::stateAt(qsizetype index) const
{
    const Lock& lock = m_locks.at(index);
    const auto process = m_processes.constFind(lock.process);
    return process != m_processes.cend() && process->aliveLocks > 0 ? Liveness::Alive : lock.verdict.liveness;
}

bool BatchHolders::isConnected(qsizetype index) const
{
    const Lock& lock = m_locks.at(index);
    const auto process = m_processes.constFind(lock.process);
    return lock.isConnected || (process != m_processes.cend() && process->isConnected);
}

/// A trace may have seen only some locks of a process. Its other unrenewed locks share their fate.
bool BatchHolders::isHolderGone(qsizetype index) const
{
    const Lock& lock = m_locks.at(index);
    const auto process = m_processes.constFind(lock.process);
    const bool isOfGoneProcess = process != m_processes.cend() && process->isGone;
    return stateAt(index) != Liveness::Alive
        && (hasLostItsHolder(lock.verdict) || (isOfGoneProcess && lacksRenewals(lock.verdict)));
}

bool BatchHolders::hasHolderStopped(qsizetype index) const
{
    return isHolderGone(index) || (stateAt(index) != Liveness::Alive && lacksRenewals(m_locks.at(index).verdict));
}

ReleaseRisk BatchHolders::presentRiskAt(qsizetype index) const
{
    const Lock& lock = m_locks.at(index);
    if (lock.ownRisk != ReleaseRisk::None)
        return lock.ownRisk;
    if (stateAt(index) == Liveness::Alive)
        return ReleaseRisk::LiveHolder;
    if (isConnected(index))
        return ReleaseRisk::Connected;

    const bool mayResume = lock.verdict.mayStillRenew() || lacksRenewals(lock.verdict);
    if (isHolderGone(index))
        return ReleaseRisk::None;
    if (mayResume)
        return ReleaseRisk::PausedRenewals;

    // After a deploy, or in a window that has just opened, a live holder has not been seen to renew yet.
    const LockDoubts* doubts = lock.hold->extras->doubts.get();
    return doubts && doubts->awaitsRenewal ? ReleaseRisk::NotStopped : ReleaseRisk::None;
}

void BatchHolders::uncheckIfRisky(ReleaseCandidate& candidate, qsizetype index, ReleaseRisk risk)
{
    if (risk == ReleaseRisk::None)
        return;
    m_locks[index].risk = risk;
    if (!candidate.isExclusionChosen)
        candidate.excluded = true;
}

ClosedConnections BatchHolders::closedConnections() const
{
    const auto hasStopped = [](const Lock& lock) { return lock.verdict.hasMissedRenewals(); };
    const bool hasStoppedLock = std::ranges::any_of(m_locks, hasStopped);
    std::vector<const LockRecord*> holds;
    for (const Lock& lock : m_locks) {
        if (lock.hold && (hasStoppedLock ? hasStopped(lock) : lock.verdict.liveness != Liveness::Alive))
            holds.push_back(&*lock.hold);
    }
    return closedConnectionsOf(holds, SystemClock::instance().now());
}

QString BatchHolders::evidenceOf(const HolderGroup& group) const
{
    // The row of a live process may hold no lock that shows a sign of life by itself.
    const auto signOf = [this](qsizetype index) {
        const Assessment& verdict = m_locks.at(index).verdict;
        return std::pair(verdict.liveness == Liveness::Alive, verdict.lastSign);
    };
    const qsizetype witness = *std::ranges::max_element(group.locks, {}, signOf);
    if (group.state == Liveness::Alive && m_locks.at(witness).verdict.liveness != Liveness::Alive)
        return QCoreApplication::translate("lockscope::Assessment", "Its process renews other locks");
    const QString text = livenessEvidenceText(*m_locks.at(witness).hold, m_locks.at(witness).verdict);

    const bool mayBeConnected = group.state != Liveness::Alive && isConnected(witness);
    return mayBeConnected ? QCoreApplication::translate("lockscope::Assessment", "%1; may be connected").arg(text)
                          : text;
}

const QList<HolderGroup>& BatchHolders::groups() const
{
    if (std::exchange(m_areGroupsCurrent, true))
        return m_groups;

    // Without a name, only a common stop shows that locks belong together.
    std::map<std::tuple<QByteArray, Liveness, SteadyTime>, qsizetype> rows;
    std::set<SteadyTime> stops;
    m_groups.clear();
    for (qsizetype index = 0; index < m_locks.size(); ++index) {
        const Lock& lock = m_locks.at(index);
        const Liveness state = stateAt(index);
        const SteadyTime stop
            = lock.process.isEmpty() ? unifiedStopTime(stops, lock.verdict.commonStopAt) : unknownTime;
        const auto [row, isNew] = rows.try_emplace({ lock.holder, state, stop }, m_groups.size());
        if (isNew)
            m_groups.append({ .process = lock.process, .name = lock.name, .state = state });

        HolderGroup& group = m_groups[row->second];
        group.locks += index;
        group.name = commonHolderName(group.name, lock.name);
        if (group.process != lock.process)
            group.process.clear();
    }

    std::ranges::stable_sort(m_groups, {}, [this](const HolderGroup& group) {
        const qsizetype first = group.locks.constFirst();
        return std::tuple(m_locks.at(first).row, releaseHarmOf(group.state), -group.locks.size());
    });
    for (qsizetype row = 0; row < m_groups.size(); ++row) {
        HolderGroup& group = m_groups[row];
        group.evidence = evidenceOf(group);
        for (const qsizetype index : std::as_const(group.locks))
            m_locks.at(index).row = row;
    }
    return m_groups;
}

} // namespace lockscope
