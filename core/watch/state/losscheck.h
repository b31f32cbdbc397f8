// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "base/hashedkey.h"
#include "redis/link/connection.h"
#include "watch/state/locktracker.h"

#include <QTimer>

namespace lockscope {

/// Samples the server's INFO counters for the tracker's LossEvidence. Without a notification, an evicted or flushed
/// lock looks like a released one, so the reading that shows it gone waits here for the next sample: usually for one
/// round trip. Sends at most 20 INFO commands per second, and about one unless the server evicts keys. Engine thread.
class LossCheck final : public QObject {
    Q_OBJECT
public:
    using ReadingHandler = UniqueFunction<void(const KeyReading&, const ChangeHints&)>;

    /// The references outlive this object. `handler` receives each reading that defer() has taken.
    LossCheck(Connection& connection, const Clock& clock, LockTracker& tracker, ReadingHandler handler);

    /// The connection is up. Sends the first INFO, so call it before any key is read.
    void start();
    /// The connection is down. Deferred readings are applied with the evidence that there is.
    void stop();
    /// Samples now, unless a sample is on its way.
    void sample();
    /// Call once per second. Samples if a lock was acquired since the last sample, or if `isPeriodic`.
    void pulse(bool isPeriodic);

    /// True if the reading was taken, and will be passed to the handler later.
    [[nodiscard]] bool defer(const KeyReading& reading, const ChangeHints& hints);
    /// Applies the deferred reading of this key now, because newer information about the key has arrived.
    void release(QByteArrayView key);
    [[nodiscard]] bool isDeferring() const { return !m_deferred.isEmpty(); }

Q_SIGNALS:
    void settled(); ///< isDeferring() has become false
    void flushed(); ///< the counters show a flush of some database

private:
    struct Deferred {
        KeyReading reading;
        ChangeHints hints;
    };

    [[nodiscard]] bool isWorthWaiting(const Disappearance& gone) const;
    void receive(const Result<ReplyView>& reply);
    void noteSurvivor(const KeyReading& reading);
    void releaseAll();

    Connection& m_connection;
    const Clock& m_clock;
    LockTracker& m_tracker;
    ReadingHandler m_handler;
    QHash<HashedKey, Deferred> m_deferred;
    QTimer m_timer; // until the next sample is allowed
    std::optional<SteadyTime> m_checkedAt; // when a disappearance last caused a sample
    std::optional<SteadyTime> m_longHoldCheckedAt;
    quint64 m_acquisitions = 0; // of the tracker, at the last sample
    quint32 m_session = 0; // distinguishes replies from an earlier connection
    bool m_isOn = false;
    bool m_isSampling = false;
    bool m_namesSections = true; // Redis 6 accepts only one section name
};

} // namespace lockscope
