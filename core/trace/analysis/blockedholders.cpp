// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/analysis/blockedholders.h"

#include <QHash>
#include <QSet>

#include <algorithm>

namespace lockscope {

namespace {

constexpr qsizetype mostBlockedHolders = 3;

/// The likeliest holders come first.
enum class BlockingPurpose : quint8 { Lock, PossibleLock, Unknown, Work };

struct BlockedConnection {
    TracedClient client;
    BlockingPurpose purpose = BlockingPurpose::Unknown;
};

BlockingPurpose blockingPurposeOf(const ListedClient& client, const NodeTrace& node, const QSet<QByteArray>& waiters)
{
    if (waiters.contains(client.address))
        return BlockingPurpose::Lock;

    // Lock libraries sleep in BLPOP, whereas most job queues use other commands.
    if (client.lastCommand == "blpop")
        return BlockingPurpose::PossibleLock;

    return node.peers().find(traceView(client.address)) ? BlockingPurpose::Work : BlockingPurpose::Unknown;
}

QSet<QByteArray> addressesOfSleepingWaiters(const std::vector<TracedLockSummary>& locks)
{
    QSet<QByteArray> addresses;
    for (const TracedLockSummary& summary : locks) {
        for (const TracedWait* wait : summary.waits) {
            if (wait->parkedOn)
                addresses += wait->parkedOn->address;
        }
    }
    return addresses;
}

QList<TracedClient> possibleHoldersAmong(const QList<BlockedConnection>& blocked, const TracedLockSummary& summary)
{
    const TracedLock& lock = summary.lock;
    const qsizetype observed = std::ranges::count(lock.holders, TraceCertainty::Observed, &TracedHolder::certainty);
    const bool hasUnknownHolder = observed == 0 || observed < lock.tokenIds.size();

    QList<TracedClient> clients;
    for (qsizetype i = 0; i < blocked.size() && clients.size() < mostBlockedHolders; ++i) {
        const QByteArray& address = blocked[i].client.address;
        const auto isHolder = [&](const TracedHolder& holder) { return holder.client.address == address; };
        const auto isWaiter
            = [&](const TracedWait* wait) { return wait->parkedOn && wait->parkedOn->address == address; };

        const bool mayHold = hasUnknownHolder && std::ranges::none_of(summary.waits, isWaiter);
        if (mayHold || std::ranges::any_of(lock.holders, isHolder))
            clients += blocked[i].client;
    }
    return clients;
}

} // namespace

void addBlockedHolders(
    std::vector<TracedLockSummary>& locks, std::span<const std::unique_ptr<NodeTrace>> nodes, const HostNames& names)
{
    const QSet<QByteArray> waiters = addressesOfSleepingWaiters(locks);
    QHash<qint32, QList<BlockedConnection>> byDatabase;
    for (const std::unique_ptr<NodeTrace>& node : nodes) {
        const std::optional<std::vector<ListedClient>>& clients = node->clients();
        if (!clients)
            continue;

        for (const ListedClient& listed : *clients) {
            if (!listed.isBlocked || isLockscopeClientName(listed.name))
                continue;

            // CLIENT LIST prints a Unix socket without the prefix that MONITOR gives it.
            const QByteArray address
                = listed.address.contains('/') ? QByteArray("unix:" + listed.address) : listed.address;
            const TracedClient client { address, listed.name, listed.library, names.nameOf(listed.address), {} };
            if (const BlockingPurpose purpose = blockingPurposeOf(listed, *node, waiters);
                purpose != BlockingPurpose::Work)
                byDatabase[std::max(listed.database, 0)].append({ client, purpose });
        }
    }

    for (QList<BlockedConnection>& blocked : byDatabase)
        std::ranges::stable_sort(blocked, {}, &BlockedConnection::purpose);

    for (TracedLockSummary& summary : locks) {
        if (summary.lock.state == TracedLock::State::Held)
            summary.lock.blockedClients = possibleHoldersAmong(byDatabase.value(summary.lock.database), summary);
    }
}

} // namespace lockscope
