// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/lockrecord.h"

#include <QCoreApplication>
#include <QEvent>

namespace lockscope {

/// The target of every action: what the user selected in a list, a problem, an incident, a search or a page, as it
/// was at that time. An action never adds a lock to it. A value.
struct LockSubject {
    struct Lock {
        QByteArray key;
        qint32 database = 0;
        SharedLock hold {}; ///< as it was selected; null: no hold was shown, so any holder needs a new choice
        QList<quint64> tracedTokens {}; ///< without `hold`: traceTokenId() of the holders that a trace showed
        quint32 recordedToken = 0; ///< without `hold`: tokenPrintOf() of the holder that a recording showed; 0: none
    };
    QList<Lock> locks;
    /// The filter under which `locks` were selected, which can narrow their holders. Without `locks`, only Show uses
    /// it.
    QString filter {};
    qsizetype mostReleased = -1; ///< Release takes only the first locks; 0: it is not offered; -1: all
    QByteArray pattern {}; ///< for History, instead of `locks`: the glob of a group
    qint64 atMs = 0; ///< for History: the time of interest by the wall clock; 0 if there is none
    quint64 deployment = 0; ///< deploymentTagOf() at the selection; 0: the tab's deployment when the request is sent
    qint64 periodMs = 0; ///< for History: how far back the selected row counts; 0 leaves it to the page

    [[nodiscard]] bool isEmpty() const { return locks.isEmpty() && filter.isEmpty(); }
};

/// Identifies the current deployment of the tab that contains `object`; 0 outside a tab. GUI thread.
[[nodiscard]] quint64 deploymentTagOf(const QObject& object);
/// Gives `tab` a new tag, which invalidates every earlier selection. GUI thread.
void renewDeploymentTag(QObject& tab);
/// The selection of `holds`, none of which is null, in the tab that contains `object`. GUI thread.
[[nodiscard]] LockSubject selectionOf(const QObject& object, const QList<SharedLock>& holds);
/// For a selection whose data is refreshed: `latest`, except that a lock which has changed hands keeps its hold in
/// `selected`.
[[nodiscard]] LockSubject withSelectedHolds(LockSubject latest, const LockSubject& selected);

/// Asks the tab to act on locks. Like a key event, it passes from a widget to its parents until one accepts it.
class LockRequest final : public QEvent {
public:
    enum class Action : quint8 {
        Show,
        History,
        Release,
        Acquire, ///< proposes the key and the database of the first lock
        Test, ///< opens the stress lab with the behavior of the first lock, or of the group
        Trace, ///< opens the page of the locks, and asks for consent to trace them
        CheckServer, ///< opens the checks of the server
        NoteSelection, ///< without a subject: what the window's shortcuts would act on has changed
    };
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

void sendLockRequest(const QObject& sender, LockRequest::Action action, const LockSubject& subject);

} // namespace lockscope
