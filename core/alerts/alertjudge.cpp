// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertjudge.h"

#include "alerts/alertcondition.h"
#include "locks/verdict.h"

#include <algorithm>

// How the judge finds out what is wrong with which lock, and for how long.

namespace lockscope {

namespace {

using namespace std::chrono_literals;

/// Between two holders nobody holds it, though many wait.
constexpr auto handOverTime = 2s;
/// An age from a token includes the time spent waiting, so even a lock that seems old is observed this long first.
constexpr Milliseconds shortestAgeObservation = 30s;

} // namespace

AlertJudge::AlertJudge(AlertSetting setting)
    : m_setting(std::move(setting))
{
    // Every changed lock is looked up and few are subjects, so most lookups should end at an empty bucket.
    m_subjects.max_load_factor(0.25F);
    setRules(shippedAlertRules(), {});
}

AlertJudge::~AlertJudge() = default;

AlertSubject* AlertJudge::find(qint32 database, const QByteArray& key)
{
    const auto found = m_subjects.find({ database, key });
    return found == m_subjects.end() ? nullptr : &found->second;
}

AlertSubject& AlertJudge::subjectFor(qint32 database, const QByteArray& key)
{
    AlertSubject& subject = m_subjects[{ database, key }];
    subject.database = database;
    subject.key = key;
    return subject;
}

void AlertJudge::dropIfIdle(AlertSubject& subject)
{
    if (subject.findings.empty())
        m_subjects.erase(SubjectName { subject.database, QByteArray(subject.key) });
}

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
    for (AlertSubject* subject : subjects)
        dropIfIdle(*subject);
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
    join(subject, begun, moment);
    lookAt(begun.isReady ? begun.endsAt : begun.readyAt);
}

template <typename Predicate> void AlertJudge::end(AlertSubject& subject, const Predicate& isEnded)
{
    for (AlertFinding& finding : subject.findings) {
        if (isEnded(finding))
            leave(subject, finding);
    }
    std::erase_if(subject.findings, [](const AlertFinding& finding) { return !finding.group; });
}

