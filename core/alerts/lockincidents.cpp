// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/lockincidents.h"

#include "alerts/alerttext.h"
#include "families/familyregistry.h"
#include "families/model/ownerhints.h"
#include "families/publictoken.h"
#include "locks/holdend.h"
#include "locks/verdict.h"

namespace lockscope {

namespace {

constexpr qsizetype mostFences = 100'000;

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
    record.extras.set(&LockExtras::owner, ownerText(PublicToken(event).ownerHints()));
    return record;
}

} // namespace

qint64 endedHoldMs(const LockEvent& event, const LockMirror& locks, const AlertMoment& moment)
{
    if (event.isOfField)
        return event.hold.isStartKnown && !event.inGap ? event.hold.heldMs : -1;

    const SharedLock* known = locks.find(event.id);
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

std::optional<LockIncident> incidentOfEvent(
    AlertCondition condition, const LockEvent& event, const LockMirror& locks, const AlertMoment& moment)
{
    const SharedLock* known = locks.find(event.id);
    const bool isSame = known && (*known)->hasToken == event.hasToken && (*known)->token == event.token;
    if (isSame && isPossible(**known))
        return {};

    LockIncident incident { .condition = condition, .seen = moment };
    incident.lock = isSame ? *known : SharedLock(recordOf(event, moment));
    if (condition != AlertCondition::FenceBack) // the others are about a hold that has ended
        incident.endedHoldMs = endedHoldMs(event, locks, moment);
    return incident;
}

std::optional<LockIncident> FencingCheck::take(
    const LockEvent& event, const LockMirror& locks, const AlertMoment& moment)
{
    const bool isHeld = event.kind == LockEventKind::Found || event.kind == LockEventKind::Acquired
        || event.kind == LockEventKind::HolderChanged;
    const QString evidence = isHeld && event.hasToken ? checkFence(event) : QString();
    if (evidence.isEmpty())
        return {};

    std::optional<LockIncident> incident = incidentOfEvent(AlertCondition::FenceBack, event, locks, moment);
    if (incident)
        incident->evidence = evidence;
    return incident;
}

QString FencingCheck::checkFence(const LockEvent& event)
{
    const std::optional<qint64> number = m_fenceOf(event.token);
    if (!number)
        return {};
    const QByteArray name = QByteArray::number(event.database) + ':' + event.key;
    const auto known = m_fences.find(name);
    if (known == m_fences.end()) {
        if (m_fences.size() >= mostFences)
            m_fences.erase(m_fences.cbegin());
        m_fences.insert(name, { *number, event.token });
        return {};
    }
    if (*number <= known->highest && event.token != known->token) {
        return AlertText::tr(
            "The holder received fencing token %1, but a higher token (%2) had already been issued. The "
            "protected resource may reject the new holder or accept writes from a previous holder.")
            .arg(*number)
            .arg(known->highest);
    }
    if (*number > known->highest)
        *known = { *number, event.token };
    return {};
}

} // namespace lockscope
