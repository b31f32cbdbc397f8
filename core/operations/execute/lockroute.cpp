// SPDX-License-Identifier: GPL-3.0-or-later
#include "operations/execute/lockroute.h"

#include "operations/model/operationtext.h"

#include <algorithm>
#include <numeric>

namespace lockscope {

namespace {

constexpr int mostRedirects = 8;
/// A proxy may close the connection at several commands, of which each ends a link or two before it is done without.
/// twemproxy closes at about 15 of the commands that the preview of a hash sends.
constexpr int mostCuts = 40;
/// Reconnecting after such a cut takes time that is not the server's delay, so it does not count against the timeout.
constexpr Milliseconds reconnectAllowance { 400 };

/// Where masters change places: whether the way may be another one soon. Nothing has happened where these are told.
bool isPassing(const Error& error)
{
    switch (error.kind) {
    case ErrorKind::Connect:
    case ErrorKind::ConnectionLost:
    case ErrorKind::Timeout:
    case ErrorKind::Loading:
        return true;
    default:
        return error.serverCode == "READONLY";
    }
}

} // namespace

Result<QList<qsizetype>> LockRoute::mastersIn(const TopologyMap& map) const
{
    if (map.isQuorumGroup() && place.node.isEmpty()) {
        QList<qsizetype> all(map.masters.size());
        std::iota(all.begin(), all.end(), 0);
        return all;
    }
    // In a cluster a key has only one place; a name that came from a screen may be out of date.
    if (map.kind == Topology::Cluster) {
        if (const int master = map.masterOf(key); master >= 0)
            return QList<qsizetype> { master };
        return fail(ErrorKind::Loading, OperationText::tr("no master serves this key's slot"));
    }
    const auto named = std::find_if(map.masters.begin(), map.masters.end(),
        [this](const MasterNode& master) { return place.node.isEmpty() || master.name() == place.node; });
    if (named != map.masters.end())
        return QList<qsizetype> { named - map.masters.begin() };
    // A master that Sentinel has replaced has left its locks to the new one.
    if (map.kind == Topology::Sentinel && map.isKnown())
        return QList<qsizetype> { 0 };
    return fail(ErrorKind::Usage, OperationText::tr("there is no connection to this server"), place.node);
}

LockRoute::Next LockRoute::goOn(const Error& error, const Endpoint& asked, const TopologyMap& map, SteadyTime now)
{
    const std::optional<Redirect> pointed = redirectOf(error, asked, map);
    const bool isAwaited = error.kind == ErrorKind::Loading && now < waitsUntil;
    const bool isCutOff
        = map.kind == Topology::Standalone && error.kind == ErrorKind::ConnectionLost && ++cuts < mostCuts;
    if (isCutOff && asked != Endpoint())
        giveUpAt += reconnectAllowance;
    const bool isFixed = map.kind == Topology::Standalone && !isAwaited && !isCutOff;
    if (isFixed || (!pointed && !isPassing(error)) || now >= giveUpAt)
        return Next::Report;
    // Who sends us back to himself does not know the other's host, and who sends us in a circle is behind the times:
    // the map will know.
    const bool leadsOn = pointed && pointed->to != asked && redirects < mostRedirects;
    redirect = leadsOn ? pointed : std::nullopt;
    redirects = leadsOn ? redirects + 1 : 0;
    return leadsOn || isCutOff ? Next::TryNow : Next::TrySoon;
}

} // namespace lockscope
