// SPDX-License-Identifier: GPL-3.0-or-later
#include "trace/guards/evictablememory.h"

#include "redis/serverfacts.h"

#include <algorithm>

namespace lockscope {

namespace {

/// The name, the value and the entries in the server's tables.
constexpr qint64 smallestVolatileKeyBytes = 64;
constexpr qsizetype mostSampledVolatileKeys = 500;

struct VolatileKeySample {
    qint64 wantedBytes = 0;
    std::function<void(qint64)> done {};
    QByteArrayList keys {}; ///< not yet measured
    qint64 bytes = 0;
    qsizetype pending = 0;
    bool hasTtl = false; ///< the key whose size arrives next
    bool hasFailed = false;
};

/// The batches grow, so that a denied command adds few errors to the server's statistics.
void measureVolatileKeys(Connection& connection, const std::shared_ptr<VolatileKeySample>& sample, qsizetype batch)
{
    if (sample->hasFailed || sample->keys.isEmpty() || sample->bytes >= sample->wantedBytes)
        return sample->done(sample->bytes);

    const auto onTtl = [sample](const Result<ReplyView>& reply) { sample->hasTtl = reply && reply->toInteger() > 0; };
    const auto onSize = [&connection, sample, batch](const Result<ReplyView>& reply) {
        if (!reply && reply.error().kind == ErrorKind::Cancelled)
            return;
        sample->hasFailed = sample->hasFailed || !reply;
        sample->bytes += reply && sample->hasTtl ? reply->toInteger() : 0;
        if (--sample->pending == 0)
            measureVolatileKeys(connection, sample, batch * 4);
    };

    const QByteArrayList keys = sample->keys.mid(0, batch);
    sample->keys.remove(0, keys.size());
    sample->pending = keys.size();
    for (const QByteArray& key : keys) {
        connection.send({ "PTTL", key }, onTtl);
        connection.send({ "MEMORY", "USAGE", key }, onSize);
    }
}

} // namespace

qint64 evictableBytesIn(QByteArrayView info)
{
    const QByteArray policy = infoField(info, "maxmemory_policy");
    const qint64 dataset = infoNumber(info, "used_memory_dataset", 0);
    if (policy.startsWith("allkeys-"))
        return dataset;
    if (!policy.startsWith("volatile-"))
        return 0;

    qint64 keys = 0;
    qint64 keysWithTtl = 0;
    // db0:keys=5,expires=2,avg_ttl=0
    for (const QByteArrayList lines = info.toByteArray().split('\n'); const QByteArray& line : lines) {
        const QByteArrayList fields = line.trimmed().split(',');
        if (!line.startsWith("db") || fields.size() < 2 || !fields[1].startsWith("expires="))
            continue;
        keys += fields[0].mid(fields[0].indexOf('=') + 1).toLongLong();
        keysWithTtl += fields[1].mid(fields[1].indexOf('=') + 1).toLongLong();
    }
    // A single key without a TTL can hold nearly all of the data.
    return std::max(keys > 0 && keysWithTtl == keys ? dataset : 0, keysWithTtl * smallestVolatileKeyBytes);
}

void sampleEvictableBytes(Connection& connection, qint64 wantedBytes, std::function<void(qint64)> done)
{
    const auto sample = std::make_shared<VolatileKeySample>(VolatileKeySample { wantedBytes, std::move(done) });
    const Command scan { "SCAN", "0", "COUNT", QByteArray::number(mostSampledVolatileKeys) };
    connection.send(scan, [&connection, sample](const Result<ReplyView>& reply) {
        if (!reply && reply.error().kind == ErrorKind::Cancelled)
            return;
        for (const ReplyView key : reply ? reply->at(1) : ReplyView()) {
            if (key.hasBytes() && sample->keys.size() < mostSampledVolatileKeys)
                sample->keys += key.toByteArray();
        }
        measureVolatileKeys(connection, sample, 1);
    });
}

} // namespace lockscope
