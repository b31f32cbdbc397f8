// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/commands/activitysnapshot.h"

#include "trace/commands/holdexcerpts.h"

#include <algorithm>
#include <functional>
#include <numeric>
#include <ranges>

namespace lockscope {

namespace {

/// An application that connects for each request would otherwise have a row for each.
constexpr size_t leastMergedBriefConnections = 3;

qint64 commandsOfAccess(const CountedAccess& row)
{
    return std::accumulate(row.outcomes.begin(), row.outcomes.end(), qint64(0));
}

qint64 commandsOfKey(const KeyCommands* commands)
{
    if (!commands)
        return 0;
    const auto counts = commands->accesses.rows() | std::views::transform(commandsOfAccess);
    return std::ranges::fold_left(counts, qint64(0), std::plus());
}

/// Turns the compact forms of one server into the values of a report.
class NodeActivityReader {
public:
    NodeActivityReader(const NodeActivity& node, const HostNames& names)
        : m_node(node)
        , m_names(names)
    {
    }

    /// `commands` is null for a key that no client has used.
    [[nodiscard]] KeyActivity activity(const KeyCommands* commands, const QByteArray& key) const;
    [[nodiscard]] KeyCommand command(const LoggedCommand& entry, const QByteArray& key) const;
    [[nodiscard]] bool isConnectedSince(const QByteArray& address, qint64 sinceMs) const;

private:
    [[nodiscard]] qint64 reportedMs(qint64 timeUs) const { return timeUs / traceMillisecond + m_node.clockOffsetMs; }
    [[nodiscard]] std::optional<bool> isConnected(const CountedAccess& row) const;
    [[nodiscard]] KeyAccess access(const CountedAccess& row) const;
    [[nodiscard]] QList<KeyAccess> accesses(const AccessCounts& counts) const;

    const NodeActivity& m_node;
    const HostNames& m_names;
};

std::optional<bool> NodeActivityReader::isConnected(const CountedAccess& row) const
{
    if (!m_node.clients || row.isSeveralConnections || row.address.startsWith("unix:") || row.address == "0.0.0.0:0")
        return {};
    if (m_node.listed(row.address))
        return true;
    return row.lastUs > m_node.clientsListedUs ? std::nullopt : std::optional(false);
}

bool NodeActivityReader::isConnectedSince(const QByteArray& address, qint64 sinceMs) const
{
    // A younger connection has reused the port. The server counts ages in whole seconds.
    const ListedClient* known = m_node.listed(address);
    return known && reportedMs(m_node.clientsListedUs) - (qint64(known->ageSeconds) + 2) * 1000 <= sinceMs;
}

KeyAccess NodeActivityReader::access(const CountedAccess& row) const
{
    KeyAccess access { .client = m_node.client(row.address, m_names),
        .isSeveralConnections = row.isSeveralConnections,
        .command = QString::fromUtf8(row.command),
        .count = commandsOfAccess(row),
        .firstMs = reportedMs(row.firstUs),
        .lastMs = reportedMs(row.lastUs),
        .isConnected = isConnected(row) };
    std::ranges::copy(row.outcomes, access.outcomes.begin());

    if (row.isSeveralConnections && !row.address.isEmpty())
        access.client.host = m_names.nameOf(row.address + ":0");
    if (const ListedClient* known = m_node.listed(row.address); known && known->ageSeconds >= 0)
        access.connectionAgeMs = known->ageSeconds * 1000 + (m_node.nowUs - m_node.clientsListedUs) / traceMillisecond;
    return access;
}

QList<KeyAccess> NodeActivityReader::accesses(const AccessCounts& counts) const
{
    QList<KeyAccess> all;
    std::vector<CountedAccess> brief;
    for (const CountedAccess& row : counts.rows()) {
        if (m_node.ownAddresses.contains(row.address))
            continue;
        if (commandsOfAccess(row) == 1 && isConnected(row) != true)
            brief.push_back(row);
        else
            all += access(row);
    }

    mergeAccessesByHost(brief, leastMergedBriefConnections);
    for (const CountedAccess& row : brief)
        all += access(row);
    std::ranges::stable_sort(all, {}, [](const KeyAccess& one) { return std::pair(-one.count, one.firstMs); });
    return all;
}

KeyCommand NodeActivityReader::command(const LoggedCommand& entry, const QByteArray& key) const
{
    return { .atMs = reportedMs(entry.atUs),
        .untilMs = reportedMs(entry.untilUs),
        .count = entry.count,
        .database = entry.database,
        .client = m_node.client(entry.address, m_names),
        .text = shownCommandText(entry.text, key),
        .outcome = entry.outcome,
        .isAnomaly = entry.isAnomaly,
        .hasOtherClients = entry.hasOtherClients,
        .hasOtherArguments = entry.hasOtherArguments,
        .omittedBefore = entry.omittedBefore };
}

KeyActivity NodeActivityReader::activity(const KeyCommands* commands, const QByteArray& key) const
{
    KeyActivity activity { .sinceMs = reportedMs(commands ? commands->sinceUs : m_node.firstUs),
        .untilMs = reportedMs(m_node.nowUs),
        .mayIncludeLockscope = m_node.mayIncludeLockscope };
    if (!commands)
        return activity;

    activity.accesses = accesses(commands->accesses);
    for (const LoggedCommand& entry : commands->log.entries()) {
        if (entry.hasOtherClients || !m_node.ownAddresses.contains(entry.address))
            activity.commands += command(entry, key);
    }
    if (commands->leaseUs > 0) {
        activity.leaseMs = commands->leaseUs / traceMillisecond;
        activity.leaseCommand = QString::fromUtf8(commands->leaseCommand);
        activity.isLeaseFromScript = commands->isLeaseFromScript;
    }
    return activity;
}

class ActivitySnapshot final : public TraceActivity {
public:
    ActivitySnapshot(std::vector<NodeActivity> nodes, const TraceScope& scope)
        : m_nodes(std::move(nodes))
        , m_namedKey(scope.namedKey())
        , m_names(scope.names)
    {
    }

