// SPDX-License-Identifier: GPL-3.0-or-later
#include "locks/status/coverage.h"

#include "base/text/bytetext.h"
#include "base/text/plural.h"
#include "errors/errortext.h"
#include "locks/status/watchstatus.h"

#include <QCoreApplication>

#include <algorithm>
#include <array>

namespace lockscope {

namespace {

constexpr std::array blindSpotNames { "not_assessed", "unreachable_node", "partial_deployment", "replica", "failover",
    "slot_move", "scan_unfinished", "gap", "unreadable_keys", "sampled_keys", "long_keys", "databases_left_out",
    "unknown_ages", "unparsed_input", "stalled_consumer", "trace_not_run", "trace_stopped", "not_recorded",
    "not_checked", "waiters_unseen", "dropped_changes", "evictions" };
static_assert(blindSpotNames.size() == BlindSpot::kindCount);

void addUnreachableNodes(Coverage& coverage, const WatchStatus& status)
{
    const auto isUnreachable = [](const ServerStatus& server) {
        const bool isStarting = server.link == LinkState::Connecting && !server.error && !server.gapOpen;
        return server.silentSince || server.link == LinkState::Lost
            || (server.link != LinkState::Ready && !server.completeness.complete && !isStarting);
    };
    for (const NodeStatus& node : status.nodes) {
        if (node.isMember && isUnreachable(node))
            coverage.add(unreachableNodeSpot(node.name));
    }
    if (!coverage.has(BlindSpot::Kind::UnreachableNode) && isUnreachable(status))
        coverage.add(unreachableNodeSpot({}));
}

void addServerTroubles(Coverage& coverage, const WatchStatus& status)
{
    for (const Error& error : status.troubles) {
        const Trouble trouble = troubleOf(error);
        if (hidesLocks(trouble)) {
            const bool isReplica = trouble == Trouble::ReplicaWithoutData || trouble == Trouble::ReplicaCutOff;
            coverage.add(
                { isReplica ? BlindSpot::Kind::Replica : BlindSpot::Kind::PartialDeployment, errorMessage(error) });
        } else if (trouble == Trouble::ReadOnlyReplica) {
            // A connected replica has every lock except those of the last moment.
            coverage.add({ BlindSpot::Kind::Replica,
                QCoreApplication::translate("lockscope::Coverage", "%1 is a replica and may lag behind its master; %2")
                    .arg(error.endpoint, diagnose(error).next),
                false });
        }
    }
}

BlindSpot unfinishedScanSpot(const WatchStatus& status)
{
    if (status.error && status.error->command == "SCAN" && isRefusal(*status.error))
        return { BlindSpot::Kind::ScanUnfinished, errorMessage(*status.error) };
    if (status.completeness.haveSlotsMoved)
        return { BlindSpot::Kind::SlotMove,
            QCoreApplication::translate(
                "lockscope::Coverage", "cluster slots moved during the scan, so locks in those slots may be missing") };
    if (status.gapOpen)
        return { BlindSpot::Kind::Gap,
            QCoreApplication::translate(
                "lockscope::Coverage", "changes may have been missed, and the keys have not been rescanned yet") };
    return { BlindSpot::Kind::ScanUnfinished,
        QCoreApplication::translate("lockscope::Coverage", "the scan has not finished") };
}

QString pollingObstacleText(PollingObstacle obstacle)
{
    switch (obstacle) {
    case PollingObstacle::OtherReader:
        return QCoreApplication::translate("lockscope::Coverage",
            "clients that poll a lock cannot be detected while another Lockscope reads locks continuously");
    case PollingObstacle::Save:
        return QCoreApplication::translate(
            "lockscope::Coverage", "clients that poll a lock cannot be detected during a background save");
    case PollingObstacle::Replica:
        return QCoreApplication::translate(
            "lockscope::Coverage", "clients that poll a lock cannot be detected on a replica");
    case PollingObstacle::IdleTimeRefused:
        return QCoreApplication::translate("lockscope::Coverage",
            "clients that poll a lock cannot be detected because the server refuses OBJECT IDLETIME");
    case PollingObstacle::EvictionPolicy:
        return QCoreApplication::translate(
            "lockscope::Coverage", "clients that poll a lock cannot be detected under an LFU or LRM eviction policy");
    case PollingObstacle::None:
        break;
    }
    return {};
}

} // namespace

QLatin1StringView blindSpotName(BlindSpot::Kind kind) { return QLatin1StringView(blindSpotNames[size_t(kind)]); }

std::optional<BlindSpot::Kind> blindSpotKind(const QString& name)
{
    const auto found
        = std::ranges::find_if(blindSpotNames, [&name](const char* known) { return name == QLatin1StringView(known); });
    return found == blindSpotNames.end() ? std::nullopt
                                         : std::optional(BlindSpot::Kind(found - blindSpotNames.begin()));
}

Coverage::Coverage(const BlindSpot& spot)
    : m_spots { spot }
    , m_isAssessed(true)
{
}

Coverage Coverage::complete()
{
    Coverage coverage;
    coverage.m_isAssessed = true;
    return coverage;
}

void Coverage::add(const BlindSpot& spot)
{
    const auto known = std::ranges::find_if(
        m_spots, [&spot](const BlindSpot& other) { return other.kind == spot.kind && other.message == spot.message; });
    if (known == m_spots.end())
        return m_spots.append(spot);

    known->couldChangeAnswer = known->couldChangeAnswer || spot.couldChangeAnswer;
}

void Coverage::merge(const Coverage& other)
{
    m_isAssessed = m_isAssessed && other.m_isAssessed;
    for (const BlindSpot& spot : other.m_spots)
        add(spot);
}

bool Coverage::isComplete() const
{
    return m_isAssessed && std::ranges::none_of(m_spots, &BlindSpot::couldChangeAnswer);
}

bool Coverage::has(BlindSpot::Kind kind) const
{
    return (kind == BlindSpot::Kind::NotAssessed && !m_isAssessed)
        || std::ranges::contains(m_spots, kind, &BlindSpot::kind);
}

QList<BlindSpot> Coverage::blindSpots() const
{
    QList<BlindSpot> spots = m_spots;
    if (!m_isAssessed)
        spots.append({ BlindSpot::Kind::NotAssessed,
            QCoreApplication::translate("lockscope::Coverage", "the result may be incomplete") });
    std::stable_partition(spots.begin(), spots.end(), [](const BlindSpot& spot) { return spot.couldChangeAnswer; });
    return spots;
}

QString Coverage::summary() const
{
    const QList<BlindSpot> spots = blindSpots();
    if (spots.size() < 2)
        return spots.value(0).message;
    const int others = pluralCount(spots.size() - 1); // lupdate 6.4 hangs on arithmetic in the argument
    return QCoreApplication::translate("lockscope::Coverage", "%1 (and %n more coverage gaps)", nullptr, others)
        .arg(spots.first().message);
}

Coverage coverageOf(const WatchStatus& status)
{
    Coverage coverage = Coverage::complete();
    addUnreachableNodes(coverage, status);
    addServerTroubles(coverage, status);
    if ((!status.completeness.complete || status.gapOpen) && coverage.isComplete())
        coverage.add(unfinishedScanSpot(status));
    if (status.unreadable > 0)
        coverage.add(unreadableKeysSpot(status.unreadable));
    if (!status.databasesLeftOut.isEmpty())
        coverage.add({ BlindSpot::Kind::DatabasesLeftOut,
            QCoreApplication::translate("lockscope::Coverage", "%n non-empty databases were not scanned", nullptr,
                pluralCount(status.databasesLeftOut.size())) });
    if (status.isEvidenceCapped)
        coverage.add({ BlindSpot::Kind::NotChecked,
            QCoreApplication::translate(
                "lockscope::Coverage", "too many locks are contended to keep the waiters of all of them") });
    if (status.hasDroppedChanges)
        coverage.add(droppedChangesSpot());
    if (status.sampledOut > 0)
        coverage.add(sampledKeysSpot(status.sampledOut));
    return coverage;
}

std::optional<BlindSpot> waitersUnseenSpot(const WatchStatus& status)
{
    if (status.pollingObstacle == PollingObstacle::None)
        return {};
    return BlindSpot { BlindSpot::Kind::WaitersUnseen, pollingObstacleText(status.pollingObstacle) };
}

std::optional<BlindSpot> evictionsSpot(const WatchStatus& status)
{
    qint64 keys = 0;
    for (const NodeStatus& node : status.nodes)
        keys += node.errors.evictedWhileWatched;
    if (keys == 0)
        return {};
    return BlindSpot { BlindSpot::Kind::Evictions,
        QCoreApplication::translate("lockscope::Coverage",
            "the server evicted %n keys during the listing; some of them may have been locks", nullptr,
            pluralCount(keys)) };
}

void addJobQueueSpots(Coverage& coverage, const WatchStatus& status)
{
    constexpr int longestQueueName = 80;
    if (const JobQueueCount& unread = status.unreadQueues; unread.count > 0) {
        coverage.add({ BlindSpot::Kind::NotChecked,
            QCoreApplication::translate(
                "lockscope::Coverage", "%n job queues were not read, including %1", nullptr, pluralCount(unread.count))
                .arg(displayText(unread.example, longestQueueName)) });
    }
    if (const JobQueueCount& partial = status.partlyReadQueues; partial.count > 0) {
        coverage.add({ BlindSpot::Kind::NotChecked,
            QCoreApplication::translate("lockscope::Coverage", "%n job queues were read only in part, including %1",
                nullptr, pluralCount(partial.count))
                .arg(displayText(partial.example, longestQueueName)),
            false });
    }
}

BlindSpot sampledKeysSpot(quint64 keys)
{
    return { BlindSpot::Kind::SampledKeys,
        QCoreApplication::translate(
            "lockscope::Omissions", "%n keys were skipped based on sampling", nullptr, pluralCount(keys)),
        false };
}

BlindSpot droppedChangesSpot()
{
    return { BlindSpot::Kind::DroppedChanges,
        QCoreApplication::translate(
            "lockscope::Coverage", "keys changed too fast to be read, so locks without lock-like names may be missing"),
        false };
}

BlindSpot unreadableKeysSpot(quint64 keys)
{
    return { BlindSpot::Kind::UnreadableKeys,
        QCoreApplication::translate(
            "lockscope::Coverage", "%n keys could not be read; some of them may be locks", nullptr, pluralCount(keys)),
        true };
}

BlindSpot unreachableNodeSpot(const QString& node)
{
    return { BlindSpot::Kind::UnreachableNode,
        node.isEmpty() ? QCoreApplication::translate("lockscope::Coverage", "the server is unreachable")
                       : QCoreApplication::translate("lockscope::Coverage", "%1 is unreachable").arg(node) };
}

} // namespace lockscope
