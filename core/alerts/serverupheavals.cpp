// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/serverupheavals.h"

#include "alerts/alerttext.h"

namespace lockscope {

namespace {

/// How long after an upheaval of its server a lock's trouble is taken for its consequence.
constexpr auto aftermath = 5min;
/// A new master can look like a restarted server. A restart later than this after a failover is an event of its own.
constexpr auto failoverLossesWithin = 30s;
/// Clients that a restart or failover has disconnected show it within this time.
constexpr Milliseconds disconnectShowsWithin = 1min;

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

} // namespace

void ServerUpheavals::noteStatus(
    const WatchStatus& status, const ServerVisibility& visibility, const AlertMoment& moment)
{
    const auto nodeCount = quint16(status.nodes.size());
    for (quint16 node = 0; node < nodeCount; ++node) {
        const QString& name = status.nodes[node].name;
        const QString earlier = m_seenAs.value(node);
        if (!earlier.isEmpty() && !name.isEmpty() && name != earlier)
            m_upheavals.insert(node,
                { AlertText::tr("%1 failed over to %2").arg(earlier, name), moment.now + aftermath, LossCause::Failover,
                    moment });
        if ((!earlier.isEmpty() || visibility.isSeen(node)) && !name.isEmpty())
            m_seenAs.insert(node, name);
    }
}

void ServerUpheavals::noteLoss(const LockEvent& event, const QString& nodeName, const AlertMoment& moment)
{
    const LossCause cause = event.kind == LockEventKind::Evicted ? LossCause::Eviction : event.loss;
    // noteStatus() has named both servers of a failover; every other loss names its own cause.
    Upheaval& upheaval = m_upheavals[event.node];
    const bool isNamed = upheaval.cause == LossCause::Failover && upheaval.until > moment.now
        && (cause == LossCause::Failover
            || (cause == LossCause::Restart && moment.now - upheaval.noticed.now < failoverLossesWithin));
    if (!isNamed)
        upheaval = { upheavalText(cause, nodeName), moment.now + aftermath, cause, moment };
}

/// Coincidence in time is not enough: a wrong cause misleads the operator and takes the lock out of its own alert.
bool ServerUpheavals::canExplain(const Upheaval& upheaval, AlertCondition condition, const AlertFinding& finding)
{
    switch (condition) {
    case AlertCondition::Lost:
    case AlertCondition::FenceBack: // the counter can be lost like any other key
        return true;
    case AlertCondition::HolderGone:
    case AlertCondition::RenewalsMissed: {
        const Milliseconds delay(finding.sinceMs - upheaval.noticed.wallMs);
        return (upheaval.cause == LossCause::Restart || upheaval.cause == LossCause::Failover)
            && finding.lock->heldSince() <= upheaval.noticed.now && delay >= 0ms && delay <= disconnectShowsWithin;
    }
    default:
        return false;
    }
}

QString ServerUpheavals::causeOf(AlertCondition condition, const AlertFinding& finding, const AlertMoment& moment) const
{
    const auto upheaval = m_upheavals.constFind(finding.lock->node);
    const bool isRecent = upheaval != m_upheavals.constEnd() && upheaval->until > moment.now;
    return isRecent && canExplain(*upheaval, condition, finding) ? upheaval->text : QString();
}

} // namespace lockscope
