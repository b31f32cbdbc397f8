// SPDX-License-Identifier: GPL-3.0-or-later
#pragma once

#include "locks/status/watchstatus.h"
#include "recording/lockhistory.h"

#include <QByteArrayList>
#include <QStringList>

#include <vector>

namespace lockscope {

/// The masters that the statuses of a recording name, and the takeovers among them. A position in the list of nodes is
/// no master's identity: a recorder may start at a Sentinel or at one node of a cluster, and after a restart it may
/// list the same masters in another order. No I/O; one thread.
class MasterLog {
public:
    /// Each status, in order. Returns whether takeovers() may have changed.
    bool take(const WatchStatus& status, qint64 atMs);
    /// `later` begins where this log ends.
    void append(const MasterLog& later);

    /// Oldest first.
    [[nodiscard]] std::vector<RecordedTakeover> takeovers() const;

private:
    struct Roster {
        qint64 sinceMs = 0;
        QStringList names {};
        QByteArrayList runIds {}; ///< like `names`; empty where the server has not told
        QString followedFrom {};
    };

    bool add(const Roster& roster);
    static void addTakeovers(std::vector<RecordedTakeover>& takeovers, const Roster& before, const Roster& after);

    std::vector<Roster> m_rosters;
};

} // namespace lockscope
