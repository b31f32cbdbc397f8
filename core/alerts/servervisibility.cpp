// SPDX-License-Identifier: GPL-3.0-or-later
#include "alerts/servervisibility.h"

#include "alerts/alerttext.h"
#include "errors/errortext.h"
#include "locks/status/health.h"

#include <algorithm>

namespace lockscope {

namespace {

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

Coverage evaluatedCoverage(const WatchStatus& status)
{
    using Kind = BlindSpot::Kind;
    Coverage coverage = Coverage::complete();
    for (BlindSpot spot : coverageOf(status).blindSpots()) {
        if (spot.kind == Kind::UnreachableNode || spot.kind == Kind::ScanUnfinished || spot.kind == Kind::Gap)
            spot.couldChangeAnswer = false;
        coverage.add(spot);
    }
    return coverage;
}

ServerVisibility::Change ServerVisibility::take(const WatchStatus& status, const AlertMoment& moment)
{
    m_hasStatus = true;
    const bool isSightChanged = updateSight(status);
    const bool wasBlind = m_blindness.has_value();
    if (m_sightOfAll == Sight::Whole)
        m_blindness.reset();
    else
        updateBlindness(status, moment);
    return { .ofSight = isSightChanged, .ofBlindness = wasBlind != m_blindness.has_value() };
}

bool ServerVisibility::seesAnyNode() const { return std::ranges::count(m_sight, Sight::Whole) > 0; }

bool ServerVisibility::updateSight(const WatchStatus& status)
{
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
    return isOther;
}

void ServerVisibility::updateBlindness(const WatchStatus& status, const AlertMoment& moment)
{
    const bool isLinked = status.link == LinkState::Ready
        && std::none_of(status.nodes.begin(), status.nodes.end(),
            [](const NodeStatus& node) { return node.isMember && !node.isUp() && !node.name.isEmpty(); });
    QString why;
    if (!isLinked) {
        const QString who = membersThat(status, m_server, [](const NodeStatus& node) { return !node.isUp(); });
        std::optional<Error> error = status.error;
        // The error keeps its address only if that is news, for example the address of a Sentinel.
        if (error && who.contains(error->endpoint))
            error->endpoint.clear();
        why = error ? AlertText::tr("no connection to %1: %2").arg(who, errorMessage(*error))
                    : AlertText::tr("no connection to %1").arg(who);
    } else if (status.silentSince) {
        why = AlertText::tr("no reply from %1").arg(membersThat(status, m_server, [](const NodeStatus& node) {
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
    }
    // A first look may take long, and is no trouble by itself.
    const bool isMereLook = isLinked && !status.gapOpen;
    m_outageSince = isMereLook ? status.silentSince.value_or(noDeadline) : m_blindSince;
    m_blindness->why = why;
}

} // namespace lockscope
