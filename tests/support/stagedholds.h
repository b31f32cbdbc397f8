// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/familyregistry.h"
#include "recording/deltawriter.h"
#include "recording/recentholds.h"

namespace lockscope {

/// A hold as a watch would report it. Times are ms of the wall clock.
struct StagedHold {
    qint64 fromMs = 0;
    qint64 lengthMs = 20;
    int worker = 1; ///< 0: the token names nobody; -1: the hold was not read
    HoldEnd ended = HoldEnd::Released;
    bool isCertain = true;
    qint64 lagMs = 0; ///< by which the ending is reported late
    QByteArray key = "lock:inventory";
};

/// Feeds holds, one after the other, to a recording or to the buffer of recent holds.
class StagedHolds {
public:
    /// An empty `file` selects the buffer.
    StagedHolds(const QString& file, qint64 startMs)
        : m_writer(m_tokens)
    {
        if (!file.isEmpty())
            m_writer.writeTo(std::move(*SegmentWriter::open(file, {}, startMs)));
        add({}, startMs);
    }

    void add(LockDelta delta, qint64 atMs)
    {
        delta.status.link = LinkState::Ready;
        delta.status.listening = ListenMode::Tracking;
        delta.status.completeness.complete = true;
        if (m_writer.isWriting())
            m_writer.write(delta, pastTime(atMs), atMs);
        else
            recent.take(delta, std::make_shared<const std::vector<LockEvent>>(delta.events), atMs);
    }

    void add(const StagedHold& hold)
    {
        LockDelta delta;
        append(hold, delta);
        add(delta, delta.events.back().atMs);
    }

    void append(const StagedHold& hold, LockDelta& delta)
    {
        LockEvent event;
        event.kind = LockEventKind::Acquired;
        event.id = { 0, ++m_generation };
        event.key = hold.key;
        event.family = FamilyRegistry::instance().byName("plain");
        event.atMs = event.sinceMs = hold.fromMs;
        event.unread = hold.worker < 0;
        event.hasToken = !event.unread;
        if (event.hasToken) {
            event.ttlMs = 4999 - m_generation % 3;
            event.token = QByteArray::number(0xa1b2'c3d4'0000'0000ULL + m_generation, 16);
        }
        if (hold.worker > 0)
            event.token.prepend(QStringLiteral("web-%1:20%1:").arg(hold.worker).toLatin1());
        delta.events.push_back(event);

        event.kind = hold.ended == HoldEnd::Expired ? LockEventKind::Expired : LockEventKind::Released;
        event.forced = hold.ended == HoldEnd::Forced;
        event.certain = hold.isCertain;
        event.atMs += hold.lengthMs + hold.lagMs;
        event.hold = { .heldMs = hold.lengthMs, .isStartKnown = true };
        if (hold.ended != HoldEnd::StillHeld)
            delta.events.push_back(event);
    }

    void finish(qint64 atMs)
    {
        m_writer.flush();
        m_writer.tick(pastTime(atMs));
    }

    RecentHolds recent;

private:
    TokenSource m_tokens;
    DeltaWriter m_writer;
    quint32 m_generation = 0;
};

} // namespace lockscope
