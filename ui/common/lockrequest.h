// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

#include <QCoreApplication>
#include <QEvent>

namespace lockscope {

/// The locks that a problem, a finding, an alert or a row of a page refers to. A value.
struct LockSubject {
    struct Lock {
        QByteArray key;
        qint32 database = 0;
        SharedLock hold {}; ///< as it was shown; null: whoever holds the lock now
        QList<quint64> tracedTokens {}; ///< traceTokenId() of the holders that a trace saw; Release spares any other
    };
    QList<Lock> locks;
    QString filter {}; ///< instead of `locks`: all that match
    qsizetype mostReleased = -1; ///< Release takes only the first locks; 0: it is not offered; -1: all
    QByteArray pattern {}; ///< for History, instead of `locks`: the glob of a group
    qint64 atMs = 0; ///< for History: the time of interest by the wall clock; 0 if there is none

    [[nodiscard]] bool isEmpty() const { return locks.isEmpty() && filter.isEmpty(); }
};

/// Asks the tab to act on locks. Like a key event, it passes from a widget to its parents until one accepts it.
class LockRequest final : public QEvent {
public:
    enum class Action : quint8 { Show, History, Release };
    static constexpr auto eventType = QEvent::Type(QEvent::User + 1);

    LockRequest(Action wanted, LockSubject about)
        : QEvent(eventType)
        , action(wanted)
        , subject(std::move(about))
    {
    }

    const Action action;
    const LockSubject subject;
};

inline void sendLockRequest(const QObject& sender, LockRequest::Action action, const LockSubject& subject)
{
    LockRequest event(action, subject);
    event.ignore();
    for (QObject* receiver = sender.parent(); receiver && !event.isAccepted(); receiver = receiver->parent())
        QCoreApplication::sendEvent(receiver, &event);
}

} // namespace lockscope
