// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/familyregistry.h"
#include "recording/deltawriter.h"

namespace lockscope {

/// Writes a recording of holds that follow each other, without a server. The file is complete after destruction.
class WrittenRecording {
public:
    /// `startMs`: wall clock.
    WrittenRecording(const QString& file, qint64 startMs)
        : m_nowMs(startMs)
    {
        m_writer.writeTo(std::move(*SegmentWriter::open(file, { 0, Milliseconds(0) }, startMs)));
        write({});
    }
    ~WrittenRecording()
    {
        wait(1000);
        m_writer.flush();
        m_writer.writeTo(nullptr);
    }
    Q_DISABLE_COPY_MOVE(WrittenRecording)

    void wait(qint64 ms)
    {
        m_nowMs += ms;
        write({});
        m_writer.tick(pastTime(m_nowMs));
    }
    /// One hold with a token of its own, which begins now and lasts `ms`.
    void hold(const QByteArray& key, qint64 ms, LockEventKind ending = LockEventKind::Released, const QString& job = {})
    {
        LockRecord record;
        record.id = { quint32(qHash(key) % 1000), ++m_holds };
        record.key = key;
        record.token = "3f6c1b0e9a7d4e2f8c5b6a1d" + QByteArray::number(10'000'000 + m_holds);
        record.family = m_plain;
        record.confidence = 0.9F;
        record.firstSeen = record.acquiredAt = record.verifiedAt = pastTime(m_nowMs);
        record.deadline = pastTime(m_nowMs + ms + (ending == LockEventKind::Expired ? 0 : 1000));
        record.extras.set(&LockExtras::job, job);
        LockDelta start;
        start.events = { eventOf(record, LockEventKind::Acquired) };
        start.changed = { record };
        write(start);
        m_nowMs += ms;
        LockDelta end;
        end.events = { eventOf(record, ending) };
        end.removed = { record.id };
        write(end);
    }
    /// A semaphore that is created now, has `permits` holders at its first read, and is released after `ms`.
    void holdPermits(const QByteArray& key, int permits, qint64 ms)
    {
        auto holders = std::make_shared<std::vector<LockHolder>>();
        for (int i = 0; i < permits; ++i)
            holders->push_back({ .token = "permit-" + QByteArray::number(++m_holds), .mode = LockMode::Semaphore });
        LockRecord record;
        record.id = { 1000 + m_holds, 1 };
        record.key = key;
        record.token = holders->front().token;
        record.family = m_plain;
        record.type = KeyType::SortedSet;
        record.mode = LockMode::Semaphore;
        record.firstSeen = record.acquiredAt = record.verifiedAt = pastTime(m_nowMs);
        record.extras.set(&LockExtras::holders, std::shared_ptr<const std::vector<LockHolder>>(holders));

        LockDelta start;
        start.events = { eventOf(record, LockEventKind::Acquired) };
        start.changed = { record };
        write(start);

        m_nowMs += ms;
        LockDelta end;
        end.events = { eventOf(record, LockEventKind::Released) };
        end.removed = { record.id };
        write(end);
    }
    /// A hold without a TTL that the watch finds now, and that outlasts the recording.
    void findWithoutTtl(const QByteArray& key, AgeDoubt doubt)
    {
        LockRecord record;
        ++m_holds;
        record.id = { 1000 + m_holds, 1 };
        record.key = key;
        record.token = "1";
        record.family = m_plain;
        record.state = LockState::NoTtl;
        record.firstSeen = record.verifiedAt = pastTime(m_nowMs);
        record.ageDoubt = doubt;
        LockDelta found;
        found.events = { eventOf(record, LockEventKind::Found) };
        found.changed = { record };
        write(found);
    }
    [[nodiscard]] qint64 nowMs() const { return m_nowMs; }

private:
    [[nodiscard]] LockEvent eventOf(const LockRecord& record, LockEventKind kind) const
    {
        LockEvent event;
        event.atMs = m_nowMs;
        event.kind = kind;
        event.id = record.id;
        event.key = record.key;
        event.token = record.token;
        event.hasToken = true;
        event.family = record.family;
        return event;
    }
    void write(LockDelta delta)
    {
        delta.status.link = LinkState::Ready;
        delta.status.listening = ListenMode::Notifications;
        delta.status.completeness.complete = true;
        m_writer.write(delta, pastTime(m_nowMs), m_nowMs);
    }

    const FamilyId m_plain = FamilyRegistry::instance().byName("plain");
    TokenSource m_tokens;
    DeltaWriter m_writer { m_tokens };
    qint64 m_nowMs;
    quint32 m_holds = 0;
};

} // namespace lockscope
