// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/familyregistry.h"
#include "recording/deltawriter.h"

#include <QDateTime>
#include <QFile>
#include <QRandomGenerator>

namespace lockscope::bench {

/// Acquires or releases each lock in turn, with random tokens.
inline void toggle(
    LockDelta& delta, SharedLock& lock, LockId id, qint64 atMs, QRandomGenerator& random, const QByteArray& key = {})
{
    static const FamilyId plain = FamilyRegistry::instance().byName("plain");
    LockEvent& event = delta.events.emplace_back();
    event.kind = lock ? LockEventKind::Released : LockEventKind::Acquired;
    if (!lock) {
        LockRecord record;
        record.id = id;
        record.key = key.isEmpty() ? QByteArray("lock:orders:" + QByteArray::number(id.slot)) : key;
        record.token = QByteArray::number(random.generate64(), 16);
        record.family = plain;
        record.firstSeen = record.acquiredAt = record.verifiedAt = pastTime(atMs);
        record.deadline = pastTime(atMs + 30'000);
        delta.changed.push_back(lock = SharedLock(std::move(record)));
    }
    event.id = lock->id;
    event.key = lock->key;
    event.token = lock->token;
    event.hasToken = true;
    event.family = plain;
    event.atMs = atMs;
    if (event.kind == LockEventKind::Released)
        delta.removed.push_back(std::exchange(lock, {})->id);
}

/// Writes the last seven days, with holds of `lock:orders:*`. The oldest hold is the only one of another key.
inline bool recordWeek(const QString& file, quint32 perSecond)
{
    QByteArray firstKey = "job-lock:default:weeklyInvoice";
    const qint64 endMs = QDateTime::currentMSecsSinceEpoch();
    const qint64 startMs = endMs - 7 * 24 * 3'600'000LL;
    auto segments = SegmentWriter::open(file, {}, startMs);
    if (!segments)
        return false;
    TokenSource tokens;
    DeltaWriter writer(tokens);
    writer.writeTo(std::move(*segments));
    QRandomGenerator random(1);
    constexpr quint32 stepSeconds = 5;
    std::vector<SharedLock> locks(size_t(perSecond) * stepSeconds);
    quint32 generation = 0;
    for (qint64 atMs = startMs; atMs <= endMs; atMs += stepSeconds * 1000LL) {
        LockDelta delta;
        delta.status.link = LinkState::Ready;
        delta.status.completeness.complete = true;
        ++generation;
        for (quint32 slot = 0; slot < locks.size(); ++slot)
            toggle(delta, locks[slot], { slot, generation }, atMs, random, std::exchange(firstKey, {}));
        writer.write(delta, pastTime(atMs), atMs);
        writer.flush();
        writer.tick(pastTime(atMs));
    }
    return writer.isWriting();
}

/// As recordWeek(), but the benchmarks of one run share that work through the folder LOCKSCOPE_BENCH_CACHE. The week
/// may therefore have ended some minutes ago.
inline bool provideWeek(const QString& file, quint32 perSecond)
{
    const QString folder = qEnvironmentVariable("LOCKSCOPE_BENCH_CACHE");
    if (folder.isEmpty())
        return recordWeek(file, perSecond);

    const QString cached = QStringLiteral("%1/week-%2.lockrec").arg(folder).arg(perSecond);
    if (QFile::exists(cached))
        return QFile::copy(cached, file);
    return recordWeek(file, perSecond) && QFile::copy(file, cached);
}

} // namespace lockscope::bench
