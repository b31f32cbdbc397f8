// SPDX-License-Identifier: GPL-3.0-or-later
#include "common/lockrequest.h"

#include <QHash>
#include <QVariant>

namespace lockscope {

namespace {

constexpr char deploymentTagProperty[] = "lockscopeDeploymentTag";

} // namespace

quint64 deploymentTagOf(const QObject& object)
{
    for (const QObject* owner = &object; owner; owner = owner->parent()) {
        if (const QVariant tag = owner->property(deploymentTagProperty); tag.isValid())
            return tag.toULongLong();
    }
    return 0;
}

void renewDeploymentTag(QObject& tab)
{
    static quint64 latest = 0;
    tab.setProperty(deploymentTagProperty, ++latest);
}

LockSubject selectionOf(const QObject& object, const QList<SharedLock>& holds)
{
    LockSubject subject { .locks = {}, .deployment = deploymentTagOf(object) };
    subject.locks.reserve(holds.size());
    for (const SharedLock& hold : holds)
        subject.locks.append({ hold->key, hold->database, hold });
    return subject;
}

LockSubject withSelectedHolds(LockSubject latest, const LockSubject& selected)
{
    QHash<std::pair<qint32, QByteArray>, SharedLock> holds;
    for (const LockSubject::Lock& lock : selected.locks) {
        if (lock.hold)
            holds.insert({ lock.database, lock.key }, lock.hold);
    }

    for (LockSubject::Lock& lock : latest.locks) {
        const SharedLock before = holds.value({ lock.database, lock.key });
        const bool isSameHold = before && lock.hold && before->token == lock.hold->token && before->id == lock.hold->id;
        if (before && !isSameHold)
            lock.hold = before;
    }
    return latest;
}

void sendLockRequest(const QObject& sender, LockRequest::Action action, const LockSubject& subject)
{
    LockRequest event(action, subject);
    event.ignore();
    for (QObject* receiver = sender.parent(); receiver && !event.isAccepted(); receiver = receiver->parent())
        QCoreApplication::sendEvent(receiver, &event);
}

} // namespace lockscope