/// Whether a more specific rule already reports this lock as stuck.
bool AlertJudge::isExplained(const AlertSubject& subject) const
{
    return std::ranges::any_of(subject.findings, [this](const AlertFinding& finding) {
        const AlertCondition condition = m_rules[finding.rule].condition;
        return !finding.isOver() && (condition == AlertCondition::HolderGone || condition == AlertCondition::HeldLong);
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
        leave(subject, *found);
        join(subject, *found, moment);
    }
    if (!found->isReady)
        lookAt(found->readyAt);
}

void AlertJudge::stopAges(AlertSubject& subject, const LockRecord& unconfirmed, SteadyTime confirmedAt)
{
    for (AlertFinding& finding : subject.findings) {
        if (!finding.lock || finding.endedHoldMs || !hasSameHolder(*finding.lock, unconfirmed))
            continue;
        LockRecord lock = *finding.lock;
        lock.state = LockState::Stale;
        lock.verifiedAt = confirmedAt;
        finding.lock = SharedLock(std::move(lock));
    }
}

void AlertJudge::judge(const SharedLock& told, const AlertMoment& moment)
{
    AlertSubject* subject = m_subjects.empty() ? nullptr : find(told->database, told->key);
    if (told->state == LockState::Stale) {
        if (subject) {
            stopAges(*subject, *told, told->verifiedAt);
            loseSight(*subject, moment);
        }
        return;
    }
    SharedLock lock = told;
    bool isOtherHolder = false;
    if (subject) {
        isOtherHolder = subject->lock && !hasSameHolder(*subject->lock, *told);
        if (isOtherHolder)
            endHold(*subject, -1, &*told);
        subject->isCarried = subject->isCarried && !isOtherHolder;
        if (subject->lock && subject->isCarried)
            lock = withEarlierKnowledge(told, *subject->lock);
        regainSight(*subject, moment);
        subject->lock = lock;
        subject->isLive = true;
    }
    const bool mayBeNone = isPossible(*lock);
    expectOldWithoutTtl(*lock, moment);
    for (const qsizetype rule : m_recordRules) {
        const bool holds = !mayBeNone && holdsFor(m_rules[rule], *lock, moment.now);
        if (holds && !subject) {
            subject = &subjectFor(lock->database, lock->key);
            subject->lock = lock;
            subject->isLive = true;
        }
        if (subject)
            follow(*subject, rule, holds, isOtherHolder, moment);
    }
    if (subject)
        dropIfIdle(*subject);
}

void AlertJudge::noteRemoved(LockId id, const AlertMoment& moment)
{
    const SharedLock lock = m_locks.remove(id);
    AlertSubject* subject = lock && !m_subjects.empty() ? find(lock->database, lock->key) : nullptr;
    if (!subject)
        return;
    subject->isLive = false;
    if (isSeen(lock->node))
        endLock(*subject, moment);
    else
        loseSight(*subject, moment);
}

/// Stops the hold time of the findings about the current hold, except those that are about `nextHolder`.
void AlertJudge::endHold(AlertSubject& subject, qint64 heldMs, const LockRecord* nextHolder)
{
    for (AlertFinding& finding : subject.findings) {
        if (finding.endedHoldMs || !finding.lock || (nextHolder && hasSameHolder(*finding.lock, *nextHolder)))
            continue;
        finding.endedHoldMs = heldMs;
        // The resolved message repeats the last one, after the findings are gone.
        for (NoticedLock& lock : finding.group->last.locks) {
            if (lock.database == subject.database && lock.key == subject.key) {
                lock.heldMs = heldMs;
                lock.id = {};
            }
        }
    }
}

/// Nobody holds it any more.
void AlertJudge::endLock(AlertSubject& subject, const AlertMoment& moment)
{
    subject.isLive = false;
    endHold(subject, -1); // unless an event has reported the ending
    regainSight(subject, moment);
    for (AlertFinding& finding : subject.findings) {
        const AlertRule& rule = m_rules[finding.rule];
        finding.group->isChanged = true;
        if (finding.isOver())
            continue;
        if (rule.condition == AlertCondition::WaitersPile)
            finding.endsAt = moment.now + handOverTime;
        else if (finding.isReady && rule.keep > 0ms)
            finding.endsAt = moment.now + rule.keep;
        lookAt(finding.endsAt);
    }
    end(subject, [](const AlertFinding& finding) { return !finding.isOver(); });
    dropIfIdle(subject);
}

/// Whether a subject in an unknown state can be evaluated again: its lock is confirmed, or a complete scan lacks it.
bool AlertJudge::canSettle(const AlertSubject& subject) const
{
    if (subject.isRule())
        return false;
    const Sight sight = sightOf(subject.lock ? subject.lock->node : 0);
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
    if (m_blindness)
        return;
    const AlertRule& by = m_rules[rule];
    const QByteArray name = by.name.toUtf8();
    qint64 count = 0;
    m_locks.each(
        [&](const SharedLock& lock) { count += !isPossible(*lock) && by.filter.accepts(*lock, moment.now) ? 1 : 0; });
    const bool holds = by.condition == AlertCondition::MoreThan ? count > by.number : count < by.number;
    AlertSubject* subject = find(AlertSubject::countingDatabase, name);
    if (!subject && !holds)
        return;
    if (!subject)
        subject = &subjectFor(AlertSubject::countingDatabase, name);
    regainSight(*subject, moment);
    subject->count = count;
    subject->isLive = true;
    follow(*subject, rule, holds, false, moment);
    dropIfIdle(*subject);
}

/// True where nothing is left to tell of it.
bool AlertJudge::advance(AlertSubject& subject, const AlertMoment& moment)
{
    if (subject.unknownSince)
        return false;
    if (subject.isRule() || isSeen(subject.lock ? subject.lock->node : 0))
        end(subject, [&moment](const AlertFinding& finding) { return finding.endsAt <= moment.now; });
    for (AlertFinding& finding : subject.findings) {
        if (!finding.isReady && !finding.isOver() && finding.readyAt <= moment.now)
            makeReady(subject, finding, moment);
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
        dropIfIdle(*subject);
}

QList<Notice> AlertJudge::take(const LockDelta& delta, const AlertMoment& moment)
{
    // The events of a first scan say nothing that its locks do not.
    if (delta.eventsDropped > 0 && m_hasStatus && !m_blindness) {
        m_eventsDroppedUntil = moment.now + std::chrono::minutes(5);
        ++m_changes;
    }
    noteStatus(delta.status, moment);
    for (const LockEvent& event : delta.events)
        noteEvent(event, moment);
    if (delta.reset) {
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
    m_countsChanged = m_countsChanged || delta.reset || !delta.removed.empty() || !delta.changed.empty();
    lookAt(nextSweep());
    return look(moment);
}

} // namespace lockscope
