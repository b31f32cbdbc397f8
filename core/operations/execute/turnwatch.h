// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "families/familyregistry.h"
#include "locks/keytype.h"
#include "operations/model/quorumround.h"

#include <QObject>

#include <optional>

namespace lockscope {

class Subscriber;

/// Tells a waiting acquire when an attempt is worthwhile, and counts the handovers that it misses. It leaves no sign of
/// a waiter: PTTL is no access to the key, and the server's count of a channel's subscribers omits patterns. It never
/// writes. One thread.
class TurnWatch final : public QObject {
    Q_OBJECT

public:
    /// `masters` and `clock` outlive it.
    TurnWatch(QList<Connection*> masters, const Clock& clock, QByteArray key, QObject* parent);

    /// Subscribes to the channels on which this library announces a release. Only the first call for a library that has
    /// any counts. If the server refuses, poll() remains.
    void listen(Connection& master, const LockFamily& library);
    /// Reads the lock once; polled() follows, possibly before this returns. `type` is how the lock is stored.
    void poll(KeyType type, Milliseconds timeout);
    /// An attempt has found the lock held.
    void noteRefusal();

    /// A lower bound.
    [[nodiscard]] int handovers() const;

Q_SIGNALS:
    void released(); ///< the library has announced a release
    void polled(bool mayBeFree); ///< true also if the masters do not tell

private:
    void onSubscriptionLost(const Error& error);
    void takePoll(const std::vector<RoundAnswer>& answers, KeyType type);
    void readHolder(Connection& master, KeyType type);
    void takeHolders(const QByteArrayList& holders);

    const QList<Connection*> m_masters;
    const Clock& m_clock;
    const QByteArray m_key;
    Subscriber* m_subscriber = nullptr;
    QByteArrayList m_widerPatterns; // to try if the exact ones are denied
    std::optional<SteadyTime> m_deadline; // of the hold at the last poll
    QByteArrayList m_holders; // as last read
    int m_announcedHandovers = 0;
    int m_polledHandovers = 0;
    bool m_wasAnnounced = false; // a release, since the last refusal
    bool m_wasFree = false; // at the last poll
    bool m_canPoll = true;
    bool m_canReadHolder = true;
};

} // namespace lockscope
