// SPDX-License-Identifier: GPL-3.0-or-later
#include "watch/holds/servercounters.h"

#include <algorithm>

namespace lockscope {

namespace {

/// Bounded, so that no sum or difference of a server's numbers overflows.
qint64 counterValue(QByteArrayView text) { return std::clamp<qint64>(text.toLongLong(), -1, qint64(1) << 56); }

void addKeyCount(qint64& sum, QByteArrayView text) { sum = std::min(sum + counterValue(text), qint64(1) << 56); }

bool isCommandAmong(QByteArrayView command, std::initializer_list<QByteArrayView> names)
{
    return std::find(names.begin(), names.end(), command) != names.end();
}

/// `value` is `calls=12,usec=…`.
void readCommandCounter(ServerCounters& counters, QByteArrayView command, QByteArrayView value)
{
    constexpr QByteArrayView prefix("calls=");
    const qsizetype comma = value.indexOf(',');
    if (!value.startsWith(prefix) || comma < 0)
        return;
    const qint64 calls = std::max<qint64>(counterValue(value.first(comma).sliced(prefix.size())), 0);
    const auto add = [calls](qint64& sum) { sum = std::min(sum + calls, qint64(1) << 56); };
    counters.hasCommandStats = true;
    if (isCommandAmong(command, { "flushall" }))
        add(counters.fullFlushes);
    if (isCommandAmong(command, { "flushall", "flushdb", "swapdb" }))
        add(counters.flushes);
    else if (isCommandAmong(
                 command, { "del", "unlink", "getdel", "delex", "delifeq", "rename", "renamenx", "move", "migrate" }))
        add(counters.keyDeletions);
    else if (isCommandAmong(command,
                 { "hdel", "hgetdel", "srem", "spop", "zrem", "zremrangebyscore", "zremrangebyrank", "zpopmin", "lpop",
                     "rpop", "lrem" }))
        add(counters.elementRemovals);
}

void readCounterField(ServerCounters& counters, QByteArrayView name, QByteArrayView value)
{
    constexpr QByteArrayView commandPrefix("cmdstat_");
    const auto is = [name](QByteArrayView wanted) { return name == wanted; };
    if (name.startsWith(commandPrefix))
        readCommandCounter(counters, name.sliced(commandPrefix.size()), value);
    else if (is("run_id"))
        counters.runId = value.toByteArray();
    else if (is("master_replid"))
        counters.replicationId = value.toByteArray();
    else if (is("master_replid2"))
        counters.previousReplicationId = value.toByteArray();
    else if (is("master_repl_offset"))
        counters.offset = counterValue(value);
    else if (is("second_repl_offset")) // the first byte that did not come from the previous master
        counters.inheritedOffset = std::max<qint64>(counterValue(value) - 1, -1);
    else if (is("uptime_in_seconds"))
        counters.uptimeSeconds = counterValue(value);
    else if (is("connected_slaves"))
        counters.replicas = counterValue(value);
    else if (is("evicted_keys"))
        counters.evictedKeys = counterValue(value);
    else if (is("maxmemory_policy"))
        counters.canEvict = value != QByteArrayView("noeviction");
    else if (is("rdb_last_load_keys_loaded") || is("rdb_last_load_keys_expired"))
        addKeyCount(counters.snapshotKeys, value);
    else if (name.startsWith("db") && value.startsWith("keys=") && value.contains(','))
        addKeyCount(counters.keys, value.first(value.indexOf(',')).sliced(value.indexOf('=') + 1));
    else if (is("aof_enabled"))
        counters.hasAppendOnlyFile = counterValue(value) > 0;
}

} // namespace

ServerCounters countersIn(QByteArrayView info)
{
    ServerCounters counters;
    for (qsizetype begin = 0; begin < info.size();) {
        const qsizetype found = info.indexOf('\n', begin);
        const qsizetype end = found < 0 ? info.size() : found;
        const QByteArrayView line = info.sliced(begin, end - begin).trimmed();
        if (const qsizetype colon = line.indexOf(':'); colon > 0)
            readCounterField(counters, line.first(colon), line.sliced(colon + 1));
        begin = end + 1;
    }
    return counters;
}

} // namespace lockscope
