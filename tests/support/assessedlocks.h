// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "assessment/ledger/secrettokenid.h"
#include "assessment/problemfinder.h"
#include "families/familyregistry.h"
#include "families/publictoken.h"
#include "problems/endedproblems.h"
#include "support/steppedclock.h"
#include "support/storedevidence.h"
#include "watch/state/lockeventwriter.h"

namespace lockscope {

/// A watch and a trace without a server: the locks pass through an EvidenceLedger to a ProblemFinder, as in the engine.
class AssessedLocks {
public:
    /// Lists a lock that is first seen now. A negative TTL is none.
    LockRecord& put(const QByteArray& key, const QByteArray& token, qint64 ttlMs)
    {
        LockRecord& record = m_listed[key] = LockRecord();
        record.id = { ++m_slots, 1 };
        record.key = key;
        record.token = token;
        record.family = FamilyRegistry::instance().byName("plain");
        record.confidence = 1.0F;
        record.firstSeen = record.verifiedAt = clock.now();
        record.deadline = ttlMs < 0 ? noDeadline : clock.now() + Milliseconds(ttlMs);
        record.state = ttlMs < 0 ? LockState::NoTtl : LockState::Held;
        record.lease = Milliseconds(std::max<qint64>(ttlMs, 0));
        m_changed.append(key);
        return record;
    }
    LockRecord& edit(const QByteArray& key)
    {
        m_changed.append(key);
        return m_listed[key];
    }
    void remove(const QByteArray& key) { m_removed.push_back(m_listed.take(key).id); }
    /// Lists a lock whose acquisition the watch has seen.
    LockRecord& acquire(const QByteArray& key, const QByteArray& token, qint64 ttlMs)
    {
        LockRecord& record = put(key, token, ttlMs);
        record.acquiredAt = clock.now();
        m_events.push_back(lockEventOf(record, LockEventKind::Acquired, LockEventSource::Notification, clock));
        return record;
    }
    /// Removes a lock, with the event that a watch would report.
    void end(const QByteArray& key, LockEventKind kind, LossCause loss = LossCause::None)
    {
        LockEvent& event
            = m_events.emplace_back(lockEventOf(m_listed[key], kind, LockEventSource::Notification, clock));
        event.hold = HoldSummary::of(m_listed[key], clock.now());
        event.loss = loss;
        remove(key);
    }

