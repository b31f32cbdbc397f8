// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/alertjudge.h"

#include "alerts/alertcondition.h"
#include "alerts/alerttext.h"
#include "base/durationtext.h"
#include "base/errortext.h"
#include "families/familyregistry.h"
#include "families/model/ownerhints.h"
#include "locks/holdend.h"
#include "locks/status/health.h"

#include <algorithm>

// What the judge sees of the servers, and what has happened to them and their locks beside what records tell.

namespace lockscope {

namespace {

using namespace std::chrono_literals;

/// How long after an upheaval of its server a lock's trouble is taken for its consequence.
constexpr auto aftermath = 5min;
/// A new master can look like a restarted server. A restart later than this after a failover is an event of its own.
constexpr auto failoverLossesWithin = 30s;
constexpr qsizetype mostFences = 100'000;

QString lostEvidence(LossCause cause)
{
    return AlertText::tr("The lock was %1. Its holder may still be working while another client acquires the lock.")
        .arg(lossText(cause));
}

/// What happened to the server, as the beginning of an alert's first line.
QString upheavalText(LossCause cause, const QString& server)
{
    switch (cause) {
    case LossCause::Eviction:
        return AlertText::tr("%1 is evicting keys").arg(server);
    case LossCause::Flush:
        return AlertText::tr("%1 was flushed").arg(server);
    case LossCause::Failover:
        return AlertText::tr("%1 became the master after a failover").arg(server);
    default:
        return AlertText::tr("%1 was restarted or replaced").arg(server);
    }
}

QString expiryEvidence(const ExpiryStreaks::Streak& streak, FamilyId family)
{
    QString why = AlertText::tr("Similar locks were released before they expired.");
    if (streak.evidence == ExpiryStreaks::Evidence::MutexLibrary)
        why = AlertText::tr("The key looks like a %1 lock, which its holder is expected to release.")
                  .arg(FamilyRegistry::instance().name(family));
    else if (streak.evidence == ExpiryStreaks::Evidence::SameToken)
        why = AlertText::tr("The holder then acquired the lock again with the same token.");
    else if (streak.evidence == ExpiryStreaks::Evidence::Contended)
        why = AlertText::tr("Another client acquired the lock immediately.");
    return AlertText::tr("The lock expired before it was released (TTL: %1; occurrences: %2). %3 If the holder was "
                         "still working, increase the TTL or renew the lock earlier. If the key is a rate limiter that "
                         "is meant to expire, add a filter to this rule to exclude the key.")
        .arg(durationText(streak.ttl), QString::number(streak.expiries), why);
}

/// The lock as an event tells of it, where nothing more is known of this holder.
LockRecord recordOf(const LockEvent& event, const AlertMoment& moment)
{
    LockRecord record;
    record.id = event.id;
    record.key = event.key;
    record.token = event.token;
    record.hasToken = event.hasToken;
    record.family = event.family;
    record.database = event.database;
    record.node = event.node;
    record.firstSeen = record.verifiedAt = moment.now;
    if (event.hasToken)
        record.extras.set(
            &LockExtras::owner, ownerText(FamilyRegistry::instance().ownerHints(event.family, event.token)));
    return record;
}

bool isWhole(const ServerStatus& status) { return serverHealthOf(status) == Health::Live; }
bool isHeard(const ServerStatus& status) { return isWhole(status) || serverHealthOf(status) == Health::Scanning; }

/// The members that fit, or the deployment's own name where none of them has one.
QString membersThat(const WatchStatus& status, const QString& server, bool (*fits)(const NodeStatus&))
{
    QStringList names;
    for (const NodeStatus& node : status.nodes) {
        if (node.isMember && !node.name.isEmpty() && fits(node))
            names += node.name;
    }
    return names.isEmpty() ? server : names.join(QStringLiteral(", "));
}

} // namespace

AlertJudge::Sight AlertJudge::sightOf(quint16 node) const
{
    return node < m_sight.size() ? m_sight[node] : m_sightOfAll;
}

void AlertJudge::noteStatus(const WatchStatus& status, const AlertMoment& moment)
{
    m_locks.noteStatus(status);
    m_hasStatus = true;
    const auto sightIn = [](const ServerStatus& of) {
        return isWhole(of) ? Sight::Whole : isHeard(of) ? Sight::Partly : Sight::None;
    };
    const Sight before = m_sightOfAll;
    m_sightOfAll = sightIn(status);
    // Of independent masters a quorum decides; what it can't decide is stale by itself.
    const auto isQuorum = [&status](bool (*is)(const ServerStatus&)) {
        return std::count_if(status.nodes.begin(), status.nodes.end(), is) >= status.quorum;
    };
    if (status.quorum > 0)
        m_sightOfAll = isQuorum(isWhole) ? Sight::Whole : isQuorum(isHeard) ? Sight::Partly : Sight::None;
    std::vector<Sight> sight;
    for (const NodeStatus& node : status.nodes) {
        const bool isAlone = status.quorum > 0 || status.nodes.size() < 2 || m_sightOfAll == Sight::Whole;
        sight.push_back(isAlone ? m_sightOfAll : sightIn(node));
    }
    const bool isOther = sight != m_sight || m_sightOfAll != before;
    m_sight = std::move(sight);
    for (quint16 node = 0; node < status.nodes.size(); ++node) {
        const QString& name = status.nodes[node].name;
        const QString earlier = m_seenAs.value(node);
        if (!earlier.isEmpty() && !name.isEmpty() && name != earlier)
            m_upheavals.insert(node,
                { AlertText::tr("%1 failed over to %2").arg(earlier, name), moment.now + aftermath, LossCause::Failover,
                    moment });
        if ((!earlier.isEmpty() || isSeen(node)) && !name.isEmpty())
            m_seenAs.insert(node, name);
    }
    noteBlindness(moment);
    if (!isOther)
        return;
    m_isSettleDue = true;
    for (auto& [name, subject] : m_subjects) {
        const bool isHidden = subject.isRule() ? m_blindness.has_value()
                                               : sightOf(subject.lock ? subject.lock->node : 0) == Sight::None;
        // The watch marks its locks as unconfirmed only when it gives the connection up, several seconds later.
        if (isHidden && subject.lock && !subject.unknownSince && status.silentSince)
            stopAges(subject, *subject.lock, *status.silentSince);
        if (isHidden)
            loseSight(subject, moment);
    }
}

void AlertJudge::noteBlindness(const AlertMoment& moment)
{
    if (m_sightOfAll == Sight::Whole) {
        if (m_blindness) {
            ++m_changes;
            m_countsChanged = true;
            lookAt(moment.now);
        }
        m_blindness.reset();
        return;
    }
    const WatchStatus& status = m_locks.status();
    const bool isLinked = status.link == LinkState::Ready
        && std::none_of(status.nodes.begin(), status.nodes.end(),
            [](const NodeStatus& node) { return node.isMember && !node.isUp() && !node.name.isEmpty(); });
    QString why;
    if (!isLinked) {
        const QString who = membersThat(status, m_setting.server, [](const NodeStatus& node) { return !node.isUp(); });
        std::optional<Error> error = status.error;
        // The error keeps its address only if that is news, for example the address of a Sentinel.
        if (error && who.contains(error->endpoint))
            error->endpoint.clear();
        why = error ? AlertText::tr("no connection to %1: %2").arg(who, errorMessage(*error))
                    : AlertText::tr("no connection to %1").arg(who);
    } else if (status.silentSince) {
        why = AlertText::tr("no reply from %1").arg(membersThat(status, m_setting.server, [](const NodeStatus& node) {
            return node.silentSince.has_value();
        }));
    } else {
        why = status.gapOpen ? AlertText::tr("some changes were missed; rescanning all locks")
                             : AlertText::tr("the scan is not complete yet");
    }
    if (!m_blindness) {
        // A server that hangs is away from its last answer on, and not only when its link is given up.
        m_blindSince = status.silentSince.value_or(moment.now);
        const auto ago = std::chrono::duration_cast<Milliseconds>(moment.now - m_blindSince);
        const bool isGap = status.gapOpen && status.gapSinceMs > 0;
        m_blindness = Blindness { isGap ? status.gapSinceMs : moment.wallMs - ago.count(), why };
        ++m_changes;
    }
    // A first look may take long, and is no trouble by itself.
    const bool isMereLook = isLinked && !status.gapOpen;
    m_blindCountsFrom = isMereLook ? status.silentSince.value_or(noDeadline) : m_blindSince;
    m_blindness->why = why;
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
        if (!finding.isReady)
            finding.readyAt += unknown;
        lookAt(finding.isReady ? finding.endsAt : finding.readyAt);
        finding.group->isChanged = true;
    }
}

