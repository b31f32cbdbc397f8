// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/watchstatus.h"
#include "redis/link/connection.h"
#include "redis/serverfacts.h"
#include "watch/state/locktracker.h"

#include <QObject>

namespace lockscope {

/// Who answers on one watcher's connection, and what that means for the picture: a replica, one node of a cluster, one
/// server of several, another one than before; and whether it takes writes. Begins with each link; asks again whenever
/// ask() is called.
class ServerRoleCheck final : public QObject {
    Q_OBJECT
public:
    /// All of them outlive it.
    ServerRoleCheck(Connection& connection, const Clock& clock, LockTracker& tracker);

    /// A new link was probed.
    void begin(const ServerFacts& facts);
    void ask();
    /// Asks once more at the end of a look. changed() follows when isSettled() is true again.
    void confirm();
    /// The link is gone, or given up.
    void end();
    /// The locks of this server are known now: what of those before is missing was forgotten.
    void notePass();

    /// Nothing is to come that could make the picture less than whole.
    [[nodiscard]] bool isSettled() const { return !m_isComparing && !m_isConfirming; }
    /// From master to replica while we looked: its data is, or will be, that of another one.
    [[nodiscard]] bool isDemoted() const { return m_isDemoted; }
    /// As of the last answer, also after the link's end.
    [[nodiscard]] const ServerFacts& facts() const { return m_facts; }
    /// The counters of facts().
    [[nodiscard]] ErrorCounts errorCounts() const;
    /// The worst first.
    [[nodiscard]] QList<Error> troubles() const;

Q_SIGNALS:
    void changed(); ///< troubles() or isSettled()

private:
    void compareWithLast(const QByteArray& runId);
    [[nodiscard]] bool take(const ServerFacts& facts);
    void expectLoss(LossCause cause);
    void countEvictions(const ServerFacts& facts);
    void noteDatabases();
    void askForCluster();
    void lookForOthers();

    Connection& m_connection;
    const Clock& m_clock;
    LockTracker& m_tracker;
    ServerFacts m_facts;
    qint64 m_evictions = 0; ///< since the first INFO reply
    QByteArray m_runId; ///< the last that was told
    bool m_isInfoRefused = false;
    bool m_isWholeCluster = false; ///< one node, and all slots
    bool m_areSeveral = false; ///< servers behind this address
    bool m_isDemoted = false;
    bool m_isConfirming = false;
    bool m_isComparing = false;
    bool m_isOn = false; ///< the link stands
    quint64 m_forgottenBefore = 0; ///< locks, by the tracker, when this server was met
    std::optional<SteadyTime> m_forgottenAt; ///< when the pass ended that found locks forgotten
};

} // namespace lockscope
