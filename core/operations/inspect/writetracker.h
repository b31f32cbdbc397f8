// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "operations/model/lockoperation.h"
#include "redis/link/subscriber.h"

#include <QHash>

#include <memory>
#include <vector>

namespace lockscope {

/// Prefixes that cover `keys` and are few enough for a server, which compares each with every written key.
[[nodiscard]] QByteArrayList trackingPrefixesOf(QByteArrayList keys);

/// Counts the writes to any number of keys on one master, over one connection (CLIENT TRACKING in broadcasting mode). A
/// report names no database, so a write to a key of the same name in another database counts too. Engine thread.
class WriteTracker final : public QObject {
public:
    /// Connects at once, and never reconnects. `prefixes`: as in TrackingScope.
    WriteTracker(const ConnectionSpec& master, std::shared_ptr<const CommandGate> gate, Milliseconds timeout,
        const QByteArrayList& prefixes);
    ~WriteTracker() override;

    /// Tracks only `prefixes` from now on, and keeps all counts. The present connection is closed only after a new one
    /// has taken over, so no write is missed, but one during the change may count twice. At most once.
    void narrow(const QByteArrayList& prefixes);
    [[nodiscard]] bool isLost() const { return m_state == KeyWrites::State::Lost; }

    /// Calls `next` exactly once, when tracking has started or narrowed, or has failed to; possibly before returning.
    void whenSettled(UniqueFunction<void()> next);
    /// Calls `next` exactly once, when all earlier writes are counted or tracking is lost; possibly before returning.
    void catchUp(UniqueFunction<void()> next);

    /// The writes to `key` are counted from now on, however many other keys are written.
    void keep(const QByteArray& key);
    /// Since tracking started, for a key that was passed to keep(). KeyWrites::coversScan is false if earlier writes
    /// than that call may be missing.
    [[nodiscard]] KeyWrites writesOf(const QByteArray& key) const;

private:
    struct Count {
        quint32 writes = 0;
        SteadyTime lastAt = unknownTime;
        bool isComplete = true;
    };

    [[nodiscard]] std::unique_ptr<Subscriber> makeSubscriber();
    void followState();
    void handOver();
    void endNarrowing();
    void takeReport(const PubSubMessage& message);
    void countWrite(QByteArrayView key);
    void settle(KeyWrites::State state);

    const ConnectionSpec m_master;
    const std::shared_ptr<const CommandGate> m_gate;
    const Milliseconds m_timeout;
    const QByteArrayList m_firstPrefixes;
    KeyWrites::State m_state = KeyWrites::State::Unasked; // until the server has replied
    QHash<QByteArray, Count> m_kept;
    QHash<size_t, Count> m_others; // by the hash of the key; a collision only adds writes
    bool m_hasDroppedOthers = false;
    Count m_flushes;
    std::vector<UniqueFunction<void()>> m_waiting;
    std::unique_ptr<Subscriber> m_subscriber;
    std::unique_ptr<Subscriber> m_spare; // the successor while narrowing, and afterwards the closed one of the two
    bool m_isNarrowing = false;
};

} // namespace lockscope
