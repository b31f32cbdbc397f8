// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertjudge.h"

#include "alerts/alertcondition.h"
#include "alerts/alertmemory.h"
#include "alerts/alertremarks.h"
#include "alerts/criticalproblems.h"
#include "alerts/leadervacancy.h"
#include "alerts/unobservedevidence.h"
#include "assessment/holdidentity.h"
#include "assessment/tracedevidence.h"
#include "locks/holdend.h"
#include "locks/ownholds.h"
#include "locks/verdict.h"

#include <algorithm>

namespace lockscope {

namespace {

using Sight = ServerVisibility::Sight;

/// Between two holders nobody holds it, though many wait.
constexpr auto handOverTime = 2s;
/// An age from a token includes the time spent waiting, so even a lock that seems old is observed this long first.
constexpr Milliseconds shortestAgeObservation = 30s;
/// A watch checks every lock for polling once a minute, and then needs several samples.
constexpr auto pollingDiscoveryTime = 90s;

/// Whether the condition reports what a restart does to the clients of an address.
bool reportsServerLoss(AlertCondition condition)
{
    return condition == AlertCondition::Lost || condition == AlertCondition::FenceBack;
}

} // namespace

AlertJudge::AlertJudge(const AlertSetting& setting)
    : m_setting(setting)
    , m_visibility(setting.server)
    , m_visibilityAlerts(setting)
    , m_fencing(setting)
    , m_grouper(setting)
{
    setRules(shippedAlertRules(), {});
}

AlertJudge::~AlertJudge() = default;

void AlertJudge::setRules(const QList<AlertRule>& rules, const AlertMoment& moment)
{
    QHash<QString, qsizetype> indices;
    m_recordRules.clear();
    m_timeRules.clear();
    m_dependsOnTime = m_countsLocks = false;
    for (qsizetype i = 0; i < rules.size(); ++i) {
        const AlertRule& rule = rules[i];
        if (!rule.isOn)
            continue;
        indices.insert(rule.name, i);
        if (isToldByRecord(rule.condition))
            m_recordRules.push_back(i);
        if (isToldByRecord(rule.condition) && (rule.filter.dependsOnTime() || rule.condition == AlertCondition::NoTtl))
            m_timeRules.push_back(i);
        m_dependsOnTime = m_dependsOnTime || rule.filter.dependsOnTime();
        m_countsLocks = m_countsLocks || countsLocks(rule.condition);
    }
    std::vector<AlertSubject*> subjects;
    for (auto& [name, subject] : m_subjects) {
        end(subject, [&](const AlertFinding& finding) { return !indices.contains(m_rules[finding.rule].name); });
        for (AlertFinding& finding : subject.findings) {
            const AlertRule& before = m_rules[finding.rule];
            finding.rule = indices.value(before.name);
            finding.readyAt += rules[finding.rule].wait - before.wait;
            finding.group->isChanged = true;
        }
        subjects.push_back(&subject);
    }
    m_rules = rules;
    m_grouper.setRules(rules);
    m_visibilityAlerts.setRules(rules);
    for (AlertSubject* subject : subjects)
        m_subjects.dropIfIdle(*subject);
    m_locks.each([&](const SharedLock& lock) { judge(lock, moment); });
    m_countsChanged = true;
    m_nextSweep = moment.now;
    m_nextLook = moment.now;
}

void AlertJudge::begin(AlertSubject& subject, AlertFinding finding, const AlertMoment& moment)
{
    if (!finding.lock)
        finding.lock = subject.lock;
    subject.findings.push_back(std::move(finding));
    AlertFinding& begun = subject.findings.back();
    m_grouper.join(subject, begun, moment);
    lookAt(begun.isReady ? begun.endsAt : begun.readyAt);
}

template <typename Predicate> void AlertJudge::end(AlertSubject& subject, const Predicate& isEnded)
{
    for (AlertFinding& finding : subject.findings) {
        if (isEnded(finding))
            AlertGrouper::leave(subject, finding);
    }
    std::erase_if(subject.findings, [](const AlertFinding& finding) { return !finding.group; });
}

/// Ends the findings that await a successor, if one has come or their time is over.
void AlertJudge::endVacancy(AlertSubject& subject, bool hasSuccessor, const AlertMoment& moment)
{
    end(subject, [&](const AlertFinding& finding) {
        const bool isOver = finding.awaitsSuccessor && (hasSuccessor || finding.endsAt <= moment.now);
        if (isOver)
            concludeVacancy(subject, finding, hasSuccessor);
        return isOver;
    });
}

/// Whether a more specific rule already reports this lock as stuck.
bool AlertJudge::isExplained(const AlertSubject& subject) const
{
    return std::ranges::any_of(subject.findings, [this](const AlertFinding& finding) {
        const AlertCondition condition = m_rules[finding.rule].condition;
        return !finding.isOver() && (condition == AlertCondition::HolderGone || condition == AlertCondition::HeldLong);
    });
}

bool AlertJudge::isPolledRuleActive(const AlertSubject& subject) const
{
    return std::ranges::any_of(subject.findings, [this](const AlertFinding& finding) {
        const AlertRule& rule = m_rules[finding.rule];
        return rule.isShipped && rule.condition == AlertCondition::Polled && !finding.isOver();
    });
}

void AlertJudge::expectOldWithoutTtl(const LockRecord& lock, const AlertMoment& moment)
{
    if (const SteadyTime from = oldWithoutTtlFrom(lock); from > moment.now)
        m_nextOldWithoutTtl = std::min(m_nextOldWithoutTtl, from);
}

/// Makes one finding begin, go on or end, as the condition holds.
void AlertJudge::follow(
    AlertSubject& subject, qsizetype rule, bool holds, bool isOtherHolder, const AlertMoment& moment)
{
    const AlertRule& by = m_rules[rule];
    const qint32 waiters = by.condition == AlertCondition::WaitersPile ? subject.lock->extras->waiters : 0;
    AlertFinding begun { rule, moment.wallMs, moment.now + by.wait, noDeadline, waiters };
    const bool isByAge = by.condition == AlertCondition::NoTtl;
    if (holds && isByAge) // `for` counts from when the lock became old, which may be before the watch began
        begun.readyAt = std::max(
            oldWithoutTtlFrom(*subject.lock) + by.wait, moment.now + std::min(by.wait, shortestAgeObservation));
    AlertFinding* found = subject.find(rule);
    // An alert that already fires is not resolved just because another rule has begun to apply.
    if (holds && by.condition == AlertCondition::Blocking && !(found && found->isReady))
        holds = !isCoveredByEarlierRule(*subject.lock, moment.now) && !isPolledRuleActive(subject);
    if (!found) {
        if (holds && !(isByAge && isExplained(subject)))
            begin(subject, begun, moment);
        return;
    }
    if (!holds && found->isReady && by.keep > 0ms) {
        found->endsAt = std::min(found->endsAt, moment.now + by.keep);
        found->group->isChanged = true;
        return lookAt(found->endsAt);
    }
    // Another holder is one waiter less: it piles up only where more come than are served.
    const bool isServed
        = by.condition == AlertCondition::WaitersPile && isOtherHolder && waiters < 2 * found->fewestWaiters;
    if (!holds || isServed) {
        end(subject, [rule](const AlertFinding& finding) { return finding.rule == rule; });
        if (holds)
            begin(subject, begun, moment);
        return;
    }
    found->endsAt = noDeadline;
    found->lock = subject.lock;
    found->endedHoldMs.reset();
    found->fewestWaiters = std::min(found->fewestWaiters, waiters);
    // Nobody has been told yet who the cause is.
    if (isOtherHolder && found->group->state == NoticeState::Pending) {
        AlertGrouper::leave(subject, *found);
        m_grouper.join(subject, *found, moment);
    }
    if (!found->isReady)
        lookAt(found->readyAt);
}

/// Whether the finding of this rule cannot be evaluated, because its evidence has become unobservable. It then neither
/// ends nor comes closer to firing.
bool AlertJudge::suspendIfUnobserved(AlertSubject& subject, qsizetype rule, bool holds, const AlertMoment& moment)
{
    AlertFinding* finding = subject.find(rule);
    if (!finding)
        return false;
    const bool isOpen = !holds && !finding->isOver() && !finding->endedHoldMs && finding->lock;
    const std::optional<LockRecord> assumed = isOpen
        ? withUnobservedEvidence(*subject.lock, *finding->lock, m_mayMissPollingUntil > moment.now)
        : std::nullopt;
    const bool isUnobserved = assumed && holdsFor(m_rules[rule], *assumed, moment.now);
    if (isUnobserved == finding->unobservedSince.has_value())
        return isUnobserved;
    if (!isUnobserved && !finding->isReady)
        finding->readyAt += moment.now - *finding->unobservedSince;
    finding->unobservedSince = isUnobserved ? std::optional(moment.now) : std::nullopt;
    finding->group->isChanged = true;
    ++m_changes;
    return isUnobserved;
}

void AlertJudge::notePollingSight(const WatchStatus& status, const AlertMoment& moment)
{
    if (status.pollingObstacle != PollingObstacle::None)
        m_mayMissPollingUntil = SteadyTime::max();
    else if (m_mayMissPollingUntil == SteadyTime::max() || !status.completeness.complete)
        m_mayMissPollingUntil = moment.now + pollingDiscoveryTime;
}

/// Once the watch has had the time to find polling again, a lock without that evidence counts as not polled.
void AlertJudge::judgeUnobserved(const AlertMoment& moment)
{
    if (m_mayMissPollingUntil > moment.now)
        return lookAt(*m_mayMissPollingUntil);
    if (!std::exchange(m_mayMissPollingUntil, {}))
        return;
    std::vector<SharedLock> locks;
    for (const auto& [name, subject] : m_subjects) {
        const bool isSuspended = !subject.unknownSince
            && std::ranges::any_of(
                subject.findings, [](const AlertFinding& finding) { return finding.unobservedSince.has_value(); });
        if (const SharedLock* lock = isSuspended && subject.isLive ? m_locks.find(subject.lock->id) : nullptr)
            locks.push_back(*lock);
    }
    for (const SharedLock& lock : locks)
        judge(lock, moment);
}

void AlertJudge::judge(const SharedLock& told, const AlertMoment& moment)
{
    AlertSubject* subject = m_subjects.isEmpty() ? nullptr : m_subjects.find(told->database, told->key);
    if (told->state == LockState::Stale) {
        if (subject) {
            subject->stopAges(*told, told->verifiedAt);
            loseSight(*subject, moment);
        }
        return;
    }
    SharedLock lock = told;
    bool isOtherHolder = false;
    if (subject) {
        // While one watch sees the lock, that watch reports the end of the hold.
        const bool isFromOtherWatch = subject->lock && subject->isCarried && !subject->isLive;
        const Sameness sameness = isFromOtherWatch ? compareWithEarlier(*subject->lock, *told) : Sameness::Same;
        isOtherHolder = subject->lock && (sameness == Sameness::Different || !hasSameHolder(*subject->lock, *told));
        if (isOtherHolder)
            subject->endHold(-1, &*told);
        subject->isCarried = subject->isCarried && !isOtherHolder;
        if (subject->lock && subject->isCarried)
            lock = withEarlierKnowledge(told, *subject->lock, sameness == Sameness::CannotTell);
        regainSight(*subject, moment);
        endVacancy(*subject, true, moment);
        subject->lock = lock;
        subject->isLive = true;
    }
    const bool isExempt = isPossible(*lock) || isOwnHold(*lock);
    expectOldWithoutTtl(*lock, moment);
    for (const qsizetype rule : m_recordRules) {
        const bool hasBegun = subject && !isOtherHolder && subject->find(rule);
        const bool holds = !isExempt
            && (holdsFor(m_rules[rule], *lock, moment.now)
                || (hasBegun && continuesFor(m_rules[rule], *lock, moment.now)));
        if (holds && !subject) {
            subject = &m_subjects.findOrAdd(lock->database, lock->key);
            subject->lock = lock;
            subject->isLive = true;
        }
        if (subject && !suspendIfUnobserved(*subject, rule, holds, moment))
            follow(*subject, rule, holds, isOtherHolder, moment);
    }
    if (subject)
        m_subjects.dropIfIdle(*subject);
}

void AlertJudge::noteRemoved(LockId id, const AlertMoment& moment)
{
    const SharedLock lock = m_locks.remove(id);
    AlertSubject* subject = lock && !m_subjects.isEmpty() ? m_subjects.find(lock->database, lock->key) : nullptr;
    if (!subject)
        return;
    subject->isLive = false;
    if (m_visibility.isSeen(lock->node))
        endLock(*subject, moment);
    else
        loseSight(*subject, moment);
}

/// Nobody holds it any more.
void AlertJudge::endLock(AlertSubject& subject, const AlertMoment& moment)
{
    subject.isLive = false;
    subject.endHold(-1); // unless an event has reported the ending
    regainSight(subject, moment);
    for (AlertFinding& finding : subject.findings) {
        const AlertRule& rule = m_rules[finding.rule];
        finding.group->isChanged = true;
        finding.unobservedSince.reset();
        if (finding.isOver())
            continue;
        if (rule.condition == AlertCondition::WaitersPile)
            finding.endsAt = moment.now + handOverTime;
        else if (finding.isReady && rule.keep > 0ms)
            finding.endsAt = moment.now + rule.keep;
        lookAt(finding.endsAt);
    }
    end(subject, [](const AlertFinding& finding) { return !finding.isOver(); });
    m_subjects.dropIfIdle(subject);
}

/// Whether a subject in an unknown state can be evaluated again: its lock is confirmed, or a complete scan lacks it.
bool AlertJudge::canSettle(const AlertSubject& subject) const
{
    if (subject.isRule())
        return false;
    const Sight sight = m_visibility.sightOf(subject.node());
    if (!subject.isLive)
        return sight == Sight::Whole;
    const SharedLock* lock = subject.lock && sight != Sight::None ? m_locks.find(subject.lock->id) : nullptr;
    return lock && (*lock)->state != LockState::Stale;
}

/// Visits all subjects, so it must not run for every delta of the rescan that follows a gap.
void AlertJudge::settle(const AlertMoment& moment)
{
    if (!std::exchange(m_isSettleDue, false))
        return;
    std::vector<AlertSubject*> gone;
    std::vector<SharedLock> seen;
    for (auto& [name, subject] : m_subjects) {
        if (!subject.unknownSince || !canSettle(subject))
            continue;
        if (subject.isLive)
            seen.push_back(*m_locks.find(subject.lock->id));
        else
            gone.push_back(&subject);
    }
    for (AlertSubject* subject : gone)
        endLock(*subject, moment);
    for (const SharedLock& lock : seen)
        judge(lock, moment);
}

/// Time alone can begin something only where such a rule holds now, and end it only where something has begun.
void AlertJudge::judgeByTime(const AlertMoment& moment)
{
    std::vector<SharedLock> locks;
    for (const auto& [name, subject] : m_subjects) {
        const SharedLock* lock = subject.isLive && subject.lock ? m_locks.find(subject.lock->id) : nullptr;
        if (lock)
            locks.push_back(*lock);
    }
    const auto holds = [&](const SharedLock& lock) {
        return lock->state != LockState::Stale && !isPossible(*lock)
            && std::any_of(m_timeRules.begin(), m_timeRules.end(),
                [&](qsizetype rule) { return holdsFor(m_rules[rule], *lock, moment.now); });
    };
    m_locks.each([&](const SharedLock& lock) {
        expectOldWithoutTtl(*lock, moment);
        if (holds(lock))
            locks.push_back(lock);
    });
    for (const SharedLock& lock : locks)
        judge(lock, moment);
}

/// Looks at all locks for what changes by time or by their number. The more there are, the rarer.
void AlertJudge::sweep(const AlertMoment& moment)
{
    m_nextOldWithoutTtl = SteadyTime::max();
    if (!m_timeRules.empty())
        judgeByTime(moment);
    for (qsizetype i = 0; i < m_rules.size(); ++i) {
        if (m_rules[i].isOn && countsLocks(m_rules[i].condition))
            countFor(i, moment);
    }
    m_countsChanged = false;
    m_nextSweep = moment.now + 1s + std::chrono::microseconds(10 * m_locks.size());
}

void AlertJudge::countFor(qsizetype rule, const AlertMoment& moment)
{
    if (blindness())
        return;
    const AlertRule& by = m_rules[rule];
    qint64 count = 0;
    m_locks.each(
        [&](const SharedLock& lock) { count += !isPossible(*lock) && by.filter.accepts(*lock, moment.now) ? 1 : 0; });
    const bool holds = by.condition == AlertCondition::MoreThan ? count > by.number : count < by.number;
    followRule(rule, holds, count, moment);
}

AlertFinding* AlertJudge::followRule(qsizetype rule, bool holds, qint64 lockCount, const AlertMoment& moment)
{
    const QByteArray name = m_rules[rule].name.toUtf8();
    if (!holds && !m_subjects.contains(AlertSubject::countingDatabase, name))
        return nullptr;

    AlertSubject& subject = m_subjects.findOrAdd(AlertSubject::countingDatabase, name);
    regainSight(subject, moment);
    subject.count = lockCount;
    subject.isLive = true;
    follow(subject, rule, holds, false, moment);

    AlertFinding* finding = subject.find(rule);
    m_subjects.dropIfIdle(subject);
    return finding;
}

/// True where nothing is left to tell of it.
bool AlertJudge::advance(AlertSubject& subject, const AlertMoment& moment)
{
    if (subject.unknownSince)
        return false;
    if (subject.isRule() || m_visibility.isSeen(subject.node())) {
        endVacancy(subject, false, moment);
        end(subject, [&moment](const AlertFinding& finding) { return finding.endsAt <= moment.now; });
    }
    for (AlertFinding& finding : subject.findings) {
        if (finding.unobservedSince)
            continue;
        if (!finding.isReady && !finding.isOver() && finding.readyAt <= moment.now)
            m_grouper.makeReady(subject, finding, moment);
        const SteadyTime next = finding.isReady || finding.isOver() ? finding.endsAt : finding.readyAt;
        if (next > moment.now)
            lookAt(next);
    }
    return subject.findings.empty();
}

void AlertJudge::advance(const AlertMoment& moment)
{
    std::vector<AlertSubject*> idle;
    for (auto& [name, subject] : m_subjects) {
        if (advance(subject, moment))
            idle.push_back(&subject);
    }
    for (AlertSubject* subject : idle)
        m_subjects.dropIfIdle(*subject);
}

void AlertJudge::noteStatus(const WatchStatus& status, const AlertMoment& moment)
{
    m_locks.noteStatus(status);
    notePollingSight(status, moment);
    const ServerVisibility::Change change = m_visibility.take(status, moment);
    m_grouper.upheavals().noteStatus(status, m_visibility, moment);
    m_changes += change.ofBlindness ? 1 : 0;
    if (change.ofBlindness && !blindness()) {
        m_countsChanged = true;
        lookAt(moment.now);
    }
    if (!change.ofSight)
        return;
    m_isSettleDue = true;
    for (auto& [name, subject] : m_subjects) {
        const bool isHidden
            = subject.isRule() ? blindness().has_value() : m_visibility.sightOf(subject.node()) == Sight::None;
        // The watch marks its locks as unconfirmed only when it gives the connection up, several seconds later.
        if (isHidden && subject.lock && !subject.unknownSince && status.silentSince)
            subject.stopAges(*subject.lock, *status.silentSince);
        if (isHidden)
            loseSight(subject, moment);
    }
}

// What was known of a lock stays as it was until it is seen again.
void AlertJudge::loseSight(AlertSubject& subject, const AlertMoment& moment)
{
    m_isSettleDue = m_isSettleDue || canSettle(subject);
    if (subject.unknownSince)
        return;
    subject.unknownSince = moment.now;
    for (const AlertFinding& finding : subject.findings)
        finding.group->isChanged = true;
}

void AlertJudge::regainSight(AlertSubject& subject, const AlertMoment& moment)
{
    if (!subject.unknownSince)
        return;
    const SteadyTime::duration unknown = moment.now - *subject.unknownSince;
    subject.unknownSince.reset();
    for (AlertFinding& finding : subject.findings) {
        if (!finding.isReady && !finding.unobservedSince)
            finding.readyAt += unknown;
        lookAt(finding.isReady ? finding.endsAt : finding.readyAt);
        finding.group->isChanged = true;
    }
}

/// `wasWatched`: this judge has seen the previous server itself, and does not only remember it.
void AlertJudge::endFindingsOfReplacedServer(bool wasWatched, const AlertMoment& moment)
{
    const qint64 replacedMs = EvidenceMoment { moment.now, moment.wallMs }.wallOf(m_succession.replacedAt());
    std::vector<AlertSubject*> subjects;
    std::vector<SharedLock> newHolds;
    for (auto& [name, subject] : m_subjects) {
        // A flag looks the same on every server.
        const SharedLock* lock = subject.isLive && subject.lock ? m_locks.find(subject.lock->id) : nullptr;
        const bool isNewHold = lock && !wasWatched && subject.isCarried
            && tokenScopeOf((*lock)->token, (*lock)->type, (*lock)->family) == TokenScope::Shared;

        // The findings that are not over follow their holds, which the scan has confirmed or ended.
        end(subject, [&](const AlertFinding& finding) {
            const bool isKept = wasWatched && reportsServerLoss(m_rules[finding.rule].condition);
            return finding.sinceMs < replacedMs && (finding.isOver() || isNewHold) && !isKept;
        });
        subjects.push_back(&subject);
        if (isNewHold) {
            subject.isCarried = false;
            newHolds.push_back(*lock);
        }
    }

    for (AlertSubject* subject : subjects)
        m_subjects.dropIfIdle(*subject);
    for (const SharedLock& lock : newHolds)
        judge(lock, moment);
    ++m_changes;
}

void AlertJudge::noteEvent(const LockEvent& event, const AlertMoment& moment)
{
    if (AlertSubject* subject
        = !m_subjects.isEmpty() && keyHoldEndOf(event) ? m_subjects.find(event.database, event.key) : nullptr) {
        subject->endHold(endedHoldMs(event, m_locks, moment));
        awaitSuccessor(*subject, event, m_rules, moment.now);
        lookAt(moment.now);
    }
    if (isLoss(event))
        m_grouper.upheavals().noteLoss(event, m_locks.status().nodeName(event.node), moment);
    if (!holdEndOf(event)
        || !isOwnHoldToken(event.kind == LockEventKind::HolderChanged ? event.previousToken : event.token))
        m_selection.take(event, m_locks, moment);
    if (const std::optional<LockIncident> incident = m_fencing.take(event, m_locks, moment))
        addIncident(*incident, moment);
}

void AlertJudge::addIncident(const LockIncident& incident, const AlertMoment& moment)
{
    // The log runs in another thread, and may learn of a replacement later.
    if (incident.seen.now < m_succession.replacedAt() && !reportsServerLoss(incident.condition))
        return;

    const SharedLock& lock = incident.lock;
    for (qsizetype i = 0; i < m_rules.size(); ++i) {
        const AlertRule& rule = m_rules[i];
        const bool isTooFew = incident.condition == AlertCondition::LeaseExpired && incident.occurrences < rule.number;
        if (!rule.isOn || isTooFew || rule.condition != incident.condition || !rule.filter.accepts(*lock, moment.now))
            continue;

        // The log reports a finding of a trace again and again, but only a new observation prolongs its alert.
        const bool isRepeated = incident.condition == AlertCondition::TraceFinding;
        const SteadyTime endsAt
            = (isRepeated ? incident.seen.now : moment.now) + std::max<Milliseconds>(rule.keep, 1min);
        if (endsAt <= moment.now + 1s)
            continue;
        AlertSubject& subject = m_subjects.findOrAdd(lock->database, lock->key);
        if (const AlertFinding* found = subject.find(i); found && isRepeated && endsAt <= found->endsAt + 1s)
            continue;

        if (!subject.lock)
            subject.lock = lock;
        AlertFinding finding { i, incident.seen.wallMs, moment.now, endsAt };
        finding.isReady = true;
        finding.evidence = incident.evidence;
        finding.lock = lock;
        finding.endedHoldMs = incident.endedHoldMs;
        finding.pool = incident.pool;
        if (AlertFinding* found = subject.find(i))
            m_grouper.repeat(subject, *found, std::move(finding), moment);
        else
            begin(subject, std::move(finding), moment);
    }
}

QList<Notice> AlertJudge::take(const LockDelta& delta, const AlertMoment& moment)
{
    // The events of a first scan say nothing that its locks do not.
    if (delta.eventsDropped > 0 && m_visibility.seesAll()) {
        m_eventsDroppedUntil = moment.now + std::chrono::minutes(5);
        ++m_changes;
    }
    const bool wasWatched = m_succession.hasSeenServers();
    const bool isServerReplaced = m_succession.take(delta, moment.now);
    noteStatus(delta.status, moment);
    for (const LockEvent& event : delta.events) {
        if (!event.isOfPossibleLock)
            noteEvent(event, moment);
    }
    if (delta.reset) {
        m_mayMissPollingUntil = std::max(m_mayMissPollingUntil, std::optional(moment.now + pollingDiscoveryTime));
        for (auto& [name, subject] : m_subjects) {
            if (subject.isRule())
                continue;
            subject.isLive = false;
            subject.isCarried = true;
            loseSight(subject, moment);
        }
        m_locks.clear();
    }
    for (const LockId& id : delta.removed)
        noteRemoved(id, moment);
    for (size_t i = 0; i < delta.changed.size(); ++i) {
        if (i % LockPrefetch::batchSize == 0)
            m_locks.prefetch(std::span(delta.changed).subspan(i));
        m_locks.put(delta.changed[i]);
        judge(delta.changed[i], moment);
    }
    settle(moment);
    if (isServerReplaced)
        endFindingsOfReplacedServer(wasWatched, moment);
    m_countsChanged = m_countsChanged || delta.reset || !delta.removed.empty() || !delta.changed.empty();
    lookAt(std::min(
        nextSweep(), m_subjects.isEmpty() ? SteadyTime::max() : m_mayMissPollingUntil.value_or(SteadyTime::max())));
    return look(moment);
}

QList<Notice> AlertJudge::take(const ProblemReport& problems, const AlertMoment& moment)
{
    for (const LockIncident& incident : m_selection.select(problems, m_locks)) {
        // A loss is known before the scan that follows it is complete, but a key that is not listed yet is no finding.
        if (incident.condition != AlertCondition::TraceFinding || (hasStatus() && !blindness()))
            addIncident(incident, moment);
    }

    const QString refusal = refusedWritesText(problems);
    for (qsizetype i = 0; hasStatus() && !blindness() && i < m_rules.size(); ++i) {
        if (!m_rules[i].isOn || m_rules[i].condition != AlertCondition::Failing)
            continue;
        if (AlertFinding* finding = followRule(i, !refusal.isEmpty(), 0, moment); finding && !refusal.isEmpty())
            finding->evidence = refusal;
    }
    return look(moment);
}

QList<Notice> AlertJudge::look(const AlertMoment& moment)
{
    if (moment.now >= nextLook()) {
        m_nextLook = SteadyTime::max();
        if (moment.now >= nextSweep())
            sweep(moment);
        lookAt(nextSweep());
        if (!m_subjects.isEmpty())
            judgeUnobserved(moment);
        advance(moment);
        m_mayAdvanceAt = moment.now + std::chrono::microseconds(10 * m_subjects.size()); // some percent of a core
    }
    QList<Notice> told = m_grouper.review(m_locks, moment);
    told += m_visibilityAlerts.review(watch(), moment);
    lookAt(std::min(m_grouper.nextReview(), m_visibilityAlerts.nextReview()));
    return told;
}

QList<Notice> AlertJudge::notices(const AlertMoment& moment) const
{
    QList<Notice> notices = m_visibilityAlerts.notices(watch(), moment, true);
    for (const AlertGroup& group : m_grouper.groups())
        notices += m_grouper.noticeOf(group, m_locks.status(), moment);
    const auto rank = [](const Notice& notice) {
        return notice.state == NoticeState::CannotTell ? 0
            : notice.state == NoticeState::Firing      ? 1
            : notice.state == NoticeState::Pending     ? 2
                                                       : 3;
    };
    std::stable_sort(notices.begin(), notices.end(), [&](const Notice& one, const Notice& other) {
        return std::pair(rank(one), -one.changedMs) < std::pair(rank(other), -other.changedMs);
    });
    return notices;
}

QList<Notice> AlertJudge::activeNotices(const AlertMoment& moment) const
{
    return m_visibilityAlerts.notices(watch(), moment, false) + m_grouper.activeNotices(m_locks.status(), moment);
}

AlertRemarks AlertJudge::remarks(const AlertMoment& moment) const
{
    if (!m_visibility.seesAll())
        return { coverageOf(m_locks.status()), {} };
    return alertRemarksOf(m_locks, m_subjects, m_setting.target.forOthers(), moment.now < m_eventsDroppedUntil, moment);
}

QHash<QString, qint64> AlertJudge::firingByRule() const
{
    QHash<QString, qint64> counts;
    for (const auto& [name, subject] : m_subjects) {
        for (const AlertFinding& finding : subject.findings) {
            if (finding.isReady)
                ++counts[m_rules[finding.rule].name];
        }
    }
    return counts;
}

QByteArray AlertJudge::memory(const AlertMoment& moment) const
{
    return alertMemoryJson(m_grouper, m_subjects, m_rules, m_visibilityAlerts.memory(), m_locks.status(),
        m_succession.lineage().present, moment);
}

void AlertJudge::remember(const QJsonObject& memory, const AlertMoment& moment)
{
    AlertMemory earlier = alertMemoryFrom(memory, m_rules, moment);
    m_grouper.restore(std::move(earlier.groups));
    for (AlertSubject& kept : earlier.subjects) {
        if (kept.findings.empty() || m_subjects.contains(kept.database, kept.key))
            continue;
        AlertSubject& subject = m_subjects.findOrAdd(kept.database, kept.key);
        subject = std::move(kept);
        m_grouper.restoreMember(subject, moment);
    }
    m_isSettleDue = !m_subjects.isEmpty();
    m_visibilityAlerts.remember(earlier.visibility, moment);
    m_succession.remember(earlier.servers);
}

} // namespace lockscope
