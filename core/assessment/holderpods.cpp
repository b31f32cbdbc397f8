// SPDX-License-Identifier: GPL-3.0-or-later
#include "assessment/holderpods.h"

#include <algorithm>

namespace lockscope {

namespace {

using NamedPod = HostNames::Pod;

/// The clock of the API server differs from the local one, and its timestamps have whole seconds.
constexpr qint64 podClockToleranceMs = 5000;

/// The pod that had the client's address at `seenMs` (0: unknown). A trace names its clients from the pod list at its
/// start, so that name identifies a pod that has been replaced since.
std::optional<NamedPod> podOfClient(const TracedClient& client, qint64 seenMs, QList<NamedPod> pods)
{
    pods.removeIf([seenMs](const NamedPod& pod) { return seenMs > 0 && pod.createdMs > seenMs + podClockToleranceMs; });
    const auto named = std::ranges::find(pods, client.host, &NamedPod::name);
    if (!client.host.isEmpty() && named != pods.end())
        return *named;
    if (const auto relay = std::ranges::find_if(pods, &NamedPod::isRelay); relay != pods.end())
        return *relay;
    const auto running = std::ranges::count(pods, NamedPod::State::Running, &NamedPod::state);
    return pods.isEmpty() || running > 1 ? std::nullopt : std::optional(pods.constLast());
}

/// Returns false if the address belongs to a relay.
bool nameClient(TracedClient& client, qint64 seenMs, const HostNames& names)
{
    const QList<NamedPod> pods = names.podsAt(client.address);
    const QString current = names.nameOf(client.address);
    const bool isPodName = std::ranges::contains(pods, current, &NamedPod::name);
    // A name from the operator's file wins over that of a pod.
    if (!current.isEmpty() && !isPodName)
        client.host = current;
    if (!client.pod.isEmpty())
        return true;
    const std::optional<NamedPod> pod = podOfClient(client, seenMs, pods);
    if (!pod || pod->isRelay)
        return !pod;
    // Evidence that was stored without its pod may name an earlier owner of the address.
    if (!client.host.isEmpty() && client.host != pod->name && client.host != current)
        return true;
    client.pod = pod->id;
    if (client.host.isEmpty())
        client.host = pod->name;
    return true;
}

} // namespace

bool nameClients(HoldEvidence& hold, const HostNames& names)
{
    bool hasChanged = false;
    for (TracedHolder& holder : hold.holders) {
        const TracedClient before = holder.client;
        // A relay opens and closes its connections regardless of the holder.
        if (!nameClient(holder.client, holder.lastActiveMs, names))
            hasChanged = std::exchange(holder.isConnected, std::nullopt).has_value() || hasChanged;
        hasChanged = hasChanged || holder.client != before;
    }
    for (TracedClient& waiter : hold.waiters) {
        const TracedClient before = waiter;
        nameClient(waiter, 0, names);
        hasChanged = hasChanged || waiter != before;
    }
    return hasChanged;
}

bool areHolderPodsGone(const HoldEvidence& hold, const HostNames& names, bool isTraceCurrent)
{
    return !hold.holders.isEmpty() && std::ranges::all_of(hold.holders, [&](const TracedHolder& holder) {
        return holder.certainty == TraceCertainty::Observed && !holder.client.pod.isEmpty()
            && !(isTraceCurrent && holder.isConnected.value_or(false))
            && names.isGone(holder.client.pod, holder.client.address);
    });
}

} // namespace lockscope