/// The duration of the hold that this event ends, or -1 unless both its start and its end were observed.
qint64 AlertJudge::endedHoldMs(const LockEvent& event, const AlertMoment& moment) const
{
    const SharedLock* known = m_locks.find(event.id);
    const bool isInOutage = event.inGap || event.loss == LossCause::Restart || event.loss == LossCause::Failover;
    if (!known || !holdEndOf(event) || isInOutage)
        return -1;
    const LockRecord& lock = **known;
    const QByteArray& token = event.kind == LockEventKind::HolderChanged ? event.previousToken : event.token;
    if (lock.token != token || lock.state == LockState::Stale || lock.mayBeHeldLonger(moment.now))
        return -1;
    const SteadyTime end = event.kind == LockEventKind::Expired ? std::min(moment.now, lock.deadline) : moment.now;
    return std::max<qint64>(0, lock.heldFor(end).count());
}

void AlertJudge::noteEvent(const LockEvent& event, const AlertMoment& moment)
{
    if (AlertSubject* subject = !m_subjects.empty() && holdEndOf(event) ? find(event.database, event.key) : nullptr)
        endHold(*subject, endedHoldMs(event, moment));
    if (isLoss(event))
        noteLoss(event, moment);
    noteExpiries(event, moment);
    const bool isHeld = event.kind == LockEventKind::Found || event.kind == LockEventKind::Acquired
        || event.kind == LockEventKind::HolderChanged;
    if (isHeld && event.hasToken)
        noteFence(event, moment);
}