    [[nodiscard]] std::optional<KeyActivity> find(qint32 database, const QByteArray& key) const override;
    [[nodiscard]] std::shared_ptr<const HoldExcerpts> holdsOf(
        const TraceReport& report, qint32 database, const QByteArray& key) const override;
    [[nodiscard]] QList<KeyCommand> followedAfter(Position& position) const override;
    [[nodiscard]] bool isConnectedSince(const QByteArray& address, qint64 sinceMs) const override
    {
        return std::ranges::any_of(m_nodes, [&](const NodeActivity& node) {
            return NodeActivityReader(node, m_names).isConnectedSince(address, sinceMs);
        });
    }

private:
    /// The node is null if the key is unknown, and the commands are null if no client has used it.
    [[nodiscard]] std::pair<const NodeActivity*, const KeyCommands*> commandsOf(
        qint32 database, const QByteArray& key) const;

    const std::vector<NodeActivity> m_nodes;
    const std::optional<QByteArray> m_namedKey;
    const HostNames m_names;
};

/// The masters of a Redlock receive the same commands, so the one that has seen the most speaks for all.
std::pair<const NodeActivity*, const KeyCommands*> ActivitySnapshot::commandsOf(
    qint32 database, const QByteArray& key) const
{
    const quint64 id = traceKeyId(database, traceView(key));
    const NodeActivity* bestNode
        = m_namedKey == key ? &*std::ranges::find_if(m_nodes, &NodeActivity::wasMonitored) : nullptr;
    const KeyCommands* best = nullptr;
    for (const NodeActivity& node : m_nodes) {
        if (!node.wasMonitored())
            continue;
        const auto found = std::ranges::find_if(node.keys, [id](const auto& entry) { return entry.first == id; });
        if (found != node.keys.end() && (!bestNode || commandsOfKey(found->second.get()) > commandsOfKey(best))) {
            bestNode = &node;
            best = found->second.get();
        }
    }
    return { bestNode, best };
}

std::optional<KeyActivity> ActivitySnapshot::find(qint32 database, const QByteArray& key) const
{
    const auto [node, commands] = commandsOf(database, key);
    return node ? std::optional(NodeActivityReader(*node, m_names).activity(commands, key)) : std::nullopt;
}

std::shared_ptr<const HoldExcerpts> ActivitySnapshot::holdsOf(
    const TraceReport& report, qint32 database, const QByteArray& key) const
{
    const auto [node, commands] = commandsOf(database, key);
    return node
        ? std::make_shared<const HoldExcerpts>(holdExcerptsOf({ report, *node, m_names, database, key, commands }))
        : nullptr;
}

QList<KeyCommand> ActivitySnapshot::followedAfter(Position& position) const
{
    QList<KeyCommand> commands;
    position.resize(std::ssize(m_nodes));
    for (qsizetype i = 0; i < position.size(); ++i) {
        const NodeActivity& node = m_nodes[size_t(i)];
        for (const auto& [entry, total] : node.followed) {
            if (total <= position[i])
                continue;
            KeyCommand command = NodeActivityReader(node, m_names).command(entry, m_namedKey.value_or(QByteArray()));
            command.omittedBefore = total - entry.count - std::exchange(position[i], total);
            if (entry.hasOtherClients || !node.ownAddresses.contains(entry.address))
                commands += command;
        }
    }
    std::ranges::stable_sort(commands, {}, &KeyCommand::atMs);
    return commands;
}

} // namespace

const ListedClient* NodeActivity::listed(const QByteArray& address) const
{
    // The clients of a Unix socket have no address of their own.
    if (!clients || address.startsWith("unix:"))
        return nullptr;
    const auto found = std::ranges::lower_bound(*clients, address, {}, &ListedClient::address);
    return found != clients->end() && found->address == address ? &*found : nullptr;
}

TracedClient NodeActivity::client(const QByteArray& address, const HostNames& hosts) const
{
    const ListedClient* known = listed(address);
    return { address, known ? known->name : names.value(address), known ? known->library : QByteArray(),
        hosts.nameOf(address), {} };
}

std::shared_ptr<const TraceActivity> makeTraceActivity(std::vector<NodeActivity> nodes, const TraceScope& scope)
{
    if (std::ranges::none_of(nodes, &NodeActivity::wasMonitored))
        return nullptr;
    return std::make_shared<const ActivitySnapshot>(std::move(nodes), scope);
}

} // namespace lockscope
