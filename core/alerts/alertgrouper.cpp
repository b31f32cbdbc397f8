// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertgrouper.h"

#include "alerts/alertcondition.h"
#include "alerts/noticetext.h"
#include "base/lookup.h"
#include "families/lockrole.h"

#include <QCryptographicHash>

#include <algorithm>

// An eviction, flush, restart or failover explains `lost`, and `fence-back` for five minutes. A restart or failover
// also explains `holder-gone` and `renewals-missed` of earlier holds for one minute.

namespace lockscope {

namespace {

/// A notice waits so long for those that come with its first lock.
constexpr auto gatherTime = 3s;
/// What comes later than this after the last one is news, whatever its cause.
constexpr auto joinTime = 2min;
/// Messages about joined locks back off up to this interval.
constexpr Milliseconds longestAnnouncePause = 1min;
constexpr auto resolvedIsShown = 1h;
constexpr size_t mostResolved = 100;
/// So many holders in trouble at a time have something else in common.
constexpr int mostHolders = 10;
/// For each lock of a notice, between two times that it is put into words.
constexpr auto restOfWords = 20us;

bool isAnnouncedIn(const AlertGroup& group, const AlertSubject& subject)
{
    return std::ranges::any_of(subject.findings,
        [&group](const AlertFinding& finding) { return finding.group == &group && finding.isAnnounced; });
}

/// Whether this is a default rule whose problems belong to a lock group instead of a hold.
bool reportsLockGroups(const AlertRule& rule)
{
    return rule.isShipped
        && (rule.condition == AlertCondition::LeaseExpired || rule.condition == AlertCondition::TraceFinding);
}

std::pair<qint32, QByteArray> lockGroupOfFinding(const AlertSubject& subject, const AlertFinding& finding)
{
    return { subject.database, finding.pool.isEmpty() ? groupPatternOf(subject.key) : finding.pool };
}

} // namespace

AlertCause AlertGrouper::causeOf(
    const AlertSubject& subject, const AlertFinding& finding, const AlertMoment& moment) const
{
    const QString rule = m_rules[finding.rule].name;
    if (subject.isRule() || !finding.lock)
        return { AlertCause::Kind::Rule, rule };
    if (QString upheaval = m_upheavals.causeOf(m_rules[finding.rule].condition, finding, moment); !upheaval.isEmpty())
        return { AlertCause::Kind::Server, std::move(upheaval) };
    const QString holder = whoHolds(*finding.lock);
    return holder.isEmpty() ? AlertCause { AlertCause::Kind::Rule, rule }
                            : AlertCause { AlertCause::Kind::Holder, holder };
}

AlertGroup& AlertGrouper::newGroup(const AlertCause& cause, const AlertMoment& moment)
{
    AlertGroup& group = m_groups.emplace_front();
    group.cause = cause;
    m_pending.insert(cause, &group);
    group.last.sinceMs = group.last.changedMs = moment.wallMs;
    const QByteArray name = m_setting.server.toUtf8() + '\n' + cause.name.toUtf8() + '\n'
        + QByteArray::number(moment.wallMs) + '\n' + QByteArray::number(++m_noticesMade);
    group.last.id = QString::fromLatin1(QCryptographicHash::hash(name, QCryptographicHash::Sha256).toHex().left(12));
    return group;
}

/// The notice of this cause that people have just been told of; null: what comes now is news.
AlertGroup* AlertGrouper::toldLately(
    const AlertSubject& subject, const AlertCause& cause, const AlertMoment& moment) const
{
    const auto isRecent
        = [&moment](const AlertGroup* group) { return group && moment.now - group->lastJoined <= joinTime; };
    if (AlertGroup* same = m_firing.value(cause); isRecent(same))
        return same;
    AlertGroup* crowd = m_firing.value({ AlertCause::Kind::Crowd, {} });
    return cause.kind != AlertCause::Kind::Server && !subject.isRule() && isRecent(crowd) ? crowd : nullptr;
}

/// The expiries of a lock group are one problem, whoever held the locks, and a trace may see the same expiries or the
/// same loss. Returns the alert in which a default rule already reports this finding's problem; null if there is none.
AlertGroup* AlertGrouper::alertOfSameFault(const AlertSubject& subject, const AlertFinding& finding)
{
    const AlertRule& rule = m_rules[finding.rule];
    if (!reportsLockGroups(rule))
        return nullptr;

    for (const AlertFinding& other : subject.findings) {
        const AlertRule& by = m_rules[other.rule];
        if (rule.condition == AlertCondition::TraceFinding && by.isShipped && by.condition == AlertCondition::Lost)
            return other.group;
    }

    const auto lockGroup = lockGroupOfFinding(subject, finding);
    return findWhere(m_groups, [&lockGroup](const AlertGroup& group) {
        return !group.members.empty() && group.lockGroups.contains(lockGroup);
    });
}

void AlertGrouper::join(AlertSubject& subject, AlertFinding& finding, const AlertMoment& moment)
{
    const AlertCause cause = causeOf(subject, finding, moment);
    AlertGroup* group = alertOfSameFault(subject, finding);
    if (!group && finding.isReady)
        group = toldLately(subject, cause, moment);
    if (!group)
        group = m_pending.value(cause);
    enter(group ? *group : newGroup(cause, moment), subject, finding, moment);
}

void AlertGrouper::enter(AlertGroup& group, AlertSubject& subject, AlertFinding& finding, const AlertMoment& moment)
{
    finding.group = &group;
    group.members.insert(&subject);
    if (reportsLockGroups(m_rules[finding.rule]))
        group.lockGroups.insert(lockGroupOfFinding(subject, finding));
    group.isChanged = true;
    if (finding.isReady)
        countReady(finding, moment);
}

void AlertGrouper::countReady(const AlertFinding& finding, const AlertMoment& moment)
{
    AlertGroup& group = *finding.group;
    group.isChanged = true;
    ++group.ready;
    if (!finding.isAnnounced && !std::exchange(group.hasUnannounced, true))
        group.announceAt = std::max(group.announceAt, moment.now + gatherTime);
    group.lastJoined = moment.now;
    group.gravest = std::max(group.gravest, m_rules[finding.rule].severity);
}

void AlertGrouper::leave(AlertSubject& subject, AlertFinding& finding)
{
    AlertGroup& group = *std::exchange(finding.group, nullptr);
    group.isChanged = true;
    group.ready -= finding.isReady ? 1 : 0;
    const bool hasOthers = std::any_of(subject.findings.begin(), subject.findings.end(),
        [&group](const AlertFinding& other) { return other.group == &group; });
    if (!hasOthers)
        group.members.erase(&subject);
}

/// The alert that already reports this hold as stuck, with at least the severity of this finding; null if none does.
AlertGroup* AlertGrouper::alertOfSameHold(const AlertSubject& subject, const AlertFinding& finding) const
{
    const AlertRule& rule = m_rules[finding.rule];
    const auto found = std::ranges::find_if(subject.findings, [&](const AlertFinding& other) {
        return other.isReady && !other.isOver() && !other.endedHoldMs && reportsStuckHolds(m_rules[other.rule])
            && m_rules[other.rule].severity >= rule.severity;
    });
    return reportsStuckHolds(rule) && found != subject.findings.end() ? found->group : nullptr;
}

void AlertGrouper::makeReady(AlertSubject& subject, AlertFinding& finding, const AlertMoment& moment)
{
    AlertGroup* told = alertOfSameHold(subject, finding);
    if (!told)
        told = toldLately(subject, finding.group->cause, moment);
    if (!told || told == finding.group) {
        finding.isReady = true;
        return countReady(finding, moment);
    }
    leave(subject, finding);
    finding.isReady = true;
    enter(*told, subject, finding, moment);
}

void AlertGrouper::repeat(
    AlertSubject& subject, AlertFinding& finding, AlertFinding incident, const AlertMoment& moment)
{
    const AlertCause cause = causeOf(subject, incident, moment);
    const AlertCause& before = finding.group->cause;
    if (cause != before && (cause.kind == AlertCause::Kind::Server || before.kind == AlertCause::Kind::Server)) {
        leave(subject, finding);
        finding = std::move(incident);
        return join(subject, finding, moment);
    }
    incident.sinceMs = finding.sinceMs;
    incident.isAnnounced = finding.isAnnounced;
    incident.group = finding.group;
    incident.group->isChanged = true;
    finding = std::move(incident);
}

/// Where many holders get into trouble at a time, that is one notice and not one for each of them.
void AlertGrouper::gatherCrowd(const AlertMoment& moment)
{
    std::vector<AlertGroup*> waiting;
    int told = 0;
    bool isDue = false;
    for (AlertGroup& group : m_groups) {
        if (group.cause.kind != AlertCause::Kind::Holder)
            continue;
        if (group.state == NoticeState::Pending && group.ready > 0) {
            waiting.push_back(&group);
            isDue = isDue || (group.firesAt && *group.firesAt <= moment.now);
        }
        told += group.state == NoticeState::Firing && moment.now - group.lastJoined <= joinTime ? 1 : 0;
    }
    if (!isDue || std::ssize(waiting) + told <= mostHolders)
        return;
    AlertGroup& crowd = newGroup({ AlertCause::Kind::Crowd, {} }, moment);
    crowd.firesAt = moment.now;
    for (AlertGroup* group : waiting) {
        crowd.last.sinceMs = std::min(crowd.last.sinceMs, group->last.sinceMs);
        for (AlertSubject* subject : std::vector(group->members.begin(), group->members.end())) {
            for (AlertFinding& finding : subject->findings) {
                if (finding.group != group || !finding.isReady)
                    continue;
                leave(*subject, finding);
                enter(crowd, *subject, finding, moment);
            }
        }
    }
}

void AlertGrouper::setSilences(const QList<Silence>& silences)
{
    m_silences.clear();
    for (const Silence& silence : silences)
        m_silences.push_back({ silence, SilenceMatcher(silence) });
    for (AlertGroup& group : m_groups)
        group.hasUnannounced = true; // a lock that joined under a silence may no longer be covered
}

const Silence* AlertGrouper::silenceOf(
    const AlertSubject& subject, const AlertFinding& finding, const AlertMoment& moment) const
{
    const auto found = std::find_if(m_silences.begin(), m_silences.end(), [&](const ReadSilence& one) {
        return one.silence.untilMs > moment.wallMs
            && one.matcher.covers(
                m_rules[finding.rule].name, !subject.isRule() && finding.lock ? &*finding.lock : nullptr, moment.now);
    });
    return found == m_silences.end() ? nullptr : &found->silence;
}

Notice AlertGrouper::noticeOf(
    const AlertGroup& group, const WatchStatus& status, const AlertMoment& moment, bool namesJoined) const
{
    Notice notice = group.last;
    notice.state = group.state;
    notice.joined.clear();
    if (group.members.empty())
        return notice;
    std::vector<NoticedTrouble> troubles;
    const Silence* firstToEnd = nullptr;
    bool isSilenced = true;
    bool isUnknown = true;
    for (const AlertSubject* subject : group.members) {
        for (const AlertFinding& finding : subject->findings) {
            if (finding.group != &group)
                continue;
            isUnknown = isUnknown && !subject->canTell(finding);
            const Silence* silence = silenceOf(*subject, finding, moment);
            troubles.push_back(
                { subject, &finding, silence != nullptr, namesJoined && !silence && !isAnnouncedIn(group, *subject) });
            isSilenced = isSilenced && silence;
            if (silence && (!firstToEnd || silence->untilMs < firstToEnd->untilMs))
                firstToEnd = silence;
        }
    }
    notice = noticeInWords(group.cause, std::move(troubles), m_rules, m_setting, status, moment);
    notice.id = group.last.id;
    // Receivers identify an alert by this label too, and the next recorder may use another address.
    if (group.isTold)
        notice.server = group.last.server;
    notice.sinceMs = group.last.sinceMs;
    notice.changedMs = group.last.changedMs;
    notice.state = isUnknown ? NoticeState::CannotTell : group.state;
    if (isSilenced)
        notice.silenced = *firstToEnd;
    return notice;
}

/// Whether it does from now on, or did already.
bool AlertGrouper::fires(AlertGroup& group, const AlertMoment& moment)
{
    if (group.state != NoticeState::Pending)
        return true;
    if (group.ready == 0)
        group.firesAt.reset();
    else if (!group.firesAt)
        group.firesAt = moment.now + gatherTime;
    const auto isKnown = [&group](const AlertSubject* subject) {
        return std::ranges::any_of(subject->findings, [&](const AlertFinding& finding) {
            return finding.group == &group && finding.isReady && subject->canTell(finding);
        });
    };
    if (!group.firesAt || moment.now < *group.firesAt
        || std::none_of(group.members.begin(), group.members.end(), isKnown))
        return false;
    group.state = NoticeState::Firing;
    m_pending.remove(group.cause);
    m_firing.insert(group.cause, &group);
    group.last.changedMs = moment.wallMs;
    ++m_changes;
    for (AlertSubject* subject : std::vector(group.members.begin(), group.members.end())) {
        for (AlertFinding& finding : subject->findings) {
            if (finding.group != &group || finding.isReady)
                continue;
            leave(*subject, finding);
            join(*subject, finding, moment);
        }
    }
    return true;
}

void AlertGrouper::resolve(AlertGroup& group, const LockMirror& locks, const AlertMoment& moment, QList<Notice>& told)
{
    group.state = group.last.state = NoticeState::Resolved;
    if (m_firing.value(group.cause) == &group)
        m_firing.remove(group.cause);
    group.last.changedMs = moment.wallMs;
    group.last.mend.clear();
    group.last.trace.clear();
    group.last.diagnose.clear();
    group.last.joined.clear();
    for (NoticedLock& lock : group.last.locks) {
        if (lock.id.isValid() && !locks.find(lock.id)) // it ended after it had left the alert
            lock.heldMs = -1;
    }
    group.endedAt = moment.now;
    lookAt(moment.now + resolvedIsShown);
    if (!group.isTold)
        return;
    // Whoever heard that it fires hears this, too, and of the same thing.
    group.last.rule = group.toldAs.rule;
    group.last.severity = group.toldAs.severity;
    group.last.replaces.reset();
    told += group.last;
}

/// Whether a lock that is not silenced has joined since the last message, and the next message is due.
bool AlertGrouper::hasJoinedLocks(AlertGroup& group, const AlertMoment& moment)
{
    if (!group.isTold || !group.hasUnannounced)
        return false;
    if (moment.now < group.announceAt) {
        lookAt(group.announceAt);
        return false;
    }
    SteadyTime nextCheck = SteadyTime::max();
    for (const AlertSubject* subject : group.members) {
        for (const AlertFinding& finding : subject->findings) {
            if (finding.group != &group || isAnnouncedIn(group, *subject))
                continue;
            if (subject->canTell(finding) && !silenceOf(*subject, finding, moment))
                return true;
            nextCheck = moment.now + gatherTime + restOfWords * qint64(group.members.size());
        }
    }
    group.hasUnannounced = nextCheck != SteadyTime::max();
    if (group.hasUnannounced)
        group.announceAt = nextCheck;
    lookAt(nextCheck);
    return false;
}

void AlertGrouper::markAnnounced(AlertGroup& group, const AlertMoment& moment)
{
    group.hasUnannounced = false;
    for (AlertSubject* subject : group.members) {
        for (AlertFinding& finding : subject->findings) {
            if (finding.group != &group)
                continue;
            finding.isAnnounced = finding.isAnnounced || !silenceOf(*subject, finding, moment);
            group.hasUnannounced = group.hasUnannounced || !finding.isAnnounced;
        }
    }
    const Milliseconds pause = gatherTime * (1 << std::min(group.announcements++, 8));
    group.announceAt = moment.now + std::min(pause, longestAnnouncePause);
    if (group.hasUnannounced)
        lookAt(group.announceAt);
    ++m_changes;
}

/// Sends the alert when it fires, when its severity rises, and when locks join it.
void AlertGrouper::tell(AlertGroup& group, const WatchStatus& status, const AlertMoment& moment, QList<Notice>& told)
{
    const bool hasJoined = hasJoinedLocks(group, moment);
    if (group.isTold && !hasJoined && group.gravest <= group.toldAs.severity
        && group.members.size() <= group.lastMembers)
        return;
    if (moment.now < group.nextWords)
        return lookAt(group.nextWords);
    group.last = noticeOf(group, status, moment, hasJoined);
    group.lastMembers = group.members.size();
    group.nextWords = moment.now + restOfWords * qint64(group.lastMembers);
    const bool isGraver = !group.isTold || group.last.severity > group.toldAs.severity;
    if (group.last.state != NoticeState::Firing || (!isGraver && !hasJoined))
        return;
    if (group.last.silenced)
        return lookAt(moment.now + Milliseconds(std::max<qint64>(1, group.last.silenced->untilMs - moment.wallMs)));
    if (std::exchange(group.isTold, true) && isGraver)
        group.last.replaces = group.toldAs;
    if (isGraver)
        group.toldAs = { group.last.rule, group.last.severity };
    markAnnounced(group, moment);
    told += group.last;
    // Receivers identify an alert by these labels, so they change only with the severity.
    told.last().rule = group.toldAs.rule;
    told.last().severity = group.toldAs.severity;
}

/// Only what has to wait for its time: the others fire at once.
void AlertGrouper::tellPending(
    AlertGroup& group, const WatchStatus& status, const AlertMoment& moment, QList<Notice>& told) const
{
    const auto isWaiting = [&](const AlertSubject* subject) {
        return std::any_of(subject->findings.begin(), subject->findings.end(),
            [&](const AlertFinding& finding) { return finding.group == &group && finding.readyAt > moment.now; });
    };
    if (group.isPendingTold || group.ready > 0 || std::none_of(group.members.begin(), group.members.end(), isWaiting))
        return;
    const Notice pending = noticeOf(group, status, moment);
    if (pending.state != NoticeState::Pending || pending.silenced)
        return;
    group.isPendingTold = true;
    told += pending;
}

void AlertGrouper::review(AlertGroup& group, const LockMirror& locks, const AlertMoment& moment, QList<Notice>& told)
{
    m_changes += std::exchange(group.isChanged, false) ? 1 : 0;
    if (!fires(group, moment)) {
        if (m_tellsPending)
            tellPending(group, locks.status(), moment, told);
    } else if (group.state == NoticeState::Firing && group.members.empty()) {
        resolve(group, locks, moment, told);
    } else if (group.state == NoticeState::Firing) {
        tell(group, locks.status(), moment, told);
    }
}

QList<Notice> AlertGrouper::review(const LockMirror& locks, const AlertMoment& moment)
{
    m_nextReview = SteadyTime::max();
    gatherCrowd(moment);
    QList<Notice> told;
    size_t resolved = 0;
    for (auto group = m_groups.begin(); group != m_groups.end();) {
        const bool isDue = group->state == NoticeState::Pending && group->firesAt && moment.now >= *group->firesAt;
        const bool isUntold = group->state == NoticeState::Firing
            && (!group->isTold || group->gravest > group->toldAs.severity || group->members.size() > group->lastMembers
                || group->hasUnannounced);
        if (group->isChanged || isDue || isUntold)
            review(*group, locks, moment, told);
        if (group->state == NoticeState::Pending && group->firesAt && *group->firesAt > moment.now)
            lookAt(*group->firesAt);
        const bool isResolved = group->state == NoticeState::Resolved;
        resolved += isResolved ? 1 : 0;
        const bool isOver = group->members.empty()
            && (!isResolved || resolved > mostResolved || moment.now - group->endedAt >= resolvedIsShown);
        if (!isOver && isResolved)
            lookAt(group->endedAt + resolvedIsShown);
        if (isOver && group->state == NoticeState::Pending)
            m_pending.remove(group->cause);
        group = isOver ? m_groups.erase(group) : std::next(group);
    }
    return told;
}

QList<Notice> AlertGrouper::activeNotices(const WatchStatus& status, const AlertMoment& moment) const
{
    QList<Notice> active;
    for (const AlertGroup& group : m_groups) {
        if (group.state != NoticeState::Firing || !group.isTold)
            continue;
        Notice notice = noticeOf(group, status, moment);
        notice.state = NoticeState::Firing; // also during an outage, which resolves nothing
        notice.rule = group.toldAs.rule;
        notice.severity = group.toldAs.severity;
        if (!notice.silenced)
            active += notice;
    }
    return active;
}

void AlertGrouper::restore(std::list<AlertGroup> groups)
{
    for (AlertGroup& group : groups) {
        group.isChanged = true; // its rule may have been removed
        if (group.state == NoticeState::Pending)
            m_pending.insert(group.cause, &group);
        else if (group.state == NoticeState::Firing && !m_firing.contains(group.cause)) // the newest comes first
            m_firing.insert(group.cause, &group);
    }
    m_groups.splice(m_groups.end(), groups);
}

void AlertGrouper::restoreMember(AlertSubject& subject, const AlertMoment& moment)
{
    for (AlertFinding& finding : subject.findings) {
        AlertGroup& group = *finding.group;
        const SteadyTime joined = group.lastJoined;
        enter(group, subject, finding, moment);
        group.lastJoined = joined;
    }
}

} // namespace lockscope
