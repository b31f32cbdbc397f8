// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "redis/link/subscriber.h"
#include "watch/listening/keyeventbatch.h"

#include <QObject>

namespace lockscope {

/// One way of hearing what changes in one database, on a connection of its own. Reconnects by itself.
class ChangeListener : public QObject {
    Q_OBJECT
public:
    using EventHandler = KeyEventBatch::Handler;

    void setPrefetch(KeyEventBatch::Prefetch prefetch) { m_batch.setPrefetch(std::move(prefetch)); }
    virtual void close() { m_subscriber.close(); }
    void setPaused(bool isPaused) { m_subscriber.setPaused(isPaused); }
    [[nodiscard]] bool isSubscribed() const { return m_subscriber.isSubscribed(); }
    [[nodiscard]] TrafficCounters traffic() const { return m_subscriber.traffic(); }
    /// How many changes the server has announced, including those that match no glob.
    [[nodiscard]] quint64 announcedKeys() const { return m_announcedKeys; }
    void mark(UniqueFunction<void(Status)> handler) { m_subscriber.mark(std::move(handler)); }
    /// Wall clock of its last sign of life.
    [[nodiscard]] qint64 lastHeardMs() const { return m_subscriber.lastHeardMs(); }

Q_SIGNALS:
    void subscribed(); ///< also after each reconnect: what happened in between was missed
    void lost(const lockscope::Error& error);
    void denied(const lockscope::Error& error); ///< refused by the server or the ACL; closed
    void flushed(); ///< some database was emptied

protected:
    /// Of the keys that match one of `globs`; none: of all.
    ChangeListener(const ConnectionSpec& spec, std::shared_ptr<const CommandGate> gate, ConnectionOptions options,
        QList<QByteArray> globs, EventHandler handler, QObject* parent);

    virtual void receive(const PubSubMessage& message) = 0;
    virtual void handleLoss(const Error& error) = 0;
    /// Tells of a change, if a glob matches. `isMatched`: the server has compared the name with them already.
    void hear(const KeyEvent& event, bool isMatched = false);
    /// Emits flushed(), after the events that preceded it.
    void hearFlush();

    Subscriber m_subscriber;
    const qint32 m_database;
    const QList<QByteArray> m_globs;

private:
    KeyEventBatch m_batch;
    quint64 m_announcedKeys = 0;
};

} // namespace lockscope
