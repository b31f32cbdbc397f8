// SPDX-License-Identifier: GPL-3.0-or-later
#include "redis/serverfacts.h"

#include "base/text/bytetext.h"

namespace lockscope {

namespace {

constexpr int longestWord = 64;

QByteArray wordOf(const QByteArray& text) { return displayText(text, longestWord).toUtf8(); }

void readName(ServerFacts& facts, QByteArrayView info)
{
    facts.flavour = "redis";
    facts.version = infoField(info, "redis_version");
    // Those that answer as Redis for the sake of old clients name themselves in a field of their own.
    for (const char* flavour : { "valkey", "dragonfly", "garnet", "kvrocks", "redict" }) {
        const QByteArray name = QByteArray(flavour) + "_version";
        if (const QByteArray version = infoField(info, name); !version.isEmpty()) {
            facts.flavour = flavour;
            facts.version = version;
        }
    }
    if (infoField(info, "executable").endsWith("keydb-server"))
        facts.flavour = "keydb";
    if (const QByteArray serverName = infoField(info, "server_name"); !serverName.isEmpty())
        facts.flavour = serverName.toLower();
    facts.flavour = wordOf(facts.flavour);
    facts.version = wordOf(facts.version);
}

// Lines like `db3:keys=12,expires=4,avg_ttl=0`. `label` is like `keys=`.
QMap<qint32, quint64> databasesIn(QByteArrayView info, QByteArrayView label)
{
    QMap<qint32, quint64> result;
    for (const QByteArray& line : info.toByteArray().split('\n')) {
        const qsizetype colon = line.indexOf(':');
        bool ok = false;
        const int number = line.startsWith("db") && colon > 2 ? line.mid(2, colon - 2).toInt(&ok) : 0;
        if (!ok || number < 0)
            continue;
        result.insert(number, 0);
        for (const QByteArrayList fields = line.mid(colon + 1).split(','); const QByteArray& field : fields) {
            if (field.startsWith(label))
                result.insert(number, field.mid(label.size()).trimmed().toULongLong());
        }
    }
    return result;
}

/// `used_memory_dataset` leaves out the table entries of the keys, which an eviction frees as well.
qint64 dataBytesIn(QByteArrayView info)
{
    qint64 bytes = infoNumber(info, "used_memory", 0);
    for (const char* other : { "used_memory_startup", "mem_clients_normal", "mem_clients_slaves",
             "mem_replication_backlog", "mem_aof_buffer", "used_memory_scripts" })
        bytes -= infoNumber(info, other, 0);
    return std::max<qint64>(bytes, 0);
}

qint64 changesIn(QByteArrayView info)
{
    const qint64 writes = infoNumber(info, "rdb_changes_since_last_save");
    return writes < 0 ? -1 : writes + infoNumber(info, "expired_keys", 0) + infoNumber(info, "evicted_keys", 0);
}

qint64 lastForkIn(QByteArrayView info)
{
    const qint64 forks = infoNumber(info, "total_forks");
    if (infoNumber(info, "rdb_bgsave_in_progress") != 0 || infoNumber(info, "aof_rewrite_in_progress") != 0
        || infoNumber(info, "aof_last_rewrite_time_sec") >= 0)
        return -1;
    if (forks <= 0 && infoNumber(info, "rdb_last_bgsave_time_sec") < 0)
        return 0;
    const bool areAllSaves = forks >= 0 && forks <= infoNumber(info, "rdb_saves");
    return areAllSaves && infoField(info, "rdb_last_bgsave_status") == "ok" ? infoNumber(info, "rdb_last_save_time")
                                                                            : -1;
}

/// INFO numbers the bytes of the replication stream from 1, so each first byte is one more than an offset.
void readReplicationOffsets(ServerFacts& facts, QByteArrayView info)
{
    facts.replicationOffset = infoNumber(info, "master_repl_offset");
    const qint64 firstOwnByte = infoNumber(info, "second_repl_offset");
    const qint64 firstBacklogByte = infoNumber(info, "repl_backlog_first_byte_offset");

    // Since Redis 7.0, a master that loads an RDB file reports a former master, although it never had one.
    const bool hasOnlyLoaded = infoNumber(info, "total_net_repl_input_bytes") == 0 && firstBacklogByte >= firstOwnByte;
    if (firstOwnByte <= 0 || hasOnlyLoaded)
        return;

    facts.receivedUntil = firstOwnByte - 1;
    const bool isBacklogWhole = infoNumber(info, "repl_backlog_histlen") < infoNumber(info, "repl_backlog_size");
    if (isBacklogWhole && firstBacklogByte > 0)
        facts.receivedFrom = firstBacklogByte - 1;
}

} // namespace

QByteArray infoField(QByteArrayView info, QByteArrayView name)
{
    for (qsizetype begin = 0; begin < info.size();) {
        qsizetype end = info.indexOf('\n', begin);
        end = end < 0 ? info.size() : end;
        const QByteArrayView line = info.sliced(begin, end - begin).trimmed();
        if (line.size() > name.size() && line.startsWith(name) && line[name.size()] == ':')
            return displayText(line.sliced(name.size() + 1)).toUtf8();
        begin = end + 1;
    }
    return {};
}

qint64 infoNumber(QByteArrayView info, QByteArrayView name, qint64 fallback)
{
    bool ok = false;
    const qint64 number = infoField(info, name).toLongLong(&ok);
    return ok ? number : fallback;
}

QByteArray serverModeIn(QByteArrayView info)
{
    const QByteArray mode = infoField(info, "redis_mode");
    return mode.isEmpty() ? infoField(info, "server_mode") : mode; // Valkey's name for the field
}

ServerFacts factsIn(QByteArrayView info)
{
    ServerFacts facts;
    readName(facts, info);
    facts.role = wordOf(infoField(info, "role"));
    facts.mode = serverModeIn(info);
    facts.runId = infoField(info, "run_id");
    facts.replicationId = infoField(info, "master_replid");
    facts.formerReplicationId = infoField(info, "master_replid2");
    readReplicationOffsets(facts, info);
    facts.readAtMs = SystemClock::instance().wallNow().toMSecsSinceEpoch();
    facts.uptimeSeconds = infoNumber(info, "uptime_in_seconds");
    facts.memoryPolicy = infoField(info, "maxmemory_policy");
    facts.memoryLimitBytes = infoNumber(info, "maxmemory");
    facts.memoryUsedBytes = infoNumber(info, "used_memory");
    facts.memoryUncountedBytes = infoNumber(info, "mem_not_counted_for_evict", 0);
    facts.memoryDataBytes = dataBytesIn(info);
    facts.evictedKeys = infoNumber(info, "evicted_keys");
    facts.changes = changesIn(info);
    facts.clients = infoNumber(info, "connected_clients");
    facts.blockedClients = infoNumber(info, "blocked_clients");
    facts.commandsPerSecond = infoNumber(info, "instantaneous_ops_per_sec");
    facts.replicas = infoNumber(info, "connected_slaves");
    if (const qint64 cached = infoNumber(info, "number_of_cached_scripts"); cached >= 0)
        facts.scripts = cached + infoNumber(info, "number_of_functions", 0);
    facts.evictedScripts = infoNumber(info, "evicted_scripts", 0);
    for (const char* code : { "NOSCRIPT", "OOM", "READONLY", "NOREPLICAS", "MISCONF", "NOPERM", "CROSSSLOT", "ERR",
             "ERRORSTATS_DISABLED" }) {
        const QByteArray field = QByteArray("errorstat_") + code;
        if (const QByteArray value = infoField(info, field); value.startsWith("count="))
            facts.errorReplies.insert(code, value.sliced(qstrlen("count=")).toLongLong());
    }
    facts.lastForkSeconds = lastForkIn(info);
    facts.databases = databasesIn(info, "keys=");
    facts.keysWithTtl = databasesIn(info, "expires=");
    return facts;
}

} // namespace lockscope
