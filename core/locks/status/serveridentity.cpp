// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/status/serveridentity.h"

#include <QByteArrayList>

#include <array>

// `master_replid2` proves only a common past: a server that loads a backup, or leaves its master with REPLICAOF NO ONE,
// reports it too. An observation belongs to a later master only if that server was a replica when it was made.

namespace lockscope {

namespace {

/// The uptime is in whole seconds.
constexpr qint64 uptimeResolutionMs = 1000;
/// So that sums of stored numbers cannot overflow.
constexpr qint64 largestReplicationNumber = 1LL << 61;

/// In the stored order, after the supervisor. A later version may append further fields.
constexpr std::array storedReplicationNumbers { &ReplicationState::seenMs, &ReplicationState::startedMs,
    &ReplicationState::offset, &ReplicationState::peers, &ReplicationState::receivedFrom,
    &ReplicationState::receivedUntil };

bool isOneId(const QByteArray& one, const QByteArray& other) { return !one.isEmpty() && one == other; }

bool wasReplicaAt(const ReplicationState& then, const ReplicationState& now)
{
    // The offset of an idle master stops when its last replica leaves, so the offset alone proves nothing.
    if (then.peers <= 0 || then.offset < 0 || then.offset > now.receivedUntil)
        return false;
    if (now.receivedFrom >= 0)
        return now.receivedFrom <= then.offset;

    // A full backlog no longer shows when the server became a replica, but it must at least have been running.
    return now.startedMs > 0 && now.startedMs <= then.seenMs + uptimeResolutionMs;
}

} // namespace

QByteArray replicationStateText(const ReplicationState& state)
{
    if (state.seenMs == 0)
        return {};

    QByteArrayList fields { state.supervisor };
    for (const auto number : storedReplicationNumbers)
        fields += QByteArray::number(state.*number);
    return fields.join(':');
}

ReplicationState parseReplicationState(const QByteArray& text)
{
    const QByteArrayList fields = text.split(':');
    ReplicationState state { .supervisor = fields.value(0) };

    qsizetype index = 0;
    for (const auto number : storedReplicationNumbers) {
        bool isNumber = false;
        state.*number = fields.value(++index).toLongLong(&isNumber);
        if (!isNumber || state.*number < -1 || state.*number > largestReplicationNumber)
            return {};
    }
    return state.seenMs > 0 ? state : ReplicationState();
}

bool isOneServer(const ServerIdentity& one, const ServerIdentity& other)
{
    return isOneId(one.runId, other.runId) || isOneId(one.replicationId, other.replicationId);
}

bool descendsFrom(const ServerIdentity& now, const ServerIdentity& then)
{
    return isOneId(then.replicationId, now.formerReplicationId);
}

bool isFailover(const ServerIdentity& then, const ServerIdentity& now)
{
    if (!descendsFrom(now, then))
        return false;

    // An older version has stored both, so its recording reads as it always did. A live server always has a state.
    if (then.replication.seenMs == 0 && now.replication.seenMs == 0)
        return true;

    const bool wasPromoted = now.replication.receivedUntil >= 0;
    const bool isConfirmed = isOneId(then.replication.supervisor, now.replication.supervisor);
    return wasPromoted && (isConfirmed || wasReplicaAt(then.replication, now.replication));
}

bool wasSeenBeside(const ServerIdentity& then, const ServerIdentity& now)
{
    return now.replication.startedMs > 0 && then.replication.seenMs > now.replication.startedMs + uptimeResolutionMs;
}

bool isSameServer(const ServerIdentity& then, const ServerIdentity& now)
{
    return then.runId.isEmpty() || now.runId.isEmpty() || isOneServer(then, now) || isFailover(then, now);
}

} // namespace lockscope