    /// What a trace of this length, which ends now, saw of a listed lock. The holder did not show itself.
    [[nodiscard]] TracedLock traced(const QByteArray& key, qint64 observedMs, int waiters) const
    {
        const LockRecord record = m_listed.value(key);
        TracedLock lock;
        lock.key = key;
        lock.database = record.database;
        lock.state = TracedLock::State::Held;
        lock.heldMs = lock.observedMs = observedMs;
        lock.tokenIds = { PublicToken(record).isSecret() ? secretTokenId : traceTokenId(record.token) };
        if (record.hasDeadline())
            lock.ttlMs = record.remaining(clock.now()).count();
        for (int i = 0; i < waiters; ++i) {
            TracedWaiter& waiter = lock.waiters.emplace_back();
            waiter.client.address = key + "-waiter:" + QByteArray::number(i);
            waiter.attempts = 3;
            waiter.waitingMs = observedMs;
        }
        return lock;
    }
    [[nodiscard]] TracedLock renewedBy(TracedLock lock, const QByteArray& name, qint64 agoMs) const
    {
        TracedHolder& holder = lock.holders.emplace_back();
        holder.client.address = "10.0.3.7:" + QByteArray::number(40'000 + name.size());
        holder.client.name = name;
        holder.tokenId = lock.tokenIds.first();
        holder.lastActiveMs = holder.lastRenewedMs = now().wallMs - agoMs;
        return lock;
    }
    [[nodiscard]] TraceReport report(const QList<TracedLock>& locks, const QList<TraceFinding>& findings = {}) const
    {
        TraceReport result;
        result.isFinal = true;
        result.durationMs = locks.first().observedMs;
        result.startedMs = now().wallMs - result.durationMs;
        result.locks = locks;
        result.findings = findings;
        return result;
    }

    /// Sends the changes so far through the ledger.
    void publish()
    {
        LockDelta delta;
        delta.status = status;
        delta.status.link = LinkState::Ready;
        delta.status.completeness.complete = true;
        delta.events = std::exchange(m_events, {});
        delta.removed = std::exchange(m_removed, {});
        for (const QByteArray& key : std::exchange(m_changed, {})) {
            if (m_listed.contains(key))
                delta.changed.emplace_back(m_listed.value(key));
        }
        const auto find = [this](const LockPlace& place) {
            return m_listed.contains(place.second) ? SharedLock(m_listed.value(place.second)) : SharedLock();
        };
        ledger.review(find);
        ledger.apply(delta, find);
        finder.take(delta);
        if (endedHolds)
            endedHolds->take(delta);
        for (const SharedLock& lock : delta.changed)
            m_shown.insert(lock->key, lock);
    }
    [[nodiscard]] ProblemReport diagnose(const TraceReport* trace)
    {
        return finder.diagnose(
            trace, now(), endedHolds ? endedHolds->problems(finder.account()) : std::vector<Problem>());
    }
    /// The record as a consumer of the deltas has it.
    [[nodiscard]] const LockRecord& shown(const QByteArray& key)
    {
        publish();
        return *m_shown[key];
    }
    [[nodiscard]] Assessment verdict(const QByteArray& key) { return assess(shown(key), clock.now()); }
    /// `problem/liveness/waiters`
    [[nodiscard]] QString summary(const QByteArray& key)
    {
        const Assessment result = verdict(key);
        return QStringLiteral("%1/%2/%3")
            .arg(result.problem ? problemKindName(*result.problem) : QLatin1StringView("none"),
                livenessName(result.liveness), QString::number(result.waiters));
    }
    [[nodiscard]] EvidenceMoment now() const { return EvidenceMoment::of(clock); }

    /// Connects to the server with this run ID, or to its successor.
    void connectTo(const QByteArray& runId, const QByteArray& formerRunId = {})
    {
        status.nodes.resize(1);
        status.nodes.first().link = LinkState::Ready;
        status.nodes.first().identity
            = { {}, runId, "of " + runId, formerRunId.isEmpty() ? QByteArray() : QByteArray("of " + formerRunId) };
        publish();
    }
    /// Takes what another process would read from the evidence file of `before`, `later` after it was saved.
    void continueFrom(AssessedLocks& before, Milliseconds later)
    {
        const QByteArray stored = storedEvidence(before.ledger.entries(), before.now());
        clock.advance(before.clock.now() - clock.now() + later);
        ledger.merge(evidenceFromJson(stored, now()).value());
    }

    WatchStatus status;
    SteppedClock clock;
    EvidenceLedger ledger { clock };
    ProblemFinder finder;
    std::optional<EndedProblems> endedHolds; ///< if set, diagnose() includes them, as a problem log does

private:
    QHash<QByteArray, LockRecord> m_listed;
    QHash<QByteArray, SharedLock> m_shown;
    QList<QByteArray> m_changed;
    std::vector<LockId> m_removed;
    std::vector<LockEvent> m_events;
    quint32 m_slots = 0;
};

inline bool hasActiveOwner(const LockRecord& record, SteadyTime now)
{
    return isOwnerActive(record, holdFactsOf(record, now), now);
}

/// A deadlock of two locks, as a trace reports it.
inline TraceFinding deadlockFinding(const TracedLock& one, const TracedLock& other)
{
    TraceFinding finding;
    finding.kind = TraceFinding::Kind::Deadlock;
    finding.severity = TraceSeverity::Critical;
    finding.keys = { one.key, other.key };
    finding.database = one.database;
    finding.clients = { one.holders.first().client, other.holders.first().client };
    finding.evidence = QStringLiteral("The holders wait for each other.");
    return finding;
}

} // namespace lockscope
