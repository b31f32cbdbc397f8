// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/evidenceledger.h"

#include "assessment/assessmenttext.h"
#include "families/model/tokenshape.h"

#include <algorithm>

namespace lockscope {

namespace {

using namespace std::chrono_literals;

constexpr Milliseconds ledgerSlack = 1s;
/// A lease that is too short, or a misuse, concerns every hold of the key for this long after it was seen.
constexpr Milliseconds mistakeLifetime = 15min;
/// A blocked hold whose token does not identify it is presumed to continue across a gap of this length.
constexpr Milliseconds longestPresumedGap = 60s;
constexpr Milliseconds shortestPresumedHold = 15s;
/// A deadlock ends with any of its holds. Without a watch, the other holds cannot be checked.
constexpr Milliseconds uncheckedDeadlockLifetime = 5min;

bool endsLedgerHold(LockEventKind kind)
{
    return kind == LockEventKind::Released || kind == LockEventKind::Expired || kind == LockEventKind::Evicted
        || kind == LockEventKind::Forgotten;
}

/// Whether the token is random, so that no other hold has it. A constant, a host name or a thread id can recur.
bool identifiesHold(const QByteArray& token)
{
    const TokenShape shape = tokenShape(token);
    if (shape == TokenShape::TimeUuid || shape == TokenShape::Hex || shape == TokenShape::Base64 || isDashedUuid(token))
        return true;
    const auto has = [&token](char first, char last) {
        return std::ranges::any_of(token, [=](char c) { return c >= first && c <= last; });
    };
    const bool isOneWord = std::ranges::none_of(token, [](char c) { return QByteArrayView(":|@. ").contains(c); });
    const bool isNumber = !has('a', 'z') && !has('A', 'Z');
    return shape == TokenShape::None && token.size() >= 10 && isOneWord
        && (isNumber || (has('a', 'z') && has('A', 'Z')) || !token.contains('-')) && (has('0', '9') || has('A', 'Z'));
}

QList<quint64> tokenIdsOf(const LockRecord& record)
{
    QList<quint64> ids { traceTokenId(record.token) };
    for (size_t i = 0; record.extras->holders && i < record.extras->holders->size(); ++i)
        ids.append(traceTokenId((*record.extras->holders)[i].token));
    return ids;
}

bool shareToken(const QList<quint64>& one, const QList<quint64>& other)
{
    return std::ranges::any_of(one, [&other](quint64 id) { return other.contains(id); });
}

bool isSameDeadline(SteadyTime one, SteadyTime other)
{
    return one != noDeadline && other != noDeadline && std::chrono::abs(one - other) <= ledgerSlack;
}

bool wasLongHeldRecently(const HoldEvidence& hold, SteadyTime now)
{
    return now - hold.observedUntil <= longestPresumedGap
        && hold.observedUntil - hold.heldSince >= shortestPresumedHold;
}

bool isWaitedFor(const LockRecord& record)
{
    return record.extras->waiters > 0 || (record.extras->doubts && record.extras->doubts->isPolled());
}

std::pair<int, qint32> publishedVerdict(const LockRecord& record)
{
    const Assessment verdict = assess(record);
    return { verdict.problem ? 4 * int(*verdict.problem) + int(verdict.severity) : -1, verdict.waiters };
}

} // namespace

EvidenceLedger::EvidenceLedger(const Clock& clock)
    : m_clock(clock)
{
}

EvidenceLedger::Tracked* EvidenceLedger::entryFor(const LockPlace& place)
{
    if (m_entries.size() >= mostEntries && !m_entries.contains(place)) {
        // Searching a full ledger for every record of a large watch would cost too much.
        const SteadyTime now = m_clock.now();
        if (now < m_nextPruning)
            return nullptr;
        m_nextPruning = now + ledgerSlack;
        const auto isObsolete = [now](const auto& entry) {
            const Tracked& old = entry.value();
            return !old.id.isValid() && (old.tokenIds.isEmpty() || old.changedAt < now - longestPresumedGap);
        };
        if (m_entries.removeIf(isObsolete) == 0)
            return nullptr;
    }
    return &m_entries[place];
}

void EvidenceLedger::touch(const LockPlace& place, Tracked& entry)
{
    entry.changedAt = m_clock.now();
    m_news.insert(place);
    ++m_changes;
}

void EvidenceLedger::endHold(const LockPlace& place)
{
    const auto entry = m_entries.find(place);
    if (entry == m_entries.end() || entry->tokenIds.isEmpty())
        return;
    m_listed.remove(std::exchange(entry->id, {}));
    entry->tokenIds.clear();
    entry->beforeTrace.reset();
    touch(place, *entry);
    for (const TraceFinding& deadlock : std::exchange(entry->hold.findings, {})) {
        for (const QByteArray& key : deadlock.keys) {
            const auto other = m_entries.find({ place.first, key });
            if (other == m_entries.end() || other->hold.findings.isEmpty())
                continue;
            other->hold.findings.clear();
            other->beforeTrace.reset();
            touch(other.key(), *other);
        }
    }
}

void EvidenceLedger::forget(const LockPlace& place) { endHold(place); }

void EvidenceLedger::add(const TraceReport& report)
{
    const qint64 endMs = report.startedMs + report.durationMs;
    const EvidenceMoment end { EvidenceMoment::of(m_clock).steadyOf(endMs), endMs };
    if (end.steady == unknownTime)
        return;
    for (const TracedLock& lock : report.locks) {
        if (lock.state == TracedLock::State::Free)
            endHold({ lock.database, lock.key });
        // A trace that ended before it could read the lock does not contradict an earlier one.
        else if (lock.state == TracedLock::State::Held && !lock.tokenIds.isEmpty())
            addHold(lock, report, end);
    }
    addMistakes(report, end.steady);
}

void EvidenceLedger::addHold(const TracedLock& lock, const TraceReport& report, const EvidenceMoment& end)
{
    const LockPlace place(lock.database, lock.key);
    Tracked* entry = entryFor(place);
    if (!entry)
        return;
    HoldEvidence traced = tracedEvidence(lock, end, report.stop != TraceStop::MonitorRefused);
    for (const TraceFinding& finding : report.findings) {
        if (problemKindOf(finding) == ProblemKind::Deadlock && finding.keys.contains(lock.key))
            traced.findings.append(finding);
    }
    if (!entry->tokenIds.isEmpty()) {
        const HoldEvidence& known = entry->hold;
        const bool wasAcquiredSince = traced.isStartKnown && traced.heldSince > known.heldSince + ledgerSlack;
        const bool isContinuous = entry->id.isValid() || entry->traceStartedMs == report.startedMs
            || isSameDeadline(known.deadline, traced.deadline) || wasLongHeldRecently(known, traced.heldSince);
        if (wasAcquiredSince || !isContinuous || !shareToken(entry->tokenIds, lock.tokenIds))
            endHold(place);
        else if (entry->traceStartedMs != report.startedMs)
            entry->beforeTrace = known;
    }
    if (entry->tokenIds.isEmpty() || entry->traceStartedMs != report.startedMs)
        entry->firstTracedDeadline = traced.deadline;
    const bool hasHandovers = lock.acquisitions + lock.releases > 0;
    traced.isExtendedByOthers = !hasHandovers && lock.renewals == 0 && traced.lastSign == unknownTime
        && traced.waiterCount > 0 && !lock.onlyChecked && traced.deadline != noDeadline
        && traced.deadline - 2 * ledgerSlack > entry->firstTracedDeadline;
    entry->tokenIds = lock.tokenIds;
    entry->traceStartedMs = report.startedMs;
    entry->hold = entry->beforeTrace ? accumulated(traced, *entry->beforeTrace) : traced;
    // One reader or permit can stay while the others change hands.
    if (hasHandovers)
        entry->hold.heldSince = traced.heldSince;
    touch(place, *entry);
}

void EvidenceLedger::addMistakes(const TraceReport& report, SteadyTime end)
{
    constexpr qint64 conclusiveReleases = 3;
    QHash<QByteArray, QList<TraceFinding>> mistakes;
    for (const TraceFinding& finding : report.findings) {
        const std::optional<ProblemKind> kind = problemKindOf(finding);
        for (const QByteArray& key : kind&& kind != ProblemKind::Deadlock ? finding.keys : QList<QByteArray>())
            mistakes[key].append(finding);
    }
    for (const TracedLock& lock : report.locks) {
        const LockPlace place(lock.database, lock.key);
        const bool isCorrected = lock.releases >= conclusiveReleases && lock.expiries == 0 && m_entries.contains(place);
        Tracked* entry = isCorrected || mistakes.contains(lock.key) ? entryFor(place) : nullptr;
        if (!entry)
            continue;
        entry->mistakes = mistakes.value(lock.key);
        entry->mistakesSeenAt = end;
        touch(place, *entry);
    }
}

void EvidenceLedger::applyNames(const HostNames& names)
{
    for (auto it = m_entries.begin(); it != m_entries.end(); ++it) {
        bool hasChanged = false;
        const auto name = [&](TracedClient& client) {
            if (const QString host = names.nameOf(client.address); !host.isEmpty())
                hasChanged = std::exchange(client.host, host) != host || hasChanged;
        };
        for (TracedHolder& holder : it->hold.holders)
            name(holder.client);
        std::ranges::for_each(it->hold.waiters, name);
        const auto isGone = [&names](const TracedHolder& holder) {
            return holder.certainty == TraceCertainty::Observed && !holder.isConnected.value_or(false)
                && names.isGone(holder.client.address);
        };
        if (!it->hold.holders.isEmpty() && it->hold.holders.size() == it->tokenIds.size()
            && std::ranges::all_of(std::as_const(it->hold.holders), isGone))
            hasChanged = !std::exchange(it->hold.isHolderGone, true) || hasChanged;
        if (hasChanged)
            touch(it.key(), *it);
    }
}

void EvidenceLedger::correct(TraceReport& report) const
{
    for (TraceFinding& finding : report.findings) {
        if (finding.kind != TraceFinding::Kind::SilentHolder)
            continue;
        const auto lock = std::ranges::find(std::as_const(report.locks), finding.keys.value(0), &TracedLock::key);
        const auto entry
            = lock == report.locks.cend() ? m_entries.cend() : m_entries.constFind({ lock->database, lock->key });
        if (entry == m_entries.cend() || !entry->beforeTrace || entry->traceStartedMs != report.startedMs)
            continue;
        const LockRecord record = tracedRecord(*lock, entry->hold);
        const Assessment verdict = assess(record);
        if (verdict.liveness != Liveness::Alive)
            continue;
        if (verdict.finding) {
            finding = *verdict.finding;
            continue;
        }
        finding.kind = verdict.problem ? TraceFinding::Kind::Blocking : TraceFinding::Kind::Contention;
        finding.severity = verdict.severity;
        finding.evidence = livenessText(record, verdict, record.verifiedAt);
        finding.fix = traceKindFix(finding.kind);
        finding.clients.clear();
        for (const TracedHolder& holder : entry->hold.holders)
            finding.clients.append(holder.client);
    }
    // Each lock of a deadlock has brought the same finding.
    QSet<QList<QByteArray>> cycles;
    report.findings.removeIf([&cycles](const TraceFinding& finding) {
        const bool isRepeated = finding.kind == TraceFinding::Kind::Deadlock && cycles.contains(finding.keys);
        if (finding.kind == TraceFinding::Kind::Deadlock)
            cycles.insert(finding.keys);
        return isRepeated;
    });
    std::ranges::stable_sort(report.findings, std::greater(), &TraceFinding::severity);
}

void EvidenceLedger::merge(const LedgerEntries& stored)
{
    for (auto it = stored.begin(); it != stored.end(); ++it) {
        Tracked* entry = entryFor(it.key());
        // Stored times have a resolution of one millisecond, and the wall clock drifts.
        if (!entry || (entry->changedAt != unknownTime && it->changedAt <= entry->changedAt + 100ms))
            continue;
        LedgerEntry merged = *it;
        if (entry->id.isValid() && shareToken(entry->tokenIds, merged.tokenIds))
            merged.hold = accumulated(merged.hold, entry->hold);
        else
            m_listed.remove(std::exchange(entry->id, {}));
        static_cast<LedgerEntry&>(*entry) = merged;
        entry->beforeTrace.reset();
        entry->traceStartedMs = 0;
        m_news.insert(it.key());
        if (!merged.hold.findings.isEmpty())
            m_storedDeadlocks.append(it.key());
    }
}

LedgerEntries EvidenceLedger::entries() const
{
    LedgerEntries result;
    for (auto it = m_entries.begin(); it != m_entries.end(); ++it) {
        const HoldEvidence& hold = it->hold;
        const bool isWorthStoring = !hold.holders.isEmpty() || hold.waiterCount > 0 || hold.wasPolled
            || hold.lastSign != unknownTime || it->mistakesSeenAt != unknownTime;
        if (isWorthStoring)
            result.insert(it.key(), *it);
    }
    return result;
}

bool EvidenceLedger::isSameHold(const Tracked& entry, const LockRecord& record) const
{
    if (!shareToken(entry.tokenIds, tokenIdsOf(record)))
        return false;
    const HoldEvidence& hold = entry.hold;
    const SteadyTime now = m_clock.now();
    const bool isYounger = record.heldBound(now) == HeldBound::Exact && record.acquiredAt > hold.observedUntil;
    if (isYounger && !identifiesHold(record.token))
        return false;
    return (record.id.isValid() && record.id == entry.id) || now - hold.observedUntil <= 2 * ledgerSlack
        || identifiesHold(record.token) || isSameDeadline(record.deadline, hold.deadline)
        || wasLongHeldRecently(hold, now);
}

/// Some clients use one random token for all their holds. After a long gap, such a token still identifies the holder,
/// but only an unchanged deadline shows that the hold has continued.
HoldEvidence EvidenceLedger::applicableEvidence(const Tracked& entry, const LockRecord& record) const
{
    const HoldEvidence& hold = entry.hold;
    if ((record.id.isValid() && record.id == entry.id) || m_clock.now() - hold.observedUntil <= longestPresumedGap
        || isSameDeadline(record.deadline, hold.deadline) || tokenShape(record.token) == TokenShape::TimeUuid)
        return hold;
    HoldEvidence holder;
    holder.holders = hold.holders;
    holder.lease = hold.lease;
    holder.renewalInterval = hold.renewalInterval;
    holder.observedUntil = hold.observedUntil;
    holder.heldSince = record.firstSeen;
    holder.deadline = hold.isExtendedByOthers ? noDeadline : hold.deadline;
    return holder;
}

SharedLock EvidenceLedger::annotated(const SharedLock& lock) const
{
    const auto entry = m_entries.constFind({ lock->database, lock->key });
    if (entry == m_entries.cend())
        return lock;
    const SteadyTime now = m_clock.now();
    const bool isHeld = isSameHold(*entry, *lock);
    const bool hasMistakes = !entry->mistakes.isEmpty() && now - entry->mistakesSeenAt <= mistakeLifetime;
    if (!isHeld && !hasMistakes)
        return lock;
    HoldEvidence evidence = isHeld ? applicableEvidence(*entry, *lock) : HoldEvidence();
    if (!entry->id.isValid() && isHeld && now - evidence.observedUntil > uncheckedDeadlockLifetime)
        evidence.findings.clear();
    if (hasMistakes)
        evidence.findings += entry->mistakes;
    const QList<quint64> current = tokenIdsOf(*lock);
    // A holder whose token is unknown could be any of those that have left.
    const bool areAllHolding
        = std::ranges::all_of(entry->tokenIds, [&current](quint64 id) { return current.contains(id); });
    evidence.holders.removeIf([&](const TracedHolder& holder) {
        return holder.tokenId == 0 ? !areAllHolding : !current.contains(holder.tokenId);
    });
    evidence.reviewedAt = now;
    evidence.queuedWaiters = lock->extras->waiters;
    evidence.ownerByToken = lock->extras->owner;
    LockRecord record = *lock;
    if (!evidence.holders.isEmpty())
        record.extras.set(&LockExtras::owner, tracedOwnerText(evidence.holders.first(), lock->extras->owner));
    record.extras.set(&LockExtras::evidence, std::make_shared<const HoldEvidence>(std::move(evidence)));
    record.extras.set(&LockExtras::waiters, assess(record).waiters);
    return record;
}

/// Keeps what the watch knows about a hold, because the next process would not know it.
void EvidenceLedger::observe(const LockRecord& record)
{
    const LockPlace place(record.database, record.key);
    auto known = m_entries.find(place);
    if (known != m_entries.end() && !known->tokenIds.isEmpty() && !isSameHold(*known, record)) {
        // A record that was read before the latest report can still show the previous holder.
        if (record.verifiedAt <= known->hold.observedUntil + ledgerSlack)
            return;
        endHold(place);
    }
    const bool isKnown = known != m_entries.end() && !known->tokenIds.isEmpty();
    Tracked* entry = isKnown ? &*known : isWaitedFor(record) ? entryFor(place) : nullptr;
    if (!entry || record.state == LockState::Stale)
        return;
    if (isKnown && entry->id != record.id)
        entry->hold = applicableEvidence(*entry, record);
    if (entry->id != record.id)
        m_listed.remove(std::exchange(entry->id, record.id));
    m_listed.insert(record.id, place);
    HoldEvidence watched;
    watched.observedUntil = record.verifiedAt;
    watched.deadline = record.deadline;
    watched.heldSince = record.mode == LockMode::Exclusive ? record.surelyHeldSince()
        : isKnown                                          ? entry->hold.heldSince
                                                           : record.firstSeen;
    if (const RenewalRhythm* rhythm = record.extras->rhythm.get()) {
        watched.lastSign = rhythm->lastBeat;
        watched.wasRenewed = true;
        watched.renewalInterval = Milliseconds(rhythm->periodMs);
    }
    if (!isKnown) {
        entry->tokenIds = tokenIdsOf(record);
        entry->hold = watched;
    } else if (watched.observedUntil > entry->hold.observedUntil + ledgerSlack) {
        entry->hold = accumulated(watched, entry->hold);
    }
    if (const LockDoubts* doubts = record.extras->doubts.get(); doubts && doubts->isPolled()) {
        // Polling confirms the waiters that a trace has counted.
        entry->hold.wasPolled = entry->hold.waiterCount != 0;
        if (entry->hold.wasPolled && entry->hold.waiterCount < 0)
            entry->hold.waitersSeenAt = doubts->lastPolled;
    }
    if (watched.observedUntil > entry->changedAt + 5 * ledgerSlack || !isKnown) {
        entry->changedAt = m_clock.now();
        ++m_changes;
    }
}

SharedLock EvidenceLedger::publish(const SharedLock& lock)
{
    observe(*lock);
    const LockPlace place(lock->database, lock->key);
    const auto entry = m_entries.find(place);
    if (entry == m_entries.end())
        return lock;
    m_news.remove(place);
    SharedLock result = annotated(lock);
    entry->published = publishedVerdict(*result);
    return result;
}

void EvidenceLedger::noteEndings(const LockDelta& delta)
{
    if (delta.reset) {
        for (const LockPlace& place : std::as_const(m_listed))
            m_entries[place].id = {};
        m_listed.clear();
    }
    const EvidenceMoment now = EvidenceMoment::of(m_clock);
    const auto endAt = [this](const LockPlace& place, SteadyTime time) {
        // The trace may already have reported the next hold.
        const auto entry = m_entries.constFind(place);
        if (entry != m_entries.cend() && (!entry->hold.isStartKnown || time > entry->hold.heldSince + ledgerSlack))
            endHold(place);
    };
    for (size_t i = 0; !m_listed.isEmpty() && i < delta.removed.size(); ++i) {
        if (!m_listed.contains(delta.removed[i]))
            continue;
        const LockPlace place = m_listed.take(delta.removed[i]);
        m_entries[place].id = {};
        endAt(place, now.steady);
    }
    for (const LockEvent& event : delta.events) {
        if (endsLedgerHold(event.kind))
            endAt({ event.database, event.key }, now.steadyOf(event.atMs));
    }
}

/// Ends the stored deadlocks of which one lock was released while no watch was running.
void EvidenceLedger::checkStoredDeadlocks(const Finder& find)
{
    for (const LockPlace& place : std::exchange(m_storedDeadlocks, {})) {
        const auto entry = m_entries.find(place);
        if (entry == m_entries.end() || entry->hold.findings.isEmpty())
            continue;
        const auto isHeld = [&](const QByteArray& key) { return bool(find({ place.first, key })); };
        if (std::ranges::all_of(std::as_const(entry->hold.findings).first().keys, isHeld))
            continue;
        entry->hold.findings.clear();
        m_news.insert(place);
    }
}

void EvidenceLedger::apply(LockDelta& delta, const Finder& find)
{
    if (!m_entries.isEmpty())
        noteEndings(delta);
    QHash<LockPlace, size_t> positions;
    for (size_t i = 0; i < delta.changed.size(); ++i) {
        SharedLock& lock = delta.changed[i];
        if (!isWaitedFor(*lock) && (m_entries.isEmpty() || !m_entries.contains({ lock->database, lock->key })))
            continue;
        positions.insert({ lock->database, lock->key }, i);
        lock = publish(lock);
    }
    if (delta.status.completeness.complete)
        checkStoredDeadlocks(find);
    // Publishing one lock can end a deadlock, which changes the others.
    while (!m_news.isEmpty()) {
        const LockPlace place = *m_news.cbegin();
        m_news.remove(place);
        const SharedLock lock = find(place);
        if (lock && positions.contains(place)) {
            delta.changed[positions.value(place)] = publish(lock);
        } else if (lock) {
            positions.insert(place, delta.changed.size());
            delta.changed.push_back(publish(lock));
        }
    }
}

void EvidenceLedger::apply(LockSnapshot& snapshot, const Finder& find)
{
    std::vector<SharedLock*> known;
    for (SharedLock& lock : snapshot.locks) {
        if (isWaitedFor(*lock) || (!m_entries.isEmpty() && m_entries.contains({ lock->database, lock->key }))) {
            observe(*lock);
            known.push_back(&lock);
        }
    }
    if (snapshot.status.completeness.complete)
        checkStoredDeadlocks(find);
    for (SharedLock* lock : known)
        *lock = annotated(*lock);
}

void EvidenceLedger::review(const Finder& find)
{
    for (const LockPlace& place : std::as_const(m_listed)) {
        const SharedLock lock = find(place);
        if (lock && publishedVerdict(*annotated(lock)) != m_entries.constFind(place)->published)
            m_news.insert(place);
    }
}

} // namespace lockscope