void AlertJudge::noteLoss(const LockEvent& event, const AlertMoment& moment)
{
    const LossCause cause = event.kind == LockEventKind::Evicted ? LossCause::Eviction : event.loss;
    // noteStatus() has named both servers of a failover; every other loss names its own cause.
    Upheaval& upheaval = m_upheavals[event.node];
    const bool isNamed = upheaval.cause == LossCause::Failover && upheaval.until > moment.now
        && (cause == LossCause::Failover
            || (cause == LossCause::Restart && moment.now - upheaval.noticed.now < failoverLossesWithin));
    if (!isNamed)
        upheaval
            = { upheavalText(cause, m_locks.status().nodeName(event.node)), moment.now + aftermath, cause, moment };
    addIncident(AlertCondition::Lost, event, lostEvidence(cause), moment);
}

void AlertJudge::noteExpiries(const LockEvent& event, const AlertMoment& moment)
{
    const SharedLock* known = event.kind == LockEventKind::Expired ? m_locks.find(event.id) : nullptr;
    const std::optional<ExpiryStreaks::Streak> streak = m_expiries.take(event, known ? &**known : nullptr, moment.now);
    if (!streak)
        return;
    LockEvent expired = event;
    if (streak->evidence == ExpiryStreaks::Evidence::Contended) { // the event is about the next holder
        expired.id = {};
        expired.token.clear();
        expired.hasToken = false;
    }
    addIncident(AlertCondition::LeaseExpired, expired, expiryEvidence(*streak, event.family), moment, streak->expiries);
}

void AlertJudge::noteFence(const LockEvent& event, const AlertMoment& moment)
{
    const std::optional<qint64> number = m_setting.fenceOf(event.token);
    if (!number)
        return;
    const QByteArray name = QByteArray::number(event.database) + ':' + event.key;
    const auto known = m_fences.find(name);
    if (known == m_fences.end()) {
        if (m_fences.size() >= mostFences)
            m_fences.erase(m_fences.begin());
        m_fences.insert(name, { *number, event.token });
        return;
    }
    if (*number <= known->highest && event.token != known->token) {
        addIncident(AlertCondition::FenceBack, event,
            AlertText::tr("The holder received fencing token %1, but a higher token (%2) had already been issued. The "
                          "protected resource may reject the new holder or accept writes from a previous holder.")
                .arg(*number)
                .arg(known->highest),
            moment);
    }
    if (*number > known->highest)
        *known = { *number, event.token };
}

void AlertJudge::addIncident(AlertCondition condition, const LockEvent& event, const QString& evidence,
    const AlertMoment& moment, qint64 occurrences)
{
    const SharedLock* known = m_locks.find(event.id);
    const bool isSame = known && (*known)->hasToken == event.hasToken && (*known)->token == event.token;
    const SharedLock lock = isSame ? *known : SharedLock(recordOf(event, moment));
    if (isSame && isPossible(*lock))
        return;
    for (qsizetype i = 0; i < m_rules.size(); ++i) {
        const AlertRule& rule = m_rules[i];
        const bool isTooFew = condition == AlertCondition::LeaseExpired && occurrences < rule.number;
        if (!rule.isOn || isTooFew || rule.condition != condition || !rule.filter.accepts(*lock, moment.now))
            continue;
        AlertSubject& subject = subjectFor(event.database, event.key);
        if (!subject.lock)
            subject.lock = lock;
        AlertFinding incident { i, moment.wallMs, moment.now, moment.now + std::max<Milliseconds>(rule.keep, 1min) };
        incident.isReady = true;
        incident.evidence = evidence;
        incident.lock = lock;
        if (condition != AlertCondition::FenceBack) // the others are about a hold that has ended
            incident.endedHoldMs = endedHoldMs(event, moment);
        AlertFinding* found = subject.find(i);
        if (!found) {
            begin(subject, std::move(incident), moment);
            continue;
        }
        const AlertCause cause = causeOf(subject, incident, moment);
        const AlertCause& before = found->group->cause;
        if (cause != before && (cause.kind == AlertCause::Kind::Server || before.kind == AlertCause::Kind::Server)) {
            leave(subject, *found);
            *found = std::move(incident);
            join(subject, *found, moment);
            continue;
        }
        incident.sinceMs = found->sinceMs;
        incident.isAnnounced = found->isAnnounced;
        incident.group = found->group;
        incident.group->isChanged = true;
        *found = std::move(incident);
    }
}

} // namespace lockscope
