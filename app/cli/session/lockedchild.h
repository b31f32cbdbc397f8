// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "cli/session/commandprocess.h"
#include "cli/session/session.h"
#include "operations/lease/ownlease.h"

namespace lockscope::cli {

/// Runs a command while a lock is held: renews at a third of the TTL, passes signals on, ends the command with SIGTERM
/// and then SIGKILL when the lock is lost, releases at the end. If a signal ends the command, the lock outlasts its
/// workers.
class LockedChild final : public QObject {
    Q_OBJECT
public:
    LockedChild(Session& session, const AcquireGrant& grant);

    /// The command's status, 128 + signal where one ended it, 127 where it could not be started, 1 where the lock was
    /// lost.
    [[nodiscard]] int run(const QStringList& command);

private:
    void lose(const Error& error);
    void nameWorkers(const QList<qint64>& processes);
    void passOn(int signal, bool fromTerminal);
    void stop(bool fromTerminal);
    void goOn();
    void release();

    Session& m_session;
    OwnLease m_lease;
    CommandProcess m_process;
    bool m_lost = false;
    bool m_isReleasing = false;
};

} // namespace lockscope::cli
