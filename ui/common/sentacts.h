// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include <QByteArray>
#include <QFutureWatcher>
#include <QList>

#include <utility>
#include <vector>

namespace lockscope {

/// What was sent from a window to change locks, and nobody has answered yet: its outcome is lost to whoever leaves now.
/// Without what HeldLocks sends: leaving asks about those locks in any case. GUI thread.
class SentActs final : public QObject {
    Q_OBJECT
public:
    using QObject::QObject;

    /// This act on `key` goes on until its answer is there, whoever waits for that.
    template <typename T> QFuture<T> await(const QFuture<T>& answer, const QByteArray& key)
    {
        auto* watcher = new QFutureWatcher<T>(this);
        set(watcher, { key });
        // Later than those hear of it who show it, or hold the lock from then on.
        connect(watcher, &QFutureWatcherBase::finished, watcher, &QObject::deleteLater);
        watcher->setFuture(answer);
        return answer;
    }
    /// The keys that `act` is about; none: it is answered. It is, too, when `act` is deleted.
    void set(const QObject* act, const QList<QByteArray>& keys);
    [[nodiscard]] QList<QByteArray> keys() const; ///< of all, in the order of sending

Q_SIGNALS:
    void changed();
    void restored(const QList<qint64>& auditIds); ///< the actions of these audit entries were undone from this window
    void acquiredAgain(qint64 auditId); ///< the lock that this audit entry released has had a holder since then

private:
    std::vector<std::pair<const QObject*, QList<QByteArray>>> m_acts;
};

} // namespace lockscope
